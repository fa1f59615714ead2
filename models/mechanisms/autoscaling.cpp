#include "models/mechanisms/autoscaling.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/compiled/serving.hpp"
#include "models/mechanisms/member_billing.hpp"
#include "models/mechanisms/profile.hpp"

namespace nines {
namespace {

constexpr double kRoundingSlack = 1e-9;

/// Compares the group's utilisation with its target whenever the utilisation changes. The wait for
/// the next periodic check is drawn from a distribution, so an idle autoscaler causes no events.
class Autoscaler final : public Reaction {
 public:
  struct Member {
    SignalId up{};
    SignalId domains_up = kNone<SignalId>;  ///< all its domains are up; kNone: it has no domain
    SignalId in_service = kNone<SignalId>;  ///< false during maintenance; kNone: no maintenance
    SignalId usable{};
    CellId is_present{};
    ComponentId component{};
    TimerId start_timer{};
    TimerId replace_timer = kNone<TimerId>;
    bool is_hosted = false;  ///< the `Rescheduler` times its start-up
  };
  struct Stage {
    int min_members = 0;
    TimerId start_timer{};
    DistributionId start_delay{};
  };
  struct Plan {
    std::vector<Member> members;
    std::vector<Stage> stages;  ///< sorted by time
    bool by_schedule = false;
    EvaluationId usage{};
    std::size_t first_usage_number = 0;
    bool by_requests = false;
    std::vector<std::pair<SignalId, int>>
        min_by_level;  ///< by schedule level: its signal (kNone: always) and minimum size
    int max_members = 1;
    double target_utilisation = 1.0;
    double tolerance_up = 0.0;
    double tolerance_down = 0.0;
    int step_up_floor = 0;  ///< one scale-out may always reach this size; 0: use `step_up_members`
    int step_up_members = 0;     ///< members that one scale-out may add
    double step_up_share = 0.0;  ///< share of the size that one scale-out may add, if larger
    CellId desired{};            ///< target number of members, including those that are starting
    CellId scale_in_target{};    ///< highest recommended size since `scale_in_timer` started
    TimerId scale_out_timer{};
    TimerId scale_in_timer{};
    DistributionId scale_out_delay{};
    DistributionId sync_period{};
    DistributionId scale_in_delay{};
    DistributionId start_time{};
    DistributionId zero_delay = kNone<DistributionId>;
    double start_failure_probability = 0.0;
    DistributionId replace_delay = kNone<DistributionId>;
    MemberBilling billing;
  };
  explicit Autoscaler(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::begin) initialise(context);
    for (const Member& member : plan_.members) {
      if (why.is(member.start_timer) && (member.is_hosted || draw_start_success(context)))
        activate(context, member);
      if (plan_.replace_delay != kNone<DistributionId> && why.is(member.replace_timer))
        deactivate(context, member);
    }
    if (why.is(plan_.scale_out_timer)) {
      const int current = context.cell(plan_.desired);
      const int recommended = std::min(recommended_size(context), max_after_scale_out(current));
      context.set(plan_.desired, std::max(current, recommended));
      if (recommended_size(context) > recommended)
        context.start(plan_.scale_out_timer, plan_.sync_period);
    }
    if (why.is(plan_.scale_in_timer)) {
      context.set(plan_.desired, context.cell(plan_.scale_in_target));
      context.set(plan_.scale_in_target, 0);
    }
    // Scheduled sizes apply at once, with no stabilisation window.
    const int current = plan_.by_schedule ? 0 : context.cell(plan_.desired);
    context.set(plan_.desired, std::clamp(current, std::min(min_size(context), plan_.max_members),
                                          plan_.max_members));
    update_replace_timers(context);
    reconcile(context);
    if (!plan_.by_schedule) schedule_scaling(context);
    plan_.billing.update_charges(context);
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_durations("scaling decision", std::array{plan_.scale_out_delay, plan_.sync_period,
                                                         plan_.scale_in_delay});
    sources.add_duration("start", plan_.start_time);
    sources.add_duration("replacement", plan_.replace_delay);
    for (const Stage& stage : plan_.stages) sources.add_duration("stage", stage.start_delay);
    sources.add_adverse_outcome(
        {"failed start", plan_.start_failure_probability, {plan_.start_time}});
  }

 private:
  bool is_present(const StateView& state, const Member& member) const {
    return state.cell(member.is_present) != 0;
  }

  static bool is_healthy(const StateView& state, const Member& member) {
    return state.value(member.up) &&
           (member.domains_up == kNone<SignalId> || state.value(member.domains_up));
  }
  static bool is_in_service(const StateView& state, const Member& member) {
    return member.in_service == kNone<SignalId> || state.value(member.in_service);
  }

  int min_size(const StateView& state) const {
    int size = scheduled_min_size(state);
    for (const Stage& stage : plan_.stages) {
      if (!state.is_pending(stage.start_timer)) size = std::max(size, stage.min_members);
    }
    return size;
  }
  int scheduled_min_size(const StateView& state) const {
    for (const auto& [level, size] : plan_.min_by_level) {
      if (level == kNone<SignalId> || state.value(level)) return size;
    }
    return 1;
  }

  /// Returns the largest size that one scale-out may reach from `current` members.
  int max_after_scale_out(int current) const {
    const int max_by_share =
        current + static_cast<int>(std::ceil(plan_.step_up_share * current - kRoundingSlack));
    return std::max(max_by_share, plan_.step_up_floor > 0 ? plan_.step_up_floor
                                                          : current + plan_.step_up_members);
  }

  /// Starts the stage timers, and sizes the group for its initial load.
  void initialise(Context& context) const {
    for (const Stage& stage : plan_.stages) context.start(stage.start_timer, stage.start_delay);
    if (plan_.by_schedule) return;
    const double demand = GroupUsage::read(context, plan_.usage, plan_.first_usage_number).demand;
    const auto needed =
        static_cast<int>(std::ceil(demand / plan_.target_utilisation - kRoundingSlack));
    context.set(plan_.desired, std::clamp(needed, min_size(context), plan_.max_members));
  }

  /// Follows the algorithm details of "Horizontal Pod Autoscaling" (Kubernetes documentation 1.36):
  /// starting members count as idle, and utilisation is rounded down to a whole percentage.
  int recommended_size(const StateView& state) const {
    const int current = state.cell(plan_.desired);
    const bool any_usable =
        std::any_of(plan_.members.begin(), plan_.members.end(),
                    [&](const Member& member) { return state.value(member.usable); });
    if (!any_usable) return current;  // no metrics without a usable member
    const GroupUsage usage = GroupUsage::read(state, plan_.usage, plan_.first_usage_number);
    // Zero requests are taken to mean a downstream outage, not a fall in demand: keep the size.
    if (plan_.by_requests && usage.demand == 0.0) return current;
    const double load = plan_.by_requests ? usage.demand : usage.busy;
    const double ratio =
        std::floor(100.0 * load / current + kRoundingSlack) / 100.0 / plan_.target_utilisation;
    if (ratio >= 1.0 - plan_.tolerance_down - kRoundingSlack &&
        ratio <= 1.0 + plan_.tolerance_up + kRoundingSlack) {
      return std::clamp(current, min_size(state), plan_.max_members);
    }
    return std::clamp(static_cast<int>(std::ceil(ratio * current - kRoundingSlack)),
                      min_size(state), plan_.max_members);
  }

  void schedule_scaling(Context& context) const {
    const int current = context.cell(plan_.desired);
    const int recommended = recommended_size(context);
    if (recommended > current && !context.is_pending(plan_.scale_out_timer))
      context.start(plan_.scale_out_timer, plan_.scale_out_delay);
    if (recommended <= current) context.cancel(plan_.scale_out_timer);
    if (recommended >= current) {
      context.cancel(plan_.scale_in_timer);
      context.set(plan_.scale_in_target, 0);
      return;
    }
    context.set(plan_.scale_in_target, std::max(context.cell(plan_.scale_in_target), recommended));
    if (!context.is_pending(plan_.scale_in_timer))
      context.start(plan_.scale_in_timer, plan_.scale_in_delay);
  }

  /// Draws whether a start succeeds. After a failed start, `reconcile` starts a member again.
  bool draw_start_success(Context& context) const {
    const std::array<double, 2> weights{1.0 - plan_.start_failure_probability,
                                        plan_.start_failure_probability};
    return plan_.start_failure_probability == 0.0 || context.choose(weights) == 0;
  }
  void activate(Context& context, const Member& member) const {
    context.set(member.is_present, 1);
    context.set_operating_speed(member.component, 1.0);
  }
  void deactivate(Context& context, const Member& member) const {
    context.set(member.is_present, 0);
    context.set_operating_speed(member.component, 0.0);
    if (plan_.replace_delay != kNone<DistributionId>) context.cancel(member.replace_timer);
  }

  /// Runs `replace_timer` for each failed member. When the timer fires, the member is replaced.
  void update_replace_timers(Context& context) const {
    if (plan_.replace_delay == kNone<DistributionId>) return;
    for (const Member& member : plan_.members) {
      if (!is_present(context, member) || is_healthy(context, member)) {
        context.cancel(member.replace_timer);
      } else if (!context.is_pending(member.replace_timer)) {
        context.start(member.replace_timer, plan_.replace_delay);
      }
    }
  }

  /// Returns how many of the declared members may be started. When scaling by schedule, members of
  /// later stages do not substitute for a failed one, unless `replaces_after` is set.
  std::size_t eligible_member_count(const StateView& state) const {
    if (!plan_.by_schedule || plan_.replace_delay != kNone<DistributionId>)
      return plan_.members.size();
    int max_size = min_size(state);
    for (const auto& [level, size] : plan_.min_by_level) max_size = std::max(max_size, size);
    return static_cast<std::size_t>(max_size);
  }

  void reconcile(Context& context) const {
    int shortfall = context.cell(plan_.desired);
    for (const Member& member : plan_.members) {
      if (is_present(context, member) || context.is_pending(member.start_timer)) --shortfall;
    }
    for (const Member& member : first_n(plan_.members, eligible_member_count(context))) {
      if (shortfall <= 0) break;
      const bool is_absent =
          !is_present(context, member) && !context.is_pending(member.start_timer);
      if (!is_absent || !is_healthy(context, member) || !is_in_service(context, member)) continue;
      context.start(member.start_timer, member.is_hosted ? plan_.zero_delay : plan_.start_time);
      --shortfall;
    }
    // Remove starting members first, then unusable ones, then the rest, each from the last.
    const auto remove_surplus = [&](auto can_remove) {
      for (auto member = plan_.members.rbegin(); member != plan_.members.rend(); ++member) {
        if (shortfall >= 0) return;
        if (!can_remove(*member)) continue;
        context.is_pending(member->start_timer) ? context.cancel(member->start_timer)
                                                : deactivate(context, *member);
        ++shortfall;
      }
    };
    remove_surplus([&](const Member& member) { return context.is_pending(member.start_timer); });
    remove_surplus(
        [&](const Member& m) { return is_present(context, m) && !context.value(m.usable); });
    remove_surplus([&](const Member& member) { return is_present(context, member); });
  }

  Plan plan_;
};

std::shared_ptr<MapSchema> scaling_schedule_schema() {
  return std::make_shared<MapSchema>(
      MapSchema{"schedule",
                "Smallest number of members in some hours; in all others it is `least`.",
                {parameter("hours", ValueType::hours, "Hours of each day.")
                     .by_default("00:00-24:00", "the whole day"),
                 parameter("days", ValueType::days, "Days of the week to which the entry applies.")
                     .by_default("mon-sun", "every day"),
                 count("least", 1e6, "", "", "Smallest number of members then.").required()}});
}

std::shared_ptr<MapSchema> scaling_stage_schema() {
  return std::make_shared<MapSchema>(MapSchema{
      "stage",
      "A larger `least` from a time on, in all hours: members that are bought at a date.",
      {quantity(
           "at", Dimension::duration,
           "Time from the start of a run until the members are ordered. They serve after `start`.")
           .required()
           .above_zero(),
       count("least", 1e6, "", "",
             "Smallest number of members from then on. Default: all members.")}});
}

}  // namespace

Parameter scaling_key() {
  auto schema = std::make_shared<MapSchema>();
  schema->name = "scaling";
  schema->help =
      "The group has as many of its members as the load asks for. Those that are not needed do not "
      "exist meanwhile: they neither fail nor cost.";
  schema->parameters = {
      quantity("target", Dimension::fraction,
               "Mean use of the members' `capacity` that scaling aims at.")
          .by_default("80 %", "Kubernetes 1.36, autoscaling/v2, `metrics`")
          .above_zero(),
      count("least", 1e6, "1", "Kubernetes 1.36, `minReplicas`", "Smallest number of members."),
      count("most", 1e6, "", "", "Largest number of members; without it all that the group names."),
      random_time("start", "Time from the decision until a new member serves.").required(),
      quantity("fails_to_start", Dimension::fraction,
               "Share of the starts that fail, after all of that time. Then it starts anew."),
      keyword(
          "by", {"use", "requests", "schedule"},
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
      table("schedule", scaling_schedule_schema(),
            "Hours in which there are more members at least, whatever the load is."),
      table("stages", scaling_stage_schema(),
            "Times from which there are more members at least, whatever the load is."),
      random_time("replaces_after",
                  "Time from the failure of a member until it is given up and a new one starts, as "
                  "in an Auto Scaling group of AWS. Without it the members wait for their repair."),
  };
  for (Parameter& key : schema->parameters) {
    if (key.key == "up_share") key.max = 100.0;  // up to 100 times the current size in one step
    if (key.key == "fails_to_start") key.max_exclusive = true;
  }
  return map_of("scaling", schema, schema->help);
}

bool scales_by_schedule(const Settings& scaling) {
  return scaling.has("by") && scaling.text("by") == "schedule";
}

std::vector<ScalingStage> scaling_stages_of(const Settings& scaling, std::size_t member_count) {
  std::vector<ScalingStage> stages;
  for (const TableEntry& entry : scaling.table("stages")) {
    const Settings& stage_settings = entry.settings;
    if (!stage_settings.has("at") || stage_settings.is_invalid("least")) continue;
    const double max_size = scaling.number_or("most", static_cast<double>(member_count));
    stages.push_back({stage_settings.number("at"),
                      static_cast<int>(stage_settings.number_or("least", max_size))});
  }
  std::ranges::stable_sort(stages, {}, &ScalingStage::at_s);
  return stages;
}

std::size_t max_scheduled_members(const Settings& scaling, std::size_t member_count, double t_s) {
  double max_size = scaling.number_or("least", 0.0);
  for (const TableEntry& hours : scaling.table("schedule"))
    max_size = std::max(max_size, hours.settings.number_or("least", 0.0));
  for (const ScalingStage& stage : scaling_stages_of(scaling, member_count)) {
    if (stage.at_s < t_s) max_size = std::max<double>(max_size, stage.min_members);
  }
  return static_cast<std::size_t>(max_size);
}

DistributionPtr hosted_start_time(const Settings& scaling, const DistributionPtr& host_start_time) {
  const DistributionPtr& start = scaling.distribution("start");
  return start->mean() < host_start_time->mean() ? host_start_time : start;
}

void prepare_scaled_member(CompiledComponent& component, ModelBuilder& model) {
  component.is_present = model.nonzero_signal(model.add_cell({component.name + "/there", 0, 1, 1}));
  add_leave_reason(component, component.is_present, model);
}

namespace {

/// Adds the weekly `schedule`. Returns the signal and the minimum group size of each of its levels.
std::vector<std::pair<SignalId, int>> compile_min_by_level(const std::string& group,
                                                           const Settings& settings,
                                                           ModelBuilder& model) {
  const double default_min = settings.number("least");
  const std::vector<TableEntry>& schedule = settings.table("schedule");
  if (schedule.empty()) return {{kNone<SignalId>, static_cast<int>(default_min)}};
  std::optional<ProfileOverlap> overlap;
  const WeeklyProfile week = make_weekly_profile(schedule, overlap, "least", default_min);
  const CellId level =
      compile_profile(group + "/schedule", week, group + " goes by its schedule", model);
  std::vector<std::pair<SignalId, int>> levels;
  for (std::size_t k = 0; k < week.levels.size(); ++k) {
    levels.emplace_back(model.equals_signal(level, static_cast<int>(k)),
                        static_cast<int>(week.levels[k]));
  }
  return levels;
}

void read_scaling_rules(const Settings& settings, double member_count, Autoscaler::Plan& plan) {
  plan.by_requests = settings.text("by") == "requests";
  plan.max_members = static_cast<int>(settings.number_or("most", member_count));
  plan.target_utilisation = settings.number("target");
  plan.tolerance_up = settings.number("up_tolerance");
  plan.tolerance_down = settings.number("down_tolerance");
  plan.step_up_members = static_cast<int>(settings.number("up_members"));
  plan.step_up_share = settings.number("up_share");
  if (settings.at("up_members").is_default && settings.at("up_share").is_default) {
    std::swap(plan.step_up_floor, plan.step_up_members);
  }
}

void add_stages(const CompiledGroup& group, const Settings& settings, Autoscaler::Plan& plan,
                ModelBuilder& model) {
  for (const ScalingStage& stage : scaling_stages_of(settings, group.members.size())) {
    if (!plan.stages.empty() && stage.min_members <= plan.stages.back().min_members) continue;
    plan.stages.push_back(
        {stage.min_members,
         model.add_timer(fmt::format("{}/scaling/stage/{}", group.name, stage.min_members),
                         fmt::format("{} grows to {} members", group.name, stage.min_members)),
         model.add_distribution(deterministic(stage.at_s))});
  }
}

}  // namespace

void compile_scaling(CompiledGroup& group, const PolicyInputs& inputs, const Settings& settings,
                     ModelBuilder& model) {
  Autoscaler::Plan plan;
  WatchList watches;
  const auto members = static_cast<double>(group.members.size());
  const double period_s = settings.number("every");
  plan.usage = inputs.usage_evaluation;
  plan.first_usage_number = inputs.first_usage_number;
  read_scaling_rules(settings, members, plan);
  const std::string prefix = group.name + "/scaling";
  plan.min_by_level = compile_min_by_level(group.name, settings, model);
  for (const auto& [level, size] : plan.min_by_level) watches.add_signal(level);
  plan.by_schedule = scales_by_schedule(settings);
  add_stages(group, settings, plan, model);
  plan.desired = model.add_cell(
      {prefix + "/wanted", 0, static_cast<int>(members), plan.min_by_level.front().second});
  plan.scale_in_target = model.add_cell({prefix + "/asked", 0, static_cast<int>(members), 0});
  plan.scale_out_timer = model.add_timer(prefix + "/up", group.name + " needs more members");
  plan.scale_in_timer = model.add_timer(prefix + "/down", group.name + " needs fewer members");
  const double up_after_s = settings.number("up_after");
  const double metrics_s = settings.number("metrics");
  const DistributionPtr metric_age = metrics_s > 0 ? uniform(0.0, metrics_s) : deterministic(0.0);
  plan.scale_out_delay = model.add_distribution(
      with_jitter(up_after_s > 0 ? shifted(up_after_s, metric_age) : metric_age, period_s));
  plan.sync_period = model.add_distribution(deterministic(period_s));
  plan.scale_in_delay = model.add_distribution(deterministic(settings.number("down_after")));
  plan.start_time = model.add_distribution(settings.distribution("start"));
  plan.start_failure_probability = settings.number_or("fails_to_start", 0.0);
  if (settings.has("replaces_after"))
    plan.replace_delay = model.add_distribution(settings.distribution("replaces_after"));
  for (const CompiledGroup::Member& entry : group.members) {
    const CompiledComponent& component = *entry.component;
    Autoscaler::Member member;
    member.up = component.up;
    member.domains_up = component.domains_up;
    member.in_service = component.in_service;
    watches.add_signal(member.in_service);
    member.usable = component.usable;
    member.is_present = model.cell_of_flag(component.is_present);
    member.component = component.id;
    member.is_hosted = component.host_usable != kNone<SignalId>;
    if (member.is_hosted && plan.zero_delay == kNone<DistributionId>)
      plan.zero_delay = model.add_distribution(deterministic(0.0));
    member.start_timer = model.add_timer(prefix + "/starts/" + component.name,
                                         plan.start_failure_probability > 0 && !member.is_hosted
                                             ? "the start of " + component.name + " ends"
                                             : group.name + " gets " + component.name);
    if (plan.replace_delay != kNone<DistributionId>) {
      member.replace_timer =
          model.add_timer(prefix + "/replaces/" + component.name, component.name + " is given up");
    }
    watches.add_signal(member.up);
    watches.add_signal(member.domains_up);
    watches.add_signal(member.usable);
    plan.billing.add_member(component, member.is_present, member.start_timer);
    plan.members.push_back(member);
  }
  plan.billing.compile(group, prefix + "/rent", model);
  if (!plan.by_schedule) {
    group.autoscaling = {plan.desired, plan.max_members,
                         plan.max_members * plan.target_utilisation * (1.0 + plan.tolerance_up)};
    watches.evaluations.push_back(inputs.usage_evaluation);
  }
  watches.coalesce_wakes = true;
  model.add_reaction(group.name + "#scaling", std::make_unique<Autoscaler>(std::move(plan)),
                     std::move(watches));
}

}  // namespace nines
