// The state of a lesson in progress: the current step, and the student's answers and grades.
#pragma once

#include "studies/lesson/grading.hpp"

namespace nines::gui {

struct LessonProgress {
  explicit LessonProgress(Lesson source)
      : lesson(std::move(source)),
        homework{"", std::vector<Attempt>(lesson.steps.size())},
        grades(lesson.steps.size()),
        drafts(lesson.steps.size()) {}

  Lesson lesson;
  /// Keeps each question's first answer and each exercise's first correct (or else last) attempt.
  Homework homework;
  StepGrades grades;
  std::vector<std::string> drafts;  ///< per step: YAML of the edited design; empty if unedited
  std::size_t step_index = 0;
  bool is_saved = true;  ///< no attempt recorded since the last save, print or hand-in

  const LessonStep& current_step() const { return lesson.steps[step_index]; }
  Attempt& attempt() { return homework.attempts[step_index]; }
  std::optional<Grade>& grade() { return grades[step_index]; }
};

}  // namespace nines::gui
