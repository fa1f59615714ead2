#include "gui/lessons/exercise_box.hpp"

#include <QHBoxLayout>
#include <QRegularExpression>

#include "gui/results/answer.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/style.hpp"
#include "gui/style/words.hpp"
#include "studies/report/lesson/words.hpp"

namespace nines::gui {
namespace {

void compose_goals(Poster& poster, const std::vector<cli::LessonWords::Line>& lines) {
  constexpr double kSign = 16.0;
  static const QRegularExpression kInFigure(
      "(?<=[0-9]) (?=%|[a-z]{1,3}\\b|[A-Z]{3})|(?<=[0-9] [dh]) (?=[0-9])");
  double y = 0.0;
  for (const auto& [words, met] : lines) {
    poster.sign(!met   ? Sign::none
                : *met ? Sign::met
                       : Sign::down,
                {1, y + 2, kSign, kSign},
                !met   ? &Theme::edge
                : *met ? &Theme::good
                       : &Theme::bad);
    y = poster
            .write(text(words).replace(kInFigure, QChar(0x00A0)),
                   {TypeSize::text, &Theme::text, Weight::bold}, {kSign + kSpace, y},
                   poster.width() - kSign - kSpace)
            .bottom() +
        2;
  }
}

}  // namespace

ExerciseBox::ExerciseBox() {
  goals_ = new PosterView("goals");
  goals_->set_as_high_as_poster();
  goals_->set_without_margins();
  figure_ = new QLineEdit;
  figure_->setObjectName("figure");
  tools_ = new QWidget;
  tools_->setLayout(new FlowLayout(kSpace));
  for (const char* action : {"twin", "delete", "undo"}) {
    QPushButton* const tool = make_button(ButtonRole::usual, QStringLiteral("exercise-") + action);
    tool->setFocusPolicy(Qt::TabFocus);
    tools_->layout()->addWidget(tool);
    connect(tool, &QPushButton::clicked, this, [this, action] { Q_EMIT tool_asked(action); });
  }
  hint_ = make_button(ButtonRole::usual, "hint");
  solution_ = make_button(ButtonRole::usual, "solution");
  check_ = make_button(ButtonRole::main, "check");
  auto* row = new QHBoxLayout;
  row->setSpacing(kSpace);
  row->addWidget(hint_);
  row->addWidget(check_, 1);
  row->addWidget(solution_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(kSpace);
  for (QWidget* widget : std::initializer_list<QWidget*>{goals_, figure_, tools_})
    layout->addWidget(widget);
  layout->addLayout(row);
  connect(check_, &QPushButton::clicked, this, &ExerciseBox::check_asked);
  connect(figure_, &QLineEdit::returnPressed, check_, &QPushButton::click);
  connect(hint_, &QPushButton::clicked, this, &ExerciseBox::hint_asked);
  connect(solution_, &QPushButton::clicked, this, &ExerciseBox::solution_asked);
  for (QPushButton* const button : {hint_, check_}) {
    connect(button, &QPushButton::clicked, this, &ExerciseBox::focus_answer);
  }
}

void ExerciseBox::focus_answer() {
  if (figure_->isVisibleTo(window())) figure_->setFocus();
}

void ExerciseBox::show_exercise(const LessonStep& step, const Attempt& attempt,
                                const Marking* marking) {
  std::vector<cli::LessonWords::Line> lines =
      cli::LessonWords(step, language_of_window()).goals(marking);
  if (marking == nullptr && step.deed == Deed::find && step.judged_by != kFindCause)
    lines.back().text += utf8(tr(" (Ctrl and a click select more)"));
  goals_->setAccessibleName(tr("Goals"));
  goals_->show_poster([lines](Poster& poster) { compose_goals(poster, lines); });
  figure_->setVisible(step.deed == Deed::calculate);
  figure_->setAccessibleName(tr("Your figure"));
  figure_->setPlaceholderText(step.judged_by == "availability" ? tr("such as 99.5 %")
                                                               : tr("such as 2.5 h"));
  tools_->setVisible(step.deed == Deed::design);
  const QStringList words{tr("Double"), tr("Remove"), tr("Undo")};
  const QList<QPushButton*> tools = tools_->findChildren<QPushButton*>();
  for (int i = 0; i < tools.size(); ++i) tools[i]->setText(words[i]);
  const bool has_hint = attempt.hints < step.hints.size();
  hint_->setText(
      tr("Hint %1 of %2").arg(attempt.hints + (has_hint ? 1 : 0)).arg(step.hints.size()));
  hint_->setVisible(!step.hints.empty());
  hint_->setEnabled(has_hint);
  // The solution is shown to nobody who has not tried.
  solution_->setText(tr("Solution"));
  solution_->setToolTip(tr("The exercise gives no point after that."));
  solution_->setVisible(!has_hint && attempt.checks > 0 &&
                        (step.deed != Deed::design || step.other));
  check_->setText(tr("Check"));
  set_role(*check_, marking != nullptr && marking->is_right ? ButtonRole::usual : ButtonRole::main);
}

void ExerciseBox::set_checking(bool checking) {
  check_->setEnabled(!checking);
  check_->setText(checking ? tr("Checking…") : tr("Check"));
}

}  // namespace nines::gui
