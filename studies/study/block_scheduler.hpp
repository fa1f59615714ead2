// The interface that decides which blocks of runs to simulate next, and collects their results.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "studies/study/store/store.hpp"

namespace nines {

/// A range of consecutive blocks of one design, for one worker to simulate.
struct BlockAssignment {
  std::uint32_t design_index = 0;
  std::uint32_t first_block = 0;
  std::uint32_t block_count = 0;
};

/// Hands out blocks to workers and receives the results. Callers must serialise all calls. Its
/// decisions depend neither on the number of workers nor on the order in which they finish.
class RunBlockScheduler {
 public:
  virtual ~RunBlockScheduler() = default;
  /// Returns up to `max_blocks` blocks to simulate, or nullopt if there is no work until the next
  /// call of `accept_simulated_blocks`.
  virtual std::optional<BlockAssignment> next_assignment(std::uint32_t max_blocks) = 0;
  /// Receives the simulated blocks of one assignment, in order.
  virtual void accept_simulated_blocks(std::vector<SerializedBlockResult> blocks) = 0;
  virtual bool is_done() const = 0;
};

}  // namespace nines
