// The keys that stored topologies, studies and lessons may still have. They are rewritten at
// loading, so no other code knows them.
#pragma once

#include <string>
#include <string_view>

#include "topologies/language/yaml_value.hpp"

namespace nines {

/// Returns today's name of `key`, or else `key`. Some names apply only in one kind of map: pass the
/// name of its `MapSchema`, if that is known.
std::string_view current_key(std::string_view key, std::string_view map_name = {});
/// Returns today's name of a `keyword` that is the value of `key`, or else `keyword`.
std::string_view current_keyword(std::string_view key, std::string_view keyword);
/// Returns the text that means under today's key what `value` meant under `old_key`.
std::string value_for_current_key(std::string_view old_key, const std::string& value);

/// Moves the times that stand directly in a scripted fault of `topology` into its `when`. Returns
/// false if there are none.
bool nest_times_of_faults(YamlValue& topology);

}  // namespace nines
