// Simulates a topology with each sample of its uncertain inputs, several samples at a time.
//
// Each sample reloads the topology: inputs also reach derived values and validation, so swapping
// distributions would be wrong. It reuses the nominal cut sets and branch counts, whose search
// costs more than the runs, unless a range can change how many failures a service survives: a range
// on a rate, a number of writes or, with `serves_at_least`, a percentage.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "studies/simulation/uncertainty/input_batches.hpp"
#include "studies/simulation/uncertainty/input_draws.hpp"
#include "topologies/loading/trim.hpp"

namespace nines {

/// A mean over runs, and the variance of that mean.
struct MeanWithVariance {
  double mean = 0.0;
  double variance = 0.0;
};

/// The results of the first `sample_count` samples.
struct InputSampleResults {
  struct Service {
    std::string name;
    std::vector<MeanWithVariance> unavailability = {};        ///< by sample
    std::vector<MeanWithVariance> outages_per_year = {};      ///< by sample
    std::vector<MeanWithVariance> failed_request_share = {};  ///< by sample
  };
  std::size_t sample_count = 0;
  std::vector<Service> services;                       ///< parallel to `InputSampler::services`
  std::vector<double> objective_met_probability_sums;  ///< parallel to `Estimates::objectives`
};

/// Returns the sums of the rare-event sampling or of the plain runs.
const RunsSummary& nominal_summary(const CampaignOutcome& nominal, bool of_rare_events);

/// Returns the CPU time of `runs`, judging by `nominal`.
double estimated_cpu_s(const System& system, const CampaignOutcome& nominal, RunsPerSample runs);
double estimated_load_cpu_s(const Topology& topology);

/// A service's samples all use the estimator (plain runs or rare-event sampling) that its nominal
/// result used, because a sample has too few runs to choose one without bias.
class InputSampler {
 public:
  /// The arguments must outlive the sampler. `nominal` is the outcome with the nominal inputs; if
  /// it is null, all services use plain runs.
  InputSampler(const LoadResult& loaded, const Campaign& campaign, std::size_t samples,
               const SimulatedEventFilter& trim, const CampaignOutcome* nominal);

  /// Adds samples to `results` until it has `sample_count`, and reports each new count. Returns
  /// false if interrupted. Throws std::invalid_argument if a sample gives an invalid topology.
  bool simulate_until(std::size_t sample_count, RunsPerSample runs, InputSampleResults& results,
                      const std::function<void(std::size_t)>& progress = {}) const;

  struct Service {
    std::size_t index = 0;  ///< in `System::services`
    bool uses_rare_events = false;
    /// The variance of one run's downtime over its squared mean, in the nominal outcome; 0 if that
    /// had no downtime. Used to estimate the variance of a sample that has only one run.
    double downtime_relative_variance = 0.0;
    double failed_requests_relative_variance = 0.0;  ///< the same for the failed requests
  };
  /// Returns the top-level services.
  const std::vector<Service>& services() const { return services_; }
  const InputFactors& factors() const { return factors_; }
  /// True if the nominal outcome was judged against objectives.
  bool has_objectives() const { return has_objectives_; }

 private:
  class Worker;

  const LoadResult& loaded_;
  const Campaign& campaign_;
  const SimulatedEventFilter& trim_;
  const CampaignOutcome* nominal_;
  InputFactors factors_;
  std::vector<Service> services_;
  bool has_objectives_ = false;
};

}  // namespace nines
