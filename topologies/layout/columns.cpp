#include "topologies/layout/columns.hpp"

#include <map>

#include "engine/base/lists.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxSimilarColumns = 4;  // more than this are collapsed into one
constexpr std::size_t kNoDomain = SIZE_MAX;

class ColumnPlanner {
 public:
  ColumnPlanner(const Topology& topology, bool can_collapse,
                const std::set<std::string>& expanded_keys)
      : components_(topology.components),
        can_collapse_(can_collapse),
        expanded_keys_(expanded_keys) {
    plan_.slot_by_component.resize(components_.size());
    for (std::size_t c = 0; c < components_.size(); ++c) {
      const std::size_t parent =
          components_[c].domains.empty() ? kNoDomain : components_[c].domains.front();
      if (components_[c].has_network_role(NetworkRole::domain)) child_domains_[parent].push_back(c);
      if (components_[c].is_network_node()) direct_members_[parent].push_back(c);
    }
  }

  ColumnPlan build() {
    add_columns(child_domains_[kNoDomain], 0);
    return std::move(plan_);
  }

 private:
  void collect_components(std::size_t domain, std::vector<std::size_t>& components) {
    append(components, direct_members_[domain]);
    for (const std::size_t inner : child_domains_[domain]) collect_components(inner, components);
  }

  void add_slot(const std::vector<std::size_t>& components) {
    if (components.empty()) return;
    for (const std::size_t component : components)
      plan_.slot_by_component[component] = plan_.slot_count;
    ++plan_.slot_count;
  }

  void add_empty_domain(std::size_t domain) {
    plan_.empty_domains.push_back(domain);
    for (const std::size_t inner : child_domains_[domain]) add_empty_domain(inner);
  }

  void add_columns(const std::vector<std::size_t>& domains, std::size_t depth) {
    std::map<std::string, std::vector<std::size_t>> by_stem;
    std::vector<std::size_t> non_empty;
    for (const std::size_t domain : domains) {
      std::vector<std::size_t> components;
      collect_components(domain, components);
      if (components.empty()) {
        add_empty_domain(domain);
        continue;
      }
      non_empty.push_back(domain);
      by_stem[name_stem(components_[domain].name)].push_back(domain);
    }
    for (const std::size_t domain : non_empty) {
      const std::string key = name_stem(components_[domain].name) + "*";
      const std::vector<std::size_t>& similar = by_stem[name_stem(components_[domain].name)];
      const bool is_collapsible = can_collapse_ && similar.size() > kMaxSimilarColumns;
      const bool is_collapsed = is_collapsible && !expanded_keys_.contains(key);
      if (is_collapsed && domain != similar.front()) continue;
      const std::size_t column_index = plan_.columns.size();
      plan_.columns.push_back({is_collapsed ? similar : std::vector{domain},
                               is_collapsible ? key : "", depth, plan_.slot_count, 0});
      std::vector<std::size_t> components;
      for (const std::size_t similar_domain : first_n(similar, is_collapsed ? similar.size() : 0))
        collect_components(similar_domain, components);
      add_slot(is_collapsed ? components : direct_members_[domain]);
      if (!is_collapsed) add_columns(child_domains_[domain], depth + 1);
      plan_.columns[column_index].end_slot = plan_.slot_count;
    }
  }

  const std::vector<TopologyComponent>& components_;
  bool can_collapse_;
  const std::set<std::string>& expanded_keys_;
  std::map<std::size_t, std::vector<std::size_t>> child_domains_;
  std::map<std::size_t, std::vector<std::size_t>> direct_members_;
  ColumnPlan plan_;
};

}  // namespace

ColumnPlan plan_columns(const Topology& topology, bool can_collapse,
                        const std::set<std::string>& expanded_keys) {
  return ColumnPlanner(topology, can_collapse, expanded_keys).build();
}

}  // namespace nines
