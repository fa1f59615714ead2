// Reporting rates per year or per run. An event that happens once in a run has no yearly rate.
#pragma once

#include <optional>
#include <string>

#include "topologies/compiling/compile.hpp"

namespace nines {

struct Estimates;

/// The period for which reports show counts, durations and costs: a year or a run.
struct RateReportingPeriod {
  bool is_per_run = false;
  double run_length_years = 1.0;
  /// Returns the factor that converts a yearly rate to this basis.
  double period_years() const { return is_per_run ? run_length_years : 1.0; }
  const char* label() const { return is_per_run ? "a run" : "a year"; }
};

/// Chooses per-run reporting if some event happens only once, or repeats less often than the
/// horizon: the run is then not typical of other years.
RateReportingPeriod choose_rate_basis(const System& system, double horizon_s);

/// Turns "outages_per_year" into "outages_per_run". Returns nullopt if it is not a yearly rate.
std::optional<std::string> per_run_key(const std::string& measure_key);

/// Returns `estimates` with every yearly rate multiplied by `years`.
Estimates scale_to_period(Estimates estimates, double years);

}  // namespace nines
