// Store: a crash-safe SQLite file that holds a study and its simulated blocks.
//
// Start at `Store`. schema.hpp has the tables, and database.hpp wraps SQLite.
//
// Always, even after a crash:
//  - Every write is in a transaction that leaves these rules true. Only one process writes.
//  - Every block belongs to a design of its study or archive. A stored block never changes.
//  - A plain block has 1 to `kRunsPerBlock` runs, and any other block has 0.
//  - A design has estimates only while it is finished.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/run/block_simulator.hpp"
#include "studies/sweeps/definition/study.hpp"

namespace nines {

/// A store operation failed. The message has the path, and the error of the system or of SQLite.
class StoreError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The part of a study that a store holds: shard `number` of `count`, numbered from 1.
struct StoreShard {
  std::uint32_t number = 1;
  std::uint32_t count = 1;
  bool operator==(const StoreShard&) const = default;
};

/// True if the file has an SQLite header, even if it is not a store. Locks and changes nothing.
bool is_sqlite_file(const std::string& path);

/// What a store records of one design, besides its blocks.
struct StoredDesignMetadata {
  std::uint32_t index = 0;  ///< zero-based index in the study
  std::string label;
  std::optional<std::string> stop_reason;  ///< nullopt if the design is not finished
  std::string simulator_versions;          ///< comma-separated; empty if the design has no blocks
  std::string last_build_id;  ///< `build_id()` of the program that last wrote or replayed a block

  /// False if another release of nines simulated any of its blocks.
  bool is_of_this_release() const;
};

/// The metadata of a stored block, without its summary.
struct StoredBlockMetadata {
  std::uint32_t index = 0;
  std::uint32_t runs = 0;
  std::size_t size_bytes = 0;
};
using BlockFilter = std::function<bool(const StoredBlockMetadata&)>;

/// A study and its results. A file also holds archives: results that were removed from the study,
/// each with the study that it belonged to. `archive` returns one as a `Store` on the same
/// connection. schema.cpp describes the tables. All errors throw `StoreError`.
class Store {
 public:
  /// Creates a file that must not exist yet. It appears under its name only after `fill` has run.
  /// Until then it is PATH.creating. The file system need not support hard links.
  static Store create(const std::string& path, const LoadedStudy& study, const StoreShard& shard,
                      const std::function<void(Store&)>& fill = {});
  enum class Access : unsigned char { read, write };
  /// Opens a store. One of another layout is migrated: for reading, in a temporary copy.
  /// Other files, and damaged ones, are refused and left unchanged. There is one writer at a time.
  static Store open(const std::string& path, Access access);

  const std::string& path() const;
  bool is_writable() const;
  /// Runs `work` atomically: after a crash, either all of its changes are stored or none.
  void in_transaction(const std::function<void()>& work);

  // ---- The study

  StudySourceTexts study_source_texts() const;
  std::string creator_host() const;
  /// Returns the topology's `input_hash`, as computed by the release that last set the study.
  std::string topology_hash() const;
  StoreShard shard() const;
  /// Replaces the study and its list of designs. Blocks stay attached to design indices, so first
  /// move the results of any design that changes to an archive.
  void set_study(const LoadedStudy& study, const StoreShard& shard);
  /// Copies the texts, settings and input hash of the study in `source`. The shard becomes 1/1.
  void copy_study_settings(const Store& source);

  // ---- Designs and blocks

  /// Returns all designs of the current study, or those that an archive holds, in order.
  std::vector<StoredDesignMetadata> designs() const;
  std::optional<StoredDesignMetadata> find_design(std::uint32_t index) const;
  std::size_t count_finished_designs() const;
  /// Adds blocks that this program has simulated, in one transaction.
  void add_blocks(const std::vector<BlockResult>& blocks);
  /// Marks a design as finished, and stores its estimates.
  void finish_design(std::uint32_t design, const std::string& stop_reason,
                     const std::vector<NamedEstimate>& estimates);
  /// Returns what `finish_design` stored. A number that was not finite is read as unbounded.
  std::vector<NamedEstimate> saved_estimates(std::uint32_t design) const;
  /// Records that this build reproduces a design's blocks, and marks the design as not finished.
  /// The replay compares all bytes but the event count. Under MPI, rank 0 does it alone. Unlike a
  /// study, a plan also replays the designs that this build finished.
  void mark_design_verified_and_unfinished(std::uint32_t design);
  /// Calls `callback` with each encoded set of response-time distributions that a design uses.
  void for_each_response_time_distribution(
      std::uint32_t design, const std::function<void(const std::string&)>& callback) const;
  /// Calls `callback` with each block of a design, in index order.
  void for_each_block(std::uint32_t design,
                      const std::function<void(const BlockResult&)>& callback) const;
  std::vector<StoredBlockMetadata> list_blocks(std::uint32_t design) const;
  std::optional<BlockResult> find_block(std::uint32_t design, std::uint32_t block) const;
  /// Returns the number of plain Monte Carlo blocks, over all designs.
  std::size_t count_monte_carlo_blocks() const;
  /// Adds the results of design `source_index` of `source` to design `target_index`, keeping the
  /// blocks that `filter` accepts. Throws if a block already exists with different content.
  void copy_design(const Store& source, std::uint32_t source_index, std::uint32_t target_index,
                   const BlockFilter& filter = {});
  /// Deletes the results of a design. An archive that becomes empty is deleted too.
  void delete_design_results(std::uint32_t design);

  // ---- Archives, numbered from 1

  std::vector<std::uint32_t> archive_numbers() const;
  Store open_archive(std::uint32_t number) const;
  /// Creates an empty archive for results of the study in `source`.
  Store create_archive(const Store& source);
  /// Returns the number of this archive, or 0 for the current study.
  std::uint32_t archive_number() const { return archive_number_; }
  /// Deletes archives permanently, and shrinks the file.
  void delete_archives(const std::vector<std::uint32_t>& numbers);

 private:
  struct SharedFile;
  Store(std::shared_ptr<SharedFile> file, std::uint32_t open_archive);
  std::string table_sql(const std::string& name) const;
  std::string insert_sql(const char* verb, const char* name, const char* values) const;
  std::string delete_from_clause_sql(const char* name, const char* condition) const;
  std::optional<std::string> find_setting(const char* key) const;
  std::string setting(const char* key) const;
  void set_setting(const std::string& key, const std::string& value);
  void add_data_files(const ReferencedDataFiles& files);
  void add_response_time_distributions(std::uint32_t design, const std::string& content);
  void save_design(const StoredDesignMetadata& design);

  std::shared_ptr<SharedFile> file_;
  std::uint32_t archive_number_;
};

}  // namespace nines
