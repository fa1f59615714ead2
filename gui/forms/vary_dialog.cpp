#include "gui/forms/vary_dialog.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <QCheckBox>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSpinBox>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/searchable_list.hpp"
#include "gui/style/style.hpp"
#include "gui/style/typed_values.hpp"
#include "studies/sweeps/definition/perturbation.hpp"
#include "studies/sweeps/design_cache.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/language/distribution_parser.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {
namespace {

struct Sweep {
  Q_DECLARE_TR_FUNCTIONS(Sweep)
};

/// Drops an uncertainty range, and a remark such as "(default)".
std::string nominal_text(QString text) {
  static const QRegularExpression kRemark(" +\\([^()]*\\)");
  return to_utf8(text.remove(kRemark).trimmed());
}

/// A distribution is varied by its mean, and keeps its shape. Returns nullopt for any other text.
std::optional<double> mean_of_distribution(const std::string& text) {
  if (!text.ends_with(')') || scale_durations(text, 2.0) == text) return std::nullopt;
  const DistributionPtr distribution = parse_distribution(text, [](const auto&...) {
                                         return FileReader::result_type();
                                       }).distribution;
  const double mean_s = distribution ? distribution->mean() : 0.0;
  return mean_s > 0 && std::isfinite(mean_s) ? std::optional(mean_s) : std::nullopt;
}

/// Suggests a range around `text`, in its unit.
LevelRange suggested_range(const std::string& text) {
  if (const std::optional<double> mean_s = mean_of_distribution(text))
    return suggested_range(in_file_notation(to_qstring(ui_localiser().rough_duration(*mean_s))));
  const std::size_t length = number_prefix_length(text);
  const double number = parse_number(text.substr(0, length)).value.value_or(0.0);
  const auto in_unit = [&](double x) { return fmt::format("{:g}{}", x, text.substr(length)); };
  if (length == text.size() && number == std::round(number))
    return {in_unit(std::max(1.0, number - 1)), in_unit(std::max(3.0, number + 1)), 3, false};
  if (number == 0) return {in_unit(0), in_unit(10), 5, false};
  return {in_unit(number / 4),
          in_unit(text.ends_with('%') && number <= 100 ? std::min(100.0, 4 * number) : 4 * number),
          5, true};
}

/// Suggests the sizes from the fewest that can work to a few more than there are.
LevelRange suggested_sizes(const LoadResult& design, const std::string& group) {
  const std::vector<Tier> tiers = find_tiers(*design.topology);
  const Tier& tier = *std::ranges::find(tiers, group, &Tier::name);
  const std::size_t size = tier.members.size();
  const std::size_t fewest = std::max(tier.needs_majority() ? 1 : std::min(size, tier.needed),
                                      size - std::min(size - 1, 3UZ));
  return {std::to_string(fewest), std::to_string(size + 3), size + 4 - fewest, false};
}

/// Rounds the inner levels to two digits. Returns none if they are round already, or too close.
std::vector<std::string> rounded_levels(const LevelRange& range) {
  std::string problem, hint;
  const std::vector<std::string> exact = expand_range(range, problem, hint);
  std::vector<std::string> levels = exact;
  for (std::size_t i = 1; i + 1 < levels.size(); ++i) {
    const std::size_t length = number_prefix_length(exact[i]);
    const double number = parse_number(exact[i].substr(0, length)).value.value_or(0.0);
    const double rounded = *parse_number(fmt::format("{:.2g}", number)).value;
    levels[i] = fmt::format("{:g}{}", rounded, exact[i].substr(length));
    if (levels[i] == levels[i - 1] || levels[i] == exact.back()) return {};
  }
  const bool are_apart =
      parse_si_value(range.to) >= 2 * parse_si_value(range.from).value_or(HUGE_VAL);
  return are_apart && levels != exact && !range.to.ends_with('%') ? levels
                                                                  : std::vector<std::string>();
}

std::string levels_yaml(const std::string& text, const LevelRange& range) {
  std::string problem, hint;
  const std::optional<double> mean_s = mean_of_distribution(text);
  const std::vector<std::string> means = expand_range(range, problem, hint);
  if (mean_s && !means.empty() && parse_quantity(range.from, Dimension::duration).value) {
    return "values: [" +
           join(means, ", ",
                [&](const std::string& mean) {
                  return double_quoted(scale_durations(text, *parse_si_value(mean) / *mean_s));
                }) +
           "]";
  }
  if (const std::vector<std::string> values = rounded_levels(range); !values.empty())
    return "values: [" + join(values, ", ", double_quoted) + "]";
  return fmt::format("range: {{from: {}, to: {}, steps: {}, scale: {}}}", double_quoted(range.from),
                     double_quoted(range.to), range.value_count,
                     range.is_logarithmic ? "logarithmic" : "linear");
}

LoadedStudy make_sweep(const LoadResult& design, const VariedValue& value,
                       const LevelRange& range) {
  StudySourceTexts texts;
  texts.study_path = "sweep.yaml";
  texts.topology_path = design.source.path();
  texts.topology_text = design.source.text();
  texts.data_files = design.data_files;
  texts.study_text = fmt::format(
      "nines-study: 1\ntitle: {}\ntopology: {}\nfactors:\n  {}:\n    {}\n    {}\n",
      double_quoted(design.topology->name + ": " + to_utf8(value.name)),
      double_quoted(texts.topology_path), double_quoted(to_utf8(value.name)),
      value.counted_group.empty()
          ? "path: [" +
                join(value.paths, ", ",
                     [](const KeyPath& path) { return double_quoted(join(path, ".")); }) +
                "]"
          : "count: " + double_quoted(value.counted_group),
      levels_yaml(nominal_text(value.text), range));
  return load_study(std::move(texts));
}

/// A value of the catalogue is set in each entry that has its part.
std::vector<KeyPath> paths_to_set(const LoadResult& design, const std::string& key_path) {
  if (!key_path.starts_with("parts.")) return {{key_path}};
  const QString path = to_qstring(key_path);
  std::vector<KeyPath> paths;
  for (const auto& [section, entries] : design.root.entries) {
    for (const auto& [name, entry] : entries.entries) {
      const YamlValue* const part = entry.find("part");
      if (part != nullptr && to_qstring(part->text) == path.section('.', 1, 1))
        paths.push_back({section.text, name.text, to_utf8(path.section('.', 2))});
    }
  }
  return paths;
}

/// Returns why nothing of the sweep can run; empty if something can.
Message sweep_error(const LoadedStudy& sweep) {
  if (!sweep.study) return sweep.diagnostics.front().message;
  const LoadResult first = load_design_topology(*sweep.study, *sweep.base_topology, 0);
  const LoadResult last =
      load_design_topology(*sweep.study, *sweep.base_topology, sweep.study->designs.size() - 1);
  return first.topology || last.topology ? Message() : summarise_errors(first);
}

}  // namespace

void add_vary_action(QMenu& menu, const VariedValue& value,
                     const std::function<void(const VariedValue&)>& on_chosen) {
  const std::string text = nominal_text(value.text);
  if (parse_si_value(text) || mean_of_distribution(text))
    menu.addAction(Sweep::tr("Vary this…"), &menu, [value, on_chosen] { on_chosen(value); });
}

void ask_for_input_to_vary(QWidget& anchor, const LoadResult& design,
                           const std::function<void(const VariedValue&)>& on_chosen) {
  std::vector<VariedValue> values;
  for (const Tier& tier : find_tiers(*design.topology)) {
    if (tier.is_resizable && tier.group != nullptr)
      values.push_back({Sweep::tr("number of %1").arg(to_qstring(tier.name)), {}, {}, tier.name});
  }
  for (NumericModelInput input : design.topology->resolved_document->inputs_in_use()) {
    const std::string text = nominal_text(to_qstring(input.text_as_written));
    input.key_path = path_of_series(input.key_path);
    const QString name = to_qstring(input.display_name())
                             .replace('_', ' ')
                             .remove("-*")
                             .replace(QRegularExpression("\\bmttr$"), "MTTR")
                             .replace(QRegularExpression("\\bmttf$"), "MTTF");
    if ((parse_si_value(text) || mean_of_distribution(text)) &&
        !std::ranges::contains(values, name, &VariedValue::name))
      values.push_back({name, paths_to_set(design, input.key_path), to_qstring(text)});
  }
  QStringList labels;
  for (const VariedValue& value : values) {
    const std::optional<double> mean_s = mean_of_distribution(to_utf8(value.text));
    const QString text = mean_s ? to_qstring(ui_localiser().rough_duration(*mean_s)) : value.text;
    labels << (text.isEmpty() ? value.name : value.name + ": " + text);
  }
  show_searchable_list(anchor, Sweep::tr("Which input is to vary?"), labels,
                       [values, on_chosen](std::size_t chosen) { on_chosen(values[chosen]); });
}

void ask_for_sweep(QWidget& parent, const LoadResult& design, const VariedValue& value,
                   const std::function<void(LoadedStudy, LevelRange)>& on_accepted) {
  auto* const dialog = new QDialog(&parent);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(Sweep::tr("Vary %1").arg(value.name));
  const LevelRange suggested = value.range ? *value.range
                               : value.counted_group.empty()
                                   ? suggested_range(nominal_text(value.text))
                                   : suggested_sizes(design, value.counted_group);
  auto* const from = new QLineEdit(to_qstring(suggested.from));
  auto* const to = new QLineEdit(to_qstring(suggested.to));
  from->setObjectName("vary-from");
  to->setObjectName("vary-to");
  auto* const count = new QSpinBox;
  count->setRange(2, 200);
  count->setValue(static_cast<int>(suggested.value_count));
  auto* const logarithmic = new QCheckBox(Sweep::tr("Logarithmic steps"));
  logarithmic->setChecked(suggested.is_logarithmic);
  auto* const error = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::bad);
  error->setWordWrap(true);
  auto* const buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
  buttons->addButton(Sweep::tr("Run"), QDialogButtonBox::AcceptRole);
  auto* const form = new QFormLayout(dialog);
  form->addRow(Sweep::tr("From"), from);
  form->addRow(Sweep::tr("To"), to);
  form->addRow(Sweep::tr("Number of values"), count);
  for (QWidget* const widget : std::initializer_list<QWidget*>{logarithmic, error, buttons})
    form->addRow(widget);
  QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
  QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, [=] {
    const LevelRange range{in_file_notation(from->text()), in_file_notation(to->text()),
                           static_cast<std::size_t>(count->value()), logarithmic->isChecked()};
    LoadedStudy sweep = make_sweep(design, value, range);
    if (const Message problem = sweep_error(sweep); !problem.empty())
      return error->setText(translate_message(problem));
    dialog->accept();
    on_accepted(std::move(sweep), range);
  });
  dialog->open();
}

}  // namespace nines::gui
