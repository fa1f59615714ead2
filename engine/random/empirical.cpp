// The empirical distribution: each measured time is equally likely.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/random/distribution.hpp"

namespace nines {
namespace {

class Empirical final : public Distribution {
 public:
  explicit Empirical(std::vector<double> samples) : sorted_(std::move(samples)) {
    std::sort(sorted_.begin(), sorted_.end());
  }
  double mean() const override {
    return std::accumulate(sorted_.begin(), sorted_.end(), 0.0) / count();
  }
  double cv() const override {
    double sum_of_squares = 0.0;
    for (const double x : sorted_) sum_of_squares += (x - mean()) * (x - mean());
    return std::sqrt(sum_of_squares / count()) / mean();
  }
  double cdf(double t) const override { return 1.0 - survival(t); }
  double survival(double t) const override {
    return static_cast<double>(sorted_.end() - first_above(t)) / count();
  }
  double inverse_survival(double q) const override {
    return quantile_from(sorted_.begin(), 1.0 - q);
  }
  double tail_integral(double t) const override {
    double total = 0.0;
    for (auto it = first_above(t); it != sorted_.end(); ++it) total += *it - t;
    return total / count();
  }
  double draw_residual(double age, double u) const override {
    const auto first = first_above(age);
    return first == sorted_.end() ? 0.0 : quantile_from(first, 1.0 - u) - age;
  }
  bool has_density() const override { return false; }
  std::string to_string() const override {
    std::string values;
    for (const double x : sorted_) {
      fmt::format_to(std::back_inserter(values), "{}{}s", values.empty() ? "" : " ", x);
    }
    return fmt::format("empirical({})", values);
  }

 private:
  using Iterator = std::vector<double>::const_iterator;
  double count() const { return static_cast<double>(sorted_.size()); }
  Iterator first_above(double t) const {
    return std::upper_bound(sorted_.begin(), sorted_.end(), t);
  }
  /// Returns the p-quantile of the samples from `first` onwards.
  double quantile_from(Iterator first, double p) const {
    const auto n = sorted_.end() - first;
    const auto rank = static_cast<std::ptrdiff_t>(std::ceil(p * static_cast<double>(n))) - 1;
    return *(first + std::clamp<std::ptrdiff_t>(rank, 0, n - 1));
  }
  std::vector<double> sorted_;
};

}  // namespace

DistributionPtr empirical(std::vector<double> samples_s) {
  CHECK(!samples_s.empty(), "empirical law without samples");
  return std::make_shared<Empirical>(std::move(samples_s));
}

}  // namespace nines
