// A design is drawn, run, shown and questioned, as in a meeting.
#include <QContextMenuEvent>
#include <QMenu>
#include <QPdfWriter>
#include <QProcess>
#include <QScreen>

#include "gui/style/words.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"

namespace nines::gui::test::meeting_test {
namespace {

using View = ResultsPage::View;

class Meeting : public Window {
 protected:
  void drag_in(const QString& kind) {
    ++drags_;
    drop(kind, window().canvas().mapToScene(4, 4));
    expect_no_problem();
  }
  void click(QWidget* widget, QPoint at = {}) {
    ++clicks_;
    ASSERT_TRUE(widget != nullptr && widget->isVisible());
    QTest::mouseClick(widget, Qt::LeftButton, {}, at);
    settle();
  }
  void expect_no_problem() {
    settle();
    EXPECT_EQ(window().problems().rowCount(), 0) << utf8(window().next_step_bar().words());
  }
  void draw_the_shop() {
    for (const char* kind :
         {"part:web-servers", "part:database-pair", "part:load-balancer-pair", "rack", "rack"})
      drag_in(kind);
  }
  void run_library(const char* name, std::uint64_t runs = 640) {
    window().open_library(name);
    window().show_page(MainWindow::Page::results);
    window().results().start(runs, "1y", 1);
    settle();
  }
  const Mark& mark_of(const char* name) {
    return window().results().drawing().diagram().component(name)->mark();
  }

  int drags_ = 0;
  int clicks_ = 0;
};

/// Two balancers, three web servers and a pair of databases in two racks that lose power.
TEST_F(Meeting, HasItsDesignAndItsAnswerAfterFiveDragsAndTwoClicks) {
  MainWindow& w = window();
  draw_the_shop();
  click(w.next_step_bar().button());  // an objective
  click(w.findChild<QPushButton*>("run"));
  EXPECT_EQ(std::pair(drags_, clicks_), std::pair(5, 2));
  EXPECT_NE(document().text().find("through: [edge, web, db]"), std::string::npos)
      << document().text();
  // The rack with two of the three web servers is down for 4 h in 3 years: 3.82 nines.
  EXPECT_NEAR(w.results().answer().estimates().nines.value, 3.82, 0.05);
  EXPECT_TRUE(says(w.results(), "Main cause: failure of rack-1."));
  EXPECT_TRUE(w.results().poster().words().contains("Goal: Up 99.9 %"));
}

TEST_F(Meeting, HearsWhatIfWeHadOneDatabaseAfterTwoClicks) {
  MainWindow& w = window();
  draw_the_shop();
  const std::string drawn = document().text();
  w.compare_page().set_runs(1'280);
  const QPoint at = w.canvas().mapFromScene(place_of("db-2"));
  QContextMenuEvent right_click(QContextMenuEvent::Mouse, at,
                                w.canvas().viewport()->mapToGlobal(at));
  QApplication::sendEvent(w.canvas().viewport(), &right_click);
  auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
  ASSERT_NE(menu, nullptr);
  EXPECT_EQ(utf8(menu->actions().front()->text()), "What if: without db-2");
  click(menu, menu->actionGeometry(menu->actions().front()).center());
  ASSERT_TRUE(w.compare_page().isVisible());
  const QStringList& words = w.compare_page().poster().words();
  EXPECT_TRUE(words.front().startsWith("Without db-2: site is down") &&
              words.front().endsWith("longer a year."))
      << utf8(words.front());
  EXPECT_TRUE(words.contains("Gone: db-2."));
  EXPECT_TRUE(words.contains("Now a single point of failure: db-1."));
  EXPECT_EQ(document().text(), drawn);
  expect_no_problem();
}

TEST_F(Meeting, MendsEachProblemByOneClickAndOneStepOfUndo) {
  MainWindow& w = window();
  draw_the_shop();
  const auto mend = [&](const char* button) {
    settle();
    const std::string before = document().text();
    EXPECT_EQ(utf8(w.next_step_bar().button()->text()), button) << utf8(w.next_step_bar().words());
    click(w.next_step_bar().button());
    expect_no_problem();
    document().undo_stack().undo();
    EXPECT_EQ(document().text(), before);
    document().undo_stack().redo();
  };
  settle();
  drag(place_of("users") + QPointF(kCardWidth / 2 - 4, 0),
       w.scene().areas().at("edge")->title_box().center());
  mend("Link the others too");
  EXPECT_TRUE(document().topology()->networked());
  w.scene().select({"db-2"});
  w.canvas().remove_selected();
  mend("Make it single");
  drag_in("part:web-servers");  // they get their links
  EXPECT_EQ(w.scene().components().size(), 10U);
  drag_in("part:kubernetes-deployment");  // pods cannot have links
  EXPECT_EQ(w.scene().components().size(), 10U);
  EXPECT_TRUE(says(w, "does not fit this design"));
}

TEST_F(Meeting, MovesAPartToAnotherRackAndAddsOneToAGroup) {
  MainWindow& w = window();
  draw_the_shop();
  const auto is_in = [&](const char* part, const char* area) {
    return w.scene().areas().at(area)->box().contains(place_of(part));
  };
  ASSERT_TRUE(is_in("web-2", "domain:rack-1"));
  drag(place_of("web-2"), place_of("web-3"));
  EXPECT_TRUE(is_in("web-2", "domain:rack-2") && is_in("web-2", "web"));
  const QPointF before = place_of("web-1");
  const std::string text = document().text();
  drag(before, before + QPointF(12, 5));
  EXPECT_EQ(place_of("web-1"), before);
  EXPECT_EQ(document().text(), text);
  drop("node", before);
  EXPECT_TRUE(is_in("web-4", "domain:rack-1") && is_in("web-4", "web"));
  expect_no_problem();
}

TEST_F(Meeting, ChangesOneServerOrAllThatAreAlike) {
  MainWindow& w = window();
  w.open_library("web-shop");
  w.scene().select({"web-2"});
  const auto type = [&](const char* name, const char* value) {
    settle();
    for (QLineEdit* const field : w.findChild<BriefForm*>()->widget()->findChildren<QLineEdit*>()) {
      if (field->accessibleName() != name) continue;
      field->selectAll();
      QTest::keyClicks(field, value);
      return QTest::keyClick(field, Qt::Key_Return);
    }
  };
  type("Serves", "300/s");
  settle();
  click(w.findChild<BriefForm*>()->widget()->findChild<QPushButton*>("to-one"));
  type("software mttf", "7d");
  ASSERT_TRUE(document().topology()) << document().text();
  for (const TopologyComponent& c : document().topology()->components) {
    if (!c.name.starts_with("web-")) continue;
    EXPECT_EQ(c.settings->number("capacity"), 300.0);
    EXPECT_EQ(c.failures().front().settings.at("mttf").text, c.name == "web-2" ? "7d" : "60d");
  }
}

TEST_F(Meeting, OpensAStackByItsName) {
  MainWindow& w = window();
  w.open_library("kubernetes-autoscaling");
  const auto visible = [&] {
    return std::ranges::count_if(w.scene().components(),
                                 [](const auto& c) { return c.second->isVisible(); });
  };
  const auto click_title = [&](const char* group) {
    settle();
    click(w.canvas().viewport(),
          w.canvas().mapFromScene(w.scene().areas().at(group)->title_box().center()));
  };
  EXPECT_EQ(visible(), 3);
  click_title("workers");
  EXPECT_EQ(visible(), 2 + 8);
  click_title("app");
  EXPECT_EQ(visible(), 2 + 30);
  w.scene().select({"worker-5"});
  EXPECT_EQ(w.scene().selected_names(), QStringList{"worker-5"});
}

TEST_F(Meeting, IsToldTheLinesOfTheCommandLine) {
  for (const char* name : {"one-server", "web-shop-in-use", "redis-min-replicas", "spof-moved",
                           "web-shop-two-racks"}) {
    window().open(text(library_path(name)));
    window().run();
    settle();
    QProcess nines;
    nines.setWorkingDirectory(text(library_path(name)).section('/', 0, -2));
    nines.start(text(nines::test::nines_program()), {"run", QString(name) + ".yaml"});
    ASSERT_TRUE(nines.waitForFinished(120'000));
    const QStringList lines = QString(nines.readAllStandardOutput())
                                  .remove("; --details prints all")
                                  .split('\n', Qt::SkipEmptyParts);
    QStringList expected;
    for (const QString& line : lines) expected << line.split("  ", Qt::SkipEmptyParts);
    for (QString& piece : expected) piece = piece.trimmed();
    const QStringList& words = window().results().poster().words();
    EXPECT_GE(lines.size(), 6);
    EXPECT_EQ(utf8(words.mid(words.indexOf("In words") + 1).join('\n')), utf8(expected.join('\n')));
  }
}

TEST_F(Meeting, SeesTheResultOnTheDrawing) {
  run_library("web-shop-in-use");
  window().results().show_view(View::shares);
  EXPECT_EQ(mark_of("web-3").look, Mark::Look::most);  // bad releases
  EXPECT_EQ(mark_of("users").look, Mark::Look::much);  // sales
  EXPECT_EQ(mark_of("db-1").look, Mark::Look::little);
  EXPECT_EQ(mark_of("lb-1").look, Mark::Look::plain);
  EXPECT_TRUE(mark_of("web-3").tip.startsWith("involved in 59 %"));
  window().results().show_view(View::load);
  EXPECT_EQ(utf8(mark_of("web-3").caption), "40 %");  // 400 of 4 × 250 requests a second
  run_library("san-hidden-spof", 64);
  window().results().show_view(View::single_points);
  settle();
  EXPECT_EQ(mark_of("san").look, Mark::Look::down);
  EXPECT_EQ(mark_of("web-1").look, Mark::Look::plain);
}

TEST_F(Meeting, ShowsTheResultToTheRoomAndPrintsIt) {
  MainWindow& w = window();
  run_library("web-shop-in-use");
  w.action("present")->trigger();
  EXPECT_TRUE(w.room().isVisible() && w.isFullScreen());
  const QImage first = w.room().grab().toImage();
  QTest::keyClick(&w.room(), Qt::Key_Right);
  EXPECT_NE(w.room().grab().toImage(), first);
  {
    QPdfWriter paper(file("result.pdf"));
    w.room().print(paper);
  }
  EXPECT_EQ(bytes(file("result.pdf")).count("/Type /Page\n"), 4);
  QTest::keyClick(&w.room(), Qt::Key_Escape);
  EXPECT_TRUE(w.results().isVisible() && !w.isFullScreen());
}

TEST_F(Meeting, IsToldInTheRoomThatAResultIsOldAndOfWhatWasSimulated) {
  MainWindow& w = window();
  run_library("web-shop-in-use", 64);
  const QImage fresh = w.room().grab().toImage();
  w.results().findChild<QCheckBox*>("untouched")->setChecked(true);
  EXPECT_NE(w.room().grab().toImage(), fresh);
  w.run();
  settle();
  EXPECT_TRUE(w.results().answer().drawn.topology->work.empty());
  EXPECT_TRUE(w.results().answer().why_old.isEmpty());
}

TEST_F(Meeting, KeepsItsDesignsThroughALesson) {
  MainWindow& w = window();
  w.open_library("web-shop");
  w.compare_page().add_current();
  w.begin_lesson(lesson_paths()[0]);
  w.compare_page().add_file(text(library_path("one-server")));
  w.lesson().end();
  const auto* designs = w.compare_page().findChild<QTableWidget*>("designs");
  ASSERT_EQ(designs->rowCount(), 1);
  EXPECT_EQ(utf8(designs->item(0, 0)->text()), "web-shop");
}

TEST_F(Meeting, SeesThatASplitBrainIsNotWell) {
  MainWindow& w = window();
  w.open_library("split-brain");
  ASSERT_TRUE(w.playback().begin());
  const auto group = [&] { return w.scene().areas().begin()->second->mark(); };
  w.playback().seek(60.0);
  EXPECT_EQ(group().look, Mark::Look::plain);
  w.playback().fail("trunk");
  w.playback().seek(600.0);
  EXPECT_EQ(group().look, Mark::Look::down);
  EXPECT_EQ(utf8(group().caption), "split brain: two are active");
}

TEST_F(Meeting, FindsTheWindowWithinTheScreenAndInTheLanguageOfTheSystem) {
  {
    MainWindow earlier(file("other"));
    earlier.resize(4000, 3000);
    earlier.close();
  }
  const MainWindow again(file("other"));
  EXPECT_TRUE(again.screen()->availableGeometry().contains(again.geometry()));
  EXPECT_FALSE(bytes(file("other/nines-gui.ini")).contains("language"));
}

TEST_F(Meeting, GetsDeletedTextBackInOneStep) {
  window().open_library("one-server");
  const std::string before = document().text();
  window().editor().moveCursor(QTextCursor::End);
  for (int i = 0; i < 9; ++i) QTest::keyClick(&window().editor(), Qt::Key_Backspace);
  EXPECT_EQ(document().undo_stack().count(), 1);
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), before);
}

}  // namespace
}  // namespace nines::gui::test::meeting_test
