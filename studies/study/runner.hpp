// Runners: simulate the blocks that a `RunBlockScheduler` assigns, on threads or on MPI ranks.
#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "studies/study/block_scheduler.hpp"
#include "studies/study/design_cache.hpp"

namespace nines {

/// Simulates blocks until `scheduler` is done. If `interrupted` becomes true, drops the blocks in
/// progress and returns false. Rethrows the first exception of a worker or the scheduler.
bool run_on_threads(RunBlockScheduler& scheduler, DesignCache& designs, unsigned threads,
                    const std::atomic<bool>& interrupted);

/// Chooses how many blocks a worker requests: about 50 ms of work, at the speed of the last batch.
class BlockBatchSizer {
 public:
  std::uint32_t blocks_per_batch() const { return blocks_per_batch_; }
  void record_batch_duration(std::uint32_t block_count, double elapsed_s);

 private:
  std::uint32_t blocks_per_batch_ = 1;
};

// ---- MPI (runner_mpi.cpp). A build without MPI has a single rank.

/// True if mpirun or srun started this process as one of several ranks.
bool is_mpi_job();
bool has_mpi_support();

/// Initialises MPI on construction and finalises it on destruction.
class MpiSession {
 public:
  MpiSession();
  ~MpiSession();
  MpiSession(const MpiSession&) = delete;
  MpiSession& operator=(const MpiSession&) = delete;
  int rank() const { return rank_; }
  int size() const { return size_; }
  /// Returns the `message` of rank 0 on every rank.
  std::string broadcast(const std::string& message) const;
  /// Returns every rank's `value` on every rank, in rank order.
  std::vector<std::uint64_t> all_gather(std::uint64_t value) const;
  /// On rank 0: hands out blocks to the worker ranks. Returns false if interrupted.
  bool run_coordinator(RunBlockScheduler& scheduler, const std::atomic<bool>& interrupted) const;
  /// On the other ranks: simulates assigned blocks until rank 0 sends the stop message.
  void run_worker(DesignCache& designs, const std::atomic<bool>& interrupted) const;
  /// Terminates all ranks at once. Report the error before calling it.
  [[noreturn]] void abort(int exit_code) const;

 private:
  int rank_ = 0;
  int size_ = 1;
};

}  // namespace nines
