// Tests usable sizes against the products' rules, and how full hosts and storage are.
#include "topologies/features/replication/fill.hpp"

#include <string>

#include <fmt/format.h>

#include "tests/support/support.hpp"

namespace nines::test::fill_test {
namespace {

struct Layout {
  const char* name;
  int hosts;
  int disks;  ///< of 10 TB
  const char* keys;
  double usable_tb;
};

// ZFS: see the test of RAID-Z.
// MinIO: each set holds its data disks (docs/erasure/storage-class).
// Ceph: the raw size is the data times (k + m) / k, or times the copies
// (doc/rados/operations/erasure-code).
constexpr Layout kLayouts[] = {
    {"mirror of three", 1, 3, "policy: raid, level: 1", 10},
    {"RAID 5", 1, 8, "policy: raid, level: 5", 70},
    {"RAID 10", 1, 12, "policy: raid, level: 10", 60},
    {"RAID 60", 1, 24, "policy: raid, level: 60, set_size: 12", 200},
    {"two raidz2 vdevs", 1, 12, "policy: raid, parity: 2, set_size: 6", 80},
    {"raidz3", 1, 11, "policy: raid, parity: 3", 80},
    {"raidz2 of twelve", 1, 12, "policy: raid, parity: 2", 120.0 * 32 / 42},
    {"the same with large records", 1, 12, "policy: raid, parity: 2, record_size: 1MB",
     120.0 * 256 / 309},
    {"the same across hosts", 12, 12, "policy: raid, parity: 2", 100},
    {"MinIO, EC:4", 4, 32, "policy: raid, parity: 4, set_size: 16", 240},
    {"Ceph, three copies", 4, 12, "policy: pool, replicas: 3", 40},
    {"Ceph, 4 + 2", 12, 144, "policy: pool, parity: 2, set_size: 6", 960},
    {"Ceph, 8 + 3", 11, 44, "policy: pool, parity: 3, set_size: 11", 320},
    // Each host holds a copy of everything, so the smallest decides.
    {"Ceph, three unequal hosts", 3, 8, "policy: pool, replicas: 3", 20},
    {"Ceph in one host", 1, 6, "policy: pool, replicas: 2, across: disk-*", 30}};

TEST(UsableSize, FollowsTheRulesOfTheProducts) {
  for (const Layout& layout : kLayouts) {
    const std::vector<Fill> fill =
        compute_fill(topology_from_yaml(fmt::format(R"(nines: 1
components:
  host-[1..{}]: {{}}
  disk-[1..{}]: {{part: hard-disk, disk_size: 10TB, runs_on: {{hosts: host-*, moves: false}}}}
groups: {{store: {{{}, members: disk-*, rebuild: 1d, restore: 1d}}}}
services: {{s: {{through: store}}}}
)",
                                                    layout.hosts, layout.disks, layout.keys)));
    ASSERT_EQ(fill.size(), 1U) << layout.name;
    EXPECT_NEAR(fill[0].today.all_working.capacity / 1e12, layout.usable_tb, 1e-9) << layout.name;
  }
}

/// Lays out one record sector by sector: parity, then a row of data, and at last the padding.
TEST(UsableSize, OfRaidzIsWhatItsRecordsLeave) {
  for (const int record_sectors : {4, 32, 256}) {
    for (int parity = 1; parity <= 3; ++parity) {
      for (int width = parity + 1; width <= 16; ++width) {
        int sectors = 0;
        for (int written = 0; written < record_sectors; ++written, ++sectors) {
          if (sectors % width == 0) sectors += parity;
        }
        while (sectors % (parity + 1) != 0) ++sectors;
        const std::vector<Fill> fill = compute_fill(topology_from_yaml(fmt::format(
            R"(nines: 1
components: {{"disk-[1..{}]": {{part: hard-disk, disk_size: 1TB}}}}
groups: {{tank: {{policy: raid, members: disk-*, parity: {}, record_size: {}kB, rebuild: 1d,
                restore: 1d}}}}
services: {{s: {{through: tank}}}}
)",
            width, parity, 4 * record_sectors)));
        EXPECT_NEAR(fill.at(0).today.all_working.capacity / 1e12,
                    1.0 * width * record_sectors / sectors, 1e-9)
            << width << " disks, parity " << parity;
      }
    }
  }
}

TEST(UsableSize, OfARaidSetIsLimitedByItsSmallestDisk) {
  const std::vector<Fill> fill = compute_fill(topology_from_yaml(R"(nines: 1
components:
  disk-[1..5]: {part: hard-disk}
  disk-6: {part: hard-disk, disk_size: 4TB}
groups:
  tank: {policy: raid, members: disk-*, disk_size: 10TB, parity: 1, set_size: 3, rebuild: 1d,
         restore: 1d}
services: {s: {through: tank}}
)"));
  EXPECT_DOUBLE_EQ(fill.at(0).today.all_working.capacity, 2 * 10e12 + 2 * 4e12);
}

TEST(Fill, CountsGrowthAndTheLossOfAHost) {
  const std::vector<Fill> fill = compute_fill(topology_from_yaml(R"(nines: 1
components:
  pve-[1..4]: {room: {cpu: 192, memory: 496GB}}
  osd-[1..12]: {disk_size: 7.68TB, runs_on: {hosts: pve-*, moves: false, cpu: 1, memory: 8GB}}
  vm: {count: 40, growth: 10 %/y, data: 250GB, data_on: ceph,
       runs_on: {hosts: pve-*, cpu: 4, memory: 16GB}}
groups: {ceph: {policy: pool, members: osd-*, replicas: 3, rebuild: 100MB/s}}
services: {office: {through: vm}}
costs: {lifetime: 5y}
)"));
  ASSERT_EQ(fill.size(), 3U);
  // The fifth year ends with 65 guests. A lost host takes its three disks along.
  const double expected[3][4] = {{172.0 / 768, 169.0 / 576, 272.0 / 768, 269.0 / 576},
                                 {736.0 / 1984, 712.0 / 1488, 1136.0 / 1984, 1112.0 / 1488},
                                 {30 / 92.16, 30 / 69.12, 48.75 / 92.16, 48.75 / 69.12}};
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_NEAR(fill[i].today.all_working.share(), expected[i][0], 1e-12);
    EXPECT_NEAR(fill[i].today.after_worst_failure->share(), expected[i][1], 1e-12);
    EXPECT_NEAR(fill[i].at_end.all_working.share(), expected[i][2], 1e-12);
    EXPECT_NEAR(fill[i].at_end.after_worst_failure->share(), expected[i][3], 1e-12);
    EXPECT_EQ(fill[i].worst_failure, "pve-1");
  }
}

TEST(Fill, CountsEveryReplicaOfADatabaseAndEachBackupOnce) {
  const std::vector<Fill> fill = compute_fill(topology_from_yaml(R"(nines: 1
components:
  disk-[1..4]: {part: hard-disk, disk_size: 4TB}
  db-[1..2]: {data: 1TB, data_on: array, mttf: 1y, mttr: 1h}
  nas: {kind: storage, disk_size: 10TB}
groups:
  array: {policy: raid, level: 10, members: disk-*, rebuild: 8h, restore: 1d}
  db:
    {policy: primary_replica, members: db-*, replication: {mode: synchronous},
     backup: {every: 1d, restore: 4h, by: nas}}
services: {s: {through: db}}
)"));
  ASSERT_EQ(fill.size(), 2U);
  EXPECT_DOUBLE_EQ(fill[0].today.all_working.share(), 2.0 / 8);
  EXPECT_DOUBLE_EQ(fill[1].today.all_working.share(), 1.0 / 10);
}

}  // namespace
}  // namespace nines::test::fill_test
