#include "studies/run/variant_runner.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "studies/rare_events/estimates/tail_splice.hpp"
#include "studies/run/parallel_tasks.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/run/stopping.hpp"

namespace nines {
namespace {

/// The summaries of the same block of runs in every design.
struct BlockOfAllDesigns final : BlockSummary {
  std::vector<std::unique_ptr<BlockSummary>> summaries;
};

class ComparisonWorker final : public BlockWorker {
 public:
  explicit ComparisonWorker(std::vector<std::unique_ptr<BlockWorker>> workers)
      : workers_(std::move(workers)) {}

  /// Simulates the block in all designs. A cancelled block is dropped, because it cannot be paired.
  SimulatedBlock simulate_block(std::uint32_t first_run, std::uint32_t count,
                                const std::atomic<bool>& cancelled) override {
    auto blocks = std::make_unique<BlockOfAllDesigns>();
    for (const std::unique_ptr<BlockWorker>& worker : workers_) {
      SimulatedBlock block = worker->simulate_block(first_run, count, cancelled);
      if (block.finished_run_count < count) return {};
      blocks->summaries.push_back(std::move(block.summary));
    }
    return {std::move(blocks), count};
  }

 private:
  std::vector<std::unique_ptr<BlockWorker>> workers_;
};

}  // namespace

Campaign DesignToCompare::with_own_objectives(Campaign campaign) const {
  if (!judges_own_objectives) return campaign;
  Objectives& objectives = campaign.measure_options.objectives = topology->objectives;
  // A run that is shorter than a window of the SLO cannot judge it.
  if (objectives.window_s > campaign.horizon_s) objectives = {};
  return campaign;
}

VariantRunner::Id VariantRunner::add(const DesignToCompare& design) {
  Variant variant{design, design.with_own_objectives(campaign_)};
  CampaignOutcome& outcome = variant.outcome;
  outcome.warm_up = check_campaign_and_find_warm_up(*design.system, variant.campaign);
  outcome.summary.services.resize(design.system->services.size());
  outcome.summary.groups.resize(design.system->groups.size());
  outcome.needs_rare_cause_check = samples_rare_events(campaign_.sampling);
  variant.blocks.prefer_rare_event_blocks();
  variants_.push_back(std::move(variant));
  return variants_.size() - 1;
}

void VariantRunner::extend_plain_runs(const std::vector<Id>& ids, std::uint64_t total_runs) {
  const RunsSummary& done = outcome(ids.front()).summary;
  for (const Id id : ids) CHECK(outcome(id).summary.runs == done.runs, "variant {} lags", id);
  const std::uint32_t step = options_.runs_per_replication;
  total_runs = (total_runs + step - 1) / step * step;
  if (total_runs <= done.runs) return;
  const auto make_workers = [&] {
    std::vector<std::unique_ptr<BlockWorker>> workers;
    for (const Id id : ids) {
      workers.push_back(make_plain_run_worker(*variants_[id].design.system, variants_[id].campaign,
                                              outcome(id).warm_up, EqualServices::represented));
    }
    return std::make_unique<ComparisonWorker>(std::move(workers));
  };
  const auto merge = [&](const BlockSummary& summary, std::uint32_t) {
    auto next = static_cast<const BlockOfAllDesigns&>(summary).summaries.begin();
    for (const Id id : ids) {
      Variant& variant = variants_[id];
      const auto& block = static_cast<const RunsSummary&>(**next++);
      merge_plain_block(variant.outcome, block);
      variant.blocks.add_plain_block(*variant.design.system, block);
      variant.assessment.reset();
    }
    if (options_.progress)
      options_.progress(static_cast<double>(done.runs) / static_cast<double>(total_runs));
  };
  const RunBlocksResult result =
      run_blocks({total_runs - done.runs, done.runs, campaign_.threads, campaign_.interrupted,
                  campaign_.time_limit_s, step},
                 make_workers, merge, [](std::uint64_t) { return false; });
  for (const Id id : ids) variants_[id].outcome.stop_reason = result.stop_reason;
}

void VariantRunner::extend_rare_event_sampling(const std::vector<Id>& ids) {
  if (ids.empty() || !samples_rare_events(campaign_.sampling)) return;
  // The plan of each variant is serial work, so the variants share the threads.
  const unsigned threads = campaign_.threads == 0 ? usable_cores() : campaign_.threads;
  const auto threads_each = std::max(1U, threads / static_cast<unsigned>(ids.size()));
  const auto sample = [&](std::size_t i, const std::atomic<bool>&) {
    sample_rare_events(variants_[ids[i]], threads_each);
  };
  if (!run_parallel_tasks(ids.size(), threads, campaign_.interrupted, sample)) {
    for (const Id id : ids) variants_[id].outcome.stop_reason = StopReason::interrupt;
  }
  if (options_.progress) options_.progress(1.0);
}

void VariantRunner::add_event_trials(const std::vector<Id>& ids) {
  const auto try_events = [&](std::size_t i, const std::atomic<bool>& cancelled) {
    Variant& variant = variants_[ids[i]];
    variant.single_events =
        try_single_events(variant.design.topology, *variant.design.system, variant.campaign,
                          variant.outcome.warm_up, EventTrialEffort::for_table, cancelled);
    if (cancelled) variant.single_events.reset();
    variant.assessment.reset();
  };
  run_parallel_tasks(ids.size(), campaign_.threads, campaign_.interrupted, try_events);
}

void VariantRunner::sample_rare_events(Variant& variant, unsigned threads) const {
  const System& system = *variant.design.system;
  CampaignOutcome& outcome = variant.outcome;
  Campaign campaign = variant.campaign;
  campaign.threads = threads;
  const auto add_block = [&](const Progress& p) {
    if (p.last_block_summary->runs > 0)
      variant.blocks.add_rare_event_block(system, *p.last_block_summary);
  };
  if (outcome.rare_event_blocks > 0) campaign.rare_event_blocks = outcome.rare_event_blocks;
  while (outcome.stop_reason == StopReason::run_limit) {
    add_rare_event_sampling(system, campaign, variant.design.topology, outcome, add_block);
    if (!outcome.rare_event_summary ||
        !should_continue_rare_cause_check(outcome, kRareEventCpuBudget_s))
      break;
    campaign.rare_event_blocks = 1 + outcome.rare_event_blocks / 4;
  }
  variant.assessment.reset();
}

const Assessment& VariantRunner::assessment(Id id) const {
  const Variant& variant = variants_[id];
  if (variant.assessment) return *variant.assessment;
  SimulatedDesign design{variant.design.topology, *variant.design.system, variant.campaign,
                         variant.outcome};
  if (design.topology != nullptr && campaign_.sampling == Sampling::fixed_run_count) {
    design.rare_cause_check =
        check_for_rare_causes(*design.topology, design.system, variant.campaign, design.outcome);
  }
  if (variant.single_events) design.single_events = &*variant.single_events;
  return variant.assessment.emplace(assess(design, options_.detail));
}

std::vector<DesignDifference> VariantRunner::differences(Id baseline, Id alternative) const {
  const auto view_of = [&](Id id) {
    const Variant& variant = variants_[id];
    return DesignResultView{*variant.design.system, assessment(id), variant.blocks,
                            variant.design.is_imported};
  };
  return compute_measure_differences(view_of(baseline), view_of(alternative), campaign_.confidence);
}

}  // namespace nines
