// Building blocks for the JSON Schemas of the `--json` outputs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "studies/simulation/estimate/rows.hpp"

namespace nines::report {

inline const Json kNumberType = {{"type", "number"}};
inline const Json kNumberOrNullType = {{"type", Json::array({"number", "null"})}};
inline const Json kUnsignedType = {{"type", "integer"}, {"minimum", 0}};
inline const Json kStringType = {{"type", "string"}};
inline const Json kBooleanType = {{"type", "boolean"}};
inline const Json kConstTrue = {{"const", true}};

/// Returns a "$ref" to the definition `name` in "$defs".
Json schema_ref(const char* name);
Json nullable(Json schema);
Json with_description(Json schema, std::string_view description);
/// Returns the schema of an object that has these required and optional properties, and no others.
Json object_schema_of(const Json& required, const Json& optional = Json::object());
/// Returns the schema of a command's output: `object_schema_of` plus the header fields of all
/// commands.
Json command_output_schema(const char* command, const Json& required, const Json& optional);
/// Returns a property for each cell of `example`: a string, or else a nullable number.
Json schema_properties_of_row(const Row& example);
Json array_schema_of(Json items);
/// Returns the schema of an object whose keys are user-defined names.
Json map_schema_of(Json values);

/// Returns `properties`, with a per-run property added after each yearly rate.
Json with_per_run_properties(const Json& properties);

/// Returns the complete schema as JSON text. A property with no description gets the default for
/// its name, so a name must mean the same in all outputs.
std::string schema_document_text(const char* title, Json body, Json definitions = {});

}  // namespace nines::report
