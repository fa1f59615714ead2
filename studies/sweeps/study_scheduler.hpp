// Schedules the blocks of every design of a study, and saves the results in a store.
#pragma once

#include <functional>
#include <memory>

#include "studies/simulation/run/design_driver.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/design_cache.hpp"

namespace nines {

struct StudyProgress {
  std::size_t designs_done = 0;
  std::size_t total_designs = 0;
  std::uint64_t blocks_done = 0;
  std::uint64_t runs_done = 0;
  std::optional<std::uint64_t> total_blocks = {};  ///< nullopt unless the number of runs is fixed
};

class StudyScheduler final : public RunBlockScheduler {
 public:
  /// Resumes from `store`, which may be null. `on_design_done` receives each design's final result.
  StudyScheduler(
      DesignCache& designs, Store* store, const StoreShard& shard,
      std::function<void(const StudyProgress&)> on_progress,
      std::function<void(std::size_t design, std::unique_ptr<DesignDriver>)> on_design_done = {});

  std::optional<BlockAssignment> next_assignment(std::uint32_t max_blocks) override;
  void accept_simulated_blocks(std::vector<BlockResult> blocks) override;
  bool is_done() const override { return progress_.designs_done == progress_.total_designs; }
  BlockBytes block_bytes() const override {
    return store_ != nullptr ? BlockBytes::needed : BlockBytes::not_needed;
  }
  const StudyProgress& progress() const { return progress_; }

 private:
  struct DesignProgress {
    std::unique_ptr<DesignDriver> result;   ///< set while in progress, unless sharded by block
    DesignPtr compiled;                     ///< set while in progress
    std::uint32_t next_block = 0;           ///< the first block not assigned yet
    std::uint32_t blocks_left = 0;          ///< if sharded by block: this shard's remaining blocks
    std::vector<bool> is_block_stored;      ///< by block index: the store already had the block
    bool must_assign_event_trials = false;  ///< if sharded by block: they go with block 0
    bool is_started = false;
    bool is_done = false;
  };
  bool is_in_shard(std::uint32_t design, std::uint32_t block) const;
  void start_design(std::uint32_t design);
  void add_finished_design_to_progress(std::uint32_t design);
  void skip_invalid_design(std::uint32_t design);
  void finish_design(std::uint32_t design);

  DesignCache& designs_;
  Store* store_;
  StoreShard shard_;
  std::function<void(const StudyProgress&)> on_progress_;
  std::function<void(std::size_t, std::unique_ptr<DesignDriver>)> on_design_done_;
  StudyProgress progress_;
  std::vector<DesignProgress> design_states_;
  std::uint32_t max_blocks_per_design_ = 0;
  bool is_sharded_by_block_ = false;         ///< false: each shard gets whole designs
  std::size_t first_unfinished_design_ = 0;  ///< all designs before this index are done
};

}  // namespace nines
