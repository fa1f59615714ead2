#include "models/mechanisms/alerts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

#include "engine/random/composed.hpp"

namespace nines {
namespace {

/// Monitoring cannot see, or tell, while something that it needs is down.
bool works(const Reading& r, const std::vector<SignalId>& needs) {
  return std::ranges::all_of(needs, [&](SignalId need) { return r.value(need); });
}

/// A rule for one target, as Prometheus evaluates it: samples are taken at fixed instants, and the
/// rule is looked at, at others; it must hold each time for so long. If the next sample comes too
/// late, there is none for a while, and the rule does not hold.
class Rule final : public Reaction {
 public:
  enum State { kQuiet = 0, kPending = 1, kFiring = 2 };
  /// When a rule is looked at, and how long it must hold: alike for all that an alert watches.
  struct Times {
    LawId next_sample{};
    LawId next_slow_sample{};
    LawId first_good_sample{};  ///< after slow ones: one may be on its way
    LawId sample_counts{};
    LawId slow_sample_counts{};  ///< it bears the time at which it was begun
    LawId next_evaluation{};
    LawId holds{};
    bool at_once = false;      ///< it need not hold
    bool leaves_gaps = false;  ///< a sample no longer counts when the next one comes
  };
  struct Plan {
    Watched of;
    std::vector<SignalId> needs;
    CellId bad{};    ///< what it watches for is the case, seen or not
    CellId seen{};   ///< the last sample was bad, and still counts
    CellId slow{};   ///< and took its time-out
    CellId state{};  ///< a State
    // In the order in which they fire at one instant.
    TimerId sample{};
    TimerId expires = kNone<TimerId>;  ///< a bad sample; none: the next one always comes in time
    TimerId evaluate{};
    TimerId held{};
    Times times;
  };
  explicit Rule(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    const bool bad = plan_.of.bad(context);
    context.set(plan_.bad, bad ? 1 : 0);
    if (!works(context, plan_.needs)) {
      for (const TimerId timer : {plan_.sample, plan_.evaluate, plan_.held}) context.cancel(timer);
      forget_sample(context);
      context.set(plan_.seen, 0);
      context.set(plan_.state, kQuiet);
      return;
    }
    if (why.is(plan_.sample)) {
      const bool slow = bad && is_slow(context);
      context.set(plan_.slow, slow ? 1 : 0);
      sees(context, bad);
      forget_sample(context);
      if (bad && plan_.expires != kNone<TimerId>) {
        context.start(plan_.expires,
                      slow ? plan_.times.slow_sample_counts : plan_.times.sample_counts);
      }
    } else if (plan_.expires != kNone<TimerId> && why.is(plan_.expires)) {
      sees(context, false);
    } else if (why.is(plan_.evaluate)) {
      evaluate(context);
    } else if (why.is(plan_.held)) {
      context.set(plan_.state, kFiring);
    }
    take_samples(context, bad);
  }

  void declare(RandomSources& sources) const override {
    // These follow the clock. They are random only under --memoryless.
    const Times& times = plan_.times;
    sources.add_durations("alert delay",
                          std::array{times.next_sample, times.next_slow_sample,
                                     times.first_good_sample, times.sample_counts,
                                     times.slow_sample_counts, times.next_evaluation, times.holds});
  }

 private:
  /// Nothing comes back: its host or its rack is gone, or it hangs.
  bool is_slow(const Reading& r) const {
    if (plan_.of.up == kNone<SignalId>) return false;
    return r.value(plan_.of.up) ||
           std::ranges::any_of(plan_.of.mute, [&](ModeId mode) { return r.failed(mode); });
  }

  void sees(Context& context, bool bad) const {
    context.set(plan_.seen, bad ? 1 : 0);
    const bool news = bad == (context.cell(plan_.state) == kQuiet);
    if (news && !context.pending(plan_.evaluate)) {
      context.start(plan_.evaluate, plan_.times.next_evaluation);
    }
  }
  void forget_sample(Context& context) const {
    if (plan_.expires != kNone<TimerId>) context.cancel(plan_.expires);
  }

  /// The next sample matters only if it says something else than the last.
  void take_samples(Context& context, bool bad) const {
    const bool differs = bad != (context.cell(plan_.seen) != 0);
    if (!differs) {
      context.cancel(plan_.sample);
    } else if (!context.pending(plan_.sample)) {
      const bool slow = bad && is_slow(context);
      const bool was_slow = !bad && context.cell(plan_.slow) != 0;
      context.start(plan_.sample, slow       ? plan_.times.next_slow_sample
                                  : was_slow ? plan_.times.first_good_sample
                                             : plan_.times.next_sample);
    }
  }

  void evaluate(Context& context) const {
    const bool bad = context.cell(plan_.seen) != 0;
    if (!bad) {
      context.cancel(plan_.held);
      context.set(plan_.state, kQuiet);
    } else if (context.cell(plan_.state) == kQuiet) {
      context.set(plan_.state, plan_.times.at_once ? kFiring : kPending);
      if (!plan_.times.at_once) context.start(plan_.held, plan_.times.holds);
    }
  }

  Plan plan_;
};

/// What is sent of the rules of one alert, as Alertmanager groups it.
class Notices final : public Reaction {
 public:
  enum Told { kNothing = 0, kIgnored = 1, kActedOn = 2 };
  struct Plan {
    struct Of {
      CellId state{};  ///< of its rule
      CellId told{};
    };
    std::vector<Of> rules;
    std::vector<SignalId> needs;
    TimerId first{};  ///< notice of a group; then one may come at each `next`
    TimerId next{};
    LawId wait{};
    LawId interval{};
    CellId since{};         ///< how many intervals ago something was sent
    int repeats_after = 1;  ///< intervals; it matters only where notices are ignored
    double ignored = 0.0;
    CellId alarm = kNone<CellId>;
    TimerId alarms = kNone<TimerId>;
    LawId next_alarm = kNone<LawId>;
  };
  explicit Notices(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin || (why.by == Wake::By::timer && why.is(plan_.alarms))) {
      if (why.by == Wake::By::timer && works(context, plan_.needs)) context.set(plan_.alarm, 1);
      if (plan_.alarms != kNone<TimerId>) context.start(plan_.alarms, plan_.next_alarm);
      return;
    }
    if (!works(context, plan_.needs)) {
      context.cancel(plan_.first);
      context.cancel(plan_.next);
      for (const Plan::Of& rule : plan_.rules) context.set(rule.told, kNothing);
      return;
    }
    for (const Plan::Of& rule : plan_.rules) {  // it fires anew: that is news
      if (why.is(rule.state) && fires(context, rule)) context.set(rule.told, kNothing);
    }
    if (why.is(plan_.first) || why.is(plan_.next)) {
      send(context);
    } else if (!context.pending(plan_.first) && !context.pending(plan_.next) && any(context)) {
      context.set(plan_.since, 0);
      context.start(plan_.first, plan_.wait);
    }
  }

  void declare(RandomSources& sources) const override {
    sources.add_durations("alert delay", std::array{plan_.wait, plan_.interval});
    sources.add_chance({"ignored alert", plan_.ignored,
                        std::vector(static_cast<std::size_t>(std::min(plan_.repeats_after, 1000)),
                                    plan_.interval)});
    if (plan_.alarms != kNone<TimerId>)
      sources.triggers.push_back({plan_.alarms, plan_.next_alarm});
  }

 private:
  static bool fires(const Reading& r, const Plan::Of& rule) {
    return r.cell(rule.state) == Rule::kFiring;
  }
  bool any(const Reading& r) const {
    return std::ranges::any_of(plan_.rules, [&](const Plan::Of& rule) { return fires(r, rule); });
  }

  void send(Context& context) const {
    const int since = std::min(context.cell(plan_.since) + 1, plan_.repeats_after);
    bool news = since == plan_.repeats_after;
    for (const Plan::Of& rule : plan_.rules) {
      news = news || (fires(context, rule) && context.cell(rule.told) == kNothing);
    }
    for (const Plan::Of& rule : plan_.rules) {
      if (!fires(context, rule)) {
        context.set(rule.told, kNothing);
      } else if (news && context.cell(rule.told) != kActedOn) {
        const std::array odds{plan_.ignored, 1.0 - plan_.ignored};
        const bool acts = plan_.ignored == 0.0 || context.choose(odds) == 1;
        context.set(rule.told, acts ? kActedOn : kIgnored);
      }
    }
    context.set(plan_.since, news ? 0 : since);
    if (any(context)) context.start(plan_.next, plan_.interval);
  }

  Plan plan_;
};

/// Samples and evaluations come at fixed instants. Those of a rule are put in the middle between
/// samples, where the wait from one to the other is what it is on average.
double first_evaluation_s(double scrape_s, double evaluation_s) {
  const auto ms = [](double s) { return std::max(1LL, std::llround(s * 1000.0)); };
  return 0.5 * static_cast<double>(std::gcd(ms(scrape_s), ms(evaluation_s))) / 1000.0;
}

}  // namespace

bool Watched::bad(const Reading& r) const {
  if (lacks != kNone<CellId>) return r.cell(lacks) != 0;
  if (well == kNone<SignalId>) return is_bad(r);
  return !r.value(well) &&
         std::ranges::all_of(expected, [&](SignalId each) { return r.value(each); });
}

std::shared_ptr<const Record> alert_record() {
  const auto time = [](const char* key, const char* usual, const char* source, const char* help) {
    return quantity(key, Dimension::duration, help).by_default(usual, source).above_zero();
  };
  const auto share = [](const char* key, const char* help) {
    return quantity(key, Dimension::fraction, help);
  };
  static const auto record = std::make_shared<const Record>(Record{
      "alert",
      "What monitoring watches, and whom it tells.",
      {names("watches", "component, group, domain or service",
             "Components, groups, domains or services that the alert watches. It fires while one "
             "is down.")
           .needed(),
       who("calls", "Name of the crew that is told, one of `crews`."),
       quantity("latency_above", Dimension::duration,
                "Mean time of a request above which the alert fires, in place of being down; of "
                "services.")
           .above_zero(),
       share("failing_above", "Share of failing requests above which it fires; of services."),
       share("utilisation_above",
             "Share of the capacity of its members above which it fires; of groups."),
       quantity("lag_above", Dimension::duration,
                "How far a copy may be behind before it fires; of groups that store writes.")
           .above_zero(),
       quantity("for", Dimension::duration, "Time for which all of that must last.")
           .by_default("0s", "Prometheus 3.14, rules"),
       names("needs", "component, group or domain",
             "Components, groups or domains without which no alert is seen or sent: monitoring is "
             "one more thing that can be down."),
       share("ignored",
             "Share of the notices on which nobody acts, ignored or silenced. The next one comes "
             "after `repeat_interval`.")
           .by_default("0 %", "each is acted on"),
       law_of_time("false_alarms",
                   "Time from one notice without a cause to the next. A person who looks into a "
                   "false alarm is busy. Default: there are none."),
       time("scrape", "1min", "Prometheus 3.14, scrape_interval",
            "Time from one sample to the next."),
       quantity("timeout", Dimension::duration,
                "Time after which a sample that does not come counts as a failure.")
           .by_default("10s", "Prometheus 3.14, scrape_timeout"),
       time(
           "lookback", "5min", "Prometheus 3.14, query.lookback-delta",
           "Time for which a sample counts. If the next one comes later, the alert ends meanwhile, "
           "and `for` begins anew."),
       time("evaluation", "1min", "Prometheus 3.14, evaluation_interval",
            "Time from one look at the samples to the next."),
       quantity("group_wait", Dimension::duration, "Time until the first notice is sent.")
           .by_default("30s", "Alertmanager 0.32, group_wait"),
       time("group_interval", "5min", "Alertmanager 0.32, group_interval",
            "Time from one notice to the next while some of those watched are down."),
       time("repeat_interval", "4h", "Alertmanager 0.32, repeat_interval",
            "Time after which the same notice is sent again.")}});
  return record;
}

namespace {

Rule::Times times_of(const Settings& alert, ModelBuilder& model) {
  const double scrape_s = alert.number("scrape");
  const double timeout_s = std::min(alert.number("timeout"), 0.999 * scrape_s);
  const double lookback_s = alert.number("lookback");
  const double evaluation_s = alert.number("evaluation");
  const double holds_s = holds_for_s(alert);
  const LawPtr sample = until_next(scrape_s);
  Rule::Times times;
  times.next_sample = model.law(sample);
  times.next_slow_sample = model.law(sum_of({sample, deterministic(timeout_s)}));
  times.first_good_sample = model.law(until_next(scrape_s, 0.0, timeout_s));
  times.sample_counts = model.law(deterministic(lookback_s));
  times.slow_sample_counts = model.law(deterministic(std::max(0.0, lookback_s - timeout_s)));
  times.next_evaluation =
      model.law(until_next(evaluation_s, first_evaluation_s(scrape_s, evaluation_s)));
  times.holds = model.law(deterministic(holds_s));
  times.at_once = holds_s == 0.0;
  times.leaves_gaps = leaves_gaps(alert);
  return times;
}

/// When notices are sent, and again.
void set_times(Notices::Plan& notices, const std::string& name, const Settings& alert,
               ModelBuilder& model) {
  const std::string stream = "alert/" + name;
  notices.first = model.timer(stream + "/notice", "the alert " + name + " is sent");
  notices.next = model.timer(stream + "/next notice");
  notices.wait = model.law(deterministic(alert.number("group_wait")));
  notices.interval = model.law(deterministic(alert.number("group_interval")));
  notices.ignored = alert.number("ignored");
  if (notices.ignored > 0) {
    const double intervals = alert.number("repeat_interval") / alert.number("group_interval");
    notices.repeats_after = std::max(1, static_cast<int>(std::ceil(intervals - 1e-9)));
  }
  notices.since = model.cell({stream + "/since", 0, notices.repeats_after, 0});
}

}  // namespace

double holds_for_s(const Settings& alert) {
  const double evaluation_s = alert.number("evaluation");
  // A copy that has lacked writes for so long lags so far behind: each sample tells how far.
  const double for_s = alert.number("for") + alert.number_or("lag_above", 0.0);
  return std::ceil(for_s / evaluation_s - 1e-9) * evaluation_s;
}

bool leaves_gaps(const Settings& alert) {
  return alert.number("scrape") > alert.number("lookback") && !alert.has("lag_above");
}

CompiledAlert compile_alert(const std::string& name, const Settings& alert,
                            std::vector<Watched> watched, const std::vector<SignalId>& needs,
                            ModelBuilder& model) {
  const std::string stream = "alert/" + name;
  const Rule::Times times = times_of(alert, model);
  CompiledAlert compiled;
  Notices::Plan notices;
  Watches of_notices;
  for (const SignalId need : needs) of_notices.follow(need);
  for (Watched& of : watched) {
    const std::string rule = stream + "/" + of.name;
    Rule::Plan plan;
    Watches watches;
    watches.follow(of.well);
    for (const SignalId expected : of.expected) watches.follow(expected);
    if (of.evaluation != kNone<EvaluationId>) watches.numbers.push_back(of.evaluation);
    if (of.lacks != kNone<CellId>) watches.cells.push_back(of.lacks);
    for (const SignalId need : needs) watches.follow(need);
    plan.of = std::move(of);
    plan.needs = needs;
    plan.bad = model.cell({rule + "/bad", 0, 1, 0});
    plan.seen = model.cell({rule + "/seen", 0, 1, 0});
    plan.slow = model.cell({rule + "/slow", 0, 1, 0});
    plan.state = model.cell({rule + "/state", Rule::kQuiet, Rule::kFiring, Rule::kQuiet});
    plan.sample = model.timer(rule + "/sample");
    if (times.leaves_gaps) plan.expires = model.timer(rule + "/sample expires");
    plan.evaluate = model.timer(rule + "/evaluation");
    plan.held = model.timer(rule + "/held", "the alert " + name + " fires for " + plan.of.name);
    plan.times = times;
    of_notices.cells.push_back(plan.state);
    const CellId told = model.cell({rule + "/told", 0, Notices::kActedOn, 0});
    notices.rules.push_back({plan.state, told});
    compiled.targets.push_back({model.gate(rule + "/known", 2,
                                           {model.equals(plan.state, Rule::kFiring),
                                            model.equals(told, Notices::kActedOn)}),
                                model.equals(plan.bad, 0)});
    model.reaction(rule + "#rule", std::make_unique<Rule>(std::move(plan)), std::move(watches));
  }
  notices.needs = needs;
  set_times(notices, name, alert, model);
  if (alert.has("false_alarms")) {
    notices.alarm = compiled.alarm = model.cell({stream + "/alarm", 0, 1, 0});
    notices.alarms = model.timer(stream + "/false alarm", "a false alarm of " + name);
    notices.next_alarm = model.law(alert.law("false_alarms"));
  }
  model.reaction(stream + "#notices", std::make_unique<Notices>(std::move(notices)),
                 std::move(of_notices));
  return compiled;
}

}  // namespace nines
