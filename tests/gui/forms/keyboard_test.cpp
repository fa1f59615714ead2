// Tests that every form can be filled in by keyboard alone. Keys are sent to the focused widget.
#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

#include "gui/style/formatting.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test::keyboard_test {
namespace {

constexpr const char* kShop = R"(nines: 1
components:
  users: {kind: client}
  web-[1..2]: {kind: node, failures: {crash: {mttf: 90d, mttr: 4h}}}
  db-1: {kind: node, domain: rack-a, failures: {crash: {mttf: 90d, mttr: 4h}}}
  db-2: {kind: node, domain: rack-b, failures: {crash: {mttf: 90d, mttr: 4h}}}
domains:
  rack-a: {failures: {power: {mttf: 3y, mttr: 2h}}}
  rack-b: {failures: {power: {mttf: 3y, mttr: 2h}}}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: primary_replica, members: [db-1, db-2], replication: {lag: 1s},
       detection: perfect, takeover: 10s}
services:
  shop: {from: users, through: [web, db]}
)";

QStringList key_path_of(const QTreeWidgetItem* row) {
  QStringList keys;
  for (; row != nullptr; row = row->parent()) keys.prepend(key_of_row(*row));
  return keys;
}

class Keyboard : public MainWindowTest {
 protected:
  void SetUp() override {
    MainWindowTest::SetUp();
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    document().open_text_as_unmodified(kShop, "shop.yaml");
    wait_until_idle();
    ASSERT_TRUE(document().validated_topology());
  }

  static QWidget* focused() { return QApplication::focusWidget(); }
  static QString focused_name() { return focused() != nullptr ? focused()->accessibleName() : ""; }

  void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
    QTest::keyClick(window().windowHandle(), key, modifiers);
    QTest::qWait(1);
  }
  void type(const QString& keys) {
    for (const QChar key : keys) QTest::keyClick(window().windowHandle(), key.toLatin1());
  }
  /// Types the values into consecutive fields, pressing Tab after each.
  void fill_fields(const QStringList& values) {
    for (const QString& value : values) {
      type(value);
      press(Qt::Key_Tab);
    }
  }
  void tab_to(const QString& name) {
    for (int i = 0; i < 100 && focused_name() != name && focused()->objectName() != name; ++i) {
      press(Qt::Key_Tab);
    }
    ASSERT_TRUE(focused_name() == name || focused()->objectName() == name) << to_utf8(name);
  }
  /// Selects the named component, group, domain or service in the outline table, by keyboard.
  void select_in_outline(const QString& name) {
    press(Qt::Key_2, Qt::AltModifier);
    QTableWidget& outline = window().workspace().design.outline.table;
    tab_to("outline");
    press(Qt::Key_Home, Qt::ControlModifier);
    const auto current = [&] {
      return outline.item(outline.currentRow(), 1)->data(Qt::UserRole).toString();
    };
    for (int i = 0; i < outline.rowCount() && current() != name; ++i) press(Qt::Key_Down);
    ASSERT_EQ(current(), name);
  }
  std::string yaml_value_at(const KeyPath& path) {
    const YamlValue* const node = find_node(document().load_result().root, path);
    return node != nullptr ? node->text : "nothing";
  }
};

TEST_F(Keyboard, FillsInTheShortPropertyFormOfAService) {
  press(Qt::Key_0, Qt::AltModifier);
  fill_fields({"400/s", "20/s", "99.99 %"});
  EXPECT_EQ(yaml_value_at({"services", "shop", "workload", "reads"}), "400/s");
  EXPECT_EQ(yaml_value_at({"services", "shop", "workload", "writes"}), "20/s");
  EXPECT_EQ(yaml_value_at({"objectives", "availability"}), "99.99 %");
  EXPECT_FALSE(window().break_it().is_active());
  press(Qt::Key_Backtab, Qt::ShiftModifier);
  type("99.9 %");
  press(Qt::Key_Return);
  EXPECT_EQ(yaml_value_at({"objectives", "availability"}), "99.9 %");
  EXPECT_EQ(focused_name(), "Objective");
}

TEST_F(Keyboard, FillsInTheShortPropertyFormsOfComponentsDomainsAndGroups) {
  select_in_outline("db-1");
  press(Qt::Key_0, Qt::AltModifier);
  press(Qt::Key_Down);  // changes the rack from rack-a to rack-b
  EXPECT_EQ(focused_name(), "Rack");
  tab_to("Capacity");
  fill_fields({"250/s", "", "120d", "1.5h"});
  press(Qt::Key_Space);  // presses the "Add failure mode" button
  tab_to("hardware mttf");
  fill_fields({"5y", "8h"});
  const auto& components = document().displayed_topology().components;
  const auto db = std::ranges::find(components, "db-1", &TopologyComponent::name);
  EXPECT_EQ(components.at(db->failure_domains.at(0)).declared_name(), "rack-b");
  EXPECT_EQ(yaml_value_at({"components", "db-1", "capacity"}), "250/s");
  EXPECT_EQ(yaml_value_at({"components", "db-1", "failures", "crash", "mttf"}), "120d");
  EXPECT_EQ(yaml_value_at({"components", "db-1", "failures", "crash", "mttr"}), "1.5h");
  EXPECT_EQ(yaml_value_at({"components", "db-1", "failures", "hardware", "mttf"}), "5y");
  EXPECT_EQ(yaml_value_at({"components", "db-1", "failures", "hardware", "mttr"}), "8h");

  select_in_outline("domain:rack-b");
  press(Qt::Key_0, Qt::AltModifier);
  fill_fields({"", "10y", "30min"});
  EXPECT_EQ(yaml_value_at({"domains", "rack-b", "failures", "power", "mttf"}), "10y");
  EXPECT_EQ(yaml_value_at({"domains", "rack-b", "failures", "power", "mttr"}), "30min");
  for (const auto& [group, field, key, value] :
       {std::tuple("web", "Min healthy", "min_healthy", "2"),
        {"db", "Failover", "failover", "45s"}}) {
    select_in_outline(group);
    press(Qt::Key_0, Qt::AltModifier);
    tab_to(field);
    fill_fields({value});
    EXPECT_EQ(yaml_value_at({"groups", group, key}), value);
  }
}

/// Editing web-2 alone splits it from the range `web-[1..2]`, changing the form's title and paths.
TEST_F(Keyboard, KeepsTheFocusWhenTheShortPropertyFormIsRebuilt) {
  select_in_outline("web-2");
  press(Qt::Key_0, Qt::AltModifier);
  tab_to("to-all");
  press(Qt::Key_Right);
  tab_to("crash mttf");
  fill_fields({"7d", "9h"});
  EXPECT_EQ(yaml_value_at({"components", "web-2", "failures", "crash", "mttf"}), "7d");
  EXPECT_EQ(yaml_value_at({"components", "web-2", "failures", "crash", "mttr"}), "9h");
}

TEST_F(Keyboard, ClickingAnotherFieldCommitsTheTypedValue) {
  press(Qt::Key_0, Qt::AltModifier);
  type("400/s");
  QWidget* const writes =
      window().findChild<ShortPropertyForm*>()->findChildren<QLineEdit*>().at(1);
  QTest::mouseClick(window().windowHandle(), Qt::LeftButton, {},
                    writes->mapTo(&window(), writes->rect().center()));
  fill_fields({"20/s"});
  EXPECT_EQ(yaml_value_at({"services", "shop", "workload", "reads"}), "400/s");
  EXPECT_EQ(yaml_value_at({"services", "shop", "workload", "writes"}), "20/s");
}

/// Tabs through the property sheet. Types a unique number into each text field and picks the last
/// entry of each combo box, except for combo boxes that determine which other fields exist.
TEST_F(Keyboard, FillsInEveryFieldOfThePropertySheet) {
  int number = 1000;
  for (const QString element_name : {"", "db-1", "users", "domain:rack-a", "web", "db", "shop"}) {
    document().open_text_as_unmodified(kShop, "shop.yaml");
    if (!element_name.isEmpty()) select_in_outline(element_name);
    press(Qt::Key_5, Qt::AltModifier);
    QTreeWidget& tree = *window().property_sheet().tree();
    press(Qt::Key_Home);
    for (int i = 0; i < 20 && (tree.currentItem()->flags() & Qt::ItemIsEditable) == 0; ++i) {
      press(Qt::Key_Down);
    }
    press(Qt::Key_F2);
    std::vector<std::pair<QStringList, QString>> typed;
    QList<QStringList> visited;
    for (int field = 0; focused() != &tree && tree.isAncestorOf(focused()); ++field) {
      ASSERT_LT(field, 300) << to_utf8(tree.currentItem()->text(0));
      const QStringList keys = key_path_of(tree.currentItem());
      visited << keys;
      const auto* const combo_box = qobject_cast<QComboBox*>(focused());
      const bool controls_other_fields =
          keys.back() == "kind" || keys.back() == "policy" || tree.currentItem()->childCount() > 0;
      if (combo_box == nullptr) {
        typed.emplace_back(keys, QString::number(++number) + ".5");
        type(typed.back().second);
      } else if (!controls_other_fields) {
        typed.emplace_back(keys, combo_box->itemText(combo_box->count() - 1));
        for (int i = combo_box->currentIndex() + 1; i < combo_box->count(); ++i)
          press(Qt::Key_Down);
      }
      press(Qt::Key_Tab);
    }
    EXPECT_GE(typed.size(), 2U) << to_utf8(element_name);
    for (QTreeWidgetItemIterator row(&tree, QTreeWidgetItemIterator::Editable); *row != nullptr;
         ++row) {
      EXPECT_TRUE(visited.contains(key_path_of(*row)))
          << "Tab skipped " << to_utf8(key_path_of(*row).join('.'));
    }
    // The rows are rebuilt from the document after each change, so look each row up again.
    for (const auto& [keys, value] : typed) {
      const QTreeWidgetItem* const row = window().property_sheet().find_row(keys);
      EXPECT_TRUE(row != nullptr && (row->text(1) == value || row->text(1) == value + " %") &&
                  to_qstring(document().text()).contains(value))
          << to_utf8(element_name + ": " + keys.join('.') + " = " + value);
    }
  }
}

TEST_F(Keyboard, TabLeavesAFieldWhileItsCompletionPopupIsOpen) {
  select_in_outline("db-1");
  press(Qt::Key_5, Qt::AltModifier);
  QTreeWidget& tree = *window().property_sheet().tree();
  tree.setCurrentItem(window().property_sheet().find_row({"depends_on"}), 0);
  type("db-2");
  ASSERT_NE(QApplication::activePopupWidget(), nullptr);
  press(Qt::Key_Tab);
  EXPECT_EQ(yaml_value_at({"components", "db-1", "depends_on"}), "db-2");
  EXPECT_EQ(QApplication::activePopupWidget(), nullptr);
  EXPECT_TRUE(tree.isAncestorOf(focused()) && focused() != &tree && focused_name() != "depends_on");
}

TEST_F(Keyboard, TypesIntoTheYamlEditor) {
  press(Qt::Key_6, Qt::AltModifier);
  press(Qt::Key_End, Qt::ControlModifier);
  type("title: 1.5, 2");
  EXPECT_TRUE(wait_for([&] { return yaml_value_at({"title"}) == "1.5, 2"; }));
}

TEST_F(Keyboard, FillsInTheTablesAndRulesOfAPlan) {
  press(Qt::Key_F7, Qt::ShiftModifier);
  tab_to("quotes");
  press(Qt::Key_Home, Qt::ControlModifier);
  press(Qt::Key_End);
  type("4000");
  press(Qt::Key_Return);
  EXPECT_TRUE(document().text().contains("buy: 4000 EUR")) << document().text();
  tab_to("objectives.availability");
  fill_fields({"99.95 %", "4"});
  EXPECT_EQ(yaml_value_at({"objectives", "availability"}), "99.95 %");
  EXPECT_EQ(yaml_value_at({"costs", "lifetime"}), "4y");
}

TEST_F(Keyboard, FillsInTheSimulationSettings) {
  press(Qt::Key_F6);
  tab_to("settings");
  press(Qt::Key_Space);
  tab_to("runs");
  fill_fields({"128", "90d", "7"});
  press(Qt::Key_R, Qt::ControlModifier);
  wait_until_idle();
  const Campaign& campaign = window().results_page().result_without_symmetry_averaging()->campaign;
  EXPECT_EQ(campaign.runs, 128U);
  EXPECT_EQ(campaign.horizon_s, 90 * 86400.0);
  EXPECT_EQ(campaign.seed, 7U);
}

TEST_F(Keyboard, AnswerFieldHasTheFocusInEveryCalculationExercise) {
  int calculations = 0;
  for (const QString& path : lesson_paths_for_ui_language()) {
    const Lesson lesson = read_lesson(to_utf8(path));
    if (std::ranges::count(lesson.steps, StepAction::calculation_exercise, &LessonStep::action) ==
        0)
      continue;
    window().lessons().begin_lesson(path);
    LessonPanel& panel = window().lesson_panel();
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
      if (step > 0) panel.next_step();
      if (panel.step().action != StepAction::calculation_exercise) continue;
      ++calculations;
      type("99.95");
      EXPECT_EQ(panel.exercise_box().typed_answer(), "99.95") << to_utf8(path);
      EXPECT_FALSE(window().break_it().is_active());
    }
    panel.end_lesson();
  }
  EXPECT_GE(calculations, 1);
}

TEST_F(Keyboard, ShortcutsWithoutAModifierWorkOnlyInTheirOwnView) {
  window().canvas().setFocus();
  type(".,");
  EXPECT_FALSE(window().break_it().is_active());
  press(Qt::Key_F9);
  type(".");
  const double stepped_s = window().break_it().playback().now_s();
  EXPECT_GT(stepped_s, 0.0);
  press(Qt::Key_F6);
  type(".");
  EXPECT_EQ(window().break_it().playback().now_s(), stepped_s);
  // Any other shortcut on a key that types or deletes text must be limited to one widget.
  for (const auto& [name, action] : window().actions()) {
    const QKeyCombination keys = action->shortcut()[0];
    const bool is_typing_key = (keys.keyboardModifiers() & ~Qt::ShiftModifier) == 0 &&
                               (keys.key() < Qt::Key_F1 || keys.key() > Qt::Key_F12);
    if (action->shortcut().isEmpty() || !is_typing_key || !action->isEnabled()) continue;
    EXPECT_EQ(action->shortcutContext(), Qt::WidgetShortcut) << to_utf8(name);
  }
}

}  // namespace
}  // namespace nines::gui::test::keyboard_test
