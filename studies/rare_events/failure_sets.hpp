// Failure sets: parts (components and load surges) that cause harm when they are impaired together.
// They are the minimal cut sets, and their counterparts for failed requests and lost data.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// A failure mode or a trigger, with the data needed to force it.
struct ForcibleFailure {
  SlotId slot{};
  std::uint32_t onset = 0;           ///< number of this way to become impaired
  std::uint32_t part = 0;            ///< index of its component or trigger; see `RandomSourceList`
  double rate_per_s = 0.0;           ///< approximate, while its part is up
  bool is_random = true;             ///< false for a scheduled trigger, which cannot be forced
  bool can_occur_at_any_age = true;  ///< false for fixed or empirical times to failure
  bool destroys_data = false;
  double share_of_part = 1.0;         ///< its share of its part's total failure rate
  double fallback_probability = 0.0;  ///< of being picked when a step forces an arbitrary mode
};

/// The known failure sets and their approximate probabilities. The estimates only steer the
/// forcing, so poor ones cost CPU time but cause no bias.
class FailureSets {
 public:
  static constexpr std::size_t kMaxSetSize = 8;  ///< larger failure sets are ignored
  FailureSets(const System& system, const RandomSourceList& sources);

  /// Records that `parts`, in ascending order, together cause `harm` (see `HarmIndex`).
  void add(std::size_t harm, const CutSet& parts);
  /// Recomputes each set's importance and each onset's expected harm. Call it after any change.
  void update_importance();
  void scale_priority(std::size_t harm, double factor) { priorities_[harm] *= factor; }
  double priority(std::size_t harm) const { return priorities_[harm]; }
  /// Returns the approximate share of `harm` that is due to the sets from index `first_set` on.
  double harm_share_from(std::size_t first_set, std::size_t harm) const;

  struct Set {
    CutSet parts;
    std::vector<std::size_t> harms;
    /// Priority of one second in which all parts are impaired; higher for rarer kinds of harm.
    double importance = 0.0;
    /// Priority of one second in which all parts have lost their data.
    double data_loss_importance = 0.0;
  };
  const std::vector<Set>& all() const { return sets_; }
  bool is_listed(const CutSet& parts) const { return set_index_by_parts_.contains(parts); }
  /// Returns whether `parts`, or a subset of them, is known to cause `harm`.
  bool contains_known_set(std::size_t harm, const CutSet& parts) const;
  bool does_harm_alone(std::uint32_t part) const;
  /// Returns whether `part` is in a failure set with an impaired part that belongs to `owner`.
  bool shares_set_with(std::uint32_t part, const ImpairedParts& impaired, HarmOwner owner) const;
  std::size_t set_count(std::size_t harm) const { return set_counts_[harm]; }

  enum class ModeFilter : std::uint8_t { all, data_destroying };
  /// Returns the approximate share of the time in which all parts of `set` are impaired.
  double set_probability(const Set& set, ModeFilter filter = ModeFilter::all) const;
  /// Returns the mean time for which one failure leaves its part impaired.
  double impaired_time_s(const ForcibleFailure& mode) const {
    return down_times_s_[mode.onset] + recovery_times_s_[mode.onset];
  }
  /// Returns the expected share of a window covered by the failures of `part` that start in it.
  double expected_overlap(std::uint32_t part, double window_s,
                          ModeFilter filter = ModeFilter::all) const;
  /// Returns whether `mode` passes `filter`. If its part never destroys data, every mode passes.
  bool matches_filter(const ForcibleFailure& mode, ModeFilter filter) const {
    return filter == ModeFilter::all || mode.destroys_data || can_destroy_data_[mode.part] == 0;
  }
  /// Returns the indices in `all()` of the sets that contain `part`.
  const std::vector<std::uint32_t>& sets_containing(std::uint32_t part) const {
    return sets_by_part_[part];
  }
  const std::vector<ForcibleFailure>& modes() const { return modes_; }
  /// Returns the indices in `modes()` of the failure modes of `part`.
  const std::vector<std::uint32_t>& mode_indices_of(std::uint32_t part) const {
    return modes_by_part_[part];
  }
  /// Returns the approximate share of the time in which some known set of `harm` is down.
  double harm_probability(std::size_t harm) const { return harm_probabilities_[harm]; }

  /// Returns the approximate importance-weighted harm that one onset does with later failures.
  double expected_harm(std::uint32_t onset) const { return expected_harm_[onset]; }
  /// Returns the mean time for which the part is up but still missing data or in maintenance.
  double recovery_time_s(std::uint32_t onset) const { return recovery_times_s_[onset]; }
  /// Returns the mean time for which the part is down after the onset, including waits for a crew.
  double down_time_s(std::uint32_t onset) const { return down_times_s_[onset]; }
  /// Sets both means from measured runs. The down time is never lowered.
  void set_mean_times(std::uint32_t onset, double mean_down_s, double mean_recovery_s);

  const SingleFailureDelays& single_failure_delays() const { return single_failure_delays_; }
  void set_single_failure_delays(SingleFailureDelays delays) {
    single_failure_delays_ = std::move(delays);
  }

 private:
  ModeFilter filter_for_harm(std::size_t harm) const;
  void add_mode(ForcibleFailure mode);
  double compute_expected_harm(std::uint32_t onset_part, double impaired_s,
                               ModeFilter filter) const;

  HarmIndex harm_index_;
  SingleFailureDelays single_failure_delays_;
  std::vector<ForcibleFailure> modes_;
  std::vector<std::vector<std::uint32_t>> modes_by_part_;
  std::vector<std::uint8_t> can_destroy_data_;
  std::uint32_t component_count_;
  std::uint32_t first_part_onset_;
  std::vector<Set> sets_;
  std::map<CutSet, std::uint32_t> set_index_by_parts_;
  /// Pairs of a kind of harm and a part that causes it alone.
  std::set<std::pair<std::size_t, std::uint32_t>> single_part_harms_;
  std::vector<std::vector<std::uint32_t>> sets_by_part_;
  // Indexed by kind of harm.
  std::vector<std::size_t> set_counts_;
  std::vector<double> priorities_;
  std::vector<double> harm_probabilities_;  ///< summed over the harm's sets
  // Indexed by onset.
  std::vector<double> recovery_times_s_;
  std::vector<double> down_times_s_;
  std::vector<double> expected_harm_;
};

}  // namespace nines
