// A quantity of group members, given as an absolute number or as a share of the group.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace nines {

enum class Rounding : unsigned char { up, down, nearest };

struct CountOrShare {
  double value = 0.0;
  bool is_share = false;
  bool is_max_of_random_share = false;  ///< written `up to`: each use draws a share below `value`
  /// Returns the absolute number for a group of size `members`. `rounding` applies only to shares.
  int to_count(std::size_t members, Rounding rounding) const;
  double to_share(std::size_t members) const;
};
/// Parses "3", "25 %", "all" or "up to 50 %". Returns nullopt for invalid text.
std::optional<CountOrShare> parse_count_or_share(std::string text);

}  // namespace nines
