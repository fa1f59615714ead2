// Commands and messages for stores, the database files that hold the results of a study.
#pragma once

#include <string>
#include <vector>

#include "studies/interfaces/cli/command.hpp"
#include "studies/interfaces/cli/progress.hpp"
#include "studies/sweeps/replay.hpp"

namespace nines::cli {

/// Adds `status`, `export`, `report`, `merge` and `prune` to `nines study`.
void add_store_commands(Command& study);

/// Returns options for re-simulating stored runs, with progress on `status` and support for Ctrl-C.
ReplayVerificationOptions make_reproducibility_check_options(unsigned threads, StatusLine& status);

/// Tells the user that `designs` are simulated again: this build cannot reproduce their runs.
void print_resimulated_designs_notice(const std::string& store_path,
                                      const std::vector<std::uint32_t>& designs);
/// Tells the user that the designs in `archive` are simulated again, and where the old results are.
void print_resimulated_designs_notice(const Store& archive);

/// Tells the user which superseded results were moved to `archive`, and how to export them.
void print_archived_results_notice(const Store& archive);

}  // namespace nines::cli
