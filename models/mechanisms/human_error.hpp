// Human error: a share of the repairs and maintenance of a group's members goes wrong.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Declares the `mistakes` key of a group.
Parameter human_error_key();

/// Returns the name of the failure mode that human error adds to each member of `group`.
std::string human_error_mode_name(const std::string& group);
Settings human_error_mode_settings(const Settings& settings);

void compile_human_error(const CompiledGroup& group, const Settings& settings, ModelBuilder& model);

}  // namespace nines
