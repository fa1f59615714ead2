// Tests the stat panels of a result, and that charts show the same causes and limits as the
// summary.
#include <string>
#include <vector>

#include "gui/results/estimates_table.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "tests/gui/results/results_fixture.hpp"
#include "tests/gui/run_settings.hpp"

namespace nines::gui::test::key_figures_test {
namespace {

using KeyFigures = ResultsTest;
using ResultCharts = ResultsTest;

TEST_F(KeyFigures, ShowNinesDowntimeAndLostWritesWithIntervalsAndObjectives) {
  simulate_text(database_pair_yaml("workload: {writes: 20/s}") +
                "objectives: {availability: 99.9 %, rto: 1min, rpo: 0 writes}\n");
  const auto [availability, downtime, lost_writes] = page().snapshot().key_figures();
  for (const report::KeyFigure& figure : {availability, downtime, lost_writes}) {
    EXPECT_TRUE(figure.notes.front().starts_with("95 % CI ")) << figure.notes.front();
    EXPECT_FALSE(summary_texts().filter(to_qstring(figure.value)).isEmpty()) << figure.title;
    EXPECT_FALSE(figure.missing_input) << figure.title;
  }
  // The primary fails about 12 times a year, and each time loses 20 writes/s × 500 ms.
  EXPECT_NEAR(std::stod(lost_writes.value), 120.0, 15.0);
  EXPECT_EQ(availability.verdicts.at(0).objective_text, "SLO 99.9 %");
  EXPECT_EQ(downtime.verdicts.at(0).objective_text, "Error budget 8.8 h");
  EXPECT_EQ(downtime.verdicts.at(1).objective_text, "RTO 1 min");
  EXPECT_EQ(lost_writes.verdicts.at(0).verdict, Verdict::missed);
}

TEST_F(KeyFigures, AreTheReliabilityAndTheMeanLifeIfNothingIsRepaired) {
  simulate_text(R"(nines: 1
components: {"pump-[1..2]": {mttf: 10y, mttr: never}}
groups: {pumps: {policy: active_active, members: pump-*}}
services: {cooling: {through: pumps}}
)",
                0);
  const auto [reliability, life, lost_writes] = page().snapshot().key_figures();
  EXPECT_EQ(reliability.title, "Reliability");
  EXPECT_NEAR(std::stod(reliability.value), 99.094, 0.1);  // 1 - (1 - exp(-0.1))²
  EXPECT_EQ(life.title, "Mean life");
  EXPECT_EQ(life.value, "15 years");
}

TEST_F(KeyFigures, DoNotReportZeroLostWritesUnlessTheyWereCounted) {
  const auto lost_writes = [&](const std::string& yaml) {
    simulate_text(yaml, 64);
    return page().snapshot().key_figures()[2];
  };
  EXPECT_EQ(lost_writes(one_server_yaml("server")).value, "Not modelled");
  EXPECT_EQ(lost_writes(database_pair_yaml("")).value, "Not counted");
  const report::KeyFigure unseen =
      lost_writes(database_pair_yaml("workload: {writes: 20/s}", "100000y"));
  EXPECT_EQ(unseen.value, "None seen");
  EXPECT_TRUE(unseen.notes.at(0).starts_with("at most one incident in ")) << unseen.notes.at(0);
  const auto figures = page().snapshot().key_figures();
  EXPECT_TRUE(figures[0].value.starts_with('>')) << figures[0].value;
  EXPECT_TRUE(figures[1].value.starts_with('<')) << figures[1].value;
}

TEST_F(KeyFigures, AreMarkedAsPreliminaryWhileTheSimulationRuns) {
  document().open_text_as_unmodified(to_qstring(one_server_yaml("server")), "a.yaml");
  window().show_page(Page::results);
  start_runs(page(), 2'000'000'000);
  EXPECT_TRUE(wait_for([&] { return contains_text(page(), "Downtime, so far"); }));
  page().job().stop_with_partial_result();
  wait_until_idle();
  EXPECT_FALSE(contains_text(page(), "Downtime, so far"));
  EXPECT_NE(button("run-again"), nullptr);
}

TEST_F(KeyFigures, WarnOfInstantFailoverOnlyIfAGroupHasIt) {
  const QString warning = "Assumed: db fails over in no time";
  simulate_text(database_pair_yaml(""), 64);
  EXPECT_EQ(summary_texts().filter(warning).size(), 0);
  simulate_text(database_pair_yaml("", "30d", ""), 64);
  EXPECT_EQ(summary_texts().filter(warning).size(), 1);
  click("enter-typical-values");
  wait_until_idle();
  EXPECT_NE(document().text().find("failover: 30s"), std::string::npos);
  EXPECT_EQ(summary_texts().filter(warning).size(), 0);
}

TEST_F(KeyFigures, AreFollowedOnlyByTheBlocksThatALessonNames) {
  page().show_only_blocks({"failure_modes", "incident_phases", "yearly_downtime"});
  simulate_text(one_server_yaml("server"));
  for (const char* text : {"Lost writes", "server hardware failure: ", "Yearly downtime"})
    EXPECT_FALSE(summary_texts().filter(text).isEmpty()) << text;
  for (const char* text : {"Downtime by incident phase", "Causes of downtime", "Details"})
    EXPECT_FALSE(summary_texts().contains(text)) << text;
  EXPECT_TRUE(page().painted_summary().buttons().empty());
}

TEST_F(KeyFigures, CallTheWaitOfAGroupOfOneARecoveryAndNotAFailover) {
  const auto label_in = [&](const std::string& yaml, const char* group) {
    const LoadResult loaded = load_topology("design.yaml", yaml, {});
    return report::describe_cut_set(*loaded.topology, report::Localiser(report::Language::english),
                                    {{Cause::Kind::phase, group, "", DowntimePhase::failover}});
  };
  EXPECT_EQ(label_in(one_server_yaml("server"), "app"), "app recovery");
  EXPECT_EQ(label_in(database_pair_yaml(""), "db"), "db failover");
}

TEST_F(ResultCharts, ShowTheCausesOfTheSummaryAndMergeThoseUnderOnePercent) {
  simulate_text(R"(nines: 1
components:
  users: {kind: client}
  big: {kind: node, failures: {crash: {mttf: 10d, mttr: 10h}}}
  one: {kind: node, failures: {crash: {mttf: 10d, mttr: 1min}}}
  two: {kind: node, failures: {crash: {mttf: 10d, mttr: 1min}}}
groups:
  a: {policy: active_active, members: big}
  b: {policy: active_active, members: one}
  c: {policy: active_active, members: two}
services: {events: {from: users, through: [a, b, c]}}
)",
                64);
  EXPECT_TRUE(summary_texts().front().startsWith("The events service is down"));
  const Chart chart = chart_named("causes");
  EXPECT_TRUE(summary_texts().contains(to_qstring(chart.title)));
  ASSERT_EQ(chart.y.categories, (std::vector<std::string>{"big failure", "2 other causes"}));
  for (const std::string& label : chart.y.categories)
    EXPECT_FALSE(summary_texts().filter(to_qstring(label + ": ")).isEmpty()) << label;
  EXPECT_EQ(chart.bar_series.at(0).bars.at(0).color, SeriesColor::high_share);
  EXPECT_EQ(chart.bar_series.at(0).bars.at(1).color, SeriesColor::minor_share);
  EXPECT_TRUE(chart.lines.empty());
}

TEST_F(ResultCharts, DoNotTakeAComponentNamedWorkForMaintenance) {
  simulate_text(one_server_yaml("work"), 64);
  EXPECT_EQ(chart_named("blame").y.categories.at(0), "work hardware failure");
  const auto label = [](const Cause& cause) {
    const std::string key = "blame:" + key_of(cause);
    return to_utf8(measure_label(key, {{key, {cause}}}));
  };
  EXPECT_EQ(label({Cause::Kind::event, "work", "disk"}), "share of the downtime: work disk");
  EXPECT_EQ(label({Cause::Kind::maintenance, "disk"}), "share of the downtime: maintenance 'disk'");
}

TEST_F(ResultCharts, ShowTheWindowsOfAnSloThatHasThem) {
  simulate_text(one_server_yaml("server") + "objectives: {availability: 99.9 %}\n", 64);
  EXPECT_EQ(chart_named("downtime").reference_lines.size(), 1U);
  EXPECT_EQ(summary_texts().filter("objective: 8").size(), 1);
  simulate_text(one_server_yaml("server") + "objectives: {availability: 99.9 %, window: 30d}\n",
                64);
  const Chart chart = chart_named("downtime");
  EXPECT_EQ(chart.title, "Downtime per SLO window");
  EXPECT_EQ(chart.reference_lines.size(), 1U);
  EXPECT_EQ(chart.y.title, "share of windows with more downtime");
  EXPECT_TRUE(chart.bands.empty());
  EXPECT_EQ(summary_texts().filter("objective: 43").size(), 1);
  EXPECT_TRUE(summary_texts().contains("Downtime per SLO window"));
  EXPECT_EQ(page().snapshot().key_figures()[1].verdicts.at(0).objective_text,
            "Error budget 43 min per 30 d");
}

TEST_F(ResultCharts, HaveOneMeaningForEachTitleInBothLanguages) {
  simulate_text(database_pair_yaml("workload: {writes: 20/s}"), 64);
  for (const char* language : {"ko", "en"}) {
    window().set_language(language);
    QStringList titles;
    for (const Chart& chart : page().charts()) titles << to_qstring(chart.title);
    EXPECT_GE(titles.size(), 6);
    EXPECT_EQ(titles.removeDuplicates(), 0) << language;
  }
}

TEST_F(KeyFigures, AreFollowedByIncidentsThatPlayWithAClick) {
  simulate_text(database_pair_yaml("workload: {writes: 5/s}, objectives: {rto: 5s}", "100y"));
  EXPECT_TRUE(contains_text(page(), "active db-* crash"));
  click("play-incident");
  ASSERT_TRUE(window().break_it().is_active());
  window().break_it().step_forward();
  EXPECT_EQ(std::ranges::count(window().break_it().view().components, ComponentStatus::failed), 1);
  EXPECT_FALSE(window().break_it().period().is_available);
}

}  // namespace
}  // namespace nines::gui::test::key_figures_test
