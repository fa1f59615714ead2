// Formats the result of `nines run` as text, JSON and CSV.
#pragma once

#include <string>

#include "studies/report/format/json_fields.hpp"
#include "studies/report/summary/run_report_data.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::report {

/// A simulated estimate, paired with the exact value from the Markov chain.
struct SimulatedVsExact {
  std::string measure;
  Estimate estimate;
  double exact_value = 0.0;
  bool is_in_interval() const {
    return estimate.low <= exact_value && exact_value <= estimate.high;
  }
};

/// Pairs the estimates of `service` with their exact values: those over the horizon if the exact
/// solution has them, otherwise those of the steady state.
std::vector<SimulatedVsExact> compare_with_exact(const RunReportData& report, std::size_t service);

/// Adds "pauses" to a service's JSON: outages from one failure that end without a repair.
void add_transient_outages_json(Json& service, const SingleFailureEffects& failures);

/// Returns a component's reliability importance measures (Birnbaum etc.); null where unknown.
Row importance_measures_row(const StructuralAnalysis& structure, std::uint32_t element);

/// Returns the detailed terminal output. `elapsed_s` is the wall-clock time of the simulation.
std::string report_text(const RunReportData& report, const AnsiStyle& style, double elapsed_s);
/// Returns reproducible JSON, which contains no timings, host names, thread counts or output flags.
std::string report_json(const RunReportData& report);
std::string report_csv(const RunReportData& report, bool dataframe_csv);

/// These functions return the JSON Schema of each command's `--json` output.
std::string run_output_schema();
std::string solve_output_schema();
std::string spof_output_schema();
std::string trace_output_schema();
std::string sources_output_schema();

}  // namespace nines::report
