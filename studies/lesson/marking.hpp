// Marking: what an attempt at a step is worth.
#pragma once

#include "studies/lesson/given.hpp"
#include "studies/lesson/homework.hpp"
#include "studies/lesson/seen.hpp"

namespace nines {

/// A figure that is typed is right if it is within this share of the true one; of an availability
/// the downtime counts.
inline constexpr double kTypedTolerance = 0.02;

struct Marking {
  Seen seen = {};
  bool is_right = false;
  // Of a design.
  std::string problem = {};  ///< the first error of its text; empty: it has none
  std::optional<Departure> departure = {};
  std::map<std::string, bool> met = {};  ///< by goal: "availability", "parts", "points", "price"
  // Of a fault that is to be found.
  std::vector<std::string> wrong = {};
  std::size_t missing = 0;
  /// Of a figure; none: the text is none of its unit.
  std::optional<double> typed = {};
};

/// Of an answer to a question.
Marking marked(const LessonStep& step, const Attempt& attempt, Seen seen);
/// Of any step: it is solved, or simulated. `before`: of another attempt at the step, so that
/// what does not depend on the attempt is not worked out again.
Marking marked(const LessonStep& step, const Attempt& attempt, const std::atomic<bool>& stopped,
               const Marking* before = nullptr);
/// Of the solution. A design exercise without one is marked as it is given.
Marking marked_solution(const LessonStep& step, const std::atomic<bool>& stopped);

struct Score {
  std::size_t points = 0;
  std::size_t of = 0;
};
using Markings = std::vector<std::optional<Marking>>;  ///< by step; none: nothing was done
inline bool earns_point(const Attempt& attempt, const std::optional<Marking>& marking) {
  return marking && marking->is_right && !attempt.saw_solution;
}
/// Whether a step counts: not a question of which no answer proved right.
bool counts(const LessonStep& step, const std::optional<Marking>& marking);
Score score_of(const Lesson& lesson, const Homework& homework, const Markings& markings);

}  // namespace nines
