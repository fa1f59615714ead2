#include "topologies/editing/changes/side_effects.hpp"

#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/document/inputs.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/editing/text/alternatives.hpp"
#include "topologies/features/replication/pools.hpp"

namespace nines {
namespace {

/// A scalar is a list of one item, as in the language.
using FlatValue = std::vector<std::string>;
using FlatEntry = std::map<std::string, FlatValue>;   ///< by key path: "replication.lag"
using EntryId = std::pair<std::string, std::string>;  ///< the section and the name
using FlatDesign = std::map<EntryId, FlatEntry>;

/// Leaves out the `ignored` names.
FlatValue flat_items(const YamlValue& value, const std::set<std::string>& ignored) {
  if (value.kind == YamlValue::Kind::scalar)
    return ignored.contains(value.text) ? FlatValue{} : FlatValue{value.text};
  FlatValue items;
  for (const YamlValue& item : value.items) append(items, flat_items(item, ignored));
  for (const auto& [key, inner] : value.entries)
    items.push_back(key.text + ": [" + join(flat_items(inner, ignored), ", ") + "]");
  return items;
}

void add_flat_keys(const std::string& prefix, const YamlValue& map,
                   const std::set<std::string>& ignored, FlatEntry& flat) {
  for (const auto& [key, value] : map.entries) {
    if (key.text == kCitationKey) continue;
    if (value.kind == YamlValue::Kind::map) {
      add_flat_keys(prefix + key.text + ".", value, ignored, flat);
    } else if (FlatValue items = flat_items(value, ignored); !items.empty()) {
      flat[prefix + key.text] = std::move(items);
    }
  }
}

/// An entry of a list is named by its section and its position.
FlatDesign flatten_design(const Topology& topology, const std::set<std::string>& ignored = {}) {
  FlatDesign flat;
  for (const auto& [key, section] : to_expanded_document(topology).entries) {
    if (key.text == kCitationKey || key.text == "layout") continue;
    for (std::size_t i = 0; i < section.items.size(); ++i) {
      add_flat_keys("", section.items[i], ignored,
                    flat[{key.text, key.text + " " + std::to_string(i + 1)}]);
    }
    if (key.text == "objectives" || key.text == "costs") {
      add_flat_keys("", section, ignored, flat[{key.text, key.text}]);
      continue;
    }
    for (const auto& [name, entry] : section.entries)
      add_flat_keys("", entry, ignored, flat[{key.text, name.text}]);
  }
  return flat;
}

std::string flat_text(const FlatValue& value) {
  return value.size() == 1 ? value.front() : "[" + join(value, ", ") + "]";
}

/// True if `describe_steps` already names the change of `key` in the entry `id`.
bool has_own_step(const Topology& from, const Topology& to, const EntryId& id,
                  const std::string& key, const FlatValue& value) {
  if (id.first == "groups") {
    const auto group = std::ranges::find(to.groups, id.second, &TopologyGroup::declared_name);
    return key == "policy" || (key.starts_with("backups.off-site.") && !value.empty()) ||
           (key == "replication.mode" && replication_modes(to, *group) == value);
  }
  const TopologyComponent* const old = find_component(from, id.second);
  const TopologyComponent* const now = find_component(to, id.second);
  if (old == nullptr || now == nullptr || !now->is_network_node()) return false;
  // The disks of an array take turns over the hosts that the file names.
  if ((key == "runs_on.hosts" || key == "runs_on.first_host") && fixed_host_of(*old) &&
      fixed_host_of(*now) &&
      disks_fixed_in_hosts(to).contains(static_cast<std::size_t>(now - to.components.data())))
    return true;
  if (key == "domain") return value.size() == 1 && now->failure_domains.size() == 1;
  return old->spec->type.text != now->spec->type.text && !key.starts_with("depends_on") &&
         key != "data_on" && key != "runs_on.hosts";
}

/// Returns the entries that only `a` has. Adds those that `steps` do not mention to `unnamed`.
std::set<std::string> entries_only_in(const FlatDesign& a, const FlatDesign& b,
                                      const std::vector<Message>& steps,
                                      std::vector<std::string>& unnamed) {
  const std::string text = " " + join(steps, ", ", &Message::english) + ",";
  std::set<std::string> names;
  for (const auto& [id, keys] : a) {
    if (b.contains(id)) continue;
    names.insert({id.second, "domain:" + id.second});
    const bool is_node_or_domain = id.first == "components" || id.first == "domains";
    if (!is_node_or_domain && !text.contains(" " + id.second + ",")) unnamed.push_back(id.second);
  }
  return names;
}

}  // namespace

std::vector<Message> describe_all_steps(const Topology& from, const Topology& to) {
  std::vector<Message> steps = describe_steps(from, to);
  const FlatDesign whole_before = flatten_design(from);
  FlatDesign whole_after = flatten_design(to);
  std::vector<std::string> added, removed;
  std::set<std::string> new_or_gone = entries_only_in(whole_after, whole_before, steps, added);
  new_or_gone.merge(entries_only_in(whole_before, whole_after, steps, removed));
  std::map<std::string, int> retired_by_type;
  for (const TopologyComponent& old : from.components) {
    const TopologyComponent* const now = find_component(to, old.name);
    if (old.spec->cost && old.spec->cost->owned && now != nullptr &&
        now->spec->type.text != old.spec->type.text)
      ++retired_by_type[old.spec->type.text];
  }
  for (const auto& [type, count] : retired_by_type)
    steps.push_back({"retire {} owned {}", count, type});
  if (!added.empty()) steps.push_back({"also add {}", join(added, ", ")});
  if (!removed.empty()) steps.push_back({"also remove {}", join(removed, ", ")});
  FlatDesign after = flatten_design(to, new_or_gone);
  std::map<std::pair<std::string, FlatValue>, std::vector<std::string>> names_by_change;
  for (auto& [id, old_keys] : flatten_design(from, new_or_gone)) {
    if (!after.contains(id)) continue;
    for (const auto& [key, value] : after[id]) old_keys.try_emplace(key);
    for (const auto& [key, old_value] : old_keys) {
      const FlatValue& value = whole_after[id][key];
      if (old_value != after[id][key] && !has_own_step(from, to, id, key, value))
        names_by_change[{key, value}].push_back(id.second);
    }
  }
  for (const auto& [change, names] : names_by_change) {
    const auto& [key, value] = change;
    steps.push_back(value.empty()
                        ? Message("unset {} of {}", key, join(names, ", "))
                        : Message("set {} of {} to {}", key, join(names, ", "), flat_text(value)));
  }
  return steps;
}

bool have_equal_keys(const Topology& a, const Topology& b) {
  return flatten_design(a) == flatten_design(b);
}

}  // namespace nines
