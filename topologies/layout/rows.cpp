#include "topologies/layout/rows.hpp"

#include <algorithm>
#include <deque>
#include <map>

#include "engine/base/lists.hpp"
#include "topologies/layout/connections.hpp"

namespace nines {
namespace {

constexpr std::size_t kNotReached = SIZE_MAX;

std::size_t first_shard(const Topology& topology, std::size_t group) {
  const auto& shard = topology.groups[group].shard;
  return shard ? group - shard->number : group;
}

/// By component: the number of links between it and the nearest client.
std::vector<std::size_t> links_from_clients(const Topology& topology) {
  const std::vector<TopologyComponent>& all = topology.components;
  std::vector<std::vector<std::size_t>> neighbours(all.size());
  std::vector<std::size_t> distance(all.size(), kNotReached);
  std::deque<std::size_t> next;
  for (std::size_t c = 0; c < all.size(); ++c) {
    if (all[c].between.size() == 2) {
      neighbours[all[c].between[0]].push_back(all[c].between[1]);
      neighbours[all[c].between[1]].push_back(all[c].between[0]);
    }
    if (!all[c].is(Part::client)) continue;
    distance[c] = 0;
    next.push_back(c);
  }
  for (; !next.empty(); next.pop_front()) {
    for (const std::size_t other : neighbours[next.front()]) {
      if (distance[other] != kNotReached) continue;
      distance[other] = distance[next.front()] + 1;
      next.push_back(other);
    }
  }
  return distance;
}

class RowFinder {
 public:
  explicit RowFinder(const Topology& topology)
      : topology_(topology), placed_(topology.components.size(), false) {}

  std::vector<RowPlan> rows() {
    add_row(rows_.end(), "clients", take([](const auto& c) { return c.is(Part::client); }));
    add_groups();
    add_devices();
    add_hosts();
    add_row(rows_.end(), "servers", take([](const auto& c) { return !c.is(Part::storage); }));
    add_row(rows_.end(), "storage", take([](const auto&) { return true; }));
    return std::move(rows_);
  }

 private:
  bool claim(std::size_t part) {
    if (placed_[part] || !topology_.components[part].in_graph()) return false;
    placed_[part] = true;
    return true;
  }

  template <class Fits>
  std::vector<std::size_t> take(Fits fits) {
    std::vector<std::size_t> parts;
    for (std::size_t c = 0; c < placed_.size(); ++c) {
      if (fits(topology_.components[c]) && claim(c)) parts.push_back(c);
    }
    return parts;
  }

  void add_row(std::vector<RowPlan>::iterator at, const std::string& name,
               std::vector<std::size_t> parts) {
    if (!parts.empty()) rows_.insert(at, {"row:" + name, {}, {{{}, std::move(parts)}}});
  }

  void add_sections(RowPlan& row, std::size_t group) {
    RowPlan::Section own{group == row.group ? std::nullopt : std::optional(group), {}};
    const std::vector<Ref>& members = topology_.groups[group].all_members();
    for (const Ref member : members) {
      if (!member.group && claim(member.index)) own.parts.push_back(member.index);
    }
    if (!own.parts.empty()) row.sections.push_back(std::move(own));
    for (const Ref member : members) {
      if (member.group) add_sections(row, first_shard(topology_, member.index));
    }
  }

  void add_groups() {
    std::vector<std::size_t> order;
    for (const Hop& hop : hops_of(topology_)) add_once(order, outermost(topology_, hop.to));
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      if (g == first_shard(topology_, g)) add_once(order, outermost(topology_, g));
    }
    for (const std::size_t group : order) {
      rows_.push_back({topology_.groups[group].whole_name(), group, {}});
      add_sections(rows_.back(), group);
    }
  }

  /// Devices that are called alike stand side by side, and so do those equally far from the users.
  void add_devices() {
    const std::vector<std::size_t> distance = links_from_clients(topology_);
    const std::vector<std::size_t> devices =
        take([](const auto& c) { return c.is(Part::forwarder); });
    std::map<std::string, std::size_t> nearest;
    for (const std::size_t device : devices) {
      const std::string stem = stem_of(topology_.components[device].name);
      std::size_t& least = nearest.try_emplace(stem, kNotReached).first->second;
      least = std::min(least, distance[device]);
    }
    std::map<std::size_t, std::vector<std::size_t>> by_distance;
    for (const std::size_t device : devices) {
      const std::size_t least = nearest[stem_of(topology_.components[device].name)];
      by_distance[least == kNotReached ? 0 : least].push_back(device);
    }
    for (auto& entry : by_distance) {
      const auto is_behind = [&](const RowPlan& row) {
        return row.group && std::ranges::all_of(row.parts(), [&](std::size_t part) {
                 return distance[part] > entry.first;
               });
      };
      add_row(std::ranges::find_if(rows_, is_behind), "devices-" + std::to_string(entry.first),
              std::move(entry.second));
    }
  }

  void add_hosts() {
    for (std::size_t r = 0; r < rows_.size(); ++r) {
      std::vector<std::size_t> hosts;
      for (const std::size_t guest : rows_[r].parts()) {
        for (const std::size_t host : topology_.components[guest].hosts) {
          if (claim(host)) hosts.push_back(host);
        }
      }
      std::ranges::sort(hosts);
      add_row(rows_.begin() + static_cast<std::ptrdiff_t>(r) + 1, "hosts-" + rows_[r].key, hosts);
    }
  }

  const Topology& topology_;
  std::vector<bool> placed_;
  std::vector<RowPlan> rows_;
};

}  // namespace

std::vector<std::size_t> RowPlan::parts() const {
  std::vector<std::size_t> all;
  for (const Section& section : sections) append(all, section.parts);
  return all;
}

std::vector<RowPlan> rows_of(const Topology& topology) { return RowFinder(topology).rows(); }

std::size_t outermost(const Topology& topology, std::size_t group) {
  group = first_shard(topology, group);
  for (std::size_t outer = 0; outer < topology.groups.size(); ++outer) {
    if (contains(topology.groups[outer].members, Ref{true, group}))
      return outermost(topology, outer);
  }
  return group;
}

std::string stem_of(const std::string& name) {
  const std::size_t dash = name.rfind('-');
  const std::string head = dash != std::string::npos && name.size() - dash <= 5 && dash > 0
                               ? name.substr(0, dash)
                               : name;
  const std::size_t last = head.find_last_not_of("0123456789-");
  return last == std::string::npos ? name : head.substr(0, last + 1);
}

}  // namespace nines
