// Reports a comparison of designs on a pull request: a regression check and a Markdown summary.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/study/study_output.hpp"

namespace nines::report {

/// The result of `--check`, as sentences that name the way to accept each.
struct CheckOutcome {
  /// Destroyed data, an invalid design, a service of the baseline that another design lacks, a part
  /// that an import has dropped, or a measure that exceeds the baseline's by more than the
  /// tolerance.
  std::vector<std::string> regressions;
  /// Only `--strict` rejects these: measures whose interval includes the margin, or that exceed it
  /// with typical values in place of ideal defaults. Empty if there are regressions.
  std::vector<std::string> doubts;
  std::vector<CheckFinding> accepted;
};
CheckOutcome judge_comparison(const Comparison& comparison,
                              const std::vector<SkippedInvalidDesign>& skipped,
                              const DesignOrigins& origins, double tolerance);

/// Returns the summary as GitHub Flavored Markdown. `tolerance` is that of `--check`, if given.
std::string comparison_markdown(const Comparison& comparison,
                                const std::vector<SkippedInvalidDesign>& skipped,
                                const DesignOrigins& origins, const Campaign& campaign,
                                std::optional<double> tolerance);

}  // namespace nines::report
