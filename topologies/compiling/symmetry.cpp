#include "topologies/compiling/symmetry.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include <fmt/format.h>

#include "models/declarations/calls.hpp"
#include "models/declarations/title.hpp"
#include "topologies/document/relations.hpp"
#include "topologies/features/hosting/host_clusters.hpp"
#include "topologies/structure/wiring.hpp"

namespace nines {
namespace {

/// A component together with the links that end at it.
struct ComponentWithLinks {
  std::size_t component;
  /// Each link's description and component index, sorted.
  std::vector<std::pair<std::string, std::size_t>> links;
};

class InterchangeableComponentFinder {
 public:
  InterchangeableComponentFinder(const Topology& topology, const System& system)
      : topology_(topology),
        groups_(system.groups),
        model_(*system.model),
        links_by_component_(topology.components.size()),
        is_referenced_individually_(topology.components.size(), false),
        guests_by_host_(topology.components.size()),
        groups_by_component_(topology.components.size()) {
    index_relations_by_component();
  }

  std::vector<InterchangeableUnitSet> find() {
    std::map<std::string, std::vector<ComponentWithLinks>> by_equivalence_key;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (const auto equivalence_key = equivalence_key_of(c)) {
        ComponentWithLinks candidate{c, {}};
        for (const std::size_t l : links_by_component_[c]) {
          candidate.links.emplace_back(describe_link(l, c), l);
        }
        std::ranges::sort(candidate.links);
        std::string key = *equivalence_key;
        for (const auto& [description, link] : candidate.links) key += "|" + description;
        by_equivalence_key[key].push_back(std::move(candidate));
      }
    }
    index_state_by_component();
    std::vector<InterchangeableUnitSet> result;
    for (const auto& [key, candidates] : by_equivalence_key) {
      if (candidates.size() < 2) continue;
      if (auto set = make_interchangeable_set(candidates)) result.push_back(std::move(*set));
    }
    return result;
  }

 private:
  /// Fills the per-component tables in one pass over the topology.
  void index_relations_by_component() {
    using enum Relation::Kind;
    // An experiment on a group picks among equal members.
    std::set<const Settings*> even_handed;
    for (const TopologyExperiment& experiment : topology_.chaos_experiments) {
      if (experiment.target_group) even_handed.insert(experiment.source.get());
    }
    for_each_relation(topology_, [&](const Relation& r) {
      if (r.to >= topology_.components.size()) return;
      if (r.kind == link_end) {
        links_by_component_[r.to].push_back(r.from);
      } else if (r.kind == host) {
        guests_by_host_[r.to].push_back(r.from);
      } else if (r.kind == member) {
        groups_by_component_[r.to].push_back(r.from - topology_.components.size());
      } else if (!even_handed.contains(r.from_settings)) {
        is_referenced_individually_[r.to] = true;
      }
    });
  }

  const std::string& text_of(const Settings& settings) const {
    std::string& text = texts_[&settings];
    if (text.empty()) text = text_without_relations(settings);
    return text;
  }

  /// Describes a link as seen from component `c`: other end, settings, dependencies, domains.
  std::string describe_link(std::size_t link_index, std::size_t c) const {
    const TopologyComponent& link = topology_.components[link_index];
    const std::size_t other = link.link_end_components[0] == c ? link.link_end_components[1]
                                                               : link.link_end_components[0];
    std::string text =
        fmt::format("{} {} {} ", other, text_of(*link.source), signature_of(link.dependencies));
    for (const std::size_t domain : link.failure_domains) text += fmt::format("d{} ", domain);
    return text;
  }

  /// Returns a text of all properties of component `c` except its name (its graph colour). Returns
  /// nullopt if `c` cannot be swapped, for example because its name or position matters.
  std::optional<std::string> equivalence_key_of(std::size_t c) const {
    const TopologyComponent& component = topology_.components[c];
    if (!component.is_network_node() || component.has_network_role(NetworkRole::client)) {
      return std::nullopt;
    }
    if (component.failure_modes().empty() || is_referenced_individually_[c]) return std::nullopt;
    std::string equivalence_key = component.kind->schema.name + text_of(*component.source) +
                                  signature_of(component.dependencies);
    equivalence_key += placement_signatures_[c];
    if (component.storage) equivalence_key += " on " + topology_.name_of(*component.storage);
    for (const std::size_t domain : component.failure_domains)
      equivalence_key += fmt::format(" d{}", domain);
    for (const std::size_t host : component.candidate_hosts)
      equivalence_key += fmt::format(" h{}", host);
    for (const std::size_t guest : guests_by_host_[c])
      equivalence_key += fmt::format(" of{}", guest);
    for (const std::size_t g : groups_by_component_[c]) {
      const TopologyGroup& group = topology_.groups[g];
      if (group.spec.scaling || !group.policy->has_symmetric_members ||
          !group.policy->has_symmetric_members(groups_[g], group.spec)) {
        return std::nullopt;
      }
      // Shards count as one group if any of their members may hold any key.
      const bool shares_keys = group.shard && group.shard->key_placement;
      const std::string group_tag = fmt::format(" g{}", shares_keys ? g - group.shard->index : g);
      if (!shares_keys || !equivalence_key.ends_with(group_tag)) equivalence_key += group_tag;
      if (const std::size_t set_size = groups_[g].members_per_set; set_size > 0) {
        const auto member = std::ranges::find(group.members, ComponentOrGroupRef{false, c});
        const auto position = static_cast<std::size_t>(member - group.members.begin());
        equivalence_key += fmt::format(" set {}", position / set_size);
      }
    }
    return equivalence_key;
  }

  /// Lists each component's variables, timers and fluids, with its name in theirs replaced by '*'.
  void index_state_by_component() {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      component_index_by_name_[topology_.components[c].name] = c;
    }
    const auto add = [&](const std::string& name, auto& out, auto id) {
      const auto is_separator = [](char x) { return x == '/' || x == '#' || x == ' '; };
      for (std::size_t begin = 0; begin < name.size();) {
        std::size_t end = begin;
        while (end < name.size() && !is_separator(name[end])) ++end;
        const auto found = component_index_by_name_.find(name.substr(begin, end - begin));
        if (found != component_index_by_name_.end()) {
          out[found->second].emplace_back(name.substr(0, begin) + "*" + name.substr(end), id);
        }
        begin = end + 1;
      }
    };
    for (std::uint32_t i = 0; i < model_.variables.size(); ++i) {
      add(model_.variables[i].name, variables_by_component_, VariableId(i));
    }
    for (std::uint32_t i = 0; i < model_.timers.size(); ++i) {
      add(model_.timers[i].name, timers_by_component_, TimerId(i));
    }
    for (std::uint32_t i = 0; i < model_.fluids.size(); ++i) {
      add(model_.fluids[i].name, fluids_by_component_, FluidId(i));
    }
    for (std::uint32_t i = 0; i < model_.components.size(); ++i) {
      component_id_by_name_[model_.components[i].name] = ComponentId(i);
    }
  }

  std::optional<InterchangeableUnitSet> make_interchangeable_set(
      const std::vector<ComponentWithLinks>& candidates) const {
    InterchangeableUnitSet set;
    std::vector<std::string> first_layout;  // variable and timer names of the first candidate
    for (const ComponentWithLinks& candidate : candidates) {
      InterchangeableUnitSet::SymmetricUnit row;
      std::vector<std::string> layout;
      std::vector<std::size_t> components{candidate.component};
      for (const auto& [description, link] : candidate.links) components.push_back(link);
      for (std::size_t i = 0; i < components.size(); ++i) {
        const auto id = component_id_by_name_.find(topology_.components[components[i]].name);
        if (id == component_id_by_name_.end()) return std::nullopt;
        row.components.push_back(id->second);
        const auto collect = [&](const auto& fields, auto& out) {
          const auto owned = fields.find(components[i]);
          if (owned == fields.end()) return;
          auto sorted = owned->second;
          std::ranges::sort(sorted);
          for (const auto& [name, field] : sorted) {
            layout.push_back(fmt::format("{} {}", i, name));
            out.push_back(field);
          }
        };
        collect(variables_by_component_, row.variables);
        collect(timers_by_component_, row.timers);
        if (fluids_by_component_.count(components[i]) > 0) return std::nullopt;
      }
      if (set.units.empty()) {
        first_layout = layout;
      } else if (layout != first_layout) {
        return std::nullopt;
      }
      set.units.push_back(std::move(row));
    }
    return set;
  }

  const Topology& topology_;
  const std::deque<CompiledGroup>& groups_;
  const Model& model_;
  mutable std::map<const Settings*, std::string> texts_;
  std::vector<std::string> placement_signatures_ = placement_signatures(topology_);
  std::vector<std::vector<std::size_t>> links_by_component_;
  std::vector<bool>
      is_referenced_individually_;  ///< named by a dependency, witness, fault or maintenance
  std::vector<std::vector<std::size_t>> guests_by_host_;
  std::vector<std::vector<std::size_t>> groups_by_component_;
  std::map<std::string, std::size_t> component_index_by_name_;
  std::map<std::string, ComponentId> component_id_by_name_;
  std::map<std::size_t, std::vector<std::pair<std::string, VariableId>>> variables_by_component_;
  std::map<std::size_t, std::vector<std::pair<std::string, TimerId>>> timers_by_component_;
  std::map<std::size_t, std::vector<std::pair<std::string, FluidId>>> fluids_by_component_;
};

}  // namespace

std::vector<InterchangeableUnitSet> find_interchangeable_components(const Topology& topology,
                                                                    const System& system) {
  return InterchangeableComponentFinder(topology, system).find();
}

}  // namespace nines
