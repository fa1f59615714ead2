// Growth: a study with more runs or more levels keeps what a store has of it.
#pragma once

#include <string>

#include "studies/store/store.hpp"

namespace nines {

/// Whether two studies have the same topology, catalogue and files of samples.
bool have_same_inputs(const StudyTexts& a, const StudyTexts& b);

/// Makes a store for a study from one of the same topology, seed and horizon, whose designs it has,
/// or some of them; `path`: of the new store, which must not exist. How many blocks both have; 0:
/// there is none, and no store was made.
std::size_t grow(const Store& from, const LoadedStudy& was, const LoadedStudy& loaded,
                 const std::string& path);

}  // namespace nines
