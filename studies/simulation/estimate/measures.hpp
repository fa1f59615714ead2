// The table of all measures, with accessors for their values in simulated and in exact results.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/declarations/measure.hpp"
#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/exact/exact.hpp"

namespace nines {

/// Pointers to the mean, quantiles and maximum of one measure within a result struct.
struct MeasureFieldPointers {
  enum class State : unsigned char {
    not_applicable,
    no_data,  ///< the measure applies, but no run observed it
    estimated,
    deterministic  ///< a fixed value that needs no confidence interval
  };
  State state = State::not_applicable;
  Estimate* mean = nullptr;  ///< null if deterministic, or if only quantiles are known
  Quantiles* quantiles = nullptr;
  double* max_or_fixed_value = nullptr;
  std::optional<Estimate> estimate() const;
};

/// A measure in an exact solution. Outer nullopt: not applicable; inner nullopt: no value exists.
using ExactValue = std::optional<std::optional<double>>;

template <class Subject, class Exact, class Summary>
struct MeasureAccessor : Measure {
  MeasureFieldPointers (*get_fields)(Subject&) = nullptr;
  ExactValue (*get_exact)(const Exact&) = nullptr;  ///< null: only simulation gives the measure
  struct {
    /// The per-run sums whose yearly mean is the measure; null if it needs a formula of its own.
    BivariateRunSums Summary::*run_sums = nullptr;
    bool has_quantiles = false;
    std::string_view max_json_key = {};  ///< JSON key of the observed maximum; empty: not reported
  } simulation = {};
  /// Returns the measure's fields in a const result. Do not write through the pointers.
  MeasureFieldPointers read_fields(const Subject& subject) const {
    return get_fields(const_cast<Subject&>(subject));
  }
};
using ServiceMeasure = MeasureAccessor<ServiceEstimates, ExactService, ServiceSummary>;
using GroupMeasure = MeasureAccessor<GroupEstimates, ExactGroup, GroupSummary>;
using CostMeasure = MeasureAccessor<CostEstimates, ExactSolution, VariableCostSummary>;

/// Returns the measures of a service, in output order.
const std::vector<ServiceMeasure>& service_measures();
const std::vector<GroupMeasure>& group_measures();
/// Returns the cost measures. Only the capital and running costs are deterministic.
const std::vector<CostMeasure>& cost_measures();

/// Returns the measures that have no field of their own, and are stored in `extra_measures`.
std::vector<const Measure*> extra_service_measures();
std::vector<const Measure*> extra_group_measures();
const std::vector<const Measure*>& all_measures();
const Measure* find_measure(std::string_view key);
/// Returns the key for a name that a user typed ("outages" means "outages_per_year"), or "".
std::string resolve_measure_key(const std::string& name);

/// Returns one estimate for each top-level service, group or cost total to which the measure
/// applies; an entry is nullopt if no run observed the measure there.
std::vector<std::optional<Estimate>> estimates_for_measure(const Estimates& estimates,
                                                           std::string_view key);

}  // namespace nines
