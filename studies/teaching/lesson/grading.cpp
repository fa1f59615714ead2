#include "studies/teaching/lesson/grading.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/teaching/lesson/schema.hpp"
#include "studies/teaching/lesson/typed_answer.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

Grade grade_calculation(const LessonStep& step, const std::string& typed, LessonStepResult result) {
  const bool is_availability = step.grading_metric == "availability";
  Grade grade{.result = std::move(result),
              .entered_value = is_availability                     ? parse_typed_availability(typed)
                               : step.grading_metric == "downtime" ? parse_typed_yearly_time(typed)
                                                                   : parse_typed_duration(typed)};
  const double value = grade.result.metrics.at(step.grading_metric);
  double tolerance = kCalculationTolerance;
  if (const auto& estimate = grade.result.simulated_availability)
    tolerance += (estimate->high - estimate->low) / (1.0 - estimate->value);
  grade.is_correct =
      grade.entered_value && std::isfinite(value) &&
      std::abs(*grade.entered_value - value) <= tolerance * (is_availability ? 1.0 - value : value);
  return grade;
}

LessonStepResult compute_find_exercise_solution(const LessonStep& step,
                                                const std::atomic<bool>& cancelled) {
  const LazilyCompiledTopology& topology = *step.design->topology;
  LessonStepResult result = compute_spof_result(topology, cancelled);
  if (step.grading_metric != kFindSpofs) {
    result.weak_point_names =
        step.grading_metric == kFindLargestCause
            ? compute_least_available_service_result(topology, cancelled).weak_point_names
            : step.components_to_find;
  }
  return result;
}

Grade grade_selection(const LessonStep& step, const std::vector<std::string>& selected,
                      LessonStepResult result) {
  Grade grade{std::move(result)};
  const std::vector<std::string>& targets = grade.result.weak_point_names;
  for (const std::string& name : selected) {
    if (!contains(targets, name)) grade.wrong_selections.push_back(name);
  }
  for (const std::string& name : targets)
    grade.missed_selection_count += contains(selected, name) ? 0 : 1;
  // If several causes tie for the largest, selecting one of them is enough.
  if (step.grading_metric == kFindLargestCause)
    grade.missed_selection_count = grade.missed_selection_count == targets.size() ? 1 : 0;
  grade.is_correct = grade.wrong_selections.empty() && grade.missed_selection_count == 0;
  return grade;
}

/// Yearly figures can take seconds, and an exercise about one failure may have no use for them.
bool needs_yearly_figures(const LessonStep& step) {
  return step.goals.failure_limits.empty() || step.goals.min_availability ||
         std::ranges::any_of(lesson_metrics(), [&](const LessonMetric& metric) {
           return contains(metric.producing_actions, StepAction::calculation_exercise) &&
                  step.explanation.contains(fmt::format("{{{}}}", metric.name));
         });
}

void grade_failure_limits(const LessonStep& step, const Topology& design, Grade& grade) {
  if (step.goals.failure_limits.empty()) return;
  LessonStepResult broken = to_step_result(*play_script(design, step.failure));
  for (const auto& [metric, limit] : step.goals.failure_limits) {
    grade.is_met_by_goal[metric] =
        !broken.no_failure_injected && broken.metrics.at(metric) <= limit + 1e-6;
  }
  grade.result.metrics.merge(broken.metrics);
}

Grade grade_design(const LessonStep& step, const std::string& text,
                   const std::atomic<bool>& cancelled) {
  Grade grade;
  const LoadResult loaded = load_topology(step.design->file_name, text, {});
  if (!loaded.topology) {
    grade.load_error = loaded.errors.front().message;
    return grade;
  }
  const LazilyCompiledTopology& design = *loaded.topology;
  for (std::size_t i = 0; i < step.fixes.size(); ++i) {
    if (step.fixes[i].design->topology->input_hash == design.input_hash) grade.chosen_fix = i;
  }
  if (!grade.chosen_fix) {
    grade.rule_violation =
        find_rule_violation(design, *step.design->topology, step.goals.editable_keys);
  }
  if (grade.rule_violation) return grade;
  if (needs_yearly_figures(step))
    grade.result = compute_least_available_service_result(design, cancelled);
  grade_failure_limits(step, design, grade);
  grade.result.weak_point_names = compute_spof_result(design, cancelled).weak_point_names;
  std::map<std::string, double>& metrics = grade.result.metrics;
  metrics["points"] = static_cast<double>(grade.result.weak_point_names.size());
  metrics["parts"] = metrics["price"] = 0.0;
  for (const TopologyComponent& c : design.components) {
    metrics["parts"] += c.is_network_node() && !c.has_network_role(NetworkRole::client) ? 1.0 : 0.0;
    if (c.spec->cost) metrics["price"] += c.spec->cost->buy.value_or(0.0);
  }
  const DesignGoals& goals = step.goals;
  // Allow for rounding, so that two components of 99 % in parallel meet a goal of 99.99 %.
  if (goals.min_availability) {
    grade.is_met_by_goal["availability"] =
        metrics["downtime"] <= (1.0 + 1e-6) * (1.0 - *goals.min_availability) * kYear_s;
  }
  if (goals.max_components)
    grade.is_met_by_goal["parts"] = metrics["parts"] <= *goals.max_components;
  if (goals.max_spofs) grade.is_met_by_goal["points"] = metrics["points"] <= *goals.max_spofs;
  if (goals.budget)
    grade.is_met_by_goal["price"] = metrics["price"] <= (1.0 + 1e-12) * *goals.budget;
  grade.is_correct =
      std::ranges::all_of(grade.is_met_by_goal, [](const auto& goal) { return goal.second; });
  return grade;
}

}  // namespace

Grade grade_multiple_choice(const LessonStep& step, const StudentStepAttempt& attempt,
                            LessonStepResult result) {
  const bool is_correct =
      attempt.answer_index && is_correct_answer(step, *attempt.answer_index, result);
  return {std::move(result), is_correct};
}

Grade grade_attempt(const LessonStep& step, const StudentStepAttempt& attempt,
                    const std::atomic<bool>& cancelled, const Grade* previous) {
  if (step.action == StepAction::design_exercise)
    return grade_design(step, attempt.design_yaml, cancelled);
  LessonStepResult result =
      previous != nullptr                        ? previous->result
      : step.action == StepAction::find_exercise ? compute_find_exercise_solution(step, cancelled)
      : step.action == StepAction::calculation_exercise
          ? compute_least_available_service_result(*step.design->topology, cancelled)
          : compute_step_result(step, cancelled);
  if (step.action == StepAction::find_exercise)
    return grade_selection(step, attempt.selected_names, std::move(result));
  if (step.action == StepAction::calculation_exercise)
    return grade_calculation(step, attempt.entered_answer_text, std::move(result));
  return grade_multiple_choice(step, attempt, std::move(result));
}

Grade grade_reference_solution(const LessonStep& step, const std::atomic<bool>& cancelled) {
  if (step.action == StepAction::design_exercise) {
    return grade_design(
        step,
        (step.comparison_or_solution_design ? step.comparison_or_solution_design : step.design)
            ->yaml,
        cancelled);
  }
  Grade grade{grade_attempt(step, {}, cancelled).result};
  grade.is_correct = step.action == StepAction::find_exercise
                         ? !grade.result.weak_point_names.empty()
                     : step.action == StepAction::calculation_exercise
                         ? grade.result.metrics.at("downtime") > 0
                         : first_correct_answer(step, grade.result).has_value();
  return grade;
}

bool counts_towards_score(const LessonStep& step, const std::optional<Grade>& grade) {
  return step.is_scored() &&
         (is_exercise(step.action) || !grade || first_correct_answer(step, grade->result));
}

Score compute_score(const Lesson& lesson, const HomeworkSubmission& homework,
                    const StepGrades& grades) {
  Score score;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    score.max_points += counts_towards_score(lesson.steps[i], grades[i]) ? 1 : 0;
    score.points += earns_point(homework.attempts[i], grades[i]) ? 1 : 0;
  }
  return score;
}

}  // namespace nines
