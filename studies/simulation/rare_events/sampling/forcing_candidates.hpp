// One forcing step of importance sampling: picks one of several pending failures or disruptions,
// makes it occur within a time window, and computes the likelihood ratio.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/hash.hpp"
#include "engine/run/simulator.hpp"
#include "studies/simulation/rare_events/sampling/failure_sets.hpp"

namespace nines {

/// Returns the operating time that the pending failure or disruption `event` has aged by `t_s`.
double age_at_s(const Model& model, const State& state, EventSourceId event, double t_s);

/// The candidate failures of one forcing step. They must not depend on the failure times that are
/// already drawn, or the likelihood ratio is wrong.
class ForcingCandidates {
 public:
  ForcingCandidates(const Model& model, const FailureSets& sets, Simulator& simulator)
      : model_(model), failure_sets_(sets), simulator_(simulator) {}

  void clear();
  /// Adds a failure that may be forced within `window_s`. Ignores a mode that cannot fail now.
  void add(const ForcibleFailure& mode, double window_s, double pick_weight);
  /// Adds all modes as a fallback that gets `fallback_fraction` of the probability. Call it last.
  void add_all_modes_as_fallback(double window_s, double fallback_fraction);
  double total_pick_weight() const { return total_pick_weight_; }
  /// Forces nothing with `unforced_probability`, and otherwise one candidate. Returns 1 / L, where
  /// L is the likelihood ratio defined in branches.hpp.
  double force_at_most_one(double unforced_probability, std::uint64_t seed);
  /// Draws every pending failure again, given its age. This forces nothing, and changes no weight.
  void redraw_all_lifetimes(std::uint64_t seed);

 private:
  struct Candidate {
    const ForcibleFailure* mode;
    double window_s;
    double pick_weight;
  };
  bool can_fail_now(const ForcibleFailure& mode) const;
  double age_s(const ForcibleFailure& mode) const;
  const Distribution& lifetime_of(const ForcibleFailure& mode) const;
  double probability_in_window(const Candidate& candidate) const;
  Candidate candidate_at_cumulative_weight(double pick_weight) const;
  double inverse_likelihood_ratio_term(const Candidate& candidate) const;

  const Model& model_;
  const FailureSets& failure_sets_;
  Simulator& simulator_;
  std::vector<Candidate> candidates_;
  double total_pick_weight_ = 0.0;
  double fallback_window_s_ = 0.0;
  /// Total weight of the modes added by `add_all_modes_as_fallback`.
  double fallback_pick_weight_ = 0.0;
};

}  // namespace nines
