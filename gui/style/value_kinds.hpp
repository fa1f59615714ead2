// The kinds of values that decide how a number is formatted and which colour it gets.
#pragma once

namespace nines::gui {

/// The unit of a number, which decides how it is formatted.
enum class Quantity : unsigned char { number, time_s, share };

/// The role of a chart series. The theme maps each role to a colour.
enum class Role : unsigned char { first, second, third, fourth, good, bad, muted };

}  // namespace nines::gui
