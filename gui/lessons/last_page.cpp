#include "gui/lessons/last_page.hpp"

#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QPrintDialog>
#include <QPrinter>
#include <QRegularExpression>

#include "gui/results/answer.hpp"
#include "gui/style/style.hpp"
#include "gui/style/words.hpp"
#include "studies/report/output.hpp"

namespace nines::gui {

LastPage::LastPage() {
  text_ = new LessonText("last-page");
  auto* label = new Caption(TypeSize::text, Weight::bold);
  name_ = new QLineEdit;
  name_->setObjectName("pupil");
  label->setBuddy(name_);
  setFocusProxy(name_);
  said_ = new Caption(TypeSize::note, Weight::usual, &Theme::faint);
  said_->setWordWrap(true);
  QPushButton* const hand_in = make_button(ButtonRole::main, "hand-in");
  QPushButton* const save = make_button(ButtonRole::usual, "save-last-page");
  QPushButton* const print = make_button(ButtonRole::usual, "print-last-page");
  QPushButton* const back = make_button(ButtonRole::usual, "back-to-lesson");
  QPushButton* const end = make_button(ButtonRole::link, "close-lesson");
  auto* side = new QVBoxLayout;
  side->setSpacing(kSpace);
  for (QWidget* widget : std::initializer_list<QWidget*>{label, name_, hand_in, save, print, said_})
    side->addWidget(widget);
  side->addStretch();
  side->addWidget(back);
  side->addWidget(end);
  auto* layout = new QHBoxLayout(this);
  layout->setContentsMargins(4 * kSpace, 2 * kSpace, 4 * kSpace, 2 * kSpace);
  layout->setSpacing(4 * kSpace);
  layout->addWidget(text_, 3);
  layout->addLayout(side, 1);
  texts_.set([=, this] {
    label->setText(tr("Your name"));
    text_->setAccessibleName(tr("Last page"));
    hand_in->setText(tr("Hand in…"));
    save->setText(tr("Save…"));
    print->setText(tr("Print…"));
    back->setText(tr("Back"));
    end->setText(tr("End lesson"));
    said_->setText(tr("Hand in writes a file with your answers and designs, for the teacher."));
    renew();
  });
  connect(name_, &QLineEdit::textChanged, this, [this](const QString& name) {
    if (progress_ != nullptr) progress_->homework.name = utf8(name.trimmed());
  });
  connect(name_, &QLineEdit::editingFinished, this, &LastPage::renew);
  connect(hand_in, &QPushButton::clicked, this, [this] {
    if (name_->text().trimmed().isEmpty()) {
      said_->setText(tr("Write your name first."));
      return name_->setFocus();
    }
    ask_for_file(tr("Hand in"), ".homework.yaml", tr("Homework (*.yaml)"), &LastPage::hand_in);
  });
  connect(save, &QPushButton::clicked, this, [this] {
    ask_for_file(tr("Save the last page"), ".pdf", tr("PDF (*.pdf);;Web page (*.html)"),
                 &LastPage::save);
  });
  connect(print, &QPushButton::clicked, this, &LastPage::print);
  connect(back, &QPushButton::clicked, this, &LastPage::back_asked);
  connect(end, &QPushButton::clicked, this, &LastPage::end_asked);
}

void LastPage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) texts_.again();
  if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) renew();
  QWidget::changeEvent(event);
}

void LastPage::show_progress(LessonProgress* progress) {
  progress_ = progress;
  if (progress != nullptr) progress->homework.name = utf8(name_->text().trimmed());
  texts_.again();
}

cli::LessonSheet LastPage::sheet() const {
  return cli::last_page_of(progress_->lesson, progress_->homework, progress_->markings,
                           language_of_window());
}

void LastPage::renew() {
  if (progress_ != nullptr) text_->show_sheet(progress_->lesson, sheet());
}

void LastPage::save(const QString& path) const { save_sheet(progress_->lesson, sheet(), path); }

void LastPage::hand_in(const QString& path) const {
  cli::write_output(utf8(path), homework_text(progress_->lesson, progress_->homework));
}

void LastPage::ask_for_file(const QString& title, const QString& ending, const QString& filter,
                            void (LastPage::*write)(const QString&) const) {
  static const QRegularExpression kNoLetter("[^\\p{L}\\p{N}]+");
  const QString stem = QFileInfo(text(progress_->lesson.path)).baseName() + " " + name_->text();
  const QString path = QFileDialog::getSaveFileName(
      this, title, stem.trimmed().replace(kNoLetter, "-") + ending, filter);
  if (path.isEmpty()) return;
  try {
    (this->*write)(path);
    progress_->is_kept = true;
    said_->setText(tr("Saved as %1.").arg(QFileInfo(path).fileName()));
  } catch (const std::exception& error) {
    said_->setText(told(error.what()));
  }
}

void LastPage::print() {
  QPrinter printer(QPrinter::HighResolution);
  QPrintDialog dialog(&printer, this);
  if (dialog.exec() != QDialog::Accepted) return;
  print_sheet(progress_->lesson, sheet(), printer);
  progress_->is_kept = true;
}

}  // namespace nines::gui
