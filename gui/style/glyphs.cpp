#include "gui/style/glyphs.hpp"

#include <algorithm>

#include <QPainterPath>

namespace nines::gui {

void paint_glyph(QPainter& painter, Glyph glyph, const QRectF& box, const QColor& color) {
  QPainterPath path;
  // Adds a polyline whose coordinates run from 0 to 10 across `box`.
  const auto add_stroke = [&](const QPolygonF& points) {
    QPolygonF polyline;
    for (const QPointF& point : points)
      polyline << box.topLeft() + QPointF(point.x() * box.width(), point.y() * box.height()) / 10.0;
    path.addPolygon(polyline);
  };
  switch (glyph) {
    case Glyph::none:
      return;
    case Glyph::check:
      add_stroke({{1.5, 5.5}, {4, 8}, {8.5, 2.5}});
      break;
    case Glyph::warning:
      add_stroke({{5, 1}, {5, 6}});
      add_stroke({{5, 8.7}, {5, 8.8}});
      break;
    case Glyph::cross:
      add_stroke({{2, 2}, {8, 8}});
      add_stroke({{8, 2}, {2, 8}});
      break;
    case Glyph::pause:
      add_stroke({{3.5, 2}, {3.5, 8}});
      add_stroke({{6.5, 2}, {6.5, 8}});
      break;
    case Glyph::bent_arrow:
      add_stroke({{1.5, 8.5}, {1.5, 5.5}, {3, 4}, {8.5, 4}});
      add_stroke({{6, 1.5}, {8.5, 4}, {6, 6.5}});
      break;
    case Glyph::chevron_right:
      add_stroke({{3.5, 2}, {6.5, 5}, {3.5, 8}});
      break;
    case Glyph::chevron_down:
      add_stroke({{2, 3.5}, {5, 6.5}, {8, 3.5}});
      break;
  }
  painter.setBrush(Qt::NoBrush);
  painter.setPen(
      QPen(color, std::max(2.0, box.width() / 7), Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
  painter.drawPath(path);
}

}  // namespace nines::gui
