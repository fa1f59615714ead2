// Runs, playback and comparison, in the real window.
#include <cstdio>
#include <map>
#include <utility>

#include <QCategoryAxis>
#include <QComboBox>
#include <QElapsedTimer>
#include <QMenu>
#include <QProcess>
#include <QScrollBar>
#include <QSpinBox>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tests/bench/large_topology.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"

namespace nines::gui::test::run_test {
namespace {

using Running = Window;
using Play = Window;

QPushButton* button(QWidget& in, const char* name) { return in.findChild<QPushButton*>(name); }

// Code that a sanitizer watches takes its time.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr bool kWatched = true;
#else
constexpr bool kWatched = false;
#endif

/// Measures the longest time between two turns of the event loop.
class Watchdog final : public QObject {
 public:
  Watchdog() {
    last_.start();
    startTimer(1);
  }
  /// The longest so far, and from now on anew.
  qint64 take_ms() { return std::exchange(longest_ms_, 0); }

 protected:
  void timerEvent(QTimerEvent*) override { longest_ms_ = std::max(longest_ms_, last_.restart()); }

 private:
  QElapsedTimer last_;
  qint64 longest_ms_ = 0;
};

TEST_F(Running, FiguresAreThoseOfTheCommandLineDigitForDigit) {
  MainWindow& w = window();
  const std::vector<std::string> names =
      kWatched ? std::vector<std::string>{"one-server"}
               : std::vector<std::string>{"etcd-three", "three-of-everything", "web-shop-two-racks",
                                          "order-queue"};
  QStringList options{"--json"};  // the first two are run with the defaults of both programs
  for (const std::string& name : names) {
    if (name == "web-shop-two-racks") {
      w.results().findChild<QSpinBox*>("runs")->setValue(1'280);
      options = {"--json", "--runs", "1280"};
    }
    ASSERT_TRUE(w.open(QString::fromStdString(library_path(name))));
    w.run();
    ASSERT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
    QProcess nines;
    nines.start(QString::fromStdString(nines::test::nines_program()),
                QStringList{"run", QString::fromStdString(library_path(name))} + options);
    ASSERT_TRUE(nines.waitForFinished(120'000));
    const QByteArray out = nines.readAllStandardOutput();
    EXPECT_EQ(json_of(*document().topology(), *w.results().result()), out.toStdString());

    // And in the table on the screen.
    const auto json = nlohmann::json::parse(out.toStdString());
    std::map<std::pair<std::string, std::string>, std::array<std::string, 3>> shown;
    w.results().show_view(ResultsPage::View::figures);
    const QTableWidget& table = *w.results().numbers();
    for (int r = 0; r < table.rowCount(); ++r) {
      const auto exactly = [&](int column) {
        return table.item(r, column)->toolTip().toStdString();
      };
      shown[{table.item(r, 0)->text().toStdString(), exactly(1)}] = {exactly(2), exactly(3),
                                                                     exactly(4)};
    }
    int compared = 0;
    const auto expect = [&](const std::string& of, const std::string& measure,
                            const nlohmann::json& figure) {
      const auto at = shown.find({of, measure});
      ASSERT_NE(at, shown.end()) << name << " " << of << " " << measure;
      const char* keys[] = {"value", "low", "high"};
      for (int i = 0; i < 3; ++i) {
        const auto& v = figure.at(keys[i]);
        EXPECT_EQ(at->second[static_cast<std::size_t>(i)],
                  v.is_null() ? "" : fmt::format("{}", v.get<double>()))
            << name << " " << of << " " << measure;
        ++compared;
      }
    };
    for (const auto& [service, figures] : json.at("services").items()) {
      for (const char* m : {"unavailability", "availability", "nines", "downtime_per_year_s",
                            "outages_per_year", "no_outage_probability"}) {
        expect(service, m, figures.at(m));
      }
      expect(service, "downtime_per_year_s_p95", figures.at("downtime_per_year_s").at("p95"));
    }
    for (const auto& [group, figures] : json.at("groups").items()) {
      if (figures.contains("lost_writes_per_year")) {
        expect(group, "lost_writes_per_year", figures.at("lost_writes_per_year"));
      }
    }
    EXPECT_GE(compared, 21) << name;
    // In large type, to two places: the nines of the requests, if it says so, or of the time.
    const QStringList words = w.results().poster().words();
    const auto& first = *json.at("services").begin();
    const double large =
        words.filter("of requests succeed").isEmpty()
            ? first.at("nines").at("value").get<double>()
            : -std::log10(1.0 - first.at("request_availability").at("value").get<double>());
    EXPECT_EQ(words.value(1), large > 9.0 ? QString(">9") : QString::number(large, 'f', 2)) << name;
  }
}

TEST_F(Running, IsPausedGoesOnAndIsStopped) {
  MainWindow& w = window();
  w.open_library("web-shop");
  ResultsPage& page = w.results();
  w.show_page(MainWindow::Page::results);
  page.start(50'000'000, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return page.result() != nullptr; }));
  QTest::mouseClick(button(page, "pause"), Qt::LeftButton);
  EXPECT_EQ(page.job().state(), RunJob::State::paused);
  QTest::qWait(300);  // what was under way arrives
  const auto paused = page.result()->outcome.summary.runs;
  QTest::qWait(400);
  EXPECT_EQ(page.result()->outcome.summary.runs, paused);
  QTest::mouseClick(button(page, "pause"), Qt::LeftButton);
  ASSERT_TRUE(wait_for([&] { return page.result()->outcome.summary.runs > paused; }));
  QTest::mouseClick(button(page, "stop"), Qt::LeftButton);
  ASSERT_TRUE(wait_for([&] { return page.job().state() == RunJob::State::idle; }));
  // What is known by then is kept.
  EXPECT_EQ(page.result()->outcome.stopped_by, StoppedBy::interrupt);
  EXPECT_GT(page.result()->outcome.summary.runs, paused);
  EXPECT_FALSE(page.charts().empty());
}

TEST_F(Running, TheWindowClosesWhileItGoesOn) {
  window().open_library("web-shop");
  window().results().start(50'000'000, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return window().results().result() != nullptr; }));
  EXPECT_TRUE(window().close());
  QElapsedTimer time;
  time.start();
  window_.reset();
  EXPECT_LT(time.elapsed(), 5'000);
}

TEST_F(Running, TheLanguageChangesWhileItGoesOn) {
  MainWindow& w = window();
  w.open_library("web-shop-two-racks");
  w.show_page(MainWindow::Page::results);
  w.results().start(2'000'000, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return w.results().result() != nullptr; }));
  const QString before = button(w.results(), "start")->text();
  w.action("korean")->trigger();
  QTest::qWait(50);
  EXPECT_EQ(w.results().job().state(), RunJob::State::running);
  EXPECT_NE(button(w.results(), "start")->text().toStdString(), before.toStdString());
  const auto runs = w.results().result()->outcome.summary.runs;
  ASSERT_TRUE(wait_for([&] { return w.results().result()->outcome.summary.runs > runs; }));
  w.action("english")->trigger();
  QTest::qWait(50);
  EXPECT_EQ(button(w.results(), "start")->text().toStdString(), before.toStdString());
  w.results().job().stop();
  ASSERT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
}

using EventLoop = Running;

TEST_F(EventLoop, IsNeverBlockedForLong) {
  constexpr qint64 kMost_ms = kWatched ? 3'000 : 50;
  MainWindow& w = window();
  write(file("large.yaml"), QByteArray::fromStdString(nines::test::large_topology(500)));
  // A block of the program's own comes every time, one by a machine that does something else does
  // not: of three tries the best counts, stage by stage.
  std::map<std::string, qint64> longest_ms;
  const auto once = [&] {
    w.start_new();
    Watchdog watchdog;
    const auto note = [&](const char* stage) {
      const qint64 ms = watchdog.take_ms();
      const auto [at, fresh] = longest_ms.emplace(stage, ms);
      if (!fresh) at->second = std::min(at->second, ms);
    };
    EXPECT_TRUE(w.open(file("large.yaml")));
    EXPECT_TRUE(document().topology())
        << render(document().loaded().diagnostics, document().loaded().source);
    QTest::qWait(100);
    note("opening");
    w.results().start(100'000, "1y", 1);
    for (int i = 0; i < 40; ++i) {
      w.canvas().horizontalScrollBar()->setValue(w.canvas().horizontalScrollBar()->value() + 20);
      QTest::qWait(20);
    }
    note("panning");
    w.show_page(MainWindow::Page::results);
    QTest::qWait(700);
    note("results");
    w.show_page(MainWindow::Page::design);
    w.scene().select({"s1-1"});
    QTest::qWait(50);
    note("selecting");
    for (const char key : {'#', ' ', 'a'}) {
      QTest::keyClick(&w.editor(), key);
      QTest::qWait(20);
    }
    note("typing");
    w.results().job().stop();
    EXPECT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
    w.show_tray(MainWindow::Tray::playback);
    w.playback().set_speed(86400.0);
    w.playback().play();
    QTest::qWait(600);
    w.playback().end();
    note("playback");
  };
  const auto too_long = [&] {
    return std::any_of(longest_ms.begin(), longest_ms.end(),
                       [](const auto& stage) { return stage.second > kMost_ms; });
  };
  once();
  for (int again = 0; again < 2 && too_long(); ++again) once();
  for (const auto& [stage, ms] : longest_ms) {
    EXPECT_LE(ms, kMost_ms) << stage;
    std::printf("longest block of the event loop, %s: %lld ms\n", stage.c_str(),
                static_cast<long long>(ms));
  }
}

TEST_F(Running, ExactAndStructureAreTheLibrarysAnswers) {
  MainWindow& w = window();
  w.open_library("spof-moved");
  w.action("spof")->trigger();
  ASSERT_TRUE(wait_for([&] { return !w.structure().structures().empty(); }));
  ASSERT_EQ(w.structure().structures()[0].single_points.size(), 1u);
  EXPECT_EQ(w.scene().component("lb")->mark().look, Mark::Look::down);
  EXPECT_EQ(w.scene().component("web-1")->mark().look, Mark::Look::plain);
  w.structure().show_on_canvas(StructurePanel::Show::cuts);
  for (int row = 0; row < w.structure().cuts()->rowCount(); ++row) {
    w.structure().cuts()->setCurrentCell(row, 0);
    int lit = 0;
    for (const auto& [name, item] : w.scene().components()) {
      lit += item->mark().look == Mark::Look::down ? 1 : 0;
    }
    EXPECT_EQ(QString::number(lit), w.structure().cuts()->item(row, 2)->text());
  }
  w.structure().show_on_canvas(StructurePanel::Show::importance);
  EXPECT_EQ(w.scene().component("lb")->mark().look, Mark::Look::most);
  // A change of the drawing takes the marks away: they are no longer true.
  w.scene().select({"web-2"});
  w.canvas().remove_selected();
  EXPECT_TRUE(w.structure().structures().empty());

  w.open_library("one-server");
  w.results().solve_exactly();
  // Its lognormal repairs have a memory: that is said, not passed over.
  EXPECT_TRUE(wait_for([&] { return w.results().exact_note().contains("Not solved"); }));
  w.document().take(QString::fromStdString(R"(
nines: 1
components:
  users: {kind: client}
  a: {kind: node, failures: {crash: {mttf: 30d, mttr: 6h}}}
groups: {g: {policy: active_active, members: [a]}}
services: {app: {from: users, through: [g]}}
)"),
                    {}, "one.yaml");
  w.results().start(640, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
  w.results().solve_exactly();
  QTableWidget* exact = w.results().findChild<QTableWidget*>("exact");
  ASSERT_TRUE(wait_for([&] { return exact->rowCount() > 0; }));
  // MTTR / (MTTF + MTTR)
  EXPECT_NEAR(exact->item(0, 2)->text().toDouble(), 6.0 / (30 * 24 + 6), 1e-9);
}

TEST_F(Play, AFailoverIsPlayedAndSteppedBackToTheSameState) {
  MainWindow& w = window();
  w.open_library("web-shop-two-racks");
  PlaybackPanel& panel = w.playback();
  ASSERT_TRUE(panel.begin());
  panel.seek(3600.0);
  panel.fail("db-1");
  const State failed = panel.playback()->state();
  const int lines = panel.events()->count();
  EXPECT_EQ(w.scene().component("db-1")->mark().caption, "failed");
  std::vector<State> states{failed};
  for (int i = 0; i < 4; ++i) {
    panel.step();
    states.push_back(panel.playback()->state());
  }
  EXPECT_GT(panel.events()->count(), lines);
  for (int i = 4; i-- > 0;) {
    panel.back();
    EXPECT_TRUE(panel.playback()->state() == states[static_cast<std::size_t>(i)]) << i;
  }
  EXPECT_EQ(panel.events()->count(), lines);
  EXPECT_EQ(w.scene().component("db-1")->mark().caption, "failed");
}

TEST_F(Play, WhoIsKilledIsReplacedBeforeOnesEyes) {
  MainWindow& w = window();
  w.open_library("web-shop-two-racks");
  PlaybackPanel& panel = w.playback();
  ASSERT_TRUE(panel.begin());
  panel.seek(60.0);
  EXPECT_EQ(w.scene().component("db-1")->mark().caption, "active");
  // By the menu of a right click.
  QMenu* menu = panel.menu_for("db-1");
  QAction* fail = nullptr;
  for (QAction* action : menu->actions()) {
    if (action->text().startsWith("Fail it")) fail = action;
  }
  ASSERT_NE(fail, nullptr);
  fail->trigger();
  menu->close();
  EXPECT_EQ(w.scene().component("db-1")->mark().caption, "failed");
  panel.set_speed(10.0);
  panel.play();
  ASSERT_TRUE(wait_for([&] { return w.scene().component("db-2")->mark().caption == "active"; }));
  panel.pause();
  bool told = false;
  for (int i = 0; i < panel.events()->count(); ++i) {
    told = told || panel.events()->item(i)->text().contains("db-2 is active in db");
  }
  EXPECT_TRUE(told);
  panel.mend("db-1");
  EXPECT_NE(w.scene().component("db-1")->mark().caption, "failed");
  // Drawing is for later.
  EXPECT_TRUE(w.canvas().read_only());
  panel.end();
  EXPECT_FALSE(w.canvas().read_only());
  EXPECT_EQ(w.scene().component("db-1")->mark(), Mark{});
}

TEST_F(Play, WhatFollowsAFailureIsSeenStepByStep) {
  MainWindow& w = window();
  w.open_library("checks-patient");
  PlaybackPanel& panel = w.playback();
  ASSERT_TRUE(panel.begin());
  panel.seek(60.0);
  // When what happened at one time was first shown.
  std::map<double, qint64> shown_ms;
  QElapsedTimer time;
  time.start();
  QObject::connect(panel.events()->model(), &QAbstractItemModel::rowsInserted, &panel, [&] {
    const int last = panel.events()->count() - 1;
    shown_ms.emplace(panel.events()->item(last)->data(Qt::UserRole).toDouble(), time.elapsed());
  });
  bool over = false;
  QObject::connect(&panel, &PlaybackPanel::watched, &panel, [&] { over = true; });
  panel.watch([&](Playback&) {
    panel.seek(60.0);
    panel.fail("web-1");
  });
  // What the group does is told on the canvas, with the time that is left.
  const auto told = [&] { return w.scene().areas().at("web")->mark().caption.contains("left"); };
  EXPECT_TRUE(wait_for(told));
  EXPECT_EQ(w.scene().component("users")->mark().caption, "no answer");
  ASSERT_TRUE(wait_for([&] { return over; }));
  EXPECT_TRUE(w.scene().component("users")->mark().caption.isEmpty());
  EXPECT_FALSE(panel.playing());
  EXPECT_EQ(w.scene().component("web-2")->mark().caption, "active");
  EXPECT_LT(panel.playback()->now_s(), 120.0) << "it stops where the failover is over";
  ASSERT_GE(shown_ms.size(), 3u) << "failure, detection, takeover";
  for (auto at = std::next(shown_ms.begin()); at != shown_ms.end(); ++at) {
    EXPECT_GE(at->second - std::prev(at)->second, 1000) << at->first;
  }
  panel.play();  // and on, as slowly as a failover wants to be seen
  EXPECT_EQ(panel.speed(), 1.0);
  QTest::qWait(300);
  EXPECT_LT(panel.playback()->now_s(), 120.0);
}

TEST_F(Play, RacksAreParted) {
  MainWindow& w = window();
  w.open_library("web-shop-two-racks");
  PlaybackPanel& panel = w.playback();
  ASSERT_TRUE(panel.begin());
  panel.seek(60.0);
  panel.part("domain:rack-a", "domain:rack-b");
  int cut = 0;
  for (const auto& [name, edge] : w.scene().edges())
    cut += edge->mark().look == Mark::Look::down ? 1 : 0;
  EXPECT_GE(cut, 1);
}

TEST_F(Running, DesignsAreComparedUnderTheSameLuck) {
  MainWindow& w = window();
  ComparePage& page = w.compare_page();
  page.add_file(QString::fromStdString(library_path("two-sites-synchronous")));
  page.add_file(QString::fromStdString(library_path("two-sites-asynchronous")));
  page.set_runs(2'000);
  page.start();
  ASSERT_TRUE(wait_for([&] { return page.comparison() != nullptr; }));
  EXPECT_EQ(page.comparison()->designs.size(), 2u);
  EXPECT_GT(w.compare_page().findChild<QTableWidget*>("differences")->rowCount(), 3);
  EXPECT_GE(page.charts().size(), 3u);
  // Each with its nines; a design gets another name where it stands.
  auto* designs = page.findChild<QTableWidget*>("designs");
  for (int row : {0, 1}) EXPECT_GT(designs->item(row, 1)->text().toDouble(), 2.0);
  designs->item(1, 0)->setText("cheap");
  EXPECT_EQ(page.comparison()->designs[1].name, "cheap");
  EXPECT_EQ(page.findChild<QTableWidget*>("differences")->item(0, 0)->text(), "cheap");
  designs->item(0, 0)->setText("cheap");  // taken
  EXPECT_NE(designs->item(0, 0)->text(), "cheap");
}

TEST_F(Running, DesignsWithoutACommonServiceSayWhy) {
  const auto design = [&](const QString& name, const char* service, const char* price) {
    QString path = file(name + ".yaml");
    write(path, QStringLiteral("nines: 1\ncomponents:\n  users: {kind: client}\n"
                               "  n: {kind: node, cost: {run: %2}, "
                               "failures: {f: {mttf: 30d, mttr: 1h}}}\n"
                               "groups: {g: {policy: active_active, members: n}}\n"
                               "services: {%1: {from: users, through: g}}\n")
                    .arg(service, price)
                    .toUtf8());
    return path;
  };
  ComparePage& page = window().compare_page();
  page.add_file(design("a", "shop", "100 EUR/month"));
  page.add_file(design("b", "store", "200 EUR/month"));
  page.set_runs(1'280);
  page.start();
  ASSERT_TRUE(wait_for([&] { return page.comparison() != nullptr; }));
  EXPECT_TRUE(says(page, "b has no service called shop"));
  auto* designs = page.findChild<QTableWidget*>("designs");
  EXPECT_EQ(designs->item(0, 2)->text().toStdString(), "1,200 EUR");
  EXPECT_EQ(designs->item(1, 2)->text().toStdString(), "2,400 EUR");
  page.clear();
  QString said;
  QObject::connect(&page, &ComparePage::say, &page, [&](const QString& text) { said = text; });
  page.add_file(design("c", "shop", "100 EUR/month"));
  page.add_file(design("d", "shop", "100 USD/month"));
  page.start();
  EXPECT_FALSE(page.running());
  EXPECT_TRUE(said.contains("one currency")) << said.toStdString();
}

/// The page warns of a figure that rests on one outage, as the command line does, and the chart of
/// its length has an axis.
TEST_F(Running, AFigureOfOneOutageIsNoCertainty) {
  MainWindow& w = window();
  document().take(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  n: {kind: node}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services: {s: {from: users, through: g}}\n"
      "faults: [{at: 100d, component: n, for: 10min}]\n",
      {}, "one.yaml");
  w.results().start(1, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
  EXPECT_TRUE(says(w.results(), "the range is too narrow"));
  ChartView lengths;
  lengths.show_chart(outages_chart(*w.results().result(), 0));
  auto* axis = qobject_cast<QCategoryAxis*>(lengths.chart()->axes(Qt::Horizontal).constFirst());
  EXPECT_GE(axis->categoriesLabels().size(), 2);
}

}  // namespace
}  // namespace nines::gui::test::run_test
