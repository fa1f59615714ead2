#include "models/mechanisms/release.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

namespace nines {

const Measure kReleasesRolledBack{"releases_undone_per_year",
                                  "Number of releases a year that were bad and were undone."};

bool Release::try_begin(Context& context) const {
  if (context.cell(plan_.stage) != kGood) return false;
  const std::array<double, 2> weights{1.0 - plan_.bad_probability, plan_.bad_probability};
  if (context.choose(weights) == 0) return true;
  context.set(plan_.stage, kBad);
  if (!plan_.becomes_ready) start_detection(context);
  return true;
}

bool Release::is_stuck(const StateView& state) const {
  return !plan_.becomes_ready && state.cell(plan_.stage) != kGood;
}

bool Release::is_held(const StateView& state) const {
  return can_be_held() && state.cell(plan_.last_check_failed) != 0;
}

void Release::on_member_updated(Context& context, std::size_t member) const {
  if (context.cell(plan_.stage) == kBad)
    context.start(plan_.members[member].failure_timer, plan_.failure_delay);
}

void Release::report_progress(Context& context, bool is_advancing) const {
  const bool failure_pending = std::ranges::any_of(plan_.members, [&](const Member& member) {
    return context.is_pending(member.failure_timer);
  });
  context.set(plan_.rollback_timers.settled, is_advancing || failure_pending ? 0 : 1);
}

/// Starts the operators' notice timer and the canary checks, unless they are already running.
void Release::start_detection(Context& context) const {
  if (context.is_pending(plan_.rollback_timers.notice_timer)) return;
  context.start(plan_.rollback_timers.notice_timer, plan_.rollback_timers.notice_delay);
  if (plan_.check_interval != kNone<DistributionId>)
    context.start(plan_.check_timer, plan_.check_interval);
}

Release::ReleaseEvent Release::wake(Context& context, Wake why, bool in_progress) const {
  for (const Member& member : plan_.members) {
    if (!why.is(member.failure_timer)) continue;
    context.set(member.version_ok, 0);
    if (context.cell(plan_.stage) == kBad) start_detection(context);
  }
  if (why.is(plan_.rollback_timers.notice_timer)) return stop(context);
  if (why.is(plan_.rollback_timers.rollback_timer)) return roll_back(context);
  const bool is_check_due =
      plan_.check_timer != kNone<TimerId> && why.is(plan_.check_timer) && in_progress;
  return is_check_due ? run_check(context) : ReleaseEvent::none;
}

void Release::declare_randomness(RandomSources& sources) const {
  const RollbackTimers& rollback_timers = plan_.rollback_timers;
  sources.adverse_outcomes.push_back(
      {"bad release",
       plan_.bad_probability,
       {rollback_timers.notice_delay, rollback_timers.rollback_time}});
  sources.add_duration("time until a bad release fails", plan_.failure_delay);
  sources.add_duration("time to notice a bad release", rollback_timers.notice_delay);
  sources.add_duration("rollback", rollback_timers.rollback_time);
  sources.add_duration("canary check", plan_.check_interval);
  for (const double probability : plan_.detection_probability) {
    sources.add_adverse_outcome(
        {"canary check that misses", 1.0 - probability, {plan_.check_interval}});
  }
}

/// Runs one canary check. Failed checks add up over the release; a pass does not reset the count.
Release::ReleaseEvent Release::run_check(Context& context) const {
  const auto failing = std::ranges::count_if(
      plan_.members, [&](const Member& member) { return context.cell(member.version_ok) == 0; });
  const double probability = plan_.detection_probability[static_cast<std::size_t>(failing)];
  const std::array<double, 2> weights{1.0 - probability, probability};
  const bool check_fails = context.choose(weights) == 1;
  if (check_fails && plan_.failure_limit == 1) return stop(context);
  if (plan_.failure_limit > 1) {
    const int failed_count = context.cell(plan_.failed_checks) + (check_fails ? 1 : 0);
    if (failed_count == plan_.failure_limit) return stop(context);
    context.set(plan_.failed_checks, failed_count);
    context.set(plan_.last_check_failed, check_fails ? 1 : 0);
  }
  context.start(plan_.check_timer, plan_.check_interval);
  return ReleaseEvent::none;
}

Release::ReleaseEvent Release::stop(Context& context) const {
  context.cancel(plan_.rollback_timers.notice_timer);
  if (plan_.check_timer != kNone<TimerId>) context.cancel(plan_.check_timer);
  for (const CellId cell : {plan_.failed_checks, plan_.last_check_failed}) {
    if (cell != kNone<CellId>) context.set(cell, 0);
  }
  context.set(plan_.stage, kStopped);
  context.add_reward(plan_.rollbacks, {});
  context.start(plan_.rollback_timers.rollback_timer, plan_.rollback_timers.rollback_time);
  return ReleaseEvent::stopped;
}

Release::ReleaseEvent Release::roll_back(Context& context) const {
  context.set(plan_.stage, kGood);
  for (const Member& member : plan_.members) {
    context.cancel(member.failure_timer);
    context.set(member.version_ok, 1);
  }
  return ReleaseEvent::rolled_back;
}

Parameter bad_release_key() {
  return map_of(
      "bad",
      {quantity("share", Dimension::fraction, "Share of the releases that are bad.").required(),
       keyword("shows", {"errors", "crash", "never_ready"},
               "How a bad version shows: members that have it answer with errors, of which health "
               "checks see nothing; or they stop; or they never get ready, and the release gets "
               "stuck.")
           .by_default("errors", "most releases that need a remedy do not stop their program"),
       quantity("fails", Dimension::fraction,
                "Share of its requests that such a member fails; with `shows: errors`.")
           .by_default("100 %", "all of them")
           .above_zero(),
       random_time("after", "Time from the return of a member until it fails: a leak, a cache.")
           .by_default("0s", "at once"),
       random_time("noticed",
                   "Time from the first failure until somebody notices, and stops the release.")
           .required()
           .allow_crew(),
       map_of("check",
              {quantity("interval", Dimension::duration, "Time from one check to the next.")
                   .by_default("1min", "Flagger 1.44, `analysis.interval`")
                   .above_zero(),
               quantity("threshold", Dimension::fraction,
                        "Share of errors above which the release is stopped, among the "
                        "requests that members with the new version got since the last check.")
                   .by_default("1 %", "Flagger 1.44, examples: success rate of 99 %"),
               count("failed_checks", 1e6, "1", "the first one, as Argo Rollouts (`failureLimit`)",
                     "Number of failed checks after which the release is stopped (Flagger: "
                     "`analysis.threshold`, which is 5 or 10 in most of its examples). Until "
                     "then the release goes no further while the last check has failed.")},
              "Automatic checks of the errors while the release goes on: they may notice it "
              "sooner."),
       random_time("undone", "Time from then until all members have the old version again.")
           .allow_crew()
           .by_default("0s", "the old version still runs, as in a blue-green deployment")},
      "Releases that go wrong. They strike each member that they have reached: redundancy does "
      "not help.");
}

namespace {

/// Returns, by number of failing members, the probability that a check sees more errors than its
/// threshold. The error count is Poisson, so its tail is a gamma CDF.
std::vector<double> detection_probabilities(const Settings& check, double error_share,
                                            double offered_per_s, std::size_t member_count) {
  std::vector<double> probabilities;
  for (std::size_t failing = 0; failing <= member_count; ++failing) {
    const double requests = offered_per_s * check.number("interval") *
                            static_cast<double>(failing) / static_cast<double>(member_count);
    const double max_errors = std::floor(check.number("threshold") * requests * (1.0 + 1e-12));
    probabilities.push_back(
        requests > 0 ? gamma_distribution(max_errors + 1.0, 1.0)->cdf(requests * error_share)
                     : 0.0);
  }
  return probabilities;
}

}  // namespace

void prepare_release(CompiledComponent& component, const std::string& name,
                     const Settings& settings, std::vector<SignalId>& usable_conditions,
                     ModelBuilder& model) {
  if (!settings.has("bad")) return;
  const Settings& bad = settings.map("bad");
  const SignalId version_ok =
      model.nonzero_signal(model.add_cell({component.name + "/right version of " + name, 0, 1, 1}));
  const bool returns_errors = bad.text("shows") == "errors";
  if (bad.text("shows") == "crash") usable_conditions.push_back(version_ok);
  component.error_sources.push_back({name, version_ok, returns_errors ? bad.number("fails") : 0.0});
}

void attribute_bad_releases(CompiledGroup& group) {
  for (const CompiledGroup::Member& member : group.members) {
    if (member.component == nullptr) continue;
    for (const CompiledComponent::ErrorSource& errors : member.component->error_sources) {
      group.waits.emplace_back(errors.is_ok, errors.cause_label);
    }
  }
}

std::optional<Release> compile_release(const std::string& name, CompiledGroup& group,
                                       const Settings& settings, double offered_per_s,
                                       ModelBuilder& model) {
  if (!settings.has("bad")) return std::nullopt;
  const Settings& bad = settings.map("bad");
  const std::string prefix = "work/" + name;
  Release::Plan plan;
  plan.bad_probability = bad.number("share");
  plan.becomes_ready = bad.text("shows") != "never_ready";
  plan.failure_delay = model.add_distribution(bad.distribution("after"));
  plan.rollback_timers.notice_delay = model.add_distribution(bad.distribution("noticed"));
  plan.rollback_timers.rollback_time = model.add_distribution(bad.distribution("undone"));
  if (!plan.becomes_ready || bad.text("shows") == "crash" || bad.number("fails") == 1.0) {
    group.longest_mean_wait_s =
        std::max(group.longest_mean_wait_s,
                 bad.distribution("noticed")->mean() + bad.distribution("undone")->mean());
  }
  plan.stage = model.add_cell({prefix + "/stage", 0, 2, 0});
  plan.rollback_timers.notice_timer =
      model.add_timer(prefix + "/notice", "the bad " + name + " is noticed");
  plan.rollback_timers.rollback_timer =
      model.add_timer(prefix + "/undo", "the bad " + name + " is undone");
  if (!bad.crew("noticed").empty()) {
    plan.rollback_timers.settled = model.add_cell({prefix + "/rests", 0, 1, 1});
  }
  if (bad.has("check")) {
    const Settings& check = bad.map("check");
    plan.check_timer = model.add_timer(prefix + "/check");
    plan.check_interval = model.add_distribution(deterministic(check.number("interval")));
    plan.detection_probability =
        detection_probabilities(check, bad.number("fails"), offered_per_s, group.members.size());
    plan.failure_limit = static_cast<int>(check.number("failed_checks"));
    if (plan.failure_limit > 1) {
      plan.failed_checks =
          model.add_cell({prefix + "/failed checks", 0, plan.failure_limit - 1, 0});
      plan.last_check_failed = model.add_cell({prefix + "/check failed", 0, 1, 0});
    }
  }
  plan.rollbacks = group.add_measure(kReleasesRolledBack, model);
  for (const CompiledGroup::Member& group_member : group.members) {
    const CompiledComponent& component = *group_member.component;
    const auto errors =
        std::ranges::find(component.error_sources, name, &CompiledComponent::ErrorSource::release);
    plan.members.push_back({model.cell_of_flag(errors->is_ok),
                            model.add_timer(prefix + "/shows/" + component.name,
                                            component.name + " fails with the new " + name)});
  }
  return Release(std::move(plan));
}

}  // namespace nines
