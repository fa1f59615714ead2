#include "topologies/editing/changes/side_effects.hpp"

#include <map>

#include "engine/base/lists.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/editing/design_diff.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/features/replication/pools.hpp"

namespace nines {
namespace {

/// True if `describe_steps` already names this change of the entry `name`.
bool has_own_step(const Topology& from, const Topology& to, const DesignChange& change,
                  const std::string& name) {
  const std::string& key = change.setting_key;
  if (change.section == "groups") {
    const auto group = std::ranges::find(to.groups, name, &TopologyGroup::declared_name);
    return key == "policy" || (key.starts_with("backups.off-site.") && !change.new_value.empty()) ||
           (key == "replication.mode" &&
            join(replication_modes(to, *group), ", ") == change.new_value);
  }
  const TopologyComponent* const old = find_component(from, name);
  const TopologyComponent* const now = find_component(to, name);
  if (old == nullptr || now == nullptr || !now->is_network_node()) return false;
  // The disks of an array take turns over the hosts that the file names.
  if ((key == "runs_on.hosts" || key == "runs_on.first_host") && fixed_host_of(*old) &&
      fixed_host_of(*now) &&
      disks_fixed_in_hosts(to).contains(static_cast<std::size_t>(now - to.components.data())))
    return true;
  if (key == "domain") return !change.new_value.empty() && now->failure_domains.size() == 1;
  return old->spec->type.text != now->spec->type.text && !key.starts_with("depends_on") &&
         key != "data_on" && key != "runs_on.hosts";
}

/// Returns the added or removed entries that `steps` do not mention. `design` has them.
std::vector<std::string> unnamed_entries(const std::vector<DesignChange>& changes,
                                         DesignChange::Kind kind, const Topology& design,
                                         const std::vector<Message>& steps) {
  const auto change = std::ranges::find(changes, kind, &DesignChange::kind);
  if (change == changes.end()) return {};
  const std::string text = " " + join(steps, ", ", &Message::english) + ",";
  std::vector<std::string> unnamed = change->element_names;
  std::erase_if(unnamed, [&](const std::string& name) {
    const TopologyComponent* const c = find_component(design, name);
    return (c != nullptr && (c->is_network_node() || c->has_network_role(NetworkRole::domain))) ||
           text.contains(" " + name + ",");
  });
  return unnamed;
}

void add_retired_equipment(const Topology& from, const Topology& to, std::vector<Message>& steps) {
  std::map<std::string, int> retired_by_type;
  for (const TopologyComponent& old : from.components) {
    const TopologyComponent* const now = find_component(to, old.name);
    if (old.spec->cost && old.spec->cost->owned && now != nullptr &&
        now->spec->type.text != old.spec->type.text)
      ++retired_by_type[old.spec->type.text];
  }
  for (const auto& [type, count] : retired_by_type)
    steps.push_back({"retire {} owned {}", count, type});
}

}  // namespace

std::vector<Message> describe_all_steps(const Topology& from, const Topology& to) {
  const std::vector<DesignChange> changes = diff_designs(from, to);
  std::vector<Message> steps = describe_steps(from, to);
  const auto added = unnamed_entries(changes, DesignChange::Kind::added, to, steps);
  const auto removed = unnamed_entries(changes, DesignChange::Kind::removed, from, steps);
  add_retired_equipment(from, to, steps);
  if (!added.empty()) steps.push_back({"also add {}", join(added, ", ")});
  if (!removed.empty()) steps.push_back({"also remove {}", join(removed, ", ")});
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> names_by_new_value;
  for (const DesignChange& change : changes) {
    for (const std::string& name : change.element_names) {
      if (change.kind == DesignChange::Kind::changed && !has_own_step(from, to, change, name))
        names_by_new_value[{change.setting_key, change.new_value}].push_back(name);
    }
  }
  for (const auto& [setting, names] : names_by_new_value) {
    const auto& [key, value] = setting;
    const std::string entries = join(names, ", ", strip_domain_prefix);
    steps.push_back(value.empty() ? Message("unset {} of {}", key, entries)
                                  : Message("set {} of {} to {}", key, entries, value));
  }
  return steps;
}

}  // namespace nines
