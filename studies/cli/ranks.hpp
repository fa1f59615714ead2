// What MPI ranks are told of the study or the plan that they simulate.
#pragma once

#include <string>

#include "studies/study/study.hpp"

namespace nines::cli {

/// What rank 0 tells the other ranks: the texts of the study, and the release of nines.
std::string packed_study(const LoadedStudy& loaded);

/// The study that rank 0 has told. Throws std::runtime_error if the release differs, or the study
/// does not load.
LoadedStudy unpacked_study(const std::string& told);

}  // namespace nines::cli
