// A domain or a group.
#include <algorithm>

#include <QStyleOptionGraphicsItem>

#include "gui/diagram/items.hpp"

namespace nines::gui {
namespace {

constexpr double kTitleHeight = 20.0;  // of an area that surrounds its members
constexpr std::size_t kMostInBubble = 40;

}  // namespace

AreaItem::AreaItem(QString name, Words words, Kind kind, QColor color, const Theme* theme)
    : name_(std::move(name)), words_(std::move(words)), kind_(kind), color_(color), theme_(theme) {
  setFlag(ItemIsSelectable);
  set_mark({});
}

void AreaItem::set_mark(const Mark& mark) {
  if (mark == mark_ && !toolTip().isEmpty()) return;
  mark_ = mark;
  const QString& more = mark.tip.isEmpty() ? words_.note : mark.tip;
  setToolTip(
      (more.isEmpty() ? words_.title : words_.title + ": " + more).toHtmlEscaped().prepend("<p>"));
  update();
}

void AreaItem::set_box(const QRectF& box, double title_width, std::size_t depth) {
  box_ = box;
  title_width_ = title_width;
  depth_ = depth;
  setZValue((kind_ == Kind::domain ? -100.0 : 1.0) + static_cast<double>(depth));
}

void AreaItem::set_margin(int margin) {
  margin_ = margin;
  setZValue(kind_ == Kind::domain ? -margin : 1);
  for (ComponentItem* const member : members) member->areas.push_back(this);
  follow();
}

void AreaItem::set_fold(const QString& key, Sign sign) {
  fold_ = key;
  fold_sign_ = sign;
}

void AreaItem::follow() {
  prepareGeometryChange();
  box_ = {};
  for (const ComponentItem* member : members) box_ |= member->box().translated(member->pos());
  box_.adjust(-margin_, -margin_ - kTitleHeight, margin_, margin_);
  outline_ = {};
}

/// Made when somebody looks.
const QPainterPath& AreaItem::outline() const {
  if (!outline_.isEmpty()) return outline_;
  const double corner = kind_ == Kind::domain ? kCorner : kGroupCorner;
  const bool is_bubble = kind_ == Kind::group && margin_ > 0 && members.size() <= kMostInBubble;
  is_bubble ? void(outline_ = bubble()) : outline_.addRoundedRect(box_, corner, corner);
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
        QRectF(at.x() - kCardWidth / 2.0 - margin_, at.y() - kCardHeight / 2.0 - margin_ - title,
               kCardWidth + 2 * margin_, kCardHeight + 2 * margin_ + title),
        kGroupCorner, kGroupCorner);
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
  }
  return path.simplified();
}

QRectF AreaItem::title_box() const {
  if (title_width_ > 0) return {box_.topLeft(), QSizeF(title_width_, box_.height())};
  if (margin_ == 0) {
    return {box_.topLeft(),
            QSizeF(box_.width(), kind_ == Kind::domain ? kColumnHead - 4 : kInnerTitle)};
  }
  if (kind_ == Kind::domain || members.size() > kMostInBubble)
    return {box_.topLeft(), QSizeF(box_.width(), kTitleHeight + 4)};
  const ComponentItem* const highest =
      std::ranges::min(members, {}, [](const auto* m) { return std::pair(m->y(), m->x()); });
  return {highest->pos() + highest->box().topLeft() - QPointF(margin_, margin_ + kTitleHeight),
          QSizeF(kCardWidth + 2 * margin_, kTitleHeight + 6)};
}

/// Its title and its border: what is inside belongs to the members.
QPainterPath AreaItem::shape() const {
  QPainterPathStroker wide;
  wide.setWidth(8);
  QPainterPath path = wide.createStroke(outline());
  path.setFillRule(Qt::WindingFill);
  QPainterPath title;
  title.addRect(title_box());
  return path.united(title);
}

void AreaItem::paint_title(QPainter& painter, const QColor& color) const {
  const double zoom = zoom_of(painter);
  const bool at_left = title_width_ > 0;
  const double in = kind_ == Kind::group && !at_left ? 8.0 : 16.0;
  QRectF box = title_box().adjusted(in, 0, -8, 0);
  if (fold_sign_ != Sign::none) {
    paint_sign(painter, fold_sign_, {box.left() - 8, box.center().y() - (at_left ? 15 : 6), 12, 12},
               color);
    box.setLeft(box.left() + 8);
  }
  const int most = at_left ? 26 : kind_ == Kind::domain ? 24 : 16;
  QFont font = readable_font(at_left ? TypeSize::room : TypeSize::text, Weight::bold, zoom, most);
  const auto width_in = [](const QFont& own, const QString& words) {
    return QFontMetricsF(own).horizontalAdvance(words);
  };
  while (font.pixelSize() > 14 && width_in(font, words_.title) > box.width())
    font.setPixelSize(font.pixelSize() - 1);
  QFont small = readable_font(TypeSize::note, Weight::usual, zoom, at_left ? 17 : 14);
  const QString& note =
      kind_ == Kind::domain && !mark_.caption.isEmpty() ? mark_.caption : words_.note;
  const double room = box.width() - (at_left ? 0.0 : width_in(font, words_.title) + 16);
  while (small.pixelSize() > 12 && width_in(small, note) > room)
    small.setPixelSize(small.pixelSize() - 1);
  const bool has_note = zoom >= kNamesAlone && !note.isEmpty() && width_in(small, note) <= room;
  painter.setPen(color);
  painter.setFont(font);
  paint_text(painter, box.translated(0, at_left && has_note ? -0.4 * font.pixelSize() - 3 : 0),
             words_.title);
  if (!has_note) return;
  painter.setPen(theme_->faint);
  painter.setFont(small);
  at_left ? paint_text(painter, box.translated(0, small.pixelSize()), note)
          : paint_text(painter, box.adjusted(0, 0, -8, 0), note, Qt::AlignRight);
}

void AreaItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const bool is_marked = mark_.look != Mark::Look::plain;
  const bool is_group = kind_ == Kind::group;
  const Colors colors = colors_of(mark_.look, *theme_);
  const QColor color = is_marked ? colors.frame : color_.isValid() ? color_ : theme_->edge;
  QColor fill = is_group ? color : depth_ % 2 == 0 ? theme_->place : theme_->surface;
  if (is_group) fill.setAlpha(is_marked || color_.isValid() ? 26 : 0);
  if (!is_group && margin_ > 0) fill.setAlpha(170);  // it may lie over another
  const bool has_frame = is_group || is_marked;
  painter->setPen(has_frame ? QPen(color, is_marked ? 2.5 : 1.0) : QPen(Qt::NoPen));
  painter->setBrush(fill);
  painter->drawPath(outline());
  if ((option->state & QStyle::State_Selected) != 0) paint_ring(*painter, box_, *theme_);
  if (zoom_of(*painter) < kNoTexts) return;
  const bool is_readable = mark_.look != Mark::Look::little && (is_marked || color_.isValid());
  paint_title(*painter, is_readable ? color : is_group ? theme_->text : theme_->faint);
  if (!is_group || mark_.caption.isEmpty()) return;
  // What the group is doing, on its lower border and beside the arrow that leaves it.
  const double half = pill_size(mark_.caption, zoom_of(*painter)).width() / 2;
  const double x = title_width_ > 0 ? box_.left() + 12 + half : box_.center().x();
  paint_pill(*painter, {x, box_.bottom() + 2}, mark_.caption, color, theme_->surface);
}

}  // namespace nines::gui
