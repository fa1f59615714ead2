#include "gui/plan/plan_form.hpp"

#include <algorithm>

#include <QEvent>

#include "gui/style/style.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

bool is_same(const Variable& a, const Variable& b) { return a.name == b.name && a.path == b.path; }

Caption* add_caption(QBoxLayout& layout, TypeSize size, Weight weight = Weight::usual) {
  auto* caption = new Caption(size, weight);
  caption->setWordWrap(true);
  layout.addWidget(caption);
  return caption;
}

}  // namespace

PlanForm::PlanForm(Document& document)
    : document_(document), factors_(new QVBoxLayout), adding_(new QComboBox) {
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(kSpace / 2);
  Caption* const varies = add_caption(*column, TypeSize::room, Weight::bold);
  column->addLayout(factors_);
  adding_->setObjectName("add-factor");
  adding_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  adding_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  column->addWidget(adding_);
  column->addSpacing(2 * kSpace);
  Caption* const meets = add_caption(*column, TypeSize::room, Weight::bold);
  add_objective(*column, "availability", "99.99 %", [] { return tr("Availability, at least"); });
  add_objective(*column, "outages_per_year", "2", [] { return tr("Outages a year, at most"); });
  add_objective(*column, "response_time_s", "200 ms", [] { return tr("Response time, at most"); });
  add_objective(*column, "lost_writes_per_year", "100",
                [] { return tr("Lost writes a year, at most"); });
  texts_.set([=, this] {
    varies->setText(tr("What may vary"));
    meets->setText(tr("What a design must meet"));
    adding_->setAccessibleName(tr("Vary something else"));
    // Rows have their words from when they were made.
    const Question asked = question();
    remove_factors([](const Row&) { return true; });
    for (const auto& [variable, values] : asked.factors)
      add_factor({variable.kind, variable.name, variable.path, values});
    offer();
  });
  connect(adding_, &QComboBox::activated, this, [this] {
    if (!adding_->currentData().isValid()) return;
    add_factor(variables_[adding_->currentData().toUInt()]);
    rows_.back().values->setFocus();
    offer();
    Q_EMIT edited();
  });
  connect(&document_, &Document::opening, this, [this] { is_of_new_design_ = true; });
}

void PlanForm::add_objective(QVBoxLayout& column, const char* key, const char* example,
                             Words words) {
  Caption* const label = add_caption(column, TypeSize::text);
  auto* value = new QLineEdit;
  value->setObjectName(key);
  label->setBuddy(value);
  column.addWidget(value);
  objectives_.push_back(value);
  texts_.set([label, value, example, title = std::move(words)] {
    label->setText(title());
    value->setAccessibleName(title());
    value->setPlaceholderText(tr("for example %1").arg(example));
  });
  connect(value, &QLineEdit::textEdited, this, &PlanForm::edited);
}

QString PlanForm::title_of(const Variable& variable) {
  return variable.kind == Variable::Kind::members ? tr("Members of %1").arg(text(variable.name))
                                                  : text(variable.name);
}

void PlanForm::add_factor(const Variable& variable) {
  auto* widget = new QWidget;
  auto* column = new QVBoxLayout(widget);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  add_caption(*column, TypeSize::text)->setText(title_of(variable));
  auto* values = new QLineEdit(text(variable.usual));
  values->setObjectName("values of " + text(variable.name));
  values->setAccessibleName(title_of(variable));
  values->setToolTip(tr("Values, with commas between them"));
  QPushButton* const remove = make_button(ButtonRole::link, "remove " + text(variable.name));
  remove->setText(tr("Remove"));
  auto* row = new QHBoxLayout;
  row->addWidget(values, 1);
  row->addWidget(remove);
  column->addLayout(row);
  factors_->addWidget(widget);
  // New widgets come last in the window's tab order. These belong just before `adding_`.
  setTabOrder(adding_, values);
  setTabOrder(values, remove);
  setTabOrder(remove, adding_);
  rows_.push_back({variable, widget, values});
  connect(values, &QLineEdit::textEdited, this, &PlanForm::edited);
  connect(remove, &QPushButton::clicked, this, [this, widget] {
    remove_factors([widget](const Row& one) { return one.widget == widget; });
    offer();
    Q_EMIT edited();
  });
}

void PlanForm::remove_factors(const std::function<bool(const Row&)>& goes) {
  for (const Row& row : rows_) {
    if (!goes(row)) continue;
    row.widget->hide();
    row.widget->deleteLater();
  }
  std::erase_if(rows_, goes);
}

void PlanForm::offer() {
  adding_->clear();
  adding_->addItem(tr("Vary something else"));
  for (unsigned i = 0; i < variables_.size(); ++i) {
    const auto is_it = [&](const Row& row) { return is_same(row.variable, variables_[i]); };
    if (std::ranges::none_of(rows_, is_it)) adding_->addItem(title_of(variables_[i]), i);
  }
}

void PlanForm::follow_design() {
  if (!document_.topology()) return;
  variables_ = variables_of(document_.loaded());
  remove_factors([this](const Row& row) {
    const auto is_it = [&](const Variable& variable) { return is_same(row.variable, variable); };
    return is_of_new_design_ || std::ranges::none_of(variables_, is_it);
  });
  if (std::exchange(is_of_new_design_, false)) {
    constexpr std::size_t kFirstFactors = 3;
    for (const Variable& variable : variables_) {
      if (variable.kind == Variable::Kind::members && rows_.size() < kFirstFactors)
        add_factor(variable);
    }
    for (QLineEdit* const objective : objectives_) objective->clear();
  }
  offer();
}

Question PlanForm::question() const {
  Question asked;
  for (const Row& row : rows_) asked.factors.emplace_back(row.variable, utf8(row.values->text()));
  for (const QLineEdit* const objective : objectives_) {
    if (const QString value = objective->text().trimmed(); !value.isEmpty())
      asked.objectives.emplace_back(utf8(objective->objectName()), utf8(value));
  }
  return asked;
}

void PlanForm::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) texts_.again();
  QWidget::changeEvent(event);
}

}  // namespace nines::gui
