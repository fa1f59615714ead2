#include "models/mechanisms/turns.hpp"

#include <algorithm>
#include <unordered_map>

#include "models/mechanisms/roles.hpp"

namespace nines {
namespace {

class Turns final : public Reaction {
 public:
  using Member = TurnsPlan::Member;
  using Part = TurnsPlan::Part;
  using Order = TurnsPlan::Order;
  using Turn = TurnsPlan::Turn;
  using enum TurnsPlan::Turn;

  explicit Turns(TurnsPlan plan) : plan_(std::move(plan)) {
    for (std::size_t m = 0; m < plan_.members.size(); ++m) {
      returns_.emplace(index(plan_.members[m].returns), m);
      if (plan_.members[m].followed == kNone<TimerId>) continue;
      followed_.emplace(index(plan_.members[m].followed), m);
    }
  }

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) {
      context.start(plan_.begins, plan_.first);
      return;
    }
    if (why.by == Wake::By::timer) on_timer(context, why);
    if (is_under_way(context)) go_on(context);
    if (plan_.release && plan_.release->remedy().rests != kNone<CellId>) {
      plan_.release->rests_unless(context, moves(context));
    }
  }

  void declare(RandomSources& sources) const override {
    sources.picks_at_random = plan_.order == Order::random;
    sources.triggers.push_back({plan_.begins, plan_.every, {plan_.takes}});
    sources.add_duration("time per member", plan_.takes);
    sources.add_duration("maintenance window", plan_.hours);
    sources.add_durations("draining", std::array{plan_.grace, plan_.followed, plan_.late});
    for (const TurnsPlan::Step& step : plan_.steps) sources.add_duration("pause", step.pause);
    if (plan_.release) plan_.release->declare(sources);
  }

 private:
  // ---- What is so ----

  int count(const Reading& r, Turn turn) const { return r.cell(plan_.count[turn]); }
  /// Those whose turn has not come.
  int due(const Reading& r) const { return count(r, kDue) + count(r, kFirst); }
  bool is_under_way(const Reading& r) const {
    return count(r, kDone) < static_cast<int>(plan_.members.size());
  }
  void put(Context& context, const Member& member, Turn turn) const {
    const auto m = static_cast<int>(&member - plan_.members.data());
    const auto before = static_cast<std::size_t>(context.cell(member.turn));
    context.set(member.turn, turn);
    const int left = context.cell(plan_.count[before]) - 1;
    context.set(plan_.count[before], left);
    if (context.cell(plan_.from[before]) == m) {
      int next = left > 0 ? m + 1 : static_cast<int>(plan_.members.size());
      while (left > 0 && turn_of(context, next) != static_cast<int>(before)) ++next;
      context.set(plan_.from[before], next);
    }
    context.set(plan_.count[turn], context.cell(plan_.count[turn]) + 1);
    context.set(plan_.from[turn], std::min(m, context.cell(plan_.from[turn])));
  }
  static void set_all(Context& context, const Member& member, CellId Part::*cell, int value) {
    for (const Part& part : member.parts) context.set(part.*cell, value);
  }
  int turn_of(const Reading& r, int m) const {
    return r.cell(plan_.members[static_cast<std::size_t>(m)].turn);
  }
  /// The members that have that turn, in their order, until `wanted` says so of one.
  template <class Wanted>
  const Member* find(const Reading& r, Turn turn, const Wanted& wanted) const {
    int left = count(r, turn);
    for (int m = r.cell(plan_.from[turn]); left > 0; ++m) {
      if (turn_of(r, m) != turn) continue;
      --left;
      const Member& member = plan_.members[static_cast<std::size_t>(m)];
      if (wanted(member)) return &member;
    }
    return nullptr;
  }

  bool scales() const { return plan_.more_than_enough == kNone<SignalId>; }
  template <class MemberOrPart>
  static bool is_there(const Reading& r, const MemberOrPart& member) {
    return member.there == kNone<SignalId> || r.value(member.there);
  }
  std::size_t members(const Reading& r) const {
    if (!scales()) return plan_.members.size();
    return static_cast<std::size_t>(std::ranges::count_if(
        plan_.members, [&](const Member& member) { return is_there(r, member); }));
  }
  int missing(const Reading& r) const {
    return static_cast<int>(std::ranges::count_if(plan_.members, [&](const Member& member) {
      return is_there(r, member) && !r.value(member.counts);
    }));
  }
  /// No more are missing than may be; and one more may.
  bool has_enough(const Reading& r) const {
    return scales() ? missing(r) <= plan_.pace.may_miss_of(members(r)) : r.value(plan_.enough);
  }
  bool may_miss_one(const Reading& r) const {
    return scales() ? missing(r) < plan_.pace.may_miss_of(members(r))
                    : r.value(plan_.more_than_enough);
  }

  /// How many more may be begun in this step.
  int allowed(const Reading& r) const {
    if (r.cell(plan_.open) == 0) return 0;
    const auto step =
        plan_.step == kNone<CellId> ? 0 : static_cast<std::size_t>(r.cell(plan_.step));
    if (step >= plan_.steps.size()) return due(r);
    return std::max(0, plan_.steps[step].members - (plan_.how_many - due(r)));
  }
  /// Something of it is due by itself.
  bool moves(const Reading& r) const {
    return (plan_.pause != kNone<TimerId> && r.pending(plan_.pause)) ||
           (plan_.starting != kNone<CellId> && r.cell(plan_.starting) > 0) ||
           std::ranges::any_of(plan_.members, [&](const Member& member) {
             return r.pending(member.stops) || r.pending(member.returns);
           });
  }
  bool is_held(const Reading& r) const { return plan_.release && plan_.release->is_held(r); }
  bool is_stuck(const Reading& r) const { return plan_.release && plan_.release->is_stuck(r); }

  /// Neither a role nor a takeover keeps it.
  static bool stands_by(const Reading& r, const Member& member) {
    return std::ranges::all_of(member.roles, [&](const TurnsPlan::Role& role) {
      if (role.doing == kNone<CellId>) return r.cell(role.leads) == 0;
      const int doing = r.cell(role.doing);
      return doing == kStandby || doing == kLapsed;
    });
  }
  static bool is_active(const Reading& r, const Member& member) {
    return std::ranges::any_of(member.roles, [&](const TurnsPlan::Role& role) {
      return role.doing == kNone<CellId> ? r.cell(role.leads) != 0 : r.cell(role.doing) == kActive;
    });
  }
  bool hands_over(const Reading& r) const {
    return std::ranges::any_of(plan_.members, [&](const Member& member) {
      return std::ranges::any_of(member.roles, [&](const TurnsPlan::Role& role) {
        if (role.doing == kNone<CellId>) return false;
        const int doing = r.cell(role.doing);
        return is_handed_over(doing) || doing == kPromoted;
      });
    });
  }

  // ---- Timers ----

  void on_timer(Context& context, Wake why) const {
    if (const auto back = returns_.find(why.id); back != returns_.end()) {
      come_back(context, back->second);
    } else if (const auto known = followed_.find(why.id); known != followed_.end()) {
      become_known(context, plan_.members[known->second]);
    } else if (why.is(plan_.begins)) {
      begin(context);
    } else if (plan_.ends != kNone<TimerId> && why.is(plan_.ends)) {
      if (!plan_.once) close(context);
      if (plan_.once && is_under_way(context)) context.earn(plan_.left_over, {});
    } else if (plan_.pause != kNone<TimerId> && why.is(plan_.pause)) {
      context.set(plan_.step, context.cell(plan_.step) + 1);
    } else if (!plan_.successors.empty() && why.id >= index(plan_.successors.front()) &&
               why.id <= index(plan_.successors.back())) {
      context.set(plan_.starting, context.cell(plan_.starting) - 1);
      take_over(context);
    } else if (plan_.release) {
      heed(context, plan_.release->wake(context, why, is_under_way(context)));
    }
  }

  /// All are due again; those that were not reached come first. A release with steps goes on where
  /// it stopped.
  void begin(Context& context) const {
    context.start(plan_.begins, plan_.every);
    if (is_under_way(context)) context.earn(plan_.left_over, {});
    const bool some_left = due(context) > 0;
    if (!(some_left && !plan_.steps.empty()) && (!plan_.release || plan_.release->begin(context))) {
      choose(context);
      if (plan_.step != kNone<CellId>) context.set(plan_.step, 0);
    } else if (!some_left) {
      return;
    }
    context.set(plan_.open, 1);
    if (plan_.ends == kNone<TimerId>) return;
    context.cancel(plan_.ends);
    context.start(plan_.ends, plan_.hours);
  }

  /// Who still waits for something, and has not left, stays for the next time; but a role that is
  /// being handed over is.
  void close(Context& context) const {
    context.set(plan_.open, 0);
    if (hands_over(context)) return;
    find(context, kTold, [&](const Member& member) {
      if (context.pending(member.stops)) return false;
      put(context, member, kFirst);
      become_known(context, member);
      set_all(context, member, &Part::stays, 1);
      return false;
    });
  }

  void choose(Context& context) const {
    std::vector<double> weights;
    for (const Member& member : plan_.members) {
      if (context.cell(member.turn) == kDue) put(context, member, kFirst);
      if (!is_there(context, member)) renew(context, member);
      // Else it is away already, or not there: who comes later has what is new.
      weights.push_back(context.cell(member.turn) == kDone && is_there(context, member) ? 1.0
                                                                                        : 0.0);
    }
    const auto here = static_cast<int>(std::ranges::count(weights, 1.0));
    int left = std::min(plan_.how_many - count(context, kFirst), here);
    const auto take = [&](std::size_t m) {
      put(context, plan_.members[m], kDue);
      weights[m] = 0.0;
      --left;
    };
    for (std::size_t m = 0; plan_.order == Order::failed_first && m < weights.size(); ++m) {
      if (left <= 0 || weights[m] == 0.0 || context.value(plan_.members[m].usable)) continue;
      take(m);
    }
    const bool in_turn = plan_.next != kNone<CellId>;
    std::size_t next = in_turn ? static_cast<std::size_t>(context.cell(plan_.next)) : 0;
    while (left > 0) {
      if (plan_.order == Order::random) next = context.choose(weights);
      if (weights[next] != 0.0) take(next);
      next = (next + 1) % weights.size();
    }
    if (in_turn) context.set(plan_.next, static_cast<int>(next));
  }

  void heed(Context& context, Release::News news) const {
    if (news == Release::News::none) return;
    for (const Member& member : plan_.members) {
      const int turn = context.cell(member.turn);
      if (turn == kDue || turn == kFirst) put(context, member, kDone);
      // Who waits for a version that never gets ready has the old one again, after its start.
      const bool back = news == Release::News::undone && plan_.successors.empty() &&
                        turn == kAway && !context.pending(member.returns);
      if (back) context.start(member.returns, plan_.takes);
    }
    if (plan_.pause != kNone<TimerId>) context.cancel(plan_.pause);
  }

  // ---- What follows ----

  void go_on(Context& context) const {
    for (const Member& member : plan_.members) {
      if (!scales()) break;
      const int turn = context.cell(member.turn);
      if ((turn != kDue && turn != kFirst) || is_there(context, member)) continue;
      put(context, member, kDone);
      renew(context, member);
    }
    while (const Member* const next = next_one(context)) tell(context, *next);
    find(context, kTold, [&](const Member& member) {
      if (may_go(context, member)) leave(context, member);
      return false;
    });
    start_successors(context);
    pause(context);
  }

  const Member* next_one(Context& context) const {
    if (allowed(context) == 0 || is_held(context)) return nullptr;
    const bool full = !may_miss_one(context);
    if (full && plan_.order != Order::failed_first) return nullptr;
    for (const Turn turn : {kFirst, kDue}) {
      if (const Member* const next = next_one(context, turn, full)) return next;
    }
    return nullptr;
  }
  const Member* next_one(Context& context, Turn turn, bool full) const {
    std::vector<double> may;         // in a random order: who
    const Member* active = nullptr;  // goes last: so a role is handed over once
    const Member* const next = find(context, turn, [&](const Member& member) {
      const auto is_told = [&](const Part& part) { return context.cell(part.stays) == 0; };
      if (std::ranges::any_of(member.parts, is_told)) return false;
      // A member that has failed is not missed.
      if (plan_.order == Order::failed_first && has_failed(context, member)) return true;
      if (full || !context.value(member.counts)) return false;
      if (!stands_by(context, member)) {
        if (active == nullptr && is_active(context, member)) active = &member;
        return false;
      }
      if (plan_.order != Order::random) return true;
      may.resize(plan_.members.size(), 0.0);
      may[static_cast<std::size_t>(&member - plan_.members.data())] = 1.0;
      return false;
    });
    if (next != nullptr) return next;
    return may.empty() ? active : &plan_.members[context.choose(may)];
  }
  static bool has_failed(const Reading& r, const Member& member) {
    return !r.value(member.usable) ||
           (member.in_view != kNone<SignalId> && !r.value(member.in_view));
  }

  void tell(Context& context, const Member& member) const {
    put(context, member, kTold);
    const bool later = member.followed != kNone<TimerId>;
    set_all(context, member, &Part::announced, plan_.announced && !later ? 1 : 0);
    if (later) context.start(member.followed, plan_.followed);
    set_all(context, member, &Part::stays, 0);
    if (plan_.grace != kNone<LawId>) context.start(member.stops, plan_.grace);
  }

  static void become_known(Context& context, const Member& member) {
    if (member.followed != kNone<TimerId>) context.cancel(member.followed);
    if (member.known != kNone<CellId>) context.set(member.known, 1);
    set_all(context, member, &Part::announced, 1);
  }

  /// It has been told, has had its time, and has handed its role over, if it had one.
  bool may_go(const Reading& r, const Member& member) const {
    if (r.cell(member.turn) != kTold || r.pending(member.stops)) return false;
    const bool empty =
        std::ranges::none_of(member.carries, [&](SignalId here) { return r.value(here); });
    if (!empty) return false;
    const bool takes_time = std::ranges::any_of(
        member.roles, [](const TurnsPlan::Role& role) { return role.doing != kNone<CellId>; });
    // Without a successor it waits for one, or goes by the clock alone.
    return !takes_time ||
           (!hands_over(r) && (stands_by(r, member) || (is_active(r, member) && !plan_.waits)));
  }

  void leave(Context& context, const Member& member) const {
    put(context, member, kAway);
    set_all(context, member, &Part::present, 0);
    for (const Part& part : member.parts) context.operate(part.component, 0.0);
    if (plan_.successors.empty() && !is_stuck(context)) context.start(member.returns, plan_.takes);
  }

  /// It has new parts, or another size, from now on.
  static void renew(Context& context, const Member& member) {
    for (const ModeId part : member.new_parts) context.renew(part);
    if (member.small != kNone<CellId>) context.set(member.small, 0);
  }

  void come_back(Context& context, std::size_t m) const {
    const Member& member = plan_.members[m];
    context.cancel(member.stops);
    put(context, member, kDone);
    become_known(context, member);
    set_all(context, member, &Part::present, 1);
    set_all(context, member, &Part::stays, 1);
    for (const Part& part : member.parts)
      context.operate(part.component, is_there(context, part) ? 1.0 : 0.0);
    renew(context, member);
    if (plan_.release) plan_.release->reaches(context, m);
  }

  /// A successor is ready: it takes the place of a missing member, or of an old one.
  void take_over(Context& context) const {
    const auto first = [&](Turn turn) {
      return static_cast<std::size_t>(context.cell(plan_.from[turn]));
    };
    if (const std::size_t away = std::min(first(kTold), first(kAway));
        away < plan_.members.size()) {
      come_back(context, away);
      return;
    }
    if (due(context) == 0 || !has_enough(context)) return;
    const std::size_t old = first(count(context, kFirst) > 0 ? kFirst : kDue);
    const Member& member = plan_.members[old];
    put(context, member, kDone);
    renew(context, member);
    if (member.known != kNone<CellId>) {
      become_known(context, member);
      context.set(member.known, 0);
      context.start(member.followed, plan_.late);
    }
    if (plan_.release) plan_.release->reaches(context, old);
  }

  /// As many as may exist, and as are wanted.
  void start_successors(Context& context) const {
    if (plan_.successors.empty() || is_stuck(context)) return;
    int wanted = count(context, kTold) + count(context, kAway);
    // Old ones only go while enough others serve.
    if (has_enough(context) && !is_held(context)) {
      wanted += std::min(plan_.pace.surge_of(members(context)), allowed(context));
    }
    int start =
        std::min(wanted, static_cast<int>(plan_.successors.size())) - context.cell(plan_.starting);
    if (start <= 0) return;
    context.set(plan_.starting, context.cell(plan_.starting) + start);
    for (const TimerId successor : plan_.successors) {
      if (context.pending(successor)) continue;
      context.start(successor, plan_.takes);
      if (--start == 0) return;
    }
  }

  /// All members of a step have the new version: it waits before it goes on.
  void pause(Context& context) const {
    if (plan_.pause == kNone<TimerId>) return;
    const auto step = static_cast<std::size_t>(context.cell(plan_.step));
    const bool over = !context.pending(plan_.pause) && step < plan_.steps.size() &&
                      context.cell(plan_.open) != 0 && allowed(context) == 0 && due(context) > 0 &&
                      count(context, kTold) + count(context, kAway) == 0;
    if (over) context.start(plan_.pause, plan_.steps[step].pause);
    if (plan_.release && plan_.release->may_be_held()) {
      context.speed(plan_.pause, is_held(context) ? 0.0 : 1.0);
    }
  }

  TurnsPlan plan_;
  std::unordered_map<std::uint32_t, std::size_t> returns_;  ///< by timer: the member
  std::unordered_map<std::uint32_t, std::size_t> followed_;
};

}  // namespace

int Pace::may_miss_of(std::size_t members) const {
  const int missing = may_miss.of(members, Rounding::down);
  return at_least_one && surge_of(members) == 0 ? std::max(1, missing) : missing;
}

std::unique_ptr<const Reaction> turns(TurnsPlan plan) {
  return std::make_unique<Turns>(std::move(plan));
}

}  // namespace nines
