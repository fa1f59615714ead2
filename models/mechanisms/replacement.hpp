// Age replacement (preventive maintenance): hardware that wears out is replaced before it fails.
#pragma once

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Declares the `replaced` key of a failure mode.
Parameter age_replacement_key();

/// Returns the failure mode that takes a component down for the replacement. Its time to failure is
/// the replacement age, in operating time.
FailureModeSpec make_replacement_outage_mode(const std::string& wear_out_mode_name,
                                             const Settings& replaced, double age_s);

/// Resets the age of `wear_out_mode` after each replacement. If `repair_resets_age`, a repair also
/// restarts the time until the next replacement.
void compile_age_replacement(const CompiledComponent& component, FailureModeId wear_out_mode,
                             FailureModeId replacement_mode, bool repair_resets_age,
                             ModelBuilder& model);

}  // namespace nines
