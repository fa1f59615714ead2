#include "studies/estimate/failure_trial.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

namespace nines {
namespace {

constexpr double kNeverAgain_s = std::numeric_limits<double>::infinity();
constexpr double kProfileWeek_s = 7 * 86400.0;
// A system that has not settled by then is judged as it is.
constexpr double kLongestTrial_s = 10 * 365 * 86400.0;
constexpr int kMostTrialSteps = 20'000;
constexpr SimulatorOptions kWithoutFailures{.lives_shorter = 1e-200};

bool is_profile_timer(const Timer& timer) { return timer.name.ends_with("/load profile"); }

void begin_healthy(const Model& model, TypicalDraws& draws, Simulator& run) {
  run.set_hook(&draws);
  run.begin(0);
  // The first life of a component with an age is not stretched.
  for (std::uint32_t m = 0; m < model.modes.size(); ++m) {
    if (model.modes[m].age_s > 0 && !run.failed(ModeId(m))) run.end_after(SlotId(m), kNeverAgain_s);
  }
}

/// Returns what a service that is down waits for, without the name of the group.
std::string current_wait(const CompiledService& service, const Reading& reading) {
  const auto reason = [](const std::string& what) { return what.substr(what.rfind(": ") + 2); };
  std::string found;
  for (const CompiledService::Wait& wait : service.waits) {
    if (reading.value(wait.signal) || !(found.empty() || found == "detection")) continue;
    found = reason(wait.what);
    // In a group with roles, the detection is the first part of a failover.
    const std::string takeover = wait.what.substr(0, wait.what.rfind(": ")) + ": takeover";
    if (found == "detection" &&
        std::ranges::count(service.waits, takeover, &CompiledService::Wait::what) > 0)
      found = "failover";
  }
  return found;
}

bool has_evicted_component(const CompiledService& service, const Reading& reading) {
  return std::ranges::any_of(*service.movable, [&](const CompiledComponent* component) {
    const auto is_true = [&](SignalId signal) { return reading.value(signal); };
    return !component->placed_on.empty() && std::ranges::none_of(component->placed_on, is_true) &&
           (component->there == kNone<SignalId> || reading.value(component->there));
  });
}

}  // namespace

std::vector<double> times_of_interest(const System& system) {
  const Model& model = *system.model;
  if (std::ranges::none_of(model.timers, is_profile_timer)) return {0.0};
  TypicalDraws draws(model);
  Simulator run(model, kWithoutFailures);
  begin_healthy(model, draws, run);
  std::vector<std::pair<double, double>> peaks(system.services.size());  // requests per s, time
  for (int steps = 0; steps == 0 || (steps < 10 * kMostTrialSteps && run.step(kProfileWeek_s));
       ++steps) {
    for (std::size_t s = 0; s < peaks.size(); ++s) {
      const CompiledService& service = system.services[s];
      if (!service.with_load || service.part_of) continue;
      const double offered_per_s = run.number(service.evaluation, service.first_number);
      if (offered_per_s > peaks[s].first) peaks[s] = {offered_per_s, run.now().now_s};
    }
  }
  std::set<double> times{0.0};
  for (const auto& [offered_per_s, time_s] : peaks) times.insert(time_s);
  return {times.begin(), times.end()};
}

TypicalDraws::TypicalDraws(const Model& model) : model_(model), is_never_(model.slot_count()) {
  for (const Model::NamedReaction& named : model.reactions) {
    RandomSources sources;
    named.reaction->declare(sources);
    for (const RandomSources::Trigger& trigger : sources.triggers)
      set_never(model.slot(trigger.timer), true);
  }
}

double TypicalDraws::duration_s(const DrawSite& site, LawId law, double drawn_s) {
  const bool is_never = site.slot != kNone<SlotId> && is_never_[index(site.slot)];
  return is_never ? kNeverAgain_s : keeps_delays_ ? drawn_s : model_.law(law).mean();
}

std::size_t TypicalDraws::choice(const DrawSite&, ReactionId, std::span<const double> weights,
                                 std::size_t) {
  return static_cast<std::size_t>(std::ranges::max_element(weights) - weights.begin());
}

bool FailureTrial::has_work_pending(const Simulator& run) const {
  const std::vector<Slot>& slots = run.now().slots;
  for (std::size_t i = model_.modes.size(); i < slots.size(); ++i) {
    if (!slots[i].pending() || is_background_[i]) continue;
    const Slot& slot = slots[i];
    if (std::isfinite(slot.law == kCrossing ? slot.since_s : slot.left_s)) return true;
  }
  return false;
}

template <class BeforeStep>
void FailureTrial::settle(Simulator& run, const BeforeStep& before_step) {
  const double end_s = run.now().now_s + kLongestTrial_s;
  bool may_be_idle = false;  // the scan of all timers waits for the first background event
  for (int steps = 0; steps < kMostTrialSteps && run.next_s() < end_s; ++steps) {
    if (may_be_idle && !has_work_pending(run)) return;
    before_step(run.next_s());
    run.step(end_s);
    may_be_idle = may_be_idle || is_background_[index(draws_.last_event())];
  }
}

FailureTrial::FailureTrial(const System& system, double start_s)
    : model_(*system.model),
      draws_(model_),
      healthy_(model_, kWithoutFailures),
      failed_(model_, kWithoutFailures),
      is_background_(model_.slot_count()) {
  for (const CompiledService& service : system.services) {
    if (!service.part_of) services_.push_back(&service);
  }
  begin_healthy(model_, draws_, healthy_);
  begin_healthy(model_, draws_, failed_);
  while (healthy_.next_s() <= start_s) healthy_.step(kNeverAgain_s);
  for (std::uint32_t t = 0; t < model_.timers.size(); ++t) {
    const bool is_load =
        is_profile_timer(model_.timers[t]) || model_.timers[t].name.ends_with("/growth");
    if (is_load && healthy_.pending(TimerId(t)))
      healthy_.end_after(model_.slot(TimerId(t)), kNeverAgain_s);
  }
  // Scaling adjusts to the load. Whatever is still pending after a day goes on for ever.
  const double settled_s = start_s + 86400.0;
  for (int steps = 0; steps < kMostTrialSteps && healthy_.step(settled_s); ++steps) {
  }
  for (std::size_t i = model_.modes.size(); i < is_background_.size(); ++i)
    is_background_[i] = healthy_.now().slots[i].pending();
}

void FailureTrial::add_downtime(double until_s) {
  for (std::size_t s = 0; s < services_.size(); ++s) {
    if (failed_.value(services_[s]->available) || !(until_s > failed_.now().now_s)) continue;
    outcomes_[s].down_s += until_s - failed_.now().now_s;
    std::string wait = current_wait(*services_[s], failed_);
    std::string& known = outcomes_[s].waited_for;
    if (!wait.empty() && (known.empty() || known == "detection")) known = std::move(wait);
  }
}

void FailureTrial::judge(const CompiledService& service, TrialOutcome& outcome) const {
  const auto serves_some = [&](const Simulator& run) {
    return service.with_load &&
           run.number(service.evaluation, service.first_number + ServiceNumbers::kServed) > 0;
  };
  if (!healthy_.value(service.available)) {
    // It is too small even with everything up: only the loss of all requests is news.
    outcome = {.stays_down = serves_some(healthy_) && !serves_some(failed_)};
  } else if (!failed_.value(service.available)) {
    outcome.stays_down = true;
    outcome.lacks_host = has_evicted_component(service, failed_);
    outcome.is_overloaded = !service.counts_failed_requests && serves_some(failed_);
  }
}

const std::vector<TrialOutcome>& FailureTrial::fail_for_good(const std::vector<ModeId>& modes,
                                                             std::uint64_t attempt) {
  if (must_reset_ || attempt > 0) failed_.copy_from(healthy_, attempt);
  draws_.keep_delays(attempt > 0);
  outcomes_.assign(services_.size(), {});
  const std::uint64_t work_before = failed_.work();
  for (const ModeId mode : modes) draws_.set_never(model_.slot(mode), true);
  for (const ModeId mode : modes) failed_.inject(mode);
  has_reacted_ = failed_.work() != work_before;
  if (has_reacted_) settle(failed_, [&](double next_s) { add_downtime(next_s); });
  for (std::size_t s = 0; s < services_.size(); ++s) judge(*services_[s], outcomes_[s]);
  for (const ModeId mode : modes) draws_.set_never(model_.slot(mode), false);
  // A repair is cheaper than a copy of a large system, and as good if nothing has reacted.
  for (const ModeId mode : has_reacted_ ? std::vector<ModeId>{} : modes) failed_.mend(mode);
  must_reset_ = failed_.work() != work_before || std::ranges::any_of(modes, [&](ModeId mode) {
                  return failed_.failed(mode) || !failed_.up(model_.modes[index(mode)].component);
                });
  return outcomes_;
}

}  // namespace nines
