#include "studies/sweeps/block_store.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "engine/platform/resources.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/design_description.hpp"
#include "studies/sweeps/store/schema.hpp"

namespace nines {
namespace {

using store::Database;

/// Returns `path`, where there then is a block store. A new one appears whole or not at all.
const std::string& with_block_store_at(const std::string& path, store::WriterLock& lock) {
  if (!std::filesystem::exists(path)) {
    const std::string temporary_path = path + ".creating";
    std::filesystem::remove(temporary_path);
    store::remove_journals(temporary_path);
    store::create_block_store_tables(Database(temporary_path, Database::OpenMode::create));
    store::remove_journals(path);
    std::filesystem::rename(temporary_path, path);
  }
  store::check_block_store_header(path);
  lock.lock_store(path);
  return path;
}

std::string key_of_design(const CompiledDesign& design) {
  const std::string description = describe_design(design);
  return fmt::format("{} {:016x} {}", build_id(), stable_hash(description), description.size());
}

}  // namespace

class BlockStore::StoredSimulator final : public BlockSimulator {
 public:
  explicit StoredSimulator(BlockStore& blocks)
      : store_(blocks),
        inner_(blocks.source_ != nullptr ? blocks.source_->make_simulator()
                                         : std::make_unique<LocalSimulator>()) {}

 private:
  std::vector<BlockResult> simulate_as_written(const BlockAssignment& assignment,
                                               const std::atomic<bool>& cancelled) override {
    const std::string key = key_of_design(*assignment.design);
    std::vector<BlockResult> blocks = store_.find(key, assignment);
    BlockAssignment missing = assignment;
    missing.first_block += static_cast<std::uint32_t>(blocks.size());
    missing.block_count -= static_cast<std::uint32_t>(blocks.size());
    if (missing.block_count == 0) return blocks;
    const std::vector<BlockResult> simulated = inner_->simulate(missing, cancelled);
    store_.add(key, missing, simulated);
    append(blocks, simulated);
    return blocks;
  }

  BlockStore& store_;
  std::unique_ptr<BlockSimulator> inner_;
};

BlockStore::BlockStore(const std::string& path, BlockSource* source)
    : source_(source),
      lock_(path),
      database_(with_block_store_at(path, lock_), Database::OpenMode::write) {
  database_.choose_journal_mode();
}

unsigned BlockStore::worker_count() const {
  return source_ != nullptr ? source_->worker_count() : platform::usable_cores();
}

std::unique_ptr<BlockSimulator> BlockStore::make_simulator() {
  return std::make_unique<StoredSimulator>(*this);
}

std::vector<BlockResult> BlockStore::find(const std::string& design_key,
                                          const BlockAssignment& assignment) {
  const std::lock_guard lock(mutex_);
  store::Statement query = database_.prepare(
      "SELECT runs, summary, response_times FROM block WHERE design = ? AND number = ?");
  std::vector<BlockResult> blocks;
  while (blocks.size() < assignment.block_count &&
         query.bind_all(design_key, assignment.first_block + blocks.size()).step()) {
    blocks.push_back({0, 0, static_cast<std::uint32_t>(query.column_int(0)), query.column_text(1),
                      query.column_text(2)});
  }
  return blocks;
}

void BlockStore::add(const std::string& design_key, const BlockAssignment& assignment,
                     const std::vector<BlockResult>& blocks) {
  const CompiledDesign& design = *assignment.design;
  // The simulator may have sent a distribution with a block that was never saved.
  ResponseDistributionEncoder encoder;
  const auto response_times_of = [&](const BlockResult& block) {
    if (block.runs == 0 || design.campaign.measure_options.only_totals) return std::string();
    const auto& services = design.system->services;
    return block.parsed_summary
               ? encoder.encode_unseen_distributions(*block.parsed_summary, services)
               : encoder.encode_unseen_distributions(deserialize_summary(block.serialized_summary),
                                                     services);
  };
  const std::lock_guard lock(mutex_);
  store::Statement insert = database_.prepare("INSERT OR IGNORE INTO block VALUES(?, ?, ?, ?, ?)");
  database_.in_transaction([&] {
    for (const BlockResult& block : blocks) {
      if (block.is_cut_short) return;
      const std::string response_times = response_times_of(block);
      insert
          .bind_all(design_key, block.block_index, block.runs,
                    store::Blob{block.serialized_summary}, store::Blob{response_times})
          .step();
    }
  });
}

}  // namespace nines
