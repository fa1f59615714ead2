#include "studies/teaching/lesson/submissions.hpp"

#include <algorithm>
#include <utility>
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

SubmissionGrader::SubmissionGrader(const Lesson& lesson, const std::atomic<bool>& cancelled)
    : cancelled_(cancelled),
      editions_{Edition(lesson)},
      unread_editions_(earlier_edition_paths(lesson.path)) {}

/// Returns the given lesson if no edition has the tasks of the homework.
SubmissionGrader::Edition& SubmissionGrader::edition_of(const std::string& homework_file) {
  const auto matches = [&](const Edition& e) { return has_tasks_of(*e.lesson, homework_file); };
  if (matches(editions_.front())) return editions_.front();
  for (const std::string& path : std::exchange(unread_editions_, {}))
    editions_.emplace_back(read_lesson(path));
  const auto found = std::ranges::find_if(editions_, matches);
  return found == editions_.end() ? editions_.front() : *found;
}

GradedSubmission SubmissionGrader::grade_homework(const std::string& file) {
  Edition& edition = edition_of(file);
  const Lesson& lesson = *edition.lesson;
  GradedSubmission graded{file, edition.lesson, read_homework(lesson, file),
                          StepGrades(lesson.steps.size())};
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    if (lesson.steps[i].is_scored())
      graded.grades[i] = grade_step(edition, i, graded.homework.attempts[i]);
  }
  graded.score = compute_score(lesson, graded.homework, graded.grades);
  return graded;
}

GradedSubmission SubmissionGrader::grade_topology(const std::string& file, std::size_t step) {
  Edition& edition = editions_.front();
  const std::size_t count = edition.lesson->steps.size();
  GradedSubmission graded{
      file, edition.lesson, {"", std::vector<StudentStepAttempt>(count)}, StepGrades(count)};
  StudentStepAttempt& attempt = graded.homework.attempts[step];
  attempt = {.design_yaml = read_text_file(file, kMaxDocumentBytes).text, .submission_count = 1};
  graded.grades[step] = grade_step(edition, step, attempt);
  graded.score = {compute_score(*edition.lesson, graded.homework, graded.grades).points, 1};
  graded.is_topology = true;
  return graded;
}

Grade SubmissionGrader::grade_step(Edition& edition, std::size_t step,
                                   const StudentStepAttempt& attempt) {
  std::optional<Grade>& previous = edition.previous_grades[step];
  previous = grade_attempt(edition.lesson->steps[step], attempt, cancelled_,
                           previous ? &*previous : nullptr);
  return *previous;
}

}  // namespace nines
