// Homework: a student's attempts at the steps of a lesson, and the YAML file that is handed in.
#pragma once

#include "studies/teaching/lesson/lesson.hpp"

namespace nines {

/// A student's work on one lesson step.
struct StudentStepAttempt {
  std::optional<std::size_t> answer_index = {};
  std::string design_yaml = {};  ///< the topology submitted for a design exercise
  /// The components or groups that the student selected as weak points.
  std::vector<std::string> selected_names = {};
  std::string entered_answer_text = {};  ///< the value entered in a calculation exercise
  std::size_t submission_count = 0;
  std::size_t hints_shown = 0;
  bool saw_solution = false;

  bool is_empty() const {
    return !answer_index && design_yaml.empty() && submission_count == 0 && hints_shown == 0 &&
           !saw_solution;
  }
};

struct HomeworkSubmission {
  std::string student_name;
  std::vector<StudentStepAttempt> attempts;  ///< one per lesson step
};

/// Returns the YAML to hand in. It contains no grades: `nines lesson check` recomputes them.
std::string format_homework(const Lesson& lesson, const HomeworkSubmission& homework);
bool is_homework_file(const std::string& path);
/// True if the homework at `path` names the title of `lesson`, which need not have its steps.
bool is_homework_of(const Lesson& lesson, const std::string& path);
/// True if it was written for the steps and answers of `lesson`, in any language.
bool has_tasks_of(const Lesson& lesson, const std::string& path);
/// Throws std::invalid_argument if the file is malformed or does not match the steps of `lesson`.
HomeworkSubmission read_homework(const Lesson& lesson, const std::string& path);

}  // namespace nines
