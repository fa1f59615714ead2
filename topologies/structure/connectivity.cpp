#include "topologies/structure/connectivity.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "engine/base/lists.hpp"
#include "engine/base/reachable.hpp"

namespace nines {

ServiceConnectivity::ServiceConnectivity(const StructureFunction& function)
    : structure_function_(function),
      carries_requests_(function.topology().components.size(), 0),
      edges_(function.topology().components.size()),
      dependent_links_and_forwarders_(function.topology().components.size()),
      is_working_(function.topology().components.size(), 0),
      union_find_parent_(function.topology().components.size()) {
  find_relevant_links_and_forwarders();
  for (const std::size_t c : links_and_forwarders_) {
    const std::vector<std::size_t>& ends = function.topology().components[c].link_end_components;
    for (const std::size_t other : ends.empty() ? function.component_and_its_domains(c)
                                                : function.components_needed_to_be_usable(c)) {
      dependent_links_and_forwarders_[other].push_back(c);
    }
    if (ends.empty()) continue;
    edges_[ends[0]].push_back({c, ends[1]});
    edges_[ends[1]].push_back({c, ends[0]});
  }
}

void ServiceConnectivity::find_relevant_links_and_forwarders() {
  const std::vector<TopologyComponent>& components = structure_function_.topology().components;
  const auto other_end = [&](std::size_t link, std::size_t c) {
    const std::vector<std::size_t>& ends = components[link].link_end_components;
    return ends[0] == c ? ends[1] : ends[0];
  };
  std::vector<std::uint8_t> is_relevant(components.size(), 0);
  std::vector<std::size_t> worklist;
  for (const std::size_t c : structure_function_.wiring().links_and_forwarders) {
    if (!structure_function_.is_forwarder(c)) continue;
    is_relevant[c] = 1;
    worklist.push_back(c);
  }
  // A hosted terminal uses the links of its hosts.
  const std::set<std::size_t> end_points = reachable_from(
      structure_function_.terminals(),
      [&](std::size_t c, auto& next) { append(next, components[c].candidate_hosts); });
  for (const std::size_t c : end_points) is_relevant[c] = 1;
  // Prune forwarders with only one neighbour. That may turn the neighbour into a dead end too.
  while (!worklist.empty()) {
    const std::size_t c = worklist.back();
    worklist.pop_back();
    if (is_relevant[c] == 0 || end_points.contains(c)) continue;
    std::size_t neighbour = c;  // equals `c` until a neighbour is found
    bool has_two_neighbours = false;
    for (const std::size_t l : structure_function_.wiring().links_by_component[c]) {
      const std::size_t other = other_end(l, c);
      if (is_relevant[other] == 0 || other == neighbour) continue;
      has_two_neighbours = neighbour != c;
      neighbour = other;
      if (has_two_neighbours) break;
    }
    if (has_two_neighbours) continue;
    is_relevant[c] = 0;
    if (neighbour != c) worklist.push_back(neighbour);
  }
  for (const std::size_t c : structure_function_.wiring().links_and_forwarders) {
    const std::vector<std::size_t>& ends = components[c].link_end_components;
    const bool is_needed = ends.size() == 2
                               ? is_relevant[ends[0]] != 0 && is_relevant[ends[1]] != 0
                               : structure_function_.is_forwarder(c) && is_relevant[c] != 0;
    if (!is_needed) continue;
    links_and_forwarders_.push_back(c);
    carries_requests_[c] = 1;
  }
}

void ServiceConnectivity::update(const ComponentStates& up) {
  constexpr std::size_t kChunkSize = 64;
  bool changed = false;
  const bool is_first_call = component_states_.size() != up.size();
  if (is_first_call) {
    component_states_ = up;
    for (const std::size_t c : links_and_forwarders_) refresh_working_state(c);
    rebuild_union_find();
    return;
  }
  std::vector<std::size_t> affected;
  for (std::size_t begin = 0; begin < up.size(); begin += kChunkSize) {
    const std::size_t count = std::min(kChunkSize, up.size() - begin);
    if (std::memcmp(up.data() + begin, component_states_.data() + begin, count) == 0) continue;
    for (std::size_t c = begin; c < begin + count; ++c) {
      if (up[c] == component_states_[c]) continue;
      component_states_[c] = up[c];
      affected.insert(affected.end(), dependent_links_and_forwarders_[c].begin(),
                      dependent_links_and_forwarders_[c].end());
    }
  }
  for (const std::size_t c : affected) {
    const std::uint8_t was_working = is_working_[c];
    refresh_working_state(c);
    changed = changed || is_working_[c] != was_working;
  }
  if (changed) rebuild_union_find();
}

void ServiceConnectivity::refresh_working_state(std::size_t c) {
  const bool is_link = !structure_function_.topology().components[c].link_end_components.empty();
  is_working_[c] =
      (is_link ? structure_function_.is_up_with_local_dependencies(c, component_states_)
               : structure_function_.is_up_with_its_domains(c, component_states_))
          ? 1
          : 0;
}

void ServiceConnectivity::rebuild_union_find() {
  const std::vector<TopologyComponent>& components = structure_function_.topology().components;
  for (const std::size_t c : links_and_forwarders_) union_find_parent_[c] = c;
  for (const std::size_t l : links_and_forwarders_) {
    const std::vector<std::size_t>& ends = components[l].link_end_components;
    if (ends.empty() || is_working_[l] == 0 || is_working_[ends[0]] == 0 ||
        is_working_[ends[1]] == 0)
      continue;
    const std::size_t a = find_root(ends[0]);
    const std::size_t b = find_root(ends[1]);
    union_find_parent_[std::max(a, b)] = std::min(a, b);
  }
}

std::size_t ServiceConnectivity::find_root(std::size_t c) const {
  while (union_find_parent_[c] != c)
    c = union_find_parent_[c] = union_find_parent_[union_find_parent_[c]];
  return c;
}

/// True if `c` is a forwarder in the set of `set_root`, or has a working link into that set.
bool ServiceConnectivity::is_attached_to_forwarder_set(std::size_t set_root, std::size_t c) const {
  if (is_working_[c] != 0 && find_root(c) == set_root) return true;
  return std::any_of(edges_[c].begin(), edges_[c].end(), [&](const Edge& edge) {
    return is_working_[edge.link] != 0 && is_working_[edge.neighbour] != 0 &&
           find_root(edge.neighbour) == set_root;
  });
}

/// True if `other` reaches a usable host on which `guest` can run.
bool ServiceConnectivity::reaches_a_host_of(const TopologyComponent& guest,
                                            std::size_t other) const {
  const auto is_reached = [&](std::size_t host) {
    return structure_function_.is_up_with_local_dependencies(host, component_states_) &&
           (*this)(host, other);
  };
  return guest.spec->runs_on->moves.is(true)
             ? std::ranges::any_of(guest.candidate_hosts, is_reached)
             : is_reached(guest.candidate_hosts[guest.initial_host_index]);
}

bool ServiceConnectivity::operator()(std::size_t a, std::size_t b) const {
  if (a == b) return true;
  const std::vector<TopologyComponent>& components = structure_function_.topology().components;
  if (edges_[a].empty() && !components[a].candidate_hosts.empty())
    return reaches_a_host_of(components[a], b);
  if (edges_[b].empty() && !components[b].candidate_hosts.empty())
    return reaches_a_host_of(components[b], a);
  if (edges_[a].size() > edges_[b].size()) std::swap(a, b);
  if (is_working_[a] != 0 && is_attached_to_forwarder_set(find_root(a), b)) return true;
  return std::any_of(edges_[a].begin(), edges_[a].end(), [&](const Edge& edge) {
    if (is_working_[edge.link] == 0) return false;
    if (is_working_[edge.neighbour] != 0)
      return is_attached_to_forwarder_set(find_root(edge.neighbour), b);
    return edge.neighbour == b && is_working_[a] == 0;
  });
}

}  // namespace nines
