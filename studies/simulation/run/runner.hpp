// Gets the blocks that drivers ask for, on threads. A `BlockSource` takes them to MPI or a store.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "studies/simulation/run/design_driver.hpp"

namespace nines {

/// Who simulates, and what stops them. Results do not depend on it, unless it stops the work.
struct Workers {
  unsigned threads = 0;  ///< 0: one for each usable core, or for each worker of `source`
  const std::atomic<bool>* interrupted = nullptr;
  BlockSource* source = nullptr;  ///< null: the threads of this process simulate
  std::optional<double> time_limit_s = {};

  unsigned thread_count() const;
  bool is_interrupted() const { return interrupted != nullptr && *interrupted; }
};
inline Workers workers_of(const Campaign& campaign) {
  return {campaign.threads, campaign.interrupted, campaign.block_source, campaign.time_limit_s};
}

/// Chooses among the drivers of several designs. Callers must serialise all calls. Its decisions
/// depend neither on the number of workers nor on the order in which they finish.
class RunBlockScheduler {
 public:
  virtual ~RunBlockScheduler() = default;
  /// Returns up to `max_blocks` blocks to simulate, or nullopt if there is no work until the next
  /// call of `accept_simulated_blocks`.
  virtual std::optional<BlockAssignment> next_assignment(std::uint32_t max_blocks) = 0;
  /// Receives the simulated blocks of one assignment, in order.
  virtual void accept_simulated_blocks(std::vector<BlockResult> blocks) = 0;
  /// Receives the block at which an assignment was stopped.
  virtual void accept_partial_block(const BlockResult&) {}
  virtual bool is_done() const = 0;
  virtual BlockBytes block_bytes() const { return BlockBytes::needed; }
};

/// Simulates blocks until `scheduler` is done, and returns false if it is stopped before. Rethrows
/// the first exception of a worker or the scheduler.
bool run_scheduler(RunBlockScheduler& scheduler, const Workers& workers);

/// Simulates what the drivers have requested and go on to request, taking them in turn. If that is
/// stopped, they keep what they have, and the result is false. `on_blocks` is called after each
/// assignment, from one thread at a time.
bool run_drivers(const std::vector<DesignDriver*>& drivers, const Workers& workers,
                 const std::function<void()>& on_blocks = {});

}  // namespace nines
