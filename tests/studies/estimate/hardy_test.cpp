// Whatever a topology says, a run ends and tells figures that can be: scripted faults, fixed times,
// constants, extremes.
#include <cmath>
#include <random>
#include <set>

#include <fmt/format.h>

#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/report/report.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/support.hpp"
#include "topologies/structure/structure.hpp"

namespace nines::test::hardy_test {
namespace {

class Generator {
 public:
  explicit Generator(std::uint64_t seed) : random_(seed) {}

  std::string topology() {
    const int nodes = upto(1, 4);
    std::string out = "nines: 1\ncomponents:\n  users: {kind: client}\n";
    for (int i = 1; i <= nodes; ++i) {
      out += fmt::format(
          "  n-{}: {{kind: node{}, failures: {{f: {{time_to_failure: {}, "
          "time_to_repair: {}}}}}}}\n",
          i, upto(0, 4) == 0 ? ", age: " + duration() : "", law(), law());
    }
    const std::string rate = one_of({"1/h", "1/s", "1000/s"});
    out += fmt::format(
        "groups: {{g: {{{}, members: n-*}}}}\nservices: {{s: {{from: users, through: "
        "g{}}}}}\n",
        policy(nodes), upto(0, 1) == 0 ? ", workload: {writes: " + rate + "}" : "");
    const int faults = upto(0, 3);
    for (int i = 0; i < faults; ++i) {
      out += fmt::format("{}  - {{at: {}, component: n-{}, for: {}{}}}\n",
                         i == 0 ? "faults:\n" : "", duration(), upto(1, nodes), duration(),
                         upto(0, 2) == 0 ? ", phase: " + duration() : "");
    }
    return out + one_of({"", "objectives: {availability: 99.9 %, rto: 1min}\n"});
  }

  /// Some hundred times the shortest time, so that a run has no more than some hundred events.
  double horizon_s() { return std::min(std::pow(10.0, upto(2, 9)), 300.0 * shortest_s_); }

 private:
  int upto(int low, int high) { return std::uniform_int_distribution<>(low, high)(random_); }
  std::string one_of(const std::vector<std::string>& list) {
    return list[static_cast<std::size_t>(upto(0, static_cast<int>(list.size()) - 1))];
  }
  std::string duration() {
    return one_of({"0s", "1ms", "1s", "1min", "59min", "1h", "2h", "1d", "30d", "1y", "1000y"});
  }
  std::string positive() {
    static const std::vector<std::pair<const char*, double>> times{
        {"1ms", 1e-3},  {"1s", 1},      {"1min", 60},    {"1h", 3600},         {"3h", 10'800},
        {"1d", 86'400}, {"30d", 2.6e6}, {"1y", kYear_s}, {"99y", 99 * kYear_s}};
    const auto& [text, seconds] = times[static_cast<std::size_t>(upto(0, 8))];
    shortest_s_ = std::min(shortest_s_, seconds);
    return text;
  }
  std::string law() {
    switch (upto(0, 7)) {
      case 0:
        return "never";
      case 1:
        return positive();
      case 2:
        return fmt::format("weibull(shape={} mean={})", one_of({"0.2", "1", "50"}), positive());
      case 3:
        return fmt::format("lognormal(mean={} cv={})", positive(), one_of({"0.01", "1", "30"}));
      case 4:
        return "uniform(1h 2h)";
      default:
        return fmt::format("exponential(mean={})", positive());
    }
  }
  std::string policy(int nodes) {
    const std::string seconds = one_of({"0s", "10s", "1h"});
    switch (upto(0, 3)) {
      case 0:
        return fmt::format(
            "policy: active_standby, detection: {{delay: {{down: {}}}}}, takeover: {}", seconds,
            seconds);
      case 1:
        return "policy: primary_replica, replication: {lag: 1s}, detection: heartbeat";
      case 2:
        return "policy: quorum";
      default:
        return fmt::format("policy: active_active, need: {}", upto(1, nodes));
    }
  }
  std::mt19937_64 random_;
  double shortest_s_ = 3600.0;
};

void expect_possible(const Estimate& e, double least, double most, const std::string& what) {
  EXPECT_GE(e.value, least) << what;
  EXPECT_LE(e.value, most) << what;
  EXPECT_LE(e.low, e.value + 1e-12 * std::fabs(e.value)) << what;
  EXPECT_GE(e.high, e.value - 1e-12 * std::fabs(e.value)) << what;
}

TEST(Hardy, RunsEndAndTellWhatCanBe) {
  const int cases = effort(500, 20'000);
  int good = 0;
  int held = 0;
  for (int seed = 1; seed <= cases; ++seed) {
    Generator generator(static_cast<std::uint64_t>(seed));
    const std::string text = generator.topology();
    SCOPED_TRACE(fmt::format("seed {}:\n{}", seed, text));
    const Loaded loaded = load_topology("hardy.yaml", text, "");
    if (!loaded.topology) continue;  // refused, with words
    ++good;
    const auto system = compile(*loaded.topology);
    Campaign campaign = campaign_for(*loaded.topology);
    campaign.runs = 64;
    campaign.threads = 1;
    campaign.horizon_s = generator.horizon_s();
    const Outcome outcome = run_campaign(*system, campaign);
    Estimates estimates = estimate(*system, campaign, outcome);
    note_seldom_seen(*loaded.topology, *system, campaign, outcome.summary, estimates);
    const ServiceEstimates& s = estimates.services[0];
    expect_possible(s.availability, 0.0, 1.0, "availability");
    expect_possible(s.no_outage, 0.0, 1.0, "runs without an outage");
    expect_possible(s.downtime_per_year_s, 0.0, kYear_s * (1 + 1e-9), "downtime");
    expect_possible(s.downtime_quantiles_s.p95, 0.0, kYear_s * (1 + 1e-9), "a quantile of it");
    if (s.outage_length_s) {
      expect_possible(*s.outage_length_s, 0.0, campaign.horizon_s * (1 + 1e-9), "an outage");
    }
    for (const BlameShare& share : s.by_set) expect_possible(share.share, 0.0, 1.0, "blame");
    const cli::Report report{*loaded.topology, campaign, outcome, estimates, false};
    EXPECT_NE(cli::report_json(report), "");
    EXPECT_EQ(cli::report_text(report, cli::Paint(false), 0.0).find("nan"), std::string::npos);

    // Whatever the run blames, the structure knows.
    const Structure structure = structure_of(*loaded.topology, 0, {.order = 4});
    if (!structure.not_seen.empty() || !loaded.topology->faults.empty()) continue;
    for (const BlameShare& share : s.by_set) {
      const std::set<std::string> down(share.names.begin(), share.names.end());
      const bool of_time = std::any_of(down.begin(), down.end(), [](const std::string& name) {
        return !name.starts_with("n-");  // a takeover, an election
      });
      if (of_time) continue;
      ++held;
      EXPECT_TRUE(std::any_of(structure.cuts.sets.begin(), structure.cuts.sets.end(),
                              [&](const ElementSet& cut) {
                                return std::all_of(cut.begin(), cut.end(), [&](std::uint32_t e) {
                                  return down.count(structure.elements[e].name) > 0;
                                });
                              }))
          << fmt::format("{}", fmt::join(down, " + "));
    }
  }
  EXPECT_GT(good, cases / 2);
  EXPECT_GT(held, cases / 20);
}

}  // namespace
}  // namespace nines::test::hardy_test
