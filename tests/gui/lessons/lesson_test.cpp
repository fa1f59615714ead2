// Tests lessons in the GUI, both presented to a class and worked through by a student alone.
#include <QDialog>
#include <QPlainTextEdit>

#include "gui/pages/page_view.hpp"
#include "gui/style/formatting.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"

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
  /// The lessons of 0.4.0 have more kinds of steps than today's.
  void begin_earlier_edition(std::size_t index) {
    window().lessons().begin_lesson(
        to_qstring(earlier_edition_paths(bundled_lesson_paths("en")[index]).front()));
  }
  QString text_of_widget(const char* name) {
    return window().findChild<QTextBrowser*>(name)->toPlainText();
  }
};

TEST_F(LessonUi, FailoverDemonstrationCanBeReplayed) {
  MainWindow& w = window();
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[3]);
  LessonPanel& panel = w.lesson_panel();
  panel.select_answer(2);
  press("deed");
  panel.set_failure_stage(LessonPanel::FailureStage::awaits_button);  // as after a long wait
  for (int replay = 0; replay < 2; ++replay) {
    press("deed");
    EXPECT_FALSE(panel.findChild<QPushButton*>("next")->isEnabled());
    while (panel.failure_stage() == LessonPanel::FailureStage::playing) w.break_it().advance(0.1);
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
  begin_earlier_edition(13);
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
  EXPECT_TRUE(exercise_goals_text().ends_with("Cost at most 22,000 EUR; now 28,000 EUR"))
      << exercise_goals_text();
  press("previous");
  press("next");  // returning to the exercise restores the student's edits
  select_and_press("server-2", "exercise-delete");
  EXPECT_TRUE(exercise_goals_text().ends_with("now 25,000 EUR")) << exercise_goals_text();
  select_and_press("server-4", "exercise-delete");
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
  press("close-lesson");
  ASSERT_TRUE(w.open(path_in_home("kim.yaml")));
  wait_until_idle();
  EXPECT_EQ(w.lesson_panel().progress().step_index, 4U);
}

TEST_F(LessonUi, KeepsTheFirstAnswerAndPromptsIfItCannotBeRemembered) {
  MainWindow& w = window();
  write_file_bytes(path_in_home("lessons"), "");  // takes the place of the folder
  w.lessons().begin_lesson(lesson_paths_for_ui_language()[12]);
  w.lesson_panel().select_answer(0);
  press("deed");
  w.lesson_panel().next_step();
  w.lesson_panel().previous_step();
  w.lesson_panel().select_answer(1);
  EXPECT_EQ(w.lesson_panel().progress().current_attempt().answer_index, 0U);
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
