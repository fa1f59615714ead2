#include "gui/results/value_dialog.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <QDialogButtonBox>
#include <QVBoxLayout>

#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/cited_values.hpp"

namespace nines::gui {

ValueDialog::ValueDialog(Document& document, ValueQuestion question, QWidget& parent)
    : QDialog(&parent), document_(document), question_(std::move(question)) {
  setObjectName("value-dialog");
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(question_.title);
  auto* const prompt = new ThemedLabel(FontSize::body);
  prompt->setText(question_.prompt);
  field_ = new QLineEdit(question_.example);
  field_->setAccessibleName(question_.prompt);
  field_->selectAll();
  error_label_ = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::bad);
  error_label_->setWordWrap(true);
  error_label_->hide();
  auto* const buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
  QPushButton* const apply_button = make_button(ButtonRole::primary);
  apply_button->setText(tr("Apply and run"));
  buttons->addButton(apply_button, QDialogButtonBox::AcceptRole);
  auto* const layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpacing, 2 * kSpacing, 2 * kSpacing, 2 * kSpacing);
  layout->setSpacing(kSpacing);
  layout->setSizeConstraint(QLayout::SetFixedSize);
  layout->addStrut(scaled_px(360));
  for (QWidget* widget : std::initializer_list<QWidget*>{prompt, field_, error_label_, buttons})
    layout->addWidget(widget);
  apply_button->setDefault(true);
  field_->setFocus();
  connect(buttons, &QDialogButtonBox::accepted, this, &ValueDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void ValueDialog::accept() {
  const TypedValue value = question_.read(field_->text().trimmed());
  const auto set_value = [&](EditableDocument& edit) {
    return set_uncited_value(edit, question_.path, yaml_scalar(value.text, true));
  };
  const auto show_error = [this](const QString& text) {
    error_label_->setText(text);
    error_label_->show();
    field_->selectAll();
  };
  if (!value.error.isEmpty()) return show_error(value.error);
  EditableDocument trial(document_.text());
  const std::optional<std::string> text = set_value(trial) ? trial.text() : std::nullopt;
  if (!text) return show_error(tr("This value cannot be set here. Set it on the Design page."));
  const LoadResult& current = document_.load_result();
  const LoadResult loaded =
      load_topology(current.source.path(), *text, current.data_files, ComputeHash::no);
  if (!loaded.topology) {
    // An error elsewhere than in the value is a conflict with the rest of the design.
    const YamlValue* const node = find_node(loaded.root, question_.path);
    const bool is_conflict =
        node != nullptr && !loaded.errors.empty() &&
        std::ranges::none_of(loaded.errors, [&](const Diagnostic& error) {
          return error.span.begin >= node->span.begin && error.span.begin < node->span.end;
        });
    return show_error(is_conflict
                          ? translate_message(loaded.errors.front().message)
                          : tr("This is not a valid value. Example: %1").arg(question_.example));
  }
  document_.apply_edit(question_.title, set_value) ? QDialog::accept() : reject();
}

}  // namespace nines::gui
