// How far a class, or a pupil, has come in a lesson.
#pragma once

#include "studies/lesson/marking.hpp"

namespace nines::gui {

struct LessonProgress {
  explicit LessonProgress(Lesson of)
      : lesson(std::move(of)),
        homework{"", std::vector<Attempt>(lesson.steps.size())},
        markings(lesson.steps.size()),
        drafts(lesson.steps.size()) {}

  Lesson lesson;
  /// The first answer to a question counts; of an exercise the first right check, or the last one.
  Homework homework;
  Markings markings;
  std::vector<std::string> drafts;  ///< by step: the design as it was left; empty: as given
  std::size_t step = 0;
  bool is_kept = true;  ///< no exercise was checked since the last page was saved or handed in

  const LessonStep& now() const { return lesson.steps[step]; }
  Attempt& attempt() { return homework.attempts[step]; }
  std::optional<Marking>& marking() { return markings[step]; }
};

}  // namespace nines::gui
