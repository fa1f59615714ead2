#include "studies/estimate/campaign.hpp"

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
#include "models/measures/state_measures.hpp"
#include "models/measures/tallies.hpp"
#include "studies/estimate/period.hpp"
#include "studies/estimate/state_counters.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstPilotRunNumber = 0xC0000000U;
constexpr std::size_t kPilotTimeBins = 500;
constexpr double kWarmUpWeek_s = 7 * 86400.0;
constexpr double kMinPilotRuns = 16.0;
constexpr double kMaxBudgetSharePerPilotRun = 0.4;

/// Advances to `until_s` in slices, to react quickly to cancellation. Returns false if cancelled.
bool advance_cancellably(Simulator& simulator, double until_s, double check_interval_s,
                         const std::atomic<bool>& cancelled) {
  while (true) {
    const double next_s = std::min(until_s, simulator.current_state().now_s + check_interval_s);
    const bool has_more = simulator.advance(next_s, &cancelled) && next_s < until_s;
    if (cancelled.load(std::memory_order_relaxed)) return false;
    if (!has_more) return true;
  }
}

/// Returns the simulated time between checks for cancellation: about a million failures that
/// trigger no reaction. The simulator itself checks at all other events.
double cancellation_check_interval_s(const Model& model) {
  const double million_failures_s = 1e6 / std::max(1e-12, model.expected_events_per_s());
  const bool follows_calendar =
      std::ranges::any_of(model.reactions, &Model::NamedReaction::follows_calendar);
  return follows_calendar ? std::min(million_failures_s, 1e4 * 7 * 86400.0) : million_failures_s;
}

MeasureOptions measure_options_with_years(const Campaign& campaign) {
  MeasureOptions options = campaign.measure_options;
  options.years = years_of(campaign);
  return options;
}

class PlainRunWorker final : public BlockWorker {
 public:
  PlainRunWorker(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                 EqualServices equal_services)
      : campaign_(campaign),
        warm_up_(warm_up),
        equal_services_(equal_services),
        group_count_(system.groups.size()),
        service_count_(system.services.size()),
        outage_observer_(*system.model, system.services, measure_options_with_years(campaign),
                         system.covered_events),
        tally_observer_(*system.model, system.groups, system.services,
                        measure_options_with_years(campaign), system.covered_events),
        cost_meter_(*system.model, system.costs),
        services_(system.services),
        model_(*system.model),
        options_{campaign.seed,
                 campaign.steady_state ? StartCondition::equilibrium
                                       : StartCondition::all_components_new,
                 campaign.simd_width, std::min(campaign.horizon_s, 1e12)},
        state_observer_(make_state_observer(system, campaign)),
        simulator_(model_, options_, observers()),
        cancellation_check_interval_s_(cancellation_check_interval_s(model_)) {}

  SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t count,
                                const std::atomic<bool>& cancelled) override {
    block_totals_ = {};
    if (has_totals_besides_outages() || state_observer_ != nullptr) {
      block_totals_.services.resize(service_count_);
      block_totals_.groups.resize(group_count_);
    }
    block_event_count_ = 0;
    // A cancelled run leaves partial data in the sums, so they are checkpointed between runs: at
    // most every 50 ms, and rarely enough that copying takes under 2 % of the time.
    using Clock = std::chrono::steady_clock;
    constexpr Clock::duration kMinCheckpointInterval = std::chrono::milliseconds(50);
    constexpr std::uint64_t kEventsPerClockCheck = 1000;
    std::uint64_t next_clock_check = 0;
    SimulatedBlock checkpoint;
    Clock::time_point next_checkpoint = Clock::now() + kMinCheckpointInterval;
    for (std::uint32_t i = 0; i < count; ++i) {
      if (!simulate_run(first_run + i, cancelled)) return checkpoint;
      // Reading the clock takes as long as a few events do.
      if (block_event_count_ + i < next_clock_check) continue;
      next_clock_check = block_event_count_ + i + kEventsPerClockCheck;
      const Clock::time_point now = Clock::now();
      if (now < next_checkpoint || i + 1 == count) continue;
      checkpoint = {with_block_totals(std::make_unique<RunsSummary>(outage_observer_.summary())),
                    i + 1};
      const Clock::time_point copied = Clock::now();
      next_checkpoint = copied + std::max(kMinCheckpointInterval, 50 * (copied - now));
    }
    return {with_block_totals(outage_observer_.take_summary()), count};
  }

 private:
  bool simulate_run(std::uint32_t run_number, const std::atomic<bool>& cancelled) {
    if (cancelled.load(std::memory_order_relaxed)) return false;
    const bool is_sampled = state_observer_ != nullptr && run_computes_state_measures(run_number);
    const std::uint64_t events_before = simulator_.event_count();
    simulator_.begin_run(run_number);
    const double start_s = warm_up_.length_of_run_s(campaign_.seed, run_number);
    if (start_s > 0 &&
        !advance_cancellably(simulator_, start_s, cancellation_check_interval_s_, cancelled)) {
      return false;
    }
    outage_observer_.start_counting(simulator_.snapshot(), run_number);
    tally_observer_.start_counting(simulator_.snapshot(), run_number);
    if (is_sampled) state_observer_->start_counting(simulator_.snapshot());
    if (!cost_meter_.has_nothing_to_price())
      cost_meter_.start_counting(simulator_.current_state(), block_totals_);
    if (!advance_cancellably(simulator_, start_s + campaign_.horizon_s,
                             cancellation_check_interval_s_, cancelled)) {
      return false;
    }
    if (is_sampled) state_observer_->stop_counting(simulator_.snapshot(), block_totals_);
    outage_observer_.stop_counting(simulator_.snapshot());
    if (!campaign_.steady_state) tally_observer_.count_doomed_writes(simulator_.snapshot());
    tally_observer_.stop_counting(simulator_.snapshot(), block_totals_);
    if (!cost_meter_.has_nothing_to_price()) {
      cost_meter_.stop_counting(simulator_.current_state(),
                                outage_observer_.last_run_costed_downtime_s(),
                                outage_observer_.last_run_failed_requests(),
                                tally_observer_.last_run_lost_writes(), block_totals_);
    }
    if (!outage_observer_.open_outages().empty() && !campaign_.measure_options.until_first_outage) {
      follow_outages(simulator_, services_, outage_observer_.open_outages(),
                     simulator_.current_state().now_s, simulator_.event_count() - events_before,
                     cancelled);
      if (cancelled.load(std::memory_order_relaxed)) return false;
    }
    simulator_.end_run();
    block_event_count_ += simulator_.event_count() - events_before;
    return true;
  }

  bool has_totals_besides_outages() const {
    return !tally_observer_.has_nothing_to_count() || !cost_meter_.has_nothing_to_price();
  }
  std::unique_ptr<RunsSummary> with_block_totals(std::unique_ptr<RunsSummary> summary) const {
    // The block totals hold nothing for sub-services, so equal ones stay equal.
    std::vector<std::uint32_t> representatives = std::exchange(summary->representatives, {});
    if (has_totals_besides_outages() || block_totals_.runs_with_state_measures > 0)
      summary->merge(block_totals_);
    summary->representatives = std::move(representatives);
    if (equal_services_ == EqualServices::copied) summary->copy_equal_services();
    summary->event_count = block_event_count_;
    return summary;
  }

  static std::unique_ptr<StateMeasureObserver> make_state_observer(const System& system,
                                                                   const Campaign& campaign) {
    if (campaign.measure_options.until_first_outage || campaign.measure_options.only_totals ||
        !state_measures_are_affordable(system.services))
      return {};
    return std::make_unique<StateMeasureObserver>(*system.model, system.services);
  }
  std::vector<Observer*> observers() {
    std::vector<Observer*> all{&outage_observer_};
    if (!tally_observer_.has_nothing_to_count()) all.push_back(&tally_observer_);
    if (state_observer_ != nullptr) all.push_back(state_observer_.get());
    return all;
  }

  const Campaign& campaign_;
  WarmUp warm_up_;
  EqualServices equal_services_;
  std::size_t group_count_;
  std::size_t service_count_;
  OutageObserver outage_observer_;
  GroupAndSessionObserver tally_observer_;
  VariableCostMeter cost_meter_;
  const std::vector<CompiledService>& services_;
  const Model& model_;
  SimulatorOptions options_;
  std::unique_ptr<StateMeasureObserver> state_observer_;  ///< null: state measures are not sampled
  Simulator simulator_;
  double cancellation_check_interval_s_;
  // Totals of the block of runs in progress.
  RunsSummary block_totals_;
  std::uint64_t block_event_count_ = 0;
};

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

/// Decides, with caching, whether a signal is false once everything that can fail has failed.
class SignalFallibilityCache {
 public:
  explicit SignalFallibilityCache(const Model& model)
      : model_(model), can_go_down_by_signal_(model.signals.size(), kNotComputed) {}
  bool operator()(SignalId id) {
    std::int8_t& cached = can_go_down_by_signal_[index(id)];
    if (cached == kNotComputed) cached = compute_can_go_down(id) ? 1 : 0;
    return can_go_down_by_signal_[index(id)] != 0;
  }

 private:
  static constexpr std::int8_t kNotComputed = -1;
  bool compute_can_go_down(SignalId id) {
    const Signal& signal = model_.signals[index(id)];
    if (signal.kind == Signal::Kind::component) {
      const Component& component = model_.components[signal.producer_index];
      for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
           ++m) {
        if (model_.failure_modes[m].effect == FailureEffect::down &&
            std::isfinite(model_.distribution(model_.failure_modes[m].lifetime).mean())) {
          return true;
        }
      }
      return false;
    }
    if (signal.kind == Signal::Kind::flag || signal.kind == Signal::Kind::mode) return true;
    if (signal.kind == Signal::Kind::signal_function) {
      const SignalFunction& evaluation = model_.signal_functions[signal.producer_index];
      std::vector<std::uint8_t> outputs(evaluation.outputs.size());
      std::vector<double> numbers(evaluation.numeric_output_count);
      const auto input_values =
          pack_input_bits(evaluation, [&](SignalId input) { return !(*this)(input); });
      evaluation.compute(input_values.data(), outputs.data(), numbers.data());
      if (outputs[signal.output_index] == 0) return true;
      // Try each value of a state variable such as the hour. Assume other flags can be false.
      for (const SignalId input : evaluation.inputs) {
        const Signal& flag = model_.signals[index(input)];
        if (flag.kind != Signal::Kind::flag) continue;
        const StateVariable& variable = model_.variables[flag.producer_index];
        if (!variable.flag_signals[flag.output_index].required_value) return true;
        for (int value = variable.min; value <= variable.max; ++value) {
          const auto inputs_at_value = pack_input_bits(evaluation, [&](SignalId other) {
            const Signal& o = model_.signals[index(other)];
            if (o.kind == Signal::Kind::flag && o.producer_index == flag.producer_index) {
              return variable.flag_signals[o.output_index].is_true_for(value);
            }
            return !(*this)(other);
          });
          evaluation.compute(inputs_at_value.data(), outputs.data(), numbers.data());
          if (outputs[signal.output_index] == 0) return true;
        }
      }
      return false;
    }
    std::int32_t sum = 0;
    for (const Gate::Input& input : model_.gates[signal.producer_index].inputs) {
      if (!(*this)(input.signal)) sum += input.weight;
    }
    return sum < model_.gates[signal.producer_index].threshold;
  }

  const Model& model_;
  std::vector<std::int8_t> can_go_down_by_signal_;
};

}  // namespace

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

void choose_effort(Campaign& campaign, std::optional<std::uint64_t> runs, RareEvents rare_events) {
  const bool is_sampled = rare_events == RareEvents::sampled;
  if (runs) {
    campaign.effort = Effort::fixed_runs;
    campaign.runs = *runs;
  } else if (campaign.precision || campaign.time_limit_s) {
    campaign.effort = is_sampled ? Effort::thorough : Effort::fixed_runs;
    campaign.runs = kMaxRuns;
  } else {
    campaign.effort = is_sampled ? Effort::standard : Effort::plain_runs;
  }
}

bool has_brief_rare_event_sampling(const Campaign& campaign) {
  // From this precision up, tuning the branches in full would take longer than it saves.
  constexpr double kCoarsePrecision = 0.05;
  return campaign.effort == Effort::screening ||
         (campaign.effort == Effort::sweep && campaign.precision >= kCoarsePrecision);
}

bool can_never_go_down(const System& system, std::size_t service) {
  const auto is_any = [](const CompiledFailureMode&) { return true; };
  const CompiledService& compiled = system.services[service];
  if (compiled.counts_partial_outages && compiled.relevant_components.has_failure_mode(is_any))
    return false;
  return !system.has_scripted_faults_growth_or_one_offs && !system.has_maintenance_or_experiments &&
         !SignalFallibilityCache(*system.model)(system.services[service].available);
}

WarmUp check_campaign_and_find_warm_up(const System& system, const Campaign& campaign) {
  if (campaign.measure_options.until_first_outage && std::isinf(campaign.horizon_s)) {
    SignalFallibilityCache can_go_down(*system.model);
    for (const CompiledService& service : system.services) {
      if (service.parent_service_index) continue;
      if (!can_go_down(service.available)) {
        throw std::invalid_argument(fmt::format(
            "service '{}' can never go down, so there is no first outage to wait for; add "
            "--horizon",
            service.name));
      }
    }
  }
  const std::optional<double>& window_s = campaign.measure_options.objectives.window_s;
  if (window_s && !campaign.measure_options.until_first_outage &&
      whole_window_count(campaign.horizon_s, *window_s) == 0) {
    throw std::invalid_argument(
        fmt::format("a run must cover at least one SLO window: write --horizon {:g}d, or shorten "
                    "the window with --set objectives.window=1h",
                    *window_s / 86400.0));
  }
  // All runs start at the same hour of the week, so a partial week would bias the priced downtime.
  const auto is_priced_in_hours = [](const auto& s) { return s.downtime_cost_hours != nullptr; };
  if (campaign.steady_state && std::ranges::any_of(system.services, is_priced_in_hours) &&
      campaign.horizon_s < kYear_s && std::fmod(campaign.horizon_s, 7 * 86400.0) != 0) {
    throw std::invalid_argument(
        "--steady-state: if downtime has a cost only in service hours, a run must last whole weeks "
        "or at least a year: write --horizon 4week");
  }
  if (campaign.steady_state && system.has_scripted_faults_growth_or_one_offs) {
    throw std::invalid_argument(
        "--steady-state: the topology has scripted faults, one-off events or load growth, so there "
        "is no steady state");
  }
  if (campaign.known_warm_up) return *campaign.known_warm_up;
  return campaign.steady_state ? find_warm_up(system, campaign) : WarmUp{};
}

std::unique_ptr<BlockWorker> make_plain_run_worker(const System& system, const Campaign& campaign,
                                                   const WarmUp& warm_up,
                                                   EqualServices equal_services) {
  return std::make_unique<PlainRunWorker>(system, campaign, warm_up, equal_services);
}

}  // namespace nines
