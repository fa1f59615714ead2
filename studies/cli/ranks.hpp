// Runs a study or a plan on threads, or on MPI ranks if nines was started by mpirun or srun.
#pragma once

#include <functional>

#include "studies/study/runner.hpp"

namespace nines::cli {

/// Simulates the blocks that a scheduler requests. Returns false if interrupted.
using BlockRunner = std::function<bool(BlockScheduler&, const LoadedStudy&, DesignCache&)>;

/// Calls `command`, which may use the runner once, and returns its exit code. Under MPI only rank 0
/// calls it; the other ranks act as workers, after a check that all ranks give identical results.
int with_block_runner(unsigned threads, const std::function<int(const BlockRunner&)>& command);

}  // namespace nines::cli
