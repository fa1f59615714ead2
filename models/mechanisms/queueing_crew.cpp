#include "models/mechanisms/queueing_crew.hpp"

#include <algorithm>
#include <unordered_map>

namespace nines {
namespace {

/// Crews whose order matters: fcfs, priority, preemptive.
class QueueingCrew final : public Reaction {
 public:
  explicit QueueingCrew(QueueingCrewPlan plan) : plan_(std::move(plan)) {
    for (std::size_t i = 0; i < plan_.jobs.size(); ++i) {
      const Job& job = plan_.jobs[i];
      if (job.mode != kNone<ModeId>) of_mode_[index(job.mode)] = i;
      if (job.alarm != kNone<CellId>) of_alarm_[index(job.alarm)] = i;
      for (const TimerId timer : {job.delay, job.then, job.found, job.prepared}) {
        if (timer != kNone<TimerId>) of_timer_[index(timer)] = i;
      }
    }
  }

  void wake(Context& context, Wake why) const override {
    switch (why.by) {
      case Wake::By::mode: {
        // Failures and repairs take turns; it may have failed again at this very instant.
        const std::size_t i = of_mode_.at(why.id);
        state(context, plan_.jobs[i]) == WorkState::none ? arrives(context, i) : ends(context, i);
        break;
      }
      case Wake::By::asked:
        asked(context, of_timer_.at(why.id), TimerId(why.id));
        break;
      case Wake::By::dismissed:
        if (plan_.jobs[of_timer_.at(why.id)].then == kNone<TimerId>) {
          ends(context, of_timer_.at(why.id));
        } else {
          look(context);  // more may follow
        }
        break;
      case Wake::By::cell:
        if (context.cell(CellId(why.id)) != 0) arrives(context, of_alarm_.at(why.id));
        break;
      case Wake::By::signal:
        for (std::size_t i = 0; i < plan_.jobs.size(); ++i) {
          const Job& job = plan_.jobs[i];
          if (why.is(job.noticed)) hears(context, i);
          if ((why.is(job.quiet) || why.is(job.well)) && is_in_the_open(context, job))
            look(context);
        }
        dispatch(context, false);  // all of them are known by then
        break;
      case Wake::By::timer:
        fires(context, TimerId(why.id));
        break;
      default:
        break;
    }
  }

  void declare(RandomSources& sources) const override {
    sources.add_duration("time to notice", plan_.finds);
    sources.add_duration("response", plan_.response);
    sources.add_duration("diagnosis", plan_.diagnosis);
    if (plan_.parts == kNone<CellId>) {
      sources.is_deterministic = sources.durations.empty();
      return;
    }
    sources.add_duration("resupply", plan_.resupply);
    RandomSources::Stock stock{"empty spare stock", plan_.spares, plan_.orders, plan_.resupply, {}};
    for (const Job& job : plan_.jobs) {
      if (job.mode != kNone<ModeId>) stock.used_by.push_back(job.mode);
    }
    sources.stocks.push_back(std::move(stock));
  }

 private:
  using Job = QueueingCrewPlan::Job;

  static WorkState state(const Reading& r, const Job& job) { return WorkState(r.cell(job.state)); }
  static void become(Context& context, const Job& job, WorkState state) {
    context.set(job.state, static_cast<int>(state));
  }

  void fires(Context& context, TimerId timer) const {
    const auto known = of_timer_.find(index(timer));
    if (timer == plan_.looks) {
      looks(context);
    } else if (known == of_timer_.end() && !plan_.calls.empty() && timer == plan_.sleeps) {
      context.set(plan_.awake, 0);
    } else if (known == of_timer_.end()) {
      const bool answers = std::count(plan_.calls.begin(), plan_.calls.end(), timer) > 0;
      if (!answers) context.set(plan_.parts, context.cell(plan_.parts) + 1);
      dispatch(context, answers);
    } else if (timer == plan_.jobs[known->second].found) {
      waits(context, known->second);
      dispatch(context, false);
    } else {
      works(context, known->second);
      dispatch(context, false);  // what is more urgent, and has the same cause, waited for that
    }
  }

  // ---- From the fault to its end ----

  void asked(Context& context, std::size_t i, TimerId timer) const {
    const Job& job = plan_.jobs[i];
    const WorkState now = state(context, job);
    const bool follows = timer == job.then;
    if (follows && now == WorkState::goes_on) {
      context.speed(timer, 1.0);
      return;
    }
    // Another one may have been dismissed, and begun, at this instant.
    context.speed(timer, 0.0);
    if (!follows) {
      if (now != WorkState::none) ends(context, i);
      arrives(context, i);
    } else if (now == WorkState::none || now == WorkState::unnoticed) {
      waits(context, i);
      dispatch(context, false);
    }
  }

  /// Something is amiss, and alerts that watch it have no reason to fire: people hear of it without
  /// them.
  static bool is_in_the_open(const Reading& r, const Job& job) {
    return job.quiet != kNone<SignalId> && state(r, job) == WorkState::unnoticed &&
           r.value(job.quiet) && (job.well == kNone<SignalId> || !r.value(job.well));
  }
  /// What alerts see, and what follows, is settled only at the end of an instant.
  void look(Context& context) const {
    if (!context.pending(plan_.looks)) context.start(plan_.looks, plan_.at_once);
  }
  void looks(Context& context) const {
    for (std::size_t i = 0; i < plan_.jobs.size(); ++i) {
      const Job& job = plan_.jobs[i];
      if (is_in_the_open(context, job)) waits(context, i);
      const bool over = job.then != kNone<TimerId> && state(context, job) != WorkState::none &&
                        !context.pending(job.delay) && !context.pending(job.then);
      if (over) ends(context, i);
    }
    dispatch(context, false);
  }

  void arrives(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (job.noticed == kNone<SignalId> || context.value(job.noticed)) {
      waits(context, i);
      dispatch(context, false);
      return;
    }
    become(context, job, WorkState::unnoticed);
    if (plan_.finds != kNone<LawId>) context.start(job.found, plan_.finds);
    if (is_in_the_open(context, job)) look(context);
  }

  void hears(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (state(context, job) == WorkState::unnoticed && context.value(job.noticed)) {
      waits(context, i);
    }
  }

  void waits(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (job.found != kNone<TimerId>) context.cancel(job.found);
    become(context, job, WorkState::unanswered);
    push_back(context, i);
    if (job.mode != kNone<ModeId>) order(context);
  }

  void begins(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (needs_part(context, job)) context.set(plan_.parts, context.cell(plan_.parts) - 1);
    context.set(plan_.busy, context.cell(plan_.busy) + 1);
    if (state(context, job) == WorkState::interrupted) {
      context.repair_speed(job.mode, 1.0);
      become(context, job, WorkState::goes_on);
    } else if (plan_.diagnosis != kNone<LawId> && !is_explained(context, job)) {
      become(context, job, WorkState::diagnosis);
      context.start(job.prepared, plan_.diagnosis);
    } else {
      works(context, i);
    }
  }

  /// A crew that has diagnosed a dead primary also knows what to do about the takeover.
  bool is_explained(const Reading& r, const Job& job) const {
    if (job.explained == kNone<CellId>) return false;
    return r.cell(job.explained) != 0 ||
           std::any_of(job.same_fault.begin(), job.same_fault.end(), [&](std::size_t other) {
             const WorkState now = state(r, plan_.jobs[other]);
             return now == WorkState::goes_on || now == WorkState::interrupted;
           });
  }
  void explain_others(Context& context, const Job& job) const {
    for (const std::size_t other : job.same_fault) {
      const Job& of = plan_.jobs[other];
      if (state(context, of) != WorkState::none) context.set(of.explained, 1);
    }
  }
  static bool has_same_fault(const Job& job, std::size_t other) {
    return std::count(job.same_fault.begin(), job.same_fault.end(), other) > 0;
  }

  void works(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    become(context, job, WorkState::goes_on);
    explain_others(context, job);
    if (job.mode != kNone<ModeId>) {
      context.repair(job.mode);
    } else if (job.delay != kNone<TimerId>) {
      context.speed(job.delay, 1.0);
      if (job.then != kNone<TimerId>) context.speed(job.then, 1.0);
    } else {
      context.set(job.alarm, 0);
      ends(context, i);
    }
  }

  void ends(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    const WorkState was = state(context, job);
    for (const TimerId timer : {job.found, job.prepared}) {
      if (timer != kNone<TimerId>) context.cancel(timer);
    }
    if (was == WorkState::unanswered) take_out(context, i);
    become(context, job, WorkState::none);
    if (job.explained != kNone<CellId>) context.set(job.explained, 0);
    if (was == WorkState::unnoticed || was == WorkState::unanswered || was == WorkState::none)
      return;
    context.set(plan_.busy, context.cell(plan_.busy) - 1);
    if (!plan_.calls.empty()) {
      context.set(plan_.awake, context.cell(plan_.awake) + 1);
      if (!context.pending(plan_.sleeps)) context.start(plan_.sleeps, plan_.at_once);
    }
    dispatch(context, false);
  }

  /// `answers`: somebody has just come.
  void dispatch(Context& context, bool answers) const {
    const bool come_at_once = plan_.calls.empty();
    for (std::size_t q = 0; q < plan_.queues.size(); ++q) {
      while (context.cell(plan_.queues[q].head) != 0) {
        const auto first = static_cast<std::size_t>(context.cell(plan_.queues[q].head)) - 1;
        if (needs_part(context, plan_.jobs[first]) && context.cell(plan_.parts) == 0) return;
        const bool busy = context.cell(plan_.busy) == plan_.size;
        if (busy && !(q < plan_.urgent && preempt_below(context, q))) return;
        if (!busy && !answers && !come_at_once) {
          const int awake = context.cell(plan_.awake);
          if (awake == 0) {
            call(context, q);
            return;
          }
          context.set(plan_.awake, awake - 1);
        }
        begins(context, pop_front(context, q));
        if (!busy) answers = false;
      }
    }
  }

  /// As many as there is work for, from queue q on, and people who sleep.
  void call(Context& context, std::size_t q) const {
    const int free = plan_.size - context.cell(plan_.busy);
    int wanted = 0;
    for (; q < plan_.queues.size(); ++q) {
      for (int at = context.cell(plan_.queues[q].head); at != 0 && wanted < free; ++wanted) {
        at = context.cell(plan_.jobs[static_cast<std::size_t>(at) - 1].next);
      }
    }
    for (const TimerId call : plan_.calls) wanted -= context.pending(call) ? 1 : 0;
    for (const TimerId call : plan_.calls) {
      if (wanted <= 0) return;
      if (context.pending(call)) continue;
      context.start(call, plan_.response);
      --wanted;
    }
  }

  /// Who was interrupted has its part.
  bool needs_part(const Reading& r, const Job& job) const {
    return plan_.parts != kNone<CellId> && job.mode != kNone<ModeId> &&
           state(r, job) != WorkState::interrupted;
  }
  void order(Context& context) const {
    for (const TimerId order : plan_.orders) {
      if (context.pending(order)) continue;
      context.start(order, plan_.resupply);
      return;
    }
  }

  /// Interrupts the least urgent repair, if it is less urgent than queue q. Of equals the last
  /// of the list gives way.
  bool preempt_below(Context& context, std::size_t q) const {
    const auto first = static_cast<std::size_t>(context.cell(plan_.queues[q].head)) - 1;
    const Job* least = nullptr;
    for (const Job& job : plan_.jobs) {
      const WorkState now = state(context, job);
      if (now != WorkState::goes_on && now != WorkState::diagnosis) continue;
      // Somebody is finding out about it.
      if (now == WorkState::diagnosis && has_same_fault(job, first)) return false;
      if (least == nullptr || job.queue >= least->queue) least = &job;
    }
    if (least == nullptr || least->queue <= q) return false;
    if (state(context, *least) == WorkState::diagnosis) {  // to be begun anew
      context.cancel(least->prepared);
      become(context, *least, WorkState::unanswered);
    } else {
      context.repair_speed(least->mode, 0.0);
      become(context, *least, WorkState::interrupted);
    }
    context.set(plan_.busy, context.cell(plan_.busy) - 1);
    push_front(context, static_cast<std::size_t>(least - plan_.jobs.data()));
    return true;
  }

  // ---- The queue ----

  void push_back(Context& context, std::size_t i) const {
    const JobQueue& queue = plan_.queues[plan_.jobs[i].queue];
    const int number = static_cast<int>(i) + 1;
    const int tail = context.cell(queue.tail);
    context.set(tail == 0 ? queue.head : plan_.jobs[static_cast<std::size_t>(tail) - 1].next,
                number);
    context.set(queue.tail, number);
  }

  void push_front(Context& context, std::size_t i) const {
    const JobQueue& queue = plan_.queues[plan_.jobs[i].queue];
    const int number = static_cast<int>(i) + 1;
    context.set(plan_.jobs[i].next, context.cell(queue.head));
    context.set(queue.head, number);
    if (context.cell(queue.tail) == 0) context.set(queue.tail, number);
  }

  std::size_t pop_front(Context& context, std::size_t q) const {
    const auto i = static_cast<std::size_t>(context.cell(plan_.queues[q].head)) - 1;
    take_out(context, i);
    return i;
  }

  void take_out(Context& context, std::size_t i) const {
    const JobQueue& queue = plan_.queues[plan_.jobs[i].queue];
    const int number = static_cast<int>(i) + 1;
    const int next = context.cell(plan_.jobs[i].next);
    int before = 0;
    for (int at = context.cell(queue.head); at != number;) {
      before = at;
      at = context.cell(plan_.jobs[static_cast<std::size_t>(at) - 1].next);
    }
    context.set(before == 0 ? queue.head : plan_.jobs[static_cast<std::size_t>(before) - 1].next,
                next);
    if (next == 0) context.set(queue.tail, before);
    context.set(plan_.jobs[i].next, 0);
  }

  QueueingCrewPlan plan_;
  std::unordered_map<std::size_t, std::size_t> of_mode_;
  std::unordered_map<std::size_t, std::size_t> of_timer_;
  std::unordered_map<std::size_t, std::size_t> of_alarm_;
};

}  // namespace

std::string_view name_of(WorkState state) {
  switch (state) {
    case WorkState::unnoticed:
      return "unnoticed";
    case WorkState::unanswered:
      return "unanswered";
    case WorkState::diagnosis:
      return "diagnosis";
    default:
      return "repair";
  }
}

std::unique_ptr<const Reaction> queueing_crew(QueueingCrewPlan plan) {
  return std::make_unique<QueueingCrew>(std::move(plan));
}

}  // namespace nines
