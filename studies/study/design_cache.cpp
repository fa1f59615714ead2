#include "studies/study/design_cache.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/assessment/bottleneck.hpp"
#include "studies/estimate/period.hpp"
#include "studies/incidents/event_bytes.hpp"
#include "studies/run/compare.hpp"
#include "studies/study/definition/bounds.hpp"
#include "studies/study/solved_design.hpp"

namespace nines {

Message summarise_errors(const LoadResult& loaded) {
  Message reason = loaded.errors.front().message;
  const auto worst =
      loaded.is_down_when_healthy ? find_bottleneck(*loaded.partial_topology, 0.0) : std::nullopt;
  if (worst && worst->load_per_s > worst->capacity_per_s) {
    reason = Message("overloaded even with no failures: {}", worst->describe());
  }
  const std::size_t more_errors = loaded.errors.size() - 1;
  return more_errors > 0 ? Message("{}, and {} more", reason, more_errors) : reason;
}

std::shared_ptr<const CompiledDesign> with_typical_values(const CompiledDesign& design) {
  auto typical = std::make_shared<CompiledDesign>(design);
  typical->topology = std::make_shared<const LazilyCompiledTopology>(
      with_typical_values(*design.topology, find_assumptions(*design.topology)));
  typical->system = {typical->topology, &typical->topology->system()};
  typical->campaign.measure_options.only_totals = true;
  return typical;
}

LazilyCompiledTopologyPtr DesignCache::load_design(std::size_t design) const {
  LoadResult loaded = load_design_topology(study(), *loaded_study_.base_topology, design);
  const std::string name = fmt::format("design {} ({})", design + 1, study().design_label(design));
  if (!loaded.topology) {
    throw InvalidDesignError(summarise_errors(loaded),
                             fmt::format("{} is not a valid topology:\n{}", name,
                                         format_diagnostics(loaded.errors, loaded.source)),
                             loaded.is_down_when_healthy);
  }
  for (const std::string& missing :
       services_missing_from_alternative(base_topology(), *loaded.topology)) {
    const std::string reason =
        fmt::format("it has no service '{}', unlike the other designs", missing);
    throw InvalidDesignError(verbatim(reason), fmt::format("{}: {}", name, reason));
  }
  LazilyCompiledTopologyPtr topology =
      filter_topology_events(loaded.topology, study().event_selection);
  if (!study().uses_typical_values) return topology;
  return std::make_shared<const LazilyCompiledTopology>(
      with_typical_values(*topology, find_assumptions(*topology)));
}

void DesignCache::configure_for_design_selection() {
  const std::lock_guard lock(mutex_);
  // Round up to whole blocks, because the statistical tests weight all blocks equally.
  max_runs_ = (study().plan_settings.max_runs_per_design + kRunsPerBlock - 1) / kRunsPerBlock *
              kRunsPerBlock;
  is_for_design_selection_ = true;
  compiled_designs_.clear();
  for (std::size_t d = 0; d < size(); ++d) {
    try {
      const LazilyCompiledTopologyPtr topology = load_design(d);
      horizon_.update_from_design(*topology);
      // Copy the topology without its compiled model, which would take much memory.
      uncompiled_topologies_.emplace(d, std::make_shared<const LazilyCompiledTopology>(
                                            static_cast<const Topology&>(*topology)));
    } catch (
        const InvalidDesignError&) {  // input errors throw now; `get` reports other errors later
      const auto input_error = study().perturbation ? std::nullopt
                                                    : find_non_capacity_design_error(
                                                          study(), *loaded_study_.base_topology, d);
      if (!input_error) continue;
      std::string text = format_diagnostic(*input_error, loaded_study_.source);
      if (text.ends_with('\n')) text.pop_back();
      throw std::invalid_argument(text);
    }
  }
  if (study().plan_settings.horizon_s) horizon_.set_length(*study().plan_settings.horizon_s);
}

void DesignCache::apply_plan_settings(const Topology& topology, Campaign& campaign) const {
  if (const auto queue = find_unstable_queue(topology, horizon_.length_s())) {
    throw std::invalid_argument(
        fmt::format("a queue grows without limit: {}, on average", queue->describe()));
  }
  // `nines plan` ignores the study's `runs`, which would otherwise turn off rare-event sampling.
  campaign.sampling = loaded_study_.texts.rare_event_sampling_disabled ? Sampling::fixed_run_count
                                                                       : Sampling::with_rare_events;
  campaign.skips_minimum_work = campaign.has_brief_rare_event_sampling = false;
  campaign.horizon_s = horizon_.length_s();
  campaign.judges_each_year = true;
  Objectives& objectives = campaign.measure_options.objectives;
  apply_bounds(study().plan_settings.bounds, objectives);
  if (const std::optional<double> share = study().plan_settings.required_share_of_lifetimes) {
    // A chaos experiment is one trial for each run.
    const bool is_experiment = !study().event_selection.only_experiment_name.empty();
    objectives.required_share_for_others =
        std::pow(*share, is_experiment ? 1.0 : kYear_s / topology.costs.asset_lifetime_s);
  }
}

std::shared_ptr<const CompiledDesign> DesignCache::get(std::size_t design) {
  LazilyCompiledTopologyPtr topology;
  {
    const std::lock_guard lock(mutex_);
    if (auto cached = compiled_designs_[design].lock()) return cached;
    const auto it = uncompiled_topologies_.find(design);
    if (it != uncompiled_topologies_.end())
      topology = std::move(uncompiled_topologies_.extract(it).mapped());
  }
  // Compile outside the lock: it is slow, and it is harmless if two threads both do it.
  auto compiled = std::make_shared<CompiledDesign>();
  if (!topology) topology = load_design(design);
  compiled->topology = topology;
  try {
    compiled->system = {topology, &topology->system()};
    compiled->campaign = study().campaign;
    // Each design is measured against the objectives of its own topology.
    compiled->campaign.measure_options = {.point_availability_times_s = {},
                                          .objectives = topology->objectives};
    if (is_for_design_selection_) apply_plan_settings(*topology, compiled->campaign);
    compiled->is_solved = study().solved_form && !is_for_design_selection_;
    compiled->campaign.steady_state = study().campaign.steady_state && !study().solved_form;
    compiled->warm_up = check_campaign_and_find_warm_up(*compiled->system, compiled->campaign);
  } catch (const std::invalid_argument& error) {
    throw InvalidDesignError(error.what(), fmt::format("design {} ({}): {}", design + 1,
                                                       study().design_label(design), error.what()));
  }
  const std::lock_guard lock(mutex_);
  if (auto cached = compiled_designs_[design].lock()) return cached;
  compiled_designs_[design] = compiled;
  return compiled;
}

std::shared_ptr<const BranchPlan> DesignCache::shared_findings_for(
    std::size_t design, const std::atomic<bool>& cancelled) {
  const std::optional<StudyDesign> origin = with_base_failure_times(study(), design);
  if (!origin) return nullptr;
  {
    const std::lock_guard lock(mutex_);
    const auto cached = shared_findings_.find(origin->level_index_by_factor);
    if (cached != shared_findings_.end()) return cached->second;
  }
  const LoadResult loaded = load_design_topology(study(), *loaded_study_.base_topology, *origin);
  if (!loaded.topology) return nullptr;
  const LazilyCompiledTopologyPtr topology =
      filter_topology_events(loaded.topology, study().event_selection);
  auto findings = find_failure_sets(topology->system(), study().campaign, *topology, cancelled);
  if (cancelled) return nullptr;
  const std::lock_guard lock(mutex_);
  return shared_findings_[origin->level_index_by_factor] = std::move(findings);
}

std::shared_ptr<const BranchPlan> DesignCache::rare_event_sampling_plan_of(
    std::size_t design, const std::atomic<bool>& cancelled) {
  constexpr std::size_t kMaxCachedPlans = 1000;
  {
    const std::lock_guard lock(mutex_);
    if (const auto cached = rare_event_plans_.find(design); cached != rare_event_plans_.end())
      return cached->second;
  }
  const auto compiled = get(design);
  const KnownBranchPlan& known = study().designs[design].branch_plan;
  if (known.plan && known.horizon_s == compiled->campaign.horizon_s && !study().perturbation &&
      !study().uses_typical_values)
    return known.plan;
  const auto findings = compiled->campaign.has_brief_rare_event_sampling
                            ? shared_findings_for(design, cancelled)
                            : nullptr;
  auto plan = plan_branches(*compiled->system, compiled->campaign, compiled->warm_up,
                            compiled->topology.get(), cancelled, findings.get());
  if (cancelled) return nullptr;
  const std::lock_guard lock(mutex_);
  if (rare_event_plans_.size() == kMaxCachedPlans)
    rare_event_plans_.erase(rare_event_plans_.begin());
  return rare_event_plans_[design] = std::move(plan);
}

std::vector<SerializedBlockResult> StudyWorker::simulate_rare_event_blocks(
    std::uint32_t first_block, std::uint32_t block_count, const std::atomic<bool>& cancelled) {
  const auto design = static_cast<std::uint32_t>(current_design_index_);
  if (!rare_event_worker_) {
    auto plan = designs_.rare_event_sampling_plan_of(design, cancelled);
    if (cancelled) return {};
    if (!plan) return {{design, first_block, 0, serialize_summary({}), {}}};
    rare_event_worker_ = make_branch_worker(*compiled_design_->system, compiled_design_->campaign,
                                            compiled_design_->warm_up, std::move(plan));
  }
  std::vector<SerializedBlockResult> results;
  for (std::uint32_t b = first_block; b < first_block + block_count; ++b) {
    const std::shared_ptr<const BlockSummary> summary =
        rare_event_worker_
            ->simulate_block((b - kFirstRareEventBlock) * kRunsPerBlock, kRunsPerBlock, cancelled)
            .summary;
    if (!summary) break;
    auto runs_summary = std::static_pointer_cast<const RunsSummary>(summary);
    results.push_back(
        {design, b, 0, serialize_summary(*runs_summary), {}, std::move(runs_summary)});
  }
  return results;
}

std::vector<SerializedBlockResult> StudyWorker::simulate_blocks(
    std::uint32_t design, std::uint32_t first_block, std::uint32_t block_count,
    const std::atomic<bool>& cancelled) {
  if (first_block == kSolutionBlock) {
    std::string solution = solve_into_block(*designs_.get(design)->topology,
                                            designs_.study().solved_form.value(), cancelled);
    if (cancelled) return {};
    return {{design, first_block, 0, std::move(solution), {}}};
  }
  if (first_block == kEventTrialBlock) {
    const auto compiled = designs_.get(design);
    const SingleEvents events =
        try_single_events(compiled->topology.get(), *compiled->system, compiled->campaign,
                          compiled->warm_up, EventTrialEffort::for_verdicts, cancelled);
    if (cancelled) return {};
    return {{design, first_block, 0, serialize_single_events(events), {}}};
  }
  const bool is_typical = first_block >= kFirstTypicalBlock;
  if (std::exchange(has_typical_values_, is_typical) != is_typical ||
      current_design_index_ != design) {
    monte_carlo_worker_.reset();
    rare_event_worker_.reset();
    compiled_design_ = designs_.get(design);
    if (is_typical) compiled_design_ = with_typical_values(*compiled_design_);
    monte_carlo_worker_ = make_plain_run_worker(
        *compiled_design_->system, compiled_design_->campaign, compiled_design_->warm_up);
    current_design_index_ = design;
    response_time_encoder_ = {};
  }
  if (first_block >= kFirstRareEventBlock && !is_typical)
    return simulate_rare_event_blocks(first_block, block_count, cancelled);
  std::vector<SerializedBlockResult> results;
  for (std::uint32_t b = first_block; b < first_block + block_count; ++b) {
    const std::uint64_t first_run =
        std::uint64_t{is_typical ? b - kFirstTypicalBlock : b} * kRunsPerBlock;
    const auto runs = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(kRunsPerBlock, max_runs_ - std::min(first_run, max_runs_)));
    SimulatedBlock block =
        monte_carlo_worker_->simulate_block(static_cast<std::uint32_t>(first_run), runs, cancelled);
    if (!block.summary || block.finished_run_count < runs) break;
    const std::shared_ptr<const BlockSummary> summary = std::move(block.summary);
    auto runs_summary = std::static_pointer_cast<const RunsSummary>(summary);
    std::string new_distributions = is_typical
                                        ? ""
                                        : response_time_encoder_.encode_unseen_distributions(
                                              *runs_summary, compiled_design_->system->services);
    results.push_back({design, b, is_typical ? 0 : runs, serialize_summary(*runs_summary),
                       std::move(new_distributions), std::move(runs_summary)});
  }
  return results;
}

}  // namespace nines
