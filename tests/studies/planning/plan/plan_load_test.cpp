// Tests how plans treat load and overload, choose their horizon, and handle invalid designs.
#include <cmath>

#include <gtest/gtest.h>

#include "studies/planning/plan/plan.hpp"
#include "studies/simulation/run/runner.hpp"

namespace nines::plan_load_test {
namespace {

struct StudyAndPlanResult {
  LoadedStudy loaded;
  PlanResult result;
  const DesignAssessment& design(std::size_t number) const { return result.designs.at(number - 1); }
  std::string chosen_label() const {
    return result.chosen_index ? loaded.study->design_label(*result.chosen_index) : "none";
  }
};

StudyAndPlanResult run_plan(const std::string& study_yaml, const std::string& topology_yaml) {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.study_text = "nines-study: 1\ntopology: base.yaml\n" + study_yaml;
  texts.topology_path = "base.yaml";
  texts.topology_text = "nines: 1\n" + topology_yaml;
  StudyAndPlanResult plan{load_study(std::move(texts)), {}};
  EXPECT_TRUE(plan.loaded.study) << format_study_errors(plan.loaded);
  DesignCache designs(plan.loaded);
  PlanScheduler scheduler(designs, {});
  EXPECT_TRUE(run_scheduler(scheduler, {1}));
  plan.result = scheduler.result();
  return plan;
}

std::string server_count_factor(const std::string& values) {
  return "factors: {servers: {count: \"web-[1..9]\", values: [" + values + "]}}\n";
}

/// Returns a topology of reliable web servers with 100/s each, plus `groups` and `services`.
std::string shop_yaml(const std::string& groups, const std::string& services,
                      const std::string& extra_components = "") {
  return "components:\n  users: {kind: client}\n"
         "  web-[1..9]: {kind: node, capacity: 100/s, failures: {crash: {mttf: 9y, mttr: 5min}}, "
         "cost: {buy: 1000 EUR}}\n"
         "  db-[1..3]: {kind: node, failures: {crash: {mttf: 9y, mttr: 1min}}}\n" +
         extra_components + "groups:\n  web: {policy: active_active, members: web-*}\n" + groups +
         "services:\n" + services + "objectives: {availability: 99.9 %}\n";
}

const std::string kDatabaseGroup =
    "  db: {policy: primary_replica, members: [db-1, db-2], replication: {lag: 10ms}, detection: "
    "perfect}\n";

/// The plan must choose the fewest 100/s servers whose capacity exceeds the load, on any path.
TEST(PlanLoad, IsCheckedOnEveryRequestPath) {
  const auto choice_among = [](const std::string& values, const std::string& topology_yaml) {
    const StudyAndPlanResult plan = run_plan(server_count_factor(values), topology_yaml);
    EXPECT_TRUE(plan.result.is_conclusive);
    return plan.chosen_label();
  };
  // Reads and writes take separate paths, and total 350/s.
  EXPECT_EQ(choice_among("1, 3, 4", shop_yaml(kDatabaseGroup,
                                              "  site: {from: users, through: [web, db], workload: "
                                              "{reads: 300/s, writes: 50/s}}\n")),
            "servers = 4");
  // A load equal to the capacity fails no request.
  EXPECT_EQ(choice_among("3, 4", shop_yaml(kDatabaseGroup,
                                           "  site: {from: users, through: [web, db], workload: "
                                           "{reads: 250/s, writes: 50/s}}\n")),
            "servers = 3");
  // A cache absorbs 90 % of the reads, which leaves 250/s plus the writes.
  EXPECT_EQ(choice_among("2, 3, 4",
                         shop_yaml("  cache: {policy: cache, members: db-*, hit_ratio: 90 %}\n",
                                   "  site: {from: users, through: [cache, web], workload: {reads: "
                                   "2500/s, writes: 40/s}}\n")),
            "servers = 3");
  // Two services share the servers, and one of them has two paths.
  EXPECT_EQ(
      choice_among("3, 4",
                   shop_yaml(kDatabaseGroup,
                             "  site: {from: users, through: [web, db], workload: {reads: "
                             "150/s, writes: 50/s}}\n"
                             "  api: {from: users, through: web, workload: {reads: 150/s}}\n")),
      "servers = 4");
  // The servers are in front of a quorum group.
  EXPECT_EQ(
      choice_among("3, 4", shop_yaml("  db: {policy: quorum, members: db-*}\n",
                                     "  site: {from: users, through: [web, db], workload: {reads: "
                                     "300/s, writes: 50/s}}\n")),
      "servers = 4");
  // The load is 350/s for a quarter of the day, and lower otherwise.
  EXPECT_EQ(choice_among(
                "3, 4", shop_yaml(kDatabaseGroup,
                                  "  site: {from: users, through: [web, db], workload: {reads: "
                                  "300/s, writes: 50/s}, profile: {day: {hours: 12:00-18:00, load: "
                                  "100 %}, rest: {hours: 18:00-12:00, load: 20 %}}}\n")),
            "servers = 4");
  // The load doubles for four days a year. Three servers then fail 40/s of 340/s: 99.87 %.
  EXPECT_EQ(choice_among("2, 3, 4",
                         shop_yaml(kDatabaseGroup,
                                   "  site: {from: users, through: [web, db], workload: {reads: "
                                   "120/s, writes: 50/s}, surges: {sale: {when: {at: 100d}, load: "
                                   "200 %, lasts: 4d}}}\n")),
            "servers = 4");
}

TEST(PlanLoad, IsCheckedInNestedGroupsAndShards) {
  const std::string groups =
      "  a: {policy: active_active, members: [node-1, node-2]}\n"
      "  b: {policy: active_active, members: [node-3, node-4]}\n"
      "  all: {policy: active_active, members: [a, b]}\n";
  const std::string nodes =
      "  node-[1..4]: {kind: node, capacity: 100/s, failures: {crash: {mttf: 9y, mttr: 5min}}, "
      "cost: {buy: 1000 EUR}}\n";
  const std::string size_factor =
      "factors: {size: {path: \"components.node-[1..4].capacity\", values: [100/s, 120/s]}}\n";
  const auto topology_yaml = [&](const std::string& more_groups, const std::string& through) {
    return "components:\n  users: {kind: client}\n" + nodes + "groups:\n" + more_groups +
           "services: {site: {from: users, through: " + through +
           ", workload: {reads: 350/s, writes: 60/s}}}\nobjectives: {availability: 99.9 %}\n";
  };
  EXPECT_EQ(run_plan(size_factor, topology_yaml(groups, "all")).chosen_label(), "size = 120/s");
  // Each of four single-member shards gets 102.5/s.
  const std::string shards =
      "  s1: {policy: active_active, members: node-1}\n"
      "  s2: {policy: active_active, members: node-2}\n"
      "  s3: {policy: active_active, members: node-3}\n"
      "  s4: {policy: active_active, members: node-4}\n";
  EXPECT_EQ(
      run_plan(size_factor, topology_yaml(shards, "{shards: [s1, s2, s3, s4]}")).chosen_label(),
      "size = 120/s");
}

/// A load of 60/s that grows by 1 % a month is 108/s after five years. The queue drains 100/s.
TEST(PlanLoad, IsCheckedAgainstTheDrainRateOfAQueue) {
  const auto topology_yaml = [](const std::string& growth) {
    return "components:\n  users: {kind: client}\n  broker: {kind: node, failures: {crash: {mttf: "
           "9y, mttr: 1min}}, cost: {buy: 1000 EUR}}\n  store: {kind: node, capacity: 200/s}\n"
           "groups:\n  orders: {policy: queue, members: broker, drains: 100/s}\n"
           "  db: {policy: active_active, members: store}\n"
           "services: {shop: {from: users, through: [orders, db], workload: {writes: 60/s}" +
           growth + "}}\nobjectives: {availability: 99.9 %}\n";
  };
  const std::string drain_factor =
      "factors: {drains: {path: groups.orders.drains, values: [100/s, "
      "150/s]}}\n";
  EXPECT_EQ(run_plan(drain_factor, topology_yaml("")).design(1).invalid_reason, "");
  const StudyAndPlanResult with_growth = run_plan(drain_factor, topology_yaml(", growth: 1 %"));
  EXPECT_EQ(with_growth.design(1).invalid_reason,
            "a queue grows without limit: load 107.9/s, capacity 100/s in 'orders', on average");
  EXPECT_EQ(with_growth.chosen_label(), "drains = 150/s");
  // Growth is modelled for 127 months, by when the load is 2.75 times as high: 165/s.
  const std::string twenty_year_study =
      "horizon: 20y\nfactors: {drains: {path: groups.orders.drains, values: ["
      "160/s, 170/s]}}\n";
  const StudyAndPlanResult after_twenty_years =
      run_plan(twenty_year_study, topology_yaml(", growth: 0.8 %"));
  EXPECT_NE(after_twenty_years.design(1).invalid_reason, "");
  EXPECT_EQ(after_twenty_years.design(2).invalid_reason, "");
}

/// Each of two servers is down for 5 min every 60 days. That gives 2 * 365 / 60 * 5 min of overload
/// a year, in which 99/s of 199/s fail, at 10,000 EUR for an hour of downtime.
TEST(PlanLoad, OverloadIsPricedAsDowntime) {
  const StudyAndPlanResult plan = run_plan(
      server_count_factor("2, 3"),
      "components:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: 100/s, failures: "
      "{crash: {mttf: 60d, mttr: 5min}}, cost: {buy: 1000 EUR}}\n"
      "groups: {web: {policy: active_active, members: web-*}}\n"
      "services: {site: {from: users, through: web, workload: {reads: 199/s}, downtime_cost: 10000 "
      "EUR/h}}\nobjectives: {availability: 99.9 %}\n");
  EXPECT_EQ(plan.chosen_label(), "servers = 3");
  const DesignAssessment& two_servers = plan.design(1);
  const double overload_h = 2 * 365.0 / 60 * 5 / 60;
  const Estimate& cost = two_servers.estimates.costs->total;
  EXPECT_NEAR(cost.value, 400 + 10000 * overload_h * 99 / 199, 5 * (cost.high - cost.low) / 3.92);
  EXPECT_LT(cost.high - cost.low, 0.1 * cost.value);
  EXPECT_TRUE(two_servers.overload_cause->needs_failure);
  // The reported costs add up: a rejected design costs the chosen one's cost plus its extra cost.
  EXPECT_DOUBLE_EQ(two_servers.cost_per_year,
                   plan.design(2).cost_per_year + *two_servers.yearly_cost_above_chosen_design);
}

/// Overload that `serves_at_least` permits is reported, but does not count as downtime.
TEST(PlanLoad, PermittedOverloadIsNotDowntime) {
  const StudyAndPlanResult plan =
      run_plan(server_count_factor("3, 4"),
               shop_yaml(kDatabaseGroup,
                         "  site: {from: users, through: [web, db], workload: "
                         "{reads: 250/s, writes: 50/s}, serves_at_least: 90 %}\n"));
  EXPECT_EQ(plan.chosen_label(), "servers = 3");
  EXPECT_NEAR(plan.design(1).estimates.services[0].saturated_per_year_s->value, kYear_s,
              0.01 * kYear_s);
}

/// The gateway gets the most requests, but has spare capacity, so it is not the bottleneck.
TEST(PlanLoad, BottleneckIsTheGroupWithTheHighestUtilisation) {
  const StudyAndPlanResult plan = run_plan(
      server_count_factor("1, 2, 3"),
      "components:\n  users: {kind: client}\n  gateway: {kind: node, capacity: 900/s}\n"
      "  web-[1..9]: {kind: node, capacity: 100/s, cost: {buy: 1000 EUR}}\n"
      "groups: {edge: {policy: active_active, members: gateway}, web: {policy: active_active, "
      "members: web-*}}\n"
      "services:\n  site: {from: users, through: [edge, web], workload: {reads: 150/s}}\n"
      "  pictures: {from: users, through: edge, workload: {reads: 300/s}}\n"
      "objectives: {availability: 99.9 %}\n");
  ASSERT_TRUE(plan.design(1).overload_cause && plan.design(1).overload_cause->bottleneck);
  EXPECT_EQ(plan.design(1).overload_cause->bottleneck->group_name, "web");
}

/// A load of 160/s that grows by 1 % a month is 288/s in the last month of the fifth year.
TEST(PlanLoad, GrowsOverTheAssetLifetime) {
  const auto topology_yaml = [](const std::string& cost) {
    return "components:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: 100/s, "
           "failures: {crash: {mttf: 9y, mttr: 5min}}, cost: {" +
           cost +
           "}}\ngroups: {web: {policy: active_active, members: web-*}}\n"
           "services: {site: {from: users, through: web, workload: {reads: 160/s}, growth: 1 %}}\n"
           "objectives: {availability: 99.9 %}\ncosts: {lifetime: 5y}\n";
  };
  const StudyAndPlanResult purchased =
      run_plan(server_count_factor("2, 3"), topology_yaml("buy: 1000 EUR"));
  EXPECT_EQ(purchased.chosen_label(), "servers = 3");
  EXPECT_TRUE(purchased.result.horizon.spans_asset_lifetime());
  ASSERT_TRUE(purchased.design(1).overload_cause && purchased.design(1).overload_cause->bottleneck);
  EXPECT_NEAR(purchased.design(1).overload_cause->bottleneck->load_per_s, 160 * std::pow(1.01, 59),
              1e-9);
  EXPECT_EQ(
      run_plan(server_count_factor("2, 3"), topology_yaml("run: 10 EUR/month")).chosen_label(),
      "servers = 3");
  // An explicit `horizon` takes precedence. After one year the load is 178/s.
  EXPECT_EQ(run_plan("horizon: 1y\n" + server_count_factor("2, 3"), topology_yaml("buy: 1000 EUR"))
                .chosen_label(),
            "servers = 2");
}

TEST(PlanHorizon, IsTheAssetLifetimeWithGrowthAgeingOrPurchases) {
  const auto horizon_years = [](const std::string& node, const std::string& service = "") {
    const LoadResult loaded = load_topology(
        "test.yaml",
        "nines: 1\ncomponents: {users: {kind: client}, a: {kind: node, capacity: 9/s, " + node +
            "}}\ngroups: {g: {policy: active_active, members: a}}\n"
            "services: {s: {from: users, through: g, workload: {reads: 1/s}" +
            service + "}}\ncosts: {lifetime: 7y}\n",
        "");
    EXPECT_TRUE(loaded.topology) << format_diagnostics(loaded.errors, loaded.source);
    PlanHorizon horizon;
    horizon.update_from_design(*loaded.topology);
    return horizon.length_s() / kYear_s;
  };
  const std::string node_keys = "failures: {f: {mttf: 1y, mttr: 1h}}, cost: ";
  EXPECT_EQ(horizon_years(node_keys + "{run: 1 EUR/y}"), 1);
  EXPECT_EQ(horizon_years(node_keys + "{buy: 1 EUR}"), 7);
  EXPECT_EQ(horizon_years(node_keys + "{run: 1 EUR/y}", ", growth: 1 %"), 7);
  EXPECT_EQ(
      horizon_years("failures: {f: {time_to_failure: weibull(shape=2 mean=4y), mttr: 1h}}, cost: "
                    "{run: 1 EUR/y}"),
      7);
  // A one-off surge is taken to occur once a year, so the horizon stays one year without growth.
  const std::string sale = ", surges: {sale: {when: {at: 300d}, load: 200 %, lasts: 1d}}";
  EXPECT_EQ(horizon_years(node_keys + "{buy: 1 EUR}", sale), 1);
  EXPECT_EQ(horizon_years(node_keys + "{buy: 1 EUR}", sale + ", growth: 1 %"), 7);
}

TEST(PlanHorizon, IsTheAssetLifetimeWithStagedScaling) {
  const StudyAndPlanResult plan = run_plan(
      server_count_factor("3") + "plan: {cost_tolerance: 1 EUR/y}\n",
      "components: {users: {kind: client}, \"web-[1..9]\": {kind: node, cost: {run: 9 EUR/y}}}\n"
      "groups: {web: {policy: active_active, members: web-*, scaling: {by: schedule, start: 0s, "
      "stages: {rest: {at: 2y}}}}}\n"
      "services: {site: {from: users, through: web}}\nobjectives: {availability: 99 %}\n");
  EXPECT_NEAR(plan.design(1).cost_per_year, 9 * (2 * 1 + 3 * 3) / 5.0, 1e-6);
}

/// A chaos experiment runs once per run, after half a year. A longer run would dilute its downtime.
TEST(PlanHorizon, IsTheLengthOfAChaosExperiment) {
  const StudyAndPlanResult plan = run_plan(
      "experiment: kill\n" + server_count_factor("1, 2"),
      "components: {users: {kind: client}, \"web-[1..9]\": {kind: node, cost: {buy: 1000 EUR}}}\n"
      "groups: {web: {policy: active_active, members: web-*}}\n"
      "services: {site: {from: users, through: web}}\nobjectives: {availability: 99.99 %}\n"
      "experiments: {kill: {of: web, when: {every: 7d}, for: 1h}}\n");
  const double run_s = 180 * 86400.0 + 3600.0 + 1.0;
  EXPECT_EQ(plan.result.horizon.length_s(), run_s);
  // Spread over five years, the same hour of downtime would meet the objective.
  EXPECT_NEAR(plan.design(1).unavailability, 3600.0 / run_s, 1e-9);
  EXPECT_EQ(plan.design(1).status, DesignStatus::infeasible);
  EXPECT_EQ(plan.chosen_label(), "servers = 2");
}

/// A server fails every 60 days for 80 min, so a year's outages are Poisson with mean 6.08. Their
/// total is below 8.76 h in about 61 % of years, whether the horizon is one year or five.
TEST(PlanObjective, ShareOfYearsMetDoesNotDependOnTheHorizon) {
  const std::string topology_yaml =
      "components: {users: {kind: client}, a: {kind: node, failures: {crash: {mttf: 60d, mttr: "
      "80min}}, cost: {buy: 1000 EUR}}}\n"
      "groups: {g: {policy: active_active, members: a}}\n"
      "services: {s: {from: users, through: g}}\nobjectives: {availability: 99.9 %}\n";
  std::vector<double> met_shares;
  for (const char* horizon : {"", "horizon: 1y\n"}) {
    const StudyAndPlanResult plan = run_plan(horizon, topology_yaml);
    const ObjectiveResult& objective = plan.design(1).objectives.at(0);
    met_shares.push_back(objective.share_of_years_met->value);
    EXPECT_LT(objective.mean->value, objective.limit);
  }
  // P(sum of N exponential times of mean 80 min < 525.6 min), with N Poisson and the sum Erlang.
  double exact = 0.0;
  const double x = 525.6 / 80;
  const double mean = 365.0 / 60;
  double probability_of_n = std::exp(-mean);
  double tail = 0.0;  // Erlang survival function: P(Poisson(x) < n)
  double term = std::exp(-x);
  for (int n = 0; n < 60; ++n) {
    exact += probability_of_n * (1.0 - tail);
    probability_of_n *= mean / (n + 1);
    tail += term;
    term *= x / (n + 1);
  }
  // Each plan has at least 640 runs, which is 3200 years with the five-year horizon.
  EXPECT_NEAR(met_shares[0], exact, 5 * std::sqrt(0.25 / 3200));
  EXPECT_NEAR(met_shares[1], exact, 5 * std::sqrt(0.25 / 640));
}

// ---- Invalid designs ----

/// Returns a topology with nine servers and a load that needs ten.
std::string undersized_yaml(const std::string& group_keys) {
  return "components:\n  users: {kind: client}\n  web-[1..9]: {kind: node, capacity: 30/s, "
         "failures: {crash: {mttf: 60d, mttr: 5min}}, cost: {buy: 1000 EUR}}\n"
         "groups: {web: {policy: active_active, members: web-*" +
         group_keys +
         "}}\nservices: {site: {from: users, through: web, workload: {reads: 290/s}, "
         "serves_at_least: 95 %}}\nobjectives: {availability: 99.9 %}\n";
}

/// The plan proceeds even though the base topology itself lacks capacity.
TEST(InvalidDesign, IsRejectedWhileOtherDesignsAreStillCompared) {
  const StudyAndPlanResult plan =
      run_plan(server_count_factor("1, 3, 12"), undersized_yaml(", min_healthy: 2"));
  EXPECT_EQ(plan.chosen_label(), "servers = 12");
  EXPECT_EQ(plan.design(1).invalid_reason, "'min_healthy' is 2; group 'web' has 1 member");
  EXPECT_EQ(plan.design(2).invalid_reason,
            "overloaded even with no failures: load 290/s, capacity 90/s in 'web'");
  EXPECT_EQ(plan.design(2).status, DesignStatus::infeasible);
}

/// An invalid base topology must remain design 1, and not be replaced by another design.
TEST(InvalidDesign, CanBeTheBaseTopology) {
  const StudyAndPlanResult plan =
      run_plan("sweep: one_at_a_time\n" + server_count_factor("3, 12"), undersized_yaml(""));
  EXPECT_EQ(plan.design(1).invalid_reason,
            "overloaded even with no failures: load 290/s, capacity 270/s in 'web'");
  EXPECT_EQ(plan.chosen_label(), "servers = 12");
}

/// Four VMs need hosts that hold one VM each.
TEST(InvalidDesign, IncludesADesignWithTooFewHosts) {
  const StudyAndPlanResult plan = run_plan(
      "factors: {hosts: {count: \"host-[1..2]\", values: [2, 4]}}\n",
      "components:\n  users: {kind: client}\n  host-[1..2]: {kind: node, room: {components: 1}, "
      "failures: {board: {mttf: 1y, mttr: 1h}}, cost: {buy: 1000 EUR}}\n"
      "  vm-[1..4]: {kind: node, runs_on: {hosts: host-*, start: 1min}}\n"
      "groups: {vms: {policy: active_active, members: vm-*}}\n"
      "services: {site: {from: users, through: vms}}\nobjectives: {availability: 99 %}\n");
  EXPECT_EQ(plan.design(1).invalid_reason,
            "2 components start on 'host-1', which does not have room for all of them");
  EXPECT_EQ(plan.chosen_label(), "hosts = 4");
}

TEST(InvalidDesign, FailsThePlanOnlyIfAllDesignsAreInvalid) {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.study_text = "nines-study: 1\ntopology: base.yaml\n" + server_count_factor("1, 2");
  texts.topology_path = "base.yaml";
  texts.topology_text =
      "nines: 1\ncomponents: {users: {kind: client}, \"web-[1..9]\": {kind: node}}\n"
      "groups: {web: {policy: active_active, members: web-*, min_healthy: 12}}\n"
      "services: {site: {from: users, through: web}}\n";
  const LoadedStudy loaded = load_study(std::move(texts));
  EXPECT_FALSE(loaded.study);
  EXPECT_NE(format_study_errors(loaded).find("'min_healthy' is 12; group 'web' has 9 members"),
            std::string::npos);
}

}  // namespace
}  // namespace nines::plan_load_test
