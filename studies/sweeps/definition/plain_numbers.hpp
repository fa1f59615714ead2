// Finds plain numbers that were probably not meant in SI units, such as an MTTF of 730 for days.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/editing/document_paths.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// Below the 60 between minutes and seconds, and the 100 between percentages and fractions.
inline constexpr double kMaxRatioToStatedValue = 30.0;

struct ScaleMismatch {
  double ratio = 1.0;  ///< of the larger value to the smaller one
  Message message;
  std::string likely_unit;     ///< brings the median closest to the topology's value
  std::string in_likely_unit;  ///< the median, such as "730d"
  std::string in_si_unit;      ///< "730s"
};

/// Compares the median of `numbers`, without zeros, with the value that `topology` has at `path`.
/// Returns nullopt if they are close, if the key has no unit, or if the topology has no value or 0.
std::optional<ScaleMismatch> find_scale_mismatch(std::vector<double> numbers,
                                                 const DocumentPath& path,
                                                 const LoadResult& topology);

}  // namespace nines
