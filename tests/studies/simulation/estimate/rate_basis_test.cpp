// Tests that the effects of one-off events are reported per run, not extrapolated to a year.
#include <map>
#include <regex>

#include <fmt/format.h>

#include "studies/report/json/run_json.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/run/details.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "tests/support/support.hpp"

namespace nines::test::rate_basis_test {
namespace {

constexpr double kDay_s = 24 * kHour_s;

std::string single_server_yaml(const std::string& extra_sections,
                               const std::string& service_keys = "") {
  return "nines: 1\n"
         "components: {users: {kind: client}, server: {kind: node, capacity: 100/s}}\n"
         "groups: {site: {policy: active_active, members: server}}\n"
         "services: {s: {from: users, through: site, workload: {reads: 50/s}" +
         service_keys + "}}\n" + extra_sections;
}

SimulatedTopology simulate_with_horizon(const std::string& text, double horizon_s) {
  Campaign campaign;
  campaign.horizon_s = horizon_s;
  campaign.runs = 64;
  return run_topology(text, campaign);
}

const std::string kOneOffRelease = "work: {release: {of: site, when: {at: 1h}, takes: 5min}}\n";

/// Each topology takes its only server down for five minutes, once in a one-day run.
TEST(RateBasis, IsPerRunForOneOffEvents) {
  const std::string one_off_topologies[] = {
      single_server_yaml(kOneOffRelease),
      single_server_yaml("faults: [{at: 1h, component: server, for: 5min}]\n"),
      single_server_yaml("experiments: {kill: {of: site, when: {at: 1h}, for: 5min}}\n")};
  for (const std::string& text : one_off_topologies) {
    SCOPED_TRACE(text);
    const SimulatedTopology a = simulate_with_horizon(text, kDay_s);
    ASSERT_TRUE(a.estimates.rate_basis.is_per_run);
    const Estimates per_run = scale_to_period(a.estimates, a.estimates.rate_basis.period_years());
    EXPECT_NEAR(per_run.services[0].outages_per_year.value, 1.0, 1e-9);
    EXPECT_NEAR(per_run.services[0].downtime_per_year_s.value, 300.0, 1e-6);
    EXPECT_NEAR(a.service().outages_per_year.value, 365.0, 1e-6) << "as it always was";
  }
  const SimulatedTopology surge = simulate_with_horizon(
      single_server_yaml("", ", surges: {sale: {when: {at: 1h}, load: 400 %, lasts: 10min}}"),
      kDay_s);
  ASSERT_TRUE(surge.estimates.rate_basis.is_per_run);
  EXPECT_NEAR(scale_to_period(surge.estimates, surge.estimates.rate_basis.period_years())
                  .services[0]
                  .degraded_per_year_s->value,
              600.0, 1e-6);
}

TEST(RateBasis, IsPerRunWhenEventsRepeatLessOftenThanTheHorizon) {
  const auto is_per_run = [](const std::string& text, double horizon_s) {
    return choose_rate_basis(*compile(topology_from_yaml(text)), horizon_s).is_per_run;
  };
  const std::string weekly =
      single_server_yaml("work: {patch: {of: site, when: {every: 1week}, takes: 5min}}\n");
  EXPECT_TRUE(is_per_run(weekly, kDay_s));
  EXPECT_FALSE(is_per_run(weekly, 7 * kDay_s));
  const std::string profile =
      single_server_yaml("", ", profile: {night: {hours: \"20:00-08:00\", load: 10 %}}");
  EXPECT_TRUE(is_per_run(profile, 6 * kHour_s));
  EXPECT_FALSE(is_per_run(profile, kDay_s));
  const std::string weekend = single_server_yaml(
      "", ", profile: {weekend: {days: sat-sun, hours: \"00:00-24:00\", load: 10 %}}");
  EXPECT_TRUE(is_per_run(weekend, kDay_s));
  EXPECT_FALSE(is_per_run(weekend, 365 * kDay_s));
  const std::string random_patches =
      single_server_yaml("work: {patch: {of: site, when: {mean: 1week}, takes: 5min}}\n");
  EXPECT_FALSE(is_per_run(random_patches, kHour_s));
  EXPECT_FALSE(is_per_run(single_server_yaml("", ", growth: 1 %"), kDay_s));
}

/// A two-year run has one release and two yearly faults: 3 outages per run, 1.5 per year.
TEST(RateBasis, PerRunCountIncludesRecurringFaults) {
  const SimulatedTopology a = simulate_with_horizon(
      single_server_yaml("work: {release: {of: site, when: {at: 1h}, takes: 5min}}\n"
                         "faults: [{at: 2h, every: 1y, component: server, for: 5min}]\n"),
      2 * 365 * kDay_s);
  const Estimates per_run = scale_to_period(a.estimates, a.estimates.rate_basis.period_years());
  EXPECT_NEAR(per_run.services[0].outages_per_year.value, 3.0, 1e-9);
  EXPECT_NEAR(a.service().outages_per_year.value, 1.5, 1e-9);
}

/// `scale_to_period` scales every per-year measure and no other.
TEST(RateBasis, ScalesExactlyTheYearlyMeasures) {
  Campaign campaign;
  campaign.runs = 640;
  const SimulatedTopology a = run_topology(
      "nines: 1\n"
      "components:\n"
      "  u: {kind: client}\n"
      "  db-[1..2]: {kind: node, capacity: 100/s, failures: {f: {mttf: 9d, mttr: 1d, "
      "destroys_data: true}}, cost: {buy: 100 USD, run: 1 USD/month, repair: 5 USD}}\n"
      "groups:\n"
      "  db: {policy: primary_replica, members: db-*, sessions: sticky, replication: {mode: "
      "asynchronous, lag: 1s}, detection: perfect, takeover: 1min, backup: {every: 1d, restore: "
      "1h}}\n"
      "services: {s: {from: u, through: db, workload: {reads: 60/s, writes: 50/s, sessions: 100}, "
      "downtime_cost: 10 USD/h}}\n"
      "costs: {lifetime: 5y, lost_write: 1 USD}\n",
      campaign);
  const Estimates two_years = scale_to_period(a.estimates, 2.0);
  std::size_t scaled_count = 0;
  const auto expect_scaled = [&](const auto& measures, const auto& yearly, const auto& doubled) {
    for (const auto& measure : measures) {
      const MeasureFieldPointers x = measure.read_fields(yearly);
      const MeasureFieldPointers y = measure.read_fields(doubled);
      const double factor = per_run_key(std::string(measure.key)) ? 2.0 : 1.0;
      if (x.estimate()) {
        EXPECT_EQ(factor * x.estimate()->value, y.estimate()->value) << measure.key;
      }
      if (x.quantiles != nullptr) {
        EXPECT_EQ(factor * x.quantiles->p95.high, y.quantiles->p95.high) << measure.key;
      }
      if (x.max_or_fixed_value != nullptr && measure.simulation.max_json_key != "largest_loss") {
        EXPECT_EQ(factor * *x.max_or_fixed_value, *y.max_or_fixed_value) << measure.key;
      }
      scaled_count += x.estimate() && factor > 1.0 && x.estimate()->value > 0 ? 1U : 0U;
    }
  };
  expect_scaled(service_measures(), a.service(), two_years.services[0]);
  expect_scaled(group_measures(), a.estimates.groups[0], two_years.groups[0]);
  expect_scaled(cost_measures(), *a.estimates.costs, *two_years.costs);
  EXPECT_GT(scaled_count, 12U);
  for (const Measure* const measure : all_measures()) {
    const bool is_yearly = measure->kind == Measure::Kind::count_per_year ||
                           measure->kind == Measure::Kind::time_per_year ||
                           measure->kind == Measure::Kind::money_per_year;
    EXPECT_EQ(per_run_key(std::string(measure->key)).has_value(), is_yearly) << measure->key;
  }
}

TEST(RateBasis, PerRunValuesAppearInEstimatesAndReports) {
  const std::string text = single_server_yaml(kOneOffRelease);
  const SimulatedTopology a = simulate_with_horizon(text, kDay_s);
  std::map<std::string, double> value_by_measure;
  Campaign campaign;
  campaign.horizon_s = kDay_s;
  for (const NamedEstimate& f : flatten_estimates(a.estimates)) {
    if (f.service_or_group == "s") value_by_measure[f.measure] = f.estimate.value;
  }
  EXPECT_NEAR(value_by_measure.at("outages_per_year"), 365.0, 1e-6);
  EXPECT_NEAR(value_by_measure.at("outages_per_run"), 1.0, 1e-9);
  EXPECT_NEAR(value_by_measure.at("downtime_per_run_s_p95"), 300.0, 0.5);
  const Topology topology = topology_from_yaml(text);
  const Assessment assessment = assess({&topology, *a.system, campaign, a.outcome});
  const report::RunReportData report{topology, campaign, a.outcome, assessment};
  report::Page page(report::Language::english);
  add_run_details(page, report);
  const std::string report_text = page_text(page, report::AnsiStyle(false));
  EXPECT_TRUE(std::regex_search(report_text, std::regex("downtime a run +5 min"))) << report_text;
  EXPECT_EQ(report_text.find("a year"), std::string::npos) << report_text;
  EXPECT_NE(report::report_json(report).find("\"outages_per_run\""), std::string::npos);
}

}  // namespace
}  // namespace nines::test::rate_basis_test
