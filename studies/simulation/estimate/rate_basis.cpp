#include "studies/simulation/estimate/rate_basis.hpp"

#include <set>

#include "studies/simulation/estimate/measures.hpp"

namespace nines {
namespace {

template <class Measures, class Subject>
void scale_yearly_rates(const Measures& measures, Subject& subject, double years) {
  std::set<Estimate*> yearly;  // a set, because two measures may share one estimate
  for (const auto& measure : measures) {
    if (!per_run_key(std::string(measure.key))) continue;
    const MeasureFieldPointers fields = measure.get_fields(subject);
    yearly.insert(fields.mean);
    if (Quantiles* const q = fields.quantiles) yearly.insert({&q->p50, &q->p95, &q->p99});
    if (fields.max_or_fixed_value != nullptr && measure.simulation.max_json_key != "largest_loss")
      *fields.max_or_fixed_value *= years;
  }
  if constexpr (requires { subject.extra_measures; }) {
    for (MeasureEstimate& extra : subject.extra_measures) {
      if (per_run_key(std::string(extra.measure->key))) yearly.insert(&extra.estimate);
    }
  }
  yearly.erase(nullptr);
  for (Estimate* const e : yearly) *e = {e->value * years, e->low * years, e->high * years};
}

}  // namespace

RateReportingPeriod choose_rate_basis(const System& system, double horizon_s) {
  return {horizon_s < system.longest_schedule_period_s, horizon_s / kYear_s};
}

std::optional<std::string> per_run_key(const std::string& measure_key) {
  constexpr std::string_view kPerYear = "_per_year";
  const std::size_t position = measure_key.find(kPerYear);
  // A "_per_year" after a ':' belongs to the name of a component or cause, not to the measure.
  if (position == std::string::npos || position > measure_key.find(':')) return std::nullopt;
  std::string key = measure_key;
  return key.replace(position, kPerYear.size(), "_per_run");
}

Estimates scale_to_period(Estimates estimates, double years) {
  for (ServiceEstimates& service : estimates.services)
    scale_yearly_rates(service_measures(), service, years);
  for (GroupEstimates& group : estimates.groups) scale_yearly_rates(group_measures(), group, years);
  if (estimates.costs) scale_yearly_rates(cost_measures(), *estimates.costs, years);
  return estimates;
}

}  // namespace nines
