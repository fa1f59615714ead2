// By year or by run: what comes once in a run has no yearly rate.
#pragma once

#include <optional>
#include <string>

#include "topologies/compiling/compile.hpp"

namespace nines {

struct Estimates;

/// What people are told numbers of times, durations and costs by.
struct Per {
  bool run = false;    ///< else by the year
  double run_y = 1.0;  ///< length of a run in years
  /// What a figure of a year is to be multiplied by.
  double years() const { return run ? run_y : 1.0; }
  const char* text() const { return run ? "a run" : "a year"; }
};

/// By the run where something comes once in it, or would come again only after its end: another
/// year would have something else.
Per told_per(const System& system, double horizon_s);

/// The name of the same measure of a run: "outages_per_run" of "outages_per_year". None: it does
/// not count what happens in a year.
std::optional<std::string> of_a_run(const std::string& measure);

/// The same estimates with what is counted by the year multiplied by so many years.
Estimates of_years(Estimates estimates, double years);

}  // namespace nines
