#include "studies/simulation/uncertainty/input_batches.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "studies/simulation/run/runner.hpp"

namespace nines {
namespace {

DesignPtr design_in_batches(LazilyCompiledTopologyPtr topology, Campaign campaign,
                            const WarmUp& warm_up, std::shared_ptr<const BranchPlan> plan,
                            RunsPerSample runs_per_batch) {
  campaign.effort = Effort::thorough;  // a batch that is given up would bias the comparison
  campaign.measure_options.record_each_run = false;
  campaign.measure_options.only_totals = true;
  std::shared_ptr<const System> system(topology, &topology->system());
  const auto design = std::make_shared<CompiledDesign>(
      CompiledDesign{std::move(topology),
                     std::move(system),
                     campaign,
                     warm_up,
                     {kMaxRuns, std::max(1U, runs_per_batch.plain), runs_per_batch.rare_event}});
  design->known_branch_plan = std::move(plan);
  return design;
}

}  // namespace

std::shared_ptr<const BranchPlan> plan_for_changed_inputs(
    const LazilyCompiledTopology& topology, const Campaign& campaign, const WarmUp& warm_up,
    const CampaignOutcome& nominal, bool may_change_cut_sets, const std::atomic<bool>& cancelled) {
  const System& system = topology.system();
  const auto& known = nominal.branch_plan;
  if (known && !may_change_cut_sets) {
    if (auto plan = adapt_branch_plan(system, campaign, warm_up, *known, cancelled)) return plan;
  }
  return plan_branches(system, campaign, warm_up, &topology, cancelled);
}

InputBatches::InputBatches(LazilyCompiledTopologyPtr topology, const Campaign& campaign,
                           const WarmUp& warm_up, std::shared_ptr<const BranchPlan> plan,
                           RunsPerSample runs_per_batch)
    : runs_per_batch_{runs_per_batch.plain, plan ? runs_per_batch.rare_event : 0},
      driver_(design_in_batches(std::move(topology), campaign, warm_up, std::move(plan),
                                runs_per_batch_),
              DesignDriver::Replication::of_block) {
  CHECK(runs_per_batch_ != RunsPerSample{}, "a batch has no runs");
  driver_.prefer_rare_event_blocks();
}

bool InputBatches::extend(std::uint32_t batch_count, const std::atomic<bool>& cancelled) {
  driver_.request_plain_runs(std::uint64_t{batch_count} * runs_per_batch_.plain);
  if (runs_per_batch_.rare_event > 0) driver_.request_rare_event_blocks(batch_count);
  return run_drivers({&driver_}, {.threads = 1, .interrupted = &cancelled});
}

double InputBatches::cpu_s() const { return estimated_cpu_s(*driver_.design().system, outcome()); }

const std::vector<double>& InputBatches::unavailabilities(std::size_t service,
                                                          bool of_rare_events) const {
  const BlockMeanSeries& means = driver_.block_means();
  return of_rare_events ? means.rare_event_or_plain_means(service, ComparedMeasure::unavailability)
                        : means.plain_means(service, ComparedMeasure::unavailability);
}

}  // namespace nines
