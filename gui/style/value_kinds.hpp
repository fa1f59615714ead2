// The kinds of values that decide how a number is formatted and which colour it gets.
#pragma once

namespace nines::gui {

/// What the numbers of an axis are; ticks are written accordingly.
enum class Quantity : unsigned char { number, time_s, share };

/// Which colour a part has: by meaning, not by number.
enum class Role : unsigned char { first, second, third, fourth, good, bad, muted };

}  // namespace nines::gui
