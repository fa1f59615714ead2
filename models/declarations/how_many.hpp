// A quantity of group members, given as an absolute number or as a share of the group.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace nines {

enum class Rounding : unsigned char { up, down, nearest };

struct HowMany {
  double number = 0.0;
  bool is_share = false;
  bool is_upper_bound = false;  ///< written `up to`: the actual share is drawn each time
  /// Returns the absolute number for a group of size `members`. `rounding` applies only to shares.
  int count_of(std::size_t members, Rounding rounding) const;
  double share_of(std::size_t members) const;
};
/// Parses "3", "25 %", "all" or "up to 50 %". Returns nullopt for invalid text.
std::optional<HowMany> parse_how_many(std::string text);

}  // namespace nines
