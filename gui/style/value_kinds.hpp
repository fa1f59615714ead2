// Enumerations that select how a value is formatted and which colour a chart series gets.
#pragma once

namespace nines::gui {

/// How a value is displayed. `duration` expects seconds; `percent` expects a fraction of 1.
enum class DisplayUnit : unsigned char { number, duration, percent };

/// The colour of a chart series. `Theme::color_of` maps it to a colour of the light or dark theme.
enum class SeriesColor : unsigned char { first, second, third, fourth, good, bad, muted };

}  // namespace nines::gui
