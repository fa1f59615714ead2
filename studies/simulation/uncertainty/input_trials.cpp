#include "studies/simulation/uncertainty/input_trials.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "engine/run/parallel_tasks.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/uncertainty/perturbed_inputs.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kBatchesPerNominalOutcome = 256;
constexpr std::size_t kMinBatchesForError = 4;
constexpr std::uint64_t kMinPlainRunsWithDowntime = 300;
constexpr double kMinShareSeenByPlainRuns = 0.7;
constexpr double kCpuPerAdaptedPlan_s = 0.005;

/// True if the plain runs saw most of the downtime, and often. They are then far cheaper.
bool are_plain_runs_enough(const CampaignOutcome& nominal, std::size_t service) {
  const auto mean_s = [&](const RunsSummary& summary) {
    return summary.service(service).downtime_and_outage_sums.x / summary.total_simulated_s;
  };
  return nominal.summary.service(service).runs_with_downtime >= kMinPlainRunsWithDowntime &&
         mean_s(nominal.summary) >=
             kMinShareSeenByPlainRuns * mean_s(nominal_summary(nominal, true));
}

}  // namespace

InputTrials::InputTrials(const LoadResult& loaded, const Campaign& campaign,
                         const CampaignOutcome& nominal, const SimulatedEventFilter& trim,
                         std::vector<TrialMeasure> measures)
    : loaded_(loaded),
      campaign_(campaign),
      nominal_(nominal),
      trim_(trim),
      measures_(std::move(measures)) {
  campaign_.measure_options = {.point_availability_times_s = {}, .only_totals = true};
  campaign_.time_limit_s.reset();
  for (TrialMeasure& measure : measures_) {
    if (are_plain_runs_enough(nominal, measure.service)) measure.uses_rare_events = false;
    const std::uint64_t runs = nominal_summary(nominal, measure.uses_rare_events).runs;
    (measure.uses_rare_events ? runs_per_batch_.rare_event : runs_per_batch_.plain) =
        static_cast<std::uint32_t>(1 + (runs - 1) / kBatchesPerNominalOutcome);
  }
  const LazilyCompiledTopology& topology = *loaded.topology;
  cpu_per_batch_s_ = estimated_cpu_s(topology.system(), nominal, runs_per_batch_);
  cpu_per_load_s_ = estimated_load_cpu_s(topology) +
                    (runs_per_batch_.rare_event > 0 ? kCpuPerAdaptedPlan_s : 0.0);
}

InputTrials::Id InputTrials::add(std::map<std::uint32_t, std::string> text_by_offset,
                                 Dimension dimension) {
  // With a required share of the load, loads and capacities decide which failures cause downtime.
  const bool may_change_cut_sets =
      (dimension == Dimension::rate || dimension == Dimension::fraction) &&
      std::ranges::any_of(loaded_.topology->services, [](const TopologyService& service) {
        return *service.spec.serves_at_least > 0;
      });
  trials_.push_back({std::move(text_by_offset), may_change_cut_sets});
  return trials_.size() - 1;
}

/// Other inputs, such as longer repairs, can make a batch far more costly.
void InputTrials::update_cpu_per_batch(const std::vector<Id>& trials) {
  double cpu_s = 0.0;
  double batches = 0.0;
  for (const Id id : trials) {
    cpu_s += trials_[id].cpu_s;
    batches += static_cast<double>(trials_[id].batch_count);
  }
  if (batches > 0) cpu_per_batch_s_ = cpu_s / batches;
}

bool InputTrials::extend(std::vector<Id> trials, std::size_t batch_count) {
  if (trials.empty()) return true;
  trials.push_back(0);
  const auto simulate_one = [&](std::size_t task, const std::atomic<bool>& cancelled) {
    simulate(trials_[trials[task]], batch_count, cancelled);
  };
  if (!run_parallel_tasks(trials.size(), campaign_.threads, campaign_.interrupted, simulate_one))
    return false;
  update_cpu_per_batch(trials);
  return true;
}

void InputTrials::simulate(Trial& trial, std::size_t batch_count,
                           const std::atomic<bool>& cancelled) const {
  if (!trial.is_valid || trial.batch_count >= batch_count) return;
  if (!trial.batches) trial.batches = load(trial, cancelled);
  trial.is_valid = trial.batches != nullptr;
  if (!trial.is_valid || !trial.batches->extend(static_cast<std::uint32_t>(batch_count), cancelled))
    return;
  // Most trials are never extended again, and the models of all would take too much memory. A plan
  // for rare events is too costly to repeat, though.
  const bool is_worth_keeping = trial.batch_count > 0 || runs_per_batch_.rare_event > 0;
  trial.batch_count = batch_count;
  trial.cpu_s = trial.batches->cpu_s();
  trial.means.clear();
  for (const TrialMeasure& measure : measures_) {
    trial.means.push_back(
        trial.batches->unavailabilities(measure.service, measure.uses_rare_events));
  }
  if (!is_worth_keeping) trial.batches.reset();
}

std::unique_ptr<InputBatches> InputTrials::load(const Trial& trial,
                                                const std::atomic<bool>& cancelled) const {
  LazilyCompiledTopologyPtr topology =
      trial.text_by_offset.empty() ? loaded_.topology
                                   : with_input_values(loaded_, trial.text_by_offset).topology;
  if (!topology) return nullptr;
  topology = filter_topology_events(topology, trim_);
  RunsPerSample runs = runs_per_batch_;
  std::shared_ptr<const BranchPlan> plan;
  if (runs.rare_event > 0) {
    plan = plan_for_changed_inputs(*topology, campaign_, nominal_.warm_up, nominal_,
                                   trial.may_change_cut_sets, cancelled);
    // If nothing can be forced with these inputs, the events are frequent enough for plain runs.
    if (!plan) runs.plain = std::max(runs.plain, runs.rare_event);
  }
  return std::make_unique<InputBatches>(topology, campaign_, nominal_.warm_up, plan, runs);
}

/// The ratio estimator and its standard error (Cochran, "Sampling Techniques", 1977, 6.4).
std::optional<TrialRatio> InputTrials::ratio(Id id, std::size_t measure) const {
  const Trial& trial = trials_[id];
  if (!trial.is_valid) return std::nullopt;
  BivariateRunSums sums;
  for (std::size_t batch = 0; batch < trial.batch_count; ++batch)
    sums.add(trial.means[measure][batch], trials_.front().means[measure][batch]);
  if (!(sums.y > 0)) return TrialRatio{1.0, kNever};
  const double value = sums.x / sums.y;
  if (trial.batch_count < kMinBatchesForError) return TrialRatio{value};
  const auto batches = static_cast<double>(trial.batch_count);
  const double squares = std::max(0.0, sums.xx - 2.0 * value * sums.xy + value * value * sums.yy);
  return TrialRatio{value, std::sqrt(squares * batches / (batches - 1.0)) / sums.y};
}

}  // namespace nines
