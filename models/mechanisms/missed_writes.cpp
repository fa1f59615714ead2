#include "models/mechanisms/missed_writes.hpp"

#include <algorithm>

#include "models/mechanisms/write_rate.hpp"

namespace nines {
namespace {

class MissedWrites final : public Reaction {
 public:
  using Member = MissedWritesPlan::Member;
  using Size = std::size_t;
  explicit MissedWrites(MissedWritesPlan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    const bool has_writes = acknowledged_per_s(context, plan_.write_sources) > 0;
    for (Size m = 0; m < member_count(); ++m) {
      const Member& member = plan_.members[m];
      if (member.hint_timer != kNone<TimerId> && why.is(member.hint_timer))
        context.set(member.hints_expired, 1);
      if (why.is(member.catch_up_timer)) finish_catch_up(context, m);
      if (member.has_data == kNone<SignalId>) continue;
      if (!context.value(member.has_data)) {
        on_data_lost(context, m);
      } else if (why.is(member.has_data)) {
        finish_resync(context, m);
      }
    }
    for (Size m = 0; m < member_count(); ++m) {
      if (has_writes) record_missed_writes(context, m);
      context.set(plan_.members[m].missing_writes, is_missing_any(context, m) ? 1 : 0);
      update_timers(context, m, has_writes);
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_duration("catch-up", plan_.catch_up_time);
    sources.add_duration("hint window", plan_.hint_window);
    sources.add_duration("anti-entropy repair", plan_.repair_delay);
  }

 private:
  Size member_count() const { return plan_.members.size(); }
  bool reaches(const StateView& state, Size a, Size b) const {
    const std::vector<SignalId>& reach = plan_.members[a].can_reach;
    return a == b || reach.empty() || reach[b] == kNone<SignalId> || state.value(reach[b]);
  }
  bool is_up_with_data(const StateView& state, Size m) const {
    const Member& member = plan_.members[m];
    return state.value(member.usable) &&
           (member.has_data == kNone<SignalId> || state.value(member.has_data));
  }
  bool is_coordinator(const StateView& state, Size m) const {
    const SignalId can_coordinate = plan_.members[m].can_coordinate;
    return is_up_with_data(state, m) &&
           (can_coordinate == kNone<SignalId> || state.value(can_coordinate));
  }
  bool receives_from(const StateView& state, Size m, Size coordinator) const {
    return is_up_with_data(state, m) && reaches(state, coordinator, m);
  }
  bool is_missing_from(const StateView& state, Size m, Size holder) const {
    return m != holder && state.cell(plan_.members[m].missing_from[holder]) != 0;
  }
  void set_missing_from(Context& context, Size m, Size holder, bool is_missing) const {
    if (m != holder) context.set(plan_.members[m].missing_from[holder], is_missing ? 1 : 0);
  }
  bool is_missing_any(const StateView& state, Size m) const {
    for (Size holder = 0; holder < member_count(); ++holder) {
      if (is_missing_from(state, m, holder)) return true;
    }
    return false;
  }
  bool misses_new_writes(const StateView& state, Size m) const {
    for (Size coordinator = 0; coordinator < member_count(); ++coordinator) {
      if (is_coordinator(state, coordinator) && !receives_from(state, m, coordinator)) return true;
    }
    return false;
  }

  /// Marks member `m` as missing writes from every member that receives writes which `m` does not.
  void record_missed_writes(Context& context, Size m) const {
    for (Size coordinator = 0; coordinator < member_count(); ++coordinator) {
      if (!is_coordinator(context, coordinator) || receives_from(context, m, coordinator)) continue;
      for (Size other = 0; other < member_count(); ++other) {
        if (receives_from(context, other, coordinator)) set_missing_from(context, m, other, true);
      }
    }
  }
  /// Syncs `m` with its reachable peers. It then misses only the writes that all of them miss too.
  void finish_catch_up(Context& context, Size m) const {
    for (Size other = 0; other < member_count(); ++other) {
      if (other == m || !is_up_with_data(context, other) || !reaches(context, other, m)) continue;
      for (Size holder = 0; holder < member_count(); ++holder) {
        if (!is_missing_from(context, other, holder)) set_missing_from(context, m, holder, false);
      }
    }
    reset_hint_window(context, m);
  }
  /// Clears the missing-write marks to and from `m`, whose data has been destroyed.
  void on_data_lost(Context& context, Size m) const {
    context.cancel(plan_.members[m].catch_up_timer);
    reset_hint_window(context, m);
    for (Size other = 0; other < member_count(); ++other) {
      set_missing_from(context, m, other, false);
      set_missing_from(context, other, m, false);
    }
  }
  /// After a full resync, `m` misses exactly the writes that all its reachable peers miss.
  void finish_resync(Context& context, Size m) const {
    for (Size holder = 0; holder < member_count(); ++holder) {
      bool any_source = false;
      bool all_missing = true;
      for (Size other = 0; other < member_count(); ++other) {
        if (other == m || !is_up_with_data(context, other) || !reaches(context, other, m)) continue;
        any_source = true;
        all_missing = all_missing && is_missing_from(context, other, holder);
      }
      set_missing_from(context, m, holder, any_source && all_missing);
    }
  }
  void reset_hint_window(Context& context, Size m) const {
    const Member& member = plan_.members[m];
    if (member.hint_timer == kNone<TimerId>) return;
    context.cancel(member.hint_timer);
    context.set(member.hints_expired, 0);
  }

  void update_timers(Context& context, Size m, bool has_writes) const {
    const Member& member = plan_.members[m];
    const bool has_hint_window = member.hint_timer != kNone<TimerId>;
    const bool is_absent =
        !is_up_with_data(context, m) || (has_writes && misses_new_writes(context, m));
    if (has_hint_window && is_absent && has_writes && is_missing_any(context, m) &&
        context.cell(member.hints_expired) == 0 && !context.is_pending(member.hint_timer)) {
      context.start(member.hint_timer, plan_.hint_window);
    }
    if (has_hint_window && !is_absent) context.cancel(member.hint_timer);
    bool has_source = false;  // a reachable peer has writes that `m` is missing
    for (Size other = 0; other < member_count(); ++other) {
      has_source = has_source || (is_missing_from(context, m, other) &&
                                  is_up_with_data(context, other) && reaches(context, other, m));
    }
    if (is_absent || !has_source) {
      context.cancel(member.catch_up_timer);
    } else if (!context.is_pending(member.catch_up_timer)) {
      const bool needs_repair = has_hint_window && context.cell(member.hints_expired) != 0;
      context.start(member.catch_up_timer, needs_repair ? plan_.repair_delay : plan_.catch_up_time);
    }
  }

  MissedWritesPlan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_missed_writes(MissedWritesPlan plan) {
  return std::make_unique<MissedWrites>(std::move(plan));
}

}  // namespace nines
