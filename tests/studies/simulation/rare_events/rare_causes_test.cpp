// Tests a rare, severe cause hidden behind a frequent, mild one. The default sampling must find it,
// and other sampling must warn. tests/coverage generates such topologies for every mechanism.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "studies/planning/plan/plan.hpp"
#include "studies/simulation/assessment/unseen_causes.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/compare.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/run/stopping.hpp"
#include "tests/support/support.hpp"

namespace nines::test::rare_causes_test {
namespace {

/// Returns a server that crashes for 2 s once a month, and also has the failure modes `rare_modes`.
std::string server_yaml(const std::string& rare_modes) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  n: {{kind: node, failures: {{crash: {{mttf: 30d, mttr: 2s}}, {}}}}}
groups: {{g: {{policy: active_active, members: n}}}}
services: {{s: {{from: users, through: g}}}}
)",
                     rare_modes);
}
constexpr double kCrashUnavailability = 2.0 / (30 * 24 * kHour_s);
const std::string kFireMode = "fire: {mttf: 200000y, mttr: 20d}";
constexpr double kFireUnavailability = 20 * 24 * kHour_s / (200'000 * kYear_s);
// The first year excludes the part of a repair that extends beyond its end.
constexpr double kFirstYearUnavailability =
    kCrashUnavailability + kFireUnavailability * (1.0 - 20.0 / 365.0);

/// Returns the campaign that `nines run` uses when given no options.
Campaign cli_default_campaign() {
  Campaign campaign;
  campaign.effort = Effort::standard;
  return campaign;
}

CampaignResult simulate_yaml(const std::string& text, Campaign campaign = cli_default_campaign()) {
  const LazilyCompiledTopology topology(topology_from_yaml(text));
  campaign.measure_options = default_campaign(topology).measure_options;
  return simulate(topology, campaign);
}

const ServiceEstimates& first_service(const CampaignResult& result) {
  return result.estimates.services.front();
}

void expect_accurate(const Estimate& e, double exact) {
  EXPECT_NEAR(e.value, exact, 4.0 * standard_error(e));
  EXPECT_LT(relative_half_width(e), 0.2);
}

TEST(RareFailureCauses, DoNotCountOverlappingScriptedFaultsAgain) {
  const CampaignResult result = simulate_yaml(R"(nines: 1
components: {"n-[1..3]": {mttf: 200y, mttr: 1h}}
groups: {g: {policy: active_active, members: n-*, detection: perfect}}
services: {s: {through: g}}
faults:
  - {of: n-1, when: {at: 24h}, for: 3h}
  - {of: [n-2, n-3], when: {at: 25h}, for: 3h}
)");
  EXPECT_NEAR(first_service(result).unavailability.value * kYear_s, 2 * kHour_s, 1.0);
}

TEST(RareFailureCauses, AreFoundEvenIfPlainRunsLookPrecise) {
  for (const std::optional<double> precision : {std::optional<double>(), std::optional(0.02)}) {
    Campaign campaign = cli_default_campaign();
    campaign.precision = precision;
    const CampaignResult result = simulate_yaml(server_yaml(kFireMode), campaign);
    expect_accurate(first_service(result).unavailability, kFirstYearUnavailability);
    EXPECT_LE(relative_half_width(first_service(result).unavailability), precision.value_or(0.1));
    EXPECT_TRUE(first_service(result).warnings.empty());
    EXPECT_EQ(key_of(first_service(result).downtime_by_cause.at(1).causes.front()), "n/fire");
  }
}

TEST(RareFailureCauses, TriggerAWarningIfOnlyPlainRunsAreUsed) {
  const CampaignResult result = simulate_yaml(
      server_yaml("hang: {mttf: 30d, time_to_repair: hyperexponential(99.99999%=1s 0.00001%=90d)}"),
      Campaign());
  const ServiceEstimates& service = first_service(result);
  EXPECT_EQ(service.rare_event_runs, 0U);
  ASSERT_FALSE(service.warnings.empty());
  EXPECT_EQ(service.warnings.front().reason, SamplingWarning::Reason::undersampled);
  EXPECT_EQ(key_of(service.warnings.front().causes.front()), "n/hang");
}

TEST(RareFailureCauses, TriggerAWarningIfTheirCheckIsGivenUp) {
  const auto system = compile(topology_from_yaml(server_yaml(kFireMode)));
  Campaign campaign;
  campaign.runs = 640;
  const CampaignOutcome outcome = run_campaign(*system, campaign);
  Estimates estimates = estimate(*system, campaign, outcome);
  const ServiceEstimates& service = estimates.services.front();
  const double plain_limit = service.unavailability.high;
  warn_of_unchecked_causes({nullptr, *system, campaign, outcome},
                           SamplingWarning::Reason::not_checked, estimates);
  EXPECT_EQ(service.unavailability.high, plain_limit);
  ASSERT_EQ(service.warnings.size(), 1U);
  EXPECT_EQ(service.warnings.front().reason, SamplingWarning::Reason::not_checked);
  EXPECT_EQ(key_of(service.warnings.front().causes.front()), "n/fire");
  EXPECT_GT(undersampling_margin(service, service.unavailability), kFireUnavailability);
}

/// A `sum(...)` has no exact CDF, so its failure cannot be forced.
TEST(RareFailureCauses, WidenTheUpperBoundIfTheyCannotBeForced) {
  const CampaignResult result = simulate_yaml(server_yaml(
      "fire: {time_to_failure: sum(exponential(mean=1h) exponential(mean=200000y)), mttr: 20d}"));
  const ServiceEstimates& service = first_service(result);
  EXPECT_GT(service.unavailability.high, kFirstYearUnavailability);
  ASSERT_FALSE(service.warnings.empty());
  EXPECT_EQ(service.warnings.front().reason, SamplingWarning::Reason::not_sampled);
  EXPECT_EQ(key_of(service.warnings.front().causes.front()), "n/fire");
}

/// Imitates rare-event sampling that missed a long fire outage, by shortening that outage to 1 s.
TEST(RareFailureCauses, AreKeptIfOnlyPlainRunsObservedThem) {
  const auto system = compile(topology_from_yaml(server_yaml("fire: {mttf: 900y, mttr: 2d}")));
  const auto without_fire =
      compile(topology_from_yaml(server_yaml("fire: {mttf: 900y, mttr: 1s}")));
  const Campaign campaign = cli_default_campaign();
  CampaignOutcome outcome = run_campaign(*without_fire, campaign);
  ASSERT_TRUE(outcome.rare_event_summary);
  outcome.summary = run_campaign(*system, {}).summary;
  const ServiceEstimates service = estimate(*system, campaign, outcome).services.front();
  const double exact = kCrashUnavailability + 2 * 24 * kHour_s / (900 * kYear_s);
  EXPECT_GT(service.unavailability.high, exact);
  EXPECT_GT(service.unavailability.value, 2.0 * kCrashUnavailability);
  ASSERT_FALSE(service.warnings.empty());
  EXPECT_EQ(service.warnings.front().reason, SamplingWarning::Reason::disagreement);
  EXPECT_EQ(key_of(service.warnings.front().causes.front()), "n/fire");
}

/// Returns three servers whose load surges to 270/s for 6 h, once in 20 years.
std::string surge_yaml(const std::string& capacity, const std::string& mttr) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  n-[1..3]: {{kind: node, capacity: {}, failures: {{hardware: {{mttf: 5y, mttr: {}}}}}}}
groups: {{g: {{policy: active_active, members: n-*}}}}
services:
  s:
    from: users
    through: g
    workload: {{reads: 90/s}}
    serves_at_least: 95 %
    surges: {{news: {{when: {{mean: 20y}}, load: 300 %, lasts: 6h}}}}
)",
                     capacity, mttr);
}
constexpr double kSurgeTimeShare = 6 * kHour_s / (20 * kYear_s);

TEST(RareFailureCauses, IncludeAFailureDuringASurge) {
  const double q = 5 * kHour_s / (5 * kYear_s);
  expect_accurate(first_service(simulate_yaml(surge_yaml("100/s", "5h"))).unavailability,
                  3 * q * kSurgeTimeShare + q * q * q);
}

/// Without the surge, the design with the slower repairs would be the worse one.
TEST(RareFailureCauses, CanReverseADesignComparison) {
  const Topology small = topology_from_yaml(surge_yaml("100/s", "5h"));
  const Topology large = topology_from_yaml(surge_yaml("150/s", "20h"));
  const auto small_system = compile(small);
  const auto large_system = compile(large);
  const DesignDifference difference = compare_designs({{"small", small_system.get(), &small},
                                                       {"large", large_system.get(), &large}},
                                                      cli_default_campaign())
                                          .designs[1]
                                          .differences.front();
  EXPECT_LT(difference.difference.high, 0.0);
}

/// Plain runs observe only the short failures, which are more frequent in the second design.
TEST(RareFailureCauses, MakeAComparisonOfPlainRunsInconclusive) {
  const Topology with_fire = topology_from_yaml(server_yaml("fire: {mttf: 2e6y, mttr: 200d}"));
  const Topology with_stalls = topology_from_yaml(server_yaml("stall: {mttf: 1y, mttr: 1s}"));
  const auto fire_system = compile(with_fire);
  const auto stall_system = compile(with_stalls);
  const DesignDifference difference =
      compare_designs(
          {{"burns", fire_system.get(), &with_fire}, {"stalls", stall_system.get(), &with_stalls}},
          {})
          .designs[1]
          .differences.front();
  EXPECT_GT(difference.difference.value, 0.0);
  EXPECT_FALSE(difference.is_significant());
}

/// With crashes alone, the cheap server would meet the objective. Its fires make it miss.
TEST(RareFailureCauses, PreventTheCostOptimiserFromChoosingTheWrongDesign) {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.topology_path = "base.yaml";
  texts.study_text = R"(nines-study: 1
topology: base.yaml
parts:
  cheap:
    cost: {run: 100 USD/y}
    failures: {crash: {mttf: 30d, mttr: 2s}, fire: {mttf: 50000y, mttr: 20d}}
  safe: {cost: {run: 200 USD/y}, failures: {crash: {mttf: 30d, mttr: 2s}}}
factors: {part: {part: types.server, of: [cheap, safe]}}
objectives: {availability: 99.9999 %}
)";
  texts.topology_text = R"(nines: 1
types: {server: {failures: {crash: {mttf: 1y, mttr: 1h}}}}
components: {users: {kind: client}, n: {kind: node, type: server}}
groups: {g: {policy: active_active, members: n}}
services: {s: {from: users, through: g}}
)";
  const LoadedStudy loaded = load_study(std::move(texts));
  ASSERT_TRUE(loaded.study) << format_study_errors(loaded);
  DesignCache designs(loaded);
  PlanScheduler scheduler(designs, {});
  ASSERT_TRUE(run_scheduler(scheduler, {2}));
  EXPECT_EQ(scheduler.result().chosen_index, 1U);
  EXPECT_TRUE(scheduler.result().is_conclusive);
}

/// The queue overflows only if a repair takes more than 50 h, as one repair in 22,000 does.
TEST(RareFailureCauses, IncludeAQueueOverflow) {
  Campaign campaign = cli_default_campaign();
  campaign.steady_state = true;
  const CampaignResult result = simulate_yaml(R"(nines: 1
components:
  users: {kind: client}
  broker: {kind: node}
  worker: {kind: node, failures: {hardware: {mttf: 2y, mttr: 5h}}}
groups:
  q: {policy: queue, members: broker, drains: 1000/s, size: 180000 writes}
  g: {policy: active_active, members: worker}
services: {s: {from: users, through: [q, g], workload: {writes: 1/s}}})",
                                              campaign);
  expect_accurate(first_service(result).unavailability,
                  5 * kHour_s * std::exp(-10.0) / (2 * kYear_s));
}

/// Most loss events are a few writes in a failover, but most writes are lost when both disks fail.
TEST(RareFailureCauses, LostWritesMatchTheExactRateAndTheMeanLossSize) {
  const std::string text = R"(nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {disk: {mttf: 6y, mttr: 9h, destroys_data: true}}}
groups:
  db:
    policy: primary_replica
    members: db-*
    detection: {delay: {down: exponential(mean=20s)}}
    replication: {lag: exponential(mean=2s)}
    backup: {every: exponential(mean=5d), restore: exponential(mean=6h)}
services: {s: {from: users, through: db, workload: {reads: 50/s, writes: 4/s}}})";
  const CampaignResult result = simulate_yaml(text);
  const LossEstimates& losses = *result.estimates.groups.front().losses;
  const ExactSolution exact = solve_exact(*compile(topology_from_yaml(text)), {});
  expect_accurate(losses.lost_writes_per_year, *exact.groups.front().lost_writes_per_s * kYear_s);
  const double per_loss =
      losses.lost_writes_per_year.value / losses.write_loss_events_per_year.value;
  EXPECT_NEAR(losses.writes_per_loss->mean_s.value, per_loss, 0.01 * per_loss);
  EXPECT_NEAR(losses.recovery_point_s->mean_s.value, per_loss / 4.0, 0.01 * per_loss);
  const ServiceEstimates& service = first_service(result);
  EXPECT_EQ(keys_of(service.failed_requests_by_cause.front().causes),
            keys_of(service.downtime_by_cause.front().causes));
  EXPECT_NEAR(service.failed_requests_by_cause.front().share.value,
              service.downtime_by_cause.front().share.value, 0.01);
}

}  // namespace
}  // namespace nines::test::rare_causes_test
