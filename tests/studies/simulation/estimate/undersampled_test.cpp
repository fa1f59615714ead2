// Tests the warnings that are given when the runs have undersampled a cause of downtime.
#include "studies/simulation/estimate/undersampled.hpp"

#include <random>

#include <fmt/format.h>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/support.hpp"

namespace nines::test::undersampled_test {
namespace {

/// Returns a standby pair whose frequent short failovers mask a rare double host failure, which
/// causes about half of the downtime: once in 2,200 years at a host MTTF of 2y, 160 years at 200d.
Topology standby_pair_with_rare_double_failure(const char* host_mttf, const char* detection_delay) {
  return topology_from_yaml(fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n"
      "  lb-[1..2]: {{kind: node, failures: {{crash: {{mttf: 60d, mttr: 3min}}, host: {{mttf: {}, "
      "mttr: 8h}}}}}}\n"
      "groups: {{edge: {{policy: active_standby, members: lb-*, detection: {{delay: {{down: "
      "{}}}}}}}}}\nservices: {{site: {{from: users, through: edge}}}}\n",
      host_mttf, detection_delay));
}

/// A confidence interval that misses the true value must almost always come with a warning.
TEST(Undersampled, WarningNamesTheMissedCutSet) {
  const Topology topology = standby_pair_with_rare_double_failure("2y", "1s");
  const auto system = compile(topology, DistributionForm::memoryless);
  const double exact = solve_exact(*system, ExactSolverOptions{}).services[0].unavailability;
  const int seed_count = quick_or_long(60, 400);
  int missed = 0;
  int missed_silently = 0;
  int warned = 0;
  for (int seed = 1; seed <= seed_count; ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    campaign.runs = 2000;
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    Estimates estimates = estimate(*system, campaign, outcome);
    warn_of_undersampled_cut_sets(topology, *system, campaign, outcome.summary, estimates);
    const ServiceEstimates& service = estimates.services[0];
    const bool is_miss = exact < service.unavailability.low || exact > service.unavailability.high;
    missed += is_miss ? 1 : 0;
    missed_silently += is_miss && service.warnings.empty() ? 1 : 0;
    warned += service.warnings.empty() ? 0 : 1;
    if (service.warnings.empty()) continue;
    EXPECT_EQ(keys_of(service.warnings[0].causes),
              (std::vector<std::string>{"lb-1/host", "lb-2/host"}));
  }
  EXPECT_GT(missed, seed_count / 10);  // otherwise the test proves nothing
  EXPECT_LE(missed_silently, 8 * seed_count / 100);
  EXPECT_LT(warned, seed_count);
}

/// After a few hundred runs the failovers alone reach 10 % precision, at half of the true downtime.
TEST(Precision, IsNotReachedWhileACauseIsUndersampled) {
  const Topology topology = standby_pair_with_rare_double_failure("200d", "5s");
  const auto system = compile(topology, DistributionForm::memoryless);
  const double exact = solve_exact(*system, ExactSolverOptions{}).services[0].unavailability;
  const int seed_count = quick_or_long(1, 100);
  int missed = 0;
  for (int seed = 1; seed <= seed_count; ++seed) {
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(seed);
    campaign.runs = kMaxRuns;
    campaign.precision = 0.1;
    const CampaignOutcome outcome = run_campaign(*system, campaign, {}, &topology);
    EXPECT_EQ(outcome.stop_reason, StopReason::precision);
    const Estimate u = estimate(*system, campaign, outcome).services[0].unavailability;
    EXPECT_NEAR(u.value, exact, 0.3 * exact) << seed;
    missed += exact < u.low || exact > u.high ? 1 : 0;
  }
  EXPECT_LE(missed, 1 + seed_count / 10);
}

/// Without a run count, a campaign stops at 10,000 runs if they suffice or if more would not help.
/// Otherwise it continues, to the same count on any number of threads.
TEST(SamplingAsNeeded, AddsRunsOnlyWhereTheyHelp) {
  const auto runs_and_bytes = [](const Topology& topology, unsigned threads) {
    const auto system = compile(topology);
    Campaign campaign = default_campaign(topology);
    campaign.effort = Effort::plain_runs;
    campaign.threads = threads;
    const CampaignOutcome outcome = run_campaign(*system, campaign, {}, &topology);
    return std::pair(outcome.summary.runs, serialize_summary(outcome.summary));
  };
  const auto load_library_topology = [](const char* name) {
    return Topology(*load_topology_file(library_topology_path(name)).topology);
  };
  // 10,000 runs are precise enough here.
  EXPECT_EQ(runs_and_bytes(load_library_topology("one-server"), 2).first, 10'000U);
  // Outages are so rare here that more plain runs would not help.
  EXPECT_EQ(runs_and_bytes(load_library_topology("three-of-everything"), 2).first, 10'000U);
  const auto single_threaded =
      runs_and_bytes(standby_pair_with_rare_double_failure("200d", "5s"), 1);
  EXPECT_GT(single_threaded.first, 15'000U);
  EXPECT_EQ(single_threaded,
            runs_and_bytes(standby_pair_with_rare_double_failure("200d", "5s"), 2));
}

/// Simulates `runs` years, and returns the first service's estimates with its sampling warnings.
ServiceEstimates estimate_with_warnings(const std::string& text, std::uint64_t runs) {
  const Topology topology = topology_from_yaml(text);
  const auto system = compile(topology);
  Campaign campaign;
  campaign.runs = runs;
  const CampaignOutcome outcome = run_campaign(*system, campaign);
  Estimates estimates = estimate(*system, campaign, outcome);
  warn_of_undersampled_cut_sets(topology, *system, campaign, outcome.summary, estimates);
  return estimates.services[0];
}

/// Regular failures vary less than a Poisson process does. That must not trigger a warning.
TEST(Undersampled, LowVarianceFailureTimesGiveNoWarning) {
  const char* const mode_keys_list[] = {
      "time_to_failure: weibull(shape=3 mean=10d), mttr: 1h",
      "time_to_failure: gamma(mean=10d cv=0.3), time_to_repair: 1h",
      "time_to_failure: 10d, time_to_repair: 1h",
      "time_to_failure: uniform(9d 11d), mttr: 1h",
      "mttf: 10d, mttr: 30d",
      "time_to_failure: weibull(shape=3 mean=4y), mttr: 12h"};
  for (const char* const mode_keys : mode_keys_list) {
    const ServiceEstimates s = estimate_with_warnings(
        "nines: 1\n"
        "components: {u: {kind: client}, n: {kind: node, failures: {f: {" +
            std::string(mode_keys) +
            "}}}}\n"
            "groups: {g: {policy: active_active, members: n}}\n"
            "services: {s: {from: u, through: g}}\n",
        1280);
    EXPECT_TRUE(s.warnings.empty()) << mode_keys;
  }
}

/// Identical runs contribute equally to the downtime, however few they are. A single run, or a few
/// runs with very different downtimes, dominate the estimate.
TEST(Undersampled, DetectsDowntimeDominatedByFewRuns) {
  const auto is_dominated = [](std::uint64_t runs, const std::string& failures,
                               const std::string& extra_sections) {
    Campaign campaign;
    campaign.runs = runs;
    const SimulatedTopology a = run_topology(
        "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node" + failures +
            "}}\ngroups: {g: {policy: active_active, members: w-*, need: 2}}\n"
            "services: {s: {from: u, through: g}}\n" +
            extra_sections,
        campaign);
    return is_dominated_by_few_runs(a.service());
  };
  const std::string work = "work: {p: {of: g, when: {every: 7d}, takes: 10min}}\n";
  EXPECT_FALSE(is_dominated(64, "", work));
  EXPECT_FALSE(is_dominated(2, "", work));
  EXPECT_TRUE(is_dominated(1, "", work));
  EXPECT_TRUE(is_dominated(
      64, ", failures: {often: {mttf: 30d, mttr: 1min}, fire: {mttf: 30y, mttr: 20d}}", ""));
}

/// A cold standby generator can fail only during a mains outage, in about 1 of 15. The warning must
/// not expect as many failures as if the generator ran all year.
TEST(Undersampled, WarningAccountsForStandbyDormancy) {
  const std::string power =
      "nines: 1\n"
      "components:\n"
      "  u: {kind: client}\n"
      "  mains: {kind: node, failures: {outage: {mttf: 270d, mttr: 4h}}}\n"
      "  generator: {kind: node, failures: {stops: {mttf: 60h, mttr: 8h}}}\n"
      "groups: {power: {policy: active_standby, members: [mains, generator], dormancy: 0 %, "
      "detection: perfect, takeover: 15s, failback: automatic}}\n"
      "services: {s: {from: u, through: power}}\n";
  EXPECT_TRUE(estimate_with_warnings(power, 12'800).warnings.empty());
}

/// Returns one to three groups in series, of one or two members each. Members have frequent short
/// crashes, and may also have rare long failures.
std::string random_topology_yaml(std::mt19937_64& random) {
  const auto pick = [&](std::initializer_list<const char*> options) {
    return std::string(options.begin()[random() % options.size()]);
  };
  std::string components = "nines: 1\ncomponents:\n  u: {kind: client}\n";
  std::string groups = "groups:\n";
  std::string through;
  const auto count = 1 + random() % 3;
  for (std::uint64_t g = 0; g < count; ++g) {
    const std::string name(1, static_cast<char>('a' + g));
    const bool is_pair = random() % 4 != 0;
    components +=
        fmt::format("  {}-[1..{}]: {{kind: node, failures: {{crash: {{mttf: {}, mttr: {}}}", name,
                    is_pair ? 2 : 1, pick({"20d", "60d", "200d"}), pick({"2min", "10min", "1h"}));
    if (random() % 2 != 0) {
      components += fmt::format(", broken: {{mttf: {}, mttr: {}}}", pick({"1y", "3y", "20y"}),
                                pick({"4h", "1d", "5d"}));
    }
    components += "}}\n";
    const bool is_standby = is_pair && random() % 2 != 0;
    groups +=
        fmt::format("  {}: {{policy: {}, members: {}-*}}\n", name,
                    is_standby ? "active_standby, detection: perfect, takeover: 10s, dormancy: " +
                                     pick({"0 %", "50 %", "100 %"})
                               : "active_active",
                    name);
    through += (through.empty() ? "" : ", ") + name;
  }
  return components + groups + "services: {s: {from: u, through: [" + through + "]}}\n";
}

/// Most results have no warning. Their 95 % confidence intervals must cover the exact value: the
/// miss rate may exceed 5 % by at most five standard errors.
TEST(Undersampled, IntervalsWithoutAWarningCoverTheExactValue) {
  std::mt19937_64 random(7);
  const int topology_count = quick_or_long(40, 1200);
  int without_warning = 0;
  int missed = 0;
  for (int i = 0; i < topology_count; ++i) {
    const std::string text = random_topology_yaml(random);
    SCOPED_TRACE(text);
    const Topology topology = topology_from_yaml(text);
    const auto system = compile(topology, DistributionForm::memoryless);
    Campaign campaign;
    campaign.seed = static_cast<std::uint64_t>(i);
    campaign.runs = 128;
    campaign.horizon_s = 3 * kYear_s;  // long enough that the all-new start hardly matters
    ExactSolverOptions request;
    request.max_single_chain_states = 0;
    const double exact = solve_exact(*system, request).services[0].unavailability;
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    Estimates estimates = estimate(*system, campaign, outcome);
    warn_of_undersampled_cut_sets(topology, *system, campaign, outcome.summary, estimates);
    const ServiceEstimates& s = estimates.services[0];
    if (may_underestimate_downtime(s)) continue;
    ++without_warning;
    missed += exact < s.unavailability.low || exact > s.unavailability.high ? 1 : 0;
  }
  EXPECT_GT(without_warning, topology_count / 2);
  EXPECT_LE(missed, 0.05 * without_warning + 5.0 * std::sqrt(0.05 * 0.95 * without_warning));
  std::printf("%d of %d without a word, of which %d miss\n", without_warning, topology_count,
              missed);
}

}  // namespace
}  // namespace nines::test::undersampled_test
