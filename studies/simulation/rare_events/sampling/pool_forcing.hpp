// Finds what should fail next in a storage pool: a disk, host or domain that shares a placement
// group with those that are gone. A pool has far too many cut sets to list them.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "engine/run/simulator.hpp"
#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

class PoolScanner {
 public:
  /// The time for which each element stays impaired; 0 if it is not, or if its impairment is older
  /// than the branch's cause.
  using RemainingTime = std::function<double(std::uint32_t element)>;

  /// The placement groups that are closest to the impact of one `FailureSets::PoolRisk`.
  struct Closest {
    std::size_t failures_needed = 0;
    bool must_destroy_data = false;  ///< the next failure
    double window_s = 0.0;           ///< 0: the cause has no piece that is gone
    struct Candidate {
      std::uint32_t element = 0;
      /// Of all ways in which the other needed failures can follow, the share that has the impact.
      double share_of_combinations = 0.0;
    };
    std::vector<Candidate> candidates;
  };

  explicit PoolScanner(std::size_t element_count) : group_counts_(element_count) {}

  /// Looks at the placement groups that have lost a piece with `cause`, and with `required` too.
  const Closest& scan(const FailureSets::PoolRisk& risk, std::uint32_t cause,
                      std::optional<std::uint32_t> required, const Model& model,
                      const Simulator& state, const RemainingTime& remaining_s);
  std::uint64_t step_count() const { return step_count_; }

 private:
  void add_group(const PoolLayout::Pieces& pieces);
  void list_candidates(const FailureSets::PoolRisk& risk);
  void weigh_candidates(const FailureSets::PoolRisk& risk);

  Closest closest_;
  std::vector<double> gone_for_s_;           ///< by disk
  std::vector<std::uint32_t> group_counts_;  ///< by element: the closest groups that it is in
  std::vector<std::uint32_t> group_counts_by_disk_;
  std::vector<std::uint32_t> candidate_disks_;  ///< those with a count above 0
  std::uint64_t step_count_ = 0;
};

/// Predicts when the missing pieces of a pool are rebuilt, in one state of a simulator. The result
/// may depend on the timers of the pool, but on no time to failure.
class RebuildForecast {
 public:
  RebuildForecast(const StoragePool& pool, const Model& model, const Simulator& simulator)
      : pool_(pool), model_(model), simulator_(simulator) {}

  /// Returns nullopt if no piece of `disk` is missing, or if nothing rebuilds them.
  std::optional<double> time_until_rebuilt_s(std::uint32_t disk);

 private:
  const StoragePool& pool_;
  const Model& model_;
  const Simulator& simulator_;
  std::optional<StoragePool::RebuildSpeeds> speeds_;  ///< once all waiting disks are evicted
};

}  // namespace nines
