// Parts of the detailed output of `nines run` that report_text.cpp and group_text.cpp share.
#pragma once

#include <string>
#include <vector>

#include "studies/report/report.hpp"

namespace nines::report {

/// Formats a quantile as "half shorter than 2 h  (1 h … 3 h)", or as a lower limit if censored.
std::string quantile_text(const std::string& prefix, const Estimate& e, const AnsiStyle& style);

std::string sampling_warnings_text(const std::vector<SamplingWarning>& warnings,
                                   const AnsiStyle& style);

/// Returns the sections on a group's failovers, queue and lost writes.
std::string group_text(const Topology& topology, const GroupEstimates& g, const std::string& period,
                       const AnsiStyle& style);

}  // namespace nines::report
