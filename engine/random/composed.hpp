// Composed distributions: times that depend on when they begin, and sums of consecutive times.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/random/distribution.hpp"

namespace nines {

/// The distribution that applies during part of the week.
struct WeeklyPeriod {
  std::string hours;  ///< in topology syntax: "mon-fri@08:00-18:00"
  DistributionPtr distribution;
};
/// Returns a time that depends on its start. `period_by_minute` indexes `periods` by minute since
/// Monday 00:00. Queries without a start time use the mixture for a uniformly random start.
DistributionPtr by_time_of_week(std::vector<WeeklyPeriod> periods,
                                std::vector<std::uint8_t> period_by_minute);

/// Returns the wait for the next window. Windows open at `first_s` and every `interval_s` after it,
/// and last `window_s`. The wait is 0 while a window is open.
DistributionPtr until_next_window(double interval_s, double first_s = 0.0, double window_s = 0.0);

/// Returns the sum of two or more independent times.
DistributionPtr sum_of(std::vector<DistributionPtr> terms);

}  // namespace nines
