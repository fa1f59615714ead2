#include "studies/simulation/rare_events/sampling/forcing.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

// Minimum probability that a forcing step forces no failure.
constexpr double kMinUnforcedProbability = 0.15;
// Probability of forcing nothing once a whole cut set is down. Worse impact may still follow.
constexpr double kUnforcedProbabilityAfterImpact = 0.6;
// Share of the forced failures that is picked from all modes, in case a cut set is unknown.
constexpr double kAnyModeFallbackShare = 0.1;
// A delay that takes less than this fraction of a forcing window counts as short.
constexpr double kShortWindowFraction = 0.2;
// Share of the forced failures that is timed to occur during a short detection or failover.
// A failure at that time can lose data.
constexpr double kShareForcedDuringFailover = 0.25;
// The probability of forcing nothing is at least this times the expected number of failures.
constexpr double kUnforcedProbabilityPerExpectedFailure = 3.0;
// Length of a forcing window whose end is unknown, in mean repair or recovery times.
constexpr double kGuessedWindowInMeanDurations = 3.0;
constexpr double kUnforcedProbabilityIfWindowGuessed = 0.4;
// High, because a dormant standby gets another forcing step once it is activated.
constexpr double kUnforcedProbabilityIfDormant = 0.8;
// Share of picks for a cut set's last failure that are weighted by failure rate, not by downtime.
// Without them, short outages would hardly be sampled.
constexpr double kSharePickedByFailureRate = 0.25;
// A later failure gets a forcing step if its expected impact is this share of the first step's.
constexpr double kMinImpactRatioToForceAgain = 0.05;
// Probability of forcing nothing if no known cut set needs a further failure.
constexpr double kUnforcedProbabilityWithoutKnownSets = 0.6;
constexpr double kUnforcedProbabilityForSpares = 0.3;
// If more failure modes than this share a stock of spares, forcing does not wait for short repairs.
constexpr std::size_t kMaxModesPerStockToAwaitRepair = 20;
// Limit on later failures, blamed on the branch's cause, that get forcing steps of their own.
constexpr std::size_t kMaxBlamedFailuresToForceFrom = 2;
// The limit for failures that wait for a spare. It is higher, because a stock can run out several
// times while its oldest order is pending.
constexpr std::size_t kMaxStockoutFailuresToForceFrom = 8;

}  // namespace

FailureForcer::FailureForcer(const Model& model, const RareEventSourceList& sources,
                             const FailureSets& sets, Simulator& branch,
                             ImpactAttribution& attribution, std::function<double()> on_excursion)
    : model_(model),
      random_sources_(sources),
      failure_sets_(sets),
      branch_simulator_(branch),
      attribution_(attribution),
      on_excursion_(std::move(on_excursion)),
      impaired_elements_(attribution.impaired_elements()),
      candidates_(model, sets, branch),
      biased_draws_(model, sources, sets, branch, attribution),
      thresholds_(model, sets, branch, attribution, biased_draws_),
      pools_(sources.impairable_element_count()),
      max_set_size_by_element_(sources.impairable_element_count(), 1),
      forecast_by_element_(sources.impairable_element_count()) {
  for (const FailureSets::Set& set : sets.all()) {
    for (const std::uint32_t element : set.elements) {
      max_set_size_by_element_[element] =
          std::max(max_set_size_by_element_[element], set.elements.size());
    }
  }
  for (std::uint32_t element = 0; element < max_set_size_by_element_.size(); ++element) {
    max_set_size_by_element_[element] =
        std::max(max_set_size_by_element_[element], sets.largest_pool_set_size(element));
  }
  if (!sets.thresholds().empty()) {
    attribution.on_impairment = [this](std::uint32_t element) {
      thresholds_.on_impairment(element);
    };
  }
  branch.set_draw_hook(&biased_draws_);
}

void FailureForcer::run_from_impairment(std::uint64_t seed, double end_s,
                                        const std::atomic<bool>& cancelled) {
  biased_draws_.begin_after_impairment(hash_mix(seed, 1));
  run_branch(seed, end_s, cancelled);
}

void FailureForcer::run_from_rare_draw(const RareDraw& draw, double end_s,
                                       const std::atomic<bool>& cancelled) {
  biased_draws_.begin_before_rare_draw(hash_mix(draw.seed, 1), draw.forced_draw);
  if (!draw.forced_draw) branch_simulator_.set_remaining_time(draw.arrival_event, 0.0);
  branch_simulator_.process_next_instant(kNever);
  const RareDrawAftermathTracker::EpisodeOpeningDraw expected{
      draw.random_source, draw.forced_draw ? draw.forced_draw->draw_number : 0};
  if (attribution_.episodes().opening_draw() != expected) return;
  biased_draws_.apply_likelihood_ratio();
  attribution_.end_instant(branch_simulator_.snapshot());
  run_branch(draw.seed, end_s, cancelled);
}

void FailureForcer::run_branch(std::uint64_t seed, double end_s,
                               const std::atomic<bool>& cancelled) {
  rng_state_ = seed;
  branch_cause_time_ = attribution_.counted_cause_time();
  branch_end_s_ = end_s;
  has_reported_excursion_ = false;
  report_new_excursion();
  blamed_failure_count_ = 0;
  spare_orders_at_last_forcing_ = 0;
  previous_impaired_ = impaired_elements_.all();
  forcing_steps_left_ = 3;
  for (const ImpairedElements::Impairment& element : previous_impaired_) {
    if (element.cause_time == branch_cause_time_)
      forcing_steps_left_ = std::max(forcing_steps_left_, max_set_size_by_element_[element.id] + 2);
  }
  forcing_window_end_s_ = kNever;
  if (!try_forcing_threshold()) {
    force_failures_to_deplete_spares();
    rescan_sets_and_force_failure(0.0);
  }
  while (attribution_.may_count_more_impact() && !cancelled.load(std::memory_order_relaxed)) {
    if (branch_simulator_.process_next_instant(std::min(forcing_window_end_s_, branch_end_s_))) {
      biased_draws_.apply_likelihood_ratio();
      attribution_.end_instant(branch_simulator_.snapshot());
      report_new_excursion();
      force_threshold_if_out_of_spares();
      if (!thresholds_.has_pick()) force_again_if_needed();
      // The forcing window was a guess and proved too short.
    } else if (forcing_window_end_s_ < branch_end_s_) {
      branch_simulator_.advance(forcing_window_end_s_);
      rescan_sets_and_force_failure(0.0);
    } else {
      attribution_.end_run(branch_end_s_, branch_simulator_);
      branch_simulator_.set_draw_hook(&biased_draws_);
      break;
    }
  }
  thresholds_.end_branch();
}

bool FailureForcer::try_forcing_threshold() {
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.cause_time != branch_cause_time_ ||
        failure_sets_.thresholds_containing(element.id).empty())
      continue;
    const std::optional<double> known_s = known_remaining_impairment_s(element);
    const DistributionId restart = model_.components[element.id].restart_time;
    const double rest_s =
        failure_sets_.up_but_impaired_time_s(element.impairment_type) +
        (known_s ? 0.0 : failure_sets_.down_time_s(element.impairment_type)) +
        (restart == kNone<DistributionId> ? 0.0 : model_.distribution(restart).mean());
    return thresholds_.begin_branch({element, known_s.value_or(0.0), rest_s,
                                     branch_end_s_ - branch_simulator_.current_state().now_s},
                                    ~next_seed());
  }
  return false;
}

/// A repaired cause can still reach a threshold, through members that wait for the spare it took.
void FailureForcer::force_threshold_if_out_of_spares() {
  if (attribution_.episodes().spare_orders().empty() || !thresholds_.can_pick_again()) return;
  const ImpairedElements::Impairment* waiting = nullptr;
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.cause_time != branch_cause_time_) continue;
    if (!element.is_blamed_on_earlier_cause) return;
    if (!element.is_up && !failure_sets_.thresholds_containing(element.id).empty())
      waiting = &element;
  }
  const double wait_s = waiting != nullptr ? wait_for_spare_s(*waiting) : kNever;
  if (wait_s == kNever) return;
  const double rest_s = failure_sets_.up_but_impaired_time_s(waiting->impairment_type) +
                        failure_sets_.down_time_s(waiting->impairment_type);
  thresholds_.pick_again(
      {*waiting, wait_s, rest_s, branch_end_s_ - branch_simulator_.current_state().now_s},
      ~next_seed());
  if (thresholds_.has_pick()) forcing_window_end_s_ = kNever;
}

double FailureForcer::time_until_fire_s(std::size_t event) const {
  const State& state = branch_simulator_.current_state();
  const ScheduledEvent& s = state.scheduled_events[event];
  return s.is_pending() ? fire_time_s(s, state.clock_speeds[event]) - state.now_s : kNever;
}

/// Returns the time until the element's state changes; nullopt if no pending event determines it.
std::optional<double> FailureForcer::known_remaining_impairment_s(
    const ImpairedElements::Impairment& element) const {
  if (impaired_elements_.is_load_surge(element.id)) {
    double last_s = 0.0;
    for (const TimerId end_timer :
         random_sources_.disruptions()[element.id - random_sources_.component_count()]
             .surge_end_timers) {
      const double end_s = time_until_fire_s(index(model_.event_source(end_timer)));
      if (end_s < kNever) last_s = std::max(last_s, end_s);
    }
    return last_s;
  }
  const Component& component = model_.components[element.id];
  const State& state = branch_simulator_.current_state();
  if (state.is_restarting[element.id] != 0)
    return time_until_fire_s(index(component.restart_source));
  double longest_s = 0.0;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state.mode_failed[m] == 0) continue;
    if (!state.scheduled_events[m].is_pending() || state.clock_speeds[m] == 0) return std::nullopt;
    longest_s = std::max(longest_s, time_until_fire_s(m));
  }
  if (longest_s > 0) return longest_s;
  for (std::size_t t = model_.failure_modes.size(); t < state.scheduled_events.size(); ++t) {
    const auto root_cause = index(state.timers[t - model_.failure_modes.size()].root_cause);
    if (root_cause == element.impairment_type && root_cause < model_.failure_modes.size() &&
        is_non_disruption_event(t) && time_until_fire_s(t) < kNever) {
      longest_s = std::max(longest_s, time_until_fire_s(t));
    }
  }
  return longest_s > 0 ? std::optional(longest_s) : std::nullopt;
}

/// Guesses the remaining time of a wait for a crew, a resynchronisation or maintenance. A guess
/// that proved too short is followed by a much longer one.
double FailureForcer::guessed_remaining_impairment_s(
    const ImpairedElements::Impairment& element) const {
  const double now_s = branch_simulator_.current_state().now_s;
  const double mean_s = element.is_up
                            ? failure_sets_.up_but_impaired_time_s(element.impairment_type)
                            : failure_sets_.down_time_s(element.impairment_type);
  const double guess_s =
      kGuessedWindowInMeanDurations *
      std::max(mean_s, now_s == forcing_window_end_s_ ? now_s - element.cause_time : 0.0);
  return element.is_up ? guess_s : std::max(guess_s, expected_repair_wait_s(element) + mean_s);
}

/// Returns the time until the next delivery if the element's stock is empty, otherwise `kNever`.
double FailureForcer::wait_for_spare_s(const ImpairedElements::Impairment& element) const {
  const RareDrawAftermathTracker& episodes = attribution_.episodes();
  double next_s = kNever;
  if (!random_sources_.is_failure_mode(EventSourceId(element.impairment_type)) ||
      !episodes.stockout_cause_time(element.impairment_type))
    return next_s;
  for (const RareDrawAftermathTracker::SpareOrder& order : episodes.spare_orders()) {
    if (contains(random_sources_.spare_stocks()[order.stock].consuming_modes,
                 FailureModeId(element.impairment_type)))
      next_s = std::min(next_s, time_until_fire_s(index(order.delivery_timer)));
  }
  return next_s;
}

/// Returns how long a repair that has not begun will probably wait: for the next spare if the stock
/// is empty, else for the repair of the earlier failure on which this one is blamed.
double FailureForcer::expected_repair_wait_s(const ImpairedElements::Impairment& element) const {
  if (!random_sources_.is_failure_mode(EventSourceId(element.impairment_type))) return 0.0;
  if (const double for_spare_s = wait_for_spare_s(element); for_spare_s < kNever)
    return for_spare_s;
  double wait_s = 0.0;
  for (const ImpairedElements::Impairment& other : impaired_elements_.all()) {
    if (element.is_blamed_on_earlier_cause && other.cause_time == element.cause_time)
      wait_s = std::max(wait_s, known_remaining_impairment_s(other).value_or(0.0));
  }
  return wait_s;
}

/// Returns the time until the next timer that a failure started (detection, failover) fires.
double FailureForcer::time_to_next_recovery_timer_s() const {
  const State& state = branch_simulator_.current_state();
  double earliest_s = kNever;
  for (std::size_t t = model_.failure_modes.size() + model_.restartable_components.size();
       t < state.scheduled_events.size(); ++t) {
    if (!state.scheduled_events[t].is_pending() || !is_non_disruption_event(t)) continue;
    const EventSourceId root_cause = state.timers[t - model_.failure_modes.size()].root_cause;
    if (index(root_cause) < model_.failure_modes.size())
      earliest_s = std::min(earliest_s, time_until_fire_s(t));
  }
  return earliest_s;
}

FailureForcer::PartlyFailedSets& FailureForcer::find_or_add_partly_failed_sets(
    double window_s, std::size_t failures_needed, FailureSets::ModeFilter filter) {
  for (std::size_t i = 0; i < partly_failed_sets_used_; ++i) {
    PartlyFailedSets& partly_failed = partly_failed_sets_[i];
    if (partly_failed.window_s == window_s && partly_failed.failures_needed == failures_needed &&
        partly_failed.filter == filter)
      return partly_failed;
  }
  if (partly_failed_sets_used_ == partly_failed_sets_.size()) partly_failed_sets_.emplace_back();
  PartlyFailedSets& partly_failed = partly_failed_sets_[partly_failed_sets_used_++];
  partly_failed.impaired_share_by_element.resize(forecast_by_element_.size(), -1.0);
  partly_failed.expected_impact_by_element.resize(forecast_by_element_.size());
  for (const std::uint32_t element : partly_failed.healthy_elements)
    partly_failed.impaired_share_by_element[element] = -1.0;
  partly_failed.healthy_elements.clear();
  partly_failed.window_s = window_s;
  partly_failed.failures_needed = failures_needed;
  partly_failed.filter = filter;
  return partly_failed;
}

/// Adds the element to `healthy_elements` if it is new there.
double FailureForcer::impaired_share(PartlyFailedSets& partly_failed,
                                     std::uint32_t healthy_element) {
  double& share = partly_failed.impaired_share_by_element[healthy_element];
  if (share >= 0) return share;
  partly_failed.healthy_elements.push_back(healthy_element);
  partly_failed.expected_impact_by_element[healthy_element] = 0.0;
  return share = failure_sets_.expected_impaired_share_of_window(
             healthy_element, partly_failed.window_s, partly_failed.filter);
}

/// Like `scan_failure_set`, for the sets of a pool that contain `cause`.
double FailureForcer::scan_pool_risk(const FailureSets::PoolRisk& risk, std::uint32_t cause,
                                     std::optional<std::uint32_t> required_element) {
  using enum FailureSets::ModeFilter;
  const auto remaining_s = [&](std::uint32_t element) {
    return impaired_elements_.cause_time_of(element) >= branch_cause_time_
               ? forecast_by_element_[element].remaining_s
               : 0.0;
  };
  const PoolScanner::Closest& closest =
      pools_.scan(risk, cause, required_element, model_, branch_simulator_, std::cref(remaining_s));
  const double window_s = std::min(closest.window_s, forecast_by_element_[cause].remaining_s);
  if (!(window_s > 0)) return 0.0;
  double& max_importance = closest.failures_needed == 0 ? max_fully_failed_set_importance_
                                                        : max_partly_failed_set_importance_;
  max_importance = std::max(max_importance, risk.sets.importance);
  double impact_per_share = risk.sets.importance * window_s;
  if (closest.failures_needed == 0) return impact_per_share;
  PartlyFailedSets& partly_failed = find_or_add_partly_failed_sets(
      window_s, closest.failures_needed, closest.must_destroy_data ? data_destroying : all);
  const auto is_excluded = [&](std::uint32_t element) {
    return closest.must_destroy_data && !failure_sets_.can_destroy_data(element);
  };
  double total_share = 0.0;
  for (const auto& candidate : closest.candidates) {
    if (!is_excluded(candidate.element))
      total_share += impaired_share(partly_failed, candidate.element);
  }
  const auto needed = static_cast<double>(closest.failures_needed);
  impact_per_share *= std::pow(total_share, needed - 1.0) / std::tgamma(needed + 1.0);
  double sum = 0.0;
  for (const auto& [element, share_of_combinations] : closest.candidates) {
    if (is_excluded(element)) continue;
    const double impact =
        impact_per_share * share_of_combinations * impaired_share(partly_failed, element);
    partly_failed.expected_impact_by_element[element] += impact;
    sum += impact;
  }
  return sum / needed;
}

/// A lost disk of a pool matters until its pieces are rebuilt, however long its replacement takes.
std::optional<double> FailureForcer::exposure_of_pool_disk_s(std::uint32_t element) const {
  for (const FailureSets::PoolRisk& risk : failure_sets_.pool_risks()) {
    const auto disks = risk.disks_by_carrier.find(element);
    if (disks == risk.disks_by_carrier.end() || disks->second.size() != 1) continue;
    const std::uint32_t disk = disks->second.front();
    if (branch_simulator_.variable(risk.pool->disks[disk].has_data) == 0)
      return RebuildForecast(*risk.pool, model_, branch_simulator_).time_until_rebuilt_s(disk);
  }
  return std::nullopt;
}

double FailureForcer::add_partly_failed_set(const FailureSets::Set& set,
                                            PartlyFailedSets& partly_failed, double importance) {
  double share =
      importance * partly_failed.window_s / static_cast<double>(partly_failed.failures_needed);
  for (const std::uint32_t element : set.elements) {
    if (impaired_elements_.cause_time_of(element)) continue;
    share *= impaired_share(partly_failed, element);
  }
  for (const std::uint32_t element : set.elements) {
    if (!impaired_elements_.cause_time_of(element))
      partly_failed.expected_impact_by_element[element] += share;
  }
  return share;
}

/// Returns the expected impact of `set`, and records which of its elements have yet to fail.
double FailureForcer::scan_failure_set(const FailureSets::Set& set) {
  double window_s = kNever;
  std::size_t failures_needed = 0;
  double data_importance = set.data_loss_importance;
  scanned_element_count_ += set.elements.size();
  for (const std::uint32_t element : set.elements) {
    // Not const: GCC would copy it through the stack, and take four times as long for this loop.
    std::optional<CauseTime> cause_time = impaired_elements_.cause_time_of(element);
    if (!cause_time) {
      ++failures_needed;
    } else if (*cause_time < branch_cause_time_) {
      return 0.0;  // the outage would be attributed to an older failure
    } else {
      window_s = std::min(window_s, forecast_by_element_[element].remaining_s);
      if (!forecast_by_element_[element].destroys_data) data_importance = 0.0;
    }
  }
  double& max_importance =
      failures_needed == 0 ? max_fully_failed_set_importance_ : max_partly_failed_set_importance_;
  max_importance = std::max({max_importance, set.forcing_importance, data_importance});
  if (failures_needed == 0 || !(window_s > 0))
    return (set.forcing_importance + data_importance) * window_s;
  const auto add = [&](FailureSets::ModeFilter filter, double importance) {
    return importance > 0
               ? add_partly_failed_set(
                     set, find_or_add_partly_failed_sets(window_s, failures_needed, filter),
                     importance)
               : 0.0;
  };
  const double impact = add(FailureSets::ModeFilter::all, set.forcing_importance);
  return impact + add(FailureSets::ModeFilter::data_destroying, data_importance);
}

/// Adds the failure modes of the healthy elements as candidates. The more failures are needed, the
/// earlier the next must come. Returns the sum of weight^2 / (unforced probability) over them.
double FailureForcer::add_forcing_candidates(const PartlyFailedSets& partly_failed,
                                             double failover_window_s) {
  const auto failures_needed = static_cast<double>(partly_failed.failures_needed);
  const double failover_share =
      failover_window_s > 0 && failover_window_s < kShortWindowFraction * partly_failed.window_s
          ? kShareForcedDuringFailover
          : 0.0;
  double sum_of_squares = 0.0;
  for (const std::uint32_t element : partly_failed.healthy_elements) {
    if (!(partly_failed.expected_impact_by_element[element] > 0)) continue;
    for (const std::uint32_t m : failure_sets_.mode_indices_of(element)) {
      const ForcibleFailure& mode = failure_sets_.modes()[m];
      if (!failure_sets_.matches_filter(mode, partly_failed.filter)) continue;
      const double impaired_s = failure_sets_.impaired_time_s(mode);
      const double window_coverage =
          std::min(1.0, failures_needed * impaired_s / partly_failed.window_s);
      const double time_share = mode.rate_per_s * std::min(partly_failed.window_s, impaired_s) /
                                partly_failed.impaired_share_by_element[element];
      // A short failure leaves little time for further ones, but can still complete the cut set.
      const double share = partly_failed.expected_impact_by_element[element] *
                           (partly_failed.failures_needed > 1
                                ? time_share * std::max(0.1, window_coverage)
                                : std::lerp(time_share, mode.share_of_element_failure_rate,
                                            kSharePickedByFailureRate));
      if (const double speed =
              branch_simulator_.current_state().clock_speeds[index(mode.failure_event)];
          speed < 1.0) {
        slowly_ageing_modes_.emplace_back(mode.failure_event, speed);
        dormant_pick_weight_ += share;
      }
      const double urgency = failures_needed * window_coverage;
      const double early_share =
          urgency > 0.5 ? (1.0 - failover_share) * urgency / (urgency + 1.5) : 0.0;
      candidates_.add(mode, partly_failed.window_s, share * (1.0 - failover_share - early_share));
      candidates_.add(mode, partly_failed.window_s * std::min(0.6, 1.5 / (urgency + 1.0)),
                      share * early_share);
      candidates_.add(mode, failover_window_s, share * failover_share);
      sum_of_squares += share * share / (mode.rate_per_s * partly_failed.window_s);
      scanned_element_count_ += 3;
    }
  }
  return sum_of_squares;
}

/// Finds the partly failed sets, and the time left for their other elements to fail. With
/// `required_element`, only the sets that contain that element are scanned.
void FailureForcer::scan_failure_sets(std::optional<std::uint32_t> required_element) {
  const double now_s = branch_simulator_.current_state().now_s;
  cause_mean_recovery_s_ = max_fully_failed_set_importance_ = max_partly_failed_set_importance_ =
      expected_impact_ = 0.0;
  cause_remaining_impairment_s_ = std::min(
      attribution_.episodes().remaining_blame_window_s(branch_cause_time_), branch_end_s_ - now_s);
  partly_failed_sets_used_ = 0;
  is_forcing_window_guessed_ = false;
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.cause_time < branch_cause_time_) continue;
    const std::optional<double> exposure_s = exposure_of_pool_disk_s(element.id);
    const std::optional<double> known_s =
        exposure_s ? exposure_s : known_remaining_impairment_s(element);
    is_forcing_window_guessed_ = is_forcing_window_guessed_ || !known_s;
    forecast_by_element_[element.id] = {
        std::min(known_s ? *known_s : guessed_remaining_impairment_s(element),
                 branch_end_s_ - now_s),
        failure_sets_.matches_filter(element.impairment_type,
                                     FailureSets::ModeFilter::data_destroying)};
    if (element.cause_time > branch_cause_time_) continue;
    cause_remaining_impairment_s_ =
        std::max(cause_remaining_impairment_s_, forecast_by_element_[element.id].remaining_s);
    if (exposure_s) continue;
    // A recovery may have stages: an array is rebuilt, then restored, then its replica resyncs.
    const double stage_s = element.is_up ? forecast_by_element_[element.id].remaining_s : 0.0;
    cause_mean_recovery_s_ =
        std::max(cause_mean_recovery_s_,
                 failure_sets_.up_but_impaired_time_s(element.impairment_type) - stage_s);
  }
  max_forcing_window_s_ = required_element
                              ? std::min(cause_remaining_impairment_s_,
                                         forecast_by_element_[*required_element].remaining_s)
                              : cause_remaining_impairment_s_;
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.cause_time != branch_cause_time_) continue;
    for (const std::uint32_t i : failure_sets_.sets_containing(element.id)) {
      const FailureSets::Set& set = failure_sets_.all()[i];
      if (required_element &&
          !std::binary_search(set.elements.begin(), set.elements.end(), *required_element))
        continue;
      expected_impact_ += scan_failure_set(set);
    }
    for (const FailureSets::PoolRisk& risk : failure_sets_.pool_risks()) {
      if (risk.disks_by_carrier.contains(element.id))
        expected_impact_ += scan_pool_risk(risk, element.id, required_element);
    }
  }
}

/// Forces at most one failure of the scanned sets. P(none) is at least `min_unforced_probability`.
void FailureForcer::force_next_failure(double min_unforced_probability) {
  const double now_s = branch_simulator_.current_state().now_s;
  // End slightly past the window, so that a repair at its very end fires first.
  forcing_window_end_s_ = cause_remaining_impairment_s_ > 0
                              ? (now_s + cause_remaining_impairment_s_) * (1.0 + 1e-15)
                              : kNever;
  const bool is_down = attribution_.outage_attribution().is_counting_outage();
  // Further failures would only prolong the outage.
  waits_for_end_of_outage_ =
      is_down && max_fully_failed_set_importance_ >= max_partly_failed_set_importance_;
  if (waits_for_end_of_outage_) return;
  if (!(cause_remaining_impairment_s_ > 0) || forcing_steps_left_ == 0) return;
  candidates_.clear();
  dormant_pick_weight_ = 0.0;
  const double failover_window_s = time_to_next_recovery_timer_s();
  // Likely failures need little forcing, and branches without them would get too large a weight.
  double sum_of_squares = 0.0;
  for (std::size_t i = 0; i < partly_failed_sets_used_; ++i)
    sum_of_squares += add_forcing_candidates(partly_failed_sets_[i], failover_window_s);
  if (sum_of_squares > 0) {
    min_unforced_probability =
        std::max(min_unforced_probability, kUnforcedProbabilityPerExpectedFailure *
                                               candidates_.total_pick_weight() *
                                               candidates_.total_pick_weight() / sum_of_squares);
  }
  if (dormant_pick_weight_ > 0) {
    min_unforced_probability =
        std::max(min_unforced_probability,
                 kUnforcedProbabilityIfDormant * dormant_pick_weight_ /
                     std::max(dormant_pick_weight_, candidates_.total_pick_weight()));
  }
  // Keep enough unforced branches to sample failures in the later recovery phase, such as a resync.
  const double recovery_share = (1.0 - kMinUnforcedProbability) * cause_mean_recovery_s_ /
                                (cause_mean_recovery_s_ + cause_remaining_impairment_s_);
  const bool has_impact =
      is_down || max_fully_failed_set_importance_ >= 0.1 * max_partly_failed_set_importance_;
  if (!(candidates_.total_pick_weight() > 0) || may_run_out_of_spares()) {
    min_unforced_probability =
        std::max(min_unforced_probability, kUnforcedProbabilityWithoutKnownSets);
  }
  min_unforced_probability =
      std::max({min_unforced_probability, recovery_share,
                is_forcing_window_guessed_ ? kUnforcedProbabilityIfWindowGuessed : 0.0,
                has_impact ? kUnforcedProbabilityAfterImpact : kMinUnforcedProbability});
  if (min_unforced_probability >= 1.0) return;
  --forcing_steps_left_;
  candidates_.add_all_modes_as_fallback(max_forcing_window_s_, kAnyModeFallbackShare);
  scanned_element_count_ += failure_sets_.modes().size() / 2;
  attribution_.reweight(now_s,
                        candidates_.force_at_most_one(min_unforced_probability, next_seed()));
}

void FailureForcer::rescan_sets_and_force_failure(double min_unforced_probability) {
  slowly_ageing_modes_.clear();
  scan_failure_sets(std::nullopt);
  expected_impact_of_full_scan_ = expected_impact_;
  force_next_failure(min_unforced_probability);
}

void FailureForcer::report_new_excursion() {
  if (has_reported_excursion_ || !attribution_.excursions().is_in_excursion_of(branch_cause_time_))
    return;
  has_reported_excursion_ = true;
  branch_end_s_ = std::max(branch_end_s_, on_excursion_());
}

/// Returns whether this branch has ordered a spare and no repair waits for one yet. A stockout can
/// then cause downtime even in a branch in which no known failure set is down.
bool FailureForcer::may_run_out_of_spares() const {
  return biased_draws_.has_ordered_spare() &&
         std::ranges::none_of(impaired_elements_.all(),
                              &ImpairedElements::Impairment::is_blamed_on_earlier_cause);
}

/// Returns whether a component that shares a small stock is under repair for a short part of the
/// window. It cannot be forced to fail until then, yet it is as likely as any to fail next.
bool FailureForcer::will_stock_consumer_be_repaired_soon(
    const DeclaredRandomness::SpareStock& stock, double window_s) const {
  if (stock.consuming_modes.size() > kMaxModesPerStockToAwaitRepair) return false;
  return std::ranges::any_of(
      impaired_elements_.all(), [&](const ImpairedElements::Impairment& element) {
        return !element.is_up && element.cause_time >= branch_cause_time_ &&
               contains(stock.consuming_modes, FailureModeId(element.impairment_type)) &&
               known_remaining_impairment_s(element).value_or(failure_sets_.down_time_s(
                   element.impairment_type)) < kShortWindowFraction * window_s;
      });
}

/// While this branch's order of a spare is pending, forces one more failure each time the stock has
/// shrunk, until a repair has to wait.
void FailureForcer::force_failures_to_deplete_spares() {
  const std::vector<RareDrawAftermathTracker::SpareOrder>& orders =
      attribution_.episodes().spare_orders();
  const auto own_order = std::ranges::find(orders, branch_cause_time_,
                                           &RareDrawAftermathTracker::SpareOrder::cause_time);
  if (own_order == orders.end()) return;
  const DeclaredRandomness::SpareStock& stock = random_sources_.spare_stocks()[own_order->stock];
  const auto pending = static_cast<int>(std::ranges::count_if(orders, [&](const auto& order) {
    return order.stock == own_order->stock && order.cause_time >= branch_cause_time_;
  }));
  if (pending <= spare_orders_at_last_forcing_ || pending > stock.spares) return;
  const double now_s = branch_simulator_.current_state().now_s;
  const double window_s =
      std::min(time_until_fire_s(index(own_order->delivery_timer)), branch_end_s_ - now_s);
  // Forcing is retried after the next event.
  if (will_stock_consumer_be_repaired_soon(stock, window_s)) return;
  const double interval_s = window_s / (stock.spares + 1 - pending);
  candidates_.clear();
  for (const FailureModeId id : stock.consuming_modes) {
    for (const std::uint32_t m : failure_sets_.mode_indices_of(
             static_cast<std::uint32_t>(model_.failure_modes[index(id)].component))) {
      const ForcibleFailure& mode = failure_sets_.modes()[m];
      if (mode.failure_event != model_.event_source(id)) continue;
      candidates_.add(mode, interval_s, 0.6 * mode.rate_per_s);
      candidates_.add(mode, window_s, 0.4 * mode.rate_per_s);
    }
  }
  scanned_element_count_ += 2 * stock.consuming_modes.size();
  // All components that use the stock are down; retry after the next event.
  if (!(candidates_.total_pick_weight() > 0)) return;
  spare_orders_at_last_forcing_ = pending;
  const double unforced_probability =
      std::max(kUnforcedProbabilityForSpares, candidates_.total_pick_weight() * interval_s);
  if (unforced_probability < 1.0)
    attribution_.reweight(now_s, candidates_.force_at_most_one(unforced_probability, next_seed()));
}

/// Makes a new forcing step if the last event calls for one. Each step raises the weight of
/// unforced branches, so a further failure gets one only if it adds enough expected impact, and
/// only within its own window; the earlier step still covers the time after that.
void FailureForcer::force_again_if_needed() {
  force_failures_to_deplete_spares();
  const std::vector<ImpairedElements::Impairment>& current = impaired_elements_.all();
  const auto has_woken = [&](const auto& dormant) {
    return branch_simulator_.current_state().clock_speeds[index(dormant.first)] > dormant.second;
  };
  if (std::any_of(slowly_ageing_modes_.begin(), slowly_ageing_modes_.end(), has_woken)) {
    previous_impaired_ = current;
    return rescan_sets_and_force_failure(0.0);
  }
  if (current == previous_impaired_) {
    // A failover has ended the outage, so a further failure can cause another.
    if (waits_for_end_of_outage_ && max_partly_failed_set_importance_ > 0 &&
        !attribution_.outage_attribution().is_counting_outage())
      rescan_sets_and_force_failure(0.0);
    return;
  }
  waits_for_end_of_outage_ = false;
  const auto changed = std::find_if(
      current.begin(), current.end(), [&](const ImpairedElements::Impairment& element) {
        // The window of a pool's disk does not end with its replacement.
        const bool is_replaced_disk = element.is_up && exposure_of_pool_disk_s(element.id) &&
                                      std::ranges::count(previous_impaired_, element.id,
                                                         &ImpairedElements::Impairment::id) > 0;
        return element.cause_time >= branch_cause_time_ && !contains(previous_impaired_, element) &&
               !is_replaced_disk &&
               failure_sets_.shares_set_with_cause(element.id, impaired_elements_,
                                                   branch_cause_time_);
      });
  const bool is_newly_blamed =
      changed != current.end() && changed->cause_time == branch_cause_time_ &&
      std::ranges::count(previous_impaired_, changed->id, &ImpairedElements::Impairment::id) == 0;
  previous_impaired_ = current;
  if (is_newly_blamed) {
    const bool waits_for_spare =
        random_sources_.is_failure_mode(EventSourceId(changed->impairment_type)) &&
        attribution_.episodes().stockout_cause_time(changed->impairment_type);
    if (++blamed_failure_count_ >
        (waits_for_spare ? kMaxStockoutFailuresToForceFrom : kMaxBlamedFailuresToForceFrom)) {
      return;
    }
    forcing_steps_left_ = std::max(forcing_steps_left_, max_set_size_by_element_[changed->id]);
    return rescan_sets_and_force_failure(kUnforcedProbabilityIfWindowGuessed);
  }
  if (changed == current.end() || forcing_steps_left_ == 0) return;
  // The component at whose failure the branch began is up again, but is still missing data.
  if (changed->cause_time == branch_cause_time_) return rescan_sets_and_force_failure(0.0);
  scan_failure_sets(changed->id);
  if (expected_impact_ < kMinImpactRatioToForceAgain * expected_impact_of_full_scan_) return;
  force_next_failure(expected_impact_of_full_scan_ > 0
                         ? std::min(kUnforcedProbabilityAfterImpact,
                                    expected_impact_of_full_scan_ /
                                        (expected_impact_of_full_scan_ + expected_impact_))
                         : 0.0);
}

}  // namespace nines
