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
  bool all_attempts_saved = true;  ///< no attempt or edit since the last save, print or hand-in

  /// Returns the answers to save. An unsolved exercise has its latest design, even if unchecked.
  HomeworkSubmission homework_with_drafts() const {
    HomeworkSubmission saved = homework;
    for (std::size_t i = 0; i < saved.attempts.size(); ++i) {
      if (!edited_yaml_by_step[i].empty() && !earns_point(saved.attempts[i], grades[i]))
        saved.attempts[i].design_yaml = edited_yaml_by_step[i];
    }
    return saved;
  }
  const LessonStep& current_step() const { return lesson.steps[step_index]; }
  StudentStepAttempt& current_attempt() { return homework.attempts[step_index]; }
  std::optional<Grade>& current_grade() { return grades[step_index]; }
};

}  // namespace nines::gui
