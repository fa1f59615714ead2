// Blocks are the unit in which the work on a design is requested, simulated, sent and stored.
#pragma once

#include <atomic>
#include <cstdint>
#include <list>
#include <memory>
#include <string>
#include <vector>

#include "models/measures/summary_bytes.hpp"
#include "studies/simulation/run/compiled_design.hpp"

namespace nines {

// Plain blocks are numbered from 0. Stores hold the numbers of the other kinds.
/// If the summary of such a block has no runs, there is no rare-event sampling: with an event count
/// of 0 because nothing can be forced, and otherwise because it is too costly.
inline constexpr std::uint32_t kFirstRareEventBlock = 0xC0000000U;
/// Repeats plain block 0 with typical values.
inline constexpr std::uint32_t kFirstTypicalBlock = 0xF0000000U;
/// The only block of a design that is solved: the output of `solve_into_block`.
inline constexpr std::uint32_t kSolutionBlock = 0xFE000000U;
/// Holds the output of `serialize_single_events` in place of a summary.
inline constexpr std::uint32_t kEventTrialBlock = 0xFF000000U;

/// Consecutive blocks of one design and one kind.
struct BlockAssignment {
  DesignPtr design;
  std::uint32_t design_index = 0;
  std::uint32_t first_block = 0;
  std::uint32_t block_count = 0;
};

struct BlockResult {
  std::uint32_t design_index = 0;
  std::uint32_t block_index = 0;
  std::uint32_t runs = 0;  ///< 0 unless it is a plain block
  /// The output of `serialize_summary`; may be empty if there is a `parsed_summary`.
  std::string serialized_summary;
  std::string new_response_time_distributions;  ///< encoded; those not in an earlier block
  std::shared_ptr<const RunsSummary> parsed_summary = nullptr;
  bool is_cut_short = false;  ///< by a cancellation; it is then not stored, and no block follows
};

/// Gets the blocks that one thread is assigned.
class BlockSimulator {
 public:
  virtual ~BlockSimulator() = default;
  /// Returns the blocks in order. If cancelled, returns fewer, and must not be used again.
  std::vector<BlockResult> simulate(const BlockAssignment& assignment,
                                    const std::atomic<bool>& cancelled);

 private:
  /// The same, without typical blocks: they are the plain blocks of another design.
  virtual std::vector<BlockResult> simulate_as_written(const BlockAssignment& assignment,
                                                       const std::atomic<bool>& cancelled) = 0;
};

/// Whether a block must have its `serialized_summary`, as for a store or another rank.
enum class BlockBytes : std::uint8_t { needed, not_needed };

/// Simulates on the calling thread.
class LocalSimulator final : public BlockSimulator {
 public:
  explicit LocalSimulator(BlockBytes bytes = BlockBytes::needed) : bytes_(bytes) {}

  /// Makes later blocks carry their response-time distributions, even if earlier ones did.
  void resend_response_times() {
    for (DesignWorkers& workers : recent_) workers.encoder = {};
  }

 private:
  struct DesignWorkers {
    DesignPtr design;
    std::unique_ptr<BlockWorker> plain = {};
    std::unique_ptr<BlockWorker> rare_events = {};
    std::uint32_t planned_rare_event_runs = 0;  ///< in a block
    ResponseDistributionEncoder encoder = {};
  };
  std::vector<BlockResult> simulate_as_written(const BlockAssignment& assignment,
                                               const std::atomic<bool>& cancelled) override;
  DesignWorkers& workers_of(const DesignPtr& design);
  /// Leaves the summary null if cancelled before there is one.
  BlockResult simulate_plain_block(DesignWorkers& workers, std::uint32_t block,
                                   const std::atomic<bool>& cancelled) const;
  static BlockResult simulate_rare_event_block(DesignWorkers& workers, std::uint32_t block,
                                               const std::atomic<bool>& cancelled);

  BlockBytes bytes_;
  std::list<DesignWorkers> recent_;  ///< the latest first
};

/// Where blocks come from if this process does not simulate them all: MPI ranks, or a store. All
/// calls are thread-safe. Its designs must have a topology.
class BlockSource {
 public:
  virtual ~BlockSource() = default;
  /// Returns how many blocks it can work on at a time.
  virtual unsigned worker_count() const = 0;
  /// The blocks of the result have their bytes.
  virtual std::unique_ptr<BlockSimulator> make_simulator() = 0;
};

}  // namespace nines
