#include "studies/simulation/estimate/campaign.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "engine/statistics/confidence_interval.hpp"
#include "models/measures/state_measures.hpp"
#include "models/measures/tallies.hpp"
#include "studies/simulation/estimate/cancellable_run.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/state_counters.hpp"
#include "studies/simulation/estimate/warm_up.hpp"

namespace nines {
namespace {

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
