// Operates the main window as a user does: with mouse and keyboard events on visible widgets.
#pragma once

#include <stdexcept>

#include <QAbstractButton>
#include <QLineEdit>
#include <QMenu>
#include <QTabBar>

#include <QApplication>
#include <QClipboard>
#include <QTableWidget>
#include "gui/style/formatting.hpp"
#include "tests/gui/menu.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test {

class UserInputTest : public MainWindowTest {
 protected:
  /// Returns the visible widget with this object name or accessible name. Throws if there is none.
  template <class Widget = QWidget>
  Widget& visible(const QString& name) {
    QTest::qWait(1);
    for (Widget* const widget : window().findChildren<Widget*>()) {
      if (widget->isVisible() && (widget->objectName() == name || widget->accessibleName() == name))
        return *widget;
    }
    throw std::runtime_error("no visible widget is named " + to_utf8(name));
  }

  void click(const QString& button) {
    QTest::mouseClick(&visible<QAbstractButton>(button), Qt::LeftButton);
    QTest::qWait(1);
  }
  void click_tab(const QString& title) {
    auto* const bar = visible<QTabWidget>("pages").tabBar();
    int tab = 0;
    while (tab < bar->count() && bar->tabText(tab) != title) ++tab;
    QTest::mouseClick(bar, Qt::LeftButton, {}, bar->tabRect(tab).center());
  }
  /// Clicks an item of the open menu.
  void click_menu_item(const QString& text) {
    auto* const menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    const QList<QAction*> actions = menu->actions();
    const auto action = std::ranges::find(actions, text, &QAction::text);
    ASSERT_NE(action, actions.end()) << to_utf8(text);
    choose_in_menu(*menu, *action);
    QTest::qWait(1);
  }
  /// Replaces the text of a field, and presses Enter.
  void type(const QString& field, const QString& text) {
    QLineEdit& edit = visible<QLineEdit>(field);
    QTest::mouseClick(&edit, Qt::LeftButton);
    QTest::keyClick(&edit, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(&edit, Qt::Key_Delete);
    QTest::keyClicks(&edit, text);
    QTest::keyClick(&edit, Qt::Key_Return);
  }
  std::string text_of(const QString& field) { return to_utf8(visible<QLineEdit>(field).text()); }

  /// Returns the cell of a table of the Plan page. Throws if there is none.
  QTableWidgetItem& cell(const QString& table_name, const QString& row_name, const QString& title) {
    const QTableWidget& table = visible<QTableWidget>(table_name);
    for (int row = 0; row < table.rowCount(); ++row) {
      for (int column = 0; column < table.columnCount(); ++column) {
        if (table.item(row, 0)->text() == row_name &&
            table.horizontalHeaderItem(column)->text() == title)
          return *table.item(row, column);
      }
    }
    throw std::runtime_error("there is no cell " + to_utf8(row_name + ": " + title));
  }
  /// Types over a cell, and presses Enter.
  void type(QTableWidgetItem& cell, const QString& text) {
    QTableWidget& table = *cell.tableWidget();
    table.setCurrentItem(&cell);
    QTest::keyClick(&table, Qt::Key_F2);
    QWidget* const editor = table.indexWidget(table.currentIndex());
    ASSERT_NE(editor, nullptr);
    QTest::keyClicks(editor, text);
    QTest::keyClick(editor, Qt::Key_Return);
    QTest::qWait(1);
  }
  void paste(const QString& table, const QString& rows) {
    QApplication::clipboard()->setText(rows);
    window().findChild<QTableWidget*>(table)->actions().front()->trigger();
  }
  bool design_contains(const char* text) {
    return document().text().find(text) != std::string::npos;
  }

  /// Presses Stop as soon as the plan has a recommendation, which saves the later steps' time.
  void stop_at_recommendation() {
    const PlanPage& page = window().plan_page();
    EXPECT_TRUE(
        wait_for([&] { return !page.is_running() || page.purchase_analysis() != nullptr; }));
    if (page.is_running()) window().findChild<QPushButton*>("stop-plan")->click();
    wait_until_idle();
  }
  std::string plan_text() {
    return to_utf8(window().plan_page().painted_summary().screen_reader_texts().join('|').replace(
        QChar(0xA0), ' '));
  }

  /// Returns the chosen design's factor levels, such as "2;", or the page's text if there is none.
  std::string chosen_design_labels() {
    const PurchaseAnalysis* const analysis = window().plan_page().purchase_analysis();
    if (analysis == nullptr || !analysis->chosen_index) return plan_text();
    std::string labels;
    for (const FactorSetting& option : analysis->designs[*analysis->chosen_index].factor_settings)
      labels += option.level_label + ";";
    return labels;
  }
};

}  // namespace nines::gui::test
