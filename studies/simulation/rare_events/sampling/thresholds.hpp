// Forces a threshold such as "any 7 of these 200", whose cut sets are too many to list.
//
// A branch picks one threshold of its cause, or none. It counts impact only while its pick is the
// rarest threshold that it has reached, so the picks partition the impact.
//
// The time for which the cause lasts is divided into cells, and one is the target. Each failure
// mode i is then, with probability 1 - exp(-x_i), made to fail in or before that cell and to stay
// down until it. The x_i of a pool add up to the number of failures that it lacks. With a_g the
// probability of the target g, q_ig the density of the forced failure and repair time, and p_i
// their true density, the branch's weight is divided by
//
//   d + (1 - d) * sum_g a_g * prod_i (exp(-x_ig) + (1 - exp(-x_ig)) * q_ig / p_i)
//
// Failures are placed as if every member aged at full speed, because a dormant standby does so as
// soon as it is needed.
//
// The members need not be equal. As elsewhere, a poor guess costs precision, but causes no bias.
#pragma once

#include <map>

#include "studies/simulation/rare_events/sampling/biased_draws.hpp"

namespace nines {

class ThresholdForcer {
 public:
  ThresholdForcer(const Model& model, const FailureSets& sets, Simulator& branch,
                  ImpactAttribution& attribution, ImportanceSamplingDrawHook& draws)
      : model_(model), sets_(sets), branch_(branch), attribution_(attribution), draws_(draws) {}

  struct CauseForecast {
    ImpairedElements::Impairment element;
    double known_s = 0.0;      ///< it stays impaired at least this long,
    double mean_rest_s = 0.0;  ///< and then for about this long
    double max_s = 0.0;        ///< until the branch ends
  };
  /// Picks for a new branch. Returns true if it forced a threshold: no other failure may be forced.
  bool begin_branch(const CauseForecast& cause, std::uint64_t seed);
  void end_branch();
  bool has_pick() const { return picked_ != nullptr; }
  bool can_pick_again() const { return rarest_reached_ == nullptr && !wait_for_spare_s_; }
  /// Picks for a member that waits `known_s` for a spare. A branch that already has a pick counts
  /// nothing from now on, so the picks still partition the impact.
  void pick_again(const CauseForecast& waiting, std::uint64_t seed);
  /// Starts or stops the counting if `element`, just impaired, completes a threshold.
  void on_impairment(std::uint32_t element);

  std::uint64_t step_count() const { return step_count_; }  ///< a measure of CPU time

 private:
  /// The proposal for modes with equal repair times. Vectors are by cells before the target.
  struct Lags {
    const Distribution* repair = nullptr;  ///< null: its time cannot be drawn in advance
    double recovery_s = 0.0;               ///< how long an impairment may outlast the repair
    std::vector<double> survival;          ///< of the shortest repair that reaches the target
    std::vector<double> with_any_repair;   ///< weight of a failure whose repair is not forced
    double with_long_repair = 0.0;         ///< times `survival`: weight of one whose repair is
    std::vector<double> cumulative;        ///< of both weights
  };
  /// The candidates of one pool that have equal lags and similar rates.
  struct CandidateClass {
    const Lags* lags = nullptr;
    int rate_exponent = 0;
    double size = 0.0;
    double rate_per_s = 0.0;                ///< of all together
    std::vector<double> rate_factors = {};  ///< by target cell
  };
  struct Candidate {
    std::uint32_t mode = 0;
    std::size_t class_index = 0;
    double rate_per_s = 0.0;
    std::optional<double> repair_s = {};
  };

  double missing_failures(const FailureSets::Threshold& threshold, std::size_t term) const;
  const Lags& lags_of(const ForcibleFailure& mode, std::size_t threshold_size);
  double least_repair_s(const Lags& lags, std::size_t lag) const;
  double failure_probability(std::uint32_t mode, double within_s) const;
  double failure_probability_in_cell(std::uint32_t mode, double cell) const;
  void add_candidates(const FailureSets::Threshold& threshold, std::size_t term);
  void divide_among(std::span<CandidateClass> classes, double missing, std::size_t target);
  void force_failure(Candidate& candidate, std::size_t target);
  void add_to_log_ratios(Candidate& candidate);
  double force(const FailureSets::Threshold& threshold, const CauseForecast& cause);
  std::size_t draw_index(std::span<const double> cumulative);
  double next_uniform() { return to_uniform(rng_state_ = hash_mix(rng_state_)); }

  const Model& model_;
  const FailureSets& sets_;
  Simulator& branch_;
  ImpactAttribution& attribution_;
  ImportanceSamplingDrawHook& draws_;
  std::uint64_t step_count_ = 0;

  // State of the current branch.
  std::uint64_t rng_state_ = 0;
  std::optional<std::uint32_t> cause_element_;
  const FailureSets::Threshold* picked_ = nullptr;
  const FailureSets::Threshold* rarest_reached_ = nullptr;
  double weight_once_reached_ = 0.0;
  std::optional<double> wait_for_spare_s_;
  double cell_s_ = 0.0;
  std::map<std::pair<const Distribution*, int>, Lags> lags_;
  std::vector<Candidate> candidates_;
  std::vector<CandidateClass> classes_;
  // By target cell.
  std::vector<double> log_target_weights_;
  std::vector<double> log_ratios_;
};

}  // namespace nines
