// Age replacement (preventive maintenance): a part that wears out is replaced before it fails.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Declares the `replaced` key of a failure mode.
Parameter replaced_key();

/// Returns the failure mode that takes a component down for the replacement. Its time to failure is
/// the replacement age, in operating time.
ModeSpec make_replacement_mode(const std::string& part_name, const Settings& replaced,
                               double age_s);

/// Renews `part_mode` after each replacement. If `repair_renews`, a repair also resets the age
/// limit.
void compile_replacement(const CompiledComponent& component, ModeId part_mode,
                         ModeId replacement_mode, bool repair_renews, ModelBuilder& model);

}  // namespace nines
