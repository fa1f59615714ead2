#include "topologies/assumptions/assumptions.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <tuple>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/assumptions/finder.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/loading/build_topology.hpp"

namespace nines {
namespace {

/// Sets `keys`, in a map that follows `schema`, to the value that `yaml` denotes.
void set_typical_value(Settings& settings, const MapSchema& schema,
                       std::span<const std::string> keys, const std::string& yaml) {
  const Parameter& parameter = *find_parameter(schema, keys.front());
  Diagnostics errors;
  const auto parse = [&](const std::string& value) {
    const YamlValue map = parse_yaml(SourceText("", parameter.key + ": " + value), errors);
    const Settings parsed = SchemaChecker(errors, {}).check_map(map, {"", "", {parameter}}, "");
    CHECK(errors.empty(), "'{}' is not a value of '{}'", value, parameter.key);
    settings.values[parameter.key] = parsed.at(parameter.key);
  };
  if (keys.size() == 1) return parse(yaml);
  if (parameter.type == ValueType::table) {
    for (TableEntry& entry :
         std::get<std::vector<TableEntry>>(settings.values.at(parameter.key).value)) {
      if (entry.name.name == keys[1])
        set_typical_value(entry.settings, *parameter.nested_schema, keys.subspan(2), yaml);
    }
    return;
  }
  if (!settings.has(parameter.key)) parse("{}");
  set_typical_value(std::get<Settings>(settings.values.at(parameter.key).value),
                    *parameter.nested_schema, keys.subspan(1), yaml);
}

bool is_stated(const Settings& settings, std::span<const std::string> keys) {
  if (!settings.has(keys.front()) || !settings.is_explicit(keys.front())) return false;
  const auto& value = settings.at(keys.front()).value;
  if (const auto* const map = std::get_if<Settings>(&value); map != nullptr && keys.size() > 1)
    return is_stated(*map, keys.subspan(1));
  const auto* const table = std::get_if<std::vector<TableEntry>>(&value);
  return table == nullptr || keys.size() < 3 ||
         std::ranges::any_of(*table, [&](const TableEntry& entry) {
           return entry.name.name == keys[1] && is_stated(entry.settings, keys.subspan(2));
         });
}

}  // namespace

bool stated_key_before(const Topology& before, const Topology& after, const OmittedKey& key) {
  const auto has_entry = [&](const Topology& topology, const std::string& name) {
    return std::ranges::any_of(topology.resolved_document->section_entries(key.path[0]),
                               [&](const auto& entry) { return entry.name.name == name; });
  };
  const bool is_new = !has_entry(before, key.path[1]);
  return std::ranges::any_of(
      before.resolved_document->section_entries(key.path[0]), [&](const auto& entry) {
        return (is_new ? !has_entry(after, entry.name.name) : entry.name.name == key.path[1]) &&
               is_stated(*entry.settings, std::span(key.path).subspan(2));
      });
}

AssumptionFinder::AssumptionFinder(const Topology& topology)
    : topology_(topology), gets_requests_(topology.groups.size()) {
  std::vector<bool> is_needed(topology.groups.size());
  const auto mark = [&](std::vector<std::size_t> pending, std::vector<bool>& marks) {
    while (!pending.empty()) {
      const std::size_t g = pending.back();
      pending.pop_back();
      if (marks[g]) continue;
      marks[g] = is_needed[g] = true;
      for (const ComponentOrGroupRef member : topology.groups[g].members) {
        if (member.is_group) pending.push_back(member.index);
      }
    }
  };
  for (const TopologyService& service : topology.services) mark(service.groups(), gets_requests_);
  for (const ComponentOrGroupRef needed : topology.depended_on_components_and_groups()) {
    if (needed.is_group) mark({needed.index}, is_needed);
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (is_needed[g] && (!group.shard || group.shard->index == 0)) groups_.push_back(&group);
  }
}

bool AssumptionFinder::gets_requests(const TopologyGroup& group) const {
  return gets_requests_[static_cast<std::size_t>(&group - topology_.groups.data())];
}

bool AssumptionFinder::can_be_split(const TopologyGroup& group) const {
  const auto is_mute = [](const FailureSpec& m) { return m.effect.is(FailureEffectKind::mute); };
  const auto can_be_mute = [&](std::size_t c) {
    return std::ranges::any_of(topology_.components[c].failure_modes(), is_mute) ||
           std::ranges::any_of(topology_.scripted_faults, [&](const TopologyScriptedFault& fault) {
             return fault.component == c && is_mute(fault.failure_mode);
           });
  };
  return topology_.has_links() || std::ranges::any_of(group.component_members(), can_be_mute);
}

OmittedKey omitted_key(const IdealKey& key, const std::string& entry, std::string typical) {
  KeyPath path;
  std::istringstream keys(key.path);
  for (std::string part; std::getline(keys, part, '.');) path.push_back(part);
  path.insert(path.begin() + 1, entry);
  return {std::move(path), key.spelling, std::move(typical)};
}

Assumption& AssumptionFinder::add(const Idealisation& idealisation, const std::string& entry,
                                  SourceSpan span, std::string typical) {
  return assumptions_.emplace_back(Assumption{
      &idealisation, entry, span, {omitted_key(idealisation.keys[0], entry, std::move(typical))}});
}

Assumption& AssumptionFinder::add(const Idealisation& idealisation, const TopologyGroup& group,
                                  std::string typical) {
  Assumption& added = add(idealisation, group.declared_name(), group.span, std::move(typical));
  for (const TopologyGroup& shard : std::span(&group, group.shard ? group.shard->shard_count : 1))
    added.affected_names.push_back(shard.name);
  for (const ComponentOrGroupRef member : group.members_across_shards()) {
    for (const std::size_t c : topology_.leaf_components(member))
      added.affected_names.push_back(topology_.components[c].name);
  }
  return added;
}

Assumption& AssumptionFinder::add(const Idealisation& idealisation,
                                  const TopologyComponent& component, std::string typical) {
  Assumption& added = add(idealisation, component.name, component.span, std::move(typical));
  added.affected_names = {component.name};
  return added;
}

std::vector<const Idealisation*> all_idealisations() {
  std::vector<const Idealisation*> all;
  for (const Idealisations some :
       {failover_idealisations(), data_idealisations(), resource_idealisations()})
    append(all, some);
  return all;
}

std::vector<Assumption> find_assumptions(const Topology& topology) {
  AssumptionFinder finder(topology);
  find_failover_assumptions(finder);
  find_data_assumptions(finder);
  find_resource_assumptions(finder);
  return finder.take_assumptions();
}

bool any_has_typical_values(const std::vector<Assumption>& assumptions) {
  return std::ranges::any_of(assumptions, &Assumption::has_typical_values);
}

Topology with_typical_values(const Topology& topology, const std::vector<Assumption>& assumptions) {
  ResolvedDocument resolved = *topology.resolved_document;
  std::map<KeyPath, ResolvedEntry*> entries;
  for (ResolvedSection& section : resolved.sections) {
    for (ResolvedEntry& entry : section.entries)
      entries[{section.schema_parameter->key, entry.name.name}] = &entry;
  }
  // The members of a name range keep sharing their settings if they get the same values.
  std::map<std::tuple<SourceMap, KeyPath, std::string>, SourceMap> changed;
  for (const Assumption& assumption : assumptions) {
    for (const OmittedKey& key : assumption.keys) {
      if (key.typical.empty()) continue;
      ResolvedEntry& entry = *entries.at({key.path[0], key.path[1]});
      const KeyPath keys(key.path.begin() + 2, key.path.end());
      SourceMap& settings = changed[{entry.settings, keys, key.typical}];
      if (!settings) {
        auto copy = std::make_shared<Settings>(*entry.settings);
        const MapSchema& schema = entry.kind != nullptr
                                      ? entry.kind->schema
                                      : find_policy(*read_spec<GroupSpec>(*copy).policy)->schema;
        set_typical_value(*copy, schema, keys, key.typical);
        settings = std::move(copy);
      }
      entry.settings = settings;
    }
  }
  Topology typical = build_topology_unchecked(std::move(resolved));
  typical.name = topology.name;
  for (std::size_t e = 0; e < typical.chaos_experiments.size(); ++e)
    typical.chaos_experiments[e].is_selected = topology.chaos_experiments[e].is_selected;
  return typical;
}

}  // namespace nines
