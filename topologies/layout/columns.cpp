#include "topologies/layout/columns.hpp"

#include <algorithm>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxSimilarColumns = 4;  // above this, similar domains share one column
constexpr std::size_t kNoDomain = SIZE_MAX;

class DomainColumnAssigner {
 public:
  DomainColumnAssigner(const Topology& topology, bool can_collapse,
                       const std::set<std::string>& expanded_row_column_keys)
      : components_(topology.components),
        can_collapse_(can_collapse),
        expanded_row_column_keys_(expanded_row_column_keys) {
    assignment_.vertical_strip_by_component.resize(components_.size());
    for (std::size_t c = 0; c < components_.size(); ++c) {
      const std::size_t parent = components_[c].failure_domains.empty()
                                     ? kNoDomain
                                     : components_[c].failure_domains.front();
      if (components_[c].has_network_role(NetworkRole::domain)) child_domains_[parent].push_back(c);
      if (components_[c].is_network_node()) direct_members_by_domain_[parent].push_back(c);
    }
  }

  DomainColumnAssignment build() {
    add_columns(child_domains_[kNoDomain], 0);
    add_guests_to_strips_of_hosts();
    return std::move(assignment_);
  }

 private:
  /// A guest is in a domain that holds all of its hosts.
  void add_guests_to_strips_of_hosts() {
    auto& strips = assignment_.vertical_strip_by_component;
    for (std::size_t c = 0; c < components_.size(); ++c) {
      const std::vector<std::size_t>& hosts = components_[c].candidate_hosts;
      const auto is_with_first = [&](std::size_t host) { return strips[host] == strips[hosts[0]]; };
      if (!strips[c] && !hosts.empty() && std::ranges::all_of(hosts, is_with_first))
        strips[c] = strips[hosts[0]];
    }
  }

  void collect_components(std::size_t domain, std::vector<std::size_t>& components) {
    append(components, direct_members_by_domain_[domain]);
    for (const std::size_t inner : child_domains_[domain]) collect_components(inner, components);
  }

  void add_strip(const std::vector<std::size_t>& components) {
    for (const std::size_t component : components)
      assignment_.vertical_strip_by_component[component] = assignment_.vertical_strip_count;
    ++assignment_.vertical_strip_count;
  }

  void add_columns(const std::vector<std::size_t>& domains, std::size_t depth) {
    std::map<std::string, std::vector<std::size_t>> by_stem;
    std::vector<std::size_t> drawn;
    for (const std::size_t domain : domains) {
      std::vector<std::size_t> components;
      collect_components(domain, components);
      if (components.empty() && depth == 0) {
        assignment_.empty_domains.push_back(domain);
        continue;
      }
      drawn.push_back(domain);
      by_stem[name_without_numbering(components_[domain].name)].push_back(domain);
    }
    for (const std::size_t domain : drawn) {
      const std::string key = name_without_numbering(components_[domain].name) + "*";
      const std::vector<std::size_t>& similar =
          by_stem[name_without_numbering(components_[domain].name)];
      const bool is_collapsible = can_collapse_ && similar.size() > kMaxSimilarColumns;
      const bool is_collapsed = is_collapsible && !expanded_row_column_keys_.contains(key);
      if (is_collapsed && domain != similar.front()) continue;
      const std::size_t column_index = assignment_.columns.size();
      assignment_.columns.push_back({is_collapsed ? similar : std::vector{domain},
                                     is_collapsible ? key : "", depth,
                                     assignment_.vertical_strip_count, 0});
      std::vector<std::size_t> components;
      for (const std::size_t similar_domain : first_n(similar, is_collapsed ? similar.size() : 0))
        collect_components(similar_domain, components);
      if (!is_collapsed) components = direct_members_by_domain_[domain];
      // An empty rack in a data centre gets an empty strip.
      if (!components.empty() || is_collapsed || child_domains_[domain].empty())
        add_strip(components);
      if (!is_collapsed) add_columns(child_domains_[domain], depth + 1);
      assignment_.columns[column_index].end_strip = assignment_.vertical_strip_count;
    }
  }

  const std::vector<TopologyComponent>& components_;
  bool can_collapse_;
  const std::set<std::string>& expanded_row_column_keys_;
  std::map<std::size_t, std::vector<std::size_t>> child_domains_;
  std::map<std::size_t, std::vector<std::size_t>> direct_members_by_domain_;
  DomainColumnAssignment assignment_;
};

}  // namespace

DomainColumnAssignment assign_columns(const Topology& topology, bool can_collapse,
                                      const std::set<std::string>& expanded_row_column_keys) {
  return DomainColumnAssigner(topology, can_collapse, expanded_row_column_keys).build();
}

}  // namespace nines
