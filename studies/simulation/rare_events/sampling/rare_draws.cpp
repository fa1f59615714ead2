#include "studies/simulation/rare_events/sampling/rare_draws.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "engine/base/check.hpp"
#include "engine/random/conditional.hpp"
#include "studies/simulation/rare_events/sampling/forcing_candidates.hpp"

namespace nines {
namespace {

// Rare failures are forced this many times as often during a `boosts_failure_forcing` impairment.
// They can do more damage then, as an attack does while the backups are broken.
constexpr std::uint64_t kForcingRateBoostFactor = 8;

}  // namespace

double hazard_per_s(const Model& model, const State& state, EventSourceId event, double t_s) {
  const Distribution& distribution =
      model.distribution(state.scheduled_events[index(event)].distribution);
  const double speed = state.clock_speeds[index(event)];
  if (const auto rate = distribution.memoryless_rate()) return speed * *rate;
  const double age_s = age_at_s(model, state, event, t_s);
  const double step_s = 1e-6 * std::max(1.0, age_s);
  return speed * probability_of_ending_within(distribution, age_s, step_s) / step_s;
}

RareDrawSampler::RareDrawSampler(const Model& model, const RareEventSourceList& sources,
                                 const RarityAndBlameRules& rules,
                                 std::span<const double> mean_branch_counts,
                                 SimulatorOptions options)
    : model_(model),
      random_sources_(sources),
      episode_rules_(rules),
      mean_branch_count_by_source_(mean_branch_counts),
      forcing_rate_boost_factor_(std::count(rules.boosts_failure_forcing.begin(),
                                            rules.boosts_failure_forcing.end(), true) > 0
                                     ? kForcingRateBoostFactor
                                     : 1) {
  for (std::uint32_t i = 0; i < sources.size(); ++i) {
    random_stream_by_source_.push_back(hash_mix(stable_hash(key_of(sources[i].cause)),
                                                static_cast<std::uint64_t>(sources[i].kind)));
    if (!rules.by_random_source[i].is_rare) continue;
    if (sources[i].kind == RareEventSource::Kind::arrival) {
      rare_arrival_sources_.push_back(i);
    } else if (sources[i].kind == RareEventSource::Kind::pre_disruption_failure) {
      add_scheduled_disruption(i);
    } else if (!lookahead_simulator_) {
      lookahead_simulator_.emplace(model, options);
      lookahead_simulator_->set_draw_hook(this);
    }
  }
}

/// Sets the probability that each failure mode is the one forced to fail just before a scheduled
/// disruption: the mean of a uniform choice and a choice in proportion to expected failures.
void RareDrawSampler::add_scheduled_disruption(std::uint32_t source) {
  ScheduledDisruption& scheduled = scheduled_disruptions_.emplace_back();
  scheduled.source = source;
  const auto expected_failures = [&](std::uint32_t i) {
    return random_sources_[i].rate_per_s *
           pre_disruption_window_s(random_sources_[source], random_sources_[i]);
  };
  double total = 0.0;
  for (std::uint32_t i = 0; i < random_sources_.size(); ++i) {
    const bool is_failure = random_sources_[i].kind == RareEventSource::Kind::arrival &&
                            random_sources_.is_failure_mode(random_sources_[i].event);
    if (!is_failure || !(expected_failures(i) > 0)) continue;
    scheduled.arrival_sources.push_back(i);
    total += expected_failures(i);
  }
  double sum = 0.0;
  for (const std::uint32_t i : scheduled.arrival_sources) {
    sum += 0.5 / static_cast<double>(scheduled.arrival_sources.size()) +
           0.5 * expected_failures(i) / total;
    scheduled.cumulative_probability.push_back(sum);
  }
}

/// Returns the source's mean number of branches, rounded up or down at random without bias.
std::uint64_t RareDrawSampler::randomly_rounded_branch_count(std::uint32_t source,
                                                             std::uint64_t seed) const {
  return static_cast<std::uint64_t>(mean_branch_count_by_source_[source] + to_uniform(seed));
}

void RareDrawSampler::begin_run(const Simulator& trunk, std::uint64_t seed, double end_s) {
  run_seed_ = seed;
  run_end_s_ = end_s;
  if (lookahead_simulator_) lookahead_simulator_->fork_from(trunk, trunk.current_state().branch_id);
  for (ScheduledDisruption& scheduled : scheduled_disruptions_)
    scheduled.planned_disruption_s = kNever;
  planned_arrivals_.clear();
  run_start_s_ = trunk.current_state().now_s;
  for (const std::uint32_t source : rare_arrival_sources_) plan_arrival(source, 0);
}

/// Stratified sampling: the source gets one time in each equal slice of the run.
void RareDrawSampler::plan_arrival(std::uint32_t source, std::uint64_t slice) {
  const std::uint64_t seed = hash_mix(run_seed_, random_stream_by_source_[source]);
  const double mean =
      mean_branch_count_by_source_[source] * static_cast<double>(forcing_rate_boost_factor_);
  const auto count = static_cast<std::uint64_t>(mean + to_uniform(seed));
  if (slice >= count) return;
  const double run_fraction =
      (static_cast<double>(slice) + to_uniform(hash_mix(seed, slice))) / static_cast<double>(count);
  planned_arrivals_.push_back(
      {.draw = {source, std::lerp(run_start_s_, run_end_s_, run_fraction),
                (run_end_s_ - run_start_s_) / mean, hash_mix(hash_mix(seed, slice)),
                random_sources_[source].event},
       .is_kept_without_boost =
           slice % forcing_rate_boost_factor_ == hash_mix(seed) % forcing_rate_boost_factor_,
       .slice = slice});
  std::push_heap(planned_arrivals_.begin(), planned_arrivals_.end());
}

void RareDrawSampler::plan_pre_disruption_failures(const State& state,
                                                   ScheduledDisruption& scheduled) {
  const std::size_t event = index(random_sources_[scheduled.source].event);
  const double disruption_s = fire_time_s(state.scheduled_events[event], state.clock_speeds[event]);
  if (disruption_s == scheduled.planned_disruption_s) return;
  scheduled.planned_disruption_s = disruption_s;
  if (disruption_s == kNever) return;
  const std::uint64_t source_seed =
      hash_mix(hash_mix(run_seed_, random_stream_by_source_[scheduled.source]),
               std::bit_cast<std::uint64_t>(disruption_s));
  for (std::uint64_t i = randomly_rounded_branch_count(scheduled.source, source_seed); i > 0; --i) {
    const std::uint64_t seed = hash_mix(source_seed, i);
    const std::vector<double>& cumulative = scheduled.cumulative_probability;
    const auto chosen =
        std::lower_bound(cumulative.begin(), cumulative.end() - 1, to_uniform(hash_mix(seed, 1)));
    const double probability = *chosen - (chosen == cumulative.begin() ? 0.0 : chosen[-1]);
    const RareEventSource& arrival =
        random_sources_[scheduled.arrival_sources[static_cast<std::size_t>(chosen -
                                                                           cumulative.begin())]];
    const double window_s = pre_disruption_window_s(random_sources_[scheduled.source], arrival);
    const double t_s = disruption_s - window_s * to_uniform(hash_mix(seed, 2));
    if (t_s <= state.now_s || t_s >= run_end_s_) continue;
    const double weight = window_s / probability / mean_branch_count_by_source_[scheduled.source];
    planned_arrivals_.push_back(
        {{scheduled.source, t_s, weight, seed, arrival.event}, disruption_s});
    std::push_heap(planned_arrivals_.begin(), planned_arrivals_.end());
  }
}

void RareDrawSampler::add_if_due(const PlannedForcedArrival& planned, const State& state,
                                 const RareDrawAftermathTracker& episodes) {
  RareDraw draw = planned.draw;
  const std::size_t event = index(draw.arrival_event);
  const bool has_failed =
      random_sources_.is_failure_mode(draw.arrival_event) && state.mode_failed[event] != 0;
  if (has_failed || !state.scheduled_events[event].is_pending()) return;
  if (episodes.rare_arrival_source(draw.arrival_event, draw.t_s) != draw.random_source) return;
  if (random_sources_[draw.random_source].kind == RareEventSource::Kind::pre_disruption_failure) {
    const std::size_t disruption = index(random_sources_[draw.random_source].event);
    if (fire_time_s(state.scheduled_events[disruption], state.clock_speeds[disruption]) !=
        planned.disruption_s)
      return;
  } else if (!episodes.is_failure_forcing_boosted()) {
    if (!planned.is_kept_without_boost) return;
    draw.sampling_weight *= static_cast<double>(forcing_rate_boost_factor_);
  }
  draw.sampling_weight *= hazard_per_s(model_, state, draw.arrival_event, draw.t_s);
  if (draw.sampling_weight > 0) due_draws_.push_back(draw);
}

const std::vector<RareDraw>& RareDrawSampler::collect_due_draws(
    Simulator& trunk, const RareDrawAftermathTracker& episodes) {
  due_draws_.clear();
  const double next_s = trunk.next_event_time_s();
  for (ScheduledDisruption& scheduled : scheduled_disruptions_)
    plan_pre_disruption_failures(trunk.current_state(), scheduled);
  while (!planned_arrivals_.empty() && planned_arrivals_.front().draw.t_s < next_s) {
    std::pop_heap(planned_arrivals_.begin(), planned_arrivals_.end());
    const PlannedForcedArrival planned = planned_arrivals_.back();
    planned_arrivals_.pop_back();
    add_if_due(planned, trunk.current_state(), episodes);
    if (planned.slice) plan_arrival(planned.draw.random_source, *planned.slice + 1);
  }
  if (lookahead_simulator_) {
    CHECK(lookahead_simulator_->next_event_time_s() == next_s,
          "the scout is at {} s, the trunk at {} s", lookahead_simulator_->next_event_time_s(),
          next_s);
    draws_in_instant_ = 0;
    lookahead_simulator_->process_next_instant(run_end_s_);
  }
  return due_draws_;
}

std::uint64_t RareDrawSampler::seed_of_draw(std::uint32_t source, const DrawContext& site) const {
  return hash_mix(hash_mix(run_seed_, random_stream_by_source_[source]),
                  std::bit_cast<std::uint64_t>(site.now_s) + draws_in_instant_);
}

double RareDrawSampler::override_duration_s(const DrawContext& site, DistributionId distribution,
                                            double drawn_s) {
  ++draws_in_instant_;
  const std::uint32_t source = random_sources_.long_tail_source(distribution);
  if (source == kNoSource || !episode_rules_.by_random_source[source].is_rare) return drawn_s;
  const std::uint64_t source_seed = seed_of_draw(source, site);
  for (std::uint64_t i = randomly_rounded_branch_count(source, source_seed); i > 0; --i) {
    const ImportanceSample draw =
        model_.distribution(distribution)
            .draw_importance_sample(site.now_s, hash_mix(source_seed, i),
                                    SamplingDensity::tail_proposal, random_sources_[source].tail);
    if (!random_sources_[source].is_beyond(
            draw.value_s, episode_rules_.by_random_source[source].tail_threshold_s))
      continue;
    due_draws_.push_back(
        {.random_source = source,
         .t_s = site.now_s,
         .sampling_weight =
             1.0 / draw.proposal_density_ratio / mean_branch_count_by_source_[source],
         .seed = hash_mix(hash_mix(source_seed, i), 3),
         .forced_draw = ForcedDraw{.draw_number = draws_in_instant_, .value_s = draw.value_s}});
  }
  return drawn_s;
}

std::size_t RareDrawSampler::override_choice(const DrawContext& site, ReactionId reaction,
                                             std::span<const double> weights, std::size_t drawn) {
  ++draws_in_instant_;
  std::size_t unlikely_outcome = 0;
  const std::uint32_t source =
      random_sources_.unlikely_outcome_source(reaction, weights, unlikely_outcome);
  if (source == kNoSource || !episode_rules_.by_random_source[source].is_rare) return drawn;
  const std::uint64_t source_seed = seed_of_draw(source, site);
  for (std::uint64_t i = randomly_rounded_branch_count(source, source_seed); i > 0; --i) {
    due_draws_.push_back(
        {.random_source = source,
         .t_s = site.now_s,
         .sampling_weight =
             random_sources_[source].outcome_probability / mean_branch_count_by_source_[source],
         .seed = hash_mix(source_seed, i),
         .forced_draw = ForcedDraw{.draw_number = draws_in_instant_, .outcome = unlikely_outcome}});
  }
  return drawn;
}

}  // namespace nines
