#include "models/mechanisms/scaling.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/compiled/serving.hpp"
#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/rent.hpp"

namespace nines {
namespace {

constexpr double kRounding = 1e-9;

/// Compares the use of the members with a target whenever it changes: the time until the product
/// would look is a law, so that nothing happens while nothing is to be done.
class Scaling final : public Reaction {
 public:
  struct Member {
    SignalId up{};
    SignalId powered = kNone<SignalId>;  ///< its domains are up; none: it is in none
    SignalId present = kNone<SignalId>;  ///< it is not away for planned work; none: it never is
    SignalId usable{};
    CellId there{};
    ComponentId component{};
    TimerId starts{};
    TimerId given_up = kNone<TimerId>;
    bool on_host = false;  ///< it starts when it has a host
  };
  struct Stage {
    int least = 0;
    TimerId begins{};
    LawId at{};
  };
  struct Plan {
    std::vector<Member> members;
    std::vector<Stage> stages;  ///< by time
    bool by_schedule = false;
    EvaluationId use{};
    std::size_t first_of_use = 0;
    bool by_requests = false;
    std::vector<std::pair<SignalId, int>>
        least;  ///< by level of the schedule: the one that is true
    int most = 1;
    double target = 1.0;
    double tolerance_up = 0.0;
    double tolerance_down = 0.0;
    int grows_to = 0;              ///< so many are always allowed, or, where it is 0,
    int most_more = 0;             ///< so many more at a time, or
    double most_more_share = 0.0;  ///< as a share of those that there are: the larger counts
    CellId wanted{};               ///< how many there are to be, those that start among them
    CellId asked{};  ///< the most that was asked for since it was more for the last time
    TimerId raises{};
    TimerId lowers{};
    LawId sees{};
    LawId sees_again{};
    LawId holds{};
    LawId starts{};
    LawId at_once = kNone<LawId>;
    double fails_to_start = 0.0;
    LawId gives_up = kNone<LawId>;
    Rent rent;
  };
  explicit Scaling(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) begin(context);
    for (const Member& member : plan_.members) {
      if (why.is(member.starts) && (member.on_host || starts_well(context))) come(context, member);
      if (plan_.gives_up != kNone<LawId> && why.is(member.given_up)) go(context, member);
    }
    if (why.is(plan_.raises)) {
      const int now = context.cell(plan_.wanted);
      const int asked = std::min(asked_for(context), most_from(now));
      context.set(plan_.wanted, std::max(now, asked));
      if (asked_for(context) > asked) context.start(plan_.raises, plan_.sees_again);
    }
    if (why.is(plan_.lowers)) {
      context.set(plan_.wanted, context.cell(plan_.asked));
      context.set(plan_.asked, 0);
    }
    // A schedule has its effect at once.
    const int now = plan_.by_schedule ? 0 : context.cell(plan_.wanted);
    context.set(plan_.wanted, std::clamp(now, std::min(least(context), plan_.most), plan_.most));
    replace(context);
    bring_or_take(context);
    if (!plan_.by_schedule) look(context);
    plan_.rent.pay(context);
  }

  void declare(RandomSources& sources) const override {
    sources.add_durations("scaling decision",
                          std::array{plan_.sees, plan_.sees_again, plan_.holds});
    sources.add_duration("start", plan_.starts);
    sources.add_duration("replacement", plan_.gives_up);
    for (const Stage& stage : plan_.stages) sources.add_duration("stage", stage.at);
    sources.add_chance({"failed start", plan_.fails_to_start, {plan_.starts}});
  }

 private:
  bool is_there(const Reading& r, const Member& member) const { return r.cell(member.there) != 0; }

  static bool is_well(const Reading& r, const Member& member) {
    return r.value(member.up) && (member.powered == kNone<SignalId> || r.value(member.powered));
  }
  static bool is_present(const Reading& r, const Member& member) {
    return member.present == kNone<SignalId> || r.value(member.present);
  }

  int least(const Reading& r) const {
    int members = least_of_hour(r);
    for (const Stage& stage : plan_.stages) {
      if (!r.pending(stage.begins)) members = std::max(members, stage.least);
    }
    return members;
  }
  int least_of_hour(const Reading& r) const {
    for (const auto& [level, members] : plan_.least) {
      if (level == kNone<SignalId> || r.value(level)) return members;
    }
    return 1;
  }

  /// To how many a group of so many may grow at a time.
  int most_from(int now) const {
    const int by_share = now + static_cast<int>(std::ceil(plan_.most_more_share * now - kRounding));
    return std::max(by_share, plan_.grows_to > 0 ? plan_.grows_to : now + plan_.most_more);
  }

  /// A run begins with as many members as its first load asks for.
  void begin(Context& context) const {
    for (const Stage& stage : plan_.stages) context.start(stage.begins, stage.at);
    if (plan_.by_schedule) return;
    const double asked = GroupUse::read(context, plan_.use, plan_.first_of_use).asked;
    const auto enough = static_cast<int>(std::ceil(asked / plan_.target - kRounding));
    context.set(plan_.wanted, std::clamp(enough, least(context), plan_.most));
  }

  /// Kubernetes documentation 1.36, "Horizontal Pod Autoscaling", algorithm details: members that
  /// start count as unused, and the use is cut to a whole percentage.
  int asked_for(const Reading& r) const {
    const int now = r.cell(plan_.wanted);
    const bool any = std::any_of(plan_.members.begin(), plan_.members.end(),
                                 [&](const Member& member) { return r.value(member.usable); });
    if (!any) return now;  // there is nothing to measure
    const GroupUse use = GroupUse::read(r, plan_.use, plan_.first_of_use);
    // Who waits for something behind the group is not busy; what is asked of it is the same.
    if (plan_.by_requests && use.asked == 0.0) return now;
    const double members = plan_.by_requests ? use.asked : use.used;
    const double ratio = std::floor(100.0 * members / now + kRounding) / 100.0 / plan_.target;
    if (ratio >= 1.0 - plan_.tolerance_down - kRounding &&
        ratio <= 1.0 + plan_.tolerance_up + kRounding) {
      return std::clamp(now, least(r), plan_.most);
    }
    return std::clamp(static_cast<int>(std::ceil(ratio * now - kRounding)), least(r), plan_.most);
  }

  void look(Context& context) const {
    const int now = context.cell(plan_.wanted);
    const int asked = asked_for(context);
    if (asked > now && !context.pending(plan_.raises)) context.start(plan_.raises, plan_.sees);
    if (asked <= now) context.cancel(plan_.raises);
    if (asked >= now) {
      context.cancel(plan_.lowers);
      context.set(plan_.asked, 0);
      return;
    }
    context.set(plan_.asked, std::max(context.cell(plan_.asked), asked));
    if (!context.pending(plan_.lowers)) context.start(plan_.lowers, plan_.holds);
  }

  /// Else another one, or the same, starts in its place.
  bool starts_well(Context& context) const {
    const std::array<double, 2> chances{1.0 - plan_.fails_to_start, plan_.fails_to_start};
    return plan_.fails_to_start == 0.0 || context.choose(chances) == 0;
  }
  void come(Context& context, const Member& member) const {
    context.set(member.there, 1);
    context.operate(member.component, 1.0);
  }
  void go(Context& context, const Member& member) const {
    context.set(member.there, 0);
    context.operate(member.component, 0.0);
    if (plan_.gives_up != kNone<LawId>) context.cancel(member.given_up);
  }

  /// A member that has failed is given up after a while: another one starts in its place.
  void replace(Context& context) const {
    if (plan_.gives_up == kNone<LawId>) return;
    for (const Member& member : plan_.members) {
      if (!is_there(context, member) || is_well(context, member)) {
        context.cancel(member.given_up);
      } else if (!context.pending(member.given_up)) {
        context.start(member.given_up, plan_.gives_up);
      }
    }
  }

  /// The members of later stages do not stand in for a failed member, unless members are replaced.
  std::size_t members_to_be_had(const Reading& r) const {
    if (!plan_.by_schedule || plan_.gives_up != kNone<LawId>) return plan_.members.size();
    int most = least(r);
    for (const auto& [level, members] : plan_.least) most = std::max(most, members);
    return static_cast<std::size_t>(most);
  }

  void bring_or_take(Context& context) const {
    int more = context.cell(plan_.wanted);
    for (const Member& member : plan_.members) {
      if (is_there(context, member) || context.pending(member.starts)) --more;
    }
    for (const Member& member : first_of(plan_.members, members_to_be_had(context))) {
      if (more <= 0) break;
      const bool free = !is_there(context, member) && !context.pending(member.starts);
      if (!free || !is_well(context, member) || !is_present(context, member)) continue;
      context.start(member.starts, member.on_host ? plan_.at_once : plan_.starts);
      --more;
    }
    // Who does not serve goes first, then the last.
    const auto take = [&](auto may_go) {
      for (auto member = plan_.members.rbegin(); member != plan_.members.rend(); ++member) {
        if (more >= 0) return;
        if (!may_go(*member)) continue;
        context.pending(member->starts) ? context.cancel(member->starts) : go(context, *member);
        ++more;
      }
    };
    take([&](const Member& member) { return context.pending(member.starts); });
    take([&](const Member& m) { return is_there(context, m) && !context.value(m.usable); });
    take([&](const Member& member) { return is_there(context, member); });
  }

  Plan plan_;
};

std::shared_ptr<Record> schedule_record() {
  return std::make_shared<Record>(
      Record{"schedule",
             "Smallest number of members in some hours; in all others it is `least`.",
             {parameter("hours", Type::hours, "Hours of each day.")
                  .by_default("00:00-24:00", "the whole day"),
              parameter("days", Type::days, "Days of the week to which the entry applies.")
                  .by_default("mon-sun", "every day"),
              count("least", 1e6, "", "", "Smallest number of members then.").needed()}});
}

std::shared_ptr<Record> stage_record() {
  return std::make_shared<Record>(Record{
      "stage",
      "A larger `least` from a time on, in all hours: members that are bought at a date.",
      {quantity(
           "at", Dimension::duration,
           "Time from the start of a run until the members are ordered. They serve after `start`.")
           .needed()
           .above_zero(),
       count("least", 1e6, "", "",
             "Smallest number of members from then on. Default: all members.")}});
}

}  // namespace

Parameter scaling_key() {
  auto record = std::make_shared<Record>();
  record->name = "scaling";
  record->help =
      "The group has as many of its members as the load asks for. Those that are not needed do not "
      "exist meanwhile: they neither fail nor cost.";
  record->parameters = {
      quantity("target", Dimension::fraction,
               "Mean use of the members' `capacity` that scaling aims at.")
          .by_default("80 %", "Kubernetes 1.36, autoscaling/v2, `metrics`")
          .above_zero(),
      count("least", 1e6, "1", "Kubernetes 1.36, `minReplicas`", "Smallest number of members."),
      count("most", 1e6, "", "", "Largest number of members; without it all that the group names."),
      law_of_time("start", "Time from the decision until a new member serves.").needed(),
      quantity("fails_to_start", Dimension::fraction,
               "Share of the starts that fail, after all of that time. Then it starts anew."),
      word("by", {"use", "requests", "schedule"},
           "What is measured. use: how busy the members are, 100 % at most, like their processors. "
           "requests: what is asked of them, which may be more than they can do. "
           "schedule: nothing; the group has as many members as `least`, `schedule` and `stages` "
           "say.")
          .by_default("use", "Kubernetes 1.36, the usual metric is `cpu`"),
      quantity("metrics", Dimension::duration, "Time from one measurement to the next.")
          .by_default(
              "15s",
              "the manifests and the chart of Kubernetes Metrics Server 0.8; started without "
              "`--metric-resolution`, the program measures every 60 s"),
      quantity("every", Dimension::duration,
               "Time from one comparison with the target to the next.")
          .by_default("15s", "Kubernetes 1.36, `--horizontal-pod-autoscaler-sync-period`")
          .above_zero(),
      quantity("up_after", Dimension::duration,
               "Time for which more members must have been asked for before any is added.")
          .by_default("0s", "Kubernetes 1.36, `scaleUp.stabilizationWindowSeconds`"),
      quantity("up_tolerance", Dimension::fraction,
               "Share by which the use may exceed the target before members are added.")
          .by_default("10 %", "Kubernetes 1.36, `--horizontal-pod-autoscaler-tolerance`"),
      count("up_members", 1e6, "4", "Kubernetes 1.36, `scaleUp.policies`",
            "Number of members that may be added at a time, if that is more than `up_share`. If "
            "neither is given, a group grows to twice its members at a time, or to 4 if that is "
            "more, as a HorizontalPodAutoscaler without `behavior` (`calculateScaleUpLimit`)."),
      quantity("up_share", Dimension::fraction,
               "Members that may be added at a time, as a percentage of those that there are.")
          .by_default("100 %", "Kubernetes 1.36, `scaleUp.policies`"),
      quantity("down_after", Dimension::duration,
               "Time for which fewer members must have been enough before any is removed.")
          .by_default("5min", "Kubernetes 1.36, `scaleDown.stabilizationWindowSeconds`")
          .above_zero(),
      quantity("down_tolerance", Dimension::fraction,
               "Share by which the use may stay below the target before members are removed.")
          .by_default("10 %", "Kubernetes 1.36, `--horizontal-pod-autoscaler-tolerance`"),
      table("schedule", schedule_record(),
            "Hours in which there are more members at least, whatever the load is."),
      table("stages", stage_record(),
            "Times from which there are more members at least, whatever the load is."),
      law_of_time("replaces_after",
                  "Time from the failure of a member until it is given up and a new one starts, as "
                  "in an Auto Scaling group of AWS. Without it the members wait for their repair."),
  };
  for (Parameter& key : record->parameters) {
    if (key.key == "up_share") key.high = 100.0;  // a hundred times as many at once
    if (key.key == "fails_to_start") key.high_open = true;
  }
  return record_of("scaling", record, record->help);
}

bool goes_by_schedule(const Settings& scaling) {
  return scaling.has("by") && scaling.text("by") == "schedule";
}

std::vector<ScalingStage> stages_of(const Settings& scaling, std::size_t members) {
  std::vector<ScalingStage> stages;
  for (const Entry& entry : scaling.table("stages")) {
    const Settings& s = entry.settings;
    if (!s.has("at") || s.has_refused("least")) continue;
    const double all = scaling.number_or("most", static_cast<double>(members));
    stages.push_back({s.number("at"), static_cast<int>(s.number_or("least", all))});
  }
  std::ranges::stable_sort(stages, {}, &ScalingStage::at_s);
  return stages;
}

std::size_t scheduled_members(const Settings& scaling, std::size_t members, double t_s) {
  double most = scaling.number_or("least", 0.0);
  for (const Entry& hours : scaling.table("schedule"))
    most = std::max(most, hours.settings.number_or("least", 0.0));
  for (const ScalingStage& stage : stages_of(scaling, members)) {
    if (stage.at_s < t_s) most = std::max<double>(most, stage.least);
  }
  return static_cast<std::size_t>(most);
}

LawPtr start_on_host(const Settings& scaling, const LawPtr& on_host) {
  const LawPtr& start = scaling.law("start");
  return start->mean() < on_host->mean() ? on_host : start;
}

void prepare_scaled(CompiledComponent& component, ModelBuilder& model) {
  component.there = model.flag(model.cell({component.name + "/there", 0, 1, 1}));
  leaves_for(component, component.there, model);
}

namespace {

/// The smallest number of members in each hour of the week.
std::vector<std::pair<SignalId, int>> least_by_level(const std::string& group,
                                                     const Settings& settings,
                                                     ModelBuilder& model) {
  const double usual = settings.number("least");
  const std::vector<Entry>& schedule = settings.table("schedule");
  if (schedule.empty()) return {{kNone<SignalId>, static_cast<int>(usual)}};
  std::optional<ProfileClash> clash;
  const Profile week = profile_of(schedule, clash, "least", usual);
  const CellId level =
      compile_profile(group + "/schedule", week, group + " goes by its schedule", model);
  std::vector<std::pair<SignalId, int>> levels;
  for (std::size_t k = 0; k < week.levels.size(); ++k) {
    levels.emplace_back(model.equals(level, static_cast<int>(k)), static_cast<int>(week.levels[k]));
  }
  return levels;
}

void take_rules(const Settings& settings, double members, Scaling::Plan& plan) {
  plan.by_requests = settings.text("by") == "requests";
  plan.most = static_cast<int>(settings.number_or("most", members));
  plan.target = settings.number("target");
  plan.tolerance_up = settings.number("up_tolerance");
  plan.tolerance_down = settings.number("down_tolerance");
  plan.most_more = static_cast<int>(settings.number("up_members"));
  plan.most_more_share = settings.number("up_share");
  if (settings.at("up_members").is_default && settings.at("up_share").is_default) {
    std::swap(plan.grows_to, plan.most_more);
  }
}

void add_stages(const CompiledGroup& group, const Settings& settings, Scaling::Plan& plan,
                ModelBuilder& model) {
  for (const ScalingStage& stage : stages_of(settings, group.members.size())) {
    if (!plan.stages.empty() && stage.least <= plan.stages.back().least) continue;
    plan.stages.push_back(
        {stage.least,
         model.timer(fmt::format("{}/scaling/stage/{}", group.name, stage.least),
                     fmt::format("{} grows to {} members", group.name, stage.least)),
         model.law(deterministic(stage.at_s))});
  }
}

}  // namespace

void compile_scaling(CompiledGroup& group, const GroupView& view, const Settings& settings,
                     ModelBuilder& model) {
  Scaling::Plan plan;
  Watches watches;
  const auto members = static_cast<double>(group.members.size());
  const double period_s = settings.number("every");
  plan.use = view.use;
  plan.first_of_use = view.first_of_use;
  take_rules(settings, members, plan);
  const std::string of = group.name + "/scaling";
  plan.least = least_by_level(group.name, settings, model);
  for (const auto& [level, least] : plan.least) watches.follow(level);
  plan.by_schedule = goes_by_schedule(settings);
  add_stages(group, settings, plan, model);
  plan.wanted =
      model.cell({of + "/wanted", 0, static_cast<int>(members), plan.least.front().second});
  plan.asked = model.cell({of + "/asked", 0, static_cast<int>(members), 0});
  plan.raises = model.timer(of + "/up", group.name + " needs more members");
  plan.lowers = model.timer(of + "/down", group.name + " needs fewer members");
  const double waits_s = settings.number("up_after");
  const double metrics_s = settings.number("metrics");
  const LawPtr seen = metrics_s > 0 ? uniform(0.0, metrics_s) : deterministic(0.0);
  plan.sees = model.law(spread(waits_s > 0 ? shifted(waits_s, seen) : seen, period_s));
  plan.sees_again = model.law(deterministic(period_s));
  plan.holds = model.law(deterministic(settings.number("down_after")));
  plan.starts = model.law(settings.law("start"));
  plan.fails_to_start = settings.number_or("fails_to_start", 0.0);
  if (settings.has("replaces_after")) plan.gives_up = model.law(settings.law("replaces_after"));
  for (const CompiledGroup::Member& each : group.members) {
    const CompiledComponent& component = *each.component;
    Scaling::Member member;
    member.up = component.up;
    member.powered = component.powered;
    member.present = component.present;
    watches.follow(member.present);
    member.usable = component.usable;
    member.there = model.cell_of(component.there);
    member.component = component.id;
    member.on_host = component.host != kNone<SignalId>;
    if (member.on_host && plan.at_once == kNone<LawId>)
      plan.at_once = model.law(deterministic(0.0));
    member.starts = model.timer(of + "/starts/" + component.name,
                                plan.fails_to_start > 0 && !member.on_host
                                    ? "the start of " + component.name + " ends"
                                    : group.name + " gets " + component.name);
    if (plan.gives_up != kNone<LawId>) {
      member.given_up =
          model.timer(of + "/replaces/" + component.name, component.name + " is given up");
    }
    watches.follow(member.up);
    watches.follow(member.powered);
    watches.follow(member.usable);
    plan.rent.add(component, member.there, member.starts);
    plan.members.push_back(member);
  }
  plan.rent.open(group, of + "/rent", model);
  if (!plan.by_schedule) {
    group.scaled = {plan.wanted, plan.most, plan.most * plan.target * (1.0 + plan.tolerance_up)};
    watches.numbers.push_back(view.use);
  }
  watches.once = true;
  model.reaction(group.name + "#scaling", std::make_unique<Scaling>(std::move(plan)),
                 std::move(watches));
}

}  // namespace nines
