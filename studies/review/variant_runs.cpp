#include "studies/review/variant_runs.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "studies/estimate/cpu_time.hpp"
#include "studies/estimate/failed_requests.hpp"
#include "studies/run/parallel_tasks.hpp"
#include "studies/study/design_cache.hpp"
#include "topologies/importing/import.hpp"

namespace nines {
namespace {

constexpr double kCpuPerReviewTask_s = 0.02;
constexpr std::uint64_t kRunsPerUntimedTask = 4;  // until the cost of a run is known

}  // namespace

Estimate estimate_paired_saving(const std::vector<double>& before, const std::vector<double>& after,
                                double unseen_s, double confidence) {
  const std::size_t runs = std::min(before.size(), after.size());
  BivariateRunSums gains, losses;
  for (std::size_t run = 0; run < runs; ++run) {
    const double saved = before[run] - after[run];
    if (saved != 0.0) (saved > 0 ? gains : losses).add(std::fabs(saved), 0.0);
  }
  const auto mean_of = [&](const BivariateRunSums& sums) {
    if (!(sums.x > 0)) return Estimate{0.0, 0.0, 0.0};
    return estimate_mean(sums.x, sums.xx, sums.max_x, sums.runs_added, runs, confidence);
  };
  // A few long outages make the differences too skewed for a t interval. So gains and losses get
  // gamma intervals, which are then combined (Zou and Donner, Statistics in Medicine 27, 2008). No
  // run has both, so the covariance of their means is -gain * loss / (runs - 1).
  const Estimate gain = mean_of(gains);
  const Estimate loss = mean_of(losses);
  const auto degrees_of_freedom = static_cast<double>(runs - 1);
  const double covariance_term = t_critical_value(confidence, degrees_of_freedom) *
                                 std::sqrt(2.0 * gain.value * loss.value / degrees_of_freedom);
  const double both_sides = std::hypot(covariance_term, unseen_s);
  const double value = gain.value - loss.value;
  return {value, value - std::hypot(gain.value - gain.low, loss.high - loss.value, both_sides),
          value + std::hypot(gain.high - gain.value, loss.value - loss.low, both_sides)};
}

VariantRuns::VariantRuns(const ImportResult& imported, const ReviewOptions& options,
                         std::function<void()> on_runs_merged)
    : imported_(imported), options_(options), on_runs_merged_(std::move(on_runs_merged)) {
  campaign_.seed = options.seed;
  campaign_.confidence = options.confidence;
  campaign_.measure_options.only_totals = true;
  campaign_.measure_options.record_each_run = true;
  Variant& original = variants_.emplace_back();
  load_variant(original);
  if (!original.topology) throw std::invalid_argument(original.error);
  for (const CompiledService& service : original.topology->system().services) {
    if (!service.parent_service_index) entry_names_.push_back(service.name);
  }
  match_entries(original);
}

void VariantRuns::load_variant(Variant& variant) const {
  const LoadResult loaded =
      apply_what_if(load_imported_topology(imported_, variant.change_ids), options_.what_if).loaded;
  if (!loaded.topology) {
    variant.error = summarise_errors(loaded).english();
    return;
  }
  const System& system = loaded.topology->system();
  variant.warm_up = check_campaign_and_find_warm_up(system, campaign_);
  variant.unseen_outages = UnseenOutageBound(system, campaign_);
  variant.summary.services.resize(system.services.size());
  variant.summary.groups.resize(system.groups.size());
  variant.topology = loaded.topology;
}

void VariantRuns::match_entries(Variant& variant) const {
  if (!variant.topology) return;
  const std::vector<CompiledService>& services = variant.topology->system().services;
  for (const std::string& name : entry_names_) {
    const auto service = std::ranges::find(services, name, &CompiledService::name);
    if (service == services.end()) {
      variant.error = fmt::format("it has no service '{}'", name);
      variant.topology = nullptr;
      return;
    }
    variant.service_of_entry.push_back(static_cast<std::size_t>(service - services.begin()));
  }
  variant.failed_s_by_run.resize(entry_names_.size());
}

std::vector<VariantRuns::VariantId> VariantRuns::load(const std::vector<ChangeIds>& change_sets) {
  const std::size_t first_new = variants_.size();
  std::vector<VariantId> ids;
  for (const ChangeIds& changes : change_sets) {
    const auto known = std::ranges::find_if(variants_, [&](const Variant& variant) {
      return std::ranges::is_permutation(variant.change_ids, changes);
    });
    ids.push_back(static_cast<VariantId>(known - variants_.begin()));
    if (known == variants_.end()) variants_.push_back({.change_ids = changes});
  }
  const auto load_one = [&](std::size_t task, const std::atomic<bool>& cancelled) {
    if (cancelled) return SimulatedBlock{};
    load_variant(variants_[first_new + task]);
    match_entries(variants_[first_new + task]);
    return SimulatedBlock{nullptr, 1};
  };
  run_parallel_tasks(variants_.size() - first_new, options_.threads, options_.interrupted,
                     load_one);
  return ids;
}

void VariantRuns::extend(const std::map<VariantId, std::uint64_t>& run_counts) {
  struct RunRange {
    Variant* variant;
    std::uint32_t first_run, count;
  };
  std::vector<RunRange> tasks;
  for (const auto& [id, end_run] : run_counts) {
    if (!variants_[id].topology) continue;
    const std::uint64_t step =
        runs(id) == 0 ? kRunsPerUntimedTask
                      : 1 + static_cast<std::uint64_t>(kCpuPerReviewTask_s / cpu_per_run_s(id));
    for (std::uint64_t run = runs(id); run < end_run; run += step) {
      tasks.push_back({&variants_[id], static_cast<std::uint32_t>(run),
                       static_cast<std::uint32_t>(std::min(step, end_run - run))});
    }
  }
  // The tasks of a variant are consecutive, so a thread needs only the worker of its latest task.
  const auto simulate = [&, worker = std::shared_ptr<BlockWorker>(),
                         simulated = static_cast<const Variant*>(nullptr)](
                            std::size_t task, const std::atomic<bool>& cancelled) mutable {
    if (cancelled) return SimulatedBlock{};
    const auto [variant, first_run, count] = tasks[task];
    if (std::exchange(simulated, variant) != variant)
      worker = make_plain_run_worker(variant->topology->system(), campaign_, variant->warm_up);
    SimulatedBlock block = worker->simulate_block(first_run, count, cancelled);
    if (block.finished_run_count < count) return SimulatedBlock{};
    return SimulatedBlock{std::move(block.summary), 1};
  };
  std::size_t merged_tasks = 0;
  run_parallel_tasks(tasks.size(), options_.threads, options_.interrupted, simulate,
                     [&](const BlockSummary& block) {
                       add_runs(static_cast<const RunsSummary&>(block),
                                *tasks[merged_tasks++].variant);
                       on_runs_merged_();
                     });
  for (const auto& [id, end_run] : run_counts) {
    if (is_measured(id)) update_estimates(variants_[id]);
  }
}

void VariantRuns::add_runs(const RunsSummary& block, Variant& variant) {
  std::vector<std::vector<double>*> series_of_service(block.services.size());
  for (std::size_t entry = 0; entry < variant.service_of_entry.size(); ++entry)
    series_of_service[variant.service_of_entry[entry]] = &variant.failed_s_by_run[entry];
  for (const ServiceRunTotals& run : block.outcomes) {
    std::vector<double>* const series = series_of_service[run.service_index];
    if (series == nullptr) continue;
    const double requests_per_s =
        block.services[run.service_index].offered_requests / block.total_simulated_s;
    series->push_back(requests_per_s > 0 ? run.failed_requests / requests_per_s : run.downtime_s);
  }
  variant.summary.merge(block);
  variant.summary.outcomes.clear();
}

void VariantRuns::update_estimates(Variant& variant) const {
  const Estimates estimates =
      estimate(variant.topology->system(), campaign_, variant.summary, EstimateDetail::means);
  const double unseen_s =
      variant.unseen_outages.per_run_s(variant.summary.runs, campaign_.confidence);
  variant.lost_writes = total_lost_writes(estimates);
  variant.failed_s.clear();
  for (const std::size_t service : variant.service_of_entry) {
    Estimate failed = failed_request_time_per_year_s(estimates.services[service]);
    failed.high = failed.value + std::hypot(failed.high - failed.value, unseen_s);
    variant.failed_s.push_back(failed);
  }
}

Estimate VariantRuns::saved_s(VariantId before, VariantId after, std::size_t entry) const {
  const Variant& a = variants_[before];
  const Variant& b = variants_[after];
  const std::uint64_t paired_runs = std::min(runs(before), runs(after));
  const double unseen_s = std::max(a.unseen_outages.per_run_s(paired_runs, campaign_.confidence),
                                   b.unseen_outages.per_run_s(paired_runs, campaign_.confidence));
  return estimate_paired_saving(a.failed_s_by_run[entry], b.failed_s_by_run[entry], unseen_s,
                                campaign_.confidence);
}

double VariantRuns::cpu_per_run_s(VariantId id) const {
  return estimated_cpu_s(variants_[id].topology->system(), variants_[id].summary) /
         static_cast<double>(runs(id));
}

double VariantRuns::total_cpu_s() const {
  double total_s = 0.0;
  for (const Variant& variant : variants_) {
    if (variant.topology) total_s += estimated_cpu_s(variant.topology->system(), variant.summary);
  }
  return total_s;
}

}  // namespace nines
