// Tests depreciation, parts lists, the price of a data loss and titles, against closed forms.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "models/declarations/depreciation.hpp"
#include "studies/planning/purchase/purchase.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/runner.hpp"
#include "tests/studies/planning/purchase/purchase_fixtures.hpp"
#include "tests/support/support.hpp"
#include "topologies/document/write.hpp"

namespace nines::part_costs_test {
namespace {

using purchase_test::has_text;
using purchase_test::load_inline_study;

PlanResult select_design(DesignCache& designs) {
  PlanScheduler scheduler(designs, {});
  run_scheduler(scheduler, {1});
  return scheduler.result();
}

/// Returns the analysis of a plan with yearly forecasts, but without the slower follow-up steps.
PurchaseAnalysis plan_with_forecasts(const std::string& study, const std::string& topology) {
  const LoadedStudy loaded = load_inline_study(study, topology);
  DesignCache designs(loaded);
  PurchaseAnalysis purchase = make_analysis_from_plan(designs, select_design(designs));
  simulate_year_forecasts(purchase, {.workers = {1}});
  return purchase;
}

void expect_parts_and_years_add_up(const CandidateDesign& design) {
  const LifetimeCosts& costs = design.costs;
  double parts = 0.0;
  double purchases = 0.0;
  for (const PartCosts& part : costs.parts) {
    parts += part.total();
    purchases += part.purchases;
  }
  EXPECT_NEAR(parts, costs.capital + costs.running_costs, 1e-6);
  EXPECT_NEAR(purchases, costs.purchases(), 1e-6);
  double years = 0.0;
  for (const YearForecast& year : design.year_forecasts)
    years += year.spending - year.residual_value + year.monetary_losses;
  EXPECT_NEAR(years, costs.total.value, 1e-6);
}

void expect_spending_by_year(const CandidateDesign& design, const std::vector<double>& expected) {
  ASSERT_EQ(design.year_forecasts.size(), expected.size());
  for (std::size_t y = 0; y < expected.size(); ++y)
    EXPECT_NEAR(design.year_forecasts[y].spending, expected[y], 1e-6) << "year " << y + 1;
}

std::string errors_in(const std::string& topology) {
  const LoadResult loaded = load_topology("test.yaml", "nines: 1\n" + topology, "");
  return format_diagnostics(loaded.errors, loaded.source);
}

/// Returns a service on one server, which has the keys `server_keys`.
std::string one_server_yaml(const std::string& server_keys, const std::string& costs = "") {
  return "components: {users: {kind: client}, a: {kind: node, " + server_keys +
         "}}\ngroups: {g: {policy: active_active, members: a}}\n"
         "services: {app: {from: users, through: g}}\ncosts: {" +
         costs + "}\n";
}

TEST(Depreciation, NetCostIsTheStraightLineDepreciationOfTheTimeInUse) {
  for (const double lifetime_y : {0.5, 5.0 / 3.0, 2.0, 5.0, 8.0}) {
    for (const double age_y : {0.0, 1.0, 4.0, 9.0}) {
      for (const bool is_owned : {false, true}) {
        const Asset asset{1000.0, 100.0, lifetime_y * kYear_s, is_owned, age_y * kYear_s};
        const double free_y = is_owned ? std::clamp(lifetime_y - age_y, 0.0, 5.0) : 0.0;
        EXPECT_NEAR(cash_flow(asset, 5 * kYear_s).net_cost(), 900 * (5 - free_y) / lifetime_y, 1e-6)
            << lifetime_y << " " << age_y << " " << is_owned;
      }
    }
  }
}

TEST(Depreciation, NothingIsBoughtAgainOnTheLastDay) {
  const AssetCashFlow flow = cash_flow({1000.0, 100.0, 20 * kYear_s / 12}, 5 * kYear_s);
  EXPECT_EQ(flow.replacement_count, 2.0);
  EXPECT_EQ(flow.purchases, 3000.0);
  EXPECT_NEAR(flow.residual_value, 300.0, 1e-6);
}

TEST(Depreciation, KeysWithoutAPriceAndSalvageAboveThePriceAreErrors) {
  EXPECT_TRUE(has_text(errors_in(one_server_yaml("cost: {run: 1 EUR/y, lifetime: 3y}")),
                       "'lifetime' has no effect"));
  EXPECT_TRUE(has_text(errors_in(one_server_yaml("cost: {buy: 10 EUR, salvage: 11 EUR}")),
                       "'salvage' is 11 EUR; expected at most the purchase price, 10 EUR"));
  EXPECT_TRUE(has_text(errors_in(one_server_yaml("cost: {buy: 10 EUR}", "data_loss: 1 USD")),
                       "same currency"));
  EXPECT_TRUE(
      has_text(errors_in(one_server_yaml("cost: {buy: 10 EUR}", "extras: {link: {run: 1 USD/y}}")),
               "same currency"));
  EXPECT_TRUE(has_text(errors_in(one_server_yaml("age: 1y, cost: {buy: 10 EUR, lifetime: 3y}")),
                       "'age' has no effect"));
  EXPECT_TRUE(has_text(errors_in(one_server_yaml("cost: {buy: 10 EUR, lifetime: 1s}")),
                       "'lifetime' is 1s; expected at least 1d"));
}

TEST(Depreciation, ComponentThatIsBoughtAgainIsNewAgain) {
  // The server fails at the age of 3 years. Replaced at 1, 3.5 and 6 years, it never gets that old.
  const auto outages_in_8_years = [](const std::string& lifetime) {
    Campaign campaign;
    campaign.runs = 2;
    campaign.horizon_s = 8 * kYear_s;
    const std::string server =
        "age: 1.5y, failures: {wear: {time_to_failure: 3y, time_to_repair: 1h}}, "
        "cost: {buy: 10 EUR, owned: 1" +
        lifetime + "}";
    const auto result = test::run_topology("nines: 1\n" + one_server_yaml(server), campaign);
    return 8 * result.estimates.services[0].outages_per_year.value;
  };
  EXPECT_NEAR(outages_in_8_years(""), 3.0, 1e-9);
  EXPECT_EQ(outages_in_8_years(", lifetime: 2.5y"), 0.0);
  // It fails at 1.5 and 4.5 years, and is replaced at 6 years, after the planning horizon.
  EXPECT_NEAR(outages_in_8_years(", lifetime: 7.5y"), 2.0, 1e-9);
}

const std::string kMixedPartsYaml = R"(components:
  users: {kind: client}
  web-[1..3]:
    kind: node
    age: 4y
    failures: {crash: {mttf: 1y, mttr: 1h, repair: {crew: shop}}}
    cost: {buy: 6000 EUR, run: 100 EUR/y, lifetime: 6y, salvage: 600 EUR, owned: 1}
  ups: {kind: node, age: 1y, cost: {buy: 900 EUR, lifetime: 2y, owned: 1}}
groups: {web: {policy: active_active, members: web-*, depends_on: ups}}
crews: {shop: {spares: 2, resupply: 1d, cost: {spare: 500 EUR, lifetime: 10y, run: 50 EUR/y}}}
services: {app: {from: users, through: web}}
objectives: {availability: 99 %}
costs: {lifetime: 5y, extras: {licence: {title: Licence, buy: 200 EUR, salvage: 50 EUR}}}
)";

TEST(PartsList, AgreesWithTheTotalsAndThePaymentsByYear) {
  const PurchaseAnalysis purchase = plan_with_forecasts("", kMixedPartsYaml);
  const CandidateDesign& design = purchase.designs.at(0);
  std::vector<std::string> names;
  for (const PartCosts& part : design.costs.parts)
    names.push_back(std::to_string(part.quantity) + " " + part.name);
  ASSERT_EQ(names, (std::vector<std::string>{"3 web", "1 ups", "2 shop", "1 shop", "1 licence"}));
  EXPECT_EQ(design.costs.parts.back().title, "Licence");
  // Two new servers are used for 5 years, and the successor of the owned one for 3.
  const PartCosts& web = design.costs.parts[0];
  EXPECT_EQ(web.owned_quantity, 1U);
  EXPECT_EQ(web.replacement_count, 1.0);
  EXPECT_NEAR(web.total(), 900 * (5 + 5 + 3) + 1500, 1e-6);
  EXPECT_NEAR(design.costs.capital, 900 * 13 + 450 * 4 + 100 * 5 + 150, 1e-6);
  EXPECT_NEAR(design.costs.upfront, 12000 + 1000 + 200, 1e-6);
  expect_spending_by_year(design, {13200 + 350, 900 + 350, 6000 + 350, 900 + 350, 350});
  expect_parts_and_years_add_up(design);
}

TEST(PartsList, NewKeysSurviveExpansion) {
  const Topology topology = test::topology_from_yaml("nines: 1\n" + kMixedPartsYaml);
  EXPECT_EQ(test::topology_from_yaml(to_expanded_yaml_text(topology)).input_hash,
            topology.input_hash);
}

TEST(PartsList, HostsBoughtInStagesAreDepreciatedFromTheirOrder) {
  const PurchaseAnalysis purchase = plan_with_forecasts("", R"(components:
  staff: {kind: client}
  host-[1..3]:
    kind: node
    capacity: 40/s
    cost: {buy: 3000 EUR, run: 100 EUR/y, lifetime: 3y, salvage: 300 EUR}
groups:
  hosts:
    policy: active_active
    members: host-*
    scaling: {by: schedule, start: 1d, min: 2, stages: {second: {at: 2.5y}}}
services: {app: {from: staff, through: hosts, workload: {reads: 10/s}}}
objectives: {availability: 99 %}
)");
  const CandidateDesign& design = purchase.designs.at(0);
  ASSERT_EQ(design.costs.parts.size(), 1U);
  const PartCosts& hosts = design.costs.parts[0];
  EXPECT_TRUE(hosts.is_on_demand);
  EXPECT_EQ(hosts.quantity, 3U);
  EXPECT_EQ(hosts.replacement_count, 2.0);
  EXPECT_NEAR(hosts.upfront, 6000, 1e-6);
  EXPECT_NEAR(design.costs.capital, 900 * 12.5, 1e-6);
  expect_spending_by_year(design, {6200, 200, 3250, 6300, 300});
  expect_parts_and_years_add_up(design);
}

TEST(PartsList, EachAutoscaledGroupHasItsOwnRunningCost) {
  const std::string study = "plan: {cost_tolerance: 10 EUR/y}\n";
  const PurchaseAnalysis purchase = plan_with_forecasts(study, R"(components:
  users: {kind: client}
  web-[1..4]: {kind: node, capacity: 40/s, cost: {run: 100 EUR/y}}
  app-[1..4]: {kind: node, capacity: 40/s, cost: {run: 1000 EUR/y}}
groups:
  web: {policy: active_active, members: web-*,
        scaling: {by: schedule, start: 1d, min: 3, stages: {all: {at: 4y}}}}
  app: {policy: active_active, members: app-*,
        scaling: {by: schedule, start: 1d, min: 1, stages: {all: {at: 3y}}}}
services: {shop: {from: users, through: [web, app], workload: {reads: 10/s}}}
objectives: {availability: 99 %}
)");
  const std::vector<PartCosts>& parts = purchase.designs.at(0).costs.parts;
  ASSERT_EQ(parts.size(), 2U);
  EXPECT_NEAR(parts[0].running_costs, 100 * (3 * 5 + 1), 1e-6);
  EXPECT_NEAR(parts[1].running_costs, 1000 * (5 + 3 * 2), 1e-6);
  expect_parts_and_years_add_up(purchase.designs[0]);
}

TEST(PartsList, ReplacingBeatsKeepingOnlyIfNewServersKeepTheirValue) {
  const auto plan = [](const std::string& lifetime) {
    return plan_with_forecasts(
        "factors: {server: {choices: {keep: {}, replace: {components.a.cost: "
        "{buy: 9000 EUR, run: 200 EUR/y" +
            lifetime + "}}}}}\nobjectives: {availability: 99 %}\n",
        one_server_yaml("cost: {buy: 9000 EUR, run: 2000 EUR/y, owned: 1}", "lifetime: 3y"));
  };
  EXPECT_EQ(plan("").chosen_index, 0U);
  const PurchaseAnalysis purchase = plan(", lifetime: 6y, salvage: 600 EUR");
  EXPECT_EQ(purchase.chosen_index, 1U);
  const CandidateDesign& replace = purchase.designs[1];
  EXPECT_NEAR(replace.costs.residual_value, 4800, 1e-6);
  EXPECT_NEAR(replace.costs.total.value, 4200 + 600, 1e-6);
  EXPECT_NEAR(replace.year_forecasts.back().residual_value, 4800, 1e-6);
  expect_parts_and_years_add_up(replace);
  expect_parts_and_years_add_up(purchase.designs[0]);
}

/// Returns two mirrors that two services share. Each data loss costs `price` EUR.
std::string two_mirrors_yaml(double mttf_h, const std::string& price) {
  return "types: {disk: {cost: {run: 100 EUR/y}, failures: {dead: {mttf: " +
         std::to_string(mttf_h) + R"(h, time_to_repair: 0s, destroys_data: true}}}}
components:
  users: {kind: client}
  a-[1..2]: {kind: volume, type: disk}
  b-[1..2]: {kind: volume, type: disk}
groups:
  a: {policy: raid, level: 1, members: a-*, rebuild: exponential(mean=10h), restore: 1h}
  b: {policy: raid, level: 1, members: b-*, rebuild: exponential(mean=10h), restore: 1h}
services: {files: {from: users, through: [a, b]}, mail: {from: users, through: a}}
costs: {data_loss: )" +
         price + " EUR}\n";
}

/// A mirror's mean time to data loss is (3 l + m) / (2 l^2), and each restore takes another hour.
double yearly_losses_of_two_mirrors(double mttf_h) {
  return 2 * 8760 / ((3 / mttf_h + 0.1) * mttf_h * mttf_h / 2 + 1);
}

TEST(DataLossPrice, IsChargedOnceForEachLossOfEachNeededGroup) {
  Campaign campaign;
  campaign.runs = 4000;
  const CostEstimates costs =
      test::run_topology("nines: 1\n" + two_mirrors_yaml(500, "1000"), campaign)
          .estimates.costs.value();
  const double exact = 1000 * yearly_losses_of_two_mirrors(500);
  test::expect_agrees(costs.data_losses.value(), exact, "data losses");
  test::expect_agrees(costs.total, 400 + exact, "total");
  EXPECT_NEAR(costs.total.value, 400 + costs.data_losses->value, 1e-6);
}

TEST(DataLossPrice, UnobservedLossRaisesTheUpperLimitOfTheTotal) {
  Campaign campaign;
  campaign.runs = 64;
  const CostEstimates costs =
      test::run_topology("nines: 1\n" + two_mirrors_yaml(1e6, "1e6"), campaign)
          .estimates.costs.value();
  EXPECT_NEAR(costs.total.value, 400, 1e-9);
  EXPECT_GT(costs.total.high, 400 + 1e6 * zero_event_upper_bound(64, 0.95) - 1e-6);
}

TEST(DataLossPrice, PlanWeighsLossesThatOnlyRareEventSamplingFinds) {
  // The cheap disks lose data once in 30,000 years. The better ones cost 400 EUR a year more.
  const auto plan = [](const std::string& price) {
    const LoadedStudy loaded = load_inline_study(
        "factors: {disks: {choices: {cheap: {}, better: {types.disk.cost.run: 200 EUR/y, "
        "types.disk.failures.dead.mttf: 1e6h}}}}\n",
        two_mirrors_yaml(1e5, price));
    DesignCache designs(loaded);
    return select_design(designs);
  };
  EXPECT_EQ(plan("1e8").chosen_index, 1U);
  const PlanResult result = plan("1e6");
  EXPECT_EQ(result.chosen_index, 0U);
  EXPECT_TRUE(result.is_conclusive);
  const CostEstimates& costs = result.designs[0].estimates.costs.value();
  const double exact = 1e6 * yearly_losses_of_two_mirrors(1e5);
  const double half_width = costs.data_losses.value().high - costs.data_losses->value;
  EXPECT_LT(half_width, 0.3 * exact);
  EXPECT_NEAR(costs.data_losses->value, exact, 2.5 * half_width);
  EXPECT_NEAR(result.designs[0].cost_per_year, 400 + exact, 2.5 * half_width);
  EXPECT_NEAR(costs.total.value, 400 + costs.data_losses->value, 1e-6);
}

TEST(DataLossPrice, EntersTheLifetimeCostsAndThePaymentsByYear) {
  const PurchaseAnalysis purchase = plan_with_forecasts("", two_mirrors_yaml(500, "1000"));
  const LifetimeCosts& costs = purchase.designs.at(0).costs;
  const double exact = 5 * 1000 * yearly_losses_of_two_mirrors(500);
  EXPECT_NEAR(costs.data_losses.value, exact, 0.15 * exact);
  EXPECT_EQ(costs.outage_and_data_loss_cost(), costs.data_losses.value);
  expect_parts_and_years_add_up(purchase.designs[0]);
}

TEST(PlanCosts, SlowPlanDecidesAClearDifferenceInANoisyCost) {
  // Lost writes make backups alone cost about 23,000 EUR a year, against 11,000 with a replica.
  // The paired tests alone need 6,400 runs of each design, and each run has 1,825 backups,
  // which are events because their interval is random.
  const LoadedStudy loaded =
      load_inline_study("factors: {servers: {count: 'db-[1..2]', values: [1, 2]}}\n",
                        R"(components:
  clerks: {kind: client}
  db-[1..2]:
    kind: node
    failures: {destroyed: {mttf: 8y, time_to_repair: 48h, destroys_data: true}}
    cost: {buy: 15000 EUR, run: 200 EUR/month}
groups:
  db: {policy: primary_replica, members: db-*, replication: {lag: 30s}, detection: perfect,
       backup: {every: uniform(23h 25h), restore: 6h}}
services: {orders: {from: clerks, through: db, workload: {writes: 10/min}}}
costs: {lost_write: 20 EUR}
)");
  DesignCache designs(loaded);
  const PlanResult result = select_design(designs);
  EXPECT_EQ(result.chosen_index, 1U);
  EXPECT_TRUE(result.is_conclusive);
  EXPECT_LT(result.designs[0].runs, 2000U);
}

TEST(StudyTitles, NameDesignsForReadersAndLeaveLabelsAlone) {
  const std::string topology =
      "types: {server: {cost: {buy: 1 EUR}}}\n" + one_server_yaml("type: server", "lifetime: 3y");
  const LoadedStudy loaded = load_inline_study(R"(parts:
  big: {title: Large server, cost: {buy: 2 EUR}}
factors:
  model: {part: types.server, of: [big]}
  years: {title: Horizon, path: costs.lifetime, values: [4y]}
  link: {choices: {fast: {title: Leased line, costs.extras.line: {run: 1 EUR/y}}, none: {}}}
)",
                                               topology);
  EXPECT_EQ(loaded.study->design_title(0), "Large server, Horizon = 4y, Leased line");
  EXPECT_EQ(loaded.study->design_title(1), "Large server, Horizon = 4y, link = none");
  EXPECT_EQ(loaded.study->design_label(0), "model = big, years = 4y, link = fast");
  EXPECT_THROW(load_inline_study("factors: {f: {choices: {c: {title: [a, b]}}}}\n", topology),
               std::invalid_argument);
}

}  // namespace
}  // namespace nines::part_costs_test
