// Writes a lesson whose only step is a design exercise, from what a teacher enters in a form.
#pragma once

#include <string>

#include "topologies/loading/load.hpp"

namespace nines::report {

/// The texts are plain. The goals are in the notation of the lesson file; empty: no such goal.
struct ExerciseDraft {
  std::string title;
  std::string question;
  std::string availability = {};
  bool forbids_spofs = false;
  std::string budget = {};
  std::string max_components = {};
};

/// Returns a self-contained lesson that starts from `design`, which must be valid. With a budget,
/// the question ends with the prices, which the diagram does not show.
std::string format_exercise(const ExerciseDraft& draft, const LoadResult& design);

}  // namespace nines::report
