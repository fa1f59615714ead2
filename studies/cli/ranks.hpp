// Runs `nines study` or `nines plan` on threads, or on MPI ranks if started by mpirun or srun.
#pragma once

#include <functional>

#include "studies/study/runner.hpp"

namespace nines::cli {

/// Simulates the blocks of runs that a scheduler requests. Returns false if interrupted.
using BlockRunner = std::function<bool(RunBlockScheduler&, const LoadedStudy&, DesignCache&)>;

/// Calls `command` with a `BlockRunner` that it may use once, and returns its exit code. Under MPI
/// only rank 0 calls it; the others act as workers once all ranks are found to give equal results.
int run_with_threads_or_mpi(unsigned threads,
                            const std::function<int(const BlockRunner&)>& command);

}  // namespace nines::cli
