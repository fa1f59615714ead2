#include "studies/rare_events/episode_rules.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/estimate/effort.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kCensusRun = 0xDC000000U;  // runs are numbered from here
constexpr std::uint32_t kMostCensusRuns = 200;
constexpr double kCensus_us = 3e3;
constexpr std::uint64_t kMostCensusEvents = 100'000;  // a longer run is extrapolated
// The largest share of a time's draws that counts as its tail.
constexpr double kHeavyTailShare = 0.05;
constexpr double kLightTailShare = 0.005;
// Adopted harm is sampled less well, so adopters may be impaired for only these shares of the time.
constexpr double kMostOfOneAdopter = 0.003;
constexpr double kMostOfOneBystander = 0.01;
constexpr double kMostOfAllAdopters = 0.015;
constexpr double kMostOfAllWatched = 0.15;

class DrawCounter final : public DrawHook {
 public:
  explicit DrawCounter(const SourceList& sources) : counts(sources.size()), sources_(sources) {}

  double duration_s(const DrawSite&, LawId law, double drawn_s) override {
    count(sources_.tail_of(law));
    return drawn_s;
  }
  std::size_t choice(const DrawSite&, ReactionId reaction, std::span<const double> weights,
                     std::size_t drawn) override {
    std::size_t unlikely = 0;
    count(sources_.chance_of(reaction, weights, unlikely));
    return drawn;
  }
  std::vector<double> counts;  ///< by source

 private:
  void count(std::uint32_t source) {
    if (source != kNoSource) counts[source] += 1.0;
  }
  const SourceList& sources_;
};

/// Returns the rule of a source. Sets `active_s` to the time that its episodes take in one run.
EpisodeRules::OfSource rule_of(const Model& model, const SourceList& sources,
                               const RandomSource& source, const Campaign& campaign, double draws,
                               double rare_per_run, double& active_s) {
  EpisodeRules::OfSource rule{.per_run = draws};
  switch (source.kind) {
    case RandomSource::Kind::arrival:
      rule.per_run = arrivals_per_run(model, source, campaign);
      rule.is_rare = source.has_density && rule.per_run < rare_per_run;
      active_s = rule.per_run * source.lasts_s;
      break;
    case RandomSource::Kind::early_failure:
      for (const RandomSource& arrival : sources.all()) {
        if (arrival.kind != RandomSource::Kind::arrival || !sources.is_mode(arrival.slot)) continue;
        rule.per_trigger += arrival.per_s * early_window_s(source, arrival);
      }
      rule.per_run = rule.per_trigger * source.per_s * campaign.horizon_s;
      rule.is_rare = rule.per_run > 0;
      break;
    case RandomSource::Kind::chance:
      rule.is_rare = draws * source.probability < rare_per_run;
      active_s = draws * source.probability * source.lasts_s;
      break;
    case RandomSource::Kind::tail: {
      const Law& law = model.law(source.law);
      const double share =
          std::min(source.is_heavy ? kHeavyTailShare : kLightTailShare, rare_per_run / draws);
      // A little above the quantile, which may be the constant of a mixture.
      rule.threshold_s = (1.0 + 1e-6) * law.quantile_of_complement(share);
      rule.is_rare = law.far_tail_s() > rule.threshold_s;
      active_s = draws * (law.tail_integral(rule.threshold_s) + share * rule.threshold_s);
      break;
    }
    case RandomSource::Kind::stock:
      break;
  }
  return rule;
}

/// An onset or a source that may adopt.
struct Adopter {
  bool is_in_sets = false;
  double share_of_time = 0.0;
  std::uint32_t onset = 0;
  std::uint32_t source = kNoSource;  ///< kNoSource: it is an onset
};

/// Bystanders come first, because no failure set leads to their combinations.
void choose_adopters(std::vector<Adopter> adopters, EpisodeRules& rules) {
  std::ranges::stable_sort(
      adopters, {}, [](const Adopter& a) { return std::pair(a.is_in_sets, a.share_of_time); });
  double left = kMostOfAllAdopters;
  double left_to_watch = kMostOfAllWatched;
  for (const Adopter& adopter : adopters) {
    const double most = adopter.is_in_sets ? kMostOfOneAdopter : kMostOfOneBystander;
    if (!(adopter.share_of_time <= std::min(most, left))) {
      if (adopter.source != kNoSource || !(adopter.share_of_time <= left_to_watch)) continue;
      left_to_watch -= adopter.share_of_time;
      rules.is_watched[adopter.onset] = true;
      continue;
    }
    left -= adopter.share_of_time;
    if (adopter.source != kNoSource) {
      rules.sources[adopter.source].adopts = true;
    } else {
      rules.onsets[adopter.onset] =
          adopter.is_in_sets ? EpisodeRules::Adopts::harm : EpisodeRules::Adopts::parts;
    }
  }
}

}  // namespace

DrawCensus take_census(const System& system, const SourceList& sources, const Campaign& campaign,
                       const std::atomic<bool>& cancelled) {
  DrawCounter counter(sources);
  Simulator simulator(*system.model, {campaign.seed, Start::all_new, campaign.width,
                                      std::min(campaign.horizon_s, 1e12)});
  simulator.set_hook(&counter);
  const double most_events = kCensus_us / effort_of_event_us(system);
  double runs = 0.0;
  for (std::uint32_t i = 0;
       i < kMostCensusRuns && static_cast<double>(simulator.events()) < most_events; ++i) {
    simulator.begin(kCensusRun + i);
    bool goes_on = true;
    while (goes_on && simulator.events() < kMostCensusEvents &&
           !cancelled.load(std::memory_order_relaxed)) {
      goes_on = simulator.step(campaign.horizon_s);
    }
    runs += goes_on ? std::max(1e-9, simulator.now().now_s / campaign.horizon_s) : 1.0;
  }
  for (double& count : counter.counts) count /= runs;
  return {std::move(counter.counts), static_cast<double>(simulator.events()) / runs};
}

EpisodeRules choose_episode_rules(const System& system, const SourceList& sources,
                                  const FailureSets& sets, const Campaign& campaign,
                                  const DrawCensus& census, double rare_per_run) {
  EpisodeRules rules;
  rules.onsets.resize(sources.onsets(), EpisodeRules::Adopts::nothing);
  rules.is_watched.resize(sources.onsets());
  std::vector<Adopter> adopters;
  for (std::uint32_t i = 0; i < sources.size(); ++i) {
    const RandomSource& source = sources[i];
    double active_s = 0.0;
    rules.sources.push_back(rule_of(*system.model, sources, source, campaign,
                                    census.draws_per_run[i], rare_per_run, active_s));
    // A failure or a surge adopts as an impaired part, whether it begins an episode or not.
    const bool is_part =
        source.kind == RandomSource::Kind::early_failure ||
        (source.kind == RandomSource::Kind::arrival && sources.is_mode(source.slot));
    if (!rules.sources.back().is_rare || is_part) continue;
    adopters.push_back({false, active_s / campaign.horizon_s, 0, i});
  }
  for (const FailureMode& mode : sets.modes()) {
    const bool is_surge = contains(sources.rare_surges(), mode.part - sources.components());
    if (!sources.is_mode(mode.slot) && !is_surge) continue;
    if (is_surge) {
      const std::uint32_t source = sources.source_of_trigger(mode.part - sources.components());
      std::erase_if(adopters, [&](const Adopter& adopter) { return adopter.source == source; });
    }
    adopters.push_back({!sets.of(mode.part).empty(), mode.per_s * sets.lasts_s(mode), mode.onset});
  }
  choose_adopters(std::move(adopters), rules);
  return rules;
}

}  // namespace nines
