// Grades the files that students hand in.
#pragma once

#include "studies/teaching/lesson/grading.hpp"

namespace nines {

struct GradedSubmission {
  std::string file;
  std::shared_ptr<const Lesson> lesson;  ///< the edition for which the file was written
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
  /// `cancelled` must outlive this object.
  SubmissionGrader(const Lesson& lesson, const std::atomic<bool>& cancelled);

  GradedSubmission grade_homework(const std::string& file);
  GradedSubmission grade_topology(const std::string& file, std::size_t step);

 private:
  struct Edition {
    explicit Edition(Lesson source)
        : lesson(std::make_shared<const Lesson>(std::move(source))),
          previous_grades(lesson->steps.size()) {}
    std::shared_ptr<const Lesson> lesson;
    StepGrades previous_grades;
  };
  Edition& edition_of(const std::string& homework_file);
  Grade grade_step(Edition& edition, std::size_t step, const StudentStepAttempt& attempt);

  const std::atomic<bool>& cancelled_;
  std::vector<Edition> editions_;  ///< the given lesson first
  std::vector<std::string> unread_editions_;
};

}  // namespace nines
