// Loading of a study, shared by `nines study`, `nines plan` and `nines validate`.
#pragma once

#include <optional>
#include <string>

#include "studies/interfaces/cli/options.hpp"
#include "studies/sweeps/definition/study.hpp"

namespace nines::cli {

/// Loads a study by path or library name, without validating its designs. If it has errors, prints
/// them and returns nullopt. Throws `std::runtime_error` if the file cannot be read.
std::optional<LoadedStudy> load_study_printing_errors(const std::string& path_or_name);

/// True for a study file, or for a name that only a bundled study has.
bool names_study(const std::string& path_or_name);
/// Checks a study and each of its designs, and returns the exit code.
int validate_study(const std::string& path_or_name, bool quiet);

}  // namespace nines::cli
