// `ShortPropertyForm`: the failure modes of one component, or of all members of a group.
#include <algorithm>
#include <cmath>

#include <QLineEdit>
#include <QPushButton>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/forms/short_property_form.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"
#include "gui/style/typed_values.hpp"
#include "models/mechanisms/failures/failure_modes.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {
namespace {

/// Returns the first of `keys` that the failure mode sets explicitly, or else the first key.
std::string first_explicitly_set_key(const Settings& mode,
                                     std::initializer_list<const char*> keys) {
  const auto it = std::ranges::find_if(
      keys, [&](const char* key) { return mode.is_explicit(key) || mode.is_invalid(key); });
  return it == keys.end() ? *keys.begin() : *it;
}

QString format_mean(const Settings& mode, const std::string& key) {
  if (!mode.is_explicit(key)) return {};
  const Setting& setting = mode.at(key);
  const auto* const distribution = std::get_if<DistributionPtr>(&setting.value);
  const QString written = to_qstring(setting.source_text).section(" (", 0, 0);  // without its range
  if (distribution == nullptr || !*distribution)
    return key.starts_with("mtt") ? written : field_label(key) + " " + written;
  const double mean_s = (*distribution)->mean();
  const QString rounded = to_qstring(ui_localiser().rough_duration(mean_s));
  const double rounded_s =
      parse_quantity(in_file_notation(rounded), Dimension::duration).value.value_or(0.0);
  // A mean that the user typed must not come back as another number.
  return key.starts_with("mtt") && std::abs(rounded_s - mean_s) > 1e-9 * mean_s ? written : rounded;
}

/// The component must be valid.
QString implied_mttf_text(const TopologyComponent& component, const std::string& name) {
  for (const FailureSpec& mode : component.failure_modes()) {
    const DistributionPtr lifetime = mode.name.name == name ? time_to_failure_of(mode) : nullptr;
    if (lifetime && std::isfinite(lifetime->mean()))
      return to_qstring(ui_localiser().rough_duration(lifetime->mean()));
  }
  return {};
}

/// Returns the citation of the value of `key`; "" if it has none.
QString citation_of(const Topology& topology, const Settings& mode, const std::string& key) {
  if (!mode.is_explicit(key)) return {};
  for (const NumericModelInput& input : topology.resolved_document->inputs) {
    if (input.span.begin != mode.at(key).value_span.begin) continue;
    return input.is_guess() ? ShortPropertyForm::tr("a round estimate")
                            : to_qstring(input.citation);
  }
  return {};
}

/// Keeps the kind of evidence, the authors and the venue, which come first.
QString short_citation(const QString& citation) {
  return citation.section(';', 0, 0).section(',', 0, 1);
}

const Settings* find_failure_mode(const TopologyComponent& component, const std::string& name) {
  for (const TableEntry& mode : component.source->table("failures")) {
    if (mode.name.name == name) return &mode.settings;
  }
  return nullptr;
}

/// Returns the mode that states the component's availability, if all its other modes lose data.
const FailureSpec* mode_with_whole_availability(const TopologyComponent& component) {
  const FailureSpec* found = nullptr;
  for (const FailureSpec& mode : component.failure_modes()) {
    if (mode.destroys_data.is(true)) continue;
    if (found != nullptr || !mode.availability) return nullptr;
    found = &mode;
  }
  return found;
}

}  // namespace

std::vector<std::string> ShortPropertyForm::members_sharing(const KeyPath& path) const {
  std::vector<std::string> names;
  const Topology& topology = document_.displayed_topology();
  if (path.size() < 3 || path[0] != "groups" || (path[2] != "failures" && path[2] != "capacity"))
    return names;
  const auto group = std::ranges::find(topology.groups, path[1], &TopologyGroup::declared_name);
  if (group == topology.groups.end()) return names;
  for (const ComponentOrGroupRef member : group->members_across_shards())
    names.push_back(topology.name_of(member));
  return names;
}

std::vector<KeyPath> ShortPropertyForm::paths_of_field(const KeyPath& path) const {
  std::vector<KeyPath> paths;
  for (const std::string& member : members_sharing(path)) {
    paths.push_back(path);
    paths.back()[0] = "components";
    paths.back()[1] = member;
  }
  return paths.empty() ? std::vector<KeyPath>(1, path) : paths;
}

/// Members that fail in different ways, such as mains and a generator, are edited one by one.
void ShortPropertyForm::add_group_failure_rows(const TopologyGroup& group) {
  const Topology& topology = document_.displayed_topology();
  const std::vector<ComponentOrGroupRef>& members = group.members_across_shards();
  if (members.size() < 2 || std::ranges::any_of(members, &ComponentOrGroupRef::is_group)) return;
  const TopologyComponent& first = topology.components[members.front().index];
  const auto name_of_mode = [](const FailureSpec& mode) { return mode.name.name; };
  const auto has_same_modes = [&](ComponentOrGroupRef member) {
    const TopologyComponent& other = topology.components[member.index];
    return other.source && other.is_network_node() &&
           std::ranges::is_permutation(other.failure_modes(), first.failure_modes(), {},
                                       name_of_mode, name_of_mode);
  };
  if (std::ranges::all_of(members, has_same_modes))
    add_failure_rows(first, {"groups", group.declared_name()});
}

bool ShortPropertyForm::write_availability(EditableDocument& edit, const KeyPath& path,
                                           const std::string& component, const std::string& typed) {
  if (typed.empty()) return true;
  // A bare number is a percentage, unless that would be less than 1 %.
  const double number = parse_number(typed).value.value_or(1.0);
  const TypedValue value = read_typed_availability(
      to_qstring(number < 1 ? fmt::format("{:.15g}", 100.0 * number) : typed));
  if (!value.error.isEmpty()) return refuse(value.error);
  const TopologyComponent& current = *find_component(document_.displayed_topology(), component);
  const FailureSpec* const stated = mode_with_whole_availability(current);
  std::string name = stated != nullptr ? stated->name.name : "outage";
  while (stated == nullptr && find_failure_mode(current, name) != nullptr) name += "-2";
  return edit_selected_entries(edit, path, [&](const KeyPath& failures) {
    const auto below = [&](const KeyPath& keys) {
      KeyPath longer = failures;
      append(longer, keys);
      return longer;
    };
    const bool may_inherit = edit.find({failures[0], failures[1], "part"}) != nullptr ||
                             edit.find({failures[0], failures[1], "type"}) != nullptr;
    return write_typed_value(edit, below({name, "availability"}), value.text) &&
           std::ranges::all_of(current.failure_modes(), [&](const FailureSpec& mode) {
             if (&mode == stated || mode.destroys_data.is(true)) return true;
             return may_inherit ? edit.set(below({mode.name.name}), "none")
                                : edit.erase(below({mode.name.name}));
           });
  });
}

void ShortPropertyForm::add_availability_row(const TopologyComponent& component,
                                             const KeyPath& path) {
  const FailureSpec* const stated = mode_with_whole_availability(component);
  const KeyPath failures{path[0], path[1], "failures"};
  const std::string text = stated != nullptr ? stated->availability.text : "";
  const bool is_mixed = std::ranges::any_of(members_sharing(failures), [&](const std::string& m) {
    const FailureSpec* const own =
        mode_with_whole_availability(*find_component(document_.displayed_topology(), m));
    return (own != nullptr ? own->availability.text : "") != text;
  });
  QLineEdit* const field = make_line_edit(
      failures, tr("Availability"), is_mixed ? QString() : to_qstring(text), {},
      [this, failures, name = component.name](EditableDocument& edit, const std::string& typed) {
        return write_availability(edit, failures, name, typed);
      });
  field->setPlaceholderText(is_mixed                            ? tr("Mixed")
                            : component.failure_modes().empty() ? tr("e.g. 99.9 %")
                                                                : tr("replaces failures"));
  add_labelled_row(tr("Availability"), field);
}

/// Takes one row, so that the form of a typical server fits the screen of a small laptop.
void ShortPropertyForm::add_heading_of_failure_modes() {
  const int row = grid_->rowCount();
  auto* title = new ThemedLabel(FontSize::body, FontWeight::bold);
  title->setText(tr("Failures"));
  grid_->addWidget(title, row, 0, Qt::AlignBottom);
  for (int column = 1; column <= 2; ++column) {
    auto* caption = new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text);
    caption->setText(column == 1 ? tr("MTTF") : tr("MTTR"));
    grid_->addWidget(caption, row, column, Qt::AlignBottom);
  }
}

void ShortPropertyForm::add_failure_rows(const TopologyComponent& component, const KeyPath& path) {
  add_availability_row(component, path);
  if (component.failure_modes().empty()) {
    add_section_title(tr("No failure modes"));
  } else {
    add_heading_of_failure_modes();
  }
  for (const TableEntry& mode : component.source->table("failures")) {
    const int row = grid_->rowCount();
    auto* name = new ThemedLabel(FontSize::body);
    name->setText(to_qstring(mode.name.name));
    grid_->addWidget(name, row, 0);
    int column = 1;
    QStringList citations;
    for (const std::string& key :
         {first_explicitly_set_key(
              mode.settings, {"mttf", "time_to_failure", "afr", "fit", "failure_rate",
                              "reliability", "unreliability", "availability", "unavailability"}),
          first_explicitly_set_key(mode.settings, {"mttr", "time_to_repair", "repair_rate"})}) {
      const QString source_text = mode.settings.is_explicit(key)
                                      ? to_qstring(mode.settings.at(key).source_text)
                                      : QString();
      const KeyPath key_path{path[0], path[1], "failures", mode.name.name, key};
      const bool is_mixed =
          std::ranges::any_of(members_sharing(key_path), [&](const std::string& member) {
            const Settings& own = *find_failure_mode(
                *find_component(document_.displayed_topology(), member), mode.name.name);
            return (own.is_explicit(key) ? to_qstring(own.at(key).source_text) : QString()) !=
                   source_text;
          });
      const bool is_implied = key == "availability" && document_.validated_topology();
      const QString mean = is_implied ? implied_mttf_text(component, mode.name.name)
                                      : format_mean(mode.settings, key);
      QLineEdit* const field =
          make_line_edit(key_path, to_qstring(mode.name.name + " " + key),
                         is_mixed ? QString() : source_text, is_mixed ? QString() : mean);
      if (is_mixed) field->setPlaceholderText(tr("Mixed"));
      grid_->addWidget(field, row, column++);
      if (!is_mixed) citations << citation_of(document_.displayed_topology(), mode.settings, key);
    }
    add_problem_note();
    citations.removeAll(QString());
    citations.removeDuplicates();
    QStringList short_citations;
    for (const QString& citation : citations) short_citations << short_citation(citation);
    short_citations.removeDuplicates();
    add_note(citations.isEmpty() ? QString() : tr("Source: %1").arg(short_citations.join("; ")))
        ->setToolTip("<p>" + citations.join('\n').toHtmlEscaped().replace('\n', "<p>"));
  }
  add_button_for_new_mode(component, path);
}

void ShortPropertyForm::add_button_for_new_mode(const TopologyComponent& component,
                                                const KeyPath& path) {
  QPushButton* const add_mode_button = make_button(ButtonRole::link, "add-failure");
  add_mode_button->setText(tr("Add failure mode"));
  grid_->addWidget(add_mode_button, grid_->rowCount(), 0, 1, 3, Qt::AlignLeft);
  const PartsCatalogueEntry* const part =
      component.kind == nullptr ? nullptr : typical_part_of_kind(component.kind->schema.name);
  if (part != nullptr && !component.spec->failures && path[0] == "components" &&
      component.candidate_hosts.empty()) {
    connect(add_mode_button, &QPushButton::clicked, this, [this, path, part] {
      write_value({path[0], path[1], "part"}, to_qstring(part->name), part->name);
    });
    return;
  }
  std::string name = component.has_network_role(NetworkRole::domain) ? "power" : "hardware";
  const auto is_taken = [&](const FailureSpec& mode) { return mode.name.name == name; };
  for (int number = 2; std::ranges::any_of(component.failure_modes(), is_taken); ++number)
    name = "failure-" + std::to_string(number);
  connect(add_mode_button, &QPushButton::clicked, this,
          [this, mode_path = KeyPath{path[0], path[1], "failures", name}] {
            write_value(mode_path, to_qstring(mode_path.back()),
                        "{mttf: 3y, mttr: 4h, source: {mttf: round, mttr: round}}");
          });
}

}  // namespace nines::gui
