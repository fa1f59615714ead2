#include "studies/rare_events/branches.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "studies/estimate/cpu_time.hpp"
#include "studies/rare_events/allocation.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/episode_rules.hpp"
#include "studies/rare_events/forcing.hpp"
#include "studies/rare_events/injection.hpp"
#include "studies/rare_events/search.hpp"

namespace nines {

struct BranchPlan {
  RandomSourceList sources;
  FailureSets sets;
  EpisodeRules rules = {};
  BranchAllocation allocation = {};
  std::uint32_t runs_per_block = kRunsPerBlock;
  std::vector<double> undiscovered_share = {};  ///< by service; see `search_for_sets`
};

namespace {

// docs/trust/rare-outages.md explains these constants.
constexpr std::size_t kMaxModelSize = 30'000;  // components times services
constexpr double kRareBelowPerRun = 0.3;
constexpr double kMinUnforcedPerBlock = 8.0;  // a source that occurs less often per block is forced
constexpr double kTrunkBudgetPerBlock_us = 4e4;
constexpr std::uint32_t kMinRunsPerBlock = 4;
constexpr double kFirstPilotBudget_us = 1e4;
constexpr double kSecondPilotBudget_us = 3e4;
constexpr std::uint32_t kFirstBranchPilotRun = 0xE0000000U;  // pilot runs are numbered from here
constexpr std::uint32_t kMaxPilotRuns = 1'000;               // in each of the two pilots

bool has_exact_lifetime_cdfs(const Model& model) {
  return std::ranges::all_of(model.modes, [&](const Mode& mode) {
    return has_exact_cdf(model.distribution(mode.lifetime));
  });
}

/// In a steady state, branches count harm past the horizon in place of harm at the start of the
/// run. With a calendar the two differ, unless the horizon is whole weeks or long.
bool does_horizon_fit_calendar(const System& system, const Campaign& campaign) {
  const auto& reactions = system.model->reactions;
  const bool uses_calendar =
      system.has_planned_events || campaign.measure_options.service_hours ||
      std::ranges::any_of(system.services,
                          [](const auto& s) { return s.priced_hours != nullptr; }) ||
      std::ranges::any_of(reactions,
                          [](const auto& reaction) { return reaction.follows_calendar; });
  return !campaign.steady_state || !uses_calendar ||
         std::fmod(campaign.horizon_s, 7 * 86400.0) == 0 ||
         campaign.horizon_s >= std::min(kYear_s, 100.0 * system.longest_mean_repair_s);
}

double run_setup_cost_us(const Model& model) {
  return 1.5 + 0.1 * static_cast<double>(model.modes.size());
}

class BranchWorker final : public BlockWorker {
 public:
  BranchWorker(const System& system, const Campaign& campaign, const WarmUp& warm_up,
               std::shared_ptr<const BranchPlan> plan)
      : model_(*system.model),
        campaign_(campaign),
        warm_up_(warm_up),
        plan_(std::move(plan)),
        event_cost_ns_(static_cast<std::uint64_t>(1e3 * cpu_per_event_us(system))),
        run_setup_cost_ns_(static_cast<std::uint64_t>(1e3 * run_setup_cost_us(model_))),
        ledger_(system, plan_->sources, &plan_->rules, campaign.measure_options),
        summarizer_(ledger_),
        trunk_attribution_(ledger_),
        branch_attribution_(ledger_),
        trunk_(model_, simulator_options(), {&trunk_attribution_}),
        branch_(model_, simulator_options(), {&branch_attribution_}),
        forcer_(model_, plan_->sources, plan_->sets, branch_, branch_attribution_),
        rare_draw_sampler_(
            model_, plan_->sources, plan_->rules,
            std::span(plan_->allocation.mean_branches).subspan(plan_->sources.onset_count()),
            simulator_options()) {
    ledger_.single_failure_delays = plan_->sets.single_failure_delays();
    ledger_.is_planned_set = [this](const CutSet& parts) { return plan_->sets.is_listed(parts); };
    ledger_.contains_known_set = [this](std::size_t harm, const CutSet& parts) {
      return plan_->sets.contains_known_set(harm, parts);
    };
  }

  SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t count,
                                const std::atomic<bool>& cancelled) override {
    auto summary = std::make_unique<RunsSummary>();
    summary->services.resize(ledger_.harm_index.service_count);
    summary->groups.resize(ledger_.harm_index.group_count);
    const std::uint64_t before_ns = total_cost_ns();
    for (std::uint32_t i = 0; i < count; ++i) {
      if (i % kRunsPerBlock >= plan_->runs_per_block) continue;
      if (!simulate_run(first_run + i, cancelled)) return {};
      summarizer_.end_run(first_run + i, summary.get());
      summary->observed_s += campaign_.horizon_s;
    }
    for (std::size_t s = 0; s < plan_->undiscovered_share.size(); ++s) {
      summary->services[s].keyed_sums[kUndiscoveredShare][0].add(plan_->undiscovered_share[s], 0.0);
    }
    summary->services.front().keyed_sums[kRunsUntilChecked][0].add(
        plan_->allocation.runs_until_checked, 0.0);
    summary->events = (total_cost_ns() - before_ns) / 1000;
    return {std::move(summary), count};
  }

  /// Simulates pilot runs for about `budget_us`, and adds the failure sets that occur to `sets`.
  void run_pilot(std::uint32_t first_run, double budget_us, BranchAllocator& allocator,
                 FailureSets& sets, const std::atomic<bool>& cancelled) {
    ledger_.on_set_found = [&](std::size_t harm, const CutSet& parts) { sets.add(harm, parts); };
    allocator_ = &allocator;
    for (std::uint32_t i = 0; i < kMaxPilotRuns && ns_to_us(total_cost_ns()) < budget_us; ++i) {
      const std::uint64_t before_ns = trunk_cost_ns();
      if (!simulate_run(first_run + i, cancelled)) break;
      summarizer_.end_run(first_run + i, nullptr);
      allocator.add_run(ledger_.harm_totals, ns_to_us(trunk_cost_ns() - before_ns));
    }
  }

 private:
  // CPU time is estimated in whole nanoseconds, so that its sum does not depend on which thread
  // simulated which block.
  static double ns_to_us(std::uint64_t ns) { return 1e-3 * static_cast<double>(ns); }
  std::uint64_t branch_cost_ns() const {
    return 2 * event_cost_ns_ * branch_.event_count() + 8 * forcer_.parts_visited() +
           branch_count_ * (500 + 5 * model_.slot_count());
  }
  std::uint64_t trunk_cost_ns() const {
    return event_cost_ns_ * trunk_.event_count() +
           event_cost_ns_ / 2 * rare_draw_sampler_.lookahead_event_count() +
           run_count_ * run_setup_cost_ns_;
  }
  std::uint64_t total_cost_ns() const {
    return trunk_cost_ns() + branch_cost_ns() + 600 * ledger_.outage_update_count;
  }
  SimulatorOptions simulator_options() const {
    return {campaign_.seed,
            campaign_.steady_state ? StartCondition::equilibrium : StartCondition::all_new,
            campaign_.simd_width, std::min(campaign_.horizon_s, 1e12)};
  }
  double trunk_end_s() const { return warm_up_.length_s + campaign_.horizon_s; }

  double branch_end_s() const {
    if (!campaign_.steady_state) return trunk_end_s();
    return trunk_end_s() + std::max(10.0 * kYear_s, 1000.0 * ledger_.system.longest_mean_repair_s);
  }

  bool step_trunk(double until_s) {
    if (!trunk_.step(until_s)) return false;
    trunk_attribution_.end_instant(trunk_.snapshot());
    return true;
  }

  /// Simulates one trunk with all its branches. Returns false if cancelled.
  bool simulate_run(std::uint32_t run_number, const std::atomic<bool>& cancelled) {
    const auto is_cancelled = [&] { return cancelled.load(std::memory_order_relaxed); };
    ++run_count_;
    trunk_.set_hook(nullptr);
    trunk_.begin_run(run_number);
    trunk_attribution_.begin_trunk(trunk_, simulator_options().start);
    trunk_.set_hook(&trunk_attribution_.episodes());
    while (step_trunk(warm_up_.length_s)) {
      if (is_cancelled()) return false;
    }
    trunk_.advance(warm_up_.length_s);
    const std::uint64_t key = hash_mix(hash_mix(run_number), campaign_.seed);
    trunk_attribution_.start_counting(warm_up_.length_s, trunk_end_s());
    rare_draw_sampler_.begin_run(trunk_, key, trunk_end_s());
    while (!is_cancelled()) {
      for (const RareDraw& draw :
           rare_draw_sampler_.collect_due_draws(trunk_, trunk_attribution_.episodes())) {
        if (!is_cancelled()) split_before_draw(draw, cancelled);
      }
      if (!step_trunk(trunk_end_s())) break;
      split_at_onset(key, cancelled);
    }
    trunk_attribution_.end_run(trunk_end_s());
    return !is_cancelled();
  }

  void split_before_draw(const RareDraw& draw, const std::atomic<bool>& cancelled) {
    const std::uint64_t before_ns = branch_cost_ns();
    // With a forced draw, the branch replays the trunk's instant up to that draw.
    branch_.copy_from(trunk_, draw.forced_draw ? trunk_.current_state().branch : draw.key | 1U);
    if (!draw.forced_draw) branch_.advance(draw.t_s);
    branch_attribution_.begin_branch(
        trunk_attribution_, branch_,
        trunk_attribution_.episodes().owner_of_episode(draw.source, draw.t_s), draw.weight);
    forcer_.run_from_rare_draw(draw, branch_end_s(), cancelled);
    end_branch(plan_->sources.onset_count() + draw.source, before_ns);
  }

  /// Returns the onset of this instant that gets the most branches. Returns nullopt if there is no
  /// onset, or if an episode owns the instant.
  std::optional<std::uint32_t> current_onset() {
    if (trunk_attribution_.episodes().episode_owns_new_parts()) return std::nullopt;
    const double now_s = trunk_.current_state().now_s;
    const std::vector<double>& branches = plan_->allocation.mean_branches;
    std::optional<std::uint32_t> best;
    const auto consider = [&](std::uint32_t onset) {
      if (!best || branches[onset] > branches[*best]) best = onset;
    };
    for (const ImpairedParts::Part& part : trunk_attribution_.impaired().all()) {
      if (part.owner == now_s) consider(part.onset);
    }
    for (const EpisodeTracker::SpareOrder& order : trunk_attribution_.episodes().spare_orders()) {
      if (order.owner == now_s) consider(plan_->sources.onset_of_stock(order.stock));
    }
    return best;
  }

  /// Splits off branches if this instant has an onset. Their keys derive from the failure, so
  /// designs that share it get common random numbers.
  void split_at_onset(std::uint64_t run_key, const std::atomic<bool>& cancelled) {
    const std::optional<std::uint32_t> onset = current_onset();
    if (!onset) return;
    const double now_s = trunk_.current_state().now_s;
    const double branches = plan_->allocation.mean_branches[*onset];
    const std::uint64_t key =
        hash_mix(run_key, *onset < model_.modes.size()
                              ? hash_mix(model_.modes[*onset].random_stream,
                                         trunk_.current_state().slots[*onset].draw_index)
                              : std::bit_cast<std::uint64_t>(now_s));
    const auto count = static_cast<std::uint64_t>(branches + to_uniform(key));
    for (std::uint64_t i = 1; i <= count; ++i) {
      const std::uint64_t before_ns = branch_cost_ns();
      branch_.copy_from(trunk_, hash_mix(key, i) | 1U);
      branch_attribution_.begin_branch(trunk_attribution_, branch_, now_s, 1.0 / branches);
      forcer_.run_from_onset(hash_mix(key, i), branch_end_s(), cancelled);
      end_branch(*onset, before_ns);
    }
  }

  void end_branch(std::uint32_t stratum, std::uint64_t before_ns) {
    ++branch_count_;
    summarizer_.add_branch();
    if (allocator_ == nullptr) return;
    allocator_->add_branch(stratum, plan_->allocation.mean_branches[stratum], ledger_.branch_harms,
                           ns_to_us(branch_cost_ns() - before_ns));
  }

  const Model& model_;
  const Campaign& campaign_;
  WarmUp warm_up_;
  std::shared_ptr<const BranchPlan> plan_;
  std::uint64_t event_cost_ns_;
  std::uint64_t run_setup_cost_ns_;
  HarmLedger ledger_;
  BranchSummarizer summarizer_;
  HarmAttribution trunk_attribution_;
  HarmAttribution branch_attribution_;
  Simulator trunk_;
  Simulator branch_;
  FailureForcer forcer_;
  RareDrawSampler rare_draw_sampler_;
  std::uint64_t run_count_ = 0;
  std::uint64_t branch_count_ = 0;
  BranchAllocator* allocator_ = nullptr;  ///< null outside a pilot
};

/// Fills in the rules and a first allocation, without pilot runs, for a plan with sources and sets.
void complete_initial_plan(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                           const std::atomic<bool>& cancelled, BranchPlan& plan) {
  plan.sets.update_importance();
  const DrawCensus census = count_draws(system, plan.sources, campaign, cancelled);
  const double events = census.events_per_run * (1.0 + warm_up.length_s / campaign.horizon_s);
  const double trunk_us = run_setup_cost_us(*system.model) + events * cpu_per_event_us(system);
  plan.runs_per_block = static_cast<std::uint32_t>(
      std::clamp<double>(kTrunkBudgetPerBlock_us / trunk_us, kMinRunsPerBlock, kRunsPerBlock));
  const double rare_below_per_run =
      std::max(kRareBelowPerRun, kMinUnforcedPerBlock / plan.runs_per_block);
  plan.rules =
      choose_episode_rules(system, plan.sources, plan.sets, campaign, census, rare_below_per_run);
  plan.allocation =
      BranchAllocator(system, plan.sources, plan.rules).initial_allocation(plan.sets, trunk_us);
}

}  // namespace

bool can_sample_rare_events(const System& system, const Campaign& campaign) {
  return system.components.size() * system.services.size() <= kMaxModelSize &&
         does_horizon_fit_calendar(system, campaign) && has_exact_lifetime_cdfs(*system.model);
}

std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                FailureSets sets) {
  auto plan = std::make_shared<BranchPlan>(BranchPlan{RandomSourceList(system), std::move(sets)});
  complete_initial_plan(system, campaign, {}, std::atomic<bool>(false), *plan);
  return plan;
}

std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up, const Topology* topology,
                                                const std::atomic<bool>& cancelled) {
  if (!can_sample_rare_events(system, campaign)) return nullptr;
  const RandomSourceList sources(system);
  // If everything happens on a schedule, there is no rare event to force.
  if (sources.early_failure_sources().size() == sources.size()) return nullptr;
  BranchPlan plan{sources, FailureSets(system, sources)};
  if (topology != nullptr) add_cut_sets(*topology, system, plan.sets);
  plan.undiscovered_share = search_for_sets(system, sources, campaign.seed, cancelled, plan.sets);
  search_by_injection(system, sources, topology, campaign.seed, cancelled, plan.sets);
  complete_initial_plan(system, campaign, warm_up, cancelled, plan);
  const bool has_rare_draws =
      std::ranges::any_of(plan.rules.by_source, &EpisodeRules::SourceRule::is_rare);
  if (plan.sets.all().empty() && sources.stocks().empty() && !has_rare_draws) return nullptr;
  BranchAllocator allocator(system, sources, plan.rules);
  std::uint32_t first_run = kFirstBranchPilotRun;
  for (const double budget_us : {kFirstPilotBudget_us, kSecondPilotBudget_us}) {
    BranchWorker(system, campaign, warm_up, std::make_shared<BranchPlan>(plan))
        .run_pilot(std::exchange(first_run, first_run + kMaxPilotRuns), budget_us, allocator,
                   plan.sets, cancelled);
    if (cancelled) return nullptr;
    plan.sets.update_importance();
    plan.allocation = allocator.allocate(plan.sets, plan.runs_per_block);
  }
  allocator.adjust_priorities(plan.sets);
  plan.sets.update_importance();
  return std::make_shared<BranchPlan>(std::move(plan));
}

std::unique_ptr<BlockWorker> make_branch_worker(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up,
                                                std::shared_ptr<const BranchPlan> plan) {
  return std::make_unique<BranchWorker>(system, campaign, warm_up, std::move(plan));
}

}  // namespace nines
