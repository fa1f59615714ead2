#include "studies/simulation/rare_events/sampling/branch_worker.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <deque>
#include <utility>

#include "engine/base/check.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/sampling/forcing.hpp"

namespace nines {
namespace {

// In steady state, an excursion is followed for at most this many run lengths.
constexpr int kMaxExcursionPeriods = 256;
// Russian roulette keeps a quarter of the harmless excursions after 4, 16 and 64 run lengths.
constexpr int kHarmlessExcursionThinning = 4;
// Excursions within more than this many others are thinned tenfold for each further level.
constexpr std::size_t kMaxFullySampledDepth = 2;
// The CPU time of a branch's events allows for up to this much time to find its cut sets.
constexpr std::uint64_t kSlowCutSetsCpu_ns = 100'000;

/// A run that forces nothing, and from which branches are split off: the original run, or a branch
/// that continues through its excursion.
struct Trunk {
  Trunk(DowntimeAndLossLedger& ledger, const BranchPlan& plan, const SimulatorOptions& options)
      : attribution(ledger),
        simulator(*ledger.system.model, options, {&attribution}),
        rare_draws(*ledger.system.model, plan.sources, plan.rules,
                   std::span(plan.allocation.mean_branch_counts)
                       .subspan(plan.sources.impairment_type_count()),
                   options) {}

  double now_s() const { return simulator.current_state().now_s; }
  bool is_counting() const { return attribution.excursions().current_excursion() == excursion; }
  bool is_over() const {
    return excursion != kAttributedToTrunk &&
           !attribution.excursions().is_in_excursion_of(excursion);
  }
  bool step(double until_s) {
    if (!simulator.process_next_instant(until_s)) return false;
    attribution.end_instant(simulator.snapshot());
    return true;
  }

  ImpactAttribution attribution;
  Simulator simulator;
  RareDrawSampler rare_draws;
  CauseTime excursion = kAttributedToTrunk;  ///< the excursion that it follows
  double weight = 1.0;
  std::uint64_t seed = 0;
  double period_end_s = 0.0;
  // Only for an excursion:
  std::vector<BranchImpact> impacts;  ///< its own, and those of its branches
  std::vector<BranchImpact> branch_impacts;
  double branch_share = 1.0;
  std::uint64_t nested_cpu_ns = 0;  ///< of the excursions within it
};

/// A branch at the moment when its excursion began.
struct ExcursionStart {
  ExcursionStart(DowntimeAndLossLedger& ledger, const SimulatorOptions& options)
      : attribution(ledger), simulator(*ledger.system.model, options) {}

  ImpactAttribution attribution;
  Simulator simulator;
  ExcursionBudget::Deviations deviations;
  double weight = 0.0;  ///< of each copy
  std::uint64_t seed = 0;
  std::uint64_t copies_left = 0;  ///< to follow once the branch has ended
};

class RareEventBlockWorker final : public BlockWorker {
 public:
  RareEventBlockWorker(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                       std::shared_ptr<const BranchPlan> plan)
      : model_(*system.model),
        campaign_(campaign),
        warm_up_(warm_up),
        branch_plan_(std::move(plan)),
        cpu_per_event_ns_(static_cast<std::uint64_t>(1e3 * cpu_per_event_us(system))),
        cpu_per_branch_event_ns_(2 * cpu_per_event_ns_ + 5 * pool_disk_count(system)),
        run_setup_cpu_ns_(static_cast<std::uint64_t>(1e3 * run_setup_cpu_us(model_))),
        ledger_(system, branch_plan_->sources, &branch_plan_->rules, campaign.measure_options),
        summarizer_(ledger_, branch_plan_->equal_parts),
        branch_attribution_(ledger_),
        branch_simulator_(model_, simulator_options(), {&branch_attribution_}),
        forcer_(model_, branch_plan_->sources, branch_plan_->failure_sets, branch_simulator_,
                branch_attribution_,
                [this] {
                  fork_excursion();
                  return excursion_end_s();
                }),
        excursion_budget_(branch_plan_->excursion_budget) {
    trunks_.emplace_back(ledger_, *branch_plan_, simulator_options());
    ledger_.years = years_of(campaign);
    ledger_.usual_states = branch_plan_->usual_states.get();
    ledger_.share_failure_set = [this](std::uint32_t a, std::uint32_t b) {
      return branch_plan_->failure_sets.share_set(a, b);
    };
    ledger_.single_failure_delays = branch_plan_->failure_sets.single_failure_delays();
    ledger_.is_planned_failure_set = [this](const CutSet& elements) {
      return branch_plan_->failure_sets.is_known_set(elements);
    };
    ledger_.contains_known_failure_set = [this](std::size_t impact_index, const CutSet& elements) {
      return branch_plan_->failure_sets.is_superset_of_known_set(impact_index, elements);
    };
  }

  void set_max_cpu_us(double max_cpu_us) { max_cpu_us_ = max_cpu_us; }

  SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t count,
                                const std::atomic<bool>& cancelled) override {
    auto summary = std::make_unique<RunsSummary>();
    summary->services.resize(ledger_.impact_indexer.service_count);
    summary->groups.resize(ledger_.impact_indexer.group_count);
    excursion_budget_ = branch_plan_->excursion_budget;
    block_start_cpu_ns_ = total_cpu_ns();
    for (std::uint32_t i = 0; i < count && !is_abandoned_; ++i) {
      if (!simulate_run(first_run + i, cancelled)) break;
      summarizer_.end_run(first_run + i, summary.get());
      summary->total_simulated_s += campaign_.horizon_s;
    }
    if (cancelled) return {};
    if (is_abandoned_) return {std::make_unique<RunsSummary>(), count};
    branch_plan_->equal_parts.copy_to_members(ledger_.system, *summary);
    for (std::size_t s = 0; s < branch_plan_->undiscovered_outage_share.size(); ++s) {
      summary->services[s].extra_measure_sums[kUndiscoveredOutageShareKey][0].add(
          branch_plan_->undiscovered_outage_share[s], 0.0);
    }
    summary->services.front().extra_measure_sums[kRunsToCoverAllSourcesKey][0].add(
        branch_plan_->allocation.runs_to_cover_all_sources, 0.0);
    summary->event_count = (total_cpu_ns() - block_start_cpu_ns_) / 1000;
    return {std::move(summary), count};
  }

  bool run_pilot(PilotPhase phase, BranchBudgetAllocator& allocator, BranchPlan& plan,
                 const std::atomic<bool>& cancelled) {
    const auto [first_run, cpu_budget_us, max_cpu_us, max_runs] = phase;
    max_cpu_us_ = max_cpu_us;
    ledger_.on_failure_set_found = [&](std::size_t impact_index, const CutSet& elements) {
      plan.failure_sets.add(impact_index, elements);
    };
    allocator_ = &allocator;
    for (std::uint32_t i = 0;
         i < max_runs && ns_to_us(total_cpu_ns() - trunks_.front().nested_cpu_ns) < cpu_budget_us;
         ++i) {
      const std::uint64_t cpu_before_ns = trunk_cpu_ns();
      if (!simulate_run(first_run + i, cancelled)) break;
      summarizer_.end_run(first_run + i, nullptr);
      allocator.add_pilot_run(ledger_.impact_totals, ns_to_us(trunk_cpu_ns() - cpu_before_ns));
    }
    plan.excursion_budget = excursion_budget_;
    plan.cut_set_ns_per_step = slow_cut_sets_ns_ / (1 + ledger_.attribution_steps_for_cpu_estimate);
    return !is_abandoned_;
  }

 private:
  // CPU time is estimated in whole nanoseconds, so that its sum does not depend on which thread
  // simulated which block.
  static double ns_to_us(std::uint64_t ns) { return 1e-3 * static_cast<double>(ns); }
  std::uint64_t fork_cpu_ns() const {
    constexpr std::size_t kEventSourcesInCache = 500;  // a larger state is slower to copy
    const std::size_t count = model_.event_source_count();
    return 500 + 5 * count + 15 * (count - std::min(count, kEventSourcesInCache));
  }
  std::uint64_t branch_cpu_ns() const {
    return cpu_per_branch_event_ns_ * branch_simulator_.event_count() +
           8 * forcer_.scanned_element_count() + branch_count_ * fork_cpu_ns() + slow_cut_sets_ns_;
  }
  std::uint64_t event_cpu_ns(const Trunk& trunk) const {
    return cpu_per_event_ns_ * trunk.simulator.event_count() +
           cpu_per_event_ns_ / 2 * trunk.rare_draws.lookahead_event_count();
  }
  std::uint64_t trunk_cpu_ns() const {
    return event_cpu_ns(trunks_.front()) + run_count_ * run_setup_cpu_ns_;
  }
  std::uint64_t total_cpu_ns() const {
    const std::uint64_t ns_per_step =
        600 + (allocator_ == nullptr ? branch_plan_->cut_set_ns_per_step : 0);
    std::uint64_t ns = branch_cpu_ns() + ns_per_step * ledger_.attribution_steps_for_cpu_estimate +
                       run_count_ * run_setup_cpu_ns_ +
                       excursion_period_count_ * (run_setup_cpu_ns_ + 2 * fork_cpu_ns());
    for (const Trunk& trunk : trunks_) ns += event_cpu_ns(trunk);
    return ns;
  }
  SimulatorOptions simulator_options() const {
    return {
        campaign_.seed,
        campaign_.steady_state ? StartCondition::equilibrium : StartCondition::all_components_new,
        campaign_.simd_width, std::min(campaign_.horizon_s, 1e12)};
  }
  double trunk_end_s() const { return start_s_ + campaign_.horizon_s; }

  double branch_end_s() const {
    if (!campaign_.steady_state) return trunk_end_s();
    return trunks_[depth_].period_end_s +
           std::max(10.0 * kYear_s, 1000.0 * ledger_.system.longest_mean_recovery_s);
  }

  /// The outage with which an excursion begins stays in its branch, and may last as long.
  double excursion_end_s() const {
    return campaign_.steady_state
               ? trunks_[depth_].period_end_s + kMaxExcursionPeriods * campaign_.horizon_s
               : trunk_end_s();
  }

  bool is_cancelled() const { return is_abandoned_ || cancelled_->load(std::memory_order_relaxed); }

  void abandon_if_too_slow() {
    // A horizon ends every branch and excursion, so waiting is more likely to pay.
    constexpr double kFactorWithHorizon = 4.0;
    is_abandoned_ = ns_to_us(total_cpu_ns() - block_start_cpu_ns_) >
                    max_cpu_us_ * (campaign_.steady_state ? 1.0 : kFactorWithHorizon);
  }

  /// Simulates one unbiased run (trunk) and all branches split off it. Returns false if cancelled.
  bool simulate_run(std::uint32_t run_number, const std::atomic<bool>& cancelled) {
    cancelled_ = &cancelled;
    const std::uint64_t cpu_before_ns = total_cpu_ns();
    ++run_count_;
    start_s_ = warm_up_.length_of_run_s(campaign_.seed, run_number);
    Trunk& trunk = trunks_.front();
    trunk.simulator.set_draw_hook(nullptr);
    trunk.simulator.begin_run(run_number);
    trunk.attribution.begin_trunk(trunk.simulator, simulator_options().start_condition);
    trunk.simulator.set_draw_hook(&trunk.attribution.episodes());
    while (trunk.step(start_s_)) {
      if (is_cancelled()) return false;
    }
    trunk.simulator.advance(start_s_);
    trunk.seed = hash_mix(hash_mix(run_number), campaign_.seed);
    trunk.attribution.start_counting_impact(start_s_, trunk_end_s());
    simulate_period(trunk);
    CHECK(depth_ == 0 && trunk.weight == 1.0 && trunk.simulator.current_state().branch_id == 0,
          "a branch has changed the trunk of run {}", run_number);
    trunk.attribution.end_run(trunk_end_s(), trunk.simulator);
    excursion_budget_.add_run(ledger_.impact_totals, ns_to_us(total_cpu_ns() - cpu_before_ns));
    return !is_cancelled();
  }

  /// Simulates a trunk and its branches for the length of a run, or until the horizon or the end of
  /// its excursion.
  void simulate_period(Trunk& trunk) {
    const double start_s = trunk.now_s();
    trunk.period_end_s = campaign_.steady_state ? start_s + campaign_.horizon_s : trunk_end_s();
    trunk.rare_draws.begin_run(trunk.simulator, trunk.seed, start_s + campaign_.horizon_s);
    double skipped_s = 0.0;
    for (bool has_event = true; has_event && !trunk.is_over() && !is_cancelled();) {
      const double before_s = trunk.now_s();
      const bool is_counting = trunk.is_counting();
      const double weight = is_counting ? trunk.weight : 0.0;
      if (weight != trunk.attribution.sampling_weight())
        trunk.attribution.set_weight(before_s, weight);
      for (const RareDraw& draw :
           trunk.rare_draws.collect_due_draws(trunk.simulator, trunk.attribution.episodes())) {
        if (is_counting && draw.t_s < trunk.period_end_s && !is_cancelled())
          split_before_draw(trunk, draw);
      }
      has_event = trunk.step(trunk.period_end_s);
      if (!has_event) trunk.simulator.advance(trunk.period_end_s);
      if (!is_counting) skipped_s += trunk.now_s() - before_s;
      if (is_counting && has_event) split_at_new_impairment(trunk);
    }
    if (!campaign_.steady_state) return;
    const double added_s =
        trunk.weight * ((depth_ > 0 ? trunk.now_s() - start_s : 0.0) - skipped_s);
    summarizer_.add_excursion_time(added_s, depth_ > 0 ? added_s : 0.0);
  }

  /// Saves the state of the branch, whose excursion has just begun, unless it loses the roulette.
  void fork_excursion() {
    if (trunks_.size() == depth_ + 1) {
      trunks_.emplace_back(ledger_, *branch_plan_, simulator_options());
      excursion_starts_.emplace_back(ledger_, simulator_options());
    }
    ExcursionStart& start = excursion_starts_[depth_];
    CHECK(start.copies_left == 0, "{} copies of an excursion are lost", start.copies_left);
    const CauseTime excursion = branch_attribution_.counted_cause_time();
    start.deviations.clear();
    for (const auto& [counter, count, cause_time] : branch_attribution_.excursions().deviations()) {
      if (cause_time == excursion) {
        add_unique(start.deviations,
                   std::pair(ledger_.usual_states->counters.kind_of(counter), count));
      }
    }
    const double weight = branch_attribution_.sampling_weight();
    if (!(weight > 0)) return;
    double mean_copies = excursion_budget_.offer(start.deviations, weight);
    for (std::size_t depth = kMaxFullySampledDepth; depth <= depth_; ++depth)
      mean_copies = std::max(0.1 * mean_copies, std::min(1.0, weight));
    start.seed = hash_mix(branch_seed_, stable_hash("excursion"));
    start.copies_left = static_cast<std::uint64_t>(mean_copies + to_uniform(hash_mix(start.seed)));
    if (start.copies_left == 0) return;
    start.simulator.fork_from(branch_simulator_, start.seed | 1U);
    // Without weight: the branch has already counted an outage that begins now.
    start.attribution.begin_branch(branch_attribution_, start.simulator, excursion, 0.0);
    start.weight = weight / mean_copies;
  }

  void follow_excursion(ExcursionStart& start) {
    const std::uint64_t cpu_before_ns = total_cpu_ns();
    Trunk& trunk = trunks_[++depth_];
    trunk.excursion = start.attribution.counted_cause_time();
    trunk.weight = start.weight;
    trunk.seed = hash_mix(start.seed, start.copies_left--);
    trunk.simulator.fork_from(start.simulator, trunk.seed | 1U);
    // Otherwise all excursions of a run would meet the same failures.
    ForcingCandidates(model_, branch_plan_->failure_sets, trunk.simulator)
        .redraw_all_lifetimes(~trunk.seed);
    trunk.attribution.begin_branch(start.attribution, trunk.simulator, kAttributedToTrunk, 0.0);
    trunk.simulator.set_draw_hook(&trunk.attribution.episodes());
    trunk.branch_share =
        std::max(excursion_budget_.branch_share(start.deviations), std::min(1.0, trunk.weight));
    trunk.impacts.clear();
    trunk.branch_impacts.clear();
    trunk.nested_cpu_ns = 0;
    if (campaign_.steady_state) {
      follow_past_horizon(trunk);
    } else {
      ++excursion_period_count_;
      simulate_period(trunk);
      const double end_s = trunk.now_s();
      if (!trunk.is_over()) trunk.attribution.end_run(end_s, trunk.simulator);
      end_excursion_period(trunk, end_s);
    }
    summarizer_.add_excursion(kAllExcursionsKey, trunk.impacts, 1.0, 0.0);
    const std::uint64_t cpu_ns = total_cpu_ns() - cpu_before_ns;
    excursion_budget_.add_excursion(start.deviations, trunk.impacts, trunk.branch_impacts,
                                    ns_to_us(cpu_ns - trunk.nested_cpu_ns));
    trunks_[--depth_].nested_cpu_ns += cpu_ns;
  }

  /// In steady state, the whole length of an excursion counts, in periods as long as a run.
  void follow_past_horizon(Trunk& trunk) {
    double weighted_runs = 0.0;
    int next_thinning = kHarmlessExcursionThinning;
    for (int period = 1; !is_cancelled(); ++period) {
      ++excursion_period_count_;
      trunk.seed = hash_mix(trunk.seed);
      simulate_period(trunk);
      end_excursion_period(trunk, trunk.now_s());
      abandon_if_too_slow();
      if (trunk.is_over()) return;
      trunk.attribution.begin_period(trunk.now_s(), trunk.now_s() + campaign_.horizon_s);
      weighted_runs += trunk.weight;
      const double scale = period * trunk.weight / weighted_runs;
      if (period == kMaxExcursionPeriods / 2) {
        summarizer_.add_excursion(kHalfFollowedExcursionsKey, trunk.impacts, scale,
                                  period * trunk.weight);
      }
      if (period == kMaxExcursionPeriods) {
        return summarizer_.add_excursion(kCutShortExcursionsKey, trunk.impacts, scale,
                                         period * trunk.weight);
      }
      if (period < next_thinning) continue;
      next_thinning *= kHarmlessExcursionThinning;
      if (excursion_budget_.is_harmful(trunk.impacts, weighted_runs)) continue;
      if (!survives(1.0 / kHarmlessExcursionThinning, trunk.seed)) return;
      trunk.weight *= kHarmlessExcursionThinning;
    }
  }

  void end_excursion_period(Trunk& trunk, double end_s) {
    trunk.attribution.set_weight(end_s, 0.0);
    record_impacts(trunk.attribution.own_impacts());
  }

  void record_impacts(std::span<const BranchImpact> impacts) {
    summarizer_.add_branch(impacts);
    for (const BranchImpact& impact : impacts) {
      if (depth_ > 0) add_branch_impact(impact, trunks_[depth_].impacts);
      if (allocator_ != nullptr) add_branch_impact(impact, pilot_impacts_);
    }
  }

  /// Returns the probability with which the next branch is simulated (Russian roulette). A pilot
  /// does not know yet what a branch costs. If branches are frequent and each follows a long
  /// outage, the time for one pilot run would otherwise grow with the square of the horizon.
  double branch_survival_probability() const {
    const double share = trunks_[depth_].branch_share;
    if (allocator_ == nullptr) return share;
    return share * std::pow(0.25, std::floor(ns_to_us(branch_cpu_ns()) /
                                             branch_plan_->pilot_cpu_per_thinning_us));
  }
  static bool survives(double probability, std::uint64_t seed) {
    return probability == 1.0 || to_uniform(hash_mix(hash_mix(seed), seed)) < probability;
  }

  void split_before_draw(Trunk& trunk, const RareDraw& draw) {
    const double survival = branch_survival_probability();
    if (!survives(survival, draw.seed)) return;
    const std::uint64_t cpu_before_ns = branch_cpu_ns();
    cut_set_ns_at_split_ = ledger_.cut_set_cpu_ns();
    // With a forced draw, the branch repeats the original run's random numbers up to that draw.
    branch_simulator_.fork_from(trunk.simulator, draw.forced_draw
                                                     ? trunk.simulator.current_state().branch_id
                                                     : draw.seed | 1U);
    if (!draw.forced_draw) branch_simulator_.advance(draw.t_s);
    branch_attribution_.begin_branch(
        trunk.attribution, branch_simulator_,
        trunk.attribution.episodes().episode_cause_time(draw.random_source, draw.t_s),
        trunk.weight * draw.sampling_weight / survival);
    branch_seed_ = draw.seed;
    forcer_.run_from_rare_draw(draw, branch_end_s(), *cancelled_);
    end_branch(branch_plan_->sources.impairment_type_count() + draw.random_source, survival,
               cpu_before_ns);
  }

  /// Returns the type of impairment that has just begun; of several, the one with most branches.
  /// Returns nullopt if there is none, or if it is blamed on the episode of a rare draw.
  std::optional<std::uint32_t> new_impairment_type(Trunk& trunk) const {
    if (trunk.attribution.episodes().is_episode_cause_of_new_impairments()) return std::nullopt;
    const double now_s = trunk.now_s();
    const std::vector<double>& branches = branch_plan_->allocation.mean_branch_counts;
    std::optional<std::uint32_t> best;
    const auto consider = [&](std::uint32_t impairment_type) {
      if (!best || branches[impairment_type] > branches[*best]) best = impairment_type;
    };
    for (const ImpairedElements::Impairment& element :
         trunk.attribution.impaired_elements().all()) {
      if (element.cause_time == now_s) consider(element.impairment_type);
    }
    for (const RareDrawAftermathTracker::SpareOrder& order :
         trunk.attribution.episodes().spare_orders()) {
      if (order.cause_time == now_s)
        consider(branch_plan_->sources.spare_order_impairment_type(order.stock));
    }
    return best;
  }

  /// Splits off branches if an impairment has just begun. Their seeds derive from the failure, so
  /// designs that share that failure get common random numbers.
  void split_at_new_impairment(Trunk& trunk) {
    const std::optional<std::uint32_t> impairment_type = new_impairment_type(trunk);
    if (!impairment_type) return;
    const double now_s = trunk.now_s();
    const double branches = branch_plan_->allocation.mean_branch_counts[*impairment_type];
    DCHECK(branches > 0 && std::isfinite(branches), "impairment type {} has {} branches",
           *impairment_type, branches);
    const std::uint64_t seed = hash_mix(
        trunk.seed,
        *impairment_type < model_.failure_modes.size()
            ? hash_mix(
                  model_.failure_modes[*impairment_type].random_stream,
                  trunk.simulator.current_state().scheduled_events[*impairment_type].draw_index)
            : std::bit_cast<std::uint64_t>(now_s));
    const auto count = static_cast<std::uint64_t>(branches + to_uniform(seed));
    for (std::uint64_t i = 1; i <= count && !is_cancelled(); ++i) {
      const double survival = branch_survival_probability();
      if (!survives(survival, hash_mix(seed, i))) continue;
      const std::uint64_t cpu_before_ns = branch_cpu_ns();
      cut_set_ns_at_split_ = ledger_.cut_set_cpu_ns();
      branch_simulator_.fork_from(trunk.simulator, hash_mix(seed, i) | 1U);
      branch_attribution_.begin_branch(trunk.attribution, branch_simulator_, now_s,
                                       trunk.weight / (branches * survival));
      branch_seed_ = hash_mix(seed, i);
      forcer_.run_from_impairment(branch_seed_, branch_end_s(), *cancelled_);
      end_branch(*impairment_type, survival, cpu_before_ns);
    }
  }

  /// In steady state, plain runs also miss the impact of a branch that outlasts a run by far.
  void record_long_branch() {
    const bool is_cut_short = branch_attribution_.may_count_more_impact();
    const double end_s = is_cut_short ? std::max(branch_end_s(), excursion_end_s())
                                      : branch_simulator_.current_state().now_s;
    const double runs = (end_s - branch_attribution_.counted_cause_time()) / campaign_.horizon_s;
    if (!forcer_.has_begun_excursion() || runs < 1.0) return;
    const std::vector<BranchImpact>& impacts = branch_attribution_.own_impacts();
    summarizer_.add_excursion(kAllExcursionsKey, impacts, 1.0, 0.0);
    if (is_cut_short) {
      summarizer_.add_excursion(kCutShortExcursionsKey, impacts, 1.0,
                                runs * branch_attribution_.sampling_weight());
    }
  }

  void end_branch(std::uint32_t stratum, double survival, std::uint64_t cpu_before_ns) {
    ++branch_count_;
    // A block also finds the cut sets for the breakdown, which takes about as long again.
    const std::uint64_t cut_set_ns = ledger_.cut_set_cpu_ns() - cut_set_ns_at_split_;
    if (allocator_ != nullptr && cut_set_ns > kSlowCutSetsCpu_ns)
      slow_cut_sets_ns_ += 2 * cut_set_ns;
    const double cpu_us = ns_to_us(branch_cpu_ns() - cpu_before_ns);
    record_impacts(branch_attribution_.own_impacts());
    if (campaign_.steady_state) record_long_branch();
    abandon_if_too_slow();
    for (const BranchImpact& impact : branch_attribution_.own_impacts()) {
      if (depth_ > 0) add_branch_impact(impact, trunks_[depth_].branch_impacts);
    }
    while (depth_ < excursion_starts_.size() && excursion_starts_[depth_].copies_left > 0)
      follow_excursion(excursion_starts_[depth_]);
    if (allocator_ == nullptr || depth_ > 0) return;
    allocator_->add_pilot_branch(stratum,
                                 survival * branch_plan_->allocation.mean_branch_counts[stratum],
                                 pilot_impacts_, cpu_us);
    pilot_impacts_.clear();
  }

  const Model& model_;
  const Campaign& campaign_;
  WarmUp warm_up_;
  double start_s_ = 0.0;  ///< the end of the warm-up of the current run
  std::shared_ptr<const BranchPlan> branch_plan_;
  std::uint64_t cpu_per_event_ns_;
  std::uint64_t cpu_per_branch_event_ns_;
  std::uint64_t run_setup_cpu_ns_;
  DowntimeAndLossLedger ledger_;
  BranchSummarizer summarizer_;
  ImpactAttribution branch_attribution_;
  Simulator branch_simulator_;
  FailureForcer forcer_;
  ExcursionBudget excursion_budget_;
  /// The original run, then the excursions in progress, each within the one before it.
  std::deque<Trunk> trunks_;
  std::size_t depth_ = 0;                        ///< index of the trunk that is being simulated
  std::deque<ExcursionStart> excursion_starts_;  ///< by the depth of the branch's trunk
  const std::atomic<bool>* cancelled_ = nullptr;
  double max_cpu_us_ = kNever;  ///< of a block or a pilot phase
  std::uint64_t block_start_cpu_ns_ = 0;
  bool is_abandoned_ = false;
  std::uint64_t excursion_period_count_ = 0;
  std::uint64_t branch_seed_ = 0;
  std::uint64_t run_count_ = 0;
  std::uint64_t branch_count_ = 0;
  std::uint64_t cut_set_ns_at_split_ = 0;
  std::uint64_t slow_cut_sets_ns_ = 0;          ///< counted only during pilot runs
  BranchBudgetAllocator* allocator_ = nullptr;  ///< set only during pilot runs
  std::vector<BranchImpact>
      pilot_impacts_;  ///< of one branch of the original run, with its excursion
};

}  // namespace

bool run_branch_pilot(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                      PilotPhase phase, BranchBudgetAllocator& allocator, BranchPlan& plan,
                      const std::atomic<bool>& cancelled) {
  return RareEventBlockWorker(system, campaign, warm_up, std::make_shared<BranchPlan>(plan))
      .run_pilot(phase, allocator, plan, cancelled);
}

std::uint32_t planned_runs_per_block(const BranchPlan& plan) { return plan.runs_per_block; }

std::unique_ptr<BlockWorker> make_branch_worker(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up,
                                                std::shared_ptr<const BranchPlan> plan,
                                                double max_block_cpu_s) {
  auto worker = std::make_unique<RareEventBlockWorker>(system, campaign, warm_up, std::move(plan));
  worker->set_max_cpu_us(1e6 * max_block_cpu_s);
  return worker;
}

}  // namespace nines
