// An event trial forks an ordinary run, lets one event happen, and follows it until the system has
// recovered. All else goes on as usual, so it may find a broken standby or meet another failure.
//
// In this folder, single_events.hpp chooses the trials, trial_tally.hpp turns them into incidents,
// table.hpp adds the combinations, and verdicts.hpp judges them.
#pragma once

#include <map>
#include <set>

#include "models/measures/failed_share.hpp"
#include "models/measures/write_history.hpp"
#include "studies/simulation/rare_events/attribution/incident_log.hpp"

namespace nines {

/// What one occurrence of an event did to one service.
struct EventImpact {
  double downtime_s = 0.0;
  double longest_outage_s = 0.0;  ///< a full one, or a lasting partial one
  bool has_full_outage = false;
  bool is_still_down = false;  ///< when the trial gave up
  int most_guests_down = 0;    ///< of a fleet
  double lost_writes = 0.0;
  double recovery_point_s = 0.0;
  bool loses_all_replicas = false;
  std::vector<std::size_t> groups_lost_for_good = {};
};

/// A run that is simulated instant by instant, with the outages and losses of the latest.
class ObservedRun final : Observer {
 public:
  struct AvailabilityChange {
    std::size_t service = 0;
    bool is_up = false;
    EventSourceId root_cause{};
  };
  struct Loss {
    std::size_t group = 0;
    double writes = 0.0;
    bool is_of_all_replicas = false;
    bool is_permanent = false;
    EventSourceId root_cause{};
  };

  ObservedRun(const System& system, const SimulatorOptions& options);
  void begin(std::uint32_t run);
  void fork_from(const ObservedRun& other, std::uint64_t seed);
  /// Returns false if no event comes before `until_s`.
  bool step(double until_s);
  double now_s() const { return simulator.current_state().now_s; }

 private:
  void on_signal_change(const ObserverRunView&, SignalId, bool, EventSourceId) override;
  void on_reward(const ObserverRunView&, MeasureId, double) override;
  void record_all_write_rates();

  const System& system_;
  std::multimap<SignalId, std::size_t> services_by_signal_;
  std::map<MeasureId, std::size_t> group_by_measure_;

 public:
  std::vector<AvailabilityChange> changes;
  std::vector<Loss> losses;
  std::map<std::size_t, WriteRateHistory> write_history_by_group;
  Simulator simulator;
};

class EventTrial final : DrawHook {
 public:
  /// A release is good unless the trial says otherwise.
  enum class Course : unsigned char { as_drawn, repairs_take_their_means, release_is_bad };
  using Impacts = std::map<std::size_t, EventImpact>;  ///< by top-level service, if it is harmed

  EventTrial(const System& system, const RareEventSourceList& sources, const EventKinds& kinds,
             const SimulatorOptions& options);
  /// Lets `event`, which must be pending in `trunk`, happen now.
  Impacts run(const ObservedRun& trunk, EventSourceId event, std::uint64_t seed, Course course);
  /// Returns the probability that the event of the latest trial is a bad release.
  double bad_release_probability() const { return bad_release_probability_; }
  /// True if `Course::repairs_take_their_means` may have changed the latest trial.
  bool has_drawn_exponential_repair() const { return has_drawn_exponential_repair_; }
  std::uint64_t event_count() const { return branch_.simulator.event_count(); }

 private:
  double override_duration_s(const DrawContext&, DistributionId, double drawn_s) override;
  std::size_t override_choice(const DrawContext&, ReactionId, std::span<const double> weights,
                              std::size_t drawn) override;
  void on_event_begin(double now_s, EventSourceId source) override;
  bool is_own(EventSourceId root_cause) const;
  bool is_own_outage(const ObservedRun::AvailabilityChange& change);
  void record_instant();
  void record_partial_outages(double t_s);
  bool is_any_service_impaired() const;
  void end_outage(std::size_t service, double until_s);
  void add_loss(const ObservedRun::Loss& loss);
  bool has_failed_mode() const;
  bool has_recovery_timer(const State& before) const;
  void give_up(double end_s);

  const System& system_;
  const Model& model_;
  const RareEventSourceList& sources_;
  const EventKinds& kinds_;
  std::vector<std::vector<std::size_t>> services_by_group_;
  ObservedRun branch_;
  CutFinder cut_finder_;
  RootCauseFinder cause_finder_{model_, system_.services, cut_finder_};
  std::set<DistributionId> exponential_repairs_;

  // State of the current trial.
  EventSourceId event_{};
  Course course_{};
  double bad_release_probability_ = 0.0;
  bool has_drawn_exponential_repair_ = false;
  int occurrences_ = 0;
  bool is_own_instant_ = false;
  std::vector<FailureModeId> failed_modes_;  ///< by the event, at once or later
  std::map<std::size_t, double> down_since_s_;
  struct PartialOutage {
    std::size_t service = 0;
    FailedShare failed = {};
    double own_share =
        0.0;  ///< the part of `failed` that the event causes, while the service is up
    double since_s = 0.0;
    ImpairmentClock clock = {};
  };
  std::vector<PartialOutage> partial_outages_;  ///< for each service that counts them
  Impacts impacts_;
};

}  // namespace nines
