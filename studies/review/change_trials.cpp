#include "studies/review/change_trials.hpp"

#include <algorithm>
#include <cmath>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/period.hpp"
#include "studies/estimate/work_budgets.hpp"
#include "studies/run/parallel_tasks.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/study/design_cache.hpp"
#include "topologies/importing/import.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kReviewPilotRuns = 8;
// The budget grows, up to `kLargeReviewCpuBudget_s`, until each variant can get this many runs.
constexpr double kWantedRunsOfLargeVariant = 96.0;
constexpr double kMaxCpuPerReplication_s = 0.003;
constexpr double kFirstReplications = 32.0;
// With fewer runs, a narrow interval may only mean that no long outage has happened yet.
constexpr std::uint64_t kMinRunsOfPreciseVariant = 128;
constexpr std::uint64_t kMaxRunsOfVariant = 200'000;
constexpr double kRunsAsCostlyAsPlanning = 100.0;
constexpr double kMaxBudgetShareOfPlanning = 0.3;
constexpr std::uint64_t kFirstRareEventBlocks = 2;

// A figure is precise if the half-width of its interval is below any of these.
constexpr double kPreciseHalfWidth_s = 30.0;  // reports show whole minutes
constexpr double kPreciseShareOfFigure = 0.04;
constexpr double kPreciseShareOfOriginal = 0.004;  // of what the entry fails as the files are
constexpr double kPreciseShareOfLostWrites = 0.2;

std::set<VariantId> variants_of(const std::vector<VariantPair>& pairs) {
  std::set<VariantId> ids;
  for (const VariantPair& pair : pairs) ids.insert({pair.before, pair.after});
  return ids;
}

}  // namespace

ChangeTrials::ChangeTrials(const ImportResult& imported, const ReviewOptions& options,
                           const OnReviewProgress& on_progress)
    : imported_(imported), options_(options) {
  Variant& original = variants_.emplace_back();
  load_variant(original);
  if (!original.topology) throw std::invalid_argument(original.error);
  for (const TopologyService& service : original.topology->services)
    entry_names_.push_back(service.name);
  Campaign campaign = default_campaign(*original.topology);
  campaign.measure_options = {};
  if (options.steady_state) use_steady_state(campaign);
  campaign.runs = kReviewPilotRuns;
  campaign.seed = options.seed;
  campaign.threads = options.threads;
  campaign.confidence = options.confidence;
  campaign.interrupted = options.interrupted;
  const System& system = original.topology->system();
  const double run_s = estimated_cpu_s(system, run_campaign(system, campaign)) / kReviewPilotRuns;
  const auto count =
      static_cast<double>(1 + imported.candidate_changes.size() + imported.data_changes.size());
  budget_s_ = options.effort * std::clamp(kWantedRunsOfLargeVariant * count * run_s,
                                          kReviewCpuBudget_s, kLargeReviewCpuBudget_s);
  // All variants get rare-event sampling or none does, so that their figures are comparable.
  cpu_to_plan_s_ = kCpuToPlanRareEvents_s + kRunsAsCostlyAsPlanning * run_s;
  campaign.sampling = count * cpu_to_plan_s_ < kMaxBudgetShareOfPlanning * budget_s_
                          ? Sampling::as_needed
                          : Sampling::plain_as_needed;
  campaign.rare_event_blocks = kFirstRareEventBlocks;
  campaign.has_brief_rare_event_sampling = true;
  VariantRunner::Options settings{.detail = EstimateDetail::with_causes};
  std::uint32_t& step = settings.runs_per_replication;
  while (step > 1 && step * run_s > std::min(kMaxCpuPerReplication_s, budget_s_)) step /= 2;
  first_runs_ = static_cast<std::uint64_t>(std::clamp<double>(
      0.5 * budget_s_ / (count * run_s), kReviewPilotRuns, kFirstReplications * step));
  if (on_progress)
    settings.progress = [&](double) { on_progress(std::min(1.0, total_cpu_s() / budget_s_)); };
  runner_.emplace(campaign, settings);
  add_to_runner(original);
}

void ChangeTrials::load_variant(Variant& variant) const {
  const LoadResult loaded =
      apply_what_if(load_imported_topology(imported_, variant.change_ids), options_.what_if).loaded;
  if (!loaded.topology) {
    variant.error = summarise_errors(loaded).english();
    return;
  }
  for (const std::string& name : entry_names_) {
    if (std::ranges::count(loaded.topology->system().services, name, &CompiledService::name) == 0)
      variant.error = fmt::format("it has no service '{}'", name);
  }
  if (variant.error.empty()) variant.topology = loaded.topology;
}

void ChangeTrials::add_to_runner(Variant& variant) {
  if (!variant.topology) return;
  variant.id = runner_->add(
      {"", &variant.topology->system(), variant.topology.get(), !imported_.topology_folder});
}

std::vector<VariantId> ChangeTrials::load(const std::vector<ChangeIds>& change_sets) {
  const std::size_t first_new = variants_.size();
  std::vector<VariantId> ids;
  for (const ChangeIds& changes : change_sets) {
    const auto known = std::ranges::find_if(variants_, [&](const Variant& variant) {
      return std::ranges::is_permutation(variant.change_ids, changes);
    });
    ids.push_back(static_cast<VariantId>(known - variants_.begin()));
    if (known == variants_.end()) variants_.push_back({.change_ids = changes});
  }
  run_parallel_tasks(
      variants_.size() - first_new, options_.threads, options_.interrupted,
      [&](std::size_t i, const std::atomic<bool>&) { load_variant(variants_[first_new + i]); });
  for (VariantId id = first_new; id < variants_.size(); ++id) add_to_runner(variants_[id]);
  return ids;
}

void ChangeTrials::measure(std::vector<VariantPair> pairs, RefinementGoal goal,
                           double cpu_limit_s) {
  std::erase_if(pairs, [&](VariantPair pair) {
    return !variants_[pair.before].topology || !variants_[pair.after].topology ||
           (savings_.contains(pair) && is_precise(pair, goal));
  });
  std::uint64_t most_runs = first_runs_;
  for (const VariantId id : variants_of(pairs)) most_runs = std::max(most_runs, runs(id));
  extend(variants_of(pairs), most_runs);
  do {
    std::erase_if(pairs, [&](VariantPair pair) {
      if (!is_measured(pair.after) || runs(pair.before) != runs(pair.after))
        return true;  // stopped
      savings_[pair] = estimate_savings(pair);
      return is_precise(pair, goal);
    });
  } while (!pairs.empty() && !is_interrupted() &&
           refine(variants_of(pairs), cpu_limit_s - total_cpu_s()));
}

/// Simulates one variant at a time, so that each thread holds only one simulator.
void ChangeTrials::extend(const std::set<VariantId>& ids, std::uint64_t total_runs) {
  std::vector<VariantRunner::Id> unsampled;
  for (const VariantId id : ids) {
    if (is_interrupted()) return;
    if (runs(id) == 0) unsampled.push_back(variants_[id].id);
    runner_->extend_plain_runs({variants_[id].id}, total_runs);
  }
  runner_->extend_rare_event_sampling(unsampled);
}

/// Doubles the branches where estimates rest on them and they have had less CPU time, or else the
/// plain runs. Returns false if too little time is left.
bool ChangeTrials::refine(const std::set<VariantId>& ids, double cpu_left_s) {
  std::vector<VariantRunner::Id> in_need_of_branches;
  double plain_s = 0.0;
  double rare_s = 0.0;
  for (const VariantId id : ids) {
    const double own_s = estimated_cpu_s(topology(id).system(), outcome(id).summary);
    plain_s += own_s;
    if (outcome(id).rare_event_summary && rare_event_cpu_s(outcome(id)) < own_s &&
        (uses_rare_event_sampling(assessment(id)) || may_lack_rare_causes(assessment(id)))) {
      in_need_of_branches.push_back(variants_[id].id);
      rare_s += rare_event_cpu_s(outcome(id));
    }
  }
  if (rare_s > 0 && rare_s < cpu_left_s) {
    runner_->extend_rare_event_sampling(in_need_of_branches);
    return true;
  }
  const double growth = std::min(2.0, 1.0 + cpu_left_s / plain_s);
  const std::uint64_t so_far = runs(*ids.begin());
  if (growth < 1.2 || so_far >= kMaxRunsOfVariant) return false;
  extend(ids, std::min(kMaxRunsOfVariant, static_cast<std::uint64_t>(
                                              std::ceil(growth * static_cast<double>(so_far)))));
  return true;
}

Savings ChangeTrials::estimate_savings(VariantPair pair) const {
  // An import follows writes only where they can be lost, so a change may remove the measure.
  Savings saved{std::vector<Estimate>(entry_names_.size()),
                lost_writes(pair.before).value_or(Estimate{0.0, 0.0, 0.0})};
  for (const DesignDifference& d :
       runner_->differences(variants_[pair.before].id, variants_[pair.after].id)) {
    const Estimate gain = map_decreasing(d.difference, [](double x) { return 0.0 - x; });
    if (d.measure == ComparedMeasure::lost_writes_per_year) saved.lost_writes = gain;
    const auto entry =
        static_cast<std::size_t>(std::ranges::find(entry_names_, d.service) - entry_names_.begin());
    if (entry < entry_names_.size() && d.measure == ComparedMeasure::unavailability)
      saved.failed_s[entry] = scaled(gain, kYear_s);
  }
  return saved;
}

bool ChangeTrials::is_precise(VariantPair pair, RefinementGoal goal) const {
  const auto is_within = [](const Estimate& e, double share, double least) {
    return 0.5 * (e.high - e.low) <= std::max(least, share * std::fabs(e.value));
  };
  const bool is_of_totals = goal == RefinementGoal::totals;
  const Savings& saved = savings_.at(pair);
  for (std::size_t entry = 0; entry < entry_names_.size(); ++entry) {
    const double least_s = std::max(
        kPreciseHalfWidth_s, kPreciseShareOfOriginal * failed_s(kOriginalVariant, entry).value);
    for (const VariantId id : {pair.before, pair.after}) {
      if (!is_within(is_of_totals ? failed_s(id, entry) : saved.failed_s[entry],
                     kPreciseShareOfFigure, least_s))
        return false;
    }
  }
  const Estimate lost = lost_writes(pair.before).value_or(Estimate{});
  const Estimate& figure = is_of_totals ? lost : saved.lost_writes;
  const double share = is_of_totals ? kDefaultPrecision : kPreciseShareOfLostWrites;
  return runs(pair.after) >= kMinRunsOfPreciseVariant &&
         (lost.value == 0 || std::isinf(figure.high - figure.low) ||
          is_within(figure, share, share * lost.value));
}

const ServiceEstimates& ChangeTrials::service(VariantId id, std::size_t entry) const {
  return *std::ranges::find(assessment(id).services, entry_names_[entry], &ServiceEstimates::name);
}

Estimate ChangeTrials::failed_s(VariantId id, std::size_t entry) const {
  return service(id, entry).downtime_per_year_s;
}

double ChangeTrials::total_cpu_s() const {
  double total_s = 0.0;
  for (VariantId id = 0; id < variants_.size(); ++id) {
    if (runs(id) == 0) continue;
    total_s += estimated_cpu_s(topology(id).system(), outcome(id)) +
               (outcome(id).branch_plan ? cpu_to_plan_s_ : 0.0);
  }
  return total_s;
}

}  // namespace nines
