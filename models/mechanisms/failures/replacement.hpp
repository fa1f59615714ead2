// Age replacement (preventive maintenance): hardware that wears out is replaced before it fails.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/specs/failure_spec.hpp"

namespace nines {

/// Declares the `replaced` key of a failure mode.
Parameter age_replacement_key();

/// Returns the failure mode that takes a component down for the replacement. Its time to failure is
/// the replacement age, in operating time.
FailureModeSpec make_replacement_outage_mode(const std::string& wear_out_mode_name,
                                             const AgeReplacementSpec& replaced, double age_s);

/// Resets the age of `wear_out_mode` after each replacement. If `repair_resets_age`, a repair also
/// restarts the time until the next replacement.
/// Components of equal age are replaced simultaneously.
void compile_age_replacement(const CompiledComponent& component, FailureModeId wear_out_mode,
                             FailureModeId replacement_mode, bool repair_resets_age,
                             ModelBuilder& model);

/// Resets the age of `modes`, without downtime, at the end of each lifetime of `component.asset`.
/// The first lifetime begins when `is_bought` turns 1 or, if that is kNone, with the run.
void compile_end_of_life_renewal(const CompiledComponent& component,
                                 std::vector<FailureModeId> modes, VariableId is_bought,
                                 ModelBuilder& model);

}  // namespace nines
