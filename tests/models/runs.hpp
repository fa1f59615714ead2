// How often and how long tests of models run a topology, and what is counted in one run.
#pragma once

#include "tests/support.hpp"

namespace nines::test {

inline Campaign runs_of(double horizon_s, std::uint64_t runs) {
  Campaign campaign;
  campaign.horizon_s = horizon_s;
  campaign.runs = runs;
  return campaign;
}

/// Runs of a year that begin in the long-run state.
inline Campaign steady_runs(std::uint64_t runs) {
  Campaign campaign = runs_of(kYear_s, runs);
  campaign.steady_state = true;
  campaign.pilot_events = effort(2e5, 5e6);
  return campaign;
}

/// What is estimated for a year, for one run of that length.
inline Estimate in_a_run(const Estimate& yearly, double horizon_s) {
  const double years = horizon_s / kYear_s;
  return {yearly.value * years, yearly.low * years, yearly.high * years};
}

/// An interval holds the exact value, and is no wider than `width` of its own.
inline void expect_holds(const Estimate& e, double exact, double width, const char* what = "") {
  EXPECT_LE(e.low, exact) << what;
  EXPECT_GE(e.high, exact) << what;
  EXPECT_LT(e.high - e.low, width * e.value) << what << ": too few runs to tell";
}

}  // namespace nines::test
