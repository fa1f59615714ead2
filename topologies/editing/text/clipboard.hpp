// Copies components to a YAML fragment, and pastes such a fragment into a document.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "topologies/editing/text/document_edit.hpp"
#include "topologies/editing/text/positions.hpp"

namespace nines {

/// Returns a YAML document with the named components, the links between them and their positions.
std::string components_to_clipboard_yaml(EditableYamlText edit,
                                         const std::vector<std::string>& names,
                                         const std::map<std::string, Position>& positions);
/// Pastes the components, links and groups of `yaml`, renaming any whose name is taken. Shifts them
/// by `offset`, and further if they would overlap others. Returns the new component names.
std::vector<std::string> paste_yaml(EditableYamlText& edit, const std::string& yaml,
                                    const Position& offset = {40.0, 40.0});

}  // namespace nines
