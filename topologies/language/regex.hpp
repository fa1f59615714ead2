// Creates regular expressions in one place. Each unit that calls the constructor of std::regex
// takes several seconds longer to compile.
#pragma once

#include <regex>
#include <string_view>

namespace nines {

/// Throws std::regex_error if `pattern` is invalid.
std::regex make_regex(std::string_view pattern,
                      std::regex::flag_type flags = std::regex::ECMAScript);

}  // namespace nines
