// Runs a command on threads, or on MPI ranks if it was started by mpirun or srun.
#pragma once

#include <functional>
#include <string>

#include "studies/simulation/run/runner.hpp"

namespace nines::cli {

/// Calls `command`, and returns its exit code. Under MPI only rank 0 calls it, and the others
/// simulate.
int run_with_workers(unsigned threads, const std::function<int(const Workers&)>& command);

/// Gives `workers` a `BlockStore` at `path` for as long as the result lives, unless `path` is
/// empty.
std::unique_ptr<BlockSource> use_block_store(const std::string& path, Workers& workers);
/// Tells how to resume, if the command was stopped and has a store.
void print_resume_hint(const std::string& store_path);

}  // namespace nines::cli
