#include "gui/canvas/items.hpp"

#include <algorithm>
#include <cmath>

#include <QCursor>
#include <QFontMetricsF>
#include <QGraphicsSceneHoverEvent>
#include <QPainter>
#include <QStyleOptionGraphicsItem>

#include "gui/look/icons.hpp"

namespace nines::gui {
namespace {

constexpr double kFarAway = 0.45;  // of zoom: without texts
constexpr int kTitleHeight = 18;

QFont label_font(int pixels = 11) {
  QFont font;
  font.setPixelSize(pixels);
  return font;
}

/// The size at which a text of that size can be read on the screen, as far as there is room.
int readable(int pixels, double zoom, int most) {
  return std::clamp(static_cast<int>(std::lround(scaled(pixels) / zoom)), pixels, most);
}

double zoom_of(const QStyleOptionGraphicsItem* option, const QPainter* painter) {
  return option->levelOfDetailFromTransform(painter->worldTransform());
}

QColor mixed(const QColor& a, const QColor& b, double share_of_b) {
  const auto mix = [&](int x, int y) {
    return static_cast<int>(std::lround(x + (y - x) * share_of_b));
  };
  return {mix(a.red(), b.red()), mix(a.green(), b.green()), mix(a.blue(), b.blue())};
}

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

}  // namespace

// ---- Components ------------------------------------------------------------------------------

ComponentItem::ComponentItem(QString name, QString kind, const Theme* theme)
    : name_(std::move(name)), kind_(std::move(kind)), theme_(theme) {
  setFlags(ItemIsMovable | ItemIsSelectable | ItemSendsGeometryChanges);
  setZValue(10);
  setCursor(Qt::OpenHandCursor);
  setAcceptHoverEvents(true);
  refresh();
}

void ComponentItem::refresh() {
  icon_ = icon_pixmap(kind_.isEmpty() ? QStringLiteral("problem") : kind_, theme_->text, 34);
  setToolTip(problem_.isEmpty() ? QStringLiteral("%1 (%2)").arg(name_, kind_) : problem_);
  update();
}

void ComponentItem::set_mark(const Mark& mark) {
  if (mark == mark_) return;
  mark_ = mark;
  update();
}

void ComponentItem::set_problem(const QString& text) {
  problem_ = text;
  refresh();
}

QRectF ComponentItem::boundingRect() const {
  return {-kItemWidth / 2.0 - 8, -kItemHeight / 2.0 - 10, kItemWidth + 16, kItemHeight + 32};
}

QPainterPath ComponentItem::shape() const {
  QPainterPath path;
  path.addRoundedRect(QRectF(-kItemWidth / 2.0, -kItemHeight / 2.0, kItemWidth, kItemHeight), 8, 8);
  return path;
}

void ComponentItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const double zoom = zoom_of(option, painter);
  const QRectF box(-kItemWidth / 2.0, -kItemHeight / 2.0, kItemWidth, kItemHeight);
  const bool selected = (option->state & QStyle::State_Selected) != 0;
  const bool marked = mark_.color.isValid();
  QPen border(marked ? mark_.color : theme_->line, marked ? 2.4 : 1.2);
  if (mark_.hollow) border.setStyle(Qt::DashLine);
  const QColor ground = marked ? mixed(theme_->surface, mark_.color, mark_.fill) : theme_->surface;
  if (zoom < kFarAway) {
    painter->setPen(border);
    painter->setBrush(ground);
    painter->drawRect(box);
    if (selected) {
      painter->setPen(QPen(theme_->accent, 4));
      painter->setBrush(Qt::NoBrush);
      painter->drawRect(box.adjusted(-3, -3, 3, 3));
    }
    return;
  }
  painter->setPen(border);
  painter->setBrush(ground);
  painter->drawRoundedRect(box, 8, 8);
  painter->setPen(theme_->text);
  const int pixels = readable(11, zoom, 20);
  if (pixels == 11) {
    painter->drawPixmap(QPointF(-17, -kItemHeight / 2.0 + 7), icon_);
    painter->setFont(label_font());
    if (label_.text().isEmpty()) {  // of many, those that are seen large enough
      label_.setTextFormat(Qt::PlainText);
      label_.setText(painter->fontMetrics().elidedText(name_, Qt::ElideMiddle, kItemWidth - 6));
    }
    painter->drawStaticText(QPointF(-label_.size().width() / 2.0, kItemHeight / 2.0 - 30), label_);
  } else {
    painter->drawPixmap(QRectF(-13, -kItemHeight / 2.0 + 5, 26, 26), icon_, icon_.rect());
    painter->setFont(label_font(pixels));
    const QString name = painter->fontMetrics().elidedText(name_, Qt::ElideMiddle, kItemWidth - 4);
    painter->drawText(QRectF(box.left(), -kItemHeight / 2.0 + 30, box.width(), pixels + 6),
                      Qt::AlignCenter, name);
  }
  if (!mark_.caption.isEmpty()) {
    const int small = readable(10, zoom, 17);
    painter->setFont(label_font(small));
    painter->setPen(marked ? mark_.color : theme_->faint);
    painter->drawText(QRectF(box.left() - 8, box.bottom() - small - 5, box.width() + 16, small + 4),
                      Qt::AlignCenter, mark_.caption);
  }
  const auto badge = [&](const QPointF& at, const QColor& color, const QString& text) {
    painter->setPen(QPen(theme_->surface, 1.5));
    painter->setBrush(color);
    painter->drawEllipse(at, 9, 9);
    QFont font = label_font(11);
    font.setBold(true);
    painter->setFont(font);
    painter->setPen(theme_->dark ? QColor("#10161c") : QColor(Qt::white));
    painter->drawText(QRectF(at.x() - 9, at.y() - 9, 18, 18), Qt::AlignCenter, text);
  };
  if (!mark_.badge.isEmpty()) badge(box.topRight() + QPointF(-3, 3), mark_.color, mark_.badge);
  if (!problem_.isEmpty()) badge(box.topLeft() + QPointF(3, 3), theme_->bad, QStringLiteral("!"));
  if (selected) {
    painter->setPen(QPen(theme_->accent, 2));
    painter->setBrush(Qt::NoBrush);
    painter->drawRoundedRect(box.adjusted(-4, -4, 4, 4), 10, 10);
  }
}

bool ComponentItem::is_border(QPointF own) {
  constexpr double kBorder = 9.0;
  return std::abs(own.x()) > kItemWidth / 2.0 - kBorder ||
         std::abs(own.y()) > kItemHeight / 2.0 - kBorder;
}

void ComponentItem::hoverMoveEvent(QGraphicsSceneHoverEvent* event) {
  const bool links = (flags() & ItemIsMovable) != 0 && is_border(event->pos());
  setCursor(links ? Qt::CrossCursor : Qt::OpenHandCursor);
}

QVariant ComponentItem::itemChange(GraphicsItemChange change, const QVariant& value) {
  if (change == ItemPositionHasChanged) {
    for (EdgeItem* edge : edges) edge->follow();
    for (AreaItem* area : areas) area->follow();
  }
  return QGraphicsItem::itemChange(change, value);
}

// ---- Edges -----------------------------------------------------------------------------------

EdgeItem::EdgeItem(QString name, Kind kind, ComponentItem* from, ComponentItem* to,
                   const Theme* theme)
    : name_(std::move(name)), kind_(kind), from_(from), to_(to), theme_(theme) {
  setZValue(kind == Kind::link ? 5 : kind == Kind::stream ? 6 : 4);
  setFlag(ItemUsesExtendedStyleOption);  // for the rectangle that is looked at
  if (kind == Kind::link || kind == Kind::stream) {
    setFlag(ItemIsSelectable);
    setToolTip(name_);
  }
  from_->edges.push_back(this);
  to_->edges.push_back(this);
  follow();
}

void EdgeItem::set_mark(const Mark& mark) {
  if (mark == mark_) return;
  mark_ = mark;
  update();
}

void EdgeItem::set_traffic(double share, const QString& text) {
  if (share == traffic_ && text == traffic_text_) return;
  traffic_ = share;
  traffic_text_ = text;
  setToolTip(text.isEmpty() ? name_ : name_ + "\n" + text);
  update();
}

void EdgeItem::set_broken(const QString& why) {
  broken_ = true;
  setToolTip(name_ + "\n" + why);
}

/// From border to border of the two boxes.
void EdgeItem::follow() {
  prepareGeometryChange();
  const auto border = [](QPointF from, QPointF to) {
    const QPointF way = to - from;
    const double along_x =
        std::abs(way.x()) < 1e-9 ? 1e9 : (kItemWidth / 2.0 + 3) / std::abs(way.x());
    const double along_y =
        std::abs(way.y()) < 1e-9 ? 1e9 : (kItemHeight / 2.0 + 3) / std::abs(way.y());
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
  line_ = QLineF(a, b);
  bounds_ = QRectF(a, b).normalized().adjusted(-34, -16, 34, 16);
}

QPainterPath EdgeItem::shape() const {
  QPainterPath path(line_.p1());
  path.lineTo(line_.p2());
  QPainterPathStroker wide;
  wide.setWidth(12);
  return wide.createStroke(path);
}

/// The first part of the way, and a cross where it ends.
void EdgeItem::paint_broken(QPainter* painter, QPen pen) const {
  const QPointF end = line_.center();
  painter->drawLine(line_.p1(), end);
  constexpr double kArm = 6.0;
  pen.setStyle(Qt::SolidLine);
  pen.setColor(theme_->bad);
  pen.setWidthF(2.6);
  painter->setPen(pen);
  painter->drawLine(end - QPointF(kArm, kArm), end + QPointF(kArm, kArm));
  painter->drawLine(end - QPointF(kArm, -kArm), end + QPointF(kArm, -kArm));
}

void EdgeItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const double zoom = zoom_of(option, painter);
  const bool selected = (option->state & QStyle::State_Selected) != 0;
  QColor color = theme_->line;
  if (kind_ == Kind::stream) color = theme_->of(Role::fourth);
  if (kind_ == Kind::chain) {
    color = theme_->faint;
    color.setAlpha(110);
  }
  double width = kind_ == Kind::stream ? 2.0 : 1.4;
  if (traffic_ > 0) {
    color = theme_->accent;
    width = 1.6 + 4.4 * traffic_;
  }
  if (mark_.color.isValid()) {
    color = mark_.color;
    width = std::max(width, 2.6);
  }
  if (selected) {
    painter->setPen(QPen(theme_->accent, width + 4, Qt::SolidLine, Qt::RoundCap));
    draw_line(painter, line_, option->exposedRect);
    painter->setPen(QPen(theme_->surface, width + 1.5));
    draw_line(painter, line_, option->exposedRect);
  }
  QPen pen(color, width, Qt::SolidLine, Qt::RoundCap);
  if (kind_ == Kind::stream) pen.setDashPattern({5, 3});
  if (kind_ == Kind::needs) pen.setStyle(Qt::DotLine);
  if (mark_.hollow) pen.setStyle(Qt::DashLine);
  painter->setPen(pen);
  if (broken_) {
    paint_broken(painter, pen);
    return;
  }
  draw_line(painter, line_, option->exposedRect);
  if (zoom < kFarAway) return;
  if ((kind_ == Kind::stream || kind_ == Kind::chain) && line_.length() > 16) {
    const double angle = std::atan2(line_.dy(), line_.dx());
    const double size = kind_ == Kind::stream ? 9.0 : 7.0;
    const QPointF tip = line_.p2();
    const auto wing = [&](double turn) {
      return tip - QPointF(std::cos(angle + turn), std::sin(angle + turn)) * size;
    };
    painter->setBrush(color);
    painter->setPen(Qt::NoPen);
    painter->drawPolygon(QPolygonF{tip, wing(0.42), wing(-0.42)});
  }
  const QString text = !mark_.caption.isEmpty() ? mark_.caption : traffic_text_;
  const QPointF middle = line_.center();
  if (!mark_.badge.isEmpty()) {
    painter->setPen(QPen(theme_->surface, 1.5));
    painter->setBrush(mark_.color);
    painter->drawEllipse(middle, 9, 9);
    QFont font = label_font(11);
    font.setBold(true);
    painter->setFont(font);
    painter->setPen(theme_->dark ? QColor("#10161c") : QColor(Qt::white));
    painter->drawText(QRectF(middle.x() - 9, middle.y() - 9, 18, 18), Qt::AlignCenter, mark_.badge);
  } else if (!text.isEmpty() && line_.length() > 60) {
    const QFont font = label_font(readable(10, zoom, 17));
    painter->setFont(font);
    const QRectF box = QFontMetricsF(font).boundingRect(text).adjusted(-4, -2, 4, 2);
    const QRectF at = box.translated(middle - box.center());
    painter->setPen(Qt::NoPen);
    painter->setBrush(theme_->surface);
    painter->drawRoundedRect(at, 3, 3);
    painter->setPen(color);
    painter->drawText(at, Qt::AlignCenter, text);
  }
}

// ---- Areas -----------------------------------------------------------------------------------

AreaItem::AreaItem(QString name, QString title, Kind kind, QColor color, int margin,
                   const Theme* theme)
    : name_(std::move(name)),
      title_(std::move(title)),
      kind_(kind),
      color_(color),
      margin_(margin),
      theme_(theme) {
  setFlag(ItemIsSelectable);
  setZValue(kind == Kind::domain ? -margin : 1);
  setToolTip(title_);
}

void AreaItem::set_mark(const Mark& mark) {
  if (mark == mark_) return;
  mark_ = mark;
  update();
}

void AreaItem::follow() {
  prepareGeometryChange();
  box_ = {};
  for (const ComponentItem* member : members) {
    const QPointF at = member->pos();
    box_ |= QRectF(at.x() - kItemWidth / 2.0, at.y() - kItemHeight / 2.0, kItemWidth, kItemHeight);
  }
  box_.adjust(-margin_, -margin_ - kTitleHeight, margin_, margin_);
  outline_ = {};
}

/// Made when somebody looks.
const QPainterPath& AreaItem::outline() const {
  if (outline_.isEmpty() && kind_ == Kind::domain) outline_.addRoundedRect(box_, 10, 10);
  if (outline_.isEmpty()) outline_ = bubble();
  return outline_;
}

/// A frame around each member and bands between them, along the shortest tree: so that what stands
/// between two members is not taken for one.
QPainterPath AreaItem::bubble() const {
  QPainterPath path;
  path.setFillRule(Qt::WindingFill);  // joined once, at the end
  std::vector<const ComponentItem*> inside;
  std::vector<const ComponentItem*> outside(members.begin(), members.end());
  std::sort(outside.begin(), outside.end(), [](const auto* a, const auto* b) {
    return std::pair(a->pos().y(), a->pos().x()) < std::pair(b->pos().y(), b->pos().x());
  });
  const auto frame = [&](const ComponentItem* item, double title) {
    const QPointF at = item->pos();
    QPainterPath one;
    one.addRoundedRect(
        QRectF(at.x() - kItemWidth / 2.0 - margin_, at.y() - kItemHeight / 2.0 - margin_ - title,
               kItemWidth + 2 * margin_, kItemHeight + 2 * margin_ + title),
        10, 10);
    path.addPath(one);
  };
  while (!outside.empty()) {
    std::size_t best = 0;
    const ComponentItem* to = nullptr;
    double nearest = 1e300;
    for (std::size_t o = 0; o < outside.size(); ++o) {
      for (const ComponentItem* i : inside) {
        const double length = QLineF(i->pos(), outside[o]->pos()).length();
        if (length >= nearest) continue;
        nearest = length;
        best = o;
        to = i;
      }
    }
    const ComponentItem* item = outside[best];
    outside.erase(outside.begin() + static_cast<std::ptrdiff_t>(best));
    frame(item, inside.empty() ? kTitleHeight : 0.0);
    if (to != nullptr) {
      QPainterPath line(to->pos());
      line.lineTo(item->pos());
      QPainterPathStroker wide;
      wide.setWidth(26);
      path.addPath(wide.createStroke(line));
    }
    inside.push_back(item);
    if (inside.size() > 40) break;  // of very many a picture of their frame is enough
  }
  if (!outside.empty()) {
    path = {};
    path.addRoundedRect(box_, 10, 10);
  }
  return path.simplified();
}

/// On the highest member of a group; in the corner of a domain.
QRectF AreaItem::title_box() const {
  QFont font = label_font();
  font.setBold(true);
  const double width = QFontMetricsF(font).horizontalAdvance("00  " + title_) + 20;
  if (kind_ == Kind::domain || members.size() > 40) {
    return {box_.left(), box_.top(), std::min(width, box_.width()), kTitleHeight};
  }
  const ComponentItem* first = members.front();
  for (const ComponentItem* m : members) {
    if (std::pair(m->pos().y(), m->pos().x()) < std::pair(first->pos().y(), first->pos().x())) {
      first = m;
    }
  }
  return {first->pos().x() - kItemWidth / 2.0 - margin_,
          first->pos().y() - kItemHeight / 2.0 - margin_ - kTitleHeight + 2,
          std::min<double>(width, kItemWidth + 2 * margin_), kTitleHeight};
}

/// Its title and its border: what is inside belongs to the members.
QPainterPath AreaItem::shape() const {
  QPainterPathStroker wide;
  wide.setWidth(8);
  QPainterPath path = wide.createStroke(outline());
  path.addRect(title_box());
  return path;
}

void AreaItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const bool selected = (option->state & QStyle::State_Selected) != 0;
  const QColor color = mark_.color.isValid() ? mark_.color : color_;
  QColor fill = color;
  fill.setAlpha(mark_.color.isValid() ? 46 : kind_ == Kind::domain ? 16 : 24);
  QPen pen(color, selected ? 2.6 : mark_.color.isValid() ? 2.2 : 1.2);
  // Dashes along a border of miles are drawn one by one.
  constexpr double kLong = 6000.0;
  if (kind_ == Kind::group && box_.width() + box_.height() < kLong) pen.setStyle(Qt::DashLine);
  painter->setPen(pen);
  painter->setBrush(fill);
  painter->drawPath(outline());
  const double zoom = zoom_of(option, painter);
  if (zoom < kFarAway) return;
  QFont font = label_font(readable(11, zoom, 15));
  font.setBold(selected || kind_ == Kind::domain);
  painter->setFont(font);
  painter->setPen(theme_->dark ? color.lighter(150) : color.darker(120));
  QString title = mark_.badge.isEmpty() ? title_ : mark_.badge + "  " + title_;
  QRectF at = title_box().adjusted(8, 2, -4, 2);
  if (kind_ == Kind::domain) at.setRight(box_.right() - 4);
  if (painter->fontMetrics().horizontalAdvance(title) > at.width()) {
    // Of a group that is too narrow for its policy, the name.
    if (kind_ == Kind::group) title = name_;
    title = painter->fontMetrics().elidedText(title, Qt::ElideRight, static_cast<int>(at.width()));
  }
  painter->drawText(at, Qt::AlignVCenter | Qt::AlignLeft, title);
  if (mark_.caption.isEmpty()) return;
  // What it is doing, on its lower border.
  font.setBold(true);
  font.setPixelSize(readable(11, zoom, 17));
  painter->setFont(font);
  QRectF pill(0, 0, painter->fontMetrics().horizontalAdvance(mark_.caption) + 16, kTitleHeight + 2);
  pill.moveCenter({box_.center().x(), box_.bottom()});
  painter->setPen(Qt::NoPen);
  painter->setBrush(color);
  painter->drawRoundedRect(pill, 8, 8);
  painter->setPen(theme_->dark ? QColor("#10161c") : QColor(Qt::white));
  painter->drawText(pill, Qt::AlignCenter, mark_.caption);
}

}  // namespace nines::gui
