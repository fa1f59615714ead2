// Reports a comparison of designs on a pull request: a regression check and a Markdown summary.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/study/study_output.hpp"

namespace nines::report {

/// Returns one sentence for each regression: an invalid design, a service of the baseline that
/// another design lacks, a part that an imported design has dropped, or downtime, failed requests
/// or lost writes that significantly exceed the baseline's by more than the fraction `tolerance`.
std::vector<std::string> find_regressions(const Comparison& comparison,
                                          const std::vector<SkippedInvalidDesign>& skipped,
                                          const DesignOrigins& origins, double tolerance);

/// Returns a sentence for each measure whose confidence interval includes the margin, or that
/// exceeds the margin with typical values in place of ideal defaults.
std::vector<std::string> find_undecided_regressions(const Comparison& comparison, double tolerance);

/// Returns the summary as GitHub Flavored Markdown. `tolerance` is that of `--check`, if given.
std::string comparison_markdown(const Comparison& comparison,
                                const std::vector<SkippedInvalidDesign>& skipped,
                                const DesignOrigins& origins, const Campaign& campaign,
                                std::optional<double> tolerance);

}  // namespace nines::report
