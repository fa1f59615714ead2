#include "studies/rare_events/attribution/episodes.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kNoStock = 0xFFFFFFFFU;

}  // namespace

double early_window_s(const RandomSource& scheduled, const RandomSource& arrival) {
  constexpr double kMeanRepairs = 5.0;  // 99 % of exponential repairs are shorter
  constexpr double kLargestShareOfTime = 0.1;
  const double window_s = kMeanRepairs * arrival.lasts_s;
  return arrival.has_density && window_s * scheduled.per_s <= kLargestShareOfTime ? window_s : 0.0;
}

Episodes::Episodes(const Model& model, const SourceList& sources, const EpisodeRules* rules,
                   ImpairedParts& impaired)
    : model_(model),
      sources_(sources),
      rules_(rules),
      impaired_(impaired),
      stock_of_slot_(model.slot_count(), kNoStock) {
  for (std::uint32_t i = 0; i < sources.stocks().size(); ++i) {
    const RandomSources::Stock& stock = sources.stocks()[i];
    for (const TimerId order : stock.orders) stock_of_slot_[index(model.slot(order))] = i;
    for (const ModeId mode : stock.used_by) stock_of_slot_[index(mode)] = i;
  }
}

void Episodes::open(const Simulator& simulator, double owners_after_s) {
  simulator_ = &simulator;
  owners_after_s_ = owners_after_s;
  episodes_.clear();
  orders_.clear();
  instant_ = {};
  if (rules_ == nullptr) return;
  // A run that starts in equilibrium may start within an episode.
  for (const ImpairedParts::Part& part : impaired_.all()) {
    const auto slot = SlotId(part.onset);
    if (!sources_.is_mode(slot) || !state().slots[part.onset].pending()) continue;
    const Slot& repair = state().slots[part.onset];
    const std::uint32_t arrival = sources_.arrival_of(slot);
    const std::uint32_t tail = sources_.tail_of(repair.law);
    const bool is_rare = arrival != kNoSource && rules_->sources[arrival].is_rare;
    const bool is_long = tail != kNoSource && rules_->sources[tail].is_rare &&
                         repair.age_s + repair.left_s > rules_->sources[tail].threshold_s;
    if (is_rare || is_long)
      episodes_.push_back({kBeforeTheRun, is_rare ? arrival : tail, 0.0, {slot}});
  }
}

void Episodes::copy_from(const Episodes& trunk, const Simulator& simulator) {
  simulator_ = &simulator;
  owners_after_s_ = trunk.owners_after_s_;
  episodes_ = trunk.episodes_;
  orders_ = trunk.orders_;
  instant_ = {};
}

// ---- During an instant -------------------------------------------------------------------------

std::uint32_t Episodes::rare_arrival(SlotId slot, double t_s) const {
  const std::uint32_t arrival = sources_.arrival_of(slot);
  if (arrival == kNoSource) return kNoSource;
  for (const std::uint32_t scheduled : sources_.scheduled()) {
    if (!sources_.is_mode(slot)) break;
    const std::size_t trigger = index(sources_[scheduled].slot);
    const double wait_s = fire_time(state().slots[trigger], state().speeds[trigger]) - t_s;
    if (wait_s < early_window_s(sources_[scheduled], sources_[arrival])) return scheduled;
  }
  return rules_->sources[arrival].is_rare ? arrival : kNoSource;
}

/// The branches at a failure draw its repair again, so they keep the harm of several parts. The
/// episode of a long repair is therefore a moment younger than the failure.
Owner Episodes::owner_of_episode(std::uint32_t source, double t_s) const {
  return sources_[source].is_redrawn ? std::nextafter(t_s, kNever) : t_s;
}

const Episodes::Episode* Episodes::episode_with(SlotId slot) const {
  for (const Episode& episode : episodes_) {
    if (contains(episode.slots, slot)) return &episode;
  }
  return nullptr;
}

/// A rare draw within an episode begins no other one. The exception is a long repair in the same
/// instant, which gives way: whether the instant is owned must not depend on a redrawn time.
bool Episodes::may_open(std::uint32_t source) const {
  if (source == kNoSource || !rules_->sources[source].is_rare) return false;
  return instant_.owner == kTrunk || (opening() && !owns_instant() && !sources_[source].is_redrawn);
}

void Episodes::open_episode(Opening opening, double per_run, SlotId origin) {
  if (instant_.opening) episodes_.pop_back();
  instant_.opening = opening;
  instant_.owner = owner_of_episode(opening.source, instant_.t_s);
  episodes_.push_back({instant_.owner, opening.source, per_run, {}, {origin}});
  if (sources_.is_mode(origin)) episodes_.back().slots.push_back(origin);
}

void Episodes::event_begins(double now_s, SlotId slot) {
  if (now_s != instant_.t_s) instant_ = {now_s};
  if (!sources_.is_mode(slot)) instant_.fired.push_back(slot);
  if (instant_.owner != kTrunk) return;
  const bool is_arrival =
      sources_.is_mode(slot) ? state().failed[index(slot)] == 0 : sources_.is_trigger(slot);
  if (!is_arrival) {
    if (const Episode* const episode = episode_with(slot)) instant_.owner = episode->owner;
  } else if (const std::uint32_t source = rare_arrival(slot, now_s); source != kNoSource) {
    open_episode({source, 0}, rules_->sources[source].per_run, slot);
  }
}

double Episodes::duration_s(const DrawSite& site, LawId law, double drawn_s) {
  ++instant_.draws;
  const bool has_slot = site.slot != kNone<SlotId>;
  if (has_slot && sources_.is_trigger(site.slot)) return drawn_s;
  const std::uint32_t source = sources_.tail_of(law);
  const bool opens = may_open(source) && drawn_s > rules_->sources[source].threshold_s &&
                     !(sources_.is_mode(site.slot) && episode_with(site.slot) != nullptr);
  if (opens) {
    const double per_run = rules_->sources[source].per_run * model_.law(law).complement(drawn_s);
    open_episode({source, instant_.draws}, per_run, site.origin);
  }
  if (!has_slot) return drawn_s;
  const std::uint32_t stock = stock_of_slot_[index(site.slot)];
  if (stock != kNoStock && !sources_.is_mode(site.slot)) {
    std::erase_if(orders_, [&](const Order& order) { return order.slot == site.slot; });
    orders_.push_back({stock, site.slot, site.now_s});
  } else {
    instant_.started.push_back(site.slot);
  }
  return drawn_s;
}

std::size_t Episodes::choice(const DrawSite& site, ReactionId reaction,
                             std::span<const double> weights, std::size_t drawn) {
  ++instant_.draws;
  std::size_t unlikely = 0;
  const std::uint32_t source = sources_.chance_of(reaction, weights, unlikely);
  if (drawn == unlikely && may_open(source)) {
    const double per_run = rules_->sources[source].per_run * sources_[source].probability;
    open_episode({source, instant_.draws}, per_run, site.origin);
  }
  return drawn;
}

// ---- After an instant --------------------------------------------------------------------------

void Episodes::add_to_episode(const Moment& moment) {
  const auto episode = std::ranges::find(episodes_, instant_.owner, &Episode::owner);
  if (episode == episodes_.end()) return;
  const auto add = [](Slots& slots, SlotId slot) {
    if (!contains(slots, slot)) slots.push_back(slot);
  };
  // Each timer counts once, or one that repeats would never let the episode end.
  for (const SlotId slot : opening() ? Slots() : instant_.fired) {
    add(episode->fired, slot);
    episode->slots.erase(std::remove(episode->slots.begin(), episode->slots.end(), slot),
                         episode->slots.end());
  }
  for (const SlotId slot : instant_.started) {
    if (!contains(episode->fired, slot)) add(episode->slots, slot);
  }
  for (const Fault& fault : moment.faults) {
    add(episode->slots, model_.slot(fault.mode));
    add(episode->causes, fault.origin);
  }
  for (Order& order : orders_) {
    if (order.owner == moment.t_s) order.owner = std::min(order.owner, episode->owner);
  }
}

/// Returns kNever if nothing adopts.
Owner Episodes::oldest_adopter(double before_s, EpisodeRules::Adopts least) const {
  Owner oldest = kNever;
  const auto consider = [&](Owner owner) {
    if (owner > owners_after_s_ && owner < before_s) oldest = std::min(oldest, owner);
  };
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (rules_->onsets[part.onset] >= least) consider(part.owner);
  }
  for (const Episode& episode : episodes_) {
    if (rules_->sources[episode.source].adopts) consider(episode.owner);
  }
  return oldest;
}

std::optional<Owner> Episodes::exhausted_stock_of(std::uint32_t mode) const {
  const std::uint32_t stock = stock_of_slot_[mode];
  if (stock == kNoStock) return std::nullopt;
  int pending = 0;
  Owner oldest = kNever;
  for (const Order& order : orders_) {
    if (order.stock != stock || !is_pending(order.slot)) continue;
    ++pending;
    oldest = std::min(oldest, order.owner);
  }
  return pending > sources_.stocks()[stock].spares ? std::optional(oldest) : std::nullopt;
}

/// A part is adopted by the oldest of: the episode that has caused its failure, a part or episode
/// that adopts, and the first of the orders that have emptied its stock of spares.
void Episodes::adopt(std::size_t i, double now_s) {
  const std::uint32_t onset = impaired_.all()[i].onset;
  const bool has_failed = sources_.is_mode(SlotId(onset));
  Owner owner = oldest_adopter(now_s, EpisodeRules::Adopts::parts);
  const auto episode = std::ranges::find(episodes_, instant_.owner, &Episode::owner);
  if (episode != episodes_.end()) {
    // A rollout that goes on after a slow member is ordinary again, unless the rollout is rare.
    const bool is_rare_work = sources_[episode->source].kind == RandomSource::Kind::arrival;
    if (has_failed || is_rare_work) owner = std::min(owner, episode->owner);
  }
  if (has_failed) owner = std::min(owner, exhausted_stock_of(onset).value_or(kNever));
  if (owner < now_s && owner > owners_after_s_) impaired_.set_adopted(i, owner);
}

void Episodes::end_instant(const Moment& moment, std::size_t first_new) {
  if (rules_ == nullptr) return;
  if (instant_.owner != kTrunk) add_to_episode(moment);
  for (std::size_t i = first_new; i < impaired_.all().size(); ++i) adopt(i, moment.t_s);
}

bool Episodes::is_pending(SlotId slot) const {
  return sources_.is_mode(slot) ? state().failed[index(slot)] != 0
                                : state().slots[index(slot)].pending();
}

void Episodes::drop_finished() {
  const auto has_ended = [&](SlotId slot) { return !is_pending(slot); };
  for (Episode& episode : episodes_) {
    Slots& slots = episode.slots;
    slots.erase(std::remove_if(slots.begin(), slots.end(), has_ended), slots.end());
  }
  std::erase_if(episodes_, [](const Episode& episode) { return episode.slots.empty(); });
  std::erase_if(orders_, [&](const Order& order) { return has_ended(order.slot); });
}

Owner Episodes::owner_of_single(SlotId cause, Owner so_far) const {
  if (rules_ == nullptr) return so_far;
  const bool is_mode = sources_.is_mode(cause);
  const bool is_arrival = is_mode || (cause != kNone<SlotId> && sources_.is_trigger(cause));
  Owner owner = kNever;
  if (is_arrival) {
    std::optional<Owner> of_cause;
    if (is_mode) {
      of_cause =
          impaired_.owner_of(static_cast<std::uint32_t>(model_.modes[index(cause)].component));
    }
    const bool is_older = is_mode && !of_cause;  // it is repaired, so its onset is not known
    if (!is_older) {
      owner = oldest_adopter(of_cause.value_or(state().now_s), EpisodeRules::Adopts::harm);
    }
  }
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.is_adopted) owner = std::min(owner, part.owner);
  }
  if (so_far != kTrunk) return std::min(so_far, owner);
  if (owner != kNever) return owner;
  // Harm that a timer begins, such as a full queue, may follow from any episode.
  const Episode* rarest = nullptr;
  for (const Episode& episode : episodes_) {
    const bool is_new = opening() && episode.owner == instant_.owner;
    const bool is_related = !is_arrival || is_new || contains(episode.causes, cause);
    if (is_related && (rarest == nullptr || episode.per_run < rarest->per_run)) rarest = &episode;
  }
  return rarest == nullptr ? kTrunk : rarest->owner;
}

bool Episodes::is_any_watched() const {
  return std::ranges::any_of(impaired_.all(), [&](const ImpairedParts::Part& part) {
    return rules_->is_watched[part.onset];
  });
}

bool Episodes::lasts(Owner owner) const {
  return std::ranges::count(episodes_, owner, &Episode::owner) > 0 ||
         std::ranges::count(orders_, owner, &Order::owner) > 0;
}

double Episodes::adopts_for_s(Owner owner) const {
  const auto episode = std::ranges::find(episodes_, owner, &Episode::owner);
  if (episode == episodes_.end() || !rules_->sources[episode->source].adopts) return 0.0;
  double longest_s = 0.0;
  for (const SlotId slot : episode->slots) {
    const double end_s = fire_time(state().slots[index(slot)], state().speeds[index(slot)]);
    if (end_s < kNever) longest_s = std::max(longest_s, end_s - state().now_s);
  }
  return longest_s;
}

}  // namespace nines
