// Formats the result of `nines run` as text, JSON and CSV.
//
// This folder holds all output formats; start at `RunReportData` here, then text.hpp. summary/ has
// the summary of a run, html.hpp the HTML report, purchase/ the purchase report, lesson/ lesson
// texts.
#pragma once

#include <string>

#include "studies/estimate/named_estimates.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/exact/exact.hpp"
#include "studies/report/text.hpp"
#include "studies/uncertainty/uncertainty.hpp"
#include "studies/version/version.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::report {

struct RunReportData {
  const Topology& topology;
  const Campaign& campaign;
  const CampaignOutcome& outcome;
  const Estimates& estimates;
  bool uses_exponential_distributions = false;
  const ExactSolution* exact_solution = nullptr;        ///< null without `--check-exact`
  const InputUncertainty* input_uncertainty = nullptr;  ///< null without `--input-uncertainty`
  double required_pass_fraction = kDefaultRequiredShareOfRuns;
};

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

/// Returns the first fields of a command's JSON output. `leading_fields` go before "topology".
Json json_header(const char* command, const Topology& topology, const Row& leading_fields = {});
inline Json estimate_json(const Estimate& estimate) { return to_row(estimate).to_json(); }
/// Returns a CSV row. `subject_column` names the first column, unless `dataframe_csv` is set.
inline Row csv_row(const NamedEstimate& named, bool dataframe_csv,
                   const char* subject_column = "service") {
  return dataframe_csv ? to_dataframe_row(named) : to_row(named, subject_column);
}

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
std::string compare_output_schema();
std::string plan_output_schema();
std::string study_export_schema();
std::string trace_output_schema();
std::string sources_output_schema();

}  // namespace nines::report
