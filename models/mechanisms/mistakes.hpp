// Mistakes of people: a share of what they do to the members of a group goes wrong.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key of a group.
Parameter mistakes_key();

/// The failure mode that mistakes in a group add to each member; and its name, with which it is
/// found.
std::string mistake_name(const std::string& group);
Settings mode_by_mistake(const Settings& mistakes);

void compile_mistakes(const CompiledGroup& group, const Settings& mistakes, ModelBuilder& model);

}  // namespace nines
