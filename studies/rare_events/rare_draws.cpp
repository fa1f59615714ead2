#include "studies/rare_events/rare_draws.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "engine/base/check.hpp"
#include "engine/random/within.hpp"
#include "studies/rare_events/choices.hpp"

namespace nines {
namespace {

// Arrivals are forced so many times as often while a watched part is impaired.
constexpr std::uint64_t kDenserWhileWatched = 8;

/// Returns the rate at which a pending slot fires at `t_s`, given that it has not fired before.
double hazard_per_s(const Model& model, const State& state, SlotId slot, double t_s) {
  const Law& law = model.law(state.slots[index(slot)].law);
  const double speed = state.speeds[index(slot)];
  if (const auto rate = law.memoryless_rate()) return speed * *rate;
  const double age_s = age_at_s(model, state, slot, t_s);
  const double step_s = 1e-6 * std::max(1.0, age_s);
  return speed * ends_within(law, age_s, step_s) / step_s;
}

}  // namespace

RareDraws::RareDraws(const Model& model, const SourceList& sources, const EpisodeRules& rules,
                     std::span<const double> branches, SimulatorOptions options)
    : model_(model),
      sources_(sources),
      rules_(rules),
      branches_(branches),
      density_(std::count(rules.is_watched.begin(), rules.is_watched.end(), true) > 0
                   ? kDenserWhileWatched
                   : 1) {
  for (std::uint32_t i = 0; i < sources.size(); ++i) {
    streams_.push_back(
        mix(stable_hash(sources[i].name), static_cast<std::uint64_t>(sources[i].kind)));
    if (!rules.sources[i].is_rare) continue;
    if (sources[i].kind == RandomSource::Kind::arrival) {
      rare_arrivals_.push_back(i);
    } else if (sources[i].kind == RandomSource::Kind::early_failure) {
      add_scheduled(i);
    } else if (!scout_) {
      scout_.emplace(model, options);
      scout_->set_hook(this);
    }
  }
}

/// Half of the early failures are chosen evenly, and half by how often they are early.
void RareDraws::add_scheduled(std::uint32_t source) {
  Scheduled& scheduled = scheduled_.emplace_back();
  scheduled.source = source;
  const auto expected = [&](std::uint32_t i) {
    return sources_[i].per_s * early_window_s(sources_[source], sources_[i]);
  };
  double total = 0.0;
  for (std::uint32_t i = 0; i < sources_.size(); ++i) {
    const bool fails =
        sources_[i].kind == RandomSource::Kind::arrival && sources_.is_mode(sources_[i].slot);
    if (!fails || !(expected(i) > 0)) continue;
    scheduled.arrivals.push_back(i);
    total += expected(i);
  }
  double sum = 0.0;
  for (const std::uint32_t i : scheduled.arrivals) {
    sum += 0.5 / static_cast<double>(scheduled.arrivals.size()) + 0.5 * expected(i) / total;
    scheduled.cumulative.push_back(sum);
  }
}

/// Rounds the mean number of branches at random.
std::uint64_t RareDraws::count_of(std::uint32_t source, std::uint64_t key) const {
  return static_cast<std::uint64_t>(branches_[source] + unit_of(key));
}

void RareDraws::begin(const Simulator& trunk, std::uint64_t key, double end_s) {
  key_ = key;
  end_s_ = end_s;
  if (scout_) scout_->copy_from(trunk, trunk.now().branch);
  for (Scheduled& scheduled : scheduled_) scheduled.planned_for_s = kNever;
  planned_.clear();
  const double from_s = trunk.now().now_s;
  for (const std::uint32_t source : rare_arrivals_) {
    const std::uint64_t own = mix(key, streams_[source]);
    const double mean = branches_[source] * static_cast<double>(density_);
    const auto count = static_cast<std::uint64_t>(mean + unit_of(own));
    const std::uint64_t first_kept = mix(own) % density_;
    for (std::uint64_t i = 0; i < count; ++i) {  // stratified over the run
      const double share =
          (static_cast<double>(i) + unit_of(mix(own, i))) / static_cast<double>(count);
      planned_.push_back({.draw = {source, std::lerp(from_s, end_s, share), (end_s - from_s) / mean,
                                   mix(mix(own, i)), sources_[source].slot},
                          .is_always_kept = i % density_ == first_kept});
    }
  }
  std::ranges::stable_sort(planned_, std::greater<>(), [](const Planned& p) { return p.draw.t_s; });
}

void RareDraws::plan_early_failures(const State& state, Scheduled& scheduled) {
  const std::size_t slot = index(sources_[scheduled.source].slot);
  const double trigger_s = fire_time(state.slots[slot], state.speeds[slot]);
  if (trigger_s == scheduled.planned_for_s) return;
  scheduled.planned_for_s = trigger_s;
  if (trigger_s == kNever) return;
  const std::uint64_t own =
      mix(mix(key_, streams_[scheduled.source]), std::bit_cast<std::uint64_t>(trigger_s));
  for (std::uint64_t i = count_of(scheduled.source, own); i > 0; --i) {
    const std::uint64_t key = mix(own, i);
    const std::vector<double>& cumulative = scheduled.cumulative;
    const auto at =
        std::lower_bound(cumulative.begin(), cumulative.end() - 1, unit_of(mix(key, 1)));
    const double probability = *at - (at == cumulative.begin() ? 0.0 : at[-1]);
    const RandomSource& arrival =
        sources_[scheduled.arrivals[static_cast<std::size_t>(at - cumulative.begin())]];
    const double window_s = early_window_s(sources_[scheduled.source], arrival);
    const double t_s = trigger_s - window_s * unit_of(mix(key, 2));
    if (t_s <= state.now_s || t_s >= end_s_) continue;
    const double weight = window_s / probability / branches_[scheduled.source];
    const auto is_later = [&](const Planned& other) { return other.draw.t_s > t_s; };
    planned_.insert(std::ranges::partition_point(planned_, is_later),
                    {{scheduled.source, t_s, weight, key, arrival.slot}, trigger_s});
  }
}

void RareDraws::add_if_due(const Planned& planned, const State& state, const Episodes& episodes) {
  RareDraw draw = planned.draw;
  const std::size_t slot = index(draw.arrival);
  const bool has_failed = sources_.is_mode(draw.arrival) && state.failed[slot] != 0;
  if (has_failed || !state.slots[slot].pending()) return;
  if (episodes.rare_arrival(draw.arrival, draw.t_s) != draw.source) return;
  if (sources_[draw.source].kind == RandomSource::Kind::early_failure) {
    const std::size_t trigger = index(sources_[draw.source].slot);
    if (fire_time(state.slots[trigger], state.speeds[trigger]) != planned.trigger_s) return;
  } else if (!episodes.is_any_watched()) {
    if (!planned.is_always_kept) return;
    draw.weight *= static_cast<double>(density_);
  }
  draw.weight *= hazard_per_s(model_, state, draw.arrival, draw.t_s);
  if (draw.weight > 0) due_.push_back(draw);
}

const std::vector<RareDraw>& RareDraws::before_next_instant(Simulator& trunk,
                                                            const Episodes& episodes) {
  due_.clear();
  const double next_s = trunk.next_s();
  for (Scheduled& scheduled : scheduled_) plan_early_failures(trunk.now(), scheduled);
  for (; !planned_.empty() && planned_.back().draw.t_s < next_s; planned_.pop_back()) {
    add_if_due(planned_.back(), trunk.now(), episodes);
  }
  if (scout_) {
    CHECK(scout_->next_s() == next_s, "the scout is at {} s, the trunk at {} s", scout_->next_s(),
          next_s);
    draws_ = 0;
    scout_->step(end_s_);
  }
  return due_;
}

std::uint64_t RareDraws::key_of_draw(std::uint32_t source, const DrawSite& site) const {
  return mix(mix(key_, streams_[source]), std::bit_cast<std::uint64_t>(site.now_s) + draws_);
}

double RareDraws::duration_s(const DrawSite& site, LawId law, double drawn_s) {
  ++draws_;
  const std::uint32_t source = sources_.tail_of(law);
  if (source == kNoSource || !rules_.sources[source].is_rare) return drawn_s;
  const std::uint64_t own = key_of_draw(source, site);
  for (std::uint64_t i = count_of(source, own); i > 0; --i) {
    const TailDraw draw =
        model_.law(law).draw_for_tail(site.now_s, mix(own, i), DrawFrom::tail_proposal);
    if (!(draw.value_s > rules_.sources[source].threshold_s)) continue;
    due_.push_back({.source = source,
                    .t_s = site.now_s,
                    .weight = 1.0 / draw.proposal_ratio / branches_[source],
                    .key = mix(mix(own, i), 3),
                    .forced = ForcedDraw{.draw = draws_, .value_s = draw.value_s}});
  }
  return drawn_s;
}

std::size_t RareDraws::choice(const DrawSite& site, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) {
  ++draws_;
  std::size_t unlikely = 0;
  const std::uint32_t source = sources_.chance_of(reaction, weights, unlikely);
  if (source == kNoSource || !rules_.sources[source].is_rare) return drawn;
  const std::uint64_t own = key_of_draw(source, site);
  for (std::uint64_t i = count_of(source, own); i > 0; --i) {
    due_.push_back({.source = source,
                    .t_s = site.now_s,
                    .weight = sources_[source].probability / branches_[source],
                    .key = mix(own, i),
                    .forced = ForcedDraw{.draw = draws_, .outcome = unlikely}});
  }
  return drawn;
}

}  // namespace nines
