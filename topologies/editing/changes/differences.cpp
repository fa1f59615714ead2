#include "topologies/editing/changes/differences.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/editing/design_diff.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/language/names.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {
namespace {

using ValuesByPath = std::map<std::string, std::string>;

/// Returns "osd-[13..20]" for many names that are numbered in turn, and otherwise a list.
std::string list_or_range(const std::vector<std::string>& names) {
  constexpr std::size_t kMaxListedNames = 3;
  const std::size_t digits = names.front().find_last_not_of("0123456789") + 1;
  const std::string range =
      fmt::format("{}[{}..{}]", names.front().substr(0, digits), names.front().substr(digits),
                  names.back().substr(std::min(digits, names.back().size())));
  return names.size() > kMaxListedNames && members_of(range) == names ? range : join(names, ", ");
}

std::string names_as_ranges(const std::vector<std::string>& names) {
  std::vector<std::vector<std::string>> series;
  for (const std::string& name : names) {
    if (series.empty() ||
        name_without_numbering(series.back().back()) != name_without_numbering(name))
      series.emplace_back();
    series.back().push_back(name);
  }
  return join(series, ", ", list_or_range);
}

void describe_group_steps(const Topology& from, const Topology& to, std::vector<Message>& steps) {
  for (const TopologyGroup& group : to.groups) {
    const auto old = std::ranges::find(from.groups, group.name, &TopologyGroup::name);
    if (old == from.groups.end() || (group.shard && group.shard->index > 0)) continue;
    const std::string& name = group.declared_name();
    const std::vector<std::string> modes = replication_modes(to, group);
    if (group.policy != old->policy)
      steps.push_back({"give {} the policy {}", name, group.policy->schema.name});
    if (modes.size() == 1 && modes != replication_modes(from, *old)) {
      if (modes[0] == "synchronous") steps.push_back({"replicate {} synchronously", name});
      if (modes[0] == "asynchronous") steps.push_back({"replicate {} asynchronously", name});
      if (modes[0] == "in_sync_set") steps.push_back({"replicate {} to an in-sync set", name});
    }
    if (group.quorum_witness && !old->quorum_witness) {
      steps.push_back(
          {"make {} the witness of {}", to.components[*group.quorum_witness].name, name});
    }
    if (group.backup_keepers.size() > old->backup_keepers.size())
      steps.push_back({"back up {} off site every day (restore: 8 h, a guess)", name});
  }
}

void add_differing_keys(const std::string& path, const YamlValue* from, const YamlValue& to,
                        ValuesByPath& values) {
  if (from != nullptr && to_flow_yaml(*from) == to_flow_yaml(to)) return;
  const auto is_kept = [&](const MapEntry& entry) {
    const YamlValue* const kept = to.find(entry.key.text);
    // The keys of a new policy are not valid paths into the old group.
    return entry.key.text == kCitationKey ||
           (kept != nullptr && (entry.key.text != "policy" || kept->text == entry.value.text));
  };
  if (from == nullptr || to.kind != YamlValue::Kind::map ||
      !std::ranges::all_of(from->entries, is_kept)) {
    values[path] = to_flow_yaml(to);
    return;
  }
  for (const auto& [key, value] : to.entries) {
    const YamlValue* const old = from->find(key.text);
    if (key.text != kCitationKey && (old == nullptr || to_flow_yaml(*old) != to_flow_yaml(value)))
      values[path + "." + key.text] = to_flow_yaml(value);
  }
}

}  // namespace

std::vector<Message> describe_steps(const Topology& from, const Topology& to) {
  std::vector<Message> steps;
  std::map<std::string, std::vector<std::string>> added, moved, retyped;
  std::vector<std::string> links, removed, freed;
  for (const TopologyComponent& c : to.components) {
    const TopologyComponent* const old = find_component(from, c.name);
    if (old == nullptr && c.has_network_role(NetworkRole::domain))
      steps.push_back({"start using {}", c.declared_name()});
    if (old == nullptr && c.has_network_role(NetworkRole::link)) links.push_back(c.name);
    if (!c.is_network_node()) continue;
    const std::string home = home_domain(to, c);
    if (old == nullptr || home_domain(from, *old) != home)
      (old == nullptr ? added : moved)[home].push_back(c.name);
    if (old != nullptr && old->candidate_hosts.size() == 1 && c.candidate_hosts.size() > 1)
      freed.push_back(c.name);
    if (old != nullptr && old->spec->type.text != c.spec->type.text)
      retyped[c.spec->type.text].push_back(c.name);
  }
  if (added.empty() && moved.empty() && to.components.size() > from.components.size() &&
      !links.empty())
    added[""] = links;
  for (const auto& [type, names] : retyped)
    steps.push_back({"use {} for {}", type, names_as_ranges(names)});
  for (const auto& [domain, names] : added) {
    steps.push_back(domain.empty() ? Message("add {}", names_as_ranges(names)).in_context("step")
                                   : Message("add {} in {}", names_as_ranges(names), domain));
  }
  for (const auto& [domain, names] : moved)
    steps.push_back({"move {} to {}", names_as_ranges(names), domain});
  if (!freed.empty() && added.empty())
    steps.push_back({"let {} restart on another host", names_as_ranges(freed)});
  describe_group_steps(from, to, steps);
  for (const TopologyComponent& c : from.components) {
    if (c.is_network_node() && find_component(to, c.name) == nullptr) removed.push_back(c.name);
  }
  if (!removed.empty())
    steps.push_back(Message("remove {}", names_as_ranges(removed)).in_context("step"));
  for (const TopologyComponent& c : from.components) {
    if (c.has_network_role(NetworkRole::domain) && find_component(to, c.name) == nullptr)
      steps.push_back({"give up {}", c.declared_name()});
  }
  return steps;
}

Message describe_invalid_change(const ChangeSteps& steps, const LoadResult& invalid) {
  std::vector<std::string> targets;
  for (const ChangeStep& step : steps) add_unique(targets, strip_domain_prefix(step.target));
  const std::string names = names_as_ranges(targets);
  const auto is_only = [&](ChangeStep::Kind kind) {
    return std::ranges::count(steps, kind, &ChangeStep::kind) == std::ssize(steps);
  };
  const Message change = is_only(ChangeStep::Kind::remove)
                             ? Message("remove {}", names).in_context("step")
                             : Message("change {}", names).in_context("step");
  return {"{}: {}", change, invalid.errors.front().message};
}

Message join_steps(const std::vector<Message>& steps) {
  Message text;
  for (const Message& step : steps) text = text.empty() ? step : Message("{}; {}", text, step);
  return text.empty() ? "no change" : text;
}

Message describe_price(const ChangePrice& price, const std::string& currency) {
  const long long amount = std::llround(std::fabs(price.per_year));
  const std::string money = fmt::format("{} {}", fmt::group_digits(amount), currency);
  const Message known({price.per_year > 0, "{} a year more", "{} a year less"}, money);
  if (price.unpriced.empty()) return amount == 0 ? "nothing to buy" : known;
  const Message unpriced("unpriced: {}", join(price.unpriced, ", "));
  return amount == 0 ? unpriced : join_steps({known, unpriced});
}

std::map<std::string, Message> structural_spofs(const Topology& topology) {
  std::map<std::string, Message> reasons;
  for (std::size_t s = 0; s < topology.services.size(); ++s) {
    const StructuralAnalysis analysis =
        analyse_structure(topology, s, {.max_cut_order = 1, .compute_probabilities = false});
    for (const Spof& spof : analysis.spofs) {
      const std::size_t component = analysis.basic_events[spof.basic_event_index].component;
      reasons.try_emplace(topology.components[component].name, spof.reason);
    }
  }
  return reasons;
}

ValuesByPath differing_values(const LoadResult& from, const LoadResult& to) {
  ValuesByPath values;
  for (const auto& [section, entries] : to.root.entries) {
    if (section.text == "layout" || section.text == kCitationKey) continue;
    for (const auto& [key, entry] : entries.entries) {
      const YamlValue* old = find_node(from.root, {section.text, key.text});
      if (old == nullptr && allows_name_ranges(section.text)) {  // a piece of a range?
        const auto range = locate_entry(from.root, members_of(key.text).front());
        if (range && range->section == section.text && !is_one_to_many_link(*range))
          old = find_node(from.root, {section.text, range->key});
      }
      add_differing_keys(section.text + "." + key.text, old, entry, values);
    }
  }
  for (const std::string section : {"components", "domains", "streams"}) {
    const std::vector<std::string> kept = names_in_section(to.root, section);
    for (const std::string& name : names_in_section(from.root, section)) {
      if (!contains(kept, name)) values[fmt::format("{}.{}", section, name)] = "none";
    }
  }
  return values;
}

std::optional<WhatIf> as_what_if(const LoadResult& from, const LoadResult& to) {
  WhatIf what_if;
  for (const auto& [path, value] : differing_values(from, to)) {
    if (value == "none" && std::ranges::count(path, '.') == 1) {
      what_if.removals.push_back(path);
    } else {
      what_if.assignments.push_back(fmt::format("{}={}", path, value));
    }
  }
  const LoadResult result = apply_what_if(from, what_if).loaded;
  if (!result.topology || !diff_designs(*result.topology, *to.topology).empty())
    return std::nullopt;
  return what_if;
}

}  // namespace nines
