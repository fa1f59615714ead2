// Propagates the uncertainty ranges of the inputs to the results. Start here; the other files of
// this folder draw and simulate the inputs, and rank them by regression.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "studies/simulation/estimate/estimates.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/loading/trim.hpp"

namespace nines {

/// Splits the variation of one measure into simulation noise and input uncertainty.
struct MeasureUncertainty {
  double mean = 0.0;
  /// Standard error of `mean`, from noise and input uncertainty together.
  double standard_error = 0.0;
  double simulation_sd = 0.0;  ///< standard deviation from simulation noise in one sample
  double input_sd = 0.0;       ///< standard deviation of the true value over the input ranges
  double p05 = 0.0, p50 = 0.0, p95 = 0.0;  ///< quantiles of the true value over the input ranges
};

struct ServiceUncertainty {
  std::string service;
  MeasureUncertainty unavailability;
  MeasureUncertainty outages_per_year;
  MeasureUncertainty failed_request_share = {};  ///< the unavailability if there is no workload
  /// Source offsets of up to three inputs that explain most of the variance, best first.
  std::vector<std::uint32_t> dominant_input_offsets = {};
};

struct InputUncertainty {
  std::size_t sample_count = 0;
  std::uint64_t runs_per_sample = 0;         ///< plain runs
  std::vector<ServiceUncertainty> services;  ///< top-level services only
  /// Probability of meeting each of `Estimates::objectives`, averaged over all samples.
  std::vector<double> objective_met_probabilities = {};
  /// If true, only `range_with_input_uncertainty` and the dominant inputs are reliable.
  bool is_only_a_range = false;
};

/// Returns the 90 % range of the share of failed requests or of the unavailability, widened to
/// cover its confidence interval.
std::pair<double, double> range_with_input_uncertainty(const ServiceUncertainty& uncertainty,
                                                       const ServiceEstimates& nominal,
                                                       bool is_of_requests = false);

/// Draws `samples` sets of inputs as a Latin hypercube (McKay, Beckman, Conover, Technometrics 21,
/// 1979), and simulates each with its own seed after applying `trim`. An input is triangular over
/// its range on a log scale (log-odds for fractions), with the mode at its nominal value.
/// `campaign.runs` is divided among the samples in whole blocks. A service that needed
/// rare-event sampling in `nominal`, the outcome with the nominal inputs, gets it in each sample.
///
/// An analysis of variance separates input uncertainty from noise (Sun, Apley, Staum, "Efficient
/// nested simulation for estimating the variance of a conditional expectation", Operations Research
/// 59, 2011), and quantiles are shrunk towards the mean to remove the noise. Throws
/// std::invalid_argument if no input has a range, or if a sample gives an invalid topology.
InputUncertainty propagate_uncertainty(const LoadResult& loaded, const Campaign& campaign,
                                       std::size_t samples,
                                       const std::function<void(std::size_t sample)>& progress = {},
                                       const SimulatedEventFilter& trim = {},
                                       const CampaignOutcome* nominal = nullptr);

/// Finds the range for an existing outcome, at most at about the cost of that outcome: like
/// `propagate_uncertainty` if enough runs per sample are that cheap, else by influence.hpp. Returns
/// nullopt if no input has a range, it would take too long, a sample is invalid, or on an
/// interrupt.
std::optional<InputUncertainty> propagate_uncertainty_within_cpu_budget(
    const LoadResult& loaded, const Campaign& campaign, const CampaignOutcome& outcome,
    const std::function<void(double share)>& progress = {}, const SimulatedEventFilter& trim = {});

}  // namespace nines
