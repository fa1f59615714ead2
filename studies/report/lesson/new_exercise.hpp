// Writes a lesson around one design exercise, from what a teacher enters in a form.
#pragma once

#include <string>

#include "studies/report/format/localiser.hpp"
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
  /// What students break before and after their fix, as in `fail`. Empty: nothing.
  std::string failure = {};
};

/// Returns a self-contained lesson that starts from `design`, which must be valid. With a budget,
/// the question ends with the prices, which the diagram does not show.
std::string format_exercise(const ExerciseDraft& draft, const LoadResult& design,
                            const Localiser& i18n);

}  // namespace nines::report
