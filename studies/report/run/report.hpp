// Pairs the estimates of a run with the values of its Markov chain.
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

}  // namespace nines::report
