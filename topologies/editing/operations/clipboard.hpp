// Copies components to a YAML fragment, and pastes such a fragment into a document.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/positions.hpp"

namespace nines {

/// Returns a document with the named components, the links between them and their positions. It is
/// empty if there is no such component.
YamlValue copy_components(EditableDocument edit, const std::vector<std::string>& names,
                          const std::map<std::string, Position>& positions);
/// Pastes the components, links and groups of `fragment`, renaming any whose name is taken. Shifts
/// them by `offset`, and further if they would overlap others. Returns the new component names.
std::vector<std::string> paste_components(EditableDocument& edit, YamlValue fragment,
                                          const Position& offset);

/// The same two, with the fragment as text.
std::string components_to_clipboard_yaml(const EditableDocument& edit,
                                         const std::vector<std::string>& names,
                                         const std::map<std::string, Position>& positions);
std::vector<std::string> paste_yaml(EditableDocument& edit, const std::string& yaml,
                                    const Position& offset = {40.0, 40.0});

}  // namespace nines
