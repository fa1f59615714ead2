// The commands that read, join and prune stores, and what other commands say about stores.
#pragma once

#include <string>
#include <vector>

#include "studies/cli/command.hpp"
#include "studies/cli/progress.hpp"
#include "studies/study/replay.hpp"

namespace nines::cli {

/// Adds `status`, `export`, `report`, `merge` and `prune` to `nines study`.
void add_store_commands(Command& study);

/// Returns options for a replay that shows its progress on `status` and stops at an interrupt.
ReplayOptions replay_options(unsigned threads, StatusLine& status);

/// Tells the user that designs start again, because this program does not reproduce their results.
void say_restarted(const std::string& store_path, const std::vector<std::uint32_t>& designs);
/// The same for the designs of an archive that was made for this reason. Also calls `say_archived`.
void say_restarted(const Store& archive);

/// Tells the user what a new archive holds, and how to export it.
void say_archived(const Store& archive);

}  // namespace nines::cli
