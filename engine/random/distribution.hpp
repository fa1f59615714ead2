// Probability distributions of times, in seconds, such as times to failure and repair times.
//
// This folder also has the counter-based random numbers (random.hpp), their vectorised form
// (simd_kernels.hpp), and response times of queues (response.hpp).
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/random/simd_kernels.hpp"

namespace nines {

/// Whether `draw_importance_sample` uses the distribution itself or a heavier-tailed proposal.
enum class SamplingDensity : std::uint8_t { original, tail_proposal };

/// The end of a distribution that the tail proposal favours.
enum class Tail : std::uint8_t { long_times, short_times };

struct ImportanceSample {
  double value_s = 0.0;
  double proposal_density_ratio =
      1.0;  ///< proposal density divided by original density, at this draw
};

/// Returns the density of the default tail proposal at the tail probability u = P(X > value). The
/// proposal mixes u = v^2 and u = v^7 for uniform v, so one draw in 25 has u < 1e-6.
double tail_proposal_density(double u);
/// Draws u = P(X > value) with density `tail_proposal_density`, which favours small u (long times).
double draw_tail_probability(std::uint64_t key);

/// The distribution of a non-negative time X. Immutable and shared by all threads.
///
/// `draw` inverts the survival function and uses exactly one uniform number, so random streams stay
/// aligned between designs (common random numbers). For reproducibility, draws use
/// nines::arithmetic or, where they need the system's maths library (gamma), are never vectorised.
class Distribution {
 public:
  virtual ~Distribution() = default;

  /// One weighted Erlang distribution in a mixture.
  struct ErlangTerm {
    double weight;
    int phases;
    double phase_mean_s;
  };

  /// Returns the mean in seconds; infinity for `never`.
  virtual double mean() const = 0;
  /// Returns the coefficient of variation: standard deviation / mean.
  virtual double cv() const = 0;
  virtual double cdf(double t_s) const = 0;
  /// Returns P(X > t), accurately even where `cdf` is close to 1.
  virtual double survival(double t_s) const = 0;
  /// Returns the smallest t with P(X > t) <= q, for q in (0, 1). Accurate for tiny q.
  virtual double inverse_survival(double q) const = 0;
  /// Returns the smallest t with P(X <= t) >= p, for p in (0, 1).
  virtual double quantile(double p) const { return inverse_survival(1.0 - p); }
  /// Returns the integral of P(X > x) over x > t, in seconds.
  virtual double tail_integral(double t_s) const = 0;

  /// Turns a uniform number `u` in (0, 1) into a sample.
  virtual double draw(double u) const { return inverse_survival(u); }
  /// Draws a duration that begins at `now_s`. Time 0 of a run is Monday, 00:00.
  virtual double draw_at(double /*now_s*/, double u) const { return draw(u); }
  /// True if the result of `draw_at` depends on `now_s`.
  virtual bool depends_on_start_time() const { return false; }
  /// Replaces each uniform number in `values` with its sample, bit-identical to `draw`.
  virtual void draw_many(double* values, std::size_t count, const SimdKernels& kernels) const;
  /// Draws the remaining lifetime at `age_s`: X - age, given X > age. If P(X > age) underflows,
  /// returns 0 for a bounded distribution, and otherwise extrapolates the hazard rate.
  virtual double draw_residual(double age_s, double u) const;
  /// Draws the remaining lifetime at a random instant of a stationary renewal process, whose
  /// density is P(X > t) / mean (Cox, "Renewal Theory", 1962, section 5.2).
  virtual double draw_stationary_residual(double u) const;

  /// Draws a time for importance sampling, with random numbers derived from `key`. The tail
  /// proposal favours the times in `tail` and the rare terms of a mixture.
  virtual ImportanceSample draw_importance_sample(double now_s, std::uint64_t key,
                                                  SamplingDensity source, Tail tail) const;
  /// Returns a time that almost no draw exceeds, even from the rarest term of a mixture.
  virtual double practical_max_s() const { return inverse_survival(1e-9); }
  /// False if some single value has a positive probability, as in a constant or a table of samples.
  virtual bool has_density() const { return cv() > 0; }

  /// Returns the rate per second of an exponential distribution, 0 for `never`, else nullopt.
  virtual std::optional<double> memoryless_rate() const { return std::nullopt; }

  /// Returns the terms if the distribution is exactly a mixture of Erlang distributions (and hence
  /// of phase type), else nullopt.
  virtual std::optional<std::vector<ErlangTerm>> as_erlang_mixture() const { return std::nullopt; }

  /// Formats the distribution in topology syntax at full precision: equal strings imply equality.
  virtual std::string to_string() const = 0;
};

using DistributionPtr = std::shared_ptr<const Distribution>;

/// The factories below abort on invalid arguments; the topology parser rejects those earlier.
DistributionPtr exponential(double mean_s);
/// P(X > t) = exp(-(t / scale)^shape).
DistributionPtr weibull(double shape, double scale_s);
/// log X is normal with mean log(median_s) and standard deviation `sigma`.
DistributionPtr lognormal(double median_s, double sigma);
/// The mean is shape * scale_s. An integer shape gives an Erlang distribution.
DistributionPtr gamma_distribution(double shape, double scale_s);
DistributionPtr deterministic(double value_s);
DistributionPtr uniform(double low_s, double high_s);
/// Returns the minimum of `count` independent uniform(low_s, high_s) times.
DistributionPtr min_of_uniforms(int count, double low_s, double high_s);
DistributionPtr triangular(double low_s, double mode_s, double high_s);
DistributionPtr shifted(double offset_s, DistributionPtr distribution);
/// Returns `distribution` plus an independent uniform(0, jitter_s) time.
DistributionPtr with_jitter(DistributionPtr distribution, double jitter_s);
/// Returns `distribution` conditioned on X <= max_s, which must have a positive probability.
DistributionPtr truncated(DistributionPtr distribution, double max_s);
struct MixtureTerm {
  double weight;  ///< positive; the weights of a mixture sum to 1
  DistributionPtr distribution;
};
/// Picks one of `terms` at random by weight. Exponential terms give a hyperexponential.
DistributionPtr mixture(std::vector<MixtureTerm> terms);
/// Picks one of `samples_s`, each with equal probability.
DistributionPtr empirical(std::vector<double> samples_s);
/// Returns an infinite time, for events that never happen.
DistributionPtr never();

}  // namespace nines
