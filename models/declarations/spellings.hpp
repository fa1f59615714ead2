// What the field also calls our keys and keywords. The code, the manual and all messages use the
// standard spelling. An alias is accepted without a warning.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace nines {

// Each of these returns its argument if the table has no entry for it.
std::string_view standard_key(std::string_view key);
std::string_view alias_of_key(std::string_view key);
std::string_view standard_keyword(std::string_view key, std::string_view keyword);

/// Returns `keywords` of `key`, followed by their aliases.
std::vector<std::string> with_keyword_aliases(std::string_view key,
                                              std::vector<std::string> keywords);

/// True if `term` is what the field or another tool calls `key`, which may also be a keyword.
/// Such a term is not accepted, but gets a hint.
bool is_synonym_of_key(std::string_view term, std::string_view key);

}  // namespace nines
