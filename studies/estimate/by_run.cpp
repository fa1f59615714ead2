#include "studies/estimate/by_run.hpp"

#include <set>

#include "studies/estimate/measures.hpp"

namespace nines {
namespace {

/// Multiplies what is counted by the year.
template <class Measures, class Estimated>
void scale(const Measures& measures, Estimated& of, double years) {
  std::set<Estimate*> yearly;  // two measures may share a figure
  for (const auto& measure : measures) {
    if (!of_a_run(std::string(measure.key))) continue;
    const Told told = measure.kept(of);
    yearly.insert(told.mean);
    if (Quantiles* const q = told.quantiles) yearly.insert({&q->p50, &q->p95, &q->p99});
    if (told.number != nullptr && measure.runs.most != "largest_loss") *told.number *= years;
  }
  if constexpr (requires { of.figures; }) {
    for (FigureEstimate& figure : of.figures) {
      if (of_a_run(std::string(figure.measure->key))) yearly.insert(&figure.estimate);
    }
  }
  yearly.erase(nullptr);
  for (Estimate* const e : yearly) *e = {e->value * years, e->low * years, e->high * years};
}

}  // namespace

Per told_per(const System& system, double horizon_s) {
  return {horizon_s < system.repeats_after_s, horizon_s / kYear_s};
}

std::optional<std::string> of_a_run(const std::string& measure) {
  constexpr std::string_view kPerYear = "_per_year";
  const std::size_t at = measure.find(kPerYear);
  if (at == std::string::npos || at > measure.find(':')) return std::nullopt;  // of a name
  std::string of_run = measure;
  return of_run.replace(at, kPerYear.size(), "_per_run");
}

Estimates of_years(Estimates estimates, double years) {
  for (ServiceEstimates& service : estimates.services) scale(service_measures(), service, years);
  for (GroupEstimates& group : estimates.groups) scale(group_measures(), group, years);
  if (estimates.costs) scale(cost_measures(), *estimates.costs, years);
  return estimates;
}

}  // namespace nines
