// Builds a `Study` from its YAML, after the files that it refers to have been loaded.
#pragma once

#include "studies/sweeps/definition/study.hpp"

namespace nines {

/// Returns the study, or nullopt if there are errors, which are added to `diagnostics`.
std::optional<Study> read_study(LoadedStudy& loaded, const YamlValue& root,
                                Diagnostics& diagnostics);

}  // namespace nines
