// Tests that a student can finish every bundled lesson, with mistakes on the way.
#include <QRadioButton>

#include "gui/break_it/traffic_chart.hpp"
#include "tests/gui/plan/user_input.hpp"

namespace nines::gui::test::walkthrough_test {
namespace {

using FailureStage = LessonPanel::FailureStage;

class LessonWalkthrough : public UserInputTest {
 protected:
  void SetUp() override {
    UserInputTest::SetUp();
    window().resize(1366, 744);
  }
  LessonPanel& panel() { return window().lesson_panel(); }
  bool is_solved() { return panel().progress().current_grade().value_or(Grade{}).is_correct; }
  template <class Button>
  QList<Button*> visible_buttons(const QString& name = {}) {
    QTest::qWait(1);
    QList<Button*> buttons = panel().findChildren<Button*>(name);
    buttons.removeIf([](const Button* button) { return !button->isVisible(); });
    return buttons;
  }
  void click_and_wait(const QString& button) {
    click(button);
    wait_until_idle();
  }
  QPointF position_of(const QString& name) {
    const CanvasScene& scene = window().scene();
    if (scene.area_items().contains(name))
      return scene.area_items().at(name)->title_box().topLeft() + QPointF(40, 16);
    if (const auto edge = scene.edges().find(name); edge != scene.edges().end())
      return edge->second->route().boundingRect().center();
    return component_position(name);
  }
  void click_on_canvas(const QString& name, Qt::KeyboardModifiers keys = {}) {
    QTest::qWait(1);
    QTest::mouseClick(window().canvas().viewport(), Qt::LeftButton, keys,
                      window().canvas().mapFromScene(position_of(name)));
  }
  void edit_design(const QString& name, const QString& button) {
    click_on_canvas(name);
    click_and_wait("exercise-" + button);
  }

  /// Takes the first answer, which is mostly wrong.
  void predict_and_watch(const LessonStep& step) {
    if (!step.answers.empty()) {
      EXPECT_FALSE(visible<QPushButton>("deed").isEnabled());
      EXPECT_FALSE(window().break_it().is_active()) << "the run gives the answer away";
      QRadioButton* const first = visible_buttons<QRadioButton>().front();
      QTest::mouseClick(first, Qt::LeftButton, {}, {8, first->height() / 2});
      click_and_wait("deed");
    }
    if (step.action == StepAction::inject_failures) {
      panel().failure_stage() == FailureStage::awaits_click
          ? click_on_canvas(to_qstring(step.failure.causes.front().subject))
          : click("deed");
      ASSERT_EQ(panel().failure_stage(), FailureStage::playing);
      click_on_canvas(window().scene().component_items().begin()->first);  // changes nothing
      EXPECT_EQ(window().break_it().playback().injections().size(), step.failure.causes.size());
      EXPECT_EQ(window().findChild<TrafficChart*>("chart-before-fix")->isVisible(),
                step.design_before_fix != nullptr);
      click("deed");  // skips to the end
      ++failure_count_;
    }
    ASSERT_TRUE(wait_for([&] { return panel().progress().current_grade().has_value(); }));
    const Grade grade = panel().progress().current_grade().value_or(Grade{});
    EXPECT_TRUE(step.answers.empty() || first_correct_answer(step, grade.result));
    mistake_count_ += !step.answers.empty() && !grade.is_correct ? 1 : 0;
  }

  void try_each_fix() {
    for (qsizetype i = 0; i < visible_buttons<QPushButton>("fix").size(); ++i) {
      EXPECT_FALSE(is_solved());
      QTest::mouseClick(visible_buttons<QPushButton>("fix")[i], Qt::LeftButton);
      wait_until_idle();
      mistake_count_ += is_solved() ? 0 : 1;
    }
  }

  void build(const std::string& solution) {
    const auto move_to = [&](const char* name, const char* rack) {
      drag_on_canvas(position_of(name), {window().scene().area_items().at(rack)->box().center().x(),
                                         position_of(name).y()});
      wait_until_idle();
    };
    if (solution.contains("three-tiers")) {
      for (const char* name : {"lb-1", "web-1", "db-1", "web-1"}) edit_design(name, "twin");
    } else if (solution.contains("across-racks")) {
      move_to("web-2", "domain:rack-2");
      move_to("db-1", "domain:rack-1");
    } else if (solution.contains("two-servers")) {
      edit_design("server-1", "twin");
    } else {
      edit_design("domain:site-1", "twin");
      EXPECT_FALSE(is_solved()) << "it is over the budget";
      for (const char* name : {"server-2", "server-4"}) edit_design(name, "delete");
    }
  }

  void answer_wrongly_then_rightly(const LessonStep& step) {
    const LessonStepResult solution = grade_reference_solution(step, false).result;
    if (step.action == StepAction::calculation_exercise) type("figure", "3");
    if (step.action == StepAction::find_exercise) click("check");
    wait_until_idle();
    EXPECT_FALSE(is_solved());
    ++mistake_count_;
    click("hint");
    if (step.action == StepAction::calculation_exercise) {
      const double value = solution.metrics.at(step.grading_metric);
      type("figure", step.grading_metric == "downtime"
                         ? QString("%1 hours per year").arg(value / 3600, 0, 'f', 1)
                         : QString("about %1 percent").arg(100 * value, 0, 'f', 4));
      return wait_until_idle();
    }
    for (const std::string& name : solution.weak_point_names)
      click_on_canvas(to_qstring(name), Qt::ControlModifier);
    click_and_wait("check");
  }

  void finish_step() {
    const LessonStep step = panel().step();
    SCOPED_TRACE(panel().lesson().title + ": " + step.title);
    wait_until_idle();
    if (step.action == StepAction::design_exercise) {
      step.fixes.empty() ? build(step.comparison_or_solution_design->file_name) : try_each_fix();
      change_count_ += document().text() != step.design->yaml ? 1 : 0;
    } else {
      is_exercise(step.action) ? answer_wrongly_then_rightly(step) : predict_and_watch(step);
    }
    EXPECT_TRUE(is_solved() || !is_exercise(step.action));
    EXPECT_FALSE(visible<QTextBrowser>("lesson").toPlainText().contains('{'));
    EXPECT_EQ(window().size(), QSize(1366, 744));
    click("next");
  }

  int failure_count_ = 0;
  int change_count_ = 0;
  int mistake_count_ = 0;
};

TEST_F(LessonWalkthrough, AllLessonsAreFinishedByMouseAndEachLeadsToTheNext) {
  const std::vector<QString> paths = lesson_paths_for_ui_language();
  ASSERT_EQ(paths.size(), 15U);
  window().lessons().begin_lesson(paths.front());
  for (const QString& path : paths) {
    ASSERT_EQ(to_qstring(panel().lesson().path), path);
    failure_count_ = change_count_ = mistake_count_ = 0;
    for (std::size_t s = 0; s < panel().lesson().steps.size(); ++s) finish_step();
    EXPECT_GE(failure_count_, 2) << to_utf8(path);
    EXPECT_GE(change_count_, 1) << to_utf8(path);
    EXPECT_GE(mistake_count_, 1) << to_utf8(path);
    click_and_wait(path == paths.back() ? "close-lesson" : "next-lesson");
  }
  EXPECT_FALSE(window().workspace().panels.is_presenting);
}

TEST_F(LessonWalkthrough, LessonIsFinishedByKeyboardAlone) {
  window().activateWindow();
  ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
  const auto press = [&](Qt::Key key) {
    QTest::keyClick(QApplication::focusWidget(), key);
    wait_until_idle();
  };
  const auto tab_to_and_press = [&](const QWidget* button) {
    for (int i = 0; i < 60 && !button->hasFocus(); ++i) press(Qt::Key_Tab);
    ASSERT_TRUE(button->hasFocus()) << to_utf8(button->objectName());
    press(Qt::Key_Space);
  };
  const auto break_skip_and_go_on = [&] {
    ASSERT_EQ(panel().failure_stage(), FailureStage::awaits_click);
    press(Qt::Key_Return);
    tab_to_and_press(&visible("deed"));
    tab_to_and_press(&visible("next"));
  };
  window().lessons().begin_lesson(lesson_paths_for_ui_language()[3]);
  tab_to_and_press(visible_buttons<QRadioButton>().front());
  tab_to_and_press(&visible("deed"));
  break_skip_and_go_on();
  tab_to_and_press(visible_buttons<QPushButton>("fix").back());
  tab_to_and_press(&visible("next"));
  break_skip_and_go_on();
  EXPECT_TRUE(visible<QTextBrowser>("last-page").toPlainText().contains("1 of 2 correct"));
}

TEST_F(LessonWalkthrough, ProgressIsRememberedUntilTheStudentStartsAgain) {
  const QString path = lesson_paths_for_ui_language()[3];
  window().lessons().begin_lesson(path);
  finish_step();
  try_each_fix();
  SetUp();  // restarts the GUI with the same settings folder
  window().lessons().begin_lesson(path);
  wait_until_idle();
  EXPECT_EQ(panel().progress().step_index, 1U);
  EXPECT_TRUE(is_solved());
  EXPECT_TRUE(visible_buttons<QPushButton>("fix").back()->isChecked());
  EXPECT_EQ(panel().progress().homework.attempts[0].answer_index, 0U);
  QTimer::singleShot(
      0, [&] { window().findChild<QMessageBox*>()->button(QMessageBox::Yes)->click(); });
  window().findChild<QPushButton*>("restart-lesson")->click();
  EXPECT_TRUE(panel().progress().homework.attempts[0].is_empty());
}

}  // namespace
}  // namespace nines::gui::test::walkthrough_test
