// Right-censored observations, such as outages cut off by the horizon, with Kaplan–Meier estimates.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "engine/statistics/confidence_interval.hpp"
#include "engine/statistics/quantile_sketch.hpp"

namespace nines {

/// Stores complete and censored durations by group of runs, so that confidence intervals account
/// for the dependence between durations of one run. The order of merging is irrelevant.
class DurationsWithCensoring {
 public:
  static constexpr std::size_t kRunGroupCount = 16;

  void add(std::uint32_t run, double duration_s, bool is_censored);
  /// Adds durations of one run, none of which is censored.
  void add_complete(std::uint32_t run, const QuantileSketch& durations_s);
  void merge(const DurationsWithCensoring& other);
  /// Adds censored durations of `duration_s` until each run group g holds `counts[g]` durations.
  void pad_with_censored(const std::array<std::uint64_t, kRunGroupCount>& counts,
                         double duration_s);

  std::uint64_t count() const;
  double max_value() const;
  /// Returns the estimate of P(duration > t_s) (Kaplan and Meier, JASA 53, 1958).
  double survival(double t_s) const;
  /// Returns the p-quantile with Woodruff's confidence interval (JASA 47, 1952). The effective
  /// sample size comes from the variance between run groups (Korn and Graubard). The value or upper
  /// bound is infinite if censoring hides it.
  Estimate quantile(double p, double confidence) const;
  /// Returns several quantiles, for little more than the cost of one.
  std::vector<Estimate> quantiles(const std::vector<double>& probabilities,
                                  double confidence) const;

  struct RunGroup {
    QuantileSketch complete;
    QuantileSketch censored;
  };
  /// Returns kRunGroupCount groups, or none if nothing has been added.
  const std::vector<RunGroup>& run_groups() const { return run_groups_; }
  DurationsWithCensoring() = default;
  explicit DurationsWithCensoring(std::vector<RunGroup> run_groups)
      : run_groups_(std::move(run_groups)) {}

 private:
  std::vector<RunGroup> run_groups_;
};

}  // namespace nines
