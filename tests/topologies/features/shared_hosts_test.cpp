// Tests components that share a list of hosts, which the reader resolves only once.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "topologies/features/hosting/host_clusters.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

/// Loads two pools of hosts, and the guests a, b and c with the given `hosts`.
LoadResult load_three_guests(const std::vector<std::string>& hosts) {
  std::string text =
      "nines: 1\ngroups: {g: {policy: active_active, members: [a, b, c]}}\n"
      "services: {s: {from: users, through: g}}\n"
      "types: {host: {failures: {f: {mttf: 1y, mttr: 1h}}}}\n"
      "components:\n  users: {kind: client}\n"
      "  x-[1..2]: {kind: node, type: host}\n  y-[1..3]: {kind: node, type: host}\n";
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    text += std::string("  ") + "abc"[i] +
            ": {kind: node, runs_on: {start: 1min, hosts: " + hosts[i] + "}}\n";
  }
  return load_topology("hosts.yaml", text, "");
}

TEST(SharedHosts, GuestsWithTheSameHostsFormOneCluster) {
  for (const auto& hosts : {std::vector<std::string>{"x-*", "x-*", "y-*"}, {"x-*", "y-*", "x-*"}}) {
    const LoadResult loaded = load_three_guests(hosts);
    ASSERT_TRUE(loaded.topology) << loaded.errors.front().message.english();
    const std::vector<TopologyHostCluster> clusters = find_host_clusters(*loaded.topology);
    ASSERT_EQ(clusters.size(), 2u);
    ASSERT_EQ(clusters[0].guests.size(), 2u);
    EXPECT_EQ(clusters[0].problem.guests[1].hosts, (std::vector<std::size_t>{0, 1}));
    EXPECT_EQ(clusters[1].problem.guests[0].hosts, (std::vector<std::size_t>{0, 1, 2}));
  }
}

TEST(SharedHosts, AWrongNameIsReportedWhereverItIsWritten) {
  for (const char* hosts : {"\"x-[1..3]\"", "[x-1, z]"})
    EXPECT_EQ(load_three_guests({hosts, hosts, hosts}).errors.size(), 3u) << hosts;
}

}  // namespace
}  // namespace nines
