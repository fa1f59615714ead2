#include "topologies/editing/operations/redundancy.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/editing/operations/reference_edits.hpp"
#include "topologies/editing/operations/replication_edits.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/regex.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {
namespace {

const TopologyComponent* component_called(const Topology& topology, const std::string& name) {
  const auto it = std::ranges::find(topology.components, name, &TopologyComponent::name);
  return it == topology.components.end() ? nullptr : &*it;
}

/// A server has no kind that says it is a database, so go by its failure modes and its name.
bool looks_like_database(const TopologyComponent& member, const std::string& group) {
  static const std::regex kName = make_regex(
      "(^|[^a-z])(db|database|pg|postgres(ql)?|(my|ms)?sql|mariadb|mongo(db)?|oracle)($|[^a-z])",
      std::regex::icase);
  return std::regex_search(member.name, kName) || std::regex_search(group, kName) ||
         std::ranges::any_of(member.failure_modes(),
                             [](const FailureSpec& mode) { return mode.destroys_data.is(true); });
}

/// Returns the policy to use when a single-member group gains a second member.
std::string policy_for_pair(const Topology& topology, const TopologyGroup& group) {
  const std::string& policy = group.policy->schema.name;
  if (policy != "active_active" || group.members.front().is_group) return policy;
  const TopologyComponent& member = topology.components[group.members.front().index];
  if (member.kind == nullptr) return policy;
  // Two active balancers would need something in front of them to spread the requests.
  if (member.kind->schema.name == "load_balancer") return "active_standby";
  return looks_like_database(member, group.name) ? "primary_replica" : policy;
}

enum class PairPolicy : unsigned char { by_role, unchanged };

/// Adapts the settings of each group that has more members than in `before`.
bool adapt_grown_groups(EditableDocument& edit, const Topology& before, PairPolicy pair_policy) {
  const Topology after = parse_topology(edit);
  for (const TopologyGroup& group : before.groups) {
    const auto grown = std::ranges::find(after.groups, group.name, &TopologyGroup::name);
    if (group.shard || group.policy == nullptr || group.members.empty() ||
        grown == after.groups.end() || grown->members.size() == group.members.size())
      continue;
    if (!split_from_name_range(edit, group.name)) return false;
    if (group.members.size() == 1) {
      const std::string policy = policy_for_pair(before, group);
      if ((pair_policy == PairPolicy::by_role &&
           !edit.set({"groups", group.name, "policy"}, policy)) ||
          !add_default_failover_settings(edit, group.name))
        return false;
    } else if (has_replica_feeds(group) && group.cut_set_model.min_healthy > 1) {
      // By default every synchronous replica must acknowledge, so a new one would add no spare.
      const KeyPath path{"groups", group.name, "replication", "acknowledged_by"};
      const ReplicationSpec& replication = *group.spec.replication;
      if (!replication.acknowledged_by && !replication.min_replicas &&
          !edit.set(path, std::to_string(group.cut_set_model.min_healthy - 1)))
        return false;
    }
  }
  return true;
}

/// Lets the guests of the host `original` also run on `clone`.
bool offer_clone_as_host(EditableDocument& edit, const std::string& original,
                         const std::string& clone) {
  const YamlValue root = edit.root();
  for (const auto& [section, entries] : root.entries) {
    for (const auto& [key, entry] : entries.entries) {
      const YamlValue* const hosts = find_node(entry, {"runs_on", "hosts"});
      if (hosts != nullptr && contains_name(*hosts, original) &&
          !edit.append({section.text, key.text, "runs_on", "hosts"}, yaml_scalar(clone, true)))
        return false;
    }
  }
  return true;
}

/// Starts the guest `clone` on the host that has the fewest other guests.
bool start_on_emptiest_host(EditableDocument& edit, const Topology& before,
                            const TopologyComponent& original, const std::string& clone) {
  if (original.candidate_hosts.empty()) return true;
  std::map<std::size_t, int> guest_counts;
  for (const TopologyComponent& guest : before.components) {
    if (!guest.candidate_hosts.empty())
      ++guest_counts[guest.candidate_hosts[guest.initial_host_index]];
  }
  if (original.candidate_hosts.size() == 1) {
    const std::vector<std::size_t> others = other_hosts_for(before, original);
    // The clone of a whole domain has got a host of its own.
    const YamlValue* const own = edit.find({"components", clone, "runs_on", "hosts"});
    if (others.empty() || own == nullptr ||
        !contains_name(*own, before.components[original.candidate_hosts.front()].name))
      return true;
    const std::size_t host =
        std::ranges::min(others, {}, [&](std::size_t h) { return guest_counts[h]; });
    edit.erase({"components", clone, "runs_on", "first_host"});
    return edit.set({"components", clone, "runs_on", "hosts"}, yaml_list(names_of(before, {host})));
  }
  ++guest_counts[original.candidate_hosts[original.initial_host_index]];  // prefer any other host
  const std::size_t host = std::ranges::min(original.candidate_hosts, {},
                                            [&](std::size_t h) { return guest_counts[h]; });
  return edit.set({"components", clone, "runs_on", "first_host"},
                  yaml_scalar(before.components[host].name, true));
}

/// Puts `original` and `clone` in a group, for the dependants that still name only `original`:
/// services and groups have no `depends_on_any`, and a component has only one.
bool group_for_remaining_dependants(EditableDocument& edit, const std::string& original,
                                    const std::string& clone) {
  const std::string group = unused_name(edit.root(), name_without_numbering(original) + "-group");
  const YamlValue root = edit.root();
  bool has_dependants = false;
  for (const auto& [section, entries] : root.entries) {
    for (const auto& [key, entry] : entries.entries) {
      const YamlValue* const dependencies = entry.find("depends_on");
      if (dependencies == nullptr || !contains_name(*dependencies, original)) continue;
      const KeyPath path{section.text, key.text, "depends_on"};
      if (!edit.append(path, yaml_scalar(group, true)) || !edit.remove_list_item(path, original))
        return false;
      has_dependants = true;
    }
  }
  return !has_dependants || add_group(edit, group, "active_active", {original, clone});
}

std::string add_parallel_link(EditableDocument& edit, const std::string& link) {
  EditableDocument split = edit;
  if (!split_from_name_range(split, link) || split.find({"links", link}) == nullptr) return {};
  std::string clone = link + "-2";
  if (locate_entry(edit.root(), clone)) clone = unused_name(edit.root(), link);
  return edit.set({"links", clone}, to_flow_yaml(*split.find({"links", link}))) ? clone : "";
}

std::string add_working_clone(EditableDocument& edit, const std::string& name,
                              PairPolicy pair_policy) {
  const Topology before = parse_topology(edit);
  const TopologyComponent* const original = component_called(before, name);
  if (original == nullptr) return {};
  if (original->has_network_role(NetworkRole::link)) return add_parallel_link(edit, name);
  if (!can_be_cloned(*original)) return {};
  const std::map<std::string, std::string> clones = clone_with_contents(edit, name);
  if (clones.empty() || !adapt_grown_groups(edit, before, pair_policy)) return {};
  for (const auto& [cloned_name, clone] : clones) {
    const TopologyComponent& cloned = *component_called(before, cloned_name);
    if (cloned.has_network_role(NetworkRole::domain)) continue;
    if (!offer_clone_as_host(edit, cloned_name, clone) ||
        !start_on_emptiest_host(edit, before, cloned, clone) ||
        !group_for_remaining_dependants(edit, cloned_name, clone))
      return {};
  }
  return clones.at(name);
}

/// Returns true if `name`, or a component that `before` lacks, can take a service down alone.
bool is_still_exposed(const Topology& before, const Topology& after, const std::string& name) {
  for (std::size_t s = 0; s < after.services.size(); ++s) {
    const StructuralAnalysis analysis =
        analyse_structure(after, s, {.max_cut_order = 1, .compute_probabilities = false});
    for (const Spof& spof : analysis.spofs) {
      const std::size_t component = analysis.basic_events[spof.basic_event_index].component;
      const std::string& exposed = after.components[component].name;
      if (exposed == name || component_called(before, exposed) == nullptr) return true;
    }
  }
  return false;
}

/// Returns true if `after` has more problems than `before`. A draft may already have errors.
bool has_more_problems(const LoadResult& before, const LoadResult& after) {
  return after.errors.size() > before.errors.size() ||
         (before.topology && after.warnings.size() > before.warnings.size());
}

}  // namespace

std::string make_redundant(EditableDocument& edit, const std::string& name,
                           const ReferencedDataFiles& data_files) {
  const LoadResult before = edit.load_tree(data_files);
  // A quorum of two cannot lose a member, so it takes a third. A third site is more than doubling.
  const int max_clones = name == strip_domain_prefix(name) ? 2 : 1;
  // Fall back to the group's present policy if its other keys rule out the usual one.
  for (const PairPolicy pair_policy : {PairPolicy::by_role, PairPolicy::unchanged}) {
    EditableDocument trial = edit;
    std::string first_clone;
    for (int count = 0; count < max_clones; ++count) {
      const std::string clone = add_working_clone(trial, name, pair_policy);
      if (clone.empty() || !mirror_storage(trial, name, clone)) break;
      if (count == 0) first_clone = clone;
      LoadResult after = trial.load_tree(data_files);
      // The members of a new pair must reach each other.
      if (has_more_problems(before, after) && parse_topology(trial).has_links() &&
          add_missing_links(trial))
        after = trial.load_tree(data_files);
      if (has_more_problems(before, after)) break;
      if (before.topology && is_still_exposed(*before.topology, *after.topology, name)) continue;
      edit = trial;
      return first_clone;
    }
  }
  return {};
}

std::string add_one_more(EditableDocument& edit, const std::string& name,
                         const ReferencedDataFiles& data_files) {
  const std::size_t errors_before = edit.load_tree(data_files).errors.size();
  for (const PairPolicy pair_policy : {PairPolicy::by_role, PairPolicy::unchanged}) {
    EditableDocument trial = edit;
    std::string clone = add_working_clone(trial, name, pair_policy);
    if (clone.empty() || trial.load_tree(data_files).errors.size() > errors_before) continue;
    edit = trial;
    return clone;
  }
  return {};
}

}  // namespace nines
