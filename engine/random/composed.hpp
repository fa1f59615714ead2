// Composed laws: times that depend on the hour at which they begin, and times that follow
// one another.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/random/distribution.hpp"

namespace nines {

/// A law for some minutes of the week.
struct HoursPart {
  std::string hours;  ///< as the language writes them: "mon-fri@08:00-18:00"
  LawPtr law;
};
/// `of_minute`: which part holds, by minute from Monday, 00:00. Without a time it is the mixture
/// that someone sees who begins at a random minute.
LawPtr by_hours(std::vector<HoursPart> parts, std::vector<std::uint8_t> of_minute);

/// Until the next of the moments that come every so often, one of them `first_s` after the start of
/// a run; no time at all if the last one was less than `lasts_s` ago.
LawPtr until_next(double every_s, double first_s = 0.0, double lasts_s = 0.0);

/// One after the other, independent of each other: at least two.
LawPtr sum_of(std::vector<LawPtr> parts);

}  // namespace nines
