// The last page of a lesson: a record of questions, answers and results to save, hand in or print.
#pragma once

#include <QLabel>
#include <QLineEdit>

#include "gui/lessons/lesson_text_view.hpp"
#include "gui/lessons/progress.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

class LessonScorePage final : public QWidget {
  Q_OBJECT
 public:
  LessonScorePage();
  /// Shows `progress` and stores the student's name in it. Pass null when the lesson has ended.
  void show_progress(LessonProgress* progress);
  /// These two functions throw std::runtime_error if the file cannot be written.
  void save_score_sheet(const QString& path) const;
  void save_homework(const QString& path) const;
  /// Asks for a file, and saves the answers so far. Returns what to tell the student.
  QString save_answers();
  void set_student_name(const QString& name) { student_name_edit_->setText(name); }

 Q_SIGNALS:
  void back_requested();
  void end_lesson_requested();
  void lesson_requested(const QString& path);

 protected:
  void changeEvent(QEvent* event) override;

 private:
  report::LessonSheet make_score_sheet_from_progress() const;
  void update_score_sheet();
  void save_with_dialog(const QString& title, const QString& extension, const QString& filter,
                        void (LessonScorePage::*write)(const QString&) const);
  void hand_in();
  void print();

  LessonProgress* progress_ = nullptr;
  Retranslator retranslator_{*this};
  LessonTextView* score_sheet_view_;
  QLineEdit* student_name_edit_;
  QLabel* status_label_;
  QString next_lesson_path_;  ///< empty unless a bundled lesson follows
};

}  // namespace nines::gui
