// Tests that random topologies with scripted faults, constant times and extreme values always
// finish, and give estimates within their valid ranges.
#include <cmath>
#include <random>
#include <regex>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/measures/open_outages.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/run/details.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/support.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::robustness_test {
namespace {

class ExtremeTopologyGenerator {
 public:
  explicit ExtremeTopologyGenerator(std::uint64_t seed) : random_(seed) {}

  std::string generate_yaml() {
    const int nodes = random_int(1, 4);
    std::string out = "nines: 1\ncomponents:\n  users: {kind: client}\n";
    for (int i = 1; i <= nodes; ++i) {
      out += fmt::format(
          "  n-{}: {{kind: node{}, failures: {{f: {{time_to_failure: {}, "
          "time_to_repair: {}}}}}}}\n",
          i, random_int(0, 4) == 0 ? ", age: " + random_duration() : "", random_distribution(),
          random_distribution());
    }
    const std::string rate = pick({"1/h", "1/s", "1000/s"});
    out += fmt::format(
        "groups: {{g: {{{}, members: n-*}}}}\nservices: {{s: {{from: users, through: "
        "g{}}}}}\n",
        random_policy(nodes), random_int(0, 1) == 0 ? ", workload: {writes: " + rate + "}" : "");
    const int faults = random_int(0, 3);
    for (int i = 0; i < faults; ++i) {
      out +=
          fmt::format("{}  - {{at: {}, component: n-{}, for: {}{}}}\n", i == 0 ? "faults:\n" : "",
                      random_duration(), random_int(1, nodes), random_duration(),
                      random_int(0, 2) == 0 ? ", phase: " + random_duration() : "");
    }
    return out + pick({"", "objectives: {availability: 99.9 %, rto: 1min}\n"});
  }

  /// Returns at most 300 times the shortest duration, which limits a run to a few hundred events.
  double horizon_s() { return std::min(std::pow(10.0, random_int(2, 9)), 300.0 * min_duration_s_); }

 private:
  int random_int(int low, int high) { return std::uniform_int_distribution<>(low, high)(random_); }
  std::string pick(const std::vector<std::string>& list) {
    return list[static_cast<std::size_t>(random_int(0, static_cast<int>(list.size()) - 1))];
  }
  std::string random_duration() {
    return pick({"0s", "1ms", "1s", "1min", "59min", "1h", "2h", "1d", "30d", "1y", "1000y"});
  }
  std::string random_positive_duration() {
    static const std::vector<std::pair<const char*, double>> times{
        {"1ms", 1e-3},  {"1s", 1},      {"1min", 60},    {"1h", 3600},         {"3h", 10'800},
        {"1d", 86'400}, {"30d", 2.6e6}, {"1y", kYear_s}, {"99y", 99 * kYear_s}};
    const auto& [text, seconds] = times[static_cast<std::size_t>(random_int(0, 8))];
    min_duration_s_ = std::min(min_duration_s_, seconds);
    return text;
  }
  std::string random_distribution() {
    switch (random_int(0, 7)) {
      case 0:
        return "never";
      case 1:
        return random_positive_duration();
      case 2:
        return fmt::format("weibull(shape={} mean={})", pick({"0.2", "1", "50"}),
                           random_positive_duration());
      case 3:
        return fmt::format("lognormal(mean={} cv={})", random_positive_duration(),
                           pick({"0.01", "1", "30"}));
      case 4:
        return "uniform(1h 2h)";
      default:
        return fmt::format("exponential(mean={})", random_positive_duration());
    }
  }
  std::string random_policy(int nodes) {
    const std::string delay = pick({"0s", "10s", "1h"});
    switch (random_int(0, 3)) {
      case 0:
        return fmt::format(
            "policy: active_standby, detection: {{delay: {{down: {}}}}}, takeover: {}", delay,
            delay);
      case 1:
        return "policy: primary_replica, replication: {lag: 1s}, detection: heartbeat";
      case 2:
        return "policy: quorum";
      default:
        return fmt::format("policy: active_active, need: {}", random_int(1, nodes));
    }
  }
  std::mt19937_64 random_;
  double min_duration_s_ = 3600.0;
};

void expect_in_range(const Estimate& e, double min, double max, const std::string& label) {
  EXPECT_GE(e.value, min) << label;
  EXPECT_LE(e.value, max) << label;
  EXPECT_LE(e.low, e.value + 1e-12 * std::fabs(e.value)) << label;
  EXPECT_GE(e.high, e.value - 1e-12 * std::fabs(e.value)) << label;
}

TEST(Robustness, ExtremeTopologiesGiveValidEstimates) {
  const int case_count = quick_or_long(500, 20'000);
  int valid_count = 0;
  int checked_cut_sets = 0;
  for (int seed = 1; seed <= case_count; ++seed) {
    ExtremeTopologyGenerator generator(static_cast<std::uint64_t>(seed));
    const std::string text = generator.generate_yaml();
    SCOPED_TRACE(fmt::format("seed {}:\n{}", seed, text));
    const LoadResult loaded = load_topology("hardy.yaml", text, "");
    if (!loaded.topology) continue;  // rejected with a diagnostic
    ++valid_count;
    const auto system = compile(*loaded.topology);
    Campaign campaign = default_campaign(*loaded.topology);
    campaign.runs = 64;
    campaign.threads = 1;
    campaign.horizon_s = generator.horizon_s();
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    const Assessment estimates = assess({loaded.topology.get(), *system, campaign, outcome});
    const ServiceEstimates& s = estimates.services[0];
    expect_in_range(s.availability, 0.0, 1.0, "availability");
    expect_in_range(s.no_outage_probability, 0.0, 1.0, "runs without an outage");
    expect_in_range(s.downtime_per_year_s, 0.0, kYear_s * (1 + 1e-9), "downtime");
    expect_in_range(s.downtime_quantiles_s.p95, 0.0, kYear_s * (1 + 1e-9), "a quantile of it");
    if (s.outage_duration_s) {
      expect_in_range(*s.outage_duration_s, 0.0,
                      (campaign.horizon_s + kLongestFollowUp_s) * (1 + 1e-9), "an outage");
    }
    for (const CauseShare& share : s.downtime_by_cut_set)
      expect_in_range(share.share, 0.0, 1.0, "blame");
    const report::RunReportData report{*loaded.topology, campaign, outcome, estimates, false};
    EXPECT_NE(report::report_json(report), "");
    report::Page page(report::Language::english);
    add_run_details(page, report);
    const std::string details = page_text(page, report::AnsiStyle(false));
    EXPECT_FALSE(std::regex_search(details, std::regex(R"(\b(nan|inf)\b)"))) << details;

    // Each set of failures that caused downtime must contain a minimal cut set of the structure.
    const StructuralAnalysis structure =
        analyse_structure(*loaded.topology, 0, {.max_cut_order = 4});
    if (!structure.outage_causes_outside_analysis.empty() ||
        !loaded.topology->scripted_faults.empty())
      continue;
    for (const CauseShare& share : s.downtime_by_cut_set) {
      std::set<std::string> down;
      for (const Cause& cause : share.causes) down.insert(key_of(cause));
      const bool includes_delay =
          std::any_of(down.begin(), down.end(), [](const std::string& name) {
            return !name.starts_with("n-");  // a delay, such as a failover or an election
          });
      if (includes_delay) continue;
      ++checked_cut_sets;
      EXPECT_TRUE(std::any_of(structure.cut_sets.sets.begin(), structure.cut_sets.sets.end(),
                              [&](const ElementSet& cut) {
                                return std::all_of(cut.begin(), cut.end(), [&](std::uint32_t e) {
                                  return down.count(structure.basic_events[e].name) > 0;
                                });
                              }))
          << fmt::format("{}", fmt::join(down, " + "));
    }
  }
  EXPECT_GT(valid_count, case_count / 2);
  EXPECT_GT(checked_cut_sets, case_count / 20);
}

}  // namespace
}  // namespace nines::test::robustness_test
