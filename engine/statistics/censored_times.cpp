#include "engine/statistics/censored_times.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace nines {
namespace {

struct SurvivalCurve {
  /// At `duration_s` the curve drops to `survival`.
  struct Step {
    double duration_s;
    double survival;
  };
  std::vector<Step> steps;
};

SurvivalCurve kaplan_meier(const QuantileSketch& complete, const QuantileSketch& censored) {
  SurvivalCurve curve;
  auto at_risk = static_cast<double>(complete.count() + censored.count());
  double survival = 1.0;
  const auto add_step = [&](double duration_s, std::uint64_t completed,
                            std::uint64_t censored_count) {
    if (completed > 0) {
      survival *= 1.0 - static_cast<double>(completed) / at_risk;
      curve.steps.push_back({duration_s, std::max(0.0, survival)});
    }
    at_risk -= static_cast<double>(completed + censored_count);
  };
  add_step(0.0, complete.zero_count(), censored.zero_count());
  const QuantileSketch::Bins complete_bins = complete.bins();
  const QuantileSketch::Bins censored_bins = censored.bins();
  auto w = complete_bins.begin();
  auto c = censored_bins.begin();
  while (w != complete_bins.end() || c != censored_bins.end()) {
    const bool take_complete =
        w != complete_bins.end() && (c == censored_bins.end() || w->first <= c->first);
    const std::int32_t bin = take_complete ? w->first : c->first;
    const double duration_s = QuantileSketch::bin_value(take_complete ? *w : *c);
    const std::uint64_t completed = take_complete ? (w++)->second.count : 0;
    const bool is_same_bin = c != censored_bins.end() && c->first == bin;
    const std::uint64_t censored_count = is_same_bin ? (c++)->second.count : 0;
    add_step(std::min(duration_s, complete.count() > 0 ? complete.max_value() : 0.0), completed,
             censored_count);
  }
  return curve;
}

double quantile_of(const SurvivalCurve& curve, double p) {
  for (const SurvivalCurve::Step& step : curve.steps) {
    if (1.0 - step.survival >= p - 1e-12) return step.duration_s;
  }
  return std::numeric_limits<double>::infinity();
}

double survival_at(const SurvivalCurve& curve, double t_s) {
  double survival = 1.0;
  for (const SurvivalCurve::Step& step : curve.steps) {
    if (step.duration_s > t_s) break;
    survival = step.survival;
  }
  return survival;
}

/// The survival curve and sample size of one group of runs.
struct RunGroupCurve {
  double sample_count;
  SurvivalCurve curve;
};

Estimate estimate_quantile(const SurvivalCurve& curve, const std::vector<RunGroupCurve>& by_group,
                           double p, double confidence) {
  const double value = quantile_of(curve, p);
  // Estimate the effective number of independent durations at this quantile.
  double n = 0.0;
  double squares = 0.0;
  int groups = 0;
  for (const RunGroupCurve& group : by_group) {
    n += group.sample_count;
    if (!std::isfinite(value)) continue;
    const double survival = survival_at(group.curve, value);
    const double excess = group.sample_count * ((1.0 - survival) - p);
    squares += excess * excess;
    ++groups;
  }
  double effective_size = n;
  if (groups < 8) {
    // Too few run groups to estimate a variance: count one independent sample for each.
    effective_size = std::min(n, std::max(1.0, static_cast<double>(groups)));
  } else if (n >= 4.0 * static_cast<double>(groups)) {
    const double design_effect = squares * groups / (groups - 1.0) / (n * p * (1.0 - p));
    effective_size = n / std::max(1.0, design_effect);
  }
  const Estimate proportion = estimate_proportion(p * effective_size, effective_size, confidence);
  return {value, quantile_of(curve, proportion.low), quantile_of(curve, proportion.high)};
}

}  // namespace

void DurationsWithCensoring::add(std::uint32_t run, double duration_s, bool is_censored) {
  run_groups_.resize(kRunGroupCount);
  RunGroup& group = run_groups_[run % kRunGroupCount];
  (is_censored ? group.censored : group.complete).add(duration_s);
}

void DurationsWithCensoring::add_complete(std::uint32_t run, const QuantileSketch& durations_s) {
  run_groups_.resize(kRunGroupCount);
  run_groups_[run % kRunGroupCount].complete.merge(durations_s);
}

void DurationsWithCensoring::merge(const DurationsWithCensoring& other) {
  if (other.run_groups_.empty()) return;
  run_groups_.resize(kRunGroupCount);
  for (std::size_t g = 0; g < kRunGroupCount; ++g) {
    run_groups_[g].complete.merge(other.run_groups_[g].complete);
    run_groups_[g].censored.merge(other.run_groups_[g].censored);
  }
}

void DurationsWithCensoring::pad_with_censored(
    const std::array<std::uint64_t, kRunGroupCount>& counts, double duration_s) {
  run_groups_.resize(kRunGroupCount);
  for (std::size_t g = 0; g < kRunGroupCount; ++g) {
    const std::uint64_t count_so_far =
        run_groups_[g].complete.count() + run_groups_[g].censored.count();
    if (count_so_far < counts[g]) run_groups_[g].censored.add(duration_s, counts[g] - count_so_far);
  }
}

std::uint64_t DurationsWithCensoring::count() const {
  std::uint64_t total = 0;
  for (const RunGroup& group : run_groups_)
    total += group.complete.count() + group.censored.count();
  return total;
}

double DurationsWithCensoring::max_value() const {
  double max_s = 0.0;
  for (const RunGroup& group : run_groups_) {
    max_s = std::max({max_s, group.complete.max_value(), group.censored.max_value()});
  }
  return max_s;
}

double DurationsWithCensoring::survival(double t_s) const {
  RunGroup pooled;
  for (const RunGroup& group : run_groups_) {
    pooled.complete.merge(group.complete);
    pooled.censored.merge(group.censored);
  }
  return survival_at(kaplan_meier(pooled.complete, pooled.censored), t_s);
}

Estimate DurationsWithCensoring::quantile(double p, double confidence) const {
  return quantiles({p}, confidence).front();
}

std::vector<Estimate> DurationsWithCensoring::quantiles(const std::vector<double>& probabilities,
                                                        double confidence) const {
  RunGroup pooled;
  std::vector<RunGroupCurve> by_group;
  for (const RunGroup& group : run_groups_) {
    const std::uint64_t size = group.complete.count() + group.censored.count();
    if (size == 0) continue;
    pooled.complete.merge(group.complete);
    pooled.censored.merge(group.censored);
    by_group.push_back({static_cast<double>(size), kaplan_meier(group.complete, group.censored)});
  }
  if (by_group.empty()) return std::vector<Estimate>(probabilities.size());
  const SurvivalCurve curve = kaplan_meier(pooled.complete, pooled.censored);
  std::vector<Estimate> result;
  for (const double p : probabilities) {
    result.push_back(estimate_quantile(curve, by_group, p, confidence));
    // If censoring hides the lower bound, use the longest duration observed.
    result.back().low = std::min(result.back().low, max_value());
  }
  return result;
}

}  // namespace nines
