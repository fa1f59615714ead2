#include "models/mechanisms/release.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

namespace nines {

const Measure kReleasesUndone{"releases_undone_per_year",
                              "Number of releases a year that were bad and were undone."};

bool Release::begin(Context& context) const {
  if (context.cell(plan_.stage) != kGood) return false;
  const std::array<double, 2> chances{1.0 - plan_.bad, plan_.bad};
  if (context.choose(chances) == 0) return true;
  context.set(plan_.stage, kBad);
  if (!plan_.gets_ready) look_out(context);
  return true;
}

bool Release::is_stuck(const Reading& r) const {
  return !plan_.gets_ready && r.cell(plan_.stage) != kGood;
}

bool Release::is_held(const Reading& r) const {
  return may_be_held() && r.cell(plan_.check_failed) != 0;
}

void Release::reaches(Context& context, std::size_t member) const {
  if (context.cell(plan_.stage) == kBad) context.start(plan_.members[member].shows, plan_.shows);
}

void Release::rests_unless(Context& context, bool moves) const {
  const bool shows_later = std::ranges::any_of(
      plan_.members, [&](const Member& member) { return context.pending(member.shows); });
  context.set(plan_.remedy.rests, moves || shows_later ? 0 : 1);
}

/// From the first failure on somebody may notice.
void Release::look_out(Context& context) const {
  if (context.pending(plan_.remedy.notice)) return;
  context.start(plan_.remedy.notice, plan_.remedy.noticed);
  if (plan_.interval != kNone<LawId>) context.start(plan_.check, plan_.interval);
}

Release::News Release::wake(Context& context, Wake why, bool goes_on) const {
  for (const Member& member : plan_.members) {
    if (!why.is(member.shows)) continue;
    context.set(member.right, 0);
    if (context.cell(plan_.stage) == kBad) look_out(context);
  }
  if (why.is(plan_.remedy.notice)) return stop(context);
  if (why.is(plan_.remedy.undo)) return undo(context);
  const bool checks = plan_.check != kNone<TimerId> && why.is(plan_.check) && goes_on;
  return checks ? check(context) : News::none;
}

void Release::declare(RandomSources& sources) const {
  const Remedy& remedy = plan_.remedy;
  sources.chances.push_back({"bad release", plan_.bad, {remedy.noticed, remedy.undone}});
  sources.add_duration("time until a bad release fails", plan_.shows);
  sources.add_duration("time to notice a bad release", remedy.noticed);
  sources.add_duration("rollback", remedy.undone);
  sources.add_duration("canary check", plan_.interval);
  for (const double sees : plan_.check_sees) {
    sources.add_chance({"canary check that misses", 1.0 - sees, {plan_.interval}});
  }
}

/// Failed checks are counted over the whole release: good ones between them change nothing.
Release::News Release::check(Context& context) const {
  const auto failing = std::ranges::count_if(
      plan_.members, [&](const Member& member) { return context.cell(member.right) == 0; });
  const double sees = plan_.check_sees[static_cast<std::size_t>(failing)];
  const std::array<double, 2> chances{1.0 - sees, sees};
  const bool fails = context.choose(chances) == 1;
  if (fails && plan_.stops_after == 1) return stop(context);
  if (plan_.stops_after > 1) {
    const int failed = context.cell(plan_.failed_checks) + (fails ? 1 : 0);
    if (failed == plan_.stops_after) return stop(context);
    context.set(plan_.failed_checks, failed);
    context.set(plan_.check_failed, fails ? 1 : 0);
  }
  context.start(plan_.check, plan_.interval);
  return News::none;
}

Release::News Release::stop(Context& context) const {
  context.cancel(plan_.remedy.notice);
  if (plan_.check != kNone<TimerId>) context.cancel(plan_.check);
  for (const CellId cell : {plan_.failed_checks, plan_.check_failed}) {
    if (cell != kNone<CellId>) context.set(cell, 0);
  }
  context.set(plan_.stage, kStopped);
  context.earn(plan_.undone_count, {});
  context.start(plan_.remedy.undo, plan_.remedy.undone);
  return News::stopped;
}

Release::News Release::undo(Context& context) const {
  context.set(plan_.stage, kGood);
  for (const Member& member : plan_.members) {
    context.cancel(member.shows);
    context.set(member.right, 1);
  }
  return News::undone;
}

Parameter bad_releases() {
  return record_of(
      "bad",
      {quantity("share", Dimension::fraction, "Share of the releases that are bad.").needed(),
       word("shows", {"errors", "crash", "never_ready"},
            "How a bad version shows: members that have it answer with errors, of which health "
            "checks see nothing; or they stop; or they never get ready, and the release gets "
            "stuck.")
           .by_default("errors", "most releases that need a remedy do not stop their program"),
       quantity("fails", Dimension::fraction,
                "Share of its requests that such a member fails; with `shows: errors`.")
           .by_default("100 %", "all of them")
           .above_zero(),
       law_of_time("after", "Time from the return of a member until it fails: a leak, a cache.")
           .by_default("0s", "at once"),
       law_of_time("noticed",
                   "Time from the first failure until somebody notices, and stops the release.")
           .needed()
           .for_crews(),
       record_of(
           "check",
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
       law_of_time("undone", "Time from then until all members have the old version again.")
           .for_crews()
           .by_default("0s", "the old version still runs, as in a blue-green deployment")},
      "Releases that go wrong. They strike each member that they have reached: redundancy does "
      "not help.");
}

namespace {

/// That more errors than the threshold are among the requests of an interval, by how many members
/// fail. Errors come at random: their number has a Poisson law, whose tail is that of a gamma law.
std::vector<double> sees(const Settings& check, double errors, double offered_per_s,
                         std::size_t members) {
  std::vector<double> sees;
  for (std::size_t failing = 0; failing <= members; ++failing) {
    const double requests = offered_per_s * check.number("interval") *
                            static_cast<double>(failing) / static_cast<double>(members);
    const double most = std::floor(check.number("threshold") * requests * (1.0 + 1e-12));
    sees.push_back(requests > 0 ? gamma_law(most + 1.0, 1.0)->cdf(requests * errors) : 0.0);
  }
  return sees;
}

}  // namespace

void prepare_release(CompiledComponent& component, const std::string& name,
                     const Settings& settings, std::vector<SignalId>& usable, ModelBuilder& model) {
  if (!settings.has("bad")) return;
  const Settings& bad = settings.record("bad");
  const SignalId right =
      model.flag(model.cell({component.name + "/right version of " + name, 0, 1, 1}));
  const bool errs = bad.text("shows") == "errors";
  if (bad.text("shows") == "crash") usable.push_back(right);
  component.errors.push_back({name, right, errs ? bad.number("fails") : 0.0});
}

void blame_releases(CompiledGroup& group) {
  for (const CompiledGroup::Member& member : group.members) {
    if (member.component == nullptr) continue;
    for (const CompiledComponent::Errors& errors : member.component->errors) {
      group.waits.emplace_back(errors.right, errors.blamed);
    }
  }
}

std::optional<Release> compile_release(const std::string& name, CompiledGroup& group,
                                       const Settings& settings, double offered_per_s,
                                       ModelBuilder& model) {
  if (!settings.has("bad")) return std::nullopt;
  const Settings& bad = settings.record("bad");
  const std::string of_work = "work/" + name;
  Release::Plan plan;
  plan.bad = bad.number("share");
  plan.gets_ready = bad.text("shows") != "never_ready";
  plan.shows = model.law(bad.law("after"));
  plan.remedy.noticed = model.law(bad.law("noticed"));
  plan.remedy.undone = model.law(bad.law("undone"));
  if (!plan.gets_ready || bad.text("shows") == "crash" || bad.number("fails") == 1.0) {
    group.longest_wait_s =
        std::max(group.longest_wait_s, bad.law("noticed")->mean() + bad.law("undone")->mean());
  }
  plan.stage = model.cell({of_work + "/stage", 0, 2, 0});
  plan.remedy.notice = model.timer(of_work + "/notice", "the bad " + name + " is noticed");
  plan.remedy.undo = model.timer(of_work + "/undo", "the bad " + name + " is undone");
  if (!bad.crew("noticed").empty()) {
    plan.remedy.rests = model.cell({of_work + "/rests", 0, 1, 1});
  }
  if (bad.has("check")) {
    const Settings& check = bad.record("check");
    plan.check = model.timer(of_work + "/check");
    plan.interval = model.law(deterministic(check.number("interval")));
    plan.check_sees = sees(check, bad.number("fails"), offered_per_s, group.members.size());
    plan.stops_after = static_cast<int>(check.number("failed_checks"));
    if (plan.stops_after > 1) {
      plan.failed_checks = model.cell({of_work + "/failed checks", 0, plan.stops_after - 1, 0});
      plan.check_failed = model.cell({of_work + "/check failed", 0, 1, 0});
    }
  }
  plan.undone_count = group.count(kReleasesUndone, model);
  for (const CompiledGroup::Member& of : group.members) {
    const CompiledComponent& component = *of.component;
    const auto errors = std::ranges::find(component.errors, name, &CompiledComponent::Errors::of);
    plan.members.push_back({model.cell_of(errors->right),
                            model.timer(of_work + "/shows/" + component.name,
                                        component.name + " fails with the new " + name)});
  }
  return Release(std::move(plan));
}

}  // namespace nines
