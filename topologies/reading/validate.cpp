#include "topologies/reading/validate.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "models/mechanisms/crew.hpp"
#include "models/mechanisms/profile.hpp"
#include "models/policies/policy_keys.hpp"
#include "topologies/reading/hints.hpp"
#include "topologies/reading/on_call.hpp"

namespace nines {
namespace {

/// As a message names it: domain 'rack-a', link 'trunk'.
std::string spoken(const TopologyComponent& component) {
  return fmt::format("{} '{}'", component.kind->record.name, component.own_name());
}

bool has_mode(const TopologyComponent& component, const std::string& name) {
  return std::ranges::any_of(component.failures(),
                             [&](const Entry& mode) { return mode.name.name == name; });
}

void check_mode(const TopologyComponent& component, const Settings& m, Diagnostics& diagnostics) {
  if (!component.settings->says("capacity")) {
    const bool may_have = find_parameter(component.kind->record, "capacity") != nullptr;
    diagnostics.no_effect(
        m, "degraded",
        may_have ? fmt::format("'{}' has no 'capacity'", component.name)
                 : fmt::format("a {} has no capacity", component.kind->record.name),
        may_have ? fmt::format("write capacity: 150/s in component '{}'", component.name) : "");
  }
  if (m.has("degraded") && m.given("effect")) {
    diagnostics.add(m.at("effect").key_place,
                    "a mode has 'effect' and 'degraded'; expected one of them");
  }
  if (m.truth("destroys_data") && m.has("degraded")) {
    diagnostics.add(m.at("destroys_data").key_place,
                    "a mode has 'destroys_data' and 'degraded'; expected one of them");
  }
  if (!m.has("strike")) return;
  if (!component.is(Part::domain)) {
    diagnostics.add(m.at("strike").key_place,
                    fmt::format("'strike' belongs to a failure domain; '{}' is a {}",
                                component.name, component.kind->record.name));
  }
  for (const char* key : {"effect", "repair", "degraded", "destroys_data", "availability"}) {
    diagnostics.no_effect(m, key, "a strike is over at once; those whom it strikes are repaired");
  }
}

void check_keys_have_an_effect(const Topology& topology, const TopologyComponent& component,
                               const std::set<std::size_t>& stopped, Diagnostics& diagnostics) {
  const Settings& s = *component.settings;
  const auto index = static_cast<std::size_t>(&component - topology.components.data());
  if (component.failures().empty() && !stopped.contains(index)) {
    const std::string why = fmt::format("'{}' cannot fail", component.name);
    diagnostics.no_effect(s, "age", why);
    if (!has_power(topology, component)) diagnostics.no_effect(s, "restart", why);
    if (s.has("cost")) diagnostics.no_effect(s.record("cost"), "repair", why);
  }
  if (s.has("cost") && !s.record("cost").says("buy")) {
    diagnostics.no_effect(s.record("cost"), "owned", "there is no 'buy' beside it");
  }
  if (s.given("maxconn") && !s.says("capacity")) {
    diagnostics.no_effect(s, "maxconn", fmt::format("'{}' has no 'capacity'", component.name),
                          "write capacity: 150/s beside it");
  }
  for (const Entry& mode : component.failures()) check_mode(component, mode.settings, diagnostics);
}

/// Failure modes that destroy data which nobody stores.
void check_data(const Topology& topology, Diagnostics& diagnostics) {
  std::set<std::size_t> storing;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->stores_data) continue;
    for (const std::size_t c : group.components()) storing.insert(c);
  }
  std::set<std::uint32_t> told;  // one message for all that one key stands for
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    if (storing.contains(c)) continue;
    for (const Entry& mode : topology.components[c].failures()) {
      if (!mode.settings.truth("destroys_data")) continue;
      if (!told.insert(mode.settings.at("destroys_data").place.begin).second) continue;
      diagnostics.no_effect(
          mode.settings, "destroys_data",
          fmt::format("'{}' is in no group that copies data (raid, primary_replica, quorum, queue)",
                      topology.components[c].name));
    }
  }
}

void check_domains(const Topology& topology, Diagnostics& diagnostics) {
  const auto members = topology.members_by_domain();
  const std::set<Ref> needed = topology.needed();
  for (std::size_t d = 0; d < topology.components.size(); ++d) {
    const TopologyComponent& domain = topology.components[d];
    if (!domain.is(Part::domain)) continue;
    const auto inside = members.find(d);
    if (inside == members.end() && !needed.contains({false, d})) {
      const TopologyComponent* const node = first_node(topology);
      diagnostics.unused(
          domain.place, fmt::format("{} has no members, and nothing needs it", spoken(domain)),
          node == nullptr
              ? ""
              : fmt::format("write domain: {} in component '{}'", domain.own_name(), node->name));
      continue;
    }
    for (const Entry& mode : domain.failures()) {
      if (!mode.settings.has("strike")) continue;
      const Setting& struck = mode.settings.record("strike").at("mode");
      const std::string& name = std::get<std::string>(struck.value);
      const bool anyone =
          inside != members.end() && std::ranges::any_of(inside->second, [&](std::size_t c) {
            return has_mode(topology.components[c], name);
          });
      if (!anyone) {
        diagnostics.add(struck.place, fmt::format("no member of {} has a failure mode '{}'",
                                                  spoken(domain), name));
      }
    }
  }
}

/// Domains in one another, groups in one another and needs: in a circle, or deeper than anyone
/// means.
class Circles {
 public:
  Circles(const Topology& topology, Diagnostics& diagnostics)
      : topology_(topology), diagnostics_(diagnostics) {}

  bool none() {
    for (std::size_t c = 0; c < topology_.components.size() && !found_; ++c) visit({false, c});
    for (std::size_t g = 0; g < topology_.groups.size() && !found_; ++g) visit({true, g});
    return !found_;
  }

 private:
  void tell(Ref ref, std::string message) {
    const Place place =
        ref.group ? topology_.groups[ref.index].place : topology_.components[ref.index].place;
    diagnostics_.add(place, std::move(message));
    found_ = true;
  }

  void visit(Ref ref) {
    const std::string& name = topology_.name_of(ref);
    std::string circle;
    for (auto at = std::ranges::find(path_, ref); at != path_.end(); ++at)
      circle += topology_.name_of(*at) + " → ";
    if (!circle.empty())
      return tell(ref, "a circle: " + circle + name + "; each is in, or needs, the next");
    if (!done_.insert(ref).second) return;
    if (path_.size() == kDeepestNeed) {
      return tell(
          ref,
          fmt::format("'{}' is nested in others, or needed by others, more than {} levels deep",
                      name, kDeepestNeed));
    }
    path_.push_back(ref);
    const auto visit_all = [&](const std::vector<Clause>& clauses) {
      for (const Clause& clause : clauses) {
        for (const Ref other : clause) visit(other);
      }
    };
    if (ref.group) {
      for (const Ref member : topology_.groups[ref.index].members) visit(member);
      visit_all(topology_.groups[ref.index].needs);
    } else {
      for (const std::size_t d : topology_.components[ref.index].domains) visit({false, d});
      for (const std::size_t h : topology_.components[ref.index].hosts) visit({false, h});
      visit_all(topology_.components[ref.index].needs);
    }
    path_.pop_back();
  }

  static constexpr std::size_t kDeepestNeed = 100;

  const Topology& topology_;
  Diagnostics& diagnostics_;
  std::vector<Ref> path_;
  std::set<Ref> done_;
  bool found_ = false;
};

/// Storage that nothing needs: the very mistake that nobody sees on a drawing.
void check_storage(const Topology& topology, Diagnostics& diagnostics) {
  std::set<Ref> used = topology.needed();
  std::set<Ref> serving;
  for (const TopologyComponent& component : topology.components) {
    for (const auto& [mode, start] : component.repair_starts)
      used.insert(start.needs.begin(), start.needs.end());
  }
  for (const TopologyAlert& alert : topology.alerts)
    used.insert(alert.needs.begin(), alert.needs.end());
  for (const TopologyGroup& group : topology.groups) {
    if (group.witness) used.insert({false, *group.witness});
    if (group.backed_up_by) used.insert(*group.backed_up_by);
    serving.insert(group.members.begin(), group.members.end());
  }
  std::set<std::uint32_t> told;  // one message for all that one key stands for
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (!component.is(Part::storage)) continue;
    if (!serving.contains({false, c}) && component.settings->has("capacity") &&
        told.insert(component.place.begin).second) {
      diagnostics.no_effect(
          *component.settings, "capacity",
          fmt::format("no request passes {}; it is in no group", spoken(component)));
    }
    if (used.contains({false, c}) || serving.contains({false, c})) continue;
    if (!told.insert(component.place.begin).second) continue;
    const TopologyComponent* const node = first_node(topology);
    diagnostics.unused(component.place, fmt::format("nothing needs {}", spoken(component)),
                       node == nullptr ? ""
                                       : fmt::format("write needs: {} in component '{}'",
                                                     component.name, node->name));
  }
}

/// The first component that a group counts twice, once through a group in it; none if there is
/// none. `seen`: gets the components before it.
std::optional<std::size_t> counted_twice(const Topology& topology, Ref ref,
                                         std::set<std::size_t>& seen) {
  if (!ref.group) return seen.insert(ref.index).second ? std::nullopt : std::optional(ref.index);
  for (const Ref member : topology.groups[ref.index].members) {
    if (const auto twice = counted_twice(topology, member, seen)) return twice;
  }
  return std::nullopt;
}

/// With links, whatever takes part in a service must have one.
void check_network(const Topology& topology, Diagnostics& diagnostics) {
  const bool any_workload = std::ranges::any_of(topology.services, &TopologyService::has_workload);
  const std::set<std::size_t> linked = topology.linked();
  std::set<std::uint32_t> told;  // one message for all that one key stands for
  for (const TopologyComponent& component : topology.components) {
    const auto c = static_cast<std::size_t>(&component - topology.components.data());
    const Settings& s = *component.settings;
    if (!any_workload) {
      diagnostics.no_effect(s, "latency",
                            "no service has a workload, so there is no response time");
    }
    if (component.is(Part::forwarder) && linked.count(c) == 0 &&
        told.insert(component.place.begin).second) {
      diagnostics.unused(component.place,
                         fmt::format("{} '{}' has no link, so it forwards nothing",
                                     component.kind->record.name, component.name),
                         hint_of_link(topology, component, topology.services.front()));
    }
    if (s.truth("forwards") && linked.count(c) == 0 && component.number_in_range == 0) {
      diagnostics.no_effect(s, "forwards", fmt::format("'{}' has no link", component.name));
    }
  }
  check_storage(topology, diagnostics);
  if (!topology.networked()) return;
  for (const TopologyService& service : topology.services) {
    std::set<std::size_t> parts{service.from};
    for (const std::size_t g : service.groups()) {
      for (const std::size_t leaf : topology.leaves_of({true, g})) parts.insert(leaf);
    }
    const std::set<std::size_t> on_the_path = parts;
    std::vector<Clause> open = service.needs;
    const auto add_needs = [&](std::size_t c) {
      std::ranges::copy(topology.components[c].needs, std::back_inserter(open));
    };
    std::ranges::for_each(on_the_path, add_needs);
    for (std::size_t i = 0; i < open.size(); ++i) {
      for (const Ref ref : Clause(open[i])) {
        for (const std::size_t leaf : topology.leaves_of(ref)) {
          if (topology.components[leaf].in_graph() && parts.insert(leaf).second) add_needs(leaf);
        }
      }
    }
    for (const std::size_t part : parts) {
      const TopologyComponent& component = topology.components[part];
      if (linked.count(part) != 0) continue;
      if (component.is(Part::storage) && on_the_path.count(part) == 0) continue;  // attached
      if (!told.insert(component.place.begin).second) continue;
      diagnostics.add(
          component.place,
          fmt::format("'{}' has no link, and service '{}' needs it", component.name, service.name),
          hint_of_link(topology, component, service));
    }
  }
}

void check_load(const TopologyService& service, Diagnostics& diagnostics) {
  const Settings& s = service.settings;
  for (const char* key : {"profile", "surges", "growth", "serves_at_least", "request_cost"}) {
    if (service.has_workload()) continue;
    diagnostics.no_effect(s, key, fmt::format("service '{}' has no workload", service.name),
                          "write workload: {reads: 380/s, writes: 20/s}");
  }
  const std::vector<Entry>& profile = s.table("profile");
  if (profile.empty() || !is_whole(profile)) return;
  std::optional<ProfileClash> clash;
  const Profile week = profile_of(profile, clash);
  if (clash) {
    diagnostics.add(profile[clash->second].name.place,
                    fmt::format("'{}' and '{}' overlap, on {}; expected one load for every hour",
                                profile[clash->first].name.name, profile[clash->second].name.name,
                                clash->when));
  } else if (std::ranges::all_of(week.levels, [](double l) { return l == 0; })) {
    diagnostics.add(s.at("profile").key_place, "a profile whose load is always 0 %");
  }
}

/// Repairs that never end, or take no time, where a mean of them is needed; lives by the clock.
void check_availability_key(const TopologyComponent& component, Diagnostics& diagnostics) {
  for (const Entry& mode : component.failures()) {
    const Settings& s = mode.settings;
    if (s.has("time_to_failure") && s.law("time_to_failure")->goes_by_the_clock()) {
      diagnostics.add(s.at("time_to_failure").place,
                      "a life has no hour at which it begins; 'hours' is for what people do");
    }
    if (!s.has("availability") || !s.has("time_to_repair")) continue;
    const double mean_s = s.law("time_to_repair")->mean();
    if (mean_s > 0 && std::isfinite(mean_s)) continue;
    diagnostics.add(s.at("availability").key_place,
                    "'availability' needs a time to repair whose mean is above 0 and finite");
  }
}

/// Planned work on the group, or its provisioning, takes away what others run on.
bool takes_hosts(const Topology& topology, std::size_t group) {
  const TopologyGroup& hosts = topology.groups[group];
  return carries_others(topology, hosts) &&
         (hosts.settings.has("provisioning") ||
          std::ranges::any_of(topology.work,
                              [&](const TopologyWork& work) { return work.group == group; }));
}

/// What is written but used by nothing is more likely a slip than a wish.
void check_use(const Topology& topology, Diagnostics& diagnostics) {
  std::set<Ref> in_use = topology.needed();
  for (const TopologyComponent& component : topology.components) {
    if (component.scheduler) in_use.insert({true, *component.scheduler});
  }
  for (const TopologyGroup& group : topology.groups) {
    if (group.store) in_use.insert({true, *group.store});
    in_use.insert(group.members.begin(), group.members.end());
  }
  for (const TopologyService& service : topology.services) {
    in_use.insert({false, service.from});
    for (const std::size_t g : service.groups()) in_use.insert({true, g});
  }
  const std::set<std::string> used = crews_with_work(*topology.resolved);
  const bool any_failure = std::ranges::any_of(
      topology.components, [](const TopologyComponent& c) { return !c.failures().empty(); });
  for (const TopologyCrew& crew : topology.crews) {
    if (used.count(crew.name) != 0) continue;
    diagnostics.unused(
        crew.place, fmt::format("crew '{}' repairs nothing", crew.name),
        any_failure ? fmt::format("write repair: {{crew: {}}} in a failure mode", crew.name) : "");
  }
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (in_use.contains({true, g}) || topology.services.empty()) continue;
    if (takes_hosts(topology, g)) continue;
    diagnostics.unused(topology.groups[g].place,
                       fmt::format("group '{}' is in no service", topology.groups[g].name));
  }
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    if (!component.is(Part::client)) continue;
    if (in_use.contains({false, c}) || topology.services.empty()) continue;
    diagnostics.unused(component.place,
                       fmt::format("client '{}' is served by no service", component.name));
  }
}

void check_crews(const Topology& topology, Diagnostics& diagnostics) {
  std::map<std::string, const TopologyCrew*> crews;
  std::vector<std::string> names;
  for (const TopologyCrew& crew : topology.crews) {
    crews.emplace(crew.name, &crew);
    names.push_back(crew.name);
    const Settings& s = crew.settings;
    if (s.has("spares") != s.has("resupply") && !s.has_refused("spares") &&
        !s.has_refused("resupply")) {
      diagnostics.add(
          s.at(s.has("spares") ? "spares" : "resupply").key_place,
          "'spares' and 'resupply' go together: the parts in stock, and the time until a "
          "used one has been replaced",
          "write spares: 2 and resupply: 30d");
    }
    if (s.has("cost") && !s.says("spares")) {
      diagnostics.no_effect(s.record("cost"), "spare", "the crew has no 'spares'", "");
    }
    const bool queues = !s.has("discipline") || discipline_of(s) == Discipline::fcfs ||
                        discipline_of(s) == Discipline::priority;
    if (s.has("spares") && !queues) {
      diagnostics.add(
          s.at("discipline").place,
          fmt::format("'spares' with the discipline {} is not supported yet", s.text("discipline")),
          "write fcfs or priority");
    }
    const bool has_order = !s.has("discipline") || (discipline_of(s) != Discipline::random &&
                                                    discipline_of(s) != Discipline::shared);
    if (crew.is_called && !has_order) {
      diagnostics.add(
          s.at("discipline").place,
          fmt::format("the discipline {} is not supported yet where a crew is called, or "
                      "does more than repairs",
                      s.text("discipline")),
          "write fcfs or priority");
    }
  }
  std::vector<NamedAt> called = crews_in_laws(*topology.resolved);
  for (const TopologyAlert& alert : topology.alerts) called.push_back(alert.settings.name("calls"));
  for (const NamedAt& crew : called) {
    if (crews.count(crew.name) != 0) continue;
    diagnostics.add(crew.place, fmt::format("no crew is called '{}'", crew.name),
                    names.empty()
                        ? fmt::format("write crews: {{{}: {{size: 1}}}} in the topology", crew.name)
                        : suggest(crew.name, names));
  }
  for (const TopologyComponent& component : topology.components) {
    for (const Entry& mode : component.failures()) {
      if (!mode.settings.has("repair")) continue;
      const Settings& repair = mode.settings.record("repair");
      if (!repair.has("crew")) continue;
      const NamedAt& name = repair.name("crew");
      const auto it = crews.find(name.name);
      if (it == crews.end()) {
        diagnostics.add(name.place, fmt::format("no crew is called '{}'", name.name),
                        suggest(name.name, names));
        continue;
      }
      if (!repair.given("priority") || !it->second->settings.has("discipline")) continue;
      const Discipline discipline = discipline_of(it->second->settings);
      if (discipline != Discipline::priority && discipline != Discipline::preemptive) {
        diagnostics.no_effect(repair, "priority",
                              fmt::format("the discipline of crew '{}' is {}", name.name,
                                          it->second->settings.text("discipline")),
                              fmt::format("write discipline: priority in crew '{}'", name.name));
      }
    }
  }
}

void check_group(const Topology& topology, const TopologyGroup& group, Diagnostics& diagnostics) {
  const auto size = static_cast<double>(group.members.size());
  for (const Ref member : group.members) {
    if (member.group) continue;
    const TopologyComponent& component = topology.components[member.index];
    if (!component.in_graph()) {
      diagnostics.add(
          group.settings.at("members").place,
          fmt::format("{} is a member of group '{}'; expected components that serve requests",
                      spoken(component), group.name));
    }
    if (component.is(Part::client)) {
      diagnostics.add(group.settings.at("members").place,
                      fmt::format("client '{}' is a member of group '{}'; clients are served, they "
                                  "do not serve",
                                  component.name, group.name));
    }
  }
  if (group.members.empty()) return;  // has its message already
  const bool voted = group.settings.has("votes");
  const std::vector<int> votes = votes_of(group.settings, group.members.size());
  const double most = voted ? std::accumulate(votes.begin(), votes.end(), 0) : size;
  for (const std::string& key : group.policy->counts) {
    if (!group.settings.has(key) || group.settings.number(key) <= most) continue;
    const Setting& setting = group.settings.at(key);
    diagnostics.add(
        setting.is_default ? group.place : setting.place,
        fmt::format("'{}' is {}; group '{}' has {} {}{}", key, group.settings.number(key),
                    group.name, most, voted ? "vote" : "member", most == 1.0 ? "" : "s"));
  }
  if (!group.settings.says("shards")) {
    diagnostics.no_effect(group.settings, "copies", "without 'shards' each member stores all keys",
                          "write shards: 6 beside it");
  }
  if (group.settings.has("need") && group.settings.has("active") &&
      group.settings.number("need") > group.settings.number("active")) {
    diagnostics.add(group.settings.at("need").place,
                    fmt::format("'need' is {}, but only {} are active",
                                group.settings.number("need"), group.settings.number("active")),
                    fmt::format("write active: {}", group.settings.number("need")));
  }
}

}  // namespace

bool carries_others(const Topology& topology, const TopologyGroup& group) {
  return std::ranges::any_of(topology.components, [&](const auto& c) {
    return std::ranges::any_of(c.hosts, [&](std::size_t host) {
      return std::ranges::count(group.members, Ref{false, host}) > 0;
    });
  });
}

void validate(const Topology& topology, const std::vector<GroupFacts>& facts,
              Diagnostics& diagnostics) {
  const std::set<std::size_t> stopped = made_to_fail(topology);
  for (const TopologyComponent& component : topology.components) {
    if (component.kind == nullptr || component.number_in_range > 0) continue;
    check_keys_have_an_effect(topology, component, stopped, diagnostics);
    check_availability_key(component, diagnostics);
  }
  check_crews(topology, diagnostics);
  check_data(topology, diagnostics);
  for (const TopologyService& service : topology.services) check_load(service, diagnostics);
  const auto tell = [&](Place place, std::string message, std::string hint) {
    diagnostics.add(place, std::move(message), std::move(hint));
  };
  for (std::size_t g = 0; g < facts.size(); ++g) {
    check_group(topology, topology.groups[g], diagnostics);
    const Policy& policy = *topology.groups[g].policy;
    if (!facts[g].members.empty() && policy.check) policy.check(Rules(facts[g], tell));
  }
  check_placement(topology, diagnostics);
  check_replication(topology, facts, diagnostics);
  if (!Circles(topology, diagnostics).none()) return;
  std::map<std::size_t, const TopologyGroup*> standby_group_of;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    std::set<std::size_t> seen;
    if (const auto twice = counted_twice(topology, {true, g}, seen)) {
      diagnostics.add(group.place,
                      fmt::format("group '{}' counts '{}' twice, through a group in it", group.name,
                                  topology.components[*twice].name));
    }
    if (!group.policy->has_roles) continue;
    for (const std::size_t leaf : seen) {
      const auto [it, fresh] = standby_group_of.emplace(leaf, &group);
      // Who copies for several may be the primary of one and a replica of another.
      const bool both = group.policy->fed_by_streams && it->second->policy == group.policy;
      if (fresh || both) continue;
      diagnostics.add(group.place,
                      fmt::format("'{}' has a role in group '{}' already; a component has one",
                                  topology.components[leaf].name, it->second->name));
    }
  }
  // What is wrong so far has its own messages; only then is it known what is used.
  if (!diagnostics.empty()) return;
  check_use(topology, diagnostics);
  check_domains(topology, diagnostics);
  check_network(topology, diagnostics);
}

}  // namespace nines
