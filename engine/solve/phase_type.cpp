#include "engine/solve/phase_type.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "engine/base/check.hpp"

namespace nines {
namespace {

using ErlangMixture = std::vector<Distribution::ErlangTerm>;

int count_phases(const ErlangMixture& mixture) {
  int sum = 0;
  for (const Distribution::ErlangTerm& branch : mixture) sum += branch.phases;
  return sum;
}

/// Concatenates the Erlang branches of `mixture`. Each is entered at its first phase.
PhaseType to_phase_type(const ErlangMixture& mixture) {
  PhaseType result;
  for (const Distribution::ErlangTerm& branch : mixture) {
    for (int i = 0; i < branch.phases; ++i) {
      result.phases.push_back({i == 0 ? branch.weight : 0.0, 1.0 / branch.phase_mean_s,
                               i + 1 < branch.phases ? 1.0 : 0.0});
    }
  }
  return result;
}

/// A distribution discretised at the quantiles of evenly spaced normal scores, which resolves the
/// tails as well as the centre. The values are scaled to the distribution's mean.
struct DiscretisedDistribution {
  std::vector<double> x;
  std::vector<double> log_x;
  std::vector<double> weight;
};

DiscretisedDistribution discretise(const Distribution& distribution) {
  constexpr double kMinScore = -7.0;
  constexpr double kMaxScore = 8.0;
  constexpr double kScoreStep = 0.05;
  DiscretisedDistribution sample;
  double sum = 0.0;
  double mean = 0.0;
  for (double z = kMinScore; z <= kMaxScore; z += kScoreStep) {
    const double tail = 0.5 * std::erfc(std::abs(z) / std::sqrt(2.0));
    const double x = z > 0 ? distribution.inverse_survival(tail) : distribution.quantile(tail);
    const double weight = std::exp(-0.5 * z * z);
    sample.x.push_back(x);
    sample.weight.push_back(weight);
    sum += weight;
    mean += weight * x;
  }
  for (std::size_t i = 0; i < sample.x.size(); ++i) {
    sample.weight[i] /= sum;
    sample.x[i] =
        std::max(sample.x[i] * distribution.mean() * sum / mean, 1e-12 * distribution.mean());
    sample.log_x.push_back(std::log(sample.x[i]));
  }
  return sample;
}

/// Fits a mixture of Erlang branches with given orders by expectation-maximisation (EM).
class HyperErlangFit {
 public:
  HyperErlangFit(const DiscretisedDistribution& sample, const std::vector<int>& orders)
      : sample_(&sample) {
    const std::size_t n = orders.size();
    // Space the initial means logarithmically over the range that dominates the first two moments.
    double second_moment = 0.0;
    for (std::size_t i = 0; i < sample_size(); ++i)
      second_moment += sample.weight[i] * squared(sample.x[i]);
    double weight_below = 0.0;
    double moment_above = second_moment;
    double low = sample.log_x.front();
    double high = sample.log_x.back();
    for (std::size_t i = 0; i < sample_size(); ++i) {
      if (weight_below < 0.05) low = sample.log_x[i];
      weight_below += sample.weight[i];
      if (moment_above > 0.02 * second_moment) high = sample.log_x[i];
      moment_above -= sample.weight[i] * squared(sample.x[i]);
    }
    for (std::size_t m = 0; m < n; ++m) {
      const double log_mean =
          n == 1 ? 0.5 * (low + high)
                 : low + (high - low) * static_cast<double>(m) / static_cast<double>(n - 1);
      mixture_.push_back({1.0 / static_cast<double>(n), orders[m], std::exp(log_mean) / orders[m]});
    }
    em_responsibilities_.resize(n);
  }

  void iterate(int max_iterations) {
    for (int i = 0; i < max_iterations; ++i) {
      const double previous = log_likelihood_;
      em_step();
      if (i > 10 && log_likelihood_ - previous < 1e-11 * std::abs(log_likelihood_)) return;
    }
  }

  double log_likelihood() const { return log_likelihood_; }
  /// Returns E[X^2] / E[X]^2 of the current fit.
  double normalised_second_moment() const {
    double first_moment = 0.0;
    double second_moment = 0.0;
    for (const Distribution::ErlangTerm& branch : mixture_) {
      const double k = branch.phases;
      first_moment += branch.weight * k * branch.phase_mean_s;
      second_moment += branch.weight * k * (k + 1.0) * squared(branch.phase_mean_s);
    }
    return second_moment / squared(first_moment);
  }
  /// Returns the fit without negligible branches, scaled to `mean_s`. Also matches E[X^2] / E[X]^2
  /// to `target_ratio` if moderately spreading or contracting the branch means can achieve that.
  ErlangMixture moment_matched_mixture(double mean_s, double target_ratio) const {
    ErlangMixture kept;
    double weight = 0.0;
    for (const Distribution::ErlangTerm& branch : mixture_) {
      if (branch.weight < 1e-14) continue;
      kept.push_back(branch);
      weight += branch.weight;
    }
    double mean = 0.0;
    for (Distribution::ErlangTerm& branch : kept) {
      branch.weight /= weight;
      mean += branch.weight * branch.phases * branch.phase_mean_s;
    }
    for (Distribution::ErlangTerm& branch : kept) branch.phase_mean_s *= mean_s / mean;
    // Scale each branch's deviation d from the mean by s, where a s^2 + 2 b s + c = 0.
    double a = 0.0;
    double b = 0.0;
    double c = -target_ratio;
    for (const Distribution::ErlangTerm& branch : kept) {
      const double k = branch.phases;
      const double d = k * branch.phase_mean_s / mean_s - 1.0;
      const double w = branch.weight * (1.0 + 1.0 / k);
      a += w * d * d;
      b += w * d;
      c += w;
    }
    const double s = (-b + std::sqrt(b * b - a * c)) / a;
    const bool can_match =
        std::abs(s - 1.0) < 0.5 &&
        std::all_of(kept.begin(), kept.end(), [&](const Distribution::ErlangTerm& branch) {
          return 1.0 + s * (branch.phases * branch.phase_mean_s / mean_s - 1.0) > 1e-3 * s;
        });
    for (Distribution::ErlangTerm& branch : kept) {
      if (!can_match) break;
      const double k = branch.phases;
      branch.phase_mean_s = mean_s * (1.0 + s * (k * branch.phase_mean_s / mean_s - 1.0)) / k;
    }
    return kept;
  }

 private:
  static double squared(double x) { return x * x; }
  std::size_t sample_size() const { return sample_->x.size(); }

  void em_step() {
    const std::size_t n = mixture_.size();
    std::vector<double> log_coefficient(n);
    std::vector<double> rate(n);
    std::vector<double> branch_weight(n, 0.0);
    std::vector<double> weighted_time(n, 0.0);
    for (std::size_t m = 0; m < n; ++m) {
      rate[m] = 1.0 / mixture_[m].phase_mean_s;
      log_coefficient[m] = std::log(std::max(mixture_[m].weight, 1e-300)) +
                           mixture_[m].phases * std::log(rate[m]) - std::lgamma(mixture_[m].phases);
    }
    log_likelihood_ = 0.0;
    for (std::size_t i = 0; i < sample_size(); ++i) {
      double max_log_density = -std::numeric_limits<double>::infinity();
      for (std::size_t m = 0; m < n; ++m) {
        em_responsibilities_[m] = log_coefficient[m] +
                                  (mixture_[m].phases - 1) * sample_->log_x[i] -
                                  rate[m] * sample_->x[i];
        max_log_density = std::max(max_log_density, em_responsibilities_[m]);
      }
      double sum = 0.0;
      for (std::size_t m = 0; m < n; ++m)
        sum += em_responsibilities_[m] = std::exp(em_responsibilities_[m] - max_log_density);
      log_likelihood_ += sample_->weight[i] * (max_log_density + std::log(sum));
      for (std::size_t m = 0; m < n; ++m) {
        const double w = sample_->weight[i] * em_responsibilities_[m] / sum;
        branch_weight[m] += w;
        weighted_time[m] += w * sample_->x[i];
      }
    }
    for (std::size_t m = 0; m < n; ++m) {
      mixture_[m].weight = branch_weight[m];
      if (branch_weight[m] > 1e-200)
        mixture_[m].phase_mean_s = weighted_time[m] / branch_weight[m] / mixture_[m].phases;
    }
  }

  const DiscretisedDistribution* sample_;
  ErlangMixture mixture_;
  std::vector<double> em_responsibilities_;
  double log_likelihood_ = -std::numeric_limits<double>::infinity();
};

ErlangMixture fit_hyper_erlang(const Distribution& distribution, int max_phases) {
  const DiscretisedDistribution sample = discretise(distribution);
  std::vector<std::vector<int>> candidates;
  constexpr int kMaxBranches = 16;
  for (int order = 1; order <= max_phases; order += 1 + order / 5) {
    const auto branches = static_cast<std::size_t>(std::min(max_phases / order, kMaxBranches));
    candidates.emplace_back(branches, order);
  }
  candidates.push_back({max_phases});
  // Two branches of different orders, with the higher order as either the faster or the slower.
  for (int a = 1; a < max_phases; a += 1 + a / 3) {
    for (int b = 1; a + b <= max_phases; b += 1 + b / 3) {
      if (a != b) candidates.push_back({a, b});
    }
  }
  std::vector<HyperErlangFit> fits;
  for (const std::vector<int>& orders : candidates) fits.emplace_back(sample, orders);
  // Results for queues and spares depend mainly on the first two moments, so among fits of similar
  // likelihood prefer the one that matches them.
  const double target_ratio = 1.0 + distribution.cv() * distribution.cv();
  const auto loss = [&](const HyperErlangFit& fit) {
    const double moment_error =
        std::isfinite(target_ratio) ? std::log(fit.normalised_second_moment() / target_ratio) : 0.0;
    return moment_error * moment_error - fit.log_likelihood();
  };
  const auto sort_by_loss = [&] {
    std::ranges::stable_sort(
        fits, [&](const HyperErlangFit& a, const HyperErlangFit& b) { return loss(a) < loss(b); });
  };
  for (HyperErlangFit& fit : fits) fit.iterate(60);
  sort_by_loss();
  fits.resize(std::min<std::size_t>(6, fits.size()), fits.front());
  for (HyperErlangFit& fit : fits) fit.iterate(2'000);
  sort_by_loss();
  return fits.front().moment_matched_mixture(distribution.mean(), target_ratio);
}

}  // namespace

double PhaseType::mean() const {
  double mean_remaining = 0.0;  // expected time from entering phase i to the end
  double mean = 0.0;
  for (std::size_t i = phases.size(); i-- > 0;) {
    mean_remaining = 1.0 / phases[i].rate_per_s + phases[i].continue_probability * mean_remaining;
    mean += phases[i].start_probability * mean_remaining;
  }
  return mean;
}

double PhaseType::survival(double t_s) const {
  double max_rate = 0.0;
  for (const Phase& phase : phases) max_rate = std::max(max_rate, phase.rate_per_s);
  std::vector<double> occupancy;
  for (const Phase& phase : phases) occupancy.push_back(phase.start_probability);
  const double steps = max_rate * t_s;
  double log_weight = -steps;
  double result = 0.0;
  double total_weight = 0.0;
  for (int n = 0; total_weight < 1.0 - 1e-15 && n < 10'000'000; ++n) {
    double surviving = 0.0;
    for (const double p : occupancy) surviving += p;
    const double weight = std::exp(log_weight);
    result += weight * surviving;
    total_weight += weight;
    if (surviving == 0.0 || (n > steps && weight < 1e-18)) break;
    for (std::size_t i = phases.size(); i-- > 0;) {
      const double moved = occupancy[i] * phases[i].rate_per_s / max_rate;
      occupancy[i] -= moved;
      if (i + 1 < phases.size()) occupancy[i + 1] += moved * phases[i].continue_probability;
    }
    log_weight += std::log(steps / (n + 1));
  }
  return result;
}

std::optional<PhaseType> exact_phase_type(const Distribution& distribution, int max_phases) {
  const std::optional<ErlangMixture> mixture = distribution.as_erlang_mixture();
  if (!mixture || count_phases(*mixture) > max_phases) return std::nullopt;
  return to_phase_type(*mixture);
}

PhaseType fit_phase_type(const Distribution& distribution, int max_phases) {
  CHECK(max_phases >= 1, "{} phases", max_phases);
  const double mean_s = distribution.mean();
  CHECK(mean_s > 0 && std::isfinite(mean_s), "the mean of {} is {}", distribution.to_string(),
        mean_s);
  if (const std::optional<PhaseType> exact = exact_phase_type(distribution, max_phases))
    return *exact;
  if (max_phases == 1) return {{{1.0, 1.0 / mean_s, 0.0}}};
  static std::mutex mutex;
  static std::map<std::pair<std::string, int>, PhaseType> cache;
  const std::lock_guard<std::mutex> lock(mutex);
  const auto [it, inserted] = cache.try_emplace({distribution.to_string(), max_phases});
  if (inserted) it->second = to_phase_type(fit_hyper_erlang(distribution, max_phases));
  return it->second;
}

}  // namespace nines
