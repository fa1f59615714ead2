#include "gui/lessons/lesson_panel.hpp"

#include <algorithm>

#include <QEvent>
#include <QHBoxLayout>
#include <QTimer>

#include "gui/results/answer.hpp"
#include "gui/style/style.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {

std::vector<QString> lesson_paths() {
  std::vector<QString> paths;
  for (const std::string& path : nines::lesson_paths(speaks_korean() ? "ko" : "en"))
    paths.push_back(text(path));
  return paths;
}

void LessonPanel::make_question() {
  question_ = new QWidget;
  auto* layout = new QVBoxLayout(question_);
  layout->setContentsMargins(4, 0, 4, 0);
  QFont bold;
  bold.setBold(true);
  asked_ = new QLabel;
  verdict_ = new QLabel;
  verdict_->setObjectName("verdict");
  for (QLabel* const label : {asked_, verdict_}) {
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    label->setFont(bold);
  }
  answers_ = new QVBoxLayout;
  layout->addWidget(asked_);
  layout->addLayout(answers_);
  layout->addWidget(verdict_);
}

LessonPanel::LessonPanel(QWidget* parent) : QWidget(parent) {
  title_ = new QLabel;
  title_->setWordWrap(true);
  title_->setTextFormat(Qt::RichText);
  text_ = new LessonText("lesson");
  make_question();
  exercise_ = new ExerciseBox;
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
  layout->addWidget(exercise_);
  layout->addWidget(do_);
  auto* last = new QHBoxLayout;
  last->addWidget(end_);
  last->addStretch();
  last->addWidget(back_);
  last->addWidget(next_);
  layout->addLayout(last);
  connect(do_, &QPushButton::clicked, this, &LessonPanel::do_deed);
  connect(exercise_, &ExerciseBox::hint_asked, this, &LessonPanel::show_hint);
  connect(back_, &QPushButton::clicked, this, &LessonPanel::back);
  connect(next_, &QPushButton::clicked, this, &LessonPanel::next);
  connect(end_, &QPushButton::clicked, this, &LessonPanel::end_asked);
  texts_.set([this] {
    end_->setText(tr("End lesson"));
    back_->setText(tr("Back"));
    next_->setText(tr("Next"));
    do_->setText(tr("Run it"));
    text_->setAccessibleName(tr("Lesson"));
    if (!active()) return exercise_->show_exercise({}, {}, nullptr);  // its controls have names
    // A lesson that comes with the program has a text in each language.
    for (const QString& path : lesson_paths()) {
      const QString other =
          QString(path).replace(speaks_korean() ? "/lessons/ko/" : "/lessons/en/",
                                speaks_korean() ? "/lessons/en/" : "/lessons/ko/");
      if (other == text(lesson().path)) progress_->lesson = read_lesson(utf8(path));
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
  progress_ = std::make_unique<LessonProgress>(std::move(lesson));
  show();
  go_to(0);
}

void LessonPanel::go_to(std::size_t step) {
  progress_->step = step;
  const Attempt& attempt = progress_->attempt();
  answered_ = attempt.answer ? static_cast<int>(*attempt.answer) : -1;
  shown_ = progress_->marking();
  if (this->step().deed == Deed::design && progress_->drafts[step] != attempt.design)
    shown_.reset();
  begun_ = shown_.has_value();
  exercise_->set_typed(attempt.typed);
  show_step();
  Q_EMIT step_begins();
  exercise_->focus_answer();
}

/// The text of the step, its hints so far and, once the step is done, its explanation.
void LessonPanel::show_text() {
  const LessonStep& now = step();
  std::string markdown = "### " + cli::in_markdown(now.title) + "\n\n" + now.text;
  const bool is_done = shown_ && (shown_->is_right || !is_exercise(now.deed));
  for (std::size_t h = 0; h < progress_->attempt().hints && !is_done; ++h)
    markdown += "\n\n**" + utf8(tr("Hint %1:").arg(h + 1)) + "** " + now.hints[h];
  if (is_done)
    markdown += "\n\n" + cli::LessonWords(now, language_of_window()).explanation(shown_->seen);
  text_->show_sheet(lesson(), {markdown});
  if (!is_done && progress_->attempt().hints == 0) return;
  // What is new stands at the end, and the room for it is known after the next layout.
  QTimer::singleShot(0, text_, [this] { text_->moveCursor(QTextCursor::End); });
}

void LessonPanel::show_step() {
  title_->setText(
      QStringLiteral("<b>%1</b><br/><span style=\"color:%2\">%3</span>")
          .arg(text(lesson().title).toHtmlEscaped(), theme_of(palette()).faint.name(),
               tr("step %1 of %2").arg(progress_->step + 1).arg(lesson().steps.size())));
  show_text();
  for (QRadioButton* button : buttons_) {
    button->hide();
    button->deleteLater();
  }
  buttons_.clear();
  for (std::size_t i = 0; i < step().answers.size(); ++i) {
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
  const auto right = shown_ ? right_answer(now, shown_->seen) : std::nullopt;
  const bool is_nothing = shown_ && shown_->seen.is_nothing;
  question_->setVisible(!now.question.empty() || is_nothing);
  asked_->setText(text(now.question));
  for (std::size_t i = 0; i < buttons_.size(); ++i) {
    const bool is_chosen = static_cast<int>(i) == answered_;
    const QString sign = !right                           ? QString()
                         : is_right(now, i, shown_->seen) ? QStringLiteral("✓ ")
                         : is_chosen                      ? QStringLiteral("✗ ")
                                                          : QString();
    buttons_[i]->setText(sign + text(now.answers[i].text).replace('&', "&&"));
    buttons_[i]->setChecked(is_chosen);
    // To be read, though no longer to be changed.
    const bool is_final = progress_->attempt().answer.has_value();
    buttons_[i]->setAttribute(Qt::WA_TransparentForMouseEvents, is_final);
    buttons_[i]->setFocusPolicy(is_final ? Qt::NoFocus : Qt::StrongFocus);
  }
  verdict_->setVisible(is_nothing || (shown_ && !now.answers.empty()));
  const bool good = shown_ && shown_->is_right;
  QPalette colors = verdict_->palette();
  colors.setColor(QPalette::WindowText, !right ? theme.faint : good ? theme.good : theme.bad);
  verdict_->setPalette(colors);
  verdict_->setText(is_nothing ? tr("Nothing has failed, so nothing is judged.")
                    : !right   ? tr("No answer fits what was seen, so nothing is judged.")
                    : good     ? tr("That is right.")
                               : tr("Not quite: %1.").arg(text(now.answers[*right].text)));
  show_buttons();
}

void LessonPanel::show_buttons() {
  const LessonStep& now = step();
  const bool exercises = is_exercise(now.deed);
  exercise_->setVisible(exercises);
  if (exercises) exercise_->show_exercise(now, progress_->attempt(), shown_ ? &*shown_ : nullptr);
  const bool again = shown_.has_value();
  const bool has_deed = !exercises && (now.deed != Deed::none || !now.answers.empty());
  do_->setVisible(has_deed && (now.deed != Deed::none || !again));
  do_->setEnabled((now.answers.empty() || answered_ >= 0) && (again || !begun_));
  do_->setText(now.deed == Deed::run      ? again ? tr("Run it again") : tr("Run it")
                    : now.deed == Deed::points ? tr("Show single points of failure")
               : now.deed == Deed::fail   ? again ? tr("Watch it again") : tr("Fail it and watch")
                 : now.deed == Deed::none ? tr("Check")
                                          : tr("Compare the two"));
  const bool is_open = exercises && !(again && shown_->is_right) &&
                       !(progress_->marking() && progress_->marking()->is_right);
  back_->setEnabled(progress_->step > 0);
  next_->setText(progress_->step + 1 == lesson().steps.size() ? tr("Finish")
                 : is_open                                    ? tr("Skip")
                                                              : tr("Next"));
  next_->setEnabled(again || !has_deed);
  set_role(*do_, again ? ButtonRole::usual : ButtonRole::main);
  set_role(*next_, next_->isEnabled() && !is_open ? ButtonRole::main : ButtonRole::usual);
}

void LessonPanel::answer(int which) {
  if (progress_->attempt().answer) return;
  answered_ = which;
  show_answers();
}

void LessonPanel::do_deed() {
  if (!active()) return;
  begun_ = true;
  if (answered_ >= 0) progress_->attempt().answer = answered_;
  shown_.reset();
  show_step();
  step().deed == Deed::none ? deed_done({}) : Q_EMIT deed_asked();
}

void LessonPanel::deed_done(const Seen& seen) {
  if (!active()) return;
  progress_->marking() = shown_ = marked(step(), progress_->attempt(), seen);
  show_text();
  show_answers();
}

void LessonPanel::show_hint() {
  Attempt& attempt = progress_->attempt();
  attempt.hints = std::min(attempt.hints + 1, step().hints.size());
  if (shown_ && shown_->is_right) shown_.reset();
  show_step();
}

void LessonPanel::checked(const Attempt& attempt, Marking marking) {
  if (!marking.problem.empty()) marking.problem = utf8(told(marking.problem));
  Attempt& kept = progress_->attempt();
  if (!kept.saw_solution && !earns_point(kept, progress_->marking())) {
    kept = {{}, attempt.design, attempt.found, attempt.typed, kept.checks + 1, kept.hints};
    progress_->marking() = marking;
    progress_->is_kept = false;
  }
  shown_ = std::move(marking);
  show_step();
}

void LessonPanel::show_solution(const Marking& solution) {
  progress_->attempt().saw_solution = !earns_point(progress_->attempt(), progress_->marking());
  shown_ = solution;
  show_step();
}

void LessonPanel::forget_check() {
  if (!shown_) return;
  shown_.reset();
  show_step();
}

void LessonPanel::next() {
  if (!active()) return;
  if (progress_->step + 1 < lesson().steps.size()) return go_to(progress_->step + 1);
  std::ranges::any_of(lesson().steps, &LessonStep::is_scored) ? Q_EMIT finished() : end();
}

void LessonPanel::back() {
  if (active() && progress_->step > 0) go_to(progress_->step - 1);
}

void LessonPanel::end() {
  if (!active()) return;
  const std::unique_ptr<LessonProgress> ending = std::move(progress_);  // others still point to it
  hide();
  Q_EMIT ended();
}

}  // namespace nines::gui
