// Colours, fonts and painting helpers shared by all diagram items.
#include <algorithm>
#include <cmath>

#include <QGraphicsView>

#include "gui/diagram/items.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/localiser.hpp"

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

double text_growth(const QPainter& painter) {
  // Pictures and pages are scaled again by whatever shows them.
  const auto* const widget = dynamic_cast<const QWidget*>(painter.device());
  if (widget == nullptr || qobject_cast<const QGraphicsView*>(widget->parentWidget()) == nullptr)
    return 1.0;
  const double pixels = unscaled_font(FontSize::caption).pixelSize();
  return std::max(1.0, std::ceil(pixels / painter_zoom(painter) - 0.01) / pixels);
}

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

report::Localiser diagram_localiser() {
  return report::Localiser(is_korean_ui() ? report::Language::korean : report::Language::english);
}

double role_badge_width(const RoleBadge& badge) {
  const QFontMetricsF metrics(unscaled_font(FontSize::caption, FontWeight::bold));
  return metrics.horizontalAdvance(badge.text) + 12;
}

void paint_role_badge(QPainter& painter, QPointF left, const RoleBadge& badge, const Theme& theme) {
  const double growth = text_growth(painter);
  if (growth > kMaxTextGrowth) return;
  const QRectF box(left.x(), left.y() - kRoleBadgeHeight / 2,
                   growth * (role_badge_width(badge) - 12) + 12, kRoleBadgeHeight);
  painter.setPen(badge.is_leading ? badge.color : theme.border);
  painter.setBrush(badge.is_leading ? badge.color : theme.panel_background);
  painter.drawRoundedRect(box, kRoleBadgeHeight / 2, kRoleBadgeHeight / 2);
  painter.setPen(badge.is_leading ? theme.panel_background : theme.muted_text);
  painter.setFont(
      unscaled_font(FontSize::caption, badge.is_leading ? FontWeight::bold : FontWeight::normal));
  paint_elided_text(painter, box.translated(0, -0.5), badge.text, Qt::AlignHCenter);
}

void paint_chip(QPainter& painter, const PaintedChip& chip, StatusMark::Style style,
                const Theme& theme) {
  const bool is_marked = style > StatusMark::Style::absent;
  const bool is_filled = chip.kind == Chip::Kind::primary_copy;
  const StatusMarkColors colors = mark_colors(style, theme);
  QPen frame(is_marked ? colors.text : chip.color, 1);
  QColor fill = chip.color;
  if (chip.kind == Chip::Kind::guest || chip.kind == Chip::Kind::guest_with_card) {
    // An opaque tint, because the card behind the chip may be red.
    const auto tint = [](int background, int color) { return (5 * background + color) / 6; };
    const QColor& background = theme.panel_background;
    fill = QColor(tint(background.red(), fill.red()), tint(background.green(), fill.green()),
                  tint(background.blue(), fill.blue()));
  } else if (!is_filled) {
    fill = theme.panel_background;
  }
  if (chip.kind == Chip::Kind::unplaced_guest) frame.setDashPattern({4, 3});
  painter.setPen(frame);
  painter.setBrush(is_marked ? colors.background : fill);
  if (painter_zoom(painter) < kMinZoomForText) return painter.drawRect(chip.box);
  painter.drawRoundedRect(chip.box, kCornerRadius, kCornerRadius);
  if (chip.kind == Chip::Kind::gauge) {
    QRectF bar = chip.box.adjusted(2, 2, -2, -2);
    bar.setWidth(chip.gauge_share * bar.width());
    painter.fillRect(bar, theme.accent_fill);
  }
  painter.setPen(is_marked ? colors.text : is_filled ? theme.panel_background : theme.text);
  painter.setFont(
      unscaled_font(FontSize::caption, is_filled ? FontWeight::bold : FontWeight::normal));
  paint_elided_text(painter, chip.box.adjusted(1, 0, -1, 0), chip.text, Qt::AlignHCenter);
}

void paint_selection_ring(QPainter& painter, const QRectF& box, const Theme& theme) {
  painter.setPen(QPen(theme.accent, 2));
  painter.setBrush(Qt::NoBrush);
  painter.drawRoundedRect(box.adjusted(-4, -4, 4, 4), kGroupCornerRadius, kGroupCornerRadius);
}

void paint_elided_text(QPainter& painter, const QRectF& box, const QString& label,
                       Qt::Alignment align) {
  const double growth = text_growth(painter);
  const auto min_pixels =
      static_cast<int>(std::lround(growth * unscaled_font(FontSize::caption).pixelSize()));
  if (growth > 1 && painter.font().pixelSize() < min_pixels) {
    if (min_pixels > box.height()) return;
    // A label grows only while it fits, since a smaller one says more than a shortened one.
    QFont font = painter.font();
    for (int pixels = font.pixelSize() + 1; pixels <= min_pixels; ++pixels) {
      font.setPixelSize(pixels);
      if (QFontMetricsF(font).horizontalAdvance(label) > box.width()) break;
      painter.setFont(font);
    }
  }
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
