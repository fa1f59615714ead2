#include "studies/simulation/assessment/rules.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <map>
#include <numeric>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/storage_pool.hpp"
#include "studies/simulation/assessment/bottleneck.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/features/hosting/fleets.hpp"
#include "topologies/features/objectives/costs.hpp"
#include "topologies/features/replication/fill.hpp"
#include "topologies/features/replication/pools.hpp"

namespace nines {
namespace {

using RuleVerdicts = std::vector<RuleVerdict>;

std::string whole_money(const Topology& topology, double amount) {
  return fmt::format("{} {}", fmt::group_digits(std::llround(amount)), topology.costs.currency);
}

Message describe_rule(const Topology& topology, PurchaseRule rule) {
  const PurchaseRules& rules = topology.rules;
  switch (rule) {
    case PurchaseRule::spare_hosts:
      return Message(fmt::format("N+{}", *rules.spare_hosts));
    case PurchaseRule::utilisation:
      return {"{:.4g} % limit", 100.0 * *rules.utilisation};
    case PurchaseRule::no_spof:
      return "No SPOF";
    case PurchaseRule::budget:
      return {"Budget of {}", whole_money(topology, *rules.budget)};
    case PurchaseRule::demand:
      break;
  }
  return "Demand";
}

std::string value_that_is_met(const Topology& topology, const RuleVerdict& verdict) {
  switch (verdict.rule) {
    case PurchaseRule::spare_hosts:
      return "0";
    case PurchaseRule::utilisation: {
      const double percent =
          std::ceil(100.0 * verdict.share_of_limit * *topology.rules.utilisation);
      return percent < 100 && verdict.share_of_limit > 1.0 ? fmt::format("{} %", percent) : "";
    }
    case PurchaseRule::no_spof:
      return "false";
    case PurchaseRule::budget:
      return fmt::format("{:.0f} {}", std::ceil(purchase_price(topology)), topology.costs.currency);
    case PurchaseRule::demand:
      break;
  }
  return {};
}

/// Adds the conditions under which a finding holds.
Message after_losses(const Message& finding, int lost_hosts, bool grows) {
  const Message at_end("{} at the end of the lifetime", finding);
  const Message& text = grows ? at_end : finding;
  if (lost_hosts == 0) return text;
  return {{lost_hosts == 1, "{}, with {} host lost", "{}, with {} hosts lost"}, text, lost_hosts};
}

RuleVerdict judge_fill(const Topology& topology, const Fill& fill, PurchaseRule rule,
                       double limit) {
  const Fill::Use& use =
      rule == PurchaseRule::demand ? fill.at_end.all_working : fill.without_spare_hosts;
  const int lost_hosts =
      use.capacity < fill.at_end.all_working.capacity ? topology.rules.spare_hosts.value_or(0) : 0;
  const bool is_storage = fill.resource == Fill::Resource::storage;
  if (use.capacity == 0) {
    const Message finding({is_storage, "{} has too few hosts to rebuild", "nothing is left of {}"},
                          fill.subject);
    return {rule, false, after_losses(finding, lost_hosts, false), 1.0, fill.first_part};
  }
  // The user's limit is on the mean, but a pool stops for its fullest disk.
  const bool is_of_one_disk = fill.is_pool && rule != PurchaseRule::utilisation;
  const double share = is_of_one_disk ? use.share_of_fullest_disk() : use.share();
  const bool is_met = share <= limit * kRoomTolerance;
  // A share that breaks the limit must not be rounded to it.
  const bool is_close = !is_met && share < limit + 0.005;
  const std::string percent = is_close ? fmt::format("{}", std::ceil(1e3 * share) / 10)
                                       : fmt::format("{:.0f}", 100.0 * share);
  const Message finding =
      is_storage
          ? Message({is_of_one_disk, "the fullest disk of {} is {} % full", "{} is {} % full"},
                    fill.subject, percent)
          : Message({fill.resource == Fill::Resource::cpu, "the CPU of {} is {} % full",
                     "the memory of {} is {} % full"},
                    fill.subject, percent);
  return {rule, is_met, after_losses(finding, lost_hosts, fill.grows()), share / limit,
          fill.first_part};
}

void judge_storage(const Topology& topology, const Fill& fill, RuleVerdicts& verdicts) {
  if (fill.resource != Fill::Resource::storage) return;
  verdicts.push_back(
      judge_fill(topology, fill, PurchaseRule::demand, fill.is_pool ? kPoolFull : 1.0));
  if (fill.is_pool && topology.rules.spare_hosts.value_or(0) > 0) {
    verdicts.push_back(
        judge_fill(topology, fill, PurchaseRule::spare_hosts, kPoolTooFullToRebuild));
  }
}

/// Loses the largest hosts but one, and as the last each other host in turn.
int most_homeless_guests(const Topology& topology, const TopologyHostCluster& cluster,
                         std::size_t lost_count) {
  std::vector<std::size_t> hosts(cluster.hosts.size());
  std::iota(hosts.begin(), hosts.end(), std::size_t{0});
  std::ranges::stable_sort(hosts, std::greater<>(), [&](std::size_t h) {
    const HostResources& room = cluster.problem.capacities[h];
    return std::tuple(room[2], room[1], room[0]);
  });
  const std::span<const std::size_t> largest = first_n(hosts, lost_count);
  std::vector<std::size_t> lost(largest.begin(), largest.end());
  const double months = topology.costs.lifetime_months();
  int most = count_homeless_guests(topology, cluster, months, lost);
  for (std::size_t h = lost_count; most == 0 && !lost.empty() && h < hosts.size(); ++h) {
    lost.back() = hosts[h];
    most = count_homeless_guests(topology, cluster, months, lost);
  }
  return most;
}

void judge_room_for_guests(const Topology& topology, RuleVerdicts& verdicts) {
  const int spares = topology.rules.spare_hosts.value_or(0);
  if (spares == 0 && std::ranges::none_of(topology.components, &TopologyComponent::is_fleet))
    return;
  for (const TopologyHostCluster& cluster : find_host_clusters(topology)) {
    const bool grows = std::ranges::any_of(cluster.fleets, [&](const auto& fleet) {
      return topology.components[fleet.component].spec->growth.value_or(0.0) > 0;
    });
    for (const auto& [rule, lost] :
         {std::pair(PurchaseRule::demand, 0), {PurchaseRule::spare_hosts, spares}}) {
      const int homeless = most_homeless_guests(topology, cluster, static_cast<std::size_t>(lost));
      if (homeless == 0 || (rule == PurchaseRule::spare_hosts && spares == 0)) continue;
      const Message finding(
          {homeless == 1, "{} guest finds no room on {}", "{} guests find no room on {}"}, homeless,
          name_of_hosts(topology, cluster.hosts));
      verdicts.push_back(
          {rule, false, after_losses(finding, lost, grows), 1.0, cluster.hosts.front()});
    }
  }
}

/// Returns the server or appliance with which a member of `group` goes down for good, if there is
/// one.
std::optional<std::size_t> server_of_member(const Topology& topology, const TopologyGroup& group,
                                            std::size_t member) {
  const TopologyComponent& component = topology.components[member];
  // A member that holds only `data`, and cannot fail, is no server.
  const bool is_own_server = component.candidate_hosts.empty() && !group.policy->is_disk_array &&
                             !component.failure_modes().empty();
  if (is_own_server) return member;
  // Nor is the shelf of an array's disks: `no_spof` judges that.
  const std::optional<std::size_t> host = fixed_host_of(component);
  const bool is_shelf = host && group.policy->is_disk_array &&
                        topology.components[*host].has_network_role(NetworkRole::storage);
  return is_shelf ? std::nullopt : host;
}

/// Returns how many of `members` are left without the `lost_hosts` servers that hold the most.
std::size_t count_members_left(const Topology& topology, const TopologyGroup& group,
                               std::span<const std::size_t> members, std::size_t lost_hosts) {
  std::map<std::size_t, std::size_t> count_by_server;
  for (const std::size_t c : members) {
    if (const auto server = server_of_member(topology, group, c)) ++count_by_server[*server];
  }
  std::vector<std::size_t> counts;
  counts.reserve(count_by_server.size());
  for (const auto& [server, count] : count_by_server) counts.push_back(count);
  std::ranges::sort(counts, std::greater<>());
  const std::span<const std::size_t> lost = first_n(counts, lost_hosts);
  return members.size() - std::accumulate(lost.begin(), lost.end(), std::size_t{0});
}

void judge_spare_members(const Topology& topology, RuleVerdicts& verdicts) {
  const int spares = topology.rules.spare_hosts.value_or(0);
  if (spares == 0) return;
  const std::vector<std::size_t> needed_for_load =
      members_needed_for_peak_load(topology, topology.costs.asset_lifetime_s);
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    const std::vector<std::size_t> members = group.component_members();
    if (group.pool_layout || members.empty() || members.size() < group.members.size()) continue;
    const GroupCutSetModel& model = group.cut_set_model;
    const std::size_t witnesses = group.quorum_witness ? 1 : 0;
    const std::size_t needed = std::max({model.min_healthy, needed_for_load[g],
                                         std::max(model.majority_votes, witnesses) - witnesses});
    const std::size_t set_size = model.members_per_set > 0 ? model.members_per_set : members.size();
    std::size_t left = set_size;
    for (std::size_t first = 0; first + set_size <= members.size(); first += set_size) {
      left = std::min(
          left, count_members_left(topology, group, std::span(members).subspan(first, set_size),
                                   static_cast<std::size_t>(spares)));
    }
    if (left >= needed || left == set_size) continue;
    const std::string& name =
        members.size() == 1 ? topology.components[members.front()].name : group.declared_name();
    const Message finding =
        left == 0 ? Message("nothing is left of {}", name)
                  : Message("{} has {} of the {} members that it needs", name, left, needed);
    verdicts.push_back({PurchaseRule::spare_hosts, false, after_losses(finding, spares, false),
                        static_cast<double>(needed + 1) / static_cast<double>(left + 1),
                        server_of_member(topology, group, members.front())});
  }
}

/// A component that a service depends on is as necessary as one on its request path.
void judge_spare_dependencies(const Topology& topology, RuleVerdicts& verdicts) {
  const int spares = topology.rules.spare_hosts.value_or(0);
  const auto is_own_server = [&](ComponentOrGroupRef needed) {
    return !needed.is_group && topology.components[needed.index].candidate_hosts.empty() &&
           !topology.components[needed.index].failure_modes().empty();
  };
  for (const TopologyService& service : topology.services) {
    for (const AnyOfDependency& any : service.dependencies) {
      if (std::ssize(any) > spares || !std::ranges::all_of(any, is_own_server)) continue;
      const Message finding("nothing is left of {}", topology.components[any.front().index].name);
      verdicts.push_back({PurchaseRule::spare_hosts, false, after_losses(finding, spares, false),
                          2.0, any.front().index});
    }
  }
}

/// Returns verdicts on single hosts, disks and groups, some of which are met.
RuleVerdicts judge_sizes(const Topology& topology) {
  RuleVerdicts verdicts;
  judge_spare_members(topology, verdicts);
  judge_spare_dependencies(topology, verdicts);
  judge_room_for_guests(topology, verdicts);
  for (const Fill& fill : compute_fill(topology)) {
    judge_storage(topology, fill, verdicts);
    if (const std::optional<double> limit = topology.rules.utilisation; limit && fill.is_used())
      verdicts.push_back(judge_fill(topology, fill, PurchaseRule::utilisation, *limit));
  }
  std::ranges::stable_sort(verdicts, {}, [](const RuleVerdict& v) {
    return std::tuple(v.rule, v.is_met, -v.share_of_limit);
  });
  return verdicts;
}

RuleVerdict judge_spofs_as_written(const Topology& topology) {
  constexpr std::size_t kMaxNames = 4;
  const std::vector<std::string> names = simulated_spof_names(topology);
  if (names.empty()) return {PurchaseRule::no_spof};
  return {PurchaseRule::no_spof, false,
          Message({names.size() == 1, "{} is a single point of failure",
                   "{} are single points of failure"},
                  join(first_n(names, kMaxNames), ", ") + (names.size() > kMaxNames ? ", …" : "")),
          static_cast<double>(names.size())};
}

RuleVerdict judge_spofs(const Topology& topology) {
  RuleVerdict verdict = judge_spofs_as_written(topology);
  const auto omits_monitors = [](const auto& g) { return g.pool_layout && !g.spec.monitors; };
  if (!verdict.is_met || std::ranges::none_of(topology.groups, omits_monitors)) return verdict;
  std::vector<Assumption> assumptions = find_assumptions(topology);
  std::erase_if(assumptions,
                [](const Assumption& a) { return a.keys[0].path.back() != "monitors"; });
  const RuleVerdict typical = judge_spofs_as_written(with_typical_values(topology, assumptions));
  if (typical.is_met) return verdict;
  return {.rule = verdict.rule,
          .finding = Message("with typical monitors, {}", typical.finding),
          .is_withheld = true};
}

RuleVerdict judge_budget(const Topology& topology) {
  const double price = purchase_price(topology);
  const double budget = *topology.rules.budget;
  return {PurchaseRule::budget, price <= budget * kRoomTolerance,
          Message("the order costs {}", whole_money(topology, price)),
          price / std::max(budget, 1.0)};
}

}  // namespace

const char* key_of(PurchaseRule rule) {
  constexpr std::array kKeys{"demand", "spare_hosts", "utilisation", "no_spof", "budget"};
  return kKeys.at(static_cast<std::size_t>(rule));
}

std::vector<RuleVerdict> find_size_violations(const Topology& topology) {
  RuleVerdicts verdicts = judge_sizes(topology);
  std::erase_if(verdicts, [](const RuleVerdict& verdict) { return verdict.is_met; });
  for (RuleVerdict& verdict : verdicts) verdict.name = describe_rule(topology, verdict.rule);
  return verdicts;
}

std::vector<RuleVerdict> judge_rules(const Topology& topology) {
  const PurchaseRules& rules = topology.rules;
  const RuleVerdicts of_parts = judge_sizes(topology);
  RuleVerdicts verdicts;
  for (const auto& [rule, is_set] : {std::pair(PurchaseRule::demand, false),
                                     {PurchaseRule::spare_hosts, rules.spare_hosts.has_value()},
                                     {PurchaseRule::utilisation, rules.utilisation.has_value()}}) {
    const auto worst = std::ranges::find(of_parts, rule, &RuleVerdict::rule);
    if (worst != of_parts.end() && (!worst->is_met || rule == PurchaseRule::utilisation)) {
      verdicts.push_back(*worst);
    } else if (is_set) {
      verdicts.push_back({rule});
    }
  }
  if (rules.forbids_spofs) verdicts.push_back(judge_spofs(topology));
  if (rules.budget) verdicts.push_back(judge_budget(topology));
  for (RuleVerdict& verdict : verdicts) {
    verdict.name = describe_rule(topology, verdict.rule);
    if (!verdict.is_met) verdict.value_that_is_met = value_that_is_met(topology, verdict);
  }
  return verdicts;
}

const RuleVerdict* first_broken_rule(const std::vector<RuleVerdict>& verdicts) {
  const auto broken = std::ranges::find(verdicts, false, &RuleVerdict::is_met);
  return broken == verdicts.end() ? nullptr : &*broken;
}

double purchase_price(const Topology& topology) {
  double price = fixed_cash_flow(topology, 0.0).purchases;
  for (const auto& [c, scaling] : topology.autoscaled_components()) {
    const MapField<CostSpec>& cost = topology.components[c].spec->cost;
    if (scaling.initially_present && cost && !cost->owned) price += cost->buy.value_or(0.0);
  }
  return price;
}

}  // namespace nines
