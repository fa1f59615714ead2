#include "studies/simulation/uncertainty/input_sampler.hpp"

#include <algorithm>
#include <memory>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/run/parallel_tasks.hpp"
#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kPlainRunsIfNothingToForce = 8 * kRunsPerBlock;

struct SimulatedInputSample {
  std::string error;                                   ///< empty if the topology is valid
  std::vector<MeanWithVariance> unavailability;        ///< by top-level service
  std::vector<MeanWithVariance> outages_per_year;      ///< by top-level service
  std::vector<MeanWithVariance> failed_request_share;  ///< by top-level service
  std::vector<double> objective_met_probabilities;

  void add_service(const RunsSummary& summary, const InputSampler::Service& service,
                   double offered_per_s) {
    const auto runs = static_cast<double>(summary.runs);
    const auto mean_per = [&](double unit, const BivariateRunSums& sums, double one_run_variance) {
      const double mean = sums.x / unit / runs;
      if (summary.runs == 1) return MeanWithVariance{mean, one_run_variance * mean * mean};
      const double variance = std::max(0.0, sums.xx / (unit * unit) / runs - mean * mean);
      return MeanWithVariance{mean, variance / (runs - 1.0)};
    };
    const double span_s = summary.total_simulated_s / runs;
    const ServiceSummary& sums = summary.service(service.index);
    unavailability.push_back(
        mean_per(span_s, sums.downtime_and_outage_sums, service.downtime_relative_variance));
    outages_per_year.push_back(mean_per(span_s / kYear_s, sums.outage_counts, 0.0));
    failed_request_share.push_back(offered_per_s > 0
                                       ? mean_per(span_s * offered_per_s, sums.failed_requests,
                                                  service.failed_requests_relative_variance)
                                       : unavailability.back());
  }
};

/// Returns the variance of one run's total over its squared mean; 0 if all totals are 0.
double relative_variance_of_runs(const BivariateRunSums& sums, std::uint64_t runs) {
  if (!(sums.x > 0)) return 0.0;
  return std::max(0.0, static_cast<double>(runs) * sums.xx / (sums.x * sums.x) - 1.0);
}

/// Loads, capacities and required shares of the load decide how many failures a service survives.
bool may_ranges_change_failure_sets(const Topology& topology) {
  const bool has_required_share = std::ranges::any_of(
      topology.services,
      [](const TopologyService& service) { return *service.spec.serves_at_least > 0; });
  return std::ranges::any_of(topology.uncertainty_ranges, [&](const UncertaintyRange& range) {
    return range.dimension == Dimension::rate || range.dimension == Dimension::writes ||
           (range.dimension == Dimension::fraction && has_required_share);
  });
}

}  // namespace

const RunsSummary& nominal_summary(const CampaignOutcome& nominal, bool of_rare_events) {
  return of_rare_events && nominal.rare_event_summary ? *nominal.rare_event_summary
                                                      : nominal.summary;
}

double estimated_cpu_s(const System& system, const CampaignOutcome& nominal, RunsPerSample runs) {
  const RunsSummary& branches = nominal_summary(nominal, true);  // `event_count` is in microseconds
  return estimated_cpu_s(system, nominal.summary) * runs.plain /
             static_cast<double>(nominal.summary.runs) +
         1e-6 * static_cast<double>(branches.event_count) * runs.rare_event /
             static_cast<double>(branches.runs);
}

double estimated_load_cpu_s(const Topology& topology) {
  constexpr double kLoadTimePerComponent_s = 1e-4;
  return kLoadTimePerComponent_s * static_cast<double>(topology.components.size());
}

class InputSampler::Worker {
 public:
  Worker(const InputSampler& sampler, RunsPerSample runs)
      : sampler_(sampler), runs_(runs), campaign_(sampler.campaign_) {
    campaign_.measure_options.record_each_run = false;
    campaign_.measure_options.only_totals = true;
    campaign_.time_limit_s.reset();
  }

  SimulatedInputSample simulate(std::size_t sample, const std::atomic<bool>& cancelled) {
    SimulatedInputSample result;
    const LoadResult drawn = with_scaled_inputs(sampler_.loaded_, sampler_.factors_, sample);
    campaign_.seed = hash_mix(sampler_.campaign_.seed, sample + std::uint64_t{1});
    if (!drawn.topology) {
      result.error =
          fmt::format("sample {} from the uncertainty ranges gives an invalid topology:\n{}",
                      sample + 1, format_diagnostics(drawn.errors, drawn.source));
    } else {
      simulate(filter_topology_events(drawn.topology, sampler_.trim_), cancelled, result);
    }
    return result;
  }

 private:
  void simulate(const LazilyCompiledTopologyPtr& topology, const std::atomic<bool>& cancelled,
                SimulatedInputSample& result) const {
    const System& system = topology->system();
    const WarmUp warm_up = check_campaign_and_find_warm_up(system, campaign_);
    RunsPerSample runs = runs_;
    std::shared_ptr<const BranchPlan> plan;
    if (runs.rare_event > 0) {
      plan = plan_for_changed_inputs(*topology, campaign_, warm_up, *sampler_.nominal_,
                                     may_ranges_change_failure_sets(*sampler_.loaded_.topology),
                                     cancelled);
      if (!plan) runs.plain = std::max(runs.plain, kPlainRunsIfNothingToForce);
    }
    // Only plain runs count the offered requests.
    if (std::ranges::any_of(system.services, &CompiledService::has_workload))
      runs.plain = std::max(runs.plain, std::uint32_t{1});
    InputBatches batch(topology, campaign_, warm_up, plan, runs);
    if (!batch.extend(1, cancelled)) return;
    const RunsSummary& plain = batch.outcome().summary;
    for (const Service& service : sampler_.services_) {
      const double offered = plain.service(service.index).offered_requests;
      result.add_service(nominal_summary(batch.outcome(), service.uses_rare_events), service,
                         offered > 0 ? offered / plain.total_simulated_s : 0.0);
    }
    if (plain.runs == 0 || (sampler_.nominal_ != nullptr && !sampler_.has_objectives_)) return;
    const Estimates estimates = interim_estimates(system, campaign_, plain);
    for (const ObjectiveEstimate& objective : estimates.objectives)
      result.objective_met_probabilities.push_back(objective.met_probability.value);
  }

  const InputSampler& sampler_;
  RunsPerSample runs_;
  Campaign campaign_;
};

InputSampler::InputSampler(const LoadResult& loaded, const Campaign& campaign, std::size_t samples,
                           const SimulatedEventFilter& trim, const CampaignOutcome* nominal)
    : loaded_(loaded),
      campaign_(campaign),
      trim_(trim),
      nominal_(nominal),
      factors_(
          latin_hypercube_factors(loaded.topology->uncertainty_ranges, campaign.seed, samples)) {
  const System& system = loaded.topology->system();
  const Estimates estimates =
      nominal != nullptr ? interim_estimates(system, campaign, *nominal) : Estimates{};
  has_objectives_ = !estimates.objectives.empty();
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    if (system.services[s].parent_service_index) continue;
    Service& service = services_.emplace_back(Service{s});
    if (nominal == nullptr || estimates.services.empty()) continue;
    service.uses_rare_events = estimates.services[s].rare_event_runs > 0;
    const RunsSummary& summary = nominal_summary(*nominal, service.uses_rare_events);
    service.downtime_relative_variance =
        relative_variance_of_runs(summary.service(s).downtime_and_outage_sums, summary.runs);
    service.failed_requests_relative_variance =
        relative_variance_of_runs(summary.service(s).failed_requests, summary.runs);
  }
}

bool InputSampler::simulate_until(std::size_t sample_count, RunsPerSample runs,
                                  InputSampleResults& results,
                                  const std::function<void(std::size_t)>& progress) const {
  for (std::size_t s = results.services.size(); s < services_.size(); ++s)
    results.services.push_back({loaded_.topology->system().services[services_[s].index].name});
  const std::size_t first = results.sample_count;
  std::vector<SimulatedInputSample> samples(sample_count - first);
  const auto simulate = [&](std::size_t i, const std::atomic<bool>& cancelled) {
    samples[i] = Worker(*this, runs).simulate(first + i, cancelled);
  };
  const auto add_sample = [&](std::size_t i) {
    const SimulatedInputSample sample = std::move(samples[i]);
    if (!sample.error.empty()) throw std::invalid_argument(sample.error);
    for (std::size_t s = 0; s < services_.size(); ++s) {
      results.services[s].unavailability.push_back(sample.unavailability[s]);
      results.services[s].outages_per_year.push_back(sample.outages_per_year[s]);
      results.services[s].failed_request_share.push_back(sample.failed_request_share[s]);
    }
    std::vector<double>& sums = results.objective_met_probability_sums;
    sums.resize(sample.objective_met_probabilities.size());
    for (std::size_t o = 0; o < sums.size(); ++o) sums[o] += sample.objective_met_probabilities[o];
    ++results.sample_count;
    if (progress) progress(results.sample_count);
  };
  run_parallel_tasks(samples.size(), campaign_.threads, campaign_.interrupted, simulate,
                     add_sample);
  return results.sample_count == sample_count;
}

}  // namespace nines
