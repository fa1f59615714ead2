#include "studies/simulation/rare_events/sampling/episode_rules.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/cpu_time.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstDrawCountRunNumber = 0xDC000000U;
constexpr std::uint32_t kMaxDrawCountRuns = 200;
constexpr double kDrawCountCpuBudget_us = 3e3;
// A run that counts draws stops after this many events, and its counts are extrapolated.
constexpr std::uint64_t kMaxDrawCountEvents = 100'000;
// Upper limits on the probability mass of a duration's distribution that counts as its rare tail.
constexpr double kMaxHeavyTailProbability = 0.05;
constexpr double kMaxLightTailProbability = 0.005;
// Limits on the share of time for which causes that are blamed for later failures may last. They
// are low because the impact of those later failures is sampled poorly.
constexpr double kMaxBlamedTimeShare = 0.003;
constexpr double kMaxBlamedTimeShareOutsideFailureSets = 0.01;
constexpr double kMaxTotalBlamedTimeShare = 0.015;
constexpr double kMaxTotalBoostedForcingTimeShare = 0.15;

class DrawCounter final : public DrawHook {
 public:
  explicit DrawCounter(const RareEventSourceList& sources)
      : draw_counts_by_source(sources.size()), random_sources_(sources) {}

  double override_duration_s(const DrawContext&, DistributionId distribution,
                             double drawn_s) override {
    count_draw(random_sources_.long_tail_source(distribution));
    return drawn_s;
  }
  std::size_t override_choice(const DrawContext&, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override {
    std::size_t unlikely_outcome = 0;
    count_draw(random_sources_.unlikely_outcome_source(reaction, weights, unlikely_outcome));
    return drawn;
  }
  std::vector<double> draw_counts_by_source;

 private:
  void count_draw(std::uint32_t source) {
    if (source != kNoSource) draw_counts_by_source[source] += 1.0;
  }
  const RareEventSourceList& random_sources_;
};

/// Decides if `source` is rare. Sets `active_s` to how long its rare draws' effects last per run.
RarityAndBlameRules::SourceRule make_source_rule(const Model& model,
                                                 const RareEventSourceList& sources,
                                                 const RareEventSource& source,
                                                 const Campaign& campaign, double draws,
                                                 double rare_threshold_per_run, double& active_s) {
  RarityAndBlameRules::SourceRule rule{.draws_per_run = draws};
  switch (source.kind) {
    case RareEventSource::Kind::arrival:
      rule.draws_per_run = arrivals_per_run(model, source, campaign);
      rule.is_rare = source.has_density && rule.draws_per_run < rare_threshold_per_run;
      active_s = rule.draws_per_run * source.impact_duration_s;
      break;
    case RareEventSource::Kind::pre_disruption_failure:
      for (const RareEventSource& arrival : sources.all()) {
        if (arrival.kind != RareEventSource::Kind::arrival ||
            !sources.is_failure_mode(arrival.event))
          continue;
        rule.failures_before_each_disruption +=
            arrival.rate_per_s * pre_disruption_window_s(source, arrival);
      }
      rule.draws_per_run =
          rule.failures_before_each_disruption * source.rate_per_s * campaign.horizon_s;
      rule.is_rare = rule.draws_per_run > 0;
      break;
    case RareEventSource::Kind::unlikely_outcome:
      rule.is_rare = draws * source.outcome_probability < rare_threshold_per_run;
      active_s = draws * source.outcome_probability * source.impact_duration_s;
      break;
    case RareEventSource::Kind::long_tail: {
      const Distribution& distribution = model.distribution(source.distribution);
      const double share =
          std::min(source.is_heavy_tailed ? kMaxHeavyTailProbability : kMaxLightTailProbability,
                   rare_threshold_per_run / draws);
      if (source.tail == Tail::short_times) {
        rule.tail_threshold_s = (1.0 - 1e-6) * distribution.quantile(share);
        rule.is_rare = rule.tail_threshold_s > 0;
        active_s = draws * share * source.impact_duration_s;
        break;
      }
      // Slightly above the quantile, which may coincide with a constant in a mixture.
      rule.tail_threshold_s = (1.0 + 1e-6) * distribution.inverse_survival(share);
      rule.is_rare = distribution.practical_max_s() > rule.tail_threshold_s;
      active_s = draws * (distribution.tail_integral(rule.tail_threshold_s) +
                          share * rule.tail_threshold_s);
      break;
    }
    case RareEventSource::Kind::spare_stockout:
      break;
  }
  return rule;
}

/// An impairment type or a random source that might be blamed for the failures that follow it.
struct BlameCandidate {
  bool is_in_failure_set = false;
  double impaired_time_share = 0.0;
  std::uint32_t impairment_type = 0;
  std::uint32_t source = kNoSource;  ///< kNoSource: the candidate is `impairment_type`
};

/// Picks the causes to blame for later failures, within the limits on their share of the time.
/// Elements that are in no cut set go first, because forcing cut sets never finds their impact.
void choose_causes_of_later_failures(std::vector<BlameCandidate> candidates,
                                     RarityAndBlameRules& rules) {
  std::ranges::stable_sort(candidates, {}, [](const BlameCandidate& a) {
    return std::pair(a.is_in_failure_set, a.impaired_time_share);
  });
  double blame_budget = kMaxTotalBlamedTimeShare;
  // Later failures are picked from all modes, so a large model samples each of them poorly.
  constexpr double kFewCandidates = 100.0;
  blame_budget *=
      std::pow(std::min(1.0, kFewCandidates / static_cast<double>(candidates.size())), 2);
  double boost_budget = kMaxTotalBoostedForcingTimeShare;
  for (const BlameCandidate& candidate : candidates) {
    const double max_share =
        candidate.is_in_failure_set ? kMaxBlamedTimeShare : kMaxBlamedTimeShareOutsideFailureSets;
    if (!(candidate.impaired_time_share <= std::min(max_share, blame_budget))) {
      if (candidate.source != kNoSource || !(candidate.impaired_time_share <= boost_budget))
        continue;
      boost_budget -= candidate.impaired_time_share;
      rules.boosts_failure_forcing[candidate.impairment_type] = true;
      continue;
    }
    blame_budget -= candidate.impaired_time_share;
    if (candidate.source != kNoSource) {
      rules.by_random_source[candidate.source].is_blamed_for_later_failures = true;
    } else {
      rules.blame_by_impairment_type[candidate.impairment_type] =
          candidate.is_in_failure_set
              ? RarityAndBlameRules::LaterFailureBlame::single_failure_impact
              : RarityAndBlameRules::LaterFailureBlame::all_impact;
    }
  }
}

}  // namespace

MeasuredDrawRates measure_draw_rates(const System& system, const RareEventSourceList& sources,
                                     const Campaign& campaign, const std::atomic<bool>& cancelled) {
  DrawCounter counter(sources);
  Simulator simulator(*system.model, {campaign.seed, StartCondition::all_components_new,
                                      campaign.simd_width, std::min(campaign.horizon_s, 1e12)});
  simulator.set_draw_hook(&counter);
  const double max_events = kDrawCountCpuBudget_us / cpu_per_event_us(system);
  double runs = 0.0;
  for (std::uint32_t i = 0;
       i < kMaxDrawCountRuns && static_cast<double>(simulator.event_count()) < max_events; ++i) {
    simulator.begin_run(kFirstDrawCountRunNumber + i);
    bool is_unfinished = true;
    while (is_unfinished && simulator.event_count() < kMaxDrawCountEvents &&
           !cancelled.load(std::memory_order_relaxed)) {
      is_unfinished = simulator.process_next_instant(campaign.horizon_s);
    }
    runs +=
        is_unfinished ? std::max(1e-9, simulator.current_state().now_s / campaign.horizon_s) : 1.0;
  }
  for (double& count : counter.draw_counts_by_source) count /= runs;
  return {std::move(counter.draw_counts_by_source),
          static_cast<double>(simulator.event_count()) / runs};
}

RarityAndBlameRules choose_episode_rules(const System& system, const RareEventSourceList& sources,
                                         const FailureSets& sets, const Campaign& campaign,
                                         const MeasuredDrawRates& draw_rates,
                                         double rare_threshold_per_run) {
  RarityAndBlameRules rules;
  rules.blame_by_impairment_type.resize(sources.impairment_type_count(),
                                        RarityAndBlameRules::LaterFailureBlame::none);
  rules.boosts_failure_forcing.resize(sources.impairment_type_count());
  std::vector<BlameCandidate> candidates;
  for (std::uint32_t i = 0; i < sources.size(); ++i) {
    const RareEventSource& source = sources[i];
    double active_s = 0.0;
    rules.by_random_source.push_back(make_source_rule(*system.model, sources, source, campaign,
                                                      draw_rates.draws_per_run[i],
                                                      rare_threshold_per_run, active_s));
    // A failure or a surge is blamed as an impaired element, not as an episode; see the next loop.
    const bool is_element_failure =
        source.kind == RareEventSource::Kind::pre_disruption_failure ||
        (source.kind == RareEventSource::Kind::arrival && sources.is_failure_mode(source.event));
    if (!rules.by_random_source.back().is_rare || is_element_failure) continue;
    candidates.push_back({false, active_s / campaign.horizon_s, 0, i});
  }
  for (const ForcibleFailure& mode : sets.modes()) {
    const bool is_surge =
        contains(sources.brief_surge_disruptions(), mode.element - sources.component_count());
    if (!sources.is_failure_mode(mode.failure_event) && !is_surge) continue;
    if (is_surge) {
      const std::uint32_t source =
          sources.source_of_disruption(mode.element - sources.component_count());
      std::erase_if(candidates,
                    [&](const BlameCandidate& candidate) { return candidate.source == source; });
    }
    candidates.push_back({!sets.sets_containing(mode.element).empty() ||
                              !sets.thresholds_containing(mode.element).empty() ||
                              sets.largest_pool_set_size(mode.element) > 0,
                          mode.rate_per_s * sets.impaired_time_s(mode), mode.impairment_type});
  }
  choose_causes_of_later_failures(std::move(candidates), rules);
  return rules;
}

}  // namespace nines
