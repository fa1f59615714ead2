#include "topologies/document/derived.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "models/mechanisms/hosting/hosting_keys.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/parts.hpp"

namespace nines {
namespace {

constexpr double kReadErrorsOfHardDisks = 1e-15;  // data sheet of the Seagate Exos

/// Returns a copy of the setting `key`, or a new setting if it is absent, that holds `value`.
template <class Value>
Setting copy_setting_with_value(const Settings& settings, const std::string& key, Value value) {
  Setting setting;
  if (settings.has(key)) setting = settings.at(key);
  setting.value = std::move(value);
  setting.is_default = false;
  return setting;
}

ResolvedEntry to_resolved_entry(const Topology& topology, const TopologyComponent& component,
                                bool is_disk_of_pool) {
  ResolvedEntry map{{component.declared_name(), component.span}, component.source, component.kind};
  const Settings& settings = *component.source;
  if (!component.link_end_components.empty()) {
    map.derived_settings["between"] = copy_setting_with_value(
        settings, "between",
        std::vector<LocatedName>{{topology.components[component.link_end_components[0]].name, {}},
                                 {topology.components[component.link_end_components[1]].name, {}}});
  }
  if (settings.has("domain")) {
    std::vector<TaggedNames> domains;
    for (const std::size_t d : component.failure_domains) {
      domains.push_back({{}, {{topology.components[d].declared_name(), {}}}, {}});
    }
    map.derived_settings["domain"] =
        copy_setting_with_value(settings, "domain", std::move(domains));
  }
  // Placement rules choose the first host from names alone, so they choose it again on reading.
  if ((component.candidate_hosts.size() > 1 || (is_disk_of_pool && component.spec->runs_on)) &&
      !component.is_fleet() && !component.spec->runs_on->has_placement_rules()) {
    const char* const key = is_disk_of_pool ? "hosts" : "first_host";
    const std::string& name =
        topology.components[component.candidate_hosts[component.initial_host_index]].name;
    Settings runs_on = settings.map("runs_on");
    Setting host = copy_setting_with_value(runs_on, key, std::vector<LocatedName>{{name, {}}});
    host.source_text = name;
    if (!runs_on.has(key)) host.key_span = runs_on.at("hosts").value_span;
    runs_on.values.erase("first_host");
    runs_on.values[key] = std::move(host);
    map.derived_settings["runs_on"] =
        copy_setting_with_value(settings, "runs_on", std::move(runs_on));
  }
  return map;
}

/// An expanded document names no `part`, so it must state a rate that comes from one.
void add_read_errors_of_parts(const Topology& topology, const TopologyGroup& group,
                              ResolvedEntry& map) {
  if (!group.policy->is_disk_array || group.spec.read_errors) return;
  const auto has_size = [&](std::size_t disk) {
    return group.spec.disk_size_bytes || topology.components[disk].spec->disk_size_bytes;
  };
  const double rate = read_errors_per_bit(topology, group);
  if (rate == kReadErrorsOfHardDisks || !std::ranges::all_of(group.component_members(), has_size))
    return;
  // `derived_settings` are hashed first, so using them would change the expanded file's hash.
  const auto settings = std::make_shared<Settings>(*map.settings);
  map.settings = settings;
  Setting& setting = settings->values["read_errors"] =
      copy_setting_with_value(*group.source, "read_errors", rate);
  setting.source_text = fmt::format("{}", rate);
  setting.key_span = group.source->at("members").key_span;
}

}  // namespace

double read_errors_per_bit(const Topology& topology, const TopologyGroup& array) {
  if (array.spec.read_errors) return *array.spec.read_errors;
  double mean = 0.0;
  double count = 0.0;
  for (const std::size_t disk : array.component_members()) {
    const auto& name = topology.components[disk].spec->part;
    const PartsCatalogueEntry* const part = name ? find_catalogue_entry(name->name) : nullptr;
    const double rate = part != nullptr ? part->read_errors_per_bit.value_or(kReadErrorsOfHardDisks)
                                        : kReadErrorsOfHardDisks;
    mean += (rate - mean) / ++count;  // exact if all rates are equal
  }
  return mean;
}

std::vector<ResolvedSection> sections_with_derived_keys(const Topology& topology) {
  ResolvedDocument document;
  document.sections = topology.resolved_document->sections;
  // Rebuild the component entries, because a link to "web-*" has become one link per match.
  for (ResolvedSection& section : document.sections) {
    std::erase_if(section.entries, [](const ResolvedEntry& map) { return map.kind != nullptr; });
  }
  std::vector<bool> is_disk_of_pool(topology.components.size(), false);
  for (const TopologyGroup& group : topology.groups) {
    if (!group.pool_layout) continue;
    for (const std::size_t disk : group.component_members()) is_disk_of_pool[disk] = true;
  }
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    document.section_entries(section_for_kind(*component.kind))
        .push_back(to_resolved_entry(topology, component, is_disk_of_pool[c]));
  }
  auto map = document.section_entries("groups").begin();
  for (const TopologyGroup& group : topology.groups) {
    if (group.shard && group.shard->index > 0) continue;
    std::vector<LocatedName> members;
    for (const ComponentOrGroupRef m : group.members_across_shards())
      members.push_back({topology.name_of(m), {}});
    add_read_errors_of_parts(topology, group, *map);
    (map++)->derived_settings["members"] =
        copy_setting_with_value(*group.source, "members", std::move(members));
  }
  std::erase_if(document.sections,
                [](const ResolvedSection& section) { return section.entries.empty(); });
  return std::move(document.sections);
}

std::vector<UncertaintyRange> uncertainty_ranges_in_document_order(
    const std::vector<ResolvedSection>& sections,
    const std::vector<UncertaintyRange>& uncertainty_ranges) {
  if (uncertainty_ranges.empty()) return {};
  std::vector<UncertaintyRange> ordered;
  std::map<std::uint32_t, const UncertaintyRange*> remaining;  // by source offset
  for (const UncertaintyRange& range : uncertainty_ranges)
    remaining.emplace(range.span.begin, &range);
  const std::function<void(const OrderedSettings&)> visit = [&](const OrderedSettings& keys) {
    for (const auto& [key, setting] : keys) {
      if (const auto* nested = std::get_if<Settings>(&setting->value))
        visit(in_document_order(*nested));
      if (const auto* table = std::get_if<std::vector<TableEntry>>(&setting->value)) {
        for (const TableEntry& entry : *table) visit(in_document_order(entry.settings));
      }
      const auto it = remaining.find(setting->value_span.begin);
      if (it == remaining.end()) continue;
      ordered.push_back(*it->second);
      remaining.erase(it);
    }
  };
  for (const ResolvedSection& section : sections) {
    for (const ResolvedEntry& map : section.entries)
      visit(in_document_order(map.effective_settings()));
  }
  return ordered;
}

}  // namespace nines
