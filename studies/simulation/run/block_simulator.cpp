#include "studies/simulation/run/block_simulator.hpp"

#include <algorithm>

#include "studies/simulation/incidents/event_bytes.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "studies/simulation/run/solved_design.hpp"

namespace nines {
namespace {

// Setting up a simulator takes time, and keeping one takes memory.
constexpr std::size_t kMaxDesignsPerThread = 4;

std::shared_ptr<const RunsSummary> summary_of(SimulatedBlock block) {
  return std::static_pointer_cast<const RunsSummary>(
      std::shared_ptr<const BlockSummary>(std::move(block.summary)));
}

std::shared_ptr<const RunsSummary> summary_without_runs(bool is_too_costly) {
  auto summary = std::make_shared<RunsSummary>();
  summary->event_count = is_too_costly ? 1 : 0;
  return summary;
}

}  // namespace

std::vector<BlockResult> BlockSimulator::simulate(const BlockAssignment& assignment,
                                                  const std::atomic<bool>& cancelled) {
  const auto& [design, index, first, count] = assignment;
  const bool is_typical = first >= kFirstTypicalBlock && first < kSolutionBlock;
  std::vector<BlockResult> blocks = simulate_as_written(
      is_typical
          ? BlockAssignment{with_typical_values(*design), index, first - kFirstTypicalBlock, count}
          : assignment,
      cancelled);
  std::uint32_t number = first;
  for (BlockResult& block : blocks) {
    block.design_index = index;
    block.block_index = number++;
    if (is_typical) block.runs = 0;
  }
  return blocks;
}

LocalSimulator::DesignWorkers& LocalSimulator::workers_of(const DesignPtr& design) {
  const auto known = std::ranges::find(recent_, design, &DesignWorkers::design);
  if (known != recent_.end()) {
    recent_.splice(recent_.begin(), recent_, known);
  } else {
    if (recent_.size() == kMaxDesignsPerThread) recent_.pop_back();
    recent_.push_front({design});
  }
  return recent_.front();
}

BlockResult LocalSimulator::simulate_plain_block(DesignWorkers& workers, std::uint32_t block,
                                                 const std::atomic<bool>& cancelled) const {
  const CompiledDesign& design = *workers.design;
  const bool needs_bytes = bytes_ == BlockBytes::needed;
  if (!workers.plain) {
    workers.plain =
        make_plain_run_worker(*design.system, design.campaign, design.warm_up,
                              needs_bytes ? EqualServices::copied : EqualServices::represented);
  }
  const std::uint32_t runs = design.layout.run_count_of(block);
  SimulatedBlock simulated = workers.plain->simulate_block(
      static_cast<std::uint32_t>(design.layout.first_run_of(block)), runs, cancelled);
  BlockResult result;
  result.runs = simulated.finished_run_count;
  result.is_cut_short = result.runs < runs;
  result.parsed_summary = summary_of(std::move(simulated));
  if (result.parsed_summary && needs_bytes && !design.campaign.measure_options.only_totals) {
    result.new_response_time_distributions = workers.encoder.encode_unseen_distributions(
        *result.parsed_summary, design.system->services);
  }
  return result;
}

BlockResult LocalSimulator::simulate_rare_event_block(DesignWorkers& workers, std::uint32_t block,
                                                      const std::atomic<bool>& cancelled) {
  const CompiledDesign& design = *workers.design;
  BlockResult result;
  if (!workers.rare_events) {
    const auto branches = planned_branches(design, cancelled);
    if (branches && !branches->plan)
      result.parsed_summary = summary_without_runs(branches->is_too_costly);
    if (!branches || !branches->plan) return result;
    workers.rare_events = make_branch_worker(
        *design.system, design.campaign, design.warm_up, branches->plan,
        may_give_up_rare_events(design.campaign) ? kSlowDesignCpuBudget_s : kNever);
    workers.planned_rare_event_runs = planned_runs_per_block(*branches->plan);
  }
  // A planned block starts where the plain block with its number does, so that they can be paired.
  const std::uint32_t size = design.layout.runs_per_rare_event_block;
  result.parsed_summary = summary_of(workers.rare_events->simulate_block(
      (block - kFirstRareEventBlock) * (size > 0 ? size : kRunsPerBlock),
      size > 0 ? size : workers.planned_rare_event_runs, cancelled));
  if (result.parsed_summary && result.parsed_summary->runs == 0)
    result.parsed_summary = summary_without_runs(true);
  return result;
}

std::vector<BlockResult> LocalSimulator::simulate_as_written(const BlockAssignment& assignment,
                                                             const std::atomic<bool>& cancelled) {
  const CompiledDesign& design = *assignment.design;
  const std::uint32_t first = assignment.first_block;
  if (first >= kSolutionBlock) {
    BlockResult block;
    block.serialized_summary =
        first == kSolutionBlock
            ? solve_into_block(*design.topology, design.solved_form.value(), cancelled)
            : serialize_single_events(try_single_events(design.topology.get(), *design.system,
                                                        design.campaign, design.warm_up,
                                                        design.event_trials, cancelled));
    block.is_cut_short = cancelled;
    if (block.is_cut_short && first == kSolutionBlock) return {};
    return {std::move(block)};
  }
  DesignWorkers& workers = workers_of(assignment.design);
  std::vector<BlockResult> blocks;
  for (std::uint32_t b = first; b < first + assignment.block_count && !cancelled; ++b) {
    BlockResult block = b < kFirstRareEventBlock ? simulate_plain_block(workers, b, cancelled)
                                                 : simulate_rare_event_block(workers, b, cancelled);
    if (!block.parsed_summary) break;
    if (bytes_ == BlockBytes::needed)
      block.serialized_summary = serialize_summary(*block.parsed_summary);
    blocks.push_back(std::move(block));
  }
  return blocks;
}

}  // namespace nines
