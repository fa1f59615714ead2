// Formats the result of `nines solve` as text, JSON and CSV.
#pragma once

#include <optional>
#include <string>

#include "studies/report/format/text.hpp"
#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "topologies/document/topology.hpp"

namespace nines::report {

/// An exact solution with the inputs that produced it, for formatting.
struct SolutionWithInputs {
  const LazilyCompiledTopology& topology;
  const ExactSolverOptions& request;
  const ExactSolution& exact;
  /// With `--phase-type`: the solution with twice as many phases, to estimate the approximation
  /// error. Null without that option, or if that solve had too many states or was interrupted.
  const ExactSolution* with_doubled_phases = nullptr;
  bool uses_exponential_distributions = false;
  std::optional<std::string> stopped_by = {};  ///< "time" or "interrupt" if the result is partial

  /// Returns the verdicts on the objectives and rules.
  Assessment assessment() const;
};

std::string format_solution_text(const SolutionWithInputs& result, const AnsiStyle& style,
                                 double elapsed_s);
std::string format_solution_json(const SolutionWithInputs& result);
std::string format_solution_csv(const SolutionWithInputs& result, bool as_dataframe);

}  // namespace nines::report
