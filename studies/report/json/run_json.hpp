// The result of `nines run` as JSON and CSV.
#pragma once

#include "studies/report/format/json_fields.hpp"
#include "studies/report/run/report.hpp"

namespace nines::report {

/// Adds "pauses" to a service's JSON: outages from one failure that end without a repair.
void add_transient_outages_json(Json& service, const SingleFailureEffects& failures);

/// Returns a component's reliability importance measures (Birnbaum etc.); null where unknown.
Row importance_measures_row(const StructuralAnalysis& structure, std::uint32_t element);

/// Returns reproducible JSON, which contains no timings, host names, thread counts or output flags.
std::string report_json(const RunReportData& report);
std::string report_csv(const RunReportData& report, bool dataframe_csv);

std::string run_output_schema();

}  // namespace nines::report
