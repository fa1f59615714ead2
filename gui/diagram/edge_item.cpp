// A link, a stream, a need, or the arrow of requests.
#include <algorithm>
#include <cmath>

#include <QStyleOptionGraphicsItem>

#include "gui/diagram/items.hpp"

namespace nines::gui {
namespace {

/// Draws only the visible part of a line, because the painter spends as much time on the invisible
/// part. Dashes stay where they are.
void draw_line(QPainter* painter, const QLineF& line, const QRectF& seen) {
  constexpr double kAir = 20.0;
  const QRectF box = seen.adjusted(-kAir, -kAir, kAir, kAir);
  double from = 0.0;
  double to = 1.0;
  const auto within = [&](double at, double way, double low, double high) {
    if (way == 0) {
      if (at < low || at > high) to = -1.0;  // beside it all along
      return;
    }
    from = std::max(from, std::min((low - at) / way, (high - at) / way));
    to = std::min(to, std::max((low - at) / way, (high - at) / way));
  };
  within(line.x1(), line.dx(), box.left(), box.right());
  within(line.y1(), line.dy(), box.top(), box.bottom());
  if (from >= to) return;
  const QPen before = painter->pen();
  if (before.style() != Qt::SolidLine) {
    QPen pen = before;
    pen.setDashOffset(from * line.length() / pen.widthF());
    painter->setPen(pen);
  }
  painter->drawLine(QLineF(line.pointAt(from), line.pointAt(to)));
  painter->setPen(before);
}

void paint_head(QPainter& painter, const QLineF& last, const QColor& color) {
  const double angle = std::atan2(last.dy(), last.dx());
  const auto wing = [&](double turn) {
    return last.p2() - QPointF(std::cos(angle + turn), std::sin(angle + turn)) * 9.5;
  };
  painter.setBrush(color);
  painter.setPen(Qt::NoPen);
  painter.drawPolygon(QPolygonF{last.p2(), wing(0.55), wing(-0.55)});
}

}  // namespace

EdgeItem::EdgeItem(QString name, Kind kind, const Way& way, const Theme* theme)
    : name_(std::move(name)), kind_(kind), theme_(theme) {
  setZValue(kind == Kind::link ? 5 : kind == Kind::stream ? 6 : 4);
  setFlag(ItemUsesExtendedStyleOption);  // for the rectangle that is looked at
  if (kind == Kind::link || kind == Kind::stream) {
    setFlag(ItemIsSelectable);
    setToolTip(name_);
  }
  QPolygonF points;
  for (const Point& at : way) points << QPointF(at.x, at.y);
  set_way(points);
}

EdgeItem::EdgeItem(QString name, Kind kind, ComponentItem* from, ComponentItem* to,
                   const Theme* theme)
    : EdgeItem(std::move(name), kind, {}, theme) {
  from_ = from;
  to_ = to;
  from_->edges.push_back(this);
  to_->edges.push_back(this);
  follow();
}

void EdgeItem::set_way(QPolygonF way) {
  prepareGeometryChange();
  way_ = std::move(way);
  bounds_ = way_.isEmpty() ? QRectF() : way_.boundingRect().adjusted(-56, -24, 56, 24);
}

void EdgeItem::set_implied() { implied_ = true; }

bool EdgeItem::is_drawn() const {
  return way_.size() > 1 &&
         (!implied_ || broken_ || isSelected() || mark_.look != Mark::Look::plain);
}

void EdgeItem::set_mark(const Mark& mark) {
  if (mark == mark_) return;
  const bool was_drawn = is_drawn();
  mark_ = mark;
  if (!mark.tip.isEmpty()) setToolTip(name_ + ": " + mark.tip);
  if (was_drawn || is_drawn()) update();
}

void EdgeItem::set_traffic(double share, const QString& text) {
  if (share == traffic_ && text == traffic_text_) return;
  traffic_ = share;
  traffic_text_ = text;
  setToolTip(text.isEmpty() ? name_ : name_ + "\n" + text);
  if (is_drawn()) update();
}

void EdgeItem::set_broken(const QString& why) {
  broken_ = true;
  setToolTip(name_ + "\n" + why);
}

/// From border to border of the two boxes.
void EdgeItem::follow() {
  const auto border = [](QPointF from, QPointF to) {
    const QPointF way = to - from;
    const double along_x =
        std::abs(way.x()) < 1e-9 ? 1e9 : (kCardWidth / 2.0 + 3) / std::abs(way.x());
    const double along_y =
        std::abs(way.y()) < 1e-9 ? 1e9 : (kCardHeight / 2.0 + 3) / std::abs(way.y());
    return from + way * std::min({along_x, along_y, 0.5});
  };
  QPointF a = border(from_->pos(), to_->pos());
  QPointF b = border(to_->pos(), from_->pos());
  if (kind_ == Kind::stream && a != b) {
    // Beside what else joins the two. Boxes that overlap leave no line, and so no side.
    const QLineF line(a, b);
    const QLineF normal = line.normalVector().unitVector();
    const QPointF aside(normal.dx() * 10, normal.dy() * 10);
    a += aside;
    b += aside;
  }
  set_way({a, b});
}

QPainterPath EdgeItem::shape() const {
  if (!is_drawn()) return {};
  QPainterPath path;
  path.addPolygon(way_);
  QPainterPathStroker wide;
  wide.setWidth(12);
  return wide.createStroke(path);
}

QLineF EdgeItem::longest_piece() const {
  QLineF longest(way_[0], way_[1]);
  for (qsizetype i = 2; i < way_.size(); ++i) {
    if (QLineF(way_[i - 1], way_[i]).length() > longest.length()) longest = {way_[i - 1], way_[i]};
  }
  return longest;
}

/// A sign where the edge is not well; else words above the line, if it is long enough for them.
void EdgeItem::paint_caption(QPainter& painter, const QColor& color) const {
  const QLineF piece = longest_piece();
  const Sign sign = broken_ ? Sign::down : colors_of(mark_.look, *theme_).sign;
  const QString& words = !mark_.caption.isEmpty() ? mark_.caption : traffic_text_;
  if (sign != Sign::none) {
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(piece.center(), 9, 9);
    paint_sign(painter, sign, {piece.center() - QPointF(6, 6), QSizeF(12, 12)}, theme_->surface);
  }
  painter.setFont(font_of(TypeSize::note));
  QRectF box(0, 0, QFontMetricsF(painter.font()).horizontalAdvance(words) + 4, 16);
  const bool is_level = std::abs(piece.dy()) < 8;
  const bool is_name = traffic_ == 0 && mark_.caption.isEmpty();
  const bool fits =
      is_level ? piece.length() >= box.width() : std::abs(piece.dy()) > (is_name ? 24 : 60);
  if (words.isEmpty() || !fits || zoom_of(painter) < kNamesAlone ||
      (sign != Sign::none && !is_level))
    return;
  const double aside = !is_level ? 0.0 : sign == Sign::none ? 11.0 : 17.0;
  // Above a stream, below a link: the two may run side by side.
  box.moveCenter(piece.center() + QPointF(0, kind_ == Kind::stream ? -aside : aside));
  if (!is_level) painter.fillRect(box, theme_->surface);
  painter.setPen(mark_.look == Mark::Look::plain ? theme_->text : color);
  paint_text(painter, box, words, Qt::AlignHCenter);
}

void EdgeItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  if (!is_drawn()) return;
  const bool is_flow = kind_ == Kind::chain && from_ == nullptr;
  const bool is_marked = mark_.look != Mark::Look::plain;
  const QColor color = isSelected() ? theme_->accent
                       : broken_    ? theme_->bad
                                    : colors_of(mark_.look, *theme_).frame;
  const double width = isSelected() ? 4.0 : is_marked ? 3.0 : is_flow ? 2.0 : 1.25 + 3.0 * traffic_;
  QPen pen(color, width, Qt::SolidLine, Qt::FlatCap);
  if (kind_ == Kind::stream || mark_.look == Mark::Look::down) pen.setDashPattern({4, 3});
  if (kind_ == Kind::needs) pen.setStyle(Qt::DotLine);
  painter->setPen(pen);
  QLineF last(way_[way_.size() - 2], way_.back());
  const bool has_head = (kind_ == Kind::stream || kind_ == Kind::chain) && last.length() > 10;
  for (qsizetype i = 1; i < way_.size(); ++i) {
    QLineF piece(way_[i - 1], way_[i]);
    if (has_head && i + 1 == way_.size()) piece.setLength(piece.length() - 6);
    draw_line(painter, piece, option->exposedRect);
  }
  if (zoom_of(*painter) < kNoTexts) return;
  if (has_head) paint_head(*painter, last, color);
  paint_caption(*painter, color);
}

}  // namespace nines::gui
