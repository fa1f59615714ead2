// Human error: a share of the repairs and maintenance of a group's members goes wrong.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/failure_spec.hpp"
#include "models/specs/group_spec.hpp"

namespace nines {

/// Declares the `mistakes` key of a group.
Parameter human_error_key();

/// Returns the name of the failure mode that human error adds to each member of `group`.
std::string human_error_mode_name(const std::string& group);
FailureSpec human_error_mode(const std::string& group, const HumanErrorSpec& spec);

/// Recovering from a human error or a chaos experiment never causes another error.
void compile_human_error(const CompiledGroup& group, const HumanErrorSpec& spec,
                         ModelBuilder& model);

}  // namespace nines
