#include "gui/lessons/exercise_box.hpp"

#include <QHBoxLayout>
#include <QRegularExpression>

#include <ranges>
#include "gui/results/result_snapshot.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"
#include "studies/report/lesson/step_text.hpp"

namespace nines::gui {
namespace {

void lay_out_goals(PaintedPage& page,
                   const std::vector<report::LessonStepFormatter::GoalLine>& lines) {
  constexpr double kGlyphSize = 16.0;
  static const QRegularExpression kSpaceInQuantity(
      "(?<=[0-9]) (?=%|[a-z]{1,3}\\b|[A-Z]{3})|(?<=[0-9] [dh]) (?=[0-9])");
  double y = 0.0;
  for (const auto& [text, is_met] : lines) {
    if (is_met) {
      page.add_glyph(*is_met ? Glyph::check : Glyph::cross, {1, y + 2, kGlyphSize, kGlyphSize},
                     *is_met ? &Theme::good : &Theme::bad);
    }
    y = page.add_text(to_qstring(text).replace(kSpaceInQuantity, QChar(0x00A0)),
                      {FontSize::body, &Theme::text, FontWeight::bold}, {kGlyphSize + kSpacing, y},
                      page.width() - kGlyphSize - kSpacing)
            .bottom() +
        2;
  }
}

}  // namespace

ExerciseBox::ExerciseBox() {
  goals_view_ = new PaintedPageView("goals");
  goals_view_->fit_height_to_page();
  goals_view_->remove_margins();
  goals_view_->setFocusPolicy(Qt::NoFocus);
  answer_edit_ = new QLineEdit;
  answer_edit_->setObjectName("figure");
  design_edit_buttons_ = new QWidget;
  design_edit_buttons_->setLayout(new FlowLayout(kSpacing));
  for (const char* action : {"twin", "delete", "undo"}) {
    QPushButton* const button =
        make_button(ButtonRole::normal, QStringLiteral("exercise-") + action);
    button->setFocusPolicy(Qt::TabFocus);
    design_edit_buttons_->layout()->addWidget(button);
    connect(button, &QPushButton::clicked, this,
            [this, action] { Q_EMIT window_action_requested(action); });
  }
  hint_button_ = make_button(ButtonRole::normal, "hint");
  solution_button_ = make_button(ButtonRole::normal, "solution");
  check_button_ = make_button(ButtonRole::primary, "check");
  auto* row = new QHBoxLayout;
  row->setSpacing(kSpacing);
  row->addWidget(hint_button_);
  row->addWidget(check_button_, 1);
  row->addWidget(solution_button_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(kSpacing);
  for (QWidget* widget :
       std::initializer_list<QWidget*>{goals_view_, answer_edit_, design_edit_buttons_})
    layout->addWidget(widget);
  layout->addLayout(fixes_layout_);
  layout->addLayout(row);
  connect(check_button_, &QPushButton::clicked, this, &ExerciseBox::check_requested);
  connect(answer_edit_, &QLineEdit::returnPressed, check_button_, &QPushButton::click);
  connect(hint_button_, &QPushButton::clicked, this, &ExerciseBox::hint_requested);
  connect(solution_button_, &QPushButton::clicked, this, &ExerciseBox::solution_requested);
  for (QPushButton* const button : {hint_button_, check_button_}) {
    connect(button, &QPushButton::clicked, this, &ExerciseBox::focus_answer);
  }
}

void ExerciseBox::focus_answer() {
  if (answer_edit_->isVisibleTo(window())) answer_edit_->setFocus();
}

void ExerciseBox::show_exercise(const LessonStep& step, const StudentStepAttempt& attempt,
                                const Grade* grade) {
  std::vector<report::LessonStepFormatter::GoalLine> lines =
      report::LessonStepFormatter(step, ui_language()).goal_lines(grade);
  if (grade == nullptr && step.action == StepAction::find_exercise &&
      step.grading_metric != kFindLargestCause)
    lines.back().text += to_utf8(tr(" (Ctrl+click to select several)"));
  goals_view_->setAccessibleName(tr("Goals"));
  goals_view_->set_layout_callback([lines](PaintedPage& page) { lay_out_goals(page, lines); });
  answer_edit_->setVisible(step.action == StepAction::calculation_exercise);
  answer_edit_->setAccessibleName(tr("Your answer"));
  answer_edit_->setPlaceholderText(step.grading_metric == "availability" ? tr("e.g. 99.5 %")
                                                                         : tr("e.g. 2.5 h"));
  // A design is checked after each edit.
  check_button_->setVisible(step.action != StepAction::design_exercise);
  design_edit_buttons_->setVisible(step.action == StepAction::design_exercise &&
                                   step.fixes.empty());
  while (fix_buttons_.size() < step.fixes.size()) {
    QPushButton* const button = make_button(ButtonRole::normal, "fix");
    button->setCheckable(true);
    button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    fixes_layout_->addWidget(button);
    setTabOrder(fix_buttons_.empty() ? static_cast<QWidget*>(answer_edit_) : fix_buttons_.back(),
                button);
    connect(button, &QPushButton::clicked, this,
            [this, i = fix_buttons_.size()] { Q_EMIT fix_chosen(i); });
    fix_buttons_.push_back(button);
  }
  for (std::size_t i = 0; i < fix_buttons_.size(); ++i) {
    fix_buttons_[i]->setVisible(i < step.fixes.size());
    if (i < step.fixes.size())
      fix_buttons_[i]->setText(to_qstring(step.fixes[i].text).replace('&', "&&"));
  }
  const QStringList labels{tr("Make redundant"), tr("Remove"), tr("Undo")};
  const QList<QPushButton*> buttons = design_edit_buttons_->findChildren<QPushButton*>();
  for (int i = 0; i < buttons.size(); ++i) buttons[i]->setText(labels[i]);
  const bool has_hint = attempt.hints_shown < step.hints.size();
  hint_button_->setText(
      tr("Hint %1 of %2").arg(attempt.hints_shown + (has_hint ? 1 : 0)).arg(step.hints.size()));
  hint_button_->setVisible(!step.hints.empty());
  hint_button_->setEnabled(has_hint);
  // Offer the solution only after all hints and at least one check.
  solution_button_->setText(tr("Solution"));
  solution_button_->setToolTip(tr("If you view the solution, this exercise scores no point."));
  solution_button_->setVisible(
      !has_hint && attempt.submission_count > 0 && (grade == nullptr || !grade->is_correct) &&
      (step.action != StepAction::design_exercise || step.comparison_or_solution_design));
  for (QPushButton* const button : {hint_button_, solution_button_})
    set_button_role(*button, step.fixes.empty() ? ButtonRole::normal : ButtonRole::link);
  check_button_->setText(tr("Check"));
  set_button_role(*check_button_,
                  grade != nullptr && grade->is_correct ? ButtonRole::normal : ButtonRole::primary);
}

void ExerciseBox::show_chosen_fix(const LessonStep& step, const std::string& yaml) {
  for (const auto& [button, fix] : std::views::zip(fix_buttons_, step.fixes))
    button->setChecked(to_qstring(fix.design->yaml).trimmed() == to_qstring(yaml).trimmed());
}

void ExerciseBox::set_grading_in_progress(bool checking) {
  check_button_->setEnabled(!checking);
  check_button_->setText(checking ? tr("Checking…") : tr("Check"));
}

}  // namespace nines::gui
