#include "gui/lessons/lesson_panel.hpp"

#include <algorithm>

#include <QEvent>
#include <QHBoxLayout>
#include <QTimer>

#include "gui/results/result_snapshot.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

std::vector<QString> lesson_paths_for_ui_language() {
  std::vector<QString> paths;
  for (const std::string& path : nines::bundled_lesson_paths(is_korean_ui() ? "ko" : "en"))
    paths.push_back(to_qstring(path));
  return paths;
}

void LessonPanel::make_question_box() {
  question_box_ = new QWidget;
  auto* layout = new QVBoxLayout(question_box_);
  layout->setContentsMargins(4, 0, 4, 0);
  QFont bold;
  bold.setBold(true);
  question_label_ = new QLabel;
  verdict_label_ = new QLabel;
  verdict_label_->setObjectName("verdict");
  for (QLabel* const label : {question_label_, verdict_label_}) {
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    label->setFont(bold);
  }
  answers_layout_ = new QVBoxLayout;
  layout->addWidget(question_label_);
  layout->addLayout(answers_layout_);
  layout->addWidget(verdict_label_);
}

LessonPanel::LessonPanel(QWidget* parent) : QWidget(parent) {
  title_label_->setWordWrap(true);
  text_view_ = new LessonTextView("lesson");
  make_question_box();
  exercise_box_ = new ExerciseBox;
  run_step_button_ = make_button(ButtonRole::primary, "deed");
  back_button_ = new QPushButton;
  back_button_->setObjectName("previous");
  next_button_ = new QPushButton;
  next_button_->setObjectName("next");
  end_button_ = make_button(ButtonRole::link, "end-lesson");
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpacing, kSpacing, 2 * kSpacing, kSpacing);
  auto* title_row = new QHBoxLayout;
  title_row->addWidget(position_label_, 1);
  title_row->addWidget(restart_button_);
  title_row->addWidget(save_button_);
  layout->addWidget(title_label_);
  layout->addLayout(title_row);
  layout->addWidget(text_view_, 1);
  layout->addWidget(question_box_);
  layout->addWidget(exercise_box_);
  layout->addWidget(run_step_button_);
  auto* navigation_row = new QHBoxLayout;
  navigation_row->addWidget(end_button_);
  navigation_row->addStretch();
  navigation_row->addWidget(back_button_);
  navigation_row->addWidget(next_button_);
  layout->addLayout(navigation_row);
  connect(run_step_button_, &QPushButton::clicked, this, &LessonPanel::run_step_action);
  connect(exercise_box_, &ExerciseBox::hint_requested, this, &LessonPanel::reveal_next_hint);
  connect(back_button_, &QPushButton::clicked, this, &LessonPanel::previous_step);
  connect(next_button_, &QPushButton::clicked, this, &LessonPanel::next_step);
  connect(end_button_, &QPushButton::clicked, this, &LessonPanel::end_lesson_requested);
  connect(save_button_, &QPushButton::clicked, this, &LessonPanel::save_requested);
  connect(restart_button_, &QPushButton::clicked, this, &LessonPanel::restart_requested);
  retranslator_.add_text_setter([this] {
    restart_button_->setText(tr("Start again"));
    restart_button_->setToolTip(tr("Forgets your answers to this lesson"));
    save_button_->setText(tr("Save…"));
    save_button_->setToolTip(tr("Saves your answers so far, to continue on another computer."));
    end_button_->setText(tr("All lessons"));
    back_button_->setText(tr("Back"));
    next_button_->setText(tr("Next"));
    run_step_button_->setText(tr("Run it"));
    text_view_->setAccessibleName(tr("Lesson"));
    // With no lesson, only set the texts and accessible names of the exercise controls.
    if (!is_active()) return exercise_box_->show_exercise({}, {}, nullptr);
    // Reload a bundled lesson in the new language.
    for (const QString& path : lesson_paths_for_ui_language()) {
      const QString other_language_path =
          QString(path).replace(is_korean_ui() ? "/lessons/ko/" : "/lessons/en/",
                                is_korean_ui() ? "/lessons/en/" : "/lessons/ko/");
      if (other_language_path == to_qstring(lesson().path))
        progress_->lesson = read_lesson(to_utf8(path));
    }
    refresh_step_display();
  });
}

void LessonPanel::changeEvent(QEvent* event) {
  if (event->type() == QEvent::PaletteChange && is_active()) refresh_step_display();
  QWidget::changeEvent(event);
}

void LessonPanel::begin_lesson(Lesson lesson) {
  progress_ = std::make_unique<LessonProgress>(std::move(lesson));
  show();
  go_to_step(0);
}

void LessonPanel::resume(const GradedSubmission& saved) {
  if (!is_active()) return;
  progress_->homework = saved.homework;
  std::size_t last_begun = 0;
  for (std::size_t i = 0; i < lesson().steps.size(); ++i) {
    const StudentStepAttempt& attempt = saved.homework.attempts[i];
    if (attempt.is_empty()) continue;
    last_begun = i;
    progress_->edited_yaml_by_step[i] = attempt.design_yaml;
    if (attempt.answer_index || attempt.submission_count > 0)
      progress_->grades[i] = saved.grades[i];
  }
  go_to_step(last_begun);
}

void LessonPanel::go_to_step(std::size_t step) {
  progress_->step_index = step;
  const StudentStepAttempt& attempt = progress_->current_attempt();
  selected_answer_index_ = attempt.answer_index ? static_cast<int>(*attempt.answer_index) : -1;
  displayed_grade_ = progress_->current_grade();
  if (this->step().action == StepAction::design_exercise &&
      progress_->edited_yaml_by_step[step] != attempt.design_yaml)
    displayed_grade_.reset();
  step_action_started_ = displayed_grade_.has_value();
  failure_stage_ = FailureStage::none;
  exercise_box_->set_typed_answer(attempt.entered_answer_text);
  refresh_step_display();
  Q_EMIT step_started();
  if (failure_stage_ != FailureStage::awaits_click) {
    text_view_->setFocus();
    exercise_box_->focus_answer();
  }
}

/// Returns a line for each of the latest steps, with what the student did in it.
std::string LessonPanel::folded_steps_markdown() const {
  constexpr std::size_t kMaxFoldedSteps = 4;
  std::string markdown;
  const std::size_t current = progress_->step_index;
  for (std::size_t i = current - std::min(current, kMaxFoldedSteps); i < current; ++i) {
    const LessonStep& earlier = lesson().steps[i];
    const StudentStepAttempt& attempt = progress_->homework.attempts[i];
    const std::optional<Grade>& grade = progress_->grades[i];
    const report::LessonStepFormatter texts(earlier, ui_language());
    QString done = !grade                ? QString()
                   : earlier.is_scored() ? to_qstring(texts.answer_text(attempt, *grade))
                                         : to_qstring(texts.result_text(grade->result));
    const bool is_wrong = grade && counts_towards_score(earlier, grade) && !grade->is_correct;
    if (is_wrong && attempt.answer_index) {
      done = tr("You said “%1”. It is “%2”.")
                 .arg(done, to_qstring(texts.solution_text(grade->result)));
    }
    markdown +=
        fmt::format("**{} {}**{}\n\n",
                    !grade     ? "–"
                    : is_wrong ? "✗"
                               : "✓",
                    report::escape_all_punctuation(earlier.title),
                    done.isEmpty() ? "" : " · " + report::escape_all_punctuation(to_utf8(done)));
  }
  return markdown;
}

/// Shows the step's text with the hints revealed so far, or with its explanation once it is done.
void LessonPanel::update_text() {
  const LessonStep& current = step();
  std::string already_read = folded_steps_markdown();
  std::string markdown =
      already_read + "### " + report::escape_all_punctuation(current.title) + "\n\n" + current.text;
  const bool is_done =
      displayed_grade_ && (displayed_grade_->is_correct || !is_exercise(current.action));
  if (is_done) already_read = markdown;
  for (std::size_t h = 0; h < progress_->current_attempt().hints_shown && !is_done; ++h) {
    already_read = markdown;
    markdown += "\n\n**" + to_utf8(tr("Hint %1:").arg(h + 1)) + "** " + current.hints[h];
  }
  if (is_done) {
    markdown += "\n\n" + report::LessonStepFormatter(current, ui_language())
                             .explanation_markdown(displayed_grade_->result);
  }
  text_view_->show_sheet(lesson(), {markdown});
  if (already_read.empty()) return;
  // Scroll once layout has set the view's size.
  QTimer::singleShot(0, text_view_,
                     [this, already_read] { text_view_->scroll_past(already_read); });
}

void LessonPanel::refresh_step_display() {
  title_label_->setText(to_qstring(lesson().title));
  position_label_->setText(
      tr("step %1 of %2").arg(progress_->step_index + 1).arg(lesson().steps.size()));
  restart_button_->setVisible(progress_->step_index > 0 ||
                              !progress_->current_attempt().is_empty());
  update_text();
  for (QRadioButton* button : answer_buttons_) {
    button->hide();
    button->deleteLater();
  }
  answer_buttons_.clear();
  for (std::size_t i = 0; i < step().answers.size(); ++i) {
    auto* button = new QRadioButton;
    answers_layout_->addWidget(button);
    answer_buttons_.push_back(button);
    connect(button, &QRadioButton::clicked, this,
            [this, i] { select_answer(static_cast<int>(i)); });
  }
  update_answer_buttons_and_verdict();
}

/// Updates the answer buttons and the verdict. After grading, marks the chosen and correct answers.
void LessonPanel::update_answer_buttons_and_verdict() {
  const LessonStep& current = step();
  const Theme theme = theme_of(palette());
  const auto correct_index =
      displayed_grade_ ? first_correct_answer(current, displayed_grade_->result) : std::nullopt;
  const bool nothing_failed = displayed_grade_ && displayed_grade_->result.no_failure_injected;
  question_box_->setVisible(!current.question.empty() || nothing_failed);
  question_label_->setText(to_qstring(current.question));
  for (std::size_t i = 0; i < answer_buttons_.size(); ++i) {
    const bool is_chosen = static_cast<int>(i) == selected_answer_index_;
    const QString prefix = !correct_index ? QString()
                           : is_correct_answer(current, i, displayed_grade_->result)
                               ? QStringLiteral("✓ ")
                           : is_chosen ? QStringLiteral("✗ ")
                                       : QString();
    answer_buttons_[i]->setText(prefix + to_qstring(current.answers[i].text).replace('&', "&&"));
    answer_buttons_[i]->setChecked(is_chosen);
    // Once the answer is locked, the explanation needs the room of the other choices.
    answer_buttons_[i]->setVisible(!correct_index || !prefix.isEmpty());
    setTabOrder(i == 0 ? static_cast<QWidget*>(text_view_) : answer_buttons_[i - 1],
                answer_buttons_[i]);
    // Lock a submitted answer without disabling the buttons, which would grey out their text.
    const bool is_final = progress_->current_attempt().answer_index.has_value();
    answer_buttons_[i]->setAttribute(Qt::WA_TransparentForMouseEvents, is_final);
    answer_buttons_[i]->setFocusPolicy(is_final ? Qt::NoFocus : Qt::StrongFocus);
  }
  verdict_label_->setVisible(nothing_failed || (displayed_grade_ && !current.answers.empty()));
  const bool is_correct = displayed_grade_ && displayed_grade_->is_correct;
  QPalette colors = verdict_label_->palette();
  colors.setColor(QPalette::WindowText, !correct_index ? theme.muted_text
                                        : is_correct   ? theme.good
                                                       : theme.bad);
  verdict_label_->setPalette(colors);
  verdict_label_->setText(nothing_failed ? tr("Nothing failed, so this question is not graded.")
                          : !correct_index
                              ? tr("No answer matches the result, so this question is not graded.")
                          : is_correct ? tr("Correct.")
                                       : tr("Not quite."));
  update_buttons();
}

QString LessonPanel::action_button_text() const {
  const bool has_result = displayed_grade_.has_value();
  switch (step().action) {
    case StepAction::simulate:
      return has_result ? tr("Run it again") : tr("Run it");
    case StepAction::show_spofs:
      return tr("Show single points of failure");
    case StepAction::compare:
      return tr("Compare the two");
    case StepAction::inject_failures:
      return failure_stage_ == FailureStage::playing ? tr("Skip to the end")
             : failure_stage_ != FailureStage::none  ? tr("Show me")
             : has_result                            ? tr("Watch it again")
                                                     : tr("Try it");
    default:
      return tr("Check");
  }
}

bool LessonPanel::can_go_on() const {
  return displayed_grade_ || is_exercise(step().action) ||
         (step().action == StepAction::none && step().answers.empty());
}

void LessonPanel::update_buttons() {
  const bool had_focus = run_step_button_->hasFocus();
  const LessonStep& current = step();
  const bool has_exercise = is_exercise(current.action);
  exercise_box_->setVisible(has_exercise);
  if (has_exercise) {
    exercise_box_->show_exercise(current, progress_->current_attempt(),
                                 displayed_grade_ ? &*displayed_grade_ : nullptr);
  }
  const bool has_result = displayed_grade_.has_value();
  const bool has_action =
      !has_exercise && (current.action != StepAction::none || !current.answers.empty());
  run_step_button_->setVisible(has_action && (current.action != StepAction::none || !has_result) &&
                               failure_stage_ != FailureStage::awaits_click);
  run_step_button_->setEnabled(
      (current.answers.empty() || selected_answer_index_ >= 0) &&
      (has_result || !step_action_started_ || failure_stage_ != FailureStage::none));
  run_step_button_->setText(action_button_text());
  const bool is_unsolved = has_exercise && !(has_result && displayed_grade_->is_correct) &&
                           !(progress_->current_grade() && progress_->current_grade()->is_correct);
  back_button_->setEnabled(progress_->step_index > 0);
  next_button_->setText(progress_->step_index + 1 == lesson().steps.size() ? tr("Finish")
                        : is_unsolved                                      ? tr("Skip")
                                                                           : tr("Next"));
  next_button_->setEnabled(!is_grading_ && can_go_on());
  // Qt would pass the focus of a button that is gone to the next in the chain: "All lessons".
  if (had_focus && (!run_step_button_->hasFocus() || has_result)) next_button_->setFocus();
  set_button_role(*run_step_button_, has_result || failure_stage_ == FailureStage::playing
                                         ? ButtonRole::normal
                                         : ButtonRole::primary);
  set_button_role(*next_button_, next_button_->isEnabled() && !is_unsolved ? ButtonRole::primary
                                                                           : ButtonRole::normal);
}

void LessonPanel::select_answer(int index) {
  if (progress_->current_attempt().answer_index) return;
  selected_answer_index_ = index;
  update_answer_buttons_and_verdict();
}

void LessonPanel::run_step_action() {
  if (!is_active()) return;
  if (failure_stage_ != FailureStage::none) return Q_EMIT step_action_requested();
  step_action_started_ = true;
  if (selected_answer_index_ >= 0)
    progress_->current_attempt().answer_index = selected_answer_index_;
  displayed_grade_.reset();
  refresh_step_display();
  Q_EMIT progress_changed();
  step().action == StepAction::none ? grade_answer_against_result({})
                                    : Q_EMIT
                                      step_action_requested();
}

void LessonPanel::grade_answer_against_result(const LessonStepResult& result) {
  if (!is_active()) return;
  progress_->current_grade() = displayed_grade_ =
      grade_multiple_choice(step(), progress_->current_attempt(), result);
  failure_stage_ = FailureStage::none;
  update_text();
  update_answer_buttons_and_verdict();
}

void LessonPanel::reveal_next_hint() {
  StudentStepAttempt& attempt = progress_->current_attempt();
  attempt.hints_shown = std::min(attempt.hints_shown + 1, step().hints.size());
  if (displayed_grade_ && displayed_grade_->is_correct) displayed_grade_.reset();
  refresh_step_display();
  Q_EMIT progress_changed();
}

void LessonPanel::record_attempt(const StudentStepAttempt& attempt, Grade grade) {
  StudentStepAttempt& recorded = progress_->current_attempt();
  if (!recorded.saw_solution && !earns_point(recorded, progress_->current_grade())) {
    recorded = {{},
                attempt.design_yaml,
                attempt.selected_names,
                attempt.entered_answer_text,
                recorded.submission_count + 1,
                recorded.hints_shown};
    progress_->current_grade() = grade;
    Q_EMIT progress_changed();
  }
  displayed_grade_ = std::move(grade);
  refresh_step_display();
}

void LessonPanel::show_solution(const Grade& solution) {
  progress_->current_attempt().saw_solution =
      !earns_point(progress_->current_attempt(), progress_->current_grade());
  displayed_grade_ = solution;
  refresh_step_display();
  Q_EMIT progress_changed();
}

void LessonPanel::show_starting_grade(Grade grade) {
  displayed_grade_ = std::move(grade);
  refresh_step_display();
}

void LessonPanel::set_grading_in_progress(bool is_grading) {
  is_grading_ = is_grading;
  exercise_box_->set_grading_in_progress(is_grading);
  if (is_active()) next_button_->setEnabled(!is_grading && can_go_on());
}

void LessonPanel::set_failure_stage(FailureStage stage) {
  failure_stage_ = stage;
  update_buttons();
}

void LessonPanel::clear_grade() {
  if (!displayed_grade_) return;
  displayed_grade_.reset();
  refresh_step_display();
}

void LessonPanel::next_step() {
  if (!is_active()) return;
  if (progress_->step_index + 1 < lesson().steps.size())
    return go_to_step(progress_->step_index + 1);
  Q_EMIT last_step_completed();
}

void LessonPanel::previous_step() {
  if (is_active() && progress_->step_index > 0) go_to_step(progress_->step_index - 1);
}

void LessonPanel::end_lesson() {
  if (!is_active()) return;
  // Keep the progress alive while `lesson_closed` is emitted: other widgets still point to it.
  const std::unique_ptr<LessonProgress> ending_progress = std::move(progress_);
  hide();
  Q_EMIT lesson_closed();
}

}  // namespace nines::gui
