// `EdgeItem`: a network link, replication stream, dependency or request arrow.
#include <algorithm>
#include <cmath>

#include <QStyleOptionGraphicsItem>

#include "gui/diagram/items.hpp"

namespace nines::gui {
namespace {

/// Draws only the exposed part of `line`, because QPainter spends as long on the hidden part. The
/// dash pattern keeps its phase.
void draw_clipped_line(QPainter* painter, const QLineF& line, const QRectF& exposed_rect) {
  constexpr double kClipMargin = 20.0;
  const QRectF box = exposed_rect.adjusted(-kClipMargin, -kClipMargin, kClipMargin, kClipMargin);
  double from = 0.0;
  double to = 1.0;
  const auto clip_axis = [&](double start, double delta, double low, double high) {
    if (delta == 0) {
      if (start < low || start > high) to = -1.0;  // parallel to this axis and outside the box
      return;
    }
    from = std::max(from, std::min((low - start) / delta, (high - start) / delta));
    to = std::min(to, std::max((low - start) / delta, (high - start) / delta));
  };
  clip_axis(line.x1(), line.dx(), box.left(), box.right());
  clip_axis(line.y1(), line.dy(), box.top(), box.bottom());
  if (from >= to) return;
  const QPen old_pen = painter->pen();
  if (old_pen.style() != Qt::SolidLine) {
    QPen pen = old_pen;
    pen.setDashOffset(from * line.length() / pen.widthF());
    painter->setPen(pen);
  }
  painter->drawLine(QLineF(line.pointAt(from), line.pointAt(to)));
  painter->setPen(old_pen);
}

void paint_arrowhead(QPainter& painter, const QLineF& last_segment, const QColor& color) {
  const double angle = std::atan2(last_segment.dy(), last_segment.dx());
  const auto wing_tip = [&](double angle_offset) {
    return last_segment.p2() -
           QPointF(std::cos(angle + angle_offset), std::sin(angle + angle_offset)) * 9.5;
  };
  painter.setBrush(color);
  painter.setPen(Qt::NoPen);
  painter.drawPolygon(QPolygonF{last_segment.p2(), wing_tip(0.55), wing_tip(-0.55)});
}

}  // namespace

EdgeItem::EdgeItem(QString name, Kind kind, const Polyline& route, const Theme* theme)
    : name_(std::move(name)), kind_(kind), theme_(theme) {
  setZValue(kind == Kind::link ? 5 : kind == Kind::replication ? 6 : 4);
  setFlag(ItemUsesExtendedStyleOption);  // makes Qt fill in `exposedRect`
  if (kind == Kind::link || kind == Kind::replication) {
    setFlag(ItemIsSelectable);
    setToolTip(name_);
  }
  QPolygonF points;
  for (const Point& point : route) points << QPointF(point.x, point.y);
  set_route(points);
}

EdgeItem::EdgeItem(QString name, Kind kind, ComponentItem* from, ComponentItem* to,
                   const Theme* theme)
    : EdgeItem(std::move(name), kind, {}, theme) {
  from_ = from;
  to_ = to;
  from_->attached_edges.push_back(this);
  to_->attached_edges.push_back(this);
  update_geometry();
}

void EdgeItem::set_route(QPolygonF route) {
  prepareGeometryChange();
  route_ = std::move(route);
  bounds_ = route_.isEmpty() ? QRectF() : route_.boundingRect().adjusted(-56, -24, 56, 24);
}

void EdgeItem::hide_as_duplicate() { is_hidden_as_duplicate_ = true; }

bool EdgeItem::is_drawn() const {
  return route_.size() > 1 && (!is_hidden_as_duplicate_ || is_unreachable_ || isSelected() ||
                               mark_.style != StatusMark::Style::normal);
}

void EdgeItem::set_mark(const StatusMark& mark) {
  if (mark == mark_) return;
  const bool was_drawn = is_drawn();
  mark_ = mark;
  if (!mark.tooltip.isEmpty()) setToolTip(name_ + ": " + mark.tooltip);
  if (was_drawn || is_drawn()) update();
}

void EdgeItem::set_relative_traffic(double share, const QString& text) {
  if (share == relative_traffic_ && text == traffic_text_) return;
  relative_traffic_ = share;
  traffic_text_ = text;
  setToolTip(text.isEmpty() ? name_ : name_ + "\n" + text);
  if (is_drawn()) update();
}

void EdgeItem::set_unreachable(const QString& reason) {
  is_unreachable_ = true;
  setToolTip(name_ + "\n" + reason);
}

/// Routes the edge straight from the border of one component's box to the border of the other.
void EdgeItem::update_geometry() {
  const auto border_point = [](QPointF from, QPointF to) {
    const QPointF direction = to - from;
    const double x_fraction =
        std::abs(direction.x()) < 1e-9 ? 1e9 : (kMinCardWidth / 2.0 + 3) / std::abs(direction.x());
    const double y_fraction =
        std::abs(direction.y()) < 1e-9 ? 1e9 : (kCardHeight / 2.0 + 3) / std::abs(direction.y());
    return from + direction * std::min({x_fraction, y_fraction, 0.5});
  };
  QPointF a = border_point(from_->pos(), to_->pos());
  QPointF b = border_point(to_->pos(), from_->pos());
  if (kind_ == Kind::replication && a != b) {
    // Shift the arrow sideways, off the network link. Overlapping boxes (a == b) give no direction.
    const QLineF line(a, b);
    const QLineF normal = line.normalVector().unitVector();
    const QPointF offset(normal.dx() * 10, normal.dy() * 10);
    a += offset;
    b += offset;
  }
  set_route({a, b});
}

QPainterPath EdgeItem::shape() const {
  if (!is_drawn()) return {};
  QPainterPath path;
  path.addPolygon(route_);
  QPainterPathStroker stroker;
  stroker.setWidth(12);
  return stroker.createStroke(path);
}

QLineF EdgeItem::longest_segment() const {
  QLineF longest(route_[0], route_[1]);
  for (qsizetype i = 2; i < route_.size(); ++i) {
    if (QLineF(route_[i - 1], route_[i]).length() > longest.length())
      longest = {route_[i - 1], route_[i]};
  }
  return longest;
}

/// Paints a status glyph on an impaired edge, and the caption if it fits on the longest segment.
void EdgeItem::paint_caption(QPainter& painter, const QColor& color) const {
  const QLineF segment = longest_segment();
  const Glyph sign =
      is_unreachable_ ? Glyph::cross : mark_colors(mark_.style, *theme_).status_glyph;
  const QString& label = !mark_.caption.isEmpty() ? mark_.caption : traffic_text_;
  if (sign != Glyph::none) {
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(segment.center(), 9, 9);
    paint_glyph(painter, sign, {segment.center() - QPointF(6, 6), QSizeF(12, 12)},
                theme_->panel_background);
  }
  painter.setFont(unscaled_font(FontSize::caption));
  QRectF box(0, 0, QFontMetricsF(painter.font()).horizontalAdvance(label) + 4, 16);
  const bool is_horizontal = std::abs(segment.dy()) < 8;
  const bool is_link_name = relative_traffic_ == 0 && mark_.caption.isEmpty();
  const bool fits = is_horizontal ? segment.length() >= box.width()
                                  : std::abs(segment.dy()) > (is_link_name ? 24 : 60);
  if (label.isEmpty() || !fits || painter_zoom(painter) < kMinZoomForDetails ||
      (sign != Glyph::none && !is_horizontal))
    return;
  const double offset = !is_horizontal ? 0.0 : sign == Glyph::none ? 11.0 : 17.0;
  // Caption a replication stream above the line and a link below, as they may run side by side.
  box.moveCenter(segment.center() + QPointF(0, kind_ == Kind::replication ? -offset : offset));
  if (!is_horizontal) painter.fillRect(box, theme_->panel_background);
  painter.setPen(mark_.style == StatusMark::Style::normal ? theme_->text : color);
  paint_elided_text(painter, box, label, Qt::AlignHCenter);
}

void EdgeItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  if (!is_drawn()) return;
  const bool is_flow_arrow = kind_ == Kind::request && from_ == nullptr;
  const bool is_marked = mark_.style != StatusMark::Style::normal;
  const QColor color = isSelected()      ? theme_->accent
                       : is_unreachable_ ? theme_->bad
                                         : mark_colors(mark_.style, *theme_).frame;
  const double width = isSelected()    ? 4.0
                       : is_marked     ? 3.0
                       : is_flow_arrow ? 2.0
                                       : 1.25 + 3.0 * relative_traffic_;
  QPen pen(color, width, Qt::SolidLine, Qt::FlatCap);
  if (kind_ == Kind::replication || mark_.style == StatusMark::Style::down)
    pen.setDashPattern({4, 3});
  if (kind_ == Kind::dependency) pen.setStyle(Qt::DotLine);
  painter->setPen(pen);
  QLineF last_segment(route_[route_.size() - 2], route_.back());
  const bool has_arrowhead =
      (kind_ == Kind::replication || kind_ == Kind::request) && last_segment.length() > 10;
  for (qsizetype i = 1; i < route_.size(); ++i) {
    QLineF segment(route_[i - 1], route_[i]);
    if (has_arrowhead && i + 1 == route_.size()) segment.setLength(segment.length() - 6);
    draw_clipped_line(painter, segment, option->exposedRect);
  }
  if (painter_zoom(*painter) < kMinZoomForText) return;
  if (has_arrowhead) paint_arrowhead(*painter, last_segment, color);
  paint_caption(*painter, color);
}

}  // namespace nines::gui
