// A comparison for a pull request: a gate, and a summary in Markdown.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/study_output.hpp"

namespace nines::cli {

/// One sentence for each design that does not work, each service of the first design that another
/// lacks, and each downtime, number of failed requests or of lost writes that is surely larger than
/// in the first design by more than the share `tolerance`.
std::vector<std::string> regressions(const Comparison& comparison,
                                     const std::vector<NotCompared>& others, double tolerance);

/// GitHub Flavored Markdown. `tolerance`: of the gate, if there is one.
std::string comparison_markdown(const Comparison& comparison,
                                const std::vector<NotCompared>& others, const Campaign& campaign,
                                std::optional<double> tolerance);

}  // namespace nines::cli
