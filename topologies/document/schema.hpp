// The JSON Schema and the reference page of the language, both made from the declarations.
#pragma once

#include <string>

#include "models/declarations/declaration.hpp"

namespace nines {

/// JSON Schema (draft 2020-12) of a topology, for editors: structure, keys, units and words.
std::string json_schema();

/// The same of any other document of ours, by its declaration. `types`: the key of a table whose
/// entries may be like types, and leave keys to them.
std::string json_schema_of(const Record& record, const std::string& title,
                           const std::string& types);

/// The reference manual's page of all keys, in Markdown.
std::string language_reference();

}  // namespace nines
