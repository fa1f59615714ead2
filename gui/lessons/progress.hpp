// The state of a lesson in progress: the current step, and the student's answers and grades.
#pragma once

#include "studies/teaching/lesson/grading.hpp"

namespace nines::gui {

struct LessonProgress {
  explicit LessonProgress(Lesson source)
      : lesson(std::move(source)),
        homework{"", std::vector<StudentStepAttempt>(lesson.steps.size())},
        grades(lesson.steps.size()),
        edited_yaml_by_step(lesson.steps.size()) {}

  Lesson lesson;
  /// Keeps each question's first answer and each exercise's first correct (or else last) attempt.
  HomeworkSubmission homework;
  StepGrades grades;
  std::vector<std::string> edited_yaml_by_step;  ///< the student's design; empty if unedited
  std::size_t step_index = 0;
  bool all_attempts_saved = true;  ///< if not remembered, then saved, printed or handed in

  /// Returns the answers to save. An unsolved exercise has its latest design, even if unchecked.
  HomeworkSubmission homework_with_drafts() const {
    HomeworkSubmission saved = homework;
    for (std::size_t i = 0; i < saved.attempts.size(); ++i) {
      if (!edited_yaml_by_step[i].empty() && !earns_point(saved.attempts[i], grades[i]))
        saved.attempts[i].design_yaml = edited_yaml_by_step[i];
    }
    return saved;
  }
  /// Returns the design that the current step shows. A failure is repeated on the student's own
  /// fix, unless that missed the goals and the lesson has a solution.
  const std::string& current_design_yaml() const {
    const bool is_repeated = current_step().design_before_fix != nullptr;
    const std::size_t edited = step_index - (is_repeated ? 1 : 0);
    if (is_repeated && earns_point(homework.attempts[edited], grades[edited]))
      return homework.attempts[edited].design_yaml;
    const bool shows_solution = is_repeated && lesson.steps[edited].comparison_or_solution_design;
    return shows_solution || edited_yaml_by_step[edited].empty() ? current_step().design->yaml
                                                                 : edited_yaml_by_step[edited];
  }
  const LessonStep& current_step() const { return lesson.steps[step_index]; }
  StudentStepAttempt& current_attempt() { return homework.attempts[step_index]; }
  std::optional<Grade>& current_grade() { return grades[step_index]; }
};

}  // namespace nines::gui
