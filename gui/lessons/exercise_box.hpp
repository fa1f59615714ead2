// The goals of an exercise, each with its mark, and the controls with which it is solved.
#pragma once

#include <QLineEdit>
#include <QPushButton>

#include "gui/style/poster.hpp"
#include "studies/lesson/marking.hpp"

namespace nines::gui {

class ExerciseBox final : public QWidget {
  Q_OBJECT
 public:
  ExerciseBox();
  /// `marking`: of what the canvas or the field has now; null: that is not checked.
  void show_exercise(const LessonStep& step, const Attempt& attempt, const Marking* marking);
  /// Gives the keyboard focus to the answer field, if the exercise has one.
  void focus_answer();
  void set_checking(bool checking);
  std::string typed() const { return figure_->text().trimmed().toStdString(); }
  void set_typed(const std::string& typed) { figure_->setText(QString::fromStdString(typed)); }

 Q_SIGNALS:
  void check_asked();
  void hint_asked();
  void solution_asked();
  /// The name of an action of the window: "twin", "delete", "undo".
  void tool_asked(const QString& action);

 private:
  PosterView* goals_;
  QLineEdit* figure_;
  QWidget* tools_;
  QPushButton* hint_;
  QPushButton* solution_;
  QPushButton* check_;
};

}  // namespace nines::gui
