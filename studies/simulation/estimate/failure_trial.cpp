#include "studies/simulation/estimate/failure_trial.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "models/measures/failed_share.hpp"
#include "models/mechanisms/failures/reserve.hpp"

namespace nines {
namespace {

constexpr double kInfiniteDelay_s = std::numeric_limits<double>::infinity();
// A failure trial that is still recovering at these limits is classified in its current state.
constexpr double kMaxTrialLength_s = 10 * 365 * 86400.0;
constexpr int kMaxTrialSteps = 20'000;
// From this size on, a repair and its recovery cost less than a copy of the healthy state.
constexpr std::size_t kMinEventSourcesForUndo = 1'000;

/// Runs until `start_s`, then holds the load constant and gives autoscaling a day to adjust.
void hold_load_of(double start_s, const Model& model, Simulator& run) {
  while (run.next_event_time_s() <= start_s) run.process_next_instant(kInfiniteDelay_s);
  for (const EventSourceId event : load_change_events(model)) {
    if (run.current_state().scheduled_events[index(event)].is_pending())
      run.set_remaining_time(event, kInfiniteDelay_s);
  }
  const double settled_s = start_s + 86400.0;
  for (int steps = 0; steps < kMaxTrialSteps && run.process_next_instant(settled_s); ++steps) {
  }
}

/// Returns the step that a down service is waiting for.
DowntimePhase current_wait_reason(const CompiledService& service, const StateView& state) {
  DowntimePhase found = DowntimePhase::none;
  for (const CompiledService::Phase& wait : service.downtime_phases) {
    if (state.value(wait.signal)) continue;
    found = wait.cause.phase;
    if (found != DowntimePhase::detection) break;
    // In a group with roles, detection is the first step of a failover.
    const Cause failover{Cause::Kind::phase, wait.cause.subject, "", DowntimePhase::failover};
    if (std::ranges::count(service.downtime_phases, failover, &CompiledService::Phase::cause) > 0)
      return DowntimePhase::failover;
  }
  return found;
}

bool has_unplaced_component(const CompiledService& service, const StateView& state) {
  return std::ranges::any_of(
      *service.hosted_or_scaled_components, [&](const CompiledComponent* component) {
        return !component->candidate_hosts.empty() && component->current_host(state) == nullptr &&
               (component->is_provisioned == kNone<SignalId> ||
                state.value(component->is_provisioned));
      });
}

bool has_members_in_reserve(const CompiledService& service, const StateView& state) {
  return std::ranges::any_of(*service.hosted_or_scaled_components, [&](const CompiledComponent* c) {
    return c->is_provisioned != kNone<SignalId> && !state.value(c->is_provisioned);
  });
}

}  // namespace

void begin_healthy_run(const Model& model, DeterministicDrawHook& draws, Simulator& run) {
  run.set_draw_hook(&draws);
  run.begin_run(0);
  // A component with an initial age could still fail under `kWithoutFailures`; cancel that failure.
  for (std::uint32_t m = 0; m < model.failure_modes.size(); ++m) {
    if (model.failure_modes[m].initial_age_s > 0 && !run.has_failed(FailureModeId(m)))
      run.set_remaining_time(EventSourceId(m), kInfiniteDelay_s);
  }
}

std::vector<EventSourceId> load_change_events(const Model& model) {
  std::vector<EventSourceId> events;
  for (std::uint32_t t = 0; t < model.timers.size(); ++t) {
    const EventSourceId event = model.event_source(TimerId(t));
    if (is_load_change(model, event)) events.push_back(event);
  }
  return events;
}

DeterministicDrawHook::DeterministicDrawHook(const Model& model)
    : model_(model), is_event_suppressed_(model.event_source_count()) {
  for (const Model::NamedReaction& named : model.reactions) {
    DeclaredRandomness sources;
    named.reaction->declare_randomness(sources);
    for (const DeclaredRandomness::DisruptionTimer& disruption : sources.disruption_timers)
      set_event_suppressed(model.event_source(disruption.timer), true);
  }
}

double DeterministicDrawHook::override_duration_s(const DrawContext& site,
                                                  DistributionId distribution, double drawn_s) {
  const bool is_suppressed =
      site.event_source != kNone<EventSourceId> && is_event_suppressed_[index(site.event_source)];
  return is_suppressed        ? kInfiniteDelay_s
         : has_random_delays_ ? drawn_s
                              : model_.distribution(distribution).mean();
}

std::size_t DeterministicDrawHook::override_choice(const DrawContext&, ReactionId,
                                                   std::span<const double> weights, std::size_t) {
  return static_cast<std::size_t>(std::ranges::max_element(weights) - weights.begin());
}

bool FailureInjectionTrial::has_recovery_timer_pending(const Simulator& run) const {
  const std::vector<ScheduledEvent>& events = run.current_state().scheduled_events;
  for (std::size_t i = model_.failure_modes.size(); i < events.size(); ++i) {
    if (!events[i].is_pending() || is_background_timer_[i]) continue;
    const ScheduledEvent& event = events[i];
    if (std::isfinite(event.distribution == kLevelCrossing ? event.updated_at_s
                                                           : event.remaining_s))
      return true;
  }
  return false;
}

template <class BeforeStep>
void FailureInjectionTrial::run_until_settled(Simulator& run, const BeforeStep& before_step) {
  const double end_s = run.current_state().now_s + kMaxTrialLength_s;
  // Skip the check for pending recovery timers until a background timer has fired.
  bool may_be_idle = false;
  for (int steps = 0; steps < kMaxTrialSteps && run.next_event_time_s() < end_s; ++steps) {
    if (may_be_idle && !has_recovery_timer_pending(run)) return;
    before_step(run.next_event_time_s());
    run.process_next_instant(end_s);
    may_be_idle = may_be_idle || is_background_timer_[index(draws_.most_recent_event())];
  }
}

FailureInjectionTrial::FailureInjectionTrial(const System& system, double start_s)
    : model_(*system.model),
      start_s_(start_s),
      draws_(model_),
      healthy_run_(model_, kWithoutFailures),
      run_with_failure_(model_, kWithoutFailures),
      is_background_timer_(model_.event_source_count()) {
  for (const CompiledService& service : system.services) {
    if (!service.parent_service_index) services_.push_back(&service);
  }
  begin_healthy_run(model_, draws_, healthy_run_);
  begin_healthy_run(model_, draws_, run_with_failure_);
  hold_load_of(start_s, model_, healthy_run_);
  // Timers that are still pending are unrelated to any failure.
  for (std::size_t i = model_.failure_modes.size(); i < is_background_timer_.size(); ++i)
    is_background_timer_[i] = healthy_run_.current_state().scheduled_events[i].is_pending();
  for (std::uint32_t t = 0; t < model_.timers.size(); ++t) {
    if (model_.timers[t].role == TimerRole::backup)
      is_background_timer_[index(model_.event_source(TimerId(t)))] = true;
  }
  can_undo_by_repair_ = model_.event_source_count() >= kMinEventSourcesForUndo &&
                        model_.fluids.empty() &&
                        !(healthy_run_.next_event_time_s() < kMaxTrialLength_s);
  for (std::uint32_t v = 0; v < model_.variables.size(); ++v) {
    if (!model_.variables[v].is_bookkeeping) lasting_variables_.push_back(v);
  }
}

bool FailureInjectionTrial::undo_by_repair(const std::vector<FailureModeId>& modes) {
  if (!can_undo_by_repair_) return false;
  for (const FailureModeId mode : modes) {
    if (run_with_failure_.has_failed(mode)) run_with_failure_.finish_repair(mode);
  }
  run_until_settled(run_with_failure_, [](double) {});
  const State& state = run_with_failure_.current_state();
  const State& healthy = healthy_run_.current_state();
  return !(run_with_failure_.next_event_time_s() < state.now_s + kMaxTrialLength_s) &&
         std::ranges::all_of(
             lasting_variables_,
             [&](std::uint32_t v) { return state.variables[v] == healthy.variables[v]; }) &&
         state.mode_failed == healthy.mode_failed &&
         state.down_reason_counts == healthy.down_reason_counts;
}

double FailureInjectionTrial::added_failed_share(const CompiledService& service) const {
  return failed_share(service, run_with_failure_) - failed_share(service, healthy_run_);
}

void FailureInjectionTrial::count_lasting_impairments() {
  for (FailureTrialOutcome& outcome : outcomes_) {
    if (outcome.impaired_s > (1.0 + 1e-7) * kLastingOutage_s)
      outcome.downtime_s = outcome.impaired_s;
  }
}

void FailureInjectionTrial::add_downtime(double until_s) {
  const double step_s = until_s - run_with_failure_.current_state().now_s;
  for (std::size_t s = 0; step_s > 0 && s < services_.size(); ++s) {
    if (run_with_failure_.value(services_[s]->available)) {
      (added_failed_share(*services_[s]) > kOutageShare ? outcomes_[s].impaired_s
                                                        : outcomes_[s].ridden_through_s) += step_s;
      continue;
    }
    FailureTrialOutcome& outcome = outcomes_[s];
    outcome.impaired_s += step_s;
    outcome.downtime_s += step_s;
    if (const auto& fleet = services_[s]->fleet) {
      outcome.most_guests_down =
          std::max(outcome.most_guests_down, fleet->count(run_with_failure_).down);
    }
    const DowntimePhase wait = current_wait_reason(*services_[s], run_with_failure_);
    if (wait == DowntimePhase::none) continue;
    DowntimePhase& recorded = outcome.awaited_recovery_step;
    const bool was_brief = wait != DowntimePhase::detection &&
                           10.0 * outcome.recovery_step_ended_s < outcome.downtime_s;
    if (recorded == DowntimePhase::none || recorded == DowntimePhase::detection || was_brief)
      recorded = wait;
    if (recorded == wait) outcome.recovery_step_ended_s = outcome.downtime_s;
  }
}

void FailureInjectionTrial::classify_outcome(const CompiledService& service,
                                             FailureTrialOutcome& outcome) const {
  const auto serves_some = [&](const Simulator& run) {
    return service.has_load &&
           run.numeric_output(service.metrics_source,
                              service.metrics_offset + ServiceStateMetrics::kServedRateOffset) > 0;
  };
  if (!healthy_run_.value(service.available)) {
    // The service is overloaded even when healthy, so only the loss of all requests counts.
    outcome = {.stays_down = serves_some(healthy_run_) && !serves_some(run_with_failure_)};
  } else if (!run_with_failure_.value(service.available)) {
    outcome.stays_down = true;
    if (service.fleet) outcome.guests_left_down = service.fleet->count(run_with_failure_);
    outcome.awaited_recovery_step = current_wait_reason(service, run_with_failure_);
    outcome.has_evicted_component_without_host = has_unplaced_component(service, run_with_failure_);
    outcome.is_overloaded = !service.counts_partial_outages && serves_some(run_with_failure_);
  } else if (added_failed_share(service) > kOutageShare) {
    outcome.stays_down = true;
    outcome.failed_share = failed_share(service, run_with_failure_);
    outcome.has_members_in_reserve = has_members_in_reserve(service, run_with_failure_);
  }
  if (outcome.ridden_through_s > 0 &&
      !(outcome.stays_down && has_any_reserve_run_out(model_, run_with_failure_)))
    outcome.ridden_through_s = 0.0;
}

const std::vector<FailureTrialOutcome>& FailureInjectionTrial::fail_until_repaired(
    const std::vector<FailureModeId>& modes) {
  run_with_failure_.fork_from(healthy_run_, 0);
  must_reset_run_with_failure_ = true;
  draws_.set_random_delays(false);
  outcomes_.assign(services_.size(), {});
  for (const FailureModeId mode : modes) run_with_failure_.inject_failure(mode);
  run_until_settled(run_with_failure_, [&](double next_s) { add_downtime(next_s); });
  count_lasting_impairments();
  return outcomes_;
}

const std::vector<FailureTrialOutcome>& FailureInjectionTrial::fail_before_load_rises(
    const std::vector<FailureModeId>& modes) {
  must_reset_run_with_failure_ = true;
  draws_.set_random_delays(false);
  outcomes_.assign(services_.size(), {});
  begin_healthy_run(model_, draws_, run_with_failure_);
  for (const FailureModeId mode : modes)
    draws_.set_event_suppressed(model_.event_source(mode), true);
  for (const FailureModeId mode : modes) run_with_failure_.inject_failure(mode);
  hold_load_of(start_s_, model_, run_with_failure_);
  for (std::size_t s = 0; s < services_.size(); ++s) classify_outcome(*services_[s], outcomes_[s]);
  for (const FailureModeId mode : modes)
    draws_.set_event_suppressed(model_.event_source(mode), false);
  return outcomes_;
}

const std::vector<FailureTrialOutcome>& FailureInjectionTrial::fail_permanently(
    const std::vector<FailureModeId>& modes, std::uint64_t attempt) {
  if (must_reset_run_with_failure_ || attempt > 0)
    run_with_failure_.fork_from(healthy_run_, attempt);
  draws_.set_random_delays(attempt > 0);
  outcomes_.assign(services_.size(), {});
  const std::uint64_t work_before = run_with_failure_.event_and_wake_count();
  for (const FailureModeId mode : modes)
    draws_.set_event_suppressed(model_.event_source(mode), true);
  for (const FailureModeId mode : modes) run_with_failure_.inject_failure(mode);
  has_reacted_to_failure_ = run_with_failure_.event_and_wake_count() != work_before;
  if (has_reacted_to_failure_)
    run_until_settled(run_with_failure_, [&](double next_s) { add_downtime(next_s); });
  count_lasting_impairments();
  for (std::size_t s = 0; s < services_.size(); ++s) classify_outcome(*services_[s], outcomes_[s]);
  for (const FailureModeId mode : modes)
    draws_.set_event_suppressed(model_.event_source(mode), false);
  if (has_reacted_to_failure_) {
    must_reset_run_with_failure_ = attempt > 0 || !undo_by_repair(modes);
    return outcomes_;
  }
  // If no mechanism reacted, a repair restores the healthy state more cheaply than a copy.
  for (const FailureModeId mode : modes) run_with_failure_.finish_repair(mode);
  must_reset_run_with_failure_ =
      run_with_failure_.event_and_wake_count() != work_before ||
      std::ranges::any_of(modes, [&](FailureModeId mode) {
        return run_with_failure_.has_failed(mode) ||
               !run_with_failure_.is_up(model_.failure_modes[index(mode)].component);
      });
  return outcomes_;
}

}  // namespace nines
