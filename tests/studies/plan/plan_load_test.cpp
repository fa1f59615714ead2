// Plans judge the load of every path, cost overload as downtime, and last as long as the purchase.
#include <cmath>

#include <gtest/gtest.h>

#include "studies/plan/plan.hpp"
#include "studies/study/runner.hpp"

namespace nines::plan_load_test {
namespace {

const std::atomic<bool> kNever{false};

struct Answer {
  LoadedStudy loaded;
  PlanResult result;
  const PlannedDesign& design(std::size_t number) const { return result.designs.at(number - 1); }
  std::string chosen() const {
    return result.chosen ? loaded.study->label(*result.chosen) : "none";
  }
};

Answer planned(const std::string& study, const std::string& base) {
  StudyTexts texts;
  texts.path = "test.yaml";
  texts.text = "nines-study: 1\ntopology: base.yaml\n" + study;
  texts.topology_path = "base.yaml";
  texts.topology_text = "nines: 1\n" + base;
  Answer answer{load_study(std::move(texts)), {}};
  EXPECT_TRUE(answer.loaded.study) << render(answer.loaded);
  CompiledDesigns designs(answer.loaded);
  PlanLeader leader(designs, {});
  EXPECT_TRUE(run_on_threads(leader, designs, 1, kNever));
  answer.result = leader.result();
  return answer;
}

std::string servers(const std::string& values) {
  return "factors: {servers: {count: \"web-[1..9]\", values: [" + values + "]}}\n";
}

/// Servers of 100/s that hardly fail, and what they serve: `groups` and `services` as YAML.
std::string shop(const std::string& groups, const std::string& services,
                 const std::string& more = "") {
  return "components:\n  users: {kind: client}\n"
         "  web-[1..9]: {kind: node, capacity: 100/s, failures: {crash: {mttf: 9y, mttr: 5min}}, "
         "cost: {buy: 1000 EUR}}\n"
         "  db-[1..3]: {kind: node, failures: {crash: {mttf: 9y, mttr: 1min}}}\n" +
         more + "groups:\n  web: {policy: active_active, members: web-*}\n" + groups +
         "services:\n" + services + "objectives: {availability: 99.9 %}\n";
}

const std::string kDatabase =
    "  db: {policy: primary_replica, members: [db-1, db-2], replication: {lag: 10ms}, detection: "
    "perfect}\n";

/// The smallest number of servers of 100/s that has more capacity than load, whatever the path.
TEST(PlanLoad, IsJudgedOnEveryPath) {
  const auto chosen = [](const std::string& values, const std::string& base) {
    const Answer answer = planned(servers(values), base);
    EXPECT_TRUE(answer.result.sure);
    return answer.chosen();
  };
  // Reads and writes with paths of their own: 350/s.
  EXPECT_EQ(chosen("1, 3, 4", shop(kDatabase,
                                   "  site: {from: users, through: [web, db], workload: "
                                   "{reads: 300/s, writes: 50/s}}\n")),
            "servers = 4");
  // As much as they can do is too much.
  EXPECT_EQ(chosen("3, 4", shop(kDatabase,
                                "  site: {from: users, through: [web, db], workload: "
                                "{reads: 250/s, writes: 50/s}}\n")),
            "servers = 4");
  // Behind a cache that has nine reads in ten: 10 % of 2500/s, and writes.
  EXPECT_EQ(chosen("2, 3, 4", shop("  cache: {policy: cache, members: db-*, hit_ratio: 90 %}\n",
                                   "  site: {from: users, through: [cache, web], workload: {reads: "
                                   "2500/s, writes: 40/s}}\n")),
            "servers = 3");
  // Two services on the same servers, one of them with two paths.
  EXPECT_EQ(chosen("3, 4", shop(kDatabase,
                                "  site: {from: users, through: [web, db], workload: {reads: "
                                "150/s, writes: 50/s}}\n"
                                "  api: {from: users, through: web, workload: {reads: 150/s}}\n")),
            "servers = 4");
  // In front of a quorum group.
  EXPECT_EQ(chosen("3, 4", shop("  db: {policy: quorum, members: db-*}\n",
                                "  site: {from: users, through: [web, db], workload: {reads: "
                                "300/s, writes: 50/s}}\n")),
            "servers = 4");
  // A quarter of the day 350/s, else less.
  EXPECT_EQ(chosen("3, 4", shop(kDatabase,
                                "  site: {from: users, through: [web, db], workload: {reads: "
                                "300/s, writes: 50/s}, profile: {day: {hours: 12:00-18:00, load: "
                                "100 %}, rest: {hours: 18:00-12:00, load: 20 %}}}\n")),
            "servers = 4");
  // Two days a year twice the load: 99.45 % at best.
  EXPECT_EQ(chosen("2, 3, 4", shop(kDatabase,
                                   "  site: {from: users, through: [web, db], workload: {reads: "
                                   "120/s, writes: 50/s}, surges: {sale: {when: {at: 100d}, load: "
                                   "200 %, lasts: 2d}}}\n")),
            "servers = 4");
}

TEST(PlanLoad, IsJudgedInGroupsOfGroupsAndShards) {
  const std::string groups =
      "  a: {policy: active_active, members: [node-1, node-2]}\n"
      "  b: {policy: active_active, members: [node-3, node-4]}\n"
      "  all: {policy: active_active, members: [a, b]}\n";
  const std::string nodes =
      "  node-[1..4]: {kind: node, capacity: 100/s, failures: {crash: {mttf: 9y, mttr: 5min}}, "
      "cost: {buy: 1000 EUR}}\n";
  const std::string sizes =
      "factors: {size: {path: \"components.node-[1..4].capacity\", values: [100/s, 120/s]}}\n";
  const auto base = [&](const std::string& more_groups, const std::string& through) {
    return "components:\n  users: {kind: client}\n" + nodes + "groups:\n" + more_groups +
           "services: {site: {from: users, through: " + through +
           ", workload: {reads: 350/s, writes: 60/s}}}\nobjectives: {availability: 99.9 %}\n";
  };
  EXPECT_EQ(planned(sizes, base(groups, "all")).chosen(), "size = 120/s");
  // Four shards, each with a member: 102.5/s for each.
  const std::string shards =
      "  s1: {policy: active_active, members: node-1}\n"
      "  s2: {policy: active_active, members: node-2}\n"
      "  s3: {policy: active_active, members: node-3}\n"
      "  s4: {policy: active_active, members: node-4}\n";
  EXPECT_EQ(planned(sizes, base(shards, "{shards: [s1, s2, s3, s4]}")).chosen(), "size = 120/s");
}

/// 60/s that grow by 1 % a month are 108/s after five years, and 100/s drain.
TEST(PlanLoad, IsJudgedBehindAQueue) {
  const auto base = [](const std::string& growth) {
    return "components:\n  users: {kind: client}\n  broker: {kind: node, failures: {crash: {mttf: "
           "9y, mttr: 1min}}, cost: {buy: 1000 EUR}}\n  store: {kind: node, capacity: 200/s}\n"
           "groups:\n  orders: {policy: queue, members: broker, drains: 100/s}\n"
           "  db: {policy: active_active, members: store}\n"
           "services: {shop: {from: users, through: [orders, db], workload: {writes: 60/s}" +
           growth + "}}\nobjectives: {availability: 99.9 %}\n";
  };
  const std::string drains =
      "factors: {drains: {path: groups.orders.drains, values: [100/s, "
      "150/s]}}\n";
  EXPECT_EQ(planned(drains, base("")).design(1).problem, "");
  const Answer grown = planned(drains, base(", growth: 1 %"));
  EXPECT_EQ(grown.design(1).problem,
            "a queue only grows: 107.9/s against 100/s in 'orders', on average");
  EXPECT_EQ(grown.chosen(), "drains = 150/s");
  // The load grows for 127 months: to 2.75 times as much, 165/s.
  const std::string late =
      "horizon: 20y\nfactors: {drains: {path: groups.orders.drains, values: ["
      "160/s, 170/s]}}\n";
  const Answer end = planned(late, base(", growth: 0.8 %"));
  EXPECT_NE(end.design(1).problem, "");
  EXPECT_EQ(end.design(2).problem, "");
}

/// Two servers of which one is down for 5 min every 60 days: 2 * 365 / 60 * 5 min of overload a
/// year, at 10,000 EUR an hour.
TEST(PlanLoad, CostsWhatDowntimeCosts) {
  const Answer answer = planned(
      servers("2, 3"),
      "components:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: 100/s, failures: "
      "{crash: {mttf: 60d, mttr: 5min}}, cost: {buy: 1000 EUR}}\n"
      "groups: {web: {policy: active_active, members: web-*}}\n"
      "services: {site: {from: users, through: web, workload: {reads: 199/s}, downtime_cost: 10000 "
      "EUR/h}}\nobjectives: {availability: 99.9 %}\n");
  EXPECT_EQ(answer.chosen(), "servers = 3");
  const PlannedDesign& two = answer.design(1);
  const double hours = 2 * 365.0 / 60 * 5 / 60;
  const Estimate& cost = two.estimates.costs->all;
  EXPECT_NEAR(cost.value, 400 + 10000 * hours, 5 * (cost.high - cost.low) / 3.92);
  EXPECT_LT(cost.high - cost.low, 0.1 * cost.value);
  EXPECT_EQ(two.too_small->once_down, 1u);
  // What adds up in the table: the dearer one is the chosen one and the difference.
  EXPECT_DOUBLE_EQ(two.cost_per_year, answer.design(2).cost_per_year + *two.dearer_by);
}

/// `serves_at_least` says that overload is no downtime: then it is told, and nothing more.
TEST(PlanLoad, CountsForNothingWhereItIsAllowed) {
  const Answer answer =
      planned(servers("3, 4"), shop(kDatabase,
                                    "  site: {from: users, through: [web, db], workload: "
                                    "{reads: 250/s, writes: 50/s}, serves_at_least: 90 %}\n"));
  EXPECT_EQ(answer.chosen(), "servers = 3");
  EXPECT_NEAR(answer.design(1).estimates.services[0].saturated_per_year_s->value, kYear_s,
              0.01 * kYear_s);
}

/// Most requests come to the gateway, which has room for them.
TEST(PlanLoad, IsTooMuchWhereMostOfACapacityIsUsed) {
  const Answer answer = planned(
      servers("1, 2, 3"),
      "components:\n  users: {kind: client}\n  gateway: {kind: node, capacity: 900/s}\n"
      "  web-[1..9]: {kind: node, capacity: 100/s, cost: {buy: 1000 EUR}}\n"
      "groups: {edge: {policy: active_active, members: gateway}, web: {policy: active_active, "
      "members: web-*}}\n"
      "services:\n  site: {from: users, through: [edge, web], workload: {reads: 150/s}}\n"
      "  pictures: {from: users, through: edge, workload: {reads: 300/s}}\n"
      "objectives: {availability: 99.9 %}\n");
  ASSERT_TRUE(answer.design(1).too_small && answer.design(1).too_small->bottleneck);
  EXPECT_EQ(answer.design(1).too_small->bottleneck->group, "web");
}

/// 160/s that grow by 1 % a month are 288/s in the last month of five years.
TEST(PlanLoad, GrowsForAsLongAsThePurchaseLasts) {
  const auto base = [](const std::string& cost) {
    return "components:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: 100/s, "
           "failures: {crash: {mttf: 9y, mttr: 5min}}, cost: {" +
           cost +
           "}}\ngroups: {web: {policy: active_active, members: web-*}}\n"
           "services: {site: {from: users, through: web, workload: {reads: 160/s}, growth: 1 %}}\n"
           "objectives: {availability: 99.9 %}\ncosts: {lifetime: 5y}\n";
  };
  const Answer bought = planned(servers("2, 3"), base("buy: 1000 EUR"));
  EXPECT_EQ(bought.chosen(), "servers = 3");
  EXPECT_TRUE(bought.result.horizon.is_lifetime());
  ASSERT_TRUE(bought.design(1).too_small && bought.design(1).too_small->bottleneck);
  EXPECT_NEAR(bought.design(1).too_small->bottleneck->load_per_s, 160 * std::pow(1.01, 59), 1e-9);
  EXPECT_EQ(planned(servers("2, 3"), base("run: 10 EUR/month")).chosen(), "servers = 3");
  // A study that says how long has its way: 178/s after a year.
  EXPECT_EQ(planned("horizon: 1y\n" + servers("2, 3"), base("buy: 1000 EUR")).chosen(),
            "servers = 2");
}

TEST(PlanHorizon, IsTheLifetimeWhereAnythingGrowsAgesOrIsBought) {
  const auto years = [](const std::string& node, const std::string& service = "") {
    const Loaded loaded = load_topology(
        "test.yaml",
        "nines: 1\ncomponents: {users: {kind: client}, a: {kind: node, capacity: 9/s, " + node +
            "}}\ngroups: {g: {policy: active_active, members: a}}\n"
            "services: {s: {from: users, through: g, workload: {reads: 1/s}" +
            service + "}}\ncosts: {lifetime: 7y}\n",
        "");
    EXPECT_TRUE(loaded.topology) << render(loaded.diagnostics, loaded.source);
    PlanHorizon horizon;
    horizon.consider(*loaded.topology);
    return horizon.length_s() / kYear_s;
  };
  const std::string fails = "failures: {f: {mttf: 1y, mttr: 1h}}, cost: ";
  EXPECT_EQ(years(fails + "{run: 1 EUR/y}"), 1);
  EXPECT_EQ(years(fails + "{buy: 1 EUR}"), 7);
  EXPECT_EQ(years(fails + "{run: 1 EUR/y}", ", growth: 1 %"), 7);
  EXPECT_EQ(years("failures: {f: {time_to_failure: weibull(shape=2 mean=4y), mttr: 1h}}, cost: "
                  "{run: 1 EUR/y}"),
            7);
  // A sale that has one stated time is meant for a year.
  const std::string sale = ", surges: {sale: {when: {at: 300d}, load: 200 %, lasts: 1d}}";
  EXPECT_EQ(years(fails + "{buy: 1 EUR}", sale), 1);
  EXPECT_EQ(years(fails + "{buy: 1 EUR}", sale + ", growth: 1 %"), 7);
}

TEST(PlanHorizon, IsTheLifetimeWhereRentedMembersComeInStages) {
  const Answer answer = planned(
      servers("3") + "plan: {cost_tolerance: 1 EUR/y}\n",
      "components: {users: {kind: client}, \"web-[1..9]\": {kind: node, cost: {run: 9 EUR/y}}}\n"
      "groups: {web: {policy: active_active, members: web-*, scaling: {by: schedule, start: 0s, "
      "stages: {rest: {at: 2y}}}}}\n"
      "services: {site: {from: users, through: web}}\nobjectives: {availability: 99 %}\n");
  EXPECT_NEAR(answer.design(1).cost_per_year, 9 * (2 * 1 + 3 * 3) / 5.0, 1e-6);
}

/// Once a run, half a year after its start: a longer run would dilute it.
TEST(PlanHorizon, IsThatOfTheExperiment) {
  const Answer answer = planned(
      "experiment: kill\n" + servers("1, 2"),
      "components: {users: {kind: client}, \"web-[1..9]\": {kind: node, cost: {buy: 1000 EUR}}}\n"
      "groups: {web: {policy: active_active, members: web-*}}\n"
      "services: {site: {from: users, through: web}}\nobjectives: {availability: 99.99 %}\n"
      "experiments: {kill: {of: web, when: {every: 7d}, for: 1h}}\n");
  const double run_s = 180 * 86400.0 + 3600.0 + 1.0;
  EXPECT_EQ(answer.result.horizon.length_s(), run_s);
  // An hour in five years would meet the objective.
  EXPECT_NEAR(answer.design(1).unavailability, 3600.0 / run_s, 1e-9);
  EXPECT_EQ(answer.design(1).verdict, Verdict::misses);
  EXPECT_EQ(answer.chosen(), "servers = 2");
}

/// One server that is down for 80 min every 60 days: outages of a year are Poisson with mean 6.08,
/// and their sum is below 8.76 h in about 61 % of years, in runs of one year as in those of five.
TEST(PlanOdds, AreThoseOfAYear) {
  const std::string base =
      "components: {users: {kind: client}, a: {kind: node, failures: {crash: {mttf: 60d, mttr: "
      "80min}}, cost: {buy: 1000 EUR}}}\n"
      "groups: {g: {policy: active_active, members: a}}\n"
      "services: {s: {from: users, through: g}}\nobjectives: {availability: 99.9 %}\n";
  std::vector<double> met;
  for (const char* horizon : {"", "horizon: 1y\n"}) {
    const Answer answer = planned(horizon, base);
    const JudgedObjective& judged = answer.design(1).objectives.at(0);
    met.push_back(judged.years_met->value);
    EXPECT_LT(judged.mean->value, judged.limit);
  }
  // P(sum of N exponentials of 80 min < 525.6 min): by the law of N, and of Erlang.
  double exact = 0.0;
  const double x = 525.6 / 80;
  const double mean = 365.0 / 60;
  double of_n = std::exp(-mean);
  double tail = 0.0;  // of Erlang: P(Poisson(x) < n)
  double term = std::exp(-x);
  for (int n = 0; n < 60; ++n) {
    exact += of_n * (1.0 - tail);
    of_n *= mean / (n + 1);
    tail += term;
    term *= x / (n + 1);
  }
  // At least 640 runs; those of five years have five times as many.
  EXPECT_NEAR(met[0], exact, 5 * std::sqrt(0.25 / 3200));
  EXPECT_NEAR(met[1], exact, 5 * std::sqrt(0.25 / 640));
}

// ---- Designs that do not work
// --------------------------------------------------------------------

/// Nine servers, of which ten would be needed.
std::string small(const std::string& group) {
  return "components:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: 30/s, "
         "failures: {crash: {mttf: 60d, mttr: 5min}}, cost: {buy: 1000 EUR}}\n"
         "groups: {web: {policy: active_active, members: web-*" +
         group +
         "}}\nservices: {site: {from: users, through: web, workload: {reads: 290/s}, "
         "serves_at_least: 95 %}}\nobjectives: {availability: 99.9 %}\n";
}

/// Also where the topology as it is written does not.
TEST(PlanFaults, AreThoseOfADesignAlone) {
  const Answer answer = planned(servers("1, 3, 12"), small(", need: 2"));
  EXPECT_EQ(answer.chosen(), "servers = 12");
  EXPECT_EQ(answer.design(1).problem, "'need' is 2; group 'web' has 1 member");
  EXPECT_EQ(answer.design(2).problem, "too small with everything up: 290/s against 90/s in 'web'");
  EXPECT_EQ(answer.design(2).verdict, Verdict::misses);
}

/// Then another design must not take its place.
TEST(PlanFaults, MayBeThoseOfTheTopologyAsItIs) {
  const Answer answer = planned("sweep: one_at_a_time\n" + servers("3, 12"), small(""));
  EXPECT_EQ(answer.design(1).problem, "too small with everything up: 290/s against 270/s in 'web'");
  EXPECT_EQ(answer.chosen(), "servers = 12");
}

/// Four components, and hosts with room for one each.
TEST(PlanFaults, MayBeAMatterOfRoom) {
  const Answer answer = planned(
      "factors: {hosts: {count: \"host-[1..2]\", values: [2, 4]}}\n",
      "components:\n  users: {kind: client}\n  host-[1..2]: {kind: node, room: {components: 1}, "
      "failures: {board: {mttf: 1y, mttr: 1h}}, cost: {buy: 1000 EUR}}\n"
      "  vm-[1..4]: {kind: node, runs_on: {hosts: host-*, start: 1min}}\n"
      "groups: {vms: {policy: active_active, members: vm-*}}\n"
      "services: {site: {from: users, through: vms}}\nobjectives: {availability: 99 %}\n");
  EXPECT_EQ(answer.design(1).problem,
            "2 components start on 'host-1', which has no room for all of them");
  EXPECT_EQ(answer.chosen(), "hosts = 4");
}

TEST(PlanFaults, RefuseAPlanOnlyIfAllHaveThem) {
  StudyTexts texts;
  texts.path = "test.yaml";
  texts.text = "nines-study: 1\ntopology: base.yaml\n" + servers("1, 2");
  texts.topology_path = "base.yaml";
  texts.topology_text =
      "nines: 1\ncomponents: {users: {kind: client}, \"web-[1..9]\": {kind: node}}\n"
      "groups: {web: {policy: active_active, members: web-*, need: 12}}\n"
      "services: {site: {from: users, through: web}}\n";
  const LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_FALSE(loaded.study);
  EXPECT_NE(render(loaded).find("'need' is 12; group 'web' has 9 members"), std::string::npos);
}

}  // namespace
}  // namespace nines::plan_load_test
