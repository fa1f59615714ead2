#include "studies/rare_events/rare_draws.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "engine/base/check.hpp"
#include "engine/random/conditional.hpp"
#include "studies/rare_events/forcing_candidates.hpp"

namespace nines {
namespace {

// Arrivals are forced this many times as often during an onset marked in `boosts_arrivals`.
constexpr std::uint64_t kArrivalBoostFactor = 8;

/// Returns the rate at which a pending slot fires at `t_s`, given that it has not fired before.
double hazard_per_s(const Model& model, const State& state, SlotId slot, double t_s) {
  const Distribution& distribution = model.distribution(state.slots[index(slot)].distribution);
  const double speed = state.slot_speeds[index(slot)];
  if (const auto rate = distribution.memoryless_rate()) return speed * *rate;
  const double age_s = age_at_s(model, state, slot, t_s);
  const double step_s = 1e-6 * std::max(1.0, age_s);
  return speed * probability_within(distribution, age_s, step_s) / step_s;
}

}  // namespace

RareDrawSampler::RareDrawSampler(const Model& model, const RandomSourceList& sources,
                                 const EpisodeRules& rules, std::span<const double> mean_branches,
                                 SimulatorOptions options)
    : model_(model),
      sources_(sources),
      rules_(rules),
      mean_branches_(mean_branches),
      boost_factor_(std::count(rules.boosts_arrivals.begin(), rules.boosts_arrivals.end(), true) > 0
                        ? kArrivalBoostFactor
                        : 1) {
  for (std::uint32_t i = 0; i < sources.size(); ++i) {
    random_streams_.push_back(
        hash_mix(stable_hash(sources[i].name), static_cast<std::uint64_t>(sources[i].kind)));
    if (!rules.by_source[i].is_rare) continue;
    if (sources[i].kind == RandomSource::Kind::arrival) {
      rare_arrivals_.push_back(i);
    } else if (sources[i].kind == RandomSource::Kind::early_failure) {
      add_scheduled_trigger(i);
    } else if (!lookahead_) {
      lookahead_.emplace(model, options);
      lookahead_->set_hook(this);
    }
  }
}

/// Sets the probability of picking each early failure: half uniform, half by its expected count.
void RareDrawSampler::add_scheduled_trigger(std::uint32_t source) {
  ScheduledTrigger& scheduled = scheduled_triggers_.emplace_back();
  scheduled.source = source;
  const auto expected_failures = [&](std::uint32_t i) {
    return sources_[i].rate_per_s * early_failure_window_s(sources_[source], sources_[i]);
  };
  double total = 0.0;
  for (std::uint32_t i = 0; i < sources_.size(); ++i) {
    const bool is_failure =
        sources_[i].kind == RandomSource::Kind::arrival && sources_.is_mode(sources_[i].slot);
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
std::uint64_t RareDrawSampler::draw_branch_count(std::uint32_t source, std::uint64_t key) const {
  return static_cast<std::uint64_t>(mean_branches_[source] + to_uniform(key));
}

void RareDrawSampler::begin_run(const Simulator& trunk, std::uint64_t key, double end_s) {
  run_key_ = key;
  end_s_ = end_s;
  if (lookahead_) lookahead_->copy_from(trunk, trunk.current_state().branch);
  for (ScheduledTrigger& scheduled : scheduled_triggers_) scheduled.planned_trigger_s = kNever;
  planned_arrivals_.clear();
  const double from_s = trunk.current_state().now_s;
  for (const std::uint32_t source : rare_arrivals_) {
    const std::uint64_t source_key = hash_mix(key, random_streams_[source]);
    const double mean = mean_branches_[source] * static_cast<double>(boost_factor_);
    const auto count = static_cast<std::uint64_t>(mean + to_uniform(source_key));
    const std::uint64_t first_kept = hash_mix(source_key) % boost_factor_;
    for (std::uint64_t i = 0; i < count; ++i) {  // stratified sampling: one time per equal slice
      const double run_fraction = (static_cast<double>(i) + to_uniform(hash_mix(source_key, i))) /
                                  static_cast<double>(count);
      planned_arrivals_.push_back(
          {.draw = {source, std::lerp(from_s, end_s, run_fraction), (end_s - from_s) / mean,
                    hash_mix(hash_mix(source_key, i)), sources_[source].slot},
           .is_always_kept = i % boost_factor_ == first_kept});
    }
  }
  std::ranges::stable_sort(planned_arrivals_, std::greater<>(),
                           [](const PlannedArrival& p) { return p.draw.t_s; });
}

void RareDrawSampler::plan_early_failures(const State& state, ScheduledTrigger& scheduled) {
  const std::size_t slot = index(sources_[scheduled.source].slot);
  const double trigger_s = fire_time_s(state.slots[slot], state.slot_speeds[slot]);
  if (trigger_s == scheduled.planned_trigger_s) return;
  scheduled.planned_trigger_s = trigger_s;
  if (trigger_s == kNever) return;
  const std::uint64_t source_key = hash_mix(hash_mix(run_key_, random_streams_[scheduled.source]),
                                            std::bit_cast<std::uint64_t>(trigger_s));
  for (std::uint64_t i = draw_branch_count(scheduled.source, source_key); i > 0; --i) {
    const std::uint64_t key = hash_mix(source_key, i);
    const std::vector<double>& cumulative = scheduled.cumulative_probability;
    const auto chosen =
        std::lower_bound(cumulative.begin(), cumulative.end() - 1, to_uniform(hash_mix(key, 1)));
    const double probability = *chosen - (chosen == cumulative.begin() ? 0.0 : chosen[-1]);
    const RandomSource& arrival =
        sources_[scheduled.arrival_sources[static_cast<std::size_t>(chosen - cumulative.begin())]];
    const double window_s = early_failure_window_s(sources_[scheduled.source], arrival);
    const double t_s = trigger_s - window_s * to_uniform(hash_mix(key, 2));
    if (t_s <= state.now_s || t_s >= end_s_) continue;
    const double weight = window_s / probability / mean_branches_[scheduled.source];
    const auto is_later = [&](const PlannedArrival& other) { return other.draw.t_s > t_s; };
    planned_arrivals_.insert(std::ranges::partition_point(planned_arrivals_, is_later),
                             {{scheduled.source, t_s, weight, key, arrival.slot}, trigger_s});
  }
}

void RareDrawSampler::add_if_due(const PlannedArrival& planned, const State& state,
                                 const EpisodeTracker& episodes) {
  RareDraw draw = planned.draw;
  const std::size_t slot = index(draw.arrival_slot);
  const bool has_failed = sources_.is_mode(draw.arrival_slot) && state.mode_failed[slot] != 0;
  if (has_failed || !state.slots[slot].is_pending()) return;
  if (episodes.rare_arrival_source(draw.arrival_slot, draw.t_s) != draw.source) return;
  if (sources_[draw.source].kind == RandomSource::Kind::early_failure) {
    const std::size_t trigger = index(sources_[draw.source].slot);
    if (fire_time_s(state.slots[trigger], state.slot_speeds[trigger]) != planned.trigger_s) return;
  } else if (!episodes.are_arrivals_boosted()) {
    if (!planned.is_always_kept) return;
    draw.weight *= static_cast<double>(boost_factor_);
  }
  draw.weight *= hazard_per_s(model_, state, draw.arrival_slot, draw.t_s);
  if (draw.weight > 0) due_draws_.push_back(draw);
}

const std::vector<RareDraw>& RareDrawSampler::collect_due_draws(Simulator& trunk,
                                                                const EpisodeTracker& episodes) {
  due_draws_.clear();
  const double next_s = trunk.next_event_s();
  for (ScheduledTrigger& scheduled : scheduled_triggers_)
    plan_early_failures(trunk.current_state(), scheduled);
  for (; !planned_arrivals_.empty() && planned_arrivals_.back().draw.t_s < next_s;
       planned_arrivals_.pop_back()) {
    add_if_due(planned_arrivals_.back(), trunk.current_state(), episodes);
  }
  if (lookahead_) {
    CHECK(lookahead_->next_event_s() == next_s, "the scout is at {} s, the trunk at {} s",
          lookahead_->next_event_s(), next_s);
    draw_count_ = 0;
    lookahead_->step(end_s_);
  }
  return due_draws_;
}

std::uint64_t RareDrawSampler::key_of_draw(std::uint32_t source, const DrawSite& site) const {
  return hash_mix(hash_mix(run_key_, random_streams_[source]),
                  std::bit_cast<std::uint64_t>(site.now_s) + draw_count_);
}

double RareDrawSampler::override_duration_s(const DrawSite& site, DistributionId distribution,
                                            double drawn_s) {
  ++draw_count_;
  const std::uint32_t source = sources_.tail_source(distribution);
  if (source == kNoSource || !rules_.by_source[source].is_rare) return drawn_s;
  const std::uint64_t source_key = key_of_draw(source, site);
  for (std::uint64_t i = draw_branch_count(source, source_key); i > 0; --i) {
    const TailDraw draw =
        model_.distribution(distribution)
            .draw_for_tail(site.now_s, hash_mix(source_key, i), DrawSource::tail_proposal);
    if (!(draw.value_s > rules_.by_source[source].tail_threshold_s)) continue;
    due_draws_.push_back(
        {.source = source,
         .t_s = site.now_s,
         .weight = 1.0 / draw.proposal_ratio / mean_branches_[source],
         .key = hash_mix(hash_mix(source_key, i), 3),
         .forced_draw = ForcedDraw{.draw_number = draw_count_, .value_s = draw.value_s}});
  }
  return drawn_s;
}

std::size_t RareDrawSampler::override_choice(const DrawSite& site, ReactionId reaction,
                                             std::span<const double> weights, std::size_t drawn) {
  ++draw_count_;
  std::size_t unlikely_outcome = 0;
  const std::uint32_t source = sources_.outcome_source(reaction, weights, unlikely_outcome);
  if (source == kNoSource || !rules_.by_source[source].is_rare) return drawn;
  const std::uint64_t source_key = key_of_draw(source, site);
  for (std::uint64_t i = draw_branch_count(source, source_key); i > 0; --i) {
    due_draws_.push_back(
        {.source = source,
         .t_s = site.now_s,
         .weight = sources_[source].probability / mean_branches_[source],
         .key = hash_mix(source_key, i),
         .forced_draw = ForcedDraw{.draw_number = draw_count_, .outcome = unlikely_outcome}});
  }
  return drawn;
}

}  // namespace nines
