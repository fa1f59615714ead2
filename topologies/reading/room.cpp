#include "topologies/reading/room.hpp"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosts.hpp"

namespace nines {
namespace {

/// Who runs where. What scaling may take away is left out: nobody knows when it is there.
class Hosts {
 public:
  explicit Hosts(const Topology& topology) : topology_(topology) {
    const auto scaled = topology.scaled();
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      const TopologyComponent& component = topology.components[c];
      if (component.hosts.empty() || scaled.count(c) > 0) continue;
      on_[component.hosts[component.first_host]].push_back(c);
    }
  }

  const std::map<std::size_t, std::vector<std::size_t>>& all() const { return on_; }

  Room taken(const std::vector<std::size_t>& components) const {
    Room taken{};
    for (const std::size_t c : components) {
      const Room takes = taken_by(topology_.components[c].settings->record("runs_on"));
      for (std::size_t k = 0; k < taken.size(); ++k) taken[k] += takes[k];
    }
    return taken;
  }

  bool has_room(std::size_t host, const std::vector<std::size_t>& components) const {
    const Room room = room_of(*topology_.components[host].settings);
    const Room taken = this->taken(components);
    return std::equal(taken.begin(), taken.end(), room.begin(), std::less_equal<>());
  }

  /// How many find no room when the host is lost: each goes where fewest others run.
  std::size_t left_over_without(std::size_t lost) const {
    auto on = on_;
    on.erase(lost);
    std::size_t left_over = 0;
    for (const std::size_t c : on_.at(lost)) {
      const TopologyComponent& component = topology_.components[c];
      if (!component.settings->record("runs_on").truth("moves")) continue;
      std::vector<std::size_t>* best = nullptr;
      for (const std::size_t host : component.hosts) {
        if (host == lost) continue;
        std::vector<std::size_t>& there = on[host];
        there.push_back(c);
        const bool fits = has_room(host, there);
        there.pop_back();
        if (fits && (best == nullptr || there.size() < best->size())) best = &there;
      }
      best != nullptr ? best->push_back(c) : static_cast<void>(++left_over);
    }
    return left_over;
  }

 private:
  const Topology& topology_;
  std::map<std::size_t, std::vector<std::size_t>> on_;  ///< by host: who starts there
};

/// What there is too little of, and how much of it to write instead.
std::string hint_of_room(const Room& taken, const Room& room, const Room& enough) {
  constexpr std::array kKeys{"components", "cpu", "memory"};
  std::string keys;
  for (std::size_t k = 0; k < kKeys.size(); ++k) {
    if (taken[k] <= room[k]) continue;
    const double amount = enough[k] > 0 ? enough[k] : room[k];
    keys +=
        fmt::format("{}{}: {}", keys.empty() ? "" : " and ", kKeys[k],
                    k == 2 ? fmt::format("{:.10g}GB", amount / 1e9) : fmt::format("{}", amount));
  }
  return keys.empty() ? keys : "write " + keys;
}

bool any_room(const Topology& topology) {
  return std::ranges::any_of(topology.components,
                             [](const TopologyComponent& c) { return c.settings->has("room"); });
}

/// Hosts are added and removed by what runs on them.
void check_provisioning(const Topology& topology, Diagnostics& diagnostics) {
  for (const TopologyGroup& group : topology.groups) {
    if (!group.settings.has("provisioning")) continue;
    const Setting& at = group.settings.at("provisioning");
    const Settings& s = group.settings.record("provisioning");
    for (const Ref member : group.members) {
      if (!member.group && topology.components[member.index].settings->has("room")) continue;
      diagnostics.add(at.key_place,
                      fmt::format("'provisioning' adds hosts when there is no room, but not all "
                                  "members of '{}' have 'room'",
                                  group.name),
                      member.group ? ""
                                   : fmt::format("write room: {{components: 8}} in component '{}'",
                                                 topology.components[member.index].name));
      break;
    }
    if (s.number("least") > static_cast<double>(group.members.size())) {
      diagnostics.add(s.at("least").place,
                      fmt::format("'least' is {}, but group '{}' has {} members", s.number("least"),
                                  group.name, group.members.size()));
    }
  }
}

}  // namespace

void check_room(const Topology& topology, Diagnostics& diagnostics) {
  check_provisioning(topology, diagnostics);
  if (!any_room(topology)) return;
  const Hosts hosts(topology);
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const TopologyComponent& component = topology.components[c];
    const bool fits =
        component.hosts.empty() || std::ranges::any_of(component.hosts, [&](std::size_t host) {
          return hosts.has_room(host, {c});
        });
    if (!fits && component.number_in_range == 0) {
      diagnostics.too_small(
          component.settings->at("runs_on").place,
          fmt::format("'{}' takes more than any of its hosts has room for", component.name),
          hint_of_room(taken_by(component.settings->record("runs_on")),
                       room_of(*topology.components[component.hosts.front()].settings), Room{}));
    }
    if (!component.settings->has("room") || component.number_in_range > 0) continue;
    const auto runs_there = [&](const TopologyComponent& other) {
      return contains(other.hosts, c);
    };
    if (std::ranges::any_of(topology.components, runs_there)) continue;
    diagnostics.no_effect(*component.settings, "room",
                          fmt::format("nothing runs on '{}'", component.name));
  }
  for (const auto& [host, components] : hosts.all()) {
    if (hosts.has_room(host, components)) continue;
    const TopologyComponent& of = topology.components[host];
    diagnostics.too_small(
        of.settings->at("room").place,
        fmt::format("{} components start on '{}', which has no room for all of them",
                    components.size(), of.name),
        hint_of_room(hosts.taken(components), room_of(*of.settings), hosts.taken(components)));
    break;
  }
}

void warn_of_room(const Topology& topology, Diagnostics& diagnostics) {
  if (!any_room(topology)) return;
  const Hosts hosts(topology);
  std::size_t worst = 0;
  std::size_t lost = 0;
  for (const auto& [host, components] : hosts.all()) {
    const std::size_t left_over = hosts.left_over_without(host);
    if (left_over <= worst) continue;
    worst = left_over;
    lost = host;
  }
  if (worst == 0) return;
  const TopologyComponent& host = topology.components[lost];
  diagnostics.warn(host.place,
                   fmt::format("when '{}' is lost, {} of the {} components on it find no room on "
                               "the other hosts",
                               host.name, worst, hosts.all().at(lost).size()),
                   "keep the room of one host free, as admission control of vSphere HA does");
}

}  // namespace nines
