// The keys and checks that RAID groups and storage pools share.
#pragma once

#include <string>
#include <vector>

#include "models/policies/group_validator.hpp"

namespace nines {

/// Declares the required `rebuild`, which is a time or a rate.
Parameter rebuild_key(std::string help);
/// Returns `catch_up`, `read_errors`, `disk_size`, `data` and `growth`.
std::vector<Parameter> array_keys();

/// Returns the `disk_size` of `disk`, or else that of its group; 0 if neither has one.
double disk_size_bytes(const GroupSpec& group, const ComponentSpec& disk);

bool has_disk_sizes(const GroupFacts& group);

/// Checks that the members are components that can lose their data, and have the sizes they need.
void check_array_disks(const GroupValidator& validator);
/// Checks `restore` against the backups.
void check_array_backups(const GroupValidator& validator);
/// Reports that `parity` leaves no piece of `set_size` for data.
void report_set_without_data(const GroupValidator& validator);

}  // namespace nines
