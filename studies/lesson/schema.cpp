#include "studies/lesson/schema.hpp"

#include <algorithm>
#include <array>

namespace nines {
namespace {

std::shared_ptr<const MapSchema> answer_schema() {
  return std::make_shared<MapSchema>(MapSchema{
      "answer",
      "One answer. What the step shows decides whether it is right.",
      {parameter("text", ValueType::text, "What the class reads.").required(),
       boolean("right", "Whether the answer is right, where nothing that is shown decides it."),
       parameter("point", ValueType::text,
                 "Component, link or domain. The answer is right if it is a single point of "
                 "failure."),
       parameter("from", ValueType::text,
                 "Least value of `judged_by` for which the answer is right: 2, 1min."),
       parameter("below", ValueType::text,
                 "Value of `judged_by` from which the answer is wrong: 2, 1min.")}});
}

Parameter design_goals_parameter() {
  Parameter availability =
      quantity("availability", Dimension::fraction, "Least availability of each service.");
  availability.max_exclusive = true;
  return map_of(
      "design",
      {availability, count("most_parts", 1e6, "", "", "Largest number of parts, without clients."),
       parameter("most_points", ValueType::count, "Largest number of single points of failure."),
       quantity("budget", Dimension::money, "Largest sum of all purchase prices."),
       parameter(
           "may_change", ValueType::any,
           "Keys to which the class may give other values: a list, or a map to their ranges."),
       parameter("solution", ValueType::text, "Topology that meets all goals.")},
      "Exercise: the class changes the topology until it meets these goals.");
}

std::shared_ptr<const MapSchema> step_schema() {
  std::vector<std::string> deciding_metrics;
  for (const LessonMetric& metric : lesson_metrics()) {
    if (metric.unit != LessonMetric::Unit::text && !is_exercise(metric.producing_actions.front()))
      deciding_metrics.emplace_back(metric.name);
  }
  Parameter apart = quantity("apart", Dimension::duration, "Time between two failures of `fail`.");
  apart.max = 3600.0;
  return std::make_shared<MapSchema>(MapSchema{
      "step",
      "One step of a lesson.",
      {parameter("title", ValueType::text, "Title.").required(),
       parameter("topology", ValueType::text,
                 "Topology on the canvas: one of `files`, a name of the library, or a file beside "
                 "the lesson. Default: that of the step before."),
       parameter("text", ValueType::text, "What is read before anything is shown, in Markdown."),
       parameter("question", ValueType::text,
                 "Question that the class answers before anything is shown."),
       list_of("answers", answer_schema(), "Answers to choose from."),
       keyword("judged_by", std::move(deciding_metrics),
               "Figure that decides which answer is right."),
       boolean("run", "Simulates ten thousand years."),
       boolean("points", "Lights up the single points of failure."),
       names("fail", "component, link, domain or group", "Parts that fail, in playback."), apart,
       parameter("compare_with", ValueType::text,
                 "Second topology. Both are simulated under the same random failures."),
       design_goals_parameter(),
       names("find", "component, link, domain or group",
             "Exercise: the class selects the single_points, the largest_cause, or these "
             "parts."),
       keyword("calculate", {"availability", "downtime", "mtbf", "mttr"},
               "Exercise: the class types this figure of the topology."),
       parameter("hints", ValueType::any, "Texts that help with an exercise, shown one at a time."),
       parameter("explanation", ValueType::text,
                 "What is read afterwards, in Markdown. Names of figures in braces, such as "
                 "{downtime}, stand for what was seen.")}});
}

}  // namespace

const MapSchema& lesson_schema() {
  static const MapSchema schema{
      "lesson",
      "A lesson for a class.",
      {language_version_key("nines-lesson", "Version of the language of lessons: 1."),
       parameter("title", ValueType::text, "Title.").required(),
       parameter("about", ValueType::text, "What the lesson teaches, in one sentence."),
       parameter("author", ValueType::text, "Name of the author."),
       list_of("steps", step_schema(), "Steps, in order.").required(),
       parameter("files", ValueType::any,
                 "Texts of topologies and data URLs of pictures, by name.")}};
  return schema;
}

const char* action_yaml_key(StepAction action) {
  constexpr std::array kKeys{"",       "run",  "points",   "fail", "compare_with",
                             "design", "find", "calculate"};
  return kKeys.at(static_cast<std::size_t>(action));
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
