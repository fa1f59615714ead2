// Describes the finalists of a search by factors, so that reports treat them like a study's
// designs.
#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/planning/search/search_space.hpp"
#include "topologies/document/readable_name.hpp"
#include "topologies/editing/changes/side_effects.hpp"
#include "topologies/editing/changes/sizing.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

/// One text for each finalist.
using FinalistLabels = std::vector<std::string>;

/// Ignores empty labels.
bool labels_differ(const FinalistLabels& labels) {
  std::set<std::string> distinct(labels.begin(), labels.end());
  distinct.erase("");
  return distinct.size() > 1;
}

void add_factor(Factor factor, const FinalistLabels& labels, Study& study) {
  for (std::size_t d = 0; d < labels.size(); ++d) {
    auto level = std::ranges::find(factor.levels, labels[d], &FactorLevel::label);
    if (level == factor.levels.end()) level = factor.levels.insert(level, {labels[d], {}, {}});
    study.designs[d].level_index_by_factor.emplace_back(level - factor.levels.begin());
  }
  study.factors.push_back(std::move(factor));
}

void add_factor_if_it_differs(Factor factor, const FinalistLabels& labels, Study& study) {
  if (labels_differ(labels)) add_factor(std::move(factor), labels, study);
}

/// Also counts the other equipment, such as switches, by the stem of its names. Hosts and disks go
/// by their own names too: a buyer counts no "corosync" or "tank".
std::vector<Tier> tiers_and_equipment(const Topology& topology) {
  std::vector<Tier> tiers = find_tiers(topology);
  std::set<const TopologyComponent*> hosts;
  for (const TopologyComponent& guest : topology.components) {
    for (const std::size_t host : guest.candidate_hosts) hosts.insert(&topology.components[host]);
  }
  std::erase_if(tiers, [&](const Tier& tier) {
    const TopologyComponent& member = *tier.members.front();
    return yearly_price(topology, member) &&
           (tier.group == nullptr ? !hosts.contains(&member)
                                  : hosts.contains(&member) || tier.group->policy->is_disk_array);
  });
  for (const TopologyComponent& c : topology.components) {
    const auto has_it = [&](const Tier& tier) { return contains(tier.members, &c); };
    if (c.has_network_role(NetworkRole::domain) || !yearly_price(topology, c) ||
        std::ranges::any_of(tiers, has_it))
      continue;
    const std::string stem = name_without_numbering(c.name);
    auto tier = std::ranges::find(tiers, stem, &Tier::name);
    if (tier == tiers.end()) tier = tiers.insert(tier, Tier{stem});
    tier->members.push_back(&c);
  }
  return tiers;
}

/// Adds a factor with labels such as "3 synchronous (2+1, large)": the size, and as far as the
/// finalists differ, the replication mode, the members in each domain and their type. What
/// follows from the demand is named even if all finalists agree.
void add_tier_factors(const std::string& name, const std::vector<SearchedDesign>& finalists,
                      const std::set<std::string>& domains, bool is_sized, Study& study) {
  Factor factor{.name = name, .span = {}, .levels = {}, .counts_members = true};
  const std::size_t count = finalists.size();
  FinalistLabels labels(count, "0"), backups(count, "0"), modes(count), places(count), types(count);
  for (std::size_t d = 0; d < count; ++d) {
    const Topology& topology = *finalists[d].loaded->topology;
    const std::vector<Tier> tiers = tiers_and_equipment(topology);
    const auto tier = std::ranges::find(tiers, name, &Tier::name);
    if (tier == tiers.end()) continue;
    labels[d] = std::to_string(tier->members.size());
    std::multiset<std::string> homes;
    std::set<std::string> type_names;
    for (const TopologyComponent* const member : tier->members) {
      homes.insert(home_domain(topology, *member));
      type_names.insert(member->spec->type ? member->spec->type->name
                                           : name_without_numbering(member->name));
    }
    places[d] =
        join(domains, "+", [&](const auto& domain) { return std::to_string(homes.count(domain)); });
    types[d] = join(type_names, "/");
    if (tier->group == nullptr) continue;
    if (readable_name(*tier->group) != name) factor.title = readable_name(*tier->group);
    modes[d] = join(replication_modes(topology, *tier->group), "/");
    backups[d] = std::to_string(tier->group->backup_keepers.size());
  }
  for (std::size_t d = 0; d < count; ++d) {
    std::vector<std::string> details{domains.size() > 1 ? places[d] : "",
                                     is_sized || labels_differ(types) ? types[d] : ""};
    std::erase(details, "");
    if (labels_differ(modes) && !modes[d].empty()) labels[d] += " " + modes[d];
    if (!details.empty()) labels[d] += fmt::format(" ({})", join(details, ", "));
  }
  if (domains.size() > 1) add_unique(study.search->domain_orders, join(domains, "+"));
  if (is_sized || labels_differ(labels)) add_factor(std::move(factor), labels, study);
  add_factor_if_it_differs({name + " backups", {}, {}, {}, true}, backups, study);
}

void add_scheme_factor(const std::string& name, const std::vector<SearchedDesign>& finalists,
                       Study& study) {
  FinalistLabels labels;
  for (const SearchedDesign& design : finalists) {
    const std::vector<TopologyGroup>& groups = design.loaded->topology->groups;
    const auto group = std::ranges::find(groups, name, &TopologyGroup::name);
    if (group == groups.end()) {
      labels.emplace_back("none");
      continue;
    }
    // A label is not translated, so it has no words.
    const ArrayScheme scheme = scheme_of_array(*group);
    labels.push_back(group->pool_layout && scheme.data == 1 ? fmt::format("{}×", scheme.width())
                                                            : describe_scheme(*group).english());
  }
  add_factor({name, {}, {}}, labels, study);
}

std::vector<Message> explain_sizes_of_tiers(const SearchSpace& space, const LoadResult& design) {
  std::vector<Message> reasons;
  const Topology& topology = *design.topology;
  if (!topology.rules.any_set() || !find_size_violations(topology).empty()) return reasons;
  for (const Tier& tier : find_tiers(topology)) {
    const std::size_t fewer = tier.members.size() - 1;
    if (fewer == 0 || !space.may_resize(tier) || space.is_sized(tier.members.front()->name))
      continue;
    const LoadResult trial =
        space.generator().apply(design, space.generator().resize(topology, tier, fewer));
    if (!trial.topology) continue;
    if (const std::vector<RuleVerdict> broken = find_size_violations(*trial.topology);
        !broken.empty()) {
      reasons.push_back(
          {"with {} × {}, {} ({})", fewer, tier.name, broken.front().finding, broken.front().name});
    }
  }
  return reasons;
}

}  // namespace

void set_finalists(const SearchSpace& space, const std::vector<SearchedDesign>& finalists,
                   Study& study) {
  const Topology& today = *space.generator().today().topology;
  OrderLadder& ladder = *space.ladder();
  std::vector<std::string> tier_names;
  std::map<std::string, std::set<std::string>> domains_by_tier;
  std::set<std::string> sized_tiers;
  study.designs.clear();
  for (const SearchedDesign& design : finalists) {
    const Topology& topology = *design.loaded->topology;
    study.designs.push_back({{}, design.loaded});
    // What is owned needs no step, and a file with open ranges has nothing else.
    study.search->steps_by_design.push_back(
        space.has_moves() ? describe_all_steps(any_topology_of(ladder.file()), topology)
                          : std::vector<Message>());
    study.search->sizes_by_design.push_back({explain_sizes_of_tiers(space, *design.loaded),
                                             ladder.at(0) != nullptr ? space.ladder() : nullptr,
                                             design.position,
                                             ladder.at(0) != nullptr && design.steps.empty()});
    for (const Tier& tier : tiers_and_equipment(topology)) {
      add_unique(tier_names, tier.name);
      if (space.is_sized(tier.members.front()->name)) sized_tiers.insert(tier.name);
      for (const std::string& domain : space.generator().domains_for(topology, tier))
        domains_by_tier[tier.name].insert(domain);
    }
  }
  for (const std::string& name : tier_names)
    add_tier_factors(name, finalists, domains_by_tier[name], sized_tiers.contains(name), study);
  for (const TopologyGroup& group : today.groups) {
    if (group.policy->is_disk_array &&
        space.is_sized(today.components[group.members.front().index].name))
      add_scheme_factor(group.name, finalists, study);
  }
  for (const auto& [c, choice] : std::views::zip(std::views::iota(0UZ), ladder.options().choices)) {
    if (space.has_moves()) break;
    FinalistLabels labels;
    for (const SearchedDesign& design : finalists) {
      labels.push_back(ladder.at(design.position) != nullptr
                           ? ladder.at(design.position)->offering->picks[c].name
                           : "");
    }
    add_factor({choice.name, {}, {}}, labels, study);
  }
}

}  // namespace nines
