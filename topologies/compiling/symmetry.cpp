#include "topologies/compiling/symmetry.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include <fmt/format.h>

#include "topologies/structure/wiring.hpp"

namespace nines {
namespace {

/// Serialises `settings`, so that equal text implies equal behaviour.
std::string canonical_text(const Settings& settings);

struct CanonicalTextVisitor {
  std::string operator()(double x) const { return fmt::format("{}", x); }
  std::string operator()(bool x) const { return x ? "true" : "false"; }
  std::string operator()(const std::vector<double>& list) const {
    std::string text;
    for (const double x : list) text += fmt::format("{},", x);
    return text;
  }
  std::string operator()(const DistributionPtr& distribution) const {
    return distribution ? distribution->to_string() : "";
  }
  std::string operator()(const std::string& text) const { return text; }
  std::string operator()(const std::vector<LocatedName>& names) const {
    std::string text;
    for (const LocatedName& name : names) text += name.name + ",";
    return text;
  }
  std::string operator()(const std::vector<TaggedNames>&) const {
    return "";  // domains, members and dependencies are compared after resolution
  }
  std::string operator()(const Settings& settings) const { return canonical_text(settings); }
  std::string operator()(const std::vector<TableEntry>& entries) const {
    std::string text;
    for (const TableEntry& entry : entries)
      text += entry.name.name + canonical_text(entry.settings) + ";";
    return text;
  }
};

std::string canonical_text(const Settings& settings) {
  std::string text = "{";
  for (const auto& [key, setting] : settings.values) {
    if (key == "needs" || key == "needs_any" || key == "domain" || key == "between") continue;
    if (key == "first_host") continue;  // affects only the initial state
    text += key + "=" + setting.crew.name + " " +
            std::visit(CanonicalTextVisitor{}, setting.value) + ";";
  }
  return text + "}";
}

/// A component together with the links that end at it.
struct LinkedComponent {
  std::size_t component;
  /// Each link's description and component index, sorted.
  std::vector<std::pair<std::string, std::size_t>> links;
};

class SymmetryFinder {
 public:
  SymmetryFinder(const Topology& topology, const System& system)
      : topology_(topology),
        groups_(system.groups),
        model_(*system.model),
        links_of_(topology.components.size()),
        is_singled_out_(topology.components.size(), false),
        guests_of_(topology.components.size()),
        groups_of_(topology.components.size()) {
    index_relations();
  }

  std::vector<InterchangeableSet> find() {
    std::map<std::string, std::vector<LinkedComponent>> by_colour;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      if (const auto colour = colour_of(c)) {
        LinkedComponent candidate{c, {}};
        for (const std::size_t l : links_of_[c]) {
          candidate.links.emplace_back(describe_link(l, c), l);
        }
        std::ranges::sort(candidate.links);
        std::string key = *colour;
        for (const auto& [description, link] : candidate.links) key += "|" + description;
        by_colour[key].push_back(std::move(candidate));
      }
    }
    index_state_by_owner();
    std::vector<InterchangeableSet> result;
    for (const auto& [key, candidates] : by_colour) {
      if (candidates.size() < 2) continue;
      if (auto set = make_set(candidates)) result.push_back(std::move(*set));
    }
    return result;
  }

 private:
  /// Fills the per-component tables in one pass over the topology.
  void index_relations() {
    const auto mark_dependencies = [&](const std::vector<AnyOfDependency>& clauses) {
      for (const AnyOfDependency& clause : clauses) {
        for (const EntityRef ref : clause) {
          if (!ref.is_group) is_singled_out_[ref.index] = true;
        }
      }
    };
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& component = topology_.components[c];
      mark_dependencies(component.dependencies);
      const std::set<std::size_t> ends(component.link_ends.begin(), component.link_ends.end());
      for (const std::size_t end : ends) links_of_[end].push_back(c);
      const std::set<std::size_t> hosts(component.hosts.begin(), component.hosts.end());
      for (const std::size_t host : hosts) guests_of_[host].push_back(c);
    }
    for (const TopologyFault& fault : topology_.faults) is_singled_out_[fault.component] = true;
    for (const PlannedWork& experiment : topology_.experiments) {
      for (const auto& member : experiment.members)
        is_singled_out_[member[0]] = is_singled_out_[member[0]] || !experiment.group;
    }
    for (const auto& [component, work] : topology_.planned_work_by_component())
      is_singled_out_[component] = true;  // maintenance treats members individually
    for (const TopologyService& service : topology_.services)
      mark_dependencies(service.dependencies);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      const TopologyGroup& group = topology_.groups[g];
      mark_dependencies(group.dependencies);
      if (group.witness) is_singled_out_[*group.witness] = true;
      for (const std::size_t c : group.component_members()) groups_of_[c].push_back(g);
    }
  }

  /// Describes link `l` as seen from component `c`: other end, settings, dependencies, domains.
  std::string describe_link(std::size_t l, std::size_t c) const {
    const TopologyComponent& link = topology_.components[l];
    const std::size_t other = link.link_ends[0] == c ? link.link_ends[1] : link.link_ends[0];
    std::string text = fmt::format("{} {} {} ", other, canonical_text(*link.settings),
                                   signature_of(link.dependencies));
    for (const std::size_t domain : link.domains) text += fmt::format("d{} ", domain);
    return text;
  }

  /// Returns the graph colour of component `c`: all its properties except its name. Returns nullopt
  /// if `c` cannot be swapped, for example because its name or position matters.
  std::optional<std::string> colour_of(std::size_t c) const {
    const TopologyComponent& component = topology_.components[c];
    if (!component.is_network_node() || component.has_network_role(NetworkRole::client)) {
      return std::nullopt;
    }
    if (component.failure_modes().empty() || is_singled_out_[c]) return std::nullopt;
    std::string colour = component.kind->schema.name + canonical_text(*component.settings) +
                         signature_of(component.dependencies);
    for (const std::size_t domain : component.domains) colour += fmt::format(" d{}", domain);
    for (const std::size_t host : component.hosts) colour += fmt::format(" h{}", host);
    for (const std::size_t guest : guests_of_[c]) colour += fmt::format(" of{}", guest);
    for (const std::size_t g : groups_of_[c]) {
      const TopologyGroup& group = topology_.groups[g];
      if (!group.policy->has_symmetric_members ||
          !group.policy->has_symmetric_members(groups_[g], group.settings)) {
        return std::nullopt;
      }
      // Shards that mix their keys count as one group, since any member may hold any key.
      const bool mixed = group.shard && group.shard->key_placement;
      const std::string group_tag = fmt::format(" g{}", mixed ? g - group.shard->index : g);
      if (!mixed || !colour.ends_with(group_tag)) colour += group_tag;
    }
    return colour;
  }

  /// Indexes cells, timers and fluids by the component in their name, which is replaced by '*'.
  void index_state_by_owner() {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      index_by_name_[topology_.components[c].name] = c;
    }
    const auto add = [&](const std::string& name, auto& out, auto id) {
      const auto is_separator = [](char x) { return x == '/' || x == '#' || x == ' '; };
      for (std::size_t begin = 0; begin < name.size();) {
        std::size_t end = begin;
        while (end < name.size() && !is_separator(name[end])) ++end;
        const auto found = index_by_name_.find(name.substr(begin, end - begin));
        if (found != index_by_name_.end()) {
          out[found->second].emplace_back(name.substr(0, begin) + "*" + name.substr(end), id);
        }
        begin = end + 1;
      }
    };
    for (std::uint32_t i = 0; i < model_.cells.size(); ++i) {
      add(model_.cells[i].name, cells_of_, CellId(i));
    }
    for (std::uint32_t i = 0; i < model_.timers.size(); ++i) {
      add(model_.timers[i].name, timers_of_, TimerId(i));
    }
    for (std::uint32_t i = 0; i < model_.fluids.size(); ++i) {
      add(model_.fluids[i].name, fluids_of_, FluidId(i));
    }
    for (std::uint32_t i = 0; i < model_.components.size(); ++i) {
      id_by_name_[model_.components[i].name] = ComponentId(i);
    }
  }

  std::optional<InterchangeableSet> make_set(const std::vector<LinkedComponent>& candidates) const {
    InterchangeableSet set;
    std::vector<std::string> first_layout;  // names of the cells and timers of the first row
    for (const LinkedComponent& candidate : candidates) {
      InterchangeableSet::SymmetricUnit row;
      std::vector<std::string> layout;
      std::vector<std::size_t> components{candidate.component};
      for (const auto& [description, link] : candidate.links) components.push_back(link);
      for (std::size_t i = 0; i < components.size(); ++i) {
        const auto id = id_by_name_.find(topology_.components[components[i]].name);
        if (id == id_by_name_.end()) return std::nullopt;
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
        collect(cells_of_, row.cells);
        collect(timers_of_, row.timers);
        if (fluids_of_.count(components[i]) > 0) return std::nullopt;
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
  // The next four vectors are indexed by component.
  std::vector<std::vector<std::size_t>> links_of_;
  std::vector<bool> is_singled_out_;  ///< a dependency, fault, witness or maintenance refers to it
  std::vector<std::vector<std::size_t>> guests_of_;  ///< components that may run on this host
  std::vector<std::vector<std::size_t>> groups_of_;
  std::map<std::string, std::size_t> index_by_name_;
  std::map<std::string, ComponentId> id_by_name_;
  std::map<std::size_t, std::vector<std::pair<std::string, CellId>>> cells_of_;
  std::map<std::size_t, std::vector<std::pair<std::string, TimerId>>> timers_of_;
  std::map<std::size_t, std::vector<std::pair<std::string, FluidId>>> fluids_of_;
};

}  // namespace

std::vector<InterchangeableSet> find_interchangeable(const Topology& topology,
                                                     const System& system) {
  return SymmetryFinder(topology, system).find();
}

}  // namespace nines
