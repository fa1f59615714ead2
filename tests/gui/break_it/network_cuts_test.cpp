// Tests the choice of links that playback cuts to partition the network.
#include "gui/break_it/network_cuts.hpp"

#include <algorithm>

#include <gtest/gtest.h>

#include "topologies/loading/load.hpp"

namespace nines::network_cuts_test {
namespace {

TEST(NetworkCuts, MinCutIgnoresPathsThroughNodesThatDoNotForward) {
  const LoadResult loaded = load_topology("x.yaml", R"(
nines: 1
components:
  users: {kind: client}
  a: {kind: node, domain: A}
  b: {kind: node, domain: B}
  m: {kind: node}
  r: {kind: router}
links:
  am: {between: [a, m]}
  mb: {between: [m, b]}
  au: {between: [a, users]}
  ub: {between: [users, b]}
  ar-1: {between: [a, r]}
  ar-2: {between: [a, r]}
  rb: {between: [r, b]}
domains: {A: {}, B: {}}
groups: {g: {policy: active_active, members: [a, b, m]}}
services: {s: {from: users, through: g}}
)",
                                          "");
  ASSERT_TRUE(loaded.topology);
  const Topology& topology = *loaded.topology;

  const auto names = [&](const std::vector<std::size_t>& links) {
    std::vector<std::string> out;
    for (const std::size_t l : links) out.push_back(topology.components[l].name);
    return out;
  };
  const auto index_of = [&](const char* name) {
    const auto& components = topology.components;
    const auto has_name = [&](const TopologyComponent& c) { return c.name == name; };
    return static_cast<std::size_t>(std::find_if(components.begin(), components.end(), has_name) -
                                    components.begin());
  };
  const std::size_t a = index_of("domain:A");
  const std::size_t b = index_of("domain:B");
  EXPECT_EQ(names(min_cut_links(topology, a, b)), std::vector<std::string>{"rb"});
  EXPECT_EQ(links_crossing_domain_boundary(topology, a).size(), 4u);
}

}  // namespace
}  // namespace nines::network_cuts_test
