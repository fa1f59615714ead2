#include "models/mechanisms/alerts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

#include "engine/random/composed.hpp"

namespace nines {
namespace {

/// Returns true if all dependencies of the monitoring are up. Otherwise no alert is seen or sent.
bool monitoring_is_up(const StateView& state, const std::vector<SignalId>& dependencies) {
  return std::ranges::all_of(dependencies,
                             [&](SignalId dependency) { return state.value(dependency); });
}

/// A Prometheus alerting rule for one target. Scrapes and rule evaluations each follow a fixed
/// schedule. The alert fires when the rule has held at every evaluation for the `for` duration. If
/// a sample expires before the next one arrives, the rule stops holding.
class AlertingRule final : public Reaction {
 public:
  enum RuleState { kInactive = 0, kPending = 1, kFiring = 2 };
  /// The timing of scrapes and evaluations, shared by all targets of an alert.
  struct RuleTimes {
    DistributionId sample_delay{};
    DistributionId slow_sample_delay{};
    /// The delay until the first good sample after timeouts, when a scrape may be in flight.
    DistributionId recovery_sample_delay{};
    DistributionId sample_lifetime{};
    /// `lookback` - `timeout`, because a sample bears the time at which its scrape began.
    DistributionId slow_sample_lifetime{};
    DistributionId evaluation_delay{};
    DistributionId pending_time{};
    bool fires_at_once = false;    ///< the pending time is 0
    bool has_sample_gaps = false;  ///< a sample expires before the next scrape
  };
  struct Plan {
    AlertCondition condition;
    std::vector<SignalId> dependencies;
    CellId condition_met{};     ///< the true condition, whether or not it was sampled
    CellId last_sample_bad{};   ///< the last sample met the condition and has not expired
    CellId last_sample_slow{};  ///< the last scrape ended in a timeout
    CellId rule_state{};        ///< a `RuleState`
    // The timers are listed in the order in which they fire when due at the same instant.
    TimerId sample_timer{};
    TimerId expiry_timer = kNone<TimerId>;  ///< expiry of a bad sample; kNone: no sample gaps
    TimerId evaluation_timer{};
    TimerId pending_timer{};
    RuleTimes times;
  };
  explicit AlertingRule(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    const bool bad = plan_.condition.is_met(context);
    context.set(plan_.condition_met, bad ? 1 : 0);
    if (!monitoring_is_up(context, plan_.dependencies)) {
      for (const TimerId timer : {plan_.sample_timer, plan_.evaluation_timer, plan_.pending_timer})
        context.cancel(timer);
      cancel_expiry(context);
      context.set(plan_.last_sample_bad, 0);
      context.set(plan_.rule_state, kInactive);
      return;
    }
    if (why.is(plan_.sample_timer)) {
      const bool slow = bad && scrape_times_out(context);
      context.set(plan_.last_sample_slow, slow ? 1 : 0);
      record_sample(context, bad);
      cancel_expiry(context);
      if (bad && plan_.expiry_timer != kNone<TimerId>) {
        context.start(plan_.expiry_timer,
                      slow ? plan_.times.slow_sample_lifetime : plan_.times.sample_lifetime);
      }
    } else if (plan_.expiry_timer != kNone<TimerId> && why.is(plan_.expiry_timer)) {
      record_sample(context, false);
    } else if (why.is(plan_.evaluation_timer)) {
      evaluate_rule(context);
    } else if (why.is(plan_.pending_timer)) {
      context.set(plan_.rule_state, kFiring);
    }
    schedule_sample(context, bad);
  }

  void declare_randomness(RandomSources& sources) const override {
    // These delays follow the clock. They are random only under `--memoryless`.
    const RuleTimes& times = plan_.times;
    sources.add_durations(
        "alert delay",
        std::array{times.sample_delay, times.slow_sample_delay, times.recovery_sample_delay,
                   times.sample_lifetime, times.slow_sample_lifetime, times.evaluation_delay,
                   times.pending_time});
  }

 private:
  /// Returns true if the target does not answer at all: its host or rack is down, or it hangs.
  bool scrape_times_out(const StateView& state) const {
    if (plan_.condition.up == kNone<SignalId>) return false;
    return state.value(plan_.condition.up) ||
           std::ranges::any_of(plan_.condition.timeout_modes,
                               [&](ModeId mode) { return state.has_failed(mode); });
  }

  void record_sample(Context& context, bool bad) const {
    context.set(plan_.last_sample_bad, bad ? 1 : 0);
    const bool state_will_change = bad == (context.cell(plan_.rule_state) == kInactive);
    if (state_will_change && !context.is_pending(plan_.evaluation_timer)) {
      context.start(plan_.evaluation_timer, plan_.times.evaluation_delay);
    }
  }
  void cancel_expiry(Context& context) const {
    if (plan_.expiry_timer != kNone<TimerId>) context.cancel(plan_.expiry_timer);
  }

  /// Schedules the next scrape, but only if its result would differ from the last sample.
  void schedule_sample(Context& context, bool bad) const {
    const bool differs = bad != (context.cell(plan_.last_sample_bad) != 0);
    if (!differs) {
      context.cancel(plan_.sample_timer);
    } else if (!context.is_pending(plan_.sample_timer)) {
      const bool slow = bad && scrape_times_out(context);
      const bool was_slow = !bad && context.cell(plan_.last_sample_slow) != 0;
      context.start(plan_.sample_timer, slow       ? plan_.times.slow_sample_delay
                                        : was_slow ? plan_.times.recovery_sample_delay
                                                   : plan_.times.sample_delay);
    }
  }

  void evaluate_rule(Context& context) const {
    const bool bad = context.cell(plan_.last_sample_bad) != 0;
    if (!bad) {
      context.cancel(plan_.pending_timer);
      context.set(plan_.rule_state, kInactive);
    } else if (context.cell(plan_.rule_state) == kInactive) {
      context.set(plan_.rule_state, plan_.times.fires_at_once ? kFiring : kPending);
      if (!plan_.times.fires_at_once) context.start(plan_.pending_timer, plan_.times.pending_time);
    }
  }

  Plan plan_;
};

/// Groups the firing rules of one alert into notifications, as Alertmanager does.
class AlertNotifier final : public Reaction {
 public:
  enum NotificationState { kNotSent = 0, kIgnored = 1, kAcknowledged = 2 };
  struct Plan {
    struct RuleCells {
      CellId rule_state{};
      CellId notification{};
    };
    std::vector<RuleCells> rules;
    std::vector<SignalId> dependencies;
    TimerId group_wait_timer{};  ///< runs until the first notification of a group
    TimerId group_interval_timer{};
    DistributionId group_wait{};
    DistributionId group_interval{};
    CellId intervals_since_sent{};  ///< group intervals since the last notification
    int repeat_intervals = 1;       ///< `repeat_interval` in group intervals; 1 if none is ignored
    double ignore_probability = 0.0;
    CellId false_alarm = kNone<CellId>;
    TimerId false_alarm_timer = kNone<TimerId>;
    DistributionId false_alarm_interval = kNone<DistributionId>;
  };
  explicit AlertNotifier(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin ||
        (why.by == Wake::By::timer && why.is(plan_.false_alarm_timer))) {
      if (why.by == Wake::By::timer && monitoring_is_up(context, plan_.dependencies))
        context.set(plan_.false_alarm, 1);
      if (plan_.false_alarm_timer != kNone<TimerId>)
        context.start(plan_.false_alarm_timer, plan_.false_alarm_interval);
      return;
    }
    if (!monitoring_is_up(context, plan_.dependencies)) {
      context.cancel(plan_.group_wait_timer);
      context.cancel(plan_.group_interval_timer);
      for (const Plan::RuleCells& rule : plan_.rules) context.set(rule.notification, kNotSent);
      return;
    }
    for (const Plan::RuleCells& rule : plan_.rules) {  // a rule that fires again is notified again
      if (why.is(rule.rule_state) && is_firing(context, rule))
        context.set(rule.notification, kNotSent);
    }
    if (why.is(plan_.group_wait_timer) || why.is(plan_.group_interval_timer)) {
      send_notification(context);
    } else if (!context.is_pending(plan_.group_wait_timer) &&
               !context.is_pending(plan_.group_interval_timer) && any_firing(context)) {
      context.set(plan_.intervals_since_sent, 0);
      context.start(plan_.group_wait_timer, plan_.group_wait);
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_durations("alert delay", std::array{plan_.group_wait, plan_.group_interval});
    sources.add_adverse_outcome(
        {"ignored alert", plan_.ignore_probability,
         std::vector(static_cast<std::size_t>(std::min(plan_.repeat_intervals, 1000)),
                     plan_.group_interval)});
    if (plan_.false_alarm_timer != kNone<TimerId>)
      sources.triggers.push_back({plan_.false_alarm_timer, plan_.false_alarm_interval});
  }

 private:
  static bool is_firing(const StateView& state, const Plan::RuleCells& rule) {
    return state.cell(rule.rule_state) == AlertingRule::kFiring;
  }
  bool any_firing(const StateView& state) const {
    return std::ranges::any_of(plan_.rules,
                               [&](const Plan::RuleCells& rule) { return is_firing(state, rule); });
  }

  void send_notification(Context& context) const {
    const int intervals_since_sent =
        std::min(context.cell(plan_.intervals_since_sent) + 1, plan_.repeat_intervals);
    bool should_send = intervals_since_sent == plan_.repeat_intervals;
    for (const Plan::RuleCells& rule : plan_.rules) {
      should_send =
          should_send || (is_firing(context, rule) && context.cell(rule.notification) == kNotSent);
    }
    for (const Plan::RuleCells& rule : plan_.rules) {
      if (!is_firing(context, rule)) {
        context.set(rule.notification, kNotSent);
      } else if (should_send && context.cell(rule.notification) != kAcknowledged) {
        const std::array weights{plan_.ignore_probability, 1.0 - plan_.ignore_probability};
        const bool acknowledged = plan_.ignore_probability == 0.0 || context.choose(weights) == 1;
        context.set(rule.notification, acknowledged ? kAcknowledged : kIgnored);
      }
    }
    context.set(plan_.intervals_since_sent, should_send ? 0 : intervals_since_sent);
    if (any_firing(context)) context.start(plan_.group_interval_timer, plan_.group_interval);
  }

  Plan plan_;
};

/// Returns the offset of rule evaluations from scrapes. It places evaluations midway between
/// scrapes, so that the wait from a scrape to the next evaluation has its average value.
double evaluation_offset_s(double scrape_s, double evaluation_s) {
  const auto ms = [](double s) { return std::max(1LL, std::llround(s * 1000.0)); };
  return 0.5 * static_cast<double>(std::gcd(ms(scrape_s), ms(evaluation_s))) / 1000.0;
}

}  // namespace

bool AlertCondition::is_met(const StateView& state) const {
  if (missing_writes != kNone<CellId>) return state.cell(missing_writes) != 0;
  if (is_healthy == kNone<SignalId>) return exceeds_threshold(state);
  return !state.value(is_healthy) &&
         std::ranges::all_of(expected_up, [&](SignalId signal) { return state.value(signal); });
}

std::shared_ptr<const MapSchema> alert_schema() {
  const auto duration_key = [](const char* key, const char* default_text, const char* source,
                               const char* help) {
    return quantity(key, Dimension::duration, help).by_default(default_text, source).above_zero();
  };
  const auto fraction_key = [](const char* key, const char* help) {
    return quantity(key, Dimension::fraction, help);
  };
  static const auto schema = std::make_shared<const MapSchema>(MapSchema{
      "alert",
      "What monitoring watches, and whom it tells.",
      {names("watches", "component, group, domain or service",
             "Components, groups, domains or services that the alert watches. It fires while one "
             "is down.")
           .required(),
       crew_name("calls", "Name of the crew that is told, one of `crews`."),
       quantity("latency_above", Dimension::duration,
                "Mean time of a request above which the alert fires, in place of being down; of "
                "services.")
           .above_zero(),
       fraction_key("failing_above",
                    "Share of failing requests above which it fires; of services."),
       fraction_key("utilisation_above",
                    "Share of the capacity of its members above which it fires; of groups."),
       quantity("lag_above", Dimension::duration,
                "How far a copy may be behind before it fires; of groups that store writes.")
           .above_zero(),
       quantity("for", Dimension::duration, "Time for which all of that must last.")
           .by_default("0s", "Prometheus 3.14, rules"),
       names("needs", "component, group or domain",
             "Components, groups or domains without which no alert is seen or sent: monitoring is "
             "one more thing that can be down."),
       fraction_key(
           "ignored",
           "Share of the notices on which nobody acts, ignored or silenced. The next one comes "
           "after `repeat_interval`.")
           .by_default("0 %", "each is acted on"),
       random_time("false_alarms",
                   "Time from one notice without a cause to the next. A person who looks into a "
                   "false alarm is busy. Default: there are none."),
       duration_key("scrape", "1min", "Prometheus 3.14, scrape_interval",
                    "Time from one sample to the next."),
       quantity("timeout", Dimension::duration,
                "Time after which a sample that does not come counts as a failure.")
           .by_default("10s", "Prometheus 3.14, scrape_timeout"),
       duration_key(
           "lookback", "5min", "Prometheus 3.14, query.lookback-delta",
           "Time for which a sample counts. If the next one comes later, the alert ends meanwhile, "
           "and `for` begins anew."),
       duration_key("evaluation", "1min", "Prometheus 3.14, evaluation_interval",
                    "Time from one look at the samples to the next."),
       quantity("group_wait", Dimension::duration, "Time until the first notice is sent.")
           .by_default("30s", "Alertmanager 0.32, group_wait"),
       duration_key("group_interval", "5min", "Alertmanager 0.32, group_interval",
                    "Time from one notice to the next while some of those watched are down."),
       duration_key("repeat_interval", "4h", "Alertmanager 0.32, repeat_interval",
                    "Time after which the same notice is sent again.")}});
  return schema;
}

namespace {

AlertingRule::RuleTimes make_rule_times(const Settings& alert, ModelBuilder& model) {
  const double scrape_s = alert.number("scrape");
  const double timeout_s = std::min(alert.number("timeout"), 0.999 * scrape_s);
  const double lookback_s = alert.number("lookback");
  const double evaluation_s = alert.number("evaluation");
  const double pending_s = pending_duration_s(alert);
  const DistributionPtr sample = until_next_window(scrape_s);
  AlertingRule::RuleTimes times;
  times.sample_delay = model.add_distribution(sample);
  times.slow_sample_delay = model.add_distribution(sum_of({sample, deterministic(timeout_s)}));
  times.recovery_sample_delay = model.add_distribution(until_next_window(scrape_s, 0.0, timeout_s));
  times.sample_lifetime = model.add_distribution(deterministic(lookback_s));
  times.slow_sample_lifetime =
      model.add_distribution(deterministic(std::max(0.0, lookback_s - timeout_s)));
  times.evaluation_delay = model.add_distribution(
      until_next_window(evaluation_s, evaluation_offset_s(scrape_s, evaluation_s)));
  times.pending_time = model.add_distribution(deterministic(pending_s));
  times.fires_at_once = pending_s == 0.0;
  times.has_sample_gaps = has_sample_gaps(alert);
  return times;
}

/// Sets the notifier's timers, delays and repeat interval from the alert's settings.
void set_notifier_times(AlertNotifier::Plan& notifier, const std::string& name,
                        const Settings& alert, ModelBuilder& model) {
  const std::string prefix = "alert/" + name;
  notifier.group_wait_timer = model.add_timer(prefix + "/notice", "the alert " + name + " is sent");
  notifier.group_interval_timer = model.add_timer(prefix + "/next notice");
  notifier.group_wait = model.add_distribution(deterministic(alert.number("group_wait")));
  notifier.group_interval = model.add_distribution(deterministic(alert.number("group_interval")));
  notifier.ignore_probability = alert.number("ignored");
  if (notifier.ignore_probability > 0) {
    const double intervals = alert.number("repeat_interval") / alert.number("group_interval");
    notifier.repeat_intervals = std::max(1, static_cast<int>(std::ceil(intervals - 1e-9)));
  }
  notifier.intervals_since_sent =
      model.add_cell({prefix + "/since", 0, notifier.repeat_intervals, 0});
}

}  // namespace

double pending_duration_s(const Settings& alert) {
  const double evaluation_s = alert.number("evaluation");
  // A replica's lag exceeds `lag_above` once it has been missing writes for that long.
  const double for_s = alert.number("for") + alert.number_or("lag_above", 0.0);
  return std::ceil(for_s / evaluation_s - 1e-9) * evaluation_s;
}

bool has_sample_gaps(const Settings& alert) {
  return alert.number("scrape") > alert.number("lookback") && !alert.has("lag_above");
}

CompiledAlert compile_alert(const std::string& name, const Settings& alert,
                            std::vector<AlertCondition> conditions,
                            const std::vector<SignalId>& dependencies, ModelBuilder& model) {
  const std::string prefix = "alert/" + name;
  const AlertingRule::RuleTimes times = make_rule_times(alert, model);
  CompiledAlert compiled;
  AlertNotifier::Plan notifier;
  WatchList notifier_watches;
  for (const SignalId dependency : dependencies) notifier_watches.add_signal(dependency);
  for (AlertCondition& condition : conditions) {
    const std::string rule_name = prefix + "/" + condition.name;
    AlertingRule::Plan plan;
    WatchList watches;
    watches.add_signal(condition.is_healthy);
    for (const SignalId expected : condition.expected_up) watches.add_signal(expected);
    if (condition.evaluation != kNone<EvaluationId>)
      watches.evaluations.push_back(condition.evaluation);
    if (condition.missing_writes != kNone<CellId>)
      watches.cells.push_back(condition.missing_writes);
    for (const SignalId dependency : dependencies) watches.add_signal(dependency);
    plan.condition = std::move(condition);
    plan.dependencies = dependencies;
    plan.condition_met = model.add_cell({rule_name + "/bad", 0, 1, 0});
    plan.last_sample_bad = model.add_cell({rule_name + "/seen", 0, 1, 0});
    plan.last_sample_slow = model.add_cell({rule_name + "/slow", 0, 1, 0});
    plan.rule_state = model.add_cell({rule_name + "/state", AlertingRule::kInactive,
                                      AlertingRule::kFiring, AlertingRule::kInactive});
    plan.sample_timer = model.add_timer(rule_name + "/sample");
    if (times.has_sample_gaps) plan.expiry_timer = model.add_timer(rule_name + "/sample expires");
    plan.evaluation_timer = model.add_timer(rule_name + "/evaluation");
    plan.pending_timer = model.add_timer(rule_name + "/held",
                                         "the alert " + name + " fires for " + plan.condition.name);
    plan.times = times;
    notifier_watches.cells.push_back(plan.rule_state);
    const CellId notification =
        model.add_cell({rule_name + "/told", 0, AlertNotifier::kAcknowledged, 0});
    notifier.rules.push_back({plan.rule_state, notification});
    compiled.targets.push_back(
        {model.add_gate(rule_name + "/known", 2,
                        {model.equals_signal(plan.rule_state, AlertingRule::kFiring),
                         model.equals_signal(notification, AlertNotifier::kAcknowledged)}),
         model.equals_signal(plan.condition_met, 0)});
    model.add_reaction(rule_name + "#rule", std::make_unique<AlertingRule>(std::move(plan)),
                       std::move(watches));
  }
  notifier.dependencies = dependencies;
  set_notifier_times(notifier, name, alert, model);
  if (alert.has("false_alarms")) {
    notifier.false_alarm = compiled.false_alarm = model.add_cell({prefix + "/alarm", 0, 1, 0});
    notifier.false_alarm_timer =
        model.add_timer(prefix + "/false alarm", "a false alarm of " + name);
    notifier.false_alarm_interval = model.add_distribution(alert.distribution("false_alarms"));
  }
  model.add_reaction(prefix + "#notices", std::make_unique<AlertNotifier>(std::move(notifier)),
                     std::move(notifier_watches));
  return compiled;
}

}  // namespace nines
