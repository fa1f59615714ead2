#include "studies/simulation/estimate/estimates.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/interrupted.hpp"
#include "models/mechanisms/failures/experiment.hpp"
#include "studies/simulation/estimate/cost_estimates.hpp"
#include "studies/simulation/estimate/estimators.hpp"
#include "studies/simulation/estimate/objectives.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"

namespace nines {
namespace {

// A warning gives only the order of magnitude of the missed downtime or loss.
constexpr double kWarningSafetyFactor = 3.0;

}  // namespace

const char* name_of(SamplingWarning::Reason reason) {
  constexpr std::array kNames{"undersampled", "not_sampled",   "disagreement", "cut_short",
                              "not_checked",  "check_skipped", "not_estimated"};
  return kNames.at(static_cast<std::size_t>(reason));
}

const std::vector<SamplingWarning>& sampling_warnings_of(const GroupEstimates& group) {
  static const std::vector<SamplingWarning> no_warnings;
  return group.losses ? group.losses->warnings : no_warnings;
}

bool uses_rare_event_sampling(const Estimates& estimates) {
  return std::ranges::any_of(estimates.services,
                             [](const auto& s) { return s.rare_event_runs > 0; }) ||
         std::ranges::any_of(estimates.groups,
                             [](const auto& g) { return g.losses && g.losses->from_rare_events; });
}

std::optional<Estimate> total_lost_writes(const Estimates& estimates) {
  std::optional<Estimate> all;
  for (const GroupEstimates& group : estimates.groups) {
    if (!group.losses || !group.losses->has_write_rate) continue;
    const Estimate a = all.value_or(Estimate{0.0, 0.0, 0.0});
    const Estimate& b = group.losses->lost_writes_per_year;
    all = {a.value + b.value, a.low + b.low, a.high + b.high};
  }
  return all;
}

std::optional<double> runs_per_outage(const ServiceEstimates& s) {
  if (!(s.outage_probability > 0) || s.outage_probability > 0.01) return std::nullopt;
  const double rounding_unit = std::pow(10.0, std::floor(-std::log10(s.outage_probability)) - 2.0);
  return std::round(1.0 / s.outage_probability / rounding_unit) * rounding_unit;
}

double undersampling_margin(const std::vector<SamplingWarning>& warnings, const Estimate& value) {
  double margin = 0.0;
  for (const SamplingWarning& warning : warnings) {
    if (warning.reason == SamplingWarning::Reason::check_skipped) continue;
    // For the other reasons, the upper limit already includes the missed impact.
    const bool is_in_limit = warning.reason != SamplingWarning::Reason::undersampled &&
                             warning.reason != SamplingWarning::Reason::not_checked;
    const double share = warning.cause_share_of_estimate;
    const double missed_impact = warning.impact_per_upper_limit
                                     ? *warning.impact_per_upper_limit * value.high
                                     : value.value * share / std::max(1e-9, 1.0 - share);
    margin = std::max(
        margin, is_in_limit ? value.high - value.value : kWarningSafetyFactor * missed_impact);
  }
  return margin;
}

double undersampling_margin(const ServiceEstimates& s, const Estimate& value) {
  const bool has_unnamed_risk = is_dominated_by_few_runs(s) || has_unforeseen_cut_sets(s);
  return std::max(undersampling_margin(s.warnings, value),
                  has_unnamed_risk ? kWarningSafetyFactor * value.value : 0.0);
}

std::vector<std::string> spof_names(const ServiceEstimates& s) {
  std::vector<std::string> names;
  if (!s.single_failures) return names;
  for (const SimulatedSpof& spof : s.single_failures->spofs) names.push_back(spof.name);
  return names;
}

void set_single_failure_effects(std::vector<SingleFailureEffects> effects, Estimates& estimates) {
  auto next = effects.begin();
  for (ServiceEstimates& service : estimates.services) {
    if (!service.parent_service_index) service.single_failures = std::move(*next++);
  }
}

void add_single_failure_analysis(const LazilyCompiledTopology& topology, Estimates& estimates,
                                 const std::atomic<bool>* interrupted) {
  if (estimates.services.empty()) return;
  try {
    set_single_failure_effects(simulate_single_failures(topology, interrupted), estimates);
  } catch (const Interrupted&) {  // keep the estimates, without the SPOF analysis
  }
}

double runs_to_clear_warnings(const ServiceEstimates& s, double horizon_s) {
  double rarest_s = 0.0;
  for (const SamplingWarning& warning : s.warnings)
    rarest_s = std::max(rarest_s, warning.mean_time_between_occurrences_s);
  if (rarest_s > 0) return 100.0 * rarest_s / horizon_s;
  return is_dominated_by_few_runs(s) ? 200.0 * s.plain_runs / std::max(1.0, s.effective_runs) : 0.0;
}

Estimate estimate_precision_measure(const System& system, const Campaign& campaign,
                                    const RunsSummary& summary, const ServiceSummary& service) {
  if (campaign.precision_measure == "outages_per_year") {
    return mean_outages_per_run(summary, service, campaign.confidence);
  }
  if (campaign.precision_measure == "outage_duration_s") {
    return estimate_ratio(service.outage_sums(kOutageLengths), campaign.confidence);
  }
  return mean_downtime_per_run_s(system, summary, service, campaign.confidence);
}

Estimates estimate(const System& system, const Campaign& campaign, const RunsSummary& summary,
                   EstimateDetail detail) {
  Estimates estimates;
  estimates.rate_basis = choose_rate_basis(system, campaign.horizon_s);
  // A one-off event shows in its own year.
  if (years_of(campaign).are_several() && system.yearly_change != YearlyChange::none)
    estimates.rate_basis.is_per_run = false;
  if (summary.runs == 0) return estimates;
  estimates.assumed_unobserved_outage_length_s = assumed_outage_length_s(system, summary);
  for (std::size_t i = 0; i < system.services.size(); ++i) {
    const std::size_t equal = summary.representatives.empty() ? i : summary.representatives[i];
    estimates.services.push_back(equal == i ? estimate_service(system, campaign, summary, i, detail)
                                            : estimates.services[equal]);
    estimates.services.back().name = system.services[i].name;
    if (equal != i) estimates.services.back().minor_shares = {};  // only the summary adds them up
  }
  std::map<std::size_t, std::size_t> group_positions;
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    if (!system.groups[g].has_measures() || campaign.measure_options.until_first_outage) continue;
    group_positions[g] = estimates.groups.size();
    estimates.groups.push_back(
        estimate_group(system.groups[g], summary.groups[g], summary, campaign.confidence,
                       estimates.assumed_unobserved_outage_length_s, detail));
  }
  for (std::size_t i = 0; i < system.services.size(); ++i) {
    for (const std::size_t g : system.services[i].group_indices) {
      if (group_positions.contains(g))
        estimates.services[i].group_indices.push_back(group_positions[g]);
    }
  }
  if (system.costs.has_prices() && !campaign.measure_options.until_first_outage) {
    estimates.costs = estimate_costs(system, summary, estimates, campaign.confidence);
  }
  if (!campaign.measure_options.until_first_outage) {
    estimates.objectives = evaluate_objectives(system, campaign, summary, estimates);
  }
  set_permanent_losses(system, campaign, estimates);
  return estimates;
}

}  // namespace nines
