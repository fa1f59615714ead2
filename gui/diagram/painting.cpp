// What all items of a diagram paint alike.
#include <algorithm>
#include <cmath>

#include "gui/diagram/items.hpp"

namespace nines::gui {

Mark::Look look_of_step(std::size_t step) {
  constexpr std::array kLooks{Mark::Look::plain, Mark::Look::little, Mark::Look::much,
                              Mark::Look::most};
  return kLooks.at(step);
}

Colors colors_of(Mark::Look look, const Theme& t) {
  switch (look) {
    case Mark::Look::plain:
      break;
    case Mark::Look::absent:
      return {t.surface, t.faint, t.edge};
    case Mark::Look::little:
      return {t.shares[1], t.on_shares[1], t.shares[2]};
    case Mark::Look::much:
      return {t.shares[2], t.on_shares[2], t.shares[3]};
    case Mark::Look::most:
      return {t.shares[3], t.on_shares[3], t.shares[3]};
    case Mark::Look::away:
      return {t.away_ground, t.text, t.edge, Sign::away};
    case Mark::Look::taking_over:
      return {t.take_ground, t.text, t.take, Sign::taking_over};
    case Mark::Look::warm:
      return {t.warm_ground, t.text, t.warm, Sign::warning};
    case Mark::Look::down:
      return {t.bad, t.on_bad, t.bad, Sign::down};
  }
  return {t.surface, t.text, t.edge};
}

double zoom_of(const QPainter& painter) { return painter.worldTransform().m11(); }

QFont readable_font(TypeSize size, Weight weight, double zoom, int most) {
  QFont font = font_of(size, weight);
  const int wanted = static_cast<int>(std::lround(scaled_font(TypeSize::note).pixelSize() / zoom));
  font.setPixelSize(std::max(font.pixelSize(), std::min(wanted, most)));
  return font;
}

namespace {

QFont pill_font(double zoom) { return readable_font(TypeSize::text, Weight::bold, zoom, 20); }

}  // namespace

QSizeF pill_size(const QString& words, double zoom) {
  return {QFontMetricsF(pill_font(zoom)).horizontalAdvance(words) + 24, 28};
}

void paint_pill(QPainter& painter, QPointF middle, const QString& words, const QColor& ground,
                const QColor& text) {
  QRectF box({}, pill_size(words, zoom_of(painter)));
  box.moveCenter(middle);
  painter.setPen(Qt::NoPen);
  painter.setBrush(ground);
  painter.drawRoundedRect(box, box.height() / 2, box.height() / 2);
  painter.setFont(pill_font(zoom_of(painter)));
  painter.setPen(text);
  paint_text(painter, box, words, Qt::AlignHCenter);
}

void paint_ring(QPainter& painter, const QRectF& around, const Theme& theme) {
  painter.setPen(QPen(theme.accent, 2));
  painter.setBrush(Qt::NoBrush);
  painter.drawRoundedRect(around.adjusted(-4, -4, 4, 4), kGroupCorner, kGroupCorner);
}

void paint_text(QPainter& painter, const QRectF& box, const QString& words, Qt::Alignment align) {
  const QFontMetricsF metrics(painter.font());
  QString shown = words;
  double width = metrics.horizontalAdvance(words);
  if (width > box.width()) {
    // Names differ at their end.
    shown = metrics.elidedText(words, words.contains(' ') ? Qt::ElideRight : Qt::ElideMiddle,
                               box.width());
    width = metrics.horizontalAdvance(shown);
  }
  const double room = align == Qt::AlignLeft ? 0.0 : box.width() - width;
  painter.drawText(QPointF(box.left() + (align == Qt::AlignRight ? room : room / 2),
                           box.center().y() + 0.36 * painter.font().pixelSize()),
                   shown);
}

}  // namespace nines::gui
