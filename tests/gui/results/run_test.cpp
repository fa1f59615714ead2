// Tests simulation, playback and design comparison in the GUI.
#include <ctime>
#include <map>
#include <utility>

#include <QCategoryAxis>
#include <QComboBox>
#include <QElapsedTimer>
#include <QMenu>
#include <QProcess>
#include <QSpinBox>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test::run_test {
namespace {

using SimulationRun = MainWindowTest;

QPushButton* button(QWidget& parent, const char* name) {
  return parent.findChild<QPushButton*>(name);
}

// Sanitizer builds are much slower, so they get less work.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr bool kSanitizerBuild = true;
#else
constexpr bool kSanitizerBuild = false;
#endif

TEST_F(SimulationRun, ResultsMatchTheCommandLineExactly) {
  MainWindow& w = window();
  const std::vector<std::string> names =
      kSanitizerBuild ? std::vector<std::string>{"one-server"}
                      : std::vector<std::string>{"etcd-three", "three-of-everything",
                                                 "web-shop-two-racks", "order-queue"};
  QStringList options{"--json"};  // the first two topologies use the default run count
  for (const std::string& name : names) {
    if (name == "web-shop-two-racks") {
      w.results_page().findChild<QSpinBox*>("runs")->setValue(1'280);
      options = {"--json", "--runs", "1280"};
    }
    ASSERT_TRUE(w.open(QString::fromStdString(library_topology_path(name))));
    w.workspace().run_simulation();
    ASSERT_TRUE(
        wait_for([&] { return w.results_page().job().state() == SimulationJob::State::idle; }));
    QProcess nines;
    nines.start(QString::fromStdString(nines::test::nines_executable_path()),
                QStringList{"run", QString::fromStdString(library_topology_path(name))} + options);
    ASSERT_TRUE(nines.waitForFinished(kHangTimeout_ms));
    const QByteArray out = nines.readAllStandardOutput();
    EXPECT_EQ(format_result_json(*document().validated_topology(),
                                 *w.results_page().result_without_symmetry_averaging()),
              out.toStdString());

    // The estimates table must have the same values; its tooltips hold them at full precision.
    const auto json = nlohmann::json::parse(out.toStdString());
    std::map<std::pair<std::string, std::string>, std::array<std::string, 3>> table_values;
    w.results_page().show_view(ResultsPage::View::estimates);
    const QTableWidget& table = *w.results_page().estimates_table();
    for (int r = 0; r < table.rowCount(); ++r) {
      const auto tooltip_of = [&](int column) {
        return table.item(r, column)->toolTip().toStdString();
      };
      table_values[{table.item(r, 0)->text().toStdString(), tooltip_of(1)}] = {
          tooltip_of(2), tooltip_of(3), tooltip_of(4)};
    }
    int compared = 0;
    const auto expect = [&](const std::string& subject, const std::string& measure,
                            const nlohmann::json& estimate) {
      const auto at = table_values.find({subject, measure});
      ASSERT_NE(at, table_values.end()) << name << " " << subject << " " << measure;
      const char* keys[] = {"value", "low", "high"};
      for (int i = 0; i < 3; ++i) {
        const auto& v = estimate.at(keys[i]);
        EXPECT_EQ(at->second[static_cast<std::size_t>(i)],
                  v.is_null() ? "" : fmt::format("{}", v.get<double>()))
            << name << " " << subject << " " << measure;
        ++compared;
      }
    };
    for (const auto& [service, estimates] : json.at("services").items()) {
      for (const char* m : {"unavailability", "availability", "nines", "downtime_per_year_s",
                            "outages_per_year", "no_outage_probability"}) {
        expect(service, m, estimates.at(m));
      }
      expect(service, "downtime_per_year_s_p95", estimates.at("downtime_per_year_s").at("p95"));
    }
    for (const auto& [group, estimates] : json.at("groups").items()) {
      if (estimates.contains("lost_writes_per_year")) {
        expect(group, "lost_writes_per_year", estimates.at("lost_writes_per_year"));
      }
    }
    EXPECT_GE(compared, 21) << name;
    // The headline shows nines to two decimals: request-based if so labelled, else time-based.
    const QStringList summary_texts = w.results_page().painted_summary().screen_reader_texts();
    const auto& first = *json.at("services").begin();
    const double headline_nines =
        summary_texts.filter("of requests succeed").isEmpty()
            ? first.at("nines").at("value").get<double>()
            : -std::log10(1.0 - first.at("request_availability").at("value").get<double>());
    EXPECT_TRUE(summary_texts.contains(
        headline_nines > 9.0 ? QString(">9") : QString::number(headline_nines, 'f', 2)))
        << name;
  }
}

TEST_F(SimulationRun, CanBePausedResumedAndStopped) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  ResultsPage& page = w.results_page();
  w.show_page(Page::results);
  start_runs(page, 50'000'000);
  ASSERT_TRUE(wait_for([&] { return page.result_without_symmetry_averaging() != nullptr; }));
  QTest::mouseClick(button(page, "pause"), Qt::LeftButton);
  EXPECT_EQ(page.job().state(), SimulationJob::State::paused);
  QTest::qWait(300);  // wait for the results of runs that were already in progress
  const auto paused = page.result_without_symmetry_averaging()->outcome.summary.runs;
  QTest::qWait(400);
  EXPECT_EQ(page.result_without_symmetry_averaging()->outcome.summary.runs, paused);
  QTest::mouseClick(button(page, "pause"), Qt::LeftButton);
  ASSERT_TRUE(wait_for(
      [&] { return page.result_without_symmetry_averaging()->outcome.summary.runs > paused; }));
  QTest::mouseClick(button(page, "stop"), Qt::LeftButton);
  ASSERT_TRUE(wait_for([&] { return page.job().state() == SimulationJob::State::idle; }));
  // Stopping keeps the results of the finished runs.
  EXPECT_EQ(page.result_without_symmetry_averaging()->outcome.stop_reason, StopReason::interrupt);
  EXPECT_GT(page.result_without_symmetry_averaging()->outcome.summary.runs, paused);
  EXPECT_FALSE(page.charts().empty());
}

TEST_F(SimulationRun, WindowClosesPromptlyDuringASimulation) {
  window().open_library_topology("web-shop");
  start_runs(window().results_page(), 50'000'000);
  ASSERT_TRUE(wait_for(
      [&] { return window().results_page().result_without_symmetry_averaging() != nullptr; }));
  EXPECT_TRUE(window().close());
  // CPU time, which a busy machine does not prolong. The remaining runs would take many minutes.
  const std::clock_t start = std::clock();
  window_.reset();
  EXPECT_LT(std::clock() - start, 5 * CLOCKS_PER_SEC);
}

TEST_F(SimulationRun, ContinuesWhenTheUiLanguageChanges) {
  MainWindow& w = window();
  w.open_library_topology("web-shop-two-racks");
  w.show_page(Page::results);
  start_runs(w.results_page(), 2'000'000);
  ASSERT_TRUE(
      wait_for([&] { return w.results_page().result_without_symmetry_averaging() != nullptr; }));
  const QString before = button(w.results_page(), "start")->text();
  w.action("korean")->trigger();
  QTest::qWait(50);
  EXPECT_EQ(w.results_page().job().state(), SimulationJob::State::running);
  EXPECT_NE(button(w.results_page(), "start")->text().toStdString(), before.toStdString());
  const auto runs = w.results_page().result_without_symmetry_averaging()->outcome.summary.runs;
  ASSERT_TRUE(wait_for([&] {
    return w.results_page().result_without_symmetry_averaging()->outcome.summary.runs > runs;
  }));
  w.action("english")->trigger();
  QTest::qWait(50);
  EXPECT_EQ(button(w.results_page(), "start")->text().toStdString(), before.toStdString());
  w.results_page().job().stop_with_partial_result();
  ASSERT_TRUE(
      wait_for([&] { return w.results_page().job().state() == SimulationJob::State::idle; }));
}

TEST_F(SimulationRun, ShowsStructuralAnalysisAndExactSolverResults) {
  MainWindow& w = window();
  w.open_library_topology("spof-moved");
  w.results_page().show_view(ResultsPage::View::cut_sets);
  w.show_page(Page::results);
  const CutSetView& cut_sets = w.results_page().cut_sets();
  ASSERT_TRUE(wait_for([&] { return cut_sets.result() != nullptr; }));
  EXPECT_EQ(cut_sets.result()->services.at(0).spofs.size(), 1U);
  w.scene().select({"web-2"});
  w.canvas().remove_selected();
  EXPECT_EQ(cut_sets.result(), nullptr) << "it is out of date";

  w.open_library_topology("one-server");
  w.results_page().solve_markov_chain();
  // Lognormal repair times are not memoryless, so the page must report that it cannot solve this.
  EXPECT_TRUE(
      wait_for([&] { return w.results_page().markov_solver_note().contains("Not solved"); }));
  w.document().open_text_as_modified(QString::fromStdString(R"(
nines: 1
components:
  users: {kind: client}
  a: {kind: node, failures: {crash: {mttf: 30d, mttr: 6h}}}
groups: {g: {policy: active_active, members: [a]}}
services: {app: {from: users, through: [g]}}
)"),
                                     {}, "one.yaml");
  start_runs(w.results_page(), 640);
  ASSERT_TRUE(
      wait_for([&] { return w.results_page().job().state() == SimulationJob::State::idle; }));
  w.results_page().solve_markov_chain();
  ASSERT_TRUE(wait_for([&] { return !w.results_page().markov_solver_note().endsWith("…"); }));
  // Unavailability = MTTR / (MTTF + MTTR).
  EXPECT_TRUE(w.results_page().markov_solver_note().contains(
      "Unavailability\n" + QString::number(6.0 / (30 * 24 + 6), 'g', 10)));
}

/// Like the command line, the results page warns that the confidence interval is too narrow. The
/// outage duration chart must have a labelled axis even with a single outage.
TEST_F(SimulationRun, WarnsAboutAnEstimateBasedOnOneOutage) {
  MainWindow& w = window();
  document().open_text_as_modified(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n: {kind: node}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100d, component: n, for: 10min}]\n",
      {}, "one.yaml");
  start_runs(w.results_page(), 1);
  w.show_page(Page::results);
  ASSERT_TRUE(
      wait_for([&] { return w.results_page().job().state() == SimulationJob::State::idle; }));
  EXPECT_TRUE(contains_text(w.results_page(), "the confidence interval may be too narrow"));
  ChartView duration_chart;
  const CampaignResult& result = *w.results_page().result_without_symmetry_averaging();
  duration_chart.show_chart(make_outage_duration_chart(
      {*document().validated_topology(), result.campaign, result.outcome, result.estimates},
      ui_language(), 0));
  auto* axis =
      qobject_cast<QCategoryAxis*>(duration_chart.chart()->axes(Qt::Horizontal).constFirst());
  EXPECT_GE(axis->categoriesLabels().size(), 2);
}

}  // namespace
}  // namespace nines::gui::test::run_test
