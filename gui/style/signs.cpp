#include "gui/style/signs.hpp"

#include <algorithm>

#include <QPainterPath>

namespace nines::gui {

void paint_sign(QPainter& painter, Sign sign, const QRectF& box, const QColor& color) {
  QPainterPath path;
  // In tenths of the box.
  const auto stroke = [&](const QPolygonF& points) {
    QPolygonF placed;
    for (const QPointF& at : points)
      placed << box.topLeft() + QPointF(at.x() * box.width(), at.y() * box.height()) / 10.0;
    path.addPolygon(placed);
  };
  switch (sign) {
    case Sign::none:
      return;
    case Sign::met:
      stroke({{1.5, 5.5}, {4, 8}, {8.5, 2.5}});
      break;
    case Sign::warning:
      stroke({{5, 1}, {5, 6}});
      stroke({{5, 8.7}, {5, 8.8}});
      break;
    case Sign::down:
      stroke({{2, 2}, {8, 8}});
      stroke({{8, 2}, {2, 8}});
      break;
    case Sign::away:
      stroke({{3.5, 2}, {3.5, 8}});
      stroke({{6.5, 2}, {6.5, 8}});
      break;
    case Sign::taking_over:
      stroke({{1.5, 8.5}, {1.5, 5.5}, {3, 4}, {8.5, 4}});
      stroke({{6, 1.5}, {8.5, 4}, {6, 6.5}});
      break;
    case Sign::closed:
      stroke({{3.5, 2}, {6.5, 5}, {3.5, 8}});
      break;
    case Sign::open:
      stroke({{2, 3.5}, {5, 6.5}, {8, 3.5}});
      break;
  }
  painter.setBrush(Qt::NoBrush);
  painter.setPen(
      QPen(color, std::max(2.0, box.width() / 7), Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
  painter.drawPath(path);
}

}  // namespace nines::gui
