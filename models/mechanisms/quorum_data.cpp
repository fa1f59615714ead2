#include "models/mechanisms/quorum_data.hpp"

#include <algorithm>

#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

class QuorumData final : public Reaction {
 public:
  using Member = QuorumDataPlan::Member;
  explicit QuorumData(QuorumDataPlan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (plan_.backup_timer != kNone<TimerId> &&
        (why.by == Wake::By::begin || why.is(plan_.backup_timer))) {
      context.start(plan_.backup_timer, plan_.backup_interval);
    }
    if (why.is(plan_.backup_timer)) {  // a backup changes no other state
      const bool can_back_up =
          plan_.backups_working == kNone<SignalId> || context.value(plan_.backups_working);
      if (can_back_up && sync_sources(context) != 0)
        context.set_level(plan_.writes_since_backup, 0.0);
      return;
    }
    if (why.by == Wake::By::timer) on_timer(context, why);
    apply_data_loss(context);
    sync_members(context);
    update_resync_timers(context);
    update_recovery(context);
    update_flows(context);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_duration("resync", plan_.resync_time);
    sources.add_duration("backup interval", plan_.backup_interval);
    sources.add_duration("restore", plan_.restore_time);
    sources.add_duration("recovery", plan_.recovery_time);
  }

 private:
  using MemberSet = std::size_t;  ///< bit m stands for member m

  // ---- State queries ----

  std::size_t member_count() const { return plan_.members.size(); }
  MemberSet all_members() const { return (MemberSet{1} << member_count()) - 1; }
  static MemberSet bit_of(std::size_t m) { return MemberSet{1} << m; }
  bool is_usable(const StateView& state, std::size_t m) const {
    return state.value(plan_.members[m].usable);
  }
  bool has_data(const StateView& state, std::size_t m) const {
    return state.cell(plan_.members[m].has_data) != 0;
  }
  bool elects_leader() const { return plan_.elects_leader; }
  bool reaches(const StateView& state, std::size_t a, std::size_t b) const {
    const std::vector<SignalId>& reach = plan_.members[a].can_reach;
    return a == b || reach.empty() || reach[b] == kNone<SignalId> || state.value(reach[b]);
  }
  template <class Predicate>
  MemberSet members_where(const Predicate& predicate) const {
    MemberSet set = 0;
    for (std::size_t m = 0; m < member_count(); ++m) set |= predicate(m) ? bit_of(m) : 0;
    return set;
  }
  MemberSet members_with_data(const StateView& state) const {
    return members_where([&](std::size_t m) { return has_data(state, m); });
  }
  MemberSet usable_members(const StateView& state) const {
    return members_where([&](std::size_t m) { return is_usable(state, m); });
  }
  /// Returns the usable members that have data; in a group with a leader, only the leader.
  MemberSet sync_sources(const StateView& state) const {
    return members_where([&](std::size_t m) {
      return is_usable(state, m) && has_data(state, m) &&
             (!elects_leader() || state.cell(plan_.members[m].is_leader) != 0);
    });
  }
  bool reaches_source(const StateView& state, std::size_t m) const {
    const MemberSet source_set = sync_sources(state);
    bool is_reached = false;
    for (std::size_t s = 0; s < member_count(); ++s) {
      is_reached = is_reached || ((source_set & bit_of(s)) != 0 && reaches(state, s, m));
    }
    return is_reached && is_usable(state, m);
  }

  bool receives_writes(const StateView& state, std::size_t m) const {
    return has_data(state, m) && reaches_source(state, m);
  }
  bool is_missing_writes(const StateView& state, std::size_t m) const {
    const CellId cell = plan_.members[m].missing_writes;
    return cell != kNone<CellId> && state.cell(cell) != 0;
  }

  // ---- Which members hold which writes ----

  void move_writes(Context& context, MemberSet from, MemberSet to) const {
    const FluidId fluid = plan_.writes_by_holders[from];
    if (to != all_members())
      context.raise_level(to == 0 ? plan_.writes_being_lost : plan_.writes_by_holders[to], fluid);
    context.set_level(fluid, 0.0);
  }
  void clear_writes(Context& context) const {
    for (MemberSet set = 1; set < all_members(); ++set)
      context.set_level(plan_.writes_by_holders[set], 0.0);
  }

  void apply_data_loss(Context& context) const {
    MemberSet wiped = 0;
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& member = plan_.members[m];
      const bool destroyed =
          std::any_of(member.data_loss_modes.begin(), member.data_loss_modes.end(),
                      [&](ModeId mode) { return context.has_failed(mode); });
      if (!destroyed || (!has_data(context, m) && !context.is_pending(member.resync_timer)))
        continue;
      context.cancel(member.resync_timer);
      if (has_data(context, m)) wiped |= bit_of(m);
      context.set(member.has_data, 0);
    }
    if (wiped == 0) return;
    // total loss: the lost writes are counted when the restore ends
    if (members_with_data(context) == 0) {
      clear_writes(context);
      context.add_reward(plan_.data_losses, {});
      context.set(plan_.data_exists, 0);
      return;
    }
    for (MemberSet set = 1; set < all_members(); ++set) {
      if ((set & wiped) != 0) move_writes(context, set, set & ~wiped);
    }
    record_lost_writes(context);
  }

  /// Updates `in_sync`. Members that are in sync get every write that any of them holds.
  void sync_members(Context& context) const {
    MemberSet was_in_sync = 0;
    MemberSet now_in_sync = 0;
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& member = plan_.members[m];
      was_in_sync |= context.cell(member.in_sync) != 0 ? bit_of(m) : 0;
      const bool is_in_sync = receives_writes(context, m) && !is_missing_writes(context, m);
      now_in_sync |= is_in_sync ? bit_of(m) : 0;
      context.set(member.in_sync, is_in_sync ? 1 : 0);
    }
    if ((now_in_sync & ~was_in_sync) == 0) return;
    for (MemberSet set = 1; set < all_members(); ++set) {
      if ((set & now_in_sync) != 0 && (set | now_in_sync) != set)
        move_writes(context, set, set | now_in_sync);
    }
    if (!plan_.can_roll_back) return;
    for (MemberSet set = 1; set < all_members(); ++set) {
      if ((set & now_in_sync) == 0) move_writes(context, set, 0);
    }
    record_lost_writes(context);
  }
  void record_lost_writes(Context& context) const {
    context.add_reward(plan_.lost_writes, {1.0, kNone<DistributionId>, plan_.writes_being_lost});
    // A backup may already hold some of these writes, so with backups they are not subtracted, and
    // a later total loss may count them again.
    if (plan_.backup_timer == kNone<TimerId>)
      context.lower_level(plan_.writes_since_backup, plan_.writes_being_lost, true);
    context.set_level(plan_.writes_being_lost, 0.0);
  }

  void update_resync_timers(Context& context) const {
    for (std::size_t m = 0; m < member_count(); ++m) {
      const Member& member = plan_.members[m];
      if (has_data(context, m)) continue;
      if (!reaches_source(context, m)) {
        context.cancel(member.resync_timer);
      } else if (!context.is_pending(member.resync_timer)) {
        context.start(member.resync_timer, plan_.resync_time);
      }
    }
  }

  // ---- Restore and manual recovery ----

  int votes_of(MemberSet set) const {
    int votes = 0;
    for (std::size_t m = 0; m < member_count(); ++m) {
      votes += (set & bit_of(m)) != 0 ? plan_.members[m].votes : 0;
    }
    return votes;
  }
  /// Runs the timers that restore a backup or re-form the group from the survivors. Both need
  /// enough usable members, and re-forming also needs every survivor to be usable.
  void update_recovery(Context& context) const {
    const MemberSet survivors = members_with_data(context);
    const MemberSet usable = usable_members(context);
    const bool any_survivor = survivors != 0;
    context.set(plan_.data_exists, any_survivor ? 1 : 0);
    const bool enough_usable =
        elects_leader() ? votes_of(usable) >= plan_.majority_votes : usable != 0;
    run_timer_while(context, plan_.restore_timer, plan_.restore_time,
                    !any_survivor && enough_usable);
    if (plan_.recovery_time == kNone<DistributionId>) return;
    const bool survivors_can_elect = !any_survivor || votes_of(survivors) >= plan_.majority_votes;
    context.set(plan_.majority_has_data, survivors_can_elect ? 1 : 0);
    run_timer_while(context, plan_.recovery_timer, plan_.recovery_time,
                    !survivors_can_elect && enough_usable && (survivors & ~usable) == 0);
  }
  static void run_timer_while(Context& context, TimerId timer, DistributionId duration,
                              bool condition) {
    if (!condition) {
      context.cancel(timer);
    } else if (!context.is_pending(timer)) {
      context.start(timer, duration);
    }
  }

  void on_timer(Context& context, Wake why) const {
    for (const Member& member : plan_.members) {
      if (why.is(member.resync_timer)) context.set(member.has_data, 1);
    }
    const bool is_restore = why.is(plan_.restore_timer);
    if (is_restore) {
      context.add_reward(plan_.lost_writes,
                         {1.0, kNone<DistributionId>, plan_.writes_since_backup});
      context.set_level(plan_.writes_since_backup, 0.0);
    }
    if (!is_restore && (plan_.recovery_timer == kNone<TimerId> || !why.is(plan_.recovery_timer)))
      return;
    const MemberSet usable = usable_members(context);
    for (std::size_t m = 0; m < member_count(); ++m) {
      if ((usable & bit_of(m)) != 0) context.set(plan_.members[m].has_data, 1);
    }
    if (is_restore) return;
    for (MemberSet set = 1; set < all_members(); ++set) {
      if ((set & usable) != 0 && (set | usable) != set) move_writes(context, set, set | usable);
    }
  }

  // ---- Write flow ----

  void update_flows(Context& context) const {
    const MemberSet receivers =
        members_where([&](std::size_t m) { return receives_writes(context, m); });
    const double rate_per_s =
        receivers != 0 ? acknowledged_per_s(context, plan_.write_sources) : 0.0;
    for (MemberSet set = 1; set < all_members(); ++set)
      set_flow(context, plan_.writes_by_holders[set], set == receivers ? rate_per_s : 0.0);
    set_flow(context, plan_.writes_since_backup, rate_per_s);
  }
  static void set_flow(Context& context, FluidId fluid, double per_s) {
    if (context.inflow_per_s(fluid) != per_s) context.set_flow(fluid, per_s);
  }

  QuorumDataPlan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_quorum_data(QuorumDataPlan plan) {
  return std::make_unique<QuorumData>(std::move(plan));
}

}  // namespace nines
