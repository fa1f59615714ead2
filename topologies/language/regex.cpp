#include "topologies/language/regex.hpp"

namespace nines {

std::regex make_regex(std::string_view pattern, std::regex::flag_type flags) {
  return {pattern.data(), pattern.size(), flags};
}

}  // namespace nines
