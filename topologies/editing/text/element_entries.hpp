// Finds the YAML entry that declares an element, and splits entries that declare several elements:
// name ranges and one-to-many links.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/editing/text/document_edit.hpp"

namespace nines {

/// The YAML entry that declares an element. Its key may be a range, such as `web-[1..4]`.
struct YamlEntryLocation {
  std::string section;
  std::string key;
  std::size_t name_range_size = 1;  ///< number of elements that `key` declares
};
/// Finds the entry that declares `name`. A domain may be given as "domain:rack-a" or "rack-a".
std::optional<YamlEntryLocation> locate_entry(const YamlValue& root, const std::string& name);

/// Returns "rack-a" for "domain:rack-a", and any other name unchanged.
std::string strip_domain_prefix(const std::string& name);

/// Returns true for an entry such as `uplink: {between: [switch, web-*]}`.
bool is_one_to_many_link(const YamlEntryLocation& location);
/// Returns true for a name range whose components are assigned to domains in turn (`spread`).
bool is_spread_over_domains(const YamlValue& root, const YamlEntryLocation& location);

/// Gives `name` its own YAML entry if a range such as `web-[1..4]` declares it, to edit it alone.
bool split_from_name_range(EditableYamlText& edit, const std::string& name);
/// Erases `name`, which is at `location`, and keeps the rest of its name range. References remain.
bool erase_from_entry(EditableYamlText& edit, const YamlEntryLocation& location,
                      const std::string& name);
/// Erases `names` from the one-to-many link `key`, by giving each remaining link its own entry.
bool erase_from_one_to_many_link(EditableYamlText& edit, const std::string& key,
                                 const std::vector<std::string>& names);

}  // namespace nines
