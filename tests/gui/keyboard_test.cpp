// Every form can be filled in by keyboard alone. Keys go to whichever widget has the focus.
#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

#include "gui/style/words.hpp"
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

QStringList keys_of(const QTreeWidgetItem* row) {
  QStringList keys;
  for (; row != nullptr; row = row->parent()) keys.prepend(row->text(0));
  return keys;
}

class Keyboard : public Window {
 protected:
  void SetUp() override {
    Window::SetUp();
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    document().copy(kShop, "shop.yaml");
    settle();
    ASSERT_TRUE(document().topology());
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
  /// Types into one field after the other, with Tab behind each value.
  void fill(const QStringList& values) {
    for (const QString& value : values) {
      type(value);
      press(Qt::Key_Tab);
    }
  }
  void tab_to(const QString& name) {
    for (int i = 0; i < 100 && focused_name() != name && focused()->objectName() != name; ++i) {
      press(Qt::Key_Tab);
    }
    ASSERT_TRUE(focused_name() == name || focused()->objectName() == name) << utf8(name);
  }
  /// Selects a part in the outline.
  void select(const QString& name) {
    press(Qt::Key_2, Qt::AltModifier);
    QTableWidget& outline = window().outline();
    tab_to("outline");
    press(Qt::Key_Home, Qt::ControlModifier);
    const auto current = [&] {
      return outline.item(outline.currentRow(), 1)->data(Qt::UserRole).toString();
    };
    for (int i = 0; i < outline.rowCount() && current() != name; ++i) press(Qt::Key_Down);
    ASSERT_EQ(current(), name);
  }
  std::string written(const KeyPath& path) {
    const Node* const node = find_node(document().loaded().root, path);
    return node != nullptr ? node->text : "nothing";
  }
};

TEST_F(Keyboard, FillsInTheBriefFormOfAService) {
  press(Qt::Key_0, Qt::AltModifier);
  fill({"400/s", "20/s", "99.99 %"});
  EXPECT_EQ(written({"services", "shop", "workload", "reads"}), "400/s");
  EXPECT_EQ(written({"services", "shop", "workload", "writes"}), "20/s");
  EXPECT_EQ(written({"objectives", "availability"}), "99.99 %");
  EXPECT_FALSE(window().playback().active());
  press(Qt::Key_Backtab, Qt::ShiftModifier);
  type("99.9 %");
  press(Qt::Key_Return);
  EXPECT_EQ(written({"objectives", "availability"}), "99.9 %");
  EXPECT_EQ(focused_name(), "Objective");
}

TEST_F(Keyboard, FillsInTheBriefFormsOfPartsAndGroups) {
  select("db-1");
  press(Qt::Key_0, Qt::AltModifier);
  press(Qt::Key_Down);  // from rack-a to rack-b
  EXPECT_EQ(focused_name(), "Rack");
  tab_to("Serves");
  fill({"250/s", "120d", "1.5h"});
  press(Qt::Key_Space);  // "Add a failure"
  tab_to("hardware mttf");
  fill({"5y", "8h"});
  const auto& components = document().shown().components;
  const auto db = std::ranges::find(components, "db-1", &TopologyComponent::name);
  EXPECT_EQ(components.at(db->domains.at(0)).own_name(), "rack-b");
  EXPECT_EQ(written({"components", "db-1", "capacity"}), "250/s");
  EXPECT_EQ(written({"components", "db-1", "failures", "crash", "mttf"}), "120d");
  EXPECT_EQ(written({"components", "db-1", "failures", "crash", "mttr"}), "1.5h");
  EXPECT_EQ(written({"components", "db-1", "failures", "hardware", "mttf"}), "5y");
  EXPECT_EQ(written({"components", "db-1", "failures", "hardware", "mttr"}), "8h");

  select("domain:rack-b");
  press(Qt::Key_0, Qt::AltModifier);
  fill({"10y", "30min"});
  EXPECT_EQ(written({"domains", "rack-b", "failures", "power", "mttf"}), "10y");
  EXPECT_EQ(written({"domains", "rack-b", "failures", "power", "mttr"}), "30min");
  for (const auto& [group, key, value] :
       {std::tuple("web", "need", "2"), {"db", "takeover", "45s"}}) {
    select(group);
    press(Qt::Key_0, Qt::AltModifier);
    fill({value});
    EXPECT_EQ(written({"groups", group, key}), value);
  }
}

/// Setting one part of a range apart changes the form's title and the paths of its fields.
TEST_F(Keyboard, KeepsTheFocusWhenTheBriefFormIsRebuilt) {
  select("web-2");
  press(Qt::Key_0, Qt::AltModifier);
  tab_to("to-all");
  press(Qt::Key_Right);
  tab_to("crash mttf");
  fill({"7d", "9h"});
  EXPECT_EQ(written({"components", "web-2", "failures", "crash", "mttf"}), "7d");
  EXPECT_EQ(written({"components", "web-2", "failures", "crash", "mttr"}), "9h");
}

TEST_F(Keyboard, AClickIntoAnotherFieldKeepsBothValues) {
  press(Qt::Key_0, Qt::AltModifier);
  type("400/s");
  QWidget* const writes = window().findChild<BriefForm*>()->findChildren<QLineEdit*>().at(1);
  QTest::mouseClick(window().windowHandle(), Qt::LeftButton, {},
                    writes->mapTo(&window(), writes->rect().center()));
  fill({"20/s"});
  EXPECT_EQ(written({"services", "shop", "workload", "reads"}), "400/s");
  EXPECT_EQ(written({"services", "shop", "workload", "writes"}), "20/s");
}

/// Tabs through all fields of All properties. Each line of text gets a number of its own, and each
/// list its last word, except the lists that decide which other fields there are.
TEST_F(Keyboard, FillsInEveryFieldOfAllProperties) {
  int number = 1000;
  for (const QString thing : {"", "db-1", "users", "domain:rack-a", "web", "db", "shop"}) {
    document().copy(kShop, "shop.yaml");
    if (!thing.isEmpty()) select(thing);
    press(Qt::Key_5, Qt::AltModifier);
    QTreeWidget& tree = *window().sheet().tree();
    press(Qt::Key_Home);
    for (int i = 0; i < 20 && (tree.currentItem()->flags() & Qt::ItemIsEditable) == 0; ++i) {
      press(Qt::Key_Down);
    }
    press(Qt::Key_F2);
    std::vector<std::pair<QStringList, QString>> typed;
    QList<QStringList> visited;
    for (int field = 0; focused() != &tree && tree.isAncestorOf(focused()); ++field) {
      ASSERT_LT(field, 300) << utf8(tree.currentItem()->text(0));
      const QStringList keys = keys_of(tree.currentItem());
      visited << keys;
      const auto* const list = qobject_cast<QComboBox*>(focused());
      const bool decides =
          keys.back() == "kind" || keys.back() == "policy" || tree.currentItem()->childCount() > 0;
      if (list == nullptr) {
        typed.emplace_back(keys, QString::number(++number) + ".5");
        type(typed.back().second);
      } else if (!decides) {
        typed.emplace_back(keys, list->itemText(list->count() - 1));
        for (int i = list->currentIndex() + 1; i < list->count(); ++i) press(Qt::Key_Down);
      }
      press(Qt::Key_Tab);
    }
    EXPECT_GE(typed.size(), 2U) << utf8(thing);
    for (QTreeWidgetItemIterator row(&tree, QTreeWidgetItemIterator::Editable); *row != nullptr;
         ++row) {
      EXPECT_TRUE(visited.contains(keys_of(*row)))
          << "Tab skipped " << utf8(keys_of(*row).join('.'));
    }
    // The rows are rebuilt from the document after each change.
    for (const auto& [keys, value] : typed) {
      const QTreeWidgetItem* const row = window().sheet().row(keys);
      EXPECT_TRUE(row != nullptr && row->text(1) == value &&
                  text(document().text()).contains(value))
          << utf8(thing + ": " + keys.join('.') + " = " + value);
    }
  }
}

TEST_F(Keyboard, TabLeavesAFieldWhoseCompletionsAreShown) {
  select("db-1");
  press(Qt::Key_5, Qt::AltModifier);
  QTreeWidget& tree = *window().sheet().tree();
  tree.setCurrentItem(window().sheet().row({"needs"}), 0);
  type("db-2");
  ASSERT_NE(QApplication::activePopupWidget(), nullptr);
  press(Qt::Key_Tab);
  EXPECT_EQ(written({"components", "db-1", "needs"}), "db-2");
  EXPECT_EQ(QApplication::activePopupWidget(), nullptr);
  EXPECT_TRUE(tree.isAncestorOf(focused()) && focused() != &tree && focused_name() != "needs");
}

TEST_F(Keyboard, TypesIntoTheText) {
  press(Qt::Key_6, Qt::AltModifier);
  press(Qt::Key_End, Qt::ControlModifier);
  type("title: 1.5, 2");
  EXPECT_TRUE(wait_for([&] { return written({"title"}) == "1.5, 2"; }));
}

TEST_F(Keyboard, FillsInThePlanForm) {
  press(Qt::Key_F7, Qt::ShiftModifier);
  tab_to("values of web");
  fill({"2, 3, 5"});
  EXPECT_EQ(focused()->objectName(), "remove web");
  for (int i = 0; i < 3 && focused()->objectName() != "add-factor"; ++i) press(Qt::Key_Tab);
  EXPECT_EQ(focused()->objectName(), "add-factor");
  press(Qt::Key_Tab);
  fill({"99.95 %", "3", "150 ms", "40"});
  const Question asked = window().findChild<PlanForm*>()->question();
  EXPECT_EQ(asked.factors.at(0).second, "2, 3, 5");
  const decltype(asked.objectives) objectives{{"availability", "99.95 %"},
                                              {"outages_per_year", "3"},
                                              {"response_time_s", "150 ms"},
                                              {"lost_writes_per_year", "40"}};
  EXPECT_EQ(asked.objectives, objectives);
}

TEST_F(Keyboard, FillsInTheSettingsOfARun) {
  press(Qt::Key_F6);
  tab_to("settings");
  press(Qt::Key_Space);
  tab_to("runs");
  fill({"128", "90d", "7"});
  press(Qt::Key_R, Qt::ControlModifier);
  settle();
  const Campaign& campaign = window().results().result()->campaign;
  EXPECT_EQ(campaign.runs, 128U);
  EXPECT_EQ(campaign.horizon_s, 90 * 86400.0);
  EXPECT_EQ(campaign.seed, 7U);
}

TEST_F(Keyboard, TheAnswerOfEveryCalculationHasTheFocus) {
  int calculations = 0;
  for (const QString& path : lesson_paths()) {
    const Lesson lesson = read_lesson(utf8(path));
    if (std::ranges::count(lesson.steps, Deed::calculate, &LessonStep::deed) == 0) continue;
    window().begin_lesson(path);
    LessonPanel& panel = window().lesson();
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
      if (step > 0) panel.next();
      if (panel.step().deed != Deed::calculate) continue;
      ++calculations;
      type("99.95");
      EXPECT_EQ(panel.exercise().typed(), "99.95") << utf8(path);
      EXPECT_FALSE(window().playback().active());
    }
    panel.end();
  }
  EXPECT_GE(calculations, 1);
}

TEST_F(Keyboard, KeysWithoutAModifierActOnlyInTheirView) {
  window().canvas().setFocus();
  type(".,");
  EXPECT_FALSE(window().playback().active());
  press(Qt::Key_F9);
  type(".");
  const double stepped_s = window().playback().playback()->now_s();
  EXPECT_GT(stepped_s, 0.0);
  press(Qt::Key_F6);
  type(".");
  EXPECT_EQ(window().playback().playback()->now_s(), stepped_s);
  // No other action has a key that types or deletes, unless it belongs to one widget.
  for (const auto& [name, action] : window().actions()) {
    const QKeyCombination keys = action->shortcut()[0];
    const bool is_plain = (keys.keyboardModifiers() & ~Qt::ShiftModifier) == 0 &&
                          (keys.key() < Qt::Key_F1 || keys.key() > Qt::Key_F12);
    if (action->shortcut().isEmpty() || !is_plain || !action->isEnabled()) continue;
    EXPECT_EQ(action->shortcutContext(), Qt::WidgetShortcut) << utf8(name);
  }
}

}  // namespace
}  // namespace nines::gui::test::keyboard_test
