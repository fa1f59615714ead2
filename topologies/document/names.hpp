// Expands name ranges such as web-[1..4], and matches name patterns such as web-*.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace nines {

/// Returns the names that a range such as web-[1..4] stands for, or `text` itself if it has no
/// range. Returns an empty list and sets `error` if the range is malformed or too large.
std::vector<std::string> expand_name_range(const std::string& text, std::string& error);

/// Returns true if `name` matches `pattern`, in which `*` matches any text.
bool matches_glob(std::string_view pattern, std::string_view name);

}  // namespace nines
