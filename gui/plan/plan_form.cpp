#include "gui/plan/plan_form.hpp"

#include <algorithm>

#include <QEvent>

#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {
namespace {

bool is_same_variable(const PlanVariable& a, const PlanVariable& b) {
  return a.name == b.name && a.path == b.path;
}

ThemedLabel* add_label(QBoxLayout& layout, FontSize size, FontWeight weight = FontWeight::normal) {
  auto* label = new ThemedLabel(size, weight);
  label->setWordWrap(true);
  layout.addWidget(label);
  return label;
}

}  // namespace

PlanForm::PlanForm(Document& document)
    : document_(document), factors_layout_(new QVBoxLayout), add_factor_box_(new QComboBox) {
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(kSpacing / 2);
  ThemedLabel* const factors_heading = add_label(*column, FontSize::large, FontWeight::bold);
  column->addLayout(factors_layout_);
  add_factor_box_->setObjectName("add-factor");
  add_factor_box_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  add_factor_box_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  column->addWidget(add_factor_box_);
  column->addSpacing(2 * kSpacing);
  ThemedLabel* const objectives_heading = add_label(*column, FontSize::large, FontWeight::bold);
  add_objective(*column, "availability", "99.99 %", [] { return tr("Availability, at least"); });
  add_objective(*column, "outages_per_year", "2", [] { return tr("Outages a year, at most"); });
  add_objective(*column, "response_time_s", "200 ms", [] { return tr("Response time, at most"); });
  add_objective(*column, "lost_writes_per_year", "100",
                [] { return tr("Lost writes a year, at most"); });
  retranslator_.add([=, this] {
    factors_heading->setText(tr("What may vary"));
    objectives_heading->setText(tr("What a design must meet"));
    add_factor_box_->setAccessibleName(tr("Vary something else"));
    // Recreate the rows, because their labels are translated only when they are created.
    const PlanRequest current = question();
    remove_factors([](const FactorRow&) { return true; });
    for (const auto& [variable, values] : current.factors)
      add_factor({variable.kind, variable.name, variable.path, values});
    update_factor_choices();
  });
  connect(add_factor_box_, &QComboBox::activated, this, [this] {
    if (!add_factor_box_->currentData().isValid()) return;
    add_factor(variables_[add_factor_box_->currentData().toUInt()]);
    factor_rows_.back().values_edit->setFocus();
    update_factor_choices();
    Q_EMIT edited();
  });
  connect(&document_, &Document::about_to_open, this, [this] { needs_reset_ = true; });
}

void PlanForm::add_objective(QVBoxLayout& column, const char* key, const char* example,
                             TranslatableText title_text) {
  ThemedLabel* const label = add_label(column, FontSize::body);
  auto* edit = new QLineEdit;
  edit->setObjectName(key);
  label->setBuddy(edit);
  column.addWidget(edit);
  objective_edits_.push_back(edit);
  retranslator_.add([label, edit, example, title = std::move(title_text)] {
    label->setText(title());
    edit->setAccessibleName(title());
    edit->setPlaceholderText(tr("for example %1").arg(example));
  });
  connect(edit, &QLineEdit::textEdited, this, &PlanForm::edited);
}

QString PlanForm::variable_title(const PlanVariable& variable) {
  return variable.kind == PlanVariable::Kind::group_size
             ? tr("Members of %1").arg(to_qstring(variable.name))
             : to_qstring(variable.name);
}

void PlanForm::add_factor(const PlanVariable& variable) {
  auto* widget = new QWidget;
  auto* column = new QVBoxLayout(widget);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  add_label(*column, FontSize::body)->setText(variable_title(variable));
  auto* values_edit = new QLineEdit(to_qstring(variable.initial_values));
  values_edit->setObjectName("values of " + to_qstring(variable.name));
  values_edit->setAccessibleName(variable_title(variable));
  values_edit->setToolTip(tr("Values, with commas between them"));
  QPushButton* const remove_button =
      make_button(ButtonRole::link, "remove " + to_qstring(variable.name));
  remove_button->setText(tr("Remove"));
  auto* row = new QHBoxLayout;
  row->addWidget(values_edit, 1);
  row->addWidget(remove_button);
  column->addLayout(row);
  factors_layout_->addWidget(widget);
  // New widgets come last in the window's tab order; move these before `add_factor_box_`.
  setTabOrder(add_factor_box_, values_edit);
  setTabOrder(values_edit, remove_button);
  setTabOrder(remove_button, add_factor_box_);
  factor_rows_.push_back({variable, widget, values_edit});
  connect(values_edit, &QLineEdit::textEdited, this, &PlanForm::edited);
  connect(remove_button, &QPushButton::clicked, this, [this, widget] {
    remove_factors([widget](const FactorRow& other) { return other.widget == widget; });
    update_factor_choices();
    Q_EMIT edited();
  });
}

void PlanForm::remove_factors(const std::function<bool(const FactorRow&)>& should_remove) {
  for (const FactorRow& row : factor_rows_) {
    if (!should_remove(row)) continue;
    row.widget->hide();
    row.widget->deleteLater();
  }
  std::erase_if(factor_rows_, should_remove);
}

void PlanForm::update_factor_choices() {
  add_factor_box_->clear();
  add_factor_box_->addItem(tr("Vary something else"));
  for (unsigned i = 0; i < variables_.size(); ++i) {
    const auto matches = [&](const FactorRow& row) {
      return is_same_variable(row.variable, variables_[i]);
    };
    if (std::ranges::none_of(factor_rows_, matches))
      add_factor_box_->addItem(variable_title(variables_[i]), i);
  }
}

void PlanForm::sync_with_design() {
  if (!document_.topology()) return;
  variables_ = list_plan_variables(document_.loaded());
  remove_factors([this](const FactorRow& row) {
    const auto matches = [&](const PlanVariable& variable) {
      return is_same_variable(row.variable, variable);
    };
    return needs_reset_ || std::ranges::none_of(variables_, matches);
  });
  if (std::exchange(needs_reset_, false)) {
    constexpr std::size_t kMaxDefaultFactors = 3;
    for (const PlanVariable& variable : variables_) {
      if (variable.kind == PlanVariable::Kind::group_size &&
          factor_rows_.size() < kMaxDefaultFactors)
        add_factor(variable);
    }
    for (QLineEdit* const objective : objective_edits_) objective->clear();
  }
  update_factor_choices();
}

PlanRequest PlanForm::question() const {
  PlanRequest result;
  for (const FactorRow& row : factor_rows_)
    result.factors.emplace_back(row.variable, to_utf8(row.values_edit->text()));
  for (const QLineEdit* const objective : objective_edits_) {
    if (const QString value = objective->text().trimmed(); !value.isEmpty())
      result.objectives.emplace_back(to_utf8(objective->objectName()), to_utf8(value));
  }
  return result;
}

void PlanForm::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) retranslator_.retranslate();
  QWidget::changeEvent(event);
}

}  // namespace nines::gui
