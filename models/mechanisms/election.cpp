#include "models/mechanisms/election.hpp"

#include <algorithm>

namespace nines {
namespace {

class Election final : public Reaction {
 public:
  explicit Election(ElectionPlan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    bool by_fault = false;
    if (why.is(plan_.timer)) {
      on_timer(context);
    } else if (plan_.step_down != kNone<TimerId> && why.is(plan_.step_down)) {
      depose(context);
    }
    const Member* leads = leader(context);
    if (leads != nullptr && !context.value(leads->usable)) {
      context.earn(plan_.leader_failed, {});
      depose(context);
      by_fault = true;
      leads = nullptr;
    }
    if (leads != nullptr && !stays(context, *leads)) {
      step_down(context);
      leads = leader(context);
    }
    const bool has_votes = leads != nullptr && reached(context, *leads) >= plan_.majority;
    watch_majority(context, leads != nullptr && !has_votes);
    if (plan_.step_down == kNone<TimerId> && leads != nullptr && !has_votes) {
      depose(context);
      leads = nullptr;
    }
    const int could_win = has_votes ? 0 : candidates(context);
    if (could_win == 0) {
      abandon(context);
    } else if (!context.pending(plan_.timer)) {
      begin(context, by_fault || leads != nullptr);
    }
    context.set(plan_.electing, context.pending(plan_.timer) ? 0 : 1);
    if (plan_.votes == kNone<CellId>) return;
    const bool none = leader(context) == nullptr && could_win == 0;
    context.set(plan_.votes, none ? 0 : 1);
  }

  void declare(RandomSources& sources) const override {
    sources.picks_at_random = true;
    sources.add_durations("election", std::array{plan_.steps_down, plan_.handover, plan_.takes});
    if (plan_.takes != kNone<LawId>) return;
    sources.add_durations("election", std::array{plan_.silence, plan_.silence_again, plan_.waited});
    sources.add_durations("election", plan_.wins);
    sources.add_durations("election", plan_.splits);
    for (const double probability : plan_.split_probability)
      sources.add_chance({"split vote", probability, {plan_.silence_again}});
  }

 private:
  using Member = ElectionPlan::Member;
  enum Stage : int { kQuiet, kSilence, kWins, kSplits, kHandover };

  const Member* leader(const Reading& r) const {
    for (const Member& member : plan_.members) {
      if (r.cell(member.leads) != 0) return &member;
    }
    return nullptr;
  }
  bool reaches(const Reading& r, const Member& a, const Member& b) const {
    if (a.reach.empty()) return true;
    const SignalId signal = a.reach[static_cast<std::size_t>(&b - plan_.members.data())];
    return signal == kNone<SignalId> || r.value(signal);
  }
  /// How many votes this one gets: of usable members that it reaches, itself included, and of the
  /// witness.
  int reached(const Reading& r, const Member& of) const {
    int count = 0;
    for (const Member& member : plan_.members) {
      const bool has = r.value(member.usable) && (&member == &of || reaches(r, of, member));
      count += has ? member.votes : 0;
    }
    if (plan_.witness != kNone<SignalId> && r.value(plan_.witness)) {
      count += of.reach_witness == kNone<SignalId> || r.value(of.reach_witness) ? 1 : 0;
    }
    return count;
  }
  static bool stays(const Reading& r, const Member& member) {
    return member.stays == kNone<SignalId> || r.value(member.stays);
  }
  /// For planned work, as soon as another member can follow.
  void step_down(Context& context) const {
    const auto next = std::find_if(
        plan_.members.begin(), plan_.members.end(),
        [&](const Member& member) { return stays(context, member) && could_win(context, member); });
    if (next == plan_.members.end()) return;
    depose(context);
    if (context.pending(plan_.timer)) return;  // those on the other side elect one already
    context.earn(plan_.handed_over, {});
    if (plan_.handover == kNone<LawId>) {
      context.set(next->leads, 1);
    } else {
      context.set(plan_.stage, kHandover);
      context.start(plan_.timer, plan_.handover);
    }
  }
  bool could_win(const Reading& r, const Member& member) const {
    return r.value(member.usable) && member.votes > 0 && reached(r, member) >= plan_.majority;
  }
  /// It could win; one that is to leave stands only where nobody else could.
  bool stands(const Reading& r, const Member& member) const {
    if (!could_win(r, member)) return false;
    return stays(r, member) ||
           std::none_of(plan_.members.begin(), plan_.members.end(), [&](const Member& other) {
             return stays(r, other) && could_win(r, other);
           });
  }
  int candidates(const Reading& r) const {
    return static_cast<int>(std::count_if(plan_.members.begin(), plan_.members.end(),
                                          [&](const Member& member) { return stands(r, member); }));
  }

  void depose(Context& context) const {
    for (const Member& member : plan_.members) context.set(member.leads, 0);
  }
  void watch_majority(Context& context, bool lost) const {
    if (plan_.step_down == kNone<TimerId>) return;
    if (!lost) {
      context.cancel(plan_.step_down);
    } else if (!context.pending(plan_.step_down)) {
      context.start(plan_.step_down, plan_.steps_down);
    }
  }

  /// `fresh`: the leader has just been lost; else there has been none, and time-outs come and go.
  void begin(Context& context, bool fresh) const {
    context.earn(plan_.begun, {});
    if (plan_.takes != kNone<LawId>) {
      context.start(plan_.timer, plan_.takes);
    } else if (fresh) {
      context.set(plan_.stage, kSilence);
      context.start(plan_.timer, plan_.silence);
    } else {
      context.set(plan_.stage, kWins);
      context.start(plan_.timer, plan_.waited);
    }
  }
  void abandon(Context& context) const {
    if (!context.pending(plan_.timer)) return;
    context.cancel(plan_.timer);
    if (context.cell(plan_.stage) != kHandover) context.earn(plan_.failed, {});
    context.set(plan_.stage, kQuiet);
  }

  void on_timer(Context& context) const {
    const int count = candidates(context);
    if (count == 0) return;
    const int stage = context.cell(plan_.stage);
    if (stage == kSilence) {
      // Of those who could win the first stands; if another follows before it is heard, the vote is
      // split and all wait anew.
      const auto k = static_cast<std::size_t>(count - 1);
      const double odds[] = {plan_.split_probability[k], 1.0 - plan_.split_probability[k]};
      const bool split = odds[0] > 0 && context.choose(odds) == 0;
      if (split) context.earn(plan_.split, {});
      context.set(plan_.stage, split ? kSplits : kWins);
      context.start(plan_.timer, (split ? plan_.splits : plan_.wins)[k]);
      return;
    }
    if (stage == kSplits) {
      context.set(plan_.stage, kSilence);
      context.start(plan_.timer, plan_.silence_again);
      return;
    }
    const std::vector<double> alike(static_cast<std::size_t>(count), 1.0);
    std::size_t left = count > 1 ? context.choose(alike) : 0;
    depose(context);
    for (const Member& member : plan_.members) {
      if (!stands(context, member) || left-- > 0) continue;
      context.set(member.leads, 1);
      break;
    }
    context.set(plan_.stage, kQuiet);
    if (stage != kHandover) context.earn(plan_.done, {});
  }

  ElectionPlan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> election(ElectionPlan plan) {
  return std::make_unique<Election>(std::move(plan));
}

}  // namespace nines
