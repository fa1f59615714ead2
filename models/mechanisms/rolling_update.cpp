#include "models/mechanisms/rolling_update.hpp"

#include <algorithm>
#include <unordered_map>

#include "models/mechanisms/failover.hpp"

namespace nines {
namespace {

class RollingUpdate final : public Reaction {
 public:
  using Member = RollingPlan::Member;
  using Part = RollingPlan::Part;
  using Order = RollingPlan::Order;
  using Phase = RollingPlan::Phase;
  using enum RollingPlan::Phase;

  explicit RollingUpdate(RollingPlan plan) : plan_(std::move(plan)) {
    for (std::size_t m = 0; m < plan_.members.size(); ++m) {
      member_by_update_timer_.emplace(index(plan_.members[m].update_timer), m);
      if (plan_.members[m].propagation_timer == kNone<TimerId>) continue;
      member_by_propagation_timer_.emplace(index(plan_.members[m].propagation_timer), m);
    }
  }

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) {
      context.start(plan_.start_timer, plan_.first_start);
      return;
    }
    if (why.by == Wake::By::timer) on_timer(context, why);
    if (in_progress(context)) advance(context);
    if (plan_.release && plan_.release->rollback_timers().settled != kNone<CellId>) {
      plan_.release->report_progress(context, has_active_timer(context));
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.picks_at_random = plan_.order == Order::random;
    sources.triggers.push_back({plan_.start_timer, plan_.interval, {plan_.update_time}});
    sources.add_duration("time per member", plan_.update_time);
    sources.add_duration("maintenance window", plan_.window_length);
    sources.add_durations("draining", std::array{plan_.grace_period, plan_.propagation_delay,
                                                 plan_.stale_endpoint_time});
    for (const RollingPlan::Step& step : plan_.steps) sources.add_duration("pause", step.pause);
    if (plan_.release) plan_.release->declare_randomness(sources);
  }

 private:
  // ---- Rollout state ----

  int count(const StateView& state, Phase phase) const {
    return state.cell(plan_.phase_count[phase]);
  }
  int remaining(const StateView& state) const {
    return count(state, kPending) + count(state, kOverdue);
  }
  bool in_progress(const StateView& state) const {
    return count(state, kIdle) < static_cast<int>(plan_.members.size());
  }
  /// Moves `member` to `phase`, and keeps `phase_count` and `phase_first` consistent.
  void set_phase(Context& context, const Member& member, Phase phase) const {
    const auto m = static_cast<int>(&member - plan_.members.data());
    const auto old_phase = static_cast<std::size_t>(context.cell(member.phase));
    context.set(member.phase, phase);
    const int left = context.cell(plan_.phase_count[old_phase]) - 1;
    context.set(plan_.phase_count[old_phase], left);
    if (context.cell(plan_.phase_first[old_phase]) == m) {
      int next = left > 0 ? m + 1 : static_cast<int>(plan_.members.size());
      while (left > 0 && phase_of(context, next) != static_cast<int>(old_phase)) ++next;
      context.set(plan_.phase_first[old_phase], next);
    }
    context.set(plan_.phase_count[phase], context.cell(plan_.phase_count[phase]) + 1);
    context.set(plan_.phase_first[phase], std::min(m, context.cell(plan_.phase_first[phase])));
  }
  static void set_on_parts(Context& context, const Member& member, CellId Part::*cell, int value) {
    for (const Part& part : member.parts) context.set(part.*cell, value);
  }
  int phase_of(const StateView& state, int m) const {
    return state.cell(plan_.members[static_cast<std::size_t>(m)].phase);
  }
  /// Returns the first member in `phase` that satisfies `predicate`, or null. The predicate may
  /// change the phase of the member it is given.
  template <class Predicate>
  const Member* find_in_phase(const StateView& state, Phase phase,
                              const Predicate& predicate) const {
    int left = count(state, phase);
    for (int m = state.cell(plan_.phase_first[phase]); left > 0; ++m) {
      if (phase_of(state, m) != phase) continue;
      --left;
      const Member& member = plan_.members[static_cast<std::size_t>(m)];
      if (predicate(member)) return &member;
    }
    return nullptr;
  }

  bool autoscales() const { return plan_.below_limit == kNone<SignalId>; }
  template <class MemberOrPart>
  static bool is_present(const StateView& state, const MemberOrPart& member) {
    return member.is_present == kNone<SignalId> || state.value(member.is_present);
  }
  std::size_t group_size(const StateView& state) const {
    if (!autoscales()) return plan_.members.size();
    return static_cast<std::size_t>(std::ranges::count_if(
        plan_.members, [&](const Member& member) { return is_present(state, member); }));
  }
  int unavailable(const StateView& state) const {
    return static_cast<int>(std::ranges::count_if(plan_.members, [&](const Member& member) {
      return is_present(state, member) && !state.value(member.available);
    }));
  }
  bool within_limit(const StateView& state) const {
    return autoscales() ? unavailable(state) <= plan_.limits.max_unavailable_of(group_size(state))
                        : state.value(plan_.within_limit);
  }
  bool can_drain_another(const StateView& state) const {
    return autoscales() ? unavailable(state) < plan_.limits.max_unavailable_of(group_size(state))
                        : state.value(plan_.below_limit);
  }

  /// Returns how many members the current canary step may still update; 0 outside the window.
  int step_quota(const StateView& state) const {
    if (state.cell(plan_.window_open) == 0) return 0;
    const auto step = plan_.current_step == kNone<CellId>
                          ? 0
                          : static_cast<std::size_t>(state.cell(plan_.current_step));
    if (step >= plan_.steps.size()) return remaining(state);
    return std::max(
        0, plan_.steps[step].cumulative_members - (plan_.members_per_rollout - remaining(state)));
  }
  /// True while a canary pause, a replacement's start-up, a grace period or an update is running.
  bool has_active_timer(const StateView& state) const {
    return (plan_.pause_timer != kNone<TimerId> && state.is_pending(plan_.pause_timer)) ||
           (plan_.replacements_starting != kNone<CellId> &&
            state.cell(plan_.replacements_starting) > 0) ||
           std::ranges::any_of(plan_.members, [&](const Member& member) {
             return state.is_pending(member.grace_timer) || state.is_pending(member.update_timer);
           });
  }
  bool is_held(const StateView& state) const {
    return plan_.release && plan_.release->is_held(state);
  }
  bool is_stuck(const StateView& state) const {
    return plan_.release && plan_.release->is_stuck(state);
  }

  /// Returns true if the member neither holds a role nor is taking one over.
  static bool is_standby(const StateView& state, const Member& member) {
    return std::ranges::all_of(member.roles, [&](const RollingPlan::Role& role) {
      if (role.failover_state == kNone<CellId>) return state.cell(role.is_leader) == 0;
      const int failover_state = state.cell(role.failover_state);
      return failover_state == kStandby || failover_state == kBeingReplaced;
    });
  }
  static bool is_active(const StateView& state, const Member& member) {
    return std::ranges::any_of(member.roles, [&](const RollingPlan::Role& role) {
      return role.failover_state == kNone<CellId> ? state.cell(role.is_leader) != 0
                                                  : state.cell(role.failover_state) == kActive;
    });
  }
  bool handover_in_progress(const StateView& state) const {
    return std::ranges::any_of(plan_.members, [&](const Member& member) {
      return std::ranges::any_of(member.roles, [&](const RollingPlan::Role& role) {
        if (role.failover_state == kNone<CellId>) return false;
        const int failover_state = state.cell(role.failover_state);
        return is_handover(failover_state) || failover_state == kAwaitingClients;
      });
    });
  }

  // ---- Timer events ----

  void on_timer(Context& context, Wake why) const {
    if (const auto updated = member_by_update_timer_.find(why.id);
        updated != member_by_update_timer_.end()) {
      finish_update(context, updated->second);
    } else if (const auto propagated = member_by_propagation_timer_.find(why.id);
               propagated != member_by_propagation_timer_.end()) {
      finish_propagation(context, plan_.members[propagated->second]);
    } else if (why.is(plan_.start_timer)) {
      start_rollout(context);
    } else if (plan_.window_timer != kNone<TimerId> && why.is(plan_.window_timer)) {
      if (!plan_.one_off) close_window(context);
      if (plan_.one_off && in_progress(context)) context.add_reward(plan_.unfinished_rollouts, {});
    } else if (plan_.pause_timer != kNone<TimerId> && why.is(plan_.pause_timer)) {
      context.set(plan_.current_step, context.cell(plan_.current_step) + 1);
    } else if (!plan_.replacement_timers.empty() &&
               why.id >= index(plan_.replacement_timers.front()) &&
               why.id <= index(plan_.replacement_timers.back())) {
      context.set(plan_.replacements_starting, context.cell(plan_.replacements_starting) - 1);
      on_replacement_ready(context);
    } else if (plan_.release) {
      on_release_event(context, plan_.release->wake(context, why, in_progress(context)));
    }
  }

  /// Opens the window and selects the members to update, overdue ones first. An unfinished rollout
  /// with canary steps resumes where it stopped.
  void start_rollout(Context& context) const {
    context.start(plan_.start_timer, plan_.interval);
    if (in_progress(context)) context.add_reward(plan_.unfinished_rollouts, {});
    const bool has_remaining = remaining(context) > 0;
    if (!(has_remaining && !plan_.steps.empty()) &&
        (!plan_.release || plan_.release->try_begin(context))) {
      select_members(context);
      if (plan_.current_step != kNone<CellId>) context.set(plan_.current_step, 0);
    } else if (!has_remaining) {
      return;
    }
    context.set(plan_.window_open, 1);
    if (plan_.window_timer == kNone<TimerId>) return;
    context.cancel(plan_.window_timer);
    context.start(plan_.window_timer, plan_.window_length);
  }

  /// Closes the maintenance window. Members whose drain is still blocked return to service as
  /// kOverdue, unless a role is being handed over.
  void close_window(Context& context) const {
    context.set(plan_.window_open, 0);
    if (handover_in_progress(context)) return;
    find_in_phase(context, kDraining, [&](const Member& member) {
      if (context.is_pending(member.grace_timer)) return false;
      set_phase(context, member, kOverdue);
      finish_propagation(context, member);
      set_on_parts(context, member, &Part::keep_running, 1);
      return false;
    });
  }

  void select_members(Context& context) const {
    std::vector<double> weights;
    for (const Member& member : plan_.members) {
      if (context.cell(member.phase) == kPending) set_phase(context, member, kOverdue);
      if (!is_present(context, member)) apply_update(context, member);
      // Only idle, present members are eligible. A scaled-in member comes back already updated.
      weights.push_back(context.cell(member.phase) == kIdle && is_present(context, member) ? 1.0
                                                                                           : 0.0);
    }
    const auto eligible = static_cast<int>(std::ranges::count(weights, 1.0));
    int left = std::min(plan_.members_per_rollout - count(context, kOverdue), eligible);
    const auto select_member = [&](std::size_t m) {
      set_phase(context, plan_.members[m], kPending);
      weights[m] = 0.0;
      --left;
    };
    for (std::size_t m = 0; plan_.order == Order::failed_first && m < weights.size(); ++m) {
      if (left <= 0 || weights[m] == 0.0 || context.value(plan_.members[m].usable)) continue;
      select_member(m);
    }
    const bool is_round_robin = plan_.next_member != kNone<CellId>;
    std::size_t next =
        is_round_robin ? static_cast<std::size_t>(context.cell(plan_.next_member)) : 0;
    while (left > 0) {
      if (plan_.order == Order::random) next = context.choose(weights);
      if (weights[next] != 0.0) select_member(next);
      next = (next + 1) % weights.size();
    }
    if (is_round_robin) context.set(plan_.next_member, static_cast<int>(next));
  }

  void on_release_event(Context& context, Release::ReleaseEvent event) const {
    if (event == Release::ReleaseEvent::none) return;
    for (const Member& member : plan_.members) {
      const int phase = context.cell(member.phase);
      if (phase == kPending || phase == kOverdue) set_phase(context, member, kIdle);
      // After a rollback, a member stuck on a version that never got ready restarts on the old one.
      const bool must_restart = event == Release::ReleaseEvent::rolled_back &&
                                plan_.replacement_timers.empty() && phase == kUpdating &&
                                !context.is_pending(member.update_timer);
      if (must_restart) context.start(member.update_timer, plan_.update_time);
    }
    if (plan_.pause_timer != kNone<TimerId>) context.cancel(plan_.pause_timer);
  }

  // ---- Advancing the rollout ----

  void advance(Context& context) const {
    for (const Member& member : plan_.members) {
      if (!autoscales()) break;
      const int phase = context.cell(member.phase);
      if ((phase != kPending && phase != kOverdue) || is_present(context, member)) continue;
      set_phase(context, member, kIdle);
      apply_update(context, member);
    }
    while (const Member* const next = next_to_drain(context)) start_drain(context, *next);
    find_in_phase(context, kDraining, [&](const Member& member) {
      if (can_stop(context, member)) start_update(context, member);
      return false;
    });
    start_replacements(context);
    update_pause(context);
  }

  const Member* next_to_drain(Context& context) const {
    if (step_quota(context) == 0 || is_held(context)) return nullptr;
    const bool at_limit = !can_drain_another(context);
    if (at_limit && plan_.order != Order::failed_first) return nullptr;
    for (const Phase phase : {kOverdue, kPending}) {
      if (const Member* const next = next_to_drain(context, phase, at_limit)) return next;
    }
    return nullptr;
  }
  const Member* next_to_drain(Context& context, Phase phase, bool at_limit) const {
    std::vector<double> candidate_weights;  // for `Order::random`: 1 for each candidate member
    const Member* active = nullptr;         // goes last, so that its role is handed over only once
    const Member* const next = find_in_phase(context, phase, [&](const Member& member) {
      const auto is_draining = [&](const Part& part) {
        return context.cell(part.keep_running) == 0;
      };
      if (std::ranges::any_of(member.parts, is_draining)) return false;
      // Draining a failed member does not reduce availability.
      if (plan_.order == Order::failed_first && has_failed(context, member)) return true;
      if (at_limit || !context.value(member.available)) return false;
      if (!is_standby(context, member)) {
        if (active == nullptr && is_active(context, member)) active = &member;
        return false;
      }
      if (plan_.order != Order::random) return true;
      candidate_weights.resize(plan_.members.size(), 0.0);
      candidate_weights[static_cast<std::size_t>(&member - plan_.members.data())] = 1.0;
      return false;
    });
    if (next != nullptr) return next;
    return candidate_weights.empty() ? active : &plan_.members[context.choose(candidate_weights)];
  }
  static bool has_failed(const StateView& state, const Member& member) {
    return !state.value(member.usable) ||
           (member.in_rotation != kNone<SignalId> && !state.value(member.in_rotation));
  }

  void start_drain(Context& context, const Member& member) const {
    set_phase(context, member, kDraining);
    const bool propagates_later = member.propagation_timer != kNone<TimerId>;
    set_on_parts(context, member, &Part::announced,
                 plan_.announce_drain && !propagates_later ? 1 : 0);
    if (propagates_later) context.start(member.propagation_timer, plan_.propagation_delay);
    set_on_parts(context, member, &Part::keep_running, 0);
    if (plan_.grace_period != kNone<DistributionId>)
      context.start(member.grace_timer, plan_.grace_period);
  }

  static void finish_propagation(Context& context, const Member& member) {
    if (member.propagation_timer != kNone<TimerId>) context.cancel(member.propagation_timer);
    if (member.endpoints_current != kNone<CellId>) context.set(member.endpoints_current, 1);
    set_on_parts(context, member, &Part::announced, 1);
  }

  /// Returns true if the member's grace period is over and its workloads and roles have moved.
  bool can_stop(const StateView& state, const Member& member) const {
    if (state.cell(member.phase) != kDraining || state.is_pending(member.grace_timer)) return false;
    const bool is_evacuated = std::ranges::none_of(
        member.hosted, [&](SignalId is_hosted) { return state.value(is_hosted); });
    if (!is_evacuated) return false;
    const bool needs_handover = std::ranges::any_of(
        member.roles,
        [](const RollingPlan::Role& role) { return role.failover_state != kNone<CellId>; });
    // An active member waits for a standby to take over, unless `wait_for_healthy` is false.
    return !needs_handover ||
           (!handover_in_progress(state) &&
            (is_standby(state, member) || (is_active(state, member) && !plan_.wait_for_healthy)));
  }

  void start_update(Context& context, const Member& member) const {
    set_phase(context, member, kUpdating);
    set_on_parts(context, member, &Part::in_service, 0);
    for (const Part& part : member.parts) context.set_operating_speed(part.component, 0.0);
    if (plan_.replacement_timers.empty() && !is_stuck(context))
      context.start(member.update_timer, plan_.update_time);
  }

  /// Resets the age of the member's `renewed_modes`, and gives the member its new size.
  static void apply_update(Context& context, const Member& member) {
    for (const ModeId mode : member.renewed_modes) context.renew(mode);
    if (member.has_old_size != kNone<CellId>) context.set(member.has_old_size, 0);
  }

  void finish_update(Context& context, std::size_t m) const {
    const Member& member = plan_.members[m];
    context.cancel(member.grace_timer);
    set_phase(context, member, kIdle);
    finish_propagation(context, member);
    set_on_parts(context, member, &Part::in_service, 1);
    set_on_parts(context, member, &Part::keep_running, 1);
    for (const Part& part : member.parts)
      context.set_operating_speed(part.component, is_present(context, part) ? 1.0 : 0.0);
    apply_update(context, member);
    if (plan_.release) plan_.release->on_member_updated(context, m);
  }

  /// Lets a ready replacement succeed a member that is out of service, or else a pending one.
  void on_replacement_ready(Context& context) const {
    const auto first_in = [&](Phase phase) {
      return static_cast<std::size_t>(context.cell(plan_.phase_first[phase]));
    };
    if (const std::size_t out_of_service = std::min(first_in(kDraining), first_in(kUpdating));
        out_of_service < plan_.members.size()) {
      finish_update(context, out_of_service);
      return;
    }
    if (remaining(context) == 0 || !within_limit(context)) return;
    const std::size_t old = first_in(count(context, kOverdue) > 0 ? kOverdue : kPending);
    const Member& member = plan_.members[old];
    set_phase(context, member, kIdle);
    apply_update(context, member);
    if (member.endpoints_current != kNone<CellId>) {
      finish_propagation(context, member);
      context.set(member.endpoints_current, 0);
      context.start(member.propagation_timer, plan_.stale_endpoint_time);
    }
    if (plan_.release) plan_.release->on_member_updated(context, old);
  }

  /// Starts replacements for the members that are out of service, plus up to max_surge more.
  void start_replacements(Context& context) const {
    if (plan_.replacement_timers.empty() || is_stuck(context)) return;
    int needed = count(context, kDraining) + count(context, kUpdating);
    // Surge only while the group is within its limit and no failed check holds the release.
    if (within_limit(context) && !is_held(context)) {
      needed += std::min(plan_.limits.max_surge_of(group_size(context)), step_quota(context));
    }
    int to_start = std::min(needed, static_cast<int>(plan_.replacement_timers.size())) -
                   context.cell(plan_.replacements_starting);
    if (to_start <= 0) return;
    context.set(plan_.replacements_starting, context.cell(plan_.replacements_starting) + to_start);
    for (const TimerId timer : plan_.replacement_timers) {
      if (context.is_pending(timer)) continue;
      context.start(timer, plan_.update_time);
      if (--to_start == 0) return;
    }
  }

  /// Starts the canary pause when a step is complete, and freezes it while the release is held.
  void update_pause(Context& context) const {
    if (plan_.pause_timer == kNone<TimerId>) return;
    const auto step = static_cast<std::size_t>(context.cell(plan_.current_step));
    const bool step_done = !context.is_pending(plan_.pause_timer) && step < plan_.steps.size() &&
                           context.cell(plan_.window_open) != 0 && step_quota(context) == 0 &&
                           remaining(context) > 0 &&
                           count(context, kDraining) + count(context, kUpdating) == 0;
    if (step_done) context.start(plan_.pause_timer, plan_.steps[step].pause);
    if (plan_.release && plan_.release->can_be_held()) {
      context.set_speed(plan_.pause_timer, is_held(context) ? 0.0 : 1.0);
    }
  }

  RollingPlan plan_;
  std::unordered_map<std::uint32_t, std::size_t> member_by_update_timer_;
  std::unordered_map<std::uint32_t, std::size_t> member_by_propagation_timer_;
};

}  // namespace

int RollingLimits::max_unavailable_of(std::size_t members) const {
  const int limit = max_unavailable.count_of(members, Rounding::down);
  return at_least_one && max_surge_of(members) == 0 ? std::max(1, limit) : limit;
}

std::unique_ptr<const Reaction> make_rolling_update(RollingPlan plan) {
  return std::make_unique<RollingUpdate>(std::move(plan));
}

}  // namespace nines
