#include "gui/break_it/network_cuts.hpp"

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/edmonds_karp_max_flow.hpp>

#include "engine/base/reachable.hpp"

namespace nines {
namespace {

using FlowGraphTraits = boost::adjacency_list_traits<boost::vecS, boost::vecS, boost::directedS>;
using FlowGraph = boost::adjacency_list<
    boost::vecS, boost::vecS, boost::directedS, boost::no_property,
    boost::property<
        boost::edge_capacity_t, long,
        boost::property<boost::edge_residual_capacity_t, long,
                        boost::property<boost::edge_reverse_t, FlowGraphTraits::edge_descriptor>>>>;

/// Returns, for each component, whether it is a network node in `domain`.
std::vector<bool> is_in_domain_by_component(const Topology& topology, std::size_t domain) {
  std::vector<bool> is_member(topology.components.size(), false);
  const auto members = topology.members_by_domain();
  const auto it = members.find(domain);
  if (it == members.end()) return is_member;
  for (const std::size_t c : it->second) is_member[c] = topology.components[c].is_network_node();
  return is_member;
}

}  // namespace

std::vector<std::size_t> min_cut_links(const Topology& topology, std::size_t domain,
                                       std::size_t other_domain) {
  const std::vector<bool> in_domain = is_in_domain_by_component(topology, domain);
  const std::vector<bool> in_other_domain = is_in_domain_by_component(topology, other_domain);
  const std::size_t count = topology.components.size();
  const std::size_t source = count;
  const std::size_t sink = count + 1;
  FlowGraph graph(count + 2);
  auto capacity = boost::get(boost::edge_capacity, graph);
  auto reverse = boost::get(boost::edge_reverse, graph);
  const auto add_edge_pair = [&](std::size_t a, std::size_t b, long forward_capacity,
                                 long backward_capacity) {
    const auto forward = boost::add_edge(a, b, graph).first;
    const auto backward = boost::add_edge(b, a, graph).first;
    capacity[forward] = forward_capacity;
    capacity[backward] = backward_capacity;
    reverse[forward] = backward;
    reverse[backward] = forward;
  };
  const auto infinite_capacity = static_cast<long>(count) + 1;
  const auto carries_traffic = [&](std::size_t c) {
    return in_domain[c] || in_other_domain[c] || topology.components[c].forwards_traffic;
  };
  for (std::size_t c = 0; c < count; ++c) {
    if (in_domain[c] && in_other_domain[c]) return {};  // in both domains, so no cut exists
    if (in_domain[c]) add_edge_pair(source, c, infinite_capacity, 0);
    if (in_other_domain[c]) add_edge_pair(c, sink, infinite_capacity, 0);
    const std::vector<std::size_t>& ends = topology.components[c].link_end_components;
    if (ends.size() == 2 && carries_traffic(ends[0]) && carries_traffic(ends[1]))
      add_edge_pair(ends[0], ends[1], 1, 1);
  }
  boost::edmonds_karp_max_flow(graph, source, sink);
  // The vertices that the source reaches in the residual graph form one side of the minimum cut.
  auto residual = boost::get(boost::edge_residual_capacity, graph);
  const auto reached = reachable_from<std::size_t>({source}, [&](std::size_t vertex, auto& next) {
    for (auto [edge, end] = boost::out_edges(vertex, graph); edge != end; ++edge) {
      if (residual[*edge] != 0) next.push_back(boost::target(*edge, graph));
    }
  });
  std::vector<std::size_t> cut;
  for (std::size_t c = 0; c < count; ++c) {
    const std::vector<std::size_t>& ends = topology.components[c].link_end_components;
    if (ends.size() != 2 || !carries_traffic(ends[0]) || !carries_traffic(ends[1])) continue;
    if (reached.contains(ends[0]) != reached.contains(ends[1])) cut.push_back(c);
  }
  return cut;
}

std::vector<std::size_t> links_crossing_domain_boundary(const Topology& topology,
                                                        std::size_t domain) {
  const std::vector<bool> is_member = is_in_domain_by_component(topology, domain);
  std::vector<std::size_t> links;
  for (std::size_t c = 0; c < topology.components.size(); ++c) {
    const std::vector<std::size_t>& ends = topology.components[c].link_end_components;
    if (ends.size() == 2 && is_member[ends[0]] != is_member[ends[1]]) links.push_back(c);
  }
  return links;
}

}  // namespace nines
