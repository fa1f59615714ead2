// A measure: what a figure is called and what it counts, said once. Results as text, JSON and CSV,
// their schemas, studies, plans and the front end read this declaration.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/statistics/interval.hpp"

namespace nines {

struct Measure {
  enum class Kind : unsigned char {
    count_per_year,
    time_per_year,  ///< in seconds
    time,           ///< in seconds
    share,
    amount,
    money_per_year
  };
  std::string_view key;   ///< "failovers_per_year": in JSON, CSV, studies and plans
  std::string_view help;  ///< one sentence, for schemas and the manual
  Kind kind = Kind::count_per_year;
  bool more_is_better = false;
};

/// What is known of a measure that has no place of its own in a result.
struct FigureEstimate {
  const Measure* measure = nullptr;
  Estimate estimate;
  std::vector<std::pair<std::string, Estimate>> parts;  ///< by component, largest first
};

}  // namespace nines
