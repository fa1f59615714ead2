#include "models/mechanisms/load/scaling_keys.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

std::shared_ptr<MapSchema> scaling_schedule_schema() {
  return std::make_shared<MapSchema>(MapSchema{
      "schedule",
      "Minimum number of members during certain hours. At all other times the `min` of `scaling` "
      "applies.",
      {parameter("hours", ValueType::hours, "Time range within each day, such as `08:00-20:00`.")
           .by_default("00:00-24:00", "the whole day"),
       parameter("days", ValueType::days, "Days of the week to which the entry applies.")
           .by_default("mon-sun", "every day"),
       count("min", 1e6, "", "", "Minimum number of members during these hours.")
           .labelled("minimum")
           .required()}});
}

std::shared_ptr<MapSchema> scaling_stage_schema() {
  return std::make_shared<MapSchema>(MapSchema{
      "stage",
      "A permanent increase of `min` at a given time, such as servers bought on a planned date.",
      {quantity("at", Dimension::duration,
                "Time from the start of a simulation run until the new members are requested. They "
                "begin serving after the `start` delay.")
           .labelled("time")
           .required()
           .above_zero(),
       count("min", 1e6, "", "",
             "Minimum number of members from this stage onwards. Default: all members.")
           .labelled("minimum")}});
}

Parameter scaling_metric_key() {
  return keyword("by", keywords_of(ScalingMetric{}),
                 "Metric that drives scaling. `use`: the members' utilisation, which cannot exceed "
                 "100 %, like CPU usage. `requests`: the incoming request rate, which can exceed "
                 "the members' capacity. `schedule`: no metric; the keys `min`, `schedule` and "
                 "`stages` set the group size.")
      .by_default("use", "Kubernetes 1.36, the usual metric is `cpu`");
}

Parameter scale_out_members_key() {
  return count("up_members", 1e6, "4", "Kubernetes 1.36, `scaleUp.policies`",
               "Maximum number of members added in one scale-out step. If `up_share` allows more "
               "members, "
               "that limit applies instead. If you set neither key, one step can double the group "
               "or grow "
               "it to 4 members, whichever is larger. A Kubernetes HorizontalPodAutoscaler without "
               "`behavior` does the same (`calculateScaleUpLimit`). If you set only `up_share`, "
               "this key is 4.")
      .labelled("members added at once")
      .only_as_help_says();
}

std::vector<Parameter> scale_in_limit_keys() {
  return {count("down_members", 1e6, "", "",
                "Maximum number of members that scale-in removes in one `down_period`, as in "
                "Kubernetes' `scaleDown.policies`. If `down_share` allows more members, that limit "
                "applies instead. Default: no limit.")
              .labelled("members removed at once"),
          quantity("down_share", Dimension::fraction,
                   "Maximum percentage of the members that scale-in removes in one `down_period`, "
                   "rounded up. Default: no limit.")
              .labelled("share removed at once")
              .above_zero(),
          quantity("down_period", Dimension::duration,
                   "Period to which `down_members` and `down_share` apply (`periodSeconds`). "
                   "Default: the value of `every`.")
              .labelled("scale-in period")
              .above_zero()};
}

Parameter scale_out_share_key() {
  return quantity(
             "up_share", Dimension::fraction,
             "Maximum growth in one scale-out step, as a percentage of the current group size. "
             "Default: 100 % if you set `up_members`, which also describes a step without either "
             "key.")
      .labelled("share added at once")
      .by_default("100 %", "Kubernetes 1.36, `scaleUp.policies`")
      .only_as_help_says();
}

Parameter scale_in_window_key() {
  return quantity("down_after", Dimension::duration,
                  "Scale-in stabilisation window: how long the load must stay low enough for a "
                  "smaller group before members are removed.")
      .labelled("wait before scaling down")
      .by_default("5min", "Kubernetes 1.36, `scaleDown.stabilizationWindowSeconds`")
      .above_zero();
}

Parameter replacement_delay_key() {
  return random_time_key(
             "replaces_after",
             "Time from a member's failure until it is terminated and a replacement is launched, "
             "as "
             "in an AWS Auto Scaling group. Default: failed members wait to be repaired.")
      .labelled("wait before replacement");
}

}  // namespace

Parameter scaling_key() {
  auto schema = std::make_shared<MapSchema>();
  schema->name = "scaling";
  schema->help =
      "Autoscaling: the group runs only as many members as the load requires. Members that are not "
      "running do not fail and have no running cost.";
  schema->parameters = {
      quantity("target", Dimension::fraction,
               "Target for the average utilisation of the members' `capacity`.")
          .labelled("target utilisation")
          .by_default("80 %", "Kubernetes 1.36, autoscaling/v2, `metrics`")
          .above_zero(),
      count("min", 1e6, "1", "Kubernetes 1.36, `minReplicas`", "Minimum number of members.")
          .labelled("minimum"),
      count("max", 1e6, "", "",
            "Maximum number of members. Default: all members listed in the group.")
          .labelled("maximum"),
      random_time_key("start",
                      "Time from the decision to scale out until a new member serves requests.")
          .labelled("start time")
          .required(),
      quantity("fails_to_start", Dimension::fraction,
               "Probability that a new member fails to start. A failed attempt takes the full "
               "`start` time and is then retried.")
          .labelled("chance of a failed start"),
      scaling_metric_key(),
      quantity("metrics", Dimension::duration, "Interval between metric samples.")
          .by_default("15s",
                      "the `--metric-resolution` in the manifests and Helm chart of Kubernetes "
                      "Metrics Server 0.8 (the flag itself defaults to 60 s)"),
      quantity("every", Dimension::duration,
               "Interval at which the autoscaler compares utilisation with the target.")
          .labelled("interval", "period")
          .by_default("15s", "Kubernetes 1.36, `--horizontal-pod-autoscaler-sync-period`")
          .above_zero(),
      quantity("up_after", Dimension::duration,
               "Scale-out stabilisation window: how long the load must require more members before "
               "any are added.")
          .labelled("wait before scaling up")
          .by_default("0s", "Kubernetes 1.36, `scaleUp.stabilizationWindowSeconds`"),
      quantity("up_tolerance", Dimension::fraction,
               "Percentage by which utilisation may exceed the target before members are added.")
          .labelled("tolerance for scaling up")
          .by_default("10 %", "Kubernetes 1.36, `--horizontal-pod-autoscaler-tolerance`"),
      scale_out_members_key(),
      scale_out_share_key(),
      scale_in_window_key(),
      quantity(
          "down_tolerance", Dimension::fraction,
          "Percentage by which utilisation may fall below the target before members are removed.")
          .labelled("tolerance for scaling down")
          .by_default("10 %", "Kubernetes 1.36, `--horizontal-pod-autoscaler-tolerance`"),
      table("schedule", scaling_schedule_schema(),
            "Scheduled scaling: each entry sets a minimum number of members for certain hours, "
            "regardless of load.")
          .labelled("schedule"),
      table("stages", scaling_stage_schema(),
            "Planned expansions: times at which the minimum number of members increases, "
            "regardless of load."),
      replacement_delay_key(),
  };
  append(schema->parameters, scale_in_limit_keys());
  for (Parameter& key : schema->parameters) {
    if (key.key == "up_share") key.max = 100.0;  // up to 100 times the current size in one step
    if (key.key == "fails_to_start") key.max_exclusive = true;
  }
  return map_of("scaling", schema, schema->help).labelled("autoscaling");
}

int max_group_size(const ScalingSpec& scaling, std::size_t member_count) {
  return scaling.max.value_or(static_cast<int>(member_count));
}

std::vector<MinGroupSizeStage> stage_sizes(const ScalingSpec& scaling, std::size_t member_count) {
  std::vector<MinGroupSizeStage> sizes;
  for (const ScalingStageSpec& stage : scaling.stages) {
    if (!stage.at_s || stage.min.is_invalid()) continue;
    sizes.push_back({*stage.at_s, stage.min.value_or(max_group_size(scaling, member_count))});
  }
  std::ranges::stable_sort(sizes, {}, &MinGroupSizeStage::start_s);
  return sizes;
}

std::size_t max_scheduled_members(const ScalingSpec& scaling, std::size_t member_count,
                                  double t_s) {
  int size = *scaling.min;
  for (const ScheduledSizeSpec& entry : scaling.schedule)
    size = std::max(size, entry.min.value_or(0));
  for (const MinGroupSizeStage& stage : stage_sizes(scaling, member_count)) {
    if (stage.start_s < t_s) size = std::max(size, stage.min_members);
  }
  return static_cast<std::size_t>(size);
}

}  // namespace nines
