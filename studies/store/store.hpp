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

#include "studies/figures.hpp"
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

/// The schema, its tables and views are described in docs/reference/store.md.
class Store {
 public:
  /// Makes a file that must not exist yet. Throws StoreError.
  static Store create(const std::string& path, const LoadedStudy& study, const Shard& shard);
  /// Gives a closed store its name. Throws StoreError if that is taken.
  static void publish(const std::string& unfinished, const std::string& path);
  /// Opens one that nines has made, this release or an earlier one. One that it has not, or that is
  /// damaged, is refused and left as it is. Others may read while one writes. Throws StoreError.
  enum class Access : unsigned char { read, write };
  static Store open(const std::string& path, Access access);

  Store(Store&&) noexcept;
  Store& operator=(Store&&) noexcept;
  ~Store();

  const std::string& path() const;
  /// What the study was made from.
  StudyTexts texts() const;
  std::string version() const;
  std::string machine() const;  ///< on which it was begun
  /// Of the topology that is varied, by the release that began it.
  std::string input_hash() const;
  Shard shard() const;

  /// All in one transaction: after it they are there, whatever happens.
  void add(const std::vector<StoredBlock>& blocks);
  /// A design is done: what it says, for people who query the file.
  void finish(std::uint32_t design, const std::string& stopped_by,
              const std::vector<Figure>& figures);

  /// The laws that the blocks of a design name, each at least once.
  void laws_of(std::uint32_t design, const std::function<void(const std::string&)>& each) const;
  /// The blocks of a design, in order.
  void blocks_of(std::uint32_t design, const std::function<void(const StoredBlock&)>& each) const;
  bool has_block(std::uint32_t design, std::uint32_t block) const;
  /// One block, whichever comes first; nothing: there are none.
  std::optional<StoredBlock> some_block() const;
  /// How many blocks of plain runs each design has.
  std::vector<std::uint32_t> blocks_by_design() const;
  std::size_t designs_done() const;
  /// Returns what `finish` was told of a design, or nullopt if it is not done.
  std::optional<std::string> stopped_by(std::uint32_t design) const;
  /// Adds what another store has of a design, as blocks of `to`: those with at least so many runs.
  /// Returns how many.
  std::size_t take(const Store& other, std::uint32_t design, std::uint32_t to,
                   std::uint32_t least_runs);
  /// Adds the blocks of another part of the same study. Throws StoreError if it is of another
  /// study, or has a block that is here and differs.
  void merge(const Store& other);

 private:
  struct Open;
  explicit Store(std::unique_ptr<Open> open);
  std::unique_ptr<Open> open_;
};

/// Its name, system and processor.
std::string this_machine();

}  // namespace nines
