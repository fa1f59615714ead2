#include "gui/lessons/lesson_panel.hpp"

#include <QEvent>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QTextBlock>

#include "gui/look/style.hpp"
#include "gui/look/words.hpp"

namespace nines::gui {

LessonPanel::LessonPanel(QWidget* parent) : QWidget(parent) {
  title_ = new QLabel;
  title_->setWordWrap(true);
  title_->setTextFormat(Qt::RichText);
  text_ = new QTextBrowser;
  text_->setFrameShape(QFrame::NoFrame);
  text_->setObjectName("lesson");
  question_ = new QWidget;
  auto* question_layout = new QVBoxLayout(question_);
  question_layout->setContentsMargins(4, 0, 4, 0);
  asked_ = new QLabel;
  asked_->setWordWrap(true);
  QFont bold;
  bold.setBold(true);
  asked_->setFont(bold);
  question_layout->addWidget(asked_);
  answers_ = new QVBoxLayout;
  question_layout->addLayout(answers_);
  verdict_ = new QLabel;
  verdict_->setObjectName("verdict");
  verdict_->setWordWrap(true);
  verdict_->setFont(bold);
  question_layout->addWidget(verdict_);
  do_ = make_button(ButtonRole::main, "deed");
  back_ = new QPushButton;
  back_->setObjectName("previous");
  next_ = new QPushButton;
  next_->setObjectName("next");
  end_ = make_button(ButtonRole::link, "end-lesson");
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpace, 2 * kSpace, 2 * kSpace, 2 * kSpace);
  layout->addWidget(title_);
  layout->addWidget(text_, 1);
  layout->addWidget(question_);
  layout->addWidget(do_);
  auto* last = new QHBoxLayout;
  last->addWidget(end_);
  last->addStretch();
  last->addWidget(back_);
  last->addWidget(next_);
  layout->addLayout(last);
  connect(do_, &QPushButton::clicked, this, [this] {
    begun_ = true;
    seen_.reset();
    show_step();
    Q_EMIT deed(step());
  });
  connect(back_, &QPushButton::clicked, this, &LessonPanel::back);
  connect(next_, &QPushButton::clicked, this, &LessonPanel::next);
  connect(end_, &QPushButton::clicked, this, &LessonPanel::end);
  texts_.set([this] {
    end_->setText(tr("End lesson"));
    back_->setText(tr("Back"));
    next_->setText(tr("Next"));
    do_->setText(tr("Run it"));
    text_->setAccessibleName(tr("Lesson"));
    if (!active()) return;
    // A lesson that comes with the program has a text in each language.
    for (const QString& path : lesson_paths()) {
      const bool same = lesson_->path.startsWith(":/") &&
                        QFileInfo(path).fileName() == QFileInfo(lesson_->path).fileName();
      if (same) lesson_ = read_lesson(path);
    }
    show_step();
  });
}

void LessonPanel::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) texts_.again();
  if (event->type() == QEvent::PaletteChange && active()) show_step();
  QWidget::changeEvent(event);
}

void LessonPanel::begin(Lesson lesson) {
  lesson_ = std::move(lesson);
  show();
  go_to(0);
}

void LessonPanel::go_to(std::size_t step) {
  step_ = step;
  answered_ = -1;
  begun_ = false;
  seen_.reset();
  show_step();
  Q_EMIT step_begins(this->step());
}

/// The text of the step and, once that is seen, its explanation.
QString LessonPanel::told() const {
  const LessonStep& now = step();
  QString markdown = "### " + now.title + "\n\n" + now.text;
  if (!seen_) return markdown;
  QString explanation = now.explanation;
  for (const auto& [key, value] : seen_->texts) explanation.replace("{" + key + "}", value);
  for (const auto& [key, value] : seen_->numbers) {
    explanation.replace("{" + text(key) + "}", number(value));
  }
  return markdown + "\n\n" + explanation;
}

void LessonPanel::show_text() {
  text_->setMarkdown(told());
  QTextBlockFormat apart;
  apart.setTopMargin(scaled(8));
  for (QTextBlock block = text_->document()->begin(); block.isValid(); block = block.next()) {
    QTextCursor(block).mergeBlockFormat(apart);
  }
}

void LessonPanel::show_step() {
  title_->setText(QStringLiteral("<b>%1</b><br/><span style=\"color:%2\">%3</span>")
                      .arg(lesson_->title.toHtmlEscaped(), theme_of(palette()).faint.name(),
                           tr("step %1 of %2").arg(step_ + 1).arg(lesson_->steps.size())));
  show_text();
  for (QRadioButton* button : buttons_) button->deleteLater();
  buttons_.clear();
  const LessonStep& now = step();
  for (std::size_t i = 0; i < now.answers.size(); ++i) {
    auto* button = new QRadioButton;
    answers_->addWidget(button);
    buttons_.push_back(button);
    connect(button, &QRadioButton::clicked, this, [this, i] { answer(static_cast<int>(i)); });
  }
  show_answers();
}

/// The choice stays to be seen, and what was right beside it.
void LessonPanel::show_answers() {
  const LessonStep& now = step();
  const Theme theme = theme_of(palette());
  const int right = seen_ ? now.right(*seen_) : -1;
  question_->setVisible(!now.answers.empty());
  asked_->setText(now.question);
  for (std::size_t i = 0; i < buttons_.size(); ++i) {
    const int number = static_cast<int>(i);
    const QString sign = number == right                ? QStringLiteral("✓ ")
                         : seen_ && number == answered_ ? QStringLiteral("✗ ")
                                                        : QString();
    buttons_[i]->setText(sign + now.answers[i].text);
    buttons_[i]->setChecked(number == answered_);
    // To be read, though no longer to be changed.
    buttons_[i]->setAttribute(Qt::WA_TransparentForMouseEvents, begun_);
    buttons_[i]->setFocusPolicy(begun_ ? Qt::NoFocus : Qt::StrongFocus);
  }
  const bool judged = seen_ && right >= 0;
  verdict_->setVisible(judged);
  if (judged) {
    const bool good = right == answered_;
    QPalette colors = verdict_->palette();
    colors.setColor(QPalette::WindowText, good ? theme.good : theme.bad);
    verdict_->setPalette(colors);
    verdict_->setText(
        good ? tr("That is right.")
             : tr("Not quite: %1.").arg(now.answers[static_cast<std::size_t>(right)].text));
  }
  const bool again = seen_.has_value();
  do_->setVisible(now.deed != Deed::none);
  do_->setEnabled((now.answers.empty() || answered_ >= 0) && (again || !begun_));
  do_->setText(now.deed == Deed::run      ? again ? tr("Run it again") : tr("Run it")
                    : now.deed == Deed::points ? tr("Show single points of failure")
               : now.deed == Deed::fail   ? again ? tr("Watch it again") : tr("Fail it and watch")
                                          : tr("Compare the two"));
  back_->setEnabled(step_ > 0);
  next_->setText(step_ + 1 == lesson_->steps.size() ? tr("Finish") : tr("Next"));
  next_->setEnabled(again || now.deed == Deed::none);
  set_role(*do_, again ? ButtonRole::usual : ButtonRole::main);
  set_role(*next_, next_->isEnabled() ? ButtonRole::main : ButtonRole::usual);
}

void LessonPanel::answer(int which) {
  if (begun_) return;
  answered_ = which;
  show_answers();
}

void LessonPanel::deed_done(const Seen& seen) {
  if (!active()) return;
  begun_ = true;
  seen_ = seen;
  show_text();
  text_->moveCursor(QTextCursor::End);
  show_answers();
}

void LessonPanel::next() {
  if (!active()) return;
  if (step_ + 1 == lesson_->steps.size()) {
    end();
  } else {
    go_to(step_ + 1);
  }
}

void LessonPanel::back() {
  if (active() && step_ > 0) go_to(step_ - 1);
}

void LessonPanel::end() {
  if (!active()) return;
  lesson_.reset();
  hide();
  Q_EMIT ended();
}

}  // namespace nines::gui
