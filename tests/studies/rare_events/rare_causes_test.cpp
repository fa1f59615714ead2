// A rare, severe cause behind a frequent, harmless one: the default run finds it, and a run that
// cannot find it says so. tests/coverage generates such topologies for every mechanism.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "studies/exact/exact.hpp"
#include "studies/plan/plan.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/compare.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/run/simulate.hpp"
#include "studies/run/stopping.hpp"
#include "studies/study/runner.hpp"
#include "tests/support.hpp"

namespace nines::test::rare_causes_test {
namespace {

/// A server that restarts for 2 s once a month, and has the further failure modes `rare`.
std::string server_with(const std::string& rare) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  n: {{kind: node, failures: {{crash: {{mttf: 30d, mttr: 2s}}, {}}}}}
groups: {{g: {{policy: active_active, members: n}}}}
services: {{s: {{from: users, through: g}}}}
)",
                     rare);
}
constexpr double kOfCrashes = 2.0 / (30 * 24 * kHour_s);
const std::string kFire = "fire: {mttf: 200000y, mttr: 20d}";
constexpr double kOfFire = 20 * 24 * kHour_s / (200'000 * kYear_s);
// The first year lacks the rest of the repairs that begin near its end.
constexpr double kInFirstYear = kOfCrashes + kOfFire * (1.0 - 20.0 / 365.0);

/// What `nines run` does without options.
Campaign by_default() {
  Campaign campaign;
  campaign.sampling = Sampling::as_needed;
  return campaign;
}

RunResult run_of(const std::string& text, Campaign campaign = by_default()) {
  const Prepared topology(topology_of(text));
  campaign.questions = campaign_for(topology).questions;
  return simulate(topology, campaign);
}

const ServiceEstimates& service_of(const RunResult& result) {
  return result.estimates.services.front();
}

void expect_known(const Estimate& e, double exact) {
  EXPECT_NEAR(e.value, exact, 4.0 * standard_error(e));
  EXPECT_LT(relative_half_width(e), 0.2);
}

TEST(RareCauses, AreCheckedHoweverPreciseThePlainRunsLook) {
  for (const std::optional<double> precision : {std::optional<double>(), std::optional(0.02)}) {
    Campaign campaign = by_default();
    campaign.precision = precision;
    const RunResult result = run_of(server_with(kFire), campaign);
    expect_known(service_of(result).unavailability, kInFirstYear);
    EXPECT_LE(relative_half_width(service_of(result).unavailability), precision.value_or(0.1));
    EXPECT_TRUE(service_of(result).seldom.empty());
    EXPECT_EQ(service_of(result).by_cause.at(1).names.front(), "n/fire");
  }
}

TEST(RareCauses, AreNamedInAWarningOfPlainRuns) {
  const RunResult result = run_of(
      server_with("hang: {mttf: 30d, time_to_repair: hyperexponential(99.99999%=1s 0.00001%=90d)}"),
      Campaign());
  const ServiceEstimates& service = service_of(result);
  EXPECT_EQ(service.runs_with_copies, 0U);
  ASSERT_FALSE(service.seldom.empty());
  EXPECT_EQ(service.seldom.front().reason, SeldomSeen::Reason::undersampled);
  EXPECT_EQ(service.seldom.front().names.front(), "n/hang");
}

/// A sum of times has no exact distribution function, so nothing can be forced.
TEST(RareCauses, WidenTheUpperLimitWhereTheyCannotBeForced) {
  const RunResult result = run_of(server_with(
      "fire: {time_to_failure: sum(exponential(mean=1h) exponential(mean=200000y)), mttr: 20d}"));
  const ServiceEstimates& service = service_of(result);
  EXPECT_GT(service.unavailability.high, kInFirstYear);
  ASSERT_FALSE(service.seldom.empty());
  EXPECT_EQ(service.seldom.front().reason, SeldomSeen::Reason::not_sampled);
  EXPECT_EQ(service.seldom.front().names.front(), "n/fire");
}

/// The branches of a topology without the fire stand in for branches that have missed it.
TEST(RareCauses, ThatOnlyPlainRunsSawAreKept) {
  const auto system = compile(topology_of(server_with("fire: {mttf: 900y, mttr: 2d}")));
  const auto blind = compile(topology_of(server_with("fire: {mttf: 900y, mttr: 1s}")));
  const Campaign campaign = by_default();
  Outcome outcome = run_campaign(*blind, campaign);
  ASSERT_TRUE(outcome.branches);
  outcome.summary = run_campaign(*system, {}).summary;
  const ServiceEstimates service = estimate(*system, campaign, outcome).services.front();
  const double exact = kOfCrashes + 2 * 24 * kHour_s / (900 * kYear_s);
  EXPECT_GT(service.unavailability.high, exact);
  EXPECT_GT(service.unavailability.value, 2.0 * kOfCrashes);
  ASSERT_FALSE(service.seldom.empty());
  EXPECT_EQ(service.seldom.front().reason, SeldomSeen::Reason::disagreement);
  EXPECT_EQ(service.seldom.front().names.front(), "n/fire");
}

/// Three servers. A surge of 6 h once in 20 years needs 270/s.
std::string surging(const std::string& capacity, const std::string& repair) {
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
                     capacity, repair);
}
constexpr double kSurgeShare = 6 * kHour_s / (20 * kYear_s);

TEST(RareCauses, IncludeAFailureDuringASurge) {
  const double q = 5 * kHour_s / (5 * kYear_s);
  expect_known(service_of(run_of(surging("100/s", "5h"))).unavailability,
               3 * q * kSurgeShare + q * q * q);
}

/// Without the surge, the design with the slower repairs would be the worse one.
TEST(RareCauses, DecideAComparison) {
  const Topology small = topology_of(surging("100/s", "5h"));
  const Topology large = topology_of(surging("150/s", "20h"));
  const auto of_small = compile(small);
  const auto of_large = compile(large);
  const Difference difference =
      compare({{"small", of_small.get(), &small}, {"large", of_large.get(), &large}}, by_default())
          .designs[1]
          .differences.front();
  EXPECT_LT(difference.difference.high, 0.0);
}

/// Plain runs see only the crashes, of which the second design has more.
TEST(RareCauses, LeaveAComparisonOfPlainRunsOpen) {
  const Topology burns = topology_of(server_with("fire: {mttf: 2e6y, mttr: 200d}"));
  const Topology stalls = topology_of(server_with("stall: {mttf: 1y, mttr: 1s}"));
  const auto of_burns = compile(burns);
  const auto of_stalls = compile(stalls);
  const Difference difference =
      compare({{"burns", of_burns.get(), &burns}, {"stalls", of_stalls.get(), &stalls}}, {})
          .designs[1]
          .differences.front();
  EXPECT_GT(difference.difference.value, 0.0);
  EXPECT_FALSE(difference.sure());
}

/// Crashes alone meet the objective. With its fires, the cheap server misses it.
TEST(RareCauses, KeepAPlanFromBuyingTheWrongDesign) {
  StudyTexts texts;
  texts.path = "test.yaml";
  texts.topology_path = "base.yaml";
  texts.text = R"(nines-study: 1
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
  ASSERT_TRUE(loaded.study) << render(loaded);
  CompiledDesigns designs(loaded);
  PlanLeader leader(designs, {});
  ASSERT_TRUE(run_on_threads(leader, designs, 2, std::atomic<bool>(false)));
  EXPECT_EQ(leader.result().chosen, 1U);
  EXPECT_TRUE(leader.result().sure);
}

/// The queue overflows only if a repair takes more than 50 h, which one in 22,000 does.
TEST(RareCauses, IncludeAQueueThatFills) {
  Campaign campaign = by_default();
  campaign.steady_state = true;
  const RunResult result = run_of(R"(nines: 1
components:
  users: {kind: client}
  broker: {kind: node}
  worker: {kind: node, failures: {hardware: {mttf: 2y, mttr: 5h}}}
groups:
  q: {policy: queue, members: broker, drains: 1000/s, size: 180000 writes}
  g: {policy: active_active, members: worker}
services: {s: {from: users, through: [q, g], workload: {writes: 1/s}}})",
                                  campaign);
  expect_known(service_of(result).unavailability, 5 * kHour_s * std::exp(-10.0) / (2 * kYear_s));
}

/// Most losses are a few writes in a failover, but most writes are lost with both replicas.
TEST(RareCauses, GiveFiguresOfLossesThatAgree) {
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
  const RunResult result = run_of(text);
  const LossEstimates& losses = *result.estimates.groups.front().losses;
  const Exact exact = solve(*compile(topology_of(text)), {});
  expect_known(losses.lost_writes_per_year, *exact.groups.front().lost_writes_per_s * kYear_s);
  const double per_loss = losses.lost_writes_per_year.value / losses.losses_per_year.value;
  EXPECT_NEAR(losses.writes->mean_s.value, per_loss, 0.01 * per_loss);
  EXPECT_NEAR(losses.reach_s->mean_s.value, per_loss / 4.0, 0.01 * per_loss);
  const ServiceEstimates& service = service_of(result);
  EXPECT_EQ(service.failed_by_cause.front().names, service.by_cause.front().names);
  EXPECT_NEAR(service.failed_by_cause.front().share.value, service.by_cause.front().share.value,
              0.01);
}

}  // namespace
}  // namespace nines::test::rare_causes_test
