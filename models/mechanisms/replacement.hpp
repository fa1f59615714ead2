// Replacement by age: a part that wears out is replaced before it fails.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key of a failure mode.
Parameter replaced_key();

/// The failure mode in which a component is away for the replacement: its life is the age at which
/// the part is replaced, in operating time as that of the part.
ModeSpec replacement_of(const std::string& part, const Settings& replaced, double age_s);

/// The part that fails in the first mode is new after the second. `renews`: after its repair, too.
void compile_replacement(const CompiledComponent& component, ModeId part, ModeId away, bool renews,
                         ModelBuilder& model);

}  // namespace nines
