// How the disks of a RAID group share its data, and how many of them reads and writes need.
//
// A `level` is that of a RAID controller. `parity` is RAID-Z in one host, and an erasure code like
// that of MinIO across several.
#pragma once

#include <span>

#include "models/specs/group_spec.hpp"

namespace nines {

/// The members of a RAID group form consecutive sets of equal size. Every set is needed.
struct RaidLayout {
  std::size_t set_size = 1;  ///< all disks, unless the group `has_disk_sets`
  int tolerated_losses = 1;  ///< disks that each set can lose without losing data
  int needed_to_read = 1;    ///< disks of each set
  int needed_to_write = 1;
  int needed_for_recent_writes = 1;  ///< to read what was written while other disks were away
  int data_disks() const { return static_cast<int>(set_size) - tolerated_losses; }
};
RaidLayout raid_layout(const GroupSpec& spec, std::size_t disks);

/// True for the levels that stripe data over several sets: 10, 50 and 60.
bool is_striped_raid(const GroupSpec& spec);
/// True if the disks form several sets, or may: a striped level, or `parity` with `set_size`.
bool has_disk_sets(const GroupSpec& spec);
bool is_raidz(const GroupSpec& spec);

/// Returns how much data fits on members of these sizes.
double usable_bytes_of_raid(const GroupSpec& spec, std::span<const double> sizes_bytes);

}  // namespace nines
