// A component, or a stack of components that are alike.
#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QCursor>
#include <QGraphicsSceneHoverEvent>
#include <QStyleOptionGraphicsItem>

#include "gui/diagram/items.hpp"
#include "gui/style/icons.hpp"

namespace nines::gui {

ComponentItem::ComponentItem(QString name, QString kind, QString icon, double width,
                             const Theme* theme)
    : name_(std::move(name)),
      kind_(std::move(kind)),
      icon_(std::move(icon)),
      label_(name_),
      width_(width),
      theme_(theme) {
  setFlags(ItemIsSelectable | ItemSendsGeometryChanges);
  setZValue(10);
  setAcceptHoverEvents(true);
  refresh();
}

void ComponentItem::refresh() {
  const QString& tip = !problem_.isEmpty() ? problem_ : mark_.tip;
  setToolTip((tip.isEmpty() ? name_ : name_ + ": " + tip).toHtmlEscaped().prepend("<p>"));
  top_->update();
}

void ComponentItem::set_mark(const Mark& mark) {
  if (mark == mark_) return;
  mark_ = mark;
  refresh();
}

void ComponentItem::set_problem(const QString& text) {
  problem_ = text;
  refresh();
}

void ComponentItem::set_stack(const QString& name, std::vector<ComponentItem*> parts) {
  label_ = name;
  parts_ = std::move(parts);
  for (ComponentItem* const part : parts_) {
    part->top_ = this;
    part->setVisible(part == this);
  }
}

QPainterPath ComponentItem::shape() const {
  QPainterPath path;
  path.addRect(box());
  return path;
}

/// Of a stack the worst state, and how many of its parts have it.
Mark ComponentItem::shown_mark() const {
  const auto mark_of = [](const ComponentItem* part) {
    return part->problem_.isEmpty() ? part->mark_ : Mark{Mark::Look::warm};
  };
  Mark worst = mark_of(this);
  if (parts_.size() == 1) return worst;
  for (const ComponentItem* const part : parts_) {
    if (mark_of(part).look > worst.look) worst = mark_of(part);
  }
  const auto count = std::ranges::count_if(
      parts_, [&](const auto* part) { return mark_of(part).look == worst.look; });
  const bool is_share = worst.look >= Mark::Look::little && worst.look <= Mark::Look::most;
  if (is_share) return worst;
  if (worst.look == Mark::Look::plain) return {};
  if (!worst.caption.isEmpty()) {
    worst.caption = QCoreApplication::translate("Diagram", "%1 of %2 %3")
                        .arg(count)
                        .arg(parts_.size())
                        .arg(worst.caption);
  }
  if (worst.look == Mark::Look::absent && count < std::ssize(parts_))
    worst.look = Mark::Look::plain;
  return worst;
}

void ComponentItem::paint_words(QPainter& painter, const Mark& mark, const QColor& color) const {
  const double zoom = zoom_of(painter);
  const QString count = parts_.size() > 1 ? QStringLiteral(" × %1").arg(parts_.size()) : QString();
  const QString name = label_ + count;
  QFont font = readable_font(TypeSize::text, Weight::usual, zoom, mark.caption.isEmpty() ? 32 : 22);
  QFont small = readable_font(TypeSize::note, Weight::usual, zoom, 18);
  const auto width_of = [](const QFont& in, const QString& words) {
    return QFontMetricsF(in).horizontalAdvance(words);
  };
  const QRectF beside = box().adjusted(44, 0, -4, 0);
  const bool has_icon = zoom >= kNamesAlone && width_of(font, name) <= beside.width() &&
                        width_of(small, mark.caption) <= beside.width();
  const QRectF room = has_icon ? beside : box().adjusted(4, 0, -4, 0);
  const auto shrink = [&](QFont& in, const QString& words, int least) {
    const double fitting = in.pixelSize() * room.width() / std::max(1.0, width_of(in, words));
    in.setPixelSize(std::clamp(static_cast<int>(fitting), least, in.pixelSize()));
  };
  shrink(font, name, font_of(TypeSize::note).pixelSize());
  shrink(small, mark.caption, font_of(TypeSize::note).pixelSize());
  const Qt::Alignment align = has_icon ? Qt::AlignLeft : Qt::AlignHCenter;
  if (has_icon) {
    const QPixmap icon = icon_pixmap(icon_, color, 32);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawPixmap(QRectF(box().left() + 12, -12, 24, 24), icon, icon.rect());
  }
  painter.setPen(color);
  painter.setFont(font);
  const double apart = mark.caption.isEmpty() ? 0.0 : 0.62 * small.pixelSize() + 1;
  paint_text(painter, room.translated(0, -apart), name, align);
  if (mark.caption.isEmpty()) return;
  painter.setFont(small);
  paint_text(painter, room.translated(0, 0.62 * font.pixelSize() + 1), mark.caption, align);
}

void ComponentItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const Mark mark = shown_mark();
  const Colors colors = colors_of(mark.look, *theme_);
  const bool is_gone = mark.look == Mark::Look::absent || mark.look == Mark::Look::away;
  QPen frame(mark.look == Mark::Look::down ? colors.frame : theme_->edge, 1);
  if (is_gone) frame.setDashPattern({4, 4});
  painter->setPen(frame);
  painter->setBrush(colors.ground);
  const bool is_far = zoom_of(*painter) < kNoTexts;
  for (int layer = parts_.size() > 1 ? 2 : 0; layer >= 0; --layer) {
    const QRectF card = box().translated(4.0 * layer, -4.0 * layer);
    is_far ? painter->drawRect(card) : painter->drawRoundedRect(card, kCorner, kCorner);
  }
  if (!is_far) paint_words(*painter, mark, colors.text);
  paint_sign(*painter, colors.sign, {box().right() - 15, box().top() + 3, 12, 12}, colors.text);
  if ((option->state & QStyle::State_Selected) != 0) paint_ring(*painter, box(), *theme_);
}

bool ComponentItem::is_border(QPointF own) const {
  constexpr double kBorder = 9.0;
  return !box().adjusted(kBorder, kBorder, -kBorder, -kBorder).contains(own);
}

void ComponentItem::hoverMoveEvent(QGraphicsSceneHoverEvent* event) {
  const bool moves = (flags() & ItemIsMovable) != 0;
  setCursor(!moves                    ? Qt::ArrowCursor
            : is_border(event->pos()) ? Qt::CrossCursor
                                      : Qt::OpenHandCursor);
}

QVariant ComponentItem::itemChange(GraphicsItemChange change, const QVariant& value) {
  if (change == ItemPositionHasChanged) {
    for (EdgeItem* edge : edges) edge->follow();
    for (AreaItem* area : areas) area->follow();
  }
  return QGraphicsItem::itemChange(change, value);
}

}  // namespace nines::gui
