// Signs that say a state without its colour. They are drawn, and so need no font.
#pragma once

#include <QPainter>

namespace nines::gui {

enum class Sign : unsigned char { none, met, warning, down, away, taking_over, closed, open };

void paint_sign(QPainter& painter, Sign sign, const QRectF& box, const QColor& color);

}  // namespace nines::gui
