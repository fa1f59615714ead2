// The panel that shows the current lesson step: its text, its question or exercise, and the grade.
#pragma once

#include <optional>
#include <vector>

#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

#include "gui/lessons/exercise_box.hpp"
#include "gui/lessons/lesson_text_view.hpp"
#include "gui/lessons/progress.hpp"
#include "gui/style/retranslator.hpp"
#include "gui/style/style.hpp"
#include "studies/teaching/lesson/submissions.hpp"

namespace nines::gui {

/// Returns the paths of the bundled lessons in the current UI language.
std::vector<QString> lesson_paths_for_ui_language();

class LessonPanel final : public QWidget {
  Q_OBJECT
 public:
  explicit LessonPanel(QWidget* parent = nullptr);
  void begin_lesson(Lesson lesson);
  /// Restores saved answers, and goes to the last step that has one.
  void resume(const GradedSubmission& saved);
  bool is_active() const { return progress_ != nullptr; }
  LessonProgress& progress() { return *progress_; }
  const Lesson& lesson() const { return progress_->lesson; }
  const LessonStep& step() const { return progress_->current_step(); }
  ExerciseBox& exercise_box() { return *exercise_box_; }
  /// Selects a multiple-choice answer. It can be changed until the student runs the step.
  void select_answer(int index);
  void next_step();
  void previous_step();
  void end_lesson();
  /// Grades the selected answer against the `result` of the step's action, and shows the grade.
  void grade_answer_against_result(const LessonStepResult& result);
  /// Shows `grade`, and records the attempt unless already solved or the solution was shown.
  void record_attempt(const StudentStepAttempt& attempt, Grade grade);
  void show_solution(const Grade& solution);
  /// Shows how the design that an exercise starts with meets the goals. That is no attempt.
  void show_starting_grade(Grade grade);
  /// The student cannot leave a step while its grade is being computed.
  void set_grading_in_progress(bool is_grading);
  /// How far the failure of the current step is.
  enum class FailureStage : unsigned char { none, awaits_click, awaits_button, playing };
  void set_failure_stage(FailureStage stage);
  FailureStage failure_stage() const { return failure_stage_; }
  /// Removes the displayed grade, because the design has changed since it was checked.
  void clear_grade();

 Q_SIGNALS:
  /// Emitted when a step begins, so that its topology can be opened on the canvas.
  void step_started();
  void step_action_requested();
  void end_lesson_requested();
  void save_requested();
  void restart_requested();
  void progress_changed();
  void last_step_completed();
  void lesson_closed();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void make_question_box();
  void go_to_step(std::size_t step);
  void run_step_action();
  void reveal_next_hint();
  void refresh_step_display();
  std::string folded_steps_markdown() const;
  void update_text();
  QString action_button_text() const;
  bool can_go_on() const;
  void update_answer_buttons_and_verdict();
  void update_buttons();

  Retranslator retranslator_{*this};
  std::unique_ptr<LessonProgress> progress_;
  int selected_answer_index_ = -1;
  bool step_action_started_ = false;
  bool is_grading_ = false;
  FailureStage failure_stage_ = FailureStage::none;
  std::optional<Grade> displayed_grade_;  ///< of the answer, or of an exercise's last check

  ThemedLabel* title_label_ = new ThemedLabel(FontSize::body, FontWeight::bold);
  ThemedLabel* position_label_ =
      new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  LessonTextView* text_view_;
  QWidget* question_box_ = nullptr;
  QLabel* question_label_ = nullptr;
  QVBoxLayout* answers_layout_ = nullptr;
  std::vector<QRadioButton*> answer_buttons_;
  QLabel* verdict_label_ = nullptr;
  ExerciseBox* exercise_box_;
  QPushButton* run_step_button_;
  QPushButton* back_button_;
  QPushButton* next_button_;
  QPushButton* end_button_;
  QPushButton* restart_button_ = make_button(ButtonRole::link, "restart-lesson");
  QPushButton* save_button_ = make_button(ButtonRole::link, "save-answers");
};

}  // namespace nines::gui
