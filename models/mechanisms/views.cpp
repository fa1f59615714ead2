#include "models/mechanisms/views.hpp"

#include <algorithm>

namespace nines {
namespace {

class Check final : public Reaction {
 public:
  using Plan = ViewPlan;

  explicit Check(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    const bool stays = plan_.stays == kNone<SignalId> || context.value(plan_.stays);
    const bool well = context.value(plan_.well) && stays;
    const bool was_in_view = context.cell(plan_.view) != 0;
    if (!stays && context.cell(plan_.announced) != 0) {
      leaves(context);
    } else if (why.is(plan_.notice) || (plan_.errors != kNone<TimerId> && why.is(plan_.errors))) {
      stop_counting(context);
      context.set(plan_.view, 0);
      context.earn(plan_.found, {});
      if (plan_.left_out != kNone<LawId>) context.start(plan_.back, plan_.left_out);
    } else if (why.is(plan_.alarm)) {
      context.set(plan_.view, 0);
      context.set(plan_.looked, kFalseAlarm);
      context.earn(plan_.unfounded, {});
      context.start(plan_.back, plan_.up_after_false_alarm);
    } else if (why.is(plan_.back)) {
      if (well) context.set(plan_.view, 1);  // else the request that tried it has failed
    } else if (well) {
      comes_back(context);
    } else {
      fails(context, stays);
    }
    const bool view = context.cell(plan_.view) != 0;
    context.set(plan_.noticed, view && !well ? 0 : 1);
    context.set(plan_.welcomed, !view && well ? 0 : 1);
    if (plan_.retries.asked != kNone<CellId>) try_again(context, was_in_view, view, well);
    if (plan_.false_alarm == kNone<LawId>) return;
    if (!well || !view) {
      context.cancel(plan_.alarm);
    } else if (!context.pending(plan_.alarm)) {
      context.start(plan_.alarm, plan_.false_alarm);
    }
  }

  void declare(RandomSources& sources) const override {
    sources.add_durations("detection", plan_.down);
    for (const auto& laws : plan_.after_errors) sources.add_durations("detection", laws);
    sources.add_durations("return to rotation", plan_.up);
    sources.add_durations("return to rotation",
                          std::array{plan_.left_out, plan_.up_after_false_alarm});
    if (plan_.retries.asked != kNone<CellId>) sources.add_durations("retries", plan_.retries.lasts);
    if (plan_.false_alarm != kNone<LawId>)
      sources.triggers.push_back({plan_.alarm, plan_.false_alarm, {plan_.up_after_false_alarm}});
  }

 private:
  void stop_counting(Context& context) const {
    context.cancel(plan_.notice);
    if (plan_.errors != kNone<TimerId>) context.cancel(plan_.errors);
  }

  /// The requests of a moment fail as late as their last try: they are counted then, as if the
  /// member were asked so much later.
  void try_again(Context& context, bool was_in_view, bool view, bool well) const {
    const ViewPlan::Retries& retries = plan_.retries;
    const auto looks = static_cast<std::size_t>(context.cell(plan_.looked));
    const LawId lasts = looks < kLooks ? retries.lasts[looks] : kNone<LawId>;
    const bool begins = !well && context.cell(retries.failing) == 0;
    context.set(retries.failing, well ? 0 : 1);
    if (well) {
      context.cancel(retries.waiting);
      context.cancel(retries.lost);
    } else if (lasts != kNone<LawId>) {
      if (begins && view) context.start(retries.waiting, lasts);
      if (was_in_view && !view && !retries.leave) context.start(retries.lost, lasts);
    }
    const bool asked = view || context.pending(retries.lost);
    context.set(retries.asked, asked && !context.pending(retries.waiting) ? 1 : 0);
  }

  /// It is taken out before it stops: there is nothing to notice.
  void leaves(Context& context) const {
    context.cancel(plan_.back);
    stop_counting(context);
    context.set(plan_.looked, kAnnounced);
    context.set(plan_.view, 0);
  }

  void fails(Context& context, bool stays) const {
    // What is left out for a while is tried after that, whatever becomes of it meanwhile.
    if (plan_.left_out == kNone<LawId>) context.cancel(plan_.back);
    // A member that has been told to stop answers no check any more.
    const Looks how =
        stays ? plan_.sight.looks(context, context.value(plan_.usable)) : Looks::refused;
    const auto looks = static_cast<std::size_t>(how);
    const int looked = context.cell(plan_.looked);
    if (looked != static_cast<int>(looks)) {
      if (!plan_.clock.goes_on(context, plan_.notice, looked, static_cast<int>(looks))) {
        context.cancel(plan_.notice);
      }
      if (plan_.errors != kNone<TimerId>) context.cancel(plan_.errors);
    }
    context.set(plan_.looked, static_cast<int>(looks));
    if (context.cell(plan_.view) != 0 && plan_.down[looks] != kNone<LawId> &&
        !context.pending(plan_.notice)) {
      context.start(plan_.notice, plan_.down[looks]);
      plan_.clock.begins(context);
    }
    if (plan_.errors == kNone<TimerId> || context.cell(plan_.view) == 0) return;
    const auto in_view = static_cast<std::size_t>(
        std::count_if(plan_.views.begin(), plan_.views.end(),
                      [&](CellId view) { return context.cell(view) != 0; }));
    const LawId after = plan_.after_errors[in_view - 1][looks];
    if (after != kNone<LawId> && !context.pending(plan_.errors)) {
      context.start(plan_.errors, after);
    }
  }

  void comes_back(Context& context) const {
    stop_counting(context);
    if (context.cell(plan_.view) != 0 || context.pending(plan_.back)) return;
    const auto looked = static_cast<std::size_t>(context.cell(plan_.looked));
    if (looked >= kLooks) {
      context.start(plan_.back, plan_.up[static_cast<std::size_t>(Looks::refused)]);
    } else if (const double cycle_s = plan_.cycle_s[looked]; cycle_s > 0) {
      const TimerId since = plan_.left_out == kNone<LawId> ? plan_.notice : plan_.back;
      context.start_in_step(plan_.back, plan_.up[looked], since, cycle_s);
    } else {
      context.start(plan_.back, plan_.up[looked]);
    }
  }

  Plan plan_;
};

class Pause final : public Reaction {
 public:
  using Plan = PausePlan;
  explicit Pause(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.timer)) {
      context.earn(plan_.done, {});
      end(context);
    }
    bool lost = false;
    bool any = false;
    for (std::size_t m = 0; m < plan_.members.size(); ++m) {
      const bool there = context.value(plan_.members[m]);
      lost = lost || (!there && context.cell(plan_.counted[m]) != 0);
      any = any || context.value(plan_.well[m]);
      context.set(plan_.counted[m], there ? 1 : 0);
    }
    const bool pending = context.pending(plan_.timer);
    if (pending && !any) {  // nobody is left to whom it could go
      context.cancel(plan_.timer);
      context.earn(plan_.failed, {});
      end(context);
    } else if (lost && any) {
      if (pending) {  // one more is lost: anew
        context.cancel(plan_.timer);
        context.earn(plan_.failed, {});
        end(context);
      }
      context.earn(plan_.begun, {});
      const double odds[] = {plan_.automatic, 1.0 - plan_.automatic};
      const bool by_hand = plan_.automatic < 1.0 && context.choose(odds) == 1;
      context.set(by_hand ? plan_.by_hand : plan_.taking, 0);
      context.start(plan_.timer, by_hand ? plan_.otherwise : plan_.takeover);
    }
  }

  void declare(RandomSources& sources) const override {
    sources.add_duration("failover", plan_.takeover);
    sources.add_duration("manual failover", plan_.otherwise);
    sources.add_chance({"manual failover", 1.0 - plan_.automatic, {plan_.otherwise}});
  }

 private:
  void end(Context& context) const {
    context.set(plan_.taking, 1);
    context.set(plan_.by_hand, 1);
  }

  Plan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> view_of_member(ViewPlan plan) {
  return std::make_unique<Check>(std::move(plan));
}

std::unique_ptr<const Reaction> pause_of_group(PausePlan plan) {
  return std::make_unique<Pause>(std::move(plan));
}

}  // namespace nines
