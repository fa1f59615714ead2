#include "studies/simulation/assessment/typical_values.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/check.hpp"
#include "studies/simulation/estimate/data_loss.hpp"

namespace nines {
namespace {

/// Returns the figures in the order of `TypicalServiceFigures`.
std::array<Estimate, 4> figures_of(const Estimates& all, const std::string& service) {
  const auto& s = *std::ranges::find(all.services, service, &ServiceEstimates::name);
  const ServiceDataLoss loss = service_data_loss(all, s);
  constexpr Estimate kZero{0.0, 0.0, 0.0};
  return {s.downtime_per_year_s, failed_request_time_per_year_s(s),
          loss.lost_writes_per_year.value_or(kZero),
          loss.write_loss_events_per_year.value_or(kZero)};
}

double paired_years(const PairedEstimates& pair) {
  return pair.typical.services.front().plain_runs * pair.typical.rate_basis.run_length_years;
}

/// True if delays of `typical_s` that are too rare for the paired runs could use up what is left
/// of the error budget. An event that n years lack may still have a rate of 3/n, at 95 %.
bool may_unseen_delays_exceed_budget(const ObjectiveEstimate& objective, double typical_s,
                                     const PairedEstimates& pair) {
  const std::optional<ErrorBudget>& budget = objective.error_budget;
  if (!budget || !budget->allowed_downtime_s || objective.share_used->value > 1.0) return false;
  const double unseen_s = 3.0 * typical_s * budget->window_s / (paired_years(pair) * kYear_s);
  return unseen_s > (1.0 - objective.share_used->value) * *budget->allowed_downtime_s;
}

/// Returns the factor by which the growth may be larger than the pairs show. A default run has
/// `kDefaultPairedYears` and takes no margin; fewer runs must not show more than it does.
double growth_margin(const PairedEstimates& pair) {
  constexpr double kDefaultPairedYears = 2'500.0;
  const double years = paired_years(pair);
  const auto outages_in = [&](const Estimates& all) {
    double count = 0.0;
    for (const ServiceEstimates& s : all.services)
      count += s.parent_service_index ? 0.0 : years * s.outages_per_year.value;
    return count;
  };
  const double added_outages = outages_in(pair.typical) - outages_in(pair.as_written);
  if (added_outages < 0.5 || years >= kDefaultPairedYears) return 1.0;
  return 1.0 + 3.0 * (1.0 - years / kDefaultPairedYears) / std::sqrt(added_outages);
}

/// Returns `objective`, moved by the difference between the paired runs; null if they lack it.
std::shared_ptr<const ObjectiveEstimate> typical_objective(ObjectiveEstimate objective,
                                                           const PairedEstimates& pair) {
  const auto find_in = [&](const Estimates& all) {
    const auto found = std::ranges::find_if(all.objectives, [&](const Objective& o) {
      return o.kind == objective.kind && o.subject == objective.subject;
    });
    return found == all.objectives.end() ? nullptr : &*found;
  };
  const ObjectiveEstimate* const before = find_in(pair.as_written);
  const ObjectiveEstimate* const after = find_in(pair.typical);
  if (before == nullptr || after == nullptr) return nullptr;
  const auto moved = [](const Estimate& own, const Estimate& from, const Estimate& to) {
    return map_increasing(own, [&](double x) { return std::max(0.0, x + to.value - from.value); });
  };
  objective.met_probability =
      moved(objective.met_probability, before->met_probability, after->met_probability);
  if (objective.kind == ObjectiveKind::durability) {
    if (after->share_used->low > before->share_used->high) objective.share_used = after->share_used;
  } else if (objective.share_used) {
    Estimate& used = *objective.share_used;
    used.value = std::lerp(used.value, moved(used, *before->share_used, *after->share_used).value,
                           growth_margin(pair));
  }
  return std::make_shared<const ObjectiveEstimate>(std::move(objective));
}

}  // namespace

std::vector<TypicalServiceFigures> typical_figures(const Topology& topology,
                                                   const Estimates& estimates,
                                                   const PairedEstimates& pair) {
  std::vector<TypicalServiceFigures> services;
  for (const TopologyService& service : topology.services) {
    const std::array own = figures_of(estimates, service.name);
    const std::array before = figures_of(pair.as_written, service.name);
    const std::array after = figures_of(pair.typical, service.name);
    const auto figure = [&](std::size_t i) {
      return TypicalFigure{own[i].value,
                           std::max(0.0, own[i].value + after[i].value - before[i].value)};
    };
    services.push_back({service.name, figure(0), figure(1), figure(2), figure(3),
                        service.spec.reads_per_s() + service.spec.writes_per_s()});
  }
  return services;
}

bool is_growth_precise(const std::vector<TypicalServiceFigures>& services,
                       const PairedEstimates& pair) {
  return std::ranges::all_of(services, [&](const TypicalServiceFigures& s) {
    const std::array after = figures_of(pair.typical, s.service);
    const auto is_precise = [&](std::size_t i, const TypicalFigure& figure, double least) {
      return !figure.has_grown_by(least) || after[i].high - after[i].low < 0.2 * figure.typical;
    };
    return is_precise(0, s.downtime_s, 1.0) && is_precise(1, s.failed_request_time_s, 1.0) &&
           is_precise(2, s.lost_writes, 0.0) && is_precise(3, s.write_loss_events, 0.0);
  });
}

void add_typical_values(const Topology& topology, const PairedEstimates& pair, std::uint64_t runs,
                        Assessment& assessment) {
  CHECK(pair.as_written.services.at(0).plain_runs == pair.typical.services.at(0).plain_runs,
        "the runs with typical values are not paired");
  AssumptionEffects& effects = assessment.assumption_effects;
  effects.runs = runs;
  effects.quoted_services = effects.services = typical_figures(topology, assessment, pair);
  double longest_typical_s = 0.0;
  for (CheckedAssumption& a : effects.assumptions) {
    a.is_quoted = a.hides_outages = a.hides_losses = a.has_typical_values();
    if (a.idealisation->harm != HiddenHarm::lost_writes)
      longest_typical_s = std::max(longest_typical_s, a.typical_s);
  }
  for (ObjectiveEstimate& objective : assessment.objectives) {
    const auto typical = objective.with_typical_values = typical_objective(objective, pair);
    objective.has_unchecked_assumptions =
        typical && may_unseen_delays_exceed_budget(*typical, longest_typical_s, pair);
  }
}

}  // namespace nines
