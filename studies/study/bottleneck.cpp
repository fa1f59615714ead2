#include "studies/study/bottleneck.hpp"

#include <algorithm>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/load.hpp"
#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/scaling.hpp"

namespace nines {
namespace {

/// The members that a group may have just before a time.
std::span<const Ref> members_at(const TopologyGroup& group, double t_s) {
  if (!group.settings.has("scaling") || !goes_by_schedule(group.settings.record("scaling")))
    return group.members;
  return first_of(group.members,
                  scheduled_members(group.settings.record("scaling"), group.members.size(), t_s));
}

std::optional<double> capacity_of(const Topology& topology, Ref ref, double t_s = 0.0) {
  if (!ref.group) {
    const Settings& settings = *topology.components[ref.index].settings;
    return settings.has("capacity") ? std::optional(settings.number("capacity")) : std::nullopt;
  }
  const TopologyGroup& group = topology.groups[ref.index];
  if (group.policy->has_roles) return std::nullopt;
  double sum = 0.0;
  for (const Ref member : members_at(group, t_s)) {
    const std::optional<double> of_member = capacity_of(topology, member, t_s);
    if (!of_member) return std::nullopt;
    sum += *of_member;
  }
  return sum;
}

std::vector<std::size_t> leaves_at(const Topology& topology, Ref ref, double t_s) {
  if (!ref.group) return {ref.index};
  std::vector<std::size_t> leaves;
  for (const Ref member : members_at(topology.groups[ref.index], t_s))
    append(leaves, leaves_at(topology, member, t_s));
  return leaves;
}

double busiest_hour(const TopologyService& service) {
  const std::vector<Entry>& profile = service.settings.table("profile");
  if (profile.empty()) return 1.0;
  std::optional<ProfileClash> clash;
  const Profile week = profile_of(profile, clash);
  return *std::max_element(week.levels.begin(), week.levels.end());
}

std::vector<double> loads_of_groups(const Topology& topology, double horizon_s) {
  std::vector<double> load_per_s(topology.groups.size(), 0.0);
  for (const TopologyService& service : topology.services) {
    const double factor = busiest_hour(service) * growth_until(service.settings, horizon_s);
    for (const TopologyPath& path : service.paths) {
      double flow = path.offered_per_s * factor;
      for (std::size_t i = 0; i < path.steps.size(); ++i) {
        if (path.cache && path.cache->steps_before == i) {
          flow *= 1.0 - topology.groups[path.cache->group].settings.number("hit_ratio");
        }
        const TopologyStep& step = path.steps[i];
        const bool shared = step.kind == TopologyStep::Kind::any;
        for (const std::size_t g : step.groups) {
          load_per_s[g] += flow / (shared ? static_cast<double>(step.groups.size()) : 1.0);
        }
      }
    }
  }
  return load_per_s;
}

/// What the active members of a group with standbys serve at best.
std::optional<double> capacity_of_active(const Topology& topology, const TopologyGroup& group) {
  if (!group.settings.has("active")) return std::nullopt;
  double largest = 0.0;
  for (const Ref member : group.members) {
    const std::optional<double> capacity = capacity_of(topology, member);
    if (!capacity) return std::nullopt;
    largest = std::max(largest, *capacity);
  }
  return largest * group.settings.number("active");
}

/// To four digits, without an exponent.
std::string rate(double per_s, const std::string& counted) {
  const double unit = std::pow(10.0, std::floor(std::log10(per_s)) - 3.0);
  return fmt::format("{:.10g}{}", std::round(per_s / unit) * unit,
                     counted.empty() ? "/s" : " " + counted);
}

/// Of the first service that passes the group and has a unit.
std::string unit_of_load(const Topology& topology, std::size_t group) {
  for (const TopologyService& service : topology.services) {
    if (!service.has_workload() || !contains(service.groups(), group)) continue;
    const Settings& workload = service.settings.record("workload");
    if (workload.has("unit")) return workload.text("unit");
  }
  return {};
}

}  // namespace

std::string Bottleneck::text() const {
  return fmt::format("{} against {} in '{}'", rate(load_per_s, unit), rate(capacity_per_s, unit),
                     group);
}

std::optional<Bottleneck> bottleneck_of(const Topology& topology, double horizon_s) {
  const std::vector<double> load_per_s = loads_of_groups(topology, horizon_s);
  std::optional<Bottleneck> worst;
  for (std::size_t g = 0; g < load_per_s.size(); ++g) {
    const std::optional<double> capacity = capacity_of(topology, {true, g}, horizon_s);
    if (!capacity || !(load_per_s[g] > 0)) continue;
    if (worst && load_per_s[g] * worst->capacity_per_s <= worst->load_per_s * *capacity) continue;
    worst =
        Bottleneck{topology.groups[g].name, load_per_s[g], *capacity, unit_of_load(topology, g)};
  }
  return worst;
}

std::optional<Shortfall> shortfall_of(const Topology& topology, double horizon_s) {
  const std::vector<double> load_per_s = loads_of_groups(topology, horizon_s);
  std::vector<std::vector<std::size_t>> domains_of(topology.components.size());
  for (const auto& [domain, members] : topology.members_by_domain()) {
    for (const std::size_t c : members) domains_of[c].push_back(domain);
  }
  std::optional<Shortfall> worst;
  const auto rank = [](const Shortfall& s) {
    return std::pair(!s.without.empty(), s.left.capacity_per_s / s.left.load_per_s);
  };
  for (std::size_t g = 0; g < load_per_s.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    const auto consider = [&](double left_per_s, const std::string& without) {
      const Shortfall found{{group.name, load_per_s[g], left_per_s, unit_of_load(topology, g)},
                            without};
      const bool too_small =
          left_per_s > 1e-9 * load_per_s[g] && left_per_s < (1.0 - 1e-9) * load_per_s[g];
      if (too_small && (!worst || rank(found) < rank(*worst))) worst = found;
    };
    if (group.policy->beside) continue;
    const std::optional<double> all_per_s = capacity_of(topology, {true, g}, horizon_s);
    consider(all_per_s.value_or(capacity_of_active(topology, group).value_or(0.0)), "");
    if (!all_per_s) continue;
    std::map<std::size_t, double> lost_per_s;  // by domain or member
    for (const std::size_t c : leaves_at(topology, {true, g}, horizon_s)) {
      const double own_per_s = capacity_of(topology, {false, c}).value_or(0.0);
      lost_per_s[c] += own_per_s;
      for (const std::size_t domain : domains_of[c]) lost_per_s[domain] += own_per_s;
    }
    for (const auto& [c, per_s] : lost_per_s)
      consider(*all_per_s - per_s, topology.components[c].own_name());
  }
  return worst;
}

std::optional<Bottleneck> growing_queue(const Topology& topology, double horizon_s) {
  std::vector<double> comes_per_s(topology.groups.size(), 0.0);
  for (const TopologyService& service : topology.services) {
    const double factor =
        mean_load(service.settings.table("profile")) * growth_until(service.settings, horizon_s);
    for (const TopologyPath& path : service.paths) {
      if (path.queue) comes_per_s[path.queue->group] += path.offered_per_s * factor;
    }
  }
  for (std::size_t g = 0; g < comes_per_s.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (!(comes_per_s[g] > 0) || !group.settings.has("drains")) continue;
    const double drains = group.settings.number("drains");
    if (drains <= comes_per_s[g]) return Bottleneck{group.name, comes_per_s[g], drains};
  }
  return std::nullopt;
}

}  // namespace nines
