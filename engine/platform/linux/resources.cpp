#include "engine/platform/resources.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <limits>
#include <memory>
#include <sstream>
#include <thread>

#include <malloc.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "engine/platform/linux/details.hpp"

namespace nines::platform {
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
  // std::thread::hardware_concurrency() counts all cores of the machine in some C libraries.
  constexpr std::size_t kMaxCores = 8192;
  cpu_set_t* const set = CPU_ALLOC(kMaxCores);
  const std::size_t bytes = CPU_ALLOC_SIZE(kMaxCores);
  const bool has_mask = set != nullptr && sched_getaffinity(0, bytes, set) == 0;
  const int count = has_mask ? CPU_COUNT_S(bytes, set) : 0;
  CPU_FREE(set);
  if (count > 0) return static_cast<unsigned>(count);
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

// Uses huge pages (madvise(2)). Small pages cost a quarter of a large document's load time.
void reserve_heap(std::size_t bytes) {
  constexpr std::size_t kHugePageBytes = std::size_t{2} << 20;
  if (bytes < 4 * kHugePageBytes) return;
  // M_TOP_PAD makes the next allocation that does not fit grow the heap by `bytes`. Setting it also
  // turns off glibc's dynamic mmap and trim thresholds, so set both to the largest values that
  // glibc would have raised them to (mallopt(3), M_MMAP_THRESHOLD).
  const auto mmap_threshold = static_cast<int>(std::size_t{32} << 20);
  mallopt(M_MMAP_THRESHOLD, mmap_threshold);
  mallopt(M_TRIM_THRESHOLD, 2 * mmap_threshold);
  mallopt(M_TOP_PAD, static_cast<int>(std::min<std::size_t>(bytes, 2'000'000'000)));
  char* const old_heap_end = static_cast<char*>(sbrk(0));
  // Grow the heap now. Without `volatile`, the compiler would remove the malloc and the free.
  void* volatile allocation = std::malloc(mmap_threshold / 2);
  std::free(allocation);
  void* start = old_heap_end;
  auto length = static_cast<std::size_t>(static_cast<char*>(sbrk(0)) - old_heap_end);
  if (std::align(kHugePageBytes, 1, start, length) != nullptr)
    madvise(start, length, MADV_HUGEPAGE);
}

std::string describe_this_machine() {
  utsname name{};
  if (uname(&name) != 0) return "unknown";
  return std::string(name.nodename) + " " + name.sysname + " " + name.machine;
}

}  // namespace nines::platform
