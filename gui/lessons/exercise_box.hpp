// A widget that lists the goals of an exercise, marked as met or not, and the controls to solve it.
#pragma once

#include <QBoxLayout>
#include <QLineEdit>
#include <QPushButton>

#include "gui/style/painted_page.hpp"
#include "studies/teaching/lesson/grading.hpp"

namespace nines::gui {

class ExerciseBox final : public QWidget {
  Q_OBJECT
 public:
  ExerciseBox();
  /// `grade` is the result for the current design or answer, or null if that has not been checked.
  void show_exercise(const LessonStep& step, const StudentStepAttempt& attempt, const Grade* grade);
  /// Marks the offered fix whose design is `yaml`, if there is one.
  void show_chosen_fix(const LessonStep& step, const std::string& yaml);
  /// Gives the keyboard focus to the answer field, if the exercise has one.
  void focus_answer();
  void set_grading_in_progress(bool checking);
  std::string typed_answer() const { return answer_edit_->text().trimmed().toStdString(); }
  void set_typed_answer(const std::string& answer) {
    answer_edit_->setText(QString::fromStdString(answer));
  }

 Q_SIGNALS:
  void check_requested();
  void fix_chosen(std::size_t index);
  void hint_requested();
  void solution_requested();
  /// Asks the main window to trigger one of its actions: "twin" (clone), "delete" or "undo".
  void window_action_requested(const QString& action_name);

 private:
  PaintedPageView* goals_view_;
  QLineEdit* answer_edit_;
  QWidget* design_edit_buttons_;
  QVBoxLayout* fixes_layout_ = new QVBoxLayout;
  std::vector<QPushButton*> fix_buttons_;
  QPushButton* hint_button_;
  QPushButton* solution_button_;
  QPushButton* check_button_;
};

}  // namespace nines::gui
