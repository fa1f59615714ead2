#include "studies/rare_events/possible_harm.hpp"

#include <algorithm>
#include <map>

#include "studies/rare_events/branch_summary.hpp"

namespace nines {
namespace {

// A source that is expected this many times in all runs together needs no bound.
constexpr double kMinSampledEvents = 30.0;

PossibleHarm possible_harm_of(const Model& model, const RandomSource& source,
                              const Campaign& campaign, double missed_per_run) {
  PossibleHarm harm{source.name, source.rate_per_s * source.probability * campaign.horizon_s,
                    source.harm_duration_s};
  if (source.kind == RandomSource::Kind::arrival)
    harm.events_per_run = arrivals_per_run(model, source, campaign);
  if (source.kind == RandomSource::Kind::long_tail && harm.events_per_run > missed_per_run) {
    const Distribution& distribution = model.distribution(source.distribution);
    const double tail_share = missed_per_run / harm.events_per_run;
    const double tail_start_s = distribution.inverse_survival(tail_share);
    harm.events_per_run = missed_per_run;
    harm.duration_s = tail_start_s + distribution.tail_integral(tail_start_s) / tail_share;
    // The far tail of a light-tailed distribution adds little to what the runs have seen.
    if (!source.is_heavy_tailed) harm.duration_s = source.harm_duration_s;
  }
  harm.duration_s = std::min(harm.duration_s, campaign.horizon_s);
  return harm;
}

}  // namespace

std::vector<PossibleHarm> unchecked_sources(const System& system, const Campaign& campaign,
                                            const CampaignOutcome& outcome) {
  if (!outcome.needs_rare_cause_check || outcome.summary.runs == 0) return {};
  const bool is_checked = are_rare_causes_checked(outcome);
  const Model& model = *system.model;
  std::vector<bool> destroys_data(model.slot_count());
  for (const CompiledComponent& component : system.components) {
    for (const CompiledMode& mode : component.modes)
      destroys_data[index(mode.id)] = mode.destroys_data;
  }
  const double missed_per_run = zero_event_upper_bound(outcome.summary.runs, campaign.confidence);
  const RandomSourceList sources(system);
  std::map<std::uint32_t, PossibleHarm> by_peer_group;
  for (const RandomSource& source : sources.all()) {
    const bool is_arrival = source.kind == RandomSource::Kind::arrival;
    if (is_checked && (!is_arrival || source.has_density)) continue;
    if (by_peer_group.contains(source.peer_group) && source.kind == RandomSource::Kind::long_tail)
      continue;
    PossibleHarm harm = possible_harm_of(model, source, campaign, missed_per_run);
    if (is_checked &&
        harm.events_per_run * static_cast<double>(outcome.summary.runs) >= kMinSampledEvents)
      continue;
    harm.destroys_data = is_arrival && destroys_data[index(source.slot)];
    const auto [peers, is_first] = by_peer_group.try_emplace(source.peer_group, harm);
    if (!is_first) peers->second.events_per_run += harm.events_per_run;
  }
  std::vector<PossibleHarm> result;
  for (auto& [group, harm] : by_peer_group) result.push_back(std::move(harm));
  return result;
}

HarmBound compute_harm_bound(std::vector<PossibleHarm> sources,
                             const std::function<double(const PossibleHarm&)>& harm_per_event,
                             double largest_seen, double max_events_per_run) {
  std::ranges::stable_sort(sources, std::greater<>(), harm_per_event);
  HarmBound bound;
  double max_harm = 0.0;
  for (const PossibleHarm& source : sources) {
    if (harm_per_event(source) <= largest_seen) break;
    const double events = std::min(source.events_per_run, max_events_per_run);
    max_events_per_run -= events;
    const double harm = events * harm_per_event(source);
    bound.harm_per_run += harm;
    if (harm <= max_harm) continue;
    max_harm = harm;
    bound.worst_source_name = source.name;
    bound.worst_source_per_run = events;
  }
  return bound;
}

}  // namespace nines
