#include "studies/study/compiled.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "models/measures/service_hours.hpp"
#include "studies/run/compare.hpp"
#include "studies/study/bottleneck.hpp"

namespace nines {

std::string summarise_errors(const LoadResult& loaded) {
  std::string reason = loaded.errors.front().message;
  const auto worst = loaded.is_never_available ? find_bottleneck(*loaded.draft, 0.0) : std::nullopt;
  if (worst && worst->load_per_s > worst->capacity_per_s) {
    reason = "too small with everything up: " + worst->describe();
  }
  const std::size_t more_errors = loaded.errors.size() - 1;
  if (more_errors > 0) reason += fmt::format(", and {} more", more_errors);
  return reason;
}

PreparedTopologyPtr DesignCache::load_design(std::size_t design) const {
  LoadResult loaded = load_design_topology(study(), *study_.base, design);
  const std::string name = fmt::format("design {} ({})", design + 1, study().label(design));
  if (!loaded.topology) {
    throw InvalidDesign(summarise_errors(loaded),
                        fmt::format("{} is no valid topology:\n{}", name,
                                    format_diagnostics(loaded.errors, loaded.source)),
                        loaded.is_never_available);
  }
  for (const std::string& missing : missing_services(base_topology(), *loaded.topology)) {
    const std::string reason = fmt::format("it has no service '{}', as others have", missing);
    throw InvalidDesign(reason, fmt::format("{}: {}", name, reason));
  }
  return trim_topology(loaded.topology, study().trim);
}

void DesignCache::enable_plan_mode() {
  const std::lock_guard lock(mutex_);
  // Round up to whole blocks, because the tests weight all blocks equally.
  max_runs_ = (study().plan.max_runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
  is_plan_mode_ = true;
  compiled_.clear();
  for (std::size_t d = 0; d < size(); ++d) {
    try {
      const PreparedTopologyPtr topology = load_design(d);
      horizon_.add_design(*topology);
      // Copy only the topology: a plan cannot use the system that validation may have compiled.
      preloaded_.emplace(
          d, std::make_shared<const PreparedTopology>(static_cast<const Topology&>(*topology)));
    } catch (const InvalidDesign&) {  // unless it is an input error, `get` reports it later
      const auto input_error =
          study().perturbation ? std::nullopt : find_design_error(study(), *study_.base, d);
      if (!input_error) continue;
      std::string text = format_diagnostic(*input_error, study_.source);
      if (text.ends_with('\n')) text.pop_back();
      throw std::invalid_argument(text);
    }
  }
  if (study().plan.horizon_s) horizon_.set_length(*study().plan.horizon_s);
}

void DesignCache::apply_plan_settings(const Topology& topology, Campaign& campaign) const {
  if (const auto queue = find_unstable_queue(topology, horizon_.length_s())) {
    throw std::invalid_argument(
        fmt::format("a queue only grows: {}, on average", queue->describe()));
  }
  // A plan ignores the study's `runs`, which would otherwise turn off rare-event sampling.
  campaign.sampling = study_.texts.plain_runs_only ? Sampling::fixed : Sampling::with_rare_events;
  campaign.horizon_s = horizon_.length_s();
  campaign.measure_options.period_s = horizon_.length_s() / horizon_.year_count();
  for (const MeasureBound& bound : study().plan.bounds) {
    if (bound.measure == kAvailabilityInServiceHours.key) {
      campaign.measure_options.availability_objective = bound.limit;
    } else if (bound.measure == "unavailability") {
      campaign.measure_options.availability_objective = 1.0 - bound.limit;
      campaign.measure_options.service_hours = nullptr;
      for (auto& [service, overrides] : campaign.measure_options.service_objectives)
        overrides.availability = 1.0 - bound.for_service(service).limit;
    }
  }
}

std::shared_ptr<const CompiledDesign> DesignCache::get(std::size_t design) {
  PreparedTopologyPtr topology;
  {
    const std::lock_guard lock(mutex_);
    if (auto cached = compiled_[design].lock()) return cached;
    const auto it = preloaded_.find(design);
    if (it != preloaded_.end()) topology = std::move(preloaded_.extract(it).mapped());
  }
  // Compile outside the lock: it is slow, and it is harmless if two threads both do it.
  auto compiled = std::make_shared<CompiledDesign>();
  if (!topology) topology = load_design(design);
  compiled->topology = topology;
  try {
    compiled->system = is_plan_mode_ ? compile(*topology, DistributionForm::as_written,
                                               ManualFaults::no, {}, OverloadEffect::is_downtime)
                                     : std::shared_ptr<const System>(topology, &topology->system());
    compiled->campaign = study().campaign;
    // Each design is measured against the objectives of its own topology.
    compiled->campaign.measure_options = default_campaign(*topology).measure_options;
    if (is_plan_mode_) apply_plan_settings(*topology, compiled->campaign);
    compiled->warm_up = prepare_campaign(*compiled->system, compiled->campaign);
  } catch (const std::invalid_argument& error) {
    throw InvalidDesign(error.what(), fmt::format("design {} ({}): {}", design + 1,
                                                  study().label(design), error.what()));
  }
  const std::lock_guard lock(mutex_);
  if (auto cached = compiled_[design].lock()) return cached;
  compiled_[design] = compiled;
  return compiled;
}

std::shared_ptr<const BranchPlan> DesignCache::branch_plan_of(std::size_t design,
                                                              const std::atomic<bool>& cancelled) {
  constexpr std::size_t kMaxCachedPlans = 1000;
  {
    const std::lock_guard lock(mutex_);
    if (const auto cached = branch_plans_.find(design); cached != branch_plans_.end())
      return cached->second;
  }
  const auto compiled = get(design);
  auto plan = plan_branches(*compiled->system, compiled->campaign, compiled->warm_up,
                            compiled->topology.get(), cancelled);
  if (cancelled) return nullptr;
  const std::lock_guard lock(mutex_);
  if (branch_plans_.size() == kMaxCachedPlans) branch_plans_.erase(branch_plans_.begin());
  return branch_plans_[design] = std::move(plan);
}

std::vector<StoredBlock> StudyWorker::simulate_branch_blocks(std::uint32_t first_block,
                                                             std::uint32_t block_count,
                                                             const std::atomic<bool>& cancelled) {
  const auto design = static_cast<std::uint32_t>(current_design_);
  if (!branch_worker_) {
    auto plan = designs_.branch_plan_of(design, cancelled);
    if (cancelled) return {};
    if (!plan) return {{design, first_block, 0, serialize_summary({}), {}}};
    branch_worker_ = make_branch_worker(*compiled_->system, compiled_->campaign, compiled_->warm_up,
                                        std::move(plan));
  }
  std::vector<StoredBlock> results;
  for (std::uint32_t b = first_block; b < first_block + block_count; ++b) {
    const std::shared_ptr<const BlockSummary> summary =
        branch_worker_
            ->simulate_block((b - kFirstBranchBlock) * kRunsPerBlock, kRunsPerBlock, cancelled)
            .summary;
    if (!summary) break;
    auto runs_summary = std::static_pointer_cast<const RunsSummary>(summary);
    results.push_back(
        {design, b, 0, serialize_summary(*runs_summary), {}, std::move(runs_summary)});
  }
  return results;
}

std::vector<StoredBlock> StudyWorker::simulate_blocks(std::uint32_t design,
                                                      std::uint32_t first_block,
                                                      std::uint32_t block_count,
                                                      const std::atomic<bool>& cancelled) {
  if (current_design_ != design) {
    plain_worker_.reset();
    branch_worker_.reset();
    compiled_ = designs_.get(design);
    plain_worker_ = make_worker(*compiled_->system, compiled_->campaign, compiled_->warm_up);
    current_design_ = design;
    response_encoder_ = {};
  }
  if (first_block >= kFirstBranchBlock)
    return simulate_branch_blocks(first_block, block_count, cancelled);
  std::vector<StoredBlock> results;
  for (std::uint32_t b = first_block; b < first_block + block_count; ++b) {
    const std::uint64_t first_run = std::uint64_t{b} * kRunsPerBlock;
    const auto runs = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(kRunsPerBlock, max_runs_ - std::min(first_run, max_runs_)));
    SimulatedBlock block =
        plain_worker_->simulate_block(static_cast<std::uint32_t>(first_run), runs, cancelled);
    if (!block.summary || block.runs < runs) break;
    const std::shared_ptr<const BlockSummary> summary = std::move(block.summary);
    auto runs_summary = std::static_pointer_cast<const RunsSummary>(summary);
    std::string new_distributions =
        response_encoder_.encode_new(*runs_summary, compiled_->system->services);
    results.push_back({design, b, runs, serialize_summary(*runs_summary),
                       std::move(new_distributions), std::move(runs_summary)});
  }
  return results;
}

}  // namespace nines
