// Generates the JSON Schema and the reference page of the language from the key declarations.
#pragma once

#include <string>

#include "models/declarations/declaration.hpp"

namespace nines {

/// Returns the JSON Schema (draft 2020-12) of a topology, for validation and completion in editors.
std::string topology_json_schema();

/// Returns the JSON Schema of another kind of document, such as a study. Entries of the table
/// `types_key` may inherit their keys, so none of those keys is required.
std::string make_json_schema(const MapSchema& map_schema, const std::string& title,
                             const std::string& types_key);

/// Returns the manual's reference page of all keys, in Markdown.
std::string make_language_reference();

}  // namespace nines
