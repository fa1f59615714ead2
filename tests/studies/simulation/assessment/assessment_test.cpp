// Tests that no command hides the assumptions or the rare causes that `nines run` reports.
#include "studies/report/summary/key_figures.hpp"
#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/support/program_json.hpp"
#include "tests/support/support.hpp"

namespace nines::test::assessment_test {
namespace {

/// Without `keys`, the pair fails over in no time. Typical values add 36 s a year; 32 s are
/// allowed.
std::string database_pair(const std::string& keys = "") {
  return R"(components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {host: {mttf: 1y, mttr: 4h}}}
services: {shop: {from: users, through: db, workload: {writes: 50/s}}}
objectives: {availability: 99.9999 %}
groups:
  db: {policy: primary_replica, members: db-*, replication: {lag: 1s})" +
         keys + "}\n";
}

bool mentions(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

nlohmann::json json_of(const CommandResult& result) {
  EXPECT_EQ(result.exit_code, 0) << result.stderr_text;
  return nlohmann::json::parse(result.stdout_text);
}

TEST(Assessment, ShowsNoObjectiveAsMetWhileRunningOrAfterAStop) {
  const LazilyCompiledTopology topology(topology_from_yaml("nines: 1\n" + database_pair()));
  std::atomic<bool> stopped = false;
  Campaign campaign = default_campaign(topology);
  campaign.checks_assumptions = true;
  campaign.interrupted = &stopped;
  const auto expect_not_shown = [&](const CampaignResult& result) {
    EXPECT_EQ(verdict_of(result.estimates), Verdict::not_shown);
    const auto figures =
        report::make_key_figures({topology, campaign, result.outcome, result.estimates},
                                 report::Language::english, 0, report::RunState::running);
    EXPECT_EQ(figures[0].verdicts.at(0).verdict, Verdict::not_shown);
    EXPECT_EQ(figures[1].verdicts.at(0).verdict, Verdict::not_shown);  // the error budget
  };
  expect_not_shown(simulate(topology, campaign, [&](const Progress&, const auto& result_so_far) {
    expect_not_shown(result_so_far());
    stopped = true;
  }));
}

TEST(Assessment, RunAndSolveGiveTheSameVerdict) {
  for (const auto& [keys, verdict] :
       {std::pair("", "not_shown"), {", detection: perfect, failover: 0s", "met"}}) {
    for (const char* const command : {"run", "solve --memoryless"}) {
      const auto result = json_of(run_on_topology(command, database_pair(keys), "--json"));
      EXPECT_EQ(result.at("objectives").front().at("verdict"), verdict) << command << keys;
    }
  }
  const std::string text = run_on_topology("solve --memoryless", database_pair()).stdout_text;
  EXPECT_TRUE(mentions(text, "NOT SHOWN") && mentions(text, "db fails over in no time")) << text;
}

// Typical values add 36 ms a year, in so few failovers that the runs may see none. 16 ms are
// allowed.
TEST(Assessment, DoesNotShowAnSloThatUnseenFailoversWouldMiss) {
  for (const int seed : {1, 2, 3}) {
    const auto result = json_of(
        run_on_topology("run", database_pair(),
                        fmt::format("--json --seed {} --set 'db-*.failures.host.mttf=1000y' "
                                    "--set objectives.availability=99.99999995%",
                                    seed)));
    EXPECT_EQ(result.at("objectives").front().at("verdict"), "not_shown") << seed;
  }
}

class StudyCaveats : public testing::Test {
 protected:
  CommandResult run_study(const std::string& runs, const std::string& options = "") const {
    std::ofstream(folder_ / "pair.yaml") << "nines: 1\n" << database_pair();
    std::ofstream(folder_ / "sweep.yaml") << R"(nines-study: 1
topology: pair.yaml
factors: {servers: {count: "db-[1..2]", values: [3, 4]}}
)" << runs;
    return run_nines_cli(
        fmt::format("study run {} --store {} {}", folder_ / "sweep.yaml", store_, options));
  }

  TempDir folder_;
  std::string store_ = folder_ / "sweep.db";
};

TEST_F(StudyCaveats, NameTheAssumptionsAndPrecisionOnceInEveryOutput) {
  for (const std::string& text :
       {run_study("runs: 128\n").stdout_text,
        run_nines_cli("study export --csv " + store_).stderr_text,
        run_nines_cli("study report --no-figures -o - " + store_).stdout_text}) {
    for (const char* const part :
         {"db fails over in no time", "missing in 2 of 2 designs", "precision: 10 %"}) {
      EXPECT_TRUE(mentions(text, part)) << part << " in " << text;
      EXPECT_EQ(text.find(part), text.rfind(part)) << text;
    }
    EXPECT_FALSE(mentions(text, "Incomplete"));
  }
  const auto design = json_of(run_nines_cli("study export " + store_)).at("designs").at(0);
  EXPECT_EQ(design.at("assumptions_not_checked"), true);
}

TEST_F(StudyCaveats, GiveTheTypicalFiguresAndStrictVerdictsFromTheStore) {
  const std::string text = run_study("precision: 30 %\n").stdout_text;
  EXPECT_TRUE(mentions(text, "NOT SHOWN") && mentions(text, "a typical delay of 36")) << text;
  const auto design = json_of(run_nines_cli("study export " + store_)).at("designs").at(0);
  EXPECT_FALSE(design.contains("assumptions_not_checked"));
  EXPECT_EQ(design.at("verdicts").at("availability"), "not_shown");
  EXPECT_NEAR(design.at("with_typical_values").at("shop").at("downtime_per_year_s"), 36.0, 3.6);
  const std::string csv = run_nines_cli("study export --csv " + store_).stdout_text;
  EXPECT_TRUE(mentions(csv, "shown:availability,0") && mentions(csv, "assumed:instant_failover"));
}

TEST_F(StudyCaveats, CLOCK_WarnOfAnUnfinishedExport) {
  run_study("runs: 1000000000\n", "--time-limit 1s");
  const CommandResult exported = run_nines_cli("study export --table " + store_);
  EXPECT_EQ(exported.exit_code, 0);
  EXPECT_TRUE(mentions(exported.stderr_text, "runs are missing in 2 of 2 designs"));
}

/// Once in 300 years, 12 h of writes are lost: 7,200 a year. A lag of 1 s loses 608 more.
std::string wiped_pair(const std::string& replication) {
  return R"(domains:
  account: {failures: {wipe: {mttf: 300y, mttr: 1min, destroys_data: true}}}
components:
  users: {kind: client}
  web-[1..2]: {kind: node, failures: {crash: {mttf: 1y, mttr: 5min}}}
  db-[1..2]: {kind: node, domain: account, failures: {crash: {mttf: 30d, mttr: 5min}},
              cost: {run: 3600 USD/y, repair: 50 USD}}
services: {shop: {from: users, through: [web, db], workload: {writes: 50/s}}}
costs: {lost_write: 1 USD}
groups:
  web: {policy: active_active, members: web-*, detection: perfect}
  db: {policy: primary_replica, members: db-*, detection: perfect, failover: 1min,
       backup: {every: 1d, restore: 20min}, replication: )" +
         replication + "}\n";
}

TEST(Assessment, FewFixedRunsAllowForARareDataLossAndSaySo) {
  constexpr double kCostPerYear = 2 * 3600 + 2 * 50 * 365.0 / 30 + 7200;
  for (const char* const replication : {"{lag: 1s}", "{mode: synchronous, degrade_after: 0s}"}) {
    const LazilyCompiledTopology topology(
        topology_from_yaml("nines: 1\n" + wiped_pair(replication)));
    Campaign campaign = default_campaign(topology);
    campaign.runs = 200;
    for (campaign.seed = 1; campaign.seed <= 10; ++campaign.seed) {
      const Assessment result = simulate(topology, campaign).estimates;
      const CostEstimates& costs = result.costs.value();
      EXPECT_GT(costs.total.high, kCostPerYear + 608) << campaign.seed;
      EXPECT_GE(costs.total.high, costs.operating + costs.lost_writes.high) << campaign.seed;
      EXPECT_TRUE(may_lack_rare_causes(result) || std::isinf(costs.total.high)) << campaign.seed;
    }
  }
}

TEST(Assessment, AReviewCountsARareDataLossInEveryVariant) {
  const auto review = json_of(run_on_topology("review", wiped_pair("{lag: 1s}"), "--json"));
  EXPECT_NEAR(review.at("lost_writes_per_year").at("value"), 7808, 1500);
  ASSERT_FALSE(review.at("data_changes").empty());
  for (const auto& change : review.at("data_changes")) {
    EXPECT_GT(change.at("saves_writes_per_year").at("low"), 0.0);
    EXPECT_FALSE(mentions(change.at("title"), "web")) << change;
  }
  const auto& changes = review.at("changes");
  const auto web = std::find_if(changes.begin(), changes.end(),
                                [](const auto& c) { return c.at("title") == "add web-3"; });
  ASSERT_NE(web, changes.end());
  EXPECT_NEAR(web->at("lost_writes_per_year").at("value"), 7808, 1500);
}

TEST(Assessment, APlanCountsTheRareFireOfADesignThatItDropsAtOnce) {
  const TempDir folder;
  const auto plan = json_of(run_on_topology("plan", R"(
domains: {site: {failures: {fire: {mttf: 20000y, time_to_repair: 10d}}}}
components:
  users: {kind: client}
  web-[1..3]: {kind: node, domain: site, cost: {run: 1000 USD/y},
               failures: {crash: {mttf: 1y, mttr: 4h}}}
groups: {web: {policy: active_active, members: web-*, detection: perfect}}
services: {shop: {from: users, through: web}}
objectives: {availability: 99.99 %}
)",
                                            "--json -o " + folder / "chosen.yaml"));
  const double today = plan.at("designs").at(0).at("unavailability").at("value");
  EXPECT_NEAR(today * kYear_s, 240 * kHour_s / 20'000, 4.0);
  EXPECT_EQ(plan.at("verdict"), "met");
}

/// Returns the verdict of a plan on a pair that fails over in no time.
std::string verdict_of_plan(const std::string& mttf, const std::string& objective, int seed) {
  const TempDir folder;
  std::ofstream(folder / "pair.yaml") << fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  db-[1..2]: {{kind: node, cost: {{run: 1 USD/y}}, failures: {{host: {{mttf: {}, mttr: 4h}}}}}}
groups: {{db: {{policy: primary_replica, members: db-*, replication: {{lag: 1s}}}}}}
services: {{shop: {{from: users, through: db}}}}
objectives: {{{}}}
)",
                                                     mttf, objective);
  std::ofstream(folder / "plan.yaml") << "nines-study: 1\ntopology: pair.yaml\n";
  const CommandResult plan =
      run_nines_cli(fmt::format("plan {} --json --seed {}", folder / "plan.yaml", seed));
  EXPECT_EQ(plan.exit_code, 1);
  return nlohmann::json::parse(plan.stdout_text).at("verdict");
}

TEST(Assessment, APlanJudgesTypicalValuesByItsOwnObjectivesAndAllowsForItsFewRuns) {
  EXPECT_EQ(verdict_of_plan("20y", "rto: 10s", 1), "not_shown");
  // Typical failovers take 3.6 s a year, and 3.2 s are allowed.
  for (const int seed : {1, 5})
    EXPECT_EQ(verdict_of_plan("10y", "availability: 99.99999 %", seed), "not_shown");
}

TEST(Assessment, APlanDoesNotBuyASingleCopyForItsRpo) {
  const TempDir folder;
  std::ofstream(folder / "ledger.yaml") << R"(nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, cost: {buy: 9000 USD}, failures: {hardware: {mttf: 4y, mttr: 8h}}}
groups:
  db: {policy: primary_replica, members: db-*, detection: heartbeat, failover: 30s,
       replication: {mode: synchronous}}
services: {ledger: {from: users, through: db, workload: {writes: 10/s}}}
objectives: {availability: 99.9 %, rpo: 0 writes}
)";
  std::ofstream(folder / "plan.yaml") << R"(nines-study: 1
topology: ledger.yaml
factors: {db: {count: "db-[1..2]", values: [1, 2]}}
)";
  const std::string command = "plan " + folder / "plan.yaml";
  const auto plan = json_of(run_nines_cli(command + " --json"));
  EXPECT_EQ(plan.at("chosen"), 2);
  EXPECT_EQ(plan.at("designs").at(0).at("verdict"), "not_shown");

  const auto search = json_of(
      run_nines_cli("plan --json " + folder / "ledger.yaml" + " -o " + folder / "chosen.yaml"));
  EXPECT_EQ(search.at("verdict"), "met");
  EXPECT_EQ(run_nines_cli("run " + folder / "chosen.yaml" + " --check --strict").exit_code, 0);
}

}  // namespace
}  // namespace nines::test::assessment_test
