#include "topologies/reading/loader.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/language/names.hpp"

namespace nines {

namespace {

/// Only this many unknown names get a suggestion, because each suggestion scans all names.
constexpr std::size_t kMaxSuggestions = 50;

/// Returns `names` with each numbered series collapsed to a pattern: web-1 and web-2 give "web-*".
std::vector<std::string> collapse_to_globs(const std::vector<std::string>& names) {
  const std::multiset<std::string> sorted(names.begin(), names.end());
  std::set<std::string> stems;
  std::vector<std::string> patterns;
  std::vector<std::string> singles;
  for (const std::string& name : names) {
    const std::string stem = name.substr(0, name.find_last_not_of("0123456789") + 1);
    const auto second = std::next(sorted.lower_bound(stem));
    if (second == sorted.end() || !second->starts_with(stem)) {
      singles.push_back(name);
    } else if (stems.insert(stem).second) {
      patterns.push_back(stem + "*");
    }
  }
  patterns.insert(patterns.end(), singles.begin(), singles.end());
  return patterns;
}

}  // namespace

std::vector<std::string> TopologyBuilder::component_names() const {
  std::vector<std::string> names;
  for (const auto& c : topology_.components) {
    if (c.is_network_node()) names.push_back(c.name);
  }
  return names;
}

std::vector<std::string> TopologyBuilder::possible_member_names() const {
  std::vector<std::string> names;
  for (const auto& c : topology_.components) {
    if (c.is_network_node() && !c.has_network_role(NetworkRole::client)) names.push_back(c.name);
  }
  return names;
}

std::vector<std::string> TopologyBuilder::component_names_with_role(NetworkRole category) const {
  std::vector<std::string> names;
  for (const auto& c : topology_.components) {
    if (c.has_network_role(category)) names.push_back(c.declared_name());
  }
  return names;
}

void TopologyBuilder::report_unknown_name(const LocatedName& name, const std::string& noun,
                                          const std::function<std::vector<std::string>()>& names) {
  if (document_.has_invalid_components) return;
  const bool is_pattern = name.name.find('*') != std::string::npos;
  if (is_pattern && reported_unknown_names_.size() <= kMaxSuggestions) {
    // Callers that accept patterns come here only if nothing matches.
    std::vector<std::string> matches = names();
    std::erase_if(matches, [&](const std::string& n) { return !matches_glob(name.name, n); });
    if (!matches.empty()) {
      const std::string message =
          fmt::format("'{}' is a pattern, but only names are allowed here", name.name);
      if (reported_unknown_names_.emplace(name.span.begin, message).second)
        diagnostics_.add_error(name.span, message, list_of_choices(matches));
      return;
    }
  }
  const std::string message = is_pattern ? fmt::format("no {} matches '{}'", noun, name.name)
                                         : fmt::format("no {} is named '{}'", noun, name.name);
  // The members of a range share a span, so only the first unknown one is reported.
  const std::optional<NumberedName> numbered = split_at_last_number(name.name);
  const std::string series = numbered ? fmt::format("{} {}", noun, numbered->prefix) : message;
  if (!reported_unknown_names_.emplace(name.span.begin, series).second) return;
  std::string hint;
  if (component_by_name_.contains("domain:" + name.name)) {
    hint = fmt::format("write domain:{}; it selects all components in that domain", name.name);
  } else if (reported_unknown_names_.size() <= kMaxSuggestions) {
    hint = suggestion_for(name.name, is_pattern ? collapse_to_globs(names()) : names());
  }
  diagnostics_.add_error(name.span, message, hint);
}

std::optional<std::size_t> TopologyBuilder::find_domain(const LocatedName& name,
                                                        const std::string& excluded) {
  const auto it = component_by_name_.find("domain:" + name.name);
  if (it != component_by_name_.end()) return it->second;
  report_unknown_name(name, "domain", [&] {
    std::vector<std::string> names = component_names_with_role(NetworkRole::domain);
    std::erase(names, excluded);
    return names;
  });
  return std::nullopt;
}

/// Replaces each pattern with the domains that match, in file order. Keeps one that matches none.
std::vector<LocatedName> TopologyBuilder::expand_domain_globs(
    const std::vector<LocatedName>& names) const {
  std::vector<LocatedName> expanded;
  for (const LocatedName& name : names) {
    const std::size_t count_before = expanded.size();
    if (name.name.find('*') != std::string::npos) {
      for (const std::string& domain : component_names_with_role(NetworkRole::domain)) {
        if (matches_glob(name.name, domain)) expanded.push_back({domain, name.span});
      }
    }
    if (expanded.size() == count_before) expanded.push_back(name);
  }
  return expanded;
}

void TopologyBuilder::assign_domains() {
  std::map<const TaggedNames*, std::vector<LocatedName>> domains_by_list;
  for (TopologyComponent& component : topology_.components) {
    const Settings& settings = *component.settings;
    for (const LocatedName& name : settings.names("in")) add_to_domain(component, name);
    for (const TaggedNames& tagged : settings.tagged_names("domain")) {
      if (tagged.tag == "spread") {
        const auto [cached, is_new] = domains_by_list.try_emplace(&tagged);
        if (is_new) cached->second = expand_domain_globs(tagged.names);
        const std::vector<LocatedName>& domains = cached->second;
        add_to_domain(component, domains[component.position_in_name_range % domains.size()]);
        if (component.index_in_name_range > 0) continue;
        // Report unknown domain names, even those that no component is assigned to.
        for (const LocatedName& name : domains) find_domain(name);
      } else {
        for (const LocatedName& name : tagged.names) add_to_domain(component, name);
      }
    }
  }
  members_by_domain_ = topology_.members_by_domain();
}

void TopologyBuilder::add_to_domain(TopologyComponent& component, const LocatedName& name) {
  const auto it = component_by_name_.find("domain:" + name.name);
  if (it == component_by_name_.end()) {
    find_domain(name,
                component.has_network_role(NetworkRole::domain) ? component.name.substr(7) : "");
    return;
  }
  add_unique(component.failure_domains, it->second);
}

std::vector<std::size_t> TopologyBuilder::find_components(const LocatedName& name,
                                                          const std::string& other_end) {
  std::vector<std::size_t> found;
  const auto is_in_graph = [&](std::size_t c) { return topology_.components[c].is_network_node(); };
  if (name.name.starts_with("domain:")) {
    const std::optional<std::size_t> domain = find_domain({name.name.substr(7), name.span});
    if (!domain) return found;
    for (const std::size_t c : members_by_domain_[*domain]) {
      if (is_in_graph(c)) found.push_back(c);
    }
    if (found.empty()) {
      diagnostics_.add_error(
          name.span,
          fmt::format(
              "domain '{}' has no members that can be used here, such as nodes or network devices",
              name.name.substr(7)));
    }
    return found;
  }
  std::string range_error;
  if (const std::vector<std::string> range = expand_name_range(name.name, range_error);
      !range.empty() && range.front() != name.name) {
    for (const std::string& member : range)
      append(found, find_components({member, name.span}, other_end));
    return found;
  }
  if (name.name.find('*') == std::string::npos) {
    const auto it = component_by_name_.find(name.name);
    if (it != component_by_name_.end()) found.push_back(it->second);
  } else {
    // The map is sorted, so all names with the pattern's prefix are adjacent.
    const std::string prefix = name.name.substr(0, name.name.find('*'));
    for (auto it = component_by_name_.lower_bound(prefix);
         it != component_by_name_.end() && it->first.starts_with(prefix); ++it) {
      if (is_in_graph(it->second) && matches_glob(name.name, it->first))
        found.push_back(it->second);
    }
    std::ranges::sort(found);
  }
  if (!found.empty()) return found;
  report_unknown_name(name, "component", [&] {
    std::vector<std::string> names =
        other_end.empty() ? possible_member_names() : component_names();
    std::erase(names, other_end);
    return names;
  });
  return found;
}

/// Returns the hint "write between: [a, b]", using `ends` first and then any other components.
std::string TopologyBuilder::link_ends_hint(const std::vector<LocatedName>& ends) const {
  std::vector<std::string> names;
  for (const LocatedName& end : ends) names.push_back(end.name);
  for (const TopologyComponent& other : topology_.components) {
    if (names.size() >= 2) break;
    if (other.is_network_node() && (names.empty() || other.name != names[0]))
      names.push_back(other.name);
  }
  return names.size() < 2 ? "" : fmt::format("write between: [{}, {}]", names[0], names[1]);
}

void TopologyBuilder::resolve_links() {
  if (!topology_.has_links()) {  // a network device then acts as a plain node
    for (TopologyComponent& component : topology_.components) {
      if (component.has_network_role(NetworkRole::forwarder)) component.forwards_traffic = false;
    }
  }
  std::vector<TopologyComponent> expanded_links;
  for (TopologyComponent& link : topology_.components) {
    if (!link.has_network_role(NetworkRole::link) || !link.settings->has("between")) continue;
    const std::vector<LocatedName>& ends = link.settings->names("between");
    const SourceSpan span = link.settings->at("between").value_span;
    if (ends.size() != 2) {
      diagnostics_.add_error(span,
                             fmt::format("link '{}' has {} end{}; expected two", link.name,
                                         ends.size(), ends.size() == 1 ? "" : "s"),
                             link_ends_hint(ends));
      continue;
    }
    const auto is_multiple = [](const LocatedName& name) {
      return name.name.find_first_of("*:[") != std::string::npos;
    };
    if (is_multiple(ends[0]) && is_multiple(ends[1])) {
      diagnostics_.add_error(
          span,
          fmt::format(
              "both ends of link '{}' are patterns or domains; one end must be a single component",
              link.name));
      continue;
    }
    const std::size_t single_end = is_multiple(ends[0]) ? 1 : 0;
    const std::vector<std::size_t> a = find_components(ends[single_end], ends[1 - single_end].name);
    const std::vector<std::size_t> b = find_components(ends[1 - single_end], ends[single_end].name);
    if (a.empty() || b.empty()) continue;
    if (!check_link_end(a[0], ends[is_multiple(ends[0]) ? 1 : 0])) continue;
    if (!is_multiple(ends[0]) && !is_multiple(ends[1])) {
      if (a[0] == b[0]) {
        diagnostics_.add_error(ends[1].span, fmt::format("link '{}' connects '{}' to itself",
                                                         link.name, ends[1].name));
      } else if (check_link_end(b[0], ends[1])) {
        link.link_end_components = {a[0], b[0]};
      }
      continue;
    }
    for (const std::size_t other : b) {
      if (other == a[0]) continue;
      if (topology_.components.size() + expanded_links.size() > kMaxComponents) {
        diagnostics_.add_error(span, fmt::format("more than {} components", kMaxComponents));
        return;
      }
      TopologyComponent copy = link;
      copy.name = link.name + "." + topology_.components[other].name;
      copy.link_end_components = {a[0], other};
      expanded_links.push_back(std::move(copy));
    }
  }
  for (TopologyComponent& link : expanded_links) {
    if (!component_by_name_.emplace(link.name, topology_.components.size()).second) {
      diagnostics_.add_error(link.span, fmt::format("two components are named '{}'", link.name));
      continue;
    }
    topology_.components.push_back(std::move(link));
  }
  if (!expanded_links.empty()) drop_links_replaced_by_expansion();
}

bool TopologyBuilder::check_link_end(std::size_t c, const LocatedName& name) {
  const TopologyComponent& end = topology_.components[c];
  if (!end.has_network_role(NetworkRole::link)) return true;
  diagnostics_.add_error(
      name.span, fmt::format("'{}' is a link; the ends of a link must be components", name.name));
  return false;
}

void TopologyBuilder::drop_links_replaced_by_expansion() {
  std::vector<std::size_t> new_index(topology_.components.size());
  std::vector<TopologyComponent> remaining;
  // Two passes keep the replication streams after all links, as in the document.
  for (const bool streams_pass : {false, true}) {
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      TopologyComponent& component = topology_.components[c];
      if (component.has_network_role(NetworkRole::stream) != streams_pass) continue;
      new_index[c] = remaining.size();
      if (component.has_network_role(NetworkRole::link) && component.link_end_components.empty()) {
        component_by_name_.erase(component.name);
      } else {
        remaining.push_back(std::move(component));
      }
    }
  }
  for (TopologyComponent& component : remaining) {
    for (std::size_t& domain : component.failure_domains) domain = new_index[domain];
    for (std::size_t& end : component.link_end_components) end = new_index[end];
  }
  for (auto& [name, index] : component_by_name_) index = new_index[index];
  topology_.components = std::move(remaining);
  members_by_domain_ = topology_.members_by_domain();
}

std::optional<ComponentOrGroupRef> TopologyBuilder::resolve_dependency(const LocatedName& name,
                                                                       bool report_errors) {
  std::vector<ComponentOrGroupRef> matches_found;
  if (const auto c = component_by_name_.find(name.name); c != component_by_name_.end()) {
    matches_found.push_back({false, c->second});
  }
  if (const auto d = component_by_name_.find("domain:" + name.name);
      d != component_by_name_.end() && !name.name.starts_with("domain:")) {
    matches_found.push_back({false, d->second});
  }
  if (const auto g = group_by_name_.find(name.name); g != group_by_name_.end()) {
    matches_found.push_back({true, g->second});
  }
  if (!report_errors && matches_found.size() != 1) return std::nullopt;
  if (matches_found.size() > 1) {
    diagnostics_.add_error(name.span,
                           fmt::format("'{}' is ambiguous; a component, domain or group that is "
                                       "used as a dependency must have a unique name",
                                       name.name));
    return std::nullopt;
  }
  if (matches_found.empty()) {
    if (is_group_name(name.name)) return std::nullopt;  // an invalid group, already reported
    report_unknown_name(name, "component, domain or group", [&] {
      std::vector<std::string> names = document_.declared_group_names;
      append(names, component_names_with_role(NetworkRole::domain));
      append(names, possible_member_names());
      return names;
    });
    return std::nullopt;
  }
  if (!matches_found[0].is_group &&
      topology_.components[matches_found[0].index].has_network_role(NetworkRole::client)) {
    diagnostics_.add_error(
        name.span,
        fmt::format("'{}' is a client; clients only send requests and cannot be used here",
                    name.name));
    return std::nullopt;
  }
  return matches_found[0];
}

std::vector<AnyOfDependency> TopologyBuilder::read_dependencies(const Settings& settings,
                                                                bool report_errors) {
  std::vector<AnyOfDependency> clauses;
  const auto read_key = [&](const char* key, bool needs_all) {
    if (!settings.has(key)) return;
    if (!needs_all) clauses.emplace_back();
    for (const LocatedName& name : settings.names(key)) {
      const std::optional<ComponentOrGroupRef> ref = resolve_dependency(name, report_errors);
      if (!ref) continue;
      const std::vector<std::size_t> shards =
          ref->is_group ? shards_of(ref->index) : std::vector<std::size_t>{};
      if (needs_all && shards.size() > 1) {
        for (const std::size_t g : shards) clauses.push_back({{true, g}});
      } else if (needs_all) {
        clauses.push_back({*ref});
      } else if (shards.size() > 1) {
        diagnostics_.add_error(
            name.span,
            fmt::format("'{}' has shards, so it cannot be an alternative in 'depends_on_any'",
                        name.name));
      } else {
        clauses.back().push_back(*ref);
      }
    }
  };
  read_key("depends_on", true);
  read_key("depends_on_any", false);
  return clauses;
}

void TopologyBuilder::resolve_references() {
  for (TopologyComponent& component : topology_.components) {
    const bool report_errors = component.index_in_name_range == 0;
    component.dependencies = read_dependencies(*component.settings, report_errors);
    const std::vector<TableEntry>& failures = component.failure_modes();
    for (std::size_t m = 0; m < failures.size(); ++m) {
      const Settings& mode = failures[m].settings;
      if (!mode.has("repair_starts")) continue;
      const Settings& starts = mode.map("repair_starts");
      TopologyComponent::RepairPreconditions& start = component.repair_preconditions_by_mode[m];
      for (const auto& [key, refs] : {std::pair("depends_on", &start.prerequisites),
                                      std::pair("once_down", &start.revealed_by_outage_of)}) {
        for (const LocatedName& name : starts.names(key)) {
          if (const auto ref = resolve_dependency(name, report_errors)) refs->push_back(*ref);
        }
      }
      if (!report_errors || repair_crew_name(mode).empty()) continue;
      diagnostics_.add_error(
          mode.at("repair_starts").key_span,
          "'repair' and 'repair_starts' cannot be used in the same failure mode");
    }
    resolve_hosts(component);
  }
  for (TopologyGroup& group : topology_.groups) {
    group.dependencies = read_dependencies(group.settings, true);
    if (group.settings.has("check_depends_on")) {
      Settings check;
      check.values["depends_on"] = group.settings.at("check_depends_on");
      group.check_dependencies = read_dependencies(check, true);
    }
    if (group.settings.has("backup") && group.policy->stores_data &&
        group.settings.map("backup").has("by")) {
      group.backed_up_by = resolve_dependency(group.settings.map("backup").name("by"), true);
    }
    if (group.settings.has("sessions") &&
        group.settings.chosen_alternative("sessions") == "store") {
      const LocatedName& name = group.settings.map("sessions").name("store");
      const std::optional<std::size_t> store = find_group(name, {group.name});
      if (store && topology_.groups[*store].shard) {
        report_sharded_group_not_allowed(name);
      } else {
        group.session_store_group = store;
      }
    }
    if (group.settings.has("detection") &&
        group.settings.chosen_alternative("detection") == "heartbeat") {
      const Settings& heartbeat = group.settings.map("detection").map("heartbeat");
      for (const LocatedName& hop : heartbeat.names("over")) {
        append(group.heartbeat_switches, find_components(hop));
      }
    }
    if (!group.settings.has("witness")) continue;
    const LocatedName& name = group.settings.name("witness");
    const auto witness = component_by_name_.find(name.name);
    if (witness == component_by_name_.end()) {
      report_unknown_name(name, "component", [&] {
        std::vector<std::string> names = possible_member_names();
        for (const LocatedName& member : group.settings.names("members")) {
          std::erase_if(names, [&](const auto& other) { return matches_glob(member.name, other); });
        }
        return names;
      });
    } else {
      group.quorum_witness = witness->second;
    }
  }
}

void TopologyBuilder::resolve_members() {
  for (TopologyGroup& group : topology_.groups) {
    if (!group.settings.has("members")) continue;
    std::set<ComponentOrGroupRef> added;
    if (!group.shard || group.shard->index == 0) {
      for (const LocatedName& name : group.settings.names("members"))
        add_members(group, name, added);
    }
    if (group.shard) place_shard(group);
  }
}

/// Takes as racks the outermost level of failure domains that separates the members, if any.
void TopologyBuilder::assign_racks(ShardKeyPlacement& placement) const {
  std::vector<std::vector<std::size_t>> ancestors;  // domains of each member, outermost first
  for (const ComponentOrGroupRef member : placement.members) {
    ancestors.emplace_back();
    const std::vector<std::size_t>* parents = &topology_.components[member.index].failure_domains;
    for (; !parents->empty(); parents = &topology_.components[parents->front()].failure_domains) {
      ancestors.back().insert(ancestors.back().begin(), parents->front());
    }
  }
  std::vector<std::size_t> rack(placement.members.size());
  for (std::size_t depth = 0;; ++depth) {
    std::map<std::size_t, std::size_t> racks;
    for (std::size_t m = 0; m < ancestors.size(); ++m) {
      if (ancestors[m].size() <= depth) return;
      rack[m] = racks.emplace(ancestors[m][depth], racks.size()).first->second;
    }
    if (racks.size() < 2) continue;
    placement.rack_of_member = std::move(rack);
    placement.rack_count = racks.size();
    return;
  }
}

void TopologyBuilder::place_shard(TopologyGroup& group) {
  TopologyGroup::Shard& shard = *group.shard;
  if (shard.index == 0) shard.members_across_shards = std::move(group.members);
  const TopologyGroup::Shard& first = *(&group - shard.index)->shard;
  const std::vector<ComponentOrGroupRef>& all_members = first.members_across_shards;
  const std::size_t size = all_members.size();
  const auto replicas =
      static_cast<std::size_t>(group.settings.number_or("replicas", static_cast<double>(size)));
  group.members.clear();
  if (size == 0) return;  // the missing members have been reported
  if (replicas > size) {
    diagnostics_.add_error(group.settings.at("replicas").value_span,
                           fmt::format("'replicas' is {}; group '{}' has {} member{}", replicas,
                                       group.name, size, size == 1 ? "" : "s"));
    return;
  }
  if (replicas * shard.shard_count > kMaxComponents) {
    diagnostics_.add_error(
        group.settings.at("shards").value_span,
        fmt::format("{} shards with {} replicas each exceed the limit of {} members",
                    shard.shard_count, replicas, kMaxComponents));
    return;
  }
  if (replicas * shard.shard_count < size) {
    diagnostics_.add_error(
        group.settings.at("members").value_span,
        fmt::format("too few shards: 'shards' ({}) times 'replicas' ({}) is less than the {} "
                    "members of group '{}', so some would be empty",
                    shard.shard_count, replicas, size, group.name),
        fmt::format("write shards: {}", (size + replicas - 1) / replicas));
    return;
  }
  const Policy& policy = *group.policy;
  shard.primaries_vote =
      policy.primaries_vote_on_failover && policy.primaries_vote_on_failover(group.settings, size);
  const bool shares_keys = std::ranges::none_of(all_members, &ComponentOrGroupRef::is_group) &&
                           policy.spreads_keys_over_all_members &&
                           policy.spreads_keys_over_all_members(group.settings, size);
  if (shard.index > 0) {
    shard.key_placement = first.key_placement;
  } else if (shares_keys) {
    ShardKeyPlacement keys{all_members, std::vector<std::size_t>(size), 1, replicas};
    if (!group.settings.has("placement") || group.settings.text("placement") != "random")
      assign_racks(keys);
    shard_placement_ = place_across_racks(keys, shard.shard_count);
    shard.key_placement = std::make_shared<const ShardKeyPlacement>(std::move(keys));
  } else {
    shard_placement_ = place_on_ring(size, shard.shard_count, replicas);
  }
  for (const std::size_t member : shard_placement_[shard.index])
    group.members.push_back(all_members[member]);
}

void TopologyBuilder::report_sharded_group_not_allowed(const LocatedName& name) {
  diagnostics_.add_error(
      name.span, fmt::format("'{}' has shards; expected a group without shards", name.name));
}

void TopologyBuilder::resolve_replication_streams() {
  for (TopologyComponent& stream : topology_.components) {
    if (!stream.has_network_role(NetworkRole::stream) || !stream.settings->has("to")) continue;
    const auto find = [&](const char* key) -> std::optional<std::size_t> {
      const LocatedName& name = stream.settings->name(key);
      const auto it = component_by_name_.find(name.name);
      if (it != component_by_name_.end()) return it->second;
      report_unknown_name(name, "component", [&] { return component_names(); });
      return std::nullopt;
    };
    stream.replication_target = find("to");
    if (stream.settings->has("from")) stream.replication_source = find("from");
  }
}

void TopologyBuilder::add_members(TopologyGroup& group, const LocatedName& name,
                                  std::set<ComponentOrGroupRef>& added) {
  std::vector<ComponentOrGroupRef> found;
  const auto inner_group = group_by_name_.find(name.name);
  if (inner_group != group_by_name_.end() && component_by_name_.count(name.name) != 0) {
    diagnostics_.add_error(
        name.span,
        fmt::format("'{}' names both a component and a group; a member must have a unique name",
                    name.name));
    return;
  }
  if (inner_group != group_by_name_.end()) {
    if (topology_.groups[inner_group->second].shard) return report_sharded_group_not_allowed(name);
    found.push_back({true, inner_group->second});
  } else if (component_by_name_.count(name.name) == 0 && is_group_name(name.name)) {
    return;  // an invalid group, already reported
  } else {
    const bool is_domain_set = name.name.starts_with("domain:");
    for (const std::size_t c : find_components(name)) {
      if (is_domain_set && topology_.components[c].has_network_role(NetworkRole::forwarder))
        continue;
      found.push_back({false, c});
    }
  }
  for (const ComponentOrGroupRef member : found) {
    if (!added.insert(member).second) {
      diagnostics_.add_error(name.span,
                             fmt::format("'{}' is listed twice as a member of group '{}'",
                                         topology_.name_of(member), group.name));
      continue;
    }
    group.members.push_back(member);
  }
}

std::optional<std::size_t> TopologyBuilder::find_group(const LocatedName& name,
                                                       const std::set<std::string>& excluded) {
  const auto it = group_by_name_.find(name.name);
  if (it != group_by_name_.end()) return it->second;
  // An invalid group has already been reported.
  if (is_group_name(name.name)) return std::nullopt;
  const bool is_component = component_by_name_.count(name.name) != 0;
  if (is_component && topology_.has_links() &&
      topology_.components[component_by_name_.at(name.name)].has_network_role(
          NetworkRole::forwarder)) {
    diagnostics_.add_error(name.span,
                           fmt::format("'{}' is a component; expected a group", name.name),
                           "remove it here; requests cross a network device over its links");
    return std::nullopt;
  }
  std::vector<std::string> names = document_.declared_group_names;
  std::erase_if(names, [&](const std::string& other) { return excluded.count(other) > 0; });
  diagnostics_.add_error(
      name.span,
      is_component ? fmt::format("'{}' is a component; expected a group", name.name)
                   : fmt::format("no group is named '{}'", name.name),
      is_component
          ? fmt::format("put it in a group: {{policy: active_active, members: {}}}", name.name)
          : suggestion_for(name.name, names));
  return std::nullopt;
}

}  // namespace nines
