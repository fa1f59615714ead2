#include "studies/lesson/grading.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

/// Parses a duration ("2 h 37 min", "2,6 hours", "2시간 37분") or a fraction ("99.9 %", "0.999").
std::optional<double> parse_typed_value(std::string text, Dimension dimension) {
  static const std::map<std::string, std::string> kUnits{
      {"second", "s"}, {"sec", "s"}, {"minute", "min"}, {"hour", "h"}, {"hr", "h"}, {"day", "d"},
      {"year", "y"},   {"초", "s"},  {"분", "min"},     {"시간", "h"}, {"일", "d"}, {"년", "y"}};
  std::erase(text, ' ');
  // A comma separates thousands in "1,250 h", but is a decimal mark in "99,875 %" and "2,6 h".
  for (std::size_t at = 0; (at = text.find(',', at)) != std::string::npos;) {
    const std::size_t digits_end =
        std::min(text.find_first_not_of("0123456789", at + 1), text.size());
    const bool is_thousands_separator =
        dimension == Dimension::duration && digits_end == at + 4 && !text.starts_with("0,");
    text.replace(at, 1, is_thousands_separator ? "" : ".");
  }
  double sum = 0.0;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = number_prefix_length(std::string_view(text).substr(at));
    const std::size_t end = std::min(text.find_first_of("0123456789", at + length), text.size());
    const std::optional<double> number = parse_number(text.substr(at, length)).value;
    std::string unit = text.substr(at + length, end - at - length);
    if (!number) return std::nullopt;
    if (dimension == Dimension::fraction) {
      if (end < text.size() || (!unit.empty() && unit != "%")) return std::nullopt;
      return unit.empty() && *number <= 1.0 ? *number : *number / 100.0;
    }
    if (unit.size() > 2 && unit.ends_with('s')) unit.pop_back();
    const auto unit_size =
        parse_quantity("1" + (kUnits.contains(unit) ? kUnits.at(unit) : unit), dimension);
    if (!unit_size.value) return std::nullopt;
    sum += *number * *unit_size.value;
    at = end;
  }
  return text.empty() ? std::nullopt : std::optional(sum);
}

Grade grade_calculation(const LessonStep& step, const std::string& typed, StepResult result) {
  const bool is_availability = step.deciding_metric == "availability";
  Grade grade{.result = std::move(result),
              .typed_value = parse_typed_value(
                  typed, is_availability ? Dimension::fraction : Dimension::duration)};
  const double value = grade.result.metrics.at(step.deciding_metric);
  double tolerance = kCalculationTolerance;
  if (const auto& estimate = grade.result.simulated_availability)
    tolerance += (estimate->high - estimate->low) / (1.0 - estimate->value);
  grade.is_correct =
      grade.typed_value && std::isfinite(value) &&
      std::abs(*grade.typed_value - value) <= tolerance * (is_availability ? 1.0 - value : value);
  return grade;
}

StepResult compute_find_targets(const LessonStep& step, const std::atomic<bool>& cancelled) {
  const PreparedTopology& topology = *step.design->topology;
  StepResult result = compute_spof_result(topology, cancelled);
  if (step.deciding_metric != kFindSpofs)
    result.culprit_names = step.deciding_metric == kFindLargestCause
                               ? compute_steady_state_result(topology, cancelled).culprit_names
                               : step.target_names;
  return result;
}

Grade grade_selection(const LessonStep& step, const std::vector<std::string>& selected,
                      StepResult result) {
  Grade grade{std::move(result)};
  const std::vector<std::string>& targets = grade.result.culprit_names;
  for (const std::string& name : selected) {
    if (!contains(targets, name)) grade.wrong_selections.push_back(name);
  }
  for (const std::string& name : targets) grade.missed_count += contains(selected, name) ? 0 : 1;
  // If several causes tie for the largest, selecting one of them is enough.
  if (step.deciding_metric == kFindLargestCause)
    grade.missed_count = grade.missed_count == targets.size() ? 1 : 0;
  grade.is_correct = grade.wrong_selections.empty() && grade.missed_count == 0;
  return grade;
}

Grade grade_design(const LessonStep& step, const std::string& text,
                   const std::atomic<bool>& cancelled) {
  Grade grade;
  const LoadResult loaded = load_topology(step.design->file_name, text, {});
  if (!loaded.topology) {
    grade.load_error = loaded.errors.front().message;
    return grade;
  }
  const PreparedTopology& design = *loaded.topology;
  grade.violation = find_rule_violation(design, *step.design->topology, step.goals.editable_keys);
  if (grade.violation) return grade;
  grade.result = compute_steady_state_result(design, cancelled);
  grade.result.culprit_names = compute_spof_result(design, cancelled).culprit_names;
  std::map<std::string, double>& metrics = grade.result.metrics;
  metrics["points"] = static_cast<double>(grade.result.culprit_names.size());
  metrics["parts"] = metrics["price"] = 0.0;
  for (const TopologyComponent& c : design.components) {
    metrics["parts"] += c.is_network_node() && !c.has_network_role(NetworkRole::client) ? 1.0 : 0.0;
    if (c.settings->has("cost")) metrics["price"] += c.settings->map("cost").number_or("buy", 0.0);
  }
  const DesignGoals& goals = step.goals;
  // Allow for rounding, so that two components of 99 % in parallel meet a goal of 99.99 %.
  if (goals.min_availability) {
    grade.goals_met["availability"] =
        metrics["downtime"] <= (1.0 + 1e-6) * (1.0 - *goals.min_availability) * kYear_s;
  }
  if (goals.max_components) grade.goals_met["parts"] = metrics["parts"] <= *goals.max_components;
  if (goals.max_spofs) grade.goals_met["points"] = metrics["points"] <= *goals.max_spofs;
  if (goals.budget) grade.goals_met["price"] = metrics["price"] <= (1.0 + 1e-12) * *goals.budget;
  grade.is_correct =
      std::ranges::all_of(grade.goals_met, [](const auto& goal) { return goal.second; });
  return grade;
}

}  // namespace

Grade grade_answer(const LessonStep& step, const Attempt& attempt, StepResult result) {
  const bool is_correct =
      attempt.answer_index && is_correct_answer(step, *attempt.answer_index, result);
  return {std::move(result), is_correct};
}

Grade grade_attempt(const LessonStep& step, const Attempt& attempt,
                    const std::atomic<bool>& cancelled, const Grade* previous) {
  if (step.action == StepAction::design_exercise)
    return grade_design(step, attempt.design_yaml, cancelled);
  StepResult result = previous != nullptr ? previous->result
                      : step.action == StepAction::find_exercise
                          ? compute_find_targets(step, cancelled)
                      : step.action == StepAction::calculation_exercise
                          ? compute_steady_state_result(*step.design->topology, cancelled)
                          : compute_step_result(step, cancelled);
  if (step.action == StepAction::find_exercise)
    return grade_selection(step, attempt.selected_names, std::move(result));
  if (step.action == StepAction::calculation_exercise)
    return grade_calculation(step, attempt.typed_text, std::move(result));
  return grade_answer(step, attempt, std::move(result));
}

Grade grade_solution(const LessonStep& step, const std::atomic<bool>& cancelled) {
  if (step.action == StepAction::design_exercise)
    return grade_design(step, (step.second_design ? step.second_design : step.design)->yaml,
                        cancelled);
  Grade grade{grade_attempt(step, {}, cancelled).result};
  grade.is_correct = step.action == StepAction::find_exercise ? !grade.result.culprit_names.empty()
                     : step.action == StepAction::calculation_exercise
                         ? grade.result.metrics.at("downtime") > 0
                         : first_correct_answer(step, grade.result).has_value();
  return grade;
}

bool counts_towards_score(const LessonStep& step, const std::optional<Grade>& grade) {
  return step.is_scored() &&
         (is_exercise(step.action) || !grade || first_correct_answer(step, grade->result));
}

Score compute_score(const Lesson& lesson, const Homework& homework, const StepGrades& grades) {
  Score score;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    score.max_points += counts_towards_score(lesson.steps[i], grades[i]) ? 1 : 0;
    score.points += earns_point(homework.attempts[i], grades[i]) ? 1 : 0;
  }
  return score;
}

}  // namespace nines
