#include "topologies/structure/pool.hpp"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <utility>

namespace nines {
namespace {

/// Fills in the vertices of a pool and the links of its members.
class PoolNetworkBuilder {
 public:
  PoolNetworkBuilder(const StructureFunction& function, Pool& pool)
      : function_(function), components_(function.topology().components), pool_(pool) {
    vertex_by_component_[function.service().client_component] = Pool::kClientVertex;
    pool.vertices.push_back({pool.circuit.always()});
    const std::vector<std::vector<std::size_t>> forwarders = group_forwarders();
    for (const std::vector<std::size_t>& twins : forwarders) {
      std::vector<ConditionCircuit::Id> works;
      for (const std::size_t c : twins) {
        vertex_by_component_[c] = static_cast<std::uint32_t>(pool.vertices.size());
        works.push_back(pool.circuit.is_up_with_its_domains(c));
      }
      pool.vertices.push_back({pool.circuit.any_of(works)});
    }
    pool.vertices[Pool::kClientVertex].links = links_of(function.service().client_component);
    for (std::size_t v = 0; v < forwarders.size(); ++v)
      pool.vertices[v + 1].links = links_of(forwarders[v].front());
  }

  std::vector<Pool::Link> links_of_member(std::size_t c) {
    if (!function_.wiring().has_links || function_.is_direct_attached(c) ||
        function_.is_direct_attached(function_.service().client_component))
      return {{Pool::kClientVertex, pool_.circuit.always()}};
    const auto own_vertex = vertex_by_component_.find(c);
    if (own_vertex == vertex_by_component_.end()) return links_of(c);
    return {{own_vertex->second, pool_.circuit.always()}};
  }

 private:
  template <class Visit>
  void for_each_link(std::size_t c, const Visit& visit) {
    for (const std::size_t l : function_.links_that_carry_requests(c)) {
      const std::vector<std::size_t>& ends = components_[l].link_end_components;
      visit(ends[0] == c ? ends[1] : ends[0], pool_.circuit.is_up_with_local_dependencies(l));
    }
  }

  /// Groups the forwarders that have the same neighbours, and only links that never fail. Any one
  /// of them, such as one of sixteen spines, connects as much as all together.
  std::vector<std::vector<std::size_t>> group_forwarders() {
    std::vector<std::vector<std::size_t>> groups;
    std::map<std::vector<std::size_t>, std::size_t> group_by_neighbours;
    for (const std::size_t c : function_.links_and_forwarders()) {
      if (!function_.is_forwarder(c) || c == function_.service().client_component) continue;
      bool is_replaceable = !function_.is_terminal(c);
      std::vector<std::size_t> neighbours;
      for_each_link(c, [&](std::size_t neighbour, ConditionCircuit::Id works) {
        neighbours.push_back(neighbour);
        is_replaceable = is_replaceable && works == pool_.circuit.always();
      });
      std::ranges::sort(neighbours);
      const std::size_t group =
          is_replaceable
              ? group_by_neighbours.emplace(std::move(neighbours), groups.size()).first->second
              : groups.size();
      if (group == groups.size()) groups.emplace_back();
      groups[group].push_back(c);
    }
    return groups;
  }

  std::vector<Pool::Link> links_of(std::size_t c) {
    std::vector<Pool::Link> links;
    for_each_link(c, [&](std::size_t neighbour, ConditionCircuit::Id works) {
      const auto vertex = vertex_by_component_.find(neighbour);
      if (vertex != vertex_by_component_.end()) links.push_back({vertex->second, works});
    });
    std::sort(links.begin(), links.end());
    links.erase(std::unique(links.begin(), links.end()), links.end());
    return links;
  }

  const StructureFunction& function_;
  const std::vector<TopologyComponent>& components_;
  Pool& pool_;
  std::unordered_map<std::size_t, std::uint32_t> vertex_by_component_;
};

}  // namespace

std::optional<Pool> describe_as_pool(const StructureFunction& function,
                                     const ComponentsByElement& elements, std::size_t min_members) {
  const std::optional<std::size_t> g = function.only_required_group();
  if (!g) return std::nullopt;
  const Topology& topology = function.topology();
  const TopologyGroup& group = topology.groups[*g];
  // A hosted component is reached through its hosts, and the client is not reached at all.
  const auto is_hosted = [&](std::size_t c) {
    return !topology.components[c].candidate_hosts.empty();
  };
  if (group.members.size() < min_members || group.shard ||
      (function.wiring().has_links && std::ranges::any_of(function.terminals(), is_hosted)) ||
      std::ranges::count(group.members,
                         ComponentOrGroupRef{false, function.service().client_component}) > 0)
    return std::nullopt;
  Pool pool{.circuit = ConditionCircuit(function, elements), .element_count = elements.size()};
  pool.is_client_usable = pool.circuit.is_client_usable();
  PoolNetworkBuilder network(function, pool);
  const bool for_reads = function.service().paths[0].request_class == RequestClass::reads;
  const std::vector<int> votes = function.member_votes(*g, for_reads);
  std::size_t total_votes = 0;
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const std::size_t c = group.members[m].index;
    pool.members.push_back({pool.circuit.is_up_with_local_dependencies(c),
                            static_cast<std::uint32_t>(votes[m]), network.links_of_member(c)});
    total_votes += pool.members.back().votes;
  }
  constexpr std::size_t kMaxTotalVotes = 1'000'000;  // the analysis has tables by number of votes
  const std::size_t required = function.required_votes(*g, for_reads);
  if (required > total_votes || total_votes > kMaxTotalVotes) return std::nullopt;
  pool.spare_votes = static_cast<std::uint32_t>(total_votes - required);
  return pool;
}

std::vector<std::int64_t> unusable_votes_by_element(const Pool& pool) {
  const ConditionCircuit& circuit = pool.circuit;
  std::vector<std::vector<ConditionCircuit::Input>> readers(circuit.size());
  std::vector<std::int64_t> spare_weight(circuit.size());
  for (ConditionCircuit::Id id = 0; id < circuit.size(); ++id) {
    spare_weight[id] = std::int64_t{circuit[id].total_weight} - circuit[id].threshold;
    for (const ConditionCircuit::Input& input : circuit[id].inputs)
      readers[input.condition].push_back({id, input.weight});
  }
  std::vector<std::int64_t> votes_by_condition(circuit.size());
  for (const Pool::Member& member : pool.members)
    votes_by_condition[member.is_usable] += member.votes;
  std::vector<std::int64_t> result;
  for (ConditionCircuit::Id element = 0; element < pool.element_count; ++element) {
    std::vector<ConditionCircuit::Id> failed{element};
    std::int64_t votes = 0;
    for (std::size_t i = 0; i < failed.size(); ++i) {
      votes += votes_by_condition[failed[i]];
      for (const auto [gate, weight] : readers[failed[i]]) {
        if (spare_weight[gate] >= 0 && spare_weight[gate] < weight) failed.push_back(gate);
        spare_weight[gate] -= weight;
      }
    }
    for (const ConditionCircuit::Id id : failed) {
      for (const auto [gate, weight] : readers[id]) spare_weight[gate] += weight;
    }
    result.push_back(std::ranges::count(failed, pool.is_client_usable) > 0 ? -1 : votes);
  }
  return result;
}

}  // namespace nines
