// Tests storage pools against scripted faults with known outcomes.
#include <cmath>
#include <set>
#include <string>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "models/compiled/pool_layout.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::pool_test {
namespace {

/// Returns a pool of disks of 1 TB that fail only by `faults`.
std::string scripted_pool(int hosts, int disks, const std::string& keys,
                          const std::string& faults) {
  return fmt::format(R"(nines: 1
components:
  host-[1..{}]: {{kind: node}}
  osd-[1..{}]:
    disk_size: 1TB
    failures: {{dead: {{mttf: never, mttr: 1h, destroys_data: true}}}}
    runs_on: {{hosts: host-*, moves: false}}
groups: {{ceph: {{policy: pool, members: osd-*, {}}}}}
services: {{s: {{through: ceph}}}}
faults: [{}]
)",
                     hosts, disks, keys, faults);
}

std::string fault(const char* of, double at_h, double for_h, const char* mode = "") {
  return fmt::format("{{of: {}, when: {{at: {}h}}, for: {}h{}}}, ", of, at_h, for_h, mode);
}
std::string dead_disk(const char* of, double at_h) { return fault(of, at_h, 50, ", mode: dead"); }

struct Harm {
  double downtime_h = 0.0;
  double losses = 0.0;
};

Harm harm_of(const std::string& yaml, double horizon_s = 100 * kHour_s) {
  const SimulatedTopology run = run_topology(yaml, fixed_runs(horizon_s, 1));
  return {run.summary().downtime_and_outage_sums.x / kHour_s,
          run.outcome.summary.groups.back().total_data_losses.x};
}

/// One host is lost at 1 h and another at 2 h, so the outage ends with the first one's rebuild.
double hours_until_first_host_is_rebuilt(int hosts, int disks, const std::string& keys) {
  const std::string faults = fault("host-1", 1, 90) + fault("host-2", 2, 90);
  return 1.0 + harm_of(scripted_pool(hosts, disks, keys, faults)).downtime_h;
}

TEST(PoolRebuild, BeginsAfterTheEvictionAndTakesItsTime) {
  EXPECT_NEAR(
      hours_until_first_host_is_rebuilt(8, 8, "replicas: 3, evicted_after: 30min, rebuild: 4h"),
      4.5, 1e-6);
}

TEST(PoolRebuild, ItsRateFollowsFromTheDisksThatTakePart) {
  // Each of 10 disks holds 0.6 TB. Nine disks write 10 MB/s for an hour, and then eight share two
  // rebuilds.
  const double left_bytes = 0.6e12 - 9 * 10e6 * kHour_s;
  EXPECT_NEAR(hours_until_first_host_is_rebuilt(
                  10, 10, "replicas: 3, data: 2TB, evicted_after: 0s, rebuild: 10MB/s"),
              1.0 + left_bytes / (4 * 10e6) / kHour_s, 1e-6);
}

TEST(PoolRebuild, AnErasureCodeReadsEveryDataPiece) {
  const double left_bytes = 0.6e12 - 9 * 10e6 / 4 * kHour_s;
  EXPECT_NEAR(hours_until_first_host_is_rebuilt(
                  10, 10, "parity: 2, set_size: 6, data: 4TB, evicted_after: 0s, rebuild: 10MB/s"),
              1.0 + left_bytes / (10e6 * 8 / 4 / 2) / kHour_s, 1e-6);
}

TEST(PoolRebuild, NeedsASpareHostAndRoom) {
  const std::string faults = fault("host-1", 1, 90) + fault("host-2", 20, 5);
  const auto downtime_h = [&](int hosts, const char* data) {
    const std::string keys = fmt::format("replicas: 3, rebuild: 1h, data: {}", data);
    return harm_of(scripted_pool(hosts, hosts, keys, faults)).downtime_h;
  };
  EXPECT_EQ(downtime_h(4, "0.89TB"), 0.0);
  EXPECT_NEAR(downtime_h(4, "0.91TB"), 5.0, 1e-9);  // three disks would be over 90 % full
  EXPECT_NEAR(downtime_h(3, "0.1TB"), 5.0, 1e-9);
}

TEST(PoolRebuild, SparesAWholeRack) {
  const std::string yaml = R"(nines: 1
domains: {"rack-[1..4]": {}}
components:
  host-[1..4]: {domain: {spread: rack-*}}
  osd-[1..4]: {runs_on: {hosts: host-*, moves: false}}
groups: {ceph: {policy: pool, members: osd-*, replicas: 3, across: rack-*, rebuild: 1h}}
services: {s: {through: ceph}}
faults: [)";
  const std::string second = fault("host-2", 20, 5) + "]\n";
  EXPECT_EQ(harm_of(yaml + fault("host-1", 1, 90) + second).downtime_h, 0.0);
  // The second host then stops the pool until its own disk is evicted and rebuilt.
  EXPECT_NEAR(harm_of(yaml + fault("rack-1", 1, 90) + second).downtime_h, 70.0 / 60, 1e-9);
}

TEST(PoolLoss, NeedsAllPiecesOfOnePlacementGroupToBeDestroyed) {
  const auto harm = [](const char* third, double at_h) {
    const std::string faults =
        dead_disk("osd-1", 1) + dead_disk("osd-2", 2) + dead_disk(third, at_h);
    return harm_of(
        scripted_pool(6, 12, "replicas: 3, shards: 4096, rebuild: 4h, restore: 10h", faults));
  };
  EXPECT_EQ(harm("osd-3", 3).losses, 1.0);
  EXPECT_NEAR(harm("osd-3", 3).downtime_h, 1.0 + 10.0, 1e-9);
  EXPECT_EQ(harm("osd-7", 3).losses, 0.0);    // in the host of osd-1
  EXPECT_EQ(harm("osd-3", 5.5).losses, 0.0);  // osd-1 has been rebuilt
}

TEST(StalePieces, ServeNothingUntilTheyHaveCaughtUp) {
  const auto downtime_h = [](const char* keys, double second_at_h) {
    return harm_of(scripted_pool(2, 2, fmt::format("replicas: 2, rebuild: 4h, {}", keys),
                                 fault("host-1", 1, 4) + fault("host-2", second_at_h, 7)))
        .downtime_h;
  };
  EXPECT_NEAR(downtime_h("", 3), 7.0, 1e-9);
  EXPECT_NEAR(downtime_h("", 1), 4.0, 1e-9);  // neither has missed a write when the first returns
  EXPECT_EQ(downtime_h("", 5.5), 0.0);
  EXPECT_NEAR(downtime_h("catch_up: 1h", 5.5), 7.0, 1e-9);
  EXPECT_EQ(downtime_h("catch_up: 1h", 6.5), 0.0);
  EXPECT_NEAR(downtime_h("block_size: 128MB", 3), 2.0, 1e-9);
}

TEST(StalePieces, CannotReplaceDestroyedOnes) {
  const auto losses = [](const char* scheme, const std::string& faults) {
    return harm_of(scripted_pool(6, 6, fmt::format("{}, rebuild: 9h", scheme), faults)).losses;
  };
  const std::string two_disks = dead_disk("osd-2", 2) + dead_disk("osd-3", 3);
  for (const char* scheme : {"replicas: 3", "parity: 2, set_size: 6"}) {
    EXPECT_EQ(losses(scheme, fault("host-1", 1, 4) + two_disks), 1.0) << scheme;
    EXPECT_EQ(losses(scheme, fault("host-1", 1, 0.5) + two_disks), 0.0) << scheme;
    // With the first disk dead, the pool takes no writes that the host could miss.
    EXPECT_EQ(losses(scheme, fault("host-1", 2.5, 4) + two_disks), 0.0) << scheme;
  }
}

TEST(Blocks, KeepThreeCopiesInExactlyTwoRacks) {
  std::vector<PoolLayout::Disk> disks;
  for (std::uint32_t d = 0; d < 24; ++d) disks.push_back({1e13, d % 12, d % 3});
  const PoolLayout layout = PoolLayout::of_blocks(disks, {1, 2, 1}, 134e6, 5e13);
  EXPECT_TRUE(layout.any_group_lacks_more_than(2, {0, 1, 3}));
  EXPECT_FALSE(layout.any_group_lacks_more_than(2, {0, 1, 2}));       // three racks
  EXPECT_FALSE(layout.any_group_lacks_more_than(2, {0, 3, 6, 9}));    // one rack
  EXPECT_FALSE(layout.any_group_lacks_more_than(2, {0, 1, 12, 13}));  // two hosts
}

TEST(Blocks, CoverAsManySetsOfDisksAsIndependentDrawsWould) {
  std::vector<PoolLayout::Disk> disks;
  for (std::uint32_t d = 0; d < 60; ++d) disks.push_back({1e13, d % 20});
  const double sets = 60.0 * 57 * 54 / 6;
  const PoolLayout layout = PoolLayout::of_blocks(disks, {1, 2, 1}, 1e6, 0.5 * sets * 1e6);
  double covered = 0.0;
  for (std::uint32_t a = 0; a < 60; ++a) {
    for (std::uint32_t b = 0; b < a; ++b) {
      for (std::uint32_t c = 0; c < b; ++c)
        covered += layout.any_group_lacks_more_than(2, {c, b, a}) ? 1.0 : 0.0;
    }
  }
  EXPECT_NEAR(covered / sets, 1.0 - std::exp(-0.5), 0.014);
}

TEST(PoolGrowth, StopsThePoolAt95PerCent) {
  // 0.9 TB pass 0.95 TB after six months of 1 %.
  const std::string keys = "replicas: 3, rebuild: 1h, data: 0.9TB, growth: 1 %/month";
  EXPECT_NEAR(harm_of(scripted_pool(3, 3, keys, fault("host-1", 1, 1)), kYear_s).downtime_h, 4380.0,
              1e-6);
}

TEST(PoolNetwork, AHostThatIsCutOffCountsAsDown) {
  const std::string yaml = R"(nines: 1
components:
  users: {kind: client}
  sw: {kind: switch}
  host-[1..5]: {kind: node}
  osd-[1..5]: {runs_on: {hosts: host-*, moves: false}}
links:
  access: {between: [users, sw]}
  up: {between: [sw, host-*]}
groups: {ceph: {policy: pool, members: osd-*, replicas: 3, evicted_after: 1h, rebuild: 3h}}
services: {s: {through: ceph}}
faults: [)";
  EXPECT_NEAR(harm_of(yaml + fault("up.host-1", 1, 90) + fault("host-2", 2, 90) + "]\n").downtime_h,
              3.0, 1e-9);
}

TEST(PoolNetwork, NeedsMostMonitorsAndNotMostHosts) {
  const auto downtime_h = [](int monitors, const char* first, const char* second) {
    const std::string faults = fault(first, 1, 2) + fault(second, 1, 2);
    return harm_of(fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  sw: {{kind: switch}}
  host-[1..4]: {{kind: node}}
  osd-[1..4]: {{runs_on: {{hosts: host-*, moves: false}}}}
links:
  access: {{between: [users, sw]}}
  up: {{between: [sw, host-*]}}
groups: {{ceph: {{policy: pool, members: osd-*, replicas: 4, monitors: {}, rebuild: 3h}}}}
services: {{s: {{through: ceph}}}}
faults: [{}]
)",
                               monitors, faults))
        .downtime_h;
  };
  EXPECT_EQ(downtime_h(3, "up.host-3", "up.host-4"), 0.0);
  EXPECT_NEAR(downtime_h(3, "up.host-2", "up.host-3"), 2.0, 1e-9);
  EXPECT_NEAR(downtime_h(3, "host-2", "up.host-3"), 2.0, 1e-9);
  EXPECT_EQ(downtime_h(1, "up.host-2", "up.host-3"), 0.0);
  EXPECT_NEAR(downtime_h(1, "up.host-1", "up.host-4"), 2.0, 1e-9);
}

TEST(PoolLayout, SpreadsPiecesOverDomainsInProportionToTheSizeOfTheDisks) {
  std::vector<PoolLayout::Disk> disks;
  for (std::uint32_t d = 0; d < 120; ++d) disks.push_back({d < 60 ? 1.0 : 3.0, d % 30});
  const PoolLayout layout(disks, {1, 2, 2}, 4096);
  const PoolLayout::DiskList moved{0, 1, 2, 3};
  double on_large_disks = 0.0;
  for (std::size_t g = 0; g < layout.group_count(); ++g) {
    std::set<std::uint32_t> domains;
    for (const std::uint32_t disk : layout.pieces_of(g, moved)) {
      EXPECT_GT(disk, 3U);
      domains.insert(disks[disk].domain);
    }
    EXPECT_EQ(domains.size(), 3U);
    for (const std::uint32_t disk : layout.pieces_of(g)) on_large_disks += disk >= 60 ? 1.0 : 0.0;
  }
  EXPECT_NEAR(on_large_disks / (3 * 4096), 0.75, 0.02);
}

TEST(PoolLayout, FindsTheGroupsThatLackPiecesAsAScanOfAllGroupsDoes) {
  std::vector<PoolLayout::Disk> disks(40);
  for (std::uint32_t d = 0; d < disks.size(); ++d) disks[d].domain = d % 8;
  const PoolLayout layout(disks, {3, 2, 4}, 128);
  int found_count = 0;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    PoolLayout::DiskList missing;
    PoolLayout::DiskList moved;
    PoolLayout::DiskList wanted;
    for (std::uint32_t d = 0; d < disks.size(); ++d) {
      const std::uint64_t draw = d % 8 == seed % 16 ? seed % 3 : hash_mix(hash_mix(seed), d) % 14;
      if (draw == 0) wanted.push_back(d);
      if (draw < 2) missing.push_back(d);
      if (draw == 2 && seed % 4 != 0) moved.push_back(d);
    }
    const int count = 1 + static_cast<int>(seed % 5) % 3;
    std::multiset<PoolLayout::Pieces> expected;
    for (std::size_t group = 0; group < layout.group_count(); ++group) {
      const PoolLayout::Pieces pieces = layout.pieces_of(group, moved);
      const auto count_on = [&](const PoolLayout::DiskList& list) {
        return std::ranges::count_if(pieces,
                                     [&](auto d) { return std::ranges::contains(list, d); });
      };
      if (count_on(missing) >= count && count_on(wanted) > 0) expected.insert(pieces);
    }
    std::multiset<PoolLayout::Pieces> found;
    layout.any_group_lacking(count, wanted, missing, moved, [&](const PoolLayout::Pieces& pieces) {
      found.insert(pieces);
      return false;
    });
    EXPECT_TRUE(found == expected) << "seed " << seed;
    found_count += found.empty() ? 0 : 1;
  }
  EXPECT_GT(found_count, 200);
}

}  // namespace
}  // namespace nines::test::pool_test
