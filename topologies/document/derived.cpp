#include "topologies/document/derived.hpp"

#include <algorithm>

#include "topologies/document/document.hpp"

namespace nines {
namespace {

/// Returns a copy of the setting `key`, or a new setting if it is absent, that holds `value`.
template <class Value>
Setting replace_value(const Settings& settings, const std::string& key, Value value) {
  Setting setting;
  if (settings.has(key)) setting = settings.at(key);
  setting.value = std::move(value);
  setting.is_default = false;
  return setting;
}

ResolvedMap to_resolved_map(const Topology& topology, const TopologyComponent& component) {
  ResolvedMap map{{component.short_name(), component.span}, component.settings, component.kind};
  const Settings& settings = *component.settings;
  if (!component.link_ends.empty()) {
    map.derived_settings["between"] = replace_value(
        settings, "between",
        std::vector<LocatedName>{{topology.components[component.link_ends[0]].name, {}},
                                 {topology.components[component.link_ends[1]].name, {}}});
  }
  if (settings.has("domain")) {
    std::vector<TaggedNames> domains;
    for (const std::size_t d : component.domains) {
      domains.push_back({{}, {{topology.components[d].short_name(), {}}}, {}});
    }
    map.derived_settings["domain"] = replace_value(settings, "domain", std::move(domains));
  }
  if (component.hosts.size() > 1) {
    Settings runs_on = settings.map("runs_on");
    Setting first_host =
        replace_value(runs_on, "first_host",
                      std::vector<LocatedName>{
                          {topology.components[component.hosts[component.initial_host]].name, {}}});
    first_host.text = topology.components[component.hosts[component.initial_host]].name;
    if (!runs_on.has("first_host")) first_host.key_span = runs_on.at("hosts").span;
    runs_on.values["first_host"] = std::move(first_host);
    map.derived_settings["runs_on"] = replace_value(settings, "runs_on", std::move(runs_on));
  }
  return map;
}

}  // namespace

std::vector<ResolvedSection> sections_with_derived_keys(const Topology& topology) {
  ResolvedDocument document;
  document.sections = topology.resolved->sections;
  // Rebuild the component maps, because a link to a set has become one link per member.
  for (ResolvedSection& section : document.sections) {
    std::erase_if(section.maps, [](const ResolvedMap& map) { return map.kind != nullptr; });
  }
  for (const TopologyComponent& c : topology.components)
    document.maps(section_for_kind(*c.kind)).push_back(to_resolved_map(topology, c));
  auto map = document.maps("groups").begin();
  for (const TopologyGroup& group : topology.groups) {
    if (group.shard && group.shard->index > 0) continue;
    std::vector<LocatedName> members;
    for (const EntityRef m : group.all_members()) members.push_back({topology.name_of(m), {}});
    (map++)->derived_settings["members"] =
        replace_value(group.settings, "members", std::move(members));
  }
  std::erase_if(document.sections,
                [](const ResolvedSection& section) { return section.maps.empty(); });
  return std::move(document.sections);
}

std::vector<InputRange> ranges_in_document_order(const std::vector<ResolvedSection>& sections,
                                                 const std::vector<InputRange>& input_ranges) {
  if (input_ranges.empty()) return {};
  std::vector<InputRange> ordered;
  std::map<std::uint32_t, const InputRange*> remaining;  // by source offset
  for (const InputRange& range : input_ranges) remaining.emplace(range.span.begin, &range);
  const std::function<void(const OrderedSettings&)> visit = [&](const OrderedSettings& keys) {
    for (const auto& [key, setting] : keys) {
      if (const auto* nested = std::get_if<Settings>(&setting->value))
        visit(in_document_order(*nested));
      if (const auto* table = std::get_if<std::vector<TableEntry>>(&setting->value)) {
        for (const TableEntry& entry : *table) visit(in_document_order(entry.settings));
      }
      const auto it = remaining.find(setting->span.begin);
      if (it == remaining.end()) continue;
      ordered.push_back(*it->second);
      remaining.erase(it);
    }
  };
  for (const ResolvedSection& section : sections) {
    for (const ResolvedMap& map : section.maps) visit(in_document_order(map.effective_settings()));
  }
  return ordered;
}

}  // namespace nines
