#include "engine/base/cores.hpp"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <limits>
#include <sstream>
#include <thread>

#ifdef __linux__
#include <sched.h>
#endif

namespace nines {
namespace {

double read_core_quota(const std::string& folder) {
  double quota_us = 0.0;
  double period_us = 0.0;
  std::ifstream cpu_max(folder + "/cpu.max");  // cgroup v2; "max 100000" means no quota
  if (!(cpu_max >> quota_us >> period_us)) {
    std::ifstream quota(folder + "/cpu.cfs_quota_us");  // cgroup v1; -1 means no quota
    std::ifstream period(folder + "/cpu.cfs_period_us");
    quota >> quota_us;
    period >> period_us;
  }
  return quota_us > 0 && period_us > 0 ? quota_us / period_us
                                       : std::numeric_limits<double>::infinity();
}

/// Returns the number of cores that the scheduler may run this process on.
unsigned affinity_core_count() {
#ifdef __linux__
  // std::thread::hardware_concurrency() counts all cores of the machine in some C libraries.
  constexpr std::size_t kMaxCores = 8192;
  cpu_set_t* const set = CPU_ALLOC(kMaxCores);
  const std::size_t bytes = CPU_ALLOC_SIZE(kMaxCores);
  const bool has_mask = set != nullptr && sched_getaffinity(0, bytes, set) == 0;
  const int count = has_mask ? CPU_COUNT_S(bytes, set) : 0;
  CPU_FREE(set);
  if (count > 0) return static_cast<unsigned>(count);
#endif
  return std::max(1U, std::thread::hardware_concurrency());
}

}  // namespace

double cgroup_core_quota(const std::string& cgroups, const std::string& mount_point) {
  double min_quota = std::numeric_limits<double>::infinity();
  std::istringstream lines(cgroups);
  for (std::string line; std::getline(lines, line);) {  // "4:cpu,cpuacct:/a/b", or "0::/a/b"
    const std::size_t first_colon = line.find(':');
    const std::size_t second_colon = line.find(':', first_colon + 1);
    if (first_colon == std::string::npos || second_colon == std::string::npos) continue;
    const std::string controllers = line.substr(first_colon + 1, second_colon - first_colon - 1);
    if (!controllers.empty() && ("," + controllers + ",").find(",cpu,") == std::string::npos) {
      continue;
    }
    std::string hierarchy = mount_point + "/";
    hierarchy += controllers;
    // Check each ancestor cgroup too: a container may list the host's path but mount only the root.
    for (std::string path = line.substr(second_colon + 1);; path.resize(path.rfind('/'))) {
      min_quota = std::min(min_quota, read_core_quota(hierarchy + path));
      if (!path.contains('/')) break;
    }
  }
  return min_quota;
}

unsigned usable_cores() {
  std::ifstream file("/proc/self/cgroup");
  const std::string cgroups{std::istreambuf_iterator<char>(file), {}};
  const double quota = std::ceil(cgroup_core_quota(cgroups, "/sys/fs/cgroup"));
  const unsigned cores = affinity_core_count();
  return quota < cores ? std::max(1U, static_cast<unsigned>(quota)) : cores;
}

}  // namespace nines
