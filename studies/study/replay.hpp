// Finds out whether this program simulates a design as the one that wrote its stored blocks did.
// Equal seeds give equal bytes, so any difference is one of behaviour, such as a corrected default.
#pragma once

#include <atomic>
#include <functional>
#include <stdexcept>
#include <vector>

#include "studies/study/compiled.hpp"

namespace nines {

/// Stored results that are to be continued as those of a design.
struct StoredResults {
  Store store;               ///< the current study of a file, or an archive
  std::uint32_t number = 0;  ///< of the design in `store`
  std::uint32_t design = 0;  ///< of the design in the study that is simulated
  BlockFilter filter = {};   ///< the blocks that are to be used; empty: all
};

struct ReplayOptions {
  unsigned threads = 0;  ///< 0: one for each core
  const std::atomic<bool>* interrupted = nullptr;
  std::function<void(double share_done)> progress = {};
};

class ReplayInterrupted : public std::runtime_error {
 public:
  ReplayInterrupted() : std::runtime_error("stopped while stored results were checked") {}
};

/// Returns, for each of `results`, whether this program reproduces it. Replays the largest blocks,
/// in which most has happened: one of rare-event sampling, and one of plain runs, or up to eight if
/// another build wrote them. Throws ReplayInterrupted.
std::vector<bool> replay(CompiledDesigns& designs, const std::vector<StoredResults>& results,
                         const ReplayOptions& options);

/// Returns the value that each MPI rank has passed, in the order of the ranks.
using GatherFromRanks = std::function<std::vector<std::uint64_t>(std::uint64_t)>;

struct RankCheck {
  std::string difference;  ///< a message for the user; empty: no rank differs
  bool was_interrupted = false;
};

/// Compares the first blocks of a design between the ranks, each of which must call this. Ranks of
/// one build compare one design; ranks of several builds compare all designs.
RankCheck compare_ranks(CompiledDesigns& designs, const GatherFromRanks& gather,
                        const std::atomic<bool>& interrupted);

}  // namespace nines
