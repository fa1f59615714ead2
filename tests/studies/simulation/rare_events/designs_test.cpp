// Tests that parameter sweeps, the cost optimiser and comparisons can rank designs with 8 nines.
#include <cmath>

#include "studies/planning/plan/plan.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/study_estimates.hpp"
#include "tests/support/files.hpp"
#include "tests/support/support.hpp"

namespace nines::test::designs_test {
namespace {

const std::atomic<bool> kNotCancelled{false};

/// Returns a study of four redundant pairs, with MTTRs of 12, 11, 9 and 6 min and increasing cost.
LoadedStudy load_redundant_pairs_study(const std::string& study_keys,
                                       const std::string& service_keys = "") {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.topology_path = "base.yaml";
  texts.study_text =
      "nines-study: 1\ntopology: base.yaml\nparts:\n"
      "  a: {cost: {run: 100 USD/y}, failures: {f: {mttf: 100000min, mttr: 12min}}}\n"
      "  b: {cost: {run: 200 USD/y}, failures: {f: {mttf: 100000min, mttr: 11min}}}\n"
      "  c: {cost: {run: 300 USD/y}, failures: {f: {mttf: 100000min, mttr: 9min}}}\n"
      "  d: {cost: {run: 900 USD/y}, failures: {f: {mttf: 100000min, mttr: 6min}}}\n"
      "factors: {part: {part: types.server, of: [a, b, c, d]}}\n" +
      study_keys;
  texts.topology_text =
      "nines: 1\ntypes: {server: {failures: {f: {mttf: 1y, mttr: 1h}}}}\n"
      "components: {users: {kind: client}, \"n-[1..2]\": {kind: node, type: server}}\n"
      "groups: {g: {policy: active_active, members: n-*, detection: perfect}}\n"
      "services: {s: {from: users, through: g" +
      service_keys + "}}\n";
  LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_TRUE(loaded.study) << format_study_errors(loaded);
  return loaded;
}
constexpr std::array kExactUnavailability{1.44e-8, 1.21e-8, 0.81e-8, 0.36e-8};

PlanResult find_cheapest_design(const LoadedStudy& loaded, unsigned threads) {
  DesignCache designs(loaded);
  PlanScheduler scheduler(designs, {});
  EXPECT_TRUE(run_scheduler(scheduler, {threads}));
  return scheduler.result();
}

TEST(RareEventDesigns, CostOptimiserDistinguishesDesignsWithEightNines) {
  LoadedStudy loaded = load_redundant_pairs_study("objectives: {availability: 99.999999 %}\n");
  for (std::uint64_t seed = 1; seed <= quick_or_long(2U, 100U); ++seed) {
    loaded.study->campaign.seed = seed;
    const PlanResult result = find_cheapest_design(loaded, 2);
    EXPECT_EQ(result.chosen_index, 2U) << seed;
    EXPECT_TRUE(result.is_conclusive) << seed;
    EXPECT_LT(result.total_runs, 20'000U) << seed;
  }
  EXPECT_EQ(find_cheapest_design(loaded, 1).designs[2].unavailability,
            find_cheapest_design(loaded, 3).designs[2].unavailability);
}

/// At 5,000 USD per second of downtime, the designs cost 2,471, 2,308, 1,877 and 2,368 USD a year.
TEST(RareEventDesigns, CostOptimiserIncludesTheCostOfRareOutages) {
  const PlanResult result = find_cheapest_design(
      load_redundant_pairs_study(
          "objectives: {availability: 99 %}\nplan: {cost_tolerance: 100 USD/y}\n",
          ", downtime_cost: 18000000 USD/h"),
      2);
  EXPECT_EQ(result.chosen_index, 2U);
  EXPECT_TRUE(result.is_conclusive);
  EXPECT_NEAR(result.designs[2].cost_per_year, 600 + 5000 * kExactUnavailability[2] * kYear_s, 100);
}

/// The study is stopped and resumed repeatedly, also during rare-event sampling.
TEST(RareEventDesigns, ResumedStudyMatchesASingleCampaign) {
  for (const char* stopping_rule : {"", "precision: 2 %\n"}) {
    const LoadedStudy loaded = load_redundant_pairs_study(stopping_rule);
    const TempDir folder;
    Store store = Store::create(folder / "pairs.db", loaded, {});
    DesignCache designs(loaded);
    LocalSimulator worker;
    for (bool is_done = false; !is_done;) {
      StudyScheduler scheduler(designs, &store, {}, {});
      for (int i = 0; i < 7 && !scheduler.is_done(); ++i) {
        const BlockAssignment next = scheduler.next_assignment(100).value();
        scheduler.accept_simulated_blocks(worker.simulate(next, kNotCancelled));
      }
      is_done = scheduler.is_done();
    }
    const StudyEstimates estimates = estimate_study(designs, store);
    EXPECT_TRUE(estimates.is_complete);
    for (std::size_t d = 1; d < kExactUnavailability.size(); ++d) {
      const DesignDifference& vs_baseline = estimates.designs[d].differences_from_reference.front();
      expect_agrees(vs_baseline.alternative, kExactUnavailability[d], stopping_rule);
      EXPECT_NEAR(vs_baseline.difference.value, kExactUnavailability[d] - kExactUnavailability[0],
                  4 * standard_error(vs_baseline.difference));
      EXPECT_TRUE(vs_baseline.is_significant()) << d;
    }
    const auto baseline_design = designs.get(0);
    const CampaignOutcome outcome = run_campaign(
        *baseline_design->system, baseline_design->campaign, {}, baseline_design->topology.get());
    EXPECT_EQ(estimates.designs[0].runs, outcome.summary.runs);
    EXPECT_EQ(estimates.designs[0].stop_reason, outcome.stop_reason);
    EXPECT_EQ(estimates.designs[0].estimates.services[0].unavailability.high,
              estimate(*baseline_design->system, baseline_design->campaign, outcome)
                  .services[0]
                  .unavailability.high);
  }
  EXPECT_FALSE(
      samples_rare_events(load_redundant_pairs_study("runs: 640\n").study->campaign.effort));
}

TEST(RareEventDesigns, ComparisonUsesCommonRandomNumbers) {
  const LoadedStudy loaded = load_redundant_pairs_study("");
  DesignCache designs(loaded);
  const auto a = designs.get(0);
  const auto b = designs.get(1);
  const DesignDifference vs_baseline = compare_designs({{"a", a->system.get(), a->topology.get()},
                                                        {"b", b->system.get(), b->topology.get()}},
                                                       a->campaign)
                                           .designs[1]
                                           .differences.front();
  EXPECT_NEAR(vs_baseline.difference.value, kExactUnavailability[1] - kExactUnavailability[0],
              4 * standard_error(vs_baseline.difference));
  EXPECT_GT(vs_baseline.variance_reduction, 2.0);
}

}  // namespace
}  // namespace nines::test::designs_test
