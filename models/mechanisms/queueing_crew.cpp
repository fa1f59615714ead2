#include "models/mechanisms/queueing_crew.hpp"

#include <algorithm>
#include <unordered_map>

namespace nines {
namespace {

/// The reaction of a crew with the discipline `fcfs`, `priority` or `preemptive`.
class QueueingCrew final : public Reaction {
 public:
  explicit QueueingCrew(QueueingCrewPlan plan) : plan_(std::move(plan)) {
    for (std::size_t i = 0; i < plan_.jobs.size(); ++i) {
      const Job& job = plan_.jobs[i];
      if (job.mode != kNone<ModeId>) job_by_mode_[index(job.mode)] = i;
      if (job.false_alarm != kNone<CellId>) job_by_alarm_[index(job.false_alarm)] = i;
      for (const TimerId timer :
           {job.task_timer, job.follow_up_timer, job.notice_timer, job.diagnosis_timer}) {
        if (timer != kNone<TimerId>) job_by_timer_[index(timer)] = i;
      }
    }
  }

  void wake(Context& context, Wake why) const override {
    switch (why.by) {
      case Wake::By::mode: {
        // Wakes alternate between failure and repair. Use the job's phase to tell them apart,
        // because the mode may have failed again at this instant.
        const std::size_t i = job_by_mode_.at(why.id);
        phase_of(context, plan_.jobs[i]) == IncidentPhase::none ? open_job(context, i)
                                                                : close_job(context, i);
        break;
      }
      case Wake::By::timer_started:
        on_task_requested(context, job_by_timer_.at(why.id), TimerId(why.id));
        break;
      case Wake::By::timer_ended:
        if (plan_.jobs[job_by_timer_.at(why.id)].follow_up_timer == kNone<TimerId>) {
          close_job(context, job_by_timer_.at(why.id));
        } else {
          schedule_review(context);  // a follow-up task may still start at this instant
        }
        break;
      case Wake::By::cell:
        if (context.cell(CellId(why.id)) != 0) open_job(context, job_by_alarm_.at(why.id));
        break;
      case Wake::By::signal:
        for (std::size_t i = 0; i < plan_.jobs.size(); ++i) {
          const Job& job = plan_.jobs[i];
          if (why.is(job.alerted)) on_alert(context, i);
          if ((why.is(job.alerts_clear) || why.is(job.services_up)) &&
              is_evident_without_alert(context, job))
            schedule_review(context);
        }
        dispatch(context, false);  // only after all alerted jobs are queued
        break;
      case Wake::By::timer:
        on_timer(context, TimerId(why.id));
        break;
      default:
        break;
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_duration("time to notice", plan_.notice_delay);
    sources.add_duration("response", plan_.response_time);
    sources.add_duration("diagnosis", plan_.diagnosis_time);
    if (plan_.spares_in_stock == kNone<CellId>) {
      sources.is_deterministic = sources.durations.empty();
      return;
    }
    sources.add_duration("resupply", plan_.resupply_time);
    RandomSources::SpareStock stock{
        "empty spare stock", plan_.initial_spares, plan_.order_timers, plan_.resupply_time, {}};
    for (const Job& job : plan_.jobs) {
      if (job.mode != kNone<ModeId>) stock.used_by.push_back(job.mode);
    }
    sources.stocks.push_back(std::move(stock));
  }

 private:
  using Job = QueueingCrewPlan::Job;

  static IncidentPhase phase_of(const StateView& state, const Job& job) {
    return IncidentPhase(state.cell(job.phase));
  }
  static void set_phase(Context& context, const Job& job, IncidentPhase phase) {
    context.set(job.phase, static_cast<int>(phase));
  }

  void on_timer(Context& context, TimerId timer) const {
    const auto job_entry = job_by_timer_.find(index(timer));
    if (timer == plan_.review_timer) {
      review_jobs(context);
    } else if (job_entry == job_by_timer_.end() && !plan_.response_timers.empty() &&
               timer == plan_.off_duty_timer) {
      context.set(plan_.just_freed_count, 0);
    } else if (job_entry == job_by_timer_.end()) {
      const bool has_responded =
          std::count(plan_.response_timers.begin(), plan_.response_timers.end(), timer) > 0;
      if (!has_responded)
        context.set(plan_.spares_in_stock, context.cell(plan_.spares_in_stock) + 1);
      dispatch(context, has_responded);
    } else if (timer == plan_.jobs[job_entry->second].notice_timer) {
      enqueue(context, job_entry->second);
      dispatch(context, false);
    } else {
      start_work(context, job_entry->second);
      dispatch(context, false);  // a more urgent job with the same fault may have waited for this
    }
  }

  // ---- Life cycle of a job ----

  void on_task_requested(Context& context, std::size_t i, TimerId timer) const {
    const Job& job = plan_.jobs[i];
    const IncidentPhase phase = phase_of(context, job);
    const bool is_follow_up = timer == job.follow_up_timer;
    if (is_follow_up && phase == IncidentPhase::in_progress) {
      context.set_speed(timer, 1.0);
      return;
    }
    // Pause the timer until an operator starts. An earlier task may have ended at this instant.
    context.set_speed(timer, 0.0);
    if (!is_follow_up) {
      if (phase != IncidentPhase::none) close_job(context, i);
      open_job(context, i);
    } else if (phase == IncidentPhase::none || phase == IncidentPhase::unnoticed) {
      enqueue(context, i);
      dispatch(context, false);
    }
  }

  /// Returns true if an unnoticed job causes harm that no alert condition covers. Operators then
  /// learn of the job without an alert.
  static bool is_evident_without_alert(const StateView& state, const Job& job) {
    return job.alerts_clear != kNone<SignalId> &&
           phase_of(state, job) == IncidentPhase::unnoticed && state.value(job.alerts_clear) &&
           (job.services_up == kNone<SignalId> || !state.value(job.services_up));
  }
  /// Schedules `review_jobs` for the end of this instant, when alerts and follow-ups have settled.
  void schedule_review(Context& context) const {
    if (!context.is_pending(plan_.review_timer))
      context.start(plan_.review_timer, plan_.zero_delay);
  }
  void review_jobs(Context& context) const {
    for (std::size_t i = 0; i < plan_.jobs.size(); ++i) {
      const Job& job = plan_.jobs[i];
      if (is_evident_without_alert(context, job)) enqueue(context, i);
      const bool is_finished =
          job.follow_up_timer != kNone<TimerId> && phase_of(context, job) != IncidentPhase::none &&
          !context.is_pending(job.task_timer) && !context.is_pending(job.follow_up_timer);
      if (is_finished) close_job(context, i);
    }
    dispatch(context, false);
  }

  void open_job(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (job.alerted == kNone<SignalId> || context.value(job.alerted)) {
      enqueue(context, i);
      dispatch(context, false);
      return;
    }
    set_phase(context, job, IncidentPhase::unnoticed);
    if (plan_.notice_delay != kNone<DistributionId>)
      context.start(job.notice_timer, plan_.notice_delay);
    if (is_evident_without_alert(context, job)) schedule_review(context);
  }

  void on_alert(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (phase_of(context, job) == IncidentPhase::unnoticed && context.value(job.alerted)) {
      enqueue(context, i);
    }
  }

  void enqueue(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (job.notice_timer != kNone<TimerId>) context.cancel(job.notice_timer);
    set_phase(context, job, IncidentPhase::awaiting_response);
    push_back(context, i);
    if (job.mode != kNone<ModeId>) order_spare(context);
  }

  void assign_operator(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    if (needs_spare(context, job))
      context.set(plan_.spares_in_stock, context.cell(plan_.spares_in_stock) - 1);
    context.set(plan_.busy_count, context.cell(plan_.busy_count) + 1);
    if (phase_of(context, job) == IncidentPhase::interrupted) {
      context.set_repair_speed(job.mode, 1.0);
      set_phase(context, job, IncidentPhase::in_progress);
    } else if (plan_.diagnosis_time != kNone<DistributionId> && !is_diagnosed(context, job)) {
      set_phase(context, job, IncidentPhase::diagnosis);
      context.start(job.diagnosis_timer, plan_.diagnosis_time);
    } else {
      start_work(context, i);
    }
  }

  /// Returns true if a job with the same fault has been diagnosed, so this job needs no diagnosis.
  bool is_diagnosed(const StateView& state, const Job& job) const {
    if (job.diagnosed == kNone<CellId>) return false;
    return state.cell(job.diagnosed) != 0 ||
           std::any_of(
               job.same_fault_jobs.begin(), job.same_fault_jobs.end(), [&](std::size_t other) {
                 const IncidentPhase phase = phase_of(state, plan_.jobs[other]);
                 return phase == IncidentPhase::in_progress || phase == IncidentPhase::interrupted;
               });
  }
  void share_diagnosis(Context& context, const Job& job) const {
    for (const std::size_t other : job.same_fault_jobs) {
      const Job& related = plan_.jobs[other];
      if (phase_of(context, related) != IncidentPhase::none) context.set(related.diagnosed, 1);
    }
  }
  static bool has_same_fault(const Job& job, std::size_t other) {
    return std::count(job.same_fault_jobs.begin(), job.same_fault_jobs.end(), other) > 0;
  }

  void start_work(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    set_phase(context, job, IncidentPhase::in_progress);
    share_diagnosis(context, job);
    if (job.mode != kNone<ModeId>) {
      context.start_repair(job.mode);
    } else if (job.task_timer != kNone<TimerId>) {
      context.set_speed(job.task_timer, 1.0);
      if (job.follow_up_timer != kNone<TimerId>) context.set_speed(job.follow_up_timer, 1.0);
    } else {
      context.set(job.false_alarm, 0);
      close_job(context, i);
    }
  }

  void close_job(Context& context, std::size_t i) const {
    const Job& job = plan_.jobs[i];
    const IncidentPhase old_phase = phase_of(context, job);
    for (const TimerId timer : {job.notice_timer, job.diagnosis_timer}) {
      if (timer != kNone<TimerId>) context.cancel(timer);
    }
    if (old_phase == IncidentPhase::awaiting_response) remove_from_queue(context, i);
    set_phase(context, job, IncidentPhase::none);
    if (job.diagnosed != kNone<CellId>) context.set(job.diagnosed, 0);
    if (old_phase == IncidentPhase::unnoticed || old_phase == IncidentPhase::awaiting_response ||
        old_phase == IncidentPhase::none)
      return;
    context.set(plan_.busy_count, context.cell(plan_.busy_count) - 1);
    if (!plan_.response_timers.empty()) {
      context.set(plan_.just_freed_count, context.cell(plan_.just_freed_count) + 1);
      if (!context.is_pending(plan_.off_duty_timer))
        context.start(plan_.off_duty_timer, plan_.zero_delay);
    }
    dispatch(context, false);
  }

  /// Assigns operators to queued jobs, most urgent first. `has_responded` is true if an operator
  /// has just answered a call.
  void dispatch(Context& context, bool has_responded) const {
    const bool responds_at_once = plan_.response_timers.empty();
    for (std::size_t q = 0; q < plan_.queues.size(); ++q) {
      while (context.cell(plan_.queues[q].head) != 0) {
        const auto first = static_cast<std::size_t>(context.cell(plan_.queues[q].head)) - 1;
        if (needs_spare(context, plan_.jobs[first]) && context.cell(plan_.spares_in_stock) == 0)
          return;
        const bool all_busy = context.cell(plan_.busy_count) == plan_.size;
        if (all_busy && !(q < plan_.preempting_queues && preempt_below(context, q))) return;
        if (!all_busy && !has_responded && !responds_at_once) {
          const int just_freed = context.cell(plan_.just_freed_count);
          if (just_freed == 0) {
            call_operators(context, q);
            return;
          }
          context.set(plan_.just_freed_count, just_freed - 1);
        }
        assign_operator(context, pop_front(context, q));
        if (!all_busy) has_responded = false;
      }
    }
  }

  /// Calls one free operator for each job in queue `q` and later queues, less the pending calls.
  void call_operators(Context& context, std::size_t q) const {
    const int free_operators = plan_.size - context.cell(plan_.busy_count);
    int calls_needed = 0;
    for (; q < plan_.queues.size(); ++q) {
      for (int job_number = context.cell(plan_.queues[q].head);
           job_number != 0 && calls_needed < free_operators; ++calls_needed) {
        job_number =
            context.cell(plan_.jobs[static_cast<std::size_t>(job_number) - 1].next_in_queue);
      }
    }
    for (const TimerId timer : plan_.response_timers)
      calls_needed -= context.is_pending(timer) ? 1 : 0;
    for (const TimerId timer : plan_.response_timers) {
      if (calls_needed <= 0) return;
      if (context.is_pending(timer)) continue;
      context.start(timer, plan_.response_time);
      --calls_needed;
    }
  }

  /// Returns true if the job takes a part from stock. An interrupted repair already has its part.
  bool needs_spare(const StateView& state, const Job& job) const {
    return plan_.spares_in_stock != kNone<CellId> && job.mode != kNone<ModeId> &&
           phase_of(state, job) != IncidentPhase::interrupted;
  }
  void order_spare(Context& context) const {
    for (const TimerId timer : plan_.order_timers) {
      if (context.is_pending(timer)) continue;
      context.start(timer, plan_.resupply_time);
      return;
    }
  }

  /// Interrupts the least urgent running job if it is less urgent than queue `q`; ties go to the
  /// last job in the plan. Returns true if a job was interrupted.
  bool preempt_below(Context& context, std::size_t q) const {
    const auto first = static_cast<std::size_t>(context.cell(plan_.queues[q].head)) - 1;
    const Job* least_urgent = nullptr;
    for (const Job& job : plan_.jobs) {
      const IncidentPhase phase = phase_of(context, job);
      if (phase != IncidentPhase::in_progress && phase != IncidentPhase::diagnosis) continue;
      // Do not interrupt the diagnosis of the waiting job's own fault.
      if (phase == IncidentPhase::diagnosis && has_same_fault(job, first)) return false;
      if (least_urgent == nullptr || job.queue >= least_urgent->queue) least_urgent = &job;
    }
    if (least_urgent == nullptr || least_urgent->queue <= q) return false;
    // An interrupted diagnosis starts over later; an interrupted repair resumes.
    if (phase_of(context, *least_urgent) == IncidentPhase::diagnosis) {
      context.cancel(least_urgent->diagnosis_timer);
      set_phase(context, *least_urgent, IncidentPhase::awaiting_response);
    } else {
      context.set_repair_speed(least_urgent->mode, 0.0);
      set_phase(context, *least_urgent, IncidentPhase::interrupted);
    }
    context.set(plan_.busy_count, context.cell(plan_.busy_count) - 1);
    push_front(context, static_cast<std::size_t>(least_urgent - plan_.jobs.data()));
    return true;
  }

  // ---- Queue operations ----

  void push_back(Context& context, std::size_t i) const {
    const JobQueue& queue = plan_.queues[plan_.jobs[i].queue];
    const int number = static_cast<int>(i) + 1;
    const int tail = context.cell(queue.tail);
    context.set(
        tail == 0 ? queue.head : plan_.jobs[static_cast<std::size_t>(tail) - 1].next_in_queue,
        number);
    context.set(queue.tail, number);
  }

  void push_front(Context& context, std::size_t i) const {
    const JobQueue& queue = plan_.queues[plan_.jobs[i].queue];
    const int number = static_cast<int>(i) + 1;
    context.set(plan_.jobs[i].next_in_queue, context.cell(queue.head));
    context.set(queue.head, number);
    if (context.cell(queue.tail) == 0) context.set(queue.tail, number);
  }

  std::size_t pop_front(Context& context, std::size_t q) const {
    const auto i = static_cast<std::size_t>(context.cell(plan_.queues[q].head)) - 1;
    remove_from_queue(context, i);
    return i;
  }

  void remove_from_queue(Context& context, std::size_t i) const {
    const JobQueue& queue = plan_.queues[plan_.jobs[i].queue];
    const int number = static_cast<int>(i) + 1;
    const int next = context.cell(plan_.jobs[i].next_in_queue);
    int previous = 0;
    for (int job_number = context.cell(queue.head); job_number != number;) {
      previous = job_number;
      job_number = context.cell(plan_.jobs[static_cast<std::size_t>(job_number) - 1].next_in_queue);
    }
    context.set(previous == 0 ? queue.head
                              : plan_.jobs[static_cast<std::size_t>(previous) - 1].next_in_queue,
                next);
    if (next == 0) context.set(queue.tail, previous);
    context.set(plan_.jobs[i].next_in_queue, 0);
  }

  QueueingCrewPlan plan_;
  std::unordered_map<std::size_t, std::size_t> job_by_mode_;
  std::unordered_map<std::size_t, std::size_t> job_by_timer_;
  std::unordered_map<std::size_t, std::size_t> job_by_alarm_;
};

}  // namespace

std::string_view phase_name(IncidentPhase phase) {
  switch (phase) {
    case IncidentPhase::unnoticed:
      return "unnoticed";
    case IncidentPhase::awaiting_response:
      return "unanswered";
    case IncidentPhase::diagnosis:
      return "diagnosis";
    default:
      return "repair";
  }
}

std::unique_ptr<const Reaction> make_queueing_crew(QueueingCrewPlan plan) {
  return std::make_unique<QueueingCrew>(std::move(plan));
}

}  // namespace nines
