// Store: a study and what its blocks say, in one SQLite file that survives whatever happens.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "studies/estimate/figures.hpp"
#include "studies/study/study.hpp"

namespace nines {

/// What a store cannot do: with the path and, from the system or SQLite, its words.
class StoreError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Blocks of rare-event sampling are numbered from here. Their `runs` are 0, because that counts
/// plain runs. A block whose summary has no runs either says that the design has nothing to force.
inline constexpr std::uint32_t kFirstBranchBlock = 0xC0000000U;
/// Earlier releases, which forced no rare draws, numbered such blocks from here. Their blocks count
/// only for a design that they have finished.
inline constexpr std::uint32_t kFirstOlderBranchBlock = 0x80000000U;

/// What one block says, as bytes: see `to_bytes`.
struct StoredBlock {
  std::uint32_t design = 0;
  std::uint32_t block = 0;
  std::uint32_t runs = 0;
  std::string summary;  ///< to_bytes
  std::string laws;     ///< that summaries from here on name: LawsInUse::fresh
  /// The summary itself, where it has not left the process; else it is read from the bytes.
  std::shared_ptr<const RunsSummary> parsed = nullptr;
};

/// Which part of a study a store is for: of N, the i-th, from 1.
struct Shard {
  std::uint32_t i = 1;
  std::uint32_t of = 1;
  bool operator==(const Shard&) const = default;
};

/// Whether a file is a SQLite database, ours or another's. Nothing is locked or changed.
bool is_database(const std::string& path);

/// What a store records of one design, besides its blocks.
struct StoredDesign {
  std::uint32_t number = 0;  ///< from 0
  std::string label;
  std::optional<std::string> stopped_by;  ///< nullopt: not finished
  std::string simulator;  ///< the releases that wrote its blocks; empty: it has no blocks
  std::string build;      ///< `build_id()` of the program that last wrote or replayed a block
};

/// A block without its summary.
struct BlockInfo {
  std::uint32_t block = 0;
  std::uint32_t runs = 0;
  std::size_t bytes = 0;
};
using BlockFilter = std::function<bool(const BlockInfo&)>;

/// A study and its results. Besides the current study, a file holds archives: results that left the
/// study, each with the study that it belonged to. `archive` returns one as a Store on the same
/// connection. The tables are described in docs/reference/store.md. All errors are StoreErrors.
class Store {
 public:
  /// Creates a file that must not exist yet. It appears under its name only after `fill` has run.
  static Store create(const std::string& path, const LoadedStudy& study, const Shard& shard,
                      const std::function<void(Store&)>& fill = {});
  enum class Access : unsigned char { read, write };
  /// Opens a store of this release or an earlier one; for writing, an older layout is migrated.
  /// Other files, and damaged ones, are refused and left unchanged. There is one writer at a time.
  static Store open(const std::string& path, Access access);

  const std::string& path() const;
  bool is_writable() const;
  /// Runs `work` atomically: after a crash, all of its changes are there or none.
  void transact(const std::function<void()>& work);

  // ---- The study

  StudyTexts texts() const;
  std::string machine() const;  ///< on which the study was begun
  /// Returns the hash of the topology's meaning, by the release that last set the study.
  std::string input_hash() const;
  Shard shard() const;
  /// Replaces the study and its list of designs. Designs keep their blocks by number, so those that
  /// change must have been moved to an archive.
  void set_study(const LoadedStudy& study, const Shard& shard);
  /// Takes over the settings and the input hash of another store's study, except its shard.
  void copy_study(const Store& from);

  // ---- Designs and blocks

  /// Returns all designs of the current study, or those that an archive holds, in order.
  std::vector<StoredDesign> designs() const;
  std::optional<StoredDesign> design(std::uint32_t number) const;
  std::size_t designs_done() const;
  /// Adds blocks that this program has simulated, in one transaction.
  void add(const std::vector<StoredBlock>& blocks);
  /// Marks a design as finished, and stores its figures for SQL queries.
  void finish(std::uint32_t design, const std::string& stopped_by,
              const std::vector<Figure>& figures);
  /// Records that this program reproduces a design's blocks, and marks the design as not finished.
  void reopen(std::uint32_t design);
  /// Calls `each` with the response-time distributions that a design's blocks refer to.
  void laws_of(std::uint32_t design, const std::function<void(const std::string&)>& each) const;
  /// Calls `each` with the blocks of a design, in order.
  void blocks_of(std::uint32_t design, const std::function<void(const StoredBlock&)>& each) const;
  std::vector<BlockInfo> list_blocks(std::uint32_t design) const;
  std::optional<StoredBlock> block(std::uint32_t design, std::uint32_t block) const;
  /// Returns the number of blocks of plain runs, over all designs.
  std::size_t plain_blocks() const;
  /// Adds the results of design `number` of `from` to design `to`; with a filter, only some blocks.
  /// Throws if a block is here already with other content.
  void copy_design(const Store& from, std::uint32_t number, std::uint32_t to,
                   const BlockFilter& filter = {});
  /// Deletes the results of a design. An archive that becomes empty is deleted too.
  void clear_design(std::uint32_t design);

  // ---- Archives, numbered from 1

  std::vector<std::uint32_t> archives() const;
  Store archive(std::uint32_t number) const;
  /// Creates an empty archive for results of the study of `from`.
  Store new_archive(const Store& from);
  /// Returns 0 for the current study.
  std::uint32_t archive_number() const { return archive_; }
  /// Deletes archives for good, and shrinks the file.
  void delete_archives(const std::vector<std::uint32_t>& numbers);

 private:
  struct File;
  Store(std::shared_ptr<File> file, std::uint32_t archive);
  std::string table(const std::string& name) const;
  std::string insert(const char* verb, const char* name, const char* values) const;
  std::string rows(const char* name, const char* condition) const;
  std::optional<std::string> find_setting(const char* key) const;
  std::string setting(const char* key) const;
  void set(const std::string& key, const std::string& value);
  void add_files(const NamedFiles& files);
  void add_law(std::uint32_t design, const std::string& content);
  void save(const StoredDesign& design);

  std::shared_ptr<File> file_;
  std::uint32_t archive_;
};

/// Returns the host name, operating system and processor.
std::string this_machine();

}  // namespace nines
