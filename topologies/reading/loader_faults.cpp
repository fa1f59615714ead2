// Reads scripted faults and chaos experiments, with their selections (`of`) and schedules (`when`).
#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/scripted_faults.hpp"
#include "topologies/document/names.hpp"
#include "topologies/reading/loader.hpp"

namespace nines {

/// A pattern selects components; if none match, domains; failing that, links. The name of a link
/// that was expanded selects all the resulting links.
std::vector<EntityRef> Loader::resolve_selector(const LocatedName& name) {
  const bool is_pattern = name.name.find('*') != std::string::npos;
  const bool is_set = name.name.starts_with("domain:");
  std::vector<EntityRef> found;
  if (!is_set &&
      (is_pattern || (!component_by_name_.contains(name.name) && !is_group_name(name.name)))) {
    std::array<std::vector<EntityRef>, 3> by_rank;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      const bool is_expanded_link = component.has_network_role(NetworkRole::link) &&
                                    component.name.starts_with(name.name + ".");
      if (!is_expanded_link && !(is_pattern && matches_pattern(name.name, component.short_name())))
        continue;
      by_rank
          .at(component.is_network_node()                       ? 0
              : component.has_network_role(NetworkRole::domain) ? 1
                                                                : 2)
          .push_back({false, c});
    }
    std::ranges::sort(by_rank[1], {},
                      [&](EntityRef ref) { return topology_.components[ref.index].name; });
    for (const std::vector<EntityRef>& matches_of_rank : by_rank) {
      if (!matches_of_rank.empty()) return matches_of_rank;
    }
  }
  if (is_pattern || is_set) {
    for (const std::size_t c : find_components(name)) found.push_back({false, c});
  } else if (const std::optional<EntityRef> ref = resolve_dependency(name, true);
             ref && ref->is_group) {
    for (const std::size_t g : shards_of(ref->index)) found.push_back({true, g});
  } else if (ref) {
    found.push_back(*ref);
  }
  return found;
}

std::vector<std::size_t> Loader::selected_components(const Settings& settings) {
  std::vector<std::size_t> components;
  std::set<EntityRef> visited;  // group membership may be cyclic
  const std::function<void(EntityRef)> add = [&](EntityRef ref) {
    if (!visited.insert(ref).second) return;
    if (ref.is_group)
      return static_cast<void>(std::ranges::for_each(topology_.groups[ref.index].members, add));
    if (!topology_.components[ref.index].has_network_role(NetworkRole::client))
      components.push_back(ref.index);
  };
  for (const LocatedName& name : settings.names("of"))
    std::ranges::for_each(resolve_selector(name), add);
  return components;
}

PlannedWork Loader::make_planned_event(const ResolvedMap& entry) {
  PlannedWork event{entry.name.name, {}, {}, *entry.settings};
  const std::vector<LocatedName>& selectors = event.settings.names("of");
  const auto group =
      selectors.size() == 1 ? group_by_name_.find(selectors.front().name) : group_by_name_.end();
  if (group != group_by_name_.end()) {
    const std::vector<EntityRef>& members = topology_.groups[group->second].all_members();
    if (std::ranges::none_of(members, &EntityRef::is_group)) event.group = group->second;
    for (const EntityRef member : event.group ? members : std::vector<EntityRef>{})
      event.members.push_back({member.index});
  }
  if (event.group) return event;
  for (const std::size_t c : selected_components(event.settings)) event.members.push_back({c});
  return event;
}

/// Reports conflicting keys in every `when` map of the document.
void Loader::check_schedules() {
  resolved_.for_each_setting([&](const std::string& key, const Setting& setting) {
    if (key != "when") return;
    const auto& when = std::get<Settings>(setting.value);
    if (when.has("mean")) diagnostics_.add_no_effect(when, "phase", "it comes at random");
    if (!when.has_or_invalid("every"))
      return diagnostics_.add_no_effect(when, "first", "nothing repeats without 'every'");
    const char* const days_name = days_key(when);
    for (const char* other : {days_name, "hours"}) {
      if (when.has("first")) diagnostics_.add_no_effect(when, other, "'first' says when it begins");
    }
    if (!when.has("every") || !when.has(days_name) || when.has("first")) return;
    const DayRange day_range = parse_days(when.text(days_name)).value();
    constexpr double kDay_s = 86400.0;
    if (day_range.first == day_range.last ||
        (when.number("every") == kDay_s && when.number_or("phase", 0.0) < kDay_s))
      return;
    diagnostics_.add_error(
        when.at("every").span,
        fmt::format("'{}' are several; expected a beginning on each of them", days_name),
        "write 1d");
  });
}

void Loader::read_experiments() {
  for (const ResolvedMap& entry : resolved_.maps("experiments")) {
    const Settings& s = *entry.settings;
    if (!s.has("of") || !s.has("when") || !s.has("for")) continue;
    PlannedWork experiment = make_planned_event(entry);
    if (experiment.group && topology_.groups[*experiment.group].shard) experiment.group.reset();
    if (const double mean_s = s.distribution("for")->mean(); !(mean_s > 0) || std::isinf(mean_s)) {
      diagnostics_.add_error(
          s.at("for").span,
          fmt::format("'for' is \"{}\"; expected a time above 0 that ends", s.at("for").text));
    }
    if (const HowMany victims = s.how_many("victims"); !victims.is_share && victims.number == 0) {
      diagnostics_.add_error(s.at("victims").span, "'victims' is \"0\"; expected at least 1",
                             "write 1");
    }
    if (!experiment.members.empty()) topology_.experiments.push_back(std::move(experiment));
  }
}

void Loader::read_faults() {
  for (const ResolvedMap& entry : resolved_.maps("faults")) {
    const Settings& s = *entry.settings;
    std::vector<std::size_t> components = selected_components(s);
    if (s.has("component")) {
      const std::optional<EntityRef> ref = resolve_dependency(s.name("component"), true);
      if (ref && !ref->is_group) components.push_back(ref->index);
      if (ref && ref->is_group) {
        const Setting& setting = s.at("component");
        diagnostics_.add_error(
            {setting.key_span.begin, setting.span.end},
            fmt::format("'{}' is a group; expected the name of a component, link or domain",
                        setting.text),
            "write of: " + setting.text);
      }
    }
    if (!s.has_or_invalid("when") && !s.has_or_invalid("at") &&
        (s.has_or_invalid("every") || s.is_explicit("phase"))) {
      diagnostics_.add_error({s.span.begin, s.span.begin + 1},
                             "a scripted fault has no 'at'; expected a duration");
    }
    for (const std::size_t c : components) {
      if (!add_fault(entry, c)) break;
      topology_.faults.back().same_entry_as_previous = c != components.front();
    }
  }
}

/// Adds a scripted fault on component `c`. Returns false if it is rejected with an error.
bool Loader::add_fault(const ResolvedMap& entry, std::size_t c) {
  const Settings& s = *entry.settings;
  const TopologyComponent& component = topology_.components[c];
  const Settings* imitated = nullptr;
  if (s.has("mode")) {
    std::vector<std::string> modes;
    for (const TableEntry& mode : component.failure_modes()) {
      modes.push_back(mode.name.name);
      if (mode.name.name == s.text("mode")) imitated = &mode.settings;
    }
    if (imitated == nullptr) {
      diagnostics_.add_error(
          s.at("mode").span,
          fmt::format("'{}' has no failure mode '{}'", component.short_name(), s.text("mode")),
          suggestion_for(s.text("mode"), modes));
      return false;
    }
    if (s.has("effect")) {
      diagnostics_.add_error(s.at("effect").key_span,
                             "a fault has 'mode' and 'effect'; expected one of them");
    }
  } else if (!s.has_or_invalid("for")) {
    diagnostics_.add_error(
        entry.name.span,
        "a fault without 'mode' has no 'for'; expected the time until the fault is repaired",
        "write for: 10min");
    return false;
  }
  if (imitated != nullptr && imitated->has("strike")) {
    diagnostics_.add_no_effect(s, "for", "a strike is over at once");
  }
  topology_.faults.push_back({c, s, scripted_mode_settings(s, imitated)});
  return true;
}

}  // namespace nines
