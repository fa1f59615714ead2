// A design as bytes: its expanded topology, and every setting on which its blocks depend. Another
// rank rebuilds the design from them, and a block store finds its blocks by them.
#pragma once

#include <string>
#include <string_view>

#include "studies/simulation/run/compiled_design.hpp"

namespace nines {

/// Equal descriptions give equal blocks in the same build. `design` must have a topology.
std::string describe_design(const CompiledDesign& design);
/// Throws std::runtime_error if `description` is not from `describe_design` of this version.
DesignPtr design_from_description(std::string_view description);

}  // namespace nines
