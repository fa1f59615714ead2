#include "studies/teaching/lesson/submissions.hpp"

#include "engine/base/text.hpp"
#include "topologies/language/reader.hpp"

namespace nines {

std::vector<std::size_t> design_exercise_steps(const Lesson& lesson) {
  std::vector<std::size_t> steps;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    if (lesson.steps[i].action == StepAction::design_exercise) steps.push_back(i);
  }
  return steps;
}

GradedSubmission SubmissionGrader::grade_homework(const std::string& file) {
  GradedSubmission graded{file, read_homework(lesson_, file), StepGrades(lesson_.steps.size())};
  for (std::size_t i = 0; i < lesson_.steps.size(); ++i) {
    if (lesson_.steps[i].is_scored()) graded.grades[i] = grade_step(i, graded.homework.attempts[i]);
  }
  graded.score = compute_score(lesson_, graded.homework, graded.grades);
  return graded;
}

GradedSubmission SubmissionGrader::grade_topology(const std::string& file, std::size_t step) {
  const std::size_t count = lesson_.steps.size();
  GradedSubmission graded{file, {"", std::vector<StudentStepAttempt>(count)}, StepGrades(count)};
  StudentStepAttempt& attempt = graded.homework.attempts[step];
  attempt = {.design_yaml = read_text_file(file, kMaxDocumentBytes).text, .submission_count = 1};
  graded.grades[step] = grade_step(step, attempt);
  graded.score = {compute_score(lesson_, graded.homework, graded.grades).points, 1};
  graded.is_topology = true;
  return graded;
}

Grade SubmissionGrader::grade_step(std::size_t step, const StudentStepAttempt& attempt) {
  std::optional<Grade>& previous = previous_grades_[step];
  previous =
      grade_attempt(lesson_.steps[step], attempt, cancelled_, previous ? &*previous : nullptr);
  return *previous;
}

}  // namespace nines
