// Distributions derived from others: shifted, jittered, truncated, and mixtures.
#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"
#include "engine/random/distribution.hpp"
#include "engine/random/numerics.hpp"

namespace nines {
namespace {

class Shifted final : public Distribution {
 public:
  Shifted(double offset_s, DistributionPtr distribution)
      : offset_s_(offset_s), base_(std::move(distribution)) {}
  double mean() const override { return offset_s_ + base_->mean(); }
  double cv() const override { return base_->cv() * base_->mean() / mean(); }
  double cdf(double t) const override { return t < offset_s_ ? 0.0 : base_->cdf(t - offset_s_); }
  double survival(double t) const override {
    return t < offset_s_ ? 1.0 : base_->survival(t - offset_s_);
  }
  double quantile(double p) const override { return offset_s_ + base_->quantile(p); }
  double inverse_survival(double q) const override {
    return offset_s_ + base_->inverse_survival(q);
  }
  double tail_integral(double t) const override {
    return t <= offset_s_ ? mean() - t : base_->tail_integral(t - offset_s_);
  }
  double draw(double u) const override { return offset_s_ + base_->draw(u); }
  double draw_at(double now, double u) const override {
    return offset_s_ + base_->draw_at(now + offset_s_, u);
  }
  bool depends_on_start_time() const override { return base_->depends_on_start_time(); }
  ImportanceSample draw_importance_sample(double now_s, std::uint64_t key, SamplingDensity source,
                                          Tail tail) const override {
    const ImportanceSample inner =
        base_->draw_importance_sample(now_s + offset_s_, key, source, tail);
    return {offset_s_ + inner.value_s, inner.proposal_density_ratio};
  }
  double practical_max_s() const override { return offset_s_ + base_->practical_max_s(); }
  bool has_density() const override { return base_->has_density(); }
  void draw_many(double* u, std::size_t count, const SimdKernels& kernels) const override {
    base_->draw_many(u, count, kernels);
    for (std::size_t i = 0; i < count; ++i) u[i] = offset_s_ + u[i];
  }
  double draw_residual(double age, double u) const override {
    return age <= offset_s_ ? (offset_s_ - age) + base_->draw(u)
                            : base_->draw_residual(age - offset_s_, u);
  }
  std::string to_string() const override {
    return fmt::format("shifted({}s {})", offset_s_, base_->to_string());
  }

 private:
  double offset_s_;
  DistributionPtr base_;
};

class Jittered final : public Distribution {
 public:
  Jittered(DistributionPtr distribution, double jitter_s)
      : base_(std::move(distribution)),
        jitter_s_(jitter_s),
        base_median_s_(base_->inverse_survival(0.5)),
        base_width_s_(2.0 * (base_->inverse_survival(0.25) - base_->inverse_survival(0.75))) {}
  double mean() const override { return base_->mean() + 0.5 * jitter_s_; }
  double cv() const override {
    return std::hypot(base_->cv() * base_->mean(), jitter_s_ / std::sqrt(12.0)) / mean();
  }
  double cdf(double t) const override { return 1.0 - survival(t); }
  /// Averages P(X > t - u) over u in [0, jitter_s]. For large t, where the difference of tail
  /// integrals would cancel, uses the midpoint instead.
  double survival(double t) const override {
    if (jitter_s_ < 1e-7 * t) return base_->survival(t - 0.5 * jitter_s_);
    if (std::isinf(base_->mean())) {  // the tail integrals would be infinite too
      const auto base_survival = [&](double u) { return t > u ? base_->survival(t - u) : 1.0; };
      return integrate_piecewise(base_survival, jitter_s_) / jitter_s_;
    }
    return std::clamp((base_tail_integral(t - jitter_s_) - base_tail_integral(t)) / jitter_s_, 0.0,
                      1.0);
  }
  double inverse_survival(double q) const override {
    const double guess_s = inverse_survival_if_base_is_uniform(q);
    if (std::isfinite(guess_s) && std::fabs(survival(guess_s) - q) < 1e-12 * std::min(q, 1.0 - q))
      return guess_s;
    const double low = base_->inverse_survival(q);
    if (std::isinf(low)) return low;
    return find_root_of_decreasing([&](double t) { return survival(t) - q; }, low, low + jitter_s_);
  }
  double tail_integral(double t) const override {
    return integrate_piecewise([&](double u) { return base_tail_integral(t - u); }, jitter_s_) /
           jitter_s_;
  }
  std::string to_string() const override {
    return fmt::format("spread({} over {}s)", base_->to_string(), jitter_s_);
  }

 private:
  /// The sum of two uniform times has a trapezoidal density.
  double inverse_survival_if_base_is_uniform(double q) const {
    const auto [narrow_s, wide_s] = std::minmax(base_width_s_, jitter_s_);
    const double max_s = base_median_s_ + 0.5 * base_width_s_ + jitter_s_;
    const double slope_share = 0.5 * narrow_s / wide_s;
    if (q < slope_share) return max_s - std::sqrt(2.0 * narrow_s * wide_s * q);
    if (q <= 1.0 - slope_share) return max_s - 0.5 * narrow_s - q * wide_s;
    return max_s - narrow_s - wide_s + std::sqrt(2.0 * narrow_s * wide_s * (1.0 - q));
  }
  double base_tail_integral(double t) const {
    return t <= 0 ? base_->mean() - t : base_->tail_integral(t);
  }
  DistributionPtr base_;
  double jitter_s_;
  double base_median_s_;
  double base_width_s_;  ///< twice the interquartile range
};

class Truncated final : public Distribution {
 public:
  Truncated(DistributionPtr distribution, double max_s)
      : base_(std::move(distribution)),
        max_s_(max_s),
        probability_above_max_(base_->survival(max_s)),
        probability_below_max_(base_->cdf(max_s)) {}
  double mean() const override { return tail_integral(0.0); }
  double cv() const override {
    const double second_moment =
        integrate_piecewise([&](double t) { return 2.0 * t * survival(t); }, max_s_);
    return std::sqrt(std::max(0.0, second_moment - mean() * mean())) / mean();
  }
  double cdf(double t) const override {
    return t >= max_s_ ? 1.0 : base_->cdf(t) / probability_below_max_;
  }
  double survival(double t) const override {
    return t >= max_s_ ? 0.0
                       : (base_->survival(t) - probability_above_max_) / probability_below_max_;
  }
  double inverse_survival(double q) const override {
    return std::min(max_s_,
                    base_->inverse_survival(q * probability_below_max_ + probability_above_max_));
  }
  double tail_integral(double t) const override {
    if (t >= max_s_) return 0.0;
    const double integral_to_max = base_->tail_integral(t) - base_->tail_integral(max_s_);
    return std::max(0.0, integral_to_max - (max_s_ - t) * probability_above_max_) /
           probability_below_max_;
  }
  std::string to_string() const override {
    return fmt::format("at_most({} {}s)", base_->to_string(), max_s_);
  }

 private:
  DistributionPtr base_;
  double max_s_;
  double probability_above_max_;
  double probability_below_max_;
};

class Mixture final : public Distribution {
 public:
  explicit Mixture(std::vector<MixtureTerm> terms) : terms_(std::move(terms)) {
    // The tail proposal picks a term half uniformly, half in proportion to its share of the mean.
    const auto finite_mean = [](const Distribution& distribution) {
      return std::clamp(distribution.mean(), 1e-9, 1e9);
    };
    const double total = weighted_sum(finite_mean);
    for (const MixtureTerm& term : terms_) {
      tail_proposal_weights_.push_back(0.5 / static_cast<double>(terms_.size()) +
                                       0.5 * term.weight * finite_mean(*term.distribution) / total);
    }
  }
  std::optional<std::vector<ErlangTerm>> as_erlang_mixture() const override {
    std::vector<ErlangTerm> result;
    for (const MixtureTerm& term : terms_) {
      const auto inner = term.distribution->as_erlang_mixture();
      if (!inner) return std::nullopt;
      for (const ErlangTerm& p : *inner) {
        result.push_back({term.weight * p.weight, p.phases, p.phase_mean_s});
      }
    }
    return result;
  }
  double mean() const override {
    return weighted_sum([](const Distribution& distribution) { return distribution.mean(); });
  }
  double cv() const override {
    const double second_moment = weighted_sum([](const Distribution& distribution) {
      const double std_dev = distribution.cv() * distribution.mean();
      return distribution.mean() * distribution.mean() + std_dev * std_dev;
    });
    return std::sqrt(std::max(0.0, second_moment - mean() * mean())) / mean();
  }
  double cdf(double t) const override {
    return weighted_sum([t](const Distribution& distribution) { return distribution.cdf(t); });
  }
  double survival(double t) const override {
    return weighted_sum([t](const Distribution& distribution) { return distribution.survival(t); });
  }
  double inverse_survival(double q) const override {
    double low = HUGE_VAL;
    double high = 0.0;
    for (const MixtureTerm& term : terms_) {
      const double t = term.distribution->inverse_survival(q);
      low = std::min(low, t);
      high = std::max(high, t);
    }
    if (!(low < high)) return low;
    if (std::isinf(high)) {  // one of the terms is `never`
      constexpr double kForever_s = 1e30;
      high = std::max(1.0, low);
      while (high < kForever_s && survival(high) > q) high *= 2.0;
      if (high >= kForever_s) return HUGE_VAL;
    }
    return find_root_of_decreasing([&](double t) { return survival(t) - q; }, low, high);
  }
  double tail_integral(double t) const override {
    return weighted_sum(
        [t](const Distribution& distribution) { return distribution.tail_integral(t); });
  }
  /// Uses the composition method with one uniform number: `u` picks the term, and its rescaled
  /// remainder, again uniform, draws from that term. Monotone within each term.
  double draw(double u) const override {
    return draw_from_term(u, [](const Distribution& distribution, double rescaled_u) {
      return distribution.draw(rescaled_u);
    });
  }
  double draw_at(double now, double u) const override {
    return draw_from_term(u, [now](const Distribution& distribution, double rescaled_u) {
      return distribution.draw_at(now, rescaled_u);
    });
  }
  bool depends_on_start_time() const override {
    return std::any_of(terms_.begin(), terms_.end(), [](const MixtureTerm& term) {
      return term.distribution->depends_on_start_time();
    });
  }
  ImportanceSample draw_importance_sample(double now_s, std::uint64_t key, SamplingDensity source,
                                          Tail tail) const override {
    double remaining = to_uniform(hash_mix(key, 1));
    std::size_t i = 0;
    for (; i + 1 < terms_.size(); ++i) {
      remaining -=
          source == SamplingDensity::original ? terms_[i].weight : tail_proposal_weights_[i];
      if (remaining < 0) break;
    }
    const ImportanceSample inner =
        terms_[i].distribution->draw_importance_sample(now_s, hash_mix(key, 2), source, tail);
    return {inner.value_s,
            inner.proposal_density_ratio * tail_proposal_weights_[i] / terms_[i].weight};
  }
  double practical_max_s() const override {
    double longest_s = 0.0;
    for (const MixtureTerm& term : terms_)
      longest_s = std::max(longest_s, term.distribution->practical_max_s());
    return longest_s;
  }
  bool has_density() const override {
    return std::all_of(terms_.begin(), terms_.end(),
                       [](const MixtureTerm& term) { return term.distribution->has_density(); });
  }
  double draw_residual(double age, double u) const override {
    const double survival_at_age = survival(age);
    if (!(survival_at_age > kMinSurvival)) return terms_.back().distribution->draw_residual(age, u);
    double remaining = u * survival_at_age;
    const MixtureTerm* last = nullptr;
    for (const MixtureTerm& term : terms_) {
      const double weight = term.weight * term.distribution->survival(age);
      if (!(weight > 0)) continue;
      last = &term;
      if (remaining < weight)
        return term.distribution->draw_residual(age, clamp_to_unit(remaining / weight));
      remaining -= weight;
    }
    return last->distribution->draw_residual(age, clamp_to_unit(1.0));
  }
  std::string to_string() const override {
    std::string out = "mixture(";
    for (const MixtureTerm& term : terms_) {
      fmt::format_to(std::back_inserter(out), "{}{}%={}", out.back() == '(' ? "" : " ",
                     term.weight * 100.0, term.distribution->to_string());
    }
    return out + ")";
  }

 private:
  template <class Draw>
  double draw_from_term(double u, Draw draw) const {
    for (const MixtureTerm& term : terms_) {
      if (u < term.weight || &term == &terms_.back()) {
        return draw(*term.distribution, clamp_to_unit(u / term.weight));
      }
      u -= term.weight;
    }
    return 0.0;
  }
  template <class Function>
  double weighted_sum(Function f) const {
    double total = 0.0;
    for (const MixtureTerm& term : terms_) total += term.weight * f(*term.distribution);
    return total;
  }
  static double clamp_to_unit(double u) { return std::clamp(u, 0x1p-60, 1.0 - 0x1p-53); }
  std::vector<MixtureTerm> terms_;
  std::vector<double> tail_proposal_weights_;  ///< by term: probability in the tail proposal
};

}  // namespace

DistributionPtr shifted(double offset_s, DistributionPtr distribution) {
  CHECK(offset_s >= 0 && std::isfinite(offset_s) && distribution, "shifted {}", offset_s);
  return std::make_shared<Shifted>(offset_s, std::move(distribution));
}

DistributionPtr with_jitter(DistributionPtr distribution, double jitter_s) {
  CHECK(jitter_s > 0 && std::isfinite(jitter_s) && distribution, "spread {}", jitter_s);
  return std::make_shared<Jittered>(std::move(distribution), jitter_s);
}

DistributionPtr truncated(DistributionPtr distribution, double max_s) {
  CHECK(distribution && distribution->cdf(max_s) > 0, "at most {}", max_s);
  return std::make_shared<Truncated>(std::move(distribution), max_s);
}

DistributionPtr mixture(std::vector<MixtureTerm> terms) {
  double total = 0.0;
  for (const MixtureTerm& term : terms) {
    CHECK(term.weight > 0 && term.distribution, "mixture weight {}", term.weight);
    total += term.weight;
  }
  CHECK(std::fabs(total - 1.0) < 1e-9, "mixture weights add up to {}", total);
  return std::make_shared<Mixture>(std::move(terms));
}

}  // namespace nines
