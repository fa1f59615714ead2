// Tracks the impaired elements of a run: the components that have failed, are missing data or are
// under maintenance, and the load surges in progress. A component that has failed stays impaired
// until its dependants have restarted, and the backups that it may have destroyed are replaced.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "studies/simulation/rare_events/sources.hpp"

namespace nines {

/// The time, in seconds, at which the cause of some downtime or loss began. Only the branches that
/// were split off the run at that time count that impact.
using CauseTime = double;
/// Cause time of impact that the trunk counts: the unbiased run from which branches are split off.
inline constexpr CauseTime kAttributedToTrunk = -std::numeric_limits<double>::infinity();
/// Cause time of elements that were already impaired when the run began. No branch counts it.
inline constexpr CauseTime kCauseBeforeRunStart = -1.0;

class ImpairedElements {
 public:
  struct Impairment {
    std::uint32_t id = 0;  ///< index of the component or surge; see `RareEventSourceList`
    /// A failure mode, maintenance or a surge; see `RareEventSourceList`.
    std::uint32_t impairment_type = 0;
    /// When it became impaired, or when the earlier cause that it is blamed on began.
    CauseTime cause_time = 0.0;
    bool is_up = false;  ///< true if the component is only missing data or under maintenance
    bool is_blamed_on_earlier_cause = false;          ///< see episodes.hpp
    EventSourceId root_cause = kNone<EventSourceId>;  ///< known only for a failure within the run
    bool operator==(const Impairment&) const = default;
  };

  ImpairedElements(const System& system, const RareEventSourceList& sources);
  void begin_run(const StateView& state_view);
  void copy_from(const ImpairedElements& other);
  /// Appends the elements that became impaired in this instant; returns the index of the first.
  std::size_t add_newly_impaired(const ObserverRunView& snapshot);
  void blame_on_earlier_cause(std::size_t i, CauseTime cause_time);
  void remove_recovered(const StateView& state_view);

  /// Returns the impaired components and active load surges, oldest first.
  const std::vector<Impairment>& all() const { return elements_; }
  /// Returns when the cause of the element's impairment began, or nullopt if it is not impaired.
  std::optional<CauseTime> cause_time_of(std::uint32_t element) const {
    const CauseTime cause_time = cause_time_by_element_[element];
    return cause_time == kNotImpaired ? std::nullopt : std::optional(cause_time);
  }
  bool is_load_surge(std::uint32_t element) const {
    return element >= random_sources_.component_count();
  }
  bool has_data(std::uint32_t component, const StateView& state_view) const;
  /// Returns the oldest impaired component that lacks data while `signal` is false, or nullopt.
  std::optional<std::uint32_t> oldest_waiting_for(SignalId signal) const;
  /// Returns the impaired component whose in-service signal is `signal`, or nullopt.
  std::optional<std::uint32_t> component_in_maintenance(SignalId signal) const;
  /// Returns the element after whose failure `component` is restarting, or else `component`.
  std::uint32_t element_behind(std::uint32_t component) const;

 private:
  static constexpr CauseTime kNotImpaired = -2.0;
  std::optional<std::uint32_t> failed_mode(std::uint32_t component,
                                           const StateView& state_view) const;
  bool is_up(std::uint32_t element, const StateView& state_view) const;
  bool has_data_and_is_in_service(std::uint32_t element, const StateView& state_view) const;
  void add(const Impairment& element);
  void clear();
  void follow_restarts(const StateView& state_view);

  const Model& model_;
  const RareEventSourceList& random_sources_;
  /// By component; a signal is false while data is missing.
  std::vector<std::vector<SignalId>> has_data_signals_;
  std::vector<std::vector<VariableId>> backups_exist_;  ///< by a component that may destroy them
  std::vector<SignalId> in_service_signals_;  ///< by component; kNone: it has no maintenance
  std::vector<std::uint32_t> components_with_maintenance_;
  std::vector<std::uint8_t> has_restarting_dependants_;  ///< by element
  std::map<std::uint32_t, std::uint32_t> element_by_restarting_dependant_;
  std::vector<Impairment> elements_;
  std::vector<CauseTime> cause_time_by_element_;
};

}  // namespace nines
