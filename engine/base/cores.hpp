// The number of processor cores that this process may use.
#pragma once

#include <string>

namespace nines {

/// Returns the number of cores in the process's affinity mask (taskset, cpusets, batch systems),
/// capped by its cgroup quota (containers) rounded up. At least 1.
unsigned usable_cores();

/// Returns the smallest CPU quota, in cores, of a cgroup and its ancestors; infinity if none is
/// set. `cgroups` is the text of /proc/self/cgroup, and `mount_point` is normally /sys/fs/cgroup.
/// Sources: cgroups(7); Linux kernel docs, "Control Group v2" and "CFS Bandwidth Control".
double cgroup_core_quota(const std::string& cgroups, const std::string& mount_point);

}  // namespace nines
