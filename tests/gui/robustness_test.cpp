// Tests GUI robustness (any input file, accessible names, shortcuts), formatting and chart export.
#include <algorithm>
#include <filesystem>
#include <set>

#include <QAbstractSpinBox>
#include <QProcess>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>

#include "gui/style/formatting.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"
#include "topologies/document/document.hpp"

namespace nines::gui::test::robustness_test {
namespace {

namespace fs = std::filesystem;
using Robustness = MainWindowTest;

TEST_F(Robustness, OpensEveryTopologyOfTheLibrary) {
  for (const std::string& name : library_topology_names()) {
    window().open_library_topology(QString::fromStdString(name));
    EXPECT_TRUE(document().validated_topology()) << name;
    EXPECT_FALSE(window().scene().component_items().empty()) << name;
    window().canvas().grab();
    window().property_sheet().show_element(window().scene().component_items().begin()->first);
    ASSERT_TRUE(window().break_it().begin()) << name;
    for (int i = 0; i < 3; ++i) window().break_it().step_forward();
    window().break_it().end();
  }
}

TEST_F(Robustness, DrawsAReplicationEdgeBetweenOverlappingComponents) {
  document().set_text_from_editor(
      "nines: 1\ncomponents: {a: {kind: node}, b: {kind: node}}\n"
      "groups: {db: {policy: primary_replica, members: [a, b]}}\n"
      "layout: {a: [0, 0], b: [20, 10]}\n");
  ASSERT_EQ(window().scene().edges().size(), 1u);
  EXPECT_EQ(window().scene().edges().begin()->second->boundingRect().center(), QPointF(10, 5));
}

TEST_F(Robustness, OpensMalformedFilesAndListsTheirProblems) {
  std::vector<std::string> bad_files;
  for (const auto& entry :
       fs::directory_iterator(nines::test::source_path("tests/topologies/bad"))) {
    if (entry.path().extension() == ".yaml") bad_files.push_back(entry.path().string());
  }
  std::sort(bad_files.begin(), bad_files.end());
  ASSERT_GE(bad_files.size(), 40u);
  // To save time, open only every fourth file, plus those with a wrong YAML structure.
  std::size_t opened = 0;
  for (std::size_t i = 0; i < bad_files.size(); ++i) {
    const LoadResult loaded = load_topology_file(bad_files[i]);
    const bool root_is_not_map = loaded.root.kind != YamlValue::Kind::map;
    if (loaded.source.text().empty()) continue;  // an empty file is a valid, empty canvas
    const bool has_wrong_shape = bad_files[i].find("-list.yaml") != std::string::npos ||
                                 bad_files[i].find("-map.yaml") != std::string::npos;
    if (i % 4 != 0 && !root_is_not_map && !has_wrong_shape) continue;
    // The GUI treats a design without services as unfinished, not as invalid.
    if (bad_files[i].find("/no-services.yaml") != std::string::npos) continue;
    ++opened;
    ASSERT_TRUE(window().open(QString::fromStdString(bad_files[i]))) << bad_files[i];
    EXPECT_FALSE(document().validated_topology()) << bad_files[i];
    EXPECT_GT(window().workspace().design.problems_table.table.rowCount(), 0) << bad_files[i];
    window().canvas().grab();
    window().canvas().switch_to_table_layout();
    if (document().validated_topology()) continue;  // the switch replaced a bad `layout` section
    window().workspace().run_simulation();
    EXPECT_EQ(window().results_page().job().state(), SimulationJob::State::idle) << bad_files[i];
    Q_EMIT window().workspace().design.problems_table.table.cellActivated(0, 0);
  }
  EXPECT_GE(opened, 40u);
  EXPECT_FALSE(window().open(path_in_home("there is no such file.yaml")));
}

TEST_F(Robustness, EveryControlHasAnAccessibleName) {
  std::vector<QWidget*> controls;
  for (QWidget* w : window().findChildren<QWidget*>()) {
    if (qobject_cast<QAbstractButton*>(w) || qobject_cast<QAbstractSpinBox*>(w) ||
        qobject_cast<QLineEdit*>(w) || qobject_cast<QComboBox*>(w) || qobject_cast<QSlider*>(w) ||
        qobject_cast<QAbstractItemView*>(w) || qobject_cast<QPlainTextEdit*>(w) ||
        qobject_cast<CanvasView*>(w) || qobject_cast<TrafficChart*>(w)) {
      controls.push_back(w);
    }
  }
  EXPECT_GT(controls.size(), 30u);
  for (const QWidget* w : controls) {
    if (w->objectName().startsWith("qt_") || qobject_cast<const QLineEdit*>(w) ||
        QString(w->metaObject()->className()).startsWith("QTableCorner") ||
        QString(w->parent()->metaObject()->className()).startsWith("QComboBox") ||
        QString(w->parent()->metaObject()->className()) == "QTabBar" ||
        QString(w->metaObject()->className()) == "QHeaderView") {
      continue;  // internal children of other controls
    }
    const auto* button = qobject_cast<const QAbstractButton*>(w);
    const QString name = !w->accessibleName().isEmpty() ? w->accessibleName()
                         : button                       ? button->text()
                                                        : QString();
    EXPECT_FALSE(name.isEmpty()) << w->metaObject()->className() << " "
                                 << w->objectName().toStdString() << " in "
                                 << w->parent()->metaObject()->className();
  }
}

TEST_F(Robustness, CommonActionsHaveUniqueShortcuts) {
  // The shortcuts for stepping through a run exist only during Break it.
  window().open_library_topology("web-shop");
  ASSERT_TRUE(window().break_it().begin());
  std::map<QString, QString> action_by_shortcut;
  std::set<std::string> without_shortcut;
  for (const auto& [name, action] : window().actions()) {
    const QString keys = action->shortcut().toString();
    if (name.startsWith("text-size-")) continue;  // menu choices, which need no shortcut
    if (keys.isEmpty()) {
      without_shortcut.insert(name.toStdString());
      continue;
    }
    EXPECT_TRUE(action_by_shortcut.emplace(keys, name).second)
        << keys.toStdString() << ": " << name.toStdString() << " and "
        << action_by_shortcut[keys].toStdString();
  }
  // The canvas handles F2 for "rename" itself. The other actions are too rare to need a shortcut.
  EXPECT_EQ(without_shortcut, (std::set<std::string>{"about", "english", "korean", "rename"}));
}

TEST_F(Robustness, SwitchesToTheDarkThemeAndBack) {
  window().open_library_topology("web-shop");
  wait_until_idle();
  const QImage light = window().grab().toImage();
  window().action("dark")->trigger();
  QTest::qWait(50);
  const QImage dark = window().grab().toImage();
  EXPECT_NE(light, dark);
  EXPECT_GT(qGray(light.pixel(5, 400)), 200);
  EXPECT_LT(qGray(dark.pixel(5, 400)), 60);
  window().action("dark")->trigger();
  QTest::qWait(50);
  EXPECT_EQ(window().grab().toImage(), light);
}

TEST(Formatting, DurationsUseAtMostTwoUnits) {
  const auto formatted = [](double duration_s) {
    return format_duration(duration_s).replace(QChar(0x00A0), ' ').toStdString();
  };
  EXPECT_EQ(formatted(0), "0 s");
  EXPECT_EQ(formatted(0.0032), "3.2 ms");
  EXPECT_EQ(formatted(41), "41 s");
  EXPECT_EQ(formatted(9060), "2 h 31 min");
  EXPECT_EQ(formatted(59.99), "1 min");
  EXPECT_EQ(formatted(3599.9), "1 h");
  EXPECT_EQ(formatted(86399), "1 d");
  EXPECT_EQ(formatted(90000), "1 d 1 h");
  EXPECT_EQ(formatted(-90), "−1 min 30 s");
}

TEST(ChartOutput, SavesPngSvgPdfAndCsv) {
  QTemporaryDir folder;
  LoadResult loaded = load_topology_file(library_topology_path("web-shop"));
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 640;
  campaign.charted_service_count = SIZE_MAX;
  const CampaignResult result = simulate(*loaded.topology, campaign);
  const std::vector<Chart> charts =
      report::make_result_charts(*loaded.topology, result, report::Language::english, 0);
  for (const Chart& chart : charts) {
    for (const char* extension : {"png", "svg", "pdf", "csv"}) {
      const QString path =
          folder.path() + "/" + QString::fromStdString(chart.file_stem) + "." + extension;
      save_chart(chart, light_theme(), path);
      const QByteArray contents = read_file_bytes(path);
      if (QString(extension) == "svg") {
        // The title, axis titles and tick labels must be exported as text.
        EXPECT_GE(contents.count("<text "), 6) << chart.file_stem;
      }
      const std::map<QString, QByteArray> signatures{
          {"png", "\x89PNG"}, {"svg", "<svg"}, {"pdf", "%PDF"}, {"csv", "series,x,y,low,high\r\n"}};
      EXPECT_TRUE(contents.left(200).contains(signatures.at(extension))) << path.toStdString();
    }
  }
  EXPECT_THROW(save_chart(charts[0], light_theme(), folder.path() + "/a.gif"), std::runtime_error);
  EXPECT_THROW(save_chart(charts[0], light_theme(), "/there/is/no/such/a.png"), std::runtime_error);
}

/// In a run of ten days, a 99 % objective allows 0.1 days of downtime, so the line belongs there.
TEST(ChartOutput, ScalesTheObjectiveLineToTheRunLength) {
  const LoadResult loaded =
      load_topology("once.yaml",
                    "nines: 1\ncomponents: {u: {kind: client}, n: {kind: node}}\n"
                    "groups: {g: {policy: active_active, members: n}}\n"
                    "services: {s: {from: u, through: g}}\n"
                    "objectives: {availability: 99 %}\n"
                    "faults: [{at: 3d, component: n, for: 3h}]\n",
                    {});
  ASSERT_TRUE(loaded.topology);
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 128;
  campaign.horizon_s = 10 * 86400.0;
  campaign.charted_service_count = SIZE_MAX;
  const CampaignResult result = simulate(*loaded.topology, campaign);
  const report::RunReportData data{*loaded.topology, campaign, result.outcome, result.estimates};
  for (const Chart& chart :
       {make_convergence_chart(data, report::Language::english, 0, result.convergence[0]),
        make_downtime_exceedance_chart(data, report::Language::english, 0)}) {
    ASSERT_EQ(chart.reference_lines.size(), 1U) << chart.file_stem;
    EXPECT_NEAR(chart.reference_lines[0].axis_value, 0.1 * 86400.0, 1e-6) << chart.file_stem;
  }
}

TEST(ChartOutput, RepeatedSimulationGivesAnIdenticalImage) {
  QTemporaryDir folder;
  LoadResult loaded = load_topology_file(library_topology_path("etcd-three"));
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.runs = 640;
  QByteArray images[2];
  for (QByteArray& image : images) {
    campaign.charted_service_count = SIZE_MAX;
    const CampaignResult result = simulate(*loaded.topology, campaign);
    const QString path = folder.path() + "/a.png";
    save_chart(make_breakdown_chart({*loaded.topology, campaign, result.outcome, result.estimates},
                                    report::Language::english, 0, report::Breakdown::trigger),
               light_theme(), path);
    image = read_file_bytes(path);
  }
  EXPECT_EQ(images[0], images[1]);
}

TEST(GuiCommandLine, WritesChartsWithoutADisplay) {
  QTemporaryDir folder;
  QProcess program;
  QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
  environment.remove("DISPLAY");
  environment.remove("QT_QPA_PLATFORM");
  program.setProcessEnvironment(environment);
  program.start(QString::fromStdString(nines::test::nines_gui_executable_path()),
                {"--export", "two-sites-asynchronous", "--charts", folder.path() + "/figures"});
  ASSERT_TRUE(program.waitForFinished(kHangTimeout_ms));
  EXPECT_EQ(program.exitCode(), 0) << program.readAllStandardError().toStdString();
  for (const char* name : {"topology.svg", "shop-downtime.png", "shop-blame.csv",
                           "shop-lost-writes.pdf", "shop-convergence.svg"}) {
    EXPECT_TRUE(QFile::exists(folder.path() + "/figures/" + name)) << name;
  }
  program.start(QString::fromStdString(nines::test::nines_gui_executable_path()),
                {"--export", "there-is-none"});
  ASSERT_TRUE(program.waitForFinished(kHangTimeout_ms));
  EXPECT_EQ(program.exitCode(), 2);
  program.start(QString::fromStdString(nines::test::nines_gui_executable_path()),
                {"--export", "there-is-none", "--charts", folder.path()});
  ASSERT_TRUE(program.waitForFinished(kHangTimeout_ms));
  EXPECT_EQ(program.exitCode(), 3);
  program.start(QString::fromStdString(nines::test::nines_gui_executable_path()), {"--help"});
  ASSERT_TRUE(program.waitForFinished(kHangTimeout_ms));
  EXPECT_EQ(program.exitCode(), 0);
}

}  // namespace
}  // namespace nines::gui::test::robustness_test
