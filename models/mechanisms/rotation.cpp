#include "models/mechanisms/rotation.hpp"

#include <algorithm>

namespace nines {
namespace {

class RotationTracker final : public Reaction {
 public:
  using Plan = RotationPlan;

  explicit RotationTracker(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    const bool not_leaving =
        plan_.not_leaving == kNone<SignalId> || context.value(plan_.not_leaving);
    const bool is_healthy = context.value(plan_.is_healthy) && not_leaving;
    const bool was_in_rotation = context.cell(plan_.in_rotation) != 0;
    if (!not_leaving && context.cell(plan_.drain_announced) != 0) {
      on_announced_drain(context);
    } else if (why.is(plan_.detection_timer) ||
               (plan_.error_limit_timer != kNone<TimerId> && why.is(plan_.error_limit_timer))) {
      cancel_detection(context);
      context.set(plan_.in_rotation, 0);
      context.add_reward(plan_.detections, {});
      if (plan_.ejection_time != kNone<DistributionId>)
        context.start(plan_.mark_up_timer, plan_.ejection_time);
    } else if (why.is(plan_.false_alarm_timer)) {
      context.set(plan_.in_rotation, 0);
      context.set(plan_.last_sign, kFalseAlarm);
      context.add_reward(plan_.false_alarms, {});
      context.start(plan_.mark_up_timer, plan_.false_alarm_duration);
    } else if (why.is(plan_.mark_up_timer)) {
      if (is_healthy) context.set(plan_.in_rotation, 1);  // otherwise the probing request failed
    } else if (is_healthy) {
      on_healthy(context);
    } else {
      on_unhealthy(context, not_leaving);
    }
    const bool in_rotation = context.cell(plan_.in_rotation) != 0;
    context.set(plan_.no_undetected_failure, in_rotation && !is_healthy ? 0 : 1);
    context.set(plan_.no_undetected_recovery, !in_rotation && is_healthy ? 0 : 1);
    if (plan_.retries.gets_requests != kNone<CellId>)
      update_retries(context, was_in_rotation, in_rotation, is_healthy);
    if (plan_.false_alarm_interval == kNone<DistributionId>) return;
    if (!is_healthy || !in_rotation) {
      context.cancel(plan_.false_alarm_timer);
    } else if (!context.is_pending(plan_.false_alarm_timer)) {
      context.start(plan_.false_alarm_timer, plan_.false_alarm_interval);
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_durations("detection", plan_.mark_down_delays);
    for (const auto& delays : plan_.error_limit_delays) sources.add_durations("detection", delays);
    sources.add_durations("return to rotation", plan_.mark_up_delays);
    sources.add_durations("return to rotation",
                          std::array{plan_.ejection_time, plan_.false_alarm_duration});
    if (plan_.retries.gets_requests != kNone<CellId>)
      sources.add_durations("retries", plan_.retries.retry_times);
    if (plan_.false_alarm_interval != kNone<DistributionId>)
      sources.triggers.push_back(
          {plan_.false_alarm_timer, plan_.false_alarm_interval, {plan_.false_alarm_duration}});
  }

 private:
  void cancel_detection(Context& context) const {
    context.cancel(plan_.detection_timer);
    if (plan_.error_limit_timer != kNone<TimerId>) context.cancel(plan_.error_limit_timer);
  }

  /// Updates `gets_requests`. A request fails only at its last try, so retries are modelled as if
  /// requests reached the member later by the retry time.
  void update_retries(Context& context, bool was_in_rotation, bool in_rotation,
                      bool is_healthy) const {
    const RotationPlan::RetryPlan& retries = plan_.retries;
    const auto sign_index = static_cast<std::size_t>(context.cell(plan_.last_sign));
    const DistributionId retry_time =
        sign_index < kSignCount ? retries.retry_times[sign_index] : kNone<DistributionId>;
    const bool failure_begins = !is_healthy && context.cell(retries.is_failing) == 0;
    context.set(retries.is_failing, is_healthy ? 0 : 1);
    if (is_healthy) {
      context.cancel(retries.first_retry_timer);
      context.cancel(retries.last_retry_timer);
    } else if (retry_time != kNone<DistributionId>) {
      if (failure_begins && in_rotation) context.start(retries.first_retry_timer, retry_time);
      if (was_in_rotation && !in_rotation && !retries.redispatch_once_down)
        context.start(retries.last_retry_timer, retry_time);
    }
    const bool is_targeted = in_rotation || context.is_pending(retries.last_retry_timer);
    context.set(retries.gets_requests,
                is_targeted && !context.is_pending(retries.first_retry_timer) ? 1 : 0);
  }

  /// Takes the member out of rotation before it stops, so there is no failure to detect.
  void on_announced_drain(Context& context) const {
    context.cancel(plan_.mark_up_timer);
    cancel_detection(context);
    context.set(plan_.last_sign, kAnnounced);
    context.set(plan_.in_rotation, 0);
  }

  void on_unhealthy(Context& context, bool not_leaving) const {
    // An ejected member is probed after `ejection_time`, even if it fails again meanwhile.
    if (plan_.ejection_time == kNone<DistributionId>) context.cancel(plan_.mark_up_timer);
    // A member that is shutting down refuses health checks.
    const ObservedSign sign =
        not_leaving ? plan_.sign_classifier.classify(context, context.value(plan_.usable))
                    : ObservedSign::refused;
    const auto sign_index = static_cast<std::size_t>(sign);
    const int last_sign = context.cell(plan_.last_sign);
    if (last_sign != static_cast<int>(sign_index)) {
      if (!plan_.detection_clock.try_rescale(context, plan_.detection_timer, last_sign,
                                             static_cast<int>(sign_index))) {
        context.cancel(plan_.detection_timer);
      }
      if (plan_.error_limit_timer != kNone<TimerId>) context.cancel(plan_.error_limit_timer);
    }
    context.set(plan_.last_sign, static_cast<int>(sign_index));
    if (context.cell(plan_.in_rotation) != 0 &&
        plan_.mark_down_delays[sign_index] != kNone<DistributionId> &&
        !context.is_pending(plan_.detection_timer)) {
      context.start(plan_.detection_timer, plan_.mark_down_delays[sign_index]);
      plan_.detection_clock.on_started(context);
    }
    if (plan_.error_limit_timer == kNone<TimerId> || context.cell(plan_.in_rotation) == 0) return;
    const auto rotation_size = static_cast<std::size_t>(
        std::count_if(plan_.rotation_cells.begin(), plan_.rotation_cells.end(),
                      [&](CellId rotation_cell) { return context.cell(rotation_cell) != 0; }));
    const DistributionId delay = plan_.error_limit_delays[rotation_size - 1][sign_index];
    if (delay != kNone<DistributionId> && !context.is_pending(plan_.error_limit_timer)) {
      context.start(plan_.error_limit_timer, delay);
    }
  }

  void on_healthy(Context& context) const {
    cancel_detection(context);
    if (context.cell(plan_.in_rotation) != 0 || context.is_pending(plan_.mark_up_timer)) return;
    const auto last_sign = static_cast<std::size_t>(context.cell(plan_.last_sign));
    if (last_sign >= kSignCount) {
      context.start(plan_.mark_up_timer,
                    plan_.mark_up_delays[static_cast<std::size_t>(ObservedSign::refused)]);
    } else if (const double cycle_s = plan_.check_cycle_s[last_sign]; cycle_s > 0) {
      const TimerId cycle_timer = plan_.ejection_time == kNone<DistributionId>
                                      ? plan_.detection_timer
                                      : plan_.mark_up_timer;
      context.start_in_phase(plan_.mark_up_timer, plan_.mark_up_delays[last_sign], cycle_timer,
                             cycle_s);
    } else {
      context.start(plan_.mark_up_timer, plan_.mark_up_delays[last_sign]);
    }
  }

  Plan plan_;
};

class FailoverPause final : public Reaction {
 public:
  using Plan = FailoverPausePlan;
  explicit FailoverPause(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.is(plan_.pause_timer)) {
      context.add_reward(plan_.failovers_completed, {});
      end_pause(context);
    }
    bool member_lost = false;
    bool any_healthy = false;
    for (std::size_t m = 0; m < plan_.in_rotation.size(); ++m) {
      const bool in_rotation = context.value(plan_.in_rotation[m]);
      member_lost = member_lost || (!in_rotation && context.cell(plan_.was_in_rotation[m]) != 0);
      any_healthy = any_healthy || context.value(plan_.is_healthy[m]);
      context.set(plan_.was_in_rotation[m], in_rotation ? 1 : 0);
    }
    const bool is_paused = context.is_pending(plan_.pause_timer);
    if (is_paused && !any_healthy) {  // no member is left to take over
      context.cancel(plan_.pause_timer);
      context.add_reward(plan_.failovers_aborted, {});
      end_pause(context);
    } else if (member_lost && any_healthy) {
      if (is_paused) {  // another member failed: restart the failover
        context.cancel(plan_.pause_timer);
        context.add_reward(plan_.failovers_aborted, {});
        end_pause(context);
      }
      context.add_reward(plan_.failovers_started, {});
      const double probabilities[] = {plan_.automatic_probability,
                                      1.0 - plan_.automatic_probability};
      const bool is_manual =
          plan_.automatic_probability < 1.0 && context.choose(probabilities) == 1;
      context.set(is_manual ? plan_.not_awaiting_operator : plan_.not_failing_over, 0);
      context.start(plan_.pause_timer,
                    is_manual ? plan_.manual_failover_time : plan_.failover_time);
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_duration("failover", plan_.failover_time);
    sources.add_duration("manual failover", plan_.manual_failover_time);
    sources.add_adverse_outcome(
        {"manual failover", 1.0 - plan_.automatic_probability, {plan_.manual_failover_time}});
  }

 private:
  void end_pause(Context& context) const {
    context.set(plan_.not_failing_over, 1);
    context.set(plan_.not_awaiting_operator, 1);
  }

  Plan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_rotation_tracker(RotationPlan plan) {
  return std::make_unique<RotationTracker>(std::move(plan));
}

std::unique_ptr<const Reaction> make_failover_pause(FailoverPausePlan plan) {
  return std::make_unique<FailoverPause>(std::move(plan));
}

}  // namespace nines
