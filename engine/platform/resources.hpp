// The cores and the memory of this process.
#pragma once

#include <cstddef>
#include <string>

namespace nines::platform {

/// Returns the number of cores in the process's affinity mask (taskset, cpusets, batch systems),
/// capped by its cgroup quota (containers) rounded up. At least 1.
unsigned usable_cores();

/// Prepares the heap for many small allocations that total `bytes`. Affects only speed.
void reserve_heap(std::size_t bytes);

/// Returns the host name, the system and the processor, as in "node7 Linux x86_64".
std::string describe_this_machine();

}  // namespace nines::platform
