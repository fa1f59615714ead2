#include "studies/simulation/rare_events/attribution/episodes.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kNoStock = 0xFFFFFFFFU;

}  // namespace

double pre_disruption_window_s(const RareEventSource& scheduled, const RareEventSource& arrival) {
  constexpr double kWindowInMeanRepairs = 5.0;  // 99 % of exponential repairs end within 5 means
  constexpr double kMaxWindowTimeShare = 0.1;
  const double window_s = kWindowInMeanRepairs * arrival.impact_duration_s;
  return arrival.has_density && window_s * scheduled.rate_per_s <= kMaxWindowTimeShare ? window_s
                                                                                       : 0.0;
}

RareDrawAftermathTracker::RareDrawAftermathTracker(const Model& model,
                                                   const RareEventSourceList& sources,
                                                   const RarityAndBlameRules* rules,
                                                   ImpairedElements& impaired)
    : model_(model),
      random_sources_(sources),
      episode_rules_(rules),
      impaired_elements_(impaired),
      spare_stock_by_event_(model.event_source_count(), kNoStock) {
  for (std::uint32_t i = 0; i < sources.spare_stocks().size(); ++i) {
    const DeclaredRandomness::SpareStock& stock = sources.spare_stocks()[i];
    for (const TimerId order : stock.order_timers)
      spare_stock_by_event_[index(model.event_source(order))] = i;
    for (const FailureModeId mode : stock.consuming_modes) spare_stock_by_event_[index(mode)] = i;
  }
}

void RareDrawAftermathTracker::begin_run(const Simulator& simulator, double attribution_start_s) {
  simulator_ = &simulator;
  attribution_start_s_ = attribution_start_s;
  episodes_.clear();
  spare_orders_.clear();
  current_instant_ = {};
  if (episode_rules_ == nullptr) return;
  // A steady-state run may start during the repair of a rare failure, or during a rare long repair.
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    const auto event = EventSourceId(element.impairment_type);
    if (!random_sources_.is_failure_mode(event) ||
        !state().scheduled_events[element.impairment_type].is_pending())
      continue;
    const std::uint32_t arrival = random_sources_.arrival_source(event);
    const bool is_rare = arrival != kNoSource && episode_rules_->by_random_source[arrival].is_rare;
    const std::uint32_t source =
        is_rare ? arrival : rare_long_repair_source(element.impairment_type);
    if (source != kNoSource) episodes_.push_back({kCauseBeforeRunStart, source, 0.0, {event}});
  }
}

/// Returns the source in whose rare tail the pending repair of `mode` lies, or kNoSource.
std::uint32_t RareDrawAftermathTracker::rare_long_repair_source(std::uint32_t mode) const {
  const ScheduledEvent& repair = state().scheduled_events[mode];
  const std::uint32_t tail = random_sources_.long_tail_source(repair.distribution);
  const bool is_long =
      tail != kNoSource && episode_rules_->by_random_source[tail].is_rare &&
      repair.age_s + repair.remaining_s > episode_rules_->by_random_source[tail].tail_threshold_s;
  return is_long ? tail : kNoSource;
}

double RareDrawAftermathTracker::frequency_of_tail_per_run(std::uint32_t source,
                                                           double drawn_s) const {
  const Distribution& time = model_.distribution(random_sources_[source].distribution);
  return episode_rules_->by_random_source[source].draws_per_run *
         (random_sources_[source].tail == Tail::long_times ? time.survival(drawn_s)
                                                           : time.cdf(drawn_s));
}

void RareDrawAftermathTracker::copy_from(const RareDrawAftermathTracker& trunk,
                                         const Simulator& simulator) {
  simulator_ = &simulator;
  attribution_start_s_ = trunk.attribution_start_s_;
  episodes_ = trunk.episodes_;
  spare_orders_ = trunk.spare_orders_;
  current_instant_ = {};
  events_scheduled_at_split_ = trunk.current_instant_.scheduled_events;
}

/// The branch counts the same either way. But its excursion is a trunk, which must leave the impact
/// of a long repair to the branches that force one, and count that of any other repair.
std::optional<CauseTime> RareDrawAftermathTracker::follow_redrawn_repairs() {
  RareDrawEpisode long_repair{std::nextafter(state().now_s, kNever), kNoSource, 0.0,
                              events_scheduled_at_split_};
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    const std::uint32_t mode = element.impairment_type;
    if (element.cause_time != state().now_s ||
        !random_sources_.is_failure_mode(EventSourceId(mode)))
      continue;
    long_repair.root_faults.push_back(EventSourceId(mode));
    if (long_repair.source != kNoSource || state().mode_failed[mode] == 0 ||
        !state().scheduled_events[mode].is_pending())
      continue;
    const std::uint32_t source = rare_long_repair_source(mode);
    if (source == kNoSource || !random_sources_[source].is_repair_redrawn_in_branches) continue;
    long_repair.source = source;
    long_repair.frequency_per_run =
        frequency_of_tail_per_run(source, state().scheduled_events[mode].remaining_s);
  }
  const bool had_episode = std::erase_if(episodes_, [&](const RareDrawEpisode& episode) {
                             return episode.cause_time == long_repair.cause_time;
                           }) > 0;
  if (long_repair.source != kNoSource) episodes_.push_back(long_repair);
  return had_episode && long_repair.source == kNoSource ? std::optional(long_repair.cause_time)
                                                        : std::nullopt;
}

// ---- During an instant -------------------------------------------------------------------------

std::uint32_t RareDrawAftermathTracker::rare_arrival_source(EventSourceId event, double t_s) const {
  const std::uint32_t arrival = random_sources_.arrival_source(event);
  if (arrival == kNoSource) return kNoSource;
  for (const std::uint32_t scheduled : random_sources_.pre_disruption_failure_sources()) {
    if (!random_sources_.is_failure_mode(event)) break;
    const std::size_t disruption = index(random_sources_[scheduled].event);
    const double wait_s =
        fire_time_s(state().scheduled_events[disruption], state().clock_speeds[disruption]) - t_s;
    if (wait_s < pre_disruption_window_s(random_sources_[scheduled], random_sources_[arrival]))
      return scheduled;
  }
  return episode_rules_->by_random_source[arrival].is_rare ? arrival : kNoSource;
}

/// Branches split off at a failure redraw its repair time, so they keep the impact of overlapping
/// failures. The episode of a long repair therefore gets a cause time just after the failure's.
CauseTime RareDrawAftermathTracker::episode_cause_time(std::uint32_t source, double t_s) const {
  return random_sources_[source].is_repair_redrawn_in_branches ? std::nextafter(t_s, kNever) : t_s;
}

const RareDrawAftermathTracker::RareDrawEpisode* RareDrawAftermathTracker::find_episode_with(
    EventSourceId event) const {
  for (const RareDrawEpisode& episode : episodes_) {
    if (contains(episode.pending_events, event)) return &episode;
  }
  return nullptr;
}

/// A rare draw during an episode starts no new one. It does replace the episode of a long repair
/// from the same instant, because attribution must not depend on a repair time that is redrawn.
bool RareDrawAftermathTracker::can_open_episode(std::uint32_t source) const {
  if (source == kNoSource || !episode_rules_->by_random_source[source].is_rare) return false;
  return current_instant_.cause_time == kAttributedToTrunk ||
         (opening_draw() && !is_episode_cause_of_new_impairments() &&
          !random_sources_[source].is_repair_redrawn_in_branches);
}

void RareDrawAftermathTracker::open_episode(EpisodeOpeningDraw first_draw, double frequency_per_run,
                                            EventSourceId root_cause) {
  if (current_instant_.opening_draw) episodes_.pop_back();
  current_instant_.opening_draw = first_draw;
  current_instant_.cause_time = episode_cause_time(first_draw.source, current_instant_.t_s);
  episodes_.push_back(
      {current_instant_.cause_time, first_draw.source, frequency_per_run, {}, {root_cause}});
  if (random_sources_.is_failure_mode(root_cause))
    episodes_.back().pending_events.push_back(root_cause);
}

void RareDrawAftermathTracker::on_event_begin(double now_s, EventSourceId event) {
  if (now_s != current_instant_.t_s) current_instant_ = {now_s};
  if (!random_sources_.is_failure_mode(event)) current_instant_.fired_timers.push_back(event);
  if (current_instant_.cause_time != kAttributedToTrunk) return;
  const bool is_arrival = random_sources_.is_failure_mode(event)
                              ? state().mode_failed[index(event)] == 0
                              : random_sources_.is_disruption_timer(event);
  if (!is_arrival) {
    if (const RareDrawEpisode* const episode = find_episode_with(event))
      current_instant_.cause_time = episode->cause_time;
  } else if (const std::uint32_t source = rare_arrival_source(event, now_s); source != kNoSource) {
    open_episode({source, 0}, episode_rules_->by_random_source[source].draws_per_run, event);
  }
}

double RareDrawAftermathTracker::override_duration_s(const DrawContext& site,
                                                     DistributionId distribution, double drawn_s) {
  ++current_instant_.draw_count;
  const bool has_event = site.event_source != kNone<EventSourceId>;
  if (has_event && random_sources_.is_disruption_timer(site.event_source)) return drawn_s;
  const std::uint32_t source = random_sources_.long_tail_source(distribution);
  const bool opens_episode =
      can_open_episode(source) &&
      random_sources_[source].is_beyond(
          drawn_s, episode_rules_->by_random_source[source].tail_threshold_s) &&
      !(random_sources_.is_failure_mode(site.event_source) &&
        find_episode_with(site.event_source) != nullptr);
  if (opens_episode) {
    open_episode({source, current_instant_.draw_count}, frequency_of_tail_per_run(source, drawn_s),
                 site.root_cause);
  }
  if (!has_event) return drawn_s;
  const std::uint32_t stock = spare_stock_by_event_[index(site.event_source)];
  if (stock != kNoStock && !random_sources_.is_failure_mode(site.event_source)) {
    std::erase_if(spare_orders_, [&](const SpareOrder& order) {
      return order.delivery_timer == site.event_source;
    });
    spare_orders_.push_back({stock, site.event_source, site.now_s});
  } else {
    current_instant_.scheduled_events.push_back(site.event_source);
  }
  return drawn_s;
}

double RareDrawAftermathTracker::rare_tail_probability(DistributionId distribution) const {
  const std::uint32_t source = random_sources_.long_tail_source(distribution);
  if (source == kNoSource || !episode_rules_->by_random_source[source].is_rare) return 0.0;
  return model_.distribution(distribution)
      .survival(episode_rules_->by_random_source[source].tail_threshold_s);
}

std::size_t RareDrawAftermathTracker::override_choice(const DrawContext& site, ReactionId reaction,
                                                      std::span<const double> weights,
                                                      std::size_t drawn) {
  ++current_instant_.draw_count;
  std::size_t unlikely_outcome = 0;
  const std::uint32_t source =
      random_sources_.unlikely_outcome_source(reaction, weights, unlikely_outcome);
  if (drawn == unlikely_outcome && can_open_episode(source)) {
    const double frequency_per_run = episode_rules_->by_random_source[source].draws_per_run *
                                     random_sources_[source].outcome_probability;
    open_episode({source, current_instant_.draw_count}, frequency_per_run, site.root_cause);
  }
  return drawn;
}

// ---- After an instant --------------------------------------------------------------------------

void RareDrawAftermathTracker::add_instant_to_episode(const ObserverRunView& snapshot) {
  const auto episode =
      std::ranges::find(episodes_, current_instant_.cause_time, &RareDrawEpisode::cause_time);
  if (episode == episodes_.end()) return;
  const auto add = [](EventIdList& events, EventSourceId event) {
    if (!contains(events, event)) events.push_back(event);
  };
  // Each timer joins an episode only once; otherwise a repeating timer would never let it end.
  for (const EventSourceId event : opening_draw() ? EventIdList() : current_instant_.fired_timers) {
    add(episode->fired_timers, event);
    episode->pending_events.erase(
        std::remove(episode->pending_events.begin(), episode->pending_events.end(), event),
        episode->pending_events.end());
  }
  for (const EventSourceId event : current_instant_.scheduled_events) {
    if (!contains(episode->fired_timers, event)) add(episode->pending_events, event);
  }
  for (const ModeFailure& fault : snapshot.simultaneous_failures) {
    add(episode->pending_events, model_.event_source(fault.mode));
    add(episode->root_faults, fault.root_cause);
  }
  for (SpareOrder& order : spare_orders_) {
    if (order.cause_time == snapshot.time_s)
      order.cause_time = std::min(order.cause_time, episode->cause_time);
  }
}

/// Returns the oldest cause before `before_s` that is blamed for later failures, or kNever.
CauseTime RareDrawAftermathTracker::oldest_cause_to_blame(
    double before_s, RarityAndBlameRules::LaterFailureBlame min_blame) const {
  CauseTime oldest = kNever;
  const auto consider = [&](CauseTime cause_time) {
    if (cause_time > attribution_start_s_ && cause_time < before_s)
      oldest = std::min(oldest, cause_time);
  };
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (episode_rules_->blame_by_impairment_type[element.impairment_type] >= min_blame)
      consider(element.cause_time);
  }
  for (const RareDrawEpisode& episode : episodes_) {
    if (episode_rules_->by_random_source[episode.source].is_blamed_for_later_failures)
      consider(episode.cause_time);
  }
  return oldest;
}

std::optional<CauseTime> RareDrawAftermathTracker::stockout_cause_time(std::uint32_t mode) const {
  const std::uint32_t stock = spare_stock_by_event_[mode];
  if (stock == kNoStock) return std::nullopt;
  int pending = 0;
  CauseTime oldest = kNever;
  for (const SpareOrder& order : spare_orders_) {
    if (order.stock != stock || !is_pending(order.delivery_timer)) continue;
    ++pending;
    oldest = std::min(oldest, order.cause_time);
  }
  return pending > random_sources_.spare_stocks()[stock].spares ? std::optional(oldest)
                                                                : std::nullopt;
}

/// Blames an impaired element on the oldest of: the episode that made it fail, a cause that is
/// blamed for later failures, and the first of the orders that emptied its stock of spares.
void RareDrawAftermathTracker::try_blame_on_earlier_cause(std::size_t element_index, double now_s) {
  const std::uint32_t impairment_type = impaired_elements_.all()[element_index].impairment_type;
  const bool has_failed = random_sources_.is_failure_mode(EventSourceId(impairment_type));
  CauseTime cause_time =
      oldest_cause_to_blame(now_s, RarityAndBlameRules::LaterFailureBlame::all_impact);
  const auto episode =
      std::ranges::find(episodes_, current_instant_.cause_time, &RareDrawEpisode::cause_time);
  if (episode != episodes_.end()) {
    // Blame maintenance on an episode only if the rollout itself is rare, not just one slow step.
    const bool is_rare_rollout =
        random_sources_[episode->source].kind == RareEventSource::Kind::arrival;
    if (has_failed || is_rare_rollout) cause_time = std::min(cause_time, episode->cause_time);
  }
  if (has_failed)
    cause_time = std::min(cause_time, stockout_cause_time(impairment_type).value_or(kNever));
  if (cause_time < now_s && cause_time > attribution_start_s_)
    impaired_elements_.blame_on_earlier_cause(element_index, cause_time);
}

void RareDrawAftermathTracker::end_instant(const ObserverRunView& snapshot, std::size_t first_new) {
  if (episode_rules_ == nullptr) return;
  if (current_instant_.cause_time != kAttributedToTrunk) add_instant_to_episode(snapshot);
  for (std::size_t i = first_new; i < impaired_elements_.all().size(); ++i)
    try_blame_on_earlier_cause(i, snapshot.time_s);
}

bool RareDrawAftermathTracker::is_pending(EventSourceId event) const {
  return random_sources_.is_failure_mode(event)
             ? state().mode_failed[index(event)] != 0
             : state().scheduled_events[index(event)].is_pending();
}

void RareDrawAftermathTracker::remove_finished_episodes() {
  const auto has_ended = [&](EventSourceId event) { return !is_pending(event); };
  for (RareDrawEpisode& episode : episodes_) {
    EventIdList& events = episode.pending_events;
    events.erase(std::remove_if(events.begin(), events.end(), has_ended), events.end());
  }
  std::erase_if(episodes_,
                [](const RareDrawEpisode& episode) { return episode.pending_events.empty(); });
  std::erase_if(spare_orders_,
                [&](const SpareOrder& order) { return has_ended(order.delivery_timer); });
}

CauseTime RareDrawAftermathTracker::single_failure_cause_time(EventSourceId cause,
                                                              CauseTime current_cause_time) const {
  if (episode_rules_ == nullptr) return current_cause_time;
  const bool is_mode = random_sources_.is_failure_mode(cause);
  const bool is_arrival =
      is_mode || (cause != kNone<EventSourceId> && random_sources_.is_disruption_timer(cause));
  CauseTime cause_time = kNever;
  if (is_arrival) {
    std::optional<CauseTime> fault_cause_time;
    if (is_mode) {
      fault_cause_time = impaired_elements_.cause_time_of(
          static_cast<std::uint32_t>(model_.failure_modes[index(cause)].component));
    }
    // The failure time of a component that is already repaired is no longer known.
    const bool is_repaired = is_mode && !fault_cause_time;
    if (!is_repaired) {
      cause_time =
          oldest_cause_to_blame(fault_cause_time.value_or(state().now_s),
                                RarityAndBlameRules::LaterFailureBlame::single_failure_impact);
    }
  }
  for (const ImpairedElements::Impairment& element : impaired_elements_.all()) {
    if (element.is_blamed_on_earlier_cause) cause_time = std::min(cause_time, element.cause_time);
  }
  if (current_cause_time != kAttributedToTrunk) return std::min(current_cause_time, cause_time);
  if (cause_time != kNever) return cause_time;
  // An outage that a timer starts (a full queue) may follow from any episode. Pick the rarest.
  const RareDrawEpisode* rarest = nullptr;
  for (const RareDrawEpisode& episode : episodes_) {
    const bool is_new = opening_draw() && episode.cause_time == current_instant_.cause_time;
    const bool is_related = !is_arrival || is_new || contains(episode.root_faults, cause);
    if (is_related && (rarest == nullptr || episode.frequency_per_run < rarest->frequency_per_run))
      rarest = &episode;
  }
  return rarest == nullptr ? kAttributedToTrunk : rarest->cause_time;
}

bool RareDrawAftermathTracker::is_failure_forcing_boosted() const {
  return std::ranges::any_of(
      impaired_elements_.all(), [&](const ImpairedElements::Impairment& element) {
        return episode_rules_->boosts_failure_forcing[element.impairment_type];
      });
}

bool RareDrawAftermathTracker::has_episode_or_spare_order(CauseTime cause_time) const {
  return std::ranges::count(episodes_, cause_time, &RareDrawEpisode::cause_time) > 0 ||
         std::ranges::count(spare_orders_, cause_time, &SpareOrder::cause_time) > 0;
}

double RareDrawAftermathTracker::remaining_blame_window_s(CauseTime cause_time) const {
  const auto episode = std::ranges::find(episodes_, cause_time, &RareDrawEpisode::cause_time);
  if (episode == episodes_.end() ||
      !episode_rules_->by_random_source[episode->source].is_blamed_for_later_failures)
    return 0.0;
  return remaining_episode_s(cause_time).value_or(0.0);
}

double RareDrawAftermathTracker::episode_frequency_per_run(CauseTime cause_time) const {
  const auto episode = std::ranges::find(episodes_, cause_time, &RareDrawEpisode::cause_time);
  return episode == episodes_.end() ? kNever : episode->frequency_per_run;
}

std::optional<double> RareDrawAftermathTracker::remaining_episode_s(CauseTime cause_time) const {
  const auto episode = std::ranges::find(episodes_, cause_time, &RareDrawEpisode::cause_time);
  if (episode == episodes_.end()) return std::nullopt;
  double longest_s = 0.0;
  for (const EventSourceId event : episode->pending_events) {
    const double end_s =
        fire_time_s(state().scheduled_events[index(event)], state().clock_speeds[index(event)]);
    if (end_s < kNever) longest_s = std::max(longest_s, end_s - state().now_s);
  }
  return longest_s;
}

}  // namespace nines
