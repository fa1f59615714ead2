#include "studies/simulation/uncertainty/uncertainty.hpp"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <utility>

#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/uncertainty/influence.hpp"
#include "studies/simulation/uncertainty/input_draws.hpp"
#include "studies/simulation/uncertainty/input_sampler.hpp"
#include "studies/simulation/uncertainty/regression.hpp"

namespace nines {
namespace {

// The summary simulates the first number of samples or, if that is too slow, predicts the second. A
// simulated sample gets the fewest runs that meet all the limits below.
constexpr std::size_t kDefaultInputSamples = 60;
constexpr std::size_t kPredictedInputSamples = 1'000;
constexpr std::size_t kPilotInputSamples = 15;
constexpr std::uint32_t kMinRunsPerInputSample = 2;
constexpr double kMaxNominalRunSharePerSample = 1.0 / 20;
constexpr double kRunsPerSampleForObjectives = 100.0;
// A failure that is forced with the nominal inputs may be too frequent for that in a sample. It
// then has to occur by itself, which it does at least 0.3 times per run.
constexpr double kMinRareEventRunsPerSample = 48.0;
// Relative standard error of a sample's downtime: the most allowed, and the least worth paying for.
constexpr double kMaxSampleError = 0.25;
constexpr double kNegligibleSampleError = 0.03;
// For log downtime in the pilot. If a pilot sample has no downtime, all samples get the most runs.
constexpr double kTargetNoiseToInputVariance = 0.25;

/// The variance between the means of samples, and the part of it that is simulation noise.
struct VarianceOfSamples {
  double mean = 0.0;
  double total = 0.0;
  double noise = 0.0;
  double count = 0.0;

  explicit VarianceOfSamples(const std::vector<MeanWithVariance>& samples)
      : count(static_cast<double>(samples.size())) {
    for (const MeanWithVariance& s : samples) {
      mean += s.mean / count;
      noise += s.variance / count;
    }
    for (const MeanWithVariance& s : samples)
      total += (s.mean - mean) * (s.mean - mean) / (count - 1.0);
  }
  double from_inputs() const { return std::max(0.0, total - noise); }
  /// Returns the factor on deviations from the mean that removes the noise. If most of the variance
  /// is noise, the rest is poorly known. Two standard errors are then added to it, so that a range
  /// is rather too wide than too narrow.
  double shrinkage() const {
    const double margin =
        noise > from_inputs() ? 2.0 * noise * std::sqrt(2.0 / (count - 1.0)) : 0.0;
    return total > 0 ? std::sqrt(std::min(1.0, (from_inputs() + margin) / total)) : 0.0;
  }
};

/// Returns the variance of the logarithms (by the delta method); nullopt if a sample is 0.
std::optional<VarianceOfSamples> variance_of_logarithms(std::vector<MeanWithVariance> samples) {
  for (MeanWithVariance& s : samples) {
    if (!(s.mean > 0)) return std::nullopt;
    s = {std::log(s.mean), s.variance / (s.mean * s.mean)};
  }
  return VarianceOfSamples(samples);
}

/// Returns the means of the samples, shrunk towards their average to remove the noise. Noise grows
/// with the value, so a linear scale would raise the low end of a wide range many times over.
std::vector<double> values_without_noise(const std::vector<MeanWithVariance>& samples) {
  const VarianceOfSamples linear(samples);
  const std::optional<VarianceOfSamples> logarithmic = variance_of_logarithms(samples);
  std::vector<double> values;
  double sum = 0.0;
  for (const MeanWithVariance& s : samples) {
    sum += values.emplace_back(logarithmic ? std::pow(s.mean, logarithmic->shrinkage())
                                           : std::lerp(linear.mean, s.mean, linear.shrinkage()));
  }
  if (!logarithmic) return values;
  for (double& value : values) value *= linear.mean * static_cast<double>(values.size()) / sum;
  return values;
}

MeasureUncertainty decompose_variance(const std::vector<MeanWithVariance>& samples) {
  const auto count = static_cast<double>(samples.size());
  const VarianceOfSamples variance(samples);
  std::vector<double> values = values_without_noise(samples);
  std::ranges::sort(values);
  const auto quantile = [&](double p) {
    const double rank = std::clamp(p * count - 0.5, 0.0, count - 1.0);  // Hazen's plotting position
    const auto below = static_cast<std::size_t>(rank);
    return std::lerp(values[below], values[std::min(below + 1, values.size() - 1)],
                     rank - std::floor(rank));
  };
  return {.mean = variance.mean,
          .standard_error = std::sqrt(variance.total / count),
          .simulation_sd = std::sqrt(variance.noise),
          .input_sd = std::sqrt(variance.from_inputs()),
          .p05 = quantile(0.05),
          .p50 = quantile(0.50),
          .p95 = quantile(0.95)};
}

/// Returns the most influential inputs. The fit is log-log, as downtime follows powers of inputs.
std::vector<std::size_t> most_influential_inputs(InputFactors factors,
                                                 const std::vector<MeanWithVariance>& samples) {
  constexpr std::size_t kMaxDominantInputs = 3;
  const double mean = VarianceOfSamples(samples).mean;
  if (!(mean > 0) || samples.size() < factors.front().size()) return {};
  for (std::vector<double>& input_factors : factors) {
    for (double& factor : input_factors) factor = std::log(factor);
  }
  std::vector<double> logarithms;
  for (const MeanWithVariance& sample : samples)
    logarithms.push_back(std::log(sample.mean + 0.01 * mean));  // offset avoids log(0)
  return select_predictors(std::move(factors), std::move(logarithms), kMaxDominantInputs);
}

InputUncertainty summarise_input_samples(const Topology& topology, const InputSampler& sampler,
                                         const InputSampleResults& results, RunsPerSample runs) {
  InputUncertainty uncertainty{sampler.factors().front().size(), runs.plain, {}};
  if (results.sample_count < 2) return uncertainty;
  for (std::size_t s = 0; s < results.services.size(); ++s) {
    const InputSampleResults::Service& samples = results.services[s];
    ServiceUncertainty& service = uncertainty.services.emplace_back(
        ServiceUncertainty{samples.name, decompose_variance(samples.unavailability),
                           decompose_variance(samples.outages_per_year),
                           decompose_variance(samples.failed_request_share)});
    for (const std::size_t d : most_influential_inputs(sampler.factors(), samples.unavailability)) {
      service.dominant_input_offsets.push_back(topology.uncertainty_ranges[d].span.begin);
    }
  }
  for (const double sum : results.objective_met_probability_sums) {
    uncertainty.objective_met_probabilities.push_back(sum /
                                                      static_cast<double>(results.sample_count));
  }
  return uncertainty;
}

/// Chooses the number of runs per sample from the nominal outcome, and then from a pilot.
class RunsPerSampleChooser {
 public:
  RunsPerSampleChooser(const LazilyCompiledTopology& topology, const InputSampler& sampler,
                       const CampaignOutcome& nominal)
      : topology_(topology), sampler_(sampler), nominal_(nominal) {}

  /// Returns the runs that limit a sample's error to `kMaxSampleError`. The nominal outcome has
  /// more runs than a pilot, so its variance includes rare outages that the pilot would miss.
  RunsPerSample minimum() const {
    RunsPerSample runs;
    if (sampler_.has_objectives()) require(false, kRunsPerSampleForObjectives, runs);
    for (const InputSampler::Service& service : sampler_.services()) {
      require(service.uses_rare_events,
              service.downtime_relative_variance / (kMaxSampleError * kMaxSampleError), runs);
      if (service.uses_rare_events) require(true, kMinRareEventRunsPerSample, runs);
      std::uint32_t& count = service.uses_rare_events ? runs.rare_event : runs.plain;
      count = std::max(count, kMinRunsPerInputSample);
    }
    return runs;
  }

  /// Returns the runs that make the noise small beside the effect of the inputs in `pilot`.
  RunsPerSample after_pilot(const InputSampleResults& pilot, RunsPerSample pilot_runs) const {
    RunsPerSample runs = pilot_runs;
    for (std::size_t s = 0; s < pilot.services.size(); ++s) {
      const InputSampler::Service& service = sampler_.services()[s];
      const RunsSummary& summary = nominal_summary(nominal_, service.uses_rare_events);
      if (summary.service(service.index).runs_with_downtime == 0) continue;
      const auto variance = variance_of_logarithms(pilot.services[s].unavailability);
      const double growth =
          variance
              ? variance->noise / std::max(kTargetNoiseToInputVariance * variance->from_inputs(),
                                           kNegligibleSampleError * kNegligibleSampleError)
              : kNever;
      require(service.uses_rare_events,
              growth * (service.uses_rare_events ? pilot_runs.rare_event : pilot_runs.plain), runs);
    }
    return runs;
  }

  double cpu_per_sample_s(RunsPerSample runs) const {
    return estimated_cpu_s(topology_.system(), nominal_, runs) + estimated_load_cpu_s(topology_);
  }

 private:
  void require(bool of_rare_events, double wanted, RunsPerSample& runs) const {
    const double limit = kMaxNominalRunSharePerSample *
                         static_cast<double>(nominal_summary(nominal_, of_rare_events).runs);
    std::uint32_t& count = of_rare_events ? runs.rare_event : runs.plain;
    count = std::max(count, static_cast<std::uint32_t>(std::ceil(std::min(wanted, limit))));
  }

  const LazilyCompiledTopology& topology_;
  const InputSampler& sampler_;
  const CampaignOutcome& nominal_;
};

/// Returns nullopt if the samples would exceed the budget for side work, or on an interrupt.
std::optional<InputUncertainty> sample_if_affordable(const LoadResult& loaded,
                                                     const InputSampler& sampler,
                                                     const CampaignOutcome& outcome,
                                                     const std::function<void(double)>& progress) {
  const LazilyCompiledTopology& topology = *loaded.topology;
  const double warm_up_search_s = 1e-6 * cpu_per_event_us(topology.system()) *
                                  static_cast<double>(outcome.warm_up.pilot_event_count);
  if (kDefaultInputSamples * warm_up_search_s > kSlowDesignCpuBudget_s) return std::nullopt;
  const RunsPerSampleChooser chooser(topology, sampler, outcome);
  const auto is_affordable = [&](RunsPerSample runs, double budget_factor) {
    return kDefaultInputSamples * chooser.cpu_per_sample_s(runs) <=
           std::max(kStageCpuBudget_s / 2, budget_factor * side_work_budget_s(estimated_cpu_s(
                                                               topology.system(), outcome)));
  };
  RunsPerSample runs = chooser.minimum();
  InputSampleResults results;
  if (!is_affordable(runs, 1.0) || !sampler.simulate_until(kPilotInputSamples, runs, results))
    return std::nullopt;
  const RunsPerSample pilot_runs = std::exchange(runs, chooser.after_pilot(results, runs));
  if (!is_affordable(runs, 1.5)) return std::nullopt;
  if (runs != pilot_runs) results = {};
  const auto report_progress = [&](std::size_t done) {
    if (progress) progress(static_cast<double>(done) / kDefaultInputSamples);
  };
  if (!sampler.simulate_until(kDefaultInputSamples, runs, results, report_progress))
    return std::nullopt;
  return summarise_input_samples(topology, sampler, results, runs);
}

/// Evaluates the influences at many samples of the inputs, without simulating those.
std::optional<InputUncertainty> predict_from_influences(
    const LoadResult& loaded, const Campaign& campaign, const CampaignOutcome& outcome,
    const SimulatedEventFilter& trim, const std::function<void(double)>& progress) {
  const LazilyCompiledTopology& topology = *loaded.topology;
  const InputSampler sampler(loaded, campaign, kPredictedInputSamples, trim, &outcome);
  const Estimates estimates =
      interim_estimates(topology.system(), campaign, outcome, EstimateDetail::with_causes);
  std::vector<TrialMeasure> measures;
  for (const InputSampler::Service& service : sampler.services()) {
    measures.push_back({service.index, service.uses_rare_events});
  }
  std::vector<VariedInput> inputs;
  for (const UncertaintyRange& range : topology.uncertainty_ranges)
    inputs.push_back(varied_over_range(range));
  // No summary shows the range of a negligible downtime.
  const bool is_negligible = std::ranges::all_of(measures, [&](const TrialMeasure& measure) {
    const ServiceEstimates& service = estimates.services[measure.service];
    return is_negligible_unavailability(service.unavailability.value) &&
           is_negligible_unavailability(failed_request_share(service).value_or(Estimate{}).value);
  });
  const std::optional<InputInfluence> influence = InputInfluence::measure(
      loaded, campaign, outcome, estimates, trim, measures, inputs,
      is_negligible ? InfluenceEffort::no_trials : InfluenceEffort::range, progress);
  if (!influence) return std::nullopt;
  for (std::size_t i = 0; i < inputs.size(); ++i) {
    if (!influence->is_valid(i, 0) || !influence->is_valid(i, 1)) return std::nullopt;
  }
  InputSampleResults results{kPredictedInputSamples, {}, {}};
  for (std::size_t m = 0; m < measures.size(); ++m) {
    const ServiceEstimates& nominal = estimates.services[measures[m].service];
    InputSampleResults::Service& samples =
        results.services.emplace_back(InputSampleResults::Service{nominal.name});
    for (std::size_t sample = 0; sample < kPredictedInputSamples; ++sample) {
      std::vector<double> factors;
      for (const std::vector<double>& of_input : sampler.factors())
        factors.push_back(of_input[sample]);
      const double ratio = influence->ratio(m, factors);
      const auto scaled_share = [&](double share) {
        return MeanWithVariance{std::min(1.0, ratio * share)};
      };
      samples.unavailability.push_back(scaled_share(nominal.unavailability.value));
      samples.outages_per_year.push_back({ratio * nominal.outages_per_year.value});
      samples.failed_request_share.push_back(
          scaled_share(failed_request_share(nominal).value_or(nominal.unavailability).value));
    }
  }
  return summarise_input_samples(topology, sampler, results, {});
}

}  // namespace

std::pair<double, double> range_with_input_uncertainty(const ServiceUncertainty& uncertainty,
                                                       const ServiceEstimates& nominal,
                                                       bool is_of_requests) {
  const Estimate interval =
      is_of_requests ? failed_request_share(nominal).value_or(Estimate{}) : nominal.unavailability;
  const MeasureUncertainty& sampled =
      is_of_requests ? uncertainty.failed_request_share : uncertainty.unavailability;
  return {std::min(sampled.p05, interval.low), std::max(sampled.p95, interval.high)};
}

InputUncertainty propagate_uncertainty(const LoadResult& loaded, const Campaign& campaign,
                                       std::size_t samples,
                                       const std::function<void(std::size_t)>& progress,
                                       const SimulatedEventFilter& trim,
                                       const CampaignOutcome* nominal) {
  if (loaded.topology->uncertainty_ranges.empty()) {
    throw std::invalid_argument(
        "no input has an uncertainty range\nhint: add one after a value, as in mttf: 90d "
        "(60d..150d)");
  }
  const InputSampler sampler(loaded, campaign, samples, trim, nominal);
  const std::uint64_t blocks =
      (campaign.runs + samples * kRunsPerBlock - 1) / (samples * kRunsPerBlock);
  RunsPerSample runs{.plain = static_cast<std::uint32_t>(blocks * kRunsPerBlock)};
  if (nominal != nullptr && nominal->rare_event_summary &&
      std::ranges::any_of(sampler.services(), &InputSampler::Service::uses_rare_events)) {
    const auto nominal_blocks = static_cast<double>(nominal->rare_event_blocks);
    runs.rare_event = static_cast<std::uint32_t>(
        std::ceil(kMaxNominalRunSharePerSample * nominal_blocks) *
        static_cast<double>(nominal->rare_event_summary->runs) / nominal_blocks);
  }
  InputSampleResults results;
  sampler.simulate_until(samples, runs, results, progress);
  return summarise_input_samples(*loaded.topology, sampler, results, runs);
}

std::optional<InputUncertainty> propagate_uncertainty_within_cpu_budget(
    const LoadResult& loaded, const Campaign& campaign, const CampaignOutcome& outcome,
    const std::function<void(double)>& progress, const SimulatedEventFilter& trim) {
  const LazilyCompiledTopology& topology = *loaded.topology;
  if (topology.uncertainty_ranges.empty() || outcome.summary.runs == 0) return std::nullopt;
  try {
    if (progress) progress(0.0);
    std::optional<InputUncertainty> uncertainty = sample_if_affordable(
        loaded, InputSampler(loaded, campaign, kDefaultInputSamples, trim, &outcome), outcome,
        progress);
    if (!uncertainty)
      uncertainty = predict_from_influences(loaded, campaign, outcome, trim, progress);
    if (uncertainty) uncertainty->is_only_a_range = true;
    return uncertainty;
  } catch (const std::invalid_argument&) {
    // An invalid sample is reported only if the user asked for this analysis.
    return std::nullopt;
  }
}

}  // namespace nines
