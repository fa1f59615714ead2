// Tests that a teacher sets an exercise, students save and hand it in, and the teacher grades it.
#include <QFileDialog>
#include <QPlainTextEdit>
#include <QTimer>

#include "gui/lessons/grading_dialog.hpp"
#include "tests/gui/plan/user_input.hpp"

namespace nines::gui::test::own_exercise_test {
namespace {

constexpr const char* kPricedServer = R"(nines: 1
components:
  users: {kind: client}
  web-1: {kind: node, failures: {crash: {mttf: 99h, mttr: 1h}}, cost: {buy: 1000 USD}}
groups:
  web: {policy: active_active, members: [web-1]}
services:
  site: {from: users, through: web}
)";

class OwnExercise : public UserInputTest {
 protected:
  /// Clicks `button`, and gives the next file dialogs these names in the home folder.
  void click_and_choose_files(const QString& button, QStringList names) {
    QTimer answer;
    answer.callOnTimeout([&] {
      auto* const dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
      if (dialog == nullptr || names.isEmpty()) return;
      dialog->findChild<QLineEdit*>("fileNameEdit")->setText(path_in_home(names.takeFirst()));
      static_cast<QDialog*>(dialog)->accept();
    });
    answer.start(5);
    click(button);
    EXPECT_TRUE(wait_for([&] { return names.isEmpty(); }));
    wait_until_idle();
  }
  void fill(const QString& field, const QString& text) {
    visible<QLineEdit>(field).selectAll();
    QTest::keyClicks(&visible<QLineEdit>(field), text);
  }
  void double_the_server() {
    drag_on_canvas(component_position("web-1"), component_position("web-1"));
    click("exercise-twin");
    wait_until_idle();
  }
  /// Returns the share of the requests that then fail.
  double break_the_server() {
    drag_on_canvas(component_position("web-1"), component_position("web-1"));
    click("deed");
    return window().break_it().period().failed_share;
  }
  void hand_in(const QString& name, const QString& file) {
    click("next");
    type("pupil", name);
    click_and_choose_files("hand-in", {file});
    click("close-lesson");
  }
};

TEST_F(OwnExercise, GoesFromTheTeacherToTheStudentsAndBack) {
  document().open_text_as_unmodified(kPricedServer, "server.yaml");
  window().show_page(Page::lessons);
  click("set-exercise");
  fill("Title", "Four nines: #1");
  QTest::keyClicks(&visible<QPlainTextEdit>("Question"), "Is *one* {server} enough?");
  fill("Availability, at least", "98");
  fill("Budget", "2,000");
  click("save-exercise");
  EXPECT_TRUE(wait_for([&] { return contains_text(window(), "already meets these goals"); }));
  fill("Availability, at least", "99.9");
  visible<QComboBox>("Failure to try").setCurrentText("web-1");
  click_and_choose_files("save-exercise", {"exercise.yaml"});
  ASSERT_TRUE(QDir(home_folder_).mkpath("answers"));

  // Ann stops after her fix, and continues from the saved file.
  ASSERT_TRUE(window().open(path_in_home("exercise.yaml")));
  EXPECT_GT(break_the_server(), 0.0);
  click("next");
  const QString text = visible<QTextBrowser>("lesson").toPlainText();
  EXPECT_TRUE(text.contains("Is *one* {server} enough?")) << to_utf8(text);
  EXPECT_TRUE(text.contains("web-1: 1000 USD")) << to_utf8(text);
  double_the_server();
  click_and_choose_files("save-answers", {"draft.yaml"});
  click("end-lesson");
  ASSERT_TRUE(window().open(path_in_home("draft.yaml")));
  wait_until_idle();
  EXPECT_TRUE(design_contains("web-2"));
  click("next");
  EXPECT_EQ(break_the_server(), 0.0);
  hand_in("Ann", "answers/ann.yaml");

  // Bob, on a computer of his own, gives up.
  QDir(path_in_home("lessons")).removeRecursively();
  ASSERT_TRUE(window().open(path_in_home("exercise.yaml")));
  break_the_server();
  click("next");
  wait_until_idle();
  click("next");
  EXPECT_EQ(break_the_server(), 1.0);
  hand_in("=Bob", "answers/bob.yaml");

  write_file_bytes(path_in_home("answers/cut.yaml"), "nines-homework: 1\nlesson: [");
  QFile::copy(path_in_home("exercise.yaml"), path_in_home("answers/exercise.yaml"));
  click_and_choose_files("grade", {"exercise.yaml", "answers"});
  const auto& table = visible<QTableWidget>("grades");
  EXPECT_TRUE(wait_for([&] { return !window().findChild<GradingDialog*>()->is_grading(); }));
  QStringList scores;
  for (int row = 0; row < table.rowCount(); ++row)
    scores << table.item(row, 0)->text() + ": " + table.item(row, 1)->text();
  EXPECT_EQ(to_utf8(scores.join("; ")), "Ann: 1 of 1; =Bob: 0 of 1; : unreadable");
  click_and_choose_files("export-grades", {"grades.csv"});
  EXPECT_TRUE(read_file_bytes(path_in_home("grades.csv")).contains("'=Bob,0,1"));
}

}  // namespace
}  // namespace nines::gui::test::own_exercise_test
