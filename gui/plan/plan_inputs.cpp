#include "gui/plan/plan_inputs.hpp"

#include <QEvent>
#include <QInputDialog>
#include <QKeyEvent>
#include <algorithm>

#include "gui/style/formatting.hpp"

namespace nines::gui {

PlanInputs::PlanInputs(Document& document) : document_(document) {
  setObjectName("plan-inputs");
  setFrameShape(QFrame::NoFrame);
  setWidgetResizable(true);
  auto* const content = new QWidget;
  auto* const column = new QVBoxLayout(content);
  column->setContentsMargins(3 * kSpacing, kSpacing / 2, 3 * kSpacing, kSpacing);
  column->setSpacing(2);
  for (const SheetKind kind : {SheetKind::demand, SheetKind::owned, SheetKind::quotes,
                               SheetKind::extras, SheetKind::choices}) {
    SheetTable* const table =
        tables_.emplace_back(new SheetTable(kind, std::bind_front(&PlanInputs::edit_sheets, this)));
    if (kind == SheetKind::choices) {  // few purchases have any, so the rules go first
      column->addWidget(rules_title_);
      column->addLayout(rules_grid_);
      column->addWidget(rule_error_label_);
    }
    column->addWidget(table);
    if (kind == SheetKind::quotes) column->addWidget(hint_);
    connect(table, &SheetTable::view_changed, this, &PlanInputs::update_view);
    connect(table, &SheetTable::new_amount_requested, this, &PlanInputs::ask_for_amount);
  }
  column->addWidget(study_button_, 0, Qt::AlignLeft);
  column->addStretch();
  rules_grid_->setVerticalSpacing(2);
  rules_grid_->setHorizontalSpacing(kSpacing);
  rules_title_->setContentsMargins(0, kSpacing / 2, 0, 0);
  hint_->setWordWrap(true);
  rule_error_label_->setWordWrap(true);
  setWidget(content);
  content->setBackgroundRole(QPalette::AlternateBase);
  connect(study_button_, &QPushButton::clicked, this, &PlanInputs::study_requested);
  connect(&document_, &Document::changed, this, [this] {
    for (SheetTable* const table : tables_) table->clear_notice();
    update_view();
  });
  connect(&document_, &Document::about_to_open, this, [this] {
    for (SheetTable* const table : tables_) table->reset();
    extra_amounts_.clear();
    rule_errors_.clear();
  });
  update_view();
}

QString PlanInputs::edit_sheets(const QString& description,
                                const std::function<QString(SheetEditor&)>& edit) {
  if (!document_.is_valid_yaml()) return Planning::tr("This can be changed only in the YAML tab.");
  SheetEditor editor(document_.load_result(), extra_amounts_);
  if (QString error = edit(editor); !error.isEmpty()) return error;
  const auto [text, error] = editor.finish();
  if (error.isEmpty()) document_.replace_text(description, text);
  return error;
}

void PlanInputs::commit_pending_edit() {
  for (SheetTable* const table : tables_) table->commit_pending_edit();
  for (const auto& [id, field] : rule_fields_) {
    if (field->isModified()) return set_rule(std::string(id), field->text());
  }
}

bool PlanInputs::has_rejected_text() const {
  return !rule_errors_.empty() || std::ranges::any_of(tables_, &SheetTable::has_rejected_cells);
}

void PlanInputs::set_rule(const std::string& id, const QString& typed) {
  if (rule_fields_.contains(id)) rule_fields_[id]->setModified(false);
  rule_errors_[id] = {};  // the field keeps its text meanwhile
  const QString error = edit_sheets(Planning::tr("Edit the rules"), [&](SheetEditor& editor) {
    return editor.set(SheetKind::rules, 0, id, typed);
  });
  rule_errors_[id] = error;
  if (error.isEmpty()) rule_errors_.erase(id);
  update_view();
}

void PlanInputs::ask_for_amount() {
  const std::string name = as_element_name(
      QInputDialog::getText(
          this, Planning::tr("Another column"),
          Planning::tr("What does each quote use? An extra can then be priced for each of it."))
          .toLower());
  if (name.empty()) return;
  extra_amounts_.push_back(name);
  tables_[std::to_underlying(SheetKind::quotes)]->reveal_column("uses." + name);
  update_view();
}

void PlanInputs::update_view() {
  const bool has_titles = accessibleName() == Planning::tr("Inputs");
  if (!isVisible() && has_titles) return;
  const SheetEditor editor(document_.load_result(), extra_amounts_);
  const QStringList titles{Planning::tr("Demand"), Planning::tr("Owned"), Planning::tr("Quotes"),
                           Planning::tr("Extras"), Planning::tr("Choices")};
  for (const auto& [index, table] : std::views::enumerate(tables_)) {
    const auto kind = static_cast<SheetKind>(index);
    table->show_sheet(titles[index], editor.sheets()[kind], editor.row_models(kind));
  }
  const bool has_placeholders =
      std::ranges::any_of(editor.sheets()[SheetKind::quotes].rows, [](const SheetRow& row) {
        return std::ranges::any_of(row.cells | std::views::values, &SheetCell::is_placeholder);
      });
  hint_->setText(
      (has_placeholders ? Planning::tr("Prices in italics are placeholders.") + " " : "") +
      Planning::tr("Paste rows from a spreadsheet into any table."));
  study_button_->setText(Planning::tr("Plan a study file…"));
  setAccessibleName(Planning::tr("Inputs"));
  update_rules(editor.sheets()[SheetKind::rules]);
  if (std::exchange(had_rejected_text_, has_rejected_text()) != has_rejected_text())
    Q_EMIT rejections_changed();
}

void PlanInputs::add_rule_fields(const Sheet& rules) {
  constexpr int kColumns = 4;
  while (const std::unique_ptr<QLayoutItem> item{rules_grid_->takeAt(0)}) {
    item->widget()->disconnect(this);
    item->widget()->hide();
    item->widget()->deleteLater();  // one of them may be sending the signal that led here
  }
  rule_fields_.clear();
  rule_errors_.clear();
  QWidget* previous = tables_[std::to_underlying(SheetKind::extras)]->findChild<QTableWidget*>();
  for (const auto& [index, rule] : std::views::enumerate(rules.columns)) {
    const int row = 2 * (static_cast<int>(index) / kColumns);
    const int column = static_cast<int>(index) % kColumns;
    auto* const label = new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text);
    label->setText(rule.title);
    label->setWordWrap(true);
    QLineEdit* const field = rule_fields_[rule.id] = new QLineEdit;
    field->setObjectName(to_qstring(rule.id));
    field->setAccessibleName(rule.title);
    field->setPlaceholderText(rule.id == "costs.lead_time"   ? Planning::tr("one order")
                              : rule.id.ends_with("schemes") ? Planning::tr("as designed")
                                                             : Planning::tr("not set"));
    rules_grid_->addWidget(label, row, column, Qt::AlignBottom);
    rules_grid_->addWidget(field, row + 1, column);
    rules_grid_->setColumnStretch(column, 1);
    setTabOrder(std::exchange(previous, field), field);
    connect(field, &QLineEdit::editingFinished, this, [this, field, id = rule.id] {
      if (field->isModified()) set_rule(id, field->text());
    });
  }
}

void PlanInputs::update_rules(const Sheet& rules) {
  QStringList titles;
  for (const SheetColumn& rule : rules.columns) titles << rule.title + to_qstring(rule.id);
  if (std::exchange(rule_titles_, titles) != titles) add_rule_fields(rules);
  QStringList errors;
  for (const SheetColumn& rule : rules.columns) {
    QLineEdit& field = *rule_fields_.at(rule.id);
    QPalette colors;
    if (rule_errors_.contains(rule.id)) {
      errors << rule.title + ": " + rule_errors_[rule.id];
      colors.setColor(QPalette::Base, theme_of(palette()).warning_fill);
    } else if (!field.isModified()) {
      field.setText(cell_text(rules.rows.front().cells.at(rule.id)));
      field.setCursorPosition(0);
    }
    field.setPalette(colors);
  }
  rules_title_->setText(Planning::tr("Rules"));
  rule_error_label_->setText(errors.join('\n'));
  rule_error_label_->setVisible(!errors.isEmpty());
}

void PlanInputs::keyPressEvent(QKeyEvent* event) {
  if (event->key() != Qt::Key_Escape) return QScrollArea::keyPressEvent(event);
  rule_errors_.clear();
  for (QLineEdit* const field : rule_fields_ | std::views::values) field->setModified(false);
  update_view();
}

void PlanInputs::showEvent(QShowEvent* event) {
  QScrollArea::showEvent(event);
  update_view();
}

void PlanInputs::changeEvent(QEvent* event) {
  const QEvent::Type type = event->type();
  // Queued, because the tables get their font and palette after this widget.
  if (type == QEvent::LanguageChange || type == QEvent::FontChange || type == QEvent::PaletteChange)
    QMetaObject::invokeMethod(this, &PlanInputs::update_view, Qt::QueuedConnection);
  QScrollArea::changeEvent(event);
}

}  // namespace nines::gui
