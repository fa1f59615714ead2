// Edits address the long forms of a topology. This puts the short forms of its file back, so that
// the text changes only where the design does.
#pragma once

#include "topologies/language/yaml_value.hpp"

namespace nines {

/// Returns `edited`, which was made from the long form of `written`, with the short forms of
/// `written`. An entry stays in its long form if the short one would now mean something else.
///
/// Invariant: the result and `edited` expand to the same entries, except for their order.
YamlValue with_short_forms_of(const YamlValue& written, const YamlValue& edited);

}  // namespace nines
