// Grades a folder of homework: a table of all scores, beside the score sheet of one student.
#pragma once

#include <QDialog>
#include <QTableWidget>

#include "gui/lessons/lesson_text_view.hpp"
#include "gui/style/style.hpp"
#include "gui/work/task.hpp"
#include "studies/teaching/lesson/submissions.hpp"

namespace nines::gui {

/// Starts grading at once, and deletes itself when it closes.
class GradingDialog final : public QDialog {
  Q_OBJECT
 public:
  GradingDialog(Lesson lesson, const QString& folder, QWidget& parent);
  bool is_grading() const { return task_.is_running(); }

 private:
  struct Outcome {
    std::optional<GradedSubmission> graded;
    QString error;
  };
  /// The grader and its lesson outlive the dialog until the file in progress is done.
  struct Work;

  void grade_next_file();
  void add_row(Outcome outcome);
  void show_sheet(int row);
  void export_csv();

  std::shared_ptr<Work> work_;
  QStringList files_;
  std::vector<Outcome> outcomes_;  ///< by file
  ThemedLabel* status_ = new ThemedLabel(FontSize::body, FontWeight::bold);
  QTableWidget* table_ = new QTableWidget(0, 3);
  LessonTextView* sheet_ = new LessonTextView("graded-sheet");
  BackgroundTask task_;
};

}  // namespace nines::gui
