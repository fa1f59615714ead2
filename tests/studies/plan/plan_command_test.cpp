// nines plan as a command: what it says, how it stops and goes on, on ranks, with a report.
#include <cmath>
#include <regex>

#include "studies/plan/plan_store.hpp"
#include "studies/study/runner.hpp"
#include "tests/program.hpp"
#include "tests/studies/purchase/purchases.hpp"

namespace nines::purchase_test {
namespace {

/// Passes on what a plan asks for, and is over after so many blocks.
class Impatient final : public Leader {
 public:
  Impatient(Leader& plan, std::size_t most) : plan_(plan), most_(most) {}
  std::optional<Assignment> assign(std::uint32_t) override { return plan_.assign(1); }
  void take(std::vector<StoredBlock> blocks) override {
    simulated += blocks.size();
    plan_.take(std::move(blocks));
  }
  bool over() const override { return simulated >= most_ || plan_.over(); }
  std::size_t simulated = 0;

 private:
  Leader& plan_;
  std::size_t most_;
};

TEST(StoredPlan, GoesOnWhereItStoppedAndSimulatesNothingTwice) {
  const test::Folder folder;
  LoadedStudy loaded = study_of(kFeeds, rack("300"));
  loaded.texts.plan_seed = 1;
  const auto go = [&](const std::string& path, std::size_t most) {
    const std::atomic<bool> never = false;
    CompiledDesigns designs(loaded);
    PlanLeader plan(designs, {});
    Store store = store_of_plan(folder / path, loaded);
    StoredPlan stored(plan, designs, store);
    Impatient impatient(stored, most);
    run_on_threads(impatient, designs, 1, never);
    return std::pair(impatient.simulated, plan.result());
  };
  const auto [all, whole] = go("whole.db", 100'000);
  EXPECT_FALSE(go("parts.db", 13).second.sure);
  const auto [rest, in_parts] = go("parts.db", 100'000);
  EXPECT_EQ(13 + rest, all);
  EXPECT_TRUE(in_parts.sure);
  EXPECT_EQ(in_parts.designs[0].cost_per_year, whole.designs[0].cost_per_year);
  EXPECT_EQ(go("parts.db", 100'000).first, 0U);
  loaded.texts.plan_seed = 2;
  EXPECT_THROW(go("parts.db", 1), StoreError);
}

class PlanCommand : public testing::Test {
 protected:
  void SetUp() override {
    std::ofstream(folder / "base.yaml") << "nines: 1\n" << rack("900");
    std::ofstream(study) << "nines-study: 1\ntopology: base.yaml\nplan: {runs_at_most: 1280}\n"
                         << kFeeds;
  }
  test::Folder folder;
  std::string study = folder / "feeds.yaml";
};

TEST_F(PlanCommand, WritesAReportButNotOverItsInputs) {
  const test::Result said =
      test::nines("plan " + study + " --language ko --report " + folder / "a.html");
  EXPECT_EQ(said.code, 0) << said.err;
  EXPECT_TRUE(says(said.out, "to pay by year   4,000 in the first, then 2,000"));
  EXPECT_TRUE(says(said.out, "How sure is the choice? 4 of 4 inputs tried"));
  EXPECT_TRUE(says(test::content(folder / "a.html"), "권고대로 승인"));
  EXPECT_EQ(test::nines("plan " + study + " --report " + folder / "base.yaml").code, 2);
}

TEST_F(PlanCommand, CallsADesignTooSmallWhicheverObjectivePutsItOut) {
  std::ofstream(folder / "base.yaml") << R"(nines: 1
components:
  users: {kind: client}
  web-[1..3]: {kind: node, capacity: 10/s, failures: {f: {mttf: 1y, mttr: 1d}}, cost: {buy: 9 EUR}}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {from: users, through: web, workload: {reads: 25/s}}}
objectives: {availability: 99.9 %, rto: 1h}
)";
  std::ofstream(study) << "nines-study: 1\ntopology: base.yaml\n";
  EXPECT_TRUE(says(test::nines("plan " + study).out, "too small once one server is down"));
}

/// The cuts of a year are Poisson with mean 2, and their sum is below 17.52 h in 88 % of years.
TEST_F(PlanCommand, TellsTheOddsOfADesignWhoseMeanMeetsTheObjective) {
  std::ofstream(study) << "nines-study: 1\ntopology: base.yaml\n"
                          "factors: {feeds: {choices: {one: {domains.feed-b: none}}}}\n";
  const test::Result said = test::nines("plan " + study);
  EXPECT_EQ(said.code, 0);
  EXPECT_TRUE(says(said.out, "the cheapest that meets them"));
  std::smatch found;
  ASSERT_TRUE(std::regex_search(said.out, found, std::regex("is met in ([.0-9]+) % of years")));
  EXPECT_NEAR(std::stod(found[1]), 88, 500 * std::sqrt(0.88 * 0.12 / 640));
}

TEST_F(PlanCommand, TellsByHowMuchADesignMissesAnObjective) {
  std::ofstream(study, std::ios::app) << "objectives: {outages_per_year: 0.5}\n";
  const std::string text = test::nines("plan " + study).out;
  std::smatch found;
  ASSERT_TRUE(std::regex_search(
      text, found, std::regex(R"( ([0-9.]+) +[0-9.]+ % .*misses outages a year by ([0-9.]+))")))
      << text;
  EXPECT_NEAR(std::stod(found[1]), 2.0, 0.3);
  EXPECT_NEAR(std::stod(found[1]) - std::stod(found[2]), 0.5, 0.011);
}

/// Both designs are down alike, too seldom for plain runs, and only the chosen one gets copies.
TEST_F(PlanCommand, TellsADifferenceOfCostsThatSubtractsAndIsTheTrueOne) {
  std::ofstream(folder / "base.yaml") << "nines: 1\n" << rack("9000");
  std::ofstream(study)
      << "nines-study: 1\ntopology: base.yaml\n"
         "factors: {price: {path: domains.feed-b.cost.run, values: [1000 EUR/y, 6000 EUR/y]}}\n";
  const std::string text = test::nines("plan " + study).out;
  EXPECT_TRUE(says(text, "costs 5,000 EUR more"));
  std::smatch found;
  ASSERT_TRUE(
      std::regex_search(text, found, std::regex(R"( 3,([0-9]{3}) EUR a year \(3,0.* … 3,)")))
      << text;
  EXPECT_TRUE(says(text, "8," + found[1].str() + " EUR"));
}

/// The two designs cost so nearly the same that the plan would go on for hours.
TEST_F(PlanCommand, TellsTheBestSoFarAtItsTimeLimit) {
  std::ofstream(folder / "base.yaml") << "nines: 1\n" << rack("250.457");
  std::ofstream(study) << "nines-study: 1\ntopology: base.yaml\n"
                          "plan: {runs_at_most: 1000000000, cost_tolerance: 0.001 EUR/y}\n"
                       << kFeeds;
  const test::Result said = test::nines("plan " + study + " --threads 1 --time-limit 2s");
  EXPECT_EQ(said.code, 4);
  EXPECT_TRUE(says(said.err, "what follows is not decided"));
  EXPECT_TRUE(says(said.out, "second feed = "));
}

TEST_F(PlanCommand, KeepsItsStoreApartFromThoseOfStudies) {
  const std::string store = " --store " + folder / "a.db";
  const std::string first = test::nines("plan " + study + " --json" + store).out;
  EXPECT_EQ(test::nines("plan " + study + " --json" + store).out, first);
  EXPECT_EQ(test::nines("plan " + study + " --json").out, first);
  EXPECT_TRUE(says(test::nines("study resume " + folder / "a.db").err, "is the store of a plan"));
  EXPECT_TRUE(says(test::nines("study run " + study + store).err, "is the store of a plan"));
}

TEST_F(PlanCommand, GivesTheSameOnRanks) {
  if (!knows_ranks() || std::system("command -v mpirun >/dev/null") != 0)
    GTEST_SKIP() << "there is no MPI";
  const std::string arguments = " plan " + study + " --seed 7 --json";
  const std::string on_ranks =
      "mpirun --allow-run-as-root --oversubscribe -n 3 " + test::nines_program();
  ASSERT_EQ(std::system((on_ranks + arguments + " >" + folder / "out").c_str()), 0);
  EXPECT_EQ(test::content(folder / "out"), test::nines(arguments).out);
}

TEST_F(PlanCommand, OfARunBeginsWithAPageToAccept) {
  const std::string command =
      "run " + folder / "base.yaml" + " --runs 640 --no-figures --report " + folder / "a.html";
  ASSERT_EQ(test::nines(command + " --without feed-b").code, 0);
  const std::string html = test::content(folder / "a.html");
  EXPECT_TRUE(says(html, "<h1>Meets 99.8\u00a0%: down "));
  EXPECT_TRUE(says(html, "Nothing stands in for feed-a and web."));
  EXPECT_TRUE(says(html, "of 100 years are worse than that."));
  EXPECT_FALSE(says(html, "<svg"));
}

}  // namespace
}  // namespace nines::purchase_test
