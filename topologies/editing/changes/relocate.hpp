// Moves a component to another failure domain, with the links, power and hosts of its new place.
#pragma once

#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

/// Reconnects `name` to the equivalent switches, dependencies and hosts in `domain`. A reference
/// without an equivalent is kept, so the component still depends on its old place.
bool relocate_component(EditableDocument& edit, const std::string& name, const std::string& domain);

}  // namespace nines
