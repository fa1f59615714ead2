// Checks whether this build reproduces stored blocks, by simulating some of them again. Equal seeds
// give equal bytes, so any difference is a change of behaviour, such as a corrected default.
#pragma once

#include <atomic>
#include <functional>
#include <stdexcept>
#include <vector>

#include "studies/study/compiled.hpp"

namespace nines {

/// The stored results of one design, and the design that would continue from them.
struct StoredResults {
  Store store;                      ///< the current study of a file, or an archive
  std::uint32_t stored_index = 0;   ///< index of the design in `store`
  std::uint32_t current_index = 0;  ///< index of the design in the study being simulated
  BlockFilter filter = {};          ///< selects the blocks to use; empty: all
};

struct ReplayOptions {
  unsigned threads = 0;  ///< 0: one for each usable core
  const std::atomic<bool>* interrupted = nullptr;
  std::function<void(double share_done)> progress = {};
};

class ReplayInterrupted : public std::runtime_error {
 public:
  ReplayInterrupted() : std::runtime_error("stopped while stored results were checked") {}
};

/// Returns, for each of `results`, whether this build reproduces it. Replays the largest blocks,
/// which have the most events: one of rare-event sampling, and one of plain runs (up to eight if
/// another build wrote them). Throws `ReplayInterrupted`.
std::vector<bool> replay_blocks(DesignCache& designs, const std::vector<StoredResults>& results,
                                const ReplayOptions& options);

/// An MPI all-gather: takes this rank's value, and returns the values of all ranks in rank order.
using AllGatherFunction = std::function<std::vector<std::uint64_t>(std::uint64_t)>;

struct RankComparison {
  std::string mismatch_message;  ///< empty if all ranks agree
  bool was_interrupted = false;
};

/// Checks that all MPI ranks simulate identical first blocks. A collective call: every rank must
/// make it. Compares one design if all ranks run the same build, and otherwise all designs.
RankComparison compare_ranks(DesignCache& designs, const AllGatherFunction& gather,
                             const std::atomic<bool>& interrupted);

}  // namespace nines
