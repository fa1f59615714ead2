// Turns the calls that requests reach into dependencies, and says how sure they are.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/kubernetes/manifests/calls.hpp"

namespace nines::kubernetes::manifests {

/// Says that the answer is too good if the files show no call at all, or none to some Services.
void report_missing_calls(const Network& network, const std::vector<Calls>& calls,
                          const std::vector<Entry>& entries, Messages& messages);

/// Removes the calls that `--without` names, and returns the names that matched one.
std::vector<std::string> remove_optional_calls(const Network& network, const ImportOptions& options,
                                               std::vector<Calls>& calls);

/// Removes the calls that annotations declare optional, and those to monitoring.
void remove_unneeded_calls(const Network& network, const std::vector<Entry>& entries,
                           std::vector<Calls>& calls, Messages& messages);

/// Returns one dependency for each caller and set of workloads. An address in `own_hosts` leads
/// back to an entry, and is therefore not listed as unknown.
std::vector<Dependency> choose_dependencies(const Network& network, const std::vector<Calls>& calls,
                                            const std::vector<Entry>& entries,
                                            const Names& own_hosts, Messages& messages);

}  // namespace nines::kubernetes::manifests
