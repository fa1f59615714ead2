// Finds the YAML entry that declares an element, and splits entries that declare several elements:
// name ranges and one-to-many links.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/editing/operations/editable_document.hpp"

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

/// Gives `name` its own YAML entry, to edit it alone, if a range such as `web-[1..4]` or a
/// one-to-many link declares it. Returns false if there is no such element.
bool split_from_name_range(EditableDocument& edit, const std::string& name);

}  // namespace nines
