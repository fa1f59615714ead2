// The result of `nines spof`, for every output.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "studies/report/summary/assumed.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "topologies/assumptions/assumptions.hpp"
#include "topologies/loading/lazily_compiled.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::report {

struct SpofResult {
  const LazilyCompiledTopology& topology;
  std::size_t max_cut_order = 0;
  std::optional<double> evaluation_time_s;  ///< nullopt: the steady state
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

/// Analyses the service named `only_service` or, if that is empty, all. Unless `options` have an
/// evaluation time, a mission without repairs is evaluated at its end, since its steady state is a
/// total failure. Calls `on_service_done` after each service.
SpofResult analyse_spofs(const LazilyCompiledTopology& topology, StructuralAnalysisOptions options,
                         const std::string& only_service = {},
                         const std::function<void()>& on_service_done = {});

inline const std::string& element_name(const StructuralAnalysis& s, std::uint32_t element) {
  return s.basic_events[element].name;
}

const SingleFailureEffects& typical_effects_of(const SpofResult& result,
                                               const std::string& service);
/// Returns the assumptions about the components whose failure typical values make worse.
AssumptionList assumptions_behind_effects(const SpofResult& result,
                                          const SingleFailureEffects& added);
std::vector<std::string> names_of_spofs(const SingleFailureEffects& effects);

}  // namespace nines::report
