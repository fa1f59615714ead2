#include "studies/lesson/marking.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

/// "2 h 37 min", "2,6 hours", "2시간 37분"; "99.9 %", "99.9", "0.999".
std::optional<double> typed_value(std::string text, Dimension dimension) {
  static const std::map<std::string, std::string> kUnits{
      {"second", "s"}, {"sec", "s"}, {"minute", "min"}, {"hour", "h"}, {"hr", "h"}, {"day", "d"},
      {"year", "y"},   {"초", "s"},  {"분", "min"},     {"시간", "h"}, {"일", "d"}, {"년", "y"}};
  std::erase(text, ' ');
  // In "1,250 h" the comma parts thousands; in "99,875 %" and "2,6 h" it is a decimal point.
  for (std::size_t at = 0; (at = text.find(',', at)) != std::string::npos;) {
    const std::size_t digits = std::min(text.find_first_not_of("0123456789", at + 1), text.size());
    const bool parts_thousands =
        dimension == Dimension::duration && digits == at + 4 && !text.starts_with("0,");
    text.replace(at, 1, parts_thousands ? "" : ".");
  }
  double sum = 0.0;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = number_length(std::string_view(text).substr(at));
    const std::size_t end = std::min(text.find_first_of("0123456789", at + length), text.size());
    const std::optional<double> number = parse_number(text.substr(at, length)).value;
    std::string unit = text.substr(at + length, end - at - length);
    if (!number) return std::nullopt;
    if (dimension == Dimension::fraction) {
      if (end < text.size() || (!unit.empty() && unit != "%")) return std::nullopt;
      return unit.empty() && *number <= 1.0 ? *number : *number / 100.0;
    }
    if (unit.size() > 2 && unit.ends_with('s')) unit.pop_back();
    const auto one =
        parse_quantity("1" + (kUnits.contains(unit) ? kUnits.at(unit) : unit), dimension);
    if (!one.value) return std::nullopt;
    sum += *number * *one.value;
    at = end;
  }
  return text.empty() ? std::nullopt : std::optional(sum);
}

Marking marked_figure(const LessonStep& step, const std::string& typed, Seen seen) {
  const bool is_share = step.judged_by == "availability";
  Marking marking{
      .seen = std::move(seen),
      .typed = typed_value(typed, is_share ? Dimension::fraction : Dimension::duration)};
  const double value = marking.seen.numbers.at(step.judged_by);
  double tolerance = kTypedTolerance;
  if (const auto& range = marking.seen.simulated)
    tolerance += (range->high - range->low) / (1.0 - range->value);
  marking.is_right =
      marking.typed && std::isfinite(value) &&
      std::abs(*marking.typed - value) <= tolerance * (is_share ? 1.0 - value : value);
  return marking;
}

Seen fault_of(const LessonStep& step, const std::atomic<bool>& stopped) {
  const Prepared& topology = *step.design->topology;
  Seen seen = single_points_of(topology, stopped);
  if (step.judged_by != kFindPoints)
    seen.names = step.judged_by == kFindCause ? long_run_of(topology, stopped).names : step.parts;
  return seen;
}

Marking marked_fault(const LessonStep& step, const std::vector<std::string>& found, Seen seen) {
  Marking marking{std::move(seen)};
  const std::vector<std::string>& fault = marking.seen.names;
  for (const std::string& name : found) {
    if (!contains(fault, name)) marking.wrong.push_back(name);
  }
  for (const std::string& name : fault) marking.missing += contains(found, name) ? 0 : 1;
  // Of equal causes one is enough.
  if (step.judged_by == kFindCause) marking.missing = marking.missing == fault.size() ? 1 : 0;
  marking.is_right = marking.wrong.empty() && marking.missing == 0;
  return marking;
}

Marking marked_design(const LessonStep& step, const std::string& text,
                      const std::atomic<bool>& stopped) {
  Marking marking;
  const Loaded loaded = load_topology(step.design->name, text, {});
  if (!loaded.topology) {
    marking.problem = loaded.diagnostics.front().message;
    return marking;
  }
  const Prepared& design = *loaded.topology;
  marking.departure = departure_of(design, *step.design->topology, step.goals.may_change);
  if (marking.departure) return marking;
  marking.seen = long_run_of(design, stopped);
  marking.seen.names = single_points_of(design, stopped).names;
  std::map<std::string, double>& numbers = marking.seen.numbers;
  numbers["points"] = static_cast<double>(marking.seen.names.size());
  numbers["parts"] = numbers["price"] = 0.0;
  for (const TopologyComponent& c : design.components) {
    numbers["parts"] += c.in_graph() && !c.is(Part::client) ? 1.0 : 0.0;
    if (c.settings->has("cost"))
      numbers["price"] += c.settings->record("cost").number_or("buy", 0.0);
  }
  const DesignGoals& goals = step.goals;
  // Two parts of 99 % in parallel meet 99.99 %, whatever the last bits say.
  if (goals.availability) {
    marking.met["availability"] =
        numbers["downtime"] <= (1.0 + 1e-6) * (1.0 - *goals.availability) * kYear_s;
  }
  if (goals.most_parts) marking.met["parts"] = numbers["parts"] <= *goals.most_parts;
  if (goals.most_points) marking.met["points"] = numbers["points"] <= *goals.most_points;
  if (goals.budget) marking.met["price"] = numbers["price"] <= (1.0 + 1e-12) * *goals.budget;
  marking.is_right = std::ranges::all_of(marking.met, [](const auto& goal) { return goal.second; });
  return marking;
}

}  // namespace

Marking marked(const LessonStep& step, const Attempt& attempt, Seen seen) {
  const bool right = attempt.answer && is_right(step, *attempt.answer, seen);
  return {std::move(seen), right};
}

Marking marked(const LessonStep& step, const Attempt& attempt, const std::atomic<bool>& stopped,
               const Marking* before) {
  if (step.deed == Deed::design) return marked_design(step, attempt.design, stopped);
  Seen seen = before != nullptr              ? before->seen
              : step.deed == Deed::find      ? fault_of(step, stopped)
              : step.deed == Deed::calculate ? long_run_of(*step.design->topology, stopped)
                                             : seen_in_step(step, stopped);
  if (step.deed == Deed::find) return marked_fault(step, attempt.found, std::move(seen));
  if (step.deed == Deed::calculate) return marked_figure(step, attempt.typed, std::move(seen));
  return marked(step, attempt, std::move(seen));
}

Marking marked_solution(const LessonStep& step, const std::atomic<bool>& stopped) {
  if (step.deed == Deed::design)
    return marked_design(step, (step.other ? step.other : step.design)->text, stopped);
  Marking marking{marked(step, {}, stopped).seen};
  marking.is_right = step.deed == Deed::find        ? !marking.seen.names.empty()
                     : step.deed == Deed::calculate ? marking.seen.numbers.at("downtime") > 0
                                                    : right_answer(step, marking.seen).has_value();
  return marking;
}

bool counts(const LessonStep& step, const std::optional<Marking>& marking) {
  return step.is_scored() &&
         (is_exercise(step.deed) || !marking || right_answer(step, marking->seen));
}

Score score_of(const Lesson& lesson, const Homework& homework, const Markings& markings) {
  Score score;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    score.of += counts(lesson.steps[i], markings[i]) ? 1 : 0;
    score.points += earns_point(homework.attempts[i], markings[i]) ? 1 : 0;
  }
  return score;
}

}  // namespace nines
