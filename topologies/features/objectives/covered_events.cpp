#include "topologies/features/objectives/covered_events.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/compiled/cause.hpp"
#include "models/declarations/hint.hpp"
#include "topologies/features/hints.hpp"

namespace nines {
namespace {

constexpr const char* kAllEvents = "all";
constexpr const char* kAllMaintenance = "maintenance";
constexpr const char* kScriptedFaults = "scripted";

/// Gives each event all the names by which a topology may refer to it.
class EventNamer {
 public:
  explicit EventNamer(const Topology& topology) {
    for (const TopologyComponent& c : topology.components)
      names_by_element_[c.name] = {c.declared_name()};
    for (std::size_t g = 0; g < topology.groups.size(); ++g) {
      const std::string& group = topology.groups[g].declared_name();
      for (const std::size_t c : topology.leaf_components({true, g}))
        add_unique(names_by_element_[topology.components[c].name], group);
    }
  }

  /// `category` is the failure mode that a scripted fault imitates, or a word such as "releases".
  std::vector<std::string> names_of(const Cause& cause, const std::string& category = {}) const {
    if (cause.kind == Cause::Kind::maintenance) return {cause.subject, kAllMaintenance, category};
    const auto element = names_by_element_.find(cause.subject);
    const std::vector<std::string> subjects =
        element == names_by_element_.end() ? std::vector{cause.subject} : element->second;
    std::vector<std::string> names = subjects;
    for (const std::string& mode : {mode_name_in_covers(cause), category}) {
      if (mode.empty()) continue;
      names.push_back(mode);
      for (const std::string& subject : subjects)
        names.push_back(fmt::format("{}/{}", subject, mode));
    }
    return names;
  }

 private:
  std::map<std::string, std::vector<std::string>> names_by_element_;  ///< its own, and its groups'
};

std::set<std::string> all_event_names(const Topology& topology) {
  const EventNamer namer(topology);
  std::set<std::string> all{"experiments", "false alarms", "load", "releases"};
  const auto add = [&](const Cause& cause) {
    for (std::string& name : namer.names_of(cause)) all.insert(std::move(name));
  };
  using enum Cause::Kind;
  for (const TopologyComponent& c : topology.components) {
    for (const FailureSpec& mode : c.failure_modes()) add({event, c.name, mode.name.name});
  }
  for (const TopologyScriptedFault& fault : topology.scripted_faults) {
    add({event, topology.components[fault.component].name, fault.failure_mode.imitated_mode});
    add({event, topology.components[fault.component].name, kScriptedFaults});
  }
  for (const PlannedWork& work : topology.planned_work) add({maintenance, work.name});
  for (const TopologyService& service : topology.services) {
    for (const SurgeSpec& surge : service.spec.surges)
      add({load_surge, service.name, surge.name.name});
  }
  all.erase("");
  return all;
}

bool matches_any(const std::vector<std::string>& patterns, const std::vector<std::string>& names) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return std::ranges::any_of(names,
                               [&](const auto& name) { return matches_glob(pattern, name); });
  });
}

}  // namespace

bool is_scripted_fault(const Cause& cause) {
  return cause.detail.starts_with(kScriptedFaults) && cause.detail.ends_with(" begins");
}

std::string mode_name_in_covers(const Cause& cause) {
  return is_scripted_fault(cause) ? kScriptedFaults : cause.detail;
}

EventNames read_covered_events(const ObjectivesSpec& objectives) {
  if (!objectives.covers.has_value()) return {};
  EventNames names;
  for (const TaggedNames& item : objectives.covers) {
    for (const LocatedName& name : item.names)
      (item.tag.empty() ? names.only : names.except).push_back(name.name);
  }
  if (contains(names.only, std::string(kAllEvents))) names.only.clear();
  return names;
}

void check_covered_events(const Topology& topology, const ObjectivesSpec& objectives,
                          Diagnostics& diagnostics) {
  if (!objectives.covers.has_value() || !diagnostics.empty()) return;
  if (!topology.objectives.has_rto_or_rpo()) {
    diagnostics.add_ineffective_key_error(objectives.covers, "there is no RTO or RPO",
                                          write_hint("rto: 4h"));
    return;
  }
  const std::set<std::string> known = all_event_names(topology);
  const std::vector<std::string> names(known.begin(), known.end());
  for (const TaggedNames& item : objectives.covers) {
    for (const LocatedName& name : item.names) {
      if ((item.tag.empty() && name.name == kAllEvents) || matches_any({name.name}, names))
        continue;
      diagnostics.add_error(name.span,
                            Message("'{}' names no event; expected a failure mode, something that "
                                    "can fail, a maintenance or a surge",
                                    name.name),
                            suggestion_for(name.name, names));
    }
  }
}

CoveredEvents compile_covered_events(const Topology& topology, const Model& model) {
  const EventNames& selected = topology.objectives.covers;
  CoveredEvents covered{.others = selected.only.empty()};
  if (selected.is_all()) return covered;
  const EventNamer namer(topology);
  for (std::uint32_t event = 0; event < model.event_source_count(); ++event) {
    const auto source = EventSourceId(event);
    const std::vector<std::string> names = namer.names_of(
        cause_of(model, source), model.cause_categories[model.cause_category_of(source)].name);
    covered.by_event_source.push_back((covered.others || matches_any(selected.only, names)) &&
                                      !matches_any(selected.except, names));
  }
  return covered;
}

}  // namespace nines
