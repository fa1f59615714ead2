// Observers: callbacks that collect statistics from a run. They cannot change its course.
#pragma once

#include <span>
#include <vector>

#include "engine/contract/model.hpp"

namespace nines {

/// Requests from observers to the simulator. They do not affect which events happen.
struct ObserverRequests {
  /// While this is positive, `Observer::on_instant_end` is called after every instant that had an
  /// event. An observer increments it to subscribe, and decrements it to unsubscribe.
  int instant_end_subscriber_count = 0;
  /// Set to end the run after the current instant.
  bool stop_requested = false;
};

/// A failure mode that failed. `root_cause` is the mode itself unless another event made it fail.
struct ModeFailure {
  FailureModeId mode{};
  EventSourceId root_cause{};
};

/// Collects the failures of the latest instant.
class SimultaneousFailures {
 public:
  void clear() { failures_.clear(); }
  void add(double time_s, const ModeFailure& failure) {
    if (time_s != time_s_) failures_.clear();
    time_s_ = time_s;
    failures_.push_back(failure);
  }
  std::span<const ModeFailure> at(double time_s) const {
    return time_s == time_s_ ? std::span<const ModeFailure>(failures_)
                             : std::span<const ModeFailure>();
  }

 private:
  double time_s_ = 0.0;
  std::vector<ModeFailure> failures_;
};

/// The view of the run that observers get, normally after all events of the current instant.
struct ObserverRunView {
  double time_s = 0.0;
  const StateView& state;
  ObserverRequests& control;
  EventSourceId root_cause =
      kNone<EventSourceId>;  ///< the event source that led to the latest event
  /// All modes that failed at this instant. May be empty after the failure of an unwatched mode
  /// with a continuous lifetime distribution, since no other failure can coincide with that one.
  std::span<const ModeFailure> simultaneous_failures = {};
  /// In `on_numeric_outputs_change`: the indices of the numbers that changed, in ascending order.
  /// Empty if any of them may have changed.
  std::span<const std::uint32_t> changed_numeric_outputs = {};
};

/// Receives the net changes of each instant: a signal that falls and rises again is not reported.
class Observer {
 public:
  virtual ~Observer() = default;
  /// Called when a run begins or a state is loaded, before any reaction wakes.
  virtual void on_run_begin(const ObserverRunView&) {}
  /// Returns false if `on_signal_change` would ignore the signal, so that the call can be skipped.
  virtual bool wants_signal(SignalId) const { return true; }
  /// Called when an observed signal has changed, with its new value and the source of the failure
  /// or repair that caused its last flip.
  virtual void on_signal_change(const ObserverRunView&, SignalId, bool, EventSourceId) {}
  /// Called when the numeric outputs of a signal function have changed.
  virtual void on_numeric_outputs_change(const ObserverRunView&, SignalFunctionId,
                                         std::span<const double>) {}
  /// Called from `ReactionContext::add_reward` immediately, so more reactions may follow in this
  /// instant. It must not read signals or variables, which are up to date only after the event.
  virtual void on_reward(const ObserverRunView&, MeasureId, double) {}
  virtual void on_instant_end(const ObserverRunView&) {}
  virtual void on_run_end(const ObserverRunView&) {}
};

/// Receives every event after its reactions have run. Used for traces and to compare simulators.
class EventObserver {
 public:
  virtual ~EventObserver() = default;
  virtual void on_event(double time_s, EventSourceId source, const StateView& state) = 0;
};

}  // namespace nines
