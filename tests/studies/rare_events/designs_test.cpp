// Designs of eight nines side by side: studies, plans and comparisons tell them apart.
#include <cmath>

#include "studies/plan/plan.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/study/answer.hpp"
#include "studies/study/runner.hpp"
#include "tests/files.hpp"
#include "tests/support.hpp"

namespace nines::test::rare_events_designs_test {
namespace {

const std::atomic<bool> kGoesOn{false};

/// Pairs that are repaired within 12, 11, 9 and 6 minutes, and cost more in that order.
LoadedStudy pairs(const std::string& more, const std::string& service = "") {
  StudyTexts texts;
  texts.path = "test.yaml";
  texts.topology_path = "base.yaml";
  texts.text =
      "nines-study: 1\ntopology: base.yaml\nparts:\n"
      "  a: {cost: {run: 100 USD/y}, failures: {f: {mttf: 100000min, mttr: 12min}}}\n"
      "  b: {cost: {run: 200 USD/y}, failures: {f: {mttf: 100000min, mttr: 11min}}}\n"
      "  c: {cost: {run: 300 USD/y}, failures: {f: {mttf: 100000min, mttr: 9min}}}\n"
      "  d: {cost: {run: 900 USD/y}, failures: {f: {mttf: 100000min, mttr: 6min}}}\n"
      "factors: {part: {part: types.server, of: [a, b, c, d]}}\n" +
      more;
  texts.topology_text =
      "nines: 1\ntypes: {server: {failures: {f: {mttf: 1y, mttr: 1h}}}}\n"
      "components: {users: {kind: client}, \"n-[1..2]\": {kind: node, type: server}}\n"
      "groups: {g: {policy: active_active, members: n-*}}\n"
      "services: {s: {from: users, through: g" +
      service + "}}\n";
  LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_TRUE(loaded.study) << render(loaded);
  return loaded;
}
constexpr std::array kExact{1.44e-8, 1.21e-8, 0.81e-8, 0.36e-8};

PlanResult planned(const LoadedStudy& loaded, unsigned threads) {
  CompiledDesigns designs(loaded);
  PlanLeader leader(designs, {});
  EXPECT_TRUE(run_on_threads(leader, designs, threads, kGoesOn));
  return leader.result();
}

TEST(RareEventsOfDesigns, LetAPlanTellEightNinesApart) {
  LoadedStudy loaded = pairs("objectives: {availability: 99.999999 %}\n");
  for (std::uint64_t seed = 1; seed <= effort(2U, 100U); ++seed) {
    loaded.study->campaign.seed = seed;
    const PlanResult result = planned(loaded, 2);
    EXPECT_EQ(result.chosen, 2U) << seed;
    EXPECT_TRUE(result.sure) << seed;
    EXPECT_LT(result.runs, 20'000U) << seed;
  }
  EXPECT_EQ(planned(loaded, 1).designs[2].unavailability,
            planned(loaded, 3).designs[2].unavailability);
}

/// At 5,000 USD a second the designs cost 2,471, 2,308, 1,877 and 2,368 USD a year.
TEST(RareEventsOfDesigns, LetAPlanWeighThePriceOfRareOutages) {
  const PlanResult result =
      planned(pairs("objectives: {availability: 99 %}\nplan: {cost_tolerance: 100 USD/y}\n",
                    ", downtime_cost: 18000000 USD/h"),
              2);
  EXPECT_EQ(result.chosen, 2U);
  EXPECT_TRUE(result.sure);
  EXPECT_NEAR(result.designs[2].cost_per_year, 600 + 5000 * kExact[2] * kYear_s, 100);
}

/// The study is stopped again and again, also among its blocks of rare-event sampling.
TEST(RareEventsOfDesigns, InAStudyAreThoseOfARun) {
  for (const char* how : {"", "precision: 2 %\n"}) {
    const LoadedStudy loaded = pairs(how);
    const Folder folder;
    Store store = Store::create(folder / "pairs.db", loaded, {});
    CompiledDesigns designs(loaded);
    StudyWorker worker(designs);
    for (bool over = false; !over;) {
      StudyLeader leader(designs, &store, {}, {});
      for (int i = 0; i < 7 && !leader.over(); ++i) {
        const Assignment next = leader.assign(100).value();
        leader.take(worker.work(next.design, next.first_block, next.blocks, kGoesOn));
      }
      over = leader.over();
    }
    const StudyAnswer answer = answer_of(designs, store);
    EXPECT_TRUE(answer.complete);
    for (std::size_t d = 1; d < kExact.size(); ++d) {
      const Difference& less = answer.designs[d].differences.front();
      expect_agrees(less.other, kExact[d], how);
      EXPECT_NEAR(less.difference.value, kExact[d] - kExact[0],
                  4 * standard_error(less.difference));
      EXPECT_TRUE(less.sure()) << d;
    }
    const auto first = designs.get(0);
    const Outcome run = run_campaign(*first->system, first->campaign, {}, first->topology.get());
    EXPECT_EQ(answer.designs[0].runs, run.summary.runs);
    EXPECT_EQ(answer.designs[0].stopped_by, run.stopped_by);
    EXPECT_EQ(answer.designs[0].estimates.services[0].unavailability.high,
              estimate(*first->system, first->campaign, run).services[0].unavailability.high);
  }
  EXPECT_FALSE(samples_rare_events(pairs("runs: 640\n").study->campaign.sampling));
}

TEST(RareEventsOfDesigns, HaveCommonLuckInAComparison) {
  const LoadedStudy loaded = pairs("");
  CompiledDesigns designs(loaded);
  const auto a = designs.get(0);
  const auto b = designs.get(1);
  const Difference less = compare({{"a", a->system.get(), a->topology.get()},
                                   {"b", b->system.get(), b->topology.get()}},
                                  a->campaign)
                              .designs[1]
                              .differences.front();
  EXPECT_NEAR(less.difference.value, kExact[1] - kExact[0], 4 * standard_error(less.difference));
  EXPECT_GT(less.variance_saved, 2.0);
}

}  // namespace
}  // namespace nines::test::rare_events_designs_test
