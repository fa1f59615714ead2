// Enumerations that select how a value is formatted and which colour a chart series gets.
#pragma once

#include <cstddef>

namespace nines::gui {

/// How a value is displayed. `duration` expects seconds; `percent` expects a fraction of 1.
enum class DisplayUnit : unsigned char { number, duration, percent };

/// The colour of a chart series. `Theme::color_of` maps it to a colour of the light or dark theme.
enum class SeriesColor : unsigned char {
  first,
  second,
  third,
  fourth,
  good,
  bad,  ///< misses an objective, or makes things worse
  muted,
  neutral,
  // The bars of a share of the downtime, in the order of `report::heat_level_of_share`.
  minor_share,
  low_share,
  medium_share,
  high_share,
};

inline SeriesColor color_for_heat_level(std::size_t heat_level) {
  return static_cast<SeriesColor>(static_cast<std::size_t>(SeriesColor::minor_share) + heat_level);
}

}  // namespace nines::gui
