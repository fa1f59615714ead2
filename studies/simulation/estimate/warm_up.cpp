#include "studies/simulation/estimate/warm_up.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "engine/base/deadline.hpp"
#include "engine/base/hash.hpp"
#include "engine/statistics/confidence_interval.hpp"
#include "studies/simulation/estimate/cancellable_run.hpp"
#include "studies/simulation/estimate/state_counters.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstPilotRunNumber = 0xC0000000U;
constexpr std::size_t kPilotTimeBins = 500;
constexpr double kWarmUpWeek_s = 7 * 86400.0;
constexpr double kMinPilotRuns = 16.0;
constexpr double kMaxBudgetSharePerPilotRun = 0.4;

/// Integrates the number of down components over time, in time bins, across finished pilot runs.
class DownComponentTimeIntegrator final : public Observer {
 public:
  DownComponentTimeIntegrator(const Model& model, double span_s, std::size_t bin_count)
      : model_(model),
        bin_width_s_(span_s / static_cast<double>(bin_count)),
        down_s_by_bin_(bin_count),
        run_down_s_by_bin_(bin_count) {}

  void on_run_begin(const ObserverRunView& snapshot) override {
    ++snapshot.control.instant_end_subscriber_count;
    std::ranges::fill(run_down_s_by_bin_, 0.0);
    accumulated_until_s_ = 0.0;
    current_bin_ = 0;
    down_count_ = count_down_components(snapshot.state);
  }
  void on_instant_end(const ObserverRunView& snapshot) override {
    accumulate_until(snapshot.time_s);
    down_count_ = count_down_components(snapshot.state);
  }
  void on_run_end(const ObserverRunView& snapshot) override {
    accumulate_until(snapshot.time_s);
    for (std::size_t i = 0; i < down_s_by_bin_.size(); ++i)
      down_s_by_bin_[i] += run_down_s_by_bin_[i];
    ++finished_runs_;
  }

  const std::vector<double>& down_s_by_bin() const { return down_s_by_bin_; }
  int finished_runs() const { return finished_runs_; }

 private:
  double count_down_components(const StateView& state) const {
    int down = 0;
    for (std::size_t c = 0; c < model_.components.size(); ++c) {
      down += state.is_up(ComponentId(static_cast<std::uint32_t>(c))) ? 0 : 1;
    }
    return down;
  }
  void accumulate_until(double until_s) {
    while (accumulated_until_s_ < until_s) {
      while (current_bin_ + 1 < down_s_by_bin_.size() &&
             accumulated_until_s_ >= static_cast<double>(current_bin_ + 1) * bin_width_s_)
        ++current_bin_;
      const double bin_end_s = static_cast<double>(current_bin_ + 1) * bin_width_s_;
      const double end_s =
          current_bin_ + 1 < down_s_by_bin_.size() ? std::min(until_s, bin_end_s) : until_s;
      run_down_s_by_bin_[current_bin_] += down_count_ * (end_s - accumulated_until_s_);
      accumulated_until_s_ = end_s;
    }
  }

  const Model& model_;
  double bin_width_s_;
  std::vector<double> down_s_by_bin_;
  std::vector<double> run_down_s_by_bin_;  ///< `down_s_by_bin_` of the run in progress
  int finished_runs_ = 0;
  double accumulated_until_s_ = 0.0;
  std::size_t current_bin_ = 0;
  double down_count_ = 0.0;
};

/// Throws if two components have fixed lifetimes and repair times. Their phase offset never
/// changes, so the long-run behaviour depends on their initial ages.
void reject_deterministic_cycles(const Model& model) {
  std::string first;
  for (const Component& component : model.components) {
    bool is_deterministic = component.mode_count > 0;
    bool can_fail = false;
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      const Distribution& lifetime = model.distribution(model.failure_modes[m].lifetime);
      const Distribution& repair = model.distribution(model.failure_modes[m].repair_time);
      if (!std::isfinite(lifetime.mean()) || model.failure_modes[m].effect != FailureEffect::down)
        continue;
      can_fail = true;
      is_deterministic = is_deterministic && lifetime.cv() == 0.0 && repair.cv() == 0.0;
    }
    if (!can_fail || !is_deterministic) continue;
    if (first.empty()) {
      first = component.name;
      continue;
    }
    throw std::invalid_argument(
        fmt::format("--steady-state: '{}' and '{}' fail and recover at fixed intervals, so whether "
                    "their failures overlap always depends on their initial ages\nhint: leave out "
                    "--steady-state, or use a random distribution for one of these times",
                    first, component.name));
  }
}

/// Returns how many events the warm-up pilot may simulate: at most about a fifth of a time limit.
double pilot_event_limit(const Model& model, const Campaign& campaign) {
  if (!campaign.time_limit_s) return campaign.pilot_event_budget;
  constexpr double kSpeedProbeShare = 0.02;  // share of the time limit spent measuring speed
  const CancellationWatchdog deadline(campaign.interrupted,
                                      kSpeedProbeShare * *campaign.time_limit_s);
  Simulator simulator(model, {campaign.seed, StartCondition::equilibrium, campaign.simd_width});
  simulator.begin_run(kFirstPilotRunNumber);
  advance_cancellably(simulator, std::numeric_limits<double>::max(),
                      cancellation_check_interval_s(model), deadline.cancelled());
  const double events = simulator.current_state().now_s * model.expected_events_per_s();
  return std::min(campaign.pilot_event_budget,
                  10.0 * events / (kMinPilotRuns * kMaxBudgetSharePerPilotRun));
}

/// Returns the events per simulated second that the pilot's budget assumes: the rate of failures
/// and repairs, unless timers such as those of backups cause far more events.
double pilot_event_rate(const Model& model, const Campaign& campaign, double span_s) {
  constexpr std::uint64_t kProbeEvents = 20'000;
  constexpr double kEventsPerFailure = 5.0;  // events per failure that the budget allows for
  Simulator simulator(model, {campaign.seed, StartCondition::equilibrium, campaign.simd_width});
  simulator.begin_run(kFirstPilotRunNumber);
  bool has_more = true;
  while (has_more && simulator.event_count() < kProbeEvents)
    has_more = simulator.process_next_instant(span_s);
  const double measured = static_cast<double>(simulator.event_count()) /
                          (has_more ? simulator.current_state().now_s : span_s);
  return std::max({1e-300, model.expected_events_per_s(), measured / kEventsPerFailure});
}

/// Sets the length of `warm_up` by applying MSER-5 to dedicated pilot runs.
void find_end_of_transient(const System& system, const Campaign& campaign, double longest_cycle_s,
                           WarmUp& warm_up) {
  const Model& model = *system.model;
  const double events = pilot_event_limit(model, campaign);
  // Simulate ten of the longest failure-and-repair cycles. If the event budget allows less, the end
  // of the transient counts as not found.
  const double wanted_s = 10.0 * longest_cycle_s;
  const double events_per_s = pilot_event_rate(model, campaign, wanted_s);
  const double span_s = std::min(wanted_s, kMaxBudgetSharePerPilotRun * events / events_per_s);
  const auto runs = static_cast<std::uint32_t>(
      std::clamp(events / (span_s * events_per_s + 1.0), kMinPilotRuns, 512.0));
  DownComponentTimeIntegrator counter(model, span_s, kPilotTimeBins);
  Simulator simulator(
      model, {campaign.seed, StartCondition::equilibrium, campaign.simd_width, span_s}, {&counter});
  std::optional<double> limit_s = campaign.time_limit_s;
  if (limit_s) *limit_s *= 0.5;  // a safety limit, in case the speed probe was optimistic
  const CancellationWatchdog deadline(campaign.interrupted, limit_s);
  for (std::uint32_t r = 0; r < runs; ++r) {
    simulator.begin_run(kFirstPilotRunNumber + r);
    if (!advance_cancellably(simulator, span_s, cancellation_check_interval_s(model),
                             deadline.cancelled()))
      break;
    simulator.end_run();
  }
  warm_up.pilot_event_count += simulator.event_count();
  const std::optional<std::size_t> truncation_point =
      counter.finished_runs() > 0 ? mser5_truncation_point(counter.down_s_by_bin()) : std::nullopt;
  warm_up.transient_end_found = truncation_point.has_value() && span_s == wanted_s;
  // The pilot cannot see a transient shorter than one bin, so always allow five mean repair times.
  warm_up.length_s =
      std::max(span_s *
                   static_cast<double>(
                       (warm_up.transient_end_found ? *truncation_point : kPilotTimeBins / 2)) /
                   static_cast<double>(kPilotTimeBins),
               5.0 * system.longest_mean_recovery_s);
}

/// Advances from `from_s` to nearly twice that time, and returns the mean count of each kind.
std::vector<double> average_state_counts(const Model& model, const StateCounters& counters,
                                         double from_s, std::uint64_t seed, Simulator& simulator) {
  constexpr std::uint64_t kSamples = 8;
  std::vector<double> means(counters.kind_count());
  for (std::uint64_t i = 0; i < kSamples; ++i) {
    // A random time, so that the calendar makes no difference.
    const double share = (static_cast<double>(i) + to_uniform(hash_mix(seed, i))) / kSamples;
    simulator.advance(from_s * (1.0 + share));
    const std::vector<int> counts = counters.highest_counts(model, simulator.current_state());
    for (std::size_t kind = 0; kind < means.size(); ++kind)
      means[kind] += static_cast<double>(counts[kind]) / kSamples;
  }
  return means;
}

/// Lengthens the warm-up until roles and placement have settled, which can take several lifetimes
/// of a sturdy server. Compares the state of pilot runs, at doubling times, with their final state.
void wait_for_slow_state_changes(const System& system, const Campaign& campaign, WarmUp& warm_up) {
  constexpr double kMinRuns = 48.0;
  constexpr double kFirstTime_s = 0.5 * kYear_s;  // early, because the drift is then easiest to see
  const Model& model = *system.model;
  double span_s = 0.0;
  for (const FailureMode& mode : model.failure_modes) {
    const double lifetime_s = model.distribution(mode.lifetime).mean();
    if (std::isfinite(lifetime_s)) span_s = std::max(span_s, 6.0 * lifetime_s);
  }
  const double min_span_s = std::max(warm_up.length_s, 4.0 * kFirstTime_s);
  if (model.variables.empty() || span_s < min_span_s) return;
  const double total_s =
      0.1 * pilot_event_limit(model, campaign) / pilot_event_rate(model, campaign, span_s);
  span_s = std::min(span_s, total_s / kMinRuns);
  if (span_s < min_span_s) return;
  const auto runs = static_cast<std::uint32_t>(std::min(total_s / span_s, 1024.0));
  const StateCounters counters(system);
  std::vector<std::vector<double>> counts(
      static_cast<std::size_t>(std::log2(span_s / kFirstTime_s)));
  std::vector changes(counts.size(), std::vector<BivariateRunSums>(counters.kind_count()));
  const auto time_s = [&](std::size_t step) {
    return kFirstTime_s * std::exp2(static_cast<double>(step));
  };
  Simulator simulator(model, {campaign.seed, StartCondition::equilibrium, campaign.simd_width});
  std::optional<double> limit_s = campaign.time_limit_s;
  if (limit_s) *limit_s *= 0.1;
  const CancellationWatchdog deadline(campaign.interrupted, limit_s);
  for (std::uint32_t run = 0; run < runs; ++run) {
    if (deadline.cancelled()) {
      warm_up.transient_end_found = false;
      return;
    }
    simulator.begin_run(kFirstPilotRunNumber + run);
    for (std::size_t step = 0; step < counts.size(); ++step) {
      counts[step] = average_state_counts(model, counters, time_s(step),
                                          hash_mix(hash_mix(run), step), simulator);
    }
    for (std::size_t step = 0; step < counts.size(); ++step) {
      for (std::size_t kind = 0; kind < counters.kind_count(); ++kind)
        changes[step][kind].add(counts.back()[kind] - counts[step][kind], 0.0);
    }
  }
  warm_up.pilot_event_count += simulator.event_count();
  for (std::size_t step = 0; step + 1 < counts.size(); ++step) {
    for (std::size_t kind = 0; kind < counters.kind_count(); ++kind) {
      const BivariateRunSums& change = changes[step][kind];
      // The variance allows for one more run in a rare state.
      if (std::abs(change.x) <= 4.0 * std::sqrt(change.xx - change.x * change.x / runs + 1.0))
        continue;
      // Later changes may be too small to be significant, so wait for several half-lives.
      std::size_t halved = step;
      while (changes[halved][kind].x / change.x > 0.5) ++halved;
      warm_up.length_s = std::max(warm_up.length_s, 5.0 * time_s(halved));
      if (step + 2 == counts.size()) warm_up.transient_end_found = false;
    }
  }
}

/// Returns the longest mean time for which a reserve refills, or a slow timer such as that of a
/// manual failback runs. Returns 0 if there is neither.
double longest_aftermath_s(const Model& model) {
  constexpr double kSlowTimer_s = 7 * 86400.0;
  double longest_s = 0.0;
  for (const Model::NamedReaction& named : model.reactions) {
    DeclaredRandomness sources;
    named.reaction->declare_randomness(sources);
    const auto consider = [&](DistributionId time, double above_s) {
      const double mean_s = model.distribution(time).mean();
      if (mean_s > above_s && std::isfinite(mean_s)) longest_s = std::max(longest_s, mean_s);
    };
    for (const DeclaredRandomness::SpareStock& stock : sources.spare_stocks)
      consider(stock.resupply_time, stock.is_reserve ? 0.0 : kSlowTimer_s);
    for (const DeclaredRandomness::RandomDuration& timer : sources.random_durations)
      consider(timer.distribution, kSlowTimer_s);
  }
  return longest_s;
}

/// Returns the longest failure-and-repair cycle that must reach equilibrium. The rarest modes
/// barely affect the state and, if memoryless, have no age, so only their repair time counts.
double longest_failure_cycle_to_settle_s(const Model& model) {
  constexpr double kRareFailureShare = 0.02;  // the rarest modes cause this share of all failures
  std::vector<std::pair<double, const FailureMode*>> cycles_s;
  double failures_per_s = 0.0;
  for (const FailureMode& mode : model.failure_modes) {
    const double cycle_s =
        model.distribution(mode.lifetime).mean() + model.distribution(mode.repair_time).mean();
    if (!std::isfinite(cycle_s)) continue;
    cycles_s.emplace_back(cycle_s, &mode);
    failures_per_s += 1.0 / cycle_s;
  }
  std::ranges::stable_sort(cycles_s, std::greater<>(),
                           [](const auto& entry) { return entry.first; });
  double longest_s = 0.0;
  double rarer_per_s = 0.0;
  for (const auto& [cycle_s, mode] : cycles_s) {
    rarer_per_s += 1.0 / cycle_s;
    const bool is_settled = rarer_per_s < kRareFailureShare * failures_per_s &&
                            model.distribution(mode->lifetime).memoryless_rate();
    longest_s =
        std::max(longest_s, is_settled ? model.distribution(mode->repair_time).mean() : cycle_s);
  }
  return longest_s;
}

}  // namespace

WarmUp find_warm_up(const System& system, const Campaign& campaign) {
  const Model& model = *system.model;
  WarmUp warm_up;
  for (const FailureMode& mode : model.failure_modes) {
    if (std::isinf(model.distribution(mode.repair_time).mean()) &&
        std::isfinite(model.distribution(mode.lifetime).mean())) {
      throw std::invalid_argument(fmt::format(
          "--steady-state: '{}' is never repaired, so there is no steady state", mode.name));
    }
  }
  for (const CompiledGroup& group : system.groups) {
    if (std::isfinite(group.longest_mean_recovery_delay_s)) continue;
    throw std::invalid_argument(
        fmt::format("--steady-state: group '{}' never finishes its rebuild or restore, so there is "
                    "no steady state",
                    group.name));
  }
  reject_deterministic_cycles(model);
  const bool follows_calendar =
      std::ranges::any_of(model.reactions, &Model::NamedReaction::follows_calendar);
  const auto is_priced_in_hours = [](const auto& s) { return s.downtime_cost_hours != nullptr; };
  warm_up.ends_on_monday = campaign.measure_options.objectives.service_hours ||
                           std::ranges::any_of(system.services, is_priced_in_hours);
  warm_up.cycle_s = follows_calendar ? kWarmUpWeek_s : 0.0;
  warm_up.starts_in_equilibrium =
      std::ranges::all_of(model.reactions, &Model::NamedReaction::follows_calendar) &&
      std::ranges::all_of(model.components, [&](const Component& c) {
        return c.mode_count == 0 || model.is_independent_renewal(c);
      });
  if (warm_up.starts_in_equilibrium) return warm_up;
  if (std::isinf(system.longest_mean_recovery_s)) {
    throw std::invalid_argument(
        "--steady-state: a restart, a repair or the wait before a repair is set to 'never', so "
        "there is no steady state");
  }

  const double longest_cycle_s = longest_failure_cycle_to_settle_s(model);
  if (longest_cycle_s > 0) find_end_of_transient(system, campaign, longest_cycle_s, warm_up);
  // The pilot watches only components, so it cannot see a reserve run down.
  warm_up.length_s = std::max(warm_up.length_s, 5.0 * longest_aftermath_s(model));
  wait_for_slow_state_changes(system, campaign, warm_up);
  if (system.distribution_form == DistributionForm::as_written) {
    warm_up.cycle_s = std::max(warm_up.cycle_s, system.longest_cycle_s);
    warm_up.length_s = std::max(warm_up.length_s, 2.0 * system.longest_cycle_s);
  }
  if (system.distribution_form == DistributionForm::memoryless &&
      (follows_calendar || system.has_maintenance_or_experiments)) {
    // A planned event, however rare, first occurs within a week. With exponential times that week
    // is only a mean, so such events stay too frequent for several weeks: warm up for five.
    warm_up.length_s = std::max(warm_up.length_s, 5.0 * kWarmUpWeek_s);
  }
  return warm_up;
}

std::optional<std::size_t> mser5_truncation_point(const std::vector<double>& series) {
  constexpr std::size_t kValuesPerBatch = 5;
  std::vector<double> means;
  for (std::size_t i = 0; i + kValuesPerBatch <= series.size(); i += kValuesPerBatch) {
    double sum = 0.0;
    for (std::size_t k = 0; k < kValuesPerBatch; ++k) sum += series[i + k];
    means.push_back(sum / kValuesPerBatch);
  }
  double sum = 0.0;
  double squares = 0.0;
  double min_statistic = std::numeric_limits<double>::infinity();
  std::size_t best = 0;
  // Iterate backwards, so that `sum` and `squares` cover the batches from `d` to the end.
  for (std::size_t d = means.size(); d-- > 0;) {
    sum += means[d];
    squares += means[d] * means[d];
    const auto remaining = static_cast<double>(means.size() - d);
    if (d > means.size() / 2) continue;
    const double statistic =
        std::max(0.0, squares - sum * sum / remaining) / (remaining * remaining);
    if (statistic <= min_statistic) {
      min_statistic = statistic;
      best = d;
    }
  }
  if (means.empty() || best == means.size() / 2) return std::nullopt;
  return best * kValuesPerBatch;
}

double WarmUp::length_of_run_s(std::uint64_t seed, std::uint32_t run) const {
  // The sum of two uniform times is exactly uniform over the longest cycle, and nearly so over any
  // shorter one.
  const std::uint64_t hash = hash_mix(hash_mix(seed, stable_hash("warm-up")), run);
  const double total_s = length_s + 2.0 * cycle_s * (to_uniform(hash) + to_uniform(hash_mix(hash)));
  return ends_on_monday ? std::ceil(total_s / kWarmUpWeek_s) * kWarmUpWeek_s : total_s;
}

}  // namespace nines
