#include "gui/lessons/lesson_score_page.hpp"

#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QPrintDialog>
#include <QPrinter>
#include <QRegularExpression>

#include "gui/lessons/lesson_panel.hpp"
#include "gui/lessons/saved_progress.hpp"
#include "gui/results/result_snapshot.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

LessonScorePage::LessonScorePage() {
  score_sheet_view_ = new LessonTextView("last-page");
  auto* label = new ThemedLabel(FontSize::body, FontWeight::bold);
  student_name_edit_ = new QLineEdit;
  student_name_edit_->setObjectName("pupil");
  label->setBuddy(student_name_edit_);
  setFocusProxy(student_name_edit_);
  status_label_ = new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text);
  status_label_->setWordWrap(true);
  QPushButton* const hand_in_button = make_button(ButtonRole::primary, "hand-in");
  QPushButton* const save_button = make_button(ButtonRole::normal, "save-last-page");
  QPushButton* const print_button = make_button(ButtonRole::normal, "print-last-page");
  QPushButton* const back_button = make_button(ButtonRole::normal, "back-to-lesson");
  QPushButton* const end_button = make_button(ButtonRole::link, "close-lesson");
  QPushButton* const next_button = make_button(ButtonRole::outline, "next-lesson");
  auto* sidebar = new QVBoxLayout;
  sidebar->setSpacing(kSpacing);
  for (QWidget* widget : std::initializer_list<QWidget*>{label, student_name_edit_, hand_in_button})
    sidebar->addWidget(widget);
  auto* sheet_buttons = new QHBoxLayout;
  for (QWidget* button : {save_button, print_button}) sheet_buttons->addWidget(button);
  sidebar->addLayout(sheet_buttons);
  sidebar->addWidget(status_label_);
  sidebar->addStretch();
  for (QWidget* widget : std::initializer_list<QWidget*>{next_button, back_button, end_button})
    sidebar->addWidget(widget);
  auto* layout = new QHBoxLayout(this);
  layout->setContentsMargins(4 * kSpacing, 2 * kSpacing, 4 * kSpacing, 2 * kSpacing);
  layout->setSpacing(4 * kSpacing);
  layout->addWidget(score_sheet_view_, 3);
  layout->addLayout(sidebar, 1);
  retranslator_.add_text_setter([=, this] {
    label->setText(tr("Your name"));
    score_sheet_view_->setAccessibleName(tr("Score sheet"));
    hand_in_button->setText(tr("Hand in…"));
    save_button->setText(tr("Save…"));
    print_button->setText(tr("Print…"));
    back_button->setText(tr("Back"));
    end_button->setText(tr("All lessons"));
    next_button->setText(tr("Next lesson"));
    next_button->setVisible(!next_lesson_path_.isEmpty());
    next_button->setToolTip(
        next_lesson_path_.isEmpty()
            ? QString()
            : to_qstring(read_lesson_metadata(to_utf8(next_lesson_path_)).title));
    status_label_->setText(
        tr("Hand in saves your answers and designs to a file for your teacher."));
    update_score_sheet();
  });
  connect(student_name_edit_, &QLineEdit::textChanged, this, [this](const QString& name) {
    if (progress_ != nullptr) progress_->homework.student_name = to_utf8(name.trimmed());
  });
  connect(student_name_edit_, &QLineEdit::editingFinished, this,
          &LessonScorePage::update_score_sheet);
  connect(hand_in_button, &QPushButton::clicked, this, &LessonScorePage::hand_in);
  connect(save_button, &QPushButton::clicked, this, [this] {
    save_with_dialog(tr("Save score sheet"), ".pdf", tr("PDF (*.pdf);;Web page (*.html)"),
                     &LessonScorePage::save_score_sheet);
  });
  connect(next_button, &QPushButton::clicked, this,
          [this] { Q_EMIT lesson_requested(QString(next_lesson_path_)); });
  connect(print_button, &QPushButton::clicked, this, &LessonScorePage::print);
  connect(back_button, &QPushButton::clicked, this, &LessonScorePage::back_requested);
  connect(end_button, &QPushButton::clicked, this, &LessonScorePage::end_lesson_requested);
}

void LessonScorePage::hand_in() {
  if (student_name_edit_->text().trimmed().isEmpty()) {
    status_label_->setText(tr("Enter your name first."));
    return student_name_edit_->setFocus();
  }
  save_with_dialog(tr("Hand in"), ".homework.yaml", tr("Homework (*.yaml)"),
                   &LessonScorePage::save_homework);
}

void LessonScorePage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
    update_score_sheet();
  QWidget::changeEvent(event);
}

void LessonScorePage::show_progress(LessonProgress* progress) {
  progress_ = progress;
  const std::optional<std::size_t> index =
      progress != nullptr ? bundled_lesson_index(progress->lesson) : std::nullopt;
  const std::vector<QString> paths = lesson_paths_for_ui_language();
  next_lesson_path_ = index && *index + 1 < paths.size() ? paths[*index + 1] : QString();
  if (progress != nullptr)
    progress->homework.student_name = to_utf8(student_name_edit_->text().trimmed());
  retranslator_.retranslate();
}

report::LessonSheet LessonScorePage::make_score_sheet_from_progress() const {
  return report::make_score_sheet(progress_->lesson, progress_->homework, progress_->grades,
                                  ui_language());
}

void LessonScorePage::update_score_sheet() {
  if (progress_ != nullptr)
    score_sheet_view_->show_sheet(progress_->lesson, make_score_sheet_from_progress());
}

void LessonScorePage::save_score_sheet(const QString& path) const {
  save_lesson_sheet(progress_->lesson, make_score_sheet_from_progress(), path, report::kScoreSheet);
}

void LessonScorePage::save_homework(const QString& path) const {
  confirmed_output(path, report::kYamlToEdit)
      .write(format_homework(progress_->lesson, progress_->homework_with_drafts()));
}

QString LessonScorePage::save_answers() {
  status_label_->clear();
  save_with_dialog(tr("Save answers"), ".homework.yaml", tr("Homework (*.yaml)"),
                   &LessonScorePage::save_homework);
  return status_label_->text();
}

void LessonScorePage::save_with_dialog(const QString& title, const QString& extension,
                                       const QString& filter,
                                       void (LessonScorePage::*write)(const QString&) const) {
  static const QRegularExpression kNonAlphanumeric("[^\\p{L}\\p{N}]+");
  const QString stem =
      QFileInfo(to_qstring(progress_->lesson.path)).baseName() + " " + student_name_edit_->text();
  const QString path = QFileDialog::getSaveFileName(
      this, title, stem.trimmed().replace(kNonAlphanumeric, "-") + extension, filter);
  if (path.isEmpty()) return;
  try {
    (this->*write)(path);
    progress_->all_attempts_saved = true;
    status_label_->setText(tr("Saved as %1.").arg(QFileInfo(path).fileName()));
  } catch (const std::exception& error) {
    status_label_->setText(translate_message(message_of(error)));
  }
}

void LessonScorePage::print() {
  QPrinter printer(QPrinter::HighResolution);
  QPrintDialog dialog(&printer, this);
  if (dialog.exec() != QDialog::Accepted) return;
  print_lesson_sheet(progress_->lesson, make_score_sheet_from_progress(), printer);
  progress_->all_attempts_saved = true;
}

}  // namespace nines::gui
