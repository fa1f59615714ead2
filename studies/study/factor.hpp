// Factor: one thing that is varied, and the levels that it takes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/reading/paths.hpp"

namespace nines {

struct Level {
  std::string label;
  std::vector<Change> changes;
  std::optional<double> number;  ///< in SI units, where the level is one: for charts
};

/// The level at which a range has another end. `range`: its section and its name, "web-[1..4]".
Level level_of_count(const std::vector<std::string>& range, const std::string& end, double count);

struct Factor {
  std::string name;
  Place place;  ///< in the study
  std::vector<Level> levels;
};

/// `steps` values from one to another, written as the language writes them; `from` and `to` have
/// units of one dimension. `whole`: counts, rounded, each once. Nothing, with the reason in
/// `problem`, if that cannot be.
struct RangeText {
  std::string from;
  std::string to;
  std::size_t steps = 0;
  bool logarithmic = false;
  bool whole = false;
};
std::vector<std::string> values_of(const RangeText& range, std::string& problem, std::string& hint);
/// The value at a share of the way, 0 to 1.
std::string value_at(const RangeText& range, double share);
/// A number with or without a unit of any dimension, in SI units.
std::optional<double> number_of(const std::string& text);

}  // namespace nines
