// What comes once in a run is told by the run, and not as if each year had so many of it.
#include <map>

#include <fmt/format.h>

#include "studies/estimate/figures.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/report/report.hpp"
#include "tests/support.hpp"

namespace nines::test::by_run_test {
namespace {

constexpr double kDay_s = 24 * kHour_s;

std::string server(const std::string& more, const std::string& service = "") {
  return "nines: 1\n"
         "components: {users: {kind: client}, server: {kind: node, capacity: 100/s}}\n"
         "groups: {site: {policy: active_active, members: server}}\n"
         "services: {s: {from: users, through: site, workload: {reads: 50/s}" +
         service + "}}\n" + more;
}

Answer of(const std::string& text, double horizon_s) {
  Campaign campaign;
  campaign.horizon_s = horizon_s;
  campaign.runs = 64;
  return ask(text, campaign);
}

const std::string kRelease = "work: {release: {of: site, when: {at: 1h}, takes: 5min}}\n";

/// Each takes the only server away for five minutes, once in a run of a day.
TEST(ByRun, IsWhatHasOneStatedTime) {
  const std::string once[] = {
      server(kRelease), server("faults: [{at: 1h, component: server, for: 5min}]\n"),
      server("experiments: {kill: {of: site, when: {at: 1h}, for: 5min}}\n")};
  for (const std::string& text : once) {
    SCOPED_TRACE(text);
    const Answer a = of(text, kDay_s);
    ASSERT_TRUE(a.estimates.per.run);
    const Estimates told = of_years(a.estimates, a.estimates.per.years());
    EXPECT_NEAR(told.services[0].outages_per_year.value, 1.0, 1e-9);
    EXPECT_NEAR(told.services[0].downtime_per_year_s.value, 300.0, 1e-6);
    EXPECT_NEAR(a.service().outages_per_year.value, 365.0, 1e-6) << "as it always was";
  }
  const Answer surge =
      of(server("", ", surges: {sale: {when: {at: 1h}, load: 400 %, lasts: 10min}}"), kDay_s);
  ASSERT_TRUE(surge.estimates.per.run);
  EXPECT_NEAR(
      of_years(surge.estimates, surge.estimates.per.years()).services[0].degraded_per_year_s->value,
      600.0, 1e-6);
}

TEST(ByRun, IsWhatWouldComeAgainOnlyAfterItsEnd) {
  const auto is_by_run = [](const std::string& text, double horizon_s) {
    return told_per(*compile(topology_of(text)), horizon_s).run;
  };
  const std::string weekly =
      server("work: {patch: {of: site, when: {every: 1week}, takes: 5min}}\n");
  EXPECT_TRUE(is_by_run(weekly, kDay_s));
  EXPECT_FALSE(is_by_run(weekly, 7 * kDay_s));
  const std::string profile =
      server("", ", profile: {night: {hours: \"20:00-08:00\", load: 10 %}}");
  EXPECT_TRUE(is_by_run(profile, 6 * kHour_s));
  EXPECT_FALSE(is_by_run(profile, kDay_s));
  const std::string weekend =
      server("", ", profile: {weekend: {days: sat-sun, hours: \"00:00-24:00\", load: 10 %}}");
  EXPECT_TRUE(is_by_run(weekend, kDay_s));
  EXPECT_FALSE(is_by_run(weekend, 365 * kDay_s));
  const std::string at_random =
      server("work: {patch: {of: site, when: {mean: 1week}, takes: 5min}}\n");
  EXPECT_FALSE(is_by_run(at_random, kHour_s));
  EXPECT_FALSE(is_by_run(server("", ", growth: 1 %"), kDay_s));
}

/// Faults by chance stand beside it, and the run is two years long: two of its length, one release.
TEST(ByRun, CountsWhatComesByChanceOverTheSameRun) {
  const Answer a = of(server("work: {release: {of: site, when: {at: 1h}, takes: 5min}}\n"
                             "faults: [{at: 2h, every: 1y, component: server, for: 5min}]\n"),
                      2 * 365 * kDay_s);
  const Estimates told = of_years(a.estimates, a.estimates.per.years());
  EXPECT_NEAR(told.services[0].outages_per_year.value, 3.0, 1e-9);
  EXPECT_NEAR(a.service().outages_per_year.value, 1.5, 1e-9);
}

/// Whatever is called a figure of a year is counted by the run, and nothing else is.
TEST(ByRun, ChangesEachMeasureOfAYear) {
  Campaign campaign;
  campaign.runs = 640;
  const Answer a = ask(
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
  const Estimates twice = of_years(a.estimates, 2.0);
  std::size_t changed = 0;
  const auto hold = [&](const auto& measures, const auto& once, const auto& doubled) {
    for (const auto& measure : measures) {
      const Told x = measure.told(once);
      const Told y = measure.told(doubled);
      const double factor = of_a_run(std::string(measure.key)) ? 2.0 : 1.0;
      if (x.estimate()) {
        EXPECT_EQ(factor * x.estimate()->value, y.estimate()->value) << measure.key;
      }
      if (x.quantiles != nullptr) {
        EXPECT_EQ(factor * x.quantiles->p95.high, y.quantiles->p95.high) << measure.key;
      }
      if (x.number != nullptr && measure.runs.most != "largest_loss") {
        EXPECT_EQ(factor * *x.number, *y.number) << measure.key;
      }
      changed += x.estimate() && factor > 1.0 && x.estimate()->value > 0 ? 1U : 0U;
    }
  };
  hold(service_measures(), a.service(), twice.services[0]);
  hold(group_measures(), a.estimates.groups[0], twice.groups[0]);
  hold(cost_measures(), *a.estimates.costs, *twice.costs);
  EXPECT_GT(changed, 12U);
  for (const Measure* const measure : all_measures()) {
    const bool by_year = measure->kind == Measure::Kind::count_per_year ||
                         measure->kind == Measure::Kind::time_per_year ||
                         measure->kind == Measure::Kind::money_per_year;
    EXPECT_EQ(of_a_run(std::string(measure->key)).has_value(), by_year) << measure->key;
  }
}

TEST(ByRun, StandsBesideTheYearInFiguresAndText) {
  const std::string text = server(kRelease);
  const Answer a = of(text, kDay_s);
  std::map<std::string, double> figures;
  Campaign campaign;
  campaign.horizon_s = kDay_s;
  for (const Figure& f : figures_of(a.estimates)) {
    if (f.subject == "s") figures[f.measure] = f.estimate.value;
  }
  EXPECT_NEAR(figures.at("outages_per_year"), 365.0, 1e-6);
  EXPECT_NEAR(figures.at("outages_per_run"), 1.0, 1e-9);
  EXPECT_NEAR(figures.at("downtime_per_run_s_p95"), 300.0, 0.5);
  const Topology topology = topology_of(text);
  const cli::Report report{topology, campaign, a.outcome, a.estimates};
  const std::string told = cli::report_text(report, cli::Paint(false), 0.0);
  EXPECT_NE(told.find("5 min a run"), std::string::npos) << told;
  EXPECT_EQ(told.find("a year"), std::string::npos) << told;
  EXPECT_NE(cli::report_json(report).find("\"outages_per_run\""), std::string::npos);
}

}  // namespace
}  // namespace nines::test::by_run_test
