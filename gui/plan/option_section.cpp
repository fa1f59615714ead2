#include "gui/plan/option_section.hpp"

#include <algorithm>

#include <QCheckBox>
#include <QHBoxLayout>
#include <QMouseEvent>

#include "engine/base/lists.hpp"
#include "gui/plan/planning_text.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/searchable_list.hpp"
#include "gui/style/typed_values.hpp"
#include "studies/report/purchase/names.hpp"
#include "topologies/document/readable_name.hpp"
#include "topologies/editing/operations/prices.hpp"

namespace nines::gui {
namespace {

/// Returns a text that identifies the option, and names its widgets.
QString option_id(const DesignOption& option) {
  const char* const kind = option.kind == DesignOption::Kind::group_size    ? "size "
                           : option.kind == DesignOption::Kind::replication ? "replication "
                           : option.kind == DesignOption::Kind::input       ? "input "
                                                                            : "optional ";
  return kind + to_qstring(option.key_path);
}

/// The text of a check box. Unlike the box's own text, it wraps.
class CheckBoxLabel final : public QWidget {
 public:
  CheckBoxLabel(const QString& text, QCheckBox& box) : box_(box) {
    auto* label = new ThemedLabel(FontSize::body);
    label->setText(text);
    label->setWordWrap(true);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(label);
  }

 protected:
  void mousePressEvent(QMouseEvent* event) override {
    if (event->button() == Qt::LeftButton) box_.click();
  }

 private:
  QCheckBox& box_;
};

QString describe_option_error(const DesignOptionError& error) {
  const QString value = to_qstring(error.value);
  switch (error.kind) {
    case DesignOptionError::Kind::no_values:
      return Planning::tr("Enter the values to compare, separated by commas.");
    case DesignOptionError::Kind::invalid_size:
      return Planning::tr("“%1” is not a whole number from 1 to %2.")
          .arg(value, translate_message(error.detail));
    case DesignOptionError::Kind::cannot_resize:
      return Planning::tr("This group cannot have %1 members.").arg(value);
    case DesignOptionError::Kind::cannot_switch_replication:
      return Planning::tr("The group's other settings do not allow both modes.");
    case DesignOptionError::Kind::part_is_required:
      return Planning::tr("The service cannot run without this part.");
    case DesignOptionError::Kind::invalid_input_value:
      return Planning::tr("“%1” cannot be used here. Expected: %2.")
          .arg(value, translate_message(error.detail));
    case DesignOptionError::Kind::overlaps_other_option:
      return Planning::tr("An option above changes the same part. Turn one of the two off.");
    case DesignOptionError::Kind::too_many_designs:
      break;
  }
  return Planning::tr("The options make more than %1 designs. Turn some off, or list fewer values.")
      .arg(translate_message(error.detail));
}

}  // namespace

void OptionSection::reset() {
  rows_.clear();
  PlanSection::reset();
}

std::vector<DesignOption> OptionSection::chosen_options() const {
  // An extra price keeps its amount when the user changes the currency.
  const auto in_currency = [&](const std::string& price, const std::string& period) {
    return parse_price(format_price_for_editing(price, period), currency_, period).value_or("");
  };
  std::vector<DesignOption> options;
  for (const Row& row : rows_) {
    if (!row.is_chosen) continue;
    DesignOption& option = options.emplace_back(row.option);
    option.extra_purchase_price = in_currency(option.extra_purchase_price, "");
    option.extra_running_cost = in_currency(option.extra_running_cost, "month");
  }
  return options;
}

OptionSection::Row* OptionSection::find_row(const QString& id) {
  const auto it =
      std::ranges::find(rows_, id, [](const Row& row) { return option_id(row.option); });
  return it == rows_.end() ? nullptr : &*it;
}

QWidget* OptionSection::show_error(const DesignOptionError& error) {
  const QString id = option_id(error.option);
  const Row* const row = find_row(id);
  if (row == nullptr || controls().isEmpty()) return nullptr;  // the labels go with the controls
  if (PlanField* const field = find_field("values " + id)) {
    field->set_error(describe_option_error(error));
    return field;
  }
  row->error_label->setText(describe_option_error(error));
  row->error_label->show();
  return findChild<QCheckBox*>(id);
}

void OptionSection::clear_errors() {
  if (controls().isEmpty()) return;
  for (const Row& row : rows_) row.error_label->hide();
}

void OptionSection::update_rows_from_design() {
  const LoadResult& design = document_.load_result();
  std::vector<Row> rows;
  for (const DesignOption& option : list_group_options(design)) {
    const Row* const known = find_row(option_id(option));
    Row& row = rows.emplace_back(known != nullptr ? *known : Row{option, true});
    if (!row.has_typed_values ||
        (option.kind == DesignOption::Kind::replication && option.values_text.empty()))
      row.option.values_text = option.values_text;
  }
  const std::vector<DesignOption> inputs = list_input_options(design);
  for (const Row& row : rows_) {
    const std::string& path = row.option.key_path;
    const std::size_t dot = path.find('.');
    const bool still_exists =
        row.option.kind == DesignOption::Kind::input
            ? std::ranges::count(inputs, path, &DesignOption::key_path) > 0
            : row.option.kind == DesignOption::Kind::optional_part &&
                  find_node(design.root, {path.substr(0, dot), path.substr(dot + 1)}) != nullptr;
    if (still_exists) rows.push_back(row);
  }
  rows_ = std::move(rows);
}

QStringList OptionSection::row_keys() {
  update_rows_from_design();
  QStringList keys;
  for (const Row& row : rows_) {
    const bool has_lag_field =
        row.option.kind == DesignOption::Kind::replication && !row.option.values_text.empty();
    keys << option_id(row.option) << option_label(row.option) << QString::number(row.is_chosen)
         << QString::number(has_lag_field);
  }
  return keys;
}

QString OptionSection::option_label(const DesignOption& option) const {
  const QString name = display_name(readable_name(topology(), option.name));
  switch (option.kind) {
    case DesignOption::Kind::group_size:
      return Planning::tr("Number of %1").arg(name);
    case DesignOption::Kind::replication:
      return Planning::tr("%1: synchronous or asynchronous replication").arg(name);
    case DesignOption::Kind::optional_part:
      return Planning::tr("With or without %1").arg(name);
    case DesignOption::Kind::input:
      break;
  }
  return to_qstring(report::purchase::input_name(report::Localiser(ui_language()),
                                                 input_of(topology(), option), {&topology()}));
}

void OptionSection::add_rows() {
  grid().setColumnStretch(1, 3);
  grid().setColumnStretch(2, 2);
  add_heading(Planning::tr("2. Options"),
              Planning::tr("The search varies the ticked options, and the placement of members."));
  for (Row& row : rows_) add_option_rows(row);
  QPushButton* const add_button = make_button(ButtonRole::link, "add-option");
  add_button->setText(Planning::tr("Add an option…"));
  grid().addWidget(add_button, next_row(), 0, 1, -1, Qt::AlignLeft);
  register_control(add_button);
  connect(add_button, &QPushButton::clicked, this,
          [this, add_button] { offer_more_options(*add_button); });
}

void OptionSection::add_option_rows(Row& row) {
  const QString id = option_id(row.option);
  const QString label = option_label(row.option);
  const DesignOption::Kind kind = row.option.kind;
  const bool lists_values =
      kind == DesignOption::Kind::group_size || kind == DesignOption::Kind::input;
  auto* box = new QCheckBox;
  box->setObjectName(id);
  box->setAccessibleName(label);
  box->setChecked(row.is_chosen);
  const int grid_row = next_row();
  grid().setRowMinimumHeight(grid_row, scaled_px(kControlHeight));
  add_control(box, grid_row, 0);
  grid().addWidget(new CheckBoxLabel(label, *box), grid_row, 1, 1, lists_values ? 1 : 2);
  connect(box, &QCheckBox::toggled, this, [this, id](bool is_checked) {
    for (PlanField* const field : fields()) field->commit();
    find_row(id)->is_chosen = is_checked;
    sync_with_design();
    Q_EMIT edited();
  });
  const auto read_values = [this, id] { return to_qstring(find_row(id)->option.values_text); };
  const auto store_values = [this, id](const std::string& values) {
    find_row(id)->option.values_text = values;
    find_row(id)->has_typed_values = true;
    return QString();
  };
  if (lists_values) {
    PlanField* const field = add_field(
        {"values " + id, label,
         kind == DesignOption::Kind::group_size ? Planning::tr("any") : QString(), read_values,
         [store_values](const QString& typed) { return store_values(to_utf8(typed)); }},
        grid_row, 2);
    field->setToolTip(Planning::tr("Comma-separated values"));
    field->setEnabled(row.is_chosen);
  }
  row.error_label = new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::bad);
  row.error_label->setWordWrap(true);
  row.error_label->hide();
  grid().addWidget(row.error_label, next_row(), 1, 1, 2);
  if (!row.is_chosen) return;
  if (kind == DesignOption::Kind::input)
    add_extra_price_rows(id, Planning::tr("Extra cost of a value other than the design's"));
  if (kind != DesignOption::Kind::replication) return;
  if (!row.option.values_text.empty()) {
    add_indented_field({"lag " + id, Planning::tr("Lag if asynchronous"), QString(), read_values,
                        [store_values](const QString& typed) {
                          const TypedValue lag = read_typed_duration(typed);
                          return lag.error.isEmpty() ? store_values(lag.text) : lag.error;
                        }});
  }
  add_extra_price_rows(id, Planning::tr("Extra cost of synchronous replication"));
}

void OptionSection::add_indented_field(PlanField::Spec spec) {
  const int row = next_row();
  add_label(spec.label, row, 1);
  add_field(std::move(spec), row, 2);
}

void OptionSection::add_extra_price_rows(const QString& id, const QString& title) {
  add_label(title, next_row(), 1, 2, FontSize::caption);
  const auto add_price = [&](const QString& name, const QString& label, const std::string& period,
                             std::string DesignOption::*member) {
    add_indented_field(make_price_spec(
        name + id, label.arg(to_qstring(currency_)), period,
        [this, id, member] { return find_row(id)->option.*member; },
        [this, id, member](const std::string& price) {
          find_row(id)->option.*member = price;
          return QString();
        }));
  };
  add_price("buy ", Planning::tr("Purchase (%1)"), "", &DesignOption::extra_purchase_price);
  add_price("run ", Planning::tr("Running (%1/month)"), "month", &DesignOption::extra_running_cost);
}

void OptionSection::offer_more_options(QWidget& button) {
  std::vector<DesignOption> options = list_optional_parts(document_.load_result());
  append(options, list_input_options(document_.load_result()));
  std::erase_if(options, [&](const DesignOption& o) { return find_row(option_id(o)) != nullptr; });
  QStringList labels;
  for (const DesignOption& option : options) labels << option_label(option);
  show_searchable_list(
      button, Planning::tr("Search parts, times and rates"), labels,
      [this, options](std::size_t chosen) {
        const QString id = option_id(options[chosen]);
        rows_.push_back({options[chosen], true, true});
        sync_with_design();
        QWidget* const field = find_field("values " + id);
        if (QWidget* const control = field != nullptr ? field : findChild<QWidget*>(id))
          control->setFocus();
        Q_EMIT edited();
      });
}

}  // namespace nines::gui
