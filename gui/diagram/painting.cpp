// Colours, fonts and painting helpers shared by all diagram items.
#include <algorithm>
#include <cmath>

#include "gui/diagram/items.hpp"

namespace nines::gui {

StatusMark::Style style_for_heat_level(std::size_t level) {
  constexpr std::array kStyles{StatusMark::Style::normal, StatusMark::Style::low_share,
                               StatusMark::Style::medium_share, StatusMark::Style::high_share};
  return kStyles.at(level);
}

StatusMarkColors mark_colors(StatusMark::Style style, const Theme& theme) {
  switch (style) {
    case StatusMark::Style::normal:
      break;
    case StatusMark::Style::absent:
      return {theme.panel_background, theme.muted_text, theme.border};
    case StatusMark::Style::low_share:
      return {theme.heat_scale[1], theme.text_on_heat_scale[1], theme.heat_scale[2]};
    case StatusMark::Style::medium_share:
      return {theme.heat_scale[2], theme.text_on_heat_scale[2], theme.heat_scale[3]};
    case StatusMark::Style::high_share:
      return {theme.heat_scale[3], theme.text_on_heat_scale[3], theme.heat_scale[3]};
    case StatusMark::Style::out_of_service:
      return {theme.maintenance_fill, theme.text, theme.border, Glyph::pause};
    case StatusMark::Style::failing_over:
      return {theme.failover_fill, theme.text, theme.failover_border, Glyph::bent_arrow};
    case StatusMark::Style::warning:
      return {theme.warning_fill, theme.text, theme.warning, Glyph::warning};
    case StatusMark::Style::down:
      return {theme.bad, theme.text_on_bad, theme.bad, Glyph::cross};
  }
  return {theme.panel_background, theme.text, theme.border};
}

double painter_zoom(const QPainter& painter) { return painter.worldTransform().m11(); }

QFont font_readable_at_zoom(FontSize size, FontWeight weight, double zoom, int max_pixels) {
  QFont font = unscaled_font(size, weight);
  const int legible_pixels =
      static_cast<int>(std::lround(scaled_font(FontSize::caption).pixelSize() / zoom));
  font.setPixelSize(std::max(font.pixelSize(), std::min(legible_pixels, max_pixels)));
  return font;
}

namespace {

QFont badge_font(double zoom) {
  return font_readable_at_zoom(FontSize::body, FontWeight::bold, zoom, 20);
}

}  // namespace

QSizeF badge_size(const QString& label, double zoom) {
  return {QFontMetricsF(badge_font(zoom)).horizontalAdvance(label) + 24, 28};
}

void paint_badge(QPainter& painter, QPointF centre, const QString& label, const QColor& background,
                 const QColor& text_color) {
  QRectF box({}, badge_size(label, painter_zoom(painter)));
  box.moveCenter(centre);
  painter.setPen(Qt::NoPen);
  painter.setBrush(background);
  painter.drawRoundedRect(box, box.height() / 2, box.height() / 2);
  painter.setFont(badge_font(painter_zoom(painter)));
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
