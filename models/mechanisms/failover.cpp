#include "models/mechanisms/failover.hpp"

#include <algorithm>
#include <tuple>

namespace nines {
namespace {

class Failover final : public Reaction {
 public:
  using Plan = FailoverPlan;
  using Member = FailoverPlan::Member;
  using ShardVoter = FailoverPlan::ShardVoter;
  explicit Failover(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) {
      for (const Member& member : plan_.members) {
        if (context.cell(member.failover_state) == kStandby)
          set_ageing_rate(context, member, plan_.standby_ageing_rate);
      }
    }
    for (const Member& member : plan_.members) {
      // After maintenance, restore the ageing rate that goes with the member's role.
      if (member.not_leaving != kNone<SignalId> && why.is(member.not_leaving) &&
          keeps_running(context, member)) {
        set_ageing_rate(context, member,
                        is_idle(state_of(context, member)) ? plan_.standby_ageing_rate : 1.0);
      }
    }
    const Member* const deposed = why.by == Wake::By::timer ? on_timer(context, why) : nullptr;
    abort_unready_takeovers(context);
    if (plan_.detects_recovery) {
      for (const Member& member : plan_.members) detect_recovery(context, member, deposed);
    }
    if (plan_.uses_fencing) {
      for (const Member& member : plan_.members) update_joined(context, member);
    }
    if (plan_.requires_quorum) resume_on_quorum(context);
    resume_replaced(context);
    if (plan_.switchovers != kNone<MeasureId>) start_switchover(context);
    fill_roles(context, deposed);
    resolve_split_brain(context);
    for (const Member& member : plan_.members) update_detection(context, member);
    for (const Member& member : plan_.members) update_failback_timer(context, member);
    update_wait_cells(context);
  }

  void declare_randomness(RandomSources& sources) const override {
    for (const Member& member : plan_.members) {
      sources.add_durations("detection", member.detection_delays);
      sources.add_durations("failover", std::array{member.failover_time, member.vacancy_fill_time,
                                                   member.client_switch_delay});
      sources.add_duration("failback", member.failback_delay);
      if (member.false_alarm_timer != kNone<TimerId>)
        sources.triggers.push_back(
            {member.false_alarm_timer, plan_.false_alarm_interval, {member.failover_time}});
    }
    sources.add_duration("manual failover", plan_.manual_failover_time);
    sources.add_duration("failback", plan_.failback_outage_time);
    sources.add_duration("step-down", plan_.step_down_delay);
    if (plan_.detects_recovery) sources.add_durations("detection", plan_.mark_up_delays);
    sources.add_adverse_outcome(
        {"manual failover", 1.0 - plan_.automatic_probability, {plan_.manual_failover_time}});
    RandomSources::AdverseOutcome on_demand{"standby that fails on demand",
                                            plan_.fail_on_demand_probability};
    for (const Member& member : plan_.members) {
      if (member.on_demand_mode != kNone<ModeId>)
        on_demand.failed_modes.push_back(member.on_demand_mode);
    }
    sources.add_adverse_outcome(std::move(on_demand));
  }

 private:
  using Size = std::size_t;

  int state_of(const StateView& state, const Member& m) const {
    return state.cell(m.failover_state);
  }
  bool is_active(const StateView& state, const Member& m) const {
    return state.cell(m.failover_state) == kActive;
  }
  bool is_superseded(const StateView& state, const Member& m) const {
    return state.cell(m.is_superseded) != 0;
  }
  /// A usable member is running and has a vote, with or without its data.
  bool is_usable(const StateView& state, const Member& m) const { return state.value(m.usable); }
  bool has_data(const StateView& state, const Member& m) const {
    return m.has_data == kNone<SignalId> || state.value(m.has_data);
  }
  bool is_healthy(const StateView& state, const Member& m) const {
    return is_usable(state, m) && has_data(state, m);
  }
  /// Whether a member fills a vacant role, or is handed the role by its current holder.
  enum class Transfer : unsigned char { vacancy, handover };
  /// True if `m` could become active now.
  bool is_ready(const StateView& state, const Member& m,
                Transfer transfer = Transfer::vacancy) const {
    return is_usable(state, m) &&
           (m.is_promotable == kNone<SignalId> || state.value(m.is_promotable)) &&
           (!plan_.detects_recovery || state.cell(m.is_marked_up) != 0) &&
           !m.sign_classifier.is_mute(state) &&
           (!plan_.requires_quorum || has_quorum(state, m, transfer));
  }
  bool sends_heartbeats(const StateView& state, const Member& m) const {
    if (m.sign_classifier.is_mute(state)) return false;
    return is_usable(state, m) || m.sign_classifier.classify(state, false) == ObservedSign::hidden;
  }
  bool reaches(const StateView& state, const Member& a, const Member& b) const {
    if (a.can_reach.empty()) return true;
    const SignalId signal = a.can_reach[index_of(b)];
    return signal == kNone<SignalId> || state.value(signal);
  }
  bool hears(const StateView& state, const Member& listener, const Member& sender) const {
    return sends_heartbeats(state, sender) && reaches(state, listener, sender);
  }
  Size index_of(const Member& m) const { return static_cast<Size>(&m - plan_.members.data()); }

  bool is_leading(const StateView& state, const Member& m) const {
    return is_active(state, m) && !is_superseded(state, m) && state.cell(m.is_active) != 0 &&
           is_healthy(state, m);
  }
  bool reaches_witness(const StateView& state, const Member& m) const {
    return m.can_reach_witness == kNone<SignalId> || state.value(m.can_reach_witness);
  }
  /// True if `voter` is, or hears, a leader other than `m`. A leading `m` keeps its voters.
  bool follows_another(const StateView& state, const Member& voter, const Member& m) const {
    if (is_leading(state, m)) return false;
    return std::any_of(plan_.members.begin(), plan_.members.end(), [&](const Member& leader) {
      return &leader != &m && is_leading(state, leader) &&
             (&leader == &voter || hears(state, voter, leader));
    });
  }

  /// Redis Cluster: the primaries of all shards vote. A shard without a primary votes through any
  /// reachable member; otherwise two such shards would wait for each other.
  bool reaches_most_primaries(const StateView& state, const Member& m) const {
    const Size self = index_of(m);
    const auto is_reachable = [&](const ShardVoter& voter) {
      const SignalId route = voter.can_reach.empty() ? kNone<SignalId> : voter.can_reach[self];
      return state.value(voter.usable) && (route == kNone<SignalId> || state.value(route));
    };
    const auto votes = std::count_if(
        plan_.shards.begin(), plan_.shards.end(), [&](const std::vector<ShardVoter>& shard) {
          const auto is_primary = [&](const ShardVoter& voter) {
            return state.cell(voter.failover_state) == kActive &&
                   state.cell(voter.is_superseded) == 0;
          };
          // Vacant also during a takeover, or the candidate would lose its own shard's vote.
          const bool is_vacant = std::none_of(shard.begin(), shard.end(), is_primary);
          return std::any_of(shard.begin(), shard.end(), [&](const ShardVoter& voter) {
            return (is_vacant || is_primary(voter)) && is_reachable(voter);
          });
        });
    return 2 * static_cast<Size>(votes) > plan_.shards.size();
  }

  /// True if `m` has a majority of the votes. A member that follows another leader does not vote
  /// for `m`, except in a handover.
  bool has_quorum(const StateView& state, const Member& m,
                  Transfer transfer = Transfer::vacancy) const {
    if (!plan_.shards.empty()) return reaches_most_primaries(state, m);
    const bool is_handed = transfer == Transfer::handover;
    int votes = 1;
    for (const Member& other : plan_.members) {
      if (&other == &m || !is_usable(state, other)) continue;
      if (!is_handed && follows_another(state, other, m)) continue;
      votes += hears(state, m, other) && hears(state, other, m) ? 1 : 0;
    }
    int total_votes = static_cast<int>(plan_.members.size());
    if (plan_.witness_usable != kNone<SignalId>) {
      ++total_votes;
      const bool witness_is_free =
          std::none_of(plan_.members.begin(), plan_.members.end(), [&](const Member& leader) {
            return &leader != &m && is_leading(state, leader) && sends_heartbeats(state, leader) &&
                   reaches_witness(state, leader);
          });
      votes += state.value(plan_.witness_usable) && reaches_witness(state, m) &&
                       !m.sign_classifier.is_mute(state) &&
                       (witness_is_free || is_handed || is_leading(state, m))
                   ? 1
                   : 0;
    }
    return 2 * votes > total_votes;
  }

  void set_ageing_rate(Context& context, const Member& member, double speed) const {
    for (const ComponentId component : member.components)
      context.set_operating_speed(component, speed);
  }
  void set_state(Context& context, const Member& member, FailoverState new_state) const {
    context.set(member.failover_state, new_state);
    context.set(member.is_active, new_state == kActive ? 1 : 0);
    if (new_state != kActive) context.set(member.is_superseded, 0);
    set_ageing_rate(context, member, is_idle(new_state) ? plan_.standby_ageing_rate : 1.0);
  }
  static bool is_idle(int status) { return status == kStandby || status == kBeingReplaced; }

  // ---- Timers ----

  /// Handles an expired timer. Returns the member that lost its role as a result, or null.
  const Member* on_timer(Context& context, Wake why) const {
    for (const Member& member : plan_.members) {
      if (why.is(member.detection_timer)) {
        context.add_reward(member.detections, {});
        if (plan_.uses_fencing && is_healthy(context, member) &&
            context.value(member.could_serve)) {
          fence_standbys(context, member);
          continue;
        }
        depose(context, member);
        return &member;
      } else if (member.false_alarm_timer != kNone<TimerId> && why.is(member.false_alarm_timer)) {
        if (best_standby(context, nullptr) == nullptr) continue;  // no standby is ready
        context.add_reward(plan_.measures.false_alarms, {});
        set_state(context, member, kStandby);
        return &member;
      } else if (member.mark_up_timer != kNone<TimerId> && why.is(member.mark_up_timer)) {
        context.set(member.is_marked_up, 1);
      } else if (why.is(member.activation_timer)) {
        activate(context, member);
      } else if (why.is(member.failback_timer)) {
        start_failback(context, member);
      } else if (member.step_down_timer != kNone<TimerId> && why.is(member.step_down_timer)) {
        context.set(member.is_active, 0);  // it keeps the role until its peers detect the stop
        if (!plan_.restarts_on_step_down) continue;
        for (const ComponentId component : member.restartable_components)
          context.restart(component);
      }
    }
    return nullptr;
  }

  /// Takes the role from an active member whose failure or silence has been detected.
  void depose(Context& context, const Member& member) const {
    if (plan_.detection_by_peers && is_healthy(context, member)) {
      // The failover is a false alarm only if clients could still reach the member.
      if (context.value(member.could_serve)) context.add_reward(plan_.measures.false_alarms, {});
      if (!plan_.uses_fencing) {
        context.set(member.is_superseded, 1);
        return;
      }
      fence(context, member);
    }
    set_state(context, member, kStandby);
  }

  void fence(Context& context, const Member& member) const {
    context.set(member.has_joined, 0);
    for (const ComponentId component : member.restartable_components) context.restart(component);
  }
  /// Both sides of a partition try to fence each other. While clients reach the active member it
  /// wins, because the standby's fencing is delayed (Pacemaker, pcmk_delay_base).
  void fence_standbys(Context& context, const Member& active) const {
    for (const Member& member : plan_.members) {
      if (state_of(context, member) != kStandby || !is_usable(context, member)) continue;
      if (!hears(context, member, active)) fence(context, member);
    }
  }

  void activate(Context& context, const Member& member) const {
    const int status = state_of(context, member);
    for (const Member& old : plan_.members) {
      // The clients have now switched, so the old primary steps down.
      if (status == kAwaitingClients && is_active(context, old) && !keeps_running(context, old)) {
        set_state(context, old, kStandby);
      }
    }
    const bool is_manual = status == kAwaitingOperator;
    set_state(context, member, kActive);
    if (is_manual || status == kTakingOver) context.add_reward(plan_.measures.completed, {});
    if (!is_manual) return;
    for (const Member& other : plan_.members) {
      if (state_of(context, other) != kBeingReplaced) continue;
      set_state(context, other, kStandby);
      return;
    }
  }

  /// Moves the role from the last-listed active member back to `member`, which is listed earlier.
  void start_failback(Context& context, const Member& member) const {
    const Member* last = nullptr;
    for (const Member& other : plan_.members) {
      if (can_reclaim_from(context, other, member)) last = &other;
    }
    if (last == nullptr || !is_ready(context, member, Transfer::handover)) return;
    set_state(context, *last, kStandby);
    set_state(context, member, kFailingBack);
    context.add_reward(plan_.measures.failbacks, {});
    context.start(member.activation_timer, plan_.failback_outage_time);
  }

  // ---- Transitions that follow from the current state ----

  void abort_unready_takeovers(Context& context) const {
    for (const Member& member : plan_.members) {
      const int status = state_of(context, member);
      if (status == kStandby || status == kActive || status == kBeingReplaced) continue;
      // A member that is already promoted keeps falling behind the old primary. It therefore need
      // not stay promotable, only usable.
      if (status == kAwaitingClients ? is_usable(context, member) : is_ready(context, member))
        continue;
      context.cancel(member.activation_timer);
      if (status == kTakingOver || status == kAwaitingOperator)
        context.add_reward(plan_.measures.failed, {});
      set_state(context, member, kStandby);
      if (status != kAwaitingOperator) continue;
      // Both members are down: whichever returns first takes the role.
      for (const Member& other : plan_.members) {
        if (state_of(context, other) != kBeingReplaced) continue;
        set_state(context, other, kStandby);
        break;
      }
    }
  }

  /// Demotes one of two active members once they hear each other, or a superseded one that fails.
  void resolve_split_brain(Context& context) const {
    for (const Member& superseded : plan_.members) {
      if (!is_superseded(context, superseded)) continue;
      if (!is_healthy(context, superseded)) {
        set_state(context, superseded, kStandby);
        continue;
      }
      const Member* successor = nullptr;
      for (const Member& other : plan_.members) {
        if (is_active(context, other) && !is_superseded(context, other)) successor = &other;
      }
      if (successor == nullptr) {
        // The successor is gone, so the superseded member holds the role again.
        if (roles_filled(context) < plan_.active_count) context.set(superseded.is_superseded, 0);
        continue;
      }
      if (!hears(context, superseded, *successor) || !hears(context, *successor, superseded))
        continue;
      if (plan_.first_wins_split_brain && index_of(superseded) < index_of(*successor)) {
        context.set(superseded.is_superseded, 0);
        set_state(context, *successor, kStandby);
      } else {
        set_state(context, superseded, kStandby);
      }
    }
  }

  /// Marks a failed or deposed standby as down, and starts the timer that marks it up again.
  void detect_recovery(Context& context, const Member& member, const Member* deposed) const {
    if (is_active(context, member)) return;
    const bool healthy = is_healthy(context, member);
    const bool can_serve = healthy && context.value(member.could_serve);
    if (!can_serve) {
      context.cancel(member.mark_up_timer);
      context.set(member.is_marked_up, 0);
      context.set(member.last_sign,
                  static_cast<int>(member.sign_classifier.classify(context, healthy)));
    } else if (&member == deposed) {  // deposed by a false alarm
      context.set(member.is_marked_up, 0);
      context.set(member.last_sign, kFalseAlarm);
    }
    if (can_serve && context.cell(member.is_marked_up) == 0 &&
        !context.is_pending(member.mark_up_timer)) {
      context.start(member.mark_up_timer,
                    plan_.mark_up_delays[static_cast<Size>(context.cell(member.last_sign))]);
    }
  }

  /// Restarts a member that stopped for lack of quorum and has regained it, like one that returns.
  void resume_on_quorum(Context& context) const {
    for (const Member& member : plan_.members) {
      if (!is_active(context, member) || is_superseded(context, member)) continue;
      if (context.cell(member.is_active) != 0 || !has_quorum(context, member)) continue;
      if (!plan_.shards.empty()) {  // no other member has taken its role
        context.set(member.is_active, 1);
        continue;
      }
      set_state(context, member, kStandby);
      context.set(plan_.vacancies, std::min(plan_.active_count, context.cell(plan_.vacancies) + 1));
    }
  }

  /// A restarted member must hear a peer before it may declare any dead (corosync, wait_for_all).
  void update_joined(Context& context, const Member& member) const {
    if (!is_usable(context, member)) {
      context.set(member.has_joined, 0);
    } else if (std::any_of(plan_.members.begin(), plan_.members.end(), [&](const Member& other) {
                 return &other != &member && hears(context, member, other);
               })) {
      context.set(member.has_joined, 1);
    }
  }

  /// If the failed member returns during a manual failover, it resumes and the failover is
  /// cancelled.
  void resume_replaced(Context& context) const {
    for (const Member& member : plan_.members) {
      if (state_of(context, member) != kBeingReplaced || !is_ready(context, member)) continue;
      if (!plan_.detection_by_peers && !context.value(member.could_serve)) continue;
      set_state(context, member, kActive);
      for (const Member& other : plan_.members) {
        if (state_of(context, other) != kAwaitingOperator) continue;
        context.cancel(other.activation_timer);
        context.add_reward(plan_.measures.failed, {});
        set_state(context, other, kStandby);
        break;
      }
    }
  }

  bool keeps_running(const StateView& state, const Member& m) const {
    return m.not_leaving == kNone<SignalId> || state.value(m.not_leaving);
  }

  /// Hands the role of an active member that is about to stop to a standby, while it still runs.
  void start_switchover(Context& context) const {
    const Member* leaving = nullptr;
    for (const Member& member : plan_.members) {
      const int status = state_of(context, member);
      if (status == kAwaitingClients || is_handover(status)) return;
      if (is_active(context, member) && !is_superseded(context, member) &&
          !keeps_running(context, member)) {
        leaving = &member;
      }
    }
    const Member* successor = nullptr;
    for (const Member& member : plan_.members) {
      const bool is_eligible =
          state_of(context, member) == kStandby && keeps_running(context, member) &&
          is_ready(context, member, Transfer::handover) && context.value(member.could_serve);
      if (is_eligible && (successor == nullptr || promotion_order(context, member) <
                                                      promotion_order(context, *successor))) {
        successor = &member;
      }
    }
    if (leaving == nullptr || successor == nullptr) return;
    context.add_reward(plan_.switchovers, {});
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
  int promotion_order(const StateView& state, const Member& m) const {
    return m.promotion_order == kNone<CellId> ? 0 : state.cell(m.promotion_order);
  }

  int roles_filled(const StateView& state) const {
    int filled = 0;
    int promoted = 0;  // each shares a role with the old primary that clients still use
    for (const Member& member : plan_.members) {
      const int status = state_of(state, member);
      const bool holds_no_role = status == kStandby || status == kBeingReplaced ||
                                 status == kAwaitingClients || is_superseded(state, member);
      filled += holds_no_role ? 0 : 1;
      promoted += status == kAwaitingClients ? 1 : 0;
    }
    return std::max(filled, std::min(plan_.active_count, filled + promoted));
  }

  /// Returns the ready standby to promote, or null. Prefers members that are not about to stop,
  /// then those that clients reach, then the lowest `promotion_order`, then list order.
  const Member* best_standby(const StateView& state, const Member* excluded) const {
    const Member* best = nullptr;
    const auto sort_key = [&](const Member& m) {
      return std::tuple(!keeps_running(state, m), !state.value(m.could_serve),
                        promotion_order(state, m));
    };
    for (const Member& member : plan_.members) {
      if (&member == excluded || state_of(state, member) != kStandby || !is_ready(state, member))
        continue;
      if (plan_.detection_by_peers && plan_.active_count == 1 && hears_active_member(state, member))
        continue;
      if (best == nullptr || sort_key(member) < sort_key(*best)) best = &member;
    }
    return best;
  }
  bool hears_active_member(const StateView& state, const Member& member) const {
    return std::any_of(plan_.members.begin(), plan_.members.end(), [&](const Member& other) {
      return is_active(state, other) && hears(state, member, other);
    });
  }

  void fill_roles(Context& context, const Member* deposed) const {
    int vacancies = context.cell(plan_.vacancies);
    while (roles_filled(context) < plan_.active_count) {
      const Member* const member = best_standby(context, deposed);
      if (member == nullptr) break;
      // Filling a vacancy is not a failover, so it never needs an operator.
      const bool fills_vacancy = vacancies > 0;
      if (fills_vacancy) --vacancies;
      start_takeover(context, *member, fills_vacancy, deposed);
    }
    context.set(plan_.vacancies, plan_.active_count - roles_filled(context));
  }

  void start_takeover(Context& context, const Member& member, bool fills_vacancy,
                      const Member* deposed) const {
    if (!fills_vacancy) context.add_reward(plan_.measures.started, {});
    const double automatic_weights[] = {plan_.automatic_probability,
                                        1.0 - plan_.automatic_probability};
    if (!fills_vacancy && plan_.automatic_probability < 1.0 &&
        context.choose(automatic_weights) == 1) {
      await_operator(context, member, deposed);
    } else {
      set_state(context, member, fills_vacancy ? kFillingVacancy : kTakingOver);
      context.start(member.activation_timer,
                    fills_vacancy ? member.vacancy_fill_time : member.failover_time);
    }
    if (!(plan_.fail_on_demand_probability > 0) || member.on_demand_mode == kNone<ModeId>) return;
    const double failure_weights[] = {plan_.fail_on_demand_probability,
                                      1.0 - plan_.fail_on_demand_probability};
    if (context.choose(failure_weights) == 1 || context.has_failed(member.on_demand_mode)) return;
    context.fail(member.on_demand_mode);
    context.add_reward(member.on_demand_failures, {});
  }

  void await_operator(Context& context, const Member& member, const Member* deposed) const {
    set_state(context, member, kAwaitingOperator);
    context.start(member.activation_timer, plan_.manual_failover_time);
    // The deposed member may still return and resume its role.
    if (deposed != nullptr && state_of(context, *deposed) == kStandby)
      set_state(context, *deposed, kBeingReplaced);
  }

  /// Starts or cancels the detection, false-alarm and step-down timers of `member`.
  void update_detection(Context& context, const Member& member) const {
    const bool holds_role = is_active(context, member) && !is_superseded(context, member);
    bool is_suspected = false;
    int sign_index = 0;
    DistributionId delay = kNone<DistributionId>;
    if (holds_role) {
      const Member* const watcher = plan_.detection_by_peers
                                        ? find_suspecting_standby(context, member)
                                        : find_reachable_standby(context, member);
      const bool data_ok = has_data(context, member) || plan_.empty_stays_active;
      const bool can_serve = is_usable(context, member) && data_ok;
      const bool is_heard =
          plan_.detection_by_peers && sends_heartbeats(context, member) && data_ok;
      // Only peers can declare a shard's primary dead, but an empty primary needs no vote.
      const bool is_empty = is_usable(context, member) && !data_ok;
      const bool is_down = !can_serve && !is_heard && (plan_.shards.empty() || is_empty);
      is_suspected = is_down || watcher != nullptr;
      const bool sign_visible =
          !plan_.detection_by_peers || (!can_serve && !member.sign_classifier.is_mute(context));
      const ObservedSign sign =
          sign_visible ? member.sign_classifier.classify(context, can_serve) : ObservedSign::silent;
      sign_index = static_cast<int>(sign);
      delay = (watcher != nullptr ? *watcher : member).detection_delays[static_cast<Size>(sign)];
    }
    if (!is_suspected || delay == kNone<DistributionId>) {
      context.cancel(member.detection_timer);
    } else if (!context.is_pending(member.detection_timer) ||
               context.cell(member.last_sign) != sign_index) {
      if (!member.detection_clock.try_rescale(context, member.detection_timer,
                                              context.cell(member.last_sign), sign_index)) {
        context.cancel(member.detection_timer);
        context.start(member.detection_timer, delay);
        member.detection_clock.on_started(context);
      }
      context.set(member.last_sign, sign_index);
    }
    context.set(member.no_undetected_failure, is_suspected ? 0 : 1);
    if (member.false_alarm_timer != kNone<TimerId>) {
      const bool alarm_possible = holds_role && !is_suspected;
      if (!alarm_possible) {
        context.cancel(member.false_alarm_timer);
      } else if (!context.is_pending(member.false_alarm_timer)) {
        context.start(member.false_alarm_timer, plan_.false_alarm_interval);
      }
    }
    if (member.step_down_timer != kNone<TimerId>) {
      const bool must_step_down =
          is_active(context, member) && is_usable(context, member) && !has_quorum(context, member);
      if (!must_step_down) {
        context.cancel(member.step_down_timer);
      } else if (context.cell(member.is_active) != 0 &&
                 !context.is_pending(member.step_down_timer)) {
        context.start(member.step_down_timer, plan_.step_down_delay);
      }
    }
  }

  /// Returns the first ready standby that no longer hears the active member, or null.
  const Member* find_suspecting_standby(const StateView& state, const Member& active) const {
    for (const Member& member : plan_.members) {
      if (state_of(state, member) != kStandby || !is_ready(state, member)) continue;
      if (plan_.uses_fencing && is_usable(state, active) && state.cell(member.has_joined) == 0)
        continue;
      const bool hears_active = plan_.active_count == 1 ? hears_active_member(state, member)
                                                        : hears(state, member, active);
      if (!hears_active) return &member;
    }
    return nullptr;
  }
  /// Returns a ready standby that clients reach while they do not reach `active`, or null. Skips
  /// members that are about to stop: `best_standby` would pick an unreachable member instead, and
  /// failovers would repeat for ever.
  const Member* find_reachable_standby(const StateView& state, const Member& active) const {
    if (state.value(active.could_serve)) return nullptr;
    for (const Member& member : plan_.members) {
      if (state_of(state, member) == kStandby && keeps_running(state, member) &&
          is_ready(state, member) && state.value(member.could_serve)) {
        return &member;
      }
    }
    return nullptr;
  }

  /// True if `other` is active and listed after `member`, and any heartbeats pass both ways.
  bool can_reclaim_from(const StateView& state, const Member& other, const Member& member) const {
    if (!is_active(state, other) || is_superseded(state, other) || !is_healthy(state, other))
      return false;
    if (index_of(other) < index_of(member)) return false;
    return !plan_.detection_by_peers ||
           (hears(state, member, other) && hears(state, other, member));
  }

  void update_failback_timer(Context& context, const Member& member) const {
    if (!plan_.has_failback) return;
    bool in_transition = false;
    bool can_reclaim = false;  // a member listed later is active
    for (const Member& other : plan_.members) {
      const int status = state_of(context, other);
      in_transition = in_transition || (status != kStandby && status != kActive);
      can_reclaim = can_reclaim || can_reclaim_from(context, other, member);
    }
    const bool can_fail_back =
        can_reclaim && !in_transition && state_of(context, member) == kStandby &&
        keeps_running(context, member) && is_ready(context, member, Transfer::handover) &&
        context.value(member.could_serve) && roles_filled(context) == plan_.active_count;
    if (!can_fail_back) {
      context.cancel(member.failback_timer);
    } else if (!context.is_pending(member.failback_timer)) {
      context.start(member.failback_timer, member.failback_delay);
    }
  }

  void update_wait_cells(Context& context) const {
    bool detecting = false;
    bool failing_over = false;
    bool is_manual = false;
    bool failing_back = false;
    bool marking_up = false;
    int active_members = 0;
    for (const Member& member : plan_.members) {
      detecting = detecting || context.is_pending(member.detection_timer);
      const int status = state_of(context, member);
      failing_over = failing_over || status == kTakingOver || status == kFillingVacancy ||
                     status == kSwitchingOver;
      is_manual = is_manual || status == kAwaitingOperator;
      failing_back = failing_back || status == kFailingBack;
      marking_up = marking_up || (plan_.detects_recovery && is_usable(context, member) &&
                                  context.cell(member.is_marked_up) == 0);
      active_members += context.cell(member.is_active) != 0 && is_healthy(context, member) ? 1 : 0;
    }
    context.set(plan_.not_detecting, detecting ? 0 : 1);
    context.set(plan_.not_failing_over, failing_over ? 0 : 1);
    context.set(plan_.not_awaiting_operator, is_manual ? 0 : 1);
    context.set(plan_.not_failing_back, failing_back ? 0 : 1);
    context.set(plan_.not_marking_up, marking_up ? 0 : 1);
    context.set(plan_.no_split_brain, active_members > plan_.active_count ? 0 : 1);
    const bool lacks_quorum =
        plan_.requires_quorum && active_members < plan_.active_count &&
        std::any_of(plan_.members.begin(), plan_.members.end(), [&](const Member& member) {
          return is_usable(context, member) && !has_quorum(context, member);
        });
    context.set(plan_.not_awaiting_quorum, lacks_quorum ? 0 : 1);
  }

  Plan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_failover(FailoverPlan plan) {
  return std::make_unique<Failover>(std::move(plan));
}

}  // namespace nines
