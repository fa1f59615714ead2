// Reads the figures of every design from any store: of a study or a plan, whole or one shard,
// finished or still being written. Nothing is simulated or changed.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "studies/sweeps/store/store.hpp"

namespace nines {

struct StoredResults {
  struct Measure {
    std::string subject;  ///< a service or group; empty: the whole topology
    std::string key;
    auto operator<=>(const Measure&) const = default;
  };
  enum class Status : std::uint8_t { waiting, partial, finished, invalid };
  using Column = std::vector<std::optional<Estimate>>;  ///< by design

  std::shared_ptr<const LoadedStudy> loaded;
  StoreShard shard = {};
  std::string other_release = {};     ///< the version that simulated them, if not of this release
  std::vector<Status> statuses = {};  ///< by design
  /// Without causes, request classes and shards, which would be thousands. `objectives_met` is 1
  /// if a design is shown to meet all of its objectives.
  std::map<Measure, Column> columns = {};

  const Study& study() const { return *loaded->study; }
  std::size_t done_count() const;
};

/// Throws `StoreError`. Returns what it has read so far once `cancelled` is set.
StoredResults read_stored_results(Store& store, const std::atomic<bool>& cancelled);

}  // namespace nines
