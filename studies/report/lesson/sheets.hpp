// The printable sheets of a lesson, as Markdown: handout, teacher's notes and score sheet.
#pragma once

#include "studies/report/lesson/step_text.hpp"

namespace nines::report {

struct LessonSheet {
  std::string markdown;
  /// The YAML of each topology diagram, keyed by the image name that `markdown` uses for it.
  std::map<std::string, std::string> topology_yaml_by_image_name = {};
};

/// Returns the student handout: texts, diagrams, questions and goals, without the answers.
LessonSheet make_handout(const Lesson& lesson, Language language);
/// Returns the tasks with their hints, solutions and results. Runs the simulations of the steps.
LessonSheet make_teacher_notes(const Lesson& lesson, Language language,
                               const std::atomic<bool>& cancelled);
/// Returns the student's score, with the question, answer and result of each scored step.
LessonSheet make_score_sheet(const Lesson& lesson, const HomeworkSubmission& homework,
                             const StepGrades& grades, Language language);

}  // namespace nines::report
