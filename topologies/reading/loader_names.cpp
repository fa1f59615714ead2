#include "topologies/reading/loader.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/document/names.hpp"

namespace nines {

namespace {

/// A hint looks at every name: so many unknown names have one.
constexpr std::size_t kMostHints = 50;

/// "web-*" of web-1 and web-2: patterns that stand for several of the names, and single names.
std::vector<std::string> patterns_of(const std::vector<std::string>& names) {
  const std::multiset<std::string> sorted(names.begin(), names.end());
  std::set<std::string> stems;
  std::vector<std::string> patterns;
  std::vector<std::string> single;
  for (const std::string& name : names) {
    const std::string stem = name.substr(0, name.find_last_not_of("0123456789") + 1);
    const auto second = std::next(sorted.lower_bound(stem));
    if (second == sorted.end() || !second->starts_with(stem)) {
      single.push_back(name);
    } else if (stems.insert(stem).second) {
      patterns.push_back(stem + "*");
    }
  }
  patterns.insert(patterns.end(), single.begin(), single.end());
  return patterns;
}

}  // namespace

std::vector<std::string> Loader::component_names() const {
  std::vector<std::string> names;
  for (const auto& c : topology_.components) {
    if (c.in_graph()) names.push_back(c.name);
  }
  return names;
}

std::vector<std::string> Loader::member_names() const {
  std::vector<std::string> names;
  for (const auto& c : topology_.components) {
    if (c.in_graph() && !c.is(Part::client)) names.push_back(c.name);
  }
  return names;
}

std::vector<std::string> Loader::names_of(Part part) const {
  std::vector<std::string> names;
  for (const auto& c : topology_.components) {
    if (c.is(part)) names.push_back(c.own_name());
  }
  return names;
}

void Loader::no_such(const NamedAt& name, const std::string& noun,
                     const std::function<std::vector<std::string>()>& names) {
  if (resolved_.lacks_components) return;
  const bool pattern = name.name.find('*') != std::string::npos;
  const std::string message = pattern ? fmt::format("no {} matches '{}'", noun, name.name)
                                      : fmt::format("no {} is called '{}'", noun, name.name);
  if (!unknown_.emplace(name.place.begin, message).second) return;
  std::string hint;
  if (component_of_.contains("domain:" + name.name)) {
    hint = fmt::format("write domain:{}; it stands for all in that domain", name.name);
  } else if (unknown_.size() <= kMostHints) {
    hint = suggest(name.name, pattern ? patterns_of(names()) : names());
  }
  diagnostics_.add(name.place, message, hint);
}

std::optional<std::size_t> Loader::domain_called(const NamedAt& name, const std::string& own) {
  const auto it = component_of_.find("domain:" + name.name);
  if (it != component_of_.end()) return it->second;
  no_such(name, "domain", [&] {
    std::vector<std::string> names = names_of(Part::domain);
    std::erase(names, own);
    return names;
  });
  return std::nullopt;
}

void Loader::place_components() {
  for (TopologyComponent& component : topology_.components) {
    const Settings& settings = *component.settings;
    for (const NamedAt& name : settings.names("in")) place(component, name);
    for (const Bundle& bundle : settings.bundles("domain")) {
      if (bundle.word == "spread") {
        place(component, bundle.names[component.number_in_range % bundle.names.size()]);
        if (component.number_in_range > 0) continue;
        for (const NamedAt& name : bundle.names) domain_called(name);  // also those not used
      } else {
        for (const NamedAt& name : bundle.names) place(component, name);
      }
    }
  }
  members_of_ = topology_.members_by_domain();
}

void Loader::place(TopologyComponent& component, const NamedAt& name) {
  const auto it = component_of_.find("domain:" + name.name);
  if (it == component_of_.end()) {
    domain_called(name, component.is(Part::domain) ? component.name.substr(7) : "");
    return;
  }
  add_once(component.domains, it->second);
}

std::vector<std::size_t> Loader::components_called(const NamedAt& name, const std::string& beside) {
  std::vector<std::size_t> found;
  const auto part_of_graph = [&](std::size_t c) { return topology_.components[c].in_graph(); };
  if (name.name.starts_with("domain:")) {
    const std::optional<std::size_t> domain = domain_called({name.name.substr(7), name.place});
    if (!domain) return found;
    for (const std::size_t c : members_of_[*domain]) {
      if (part_of_graph(c)) found.push_back(c);
    }
    if (found.empty()) {
      diagnostics_.add(name.place, fmt::format("domain '{}' has no members of the expected kind",
                                               name.name.substr(7)));
    }
    return found;
  }
  if (name.name.find('*') == std::string::npos) {
    const auto it = component_of_.find(name.name);
    if (it != component_of_.end()) found.push_back(it->second);
  } else {
    // Those that begin as the pattern does stand together.
    const std::string begin = name.name.substr(0, name.name.find('*'));
    for (auto at = component_of_.lower_bound(begin);
         at != component_of_.end() && at->first.starts_with(begin); ++at) {
      if (part_of_graph(at->second) && matches(name.name, at->first)) found.push_back(at->second);
    }
    std::ranges::sort(found);
  }
  if (!found.empty()) return found;
  no_such(name, "component", [&] {
    std::vector<std::string> names = beside.empty() ? member_names() : component_names();
    std::erase(names, beside);
    return names;
  });
  return found;
}

/// Two of the ends that are given, or one and another component.
std::string Loader::hint_of_ends(const std::vector<NamedAt>& ends) const {
  std::vector<std::string> names;
  for (const NamedAt& end : ends) names.push_back(end.name);
  for (const TopologyComponent& other : topology_.components) {
    if (names.size() >= 2) break;
    if (other.in_graph() && (names.empty() || other.name != names[0])) names.push_back(other.name);
  }
  return names.size() < 2 ? "" : fmt::format("write between: [{}, {}]", names[0], names[1]);
}

void Loader::join_links() {
  std::vector<TopologyComponent> more;
  for (TopologyComponent& link : topology_.components) {
    if (!link.is(Part::link) || !link.settings->has("between")) continue;
    const std::vector<NamedAt>& ends = link.settings->names("between");
    const Place place = link.settings->at("between").place;
    if (ends.size() != 2) {
      diagnostics_.add(place,
                       fmt::format("link '{}' has {} end{}; expected two", link.name, ends.size(),
                                   ends.size() == 1 ? "" : "s"),
                       hint_of_ends(ends));
      continue;
    }
    const auto many = [](const NamedAt& name) {
      return name.name.find_first_of("*:") != std::string::npos;
    };
    if (many(ends[0]) && many(ends[1])) {
      diagnostics_.add(place, fmt::format("both ends of link '{}' are sets; expected one "
                                          "component at one end",
                                          link.name));
      continue;
    }
    const std::size_t one = many(ends[0]) ? 1 : 0;
    const std::vector<std::size_t> a = components_called(ends[one], ends[1 - one].name);
    const std::vector<std::size_t> b = components_called(ends[1 - one], ends[one].name);
    if (a.empty() || b.empty()) continue;
    if (!can_be_linked(a[0], ends[many(ends[0]) ? 1 : 0])) continue;
    if (!many(ends[0]) && !many(ends[1])) {
      if (a[0] == b[0]) {
        diagnostics_.add(ends[1].place,
                         fmt::format("link '{}' links '{}' to itself", link.name, ends[1].name));
      } else if (can_be_linked(b[0], ends[1])) {
        link.between = {a[0], b[0]};
      }
      continue;
    }
    for (const std::size_t other : b) {
      if (other == a[0]) continue;
      if (topology_.components.size() + more.size() > kMostComponents) {
        diagnostics_.add(place, fmt::format("more than {} components", kMostComponents));
        return;
      }
      TopologyComponent each = link;
      each.name = link.name + "." + topology_.components[other].name;
      each.between = {a[0], other};
      more.push_back(std::move(each));
    }
  }
  for (TopologyComponent& link : more) {
    if (!component_of_.emplace(link.name, topology_.components.size()).second) {
      diagnostics_.add(link.place, fmt::format("two components are called '{}'", link.name));
      continue;
    }
    topology_.components.push_back(std::move(link));
  }
  if (!more.empty()) drop_replaced_links();
}

bool Loader::can_be_linked(std::size_t c, const NamedAt& name) {
  const TopologyComponent& end = topology_.components[c];
  if (!end.is(Part::link)) return true;
  diagnostics_.add(name.place, fmt::format("'{}' is a link; a link joins components", name.name));
  return false;
}

void Loader::drop_replaced_links() {
  std::vector<std::size_t> moved(topology_.components.size());
  std::vector<TopologyComponent> kept;
  for (const bool streams : {false, true}) {  // which stand behind all links in the document
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      TopologyComponent& component = topology_.components[c];
      if (component.is(Part::stream) != streams) continue;
      moved[c] = kept.size();
      if (component.is(Part::link) && component.between.empty()) {
        component_of_.erase(component.name);
      } else {
        kept.push_back(std::move(component));
      }
    }
  }
  for (TopologyComponent& component : kept) {
    for (std::size_t& domain : component.domains) domain = moved[domain];
    for (std::size_t& end : component.between) end = moved[end];
  }
  for (auto& [name, index] : component_of_) index = moved[index];
  topology_.components = std::move(kept);
  members_of_ = topology_.members_by_domain();
}

std::optional<Ref> Loader::needed(const NamedAt& name, bool tell) {
  std::vector<Ref> meanings;
  if (const auto c = component_of_.find(name.name); c != component_of_.end()) {
    meanings.push_back({false, c->second});
  }
  if (const auto d = component_of_.find("domain:" + name.name);
      d != component_of_.end() && !name.name.starts_with("domain:")) {
    meanings.push_back({false, d->second});
  }
  if (const auto g = group_of_.find(name.name); g != group_of_.end()) {
    meanings.push_back({true, g->second});
  }
  if (!tell && meanings.size() != 1) return std::nullopt;
  if (meanings.size() > 1) {
    diagnostics_.add(name.place,
                     fmt::format("'{}' is the name of several things; components, domains and "
                                 "groups that others need must have different names",
                                 name.name));
    return std::nullopt;
  }
  if (meanings.empty()) {
    if (is_group(name.name)) return std::nullopt;  // there, but wrong: it has its own message
    no_such(name, "component, domain or group", [&] {
      std::vector<std::string> names = resolved_.group_names;
      append(names, names_of(Part::domain));
      append(names, member_names());
      return names;
    });
    return std::nullopt;
  }
  if (!meanings[0].group && topology_.components[meanings[0].index].is(Part::client)) {
    diagnostics_.add(
        name.place,
        fmt::format("'{}' is a client; clients are served, they do not serve", name.name));
    return std::nullopt;
  }
  return meanings[0];
}

std::vector<Clause> Loader::clauses_of(const Settings& settings, bool tell) {
  std::vector<Clause> clauses;
  const auto take = [&](const char* key, bool all) {
    if (!settings.has(key)) return;
    if (!all) clauses.emplace_back();
    for (const NamedAt& name : settings.names(key)) {
      const std::optional<Ref> ref = needed(name, tell);
      if (!ref) continue;
      const std::vector<std::size_t> shards =
          ref->group ? shards_of(ref->index) : std::vector<std::size_t>{};
      if (all && shards.size() > 1) {
        for (const std::size_t g : shards) clauses.push_back({{true, g}});
      } else if (all) {
        clauses.push_back({*ref});
      } else if (shards.size() > 1) {
        diagnostics_.add(
            name.place,
            fmt::format("'{}' has shards; as one of several alternatives that is not supported yet",
                        name.name));
      } else {
        clauses.back().push_back(*ref);
      }
    }
  };
  take("needs", true);
  take("needs_any", false);
  return clauses;
}

void Loader::find_needs() {
  for (TopologyComponent& component : topology_.components) {
    const bool tell = component.number_in_range == 0;
    component.needs = clauses_of(*component.settings, tell);
    const std::vector<Entry>& failures = component.failures();
    for (std::size_t m = 0; m < failures.size(); ++m) {
      const Settings& mode = failures[m].settings;
      if (!mode.has("repair_starts")) continue;
      const Settings& starts = mode.record("repair_starts");
      TopologyComponent::RepairStart& start = component.repair_starts[m];
      for (const auto& [key, refs] :
           {std::pair("needs", &start.needs), std::pair("once_down", &start.once_down)}) {
        for (const NamedAt& name : starts.names(key)) {
          if (const auto ref = needed(name, tell)) refs->push_back(*ref);
        }
      }
      if (!tell || crew_of(mode).empty()) continue;
      diagnostics_.add(mode.at("repair_starts").key_place,
                       "a failure mode has 'repair' and 'repair_starts'; together they are not "
                       "supported yet");
    }
    find_hosts(component);
  }
  for (TopologyGroup& group : topology_.groups) {
    group.needs = clauses_of(group.settings, true);
    if (group.settings.has("backup") && group.policy->stores_data &&
        group.settings.record("backup").has("by")) {
      group.backed_up_by = needed(group.settings.record("backup").name("by"), true);
    }
    if (group.settings.has("sessions") && group.settings.chosen("sessions") == "store") {
      const NamedAt& name = group.settings.record("sessions").name("store");
      const std::optional<std::size_t> store = group_called(name, {group.name});
      if (store && topology_.groups[*store].shard) {
        no_shards_here(name);
      } else {
        group.store = store;
      }
    }
    if (group.settings.has("detection") && group.settings.chosen("detection") == "heartbeat") {
      const Settings& heartbeat = group.settings.record("detection").record("heartbeat");
      for (const NamedAt& over : heartbeat.names("over")) {
        append(group.heartbeats_over, components_called(over));
      }
    }
    if (!group.settings.has("witness")) continue;
    const NamedAt& name = group.settings.name("witness");
    const auto witness = component_of_.find(name.name);
    if (witness == component_of_.end()) {
      no_such(name, "component", [&] {
        std::vector<std::string> names = member_names();
        for (const NamedAt& member : group.settings.names("members")) {
          std::erase_if(names, [&](const auto& each) { return matches(member.name, each); });
        }
        return names;
      });
    } else {
      group.witness = witness->second;
    }
  }
}

void Loader::find_hosts(TopologyComponent& component) {
  if (!component.settings->has("runs_on")) return;
  const Settings& s = component.settings->record("runs_on");
  const bool tell = component.number_in_range == 0;
  for (const NamedAt& name : s.names("hosts")) {
    for (const std::size_t c : components_called(name)) add_once(component.hosts, c);
  }
  if (!s.has("scheduler")) return;
  const NamedAt& name = s.name("scheduler");
  const auto group = group_of_.find(name.name);
  if (group != group_of_.end() && topology_.groups[group->second].shard) {
    no_shards_here(name);
  } else if (group != group_of_.end()) {
    component.scheduler = group->second;
  } else if (tell && !is_group(name.name)) {
    diagnostics_.add(name.place, fmt::format("no group is called '{}'", name.name),
                     suggest(name.name, resolved_.group_names));
  }
}

/// On its hosts a range is in turn, on those that are there when a run begins.
void Loader::find_first_hosts() {
  const auto scaled = topology_.scaled();
  for (TopologyComponent& component : topology_.components) {
    if (component.hosts.empty()) continue;
    std::vector<std::size_t> there;
    for (std::size_t h = 0; h < component.hosts.size(); ++h) {
      const auto host = scaled.find(component.hosts[h]);
      if (host == scaled.end() || host->second.at_first) there.push_back(h);
    }
    if (there.empty()) there.push_back(0);
    component.first_host = there[component.number_in_range % there.size()];
    const Settings& runs_on = component.settings->record("runs_on");
    if (runs_on.has("first_host")) start_on(component, runs_on.name("first_host"), there);
  }
}

/// `there`: by their places among its hosts, those that it may start on.
void Loader::start_on(TopologyComponent& component, const NamedAt& host,
                      const std::vector<std::size_t>& there) {
  std::vector<std::string> names;
  for (const std::size_t h : there) {
    names.push_back(topology_.components[component.hosts[h]].name);
    if (names.back() != host.name) continue;
    component.first_host = h;
    return;
  }
  if (component.number_in_range > 0) return;
  diagnostics_.add(host.place,
                   fmt::format("'first_host' is '{}'; expected one of 'hosts' that is there when a "
                               "run begins",
                               host.name),
                   suggest(host.name, names));
}

void Loader::find_members() {
  for (TopologyGroup& group : topology_.groups) {
    if (!group.settings.has("members")) continue;
    std::set<Ref> seen;
    if (!group.shard || group.shard->number == 0) {
      for (const NamedAt& name : group.settings.names("members")) add_members(group, name, seen);
    }
    if (group.shard) place_shard(group);
  }
}

/// Racks are domains: the outermost ones that tell members apart. Without such there is one rack.
void Loader::find_racks(MixedKeys& keys) const {
  std::vector<std::vector<std::size_t>> within;  // by member, the outermost first
  for (const Ref member : keys.members) {
    within.emplace_back();
    const std::vector<std::size_t>* in = &topology_.components[member.index].domains;
    for (; !in->empty(); in = &topology_.components[in->front()].domains) {
      within.back().insert(within.back().begin(), in->front());
    }
  }
  std::vector<std::size_t> rack(keys.members.size());
  for (std::size_t depth = 0;; ++depth) {
    std::map<std::size_t, std::size_t> racks;
    for (std::size_t m = 0; m < within.size(); ++m) {
      if (within[m].size() <= depth) return;
      rack[m] = racks.emplace(within[m][depth], racks.size()).first->second;
    }
    if (racks.size() < 2) continue;
    keys.rack = std::move(rack);
    keys.racks = racks.size();
    return;
  }
}

void Loader::place_shard(TopologyGroup& group) {
  TopologyGroup::Shard& shard = *group.shard;
  if (shard.number == 0) shard.members = std::move(group.members);
  const TopologyGroup::Shard& first = *(&group - shard.number)->shard;
  const std::vector<Ref>& all = first.members;
  const std::size_t size = all.size();
  const auto copies =
      static_cast<std::size_t>(group.settings.number_or("copies", static_cast<double>(size)));
  group.members.clear();
  if (copies > size) {
    diagnostics_.add(
        group.settings.at("copies").place,
        fmt::format("'copies' is {}; group '{}' has {} members", copies, group.name, size));
    return;
  }
  if (copies * shard.of > kMostComponents) {
    diagnostics_.add(group.settings.at("shards").place,
                     fmt::format("{} shards with {} copies each are more than {} members", shard.of,
                                 copies, kMostComponents));
    return;
  }
  if (copies * shard.of < size) {
    diagnostics_.add(group.settings.at("members").place,
                     fmt::format("{} shards with {} cop{} each do not need the {} members of group "
                                 "'{}': some would have none",
                                 shard.of, copies, copies == 1 ? "y" : "ies", size, group.name),
                     fmt::format("write shards: {}", (size + copies - 1) / copies));
    return;
  }
  const Policy& policy = *group.policy;
  shard.primaries_vote = policy.primaries_vote && policy.primaries_vote(group.settings, size);
  const bool is_mixed = std::ranges::none_of(all, &Ref::group) && policy.mixes_keys &&
                        policy.mixes_keys(group.settings, size);
  if (shard.number > 0) {
    shard.mixed = first.mixed;
  } else if (is_mixed) {
    MixedKeys keys{all, std::vector<std::size_t>(size), 1, copies};
    if (!group.settings.has("placement") || group.settings.text("placement") != "random")
      find_racks(keys);
    placement_ = place_across_racks(keys, shard.of);
    shard.mixed = std::make_shared<const MixedKeys>(std::move(keys));
  } else {
    placement_ = place_on_ring(size, shard.of, copies);
  }
  for (const std::size_t member : placement_[shard.number]) group.members.push_back(all[member]);
}

void Loader::no_shards_here(const NamedAt& name) {
  diagnostics_.add(name.place, fmt::format("'{}' has shards; expected a group without", name.name));
}

void Loader::find_streams() {
  for (TopologyComponent& stream : topology_.components) {
    if (!stream.is(Part::stream) || !stream.settings->has("to")) continue;
    const auto find = [&](const char* key) -> std::optional<std::size_t> {
      const NamedAt& name = stream.settings->name(key);
      const auto it = component_of_.find(name.name);
      if (it != component_of_.end()) return it->second;
      no_such(name, "component", [&] { return component_names(); });
      return std::nullopt;
    };
    stream.feeds = find("to");
    if (stream.settings->has("from")) stream.fed_from = find("from");
  }
}

void Loader::add_members(TopologyGroup& group, const NamedAt& name, std::set<Ref>& seen) {
  std::vector<Ref> found;
  const auto inner = group_of_.find(name.name);
  if (inner != group_of_.end() && component_of_.count(name.name) != 0) {
    diagnostics_.add(name.place,
                     fmt::format("'{}' is a component and a group; one that is a member must "
                                 "have a name of its own",
                                 name.name));
    return;
  }
  if (inner != group_of_.end()) {
    if (topology_.groups[inner->second].shard) return no_shards_here(name);
    found.push_back({true, inner->second});
  } else if (component_of_.count(name.name) == 0 && is_group(name.name)) {
    return;  // a group that is there, but wrong: it has its own message
  } else {
    const bool set = name.name.starts_with("domain:");
    for (const std::size_t c : components_called(name)) {
      if (set && topology_.components[c].is(Part::forwarder)) continue;
      found.push_back({false, c});
    }
  }
  for (const Ref member : found) {
    if (!seen.insert(member).second) {
      diagnostics_.add(name.place, fmt::format("'{}' is a member of group '{}' twice",
                                               topology_.name_of(member), group.name));
      continue;
    }
    group.members.push_back(member);
  }
}

std::optional<std::size_t> Loader::group_called(const NamedAt& name,
                                                const std::set<std::string>& taken) {
  const auto at = group_of_.find(name.name);
  if (at != group_of_.end()) return at->second;
  // A group that is there, but wrong, has its own message.
  if (is_group(name.name)) return std::nullopt;
  const bool component = component_of_.count(name.name) != 0;
  std::vector<std::string> names = resolved_.group_names;
  std::erase_if(names, [&](const std::string& each) { return taken.count(each) > 0; });
  diagnostics_.add(name.place,
                   component ? fmt::format("'{}' is a component; expected a group", name.name)
                             : fmt::format("no group is called '{}'", name.name),
                   component ? fmt::format("make a group of it: {{policy: active_active, "
                                           "members: {}}}",
                                           name.name)
                             : suggest(name.name, names));
  return std::nullopt;
}

}  // namespace nines
