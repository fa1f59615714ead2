#include "studies/simulation/uncertainty/input_trials.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/rare_events/sampling/branches.hpp"
#include "studies/simulation/run/parallel_tasks.hpp"
#include "studies/simulation/uncertainty/perturbed_inputs.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kBatchesPerNominalOutcome = 256;
constexpr std::size_t kMinBatchesForError = 4;
constexpr std::uint64_t kMinPlainRunsWithDowntime = 300;
constexpr double kMinShareSeenByPlainRuns = 0.7;
constexpr double kCpuPerAdaptedPlan_s = 0.005;
constexpr double kTolerableExcessOfCpu = 2.0;  // of a batch, as a factor on its estimate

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
  // The first runs of a block follow the most excursions, so a short batch can cost much more.
  if (runs_per_batch_.rare_event > 0) {
    const std::atomic<bool> never(false);
    simulate(trials_.front(), 1, campaign.interrupted != nullptr ? *campaign.interrupted : never);
    update_cpu_per_batch({0}, campaign.steady_state ? 1.0 : kTolerableExcessOfCpu);
  }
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

/// Other inputs, such as longer repairs, can make the branches far more costly.
void InputTrials::update_cpu_per_batch(const std::vector<Id>& trials, double tolerable_excess) {
  double cpu_s = 0.0;
  double batches = 0.0;
  for (const Id id : trials) {
    cpu_s += trials_[id].rare_event_cpu_s;
    batches += static_cast<double>(trials_[id].means.size());
  }
  if (cpu_s > tolerable_excess * batches * cpu_per_batch_s_) cpu_per_batch_s_ = cpu_s / batches;
}

bool InputTrials::extend(std::vector<Id> trials, std::size_t batch_count) {
  if (trials.empty()) return true;
  trials.push_back(0);
  const auto simulate_one = [&](std::size_t task, const std::atomic<bool>& cancelled) {
    simulate(trials_[trials[task]], batch_count, cancelled);
  };
  if (!run_parallel_tasks(trials.size(), campaign_.threads, campaign_.interrupted, simulate_one))
    return false;
  update_cpu_per_batch(trials, kTolerableExcessOfCpu);
  return true;
}

void InputTrials::simulate(Trial& trial, std::size_t batch_count,
                           const std::atomic<bool>& cancelled) const {
  if (!trial.is_valid || trial.means.size() >= batch_count) return;
  LazilyCompiledTopologyPtr topology = trial.topology;
  if (!topology) {
    topology = trial.text_by_offset.empty()
                   ? loaded_.topology
                   : with_input_values(loaded_, trial.text_by_offset).topology;
    trial.is_valid = topology != nullptr;
    if (!trial.is_valid) return;
    topology = filter_topology_events(topology, trim_);
  }
  if (runs_per_batch_.rare_event > 0 && !trial.topology) {
    trial.topology = topology;
    trial.plan = plan_for_changed_inputs(*topology, campaign_, nominal_.warm_up, nominal_,
                                         trial.may_change_cut_sets, cancelled);
  }
  const System& system = topology->system();
  const std::shared_ptr<const BranchPlan>& plan = trial.plan;
  // If nothing can be forced with these inputs, the events are frequent enough for plain runs.
  const std::uint32_t plain_runs =
      std::max(runs_per_batch_.plain, plan ? 0 : runs_per_batch_.rare_event);
  const auto plain_worker =
      plain_runs > 0 ? make_plain_run_worker(system, campaign_, nominal_.warm_up) : nullptr;
  for (auto batch = static_cast<std::uint32_t>(trial.means.size()); batch < batch_count; ++batch) {
    std::unique_ptr<BlockSummary> plain, rare_events;
    if (plain_worker)
      plain = plain_worker->simulate_block(batch * plain_runs, plain_runs, cancelled).summary;
    if (plan) {
      const std::uint32_t runs = runs_per_batch_.rare_event;
      rare_events = simulate_with_branches(system, campaign_, nominal_.warm_up, plan, batch * runs,
                                           runs, cancelled);
    }
    if (cancelled) return;
    if (rare_events) {  // their `event_count` is in microseconds
      const auto& summary = static_cast<const RunsSummary&>(*rare_events);
      trial.rare_event_cpu_s += 1e-6 * static_cast<double>(summary.event_count);
    }
    std::vector<double>& means = trial.means.emplace_back();
    for (const TrialMeasure& measure : measures_) {
      const auto& summary =
          static_cast<const RunsSummary&>(measure.uses_rare_events && plan ? *rare_events : *plain);
      const ServiceSummary& sums = summary.service(measure.service);
      means.push_back(sums.downtime_and_outage_sums.x / summary.total_simulated_s);
    }
  }
}

/// The ratio estimator and its standard error (Cochran, "Sampling Techniques", 1977, 6.4).
std::optional<TrialRatio> InputTrials::ratio(Id id, std::size_t measure) const {
  const Trial& trial = trials_[id];
  if (!trial.is_valid) return std::nullopt;
  BivariateRunSums sums;
  for (std::size_t batch = 0; batch < trial.means.size(); ++batch)
    sums.add(trial.means[batch][measure], trials_.front().means[batch][measure]);
  if (!(sums.y > 0)) return TrialRatio{1.0, kNever};
  const double value = sums.x / sums.y;
  if (trial.means.size() < kMinBatchesForError) return TrialRatio{value};
  const auto batches = static_cast<double>(trial.means.size());
  const double squares = std::max(0.0, sums.xx - 2.0 * value * sums.xy + value * value * sums.yy);
  return TrialRatio{value, std::sqrt(squares * batches / (batches - 1.0)) / sums.y};
}

}  // namespace nines
