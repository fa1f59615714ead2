#include "studies/rare_events/episode_rules.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/estimate/cpu_time.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstCensusRun = 0xDC000000U;  // census runs are numbered from here
constexpr std::uint32_t kMaxCensusRuns = 200;
constexpr double kCensusBudget_us = 3e3;
constexpr std::uint64_t kMaxCensusEvents = 100'000;  // the counts of a longer run are extrapolated
// The largest share of a duration's draws that counts as its tail.
constexpr double kMaxHeavyTailShare = 0.05;
constexpr double kMaxLightTailShare = 0.005;
// Limits on the share of time spent impaired. They are low because adopted harm is sampled poorly.
constexpr double kMaxAdopterTimeShare = 0.003;
constexpr double kMaxUnlistedAdopterTimeShare = 0.01;
constexpr double kMaxTotalAdopterTimeShare = 0.015;
constexpr double kMaxTotalBoostTimeShare = 0.15;

class DrawCounter final : public DrawHook {
 public:
  explicit DrawCounter(const RandomSourceList& sources)
      : counts(sources.size()), sources_(sources) {}

  double override_duration_s(const DrawSite&, DistributionId distribution,
                             double drawn_s) override {
    count_draw(sources_.tail_source(distribution));
    return drawn_s;
  }
  std::size_t override_choice(const DrawSite&, ReactionId reaction, std::span<const double> weights,
                              std::size_t drawn) override {
    std::size_t unlikely_outcome = 0;
    count_draw(sources_.outcome_source(reaction, weights, unlikely_outcome));
    return drawn;
  }
  std::vector<double> counts;  ///< by source

 private:
  void count_draw(std::uint32_t source) {
    if (source != kNoSource) counts[source] += 1.0;
  }
  const RandomSourceList& sources_;
};

/// Returns the rule for `source`, and sets `active_s` to the total length of its episodes per run.
EpisodeRules::SourceRule make_source_rule(const Model& model, const RandomSourceList& sources,
                                          const RandomSource& source, const Campaign& campaign,
                                          double draws, double rare_below_per_run,
                                          double& active_s) {
  EpisodeRules::SourceRule rule{.draws_per_run = draws};
  switch (source.kind) {
    case RandomSource::Kind::arrival:
      rule.draws_per_run = arrivals_per_run(model, source, campaign);
      rule.is_rare = source.has_density && rule.draws_per_run < rare_below_per_run;
      active_s = rule.draws_per_run * source.harm_duration_s;
      break;
    case RandomSource::Kind::early_failure:
      for (const RandomSource& arrival : sources.all()) {
        if (arrival.kind != RandomSource::Kind::arrival || !sources.is_mode(arrival.slot)) continue;
        rule.failures_per_trigger += arrival.rate_per_s * early_failure_window_s(source, arrival);
      }
      rule.draws_per_run = rule.failures_per_trigger * source.rate_per_s * campaign.horizon_s;
      rule.is_rare = rule.draws_per_run > 0;
      break;
    case RandomSource::Kind::unlikely_outcome:
      rule.is_rare = draws * source.probability < rare_below_per_run;
      active_s = draws * source.probability * source.harm_duration_s;
      break;
    case RandomSource::Kind::long_tail: {
      const Distribution& distribution = model.distribution(source.distribution);
      const double share =
          std::min(source.is_heavy_tailed ? kMaxHeavyTailShare : kMaxLightTailShare,
                   rare_below_per_run / draws);
      // Slightly above the quantile, which may coincide with a constant in a mixture.
      rule.tail_threshold_s = (1.0 + 1e-6) * distribution.inverse_survival(share);
      rule.is_rare = distribution.practical_max_s() > rule.tail_threshold_s;
      active_s = draws * (distribution.tail_integral(rule.tail_threshold_s) +
                          share * rule.tail_threshold_s);
      break;
    }
    case RandomSource::Kind::spare_stock:
      break;
  }
  return rule;
}

/// An onset or a random source that may be allowed to adopt later failures.
struct AdopterCandidate {
  bool is_in_failure_set = false;
  double share_of_time = 0.0;
  std::uint32_t onset = 0;
  std::uint32_t source = kNoSource;  ///< kNoSource: the candidate is `onset`
};

/// Picks adopters within the time budgets. Parts in no failure set go first: no set leads to them.
void choose_adopters(std::vector<AdopterCandidate> adopters, EpisodeRules& rules) {
  std::ranges::stable_sort(adopters, {}, [](const AdopterCandidate& a) {
    return std::pair(a.is_in_failure_set, a.share_of_time);
  });
  double adopt_budget = kMaxTotalAdopterTimeShare;
  double boost_budget = kMaxTotalBoostTimeShare;
  for (const AdopterCandidate& adopter : adopters) {
    const double max_share =
        adopter.is_in_failure_set ? kMaxAdopterTimeShare : kMaxUnlistedAdopterTimeShare;
    if (!(adopter.share_of_time <= std::min(max_share, adopt_budget))) {
      if (adopter.source != kNoSource || !(adopter.share_of_time <= boost_budget)) continue;
      boost_budget -= adopter.share_of_time;
      rules.boosts_arrivals[adopter.onset] = true;
      continue;
    }
    adopt_budget -= adopter.share_of_time;
    if (adopter.source != kNoSource) {
      rules.by_source[adopter.source].adopts_parts = true;
    } else {
      rules.adoption_by_onset[adopter.onset] = adopter.is_in_failure_set
                                                   ? EpisodeRules::Adoption::single_failure_harm
                                                   : EpisodeRules::Adoption::all_harm;
    }
  }
}

}  // namespace

DrawCensus count_draws(const System& system, const RandomSourceList& sources,
                       const Campaign& campaign, const std::atomic<bool>& cancelled) {
  DrawCounter counter(sources);
  Simulator simulator(*system.model, {campaign.seed, StartCondition::all_new, campaign.simd_width,
                                      std::min(campaign.horizon_s, 1e12)});
  simulator.set_hook(&counter);
  const double max_events = kCensusBudget_us / cpu_per_event_us(system);
  double runs = 0.0;
  for (std::uint32_t i = 0;
       i < kMaxCensusRuns && static_cast<double>(simulator.event_count()) < max_events; ++i) {
    simulator.begin_run(kFirstCensusRun + i);
    bool is_unfinished = true;
    while (is_unfinished && simulator.event_count() < kMaxCensusEvents &&
           !cancelled.load(std::memory_order_relaxed)) {
      is_unfinished = simulator.step(campaign.horizon_s);
    }
    runs +=
        is_unfinished ? std::max(1e-9, simulator.current_state().now_s / campaign.horizon_s) : 1.0;
  }
  for (double& count : counter.counts) count /= runs;
  return {std::move(counter.counts), static_cast<double>(simulator.event_count()) / runs};
}

EpisodeRules choose_episode_rules(const System& system, const RandomSourceList& sources,
                                  const FailureSets& sets, const Campaign& campaign,
                                  const DrawCensus& census, double rare_below_per_run) {
  EpisodeRules rules;
  rules.adoption_by_onset.resize(sources.onset_count(), EpisodeRules::Adoption::none);
  rules.boosts_arrivals.resize(sources.onset_count());
  std::vector<AdopterCandidate> adopters;
  for (std::uint32_t i = 0; i < sources.size(); ++i) {
    const RandomSource& source = sources[i];
    double active_s = 0.0;
    rules.by_source.push_back(make_source_rule(*system.model, sources, source, campaign,
                                               census.draws_per_run[i], rare_below_per_run,
                                               active_s));
    // A failure or a surge adopts as an impaired part, not as an episode, so it is added below.
    const bool is_part =
        source.kind == RandomSource::Kind::early_failure ||
        (source.kind == RandomSource::Kind::arrival && sources.is_mode(source.slot));
    if (!rules.by_source.back().is_rare || is_part) continue;
    adopters.push_back({false, active_s / campaign.horizon_s, 0, i});
  }
  for (const ForcibleFailure& mode : sets.modes()) {
    const bool is_surge =
        contains(sources.rare_surge_triggers(), mode.part - sources.component_count());
    if (!sources.is_mode(mode.slot) && !is_surge) continue;
    if (is_surge) {
      const std::uint32_t source = sources.source_of_trigger(mode.part - sources.component_count());
      std::erase_if(adopters,
                    [&](const AdopterCandidate& adopter) { return adopter.source == source; });
    }
    adopters.push_back({!sets.sets_containing(mode.part).empty(),
                        mode.rate_per_s * sets.impaired_time_s(mode), mode.onset});
  }
  choose_adopters(std::move(adopters), rules);
  return rules;
}

}  // namespace nines
