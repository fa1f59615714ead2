// `EdgeItem`: a network link, replication stream, dependency or request arrow.
#include <algorithm>
#include <cmath>
#include <utility>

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

QPen stream_pen(const StreamLabel& label, const QColor& color, double width) {
  QPen pen(color, width, Qt::SolidLine, Qt::FlatCap);
  if (!label.is_synchronous()) pen.setDashPattern({6 / width, 4 / width});
  return pen;
}

constexpr double kStreamLineWidth = 1.75;

}  // namespace

void paint_stream_sample(QPainter& painter, const QLineF& line, const StreamLabel& label,
                         const Theme& theme) {
  painter.setPen(stream_pen(label, theme.text, kStreamLineWidth));
  painter.drawLine(line.p1(), line.p2() - QPointF(6, 0));
  paint_arrowhead(painter, line, theme.text);
}

EdgeItem::EdgeItem(QString name, Kind kind, const Polyline& route, const Theme* theme)
    : name_(std::move(name)), kind_(kind), theme_(theme) {
  setZValue(kind == Kind::link ? 5 : kind == Kind::replication ? 6 : 4);
  setFlag(ItemUsesExtendedStyleOption);  // makes Qt fill in `exposedRect`
  if (kind == Kind::link || kind == Kind::replication) {
    setFlag(ItemIsSelectable);
    update_tooltip();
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
  bounds_ = route_.isEmpty() ? QRectF() : route_.boundingRect().adjusted(-56, -26, 56, 26);
}

void EdgeItem::set_stream(const StreamArrow& arrow, const QString& label, const QString& note) {
  if (arrow == stream_arrow_) return;
  stream_arrow_ = arrow;
  stream_label_ = label;
  stream_note_ = note;
  QPolygonF points;
  for (const Point& point : arrow.route) points << QPointF(point.x, point.y);
  set_route(points);
  if (!points.isEmpty()) bounds_ |= to_qrect(arrow.label).adjusted(-2, -2, 2, 2);
  update_tooltip();
}

void EdgeItem::update_tooltip() {
  QStringList lines{name_, stream_label_, unreachable_reason_, label_, mark_.tooltip};
  lines.removeAll(QString());
  setToolTip("<p>" + lines.join('\n').toHtmlEscaped().replace('\n', "<br>"));
}

void EdgeItem::hide_as_duplicate() { is_hidden_as_duplicate_ = true; }

bool EdgeItem::is_drawn() const {
  return route_.size() > 1 && (!is_hidden_as_duplicate_ || is_unreachable() || isSelected() ||
                               mark_.style != StatusMark::Style::normal);
}

void EdgeItem::set_mark(const StatusMark& mark) {
  if (mark == mark_) return;
  const bool was_drawn = is_drawn();
  if (std::exchange(mark_, mark).tooltip != mark.tooltip) update_tooltip();
  if (was_drawn || is_drawn()) update();
}

void EdgeItem::set_label(const QString& label) {
  if (std::exchange(label_, label) == label) return;
  update_tooltip();
  if (is_drawn()) update();
}

void EdgeItem::set_unreachable(const QString& reason) {
  unreachable_reason_ = reason;
  update_tooltip();
}

/// Routes the edge straight from the border of one component's box to the border of the other.
void EdgeItem::update_geometry() {
  const auto end_at = [](const ComponentItem* item, const ComponentItem* other) {
    const Box box =
        box_around({item->x(), item->y()}, item->box().width() + 6, item->box().height() + 6);
    const Point point = border_point(box, {other->x(), other->y()});
    return QPointF(point.x, point.y);
  };
  set_route({end_at(from_, to_), end_at(to_, from_)});
}

QPainterPath EdgeItem::shape() const {
  if (!is_drawn()) return {};
  QPainterPath path;
  path.addPolygon(route_);
  QPainterPathStroker stroker;
  stroker.setWidth(12);
  path = stroker.createStroke(path);
  if (kind_ != Kind::replication) return path;
  QPainterPath label;
  label.addRect(to_qrect(stream_arrow_.label));
  return path.united(label);
}

double EdgeItem::distance_to(QPointF point) const {
  double least = HUGE_VAL;
  for (qsizetype i = 1; i < route_.size(); ++i) {
    const QPointF along = route_[i] - route_[i - 1];
    const double share = QPointF::dotProduct(point - route_[i - 1], along) /
                         std::max(1.0, QPointF::dotProduct(along, along));
    const QPointF nearest = route_[i - 1] + std::clamp(share, 0.0, 1.0) * along;
    least = std::min(least, QLineF(point, nearest).length());
  }
  return least;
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
      is_unreachable() ? Glyph::cross : mark_colors(mark_.style, *theme_).status_glyph;
  const QString& label = !mark_.caption.isEmpty() ? mark_.caption : label_;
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
  const bool is_link_name = mark_.caption.isEmpty();
  const bool fits = is_horizontal ? segment.length() >= box.width()
                                  : std::abs(segment.dy()) > (is_link_name ? 24 : 60);
  if (label.isEmpty() || !fits || painter_zoom(painter) < kMinZoomForDetails ||
      (sign != Glyph::none && !is_horizontal))
    return;
  const double offset = !is_horizontal ? 0.0 : sign == Glyph::none ? 11.0 : 17.0;
  box.moveCenter(segment.center() + QPointF(0, offset));  // a stream may run above the link
  if (!is_horizontal) painter.fillRect(box, theme_->panel_background);
  painter.setPen(mark_.style == StatusMark::Style::normal ? theme_->text : color);
  paint_elided_text(painter, box, label, Qt::AlignHCenter);
}

/// Paints the mode of a stream and, below it, its state in a run.
void EdgeItem::paint_stream_label(QPainter& painter, const QColor& color) const {
  const QString& second_line = !mark_.caption.isEmpty() ? mark_.caption : stream_note_;
  const QRectF room = to_qrect(stream_arrow_.label);
  QFont font =
      font_readable_at_zoom(FontSize::caption, FontWeight::normal, painter_zoom(painter), 16);
  const auto text_width = [&] {
    const QFontMetricsF metrics(font);
    return std::max(metrics.horizontalAdvance(stream_label_),
                    metrics.horizontalAdvance(second_line));
  };
  while (font.pixelSize() > 11 && text_width() > room.width() - 6)
    font.setPixelSize(font.pixelSize() - 1);
  // In a run, writes travel along the line, and the state goes below them.
  const bool is_split = stream_arrow_.is_label_above && !mark_.caption.isEmpty();
  QRectF box(0, 0, std::min(room.width(), text_width() + 12),
             second_line.isEmpty() || is_split ? kStreamLabelLineHeight + 2 : room.height());
  box.moveCenter(room.center());
  if (stream_arrow_.is_label_above) box.moveBottom(room.bottom());
  painter.setPen(stream_arrow_.is_label_above ? QPen(Qt::NoPen) : QPen(theme_->divider));
  painter.setBrush(theme_->panel_background);
  if (!stream_arrow_.is_label_above) painter.drawRoundedRect(box, kCornerRadius, kCornerRadius);
  painter.setFont(font);
  painter.setPen(isSelected() ? color : theme_->text);
  if (!second_line.isEmpty()) box.setHeight(kStreamLabelLineHeight);
  paint_elided_text(painter, box, stream_label_, Qt::AlignHCenter);
  painter.setPen(mark_.style == StatusMark::Style::normal ? theme_->muted_text : color);
  paint_elided_text(painter, box.translated(0, kStreamLabelLineHeight + (is_split ? 13 : -1)),
                    second_line, Qt::AlignHCenter);
  if (!is_unreachable()) return;
  const QPointF centre =
      longest_segment().center() + QPointF(0, stream_arrow_.is_label_above ? 5 : 0);
  painter.setPen(Qt::NoPen);
  painter.setBrush(color);
  painter.drawEllipse(centre, 9, 9);
  paint_glyph(painter, Glyph::cross, {centre - QPointF(6, 6), QSizeF(12, 12)},
              theme_->panel_background);
}

void EdgeItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  if (!is_drawn()) return;
  const bool is_stream = kind_ == Kind::replication;
  const bool is_flow_arrow = kind_ == Kind::request && from_ == nullptr;
  const bool is_marked = mark_.style != StatusMark::Style::normal;
  const QColor color = isSelected()       ? theme_->accent
                       : is_unreachable() ? theme_->bad
                       : is_stream && !is_marked && !stream_arrow_.stream.is_idle
                           ? theme_->text
                           : mark_colors(mark_.style, *theme_).frame;
  const double width = isSelected()                                 ? 4.0
                       : is_stream                                  ? kStreamLineWidth
                       : is_marked                                  ? 3.0
                       : is_flow_arrow || kind_ == Kind::dependency ? 2.0
                                                                    : 1.25;
  QPen pen(color, width, Qt::SolidLine, Qt::FlatCap);
  if (mark_.style == StatusMark::Style::down) pen.setDashPattern({4, 3});
  if (kind_ == Kind::dependency) pen.setStyle(Qt::DotLine);
  painter->setPen(is_stream ? stream_pen(stream_arrow_.stream.label, color, width) : pen);
  const QLineF last_segment(route_[route_.size() - 2], route_.back());
  const bool has_arrowhead = kind_ != Kind::link && last_segment.length() > 10;
  const bool is_two_way = has_arrowhead && stream_arrow_.stream.label.is_two_way;
  for (qsizetype i = 1; i < route_.size(); ++i) {
    QLineF segment(route_[i - 1], route_[i]);
    if (has_arrowhead && i + 1 == route_.size()) segment.setLength(segment.length() - 6);
    if (is_two_way && i == 1) segment.setP1(segment.pointAt(6 / segment.length()));
    draw_clipped_line(painter, segment, option->exposedRect);
  }
  if (painter_zoom(*painter) < kMinZoomForText) return;
  if (has_arrowhead) paint_arrowhead(*painter, last_segment, color);
  if (is_two_way) paint_arrowhead(*painter, {route_[1], route_[0]}, color);
  is_stream ? paint_stream_label(*painter, color) : paint_caption(*painter, color);
}

}  // namespace nines::gui
