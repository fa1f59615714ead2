// Generated topologies of all mechanisms: ledgers that must balance, and changes whose effect is
// known.
#include <cmath>
#include <numeric>
#include <regex>

#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/study/runner.hpp"
#include "studies/study/study_leader.hpp"
#include "tests/engine/reference_simulator.hpp"
#include "tests/models/expect_of_all.hpp"
#include "topologies/document/write.hpp"

namespace nines::test::generated_laws_test {
namespace {

std::string told(const Estimates& estimates) {
  std::string lines;
  for (const Figure& f : figures_of(estimates)) {
    lines += fmt::format("{} {} {}\n", f.subject, f.measure, f.estimate.value);
  }
  return lines;
}

struct Events final : EventObserver {
  std::vector<std::pair<double, std::uint32_t>> story;
  void fired(double t_s, SlotId slot, const Reading&) override {
    story.emplace_back(t_s, static_cast<std::uint32_t>(slot));
  }
};

/// The reference simulator looks for the next event among all: slow, and hard to get wrong.
TEST(GeneratedTopologies, RunAlikeInBothSimulators) {
  expect_of_all([](const Topology& topology) -> std::string {
    const auto system = compile(topology);
    Events fast;
    Simulator simulator(*system->model, {1, Start::all_new}, {}, &fast);
    simulator.begin(3);
    simulator.advance(20 * kDay_s);
    Events slow;
    ReferenceSimulator reference(*system->model, 1, Start::all_new, {}, &slow);
    reference.run(3, 20 * kDay_s);
    return fast.story == slow.story ? "" : "the simulators tell two stories";
  });
}

double sum_of(const std::vector<BlameShare>& shares) {
  return std::accumulate(shares.begin(), shares.end(), 0.0,
                         [](double sum, const BlameShare& b) { return sum + b.share.value; });
}

/// Empty, or what two figures that must be equal are called.
std::string unequal(const std::string& what, double a, double b) {
  const bool equal = std::abs(a - b) <= 1e-6 * (1.0 + std::abs(a) + std::abs(b));
  return equal ? "" : fmt::format("{}: {} and {}. ", what, a, b);
}

std::string ledger_of(const ServiceEstimates& s, const ServiceSummary& sums, double observed_s) {
  std::string wrong =
      unequal("downtime", s.unavailability.value * kYear_s, s.downtime_per_year_s.value) +
      unequal("availability", 1.0 - s.unavailability.value, s.availability.value) +
      unequal("downtime of all runs", sums.down.x / observed_s, s.unavailability.value);
  if (sums.down.x > 0) {
    wrong += unequal("shares of the causes", sum_of(s.by_cause), 1.0) +
             unequal("shares of their kinds", sum_of(s.by_origin), 1.0) +
             unequal("shares of the sets", sum_of(s.by_set), 1.0);
    const double outages = s.outages_per_year.value;
    if (s.time_between_s && outages > 0) {
      wrong += unequal("up and down",
                       outages * s.time_between_s->value + s.downtime_per_year_s.value, kYear_s);
    }
  }
  if (s.request_availability && sums.offered > 0) {
    wrong += unequal("served and failed",
                     s.request_availability->value + sums.unserved.x / sums.offered, 1.0) +
             unequal("failed requests", sums.unserved.x * kYear_s / observed_s,
                     s.failed_requests_per_year->value);
  }
  if (sums.unserved.x > 0)
    wrong += unequal("causes of failed requests", sum_of(s.failed_by_cause), 1.0);
  if (s.largest_downtime_s < s.downtime_quantiles_s.p99.value * (1.0 - 1e-6))
    wrong += "a quantile above the largest. ";
  return wrong;
}

TEST(GeneratedTopologies, HaveLedgersThatBalance) {
  expect_of_all([](const Topology& topology) -> std::string {
    const auto system = compile(topology);
    Campaign campaign = few_runs(topology);
    campaign.runs = 16;
    const Outcome outcome = run_campaign(*system, campaign);
    const Estimates estimates = estimate(*system, campaign, outcome);
    std::string wrong;
    for (std::size_t s = 0; s < estimates.services.size(); ++s) {
      const std::string of =
          ledger_of(estimates.services[s], outcome.summary.services[s], outcome.summary.observed_s);
      if (!of.empty()) wrong += system->services[s].name + ": " + of;
    }
    for (const GroupSummary& group : outcome.summary.groups) {
      if (group.done.x + group.failed.x > group.begun.x)
        wrong += "more takeovers ended than began. ";
    }
    if (const auto& costs = estimates.costs) {
      wrong += unequal("costs", costs->all.value,
                       costs->capital + costs->running + costs->repairs.value +
                           costs->downtime.value + costs->lost_writes.value);
    }
    return wrong;
  });
}

/// A text with every number before some unit replaced.
std::string with_units(const std::string& text, const std::regex& unit,
                       const std::function<std::string(const std::string& number)>& other) {
  std::string out;
  auto from = text.cbegin();
  for (std::smatch found; std::regex_search(from, text.cend(), found, unit);
       from = found[0].second) {
    out.append(from, found[0].first);
    out += other(found[1]);
  }
  return out.append(from, text.cend());
}

/// Hours as minutes, days as hours, a year as twelve months: another text, the same figures.
TEST(GeneratedTopologies, SayTheSameInOtherUnits) {
  const std::regex years("\\b([0-9]+)y\\b");
  const std::regex days("\\b([0-9]+)d\\b");
  const std::regex hours("\\b([0-9]+)h\\b");
  const auto times = [](int factor, const char* unit) {
    return [=](const std::string& number) {
      return fmt::format("{}{}", factor * std::stol(number), unit);
    };
  };
  expect_of_all([&](const Topology& topology) -> std::string {
    std::string other = with_units(write_yaml(topology), hours, times(60, "min"));
    other = with_units(other, days, times(24, "h"));
    other = with_units(other, years, times(12, "month"));
    return said_by(topology_of(other)) == said_by(topology) ? "" : "other figures:\n" + other;
  });
}

/// Half as many requests again: no larger part of them is served.
TEST(GeneratedTopologies, NeverServeMoreOfMoreLoad) {
  const std::regex rates("\\b((?:reads|writes): [0-9]+)/s");
  int compared = 0;
  expect_of_all([&](const Topology& topology) -> std::string {
    if (topology.groups.front().settings.has("scaling")) return "";  // it would start more members
    const std::string text = with_units(write_yaml(topology), rates, [](const std::string& rate) {
      const std::size_t number = rate.find(' ') + 1;
      return fmt::format("{}{}/s", rate.substr(0, number), 1.5 * std::stod(rate.substr(number)));
    });
    const Loaded more = load_topology("more.yaml", text, {});
    if (!more.topology) return "";  // too little capacity
    const auto served = [](const Topology& of) {
      const auto system = compile(of);
      const Outcome outcome = run_campaign(*system, few_runs(of));
      std::vector<double> shares;
      for (const ServiceSummary& s : outcome.summary.services) {
        shares.push_back(s.offered > 0 ? 1.0 - s.unserved.x / s.offered : 1.0);
      }
      return shares;
    };
    const std::vector<double> before = served(topology);
    const std::vector<double> after = served(*more.topology);
    std::string wrong;
    for (std::size_t s = 0; s < before.size(); ++s) {
      compared += before[s] < 1.0 ? 1 : 0;
      if (after[s] > before[s] + 1e-9)
        wrong += fmt::format("{}: {} and with more load {}. ", s, before[s], after[s]);
    }
    return wrong;
  });
  EXPECT_GT(compared, 250);
}

/// A study of one design says what a run says, also on two threads.
TEST(GeneratedTopologies, SayTheSameInAStudy) {
  const auto problem = [](const Topology& topology) -> std::string {
    StudyTexts texts;
    texts.text = "nines-study: 1\ntopology: base.yaml\nruns: 64\nhorizon: 2d\n";
    texts.topology_path = "base.yaml";
    texts.topology_text = write_yaml(topology);
    const LoadedStudy loaded = load_study(std::move(texts));
    if (!loaded.study) return render(loaded);
    CompiledDesigns designs(loaded);
    std::string said;
    StudyLeader leader(designs, nullptr, {}, {},
                       [&](std::size_t, std::unique_ptr<DesignResult> result) {
                         said = told(result->estimates());
                       });
    const std::atomic<bool> never{false};
    run_on_threads(leader, designs, 2, never);
    const auto system = compile(topology);
    Campaign campaign = few_runs(topology);
    campaign.runs = 64;
    campaign.horizon_s = 2 * kDay_s;
    const std::string run = told(estimate(*system, campaign, run_campaign(*system, campaign)));
    return said == run ? "" : fmt::format("a study says\n{}and a run\n{}", said, run);
  };
  expect_of_all(problem, effort(100U, 5000U));
}

/// A service that is written twice has the same figures twice, while both share what they use.
/// Surges come to each by itself.
TEST(GeneratedTopologies, HaveEqualFiguresOfEqualServices) {
  int compared = 0;
  expect_of_all(
      [&](const Topology& topology) -> std::string {
        if (topology.services.front().settings.has("surges")) return "";
        std::string text = write_yaml(topology);
        const std::size_t begin = text.find("\nservices:\n  s:\n") + 11;
        std::size_t end = begin;
        do {
          end = text.find('\n', end) + 1;
        } while (text.compare(end, 4, "    ") == 0);
        std::string twin = text.substr(begin, end - begin);
        twin.replace(2, 1, "twin");
        text.insert(end, twin);
        const Loaded both = load_topology("twins.yaml", text, {});
        if (!both.topology) return "";  // too little capacity for both
        ++compared;
        const auto system = compile(*both.topology);
        const Campaign campaign = few_runs(*both.topology);
        std::map<std::string, std::string> said;
        for (const Figure& f :
             figures_of(estimate(*system, campaign, run_campaign(*system, campaign)))) {
          said[f.subject] += fmt::format("{} {}\n", f.measure, f.estimate.value);
        }
        return said["s"] == said["twin"] ? "" : said["s"] + "\nand\n" + said["twin"] + text;
      },
      effort(250U, 5000U));
  EXPECT_GT(compared, 200);
}

}  // namespace
}  // namespace nines::test::generated_laws_test
