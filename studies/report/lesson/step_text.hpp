// The texts about a lesson step (goals, results, feedback), in English or Korean. All are plain
// text, except the explanation. The GUI shows them, and sheets.hpp assembles them for printing.
#pragma once

#include "studies/report/format/localiser.hpp"
#include "studies/teaching/lesson/grading.hpp"

namespace nines::report {

/// Returns Korean if the lesson's title contains Hangul, otherwise English.
Language detect_language(const Lesson& lesson);

class LessonStepFormatter {
 public:
  /// `step` must outlive this object.
  LessonStepFormatter(const LessonStep& step, Language language) : step_(step), i18n_(language) {}

  struct GoalLine {
    std::string text;
    std::optional<bool> is_met = {};  ///< nullopt: not checked yet
  };
  /// Returns the goals of an exercise, with feedback on the attempt if `grade` is not null. The
  /// feedback on a wrong attempt does not reveal the solution.
  std::vector<GoalLine> goal_lines(const Grade* grade) const;
  /// Returns the student's answer, such as "router and switch"; "" if there was no attempt.
  std::string answer_text(const StudentStepAttempt& attempt, const Grade& grade) const;
  /// Summarises the attempt: "2 checks, 1 hint, solution shown". Empty for multiple-choice steps.
  std::string checks_and_hints_text(const StudentStepAttempt& attempt) const;
  /// Describes the result, such as "availability 99.9 %, down 9 h a year"; "" if the step has none.
  std::string result_text(const LessonStepResult& result) const;
  /// Returns the correct choice, value or components; "" for a design exercise or if none exists.
  std::string solution_text(const LessonStepResult& result) const;
  /// Returns the step's explanation, with each "{metric}" placeholder replaced by its value.
  std::string explanation_markdown(const LessonStepResult& result) const;

 private:
  std::string metric_text(const std::string& metric, const LessonStepResult& result) const;
  std::string price_text(double amount) const;
  std::string failure_text() const;
  std::string failure_limit_text(const std::string& metric, double limit) const;
  std::string task_text() const;
  std::string rule_violation_text(const DesignExerciseViolation& violation) const;
  std::vector<GoalLine> design_goal_lines(const Grade* grade) const;
  std::string wrong_selection_feedback(const Grade& grade) const;
  std::string wrong_calculation_feedback(const Grade& grade) const;

  const LessonStep& step_;
  Localiser i18n_;
};

/// Escapes user-supplied text so that Markdown shows it literally, on one line.
std::string escape_all_punctuation(const std::string& text);

}  // namespace nines::report
