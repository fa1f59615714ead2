#include "topologies/layout/rows.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <span>

#include "engine/base/lists.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/chips.hpp"
#include "topologies/layout/connections.hpp"

namespace nines {
namespace {

constexpr std::size_t kNotReached = SIZE_MAX;

std::size_t first_shard(const Topology& topology, std::size_t group) {
  const auto& shard = topology.groups[group].shard;
  return shard ? group - shard->index : group;
}

/// Returns, by component, the number of links to the nearest client, or `kNotReached`.
std::vector<std::size_t> hop_counts_from_clients(const Topology& topology) {
  const std::vector<TopologyComponent>& components = topology.components;
  std::map<std::size_t, std::vector<std::size_t>> neighbours = neighbours_by_component(topology);
  std::vector<std::size_t> distance(components.size(), kNotReached);
  std::deque<std::size_t> queue;
  for (std::size_t c = 0; c < components.size(); ++c) {
    if (!components[c].has_network_role(NetworkRole::client)) continue;
    distance[c] = 0;
    queue.push_back(c);
  }
  for (; !queue.empty(); queue.pop_front()) {
    for (const std::size_t other : neighbours[queue.front()]) {
      if (distance[other] != kNotReached) continue;
      distance[other] = distance[queue.front()] + 1;
      queue.push_back(other);
    }
  }
  return distance;
}

using CallersByGroup = std::map<std::size_t, std::set<std::size_t>>;

/// Puts each group below its callers, and near them (the first sweep of Sugiyama, Tagawa and Toda,
/// IEEE Transactions on Systems, Man, and Cybernetics 11, 1981). Plain tiers keep their order.
void arrange_in_layers(std::span<DiagramRowContents> rows, CallersByGroup& callers) {
  if (std::ranges::none_of(rows, &DiagramRowContents::is_box)) return;
  std::map<std::size_t, std::size_t> depths;
  const auto depth_of = [&](std::size_t group, const auto& self) -> std::size_t {
    if (!depths.emplace(group, 0).second) return depths[group];  // 0 breaks a cycle
    std::size_t depth = 1;
    for (const std::size_t caller : callers[group]) depth = std::max(depth, self(caller, self) + 1);
    return depths[group] = depth;
  };
  // From the last group on, so that a cycle is cut at the call that leads back up.
  for (auto row = rows.rbegin(); row != rows.rend(); ++row)
    row->call_depth = depth_of(*row->group, depth_of);
  std::map<std::size_t, std::vector<DiagramRowContents>> layers;
  for (DiagramRowContents& row : rows) layers[row.call_depth].push_back(std::move(row));
  std::map<std::size_t, double> offsets;  // from the middle of the layer
  auto next = rows.begin();
  for (auto& [depth, layer] : layers) {
    std::ranges::stable_sort(layer, {}, [&](const DiagramRowContents& row) {
      double mean = 0.0;
      for (const std::size_t caller : callers[*row.group])
        mean += offsets[caller] / static_cast<double>(callers[*row.group].size());
      return std::pair(!row.is_box(), mean);
    });
    for (std::size_t i = 0; i < layer.size(); ++i) {
      offsets[*layer[i].group] =
          static_cast<double>(i) - 0.5 * static_cast<double>(layer.size() - 1);
    }
    next = std::ranges::move(layer, next).out;
  }
}

class RowAssigner {
 public:
  RowAssigner(const Topology& topology, const std::vector<bool>& is_embedded)
      : topology_(topology),
        is_embedded_(is_embedded),
        is_component_placed_(topology.components.size(), false) {}

  std::vector<DiagramRowContents> build() {
    add_row(rows_.end(), "clients", take_unplaced_components_if([](const auto& c) {
              return c.has_network_role(NetworkRole::client);
            }));
    add_group_rows();
    add_network_device_rows();
    for (const std::size_t group : device_groups_) add_group_row(group);
    add_host_rows();
    add_row(rows_.end(), "servers", take_unplaced_components_if([](const auto& c) {
              return !c.has_network_role(NetworkRole::storage);
            }));
    add_row(rows_.end(), "storage", take_unplaced_components_if([](const auto&) { return true; }));
    add_ungrouped_guests();
    return std::move(rows_);
  }

 private:
  bool mark_placed_if_new(std::size_t component) {
    if (is_component_placed_[component] || !topology_.components[component].is_network_node())
      return false;
    is_component_placed_[component] = true;
    return true;
  }

  template <class Predicate>
  std::vector<std::size_t> take_unplaced_components_if(Predicate predicate) {
    std::vector<std::size_t> components;
    for (std::size_t c = 0; c < is_component_placed_.size(); ++c) {
      if (!is_embedded_[c] && predicate(topology_.components[c]) && mark_placed_if_new(c))
        components.push_back(c);
    }
    return components;
  }

  void add_row(std::vector<DiagramRowContents>::iterator position, const std::string& name,
               std::vector<std::size_t> components) {
    if (!components.empty())
      rows_.insert(position, {"row:" + name, {}, {{{}, std::move(components)}}});
  }

  void add_group_members(DiagramRowContents& row, std::size_t group) {
    DiagramRowContents::MemberSection section{
        group == row.group ? std::nullopt : std::optional(group), {}};
    const std::vector<ComponentOrGroupRef>& members =
        topology_.groups[group].members_across_shards();
    for (const ComponentOrGroupRef member : members) {
      if (!member.is_group && mark_placed_if_new(member.index))
        (is_embedded_[member.index] ? row.guests : section.components).push_back(member.index);
    }
    if (!section.components.empty()) row.member_sections.push_back(std::move(section));
    for (const ComponentOrGroupRef member : members) {
      if (member.is_group) add_group_members(row, first_shard(topology_, member.index));
    }
  }

  void add_group_row(std::size_t group) {
    rows_.push_back({topology_.groups[group].declared_name(), group, {}});
    add_group_members(rows_.back(), group);
  }

  void add_group_rows() {
    std::vector<std::size_t> order;
    CallersByGroup callers;
    for (const RequestHop& hop : list_request_hops(topology_, kMaxDrawnHopsBetweenSteps)) {
      const std::size_t called = outermost_group(topology_, hop.to_group);
      add_unique(order, called);
      if (hop.from.is_group) callers[called].insert(outermost_group(topology_, hop.from.index));
    }
    const auto first = std::ssize(rows_);
    for (const std::size_t group : order) add_group_row(group);
    arrange_in_layers(std::span(rows_.begin() + first, rows_.end()), callers);
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      if (g != first_shard(topology_, g)) continue;
      const std::size_t outer = outermost_group(topology_, g);
      if (contains(order, outer)) continue;
      order.push_back(outer);
      is_device_group(topology_, topology_.groups[outer]) ? device_groups_.push_back(outer)
                                                          : add_group_row(outer);
    }
  }

  /// Adds each guest that is in no group to the row of its first host.
  void add_ungrouped_guests() {
    std::map<std::size_t, DiagramRowContents*> row_by_component;
    for (DiagramRowContents& row : rows_) {
      for (const std::size_t c : row.components()) row_by_component[c] = &row;
    }
    for (std::size_t c = 0; c < is_embedded_.size(); ++c) {
      if (mark_placed_if_new(c))
        row_by_component.at(topology_.components[c].candidate_hosts.front())->guests.push_back(c);
    }
  }

  /// Adds one row of network devices per hop count from the clients. sw-1, sw-2, … stay together.
  void add_network_device_rows() {
    const std::vector<std::size_t> distance = hop_counts_from_clients(topology_);
    const std::vector<std::size_t> devices = take_unplaced_components_if(
        [](const auto& c) { return c.has_network_role(NetworkRole::forwarder); });
    std::map<std::string, std::size_t> min_distance_by_stem;
    for (const std::size_t device : devices) {
      const std::string stem = name_without_numbering(topology_.components[device].name);
      std::size_t& min_distance = min_distance_by_stem.try_emplace(stem, kNotReached).first->second;
      min_distance = std::min(min_distance, distance[device]);
    }
    std::map<std::size_t, std::vector<std::size_t>> by_distance;
    for (const std::size_t device : devices) {
      const std::size_t min_distance =
          min_distance_by_stem[name_without_numbering(topology_.components[device].name)];
      by_distance[min_distance == kNotReached ? 0 : min_distance].push_back(device);
    }
    for (auto& entry : by_distance) {
      const auto is_farther = [&](const DiagramRowContents& row) {
        return row.group && std::ranges::all_of(row.components(), [&](std::size_t component) {
                 return distance[component] > entry.first;
               });
      };
      rows_.insert(
          std::ranges::find_if(rows_, is_farther),
          {"row:devices-" + std::to_string(entry.first), {}, device_sections(entry.second)});
    }
  }

  /// Gives each group of devices, such as a firewall pair, a frame within the row.
  std::vector<DiagramRowContents::MemberSection> device_sections(std::vector<std::size_t> devices) {
    std::vector<DiagramRowContents::MemberSection> sections;
    std::erase_if(device_groups_, [&](std::size_t g) {
      std::vector<std::size_t> members;
      for (const std::size_t c : topology_.groups[g].component_members()) {
        if (std::erase(devices, c) > 0) members.push_back(c);
      }
      if (!members.empty()) sections.push_back({g, members});
      return !members.empty();
    });
    if (!devices.empty()) sections.push_back({{}, std::move(devices)});
    return sections;
  }

  void add_host_rows() {
    std::vector<std::size_t> with_chips;
    for (std::size_t guest = 0; guest < is_embedded_.size(); ++guest) {
      for (const std::size_t host : topology_.components[guest].candidate_hosts) {
        if (is_embedded_[guest] && mark_placed_if_new(host)) with_chips.push_back(host);
      }
    }
    std::ranges::sort(with_chips);
    add_row(rows_.end(), "hosts", with_chips);
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      std::vector<std::size_t> hosts;
      for (const std::size_t guest : rows_[r].components()) {
        for (const std::size_t host : topology_.components[guest].candidate_hosts) {
          if (mark_placed_if_new(host)) hosts.push_back(host);
        }
      }
      std::ranges::sort(hosts);
      add_row(rows_.begin() + static_cast<std::ptrdiff_t>(r) + 1, "hosts-" + rows_[r].collapse_key,
              hosts);
    }
  }

  const Topology& topology_;
  const std::vector<bool>& is_embedded_;
  std::vector<bool> is_component_placed_;
  std::vector<std::size_t> device_groups_;  ///< off the request path, and not yet in a row
  std::vector<DiagramRowContents> rows_;
};

}  // namespace

std::vector<std::size_t> DiagramRowContents::components() const {
  std::vector<std::size_t> result;
  for (const MemberSection& section : member_sections) append(result, section.components);
  return result;
}

std::vector<DiagramRowContents> assign_rows(const Topology& topology,
                                            std::vector<bool> is_embedded) {
  is_embedded.resize(topology.components.size());
  return RowAssigner(topology, is_embedded).build();
}

std::size_t outermost_group(const Topology& topology, std::size_t group) {
  group = first_shard(topology, group);
  for (std::size_t outer = 0; outer < topology.groups.size(); ++outer) {
    if (contains(topology.groups[outer].members, ComponentOrGroupRef{true, group}))
      return outermost_group(topology, outer);
  }
  return group;
}

}  // namespace nines
