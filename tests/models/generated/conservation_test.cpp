// Tests on generated topologies that results are consistent with each other (shares add up to 1,
// costs to their total), and that changes with a known effect on the results have that effect.
#include <cmath>
#include <numeric>
#include <regex>

#include "studies/simulation/estimate/permanent_loss.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/study_scheduler.hpp"
#include "tests/engine/run/reference_simulator.hpp"
#include "tests/models/generated/properties.hpp"
#include "topologies/document/write.hpp"

namespace nines::test::conservation_test {
namespace {

constexpr int kAllDigits = 17;

std::string format_estimates(const Estimates& estimates, int digits = kAllDigits) {
  std::string lines;
  for (const NamedEstimate& named : flatten_estimates(estimates)) {
    lines += fmt::format("{} {} {:.{}g}\n", named.service_or_group, named.measure,
                         named.estimate.value, digits);
  }
  return lines;
}

struct EventLog final : EventObserver {
  std::vector<std::pair<double, std::uint32_t>> events;
  void on_event(double t_s, EventSourceId slot, const StateView&) override {
    events.emplace_back(t_s, static_cast<std::uint32_t>(slot));
  }
};

/// The reference simulator finds each next event by linear scan, so it is slow but easy to verify.
TEST(GeneratedTopologies, SLOW_ProduceTheSameEventsAsInTheReferenceSimulator) {
  check_property([](const Topology& topology) -> std::string {
    const auto system = compile(topology);
    EventLog actual;
    Simulator simulator(*system->model, {1, StartCondition::all_components_new}, {}, &actual);
    simulator.begin_run(3);
    simulator.advance(20 * kDay_s);
    EventLog expected;
    ReferenceSimulator reference(*system->model, 1, StartCondition::all_components_new, {},
                                 &expected);
    reference.run(3, 20 * kDay_s);
    return actual.events == expected.events ? "" : "the simulators tell two stories";
  });
}

template <class Share>
double total_share(const std::vector<Share>& shares) {
  return std::accumulate(shares.begin(), shares.end(), 0.0,
                         [](double sum, const Share& cause) { return sum + cause.share.value; });
}

/// Returns "" if `a` and `b` agree within a tolerance of 1e-6, or else a message with `label`.
std::string describe_mismatch(const std::string& label, double a, double b) {
  const bool equal = std::abs(a - b) <= 1e-6 * (1.0 + std::abs(a) + std::abs(b));
  return equal ? "" : fmt::format("{}: {} and {}. ", label, a, b);
}

std::string service_inconsistencies(const ServiceEstimates& s, const ServiceSummary& totals,
                                    double observed_s) {
  std::string errors =
      describe_mismatch("downtime", s.unavailability.value * kYear_s, s.downtime_per_year_s.value) +
      describe_mismatch("availability", 1.0 - s.unavailability.value, s.availability.value) +
      describe_mismatch("downtime of all runs", totals.downtime_and_outage_sums.x / observed_s,
                        s.unavailability.value);
  if (totals.downtime_and_outage_sums.x > 0) {
    errors += describe_mismatch("shares of the causes", total_share(s.downtime_by_cause), 1.0) +
              describe_mismatch("shares of their kinds", total_share(s.downtime_by_category), 1.0) +
              describe_mismatch("shares of the sets",
                                total_share(s.downtime_by_cut_set) +
                                    total_share(s.minor_shares.downtime_by_cut_set),
                                1.0);
    const double outages = s.outages_per_year.value;
    if (s.time_between_outages_s && outages > 0) {
      errors +=
          describe_mismatch("up and down",
                            outages * s.time_between_outages_s->value +
                                s.full_outage_per_year_s.value_or(s.downtime_per_year_s).value,
                            kYear_s);
    }
  }
  if (s.request_availability && totals.offered_requests > 0) {
    errors += describe_mismatch("served and failed",
                                s.request_availability->value +
                                    totals.failed_requests.x / totals.offered_requests,
                                1.0) +
              describe_mismatch("failed requests", totals.failed_requests.x * kYear_s / observed_s,
                                s.failed_requests_per_year->value);
  }
  if (totals.failed_requests.x > 0) {
    errors += describe_mismatch("causes of failed requests",
                                total_share(s.failed_requests_by_cause), 1.0);
  }
  if (s.worst_run_downtime_per_year_s < s.downtime_quantiles_s.p99.value * (1.0 - 1e-6))
    errors += "a quantile above the largest. ";
  return errors;
}

TEST(GeneratedTopologies, HaveConsistentDowntimeRequestAndCostTotals) {
  check_property([](const Topology& topology) -> std::string {
    const auto system = compile(topology);
    Campaign campaign = short_test_campaign(topology);
    campaign.runs = 16;
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    const Estimates estimates = estimate(*system, campaign, outcome);
    std::string errors;
    for (std::size_t s = 0; s < estimates.services.size(); ++s) {
      const std::string service_errors = service_inconsistencies(
          estimates.services[s], outcome.summary.services[s], outcome.summary.total_simulated_s);
      if (!service_errors.empty()) errors += system->services[s].name + ": " + service_errors;
    }
    for (const GroupSummary& group : outcome.summary.groups) {
      if (group.failovers_completed.x + group.failovers_failed.x > group.failovers_started.x)
        errors += "more takeovers ended than began. ";
    }
    if (const auto& costs = estimates.costs) {
      errors += describe_mismatch("costs", costs->total.value,
                                  costs->capital + costs->operating + costs->repairs.value +
                                      costs->downtime.value + costs->lost_writes.value +
                                      costs->data_losses.value_or(Estimate{}).value);
    }
    return errors;
  });
}

/// Returns `text` with each match of `pattern` replaced by `convert` of its first capture group.
std::string replace_matches(const std::string& text, const std::regex& pattern,
                            const std::function<std::string(const std::string& number)>& convert) {
  std::string out;
  auto from = text.cbegin();
  for (std::smatch found; std::regex_search(from, text.cend(), found, pattern);
       from = found[0].second) {
    out.append(from, found[0].first);
    out += convert(found[1]);
  }
  return out.append(from, text.cend());
}

/// Rewriting hours as minutes, days as hours and years as months must not change any result.
TEST(GeneratedTopologies, SLOW_GiveTheSameResultsInOtherTimeUnits) {
  const std::regex years("\\b([0-9]+)y\\b");
  const std::regex days("\\b([0-9]+)d\\b");
  const std::regex hours("\\b([0-9]+)h\\b");
  const auto scale_to_unit = [](int factor, const char* unit) {
    return [=](const std::string& number) {
      return fmt::format("{}{}", factor * std::stol(number), unit);
    };
  };
  check_property([&](const Topology& topology) -> std::string {
    std::string converted =
        replace_matches(to_expanded_yaml_text(topology), hours, scale_to_unit(60, "min"));
    converted = replace_matches(converted, days, scale_to_unit(24, "h"));
    converted = replace_matches(converted, years, scale_to_unit(12, "month"));
    return result_fingerprint(topology_from_yaml(converted)) == result_fingerprint(topology)
               ? ""
               : "other figures:\n" + converted;
  });
}

/// True if more load changes the course of events in a way that can help.
bool can_benefit_from_load(const Topology& topology) {
  const std::string text = to_expanded_yaml_text(topology);
  const auto has = [&](const char* part) { return text.find(part) != std::string::npos; };
  const bool adds_capacity = topology.groups.front().spec.scaling.has_value();
  const bool detects_sooner = has("observed_errors:");
  // A deployment waits for each replica to catch up.
  const bool delays_bad_version = has(" bad:") && has("bandwidth:");
  // A member that the consumers need is more often the one that holds the backlog.
  const bool moves_backlog =
      has("policy: queue") && (has("depends_on: a-") || has("depends_on: [a-"));
  return adds_capacity || detects_sooner || delays_bad_version || moves_backlog;
}

/// With 50 % more load, the fraction of requests that are served must not rise.
TEST(GeneratedTopologies, NeverServeALargerFractionUnderHigherLoad) {
  const std::regex rates("\\b((?:reads|writes): [0-9]+)/s");
  int compared = 0;
  const auto find_violation = [&](const Topology& topology) -> std::string {
    if (can_benefit_from_load(topology)) return "";
    const std::string text =
        replace_matches(to_expanded_yaml_text(topology), rates, [](const std::string& rate) {
          const std::size_t value_at = rate.find(' ') + 1;
          return fmt::format("{}{}/s", rate.substr(0, value_at),
                             1.5 * std::stod(rate.substr(value_at)));
        });
    const LoadResult higher_load = load_topology("more.yaml", text, {});
    if (!higher_load.topology) return "";  // rejected: capacity is too low for the higher load
    const auto served_fractions = [](const Topology& variant) {
      const auto system = compile(variant);
      const CampaignOutcome outcome = run_campaign(*system, short_test_campaign(variant));
      std::vector<double> shares;
      for (const ServiceSummary& s : outcome.summary.services) {
        shares.push_back(s.offered_requests > 0 ? 1.0 - s.failed_requests.x / s.offered_requests
                                                : 1.0);
      }
      return shares;
    };
    const std::vector<double> before = served_fractions(topology);
    const std::vector<double> after = served_fractions(*higher_load.topology);
    std::string errors;
    for (std::size_t s = 0; s < before.size(); ++s) {
      compared += before[s] < 1.0 ? 1 : 0;
      if (after[s] > before[s] + 1e-9)
        errors += fmt::format("{}: {} and with more load {}. ", s, before[s], after[s]);
    }
    return errors;
  };
  check_property(find_violation, quick_or_long(180U, 5000U));
  EXPECT_GT(compared, 250);
}

/// A study of one design on two threads gives the same estimates as a single-threaded simulation.
TEST(GeneratedTopologies, GiveTheSameResultsViaTheStudySchedulerAsInADirectRun) {
  const auto find_violation = [](const Topology& topology) -> std::string {
    const auto system = compile(topology);
    Campaign campaign = short_test_campaign(topology);
    campaign.runs = 64;
    campaign.horizon_s =
        std::max(2 * kDay_s, campaign.measure_options.objectives.window_s.value_or(0.0));
    // A direct run splits a block of long runs into tasks, so it adds them up in another order.
    const bool splits_block = system->model->expected_events_per_s() * campaign.horizon_s > 1024;
    const int digits = splits_block ? 10 : kAllDigits;
    StudySourceTexts texts;
    texts.study_text = fmt::format("nines-study: 1\ntopology: base.yaml\nruns: 64\nhorizon: {}s\n",
                                   campaign.horizon_s);
    texts.topology_path = "base.yaml";
    texts.topology_text = to_expanded_yaml_text(topology);
    const LoadedStudy loaded = load_study(std::move(texts));
    if (!loaded.study) return format_study_errors(loaded);
    DesignCache designs(loaded);
    std::string study_results;
    StudyScheduler scheduler(designs, nullptr, {}, {},
                             [&](std::size_t, std::unique_ptr<DesignDriver> result) {
                               study_results = format_estimates(result->assessment(), digits);
                             });
    run_scheduler(scheduler, {2});
    DesignDriver direct(
        std::make_shared<CompiledDesign>(compile_design(*system, &topology, campaign)));
    direct.follow_stopping_rules();
    direct.request_caveats();
    direct.request_rare_cause_check();
    run_drivers({&direct}, {1});
    const std::string direct_results = format_estimates(direct.assessment(), digits);
    return study_results == direct_results
               ? ""
               : fmt::format("a study says\n{}and a run\n{}", study_results, direct_results);
  };
  check_property(find_violation, quick_or_long(100U, 5000U));
}

bool has_random_reserve(const ServiceSpec& service) {
  return service.dependencies.reserve && service.dependencies.reserve->cv() > 0;
}

/// Two identical services that share their components must have identical estimates. That excludes
/// surges and reserves of random length, because each service draws its own.
TEST(GeneratedTopologies, GiveIdenticalServicesIdenticalEstimates) {
  int compared = 0;
  check_property(
      [&](const Topology& topology) -> std::string {
        const ServiceSpec& service = topology.services.front().spec;
        if (service.surges || has_random_reserve(service)) return "";
        std::string text = to_expanded_yaml_text(topology);
        const std::size_t begin = text.find("\nservices:\n  s:\n") + 11;
        std::size_t end = begin;
        do {
          end = text.find('\n', end) + 1;
        } while (text.compare(end, 4, "    ") == 0);
        std::string twin = text.substr(begin, end - begin);
        twin.replace(2, 1, "twin");
        text.insert(end, twin);
        const LoadResult with_twin = load_topology("twins.yaml", text, {});
        if (!with_twin.topology) return "";  // rejected: capacity is too low for two services
        ++compared;
        const auto system = compile(*with_twin.topology);
        const Campaign campaign = short_test_campaign(*with_twin.topology);
        std::map<std::string, std::string> by_subject;
        for (const NamedEstimate& named :
             flatten_estimates(estimate(*system, campaign, run_campaign(*system, campaign)))) {
          by_subject[named.service_or_group] +=
              fmt::format("{} {}\n", named.measure, named.estimate.value);
        }
        return by_subject["s"] == by_subject["twin"]
                   ? ""
                   : by_subject["s"] + "\nand\n" + by_subject["twin"] + text;
      },
      quick_or_long(250U, 5000U));
  EXPECT_GT(compared, 200);
}

}  // namespace
}  // namespace nines::test::conservation_test
