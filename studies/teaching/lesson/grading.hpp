// Grades a student's attempts at questions and exercises, and adds up the score of a lesson.
#pragma once

#include "studies/teaching/lesson/design_rules.hpp"
#include "studies/teaching/lesson/homework.hpp"
#include "studies/teaching/lesson/step_result.hpp"

namespace nines {

/// Relative error allowed in a calculation exercise. For an availability, the tolerance applies to
/// the unavailability.
inline constexpr double kCalculationTolerance = 0.02;

struct Grade {
  LessonStepResult result = {};
  bool is_correct = false;
  // The next four members apply only to design exercises.
  Message load_error = {};  ///< first error in the submitted YAML; empty if it is valid
  std::optional<DesignExerciseViolation> rule_violation = {};
  std::optional<std::size_t> chosen_fix = {};
  std::map<std::string, bool> is_met_by_goal = {};  ///< by the name of the metric
  // The next two members apply only to exercises in which the student selects weak points.
  std::vector<std::string> wrong_selections = {};
  std::size_t missed_selection_count = 0;
  /// The parsed answer to a calculation exercise; nullopt if it is not a value of the right unit.
  std::optional<double> entered_value = {};
};

/// Grades the answer to a multiple-choice question against a result that is already known.
Grade grade_multiple_choice(const LessonStep& step, const StudentStepAttempt& attempt,
                            LessonStepResult result);
/// Grades an attempt at any step, solving or simulating the topology as needed. If `previous` is
/// the grade of another attempt at this step, its result is reused, except in a design exercise.
Grade grade_attempt(const LessonStep& step, const StudentStepAttempt& attempt,
                    const std::atomic<bool>& cancelled, const Grade* previous = nullptr);
/// Grades the teacher's solution or, if a design exercise has none, its starting topology.
Grade grade_reference_solution(const LessonStep& step, const std::atomic<bool>& cancelled);

struct Score {
  std::size_t points = 0;
  std::size_t max_points = 0;
};
using StepGrades = std::vector<std::optional<Grade>>;  ///< one per step; nullopt: not attempted
inline bool earns_point(const StudentStepAttempt& attempt, const std::optional<Grade>& grade) {
  return grade && grade->is_correct && !attempt.saw_solution;
}
/// Returns false for unscored steps, and for questions that turned out to have no correct answer.
bool counts_towards_score(const LessonStep& step, const std::optional<Grade>& grade);
Score compute_score(const Lesson& lesson, const HomeworkSubmission& homework,
                    const StepGrades& grades);

}  // namespace nines
