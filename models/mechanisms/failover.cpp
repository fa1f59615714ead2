#include "models/mechanisms/failover.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "models/mechanisms/failover_queries.hpp"

namespace nines {
namespace {

class Failover final : public Reaction, private FailoverQueries {
 public:
  explicit Failover(FailoverConfig config) : FailoverQueries(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    if (why.kind == WakeReason::Kind::run_start) {
      for (const Member& member : config_.members) {
        if (context.variable(member.failover_state) == kStandby)
          set_ageing_rate(context, member, config_.standby_ageing_rate);
      }
    }
    for (const Member& member : config_.members) {
      // After maintenance, restore the ageing rate that goes with the member's role.
      if (member.not_leaving != kNone<SignalId> && why.is(member.not_leaving) &&
          is_not_leaving(context, member)) {
        set_ageing_rate(context, member,
                        ages_as_standby(failover_state_of(context, member))
                            ? config_.standby_ageing_rate
                            : 1.0);
      }
    }
    const Member* const demoted =
        why.kind == WakeReason::Kind::timer ? on_timer(context, why) : nullptr;
    abort_failovers_to_unready_standbys(context);
    if (config_.has_mark_up_delay) {
      for (const Member& member : config_.members)
        update_recovery_detection(context, member, demoted);
    }
    if (config_.uses_fencing) {
      for (const Member& member : config_.members) update_has_heard_peer(context, member);
    }
    if (config_.requires_quorum) rejoin_if_quorum_regained(context);
    cancel_manual_failover_if_recovered(context);
    if (config_.switchover_count != kNone<MeasureId>) start_switchover(context);
    fill_active_roles(context, demoted);
    resolve_split_brain(context);
    for (const Member& member : config_.members) update_detection(context, member);
    for (const Member& member : config_.members) update_failback_timer(context, member);
    update_phase_flags(context);
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    for (const Member& member : config_.members) {
      sources.add_durations("detection", member.detection_delays);
      sources.add_durations("failover", std::array{member.failover_time, member.vacancy_fill_time,
                                                   member.client_switch_delay});
      sources.add_duration("failback", member.failback_delay);
      if (member.false_alarm_timer != kNone<TimerId>) {
        sources.disruption_timers.push_back(
            {member.false_alarm_timer, config_.false_alarm_interval, {member.failover_time}});
      }
    }
    sources.add_duration("manual failover", config_.manual_failover_time);
    sources.add_duration("failback", config_.failback_outage_time);
    sources.add_duration("step-down", config_.quorum_loss_step_down_delay);
    if (config_.has_mark_up_delay) sources.add_durations("detection", config_.mark_up_delays);
    sources.add_adverse_outcome({"manual failover",
                                 1.0 - config_.auto_failover_probability,
                                 {config_.manual_failover_time}});
    DeclaredRandomness::AdverseOutcome on_demand{"standby that fails on demand",
                                                 config_.fail_on_demand_probability};
    for (const Member& member : config_.members) {
      if (member.on_demand_failure_mode != kNone<FailureModeId>)
        on_demand.failed_modes.push_back(member.on_demand_failure_mode);
    }
    sources.add_adverse_outcome(std::move(on_demand));
  }

 private:
  void set_ageing_rate(ReactionContext& context, const Member& member, double rate) const {
    for (const ComponentId component : member.components) context.set_aging_speed(component, rate);
  }
  void set_state(ReactionContext& context, const Member& member, FailoverState new_state) const {
    context.set(member.failover_state, new_state);
    context.set(member.is_active, new_state == kActive ? 1 : 0);
    if (new_state != kActive) context.set(member.is_superseded, 0);
    set_ageing_rate(context, member,
                    ages_as_standby(new_state) ? config_.standby_ageing_rate : 1.0);
  }
  static bool ages_as_standby(int status) { return status == kStandby || status == kBeingReplaced; }

  // ---- Timers ----

  /// Handles an expired timer. Returns the member that lost its role as a result, or null.
  const Member* on_timer(ReactionContext& context, WakeReason why) const {
    for (const Member& member : config_.members) {
      if (why.is(member.detection_timer)) {
        context.add_reward(member.detections, {});
        if (config_.uses_fencing && is_usable_with_data(context, member) &&
            context.value(member.could_serve)) {
          fence_partitioned_standbys(context, member);
          continue;
        }
        demote_suspected_member(context, member);
        return &member;
      } else if (member.false_alarm_timer != kNone<TimerId> && why.is(member.false_alarm_timer)) {
        if (best_standby(context, nullptr) == nullptr) continue;  // no standby is ready
        context.add_reward(config_.measures.false_alarms, {});
        set_state(context, member, kStandby);
        return &member;
      } else if (member.mark_up_timer != kNone<TimerId> && why.is(member.mark_up_timer)) {
        context.set(member.is_marked_up, 1);
      } else if (why.is(member.activation_timer)) {
        activate(context, member);
      } else if (why.is(member.failback_timer)) {
        start_failback(context, member);
      } else if (member.step_down_timer != kNone<TimerId> && why.is(member.step_down_timer)) {
        context.set(member.is_active, 0);  // stops serving, but peers have yet to detect that
        if (!config_.restarts_on_step_down) continue;
        for (const ComponentId component : member.restartable_components)
          context.restart(component);
      }
    }
    return nullptr;
  }

  /// Demotes an active member whose failure or missing heartbeats have been detected.
  void demote_suspected_member(ReactionContext& context, const Member& member) const {
    if (config_.detection_by_peers && is_usable_with_data(context, member)) {
      // The failover is a false alarm only if clients could still reach the member.
      if (context.value(member.could_serve)) context.add_reward(config_.measures.false_alarms, {});
      if (!config_.uses_fencing) {
        context.set(member.is_superseded, 1);
        return;
      }
      fence(context, member);
    }
    set_state(context, member, kStandby);
  }

  void fence(ReactionContext& context, const Member& member) const {
    context.set(member.has_heard_peer, 0);
    for (const ComponentId component : member.restartable_components) context.restart(component);
  }
  /// Both sides of a partition try to fence each other. The active member wins if clients reach
  /// it, because the standby waits before fencing (Pacemaker, pcmk_delay_base).
  void fence_partitioned_standbys(ReactionContext& context, const Member& active) const {
    for (const Member& member : config_.members) {
      if (failover_state_of(context, member) != kStandby || !is_usable(context, member)) continue;
      if (!hears_heartbeats(context, member, active)) fence(context, member);
    }
  }

  void activate(ReactionContext& context, const Member& member) const {
    const int status = failover_state_of(context, member);
    for (const Member& old : config_.members) {
      // The clients have now switched, so the old primary steps down.
      if (status == kAwaitingClients && is_active(context, old) && !is_not_leaving(context, old)) {
        set_state(context, old, kStandby);
      }
    }
    const bool is_manual = status == kAwaitingOperator;
    set_state(context, member, kActive);
    if (is_manual || status == kTakingOver) context.add_reward(config_.measures.completed, {});
    if (!is_manual) return;
    for (const Member& other : config_.members) {
      if (failover_state_of(context, other) != kBeingReplaced) continue;
      set_state(context, other, kStandby);
      return;
    }
  }

  /// Moves the role from the last-listed active member back to `member`, which is listed earlier.
  void start_failback(ReactionContext& context, const Member& member) const {
    const Member* last = nullptr;
    for (const Member& other : config_.members) {
      if (can_fail_back_from(context, other, member)) last = &other;
    }
    if (last == nullptr || !can_become_active(context, member, ActivationReason::handover)) return;
    set_state(context, *last, kStandby);
    set_state(context, member, kFailingBack);
    context.add_reward(config_.measures.failbacks, {});
    context.start(member.activation_timer, config_.failback_outage_time);
  }

  // ---- Role changes that need no timer ----

  void abort_failovers_to_unready_standbys(ReactionContext& context) const {
    for (const Member& member : config_.members) {
      const int status = failover_state_of(context, member);
      if (status == kStandby || status == kActive || status == kBeingReplaced) continue;
      // A member that is already promoted keeps falling behind the old primary. It therefore need
      // not stay promotable, only usable.
      if (status == kAwaitingClients ? is_usable(context, member)
                                     : can_become_active(context, member))
        continue;
      context.cancel(member.activation_timer);
      if (status == kTakingOver || status == kAwaitingOperator)
        context.add_reward(config_.measures.failed, {});
      set_state(context, member, kStandby);
      if (status != kAwaitingOperator) continue;
      // Both members are down: whichever returns first takes the role.
      for (const Member& other : config_.members) {
        if (failover_state_of(context, other) != kBeingReplaced) continue;
        set_state(context, other, kStandby);
        break;
      }
    }
  }

  /// Demotes one of two active members once they hear each other, or a superseded one that fails.
  void resolve_split_brain(ReactionContext& context) const {
    for (const Member& superseded : config_.members) {
      if (!is_superseded(context, superseded)) continue;
      if (!is_usable_with_data(context, superseded)) {
        set_state(context, superseded, kStandby);
        continue;
      }
      const Member* successor = nullptr;
      for (const Member& other : config_.members) {
        if (is_active(context, other) && !is_superseded(context, other)) successor = &other;
      }
      if (successor == nullptr) {
        // The successor is gone, so the superseded member holds the role again.
        if (filled_role_count(context) < config_.active_role_count)
          context.set(superseded.is_superseded, 0);
        continue;
      }
      if (!hears_heartbeats(context, superseded, *successor) ||
          !hears_heartbeats(context, *successor, superseded))
        continue;
      if (config_.first_listed_wins_split_brain && index_of(superseded) < index_of(*successor)) {
        context.set(superseded.is_superseded, 0);
        set_state(context, *successor, kStandby);
      } else {
        set_state(context, superseded, kStandby);
      }
    }
  }

  /// Marks a failed or just demoted standby as down, and starts the timer that marks it up again.
  void update_recovery_detection(ReactionContext& context, const Member& member,
                                 const Member* demoted) const {
    if (is_active(context, member)) return;
    const bool healthy = is_usable_with_data(context, member);
    const bool can_serve = healthy && context.value(member.could_serve);
    if (!can_serve) {
      context.cancel(member.mark_up_timer);
      context.set(member.is_marked_up, 0);
      context.set(member.last_symptom,
                  static_cast<int>(member.symptom_classifier.classify(context, healthy)));
    } else if (&member == demoted) {  // demoted by a false alarm
      context.set(member.is_marked_up, 0);
      context.set(member.last_symptom, kFalseAlarmSymptom);
    }
    if (can_serve && context.variable(member.is_marked_up) == 0 &&
        !context.is_pending(member.mark_up_timer)) {
      context.start(
          member.mark_up_timer,
          config_.mark_up_delays[static_cast<Size>(context.variable(member.last_symptom))]);
    }
  }

  /// Lets an active member that stopped for lack of quorum rejoin once it has a quorum again.
  void rejoin_if_quorum_regained(ReactionContext& context) const {
    for (const Member& member : config_.members) {
      if (!is_active(context, member) || is_superseded(context, member)) continue;
      if (context.variable(member.is_active) != 0 || !has_quorum(context, member)) continue;
      if (!config_.voters_by_shard.empty()) {  // no other member has taken its role
        context.set(member.is_active, 1);
        continue;
      }
      set_state(context, member, kStandby);
      context.set(
          config_.vacant_role_count,
          std::min(config_.active_role_count, context.variable(config_.vacant_role_count) + 1));
    }
  }

  /// A restarted member may declare no peer dead until it has heard one (corosync, wait_for_all).
  void update_has_heard_peer(ReactionContext& context, const Member& member) const {
    if (!is_usable(context, member)) {
      context.set(member.has_heard_peer, 0);
    } else if (std::any_of(config_.members.begin(), config_.members.end(),
                           [&](const Member& other) {
                             return &other != &member && hears_heartbeats(context, member, other);
                           })) {
      context.set(member.has_heard_peer, 1);
    }
  }

  /// If the failed member returns during a manual failover, it resumes and the failover is
  /// cancelled.
  void cancel_manual_failover_if_recovered(ReactionContext& context) const {
    for (const Member& member : config_.members) {
      if (failover_state_of(context, member) != kBeingReplaced ||
          !can_become_active(context, member))
        continue;
      if (!config_.detection_by_peers && !context.value(member.could_serve)) continue;
      set_state(context, member, kActive);
      for (const Member& other : config_.members) {
        if (failover_state_of(context, other) != kAwaitingOperator) continue;
        context.cancel(other.activation_timer);
        context.add_reward(config_.measures.failed, {});
        set_state(context, other, kStandby);
        break;
      }
    }
  }

  bool is_not_leaving(const StateView& state, const Member& m) const {
    return m.not_leaving == kNone<SignalId> || state.value(m.not_leaving);
  }

  /// Hands the role of an active member that is about to stop to a standby, while it still runs.
  void start_switchover(ReactionContext& context) const {
    const Member* leaving = nullptr;
    for (const Member& member : config_.members) {
      const int status = failover_state_of(context, member);
      if (status == kAwaitingClients || is_planned_handover(status)) return;
      if (is_active(context, member) && !is_superseded(context, member) &&
          !is_not_leaving(context, member)) {
        leaving = &member;
      }
    }
    const Member* successor = nullptr;
    for (const Member& member : config_.members) {
      const bool is_eligible = failover_state_of(context, member) == kStandby &&
                               is_not_leaving(context, member) &&
                               can_become_active(context, member, ActivationReason::handover) &&
                               context.value(member.could_serve);
      if (is_eligible && (successor == nullptr ||
                          promotion_rank(context, member) < promotion_rank(context, *successor))) {
        successor = &member;
      }
    }
    if (leaving == nullptr || successor == nullptr) return;
    context.add_reward(config_.switchover_count, {});
    if (leaving->client_switch_delay != kNone<DistributionId>) {
      set_state(context, *successor, kAwaitingClients);
      context.set(successor->is_active, 0);
      context.start(successor->activation_timer, leaving->client_switch_delay);
      return;
    }
    set_state(context, *leaving, kStandby);
    set_state(context, *successor, kSwitchingOver);
    context.start(successor->activation_timer, successor->failover_time);
  }
  int promotion_rank(const StateView& state, const Member& m) const {
    return m.promotion_rank == kNone<VariableId> ? 0 : state.variable(m.promotion_rank);
  }

  int filled_role_count(const StateView& state) const {
    int filled = 0;
    int promoted = 0;  // new primaries whose clients still use the old primary
    for (const Member& member : config_.members) {
      const int status = failover_state_of(state, member);
      const bool holds_no_role = status == kStandby || status == kBeingReplaced ||
                                 status == kAwaitingClients || is_superseded(state, member);
      filled += holds_no_role ? 0 : 1;
      promoted += status == kAwaitingClients ? 1 : 0;
    }
    return std::max(filled, std::min(config_.active_role_count, filled + promoted));
  }

  /// Returns the ready standby to promote, or null. Prefers members that are not about to stop,
  /// then those that clients reach, then the lowest `promotion_rank`, then list order.
  const Member* best_standby(const StateView& state, const Member* excluded) const {
    const Member* best = nullptr;
    const auto sort_key = [&](const Member& m) {
      return std::tuple(!is_not_leaving(state, m), !state.value(m.could_serve),
                        promotion_rank(state, m));
    };
    for (const Member& member : config_.members) {
      if (&member == excluded || failover_state_of(state, member) != kStandby ||
          !can_become_active(state, member))
        continue;
      if (config_.detection_by_peers && config_.active_role_count == 1 &&
          hears_active_member(state, member))
        continue;
      if (best == nullptr || sort_key(member) < sort_key(*best)) best = &member;
    }
    return best;
  }
  bool hears_active_member(const StateView& state, const Member& member) const {
    return std::any_of(config_.members.begin(), config_.members.end(), [&](const Member& other) {
      return is_active(state, other) && hears_heartbeats(state, member, other);
    });
  }

  void fill_active_roles(ReactionContext& context, const Member* demoted) const {
    int vacancies = context.variable(config_.vacant_role_count);
    while (filled_role_count(context) < config_.active_role_count) {
      const Member* const member = best_standby(context, demoted);
      if (member == nullptr) break;
      // Filling a vacancy is not a failover, so it never needs an operator.
      const bool fills_vacancy = vacancies > 0;
      if (fills_vacancy) --vacancies;
      start_failover(context, *member, fills_vacancy, demoted);
    }
    context.set(config_.vacant_role_count, config_.active_role_count - filled_role_count(context));
  }

  void start_failover(ReactionContext& context, const Member& member, bool fills_vacancy,
                      const Member* demoted) const {
    if (!fills_vacancy) context.add_reward(config_.measures.started, {});
    const double automatic_weights[] = {config_.auto_failover_probability,
                                        1.0 - config_.auto_failover_probability};
    if (!fills_vacancy && config_.auto_failover_probability < 1.0 &&
        context.choose(automatic_weights) == 1) {
      start_manual_failover(context, member, demoted);
    } else {
      set_state(context, member, fills_vacancy ? kFillingVacancy : kTakingOver);
      context.start(member.activation_timer,
                    fills_vacancy ? member.vacancy_fill_time : member.failover_time);
    }
    if (!(config_.fail_on_demand_probability > 0) ||
        member.on_demand_failure_mode == kNone<FailureModeId>)
      return;
    const double failure_weights[] = {config_.fail_on_demand_probability,
                                      1.0 - config_.fail_on_demand_probability};
    if (context.choose(failure_weights) == 1 || context.has_failed(member.on_demand_failure_mode))
      return;
    context.fail(member.on_demand_failure_mode);
    context.add_reward(member.on_demand_failures, {});
  }

  void start_manual_failover(ReactionContext& context, const Member& member,
                             const Member* demoted) const {
    set_state(context, member, kAwaitingOperator);
    context.start(member.activation_timer, config_.manual_failover_time);
    // The demoted member may still return and resume its role.
    if (demoted != nullptr && failover_state_of(context, *demoted) == kStandby)
      set_state(context, *demoted, kBeingReplaced);
  }

  /// Starts or cancels the detection, false-alarm and step-down timers of `member`.
  void update_detection(ReactionContext& context, const Member& member) const {
    const bool holds_role = is_active(context, member) && !is_superseded(context, member);
    bool is_suspected = false;
    int symptom_index = 0;
    DistributionId delay = kNone<DistributionId>;
    if (holds_role) {
      const Member* const watcher = config_.detection_by_peers
                                        ? find_suspecting_standby(context, member)
                                        : find_reachable_standby(context, member);
      const bool data_ok = has_data(context, member) || config_.stays_active_without_data;
      const bool can_serve = is_usable(context, member) && data_ok;
      const bool is_heard =
          config_.detection_by_peers && sends_heartbeats(context, member) && data_ok;
      // Only a vote of peers declares a shard's primary dead, unless it has lost its data.
      const bool is_empty = is_usable(context, member) && !data_ok;
      const bool is_down = !can_serve && !is_heard && (config_.voters_by_shard.empty() || is_empty);
      is_suspected = is_down || watcher != nullptr;
      const bool symptom_visible =
          !config_.detection_by_peers ||
          (!can_serve && !member.symptom_classifier.has_lost_heartbeat(context));
      const ObservedSymptom symptom = symptom_visible
                                          ? member.symptom_classifier.classify(context, can_serve)
                                          : ObservedSymptom::silent;
      symptom_index = static_cast<int>(symptom);
      delay = (watcher != nullptr ? *watcher : member).detection_delays[static_cast<Size>(symptom)];
    }
    if (!is_suspected || delay == kNone<DistributionId>) {
      context.cancel(member.detection_timer);
    } else if (!context.is_pending(member.detection_timer) ||
               context.variable(member.last_symptom) != symptom_index) {
      if (!member.detection_rescaler.try_rescale(context, member.detection_timer,
                                                 context.variable(member.last_symptom),
                                                 symptom_index)) {
        context.cancel(member.detection_timer);
        context.start(member.detection_timer, delay);
        member.detection_rescaler.on_timer_started(context);
      }
      context.set(member.last_symptom, symptom_index);
    }
    context.set(member.no_undetected_failure, is_suspected ? 0 : 1);
    if (member.false_alarm_timer != kNone<TimerId>) {
      const bool alarm_possible = holds_role && !is_suspected;
      if (!alarm_possible) {
        context.cancel(member.false_alarm_timer);
      } else if (!context.is_pending(member.false_alarm_timer)) {
        context.start(member.false_alarm_timer, config_.false_alarm_interval);
      }
    }
    if (member.step_down_timer != kNone<TimerId>) {
      const bool must_step_down =
          is_active(context, member) && is_usable(context, member) && !has_quorum(context, member);
      if (!must_step_down) {
        context.cancel(member.step_down_timer);
      } else if (context.variable(member.is_active) != 0 &&
                 !context.is_pending(member.step_down_timer)) {
        context.start(member.step_down_timer, config_.quorum_loss_step_down_delay);
      }
    }
  }

  /// Returns the first ready standby that no longer hears the active member, or null.
  const Member* find_suspecting_standby(const StateView& state, const Member& active) const {
    for (const Member& member : config_.members) {
      if (failover_state_of(state, member) != kStandby || !can_become_active(state, member))
        continue;
      if (config_.uses_fencing && is_usable(state, active) &&
          state.variable(member.has_heard_peer) == 0)
        continue;
      const bool hears_active = config_.active_role_count == 1
                                    ? hears_active_member(state, member)
                                    : hears_heartbeats(state, member, active);
      if (!hears_active) return &member;
    }
    return nullptr;
  }
  /// Returns a ready standby that clients reach while they do not reach `active`, or null. Skips
  /// members that are about to stop: `best_standby` would pick an unreachable member instead, and
  /// failovers would repeat for ever.
  const Member* find_reachable_standby(const StateView& state, const Member& active) const {
    if (state.value(active.could_serve)) return nullptr;
    for (const Member& member : config_.members) {
      if (failover_state_of(state, member) == kStandby && is_not_leaving(state, member) &&
          can_become_active(state, member) && state.value(member.could_serve)) {
        return &member;
      }
    }
    return nullptr;
  }

  /// True if `other` is active and listed after `member`. With peer detection, both must also hear
  /// each other's heartbeats.
  bool can_fail_back_from(const StateView& state, const Member& other, const Member& member) const {
    if (!is_active(state, other) || is_superseded(state, other) ||
        !is_usable_with_data(state, other))
      return false;
    if (index_of(other) < index_of(member)) return false;
    return !config_.detection_by_peers ||
           (hears_heartbeats(state, member, other) && hears_heartbeats(state, other, member));
  }

  void update_failback_timer(ReactionContext& context, const Member& member) const {
    if (!config_.has_failback) return;
    bool in_transition = false;
    bool can_reclaim = false;  // a lower-priority member is active
    for (const Member& other : config_.members) {
      const int status = failover_state_of(context, other);
      in_transition = in_transition || (status != kStandby && status != kActive);
      can_reclaim = can_reclaim || can_fail_back_from(context, other, member);
    }
    const bool can_fail_back = can_reclaim && !in_transition &&
                               failover_state_of(context, member) == kStandby &&
                               is_not_leaving(context, member) &&
                               can_become_active(context, member, ActivationReason::handover) &&
                               context.value(member.could_serve) &&
                               filled_role_count(context) == config_.active_role_count;
    if (!can_fail_back) {
      context.cancel(member.failback_timer);
    } else if (!context.is_pending(member.failback_timer)) {
      context.start(member.failback_timer, member.failback_delay);
    }
  }

  void update_phase_flags(ReactionContext& context) const {
    bool detecting = false;
    bool failing_over = false;
    bool is_manual = false;
    bool failing_back = false;
    bool marking_up = false;
    int active_members = 0;
    for (const Member& member : config_.members) {
      detecting = detecting || context.is_pending(member.detection_timer);
      const int status = failover_state_of(context, member);
      failing_over = failing_over || status == kTakingOver || status == kFillingVacancy ||
                     status == kSwitchingOver;
      is_manual = is_manual || status == kAwaitingOperator;
      failing_back = failing_back || status == kFailingBack;
      marking_up = marking_up || (config_.has_mark_up_delay && is_usable(context, member) &&
                                  context.variable(member.is_marked_up) == 0);
      active_members +=
          context.variable(member.is_active) != 0 && is_usable_with_data(context, member) ? 1 : 0;
    }
    context.set(config_.no_detection_pending, detecting ? 0 : 1);
    context.set(config_.not_failing_over, failing_over ? 0 : 1);
    context.set(config_.not_awaiting_operator, is_manual ? 0 : 1);
    context.set(config_.not_failing_back, failing_back ? 0 : 1);
    context.set(config_.no_mark_up_pending, marking_up ? 0 : 1);
    context.set(config_.no_split_brain, active_members > config_.active_role_count ? 0 : 1);
    const bool lacks_quorum =
        config_.requires_quorum && active_members < config_.active_role_count &&
        std::any_of(config_.members.begin(), config_.members.end(), [&](const Member& member) {
          return is_usable(context, member) && !has_quorum(context, member);
        });
    context.set(config_.not_awaiting_quorum, lacks_quorum ? 0 : 1);
  }
};

}  // namespace

std::unique_ptr<const Reaction> make_failover(FailoverConfig config) {
  return std::make_unique<Failover>(std::move(config));
}

}  // namespace nines
