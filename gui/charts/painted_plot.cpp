#include "gui/charts/painted_plot.hpp"

#include <QPainterPath>

#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

QPainterPath path_along(const Polyline& points) {
  QPolygonF polygon;
  for (const Point at : points) polygon << QPointF(at.x, at.y);
  QPainterPath path;
  path.addPolygon(polygon);
  return path;
}

}  // namespace

report::Plot add_plot(PaintedPage& page, const report::Chart& chart, const Box& area) {
  constexpr PaintedPage::TextStyle kTickStyle{FontSize::caption, &Theme::muted_text};
  const auto tick_width = [&](const std::string& text) {
    return PaintedPage::text_width(to_qstring(text), kTickStyle);
  };
  report::Plot plot(chart, area, ui_localiser(),
                    {static_cast<double>(line_height(FontSize::caption)), tick_width});
  const Theme& theme = page.theme();
  for (const Box& line : plot.grid_lines) page.add_horizontal_rule({line.x, line.y}, line.width);
  for (const auto& [box, color] : plot.bars)
    page.add_filled_rect(to_qrect(box).adjusted(1, 0, -1, 0), theme.color_of(color));
  page.add_custom_drawing(
      to_qrect(area), [bands = plot.bands, curves = plot.curves, theme](QPainter& painter) {
        painter.setRenderHint(QPainter::Antialiasing);
        for (const report::Plot::Curve& band : bands) {
          QColor color = theme.color_of(band.color);
          color.setAlphaF(0.22F);
          painter.fillPath(path_along(band.points), color);
        }
        for (const report::Plot::Curve& curve : curves) {
          painter.strokePath(
              path_along(curve.points),
              QPen(theme.color_of(curve.color), 2, curve.is_dashed ? Qt::DotLine : Qt::SolidLine));
        }
      });
  for (const Box& line : plot.axis_lines)
    page.add_filled_rect(to_qrect(line).adjusted(-0.5, 0, 0.5, 1), theme.border);
  for (const Box& line : plot.reference_lines) {
    page.add_custom_drawing(to_qrect(line),
                            [rect = to_qrect(line), color = theme.text](QPainter& painter) {
                              QPen pen(color, 2, Qt::CustomDashLine, Qt::FlatCap);
                              pen.setDashPattern({2, 2});
                              painter.setPen(pen);
                              painter.drawLine(rect.topLeft(), rect.bottomRight());
                            });
  }
  const auto add_label = [&](const report::Plot::Label& label,
                             const PaintedPage::TextStyle& style) {
    const QString text = to_qstring(label.text);
    const double width = PaintedPage::text_width(text, style);
    page.add_text(text, style,
                  {std::max(0.0, label.left(width)), label.at.y - line_height(style.size) / 2.0},
                  width + 1);
  };
  for (const auto& label : plot.tick_labels) add_label(label, kTickStyle);
  for (const auto& label : plot.reference_labels)
    add_label(label, {FontSize::body, &Theme::text, FontWeight::bold});
  return plot;
}

}  // namespace nines::gui
