// Decides whether two studies mean the same, however their files are written.
#pragma once

#include <string>
#include <vector>

#include "studies/sweeps/definition/study.hpp"

namespace nines {

/// Returns a key for each design. Designs with equal keys have the same topology.
std::vector<std::string> design_keys(const LoadedStudy& loaded);

/// True if equal designs of the two studies produce identical blocks.
bool have_compatible_blocks(const LoadedStudy& a, const LoadedStudy& b);
bool have_same_stopping_rule(const Campaign& a, const Campaign& b);

/// The gravest way in which a study differs from a stored one.
enum class StudyChange : unsigned char {
  none,          ///< at most comments, layout, spellings or units
  presentation,  ///< titles, labels or the reported measures; all results still hold
  simulation,    ///< designs, runs, seed, horizon or objectives
  topology,
};
/// Ignores what the command line decided, such as `--no-rare-events`.
StudyChange change_since(StudySourceTexts stored, const LoadedStudy& current);

}  // namespace nines
