#include "engine/random/distribution.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

#include <fmt/format.h>
#include <boost/math/distributions/lognormal.hpp>
#include <boost/math/special_functions/erf.hpp>
#include <boost/math/special_functions/gamma.hpp>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/random/arithmetic.hpp"
#include "engine/random/numerics.hpp"

namespace nines {
namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();

class Exponential final : public Distribution {
 public:
  explicit Exponential(double mean_s) : mean_s_(mean_s) {}
  double mean() const override { return mean_s_; }
  double cv() const override { return 1.0; }
  double cdf(double t) const override { return t <= 0 ? 0.0 : -std::expm1(-t / mean_s_); }
  double survival(double t) const override { return t <= 0 ? 1.0 : std::exp(-t / mean_s_); }
  double quantile(double p) const override { return -mean_s_ * std::log1p(-p); }
  double inverse_survival(double q) const override { return draw(q); }
  double tail_integral(double t) const override { return mean_s_ * survival(t); }
  double draw(double u) const override { return -mean_s_ * arithmetic::log(u); }
  void draw_many(double* u, std::size_t count, const SimdKernels& kernels) const override {
    kernels.log(u, count);
    for (std::size_t i = 0; i < count; ++i) u[i] = -mean_s_ * u[i];
  }
  double draw_residual(double, double u) const override { return draw(u); }
  double draw_stationary_residual(double u) const override { return draw(u); }
  std::optional<double> memoryless_rate() const override { return 1.0 / mean_s_; }
  std::optional<std::vector<ErlangTerm>> as_erlang_mixture() const override {
    return {{{1.0, 1, mean_s_}}};
  }
  std::string to_string() const override { return fmt::format("exponential(mean={}s)", mean_s_); }

 private:
  double mean_s_;
};

class Weibull final : public Distribution {
 public:
  Weibull(double shape, double scale_s) : shape_(shape), scale_s_(scale_s) {}
  double mean() const override { return scale_s_ * std::tgamma(1.0 + 1.0 / shape_); }
  double cv() const override {
    const double first_moment = std::tgamma(1.0 + 1.0 / shape_);
    return std::sqrt(
        std::max(0.0, std::tgamma(1.0 + 2.0 / shape_) / (first_moment * first_moment) - 1.0));
  }
  double cdf(double t) const override { return t <= 0 ? 0.0 : -std::expm1(-cumulative_hazard(t)); }
  double survival(double t) const override {
    return t <= 0 ? 1.0 : std::exp(-cumulative_hazard(t));
  }
  double quantile(double p) const override {
    return scale_s_ * std::pow(-std::log1p(-p), 1.0 / shape_);
  }
  double inverse_survival(double q) const override { return draw(q); }
  double tail_integral(double t) const override {
    if (t <= 0) return mean() - t;
    return mean() * boost::math::gamma_q(1.0 / shape_, cumulative_hazard(t), BoostPolicy());
  }
  double draw(double u) const override {
    return scale_s_ * arithmetic::exp(arithmetic::log(-arithmetic::log(u)) / shape_);
  }
  void draw_many(double* u, std::size_t count, const SimdKernels& kernels) const override {
    kernels.log(u, count);
    for (std::size_t i = 0; i < count; ++i) u[i] = -u[i];
    kernels.log(u, count);
    for (std::size_t i = 0; i < count; ++i) u[i] = u[i] / shape_;
    kernels.exp(u, count);
    for (std::size_t i = 0; i < count; ++i) u[i] = scale_s_ * u[i];
  }
  double draw_residual(double age, double u) const override {
    if (age <= 0) return draw(u);
    // Equals scale * ((age/scale)^k - log u)^(1/k) - age, rearranged to avoid cancellation when the
    // remainder is short compared with the age.
    const double hazard_so_far = arithmetic::exp(shape_ * arithmetic::log(age / scale_s_));
    return age * arithmetic::expm1(arithmetic::log1p(-arithmetic::log(u) / hazard_so_far) / shape_);
  }
  std::string to_string() const override {
    return fmt::format("weibull(shape={} scale={}s)", shape_, scale_s_);
  }

 private:
  double cumulative_hazard(double t) const { return std::pow(t / scale_s_, shape_); }
  double shape_;
  double scale_s_;
};

class Lognormal final : public Distribution {
 public:
  Lognormal(double median_s, double sigma)
      : median_s_(median_s), mu_(arithmetic::log(median_s)), sigma_(sigma) {}
  double mean() const override { return median_s_ * std::exp(0.5 * sigma_ * sigma_); }
  double cv() const override { return std::sqrt(std::expm1(sigma_ * sigma_)); }
  double cdf(double t) const override { return t <= 0 ? 0.0 : normal_cdf(z_score(t)); }
  double survival(double t) const override { return t <= 0 ? 1.0 : normal_cdf(-z_score(t)); }
  double quantile(double p) const override {
    return median_s_ * std::exp(sigma_ * arithmetic::normal_quantile(p));
  }
  double inverse_survival(double q) const override { return draw(q); }
  double tail_integral(double t) const override {
    if (t <= 0) return mean() - t;
    return mean() * normal_cdf(sigma_ - z_score(t)) - t * normal_cdf(-z_score(t));
  }
  double draw(double u) const override {
    return arithmetic::exp(mu_ - sigma_ * arithmetic::normal_quantile(u));
  }
  void draw_many(double* u, std::size_t count, const SimdKernels& kernels) const override {
    for (std::size_t i = 0; i < count; ++i) {
      u[i] = mu_ - sigma_ * arithmetic::normal_quantile(u[i]);
    }
    kernels.exp(u, count);
  }
  std::string to_string() const override {
    return fmt::format("lognormal(median={}s sigma={})", median_s_, sigma_);
  }

 private:
  double z_score(double t) const { return (std::log(t) - std::log(median_s_)) / sigma_; }
  static double normal_cdf(double z) {
    return 0.5 * boost::math::erfc(-z / std::sqrt(2.0), BoostPolicy());
  }
  double median_s_;
  double mu_;
  double sigma_;
};

class Gamma final : public Distribution {
 public:
  Gamma(double shape, double scale_s) : shape_(shape), scale_s_(scale_s) {}
  double mean() const override { return shape_ * scale_s_; }
  std::optional<std::vector<ErlangTerm>> as_erlang_mixture() const override {
    if (shape_ != std::floor(shape_) || shape_ > 1000.0) return std::nullopt;
    return {{{1.0, static_cast<int>(shape_), scale_s_}}};
  }
  double cv() const override { return 1.0 / std::sqrt(shape_); }
  double cdf(double t) const override {
    return t <= 0 ? 0.0 : boost::math::gamma_p(shape_, t / scale_s_, BoostPolicy());
  }
  double survival(double t) const override {
    return t <= 0 ? 1.0 : boost::math::gamma_q(shape_, t / scale_s_, BoostPolicy());
  }
  double quantile(double p) const override {
    return scale_s_ * boost::math::gamma_p_inv(shape_, p, BoostPolicy());
  }
  double inverse_survival(double q) const override {
    return scale_s_ * boost::math::gamma_q_inv(shape_, q, BoostPolicy());
  }
  double tail_integral(double t) const override {
    if (t <= 0) return mean() - t;
    const double x = t / scale_s_;
    return mean() * boost::math::gamma_q(shape_ + 1.0, x, BoostPolicy()) -
           t * boost::math::gamma_q(shape_, x, BoostPolicy());
  }
  std::string to_string() const override {
    return fmt::format("gamma(shape={} scale={}s)", shape_, scale_s_);
  }

 private:
  double shape_;
  double scale_s_;
};

class Deterministic final : public Distribution {
 public:
  explicit Deterministic(double value_s) : value_s_(value_s) {}
  double mean() const override { return value_s_; }
  double cv() const override { return 0.0; }
  double cdf(double t) const override { return t >= value_s_ ? 1.0 : 0.0; }
  double survival(double t) const override { return t >= value_s_ ? 0.0 : 1.0; }
  double inverse_survival(double) const override { return value_s_; }
  double tail_integral(double t) const override { return std::max(0.0, value_s_ - t); }
  void draw_many(double* u, std::size_t count, const SimdKernels&) const override {
    std::fill(u, u + count, value_s_);
  }
  double draw_residual(double age, double) const override { return std::max(0.0, value_s_ - age); }
  double draw_stationary_residual(double u) const override { return u * value_s_; }
  ImportanceSample draw_importance_sample(double, std::uint64_t, SamplingDensity,
                                          Tail) const override {
    return {mean(), 1.0};
  }
  std::string to_string() const override { return fmt::format("deterministic({}s)", value_s_); }

 private:
  double value_s_;
};

class Uniform final : public Distribution {
 public:
  Uniform(double low_s, double high_s) : low_s_(low_s), high_s_(high_s) {}
  double mean() const override { return 0.5 * (low_s_ + high_s_); }
  double cv() const override { return (high_s_ - low_s_) / std::sqrt(12.0) / mean(); }
  double cdf(double t) const override {
    return std::clamp((t - low_s_) / (high_s_ - low_s_), 0.0, 1.0);
  }
  double survival(double t) const override {
    return std::clamp((high_s_ - t) / (high_s_ - low_s_), 0.0, 1.0);
  }
  double inverse_survival(double q) const override { return high_s_ - q * (high_s_ - low_s_); }
  double tail_integral(double t) const override {
    if (t <= low_s_) return mean() - t;
    const double remaining = std::max(0.0, high_s_ - t);
    return 0.5 * remaining * remaining / (high_s_ - low_s_);
  }
  void draw_many(double* u, std::size_t count, const SimdKernels&) const override {
    for (std::size_t i = 0; i < count; ++i) u[i] = inverse_survival(u[i]);
  }
  double draw_residual(double age, double u) const override {
    if (age <= low_s_) return draw(u) - age;
    return std::max(0.0, (high_s_ - age) * (1.0 - u));
  }
  std::string to_string() const override {
    return fmt::format("uniform({}s {}s)", low_s_, high_s_);
  }

 private:
  double low_s_;
  double high_s_;
};

/// P(X > t) = ((high - t) / (high - low))^count.
class MinOfUniforms final : public Distribution {
 public:
  MinOfUniforms(int count, double low_s, double high_s)
      : uniform_count_(count), low_s_(low_s), high_s_(high_s) {}
  double mean() const override { return low_s_ + width() / (uniform_count_ + 1.0); }
  double cv() const override {
    const double n = uniform_count_;
    return width() * std::sqrt(n / (n + 2.0)) / (n + 1.0) / mean();
  }
  double cdf(double t) const override { return 1.0 - survival(t); }
  double survival(double t) const override {
    return std::pow(std::clamp((high_s_ - t) / width(), 0.0, 1.0), uniform_count_);
  }
  double inverse_survival(double q) const override {
    return high_s_ - std::pow(q, 1.0 / uniform_count_) * width();
  }
  double tail_integral(double t) const override {
    if (t <= low_s_) return mean() - t;
    return std::max(0.0, high_s_ - t) * survival(t) / (uniform_count_ + 1.0);
  }
  std::string to_string() const override {
    return fmt::format("least of {} uniform({}s {}s)", uniform_count_, low_s_, high_s_);
  }

 private:
  double width() const { return high_s_ - low_s_; }
  int uniform_count_;
  double low_s_;
  double high_s_;
};

class Triangular final : public Distribution {
 public:
  Triangular(double low_s, double mode_s, double high_s)
      : low_s_(low_s), mode_s_(mode_s), high_s_(high_s) {}
  double mean() const override { return (low_s_ + mode_s_ + high_s_) / 3.0; }
  double cv() const override {
    const double a = low_s_, m = mode_s_, b = high_s_;
    return std::sqrt((a * a + m * m + b * b - a * m - a * b - m * b) / 18.0) / mean();
  }
  double cdf(double t) const override {
    if (t <= low_s_) return 0.0;
    if (t >= high_s_) return 1.0;
    if (t <= mode_s_) return square(t - low_s_) / left_cdf_denominator();
    return 1.0 - square(high_s_ - t) / right_cdf_denominator();
  }
  double survival(double t) const override {
    if (t <= low_s_) return 1.0;
    if (t >= high_s_) return 0.0;
    if (t <= mode_s_) return 1.0 - square(t - low_s_) / left_cdf_denominator();
    return square(high_s_ - t) / right_cdf_denominator();
  }
  double inverse_survival(double q) const override {
    const double q_at_mode = (high_s_ - mode_s_) / (high_s_ - low_s_);
    if (q <= q_at_mode) return high_s_ - std::sqrt(q * right_cdf_denominator());
    return low_s_ + std::sqrt((1.0 - q) * left_cdf_denominator());
  }
  double tail_integral(double t) const override {
    if (t <= low_s_) return mean() - t;
    if (t >= high_s_) return 0.0;
    if (t >= mode_s_) return cube(high_s_ - t) / (3.0 * right_cdf_denominator());
    const double below_mode =
        (mode_s_ - t) - (left_cdf_denominator() > 0 ? (cube(mode_s_ - low_s_) - cube(t - low_s_)) /
                                                          (3.0 * left_cdf_denominator())
                                                    : 0.0);
    return below_mode + (right_cdf_denominator() > 0
                             ? cube(high_s_ - mode_s_) / (3.0 * right_cdf_denominator())
                             : 0.0);
  }
  std::string to_string() const override {
    return fmt::format("triangular({}s {}s {}s)", low_s_, mode_s_, high_s_);
  }

 private:
  static double square(double x) { return x * x; }
  static double cube(double x) { return x * x * x; }
  double left_cdf_denominator() const { return (high_s_ - low_s_) * (mode_s_ - low_s_); }
  double right_cdf_denominator() const { return (high_s_ - low_s_) * (high_s_ - mode_s_); }
  double low_s_;
  double mode_s_;
  double high_s_;
};

class Never final : public Distribution {
 public:
  double mean() const override { return kInfinity; }
  double cv() const override { return 0.0; }
  double cdf(double) const override { return 0.0; }
  double survival(double) const override { return 1.0; }
  double inverse_survival(double) const override { return kInfinity; }
  double tail_integral(double) const override { return kInfinity; }
  double draw_residual(double, double) const override { return kInfinity; }
  double draw_stationary_residual(double) const override { return kInfinity; }
  std::optional<double> memoryless_rate() const override { return 0.0; }
  bool has_density() const override { return true; }
  std::string to_string() const override { return "never"; }
};

bool is_positive_and_finite(double x) { return x > 0 && std::isfinite(x); }

constexpr double kDeepTailShare = 0.3;  // chance that `draw_tail_probability` returns v^7, not v^2

}  // namespace

double tail_proposal_density(double u) {
  return (1.0 - kDeepTailShare) * 0.5 / std::sqrt(u) +
         kDeepTailShare / 7.0 * arithmetic::exp(-6.0 / 7.0 * arithmetic::log(u));
}

double draw_tail_probability(std::uint64_t key) {
  const double v = to_uniform(hash_mix(key, 1));
  const double square = v * v;
  return to_uniform(hash_mix(key, 2)) < kDeepTailShare ? square * square * square * v : square;
}

ImportanceSample Distribution::draw_importance_sample(double now_s, std::uint64_t key,
                                                      SamplingDensity source, Tail tail) const {
  const double u = source == SamplingDensity::original ? to_uniform(hash_mix(key, 1))
                                                       : draw_tail_probability(key);
  const double survival = tail == Tail::long_times ? u : 1.0 - std::max(u, 0x1p-53);
  return {draw_at(now_s, survival), tail_proposal_density(u)};
}

void Distribution::draw_many(double* values, std::size_t count, const SimdKernels&) const {
  for (std::size_t i = 0; i < count; ++i) values[i] = draw(values[i]);
}

double Distribution::draw_residual(double age_s, double u) const {
  if (age_s <= 0) return draw(u);
  const double survival_at_age = survival(age_s);
  if (survival_at_age > kMinSurvival)
    return std::max(0.0, inverse_survival(u * survival_at_age) - age_s);
  // Deep in the tail, the hazard rate is about P(X > t) / tail_integral(t). Both have underflowed
  // at `age_s`, so use the rate at the last age where they are still accurate.
  const double last_age_s = inverse_survival(kMinSurvival);
  const double edge_tail_integral = tail_integral(last_age_s);
  return edge_tail_integral > 0 ? -arithmetic::log(u) * edge_tail_integral / survival(last_age_s)
                                : 0.0;
}

double Distribution::draw_stationary_residual(double u) const {
  const double mean_s = mean();
  return find_root_of_decreasing([&](double t) { return tail_integral(t) - u * mean_s; }, 0.0,
                                 mean_s);
}

DistributionPtr exponential(double mean_s) {
  CHECK(is_positive_and_finite(mean_s), "exponential mean {}", mean_s);
  return std::make_shared<Exponential>(mean_s);
}

DistributionPtr weibull(double shape, double scale_s) {
  CHECK(is_positive_and_finite(shape) && is_positive_and_finite(scale_s), "weibull {} {}", shape,
        scale_s);
  return std::make_shared<Weibull>(shape, scale_s);
}

DistributionPtr lognormal(double median_s, double sigma) {
  CHECK(is_positive_and_finite(median_s) && is_positive_and_finite(sigma), "lognormal {} {}",
        median_s, sigma);
  return std::make_shared<Lognormal>(median_s, sigma);
}

DistributionPtr gamma_distribution(double shape, double scale_s) {
  CHECK(is_positive_and_finite(shape) && is_positive_and_finite(scale_s), "gamma {} {}", shape,
        scale_s);
  return std::make_shared<Gamma>(shape, scale_s);
}

DistributionPtr deterministic(double value_s) {
  CHECK(value_s >= 0 && std::isfinite(value_s), "deterministic {}", value_s);
  return std::make_shared<Deterministic>(value_s);
}

DistributionPtr uniform(double low_s, double high_s) {
  CHECK(low_s >= 0 && high_s > low_s && std::isfinite(high_s), "uniform {} {}", low_s, high_s);
  return std::make_shared<Uniform>(low_s, high_s);
}

DistributionPtr min_of_uniforms(int count, double low_s, double high_s) {
  CHECK(count >= 1 && low_s >= 0 && low_s < high_s && std::isfinite(high_s),
        "the least of {} uniform between {} and {}", count, low_s, high_s);
  return std::make_shared<MinOfUniforms>(count, low_s, high_s);
}

DistributionPtr triangular(double low_s, double mode_s, double high_s) {
  CHECK(low_s >= 0 && mode_s >= low_s && high_s >= mode_s && high_s > low_s, "triangular {} {} {}",
        low_s, mode_s, high_s);
  return std::make_shared<Triangular>(low_s, mode_s, high_s);
}

DistributionPtr never() {
  static const DistributionPtr distribution = std::make_shared<Never>();
  return distribution;
}

}  // namespace nines
