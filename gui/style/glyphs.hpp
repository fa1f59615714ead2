// Glyphs that show a state without relying on colour. They are drawn as paths and need no font.
#pragma once

#include <QPainter>

namespace nines::gui {

enum class Glyph : unsigned char {
  none,
  check,
  warning,
  cross,
  pause,
  bent_arrow,
  chevron_right,
  chevron_down
};

void paint_glyph(QPainter& painter, Glyph glyph, const QRectF& box, const QColor& color);

}  // namespace nines::gui
