// What only Linux has, for MPI and for the tests of this folder.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

namespace nines::platform {

/// Returns an empty path if the parent process has ended or belongs to another user.
std::filesystem::path path_of_parent_program();

/// Returns the smallest CPU quota, in cores, of a cgroup and its ancestors; infinity if none is
/// set. `cgroups` is the text of /proc/self/cgroup, and `mount_point` is normally /sys/fs/cgroup.
/// Sources: cgroups(7); Linux kernel docs, "Control Group v2" and "CFS Bandwidth Control".
double cgroup_core_quota(const std::string& cgroups, const std::string& mount_point);

/// `type` is the `f_type` of statfs(2).
bool is_local_file_system(std::uint32_t type);

}  // namespace nines::platform
