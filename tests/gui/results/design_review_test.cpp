// Tests the GUI workflow of a design review: draw, simulate, present and ask what-if questions.
#include <QContextMenuEvent>
#include <QMenu>
#include <QPdfWriter>
#include <QProcess>
#include <QRegularExpression>
#include <QScreen>

#include <QTabBar>
#include "gui/style/formatting.hpp"
#include "tests/gui/menu.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/page_media.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test::meeting_test {
namespace {

using View = ResultsPage::View;

class DesignReview : public MainWindowTest {
 protected:
  void drag_from_palette(const QString& kind) {
    ++palette_drag_count_;
    drop_from_palette(kind, window().canvas().mapToScene(4, 4));
    expect_no_problems();
  }
  void click(QWidget* widget, QPoint at = {}) {
    ++click_count_;
    ASSERT_TRUE(widget != nullptr && widget->isVisible());
    QTest::mouseClick(widget, Qt::LeftButton, {}, at);
    wait_until_idle();
  }
  void expect_no_problems() {
    wait_until_idle();
    EXPECT_EQ(window().workspace().design.problems_table.table.rowCount(), 0)
        << to_utf8(window().next_step_bar().message());
  }
  void draw_web_shop() {
    for (const char* kind :
         {"part:web-servers", "part:database-pair", "part:load-balancer-pair", "rack", "rack"})
      drag_from_palette(kind);
  }
  void simulate_library_topology(const char* name, std::uint64_t runs = 640) {
    window().open_library_topology(name);
    window().show_page(Page::results);
    start_runs(window().results_page(), runs);
    wait_until_idle();
  }
  const StatusMark& diagram_highlight_of(const char* name) {
    return window().results_page().result_diagram().diagram().find_component_item(name)->mark();
  }

  int palette_drag_count_ = 0;
  int click_count_ = 0;
};

/// The design has two load balancers, three web servers and two databases, in two racks that fail.
TEST_F(DesignReview, DrawsAndSimulatesADesignInFiveDragsAndTwoClicks) {
  MainWindow& w = window();
  draw_web_shop();
  click(w.next_step_bar().button());  // adds an availability objective
  QTabBar* const tabs = w.workspace().page_tabs.tabBar();
  click(tabs, tabs->tabRect(static_cast<int>(Page::results)).center());
  EXPECT_EQ(std::pair(palette_drag_count_, click_count_), std::pair(5, 2));
  EXPECT_NE(document().text().find("through: [edge, web, db]"), std::string::npos)
      << document().text();
  // The rack with two of the three web servers is down for 4 h every 3 years: 3.82 nines.
  EXPECT_NEAR(w.results_page().snapshot().service_estimates().nines.value, 3.82, 0.05);
  EXPECT_TRUE(contains_text(w.results_page(), "Main cause: rack-1 failure."));
  EXPECT_TRUE(contains_text(w.results_page(), "SLO 99.9 %"));
}

TEST_F(DesignReview, ContextMenuRunsAWhatIfComparisonWithoutOneDatabase) {
  MainWindow& w = window();
  draw_web_shop();
  const std::string original_yaml = document().text();

  const QPoint at = w.canvas().mapFromScene(component_position("db-2"));
  QContextMenuEvent right_click(QContextMenuEvent::Mouse, at,
                                w.canvas().viewport()->mapToGlobal(at));
  QApplication::sendEvent(w.canvas().viewport(), &right_click);
  auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
  ASSERT_NE(menu, nullptr);
  EXPECT_EQ(to_utf8(menu->actions().front()->text()), "What if: without db-2");
  choose_in_menu(*menu, menu->actions().front());
  wait_until_idle();
  ASSERT_TRUE(w.compare_page().isVisible());
  const QStringList& summary_texts = w.compare_page().page().screen_reader_texts();
  EXPECT_TRUE(summary_texts.front().startsWith("The downtime rises from"))
      << to_utf8(summary_texts.front());
  EXPECT_TRUE(contains_text(w, "Removed: db-2."));
  EXPECT_TRUE(contains_text(w, "Now a single point of failure: db-1."));
  EXPECT_EQ(document().text(), original_yaml);
  expect_no_problems();
}

TEST_F(DesignReview, EachSuggestedFixTakesOneClickAndOneUndoStep) {
  MainWindow& w = window();
  draw_web_shop();
  const auto apply_fix_and_check_undo = [&](const char* button) {
    wait_until_idle();
    const std::string before = document().text();
    EXPECT_EQ(to_utf8(w.next_step_bar().button()->text()), button)
        << to_utf8(w.next_step_bar().message());
    click(w.next_step_bar().button());
    expect_no_problems();
    document().undo_stack().undo();
    EXPECT_EQ(document().text(), before);
    document().undo_stack().redo();
  };
  wait_until_idle();
  drag_on_canvas(component_position("users") + QPointF(kMinCardWidth / 2 - 4, 0),
                 w.scene().area_items().at("edge")->title_box().center());
  apply_fix_and_check_undo("Add missing links");
  EXPECT_TRUE(document().validated_topology()->has_links());
  w.scene().select({"db-2"});
  w.canvas().remove_selected();
  apply_fix_and_check_undo("Remove failover");
  // A second group of servers could go to several places. The answer also links it.
  for (const char* kind : {"part:web-servers", "part:kubernetes-deployment"}) {
    w.canvas().add_palette_entry_to_design(kind);
    wait_until_idle();
    for (int clicks = 0; clicks < 3 && !document().validated_topology(); ++clicks) {
      click(w.next_step_bar().button());
      if (auto* const menu = qobject_cast<QMenu*>(QApplication::activePopupWidget()))
        choose_in_menu(*menu, menu->actions().front());
      wait_until_idle();
    }
    expect_no_problems();
  }
  EXPECT_EQ(w.scene().component_items().size(), 16U);
}

TEST_F(DesignReview, DraggingMovesAComponentToAnotherRackOrAddsOneToAGroup) {
  MainWindow& w = window();
  draw_web_shop();
  const auto is_in = [&](const char* component, const char* area) {
    return w.scene().area_items().at(area)->box().contains(component_position(component));
  };
  ASSERT_TRUE(is_in("web-2", "domain:rack-1"));
  drag_on_canvas(component_position("web-2"), component_position("web-3"));
  EXPECT_TRUE(is_in("web-2", "domain:rack-2") && is_in("web-2", "web"));
  const QPointF before = component_position("web-1");
  const std::string text = document().text();
  drag_on_canvas(before, before + QPointF(12, 5));
  EXPECT_EQ(component_position("web-1"), before);
  EXPECT_EQ(document().text(), text);
  drop_from_palette("node", before);
  EXPECT_TRUE(is_in("web-4", "domain:rack-1") && is_in("web-4", "web"));
  expect_no_problems();
}

TEST_F(DesignReview, ShortPropertyFormEditsOneServerOrAllIdenticalServers) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  w.scene().select({"web-2"});
  const auto type = [&](const char* name, const char* value) {
    wait_until_idle();
    for (QLineEdit* const field :
         w.findChild<ShortPropertyForm*>()->widget()->findChildren<QLineEdit*>()) {
      if (field->accessibleName() != name) continue;
      field->selectAll();
      QTest::keyClicks(field, value);
      return QTest::keyClick(field, Qt::Key_Return);
    }
  };
  type("Capacity", "300/s");
  wait_until_idle();
  click(w.findChild<ShortPropertyForm*>()->widget()->findChild<QPushButton*>("to-one"));
  type("software mttf", "7d");
  ASSERT_TRUE(document().validated_topology()) << document().text();
  for (const TopologyComponent& c : document().validated_topology()->components) {
    if (!c.name.starts_with("web-")) continue;
    EXPECT_EQ(*c.spec->capacity_per_s, 300.0);
    EXPECT_EQ(c.failure_modes().front().mttf.text, c.name == "web-2" ? "7d" : "60d");
  }
}

TEST_F(DesignReview, ClickingAGroupTitleExpandsItsStackedMembers) {
  MainWindow& w = window();
  w.document().open_text_as_unmodified(R"(nines: 1
components:
  users: {kind: client}
  app-[1..30]: {kind: node}
  worker-[1..8]: {kind: node}
groups:
  app: {policy: active_active, members: app-*}
  workers: {policy: active_active, members: worker-*}
services:
  shop: {from: users, through: [app, workers]}
)",
                                       "stacks.yaml");
  const auto visible_count = [&] {
    return std::ranges::count_if(w.scene().component_items(),
                                 [](const auto& c) { return c.second->isVisible(); });
  };
  const auto click_title = [&](const char* group) {
    wait_until_idle();
    click(w.canvas().viewport(),
          w.canvas().mapFromScene(w.scene().area_items().at(group)->title_box().center()));
  };
  EXPECT_EQ(visible_count(), 3);
  click_title("workers");
  EXPECT_EQ(visible_count(), 2 + 8);
  click_title("app");
  EXPECT_EQ(visible_count(), 2 + 30);
  w.scene().select({"worker-5"});
  EXPECT_EQ(w.scene().selected_names(), QStringList{"worker-5"});
}

/// Joins the lines that `nines run` wrapped. A continuation line is indented by two spaces in the
/// header, and by two spaces more than the text column below it.
QString unwrap_summary(QString output) {
  output.replace(QRegularExpression("\n  (?=\\S)"), " ");
  const qsizetype text_column = QRegularExpression("\n(\\S.*?  +)").match(output).capturedLength(1);
  return output.replace("\n" + QString(text_column + 2, ' '), " ");
}

/// A terminal omits some lines of a long summary, and the window does not.
TEST_F(DesignReview, SummaryTextMatchesTheCommandLineOutput) {
  for (const char* name : {"one-server", "web-shop-in-use", "redis-min-replicas", "spof-moved",
                           "web-shop-two-racks"}) {
    window().open(to_qstring(library_topology_path(name)));
    window().workspace().run_simulation();
    wait_until_idle();
    QProcess nines;
    nines.setWorkingDirectory(to_qstring(library_topology_path(name)).section('/', 0, -2));
    nines.start(to_qstring(nines::test::nines_executable_path()), {"run", QString(name) + ".yaml"});
    ASSERT_TRUE(nines.waitForFinished(kHangTimeout_ms));
    // The window has buttons instead of the YAML and the commands, and room for more lines.
    const QString printed = unwrap_summary(nines.readAllStandardOutput())
                                .remove(QRegularExpression("\n +Set `.*|\nNext[\\s\\S]*"));
    const QStringList& texts = window().results_page().painted_summary().screen_reader_texts();
    const qsizetype title = texts.lastIndexOf(name);
    ASSERT_GE(title, 0) << to_utf8(texts.join('\n'));
    const QString shown = texts.mid(title).join('\n');
    const auto expected = nines::test::figures_and_verdicts(to_utf8(printed));
    EXPECT_GE(expected.size(), 15U);
    EXPECT_TRUE(std::ranges::includes(nines::test::figures_and_verdicts(to_utf8(shown)), expected))
        << to_utf8(printed) << "\n"
        << to_utf8(shown);
  }
}

TEST_F(DesignReview, DiagramShowsDowntimeSharesLoadAndSinglePointsOfFailure) {
  simulate_library_topology("web-shop-in-use");
  window().results_page().show_view(View::downtime_shares);
  EXPECT_EQ(diagram_highlight_of("web-3").style,
            StatusMark::Style::high_share);  // due to bad releases
  EXPECT_EQ(diagram_highlight_of("users").style,
            StatusMark::Style::medium_share);  // due to traffic surges
  EXPECT_EQ(diagram_highlight_of("db-1").style, StatusMark::Style::low_share);
  EXPECT_EQ(diagram_highlight_of("lb-1").style, StatusMark::Style::normal);
  EXPECT_TRUE(diagram_highlight_of("web-3").tooltip.startsWith("involved in 59 %"));
  window().results_page().show_view(View::load);
  EXPECT_EQ(to_utf8(diagram_highlight_of("web-3").caption),
            "40 %");  // load 400/s, capacity 4 × 250/s
  simulate_library_topology("san-hidden-spof", 64);
  window().results_page().show_view(View::spofs);
  wait_until_idle();
  EXPECT_EQ(diagram_highlight_of("san").style, StatusMark::Style::down);
  EXPECT_EQ(diagram_highlight_of("web-1").style, StatusMark::Style::normal);
}

TEST_F(DesignReview, PresentsResultsAsFullScreenSlidesAndPrintsThem) {
  MainWindow& w = window();
  simulate_library_topology("web-shop-in-use");
  w.action("present")->trigger();
  EXPECT_TRUE(w.slide_view().isVisible() && w.isFullScreen());
  const QImage first = w.slide_view().grab().toImage();
  QTest::keyClick(&w.slide_view(), Qt::Key_Right);
  EXPECT_NE(w.slide_view().grab().toImage(), first);
  {
    QPdfWriter pdf_writer(path_in_home("result.pdf"));
    w.slide_view().print(pdf_writer);
  }
  EXPECT_EQ(read_file_bytes(path_in_home("result.pdf")).count("/Type /Page\n"), 4);
  QTest::keyClick(&w.slide_view(), Qt::Key_Escape);
  EXPECT_TRUE(w.results_page().isVisible() && !w.isFullScreen());
}

TEST_F(DesignReview, SlidesFlagAStaleResultAndShowTheSimulatedTopology) {
  MainWindow& w = window();
  simulate_library_topology("web-shop-in-use", 64);
  const QImage fresh = w.slide_view().grab().toImage();
  w.results_page().findChild<QCheckBox*>("untouched")->setChecked(true);
  EXPECT_NE(w.slide_view().grab().toImage(), fresh);
  w.workspace().run_simulation();
  wait_until_idle();
  EXPECT_TRUE(w.results_page().snapshot().diagram_content.topology->planned_work.empty());
  EXPECT_TRUE(w.results_page().snapshot().stale_reason.isEmpty());
}

TEST_F(DesignReview, RestoredWindowFitsTheScreenAndKeepsTheSystemLanguage) {
  {
    MainWindow earlier(path_in_home("other"));
    earlier.resize(4000, 3000);
    earlier.close();
  }
  const MainWindow again(path_in_home("other"));
  EXPECT_TRUE(again.screen()->availableGeometry().contains(again.geometry()));
  EXPECT_FALSE(read_file_bytes(path_in_home("other/nines-gui.ini")).contains("language"));
}

TEST_F(DesignReview, ConsecutiveBackspacesAreUndoneInOneStep) {
  window().open_library_topology("one-server");
  const std::string before = document().text();
  window().editor().moveCursor(QTextCursor::End);
  for (int i = 0; i < 9; ++i) QTest::keyClick(&window().editor(), Qt::Key_Backspace);
  EXPECT_EQ(document().undo_stack().count(), 1);
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), before);
}

}  // namespace
}  // namespace nines::gui::test::meeting_test
