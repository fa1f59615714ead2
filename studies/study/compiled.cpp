#include "studies/study/compiled.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "models/measures/service_hours.hpp"
#include "studies/run/compare.hpp"
#include "studies/study/bottleneck.hpp"

namespace nines {

std::string why_invalid(const Loaded& loaded) {
  std::string reason = loaded.diagnostics.front().message;
  const auto worst = loaded.never_stands ? bottleneck_of(*loaded.draft, 0.0) : std::nullopt;
  if (worst && worst->load_per_s > worst->capacity_per_s) {
    reason = "too small with everything up: " + worst->text();
  }
  const std::size_t more = loaded.diagnostics.size() - 1;
  if (more > 0) reason += fmt::format(", and {} more", more);
  return reason;
}

PreparedPtr CompiledDesigns::read(std::size_t design) const {
  Loaded loaded = design_document(study(), *study_.base, design);
  const std::string name = fmt::format("design {} ({})", design + 1, study().label(design));
  if (!loaded.topology) {
    throw BadDesign(why_invalid(loaded),
                    fmt::format("{} is no valid topology:\n{}", name,
                                render(loaded.diagnostics, loaded.source)),
                    loaded.never_stands);
  }
  for (const std::string& missing : missing_services(as_written(), *loaded.topology)) {
    const std::string reason = fmt::format("it has no service '{}', as others have", missing);
    throw BadDesign(reason, fmt::format("{}: {}", name, reason));
  }
  return trimmed(loaded.topology, study().trim);
}

void CompiledDesigns::judge_as_plan() {
  const std::lock_guard lock(mutex_);
  // Whole blocks: the procedures count them alike.
  runs_at_most_ = (study().plan.runs_at_most + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
  for_plan_ = true;
  known_.clear();
  for (std::size_t d = 0; d < size(); ++d) {
    try {
      const PreparedPtr topology = read(d);
      horizon_.consider(*topology);
      // Without the system that its checks may have compiled: a plan has no use for that.
      read_.emplace(d, std::make_shared<const Prepared>(static_cast<const Topology&>(*topology)));
    } catch (const BadDesign&) {  // if it is only too small, whoever asks for it is told
      const auto mistake =
          study().shift ? std::nullopt : mistake_in_design(study(), *study_.base, d);
      if (!mistake) continue;
      std::string text = render(*mistake, study_.source);
      if (text.ends_with('\n')) text.pop_back();
      throw std::invalid_argument(text);
    }
  }
  if (study().plan.horizon_s) horizon_.set(*study().plan.horizon_s);
}

void CompiledDesigns::ask_as_plan(const Topology& topology, Campaign& campaign) const {
  if (const auto queue = growing_queue(topology, horizon_.length_s())) {
    throw std::invalid_argument(fmt::format("a queue only grows: {}, on average", queue->text()));
  }
  // A plan ignores the study's number of runs.
  campaign.sampling = study_.texts.plain ? Sampling::fixed : Sampling::with_rare_events;
  campaign.horizon_s = horizon_.length_s();
  campaign.questions.part_s = horizon_.length_s() / horizon_.parts();
  for (const Bound& bound : study().plan.bounds) {
    if (bound.measure == kAvailabilityInServiceHours.key) {
      campaign.questions.availability_objective = bound.limit;
    } else if (bound.measure == "unavailability") {
      campaign.questions.availability_objective = 1.0 - bound.limit;
      campaign.questions.hours = nullptr;
      for (auto& [service, own] : campaign.questions.own)
        own.availability = 1.0 - bound.of(service).limit;
    }
  }
}

std::shared_ptr<const CompiledDesign> CompiledDesigns::get(std::size_t design) {
  PreparedPtr topology;
  {
    const std::lock_guard lock(mutex_);
    if (auto known = known_[design].lock()) return known;
    const auto at = read_.find(design);
    if (at != read_.end()) topology = std::move(read_.extract(at).mapped());
  }
  // Outside the lock: it takes long, and two who make the same do no harm.
  auto compiled = std::make_shared<CompiledDesign>();
  if (!topology) topology = read(design);
  compiled->topology = topology;
  try {
    compiled->system =
        for_plan_ ? compile(*topology, Laws::as_written, ByHand::no, {}, Overload::is_downtime)
                  : std::shared_ptr<const System>(topology, &topology->system());
    compiled->campaign = study().campaign;
    // Questions are those of its own objectives.
    compiled->campaign.questions = campaign_for(*topology).questions;
    if (for_plan_) ask_as_plan(*topology, compiled->campaign);
    compiled->warm_up = prepare(*compiled->system, compiled->campaign);
  } catch (const std::invalid_argument& error) {
    throw BadDesign(error.what(), fmt::format("design {} ({}): {}", design + 1,
                                              study().label(design), error.what()));
  }
  const std::lock_guard lock(mutex_);
  if (auto known = known_[design].lock()) return known;
  known_[design] = compiled;
  return compiled;
}

std::shared_ptr<const BranchPlan> CompiledDesigns::branch_plan_of(
    std::size_t design, const std::atomic<bool>& cancelled) {
  constexpr std::size_t kMostKept = 1000;
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = branch_plans_.find(design); known != branch_plans_.end())
      return known->second;
  }
  const auto of = get(design);
  auto plan = plan_branches(*of->system, of->campaign, of->warm_up, of->topology.get(), cancelled);
  if (cancelled) return nullptr;
  const std::lock_guard lock(mutex_);
  if (branch_plans_.size() == kMostKept) branch_plans_.erase(branch_plans_.begin());
  return branch_plans_[design] = std::move(plan);
}

std::vector<StoredBlock> StudyWorker::work_on_branches(std::uint32_t first_block,
                                                       std::uint32_t blocks,
                                                       const std::atomic<bool>& cancelled) {
  const auto design = static_cast<std::uint32_t>(of_);
  if (!branch_worker_) {
    auto plan = designs_.branch_plan_of(design, cancelled);
    if (cancelled) return {};
    if (!plan) return {{design, first_block, 0, to_bytes({}), {}}};
    branch_worker_ =
        make_worker(*compiled_->system, compiled_->campaign, compiled_->warm_up, std::move(plan));
  }
  std::vector<StoredBlock> done;
  for (std::uint32_t b = first_block; b < first_block + blocks; ++b) {
    const std::shared_ptr<const Summary> summary =
        branch_worker_->block((b - kFirstBranchBlock) * kRunsPerBlock, kRunsPerBlock, cancelled)
            .summary;
    if (!summary) break;
    auto found = std::static_pointer_cast<const RunsSummary>(summary);
    done.push_back({design, b, 0, to_bytes(*found), {}, std::move(found)});
  }
  return done;
}

std::vector<StoredBlock> StudyWorker::work(std::uint32_t design, std::uint32_t first_block,
                                           std::uint32_t blocks,
                                           const std::atomic<bool>& cancelled) {
  if (of_ != design) {
    worker_.reset();
    branch_worker_.reset();
    compiled_ = designs_.get(design);
    worker_ = make_worker(*compiled_->system, compiled_->campaign, compiled_->warm_up);
    of_ = design;
    laws_ = {};
  }
  if (first_block >= kFirstBranchBlock) return work_on_branches(first_block, blocks, cancelled);
  std::vector<StoredBlock> done;
  for (std::uint32_t b = first_block; b < first_block + blocks; ++b) {
    const std::uint64_t first = std::uint64_t{b} * kRunsPerBlock;
    const auto runs = static_cast<std::uint32_t>(
        std::min<std::uint64_t>(kRunsPerBlock, runs_at_most_ - std::min(first, runs_at_most_)));
    SimulatedBlock block = worker_->block(static_cast<std::uint32_t>(first), runs, cancelled);
    if (!block.summary || block.runs < runs) break;
    const std::shared_ptr<const Summary> summary = std::move(block.summary);
    auto found = std::static_pointer_cast<const RunsSummary>(summary);
    std::string laws = laws_.fresh(*found, compiled_->system->services);
    done.push_back({design, b, runs, to_bytes(*found), std::move(laws), std::move(found)});
  }
  return done;
}

}  // namespace nines
