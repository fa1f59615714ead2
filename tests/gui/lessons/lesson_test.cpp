// Tests lessons in the GUI, both presented to a class and worked through by a student alone.
#include <QDialog>
#include <QPlainTextEdit>

#include "gui/pages/page_view.hpp"
#include "gui/style/formatting.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/test_size.hpp"

namespace nines::gui::test::lesson_test {
namespace {

constexpr const char* kSchoolYaml = R"(nines: 1
components:
  class: {kind: client}
  router: {kind: router, failures: {any: {afr: 6 %, mttr: 1d}}}
  switch: {kind: switch, failures: {any: {afr: 3 %, mttr: 1d}}}
  server-[1..2]: {kind: node, failures: {any: {mttf: 90d, mttr: 4h}}}
links:
  uplink: {between: [class, router]}
  trunk: {between: [router, switch]}
  cable: {between: [switch, server-*]}
groups: {servers: {policy: active_active, members: server-*}}
services: {homework: {from: class, through: servers}}
objectives: {availability: 99.99 %}
)";

class LessonUi : public MainWindowTest {
 protected:
  void press(const char* name) {
    auto* button = window().findChild<QPushButton*>(name);
    ASSERT_TRUE(button != nullptr && button->isVisible() && button->isEnabled()) << name;
    button->click();
    wait_until_idle();
  }
  void select_and_press(const QString& element, const char* button_name) {
    window().scene().select({element});
    press(button_name);
  }
  std::string exercise_goals_text() {
    return to_utf8(window()
                       .findChild<PaintedPageView*>("goals")
                       ->page()
                       .screen_reader_texts()
                       .join("; ")
                       .replace(QChar(0x00A0), ' '));
  }
  QString text_of_widget(const char* name) {
    return window().findChild<QTextBrowser*>(name)->toPlainText();
  }
};

/// Picks the first answer to each quiz question. The step's computed result decides which is right.
TEST_F(LessonUi, BundledLessonsRunFromTheFirstToTheLastStep) {
  const std::vector<std::vector<int>> correct_answers{{-1, 2, 0}, {1, 2},    {1, 1, 2},   {1, 2},
                                                      {0, 1},     {1, 2, 1}, {1, 1},      {1, 0, 2},
                                                      {2, 2},     {1, 1},    {2, 1, 2, 2}};
  MainWindow& w = window();

  LessonPanel& panel = w.lesson_panel();
  const std::vector<QString> paths = lesson_paths_for_ui_language();
  for (std::size_t l = 0; l < correct_answers.size(); ++l) {
    const bool is_slow = l == 7 || l == 9;  // these two take as long as all other lessons together
    if (nines::test::quick_or_long(is_slow, false)) continue;
    w.lessons().begin_lesson(paths[l]);
    ASSERT_TRUE(panel.is_active()) << paths[l].toStdString();
    EXPECT_TRUE(w.workspace().panels.is_presenting);
    ASSERT_EQ(panel.lesson().steps.size(), correct_answers[l].size());
    for (std::size_t s = 0; s < correct_answers[l].size(); ++s) {
      const LessonStep step = panel.step();
      const std::string step_title = step.title;
      auto* next = panel.findChild<QPushButton*>("next");
      auto* action_button = panel.findChild<QPushButton*>("deed");
      if (!step.answers.empty()) {
        EXPECT_FALSE(action_button->isEnabled())
            << step_title << ": the action is enabled before an answer is chosen";
        panel.select_answer(0);
      }
      if (step.action != StepAction::none) action_button->click();
      // Pausing skips the rest of the playback.
      if (step.action == StepAction::inject_failures) w.playback_panel().pause();
      ASSERT_TRUE(wait_for([&] { return next->isEnabled(); })) << step_title;
      // Take the last radio buttons: those of the previous step may not have been deleted yet.
      const auto answer_buttons =
          panel.findChildren<QRadioButton*>().last(static_cast<qsizetype>(step.answers.size()));
      for (int i = 0; i < answer_buttons.size(); ++i) {
        EXPECT_EQ(answer_buttons[i]->text().startsWith(QStringLiteral("✓")),
                  i == correct_answers[l][s])
            << step_title;
      }
      const QString text = panel.findChild<QTextBrowser*>("lesson")->toPlainText();
      EXPECT_FALSE(text.contains('{')) << text.toStdString();
      next->click();
    }
    press("close-lesson");
    EXPECT_FALSE(panel.is_active());
    EXPECT_FALSE(w.workspace().panels.is_presenting);
  }
}

TEST_F(LessonUi, FailoverDemonstrationCanBeReplayed) {
  MainWindow& w = window();
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[3]);
  LessonPanel& panel = w.lesson_panel();
  panel.select_answer(1);
  auto* action_button = panel.findChild<QPushButton*>("deed");
  for (int replay = 0; replay < 2; ++replay) {
    action_button->click();
    EXPECT_FALSE(action_button->isEnabled());
    w.playback_panel().pause();  // skips the rest of the playback
    ASSERT_TRUE(wait_for([&] { return action_button->isEnabled(); }));
    EXPECT_EQ(panel.findChild<QLabel*>("verdict")->text(), "Correct.");
  }
}

TEST_F(LessonUi, EndingALessonRestoresThePreviouslyOpenDocument) {
  MainWindow& w = window();
  w.open_library_topology("web-shop");
  const QString path = path_in_home("own.yaml");
  ASSERT_TRUE(w.files().save_as(path));
  int prompts = 0;
  w.files().ask_about_changes = [&] {
    ++prompts;
    return SaveChoice::cancel;
  };
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[0]);
  // An edit made during a lesson step is discarded at the next step.
  w.canvas().add_palette_entry_to_design("node");
  w.lesson_panel().next_step();
  EXPECT_EQ(w.scene().find_component_item("node-1"), nullptr);
  w.lesson_panel().end_lesson();
  EXPECT_EQ(prompts, 0);
  EXPECT_EQ(document().path(), path);
  EXPECT_FALSE(document().is_modified());
}

TEST_F(LessonUi, StudentCompletesTheExercisesAndSavesTheHomework) {
  MainWindow& w = window();
  w.resize(1366, 744);
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[13]);
  auto* answer_field = w.findChild<QLineEdit*>("figure");
  answer_field->setText("3 h");
  press("check");
  EXPECT_EQ(exercise_goals_text(), "Calculate the downtime per year: too low");
  press("hint");
  EXPECT_TRUE(text_of_widget("lesson").contains("Hint 1: Work out the hours"));
  answer_field->setText("27 h");
  press("check");
  press("next");
  select_and_press("server-1", "exercise-twin");
  press("check");
  EXPECT_EQ(exercise_goals_text(),
            "At least 99.9 % available; now 99.9446 %; Cost at most 15,000 EUR; now 14,000 EUR");
  press("next");
  w.lesson_panel().select_answer(0);
  press("deed");
  press("next");
  select_and_press("server-1", "check");
  EXPECT_EQ(exercise_goals_text(),
            "Select the component that causes the most downtime: server-1 should not be selected");
  press("hint");
  press("solution");
  EXPECT_EQ(w.scene().selected_names(), QStringList{"domain:site-1"});
  press("next");
  select_and_press("domain:site-1", "exercise-twin");
  press("check");
  EXPECT_TRUE(exercise_goals_text().ends_with("Cost at most 22,000 EUR; now 28,000 EUR"))
      << exercise_goals_text();
  press("previous");
  press("next");  // returning to the exercise restores the student's edits
  select_and_press("server-2", "exercise-delete");
  EXPECT_EQ(exercise_goals_text(),
            "At least 99.99 % available; No single point of failure; Cost at most 22,000 EUR");
  select_and_press("server-4", "exercise-delete");
  press("check");
  EXPECT_EQ(w.size(), QSize(1366, 744));
  press("next");
  w.findChild<QLineEdit*>("pupil")->setText("Kim <b>");
  w.workspace().score.save_homework(path_in_home("kim.yaml"));
  w.workspace().score.save_score_sheet(path_in_home("kim.html"));
  w.workspace().score.save_score_sheet(path_in_home("kim.pdf"));
  EXPECT_TRUE(text_of_widget("last-page").contains("3 of 5 correct"));
  EXPECT_TRUE(read_file_bytes(path_in_home("kim.html")).contains("Kim &lt;b&gt;: 3 of 5 correct"));
  EXPECT_EQ(read_file_bytes(path_in_home("kim.html")).count("src=\"data:image/png"), 2);
  EXPECT_TRUE(read_file_bytes(path_in_home("kim.pdf")).startsWith("%PDF"));
  const Lesson& lesson = w.lesson_panel().lesson();
  const HomeworkSubmission submitted = read_homework(lesson, to_utf8(path_in_home("kim.yaml")));
  EXPECT_EQ(submitted.student_name, "Kim <b>");
  EXPECT_TRUE(grade_attempt(lesson.steps[4], submitted.attempts[4], false).is_correct);
  EXPECT_TRUE(submitted.attempts[3].saw_solution);
}

TEST_F(LessonUi, SinglePointsOfFailureAreSelectedAndFixedWithTheMouse) {
  MainWindow& w = window();
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[12]);
  for (int step = 1; step < 4; ++step) w.lesson_panel().next_step();
  wait_until_idle();
  const auto click = [&](QPointF at, Qt::KeyboardModifiers keys) {
    QTest::mouseClick(w.canvas().viewport(), Qt::LeftButton, keys, w.canvas().mapFromScene(at));
  };
  const auto rack = [&](const char* name) { return w.scene().area_items().at(name)->box(); };
  click(component_position("files-1"), {});
  click(rack("domain:rack-2").topLeft() + QPointF(30, 16), Qt::ControlModifier);
  press("check");
  EXPECT_EQ(exercise_goals_text(), "Select all single points of failure: rack-2 and files-1");
  press("next");
  for (const auto& [element, to] :
       {std::pair("web-2", "domain:rack-2"), std::pair("db-1", "domain:rack-1")}) {
    drag_on_canvas(component_position(element),
                   {rack(to).center().x(), component_position(element).y()});
  }
  press("check");
  EXPECT_TRUE(w.lesson_panel().progress().current_grade().value_or(Grade{}).is_correct)
      << exercise_goals_text();
}

TEST_F(LessonUi, KeepsTheFirstAnswerAndPromptsBeforeDiscardingExercises) {
  MainWindow& w = window();
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[12]);
  w.lesson_panel().select_answer(0);
  w.findChild<QPushButton*>("deed")->click();
  w.lesson_panel().next_step();
  w.lesson_panel().previous_step();
  w.lesson_panel().select_answer(1);
  EXPECT_EQ(w.lesson_panel().progress().current_attempt().answer_index, 0U);
  w.lesson_panel().next_step();
  press("check");
  QTimer::singleShot(0, [&] { w.findChild<QDialog*>()->reject(); });
  press("end-lesson");
  EXPECT_TRUE(w.lesson_panel().is_active());
}

TEST_F(LessonUi, CustomLessonStaysAvailableAfterItsFilesAreDeleted) {
  MainWindow& w = window();
  write_file_bytes(path_in_home("school.yaml"), kSchoolYaml);
  QImage picture(2000, 1000, QImage::Format_RGB32);
  picture.fill(Qt::red);
  ASSERT_TRUE(picture.save(path_in_home("our room.png")));
  write_file_bytes(
      path_in_home("own.yaml"),
      "nines-lesson: 1\ntitle: Our school\nauthor: Lee\nsteps:\n"
      "- {title: a, topology: school, text: '![](our room.png) **(DB)**를', question: q, "
      "answers: [{text: x, "
      "right: true}]}\n");
  ASSERT_TRUE(w.open(path_in_home("own.yaml")));
  w.lesson_panel().end_lesson();
  for (const char* name : {"own.yaml", "school.yaml", "our room.png"})
    QFile::remove(path_in_home(name));
  SetUp();  // restarts the GUI with the same settings folder
  QListWidgetItem* const first = window().workspace().lessons.lesson_list()->item(0);
  EXPECT_EQ(first->text(), "Our school");
  Q_EMIT window().workspace().lessons.lesson_list()->itemClicked(first);
  wait_until_idle();
  EXPECT_EQ(document().text(), kSchoolYaml);
  auto* text = window().findChild<QTextBrowser*>("lesson");
  const QImage screenshot = text->grab().toImage();
  EXPECT_EQ(screenshot.pixelColor(screenshot.width() / 2, 150), QColor(Qt::red));
  EXPECT_FALSE(text->toPlainText().contains('*'));
  EXPECT_LE(text->document()->size().width(), text->width());
  window().lesson_panel().select_answer(0);
  press("deed");
  EXPECT_EQ(window().findChild<QLabel*>("verdict")->text(), "Correct.");
}

TEST_F(LessonUi, DialogWithManyLessonErrorsFitsInTheWindow) {
  write_file_bytes(
      path_in_home("wrong.yaml"),
      "nines-lesson: 1\ntitle: t\nsteps:\n" + QByteArray("- {title: one, two}\n").repeated(40));
  QTimer::singleShot(0, [&] {
    auto* dialog = window().findChild<QDialog*>();
    EXPECT_LT(dialog->height(), window().height());
    EXPECT_EQ(dialog->findChild<QPlainTextEdit*>()->toPlainText().count("write \"one, two\""), 40);
    dialog->reject();
  });
  EXPECT_FALSE(window().open(path_in_home("wrong.yaml")));
}

TEST_F(LessonUi, AddingARedundantSwitchKeepsComponentsInTheirRows) {
  document().open_text_as_unmodified(kSchoolYaml, "school.yaml");
  const auto y_positions = [&] {
    std::vector<double> all;
    for (const char* name : {"class", "router", "switch", "server-1", "server-2"})
      all.push_back(component_position(name).y());
    return all;
  };
  const std::vector<double> before = y_positions();
  select_and_press("switch", "double");
  EXPECT_EQ(y_positions(), before);
  EXPECT_EQ(component_position("switch-2").y(), component_position("switch").y());
  EXPECT_EQ(component_position("server-1").y(), component_position("server-2").y());
  EXPECT_EQ(compute_spof_result(*document().validated_topology(), false).weak_point_names,
            std::vector<std::string>{"router"});
}

TEST_F(LessonUi, ReportsAnObjectiveMetInMostYearsAsMissedOnAverage) {
  document().open_text_as_unmodified(kSchoolYaml, "school.yaml");
  window().workspace().run_simulation();
  wait_until_idle();
  const QString summary =
      window().results_page().painted_summary().screen_reader_texts().join("\n");
  EXPECT_TRUE(summary.contains("missed on average", Qt::CaseInsensitive)) << to_utf8(summary);
}

TEST_F(LessonUi, ExactResultOfTwoOutOfThreeGivesEachPairAThirdOfTheDowntime) {
  window().files().open_as_unsaved_copy(
      to_qstring(nines::test::source_path("studies/lessons/designs/two-of-three.yaml")));
  window().results_page().solve_markov_chain();
  const auto* view = window().findChild<PageView*>("exact");
  ASSERT_TRUE(wait_for([&] { return view->accessibleDescription().contains("99.970200 %"); }));
  EXPECT_TRUE(view->accessibleDescription().contains("0.000298"));
  EXPECT_EQ(view->accessibleDescription().count("33.33 %"), 3);
}

}  // namespace
}  // namespace nines::gui::test::lesson_test
