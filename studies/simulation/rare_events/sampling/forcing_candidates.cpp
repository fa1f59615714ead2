#include "studies/simulation/rare_events/sampling/forcing_candidates.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/random/conditional.hpp"

namespace nines {

double age_at_s(const Model& model, const State& state, EventSourceId event, double t_s) {
  const std::size_t i = index(event);
  const bool keeps_age = i < model.failure_modes.size() &&
                         model.failure_modes[i].keeps_age_after_repair &&
                         !state.retained_ages_s.empty();
  return (keeps_age ? state.retained_ages_s[i] : 0.0) + state.scheduled_events[i].age_s +
         (t_s - state.scheduled_events[i].updated_at_s) * state.clock_speeds[i];
}

void ForcingCandidates::clear() {
  candidates_.clear();
  total_pick_weight_ = fallback_pick_weight_ = 0.0;
}

bool ForcingCandidates::can_fail_now(const ForcibleFailure& mode) const {
  const State& state = simulator_.current_state();
  const std::size_t i = index(mode.failure_event);
  const bool has_failed = i < state.mode_failed.size() && state.mode_failed[i] != 0;
  return mode.is_random && !has_failed && state.scheduled_events[i].is_pending() &&
         state.clock_speeds[i] > 0;
}

void ForcingCandidates::add(const ForcibleFailure& mode, double window_s, double pick_weight) {
  DCHECK(fallback_pick_weight_ == 0, "a candidate after the fallback");
  if (!(pick_weight > 0) || !can_fail_now(mode)) return;
  total_pick_weight_ += pick_weight;
  candidates_.push_back({&mode, window_s, pick_weight});
}

void ForcingCandidates::add_all_modes_as_fallback(double window_s, double fallback_fraction) {
  if (failure_sets_.modes().empty()) return;
  fallback_pick_weight_ = total_pick_weight_ > 0
                              ? total_pick_weight_ * fallback_fraction / (1.0 - fallback_fraction)
                              : 1.0;
  fallback_window_s_ = window_s;
  total_pick_weight_ += fallback_pick_weight_;
}

double ForcingCandidates::age_s(const ForcibleFailure& mode) const {
  return age_at_s(model_, simulator_.current_state(), mode.failure_event,
                  simulator_.current_state().now_s);
}

const Distribution& ForcingCandidates::lifetime_of(const ForcibleFailure& mode) const {
  return model_.distribution(
      simulator_.current_state().scheduled_events[index(mode.failure_event)].distribution);
}

/// Returns the unforced probability of the failure within its window; 0 if impossible at this age.
double ForcingCandidates::probability_in_window(const Candidate& candidate) const {
  constexpr double kMinProbability = 1e-300;
  const ForcibleFailure& mode = *candidate.mode;
  const double p = probability_of_ending_within(
      lifetime_of(mode), age_s(mode),
      candidate.window_s * simulator_.current_state().clock_speeds[index(mode.failure_event)]);
  return candidate.mode->can_occur_at_any_age ? std::max(p, kMinProbability) : p;
}

ForcingCandidates::Candidate ForcingCandidates::candidate_at_cumulative_weight(
    double pick_weight) const {
  for (const Candidate& candidate : candidates_) {
    pick_weight -= candidate.pick_weight;
    if (pick_weight <= 0) return candidate;
  }
  if (fallback_pick_weight_ == 0) return candidates_.back();
  for (const ForcibleFailure& mode : failure_sets_.modes()) {
    pick_weight -= fallback_pick_weight_ * mode.fallback_pick_probability;
    if (pick_weight <= 0) return {&mode, fallback_window_s_, 0.0};
  }
  return {&failure_sets_.modes().back(), fallback_window_s_, 0.0};
}

/// Returns a * I / p of the likelihood ratio in branches.hpp; just a if the mode cannot be forced.
inline double ForcingCandidates::inverse_likelihood_ratio_term(const Candidate& candidate) const {
  if (!can_fail_now(*candidate.mode)) return candidate.pick_weight;
  const State& state = simulator_.current_state();
  const std::size_t m = index(candidate.mode->failure_event);
  const ScheduledEvent& event = state.scheduled_events[m];
  const bool is_in_window =
      event.remaining_s <=
      (state.now_s - event.updated_at_s + candidate.window_s) * state.clock_speeds[m];
  if (!is_in_window && candidate.mode->can_occur_at_any_age) return 0.0;
  const double p = probability_in_window(candidate);
  if (!(p > 0)) return candidate.pick_weight;
  return is_in_window ? candidate.pick_weight / p : 0.0;
}

void ForcingCandidates::redraw_all_lifetimes(std::uint64_t seed) {
  for (const ForcibleFailure& mode : failure_sets_.modes()) {
    seed = hash_mix(seed, 1);
    if (!can_fail_now(mode)) continue;
    simulator_.set_remaining_time(mode.failure_event,
                                  lifetime_of(mode).draw_residual(age_s(mode), to_uniform(seed)));
  }
}

double ForcingCandidates::force_at_most_one(double unforced_probability, std::uint64_t seed) {
  DCHECK(unforced_probability > 0 && unforced_probability < 1, "forces nothing with probability {}",
         unforced_probability);
  if (!(total_pick_weight_ > 0)) return 1.0;
  if (const double excess = to_uniform(hash_mix(seed, 1)) - unforced_probability; excess > 0) {
    const Candidate candidate =
        candidate_at_cumulative_weight(excess / (1.0 - unforced_probability) * total_pick_weight_);
    const ForcibleFailure& mode = *candidate.mode;
    if (can_fail_now(mode) && probability_in_window(candidate) > 0) {
      const double window_s =
          candidate.window_s * simulator_.current_state().clock_speeds[index(mode.failure_event)];
      simulator_.set_remaining_time(mode.failure_event,
                                    draw_residual_within(lifetime_of(mode), age_s(mode), window_s,
                                                         to_uniform(hash_mix(seed, 2))));
      DCHECK(inverse_likelihood_ratio_term({&mode, candidate.window_s, 1.0}) > 0,
             "{} was forced outside its window", model_.event_source_name(mode.failure_event));
    }
  }
  double sum = 0.0;
  for (const Candidate& candidate : candidates_) sum += inverse_likelihood_ratio_term(candidate);
  if (fallback_pick_weight_ > 0) {
    for (const ForcibleFailure& mode : failure_sets_.modes()) {
      sum += inverse_likelihood_ratio_term(
          {&mode, fallback_window_s_, fallback_pick_weight_ * mode.fallback_pick_probability});
    }
  }
  return unforced_probability + (1.0 - unforced_probability) * sum / total_pick_weight_;
}

}  // namespace nines
