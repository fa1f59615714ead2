// The lesson that is going on: its text, a question or an exercise, and what the answer is worth.
#pragma once

#include <optional>
#include <vector>

#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

#include "gui/lessons/exercise_box.hpp"
#include "gui/lessons/lesson_text.hpp"
#include "gui/lessons/progress.hpp"
#include "gui/style/texts.hpp"

namespace nines::gui {

/// The paths of the lessons that come with the program, in its language.
std::vector<QString> lesson_paths();

class LessonPanel final : public QWidget {
  Q_OBJECT
 public:
  explicit LessonPanel(QWidget* parent = nullptr);
  void begin(Lesson lesson);
  bool active() const { return progress_ != nullptr; }
  LessonProgress& progress() { return *progress_; }
  const Lesson& lesson() const { return progress_->lesson; }
  const LessonStep& step() const { return progress_->now(); }
  ExerciseBox& exercise() { return *exercise_; }
  /// The class has chosen; it may choose anew until something is shown.
  void answer(int which);
  void next();
  void back();
  void end();
  /// What has come of the deed.
  void deed_done(const Seen& seen);
  /// What an attempt at an exercise is worth.
  void checked(const Attempt& attempt, Marking marking);
  void show_solution(const Marking& solution);
  /// Removes the marks of the goals, since the design has changed after its check.
  void forget_check();

 Q_SIGNALS:
  /// A step begins: its topology is to be on the canvas.
  void step_begins();
  void deed_asked();
  void end_asked();
  /// The last step is over, and there is a score.
  void finished();
  void ended();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void make_question();
  void go_to(std::size_t step);
  void do_deed();
  void show_hint();
  void show_step();
  void show_text();
  void show_answers();
  void show_buttons();

  Texts texts_;
  std::unique_ptr<LessonProgress> progress_;
  int answered_ = -1;
  bool begun_ = false;            ///< something is shown, or was
  std::optional<Marking> shown_;  ///< once that is over; of an exercise its last check

  QLabel* title_;
  LessonText* text_;
  QWidget* question_ = nullptr;
  QLabel* asked_ = nullptr;
  QVBoxLayout* answers_ = nullptr;
  std::vector<QRadioButton*> buttons_;
  QLabel* verdict_ = nullptr;
  ExerciseBox* exercise_;
  QPushButton* do_;
  QPushButton* back_;
  QPushButton* next_;
  QPushButton* end_;
};

}  // namespace nines::gui
