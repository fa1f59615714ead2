#include "studies/estimate/failure_trial.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

namespace nines {
namespace {

constexpr double kInfiniteDelay_s = std::numeric_limits<double>::infinity();
constexpr double kProfileWeek_s = 7 * 86400.0;
// A trial that has not settled within these limits is classified in its current state.
constexpr double kMaxTrialLength_s = 10 * 365 * 86400.0;
constexpr int kMaxTrialSteps = 20'000;
constexpr SimulatorOptions kWithoutFailures{.failure_acceleration = 1e-200};

bool is_profile_timer(const Timer& timer) { return timer.name.ends_with("/load profile"); }

void begin_healthy_run(const Model& model, TypicalDraws& draws, Simulator& run) {
  run.set_hook(&draws);
  run.begin_run(0);
  // `kWithoutFailures` does not stretch the first lifetime of an aged component, so suppress it.
  for (std::uint32_t m = 0; m < model.modes.size(); ++m) {
    if (model.modes[m].initial_age_s > 0 && !run.has_failed(ModeId(m)))
      run.set_remaining(SlotId(m), kInfiniteDelay_s);
  }
}

/// Returns the step that a down service is waiting for, such as "failover", without the group name.
std::string current_wait_reason(const CompiledService& service, const StateView& state) {
  const auto reason = [](const std::string& description) {
    return description.substr(description.rfind(": ") + 2);
  };
  std::string found;
  for (const CompiledService::Wait& wait : service.waits) {
    if (state.value(wait.signal) || !(found.empty() || found == "detection")) continue;
    found = reason(wait.label);
    // In a group with roles, detection is the first step of a failover.
    const std::string failover_wait = wait.label.substr(0, wait.label.rfind(": ")) + ": takeover";
    if (found == "detection" &&
        std::ranges::count(service.waits, failover_wait, &CompiledService::Wait::label) > 0)
      found = "failover";
  }
  return found;
}

bool has_evicted_component(const CompiledService& service, const StateView& state) {
  return std::ranges::any_of(*service.movable_components, [&](const CompiledComponent* component) {
    const auto is_true = [&](SignalId signal) { return state.value(signal); };
    return !component->placed_on.empty() && std::ranges::none_of(component->placed_on, is_true) &&
           (component->is_present == kNone<SignalId> || state.value(component->is_present));
  });
}

}  // namespace

std::vector<double> trial_start_times(const System& system) {
  const Model& model = *system.model;
  if (std::ranges::none_of(model.timers, is_profile_timer)) return {0.0};
  TypicalDraws draws(model);
  Simulator run(model, kWithoutFailures);
  begin_healthy_run(model, draws, run);
  std::vector<std::pair<double, double>> peaks(system.services.size());  // requests/s, time
  for (int steps = 0; steps == 0 || (steps < 10 * kMaxTrialSteps && run.step(kProfileWeek_s));
       ++steps) {
    for (std::size_t s = 0; s < peaks.size(); ++s) {
      const CompiledService& service = system.services[s];
      if (!service.has_load || service.parent) continue;
      const double offered_per_s = run.number(service.evaluation, service.first_number);
      if (offered_per_s > peaks[s].first) peaks[s] = {offered_per_s, run.current_state().now_s};
    }
  }
  std::set<double> times{0.0};
  for (const auto& [offered_per_s, time_s] : peaks) times.insert(time_s);
  return {times.begin(), times.end()};
}

TypicalDraws::TypicalDraws(const Model& model) : model_(model), is_suppressed_(model.slot_count()) {
  for (const Model::NamedReaction& named : model.reactions) {
    RandomSources sources;
    named.reaction->declare_randomness(sources);
    for (const RandomSources::Trigger& trigger : sources.triggers)
      set_suppressed(model.slot(trigger.timer), true);
  }
}

double TypicalDraws::override_duration_s(const DrawSite& site, DistributionId distribution,
                                         double drawn_s) {
  const bool is_suppressed = site.slot != kNone<SlotId> && is_suppressed_[index(site.slot)];
  return is_suppressed        ? kInfiniteDelay_s
         : has_random_delays_ ? drawn_s
                              : model_.distribution(distribution).mean();
}

std::size_t TypicalDraws::override_choice(const DrawSite&, ReactionId,
                                          std::span<const double> weights, std::size_t) {
  return static_cast<std::size_t>(std::ranges::max_element(weights) - weights.begin());
}

bool FailureTrial::has_work_pending(const Simulator& run) const {
  const std::vector<Slot>& slots = run.current_state().slots;
  for (std::size_t i = model_.modes.size(); i < slots.size(); ++i) {
    if (!slots[i].is_pending() || is_background_[i]) continue;
    const Slot& slot = slots[i];
    if (std::isfinite(slot.distribution == kLevelCrossing ? slot.since_s : slot.remaining_s))
      return true;
  }
  return false;
}

template <class BeforeStep>
void FailureTrial::run_until_settled(Simulator& run, const BeforeStep& before_step) {
  const double end_s = run.current_state().now_s + kMaxTrialLength_s;
  bool may_be_idle = false;  // skip the scan of all timers until a background event has fired
  for (int steps = 0; steps < kMaxTrialSteps && run.next_event_s() < end_s; ++steps) {
    if (may_be_idle && !has_work_pending(run)) return;
    before_step(run.next_event_s());
    run.step(end_s);
    may_be_idle = may_be_idle || is_background_[index(draws_.last_event())];
  }
}

FailureTrial::FailureTrial(const System& system, double start_s)
    : model_(*system.model),
      draws_(model_),
      healthy_run_(model_, kWithoutFailures),
      failed_run_(model_, kWithoutFailures),
      is_background_(model_.slot_count()) {
  for (const CompiledService& service : system.services) {
    if (!service.parent) services_.push_back(&service);
  }
  begin_healthy_run(model_, draws_, healthy_run_);
  begin_healthy_run(model_, draws_, failed_run_);
  while (healthy_run_.next_event_s() <= start_s) healthy_run_.step(kInfiniteDelay_s);
  for (std::uint32_t t = 0; t < model_.timers.size(); ++t) {
    const bool is_load =
        is_profile_timer(model_.timers[t]) || model_.timers[t].name.ends_with("/growth");
    if (is_load && healthy_run_.is_pending(TimerId(t)))
      healthy_run_.set_remaining(model_.slot(TimerId(t)), kInfiniteDelay_s);
  }
  // Give autoscaling a day to adjust to the load. Timers still pending then count as background.
  const double settled_s = start_s + 86400.0;
  for (int steps = 0; steps < kMaxTrialSteps && healthy_run_.step(settled_s); ++steps) {
  }
  for (std::size_t i = model_.modes.size(); i < is_background_.size(); ++i)
    is_background_[i] = healthy_run_.current_state().slots[i].is_pending();
}

void FailureTrial::add_downtime(double until_s) {
  for (std::size_t s = 0; s < services_.size(); ++s) {
    if (failed_run_.value(services_[s]->available) ||
        !(until_s > failed_run_.current_state().now_s))
      continue;
    outcomes_[s].downtime_s += until_s - failed_run_.current_state().now_s;
    std::string wait = current_wait_reason(*services_[s], failed_run_);
    std::string& recorded = outcomes_[s].wait_reason;
    if (!wait.empty() && (recorded.empty() || recorded == "detection")) recorded = std::move(wait);
  }
}

void FailureTrial::classify_outcome(const CompiledService& service, TrialOutcome& outcome) const {
  const auto serves_some = [&](const Simulator& run) {
    return service.has_load &&
           run.number(service.evaluation, service.first_number + ServiceNumbers::kServed) > 0;
  };
  if (!healthy_run_.value(service.available)) {
    // The service is overloaded even when healthy, so only the loss of all requests counts.
    outcome = {.stays_down = serves_some(healthy_run_) && !serves_some(failed_run_)};
  } else if (!failed_run_.value(service.available)) {
    outcome.stays_down = true;
    outcome.lacks_host = has_evicted_component(service, failed_run_);
    outcome.is_overloaded = !service.counts_failed_requests && serves_some(failed_run_);
  }
}

const std::vector<TrialOutcome>& FailureTrial::fail_permanently(const std::vector<ModeId>& modes,
                                                                std::uint64_t attempt) {
  if (must_reset_ || attempt > 0) failed_run_.copy_from(healthy_run_, attempt);
  draws_.set_random_delays(attempt > 0);
  outcomes_.assign(services_.size(), {});
  const std::uint64_t work_before = failed_run_.work_count();
  for (const ModeId mode : modes) draws_.set_suppressed(model_.slot(mode), true);
  for (const ModeId mode : modes) failed_run_.inject_failure(mode);
  has_reacted_ = failed_run_.work_count() != work_before;
  if (has_reacted_) run_until_settled(failed_run_, [&](double next_s) { add_downtime(next_s); });
  for (std::size_t s = 0; s < services_.size(); ++s) classify_outcome(*services_[s], outcomes_[s]);
  for (const ModeId mode : modes) draws_.set_suppressed(model_.slot(mode), false);
  // If nothing reacted, a repair restores the healthy state more cheaply than copying it.
  for (const ModeId mode : has_reacted_ ? std::vector<ModeId>{} : modes)
    failed_run_.finish_repair(mode);
  must_reset_ =
      failed_run_.work_count() != work_before || std::ranges::any_of(modes, [&](ModeId mode) {
        return failed_run_.has_failed(mode) ||
               !failed_run_.is_up(model_.modes[index(mode)].component);
      });
  return outcomes_;
}

}  // namespace nines
