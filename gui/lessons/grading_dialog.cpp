#include "gui/lessons/grading_dialog.hpp"

#include <QDialogButtonBox>
#include <QDirIterator>
#include <QFileDialog>
#include <QGridLayout>
#include <QHeaderView>

#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "studies/report/lesson/grade_table.hpp"

namespace nines::gui {
namespace {

/// Learning platforms put each student's file in a folder of its own.
QStringList find_submitted_files(const QString& folder) {
  QStringList files;
  QDirIterator it(folder, {"*.yaml", "*.yml"}, QDir::Files, QDirIterator::Subdirectories);
  while (it.hasNext()) {
    if (const QString path = it.next(); !is_lesson_file(to_utf8(path))) files << path;
  }
  files.sort();
  return files;
}

}  // namespace

struct GradingDialog::Work {
  explicit Work(Lesson source) : lesson(std::move(source)) {}

  Outcome grade(const std::string& file) {
    try {
      const std::vector<std::size_t> exercises = design_exercise_steps(lesson);
      return {exercises.size() == 1 && !is_homework_file(file)
                  ? grader.grade_topology(file, exercises.front())
                  : grader.grade_homework(file),
              {}};
    } catch (const std::exception& error) {  // keep grading after a damaged file
      return {std::nullopt, translate_message(message_of(error))};
    }
  }

  Lesson lesson;
  std::atomic<bool> is_closed = false;
  SubmissionGrader grader{lesson, is_closed};
};

GradingDialog::GradingDialog(Lesson lesson, const QString& folder, QWidget& parent)
    : QDialog(&parent),
      work_(std::make_shared<Work>(std::move(lesson))),
      files_(find_submitted_files(folder)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Grades: %1").arg(to_qstring(work_->lesson.title)));
  status_->setWordWrap(true);
  table_->setObjectName("grades");
  table_->setAccessibleName(tr("Grades"));
  table_->setHorizontalHeaderLabels({tr("Name"), tr("Score"), tr("File")});
  table_->horizontalHeader()->setStretchLastSection(true);
  table_->verticalHeader()->hide();
  table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
  table_->setSelectionBehavior(QAbstractItemView::SelectRows);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_->setTabKeyNavigation(false);
  table_->setShowGrid(false);
  sheet_->setAccessibleName(tr("Score sheet"));
  auto* const buttons = new QDialogButtonBox(QDialogButtonBox::Close);
  QPushButton* const export_button = make_button(ButtonRole::primary, "export-grades");
  export_button->setText(tr("Export…"));
  buttons->addButton(export_button, QDialogButtonBox::ActionRole);
  auto* const grid = new QGridLayout(this);
  grid->setContentsMargins(2 * kSpacing, 2 * kSpacing, 2 * kSpacing, 2 * kSpacing);
  grid->setSpacing(2 * kSpacing);
  grid->addWidget(status_, 0, 0, 1, 2);
  grid->addWidget(table_, 1, 0);
  grid->addWidget(sheet_, 1, 1);
  grid->addWidget(buttons, 2, 0, 1, 2);
  resize(0.85 * parent.size());
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  connect(this, &QDialog::finished, this, [this] { work_->is_closed = true; });
  connect(export_button, &QPushButton::clicked, this, &GradingDialog::export_csv);
  connect(&task_, &BackgroundTask::running_changed, export_button, &QWidget::setDisabled);
  connect(table_, &QTableWidget::currentCellChanged, this, &GradingDialog::show_sheet);
  grade_next_file();
}

void GradingDialog::grade_next_file() {
  const auto done = static_cast<qsizetype>(outcomes_.size());
  status_->setText(files_.isEmpty() ? tr("This folder has no homework files.")
                                    : tr("Files graded: %1 of %2").arg(done).arg(files_.size()));
  if (done == files_.size()) return;
  task_.start([this, work = work_, file = to_utf8(files_[done])](const std::atomic<bool>&) {
    return BackgroundTask::Completion([this, outcome = work->grade(file)] {
      add_row(outcome);
      grade_next_file();
    });
  });
}

void GradingDialog::add_row(Outcome outcome) {
  const int row = table_->rowCount();
  const std::optional<GradedSubmission>& graded = outcome.graded;
  const QStringList cells{
      graded ? to_qstring(graded->homework.student_name).simplified().left(60) : QString(),
      graded ? tr("%1 of %2").arg(graded->score.points).arg(graded->score.max_points)
             : tr("unreadable"),
      QFileInfo(files_[row]).fileName()};
  outcomes_.push_back(std::move(outcome));
  table_->insertRow(row);
  for (int column = 0; column < cells.size(); ++column)
    table_->setItem(row, column, new QTableWidgetItem(cells[column]));
  table_->resizeColumnToContents(0);
  if (row == 0) table_->selectRow(0);
}

void GradingDialog::show_sheet(int row) {
  if (row < 0) return;
  const auto& [graded, error] = outcomes_[static_cast<std::size_t>(row)];
  sheet_->show_sheet(work_->lesson,
                     graded ? report::make_score_sheet(*graded->lesson, graded->homework,
                                                       graded->grades, ui_language())
                            : report::LessonSheet{report::escape_all_punctuation(
                                  to_utf8(error.section('\n', 0, 0)))});
}

void GradingDialog::export_csv() {
  const QString path =
      QFileDialog::getSaveFileName(this, windowTitle(), "grades.csv", tr("Tables (*.csv)"));
  if (path.isEmpty()) return;
  std::vector<GradedSubmission> submissions;
  for (const Outcome& outcome : outcomes_) {
    if (outcome.graded) submissions.push_back(*outcome.graded);
  }
  try {
    confirmed_output(path, report::kGrades).write(report::grades_csv(submissions));
    status_->setText(tr("Saved as %1.").arg(QFileInfo(path).fileName()));
  } catch (const std::exception& error) {
    status_->setText(translate_message(message_of(error)));
  }
}

}  // namespace nines::gui
