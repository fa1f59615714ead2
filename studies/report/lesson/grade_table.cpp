#include "studies/report/lesson/grade_table.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/lesson/step_text.hpp"
#include "studies/simulation/estimate/rows.hpp"

namespace nines::report {
namespace {

Row row_of_step(const LessonStep& step, std::size_t index, const GradedSubmission& submission,
                const Grade& grade) {
  const StudentStepAttempt& attempt = submission.homework.attempts[index];
  const LessonStepFormatter step_text(step, Language::english);
  const std::string answer = step_text.answer_text(attempt, grade);
  std::vector<std::string> missed_goals;
  for (const auto& [text, is_met] : step_text.goal_lines(&grade)) {
    if (is_met == false && !answer.empty()) missed_goals.push_back(text);
  }
  Row row;
  row.add("file", submission.file)
      .add("name", submission.homework.student_name)
      .add("score", submission.score.points)
      .add("of", submission.score.max_points)
      .add("step", index + 1)
      .add("right", earns_point(attempt, grade) ? 1 : 0)
      .add("answer", answer)
      .add("checks", attempt.submission_count)
      .add("hints", attempt.hints_shown)
      .add("saw_solution", attempt.saw_solution ? 1 : 0);
  for (const char* key : {"availability", "parts", "points", "price"}) {
    const auto value = grade.result.metrics.find(key);
    row.add(std::string_view(key) == "points" ? "single_points" : key,
            step.action == StepAction::design_exercise && value != grade.result.metrics.end()
                ? Json(value->second)
                : Json());
  }
  row.add("missed", join(missed_goals, "; "));
  return row;
}

}  // namespace

std::string grades_csv(const std::vector<GradedSubmission>& submissions) {
  std::vector<Row> rows;
  for (const GradedSubmission& submission : submissions) {
    const Lesson& lesson = *submission.lesson;
    for (std::size_t i = 0; i < submission.grades.size(); ++i) {
      const std::optional<Grade>& grade = submission.grades[i];
      if (!grade || !counts_towards_score(lesson.steps[i], grade)) continue;
      const Row row = row_of_step(lesson.steps[i], i, submission, *grade);
      rows.insert(rows.end(), rows.empty() ? 2 : 1, row);  // the first row supplies the header
    }
  }
  return rows.empty() ? "" : format_csv(rows);
}

}  // namespace nines::report
