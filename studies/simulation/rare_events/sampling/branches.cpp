#include "studies/simulation/rare_events/sampling/branches.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <string_view>
#include <utility>

#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/sampling/allocation.hpp"
#include "studies/simulation/rare_events/sampling/branch_worker.hpp"
#include "studies/simulation/rare_events/sampling/episode_rules.hpp"
#include "studies/simulation/rare_events/sampling/injection.hpp"
#include "studies/simulation/rare_events/sampling/lasting_states.hpp"
#include "studies/simulation/rare_events/sampling/part_search.hpp"
#include "studies/simulation/rare_events/sampling/search.hpp"

namespace nines {

namespace {

// An arrival or outcome that occurs less often than this per run is rare.
constexpr double kRareThresholdPerRun = 0.3;
// A random source that occurs less often than this per block of runs is forced.
constexpr double kMinNaturalEventsPerBlock = 8.0;
// A block of a slow model ends early, so that the stopping rule is checked promptly.
constexpr double kTrunkCpuBudgetPerBlock_us = 4e4;
constexpr double kTrunkCpuBudgetPerBriefBlock_us = 5e3;
constexpr std::uint32_t kMinRunsPerBlock = 4;
constexpr double kMaxCpuPerBranchBlock_us = 2e5;  // with the branches, so that threads share them
// Two pilot phases measure variance and CPU cost, to decide where branches are most useful.
constexpr double kFirstPilotCpuBudget_us = 1e4;
constexpr double kSecondPilotCpuBudget_us = 3e4;
constexpr double kMaxPilotCpuPerThinning_us = 1e5;
constexpr std::uint32_t kFirstBranchPilotRunNumber = 0xE0000000U;

bool has_exact_lifetime_cdfs(const Model& model) {
  return std::ranges::all_of(model.failure_modes, [&](const FailureMode& mode) {
    return has_exact_cdf(model.distribution(mode.lifetime));
  });
}

/// In steady state, branches count downtime past the horizon in place of that at the start of the
/// run. With a weekly calendar the two differ, unless the horizon is whole weeks or long.
bool is_horizon_compatible_with_calendar(const System& system, const Campaign& campaign) {
  const auto& reactions = system.model->reactions;
  const bool uses_calendar =
      system.has_maintenance_or_experiments || campaign.measure_options.objectives.service_hours ||
      std::ranges::any_of(system.services,
                          [](const auto& s) { return s.downtime_cost_hours != nullptr; }) ||
      std::ranges::any_of(reactions,
                          [](const auto& reaction) { return reaction.follows_calendar; });
  return !campaign.steady_state || !uses_calendar ||
         std::fmod(campaign.horizon_s, 7 * 86400.0) == 0 ||
         campaign.horizon_s >= std::min(kYear_s, 100.0 * system.longest_mean_recovery_s);
}

/// Adds episode rules and a first branch allocation to a plan with random sources and failure sets.
void add_rules_and_initial_allocation(const System& system, const Campaign& campaign,
                                      const WarmUp& warm_up, const std::atomic<bool>& cancelled,
                                      BranchPlan& plan) {
  plan.failure_sets.update_importance();
  const MeasuredDrawRates draw_rates =
      measure_draw_rates(system, plan.sources, campaign, cancelled);
  const double events =
      draw_rates.events_per_run * (1.0 + warm_up.mean_length_s() / campaign.horizon_s);
  const double trunk_us = run_setup_cpu_us(*system.model) + events * cpu_per_event_us(system);
  const double block_us = has_brief_rare_event_sampling(campaign) ? kTrunkCpuBudgetPerBriefBlock_us
                                                                  : kTrunkCpuBudgetPerBlock_us;
  plan.runs_per_block = static_cast<std::uint32_t>(
      std::clamp<double>(block_us / trunk_us, kMinRunsPerBlock, kRunsPerBlock));
  plan.pilot_cpu_per_thinning_us =
      std::min(trunk_us > kSlowRunCpu_us ? trunk_us : kNever, kMaxPilotCpuPerThinning_us);
  const double rare_threshold_per_run =
      std::max(kRareThresholdPerRun, kMinNaturalEventsPerBlock / plan.runs_per_block);
  plan.rules = choose_episode_rules(system, plan.sources, plan.failure_sets, campaign, draw_rates,
                                    rare_threshold_per_run);
  plan.allocation = BranchBudgetAllocator(system, campaign, plan.sources, plan.rules)
                        .initial_allocation(plan.failure_sets, trunk_us);
  plan.excursion_budget = ExcursionBudget(ImpactIndexer(system).index_count(), trunk_us);
  if (plan.usual_states) return;
  plan.usual_states = std::make_shared<UsualStates>(find_usual_states(
      system, plan.sources, plan.rules, plan.failure_sets, campaign, warm_up, cancelled));
}

/// A steady-state excursion can cost as much as ten runs, so the first blocks may follow none.
void require_runs_for_long_excursions(BranchPlan& plan) {
  constexpr double kMinRuns = 640.0;
  constexpr double kMaxBlocks = 24.0;
  double& runs = plan.allocation.runs_to_cover_all_sources;
  runs = std::max(runs, std::min(kMinRuns, kMaxBlocks * plan.runs_per_block));
}

/// Copies the tuned branch counts of `known`. Inputs can change which random sources exist and
/// which are rare, so sources are matched by name, and the others keep their initial counts.
void copy_branch_counts(const BranchPlan& known, BranchPlan& plan) {
  const std::vector<double>& known_counts = known.allocation.mean_branch_counts;
  std::vector<double>& counts = plan.allocation.mean_branch_counts;
  const std::uint32_t first_source = plan.sources.impairment_type_count();
  std::copy_n(known_counts.begin(), first_source, counts.begin());
  std::map<std::pair<RareEventSource::Kind, std::string_view>, double> count_by_source;
  for (std::uint32_t i = 0; i < known.sources.size(); ++i) {
    if (!known.rules.by_random_source[i].is_rare) continue;
    double& count = count_by_source[{known.sources[i].kind, key_of(known.sources[i].cause)}];
    count = std::max(count, known_counts[first_source + i]);
  }
  for (std::uint32_t i = 0; i < plan.sources.size(); ++i) {
    const auto found = count_by_source.find({plan.sources[i].kind, key_of(plan.sources[i].cause)});
    if (found != count_by_source.end() && found->second > 0)
      counts[first_source + i] = found->second;
  }
}

void add_failure_sets(const System& system, const Campaign& campaign, const Topology* topology,
                      const std::atomic<bool>& cancelled, BranchPlan& plan) {
  FailureSets& sets = plan.failure_sets;
  if (topology != nullptr) add_structural_cut_sets(*topology, system, campaign, cancelled, sets);
  plan.undiscovered_outage_share =
      search_for_failure_sets(system, plan.sources, campaign.seed, cancelled, sets);
  search_by_fault_injection(system, plan.sources, topology, campaign.seed, cancelled, sets);
  if (topology != nullptr)
    search_each_part(system, plan.sources, *topology, campaign, cancelled, sets);
}

/// The search meets the sets of a mode as often as the mode is down. It speeds up all failures, so
/// a factor that all modes share does not matter.
bool would_find_the_same(const BranchPlan& findings, const BranchPlan& plan) {
  constexpr double kMaxSpreadOfFactors = 100.0;
  const std::vector<ForcibleFailure>& modes = plan.failure_sets.modes();
  const std::vector<ForcibleFailure>& searched = findings.failure_sets.modes();
  if (plan.sources.impairment_type_count() != findings.sources.impairment_type_count() ||
      !std::ranges::equal(modes, searched, {}, &ForcibleFailure::impairment_type,
                          &ForcibleFailure::impairment_type))
    return false;
  double least = kNever;
  double most = 0.0;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    const double factor =
        modes[m].rate_per_s * plan.failure_sets.impaired_time_s(modes[m]) /
        (searched[m].rate_per_s * findings.failure_sets.impaired_time_s(searched[m]));
    if (!(factor > 0 && factor < kNever)) return false;
    least = std::min(least, factor);
    most = std::max(most, factor);
  }
  return most <= kMaxSpreadOfFactors * least;
}

}  // namespace

std::shared_ptr<const BranchPlan> find_failure_sets(const System& system, const Campaign& campaign,
                                                    const Topology& topology,
                                                    const std::atomic<bool>& cancelled) {
  if (!has_exact_lifetime_cdfs(*system.model)) return nullptr;
  const RareEventSourceList sources(system);
  auto plan = std::make_shared<BranchPlan>(BranchPlan{sources, FailureSets(system, sources)});
  add_failure_sets(system, campaign, &topology, cancelled, *plan);
  return plan;
}

bool can_sample_rare_events(const System& system, const Campaign& campaign) {
  return is_horizon_compatible_with_calendar(system, campaign) &&
         has_exact_lifetime_cdfs(*system.model);
}

std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                FailureSets sets) {
  auto plan =
      std::make_shared<BranchPlan>(BranchPlan{RareEventSourceList(system), std::move(sets)});
  add_rules_and_initial_allocation(system, campaign, {}, std::atomic<bool>(false), *plan);
  return plan;
}

std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up, const Topology* topology,
                                                const std::atomic<bool>& cancelled,
                                                const BranchPlan* findings) {
  return plan_branches_within(kNever, system, campaign, warm_up, topology, cancelled, findings)
      .value_or(nullptr);
}

std::optional<std::shared_ptr<const BranchPlan>> plan_branches_within(
    double max_cpu_s, const System& system, const Campaign& campaign, const WarmUp& warm_up,
    const Topology* topology, const std::atomic<bool>& cancelled, const BranchPlan* findings) {
  if (!can_sample_rare_events(system, campaign)) return nullptr;
  const RareEventSourceList sources(system);
  // If everything happens on a schedule, there is no rare event to force.
  if (sources.pre_disruption_failure_sources().size() == sources.size()) return nullptr;
  BranchPlan plan{sources, FailureSets(system, sources)};
  if (findings != nullptr && would_find_the_same(*findings, plan)) {
    plan.failure_sets.copy_findings_from(system, findings->failure_sets);
    plan.undiscovered_outage_share = findings->undiscovered_outage_share;
  } else {
    add_failure_sets(system, campaign, topology, cancelled, plan);
  }
  if (topology != nullptr) plan.equal_parts = EqualParts(*topology, system);
  add_rules_and_initial_allocation(system, campaign, warm_up, cancelled, plan);
  add_sets_with_lasting_states(system, *plan.usual_states, campaign.seed, cancelled,
                               plan.failure_sets);
  if (plan.failure_sets.set_count(ImpactIndexer(system).lasting_state_index()) > 0)
    add_rules_and_initial_allocation(system, campaign, warm_up, cancelled, plan);
  const bool has_rare_draws =
      std::ranges::any_of(plan.rules.by_random_source, &RarityAndBlameRules::SourceRule::is_rare);
  if (plan.failure_sets.all().empty() && plan.failure_sets.thresholds().empty() &&
      plan.failure_sets.pool_risks().empty() && sources.spare_stocks().empty() && !has_rare_draws)
    return nullptr;
  BranchBudgetAllocator allocator(system, campaign, sources, plan.rules);
  std::uint32_t first_run = kFirstBranchPilotRunNumber;
  // A coarse precision needs about three blocks, and the pilot should not take longer than they do.
  const bool is_coarse =
      campaign.effort == Effort::sweep && has_brief_rare_event_sampling(campaign);
  const std::uint32_t max_pilot_runs = is_coarse ? kRunsPerBlock : kMaxPilotRuns;
  for (const double cpu_budget_us : {kFirstPilotCpuBudget_us, kSecondPilotCpuBudget_us}) {
    const PilotPhase phase{std::exchange(first_run, first_run + kMaxPilotRuns),
                           (has_brief_rare_event_sampling(campaign) ? 0.5 : 1.0) * cpu_budget_us,
                           1e6 * max_cpu_s, max_pilot_runs};
    if (!run_branch_pilot(system, campaign, warm_up, phase, allocator, plan, cancelled))
      return std::nullopt;
    if (cancelled) return nullptr;
    plan.failure_sets.update_importance();
    plan.allocation = allocator.allocate(plan.failure_sets, plan.runs_per_block);
  }
  if (campaign.steady_state && plan.excursion_budget.has_seen_deviations())
    require_runs_for_long_excursions(plan);
  plan.runs_per_block = static_cast<std::uint32_t>(std::clamp<double>(
      kMaxCpuPerBranchBlock_us / plan.allocation.cpu_per_run_us, 1, plan.runs_per_block));
  allocator.adjust_impact_priorities(plan.failure_sets);
  plan.failure_sets.update_importance();
  return std::make_shared<BranchPlan>(std::move(plan));
}

std::shared_ptr<const BranchPlan> adapt_branch_plan(const System& system, const Campaign& campaign,
                                                    const WarmUp& warm_up, const BranchPlan& known,
                                                    const std::atomic<bool>& cancelled) {
  if (!can_sample_rare_events(system, campaign)) return nullptr;
  const RareEventSourceList sources(system);
  if (sources.component_count() != known.sources.component_count() ||
      sources.impairable_element_count() != known.sources.impairable_element_count() ||
      sources.impairment_type_count() != known.sources.impairment_type_count())
    return nullptr;
  auto plan = std::make_shared<BranchPlan>(BranchPlan{sources, FailureSets(system, sources)});
  plan->failure_sets.copy_findings_from(system, known.failure_sets);
  if (known.usual_states->counters.fits(*system.model)) plan->usual_states = known.usual_states;
  add_rules_and_initial_allocation(system, campaign, warm_up, cancelled, *plan);
  if (plan->usual_states == known.usual_states) plan->excursion_budget = known.excursion_budget;
  copy_branch_counts(known, *plan);
  return plan;
}

}  // namespace nines
