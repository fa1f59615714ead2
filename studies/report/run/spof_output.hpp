// Formats the result of `nines spof` as text, JSON and CSV.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "studies/report/format/text.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/loading/lazily_compiled.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::report {

struct SpofResult {
  const LazilyCompiledTopology& topology;
  std::size_t max_cut_order = 0;
  std::string evaluation_time;  ///< `--at` as the user wrote it; empty: the steady state
  std::map<std::string, SingleFailureEffects> single_failure_results;  ///< by service name
  std::vector<StructuralAnalysis> services = {};
  std::vector<std::string> skipped_services = {};  ///< not analysed because of an interruption
  std::string stopped_by = {};                     ///< "time" or "interrupt", if `was_interrupted`

  std::vector<Assumption> assumptions = {};
  /// By service: what typical values add to `single_failure_results`.
  std::map<std::string, SingleFailureEffects> added_by_typical_values = {};

  bool was_interrupted() const {
    return !skipped_services.empty() || (!services.empty() && services.back().was_interrupted);
  }
};

std::string format_spof_text(const SpofResult& result, const AnsiStyle& style);
std::string format_spof_json(const SpofResult& result);
std::string format_spof_csv(const SpofResult& result);

}  // namespace nines::report
