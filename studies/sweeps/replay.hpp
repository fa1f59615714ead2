// Checks whether this build reproduces stored blocks, by simulating some of them again. Equal seeds
// give equal bytes, so any difference is a change of behaviour, such as a corrected default.
#pragma once

#include <atomic>
#include <functional>
#include <stdexcept>
#include <vector>

#include "studies/sweeps/design_cache.hpp"

namespace nines {

/// Locates one design's results in a store, and names the design that would reuse them.
struct StoredDesignLocation {
  Store store;                             ///< the store's current study, or one of its archives
  std::uint32_t stored_design_index = 0;   ///< index of the design in `store`
  std::uint32_t current_design_index = 0;  ///< index of the design in the study being simulated
  BlockFilter block_filter = {};           ///< selects the blocks to use; empty: all
};

struct ReplayVerificationOptions {
  unsigned threads = 0;  ///< 0: one for each usable core
  const std::atomic<bool>* interrupted = nullptr;
  std::function<void(double share_done)> progress = {};
};

class ReplayInterrupted : public std::runtime_error {
 public:
  ReplayInterrupted() : std::runtime_error("stopped while checking stored results") {}
};

/// Returns, for each of `results`, whether this build reproduces it. Replays the largest blocks of
/// each kind, which have the most events. The results of another release never count as reproduced:
/// a sample could miss a corrected rare case, and a full replay saves nothing. Throws
/// `ReplayInterrupted`.
std::vector<bool> verify_by_replay(DesignCache& designs,
                                   const std::vector<StoredDesignLocation>& results,
                                   const ReplayVerificationOptions& options);

}  // namespace nines
