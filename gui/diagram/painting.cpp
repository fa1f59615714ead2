// Colours, fonts and painting helpers shared by all diagram items.
#include <algorithm>
#include <cmath>

#include "gui/diagram/items.hpp"

namespace nines::gui {

Mark::Style style_for_share_level(std::size_t level) {
  constexpr std::array kStyles{Mark::Style::normal, Mark::Style::low_share,
                               Mark::Style::medium_share, Mark::Style::high_share};
  return kStyles.at(level);
}

MarkColors mark_colors(Mark::Style style, const Theme& theme) {
  switch (style) {
    case Mark::Style::normal:
      break;
    case Mark::Style::absent:
      return {theme.surface, theme.muted_text, theme.border};
    case Mark::Style::low_share:
      return {theme.heat_scale[1], theme.on_heat_scale[1], theme.heat_scale[2]};
    case Mark::Style::medium_share:
      return {theme.heat_scale[2], theme.on_heat_scale[2], theme.heat_scale[3]};
    case Mark::Style::high_share:
      return {theme.heat_scale[3], theme.on_heat_scale[3], theme.heat_scale[3]};
    case Mark::Style::out_of_service:
      return {theme.maintenance_fill, theme.text, theme.border, Glyph::pause};
    case Mark::Style::failing_over:
      return {theme.failover_fill, theme.text, theme.failover_border, Glyph::bent_arrow};
    case Mark::Style::warning:
      return {theme.warning_fill, theme.text, theme.warning, Glyph::warning};
    case Mark::Style::down:
      return {theme.bad, theme.on_bad, theme.bad, Glyph::cross};
  }
  return {theme.surface, theme.text, theme.border};
}

double painter_zoom(const QPainter& painter) { return painter.worldTransform().m11(); }

QFont readable_font(FontSize size, FontWeight weight, double zoom, int max_pixels) {
  QFont font = base_font(size, weight);
  const int legible_pixels =
      static_cast<int>(std::lround(scaled_font(FontSize::caption).pixelSize() / zoom));
  font.setPixelSize(std::max(font.pixelSize(), std::min(legible_pixels, max_pixels)));
  return font;
}

namespace {

QFont pill_font(double zoom) { return readable_font(FontSize::body, FontWeight::bold, zoom, 20); }

}  // namespace

QSizeF pill_size(const QString& label, double zoom) {
  return {QFontMetricsF(pill_font(zoom)).horizontalAdvance(label) + 24, 28};
}

void paint_pill(QPainter& painter, QPointF centre, const QString& label, const QColor& background,
                const QColor& text_color) {
  QRectF box({}, pill_size(label, painter_zoom(painter)));
  box.moveCenter(centre);
  painter.setPen(Qt::NoPen);
  painter.setBrush(background);
  painter.drawRoundedRect(box, box.height() / 2, box.height() / 2);
  painter.setFont(pill_font(painter_zoom(painter)));
  painter.setPen(text_color);
  paint_elided_text(painter, box, label, Qt::AlignHCenter);
}

void paint_selection_ring(QPainter& painter, const QRectF& box, const Theme& theme) {
  painter.setPen(QPen(theme.accent, 2));
  painter.setBrush(Qt::NoBrush);
  painter.drawRoundedRect(box.adjusted(-4, -4, 4, 4), kGroupCornerRadius, kGroupCornerRadius);
}

void paint_elided_text(QPainter& painter, const QRectF& box, const QString& label,
                       Qt::Alignment align) {
  const QFontMetricsF metrics(painter.font());
  QString elided = label;
  double width = metrics.horizontalAdvance(label);
  if (width > box.width()) {
    // Elide a name in the middle, because names usually differ at the end.
    elided = metrics.elidedText(label, label.contains(' ') ? Qt::ElideRight : Qt::ElideMiddle,
                                box.width());
    width = metrics.horizontalAdvance(elided);
  }
  const double slack = align == Qt::AlignLeft ? 0.0 : box.width() - width;
  painter.drawText(QPointF(box.left() + (align == Qt::AlignRight ? slack : slack / 2),
                           box.center().y() + 0.36 * painter.font().pixelSize()),
                   elided);
}

}  // namespace nines::gui
