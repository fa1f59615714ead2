#include "studies/simulation/rare_events/estimates/worst_case_impact.hpp"

#include <algorithm>
#include <map>

#include "studies/simulation/rare_events/estimates/branch_summary.hpp"

namespace nines {
namespace {

// A random source expected this often in all runs together needs no worst-case bound.
constexpr double kMinEventsToSkipBound = 30.0;

UnsampledSourceWorstCase worst_case_impact_of(const Model& model, const RareEventSource& source,
                                              const Campaign& campaign, double missed_per_run) {
  UnsampledSourceWorstCase impact{
      source.cause, source.rate_per_s * source.outcome_probability * campaign.horizon_s,
      source.impact_duration_s};
  if (source.kind == RareEventSource::Kind::arrival)
    impact.events_per_run = arrivals_per_run(model, source, campaign);
  if (source.kind == RareEventSource::Kind::long_tail && impact.events_per_run > missed_per_run) {
    const Distribution& distribution = model.distribution(source.distribution);
    const double tail_share = missed_per_run / impact.events_per_run;
    const double tail_start_s = distribution.inverse_survival(tail_share);
    impact.events_per_run = missed_per_run;
    impact.outage_per_event_s =
        tail_start_s + distribution.tail_integral(tail_start_s) / tail_share;
    // Only a heavy tail of long times adds much to what the runs have seen.
    if (!source.is_heavy_tailed || source.tail == Tail::short_times)
      impact.outage_per_event_s = source.impact_duration_s;
  }
  impact.outage_per_event_s = std::min(impact.outage_per_event_s, campaign.horizon_s);
  return impact;
}

/// Returns, for each random disruption that can overlap itself, the smallest overlap that the runs
/// may have missed. Branches do not force such overlaps. With rate r and duration d, k overlap at
/// the rate r (r d)^(k - 1) / (k - 1)!, for d / k on average.
std::vector<UnsampledSourceWorstCase> worst_cases_of_overlaps(const RareEventSourceList& sources,
                                                              const Campaign& campaign,
                                                              std::uint64_t runs) {
  std::vector<UnsampledSourceWorstCase> result;
  for (std::uint32_t d = 0; d < sources.disruptions().size(); ++d) {
    const RareEventSource& source = sources[sources.source_of_disruption(d)];
    if (source.kind != RareEventSource::Kind::arrival) continue;
    double events_per_run = source.rate_per_s * campaign.horizon_s;
    for (int k = 2; k <= sources.disruptions()[d].max_overlapping; ++k) {
      events_per_run *= source.rate_per_s * source.impact_duration_s / (k - 1);
      if (events_per_run * static_cast<double>(runs) >= kMinEventsToSkipBound) continue;
      result.push_back({source.cause, events_per_run, source.impact_duration_s / k});
      break;
    }
  }
  return result;
}

}  // namespace

std::vector<UnsampledSourceWorstCase> worst_cases_of_unsampled_sources(
    const System& system, const Campaign& campaign, const CampaignOutcome& outcome) {
  const bool may_have_overlaps =
      system.has_maintenance_or_experiments && samples_rare_events(campaign.effort);
  if (!(outcome.needs_rare_cause_check || may_have_overlaps) || outcome.summary.runs == 0)
    return {};
  const RareEventSourceList sources(system);
  std::vector<UnsampledSourceWorstCase> result =
      worst_cases_of_overlaps(sources, campaign, outcome.summary.runs);
  if (!outcome.needs_rare_cause_check) return result;
  const bool is_checked = are_all_rare_causes_covered(outcome);
  const Model& model = *system.model;
  std::vector<bool> destroys_data(model.event_source_count());
  std::vector<double> aftermath_s(model.event_source_count());
  for (std::size_t c = 0; c < system.components.size(); ++c) {
    for (const CompiledFailureMode& mode : system.components[c].failure_modes) {
      destroys_data[index(mode.id)] = mode.destroys_data;
      aftermath_s[index(mode.id)] = system.restart_of_dependants_s[c] +
                                    (mode.destroys_data ? system.longest_mean_recovery_s : 0.0);
    }
  }
  const double missed_per_run = zero_event_upper_bound(outcome.summary.runs, campaign.confidence);
  std::map<std::uint32_t, UnsampledSourceWorstCase> by_similarity_class;
  for (const RareEventSource& source : sources.all()) {
    const bool is_arrival = source.kind == RareEventSource::Kind::arrival;
    if (is_checked && (!is_arrival || source.has_density)) continue;
    if (by_similarity_class.contains(source.similarity_class) &&
        source.kind == RareEventSource::Kind::long_tail)
      continue;
    UnsampledSourceWorstCase impact = worst_case_impact_of(model, source, campaign, missed_per_run);
    if (is_checked &&
        impact.events_per_run * static_cast<double>(outcome.summary.runs) >= kMinEventsToSkipBound)
      continue;
    if (is_arrival) {
      impact.outage_per_event_s = std::min(
          campaign.horizon_s, impact.outage_per_event_s + aftermath_s[index(source.event)]);
    }
    impact.destroys_data = is_arrival && destroys_data[index(source.event)];
    const auto [peers, is_first] = by_similarity_class.try_emplace(source.similarity_class, impact);
    if (!is_first) peers->second.events_per_run += impact.events_per_run;
  }
  for (auto& [group, impact] : by_similarity_class) result.push_back(std::move(impact));
  return result;
}

ImpactUpperBound compute_impact_upper_bound(
    std::vector<UnsampledSourceWorstCase> sources,
    const std::function<double(const UnsampledSourceWorstCase&)>& impact_per_event,
    double largest_observed_impact, double max_events_per_run) {
  std::ranges::stable_sort(sources, std::greater<>(), impact_per_event);
  ImpactUpperBound bound;
  double max_impact = 0.0;
  for (const UnsampledSourceWorstCase& source : sources) {
    if (impact_per_event(source) <= largest_observed_impact) break;
    const double events = std::min(source.events_per_run, max_events_per_run);
    max_events_per_run -= events;
    const double impact = events * impact_per_event(source);
    bound.impact_per_run += impact;
    if (impact <= max_impact) continue;
    max_impact = impact;
    bound.worst_source = source.cause;
    bound.worst_source_events_per_run = events;
  }
  return bound;
}

}  // namespace nines
