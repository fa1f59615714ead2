// Expands name ranges such as web-[1..4], and matches name patterns such as web-*.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/message.hpp"

namespace nines {

/// Limit that protects against malicious or runaway input.
inline constexpr std::size_t kMaxComponents = 200'000;

/// Returns the names that a range such as web-[1..4] stands for, or `text` itself if it has no
/// range. Returns an empty list and sets `error` if the range is malformed or too large.
std::vector<std::string> expand_name_range(const std::string& text, Message& error);

/// The parts of a name around its last number: "n", "07" and "-a" for "n07-a".
struct NumberedName {
  std::string_view prefix;
  std::string_view number;
  std::string_view suffix;
};
std::optional<NumberedName> split_at_last_number(std::string_view name);

/// Returns a name without its numbering: "web" for "web-12", "rack" for "rack-a".
std::string name_without_numbering(const std::string& name);

/// Returns true if the names differ at most in their last number, as web-1 and web-12 do.
bool is_same_series(std::string_view a, std::string_view b);

/// Returns true if `name` matches `pattern`, in which `*` matches any text.
bool matches_glob(std::string_view pattern, std::string_view name);

}  // namespace nines
