#include "studies/lesson/record.hpp"

#include <algorithm>
#include <array>

namespace nines {
namespace {

std::shared_ptr<const Record> answer_record() {
  return std::make_shared<Record>(Record{
      "answer",
      "One answer. What the step shows decides whether it is right.",
      {parameter("text", Type::text, "What the class reads.").needed(),
       truth("right", "Whether the answer is right, where nothing that is shown decides it."),
       parameter("point", Type::text,
                 "Component, link or domain. The answer is right if it is a single point of "
                 "failure."),
       parameter("from", Type::text,
                 "Least value of `judged_by` for which the answer is right: 2, 1min."),
       parameter("below", Type::text,
                 "Value of `judged_by` from which the answer is wrong: 2, 1min.")}});
}

Parameter design_key() {
  Parameter availability =
      quantity("availability", Dimension::fraction, "Least availability of each service.");
  availability.high_open = true;
  return record_of(
      "design",
      {availability, count("most_parts", 1e6, "", "", "Largest number of parts, without clients."),
       parameter("most_points", Type::count, "Largest number of single points of failure."),
       quantity("budget", Dimension::money, "Largest sum of all purchase prices."),
       parameter(
           "may_change", Type::any,
           "Keys to which the class may give other values: a list, or a map to their ranges."),
       parameter("solution", Type::text, "Topology that meets all goals.")},
      "Exercise: the class changes the topology until it meets these goals.");
}

std::shared_ptr<const Record> step_record() {
  std::vector<std::string> judges;
  for (const LessonFigure& figure : lesson_figures()) {
    if (figure.unit != LessonFigure::Unit::words && !is_exercise(figure.of.front()))
      judges.emplace_back(figure.word);
  }
  Parameter apart = quantity("apart", Dimension::duration, "Time between two failures of `fail`.");
  apart.high = 3600.0;
  return std::make_shared<Record>(Record{
      "step",
      "One step of a lesson.",
      {parameter("title", Type::text, "Title.").needed(),
       parameter("topology", Type::text,
                 "Topology on the canvas: one of `files`, a name of the library, or a file beside "
                 "the lesson. Default: that of the step before."),
       parameter("text", Type::text, "What is read before anything is shown, in Markdown."),
       parameter("question", Type::text,
                 "Question that the class answers before anything is shown."),
       list_of("answers", answer_record(), "Answers to choose from."),
       word("judged_by", std::move(judges), "Figure that decides which answer is right."),
       truth("run", "Simulates ten thousand years."),
       truth("points", "Lights up the single points of failure."),
       names("fail", "component, link, domain or group", "Parts that fail, in playback."), apart,
       parameter("compare_with", Type::text,
                 "Second topology. Both are simulated under the same random failures."),
       design_key(),
       names("find", "component, link, domain or group",
             "Exercise: the class selects the single_points, the largest_cause, or these "
             "parts."),
       word("calculate", {"availability", "downtime", "mtbf", "mttr"},
            "Exercise: the class types this figure of the topology."),
       parameter("hints", Type::any, "Texts that help with an exercise, shown one at a time."),
       parameter("explanation", Type::text,
                 "What is read afterwards, in Markdown. Names of figures in braces, such as "
                 "{downtime}, stand for what was seen.")}});
}

}  // namespace

const Record& lesson_record() {
  static const Record record{
      "lesson",
      "A lesson for a class.",
      {language_version("nines-lesson", "Version of the language of lessons: 1."),
       parameter("title", Type::text, "Title.").needed(),
       parameter("about", Type::text, "What the lesson teaches, in one sentence."),
       parameter("author", Type::text, "Name of the author."),
       list_of("steps", step_record(), "Steps, in order.").needed(),
       parameter("files", Type::any, "Texts of topologies and data URLs of pictures, by name.")}};
  return record;
}

const char* key_of(Deed deed) {
  constexpr std::array kKeys{"",       "run",  "points",   "fail", "compare_with",
                             "design", "find", "calculate"};
  return kKeys.at(static_cast<std::size_t>(deed));
}

std::span<const LessonFigure> lesson_figures() {
  using enum LessonFigure::Unit;
  using enum Deed;
  static const std::vector<LessonFigure> all{{"availability", share, {run, design, calculate}},
                                             {"downtime", time, {run, design, calculate}},
                                             {"nines", number, {run, design, calculate}},
                                             {"outages", number, {run, design, calculate}},
                                             {"lost_a_year", number, {run}},
                                             {"points", number, {points, design, find}},
                                             {"names", words, {points, design, find}},
                                             {"outage", time, {fail}},
                                             {"serving", number, {fail}},
                                             {"lost_writes", number, {fail}},
                                             {"downtime_ratio", number, {compare}},
                                             {"outages_ratio", number, {compare}},
                                             {"nines_gained", number, {compare}},
                                             {"downtime_change", words, {compare}},
                                             {"lost_change", words, {compare}},
                                             {"mtbf", time, {design, calculate}},
                                             {"mttr", time, {design, calculate}},
                                             {"parts", number, {design}},
                                             {"price", number, {design}}};
  return all;
}

const LessonFigure* lesson_figure(const std::string& word) {
  const auto all = lesson_figures();
  const auto at = std::ranges::find(all, word, &LessonFigure::word);
  return at == all.end() ? nullptr : &*at;
}

}  // namespace nines
