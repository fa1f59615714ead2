#include "gui/lessons/exercise_dialog.hpp"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QTemporaryDir>

#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "gui/style/typed_values.hpp"
#include "studies/teaching/lesson/submissions.hpp"
#include "topologies/editing/operations/prices.hpp"

namespace nines::gui {

ExerciseDialog::ExerciseDialog(LoadResult design, QWidget& parent)
    : QDialog(&parent), design_(std::move(design)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Set an exercise"));
  auto* const form = new QFormLayout(this);
  form->setContentsMargins(2 * kSpacing, 2 * kSpacing, 2 * kSpacing, 2 * kSpacing);
  form->setSpacing(kSpacing);
  auto* const introduction =
      new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  introduction->setText(
      tr("Students start from the open design. They can double, move and remove "
         "its parts, but not change how they fail."));
  introduction->setWordWrap(true);
  form->addRow(introduction);
  const auto add_row = [form](const QString& label, QWidget* field) {
    field->setAccessibleName(label);
    form->addRow(label, field);
  };
  add_row(tr("Title"), title_);
  add_row(tr("Question"), question_);
  add_row(tr("Failure to try"), failure_);
  failure_->setToolTip(tr("Students break this part before their fix, and again after it"));
  failure_->addItem(tr("none"));
  for (const TopologyComponent& part : design_.topology->components) {
    if (!part.has_network_role(NetworkRole::client))
      failure_->addItem(to_qstring(part.declared_name()), to_qstring(part.name));
  }
  add_row(tr("Availability, at least"), availability_);
  form->addRow(QString(), no_spof_);
  add_row(tr("Budget"), budget_);
  add_row(tr("Components, at most"), max_components_);
  title_->setText(to_qstring(design_.topology->title));
  question_->setTabChangesFocus(true);
  availability_->setPlaceholderText(tr("e.g. 99.9 %"));
  no_spof_->setText(tr("No single point of failure"));
  const std::string& currency = design_.topology->costs.currency;
  budget_->setEnabled(!currency.empty());
  budget_->setPlaceholderText(currency.empty() ? tr("First give the parts a price")
                                               : to_qstring(currency));
  error_->setWordWrap(true);
  error_->hide();
  form->addRow(error_);
  auto* const buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
  save_button_->setText(tr("Save…"));
  buttons->addButton(save_button_, QDialogButtonBox::AcceptRole);
  form->addRow(buttons);
  save_button_->setDefault(true);
  resize(scaled_px(560), sizeHint().height());
  connect(buttons, &QDialogButtonBox::accepted, this, &ExerciseDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  connect(&check_task_, &BackgroundTask::running_changed, save_button_, &QWidget::setDisabled);
  connect(&check_task_, &BackgroundTask::failed, this, &ExerciseDialog::show_error);
}

void ExerciseDialog::show_error(const QString& text) {
  error_->setText(text);
  error_->setVisible(!text.isEmpty());
}

std::optional<report::ExerciseDraft> ExerciseDialog::read_draft() {
  const auto refuse = [this](QWidget* field, const QString& reason) {
    show_error(reason);
    field->setFocus();
    return std::nullopt;
  };
  report::ExerciseDraft draft{to_utf8(title_->text().trimmed()),
                              to_utf8(question_->toPlainText().trimmed())};
  if (draft.title.empty()) return refuse(title_, tr("Enter a title."));
  if (const QString typed = availability_->text().trimmed(); !typed.isEmpty()) {
    const TypedValue value = read_typed_availability(typed);
    if (!value.error.isEmpty()) return refuse(availability_, value.error);
    draft.availability = value.text;
  }
  draft.failure = to_utf8(failure_->currentData().toString());
  draft.forbids_spofs = no_spof_->isChecked();
  if (draft.availability.empty() && !draft.forbids_spofs)
    return refuse(availability_, tr("Set a goal: an availability, or no single point of failure."));
  if (const QString typed = budget_->text().trimmed(); !typed.isEmpty()) {
    const std::string& currency = design_.topology->costs.currency;
    draft.budget = parse_price(to_utf8(typed), currency, "").value_or("");
    if (!draft.budget.ends_with(currency))
      return refuse(budget_, tr("Enter the budget as an amount in %1.").arg(to_qstring(currency)));
    if (const QString problem = ambiguity_of(draft.budget); !problem.isEmpty())
      return refuse(budget_, problem);
  }
  if (const QString typed = max_components_->text().trimmed(); !typed.isEmpty()) {
    if (typed.toUShort() == 0)
      return refuse(max_components_, tr("“%1” is not a number of components.").arg(typed));
    draft.max_components = std::to_string(typed.toUShort());
  }
  show_error({});
  return draft;
}

void ExerciseDialog::accept() {
  const std::optional<report::ExerciseDraft> draft = read_draft();
  if (!draft) return;
  check_task_.start([this, text = report::format_exercise(*draft, design_, ui_localiser())](
                        const std::atomic<bool>& cancelled) {
    const QTemporaryDir folder;
    const std::string path = to_utf8(folder.filePath("exercise.yaml"));
    report::OutputFile(path, report::kYamlToEdit, report::Overwrite::own_output).write(text);
    const Lesson lesson = read_lesson(path);
    const bool is_solved =
        grade_reference_solution(lesson.steps[design_exercise_steps(lesson).front()], cancelled)
            .is_correct;
    return BackgroundTask::Completion([this, text, is_solved] {
      if (!is_solved) return save(text);
      show_error(tr("The design already meets these goals, so there is nothing to solve."));
    });
  });
}

void ExerciseDialog::save(const std::string& lesson) {
  const QString path =
      QFileDialog::getSaveFileName(this, windowTitle(), "exercise.yaml", tr("Lessons (*.yaml)"));
  if (path.isEmpty()) return;
  try {
    confirmed_output(path, report::kYamlToEdit, {design_.source.path()}).write(lesson);
  } catch (const std::exception& error) {
    return show_error(translate_message(message_of(error)));
  }
  Q_EMIT saved(path);
  QDialog::accept();
}

}  // namespace nines::gui
