// Tests the parts of the platform layer that only Linux has.
#include <cmath>
#include <filesystem>
#include <fstream>
#include <string>
#include <thread>

#include <linux/magic.h>
#include <sched.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "engine/platform/linux/details.hpp"
#include "engine/platform/resources.hpp"

namespace nines::platform {
namespace {

TEST(UsableCores, FollowTheAffinityMask) {
  unsigned cores = 0;
  std::thread([&] {  // a new thread, so that the test's own affinity is unchanged
    cpu_set_t allowed;
    CPU_ZERO(&allowed);
    ASSERT_EQ(sched_getaffinity(0, sizeof allowed, &allowed), 0);
    int first = 0;
    while (!CPU_ISSET(first, &allowed)) ++first;
    CPU_ZERO(&allowed);
    CPU_SET(first, &allowed);
    ASSERT_EQ(sched_setaffinity(0, sizeof allowed, &allowed), 0);
    cores = usable_cores();
  })
      .join();
  EXPECT_EQ(cores, 1u);
}

/// The smallest quota between the process's cgroup and the root applies; see cgroups(7).
TEST(UsableCores, AreLimitedByTheCgroupQuota) {
  namespace fs = std::filesystem;
  const fs::path mount =
      fs::path(testing::TempDir()) / ("nines-cgroup-" + std::to_string(getpid()));
  const auto write = [&](const std::string& file, const std::string& text) {
    fs::create_directories((mount / file).parent_path());
    std::ofstream(mount / file) << text;
  };
  write("cpu.max", "max 100000\n");
  EXPECT_TRUE(std::isinf(cgroup_core_quota("0::/box/inner\n", mount.string())));
  write("box/cpu.max", "150000 100000\n");
  write("box/inner/cpu.max", "400000 100000\n");
  EXPECT_EQ(cgroup_core_quota("0::/box/inner\n", mount.string()), 1.5);
  // cgroup v1 in a container: the path is the host's, but only its last directory is mounted.
  write("cpu,cpuacct/cpu.cfs_quota_us", "50000\n");
  write("cpu,cpuacct/cpu.cfs_period_us", "100000\n");
  EXPECT_EQ(cgroup_core_quota("5:memory:/a\n4:cpu,cpuacct:/docker/1234\n", mount.string()), 0.5);
  write("cpu,cpuacct/cpu.cfs_quota_us", "-1\n");
  EXPECT_TRUE(std::isinf(cgroup_core_quota("4:cpu,cpuacct:/\n", mount.string())));
  EXPECT_TRUE(std::isinf(cgroup_core_quota("", mount.string())));
  fs::remove_all(mount);
}

TEST(FileSystems, CountAsLocalOnlyIfTheyAreKnown) {
  EXPECT_TRUE(is_local_file_system(EXT4_SUPER_MAGIC));
  EXPECT_TRUE(is_local_file_system(BTRFS_SUPER_MAGIC));
  EXPECT_FALSE(is_local_file_system(V9FS_MAGIC));
  EXPECT_FALSE(is_local_file_system(NFS_SUPER_MAGIC));
  EXPECT_FALSE(is_local_file_system(0x65735546 /*FUSE*/));
}

}  // namespace
}  // namespace nines::platform
