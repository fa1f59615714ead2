// Parts of the detailed output of `nines run` that the *_text.cpp files share.
#pragma once

#include <string>
#include <vector>

#include "studies/report/run/report.hpp"

namespace nines::report {

/// Formats a probability with its confidence interval, showing "100 %" only if it is certain.
std::string probability_estimate_text(const Estimate& p, const AnsiStyle& style);

/// Formats a quantile as "median 2 h  (1 h … 3 h)", or as a lower limit if censored.
std::string quantile_text(const std::string& prefix, const Estimate& e, const AnsiStyle& style);

std::string sampling_warnings_text(const std::vector<SamplingWarning>& warnings,
                                   const AnsiStyle& style);

/// Returns the sections on a group's failovers, queue and lost writes.
std::string group_text(const Topology& topology, const GroupEstimates& g, const std::string& period,
                       const AnsiStyle& style);

/// Returns the lines on one objective: its verdict and, for an SLO, its error budget.
std::string objective_details_text(const RunReportData& report, const ObjectiveEstimate& o,
                                   const AnsiStyle& style);

/// `report.input_uncertainty` must be set.
std::string input_uncertainty_text(const RunReportData& report, const AnsiStyle& style);

/// Takes the estimates per year. Returns "" if nothing is assumed.
std::string assumption_details_text(const Assessment& estimates, const AnsiStyle& style);

}  // namespace nines::report
