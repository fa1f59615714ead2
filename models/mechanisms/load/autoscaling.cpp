#include "models/mechanisms/load/autoscaling.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>

#include <fmt/format.h>
#include <boost/container/small_vector.hpp>

#include "engine/base/lists.hpp"
#include "models/mechanisms/load/member_billing.hpp"
#include "models/mechanisms/load/profile.hpp"
#include "models/mechanisms/watch_lists.hpp"
#include "models/serving/serving.hpp"

namespace nines {
namespace {

constexpr double kRoundingTolerance = 1e-9;

struct ScaledMember {
  SignalId up{};
  SignalId domains_up = kNone<SignalId>;  ///< all its domains are up; kNone: it has no domain
  SignalId in_service = kNone<SignalId>;  ///< false during maintenance; kNone: no maintenance
  SignalId usable{};
  VariableId is_present{};
  ComponentId component{};
  TimerId start_timer{};
  TimerId replace_timer = kNone<TimerId>;  ///< kNone: a failed member waits for its repair
  bool is_hosted = false;  ///< runs on a host, so `HostedComponentScheduler` times its start-up

  bool is_healthy(const StateView& state) const {
    return state.value(up) && (domains_up == kNone<SignalId> || state.value(domains_up));
  }
  /// Runs `replace_timer` while the member is present and has failed.
  void update_replace_timer(ReactionContext& context, DistributionId delay) const {
    if (replace_timer == kNone<TimerId>) return;
    if (context.variable(is_present) == 0 || is_healthy(context)) {
      context.cancel(replace_timer);
    } else if (!context.is_pending(replace_timer)) {
      context.start(replace_timer, delay);
    }
  }
};

/// Watches the health of one member. When its replace timer fires, the `Autoscaler` replaces it.
class ScaledMemberHealthWatcher final : public Reaction {
 public:
  ScaledMemberHealthWatcher(const ScaledMember& member, DistributionId replace_delay)
      : member_(member), replace_delay_(replace_delay) {}

  void wake(ReactionContext& context, WakeReason) const override {
    member_.update_replace_timer(context, replace_delay_);
  }
  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.is_deterministic = true;  // the `Autoscaler` declares the delay once for all members
  }

 private:
  ScaledMember member_;
  DistributionId replace_delay_;
};

/// Compares the group's utilisation with its target whenever the utilisation changes. The wait for
/// the next periodic check is drawn from a distribution, so an idle autoscaler causes no events.
class Autoscaler final : public Reaction {
 public:
  using Member = ScaledMember;
  struct MinSizeStageTimer {
    int min_members = 0;
    TimerId start_timer{};
    DistributionId start_delay{};
  };
  struct Config {
    /// Their timers are the reaction's last ones, and are numbered in the order of the members.
    std::vector<Member> members;
    SignalId any_usable{};
    std::vector<MinSizeStageTimer> stages;  ///< sorted by time
    bool by_schedule = false;
    SignalFunctionId usage_source{};
    std::size_t usage_offset = 0;
    bool scales_by_requests = false;
    NumericOutput load;  ///< the field of `GroupUsage` that drives scaling
    std::vector<std::pair<SignalId, int>>
        scheduled_min_sizes;  ///< {true while in force (kNone: always), minimum group size}
    int max_members = 1;
    double target_utilisation = 1.0;
    double tolerance_up = 0.0;
    double tolerance_down = 0.0;
    /// Size that one scale-out may always reach; 0: the limit is a number of added members instead.
    int always_allowed_scale_out_size = 0;
    int max_scale_out_members = 0;  ///< members that one scale-out may add
    /// One scale-out may add this share of the group size, if that exceeds the limits above.
    double max_scale_out_share = 0.0;
    /// In one period, scale-in may remove this many members or this share, whichever is more.
    int max_scale_in_members = 0;
    double max_scale_in_share = 0.0;
    TimerId scale_in_period_timer = kNone<TimerId>;  ///< kNone: scale-in has no limit
    DistributionId scale_in_period = kNone<DistributionId>;
    VariableId min_size_in_period = kNone<VariableId>;
    VariableId desired_size{};     ///< target number of members, including those that are starting
    VariableId actual_size{};      ///< number of members that are present or starting
    VariableId scale_in_target{};  ///< highest recommended size since `scale_in_timer` started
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
  explicit Autoscaler(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    bool has_resized = why.kind == WakeReason::Kind::run_start;
    if (has_resized) set_initial_size(context);
    if (why.kind == WakeReason::Kind::timer) {
      const int size = context.variable(config_.actual_size);
      on_timer(context, why);
      has_resized = context.variable(config_.actual_size) != size;
    }
    // Scheduled sizes apply at once, with no stabilisation window.
    const int current = config_.by_schedule ? 0 : context.variable(config_.desired_size);
    const int min_members = min_size(context);
    const int desired =
        std::clamp(current, std::min(min_members, config_.max_members), config_.max_members);
    context.set(config_.desired_size, desired);
    if (const int shortfall = desired - context.variable(config_.actual_size); shortfall != 0) {
      shortfall > 0 ? start_members(context, shortfall) : remove_members(context, -shortfall);
      has_resized = true;
    }
    if (!config_.by_schedule) update_scaling_timers(context, min_members);
    if (has_resized) config_.billing.update_charges(context, context.variable(config_.actual_size));
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_durations("scaling decision",
                          std::array{config_.scale_out_delay, config_.sync_period,
                                     config_.scale_in_delay, config_.scale_in_period});
    sources.add_duration("start", config_.start_time);
    sources.add_duration("replacement", config_.replace_delay);
    for (const MinSizeStageTimer& stage : config_.stages)
      sources.add_duration("stage", stage.start_delay);
    sources.add_adverse_outcome(
        {"failed start", config_.start_failure_probability, {config_.start_time}});
  }

 private:
  bool is_present(const StateView& state, const Member& member) const {
    return state.variable(member.is_present) != 0;
  }

  static bool is_outside_maintenance(const StateView& state, const Member& member) {
    return member.in_service == kNone<SignalId> || state.value(member.in_service);
  }

  void on_timer(ReactionContext& context, WakeReason why) const {
    const std::size_t first_member_timer = index(config_.members.front().start_timer);
    if (why.source_index >= first_member_timer) {
      const std::size_t offset = why.source_index - first_member_timer;
      const bool has_two_timers = config_.replace_delay != kNone<DistributionId>;
      on_member_timer(context, config_.members[has_two_timers ? offset / 2 : offset], why);
    } else if (why.is(config_.scale_out_timer)) {
      const int current = context.variable(config_.desired_size);
      const int min_members = min_size(context);
      const int recommended =
          std::min(recommended_size(context, min_members), max_size_after_scale_out(current));
      context.set(config_.desired_size, std::max(current, recommended));
      if (recommended_size(context, min_members) > recommended)
        context.start(config_.scale_out_timer, config_.sync_period);
    } else if (why.is(config_.scale_in_period_timer)) {
      context.set(config_.min_size_in_period, 0);
      if (is_scale_in_held_back(context)) scale_in(context);
    } else if (why.is(config_.scale_in_timer)) {
      scale_in(context);
    }
  }

  void on_member_timer(ReactionContext& context, const Member& member, WakeReason why) const {
    if (why.is(member.start_timer) && (member.is_hosted || draw_start_success(context))) {
      mark_member_present(context, member);
      return;
    }
    if (why.is(member.replace_timer)) {
      context.set(member.is_present, 0);
      stop_timers_of(context, member);
    }
    add_to_actual_size(context, -1);
  }
  void add_to_actual_size(ReactionContext& context, int count) const {
    context.set(config_.actual_size, context.variable(config_.actual_size) + count);
  }

  int min_size(const StateView& state) const {
    int size = weekly_schedule_min_size(state);
    for (const MinSizeStageTimer& stage : config_.stages) {
      if (!state.is_pending(stage.start_timer)) size = std::max(size, stage.min_members);
    }
    return size;
  }
  int weekly_schedule_min_size(const StateView& state) const {
    for (const auto& [level, size] : config_.scheduled_min_sizes) {
      if (level == kNone<SignalId> || state.value(level)) return size;
    }
    return 1;
  }

  /// Returns the largest size that one scale-out may reach from `current` members.
  int max_size_after_scale_out(int current) const {
    const int max_by_share =
        current +
        static_cast<int>(std::ceil(config_.max_scale_out_share * current - kRoundingTolerance));
    return std::max(max_by_share, config_.always_allowed_scale_out_size > 0
                                      ? config_.always_allowed_scale_out_size
                                      : current + config_.max_scale_out_members);
  }

  /// Returns true if the stabilisation window is over, but the limit on scale-in keeps members.
  bool is_scale_in_held_back(const StateView& state) const {
    return state.variable(config_.scale_in_target) > 0 && !state.is_pending(config_.scale_in_timer);
  }

  /// Reduces the size towards `scale_in_target`, as far as the current period's limit allows.
  void scale_in(ReactionContext& context) const {
    const int target = context.variable(config_.scale_in_target);
    int size = target;
    if (config_.scale_in_period_timer != kNone<TimerId>) {
      const int current = context.variable(config_.desired_size);
      if (!context.is_pending(config_.scale_in_period_timer)) {
        const auto by_share =
            static_cast<int>(std::ceil(config_.max_scale_in_share * current - kRoundingTolerance));
        const int removable = std::max(config_.max_scale_in_members, by_share);
        context.set(config_.min_size_in_period, std::max(0, current - removable));
        context.start(config_.scale_in_period_timer, config_.scale_in_period);
      }
      size = std::max(target, std::min(current, context.variable(config_.min_size_in_period)));
    }
    context.set(config_.desired_size, size);
    if (size == target) context.set(config_.scale_in_target, 0);
  }

  /// Starts the stage timers, and sizes the group for its initial load.
  void set_initial_size(ReactionContext& context) const {
    for (const MinSizeStageTimer& stage : config_.stages)
      context.start(stage.start_timer, stage.start_delay);
    if (config_.by_schedule) return;
    const double demand =
        GroupUsage::read_from_state(context, config_.usage_source, config_.usage_offset)
            .demanded_member_equivalents;
    const auto needed =
        static_cast<int>(std::ceil(demand / config_.target_utilisation - kRoundingTolerance));
    context.set(config_.desired_size, std::clamp(needed, min_size(context), config_.max_members));
  }

  /// Follows the algorithm details of "Horizontal Pod Autoscaling" (Kubernetes documentation 1.36):
  /// starting members count as idle, and utilisation is rounded down to a whole percentage.
  int recommended_size(const StateView& state, int min_members) const {
    const int current = state.variable(config_.desired_size);
    if (!state.value(config_.any_usable)) return current;  // no metrics without a usable member
    const double load = state.numeric_output(config_.load.function, config_.load.index);
    // Zero requests are taken to mean a downstream outage, not a fall in demand: keep the size.
    if (config_.scales_by_requests && load == 0.0) return current;
    const double ratio = std::floor(100.0 * load / current + kRoundingTolerance) / 100.0 /
                         config_.target_utilisation;
    if (ratio >= 1.0 - config_.tolerance_down - kRoundingTolerance &&
        ratio <= 1.0 + config_.tolerance_up + kRoundingTolerance) {
      return std::clamp(current, min_members, config_.max_members);
    }
    return std::clamp(static_cast<int>(std::ceil(ratio * current - kRoundingTolerance)),
                      min_members, config_.max_members);
  }

  void update_scaling_timers(ReactionContext& context, int min_members) const {
    const int current = context.variable(config_.desired_size);
    const int recommended = recommended_size(context, min_members);
    if (recommended > current && !context.is_pending(config_.scale_out_timer))
      context.start(config_.scale_out_timer, config_.scale_out_delay);
    if (recommended <= current) context.cancel(config_.scale_out_timer);
    if (recommended >= current) {
      context.cancel(config_.scale_in_timer);
      context.set(config_.scale_in_target, 0);
      return;
    }
    const bool is_new = context.variable(config_.scale_in_target) == 0;
    context.set(config_.scale_in_target,
                std::max(context.variable(config_.scale_in_target), recommended));
    if (is_new && !context.is_pending(config_.scale_in_timer))
      context.start(config_.scale_in_timer, config_.scale_in_delay);
  }

  /// Draws whether a start succeeds. After a failed start, `start_members` tries again.
  bool draw_start_success(ReactionContext& context) const {
    const std::array<double, 2> weights{1.0 - config_.start_failure_probability,
                                        config_.start_failure_probability};
    return config_.start_failure_probability == 0.0 || context.choose(weights) == 0;
  }
  void mark_member_present(ReactionContext& context, const Member& member) const {
    context.set(member.is_present, 1);
    context.set_aging_speed(member.component, 1.0);
    member.update_replace_timer(context, config_.replace_delay);
  }
  /// Stops the aging and the replace timer of a member that is removed.
  static void stop_timers_of(ReactionContext& context, const Member& member) {
    context.set_aging_speed(member.component, 0.0);
    if (member.replace_timer != kNone<TimerId>) context.cancel(member.replace_timer);
  }

  /// Returns how many of the declared members may be started. When scaling by schedule, members of
  /// later stages do not substitute for a failed one, unless `replaces_after` is set.
  std::size_t startable_member_count(const StateView& state) const {
    if (!config_.by_schedule || config_.replace_delay != kNone<DistributionId>)
      return config_.members.size();
    int max_size = min_size(state);
    for (const auto& [level, size] : config_.scheduled_min_sizes)
      max_size = std::max(max_size, size);
    return static_cast<std::size_t>(max_size);
  }

  /// Starts the first `count` absent members that can start, or as many as there are.
  void start_members(ReactionContext& context, int count) const {
    int started = 0;
    for (const Member& member : first_n(config_.members, startable_member_count(context))) {
      if (is_present(context, member) || context.is_pending(member.start_timer) ||
          !member.is_healthy(context) || !is_outside_maintenance(context, member))
        continue;
      context.start(member.start_timer, member.is_hosted ? config_.zero_delay : config_.start_time);
      if (++started == count) break;
    }
    add_to_actual_size(context, started);
  }

  /// Removes starting members first, then unusable ones, then the rest; highest index first.
  void remove_members(ReactionContext& context, int count) const {
    add_to_actual_size(context, -count);
    const auto remove_surplus = [&](auto can_remove, auto remove) {
      for (auto member = config_.members.rbegin(); member != config_.members.rend(); ++member) {
        if (count == 0) return;
        if (!can_remove(*member)) continue;
        remove(*member);
        --count;
      }
    };
    remove_surplus([&](const Member& member) { return context.is_pending(member.start_timer); },
                   [&](const Member& member) { context.cancel(member.start_timer); });
    boost::container::small_vector<ReactionContext::Assignment, 32> removals;
    for (const bool is_usable : {false, true}) {
      remove_surplus(
          [&](const Member& member) {
            return is_present(context, member) && context.value(member.usable) == is_usable;
          },
          [&](const Member& member) {
            removals.push_back({member.is_present, 0});
            stop_timers_of(context, member);
          });
    }
    context.set_together({removals.data(), removals.size()});
  }

  Config config_;
};

}  // namespace

void prepare_scaled_member(CompiledComponent& component, ModelBuilder& model) {
  component.is_provisioned =
      model.nonzero_signal(model.add_variable({component.name + "/there", 0, 1, 1}));
  add_drain_trigger(component, component.is_provisioned, model);
}

namespace {

/// Adds the weekly schedule. Returns each minimum group size with a signal, true while it applies.
std::vector<std::pair<SignalId, int>> compile_scheduled_min_sizes(const std::string& group,
                                                                  const ScalingSpec& spec,
                                                                  ModelBuilder& model) {
  const std::optional<WeeklyProfile> schedule = weekly_min_members(spec);
  if (!schedule) return {{kNone<SignalId>, *spec.min}};
  const WeeklyProfile& week = *schedule;
  const VariableId level = compile_weekly_profile(
      group + "/schedule", week, Message("{} changes its scheduled minimum size", group), model);
  std::vector<std::pair<SignalId, int>> levels;
  for (std::size_t k = 0; k < week.distinct_levels.size(); ++k) {
    levels.emplace_back(model.equals_signal(level, static_cast<int>(k)),
                        static_cast<int>(week.distinct_levels[k]));
  }
  return levels;
}

void set_scaling_rules(const ScalingSpec& spec, std::size_t member_count,
                       Autoscaler::Config& config) {
  config.scales_by_requests = *spec.by == ScalingMetric::requests;
  config.max_members = max_group_size(spec, member_count);
  config.target_utilisation = *spec.target;
  config.tolerance_up = *spec.up_tolerance;
  config.tolerance_down = *spec.down_tolerance;
  config.max_scale_out_members = *spec.up_members;
  config.max_scale_out_share = *spec.up_share;
  if (!spec.up_members.is_explicit() && !spec.up_share.is_explicit()) {
    std::swap(config.always_allowed_scale_out_size, config.max_scale_out_members);
  }
}

void add_scale_in_limit(const CompiledGroup& group, const ScalingSpec& spec,
                        Autoscaler::Config& config, ModelBuilder& model) {
  if (!spec.down_members && !spec.down_share) return;
  config.max_scale_in_members = spec.down_members.value_or(0);
  config.max_scale_in_share = spec.down_share.value_or(0.0);
  config.scale_in_period =
      model.add_distribution(deterministic(spec.down_period_s.value_or(*spec.every_s)));
  config.scale_in_period_timer = model.add_timer(group.name + "/scaling/down period");
  config.min_size_in_period = model.add_variable(
      {group.name + "/scaling/floor", 0, static_cast<int>(group.members.size()), 0});
}

void add_scaling_stages(const CompiledGroup& group, const ScalingSpec& spec,
                        Autoscaler::Config& config, ModelBuilder& model) {
  for (const MinGroupSizeStage& stage : stage_sizes(spec, group.members.size())) {
    if (!config.stages.empty() && stage.min_members <= config.stages.back().min_members) continue;
    config.stages.push_back(
        {stage.min_members,
         model.add_timer(fmt::format("{}/scaling/stage/{}", group.name, stage.min_members),
                         Message("{} grows to {} members", group.name, stage.min_members),
                         TimerRole::load_growth),
         model.add_distribution(deterministic(stage.start_s))});
  }
}

void add_scaled_members(const CompiledGroup& group, Autoscaler::Config& config, WatchList& watches,
                        ModelBuilder& model) {
  const std::string prefix = group.name + "/scaling";
  std::vector<SignalId> usable;
  for (const CompiledGroup::Member& entry : group.members) {
    const CompiledComponent& component = *entry.component;
    ScaledMember member{.up = component.up,
                        .domains_up = component.domains_up,
                        .in_service = component.in_service,
                        .usable = component.usable,
                        .is_present = model.variable_tested_by(component.is_provisioned),
                        .component = component.id,
                        .is_hosted = component.host_usable != kNone<SignalId>};
    if (member.is_hosted && config.zero_delay == kNone<DistributionId>)
      config.zero_delay = model.add_distribution(deterministic(0.0));
    member.start_timer =
        model.add_timer(prefix + "/starts/" + component.name,
                        config.start_failure_probability > 0 && !member.is_hosted
                            ? Message("{} finishes a start attempt", component.name)
                            : Message("{} adds member {}", group.name, component.name));
    if (config.replace_delay != kNone<DistributionId>) {
      member.replace_timer =
          model.add_timer(prefix + "/replaces/" + component.name,
                          Message("{} is terminated and will be replaced", component.name));
    }
    append(watches.signals, std::array{member.in_service, member.up, member.domains_up});
    usable.push_back(member.usable);
    config.billing.add_member(component, member.is_present, member.start_timer);
    config.members.push_back(member);
  }
  config.any_usable = model.any_of(prefix + "/any usable", usable);
  watches.signals.push_back(config.any_usable);
  remove_redundant_signals(watches);
}

void add_health_watchers(const CompiledGroup& group, const std::vector<ScaledMember>& members,
                         DistributionId replace_delay, ModelBuilder& model) {
  for (std::size_t m = 0; replace_delay != kNone<DistributionId> && m < members.size(); ++m) {
    WatchList watches;
    watches.add_signal(members[m].up);
    watches.add_signal(members[m].domains_up);
    model.add_reaction(group.name + "/" + group.members[m].name() + "#replacement",
                       std::make_unique<ScaledMemberHealthWatcher>(members[m], replace_delay),
                       std::move(watches));
  }
}

}  // namespace

void compile_scaling(CompiledGroup& group, const PolicyInputs& inputs, const ScalingSpec& spec,
                     ModelBuilder& model) {
  Autoscaler::Config config;
  WatchList watches;
  const auto members = static_cast<double>(group.members.size());
  const double period_s = *spec.every_s;
  config.usage_source = inputs.group_usage_function;
  config.usage_offset = inputs.group_usage_output_offset;
  set_scaling_rules(spec, group.members.size(), config);
  // `GroupUsage` begins with the busy members, followed by the demanded ones.
  config.load = {config.usage_source, config.usage_offset + (config.scales_by_requests ? 1 : 0)};
  const std::string prefix = group.name + "/scaling";
  config.scheduled_min_sizes = compile_scheduled_min_sizes(group.name, spec, model);
  for (const auto& [level, size] : config.scheduled_min_sizes) watches.add_signal(level);
  config.by_schedule = spec.is_scheduled();
  add_scaling_stages(group, spec, config, model);
  add_scale_in_limit(group, spec, config, model);
  config.desired_size = model.add_variable({prefix + "/wanted", 0, static_cast<int>(members),
                                            config.scheduled_min_sizes.front().second});
  config.actual_size = model.add_variable(
      {prefix + "/size", 0, static_cast<int>(members), static_cast<int>(members)});
  config.scale_in_target = model.add_variable({prefix + "/asked", 0, static_cast<int>(members), 0});
  config.scale_out_timer =
      model.add_timer(prefix + "/up", Message("{} needs more members", group.name));
  config.scale_in_timer =
      model.add_timer(prefix + "/down", Message("{} needs fewer members", group.name));
  const double up_after_s = *spec.up_after_s;
  const double metrics_s = *spec.metrics_s;
  const DistributionPtr metric_age = metrics_s > 0 ? uniform(0.0, metrics_s) : deterministic(0.0);
  config.scale_out_delay = model.add_distribution(
      with_jitter(up_after_s > 0 ? shifted(up_after_s, metric_age) : metric_age, period_s));
  config.sync_period = model.add_distribution(deterministic(period_s));
  config.scale_in_delay = model.add_distribution(deterministic(*spec.down_after_s));
  config.start_time = model.add_distribution(*spec.start);
  config.start_failure_probability = spec.fails_to_start.value_or(0.0);
  if (spec.replaces_after) config.replace_delay = model.add_distribution(*spec.replaces_after);
  add_scaled_members(group, config, watches, model);
  config.billing.add_to_model(group, prefix + "/rent", model);
  if (!config.by_schedule) {
    group.autoscaling = {
        config.desired_size, config.max_members,
        config.max_members * config.target_utilisation * (1.0 + config.tolerance_up)};
    watches.numeric_outputs.push_back(config.load);
  }
  watches.coalesce_wakes = true;
  model.add_reaction(group.name + "#scaling", std::make_unique<Autoscaler>(config),
                     std::move(watches));
  add_health_watchers(group, config.members, config.replace_delay, model);
}

}  // namespace nines
