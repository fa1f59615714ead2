#include "studies/rare_events/attribution/episodes.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kNoStock = 0xFFFFFFFFU;

}  // namespace

double early_failure_window_s(const RandomSource& scheduled, const RandomSource& arrival) {
  constexpr double kWindowInMeanRepairs = 5.0;  // 99 % of exponential repairs end within 5 means
  constexpr double kMaxTimeShare = 0.1;
  const double window_s = kWindowInMeanRepairs * arrival.harm_duration_s;
  return arrival.has_density && window_s * scheduled.rate_per_s <= kMaxTimeShare ? window_s : 0.0;
}

EpisodeTracker::EpisodeTracker(const Model& model, const RandomSourceList& sources,
                               const EpisodeRules* rules, ImpairedParts& impaired)
    : model_(model),
      sources_(sources),
      rules_(rules),
      impaired_(impaired),
      stock_by_slot_(model.slot_count(), kNoStock) {
  for (std::uint32_t i = 0; i < sources.stocks().size(); ++i) {
    const RandomSources::SpareStock& stock = sources.stocks()[i];
    for (const TimerId order : stock.order_timers) stock_by_slot_[index(model.slot(order))] = i;
    for (const ModeId mode : stock.used_by) stock_by_slot_[index(mode)] = i;
  }
}

void EpisodeTracker::begin_run(const Simulator& simulator, double ownership_start_s) {
  simulator_ = &simulator;
  ownership_start_s_ = ownership_start_s;
  episodes_.clear();
  spare_orders_.clear();
  instant_ = {};
  if (rules_ == nullptr) return;
  // A run that starts in equilibrium may start within an episode.
  for (const ImpairedParts::Part& part : impaired_.all()) {
    const auto slot = SlotId(part.onset);
    if (!sources_.is_mode(slot) || !state().slots[part.onset].is_pending()) continue;
    const Slot& repair = state().slots[part.onset];
    const std::uint32_t arrival = sources_.arrival_source(slot);
    const std::uint32_t tail = sources_.tail_source(repair.distribution);
    const bool is_rare = arrival != kNoSource && rules_->by_source[arrival].is_rare;
    const bool is_long =
        tail != kNoSource && rules_->by_source[tail].is_rare &&
        repair.age_s + repair.remaining_s > rules_->by_source[tail].tail_threshold_s;
    if (is_rare || is_long)
      episodes_.push_back({kBeforeTheRun, is_rare ? arrival : tail, 0.0, {slot}});
  }
}

void EpisodeTracker::copy_from(const EpisodeTracker& trunk, const Simulator& simulator) {
  simulator_ = &simulator;
  ownership_start_s_ = trunk.ownership_start_s_;
  episodes_ = trunk.episodes_;
  spare_orders_ = trunk.spare_orders_;
  instant_ = {};
}

// ---- During an instant -------------------------------------------------------------------------

std::uint32_t EpisodeTracker::rare_arrival_source(SlotId slot, double t_s) const {
  const std::uint32_t arrival = sources_.arrival_source(slot);
  if (arrival == kNoSource) return kNoSource;
  for (const std::uint32_t scheduled : sources_.early_failure_sources()) {
    if (!sources_.is_mode(slot)) break;
    const std::size_t trigger = index(sources_[scheduled].slot);
    const double wait_s = fire_time_s(state().slots[trigger], state().slot_speeds[trigger]) - t_s;
    if (wait_s < early_failure_window_s(sources_[scheduled], sources_[arrival])) return scheduled;
  }
  return rules_->by_source[arrival].is_rare ? arrival : kNoSource;
}

/// Branches split off at a failure redraw its repair, so they keep the harm of several parts. The
/// episode of a long repair therefore gets an owner id just after the time of the failure.
HarmOwner EpisodeTracker::owner_of_episode(std::uint32_t source, double t_s) const {
  return sources_[source].is_redrawn_repair ? std::nextafter(t_s, kNever) : t_s;
}

const EpisodeTracker::Episode* EpisodeTracker::find_episode_with(SlotId slot) const {
  for (const Episode& episode : episodes_) {
    if (contains(episode.active_slots, slot)) return &episode;
  }
  return nullptr;
}

/// A rare draw within an episode opens no new one, except that it replaces the episode of a long
/// repair in the same instant: who owns the instant must not depend on a redrawn time.
bool EpisodeTracker::can_open_episode(std::uint32_t source) const {
  if (source == kNoSource || !rules_->by_source[source].is_rare) return false;
  return instant_.owner == kTrunk ||
         (opening_draw() && !episode_owns_new_parts() && !sources_[source].is_redrawn_repair);
}

void EpisodeTracker::open_episode(OpeningDraw first_draw, double frequency_per_run,
                                  SlotId root_cause) {
  if (instant_.opening_draw) episodes_.pop_back();
  instant_.opening_draw = first_draw;
  instant_.owner = owner_of_episode(first_draw.source, instant_.t_s);
  episodes_.push_back({instant_.owner, first_draw.source, frequency_per_run, {}, {root_cause}});
  if (sources_.is_mode(root_cause)) episodes_.back().active_slots.push_back(root_cause);
}

void EpisodeTracker::on_event_begin(double now_s, SlotId slot) {
  if (now_s != instant_.t_s) instant_ = {now_s};
  if (!sources_.is_mode(slot)) instant_.fired_timers.push_back(slot);
  if (instant_.owner != kTrunk) return;
  const bool is_arrival =
      sources_.is_mode(slot) ? state().mode_failed[index(slot)] == 0 : sources_.is_trigger(slot);
  if (!is_arrival) {
    if (const Episode* const episode = find_episode_with(slot)) instant_.owner = episode->owner;
  } else if (const std::uint32_t source = rare_arrival_source(slot, now_s); source != kNoSource) {
    open_episode({source, 0}, rules_->by_source[source].draws_per_run, slot);
  }
}

double EpisodeTracker::override_duration_s(const DrawSite& site, DistributionId distribution,
                                           double drawn_s) {
  ++instant_.draw_count;
  const bool has_slot = site.slot != kNone<SlotId>;
  if (has_slot && sources_.is_trigger(site.slot)) return drawn_s;
  const std::uint32_t source = sources_.tail_source(distribution);
  const bool opens_episode =
      can_open_episode(source) && drawn_s > rules_->by_source[source].tail_threshold_s &&
      !(sources_.is_mode(site.slot) && find_episode_with(site.slot) != nullptr);
  if (opens_episode) {
    const double frequency_per_run = rules_->by_source[source].draws_per_run *
                                     model_.distribution(distribution).survival(drawn_s);
    open_episode({source, instant_.draw_count}, frequency_per_run, site.root_cause);
  }
  if (!has_slot) return drawn_s;
  const std::uint32_t stock = stock_by_slot_[index(site.slot)];
  if (stock != kNoStock && !sources_.is_mode(site.slot)) {
    std::erase_if(spare_orders_, [&](const SpareOrder& order) { return order.slot == site.slot; });
    spare_orders_.push_back({stock, site.slot, site.now_s});
  } else {
    instant_.started_slots.push_back(site.slot);
  }
  return drawn_s;
}

std::size_t EpisodeTracker::override_choice(const DrawSite& site, ReactionId reaction,
                                            std::span<const double> weights, std::size_t drawn) {
  ++instant_.draw_count;
  std::size_t unlikely_outcome = 0;
  const std::uint32_t source = sources_.outcome_source(reaction, weights, unlikely_outcome);
  if (drawn == unlikely_outcome && can_open_episode(source)) {
    const double frequency_per_run =
        rules_->by_source[source].draws_per_run * sources_[source].probability;
    open_episode({source, instant_.draw_count}, frequency_per_run, site.root_cause);
  }
  return drawn;
}

// ---- After an instant --------------------------------------------------------------------------

void EpisodeTracker::add_to_episode(const Snapshot& snapshot) {
  const auto episode = std::ranges::find(episodes_, instant_.owner, &Episode::owner);
  if (episode == episodes_.end()) return;
  const auto add = [](SlotList& slots, SlotId slot) {
    if (!contains(slots, slot)) slots.push_back(slot);
  };
  // Each timer joins an episode only once; otherwise a repeating timer would never let it end.
  for (const SlotId slot : opening_draw() ? SlotList() : instant_.fired_timers) {
    add(episode->fired_timers, slot);
    episode->active_slots.erase(
        std::remove(episode->active_slots.begin(), episode->active_slots.end(), slot),
        episode->active_slots.end());
  }
  for (const SlotId slot : instant_.started_slots) {
    if (!contains(episode->fired_timers, slot)) add(episode->active_slots, slot);
  }
  for (const ModeFailure& fault : snapshot.failures) {
    add(episode->active_slots, model_.slot(fault.mode));
    add(episode->root_faults, fault.root_cause);
  }
  for (SpareOrder& order : spare_orders_) {
    if (order.owner == snapshot.time_s) order.owner = std::min(order.owner, episode->owner);
  }
}

/// Returns the oldest part or episode before `before_s` that adopts, or kNever if there is none.
HarmOwner EpisodeTracker::oldest_adopter(double before_s,
                                         EpisodeRules::Adoption min_adoption) const {
  HarmOwner oldest = kNever;
  const auto consider = [&](HarmOwner owner) {
    if (owner > ownership_start_s_ && owner < before_s) oldest = std::min(oldest, owner);
  };
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (rules_->adoption_by_onset[part.onset] >= min_adoption) consider(part.owner);
  }
  for (const Episode& episode : episodes_) {
    if (rules_->by_source[episode.source].adopts_parts) consider(episode.owner);
  }
  return oldest;
}

std::optional<HarmOwner> EpisodeTracker::stockout_owner(std::uint32_t mode) const {
  const std::uint32_t stock = stock_by_slot_[mode];
  if (stock == kNoStock) return std::nullopt;
  int pending = 0;
  HarmOwner oldest = kNever;
  for (const SpareOrder& order : spare_orders_) {
    if (order.stock != stock || !is_pending(order.slot)) continue;
    ++pending;
    oldest = std::min(oldest, order.owner);
  }
  return pending > sources_.stocks()[stock].spares ? std::optional(oldest) : std::nullopt;
}

/// Passes impaired part `i` to the oldest of: the episode that caused its failure, an adopting part
/// or episode, and the first of the orders that emptied its stock of spares.
void EpisodeTracker::try_adopt_part(std::size_t i, double now_s) {
  const std::uint32_t onset = impaired_.all()[i].onset;
  const bool has_failed = sources_.is_mode(SlotId(onset));
  HarmOwner owner = oldest_adopter(now_s, EpisodeRules::Adoption::all_harm);
  const auto episode = std::ranges::find(episodes_, instant_.owner, &Episode::owner);
  if (episode != episodes_.end()) {
    // Maintenance joins an episode only if the rollout itself is rare, not just a slow member.
    const bool is_rare_rollout = sources_[episode->source].kind == RandomSource::Kind::arrival;
    if (has_failed || is_rare_rollout) owner = std::min(owner, episode->owner);
  }
  if (has_failed) owner = std::min(owner, stockout_owner(onset).value_or(kNever));
  if (owner < now_s && owner > ownership_start_s_) impaired_.set_adopted(i, owner);
}

void EpisodeTracker::end_instant(const Snapshot& snapshot, std::size_t first_new) {
  if (rules_ == nullptr) return;
  if (instant_.owner != kTrunk) add_to_episode(snapshot);
  for (std::size_t i = first_new; i < impaired_.all().size(); ++i)
    try_adopt_part(i, snapshot.time_s);
}

bool EpisodeTracker::is_pending(SlotId slot) const {
  return sources_.is_mode(slot) ? state().mode_failed[index(slot)] != 0
                                : state().slots[index(slot)].is_pending();
}

void EpisodeTracker::remove_finished() {
  const auto has_ended = [&](SlotId slot) { return !is_pending(slot); };
  for (Episode& episode : episodes_) {
    SlotList& slots = episode.active_slots;
    slots.erase(std::remove_if(slots.begin(), slots.end(), has_ended), slots.end());
  }
  std::erase_if(episodes_, [](const Episode& episode) { return episode.active_slots.empty(); });
  std::erase_if(spare_orders_, [&](const SpareOrder& order) { return has_ended(order.slot); });
}

HarmOwner EpisodeTracker::single_failure_owner(SlotId cause, HarmOwner current_owner) const {
  if (rules_ == nullptr) return current_owner;
  const bool is_mode = sources_.is_mode(cause);
  const bool is_arrival = is_mode || (cause != kNone<SlotId> && sources_.is_trigger(cause));
  HarmOwner owner = kNever;
  if (is_arrival) {
    std::optional<HarmOwner> cause_owner;
    if (is_mode) {
      cause_owner =
          impaired_.owner_of(static_cast<std::uint32_t>(model_.modes[index(cause)].component));
    }
    // The onset time of a component that is already repaired is no longer known.
    const bool is_repaired = is_mode && !cause_owner;
    if (!is_repaired) {
      owner = oldest_adopter(cause_owner.value_or(state().now_s),
                             EpisodeRules::Adoption::single_failure_harm);
    }
  }
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.is_adopted) owner = std::min(owner, part.owner);
  }
  if (current_owner != kTrunk) return std::min(current_owner, owner);
  if (owner != kNever) return owner;
  // Harm that a timer starts, such as a full queue, may follow from any episode. Pick the rarest.
  const Episode* rarest = nullptr;
  for (const Episode& episode : episodes_) {
    const bool is_new = opening_draw() && episode.owner == instant_.owner;
    const bool is_related = !is_arrival || is_new || contains(episode.root_faults, cause);
    if (is_related && (rarest == nullptr || episode.frequency_per_run < rarest->frequency_per_run))
      rarest = &episode;
  }
  return rarest == nullptr ? kTrunk : rarest->owner;
}

bool EpisodeTracker::are_arrivals_boosted() const {
  return std::ranges::any_of(impaired_.all(), [&](const ImpairedParts::Part& part) {
    return rules_->boosts_arrivals[part.onset];
  });
}

bool EpisodeTracker::has_episode_or_order(HarmOwner owner) const {
  return std::ranges::count(episodes_, owner, &Episode::owner) > 0 ||
         std::ranges::count(spare_orders_, owner, &SpareOrder::owner) > 0;
}

double EpisodeTracker::remaining_adoption_s(HarmOwner owner) const {
  const auto episode = std::ranges::find(episodes_, owner, &Episode::owner);
  if (episode == episodes_.end() || !rules_->by_source[episode->source].adopts_parts) return 0.0;
  double longest_s = 0.0;
  for (const SlotId slot : episode->active_slots) {
    const double end_s = fire_time_s(state().slots[index(slot)], state().slot_speeds[index(slot)]);
    if (end_s < kNever) longest_s = std::max(longest_s, end_s - state().now_s);
  }
  return longest_s;
}

}  // namespace nines
