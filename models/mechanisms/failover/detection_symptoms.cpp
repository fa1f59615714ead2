// The part of detection.hpp that derives a member's symptom, and follows a change of symptom.
#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failover/detection.hpp"

namespace nines {
namespace {

/// Returns true if symptom `a` is observed rather than `b` when both failures are present. From
/// highest to lowest: a hang (the slowest to detect), a stopped process, errors, undetectable.
bool symptom_masks_other(ObservedSymptom a, ObservedSymptom b) {
  const auto rank = [](ObservedSymptom symptom) {
    return symptom == ObservedSymptom::undetectable ? 0
           : symptom == ObservedSymptom::errors     ? 1
           : symptom == ObservedSymptom::hangs      ? 3
                                                    : 2;
  };
  return rank(a) > rank(b);
}

/// For a guest without a usable host: true if it was evicted, or its host was shut down for
/// maintenance. Either stops the guest in an orderly way, unlike the loss of its host.
bool was_stopped_by_its_host(const StateView& state, const CompiledComponent& guest) {
  const auto is_false = [&](SignalId signal) {
    return signal != kNone<SignalId> && !state.value(signal);
  };
  const CompiledComponent* const host = guest.current_host(state);
  return host == nullptr ||
         (is_false(host->in_service) && !is_false(host->up) && !is_false(host->domains_up));
}

}  // namespace

DetectionTimerRescaler::DetectionTimerRescaler(
    const std::string& name, const std::array<DistributionId, kSymptomCount>& delays,
    ModelBuilder& model) {
  bool delays_differ = false;
  for (std::size_t k = 0; k < kSymptomCount; ++k) {
    if (delays[k] == kNone<DistributionId>) continue;
    const Distribution& delay = model.distribution(delays[k]);
    // For a memoryless delay, restarting the timer is equivalent and needs fewer states.
    if (delay.memoryless_rate() || !std::isfinite(delay.mean())) continue;
    mean_delay_by_symptom_s_[k] = delay.mean();
    delays_differ = delays_differ || delays[k] != delays[0];
  }
  if (delays_differ) {
    symptom_at_timer_start_ =
        model.add_bookkeeping_variable({name + "/began", 0, static_cast<int>(kSymptomCount), 0});
  }
}

void DetectionTimerRescaler::on_timer_started(ReactionContext& context) const {
  if (symptom_at_timer_start_ != kNone<VariableId>) context.set(symptom_at_timer_start_, 0);
}

bool DetectionTimerRescaler::try_rescale(ReactionContext& context, TimerId timer, int old_symptom,
                                         int symptom) const {
  const double new_mean_s = mean_delay_by_symptom_s_[static_cast<std::size_t>(symptom)];
  if (!context.is_pending(timer) || !(new_mean_s > 0)) return false;
  const int initial_symptom =
      symptom_at_timer_start_ == kNone<VariableId> || context.variable(symptom_at_timer_start_) == 0
          ? old_symptom
          : context.variable(symptom_at_timer_start_) - 1;
  const double initial_mean_s = mean_delay_by_symptom_s_[static_cast<std::size_t>(initial_symptom)];
  if (!(initial_mean_s > 0)) return false;
  if (symptom_at_timer_start_ != kNone<VariableId>)
    context.set(symptom_at_timer_start_, initial_symptom + 1);
  context.set_speed(timer, initial_mean_s / new_mean_s);
  return true;
}

SymptomClassifier::SymptomClassifier(const CompiledGroup::Member& member,
                                     const DetectionConfig& detection) {
  if (member.component == nullptr) return;
  component_ = member.component->id;
  domains_up_ = member.component->domains_up;
  if (member.component->host_usable != kNone<SignalId>) guest_ = member.component;
  has_vrrp_track_script_ = detection.vrrp_tracked_modes.has_value();
  for (const CompiledFailureMode& mode : member.component->failure_modes) {
    using FailureSign = CompiledFailureMode::FailureSymptom;
    if (mode.symptom == FailureSign::mute) {
      heartbeat_loss_modes_.push_back(mode.id);
      continue;
    }
    if (mode.only_degrades() || !mode.triggered_member_mode.empty()) continue;
    ObservedSymptom symptom = mode.symptom == FailureSign::refused  ? ObservedSymptom::refused
                              : mode.symptom == FailureSign::errors ? ObservedSymptom::errors
                              : mode.symptom == FailureSign::hangs  ? ObservedSymptom::hangs
                                                                    : ObservedSymptom::silent;
    if (detection.vrrp_tracked_modes && symptom != ObservedSymptom::silent) {
      const auto& tracked_modes = *detection.vrrp_tracked_modes;
      const bool tracked = std::find(tracked_modes.begin(), tracked_modes.end(),
                                     mode.effective_mode_name) != tracked_modes.end();
      symptom = tracked ? ObservedSymptom::vrrp_script_failed : ObservedSymptom::undetectable;
    }
    mode_symptoms_.push_back({mode.id, symptom});
    failure_modes_.push_back(mode.id);
  }
}

ObservedSymptom SymptomClassifier::classify(const StateView& state, bool usable) const {
  if (usable || component_ == kNone<ComponentId>) return ObservedSymptom::silent;
  if (domains_up_ != kNone<SignalId> && !state.value(domains_up_)) return ObservedSymptom::silent;
  if (guest_ != nullptr && !state.value(guest_->host_usable)) {
    // A stopped guest runs no VRRP daemon either.
    return !has_vrrp_track_script_ && was_stopped_by_its_host(state, *guest_)
               ? ObservedSymptom::refused
               : ObservedSymptom::silent;
  }
  bool any_failed = false;
  // Default symptom, for a member that has not failed itself but whose dependency is down.
  ObservedSymptom symptom =
      has_vrrp_track_script_ ? ObservedSymptom::undetectable : ObservedSymptom::refused;
  for (const ModeSymptom& mode_symptom : mode_symptoms_) {
    if (!state.has_failed(mode_symptom.mode)) continue;
    if (mode_symptom.symptom == ObservedSymptom::silent) return ObservedSymptom::silent;
    if (!any_failed || symptom_masks_other(mode_symptom.symptom, symptom))
      symptom = mode_symptom.symptom;
    any_failed = true;
  }
  return symptom;
}

std::vector<SignalId> SymptomClassifier::domain_and_host_signals() const {
  std::vector<SignalId> signals;
  if (domains_up_ != kNone<SignalId>) signals.push_back(domains_up_);
  if (guest_ == nullptr) return signals;
  signals.push_back(guest_->host_usable);
  signals.append_range(guest_->stopped_by_host_signals);
  return signals;
}

bool SymptomClassifier::has_lost_heartbeat(const StateView& state) const {
  return std::any_of(heartbeat_loss_modes_.begin(), heartbeat_loss_modes_.end(),
                     [&](FailureModeId mode) { return state.has_failed(mode); });
}

}  // namespace nines
