// Maximum likelihood fits of distributions to right-censored and left-truncated lifetimes. An event
// is an observed end of a lifetime: a failure, or the completion of a repair.
//
// This folder implements `nines fit`. Start with table.hpp, which reads lifetimes from a CSV file,
// then this header. format.hpp presents the fits; record_table.hpp serves table.cpp and history/.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/random/distribution.hpp"
#include "engine/statistics/confidence_interval.hpp"

namespace nines {

struct Lifetime {
  double time_s = 0.0;
  bool is_uncensored = true;  ///< false: right-censored (still running, or withdrawn, at `time_s`)
  double left_truncation_age_s = 0.0;  ///< age at which observation began; less than `time_s`
};

struct DistributionFit {
  std::string family;  ///< "exponential", "weibull", "gamma" or "lognormal"
  Estimate mean_s;     ///< with confidence interval; `high` is infinite if the data do not bound it
  std::string shape_parameter_name;  ///< "shape" or "sigma"; empty for the exponential distribution
  std::optional<Estimate> shape;
  double log_likelihood = 0.0;
  double parameter_count = 1.0;
  double aic = 0.0;  ///< Akaike, "A new look at the statistical model identification", 1974
  DistributionPtr distribution;
  /// The fit in topology syntax, to three digits: "weibull(shape=1.37 mean=815d (700d..950d))".
  std::string yaml_expression;
};

/// Fits every family by maximum likelihood, with profile likelihood intervals. Returns the fits by
/// ascending AIC. A lifetime's likelihood is conditional on survival to its truncation age (Klein
/// and Moeschberger, "Survival Analysis", 2003, section 3.5). Throws std::invalid_argument if fewer
/// than two lifetimes are uncensored, or if a `time_s` is <= 0 or <= its truncation age.
std::vector<DistributionFit> fit_distributions(const std::vector<Lifetime>& lifetimes,
                                               double confidence);
/// Fits only the named family. Throws like `fit_distributions`, and also for an unknown name.
DistributionFit fit_distribution(const std::string& family_name,
                                 const std::vector<Lifetime>& lifetimes, double confidence);

/// Returns the fit of `preferred_family` if its AICc (AIC corrected for a small `event_count`) is
/// within 2 of the lowest, else the fit with the lowest. A gap under 2 is not significant
/// (Burnham and Anderson, "Model Selection and Multimodel Inference", 2002, section 2.6).
const DistributionFit& select_by_aicc(const std::vector<DistributionFit>& fits,
                                      const std::string& preferred_family, double event_count);

struct FitRecommendation {
  const DistributionFit* fit = nullptr;
  /// The fit that AICc selected, if it was rejected because its mean is extrapolated; else null.
  const DistributionFit* rejected_extrapolating_fit = nullptr;
  double longest_lifetime_s = 0.0;          ///< longest lifetime, censored or not
  double time_at_risk_per_failure_s = 0.0;  ///< total time at risk / uncensored count
};
/// Recommends the result of `select_by_aicc`, unless its mean exceeds both the longest lifetime and
/// 3 times the time at risk per failure. Then recommends the first of `fits` whose mean does not.
FitRecommendation recommend_fit(const std::vector<DistributionFit>& fits,
                                const std::string& preferred_family,
                                const std::vector<Lifetime>& lifetimes);

/// Returns the Kaplan-Meier estimate as (event time in seconds, survival probability) pairs (Kaplan
/// and Meier, "Nonparametric estimation from incomplete observations", 1958).
std::vector<std::pair<double, double>> kaplan_meier(std::vector<Lifetime> lifetimes);

}  // namespace nines
