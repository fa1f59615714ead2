// What the JSON Schemas of results are made of.
#pragma once

#include <string>
#include <vector>

#include "studies/estimate/rows.hpp"

namespace nines::cli {

inline const Json kNumber = {{"type", "number"}};
inline const Json kPerhaps = {{"type", Json::array({"number", "null"})}};
inline const Json kWhole = {{"type", "integer"}, {"minimum", 0}};
inline const Json kText = {{"type", "string"}};
inline const Json kTruth = {{"type", "boolean"}};
inline const Json kTrue = {{"const", true}};

/// To one of the definitions.
Json reference(const char* name);
Json nullable(Json schema);
/// With properties that are always there, and some that may be; without any other.
Json object(const Json& required, const Json& optional = Json::object());
/// The same of what a command prints, which begins alike in all.
Json answer_of(const char* command, const Json& required, const Json& optional);
/// The properties of a row, as its cells are: texts and numbers.
Json columns_of(const Row& example);
Json list_of(Json items);
/// By names that people gave.
Json map_of(Json values);

/// With a property of a run beside each of a year.
Json with_runs(const Json& properties);

/// The whole schema, as text. Each property that has no description gets that of its name, which
/// means the same in all results.
std::string with_head(const char* title, Json body, Json definitions = {});

}  // namespace nines::cli
