#include "topologies/editing/changes/relocate.hpp"

#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/editing/changes/tiers.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

using Suppliers = std::vector<ComponentOrGroupRef>;

class Relocation {
 public:
  Relocation(const Topology& topology, std::size_t moved, const std::string& domain)
      : topology_(topology), moved_(moved), domain_(domain) {
    Suppliers offered;
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& other = topology.components[c];
      if (!other.is_network_node() || home_domain(topology, other) != domain) continue;
      offered.push_back({false, c});
      if (!neighbour_ || are_alike({false, c}, {false, moved})) neighbour_ = c;
    }
    const Suppliers own = suppliers_of(moved);
    const Suppliers theirs = neighbour_ ? suppliers_of(*neighbour_) : Suppliers{};
    offered.insert(offered.begin(), theirs.begin(), theirs.end());
    std::erase_if(offered, [&](ComponentOrGroupRef ref) { return contains(own, ref); });
    for (const ComponentOrGroupRef old : own) {
      if (contains(theirs, old) || (!old.is_group && shares_group(old))) continue;
      const auto found = std::ranges::find_if(
          offered, [&](ComponentOrGroupRef ref) { return are_alike(ref, old); });
      if (found == offered.end()) continue;
      counterparts_[old] = *found;
      std::erase(offered, counterparts_[old]);
    }
  }

  bool apply(EditableDocument& edit) const {
    const TopologyComponent& component = topology_.components[moved_];
    const auto set = [&](const KeyPath& keys, const Suppliers& suppliers) {
      KeyPath path{"components", component.name};
      append(path, keys);
      return !has_counterpart(suppliers) || edit.set(path, new_names(suppliers));
    };
    Suppliers all_of, any_of;
    for (const AnyOfDependency& clause : component.dependencies)
      append(clause.size() == 1 ? all_of : any_of, clause);
    Suppliers storage;
    if (component.storage) storage = {*component.storage};
    if (component.storage && !component.spec->dependencies.depends_on)
      std::erase(all_of, storage[0]);
    if (!split_from_name_range(edit, component.name) || !set({"data_on"}, storage) ||
        !set({"depends_on"}, all_of) || !set({"depends_on_any"}, any_of) ||
        !set({"runs_on", "hosts"}, refs(component.candidate_hosts)))
      return false;
    if (has_counterpart(refs(component.candidate_hosts)))
      edit.erase({"components", component.name, "runs_on", "first_host"});
    for (const TopologyComponent& link : topology_.components) {
      const Suppliers ends = refs(link.link_end_components);
      if (!contains(link.link_end_components, moved_) || !has_counterpart(ends)) continue;
      if (!split_from_name_range(edit, link.name) ||
          !edit.set({"links", link.name, "between"}, new_names(ends)))
        return false;
    }
    return edit.set({"components", component.name, "domain"}, new_domains());
  }

 private:
  static Suppliers refs(const std::vector<std::size_t>& components) {
    Suppliers all;
    for (const std::size_t c : components) all.push_back({false, c});
    return all;
  }
  Suppliers suppliers_of(std::size_t c) const {
    const TopologyComponent& component = topology_.components[c];
    Suppliers all = refs(component.candidate_hosts);
    for (const AnyOfDependency& clause : component.dependencies) append(all, clause);
    for (std::size_t d = 1; d < component.failure_domains.size(); ++d)
      all.push_back({false, component.failure_domains[d]});
    for (const TopologyComponent& link : topology_.components) {
      if (!contains(link.link_end_components, c)) continue;
      for (const ComponentOrGroupRef end : refs(link.link_end_components)) add_unique(all, end);
    }
    std::erase(all, ComponentOrGroupRef{false, c});
    return all;
  }
  bool shares_group(ComponentOrGroupRef other) const {
    return std::ranges::any_of(topology_.groups, [&](const TopologyGroup& group) {
      return contains(group.members, other) && contains(group.component_members(), moved_);
    });
  }
  bool are_alike(ComponentOrGroupRef a, ComponentOrGroupRef b) const {
    if (a.is_group != b.is_group) return false;
    if (name_without_numbering(topology_.name_of(a)) ==
        name_without_numbering(topology_.name_of(b)))
      return true;
    return !a.is_group && topology_.components[a.index].forwards_traffic &&
           topology_.components[a.index].kind == topology_.components[b.index].kind;
  }
  bool has_counterpart(const Suppliers& suppliers) const {
    return std::ranges::any_of(suppliers, [&](auto ref) { return counterparts_.contains(ref); });
  }
  std::string new_name(ComponentOrGroupRef ref) const {
    return topology_.name_of(counterparts_.contains(ref) ? counterparts_.at(ref) : ref);
  }
  std::string new_names(const Suppliers& suppliers) const {
    std::vector<std::string> names;
    for (const ComponentOrGroupRef ref : suppliers) names.push_back(new_name(ref));
    return yaml_list(names);
  }
  std::string new_domains() const {
    const std::vector<std::size_t>& old = topology_.components[moved_].failure_domains;
    std::vector<std::string> names{domain_};
    for (std::size_t d = 1; d < old.size(); ++d)
      add_unique(names, strip_domain_prefix(new_name({false, old[d]})));
    return names.size() == 1 ? yaml_scalar(domain_, true) : yaml_list(names);
  }

  const Topology& topology_;
  std::size_t moved_;
  const std::string& domain_;
  std::optional<std::size_t> neighbour_;  ///< in `domain_`; a peer if there is one
  std::map<ComponentOrGroupRef, ComponentOrGroupRef> counterparts_;
};

}  // namespace

bool relocate_component(EditableDocument& edit, const std::string& name,
                        const std::string& domain) {
  const Topology topology = parse_topology(edit);
  const TopologyComponent* const component = find_component(topology, name);
  if (component == nullptr) return false;
  const auto index = static_cast<std::size_t>(component - topology.components.data());
  return home_domain(topology, *component) == domain ||
         Relocation(topology, index, domain).apply(edit);
}

}  // namespace nines
