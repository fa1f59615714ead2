// Failure sets: elements (components and load surges) that cause downtime or loss when impaired
// together. They are the minimal cut sets, and their analogues for failed requests and lost data.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "models/mechanisms/replication/storage_pool.hpp"
#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

/// A failure mode or a disruption (maintenance, load surge), with the data needed to force it.
struct ForcibleFailure {
  EventSourceId failure_event{};
  std::uint32_t impairment_type = 0;  ///< see `RareEventSourceList`
  std::uint32_t element = 0;  ///< index of its component or disruption; see `RareEventSourceList`
  double rate_per_s = 0.0;    ///< approximate failure rate while the element is up
  bool is_random = true;      ///< false for a scheduled disruption, which cannot be forced
  bool can_occur_at_any_age = true;  ///< false for fixed or empirical times to failure
  bool destroys_data = false;
  double share_of_element_failure_rate = 1.0;
  /// Probability of being picked when an arbitrary failure is forced.
  double fallback_pick_probability = 0.0;
};

/// The known failure sets and their approximate probabilities. The estimates only steer the
/// forcing, so poor ones cost CPU time but cause no bias.
class FailureSets {
 public:
  static constexpr std::size_t kMaxSetSize = 8;  ///< only a threshold can be larger
  FailureSets(const System& system, const RareEventSourceList& sources);

  /// Takes over the sets, priorities and measured times of `other`, which belongs to a system with
  /// the same components and failure modes as `system`. Call `update_importance` afterwards.
  void copy_findings_from(const System& system, const FailureSets& other);
  /// Records that `elements`, in ascending order, together cause the impact (see `ImpactIndexer`).
  void add(std::size_t impact_index, const CutSet& elements);
  /// Recomputes the sets' importance and the impairments' expected impact. Call after any change.
  void update_importance();
  void scale_impact_priority(std::size_t impact_index, double factor) {
    priority_by_impact_[impact_index] *= factor;
  }
  double impact_priority(std::size_t impact_index) const {
    return priority_by_impact_[impact_index];
  }
  /// Returns the approximate share of an impact that is due to the sets from index `first_set` on.
  double impact_share_of_sets_from_index(std::size_t first_set, std::size_t impact_index) const;

  struct Set {
    CutSet elements;
    std::vector<std::size_t> impact_indices;
    /// How much it is worth to sample one second with the whole set impaired; more for rarer
    /// impacts.
    double forcing_importance = 0.0;
    /// How much it is worth to sample one second in which all of the set have lost their data.
    double data_loss_importance = 0.0;
  };
  const std::vector<Set>& all() const { return sets_; }
  bool is_known_set(const CutSet& elements) const;
  /// Returns whether `elements`, or a subset of them, is known to cause this kind of impact.
  bool is_superset_of_known_set(std::size_t impact_index, const CutSet& elements) const;
  bool is_single_point_of_failure(std::uint32_t element) const;
  /// Returns whether `element` shares a failure set with an impaired element of this `cause_time`.
  bool shares_set_with_cause(std::uint32_t element, const ImpairedElements& impaired,
                             CauseTime cause_time) const;
  bool share_set(std::uint32_t a, std::uint32_t b) const;
  std::size_t set_count(std::size_t impact_index) const {
    return set_count_by_impact_[impact_index];
  }

  enum class ModeFilter : std::uint8_t { all, data_destroying };
  ModeFilter mode_filter_for_impact(std::size_t impact_index) const;

  /// Stands for many sets: any `count` elements of each of its pools. See thresholds.hpp.
  struct Threshold {
    struct Term {
      CutSet pool;  ///< in ascending order
      std::size_t count = 0;
      double mean_impaired_count = 0.0;
      double mean_impaired_s = 0.0;  ///< of the impairments that a random instant finds
      bool operator==(const Term&) const = default;
    };
    std::vector<Term> terms = {};
    std::vector<std::size_t> impact_indices = {};
    ModeFilter filter{};
    double probability = 0.0;
    double importance = 0.0;  ///< like `Set::forcing_importance`

    std::size_t size() const;
    double combination_count() const;
    bool contains(std::uint32_t element) const;
  };
  struct Place {
    std::uint32_t threshold, term;
  };
  /// Replaces the sets that they stand for. A threshold with one combination becomes a set.
  void add_thresholds(std::vector<Threshold> thresholds);
  const std::vector<Threshold>& thresholds() const { return thresholds_; }
  const std::vector<Place>& thresholds_containing(std::uint32_t element) const {
    return places_by_element_[element];
  }
  /// Sets and returns the approximate share of the time in which `threshold` is reached.
  double update_probability(Threshold& threshold) const;
  double expected_impact(Place place, std::uint32_t impairment_type) const {
    return expected_impact(thresholds_[place.threshold], place.term, impairment_type);
  }

  /// Stands for the sets that leave a placement group of `pool` too few pieces, to serve or to
  /// survive. See pool_forcing.hpp.
  struct PoolRisk {
    std::shared_ptr<const StoragePool> pool;
    Threshold sets;  ///< its one term has all carriers, of which only some combinations count
    double share_of_disk_combinations = 1.0;
    /// How many of the failures must destroy data. They come last, because a piece that is only
    /// away adds to a loss if the pool has taken writes without it.
    std::size_t destroyed_pieces = 0;
    std::vector<CutSet> carriers_by_disk = {};
    std::map<std::uint32_t, std::vector<std::uint32_t>> disks_by_carrier = {};
  };
  const std::vector<PoolRisk>& pool_risks() const { return pool_risks_; }
  /// Returns the size of the largest of those sets that `element` can be in; 0 if there is none.
  std::size_t largest_pool_set_size(std::uint32_t element) const {
    return pool_set_sizes_[element];
  }

  /// Returns the approximate share of the time in which all elements of `set` are impaired.
  double failure_set_probability(const Set& set, ModeFilter filter = ModeFilter::all) const;
  /// Returns the mean time for which one failure leaves its element impaired.
  double impaired_time_s(const ForcibleFailure& mode) const {
    return down_times_s_[mode.impairment_type] + up_but_impaired_times_s_[mode.impairment_type];
  }
  /// Returns the expected share of a window covered by the failures of `element` that start in it.
  double expected_impaired_share_of_window(std::uint32_t element, double window_s,
                                           ModeFilter filter = ModeFilter::all) const;
  /// Returns whether `mode` passes `filter`. If its element never destroys data, every mode passes.
  bool matches_filter(const ForcibleFailure& mode, ModeFilter filter) const {
    return filter == ModeFilter::all || mode.destroys_data || can_destroy_data_[mode.element] == 0;
  }
  bool can_destroy_data(std::uint32_t element) const { return can_destroy_data_[element] != 0; }
  bool matches_filter(std::uint32_t impairment_type, ModeFilter filter) const {
    return filter == ModeFilter::all || keeps_data_[impairment_type] == 0;
  }
  /// Returns the indices in `all()` of the sets that contain `element`.
  const std::vector<std::uint32_t>& sets_containing(std::uint32_t element) const {
    return sets_by_element_[element];
  }
  const std::vector<ForcibleFailure>& modes() const { return modes_; }
  /// Returns the indices in `modes()` of the failure modes of `element`.
  const std::vector<std::uint32_t>& mode_indices_of(std::uint32_t element) const {
    return modes_by_element_[element];
  }
  /// Returns the approximate share of the time in which a known set causes this kind of impact.
  double impact_probability(std::size_t impact_index) const {
    return impact_probabilities_[impact_index];
  }

  /// Returns the approximate importance-weighted impact of one impairment plus later failures.
  double expected_impact(std::uint32_t impairment_type) const {
    return expected_impact_by_impairment_type_[impairment_type];
  }
  /// Returns the mean time for which the element is up but still missing data or in maintenance.
  double up_but_impaired_time_s(std::uint32_t impairment_type) const {
    return up_but_impaired_times_s_[impairment_type];
  }
  /// Returns the mean time for which the element is down, including waits for a repair crew.
  double down_time_s(std::uint32_t impairment_type) const { return down_times_s_[impairment_type]; }
  /// Sets the mean times measured in search runs. The down time is never lowered.
  void set_mean_down_and_recovery_times(std::uint32_t impairment_type, double mean_down_s,
                                        double mean_recovery_s);

  const SingleFailureRecoveryDelays& single_failure_delays() const {
    return single_failure_delays_;
  }
  void set_single_failure_delays(SingleFailureRecoveryDelays delays) {
    single_failure_delays_ = std::move(delays);
  }

 private:
  bool reaches_threshold(const CutSet& elements,
                         std::optional<std::size_t> impact_index = {}) const;
  void add_pool_risks(const System& system, std::size_t g);
  void add_loss_of_keys(const KeyRing& ring, std::size_t g);
  bool is_part_of_pool_risk(const CutSet& elements, const PoolRisk& risk) const;
  void update_probability(PoolRisk& risk) const;
  double expected_impact(const Threshold& threshold, std::size_t term,
                         std::uint32_t impairment_type) const;
  void update_importance_of_thresholds();
  double importance_of(std::size_t impact_index) const;
  void add_mode(ForcibleFailure mode);
  double compute_expected_impact(std::uint32_t first_element, double impaired_s,
                                 ModeFilter filter) const;

  ImpactIndexer impact_indexer_;
  SingleFailureRecoveryDelays single_failure_delays_;
  std::vector<ForcibleFailure> modes_;
  std::vector<std::vector<std::uint32_t>> modes_by_element_;
  std::vector<std::uint8_t> can_destroy_data_;
  std::vector<std::uint8_t> keeps_data_;  ///< by impairment type
  std::uint32_t component_count_;
  std::uint32_t first_maintenance_impairment_type_;
  std::vector<Set> sets_;
  std::map<CutSet, std::uint32_t> set_index_by_elements_;
  /// Pairs of an impact index and an element whose failure alone causes that impact.
  std::set<std::pair<std::size_t, std::uint32_t>> single_element_impacts_;
  std::vector<std::vector<std::uint32_t>> sets_by_element_;
  std::vector<Threshold> thresholds_;
  std::vector<std::vector<Place>> places_by_element_;
  std::vector<PoolRisk> pool_risks_;
  std::vector<std::size_t> pool_set_sizes_;  ///< by element
  // Indexed by `ImpactIndexer`: each service's downtime and failed requests, each group's losses.
  std::vector<std::size_t> set_count_by_impact_;
  std::vector<double> priority_by_impact_;
  /// Sum of the probabilities of the failure sets that cause each impact.
  std::vector<double> impact_probabilities_;
  // Indexed by impairment type (failure mode, maintenance or surge).
  std::vector<double> up_but_impaired_times_s_;
  std::vector<double> down_times_s_;
  std::vector<double> expected_impact_by_impairment_type_;
};

}  // namespace nines
