// The commands that read, merge and prune stores, and messages about stores for other commands.
#pragma once

#include <string>
#include <vector>

#include "studies/cli/command.hpp"
#include "studies/cli/progress.hpp"
#include "studies/study/replay.hpp"

namespace nines::cli {

/// Adds `status`, `export`, `report`, `merge` and `prune` to `nines study`.
void add_store_commands(Command& study);

/// Returns options for a replay that shows its progress on `status` and stops when interrupted.
ReplayOptions make_replay_options(unsigned threads, StatusLine& status);

/// Tells the user that `designs` start again because this build cannot reproduce their results.
void report_restarted(const std::string& store_path, const std::vector<std::uint32_t>& designs);
/// Reports that the designs in `archive` start again, then calls `report_archived`.
void report_restarted(const Store& archive);

/// Tells the user what a new archive holds, and how to export it.
void report_archived(const Store& archive);

}  // namespace nines::cli
