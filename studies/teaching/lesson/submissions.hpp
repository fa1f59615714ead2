// Grades the files that students hand in.
#pragma once

#include "studies/teaching/lesson/grading.hpp"

namespace nines {

struct GradedSubmission {
  std::string file;
  HomeworkSubmission homework;
  StepGrades grades;
  Score score = {};
  bool is_topology = false;  ///< the file is a bare design, which answers one exercise
};

/// Returns the indices of the steps that a bare topology could answer.
std::vector<std::size_t> design_exercise_steps(const Lesson& lesson);

/// Grades one file after another, and computes only once what all students share. Its functions
/// throw if a file cannot be read, or belongs to another lesson.
class SubmissionGrader {
 public:
  /// Both arguments must outlive this object.
  SubmissionGrader(const Lesson& lesson, const std::atomic<bool>& cancelled)
      : lesson_(lesson), cancelled_(cancelled), previous_grades_(lesson.steps.size()) {}

  GradedSubmission grade_homework(const std::string& file);
  GradedSubmission grade_topology(const std::string& file, std::size_t step);

 private:
  Grade grade_step(std::size_t step, const StudentStepAttempt& attempt);

  const Lesson& lesson_;
  const std::atomic<bool>& cancelled_;
  StepGrades previous_grades_;
};

}  // namespace nines
