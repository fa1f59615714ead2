// Removes a single point of failure by adding a second element like it, together with everything
// that the second one needs in order to take over.
#pragma once

#include <string>

#include "topologies/document/topology.hpp"
#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

/// Doubles the component, link or domain ("domain:rack-a") called `name`. A lone database becomes a
/// replicated pair, a lone load balancer a VRRP pair, and a quorum gets enough members to lose one.
/// Returns the name of the first new element. Returns "" and changes nothing if the result would
/// have new errors, or if `name` or a new element would be a single point of failure.
std::string make_redundant(EditableDocument& edit, const std::string& name,
                           const ReferencedDataFiles& data_files);
/// Adds exactly one such element, whether or not a single point of failure remains. Returns its
/// name, or "" and changes nothing if the result would have new errors.
std::string add_one_more(EditableDocument& edit, const std::string& name,
                         const ReferencedDataFiles& data_files);

}  // namespace nines
