// How many: a number of members, or a share of them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace nines {

enum class Rounding : unsigned char { up, down, nearest };

struct HowMany {
  double number = 0.0;
  bool is_share = false;
  bool at_most = false;  ///< `up to`: the share is drawn each time
  /// How many of so many members that is. Only a share is rounded.
  int of(std::size_t members, Rounding rounding) const;
  double share_of(std::size_t members) const;
};
/// "3", "25 %", "all", "up to 50 %". None: the text is none of these.
std::optional<HowMany> how_many_of(std::string text);

}  // namespace nines
