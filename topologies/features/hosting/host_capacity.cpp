#include "topologies/features/hosting/host_capacity.hpp"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/hosts.hpp"

namespace nines {
namespace {

/// The initial placement of components on hosts. Omits autoscaled components, which may be absent.
class InitialHostPlacement {
 public:
  explicit InitialHostPlacement(const Topology& topology) : topology_(topology) {
    const auto scaled = topology.autoscaled_components();
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& component = topology.components[c];
      if (component.candidate_hosts.empty() || component.is_fleet() || scaled.count(c) > 0)
        continue;
      guests_by_host_[component.candidate_hosts[component.initial_host_index]].push_back(c);
    }
  }

  const std::map<std::size_t, std::vector<std::size_t>>& guests_by_host() const {
    return guests_by_host_;
  }

  HostResources total_demand(const std::vector<std::size_t>& components) const {
    HostResources total{};
    for (const std::size_t c : components) {
      const HostResources demand = requests_of_guest(*topology_.components[c].spec->runs_on);
      for (std::size_t k = 0; k < total.size(); ++k) total[k] += demand[k];
    }
    return total;
  }

  bool fits_on(std::size_t host, const std::vector<std::size_t>& components) const {
    const HostResources capacity = capacity_of_host(*topology_.components[host].spec);
    const HostResources demand = this->total_demand(components);
    return std::equal(demand.begin(), demand.end(), capacity.begin(), std::less_equal<>());
  }

  /// Counts the components that fit nowhere if `lost_host` fails. Each tries the emptiest host.
  std::size_t count_unplaced_guests_after_losing(std::size_t lost_host) const {
    auto guests_of = guests_by_host_;
    guests_of.erase(lost_host);
    std::size_t unplaced = 0;
    for (const std::size_t c : guests_by_host_.at(lost_host)) {
      const TopologyComponent& component = topology_.components[c];
      if (!component.spec->runs_on->moves.is(true)) continue;
      std::vector<std::size_t>* best = nullptr;
      for (const std::size_t host : component.candidate_hosts) {
        if (host == lost_host) continue;
        std::vector<std::size_t>& guests = guests_of[host];
        guests.push_back(c);
        const bool fits = fits_on(host, guests);
        guests.pop_back();
        if (fits && (best == nullptr || guests.size() < best->size())) best = &guests;
      }
      best != nullptr ? best->push_back(c) : static_cast<void>(++unplaced);
    }
    return unplaced;
  }

 private:
  const Topology& topology_;
  std::map<std::size_t, std::vector<std::size_t>> guests_by_host_;
};

/// Returns a hint with the amount to write for each resource whose demand exceeds the capacity.
Hint hint_to_raise_host_capacity(const HostResources& demand, const HostResources& capacity,
                                 const HostResources& suggested) {
  constexpr std::array kKeys{"components", "cpu", "memory"};
  std::vector<std::string> keys;
  for (std::size_t k = 0; k < kKeys.size(); ++k) {
    if (demand[k] <= capacity[k]) continue;
    const double amount = suggested[k] > 0 ? suggested[k] : capacity[k];
    keys.push_back(
        fmt::format("{}: {}", kKeys[k],
                    k == 2 ? fmt::format("{:.10g}GB", amount / 1e9) : fmt::format("{}", amount)));
  }
  if (keys.size() < 2) return keys.empty() ? Message() : write_hint(keys.front());
  return manual_hint(
      Message("write {} and {}", keys.front(), join(std::span(keys).subspan(1), " and ")));
}

bool has_capacity_limits(const Topology& topology) {
  return std::ranges::any_of(topology.components,
                             [](const TopologyComponent& c) { return c.spec->room.has_value(); });
}

/// Checks that scaled hosts have a capacity (`room`) and number at least the minimum (`min`).
void check_host_provisioning(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyGroup& group : topology.groups) {
    if (!group.spec.provisioning) continue;
    const SpecKey& setting = group.spec.provisioning;
    const ProvisioningSpec& s = *group.spec.provisioning;
    for (const ComponentOrGroupRef member : group.members) {
      if (!member.is_group && topology.components[member.index].spec->room) continue;
      diagnostics.add_error(setting.key_span,
                            Message("'provisioning' adds hosts when the existing ones are "
                                    "full, but not all members of '{}' set 'room'",
                                    group.name),
                            member.is_group ? ""
                                            : write_hint_in(NameKind::component,
                                                            topology.components[member.index].name,
                                                            "room: {components: 8}"));
      break;
    }
    if (*s.min > static_cast<double>(group.members.size())) {
      diagnostics.add_error(
          DiagnosticKind::too_few_members, s.min.value_span,
          Message({group.members.size() == 1, "'min' is {}, but group '{}' has {} member",
                   "'min' is {}, but group '{}' has {} members"},
                  *s.min, group.name, group.members.size()));
    }
  }
}

}  // namespace

void check_host_capacity(const Topology& topology, Diagnostics& diagnostics) {
  check_host_provisioning(topology, diagnostics);
  if (!has_capacity_limits(topology)) return;
  const InitialHostPlacement placement(topology);
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    const bool fits = component.candidate_hosts.empty() ||
                      std::ranges::any_of(component.candidate_hosts, [&](std::size_t host) {
                        return placement.fits_on(host, {c});
                      });
    if (!fits && component.index_in_name_range == 0) {
      diagnostics.add_error(
          DiagnosticKind::host_capacity, component.spec->runs_on.value_span,
          Message("'{}' requests more resources than any of its hosts has", component.name),
          hint_to_raise_host_capacity(
              requests_of_guest(*component.spec->runs_on),
              capacity_of_host(*topology.components[component.candidate_hosts.front()].spec),
              HostResources{}));
    }
    if (!component.spec->room || component.index_in_name_range > 0) continue;
    const auto may_run_here = [&](const TopologyComponent& other) {
      return contains(other.candidate_hosts, c);
    };
    if (std::ranges::any_of(topology.components, may_run_here)) continue;
    diagnostics.add_ineffective_key_error(component.spec->room,
                                          Message("nothing runs on '{}'", component.name));
  }
  for (const auto& [host, components] : placement.guests_by_host()) {
    if (placement.fits_on(host, components)) continue;
    const TopologyComponent& host_config = topology.components[host];
    diagnostics.add_error(
        DiagnosticKind::host_capacity, host_config.spec->room.value_span,
        Message("{} components start on '{}', which does not have room for all of them",
                components.size(), host_config.name),
        hint_to_raise_host_capacity(placement.total_demand(components),
                                    capacity_of_host(*host_config.spec),
                                    placement.total_demand(components)));
    break;
  }
}

void warn_about_host_headroom(const Topology& topology, Diagnostics& diagnostics) {
  const auto limits_guests = [](const TopologyComponent& c) {
    return c.spec->room &&
           (c.spec->room->components || c.spec->room->cpu || c.spec->room->memory_bytes);
  };
  if (std::ranges::none_of(topology.components, limits_guests)) return;
  const InitialHostPlacement placement(topology);
  std::size_t max_unplaced = 0;
  std::size_t lost_host = 0;
  for (const auto& [host, components] : placement.guests_by_host()) {
    const std::size_t unplaced = placement.count_unplaced_guests_after_losing(host);
    if (unplaced <= max_unplaced) continue;
    max_unplaced = unplaced;
    lost_host = host;
  }
  if (max_unplaced == 0) return;
  const TopologyComponent& host = topology.components[lost_host];
  diagnostics.add_warning(
      host.span,
      Message("if '{}' fails, {} of the {} components on it cannot be rescheduled: the other "
              "hosts are full",
              host.name, max_unplaced, placement.guests_by_host().at(lost_host).size()),
      "reserve one host's worth of spare capacity, as vSphere HA admission control does");
}

}  // namespace nines
