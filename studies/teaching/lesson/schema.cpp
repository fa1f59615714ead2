#include "studies/teaching/lesson/schema.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

std::shared_ptr<const MapSchema> answer_schema() {
  return std::make_shared<MapSchema>(MapSchema{
      "answer",
      "One answer to a multiple-choice question. The step's result decides whether it is correct.",
      {parameter("text", ValueType::text, "Answer text shown to students.").required(),
       boolean("right",
               "Marks the answer as correct, unless the step's result makes an earlier answer "
               "correct."),
       parameter("point", ValueType::text,
                 "Component, link or domain. The answer is correct if this is a single point of "
                 "failure."),
       parameter("from", ValueType::text,
                 "The answer is correct if the `judged_by` metric is at least this value, such as "
                 "2 or 1min."),
       parameter("below", ValueType::text,
                 "The answer is correct if the `judged_by` metric is below this value, such as 2 "
                 "or 1min.")}});
}

std::shared_ptr<const MapSchema> fix_schema() {
  return std::make_shared<MapSchema>(
      MapSchema{"choice",
                "One change that students can choose.",
                {parameter("text", ValueType::text, "Label of the button.").required(),
                 parameter("set", ValueType::any, "New values by path, as for `--set`.").required(),
                 boolean("right", "Marks the change as the solution.")}});
}

Parameter failure_limits_parameter() {
  return map_of(
      "when_broken",
      {quantity("outage", Dimension::duration, "Maximum time for which the service is down."),
       parameter("failed_requests", ValueType::count, "Maximum number of failed requests."),
       parameter("lost_writes", ValueType::count, "Maximum number of lost writes."),
       parameter("serving", ValueType::count, "Maximum number of members that serve at the end.")},
      "Limits that the design must keep in the failure of the latest step with `fail`.");
}

Parameter design_goals_parameter() {
  Parameter availability =
      quantity("availability", Dimension::fraction, "Minimum availability of each service.");
  availability.max_exclusive = true;
  return map_of(
      "design",
      {availability,
       count("most_parts", 1e6, "", "", "Maximum number of components, excluding clients."),
       parameter("most_points", ValueType::count, "Maximum number of single points of failure."),
       quantity("budget", Dimension::money, "Maximum total purchase price."),
       parameter(
           "may_change", ValueType::any,
           "Keys whose values students may change: a list, or a map of keys to allowed ranges."),
       failure_limits_parameter(),
       list_of("choices", fix_schema(), "Changes to choose from, in place of editing the drawing."),
       parameter("solution", ValueType::text, "Topology that meets all goals.")},
      "Exercise: students edit the topology until it meets these goals.");
}

std::shared_ptr<const MapSchema> step_schema() {
  std::vector<std::string> deciding_metrics;
  for (const LessonMetric& metric : lesson_metrics()) {
    if (metric.unit != LessonMetric::Unit::text && !is_exercise(metric.producing_actions.front()))
      deciding_metrics.emplace_back(metric.name);
  }
  Parameter apart =
      quantity("apart", Dimension::duration, "Time between consecutive failures listed in `fail`.");
  Parameter at = quantity("at", Dimension::duration,
                          "Time of the first failure, from Monday 00:00. Default: 1min.");
  apart.max = at.max = kYear_s;
  return std::make_shared<MapSchema>(MapSchema{
      "step",
      "One step of a lesson.",
      {parameter("title", ValueType::text, "Title.").required(),
       parameter("topology", ValueType::text,
                 "Topology to show: an entry of `files`, a library topology, or a file in the "
                 "lesson's folder. Default: the previous step's topology."),
       parameter("text", ValueType::text, "Introduction to the step, in Markdown."),
       parameter("question", ValueType::text,
                 "Question that students answer before they see the result."),
       list_of("answers", answer_schema(), "Answers to choose from."),
       keyword("judged_by", std::move(deciding_metrics),
               "Metric that decides which answer is correct."),
       boolean("run", "Simulates 10,000 years."),
       names("show", {NameKind::result_block},
             "Blocks of the results that the step's text refers to. They are shown below the "
             "headline, in place of the whole summary: " +
                 join(result_block_names(), ", ") + "."),
       boolean("points", "Highlights the single points of failure."),
       names("fail", {NameKind::component, NameKind::link, NameKind::domain, NameKind::group},
             "What students break: components, a failure mode such as db-1/disk, or the name of a "
             "surge or a maintenance. A release that can be bad is bad."),
       at, apart,
       boolean("again",
               "Repeats the latest `fail` on the student's design, beside the first time."),
       parameter("compare_with", ValueType::text,
                 "Second topology. Both are simulated with the same random numbers."),
       design_goals_parameter(),
       names("find", {NameKind::component, NameKind::link, NameKind::domain, NameKind::group},
             "Exercise: students select the single points of failure (single_points), the largest "
             "cause of downtime (largest_cause), or the listed components."),
       keyword("calculate", {"availability", "downtime", "mtbf", "mttr"},
               "Exercise: students calculate this metric for the topology."),
       parameter("hints", ValueType::any, "Hints for an exercise, shown one at a time."),
       parameter("explanation", ValueType::text,
                 "Explanation shown after the result, in Markdown. Metric names in braces, such as "
                 "{downtime}, are replaced by their values.")}});
}

}  // namespace

const MapSchema& lesson_schema() {
  static const MapSchema schema{
      "lesson",
      "A lesson for a class.",
      {language_version_key("nines-lesson", "Version of the lesson file format: 1."),
       parameter("title", ValueType::text, "Title.").required(),
       parameter("about", ValueType::text, "What the lesson teaches, in one sentence."),
       parameter("author", ValueType::text, "Name of the author."),
       list_of("steps", step_schema(), "Steps, in order.").required(),
       parameter("files", ValueType::any,
                 "Embedded files by name: topologies as YAML text, images as data URLs.")}};
  return schema;
}

const char* action_yaml_key(StepAction action) {
  constexpr std::array kKeys{"",       "run",  "points",   "fail", "compare_with",
                             "design", "find", "calculate"};
  return kKeys.at(static_cast<std::size_t>(action));
}

const std::vector<std::string>& result_block_names() {
  static const std::vector<std::string> all{"causes",          "failure_modes",   "incident_phases",
                                            "yearly_downtime", "outage_duration", "incidents"};
  return all;
}

std::span<const LessonMetric> lesson_metrics() {
  using enum LessonMetric::Unit;
  using enum StepAction;
  static const std::vector<LessonMetric> all{
      {"availability", fraction, {simulate, design_exercise, calculation_exercise}},
      {"downtime", duration, {simulate, design_exercise, calculation_exercise}},
      {"nines", number, {simulate, design_exercise, calculation_exercise}},
      {"outages", number, {simulate, design_exercise, calculation_exercise}},
      {"lost_a_year", number, {simulate}},
      {"points", number, {show_spofs, design_exercise, find_exercise}},
      {"names", text, {show_spofs, design_exercise, find_exercise}},
      {"outage", duration, {inject_failures}},
      {"serving", number, {inject_failures}},
      {"lost_writes", number, {inject_failures}},
      {"failed_requests", number, {inject_failures}},
      {"downtime_ratio", number, {compare}},
      {"outages_ratio", number, {compare}},
      {"nines_gained", number, {compare}},
      {"downtime_change", text, {compare}},
      {"lost_change", text, {compare}},
      {"mtbf", duration, {design_exercise, calculation_exercise}},
      {"mttr", duration, {design_exercise, calculation_exercise}},
      {"parts", number, {design_exercise}},
      {"price", number, {design_exercise}}};
  return all;
}

const LessonMetric* find_lesson_metric(const std::string& name) {
  const auto all = lesson_metrics();
  const auto it = std::ranges::find(all, name, &LessonMetric::name);
  return it == all.end() ? nullptr : &*it;
}

}  // namespace nines
