#include "studies/rare_events/choices.hpp"

#include <algorithm>

#include "engine/random/within.hpp"

namespace nines {

double age_at_s(const Model& model, const State& state, SlotId slot, double t_s) {
  const std::size_t i = index(slot);
  const bool keeps_age =
      i < model.modes.size() && model.modes[i].keeps_age && !state.ages_s.empty();
  return (keeps_age ? state.ages_s[i] : 0.0) + state.slots[i].age_s +
         (t_s - state.slots[i].since_s) * state.speeds[i];
}

void FailureChoices::clear() {
  choices_.clear();
  total_ = any_share_ = 0.0;
}

bool FailureChoices::may_fail(const FailureMode& mode) const {
  const State& state = simulator_.now();
  const std::size_t i = index(mode.slot);
  const bool has_failed = i < state.failed.size() && state.failed[i] != 0;
  return mode.is_random && !has_failed && state.slots[i].pending() && state.speeds[i] > 0;
}

void FailureChoices::add(const FailureMode& mode, double window_s, double share) {
  if (!(share > 0) || !may_fail(mode)) return;
  total_ += share;
  choices_.push_back({&mode, window_s, share});
}

void FailureChoices::add_any(double window_s, double part) {
  if (sets_.modes().empty()) return;
  any_share_ = total_ > 0 ? total_ * part / (1.0 - part) : 1.0;
  any_window_s_ = window_s;
  total_ += any_share_;
}

double FailureChoices::age_s(const FailureMode& mode) const {
  return age_at_s(model_, simulator_.now(), mode.slot, simulator_.now().now_s);
}

const Law& FailureChoices::life_of(const FailureMode& mode) const {
  return model_.law(simulator_.now().slots[index(mode.slot)].law);
}

/// 0: at this age the life cannot end so soon.
double FailureChoices::probability(const Choice& choice) const {
  constexpr double kTiniest = 1e-300;
  const FailureMode& mode = *choice.mode;
  const double p = ends_within(life_of(mode), age_s(mode),
                               choice.window_s * simulator_.now().speeds[index(mode.slot)]);
  return choice.mode->any_time ? std::max(p, kTiniest) : p;
}

FailureChoices::Choice FailureChoices::choice_at(double share) const {
  for (const Choice& choice : choices_) {
    share -= choice.share;
    if (share <= 0) return choice;
  }
  if (any_share_ == 0) return choices_.back();
  for (const FailureMode& mode : sets_.modes()) {
    share -= any_share_ * mode.of_any;
    if (share <= 0) return {&mode, any_window_s_, 0.0};
  }
  return {&sets_.modes().back(), any_window_s_, 0.0};
}

/// A choice that cannot be made leaves all lives as they are.
inline double FailureChoices::density(const Choice& choice) const {
  if (!may_fail(*choice.mode)) return choice.share;
  const State& state = simulator_.now();
  const std::size_t m = index(choice.mode->slot);
  const Slot& life = state.slots[m];
  const bool within =
      life.left_s <= (state.now_s - life.since_s + choice.window_s) * state.speeds[m];
  if (!within && choice.mode->any_time) return 0.0;
  const double p = probability(choice);
  if (!(p > 0)) return choice.share;
  return within ? choice.share / p : 0.0;
}

double FailureChoices::make(double natural, std::uint64_t address) {
  if (!(total_ > 0)) return 1.0;
  if (const double at = unit_of(mix(address, 1)) - natural; at > 0) {
    const Choice choice = choice_at(at / (1.0 - natural) * total_);
    const FailureMode& mode = *choice.mode;
    if (may_fail(mode) && probability(choice) > 0) {
      const double window_s = choice.window_s * simulator_.now().speeds[index(mode.slot)];
      simulator_.end_after(
          mode.slot, end_within(life_of(mode), age_s(mode), window_s, unit_of(mix(address, 2))));
    }
  }
  double sum = 0.0;
  for (const Choice& choice : choices_) sum += density(choice);
  if (any_share_ > 0) {
    for (const FailureMode& mode : sets_.modes()) {
      sum += density({&mode, any_window_s_, any_share_ * mode.of_any});
    }
  }
  return natural + (1.0 - natural) * sum / total_;
}

}  // namespace nines
