// Whatever is opened: no crash, no control without a name.
#include <algorithm>
#include <filesystem>
#include <set>

#include <QAbstractSpinBox>
#include <QProcess>
#include <QPushButton>
#include <QSlider>
#include <QToolButton>

#include "gui/style/words.hpp"
#include "studies/run/simulate.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"
#include "topologies/document/document.hpp"

namespace nines::gui::test::robust_test {
namespace {

namespace fs = std::filesystem;
using Robust = Window;

TEST_F(Robust, OpensEveryTopologyOfTheLibrary) {
  for (const std::string& name : library_names()) {
    window().open_library(QString::fromStdString(name));
    EXPECT_TRUE(document().topology()) << name;
    EXPECT_FALSE(window().scene().components().empty()) << name;
    window().canvas().grab();
    window().sheet().show_thing(window().scene().components().begin()->first);
    ASSERT_TRUE(window().playback().begin()) << name;
    for (int i = 0; i < 3; ++i) window().playback().step();
    window().playback().end();
  }
}

TEST_F(Robust, DrawsAStreamBetweenPartsThatOverlap) {
  document().type(
      "nines: 1\ncomponents: {a: {kind: node}, b: {kind: node}}\n"
      "groups: {db: {policy: primary_replica, members: [a, b]}}\n"
      "layout: {a: [0, 0], b: [20, 10]}\n");
  ASSERT_EQ(window().scene().edges().size(), 1u);
  EXPECT_EQ(window().scene().edges().begin()->second->boundingRect().center(), QPointF(10, 5));
}

TEST_F(Robust, OpensWhatIsMalformed) {
  std::vector<std::string> bad;
  for (const auto& entry :
       fs::directory_iterator(nines::test::source_path("tests/topologies/bad"))) {
    if (entry.path().extension() == ".yaml") bad.push_back(entry.path().string());
  }
  std::sort(bad.begin(), bad.end());
  ASSERT_GE(bad.size(), 40u);
  // All of them are more than it takes; every fourth, and whatever is no YAML at all.
  std::size_t opened = 0;
  for (std::size_t i = 0; i < bad.size(); ++i) {
    const Loaded loaded = load_topology_file(bad[i]);
    const bool no_yaml = loaded.root.kind != Node::Kind::map;
    if (loaded.source.text().empty()) continue;  // nothing is wrong with an empty canvas
    const bool shape = bad[i].find("-list.yaml") != std::string::npos ||
                       bad[i].find("-map.yaml") != std::string::npos;
    if (i % 4 != 0 && !no_yaml && !shape) continue;
    // That services are still missing is the next step of a drawing, and no problem.
    if (bad[i].find("/no-services.yaml") != std::string::npos) continue;
    ++opened;
    ASSERT_TRUE(window().open(QString::fromStdString(bad[i]))) << bad[i];
    EXPECT_FALSE(document().topology()) << bad[i];
    EXPECT_GT(window().problems().rowCount(), 0) << bad[i];
    window().canvas().grab();
    window().canvas().lay_out();
    if (document().topology()) continue;  // what was wrong was where things lie
    window().run();
    EXPECT_EQ(window().results().job().state(), RunJob::State::idle) << bad[i];
    Q_EMIT window().problems().cellActivated(0, 0);
  }
  EXPECT_GE(opened, 40u);
  EXPECT_FALSE(window().open(file("there is no such file.yaml")));
}

TEST_F(Robust, EveryControlHasANameForThoseWhoCannotSeeIt) {
  std::vector<QWidget*> controls;
  for (QWidget* w : window().findChildren<QWidget*>()) {
    if (qobject_cast<QAbstractButton*>(w) || qobject_cast<QAbstractSpinBox*>(w) ||
        qobject_cast<QLineEdit*>(w) || qobject_cast<QComboBox*>(w) || qobject_cast<QSlider*>(w) ||
        qobject_cast<QAbstractItemView*>(w) || qobject_cast<QPlainTextEdit*>(w) ||
        qobject_cast<CanvasView*>(w) || qobject_cast<Timeline*>(w)) {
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
      continue;  // parts of other controls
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

TEST_F(Robust, ShortcutsAreThereAndUnique) {
  // The keys that step through a playback exist only while there is one.
  window().open_library("web-shop");
  ASSERT_TRUE(window().playback().begin());
  std::map<QString, QString> taken;
  std::set<std::string> without;
  for (const auto& [name, action] : window().actions()) {
    const QString keys = action->shortcut().toString();
    if (name.startsWith("text-size-")) continue;  // one of a list
    if (keys.isEmpty()) {
      without.insert(name.toStdString());
      continue;
    }
    EXPECT_TRUE(taken.emplace(keys, name).second)
        << keys.toStdString() << ": " << name.toStdString() << " and " << taken[keys].toStdString();
  }
  // By F2 on the canvas, and two that nobody does twice a day.
  EXPECT_EQ(without, (std::set<std::string>{"about", "english", "korean", "rename"}));
}

TEST_F(Robust, ChangesItsLook) {
  window().open_library("web-shop");
  settle();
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

TEST(Words, SayDurationsInTwoUnits) {
  const auto plain = [](double s) { return duration(s).replace(QChar(0x00A0), ' ').toStdString(); };
  EXPECT_EQ(plain(0), "0 s");
  EXPECT_EQ(plain(0.0032), "3.2 ms");
  EXPECT_EQ(plain(41), "41 s");
  EXPECT_EQ(plain(9060), "2 h 31 min");
  EXPECT_EQ(plain(59.99), "1 min");
  EXPECT_EQ(plain(3599.9), "1 h");
  EXPECT_EQ(plain(86399), "1 d");
  EXPECT_EQ(plain(90000), "1 d 1 h");
  EXPECT_EQ(plain(-90), "−1 min 30 s");
}

TEST(Words, TellSharesFromOne) {
  EXPECT_EQ(percent(0.999712).toStdString(), "99.97120 %");
  EXPECT_EQ(percent(Estimate{0.999712, 0.999691, 0.999733}).toStdString(), "99.9712 % ± 0.0021");
  EXPECT_EQ(percent(Estimate{0.9999996, 0.999997, 1.0}).toStdString(),
            "99.99996 % (99.99970 to 100.00000)");
  EXPECT_EQ(number(-8.06).toStdString(), "−8.06");
  EXPECT_EQ(number(1234567).toStdString(), "1,234,567");
}

TEST(Charts, AreWrittenInAllFormats) {
  QTemporaryDir folder;
  Loaded loaded = load_topology_file(library_path("web-shop"));
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 640;
  campaign.charted_services = SIZE_MAX;
  const RunResult result = simulate(*loaded.topology, campaign);
  for (const Chart& chart : charts_of(result, 0)) {
    for (const char* ending : {"png", "svg", "pdf", "csv"}) {
      const QString path = folder.path() + "/" + QString::fromStdString(chart.key) + "." + ending;
      save_chart(chart, light_theme(), path);
      const QByteArray all = bytes(path);
      if (QString(ending) == "svg") {
        // Title, axes, ticks: a picture without words tells nothing.
        EXPECT_GE(all.count("<text "), 6) << chart.key;
      }
      const std::map<QString, QByteArray> marks{
          {"png", "\x89PNG"}, {"svg", "<svg"}, {"pdf", "%PDF"}, {"csv", "series,x,y,low,high\r\n"}};
      EXPECT_TRUE(all.left(200).contains(marks.at(ending))) << path.toStdString();
    }
  }
  EXPECT_THROW(save_chart(charts_of(result, 0)[0], light_theme(), folder.path() + "/a.gif"),
               std::runtime_error);
  EXPECT_THROW(save_chart(charts_of(result, 0)[0], light_theme(), "/there/is/no/such/a.png"),
               std::runtime_error);
}

/// One fault in a run of ten days: 99 % allow a tenth of a day of downtime.
TEST(Charts, HaveTheObjectiveOfARunWhereTheyTellOfRuns) {
  const Loaded loaded = load_topology("once.yaml",
                                      "nines: 1\ncomponents: {u: {kind: client}, n: {kind: node}}\n"
                                      "groups: {g: {policy: active_active, members: n}}\n"
                                      "services: {s: {from: u, through: g}}\n"
                                      "objectives: {availability: 99 %}\n"
                                      "faults: [{at: 3d, component: n, for: 3h}]\n",
                                      {});
  ASSERT_TRUE(loaded.topology);
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 128;
  campaign.horizon_s = 10 * 86400.0;
  campaign.charted_services = SIZE_MAX;
  const RunResult result = simulate(*loaded.topology, campaign);
  for (const Chart& chart : {convergence_chart(result, 0), downtime_chart(result, 0)}) {
    ASSERT_EQ(chart.rules.size(), 1U) << chart.key;
    EXPECT_NEAR(chart.rules[0].at, 0.1 * 86400.0, 1e-6) << chart.key;
  }
}

TEST(Charts, AreTheSamePictureTwice) {
  QTemporaryDir folder;
  Loaded loaded = load_topology_file(library_path("etcd-three"));
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.runs = 640;
  QByteArray twice[2];
  for (QByteArray& picture : twice) {
    campaign.charted_services = SIZE_MAX;
    const RunResult result = simulate(*loaded.topology, campaign);
    const QString path = folder.path() + "/a.png";
    save_chart(blame_chart(result, 0), light_theme(), path);
    picture = bytes(path);
  }
  EXPECT_EQ(twice[0], twice[1]);
}

TEST(Program, WritesChartsWithoutADisplay) {
  QTemporaryDir folder;
  QProcess program;
  QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
  environment.remove("DISPLAY");
  environment.remove("QT_QPA_PLATFORM");
  program.setProcessEnvironment(environment);
  program.start(QString::fromStdString(nines::test::nines_gui_program()),
                {"--export", "two-sites-asynchronous", "--charts", folder.path() + "/figures"});
  ASSERT_TRUE(program.waitForFinished(120'000));
  EXPECT_EQ(program.exitCode(), 0) << program.readAllStandardError().toStdString();
  for (const char* name : {"topology.svg", "shop-downtime.png", "shop-blame.csv",
                           "shop-lost-writes.pdf", "shop-convergence.svg"}) {
    EXPECT_TRUE(QFile::exists(folder.path() + "/figures/" + name)) << name;
  }
  program.start(QString::fromStdString(nines::test::nines_gui_program()),
                {"--export", "there-is-none"});
  ASSERT_TRUE(program.waitForFinished(10'000));
  EXPECT_EQ(program.exitCode(), 2);
  program.start(QString::fromStdString(nines::test::nines_gui_program()),
                {"--export", "there-is-none", "--charts", folder.path()});
  ASSERT_TRUE(program.waitForFinished(10'000));
  EXPECT_EQ(program.exitCode(), 3);
  program.start(QString::fromStdString(nines::test::nines_gui_program()), {"--help"});
  ASSERT_TRUE(program.waitForFinished(10'000));
  EXPECT_EQ(program.exitCode(), 0);
}

}  // namespace
}  // namespace nines::gui::test::robust_test
