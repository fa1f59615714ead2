// Runs a study or a plan on threads, or on MPI ranks if nines was started by mpirun or srun.
#pragma once

#include <functional>

#include "studies/study/runner.hpp"

namespace nines::cli {

/// Simulates the blocks that a leader asks for. Returns false if it was interrupted.
using BlockRunner = std::function<bool(Leader&, const LoadedStudy&, CompiledDesigns&)>;

/// Calls `command`, which may use the runner once, and returns its exit code. Under MPI only rank 0
/// does so; the other ranks simulate for it, after a check that all simulate alike.
int with_block_runner(unsigned threads, const std::function<int(const BlockRunner&)>& command);

}  // namespace nines::cli
