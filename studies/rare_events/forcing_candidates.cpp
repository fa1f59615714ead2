#include "studies/rare_events/forcing_candidates.hpp"

#include <algorithm>

#include "engine/random/conditional.hpp"

namespace nines {

double age_at_s(const Model& model, const State& state, SlotId slot, double t_s) {
  const std::size_t i = index(slot);
  const bool keeps_age =
      i < model.modes.size() && model.modes[i].keeps_age && !state.retained_ages_s.empty();
  return (keeps_age ? state.retained_ages_s[i] : 0.0) + state.slots[i].age_s +
         (t_s - state.slots[i].since_s) * state.slot_speeds[i];
}

void ForcingCandidates::clear() {
  candidates_.clear();
  total_share_ = fallback_share_ = 0.0;
}

bool ForcingCandidates::can_fail_now(const ForcibleFailure& mode) const {
  const State& state = simulator_.current_state();
  const std::size_t i = index(mode.slot);
  const bool has_failed = i < state.mode_failed.size() && state.mode_failed[i] != 0;
  return mode.is_random && !has_failed && state.slots[i].is_pending() && state.slot_speeds[i] > 0;
}

void ForcingCandidates::add(const ForcibleFailure& mode, double window_s, double share) {
  if (!(share > 0) || !can_fail_now(mode)) return;
  total_share_ += share;
  candidates_.push_back({&mode, window_s, share});
}

void ForcingCandidates::add_fallback(double window_s, double fallback_fraction) {
  if (sets_.modes().empty()) return;
  fallback_share_ =
      total_share_ > 0 ? total_share_ * fallback_fraction / (1.0 - fallback_fraction) : 1.0;
  fallback_window_s_ = window_s;
  total_share_ += fallback_share_;
}

double ForcingCandidates::age_s(const ForcibleFailure& mode) const {
  return age_at_s(model_, simulator_.current_state(), mode.slot, simulator_.current_state().now_s);
}

const Distribution& ForcingCandidates::lifetime_of(const ForcibleFailure& mode) const {
  return model_.distribution(simulator_.current_state().slots[index(mode.slot)].distribution);
}

/// Returns the unforced probability of the failure within its window; 0 if impossible at this age.
double ForcingCandidates::probability_in_window(const Candidate& candidate) const {
  constexpr double kMinProbability = 1e-300;
  const ForcibleFailure& mode = *candidate.mode;
  const double p = probability_within(
      lifetime_of(mode), age_s(mode),
      candidate.window_s * simulator_.current_state().slot_speeds[index(mode.slot)]);
  return candidate.mode->can_occur_at_any_age ? std::max(p, kMinProbability) : p;
}

ForcingCandidates::Candidate ForcingCandidates::candidate_at(double share) const {
  for (const Candidate& candidate : candidates_) {
    share -= candidate.share;
    if (share <= 0) return candidate;
  }
  if (fallback_share_ == 0) return candidates_.back();
  for (const ForcibleFailure& mode : sets_.modes()) {
    share -= fallback_share_ * mode.fallback_probability;
    if (share <= 0) return {&mode, fallback_window_s_, 0.0};
  }
  return {&sets_.modes().back(), fallback_window_s_, 0.0};
}

/// Returns share * I / p (branches.hpp), or the share alone if the candidate cannot be forced.
inline double ForcingCandidates::inverse_ratio_term(const Candidate& candidate) const {
  if (!can_fail_now(*candidate.mode)) return candidate.share;
  const State& state = simulator_.current_state();
  const std::size_t m = index(candidate.mode->slot);
  const Slot& slot = state.slots[m];
  const bool is_in_window =
      slot.remaining_s <= (state.now_s - slot.since_s + candidate.window_s) * state.slot_speeds[m];
  if (!is_in_window && candidate.mode->can_occur_at_any_age) return 0.0;
  const double p = probability_in_window(candidate);
  if (!(p > 0)) return candidate.share;
  return is_in_window ? candidate.share / p : 0.0;
}

double ForcingCandidates::force_at_most_one(double unforced_probability, std::uint64_t random_key) {
  if (!(total_share_ > 0)) return 1.0;
  if (const double excess = to_uniform(hash_mix(random_key, 1)) - unforced_probability;
      excess > 0) {
    const Candidate candidate = candidate_at(excess / (1.0 - unforced_probability) * total_share_);
    const ForcibleFailure& mode = *candidate.mode;
    if (can_fail_now(mode) && probability_in_window(candidate) > 0) {
      const double window_s =
          candidate.window_s * simulator_.current_state().slot_speeds[index(mode.slot)];
      simulator_.set_remaining(mode.slot, draw_within(lifetime_of(mode), age_s(mode), window_s,
                                                      to_uniform(hash_mix(random_key, 2))));
    }
  }
  double sum = 0.0;
  for (const Candidate& candidate : candidates_) sum += inverse_ratio_term(candidate);
  if (fallback_share_ > 0) {
    for (const ForcibleFailure& mode : sets_.modes()) {
      sum += inverse_ratio_term(
          {&mode, fallback_window_s_, fallback_share_ * mode.fallback_probability});
    }
  }
  return unforced_probability + (1.0 - unforced_probability) * sum / total_share_;
}

}  // namespace nines
