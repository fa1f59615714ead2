#include "studies/rare_events/forcing.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr double kMinUnforcedShare = 0.15;  // minimum probability that a step forces nothing
// Probability of forcing nothing once a failure set is complete. Worse harm may still follow.
constexpr double kUnforcedShareAfterHarm = 0.6;
// Share of the forced failures that is picked from all modes, in case a failure set is not listed.
constexpr double kFallbackShare = 0.1;
// A delay that takes less than this fraction of a forcing window counts as short.
constexpr double kShortWindowFraction = 0.2;
// Share of the forced failures that is timed to occur during a short detection or failover.
constexpr double kFailoverRaceShare = 0.25;
// The probability of forcing nothing is at least this times the expected number of failures.
constexpr double kUnforcedPerExpectedFailure = 3.0;
constexpr double kGuessedWindowInMeans = 3.0;  // length of a window whose end is not known
constexpr double kUnforcedShareIfGuessed = 0.4;
constexpr double kUnforcedShareIfDormant = 0.8;  // a standby gets another step when it is activated
// Share of the picks of a set's last failure that goes by failure rate alone, ignoring duration.
constexpr double kPickByRateShare = 0.25;
// A further failure gets a forcing step if its expected harm is this share of the first step's.
constexpr double kMinHarmRatioToForceAgain = 0.05;
constexpr double kUnforcedShareWithoutSets = 0.6;  // only unlisted failures can be forced
constexpr double kUnforcedShareForSpares = 0.3;
constexpr std::size_t kMaxSpareUsersToAwait = 20;  // failure modes that share one stock of spares
constexpr std::size_t kMaxAdoptions = 2;  // adopted parts that get forcing steps of their own

}  // namespace

FailureForcer::FailureForcer(const Model& model, const RandomSourceList& sources,
                             const FailureSets& sets, Simulator& branch,
                             HarmAttribution& attribution)
    : model_(model),
      sources_(sources),
      sets_(sets),
      branch_(branch),
      attribution_(attribution),
      impaired_(attribution.impaired()),
      candidates_(model, sets, branch),
      biased_draws_(model, sources, sets, branch, attribution),
      destroys_data_(sources.onset_count(), 1),
      max_set_size_(sources.part_count(), 1),
      forecast_by_part_(sources.part_count()) {
  for (const FailureSets::Set& set : sets.all()) {
    for (const std::uint32_t part : set.parts)
      max_set_size_[part] = std::max(max_set_size_[part], set.parts.size());
  }
  for (const ForcibleFailure& mode : sets.modes()) {
    destroys_data_[mode.onset] =
        sets.matches_filter(mode, FailureSets::ModeFilter::data_destroying);
  }
  branch.set_hook(&biased_draws_);
}

void FailureForcer::run_from_onset(std::uint64_t key, double end_s,
                                   const std::atomic<bool>& cancelled) {
  biased_draws_.begin_at_onset(hash_mix(key, 1));
  run_branch(key, end_s, cancelled);
}

void FailureForcer::run_from_rare_draw(const RareDraw& draw, double end_s,
                                       const std::atomic<bool>& cancelled) {
  biased_draws_.begin_before_rare_draw(hash_mix(draw.key, 1), draw.forced_draw);
  if (!draw.forced_draw) branch_.set_remaining(draw.arrival_slot, 0.0);
  branch_.step(kNever);
  const EpisodeTracker::OpeningDraw expected{draw.source,
                                             draw.forced_draw ? draw.forced_draw->draw_number : 0};
  if (attribution_.episodes().opening_draw() != expected) return;
  biased_draws_.apply_likelihood_ratio();
  attribution_.end_instant(branch_.snapshot());
  run_branch(draw.key, end_s, cancelled);
}

void FailureForcer::run_branch(std::uint64_t key, double end_s,
                               const std::atomic<bool>& cancelled) {
  random_key_ = key;
  branch_owner_ = attribution_.counted_owner();
  end_s_ = end_s;
  has_forced_crowded_host_ = false;
  adoption_count_ = 0;
  orders_at_last_forcing_ = 0;
  previous_impaired_ = impaired_.all();
  steps_left_ = 3;
  for (const ImpairedParts::Part& part : previous_impaired_) {
    if (part.owner == branch_owner_)
      steps_left_ = std::max(steps_left_, max_set_size_[part.id] + 2);
  }
  force_use_of_spares();
  rescan_and_force(0.0);
  while (attribution_.may_own_more_harm() && !cancelled.load(std::memory_order_relaxed)) {
    if (branch_.step(std::min(window_end_s_, end_s))) {
      biased_draws_.apply_likelihood_ratio();
      attribution_.end_instant(branch_.snapshot());
      react_to_changes();
    } else if (window_end_s_ < end_s) {  // the window was a guess and proved too short
      branch_.advance(window_end_s_);
      rescan_and_force(0.0);
    } else {
      return attribution_.end_run(end_s);
    }
  }
}

double FailureForcer::time_until_fire_s(std::size_t slot) const {
  const State& state = branch_.current_state();
  const Slot& s = state.slots[slot];
  return s.is_pending() ? fire_time_s(s, state.slot_speeds[slot]) - state.now_s : kNever;
}

/// Returns the time until the part's state changes, or nullopt if no pending event determines it.
std::optional<double> FailureForcer::known_remaining_s(const ImpairedParts::Part& part) const {
  if (impaired_.is_surge(part.id)) {
    double last_s = 0.0;
    for (const TimerId end_timer :
         sources_.triggers()[part.id - sources_.component_count()].surge_end_timers) {
      const double end_s = time_until_fire_s(index(model_.slot(end_timer)));
      if (end_s < kNever) last_s = std::max(last_s, end_s);
    }
    return last_s;
  }
  const Component& component = model_.components[part.id];
  const State& state = branch_.current_state();
  if (state.is_restarting[part.id] != 0) return time_until_fire_s(index(component.restart_slot));
  double longest_s = 0.0;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state.mode_failed[m] == 0) continue;
    if (!state.slots[m].is_pending() || state.slot_speeds[m] == 0) return std::nullopt;
    longest_s = std::max(longest_s, time_until_fire_s(m));
  }
  if (longest_s > 0) return longest_s;
  for (std::size_t t = model_.modes.size(); t < state.slots.size(); ++t) {
    const auto root_cause = index(state.timers[t - model_.modes.size()].root_cause);
    if (root_cause == part.onset && root_cause < model_.modes.size() && is_non_trigger_slot(t) &&
        time_until_fire_s(t) < kNever) {
      longest_s = std::max(longest_s, time_until_fire_s(t));
    }
  }
  return longest_s > 0 ? std::optional(longest_s) : std::nullopt;
}

/// Guesses the remaining time of a wait for a crew, a resynchronisation or maintenance. A guess
/// that proved too short is followed by a much longer one.
double FailureForcer::guessed_remaining_s(const ImpairedParts::Part& part) const {
  const double now_s = branch_.current_state().now_s;
  const double mean_s =
      part.is_up ? sets_.recovery_time_s(part.onset) : sets_.down_time_s(part.onset);
  const double guess_s =
      kGuessedWindowInMeans * std::max(mean_s, now_s == window_end_s_ ? now_s - part.owner : 0.0);
  return part.is_up ? guess_s : std::max(guess_s, expected_repair_wait_s(part) + mean_s);
}

/// Returns how long a repair that has not begun will probably wait: for the next spare if the stock
/// is empty, else for the repair of the part that adopted this one.
double FailureForcer::expected_repair_wait_s(const ImpairedParts::Part& part) const {
  if (!sources_.is_mode(SlotId(part.onset))) return 0.0;
  const EpisodeTracker& episodes = attribution_.episodes();
  if (episodes.stockout_owner(part.onset)) {
    double next_s = kNever;
    for (const EpisodeTracker::SpareOrder& order : episodes.spare_orders()) {
      if (contains(sources_.stocks()[order.stock].used_by, ModeId(part.onset)))
        next_s = std::min(next_s, time_until_fire_s(index(order.slot)));
    }
    if (next_s < kNever) return next_s;
  }
  double wait_s = 0.0;
  for (const ImpairedParts::Part& other : impaired_.all()) {
    if (part.is_adopted && other.owner == part.owner)
      wait_s = std::max(wait_s, known_remaining_s(other).value_or(0.0));
  }
  return wait_s;
}

/// Returns the time until the next timer that a failure started (detection, failover) fires.
double FailureForcer::time_to_next_timer_s() const {
  const State& state = branch_.current_state();
  double earliest_s = kNever;
  for (std::size_t t = model_.modes.size() + model_.restartable_components.size();
       t < state.slots.size(); ++t) {
    if (!state.slots[t].is_pending() || !is_non_trigger_slot(t)) continue;
    const SlotId root_cause = state.timers[t - model_.modes.size()].root_cause;
    if (index(root_cause) < model_.modes.size())
      earliest_s = std::min(earliest_s, time_until_fire_s(t));
  }
  return earliest_s;
}

FailureForcer::IncompleteSets& FailureForcer::find_or_add_incomplete_sets(
    double window_s, std::size_t missing_count, FailureSets::ModeFilter filter) {
  for (std::size_t i = 0; i < incomplete_sets_used_; ++i) {
    IncompleteSets& incomplete = incomplete_sets_[i];
    if (incomplete.window_s == window_s && incomplete.missing_count == missing_count &&
        incomplete.filter == filter)
      return incomplete;
  }
  if (incomplete_sets_used_ == incomplete_sets_.size()) incomplete_sets_.emplace_back();
  IncompleteSets& incomplete = incomplete_sets_[incomplete_sets_used_++];
  incomplete.overlap_by_part.resize(forecast_by_part_.size(), -1.0);
  incomplete.share_by_part.resize(forecast_by_part_.size());
  for (const std::uint32_t part : incomplete.missing_parts) incomplete.overlap_by_part[part] = -1.0;
  incomplete.missing_parts.clear();
  incomplete.window_s = window_s;
  incomplete.missing_count = missing_count;
  incomplete.filter = filter;
  return incomplete;
}

double FailureForcer::add_incomplete_set(const FailureSets::Set& set, IncompleteSets& incomplete,
                                         double importance) {
  double share = importance * incomplete.window_s / static_cast<double>(incomplete.missing_count);
  for (const std::uint32_t part : set.parts) {
    if (impaired_.owner_of(part)) continue;
    if (incomplete.overlap_by_part[part] < 0) {
      incomplete.missing_parts.push_back(part);
      incomplete.overlap_by_part[part] =
          sets_.expected_overlap(part, incomplete.window_s, incomplete.filter);
      incomplete.share_by_part[part] = 0.0;
    }
    share *= incomplete.overlap_by_part[part];
  }
  for (const std::uint32_t part : set.parts) {
    if (!impaired_.owner_of(part)) incomplete.share_by_part[part] += share;
  }
  return share;
}

/// Returns the expected harm of `set`, and records which parts must fail while the others are down.
double FailureForcer::scan_set(const FailureSets::Set& set) {
  double window_s = kNever;
  std::size_t missing_count = 0;
  double data_importance = set.data_loss_importance;
  parts_visited_ += set.parts.size();
  for (const std::uint32_t part : set.parts) {
    const std::optional<HarmOwner> owner = impaired_.owner_of(part);
    if (!owner) {
      ++missing_count;
    } else if (*owner < branch_owner_) {
      return 0.0;  // the outage would belong to an older failure
    } else {
      window_s = std::min(window_s, forecast_by_part_[part].remaining_s);
      if (!forecast_by_part_[part].destroys_data) data_importance = 0.0;
    }
  }
  double& max_importance =
      missing_count == 0 ? max_complete_importance_ : max_incomplete_importance_;
  max_importance = std::max({max_importance, set.importance, data_importance});
  if (missing_count == 0 || !(window_s > 0)) return (set.importance + data_importance) * window_s;
  const auto add = [&](FailureSets::ModeFilter filter, double importance) {
    return importance > 0
               ? add_incomplete_set(
                     set, find_or_add_incomplete_sets(window_s, missing_count, filter), importance)
               : 0.0;
  };
  const double harm = add(FailureSets::ModeFilter::all, set.importance);
  return harm + add(FailureSets::ModeFilter::data_destroying, data_importance);
}

/// Adds the missing parts' modes as candidates. The more parts are missing, the earlier the next
/// one must fail. Returns the sum of share^2 / (unforced probability) over these modes.
double FailureForcer::add_candidates(const IncompleteSets& incomplete, double race_window_s) {
  const auto missing_count = static_cast<double>(incomplete.missing_count);
  const double race_share =
      race_window_s > 0 && race_window_s < kShortWindowFraction * incomplete.window_s
          ? kFailoverRaceShare
          : 0.0;
  double sum_of_squares = 0.0;
  for (const std::uint32_t part : incomplete.missing_parts) {
    if (!(incomplete.share_by_part[part] > 0)) continue;
    for (const std::uint32_t m : sets_.mode_indices_of(part)) {
      const ForcibleFailure& mode = sets_.modes()[m];
      if (!sets_.matches_filter(mode, incomplete.filter)) continue;
      const double impaired_s = sets_.impaired_time_s(mode);
      const double window_coverage =
          std::min(1.0, missing_count * impaired_s / incomplete.window_s);
      const double time_share = mode.rate_per_s * std::min(incomplete.window_s, impaired_s) /
                                incomplete.overlap_by_part[part];
      // A short failure leaves little time for further ones, but as the last it still causes harm.
      const double share = incomplete.share_by_part[part] *
                           (incomplete.missing_count > 1
                                ? time_share * std::max(0.1, window_coverage)
                                : std::lerp(time_share, mode.share_of_part, kPickByRateShare));
      if (const double speed = branch_.current_state().slot_speeds[index(mode.slot)]; speed < 1.0) {
        dormant_modes_.emplace_back(mode.slot, speed);
        dormant_share_ += share;
      }
      const double urgency = missing_count * window_coverage;
      const double early_share =
          urgency > 0.5 ? (1.0 - race_share) * urgency / (urgency + 1.5) : 0.0;
      candidates_.add(mode, incomplete.window_s, share * (1.0 - race_share - early_share));
      candidates_.add(mode, incomplete.window_s * std::min(0.6, 1.5 / (urgency + 1.0)),
                      share * early_share);
      candidates_.add(mode, race_window_s, share * race_share);
      sum_of_squares += share * share / (mode.rate_per_s * incomplete.window_s);
      parts_visited_ += 3;
    }
  }
  return sum_of_squares;
}

/// Computes the windows and the incomplete sets of this instant. With `required_part`, only the
/// sets that contain that part are scanned.
void FailureForcer::scan_sets(std::optional<std::uint32_t> required_part) {
  const double now_s = branch_.current_state().now_s;
  own_recovery_s_ = max_complete_importance_ = max_incomplete_importance_ = expected_harm_ = 0.0;
  own_remaining_s_ =
      std::min(attribution_.episodes().remaining_adoption_s(branch_owner_), end_s_ - now_s);
  incomplete_sets_used_ = 0;
  has_guessed_window_ = false;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.owner < branch_owner_) continue;
    const std::optional<double> known_s = known_remaining_s(part);
    has_guessed_window_ = has_guessed_window_ || !known_s;
    forecast_by_part_[part.id] = {
        std::min(known_s ? *known_s : guessed_remaining_s(part), end_s_ - now_s),
        destroys_data_[part.onset] != 0};
    if (part.owner > branch_owner_) continue;
    own_remaining_s_ = std::max(own_remaining_s_, forecast_by_part_[part.id].remaining_s);
    if (!part.is_up) own_recovery_s_ = std::max(own_recovery_s_, sets_.recovery_time_s(part.onset));
  }
  max_window_s_ = required_part
                      ? std::min(own_remaining_s_, forecast_by_part_[*required_part].remaining_s)
                      : own_remaining_s_;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.owner != branch_owner_) continue;
    for (const std::uint32_t i : sets_.sets_containing(part.id)) {
      const FailureSets::Set& set = sets_.all()[i];
      if (required_part && !std::binary_search(set.parts.begin(), set.parts.end(), *required_part))
        continue;
      expected_harm_ += scan_set(set);
    }
  }
}

/// Makes one forcing step after `scan_sets`. P(nothing is forced) is at least `min_unforced`.
void FailureForcer::force_step(double min_unforced) {
  const double now_s = branch_.current_state().now_s;
  // Slightly past the window, so that a repair at its very end fires first.
  window_end_s_ = own_remaining_s_ > 0 ? (now_s + own_remaining_s_) * (1.0 + 1e-15) : kNever;
  const bool is_down = attribution_.outages().is_counting_outage();
  // Further failures would only prolong the outage.
  if (is_down && max_complete_importance_ >= max_incomplete_importance_) return;
  if (!(own_remaining_s_ > 0) || steps_left_ == 0) return;
  candidates_.clear();
  dormant_share_ = 0.0;
  const double race_window_s = time_to_next_timer_s();
  // Likely failures need little forcing, and branches without them would get too large a weight.
  double sum_of_squares = 0.0;
  for (std::size_t i = 0; i < incomplete_sets_used_; ++i)
    sum_of_squares += add_candidates(incomplete_sets_[i], race_window_s);
  if (sum_of_squares > 0)
    min_unforced = std::max(min_unforced, kUnforcedPerExpectedFailure * candidates_.total_share() *
                                              candidates_.total_share() / sum_of_squares);
  if (dormant_share_ > 0) {
    min_unforced = std::max(min_unforced, kUnforcedShareIfDormant * dormant_share_ /
                                              std::max(dormant_share_, candidates_.total_share()));
  }
  // Failures during the later recovery phase need branches in which nothing was forced before.
  const double recovery_share =
      (1.0 - kMinUnforcedShare) * own_recovery_s_ / (own_recovery_s_ + own_remaining_s_);
  const bool is_harmed = is_down || max_complete_importance_ >= 0.1 * max_incomplete_importance_;
  if (!(candidates_.total_share() > 0) || may_empty_stock())
    min_unforced = std::max(min_unforced, kUnforcedShareWithoutSets);
  min_unforced =
      std::max({min_unforced, recovery_share, has_guessed_window_ ? kUnforcedShareIfGuessed : 0.0,
                is_harmed ? kUnforcedShareAfterHarm : kMinUnforcedShare});
  if (min_unforced >= 1.0) return;
  --steps_left_;
  candidates_.add_fallback(max_window_s_, kFallbackShare);
  parts_visited_ += sets_.modes().size() / 2;
  attribution_.reweight(now_s, candidates_.force_at_most_one(min_unforced, next_random_key()));
}

void FailureForcer::rescan_and_force(double min_unforced) {
  dormant_modes_.clear();
  scan_sets(std::nullopt);
  baseline_harm_ = expected_harm_;
  force_step(min_unforced);
}

/// Forces the crowded host to fail. The end of crowding is unknown, so two windows share the step.
void FailureForcer::force_crowded_host() {
  const double now_s = branch_.current_state().now_s;
  candidates_.clear();
  for (const std::uint32_t m : sets_.mode_indices_of(attribution_.crowding().crowded_host())) {
    const ForcibleFailure& mode = sets_.modes()[m];
    for (const double fraction : {1.0, 0.1})
      candidates_.add(mode, fraction * (end_s_ - now_s), mode.rate_per_s);
  }
  attribution_.reweight(now_s,
                        candidates_.force_at_most_one(kUnforcedShareAfterHarm, next_random_key()));
}

/// Returns whether this branch has ordered a spare and no repair waits for one yet. Branches that
/// complete no failure set can then still find harm.
bool FailureForcer::may_empty_stock() const {
  return std::ranges::count(attribution_.episodes().spare_orders(), branch_owner_,
                            &EpisodeTracker::SpareOrder::owner) > 0 &&
         std::ranges::none_of(impaired_.all(), &ImpairedParts::Part::is_adopted);
}

/// Returns whether a component that shares a small stock is under repair for a short part of the
/// window. It cannot be forced to fail until then, yet it is as likely as any to fail next.
bool FailureForcer::is_spare_user_back_soon(const RandomSources::SpareStock& stock,
                                            double window_s) const {
  if (stock.used_by.size() > kMaxSpareUsersToAwait) return false;
  return std::ranges::any_of(impaired_.all(), [&](const ImpairedParts::Part& part) {
    return !part.is_up && part.owner >= branch_owner_ &&
           contains(stock.used_by, ModeId(part.onset)) &&
           known_remaining_s(part).value_or(sets_.down_time_s(part.onset)) <
               kShortWindowFraction * window_s;
  });
}

/// While this branch's order of a spare is pending, forces one more failure each time the stock has
/// shrunk, until a repair has to wait.
void FailureForcer::force_use_of_spares() {
  const std::vector<EpisodeTracker::SpareOrder>& orders = attribution_.episodes().spare_orders();
  const auto own_order =
      std::ranges::find(orders, branch_owner_, &EpisodeTracker::SpareOrder::owner);
  if (own_order == orders.end()) return;
  const RandomSources::SpareStock& stock = sources_.stocks()[own_order->stock];
  const auto pending = static_cast<int>(std::ranges::count_if(orders, [&](const auto& order) {
    return order.stock == own_order->stock && order.owner >= branch_owner_;
  }));
  if (pending <= orders_at_last_forcing_ || pending > stock.spares) return;
  const double now_s = branch_.current_state().now_s;
  const double window_s = std::min(time_until_fire_s(index(own_order->slot)), end_s_ - now_s);
  if (is_spare_user_back_soon(stock, window_s)) return;  // retried after the next event
  const double interval_s = window_s / (stock.spares + 1 - pending);
  candidates_.clear();
  for (const ModeId id : stock.used_by) {
    for (const std::uint32_t m :
         sets_.mode_indices_of(static_cast<std::uint32_t>(model_.modes[index(id)].component))) {
      const ForcibleFailure& mode = sets_.modes()[m];
      if (mode.slot != model_.slot(id)) continue;
      candidates_.add(mode, interval_s, 0.6 * mode.rate_per_s);
      candidates_.add(mode, window_s, 0.4 * mode.rate_per_s);
    }
  }
  parts_visited_ += 2 * stock.used_by.size();
  if (!(candidates_.total_share() > 0)) return;  // all users are down; retry after the next event
  orders_at_last_forcing_ = pending;
  const double unforced_share =
      std::max(kUnforcedShareForSpares, candidates_.total_share() * interval_s);
  if (unforced_share < 1.0)
    attribution_.reweight(now_s, candidates_.force_at_most_one(unforced_share, next_random_key()));
}

/// Makes a new forcing step if the last event calls for one. Each step raises the weight of
/// unforced branches, so a further failure gets one only if it adds enough expected harm, and only
/// within its own window; the earlier step still covers the time after that.
void FailureForcer::react_to_changes() {
  force_use_of_spares();
  if (!has_forced_crowded_host_ && attribution_.crowding().owner() == branch_owner_) {
    has_forced_crowded_host_ = true;
    force_crowded_host();
  }
  const std::vector<ImpairedParts::Part>& current = impaired_.all();
  const auto has_woken = [&](const auto& dormant) {
    return branch_.current_state().slot_speeds[index(dormant.first)] > dormant.second;
  };
  if (std::any_of(dormant_modes_.begin(), dormant_modes_.end(), has_woken)) {
    previous_impaired_ = current;
    return rescan_and_force(0.0);
  }
  if (current == previous_impaired_) return;
  const auto changed =
      std::find_if(current.begin(), current.end(), [&](const ImpairedParts::Part& part) {
        return part.owner >= branch_owner_ && !contains(previous_impaired_, part) &&
               sets_.shares_set_with(part.id, impaired_, branch_owner_);
      });
  const bool is_adopted =
      changed != current.end() && changed->owner == branch_owner_ &&
      std::ranges::count(previous_impaired_, changed->id, &ImpairedParts::Part::id) == 0;
  previous_impaired_ = current;
  if (is_adopted) {
    if (++adoption_count_ > kMaxAdoptions) return;
    steps_left_ = std::max(steps_left_, max_set_size_[changed->id]);
    return rescan_and_force(kUnforcedShareIfGuessed);
  }
  if (changed == current.end() || steps_left_ == 0) return;
  // The branch's own part is up again, but still missing data.
  if (changed->owner == branch_owner_) return rescan_and_force(0.0);
  scan_sets(changed->id);
  if (expected_harm_ < kMinHarmRatioToForceAgain * baseline_harm_) return;
  force_step(baseline_harm_ > 0 ? std::min(kUnforcedShareAfterHarm,
                                           baseline_harm_ / (baseline_harm_ + expected_harm_))
                                : 0.0);
}

}  // namespace nines
