// The tokens of the look: colours by meaning for light and dark, sizes of type, and spaces. Every
// widget, chart and picture takes them from here.
#pragma once

#include <array>

#include <QColor>
#include <QFont>
#include <QPalette>

#include "gui/style/value_kinds.hpp"

namespace nines {
enum class Standing : unsigned char;
}

namespace nines::gui {

struct Theme {
  bool dark = false;
  QColor ground;   ///< of the first page
  QColor surface;  ///< of panels, the canvas, and parts that are well
  QColor place;    ///< of racks, zones and sites
  QColor line;     ///< between rows; it never carries meaning
  QColor edge;     ///< of frames, arrows and neutral bars
  QColor text;
  QColor faint;  ///< text of less weight
  QColor accent;
  QColor on_accent;
  QColor accent_ground;
  QColor good;
  QColor warm;
  QColor warm_ground;
  QColor bad;
  QColor on_bad;
  QColor away_ground;  ///< of a part that is away as planned
  QColor take;         ///< frame of a group that takes over
  QColor take_ground;
  /// By step: below 1 %, to 10 %, to 50 % and above 50 % of the downtime.
  std::array<QColor, 4> shares;
  std::array<QColor, 4> on_shares;
  std::array<QColor, 4> groups;

  QColor disabled() const;  ///< text and icons of what cannot be used now
  QColor of(Role role) const;
  QColor of(Standing standing) const;
  QColor group(std::size_t number) const { return groups[number % groups.size()]; }
};

const Theme& light_theme();
const Theme& dark_theme();
/// The theme that a palette was made from.
const Theme& theme_of(const QPalette& palette);
QPalette palette_of(const Theme& theme);

enum class TypeSize : unsigned char {
  figure,    ///< the one number
  sentence,  ///< the answer in words
  heading,
  room,  ///< read from afar
  text,
  note,  ///< units and ranges; nothing is smaller
};
enum class Weight : unsigned char { usual, bold };

/// At a text size of 100 %. Figure, sentence and heading are always bold.
QFont font_of(TypeSize size, Weight weight = Weight::usual);
/// The same at the text size that was chosen: for widgets.
QFont scaled_font(TypeSize size, Weight weight = Weight::usual);
int line_height(TypeSize size);

inline constexpr int kSpace = 8;  ///< all spaces are half of it, or multiples
inline constexpr int kCorner = 4;
inline constexpr int kGroupCorner = 8;
inline constexpr int kControlHeight = 32;

/// Makes all text and all measures so many times as large as usual.
void set_text_scale(double scale);
/// So many pixels, at the size of text that was chosen.
int scaled(int pixels);
inline double text_scale() { return scaled(100) / 100.0; }

}  // namespace nines::gui
