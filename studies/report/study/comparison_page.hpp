// The page of `nines compare`, for a terminal or a pull request.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/page/page.hpp"
#include "studies/report/study/config_comparison.hpp"

namespace nines::report {

struct ComparisonContent {
  const Comparison& comparison;  ///< without designs if all have the same topology
  const std::vector<SkippedInvalidDesign>& skipped;
  const DesignOrigins& origins;
  const Campaign& campaign;
  std::optional<double> tolerance;  ///< of `--check`
  /// The reader of a pull request does not see standard error, so the page then also has the
  /// findings and the outcome of the check.
  bool stands_alone = false;
};

/// Returns the difference in `measure` that matters most, or null. A service that gets worse comes
/// first, so that a gain elsewhere cannot hide it.
const DesignDifference* leading_difference(const std::vector<DesignDifference>& differences,
                                           ComparedMeasure measure);

Page comparison_page(const ComparisonContent& content, Language language);

}  // namespace nines::report
