#include "studies/planning/review/change_trials.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/run/parallel_tasks.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/run/assumption_check.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/sweeps/design_cache.hpp"
#include "topologies/importing/import.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kReviewPilotRuns = 8;
// The budget grows, up to `kCommandCpuBudget_s`, until each variant can get this many runs.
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
    : imported_(imported), options_(options), on_progress_(on_progress) {
  Variant& original = variants_.emplace_back();
  load_variant(original);
  if (!original.topology) throw std::invalid_argument(original.error);
  for (const TopologyService& service : original.topology->services)
    entry_names_.push_back(service.name);
  Campaign& campaign = campaign_ = default_campaign(*original.topology);
  campaign.measure_options = {};
  if (options.steady_state) use_steady_state(campaign);
  campaign.horizon_s = options.horizon_s.value_or(campaign.horizon_s);
  campaign.runs = kReviewPilotRuns;
  campaign.seed = options.seed;
  campaign.threads = options.workers.threads;
  campaign.confidence = options.confidence;
  campaign.interrupted = options.workers.interrupted;
  const System& system = original.topology->system();
  const double run_s = estimated_cpu_s(system, run_campaign(system, campaign)) / kReviewPilotRuns;
  const auto count =
      static_cast<double>(1 + imported.candidate_changes.size() + imported.data_changes.size());
  budget_s_ = options.effort * std::clamp(kWantedRunsOfLargeVariant * count * run_s,
                                          kSlowDesignCpuBudget_s, kCommandCpuBudget_s);
  // All variants get rare-event sampling or none does, so that their figures are comparable.
  cpu_to_plan_s_ = kCpuToPlanRareEvents_s + kRunsAsCostlyAsPlanning * run_s;
  campaign.effort =
      count * cpu_to_plan_s_ < kMaxBudgetShareOfPlanning * budget_s_ || options.precision
          ? Effort::screening
          : Effort::plain_runs;
  campaign.runs = kMaxRuns;
  std::uint32_t& step = runs_per_block_;
  while (step > 1 && step * run_s > std::min(kMaxCpuPerReplication_s, budget_s_)) step /= 2;
  first_runs_ = static_cast<std::uint64_t>(std::clamp<double>(
      0.5 * budget_s_ / (count * run_s), kReviewPilotRuns, kFirstReplications * step));
  add_driver(original);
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

void ChangeTrials::add_driver(Variant& variant) const {
  if (!variant.topology) return;
  const System& system = variant.topology->system();
  const auto design = std::make_shared<CompiledDesign>(
      CompiledDesign{variant.topology,
                     {variant.topology, &system},
                     campaign_,
                     check_campaign_and_find_warm_up(system, campaign_),
                     {kMaxRuns, runs_per_block_}});
  // Only the original gets typical values, from as many runs as every variant begins with.
  design->pairing = {&variant == &variants_.front() ? first_runs_ : kMaxRuns, kNever};
  variant.driver = std::make_unique<DesignDriver>(design, DesignDriver::Replication::of_block);
  variant.driver->prefer_rare_event_blocks();
}

void ChangeTrials::simulate(const std::set<VariantId>& ids) {
  std::vector<DesignDriver*> drivers;
  for (const VariantId id : ids) {
    if (!variants_[id].driver->has_pending_blocks()) continue;
    drivers.push_back(variants_[id].driver.get());
    variants_[id].assessment.reset();
  }
  // A thread keeps the simulators of only a few designs.
  const std::size_t together = options_.workers.thread_count();
  for (std::size_t first = 0; first < drivers.size(); first += together) {
    const auto group =
        std::span(drivers).subspan(first, std::min(together, drivers.size() - first));
    run_drivers({group.begin(), group.end()}, options_.workers, [&] {
      if (on_progress_) on_progress_(std::min(1.0, total_cpu_s() / budget_s_));
    });
  }
}

const Assessment& ChangeTrials::assessment(VariantId id) const {
  const Variant& variant = variants_[id];
  if (!variant.assessment) {
    variant.assessment =
        std::make_unique<Assessment>(variant.driver->assessment(EstimateDetail::with_causes));
  }
  return *variant.assessment;
}

Assessment ChangeTrials::assess_original_with_typical_values() {
  DesignDriver& driver = *variants_[kOriginalVariant].driver;
  driver.request_typical_runs();
  simulate({kOriginalVariant});
  Assessment checked = assessment(kOriginalVariant);
  name_assumptions_that_matter(driver, options_.workers, checked);
  return checked;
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
      variants_.size() - first_new, options_.workers.threads, options_.workers.interrupted,
      [&](std::size_t i, const std::atomic<bool>&) { load_variant(variants_[first_new + i]); });
  for (VariantId id = first_new; id < variants_.size(); ++id) add_driver(variants_[id]);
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
           refine(variants_of(pairs), options_.precision ? kNever : cpu_limit_s - total_cpu_s()));
}

void ChangeTrials::extend(const std::set<VariantId>& ids, std::uint64_t total_runs) {
  for (const VariantId id : ids) {
    DesignDriver& driver = *variants_[id].driver;
    driver.request_plain_runs(total_runs);
    if (samples_rare_events(campaign_.effort) && !driver.has_requested_rare_events())
      driver.request_rare_event_blocks(kFirstRareEventBlocks, kDesignCpuBudget_s);
  }
  simulate(ids);
}

/// Doubles the branches where estimates rest on them and they have had less CPU time, or else the
/// plain runs. Returns false if too little time is left.
bool ChangeTrials::refine(const std::set<VariantId>& ids, double cpu_left_s) {
  std::set<VariantId> in_need_of_branches;
  double plain_s = 0.0;
  double rare_s = 0.0;
  for (const VariantId id : ids) {
    const double own_s = estimated_cpu_s(topology(id).system(), outcome(id).summary);
    plain_s += own_s;
    if (outcome(id).rare_event_summary && rare_event_cpu_s(outcome(id)) < own_s &&
        (uses_rare_event_sampling(assessment(id)) || may_lack_rare_causes(assessment(id)))) {
      in_need_of_branches.insert(id);
      rare_s += rare_event_cpu_s(outcome(id));
    }
  }
  if (rare_s > 0 && rare_s < cpu_left_s) {
    for (const VariantId id : in_need_of_branches)
      variants_[id].driver->request_rare_event_blocks(2 * outcome(id).rare_event_blocks);
    simulate(in_need_of_branches);
    return true;
  }
  const double growth = std::min(2.0, 1.0 + cpu_left_s / plain_s);
  const std::uint64_t so_far = runs(*ids.begin());
  const std::uint64_t max_runs = options_.precision ? kMaxRuns : kMaxRunsOfVariant;
  if (growth < 1.2 || so_far >= max_runs) return false;
  extend(ids, std::min(max_runs, static_cast<std::uint64_t>(
                                     std::ceil(growth * static_cast<double>(so_far)))));
  return true;
}

Savings ChangeTrials::estimate_savings(VariantPair pair) const {
  // An import follows writes only where they can be lost, so a change may remove the measure.
  Savings saved{std::vector<Estimate>(entry_names_.size()),
                lost_writes(pair.before).value_or(Estimate{0.0, 0.0, 0.0})};
  const auto view_of = [&](VariantId id) {
    return DesignResultView{topology(id).system(), assessment(id),
                            variants_[id].driver->block_means(), !imported_.topology_folder};
  };
  for (const DesignDifference& d : compute_measure_differences(
           view_of(pair.before), view_of(pair.after), campaign_.confidence)) {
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
  const double scale = options_.precision.value_or(kPreciseShareOfFigure) / kPreciseShareOfFigure;
  const bool is_of_totals = goal == RefinementGoal::totals;
  const Savings& saved = savings_.at(pair);
  for (std::size_t entry = 0; entry < entry_names_.size(); ++entry) {
    const double least_s =
        scale * std::max(kPreciseHalfWidth_s,
                         kPreciseShareOfOriginal * failed_s(kOriginalVariant, entry).value);
    for (const VariantId id : {pair.before, pair.after}) {
      if (!is_within(is_of_totals ? failed_s(id, entry) : saved.failed_s[entry],
                     scale * kPreciseShareOfFigure, least_s))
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
               (variants_[id].driver->has_requested_rare_events() ? cpu_to_plan_s_ : 0.0);
  }
  return total_s;
}

}  // namespace nines
