// Replaces aliases in a parsed YAML document, so that later stages see only standard spellings.
#pragma once

#include "models/declarations/declaration.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/language/yaml_value.hpp"

namespace nines {

/// Renames the aliased keys and keywords in `map` and its nested maps. Source positions are kept. A
/// key is left alone if the map also has its standard spelling, for `SchemaChecker` to report.
void use_standard_spellings(YamlValue& map, const MapSchema& schema);

/// Returns the standard spelling of a key whose map is not known.
std::string standard_key_anywhere(std::string_view key);
/// Returns the standard spelling of `key` if `schema` declares that, otherwise `key`.
std::string standard_key_in(const MapSchema& schema, const std::string& key);

/// Rewrites a message that begins with a key, so that it names the key as its source line has it.
void name_key_as_written(Diagnostic& diagnostic, const SourceText& source);

/// Returns the schema of a table's entry: that of its policy for a group, otherwise `table_schema`.
const MapSchema& schema_for_entry(const YamlValue& entry, const MapSchema& table_schema);

}  // namespace nines
