#include "studies/records/format.hpp"

#include <cmath>

#include <fmt/format.h>

namespace nines {

std::string format_fitted_time(double seconds) {
  static constexpr std::pair<double, const char*> kUnits[] = {
      {86400.0, "d"}, {3600.0, "h"}, {60.0, "min"}, {1.0, "s"}};
  for (const auto& [unit_s, unit] : kUnits) {
    if (seconds < 2.0 * unit_s && unit_s > 1.0) continue;
    const double count = seconds / unit_s;
    const double step = std::pow(10.0, std::floor(std::log10(count)) - 2.0);
    return fmt::format("{:.10g}{}", std::round(count / step) * step, unit);
  }
  return {};
}

std::string format_fit(const DistributionFit& fit) {
  std::string mean = format_fitted_time(fit.mean_s.value);
  if (std::isfinite(fit.mean_s.high) &&
      format_fitted_time(fit.mean_s.low) != format_fitted_time(fit.mean_s.high)) {
    mean += fmt::format(" ({}..{})", format_fitted_time(fit.mean_s.low),
                        format_fitted_time(fit.mean_s.high));
  }
  if (!fit.shape) return fmt::format("{}(mean={})", fit.family, mean);
  const double shape = fit.shape->value;
  // Topology files give the spread of a lognormal or gamma as a coefficient of variation (`cv`).
  if (fit.family == "lognormal") {
    return fmt::format("lognormal(cv={:.3g} mean={})", std::sqrt(std::expm1(shape * shape)), mean);
  }
  if (fit.family == "gamma")
    return fmt::format("gamma(cv={:.3g} mean={})", 1.0 / std::sqrt(shape), mean);
  return fmt::format("{}({}={:.3g} mean={})", fit.family, fit.shape_parameter_name, shape, mean);
}

}  // namespace nines
