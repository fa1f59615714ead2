// Checks a forecast against a service's record, by simulating many periods of the same length.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "studies/simulation/estimate/campaign.hpp"

namespace nines {

/// Two figures are checked, so a correct model is called unlikely in at most 4 % of histories.
inline constexpr double kBacktestCoverage = 0.98;

struct Backtest {
  struct Figure {
    double observed = 0.0;
    double low = 0.0;  ///< with `high`, the prediction interval
    double high = 0.0;
    bool is_above() const { return observed > high; }
    bool is_below() const { return observed < low; }
  };
  std::string service;
  double period_s = 0.0;
  Figure outages;
  Figure downtime_s;
  bool is_unlikely() const {
    return outages.is_above() || outages.is_below() || downtime_s.is_above() ||
           downtime_s.is_below();
  }
};

/// Fills in the prediction intervals. Takes the seed, threads and initial state from `settings`.
/// Returns nullopt if it is interrupted.
std::optional<Backtest> run_backtest(
    Backtest observed, const System& system, const Campaign& settings,
    const std::function<void(const Campaign&, const Progress&)>& progress);

}  // namespace nines
