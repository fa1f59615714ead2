#include "studies/simulation/run/compiled_design.hpp"

#include <algorithm>

#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "topologies/assumptions/assumptions.hpp"

namespace nines {
namespace {

// A block is halved until it is within both limits.
constexpr double kMaxEventsPerBlock = 65'536.0;  // failures and repairs
constexpr double kMaxCpuPerBlock_s = 0.025;
constexpr std::uint64_t kMinAffordableRuns = 4;
constexpr std::uint64_t kMinPairedRuns = 16;
constexpr std::uint64_t kMaxPairedRuns = 10'000;

std::uint64_t divided_rounding_up(std::uint64_t count, std::uint64_t size) {
  return (count + size - 1) / size;
}

/// Returns the CPU time of a plain run, extrapolated from its first events.
double probe_cpu_per_run_s(const System& system, const Campaign& campaign) {
  constexpr std::uint64_t kProbeEvents = 200'000;
  if (campaign.measure_options.until_first_outage) return 0.0;
  Simulator simulator(*system.model,
                      {campaign.seed, StartCondition::equilibrium, campaign.simd_width});
  simulator.begin_run(0);
  double share = 1.0;
  while (share == 1.0 && simulator.process_next_instant(campaign.horizon_s)) {
    if (simulator.event_count() > kProbeEvents)
      share = simulator.current_state().now_s / campaign.horizon_s;
  }
  return 1e-6 * cpu_per_event_us(system) * static_cast<double>(simulator.event_count()) / share;
}

/// Depends on the cost of a run and not on the variance, because stopping at a variance that is low
/// by chance would narrow the interval.
std::uint64_t affordable_runs(const Campaign& campaign, double cpu_per_run_s) {
  constexpr double kPlainBudget_s = kDesignCpuBudget_s / 2;  // the rest is for rare events
  // A verdict needs `kRunsPerBlock` runs, so it is worth a longer wait.
  const double budget_s =
      campaign.measure_options.objectives.any_set() ? 2 * kSlowDesignCpuBudget_s : kPlainBudget_s;
  if (kRunsPerBlock * cpu_per_run_s < budget_s) return campaign.runs;
  return std::max(kMinAffordableRuns, static_cast<std::uint64_t>(kPlainBudget_s / cpu_per_run_s));
}

std::uint32_t choose_runs_per_block(const CompiledDesign& design) {
  if (design.campaign.measure_options.until_first_outage) return kRunsPerBlock;
  const double events_per_run =
      design.system->model->expected_events_per_s() * design.campaign.horizon_s;
  std::uint32_t runs = kRunsPerBlock;
  while (runs > 1 && (runs * events_per_run > kMaxEventsPerBlock ||
                      runs * design.cpu_per_run_s > kMaxCpuPerBlock_s))
    runs /= 2;
  return runs;
}

/// The runs with typical values should take about a quarter as long as the plain runs.
PairingLimit choose_pairing_limit(const CompiledDesign& design) {
  const Campaign& campaign = design.campaign;
  PairingLimit limit;
  if (campaign.time_limit_s) {
    limit.cpu_s = std::min(limit.cpu_s, *campaign.time_limit_s / 20);
  } else if (campaign.effort == Effort::fixed_runs && !campaign.precision) {
    limit = {std::clamp(campaign.runs / 4, kMinPairedRuns, kMaxPairedRuns), kNever};
  } else if (kRunsPerBlock * design.cpu_per_run_s > 2 * limit.cpu_s) {
    limit.runs = std::min(kMinPairedRuns, (design.layout.planned_runs + 1) / 2);
  }
  return limit;
}

CompiledDesign with_warm_up_and_layout(CompiledDesign design) {
  const Campaign& campaign = design.campaign;
  design.warm_up = check_campaign_and_find_warm_up(*design.system, campaign);
  if (is_limited_to_seconds(campaign.effort) && campaign.runs >= kRunsPerBlock) {
    design.cpu_per_run_s = probe_cpu_per_run_s(*design.system, campaign);
    design.layout.planned_runs = affordable_runs(campaign, design.cpu_per_run_s);
  }
  design.layout.runs_per_block = choose_runs_per_block(design);
  design.pairing = choose_pairing_limit(design);
  if (campaign.checks_assumptions) design.event_trials = EventTrialEffort::for_table;
  return design;
}

}  // namespace

std::uint64_t RunLayout::first_run_of(std::uint32_t block) const {
  const std::uint64_t planned_blocks = divided_rounding_up(planned_runs, runs_per_block);
  if (block < planned_blocks) return std::uint64_t{block} * runs_per_block;
  return divided_rounding_up(planned_runs, kRunsPerBlock) * kRunsPerBlock +
         (block - planned_blocks) * runs_per_block;
}

std::uint32_t RunLayout::run_count_of(std::uint32_t block) const {
  const std::uint64_t first = first_run_of(block);
  if (first >= planned_runs) return runs_per_block;
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(runs_per_block, planned_runs - first));
}

std::uint32_t RunLayout::blocks_before(std::uint64_t run) const {
  const std::uint64_t first_extra =
      divided_rounding_up(planned_runs, kRunsPerBlock) * kRunsPerBlock;
  return static_cast<std::uint32_t>(
      divided_rounding_up(std::min(run, planned_runs), runs_per_block) +
      divided_rounding_up(std::max(run, first_extra) - first_extra, runs_per_block));
}

CompiledDesign compile_design(LazilyCompiledTopologyPtr topology, const Campaign& campaign) {
  std::shared_ptr<const System> system(topology, &topology->system(campaign.distribution_form));
  return with_warm_up_and_layout({std::move(topology), std::move(system), campaign, {}});
}

CompiledDesign compile_design(const System& system, const Topology* topology,
                              const Campaign& campaign) {
  const std::shared_ptr<void> no_owner;
  LazilyCompiledTopologyPtr copy;
  if (topology != nullptr)
    copy = std::make_shared<const LazilyCompiledTopology>(*topology, ComputeHash::no);
  return with_warm_up_and_layout({std::move(copy), {no_owner, &system}, campaign, {}});
}

DesignPtr with_typical_values(const CompiledDesign& design) {
  const auto compile_typical = [&] {
    auto typical = std::make_shared<CompiledDesign>(design);
    typical->topology = std::make_shared<const LazilyCompiledTopology>(
        with_typical_values(*design.topology, find_assumptions(*design.topology)));
    typical->system = {typical->topology,
                       &typical->topology->system(design.system->distribution_form)};
    typical->similar_design = nullptr;
    typical->known_branch_plan = nullptr;
    typical->campaign.measure_options.record_each_run = false;
    typical->campaign.measure_options.only_totals = !design.campaign.checks_assumptions;
    return typical;
  };
  return design.typical.get(compile_typical).value();
}

bool may_give_up_rare_events(const Campaign& campaign) {
  return is_limited_to_seconds(campaign.effort) || !samples_rare_events(campaign.effort);
}

std::optional<CompiledDesign::PlannedBranches> planned_branches(
    const CompiledDesign& design, const std::atomic<bool>& cancelled) {
  const auto unless_cancelled = [&](auto value) {
    return cancelled ? std::nullopt : std::optional(std::move(value));
  };
  return design.branches.get([&] {
    if (design.known_branch_plan)
      return unless_cancelled(CompiledDesign::PlannedBranches{design.known_branch_plan});
    std::shared_ptr<const BranchPlan> findings;
    if (const DesignPtr& similar = design.similar_design) {
      const auto search = [&] {
        return unless_cancelled(
            find_failure_sets(*similar->system, similar->campaign, *similar->topology, cancelled));
      };
      findings = similar->failure_sets.get(search).value_or(nullptr);
    }
    const auto plan = plan_branches_within(
        may_give_up_rare_events(design.campaign) ? kSlowDesignCpuBudget_s / 2 : kNever,
        *design.system, design.campaign, design.warm_up, design.topology.get(), cancelled,
        findings.get());
    return unless_cancelled(CompiledDesign::PlannedBranches{plan.value_or(nullptr), !plan});
  });
}

}  // namespace nines
