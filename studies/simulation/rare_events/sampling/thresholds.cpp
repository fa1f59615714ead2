#include "studies/simulation/rare_events/sampling/thresholds.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "engine/base/hash.hpp"
#include "engine/random/conditional.hpp"
#include "studies/simulation/rare_events/sampling/forcing_candidates.hpp"

namespace nines {
namespace {

constexpr double kThresholdPickProbability = 0.6;
// Of the picks and targets, this share is uniform. Of the branches, it is not forced.
constexpr double kDefensiveShare = 0.05;
constexpr double kWindowInMeanRecoveries = 8.0;
constexpr double kMaxCells = 2000.0;
constexpr double kMaxForcedPerMode = 2.0;  // limit on x_i
constexpr double kTinyRate_per_s = 1e-12;  // all lower rates are in one class

/// Turns weights into cumulative probabilities, none of whose steps is tiny.
void accumulate_defensively(std::vector<double>& weights) {
  const double total = std::accumulate(weights.begin(), weights.end(), 0.0);
  const double uniform = 1.0 / static_cast<double>(weights.size());
  double sum = 0.0;
  for (double& w : weights)
    w = sum += total > 0 ? std::lerp(w / total, uniform, kDefensiveShare) : uniform;
}

double step_at(const std::vector<double>& cumulative, std::size_t i) {
  return cumulative[i] - (i == 0 ? 0.0 : cumulative[i - 1]);
}

}  // namespace

std::size_t ThresholdForcer::draw_index(std::span<const double> cumulative) {
  const auto found = std::ranges::lower_bound(cumulative, next_uniform() * cumulative.back());
  return static_cast<std::size_t>(found - cumulative.begin());
}

bool ThresholdForcer::begin_branch(const CauseForecast& cause, std::uint64_t seed) {
  rng_state_ = seed;
  cause_element_ = cause.element.id;
  const double now_s = branch_.current_state().now_s;
  if (next_uniform() > kThresholdPickProbability) {
    attribution_.reweight(now_s, 1.0 - kThresholdPickProbability);
    return false;
  }
  const auto& places = sets_.thresholds_containing(cause.element.id);
  std::vector<double> picks;
  for (const FailureSets::Place place : places)
    picks.push_back(sets_.expected_impact(place, cause.element.impairment_type));
  accumulate_defensively(picks);
  step_count_ += 4 * picks.size();
  const std::size_t pick = draw_index(picks);
  picked_ = &sets_.thresholds()[places[pick].threshold];
  weight_once_reached_ =
      attribution_.sampling_weight() /
      (kThresholdPickProbability * step_at(picks, pick) * force(*picked_, cause));
  attribution_.set_weight(now_s, 0.0);
  draws_.set_paused(true);
  return true;
}

void ThresholdForcer::pick_again(const CauseForecast& waiting, std::uint64_t seed) {
  wait_for_spare_s_ = waiting.known_s;
  cause_element_.reset();
  if (!has_pick()) begin_branch(waiting, seed);
}

void ThresholdForcer::end_branch() {
  cause_element_.reset();
  wait_for_spare_s_.reset();
  picked_ = rarest_reached_ = nullptr;
}

void ThresholdForcer::on_impairment(std::uint32_t element) {
  if (!cause_element_) return;
  step_count_ += 4 * sets_.thresholds_containing(element).size();
  const FailureSets::Threshold* const before = rarest_reached_;
  for (const FailureSets::Place place : sets_.thresholds_containing(element)) {
    const FailureSets::Threshold& threshold = sets_.thresholds()[place.threshold];
    bool is_reached =
        threshold.contains(*cause_element_) &&
        (rarest_reached_ == nullptr || threshold.probability < rarest_reached_->probability);
    for (std::size_t t = 0; is_reached && t < threshold.terms.size(); ++t)
      is_reached = missing_failures(threshold, t) <= 0;
    if (is_reached) rarest_reached_ = &threshold;
  }
  if (rarest_reached_ == before) return;
  attribution_.set_weight(branch_.current_state().now_s,
                          rarest_reached_ == picked_ ? weight_once_reached_ : 0.0);
  draws_.set_paused(rarest_reached_ != picked_);
  draws_.apply_likelihood_ratio();
}

/// Older impairments do not count, because their own branches get the impact that needs them.
double ThresholdForcer::missing_failures(const FailureSets::Threshold& threshold,
                                         std::size_t term) const {
  const auto counts = [&](const ImpairedElements::Impairment& element) {
    return element.cause_time >= attribution_.counted_cause_time() &&
           sets_.matches_filter(element.impairment_type, threshold.filter) &&
           std::ranges::binary_search(threshold.terms[term].pool, element.id);
  };
  return static_cast<double>(threshold.terms[term].count) -
         static_cast<double>(std::ranges::count_if(attribution_.impaired_elements().all(), counts));
}

double ThresholdForcer::least_repair_s(const Lags& lags, std::size_t lag) const {
  return std::max(0.0, (static_cast<double>(lag) - 1.0) * cell_s_ - lags.recovery_s);
}

const ThresholdForcer::Lags& ThresholdForcer::lags_of(const ForcibleFailure& mode,
                                                      std::size_t threshold_size) {
  const FailureMode& failure = model_.failure_modes[mode.impairment_type];
  const Distribution& repair = model_.distribution(failure.repair_time);
  // Repairs that need a crew may have to wait for each other.
  const double queue =
      failure.repair_start == RepairStart::immediate ? 1.0 : static_cast<double>(threshold_size);
  const double impaired_s =
      std::max({1e-3, queue * sets_.impaired_time_s(mode), wait_for_spare_s_.value_or(0.0)});
  const auto [entry, is_new] = lags_.try_emplace({&repair, std::ilogb(impaired_s)});
  Lags& lags = entry->second;
  if (!is_new) return lags;
  lags.repair = has_exact_cdf(repair) ? &repair : nullptr;
  lags.recovery_s = std::max(0.0, impaired_s - repair.mean());
  const double free_share =
      lags.repair == nullptr ? 1.0 : std::max(kDefensiveShare, lags.recovery_s / impaired_s);
  const double scale_s = std::min(cell_s_, impaired_s);
  lags.with_long_repair = (1.0 - free_share) * scale_s;
  double sum = 0.0;
  for (std::size_t lag = 0; lag < log_ratios_.size(); ++lag) {
    const double least_s = least_repair_s(lags, lag);
    const double decay =
        std::exp(std::min(0.0, 1.0 - static_cast<double>(lag)) * cell_s_ / impaired_s);
    const double survival = least_s > 0 ? repair.survival(least_s) : 1.0;
    if (decay + survival < 1e-6) break;
    lags.survival.push_back(survival);
    lags.with_any_repair.push_back(free_share * scale_s * decay);
    lags.cumulative.push_back(sum +=
                              lags.with_any_repair.back() + lags.with_long_repair * survival);
  }
  step_count_ += 6 * lags.survival.size();
  return lags;
}

double ThresholdForcer::failure_probability(std::uint32_t mode, double within_s) const {
  const State& state = branch_.current_state();
  return probability_of_ending_within(
      model_.distribution(state.scheduled_events[mode].distribution),
      age_at_s(model_, state, EventSourceId(mode), state.now_s), within_s);
}

double ThresholdForcer::failure_probability_in_cell(std::uint32_t mode, double cell) const {
  return failure_probability(mode, (cell + 1.0) * cell_s_) -
         failure_probability(mode, cell * cell_s_);
}

void ThresholdForcer::add_candidates(const FailureSets::Threshold& threshold, std::size_t term) {
  const double missing = missing_failures(threshold, term);
  if (missing <= 0) return;
  const State& state = branch_.current_state();
  const double window_s = cell_s_ * static_cast<double>(log_ratios_.size());
  const std::size_t first_class = classes_.size();
  const auto make_candidate = [&](const ForcibleFailure& mode) -> Candidate {
    const auto last_cell = static_cast<double>(log_ratios_.size() - 1);
    const bool can_fail_throughout =
        mode.can_occur_at_any_age ||
        (failure_probability_in_cell(mode.impairment_type, 0.0) > 0 &&
         failure_probability_in_cell(mode.impairment_type, last_cell) > 0);
    if (!can_fail_throughout) return {};
    const double rate_per_s = failure_probability(mode.impairment_type, window_s) / window_s;
    const Lags* const lags = &lags_of(mode, threshold.size());
    const int exponent = std::ilogb(std::max(rate_per_s, kTinyRate_per_s)) / 3;
    std::size_t c = first_class;
    while (c < classes_.size() &&
           (classes_[c].lags != lags || classes_[c].rate_exponent != exponent))
      ++c;
    if (c == classes_.size()) classes_.push_back({lags, exponent});
    step_count_ += 16;
    return {0, c, rate_per_s};
  };
  std::vector<bool> is_impaired(threshold.terms[term].pool.back() + 1);
  for (const auto& element : attribution_.impaired_elements().all()) {
    if (element.id < is_impaired.size()) is_impaired[element.id] = true;
  }
  // Most members are like the one before them, mode by mode.
  using Inputs = std::tuple<const Distribution*, const Distribution*, double>;
  std::vector<std::pair<Inputs, Candidate>> previous;
  for (const std::uint32_t element : threshold.terms[term].pool) {
    const auto& indices = sets_.mode_indices_of(element);
    if (previous.size() < indices.size()) previous.resize(indices.size());
    for (std::size_t i = 0; i < indices.size() && !is_impaired[element]; ++i) {
      const ForcibleFailure& mode = sets_.modes()[indices[i]];
      const std::uint32_t m = mode.impairment_type;
      if (!sets_.matches_filter(mode, threshold.filter) || state.mode_failed[m] != 0 ||
          !state.scheduled_events[m].is_pending())
        continue;
      const Distribution& lifetime = model_.distribution(state.scheduled_events[m].distribution);
      const Inputs inputs{&lifetime, &model_.distribution(model_.failure_modes[m].repair_time),
                          lifetime.memoryless_rate()
                              ? 0.0
                              : age_at_s(model_, state, EventSourceId(m), state.now_s)};
      if (previous[i].first != inputs) previous[i] = {inputs, make_candidate(mode)};
      const Candidate& like = previous[i].second;
      if (!(like.rate_per_s > 0)) continue;
      candidates_.emplace_back(like).mode = m;
      classes_[like.class_index].size += 1.0;
      classes_[like.class_index].rate_per_s += like.rate_per_s;
    }
  }
  for (std::size_t g = 0; g < log_ratios_.size(); ++g)
    divide_among(std::span(classes_).subspan(first_class), missing, g);
}

/// Divides the forced failures in proportion to the expected ones. A few weak members can fail only
/// once each, so what exceeds their limit goes to the others.
void ThresholdForcer::divide_among(std::span<CandidateClass> classes, double missing,
                                   std::size_t target) {
  const auto expected_of = [&](const CandidateClass& c) {
    return c.rate_per_s * c.lags->cumulative[std::min(target, c.lags->cumulative.size() - 1)];
  };
  double expected = 0.0;
  for (const CandidateClass& c : classes) expected += expected_of(c);
  if (!(expected > 0)) return;
  // Some forced failures hit one element twice, or end just too early.
  const double added = std::max(0.0, missing + 1.0 - expected);
  double factor = added / expected;
  double left = added;
  double expected_of_others = 0.0;
  for (const CandidateClass& c : classes) {
    const bool is_full = factor * expected_of(c) > kMaxForcedPerMode * c.size;
    left -= is_full ? c.size : 0.0;
    expected_of_others += is_full ? 0.0 : expected_of(c);
  }
  if (expected_of_others > 0) factor = std::max(factor, left / expected_of_others);
  for (CandidateClass& c : classes) {
    if (c.size == 0) continue;
    c.rate_factors.push_back(std::min(factor, kMaxForcedPerMode * c.size / expected_of(c)));
    log_ratios_[target] -= c.rate_factors.back() * expected_of(c);
  }
  log_target_weights_[target] +=
      missing * std::log(std::min(missing, (missing + 1.0) / (1.0 + factor))) + added;
}

void ThresholdForcer::force_failure(Candidate& candidate, std::size_t target) {
  const Lags& lags = *classes_[candidate.class_index].lags;
  const auto weights =
      std::span(lags.cumulative).first(std::min(target + 1, lags.cumulative.size()));
  const double x =
      classes_[candidate.class_index].rate_factors[target] * candidate.rate_per_s * weights.back();
  if (const double u = next_uniform(); u > x || u > -std::expm1(-x)) return;
  const std::size_t lag = draw_index(weights);
  const State& state = branch_.current_state();
  const auto event = EventSourceId(candidate.mode);
  const double start_s = static_cast<double>(target - lag) * cell_s_;
  const double offset_s = draw_residual_within(
      model_.distribution(state.scheduled_events[candidate.mode].distribution),
      age_at_s(model_, state, event, state.now_s) + start_s, cell_s_, next_uniform());
  branch_.set_remaining_time(event, start_s + offset_s);
  if (lags.repair != nullptr &&
      next_uniform() * step_at(lags.cumulative, lag) > lags.with_any_repair[lag])
    candidate.repair_s = lags.repair->inverse_survival(next_uniform() * lags.survival[lag]);
}

void ThresholdForcer::add_to_log_ratios(Candidate& candidate) {
  const State& state = branch_.current_state();
  const std::uint32_t m = candidate.mode;
  const ScheduledEvent& failure = state.scheduled_events[m];
  const double aged_s = (state.now_s - failure.updated_at_s) * state.clock_speeds[m];
  const double cell = std::floor((failure.remaining_s - aged_s) / cell_s_);
  if (!(cell >= 0 && cell < static_cast<double>(log_ratios_.size()))) return;
  const Lags& lags = *classes_[candidate.class_index].lags;
  if (lags.repair != nullptr) {
    if (!candidate.repair_s) candidate.repair_s = lags.repair->draw(next_uniform());
    draws_.set_next_repair_time(EventSourceId(m), *candidate.repair_s);
  }
  const double probability = std::max(1e-300, failure_probability_in_cell(m, cell));
  const std::size_t lag_count = lags.cumulative.size();
  for (std::size_t g = static_cast<std::size_t>(cell), lag = 0;
       g < log_ratios_.size() && lag < lag_count; ++g, ++lag) {
    const double least_s = least_repair_s(lags, lag);
    const bool is_long = least_s == 0 || candidate.repair_s > least_s;
    const double weight = lags.with_any_repair[lag] + (is_long ? lags.with_long_repair : 0.0);
    const double total = lags.cumulative[std::min(g, lag_count - 1)];
    const double x = classes_[candidate.class_index].rate_factors[g] * candidate.rate_per_s * total;
    log_ratios_[g] += std::log1p(std::expm1(x) * weight / total / probability);
    step_count_ += 4;
  }
}

/// Returns the divisor of the weight.
double ThresholdForcer::force(const FailureSets::Threshold& threshold, const CauseForecast& cause) {
  const double window_s =
      std::min(cause.known_s + kWindowInMeanRecoveries * cause.mean_rest_s, cause.max_s);
  if (!(window_s > 0)) return 1.0;
  double repairs_per_s = 0.0;  // at the threshold
  for (const auto& term : threshold.terms) {
    repairs_per_s +=
        static_cast<double>(term.count) / (term.mean_impaired_s + wait_for_spare_s_.value_or(0.0));
  }
  const double cells = std::ceil(std::clamp(window_s * repairs_per_s, 4.0, kMaxCells));
  cell_s_ = window_s / cells;
  log_ratios_.assign(static_cast<std::size_t>(cells), 0.0);
  std::vector<double>& targets = log_target_weights_ = log_ratios_;
  for (std::size_t g = 0; g < targets.size() && cause.mean_rest_s > 0; ++g) {
    targets[g] =
        std::min(0.0, cause.known_s - static_cast<double>(g) * cell_s_) / cause.mean_rest_s;
  }
  lags_.clear();
  candidates_.clear();
  classes_.clear();
  for (std::size_t t = 0; t < threshold.terms.size(); ++t) add_candidates(threshold, t);
  step_count_ += 8 * (candidates_.size() + targets.size());
  const double highest = std::ranges::max(targets);
  for (double& weight : targets) weight = std::exp(weight - highest);
  accumulate_defensively(targets);

  const std::size_t target = draw_index(targets);
  const bool is_forced = next_uniform() > kDefensiveShare;
  for (Candidate& candidate : candidates_) {
    if (is_forced) force_failure(candidate, target);
    add_to_log_ratios(candidate);
  }
  double ratio = 0.0;
  for (std::size_t g = 0; g < targets.size(); ++g)
    ratio += step_at(targets, g) * std::exp(log_ratios_[g]);
  return kDefensiveShare + (1.0 - kDefensiveShare) * ratio;
}

}  // namespace nines
