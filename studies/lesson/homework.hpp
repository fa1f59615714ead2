// Homework: what a pupil has done in a lesson, and the file in which it is handed in.
#pragma once

#include "studies/lesson/lesson.hpp"

namespace nines {

/// Of one step.
struct Attempt {
  std::optional<std::size_t> answer = {};
  std::string design = {};              ///< the text of a topology
  std::vector<std::string> found = {};  ///< names of parts
  std::string typed = {};               ///< a figure
  std::size_t checks = 0;
  std::size_t hints = 0;  ///< that were shown
  bool saw_solution = false;

  bool is_empty() const { return !answer && checks == 0 && hints == 0 && !saw_solution; }
};

struct Homework {
  std::string name;               ///< of the pupil
  std::vector<Attempt> attempts;  ///< by step
};

/// The file has no marks: `nines lesson check` gives them anew.
std::string homework_text(const Lesson& lesson, const Homework& homework);
bool is_homework(const std::string& path);
/// Throws std::invalid_argument if it is damaged, or does not fit the steps of the lesson.
Homework read_homework(const Lesson& lesson, const std::string& path);

}  // namespace nines
