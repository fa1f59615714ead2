// Keeps the blocks of a command that makes up its designs as it goes: a comparison, a review or a
// search. Its decisions depend only on the blocks, so with them it comes to where it had stopped.
//
// A block is found by the build of nines and the description of its design. So one file can serve
// any number of commands, and never gives a block that this program would simulate otherwise.
#pragma once

#include <mutex>
#include <string>

#include "studies/simulation/run/block_simulator.hpp"
#include "studies/sweeps/store/database.hpp"

namespace nines {

class BlockStore final : public BlockSource {
 public:
  /// Opens or creates the file. `source` simulates the blocks that it lacks; null: this process.
  /// Throws `StoreError`, and leaves the file alone, if it is of another kind or in use.
  BlockStore(const std::string& path, BlockSource* source);

  unsigned worker_count() const override;
  std::unique_ptr<BlockSimulator> make_simulator() override;

 private:
  class StoredSimulator;
  /// Returns the stored blocks of `assignment`, up to the first that is missing.
  std::vector<BlockResult> find(const std::string& design_key, const BlockAssignment& assignment);
  void add(const std::string& design_key, const BlockAssignment& assignment,
           const std::vector<BlockResult>& blocks);

  BlockSource* source_;
  store::WriterLock lock_;
  std::mutex mutex_;  ///< guards `database_`
  store::Database database_;
};

}  // namespace nines
