#include "studies/rare_events/possible_harm.hpp"

#include <algorithm>
#include <map>

#include "studies/rare_events/branch_summary.hpp"

namespace nines {
namespace {

constexpr double kSampledOften = 30.0;  // events in all runs

PossibleHarm possible_harm_of(const Model& model, const RandomSource& source,
                              const Campaign& campaign, double missed_per_run) {
  PossibleHarm harm{source.name, source.per_s * source.probability * campaign.horizon_s,
                    source.lasts_s};
  if (source.kind == RandomSource::Kind::arrival)
    harm.per_run = arrivals_per_run(model, source, campaign);
  if (source.kind == RandomSource::Kind::tail && harm.per_run > missed_per_run) {
    const Law& law = model.law(source.law);
    const double share = missed_per_run / harm.per_run;
    const double from_s = law.quantile_of_complement(share);
    harm.per_run = missed_per_run;
    harm.lasts_s = from_s + law.tail_integral(from_s) / share;
    // The far tail of a light distribution only adds a little to what the runs have seen.
    if (!source.is_heavy) harm.lasts_s = source.lasts_s;
  }
  harm.lasts_s = std::min(harm.lasts_s, campaign.horizon_s);
  return harm;
}

}  // namespace

std::vector<PossibleHarm> unaccounted_sources(const System& system, const Campaign& campaign,
                                              const Outcome& outcome) {
  if (!outcome.owes_check || outcome.summary.runs == 0) return {};
  const bool is_checked = are_rare_causes_checked(outcome);
  const Model& model = *system.model;
  std::vector<bool> destroys(model.slot_count());
  for (const CompiledComponent& component : system.components) {
    for (const CompiledMode& mode : component.modes) destroys[index(mode.id)] = mode.destroys_data;
  }
  const double missed_per_run = rate_of_none(outcome.summary.runs, campaign.confidence);
  const SourceList sources(system);
  std::map<std::uint32_t, PossibleHarm> by_peer_group;
  for (const RandomSource& source : sources.all()) {
    const bool is_arrival = source.kind == RandomSource::Kind::arrival;
    if (is_checked && (!is_arrival || source.has_density)) continue;
    if (by_peer_group.contains(source.peer_group) && source.kind == RandomSource::Kind::tail)
      continue;
    PossibleHarm harm = possible_harm_of(model, source, campaign, missed_per_run);
    if (is_checked && harm.per_run * static_cast<double>(outcome.summary.runs) >= kSampledOften)
      continue;
    harm.destroys_data = is_arrival && destroys[index(source.slot)];
    const auto [peers, is_first] = by_peer_group.try_emplace(source.peer_group, harm);
    if (!is_first) peers->second.per_run += harm.per_run;
  }
  std::vector<PossibleHarm> all;
  for (auto& [group, harm] : by_peer_group) all.push_back(std::move(harm));
  return all;
}

HarmBound bound_of(std::vector<PossibleHarm> sources,
                   const std::function<double(const PossibleHarm&)>& amount_of, double largest_seen,
                   double most_events_per_run) {
  std::ranges::stable_sort(sources, std::greater<>(), amount_of);
  HarmBound bound;
  double most = 0.0;
  for (const PossibleHarm& source : sources) {
    if (amount_of(source) <= largest_seen) break;
    const double events = std::min(source.per_run, most_events_per_run);
    most_events_per_run -= events;
    const double harm = events * amount_of(source);
    bound.per_run += harm;
    if (harm <= most) continue;
    most = harm;
    bound.name = source.name;
    bound.events_per_run = events;
  }
  return bound;
}

}  // namespace nines
