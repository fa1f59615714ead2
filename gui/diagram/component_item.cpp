// `ComponentItem`: draws one component as a box, or several similar ones collapsed into a stack.
#include <algorithm>
#include <utility>

#include <QCoreApplication>
#include <QCursor>
#include <QGraphicsSceneHoverEvent>
#include <QStyleOptionGraphicsItem>

#include "gui/diagram/items.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/icons.hpp"

namespace nines::gui {

QString describe_lost_writes(double count) {
  return count < 1.5 ? QCoreApplication::translate("Diagram", "1 write lost")
                     : QCoreApplication::translate("Diagram", "%1 writes lost")
                           .arg(format_rounded_integer(count));
}

ComponentItem::ComponentItem(QString name, QString kind, QString icon_name, double width,
                             const Theme* theme)
    : name_(std::move(name)),
      kind_(std::move(kind)),
      icon_name_(std::move(icon_name)),
      label_(name_),
      size_(width, kCardHeight),
      theme_(theme) {
  setFlags(ItemIsSelectable | ItemSendsGeometryChanges);
  setZValue(10);
  setAcceptHoverEvents(true);
  update_tooltip();
}

void ComponentItem::update_tooltip() {
  // A chip has no room for a caption.
  const QString& detail = !diagnostic_text_.isEmpty()            ? diagnostic_text_
                          : is_chip() && mark_.tooltip.isEmpty() ? mark_.caption
                                                                 : mark_.tooltip;
  setToolTip((detail.isEmpty() ? name_ : name_ + ": " + detail).toHtmlEscaped().prepend("<p>"));
  visible_item_of_stack_->update();
}

void ComponentItem::set_mark(const StatusMark& mark) {
  if (mark == mark_) return;
  mark_ = mark;
  update_tooltip();
}

void ComponentItem::set_diagnostic_text(const QString& text) {
  diagnostic_text_ = text;
  update_tooltip();
}

void ComponentItem::set_role(const RoleBadge& role) {
  if (std::exchange(role_, role) != role) visible_item_of_stack_->update();
}

void ComponentItem::set_lost_writes(double count) {
  if (std::exchange(lost_writes_, count) != count) visible_item_of_stack_->update();
}

void ComponentItem::set_absent(bool is_absent) {
  if (std::exchange(is_absent_, is_absent) != is_absent) visible_item_of_stack_->update();
}

void ComponentItem::set_card_height(double height, bool has_chips) {
  prepareGeometryChange();
  size_.setHeight(height);
  has_chips_ = has_chips;
}

void ComponentItem::set_chips(std::vector<PaintedChip> chips, std::vector<ComponentItem*> guests) {
  guests_ = std::move(guests);
  if (chips == painted_chips_) return;
  painted_chips_ = std::move(chips);
  update();
}

void ComponentItem::show_as_chip(const PaintedChip& chip) {
  PaintedChip centred = chip;
  centred.box.moveCenter({});
  setPos(chip.box.center());
  if (chip_ != centred) prepareGeometryChange();
  size_ = chip.box.size();
  chip_ = centred;
  stacked_items_ = {this};
  setZValue(11);
}

void ComponentItem::collapse_into_stack(const QString& name, std::vector<ComponentItem*> items) {
  label_ = name;
  stacked_items_ = std::move(items);
  for (ComponentItem* const item : stacked_items_) {
    item->visible_item_of_stack_ = this;
    item->setVisible(item == this);
  }
}

QPainterPath ComponentItem::shape() const {
  QPainterPath path;
  path.addRect(box());
  return path;
}

/// Returns the status to paint. Collapsed components show their worst status and how many have it.
StatusMark ComponentItem::worst_mark_in_stack() const {
  const auto item_mark = [](const ComponentItem* item) {
    if (!item->diagnostic_text_.isEmpty()) return StatusMark{StatusMark::Style::warning};
    return item->is_absent_ && item->mark_.style == StatusMark::Style::normal
               ? StatusMark{StatusMark::Style::absent}
               : item->mark_;
  };
  StatusMark worst = item_mark(this);
  if (stacked_items_.size() == 1) return worst;
  for (const ComponentItem* const item : stacked_items_) {
    if (item_mark(item).style > worst.style) worst = item_mark(item);
  }
  const auto count = std::ranges::count_if(
      stacked_items_, [&](const auto* item) { return item_mark(item).style == worst.style; });
  const bool is_share =
      worst.style >= StatusMark::Style::low_share && worst.style <= StatusMark::Style::high_share;
  if (is_share) return worst;
  if (worst.style == StatusMark::Style::normal) return {};
  if (!worst.caption.isEmpty()) {
    worst.caption = QCoreApplication::translate("Diagram", "%1 of %2 %3")
                        .arg(count)
                        .arg(stacked_items_.size())
                        .arg(worst.caption);
    if (worst.style == StatusMark::Style::down && count < std::ssize(stacked_items_))
      worst.style = StatusMark::Style::warning;
  }
  if (worst.style == StatusMark::Style::absent && count < std::ssize(stacked_items_))
    worst.style = StatusMark::Style::normal;
  return worst;
}

void ComponentItem::paint_label(QPainter& painter, const StatusMark& mark,
                                const QColor& color) const {
  const double zoom = painter_zoom(painter);
  const QString count_suffix =
      stacked_items_.size() > 1 ? QStringLiteral(" × %1").arg(stacked_items_.size()) : QString();
  const QString name = label_ + count_suffix;
  QFont font = font_readable_at_zoom(FontSize::body, FontWeight::normal, zoom,
                                     mark.caption.isEmpty() ? 32
                                     : role_.text.isEmpty() ? 22
                                                            : 17);
  QFont caption_font = font_readable_at_zoom(FontSize::caption, FontWeight::normal, zoom,
                                             role_.text.isEmpty() ? 18 : 15);
  const auto text_width = [](const QFont& text_font, const QString& label) {
    return QFontMetricsF(text_font).horizontalAdvance(label);
  };
  QRectF header = box();
  if (has_chips_) header.setHeight(kChipCardHeaderHeight + 4);
  const QRectF beside_icon = header.adjusted(44, 0, -4, 0);
  const bool has_icon = zoom >= kMinZoomForDetails &&
                        text_width(font, name) <= beside_icon.width() &&
                        text_width(caption_font, mark.caption) <= beside_icon.width();
  const QRectF text_box = has_icon ? beside_icon : header.adjusted(4, 0, -4, 0);
  const auto shrink_to_fit = [&](QFont& text_font, const QString& label, int min_pixels) {
    const double fitting_pixels =
        text_font.pixelSize() * text_box.width() / std::max(1.0, text_width(text_font, label));
    text_font.setPixelSize(
        std::clamp(static_cast<int>(fitting_pixels), min_pixels, text_font.pixelSize()));
  };
  shrink_to_fit(font, name, unscaled_font(FontSize::caption).pixelSize());
  shrink_to_fit(caption_font, mark.caption, unscaled_font(FontSize::caption).pixelSize());
  const Qt::Alignment align = has_icon ? Qt::AlignLeft : Qt::AlignHCenter;
  if (has_icon) {
    const QPixmap icon = icon_pixmap(icon_name_, color, 32);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawPixmap(QRectF(box().left() + 12, header.center().y() - 12, 24, 24), icon,
                       icon.rect());
  }
  painter.setPen(color);
  painter.setFont(font);
  const double name_offset = mark.caption.isEmpty() ? 0.0 : 0.62 * caption_font.pixelSize() + 1;
  paint_elided_text(painter, text_box.translated(0, -name_offset), name, align);
  if (mark.caption.isEmpty()) return;
  painter.setFont(caption_font);
  paint_elided_text(painter, text_box.translated(0, 0.62 * font.pixelSize() + 1), mark.caption,
                    align);
}

/// Paints the role on the top edge, and the lost writes on the bottom edge.
void ComponentItem::paint_badges(QPainter& painter) const {
  double lost_writes = 0.0;
  bool has_common_role = true;
  for (const ComponentItem* const item : stacked_items_) {
    lost_writes += item->lost_writes_;
    has_common_role = has_common_role && item->role_ == role_;
  }
  if (has_common_role && !role_.text.isEmpty())
    paint_role_badge(painter, box().topLeft() + QPointF(4, 0), role_, *theme_);
  if (lost_writes < 0.5) return;
  QPointF left = box().bottomLeft() + QPointF(4, 3);
  RoleBadge badge{describe_lost_writes(lost_writes), true, theme_->bad};
  const double room = boundingRect().right() - left.x();
  if (role_badge_width(badge) > room) {
    badge.text =
        QCoreApplication::translate("Diagram", "%1 lost").arg(format_rounded_integer(lost_writes));
  }
  // The light outline sets the badge off against the card of a failed component.
  left.setX(std::min(left.x(), boundingRect().right() - role_badge_width(badge) - 2));
  painter.setPen(QPen(theme_->panel_background, 2));
  painter.drawRoundedRect(QRectF(left - QPointF(0, kRoleBadgeHeight / 2),
                                 QSizeF(role_badge_width(badge), kRoleBadgeHeight))
                              .adjusted(-0.5, -0.5, 0.5, 0.5),
                          kRoleBadgeHeight / 2, kRoleBadgeHeight / 2);
  paint_role_badge(painter, left, badge, *theme_);
}

void ComponentItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const StatusMark mark = worst_mark_in_stack();
  const bool is_selected = (option->state & QStyle::State_Selected) != 0;
  if (chip_) {
    paint_chip(*painter, *chip_, mark.style, *theme_);
    if (is_selected) paint_selection_ring(*painter, box().adjusted(2, 2, -2, -2), *theme_);
    return;
  }
  const StatusMarkColors colors = mark_colors(mark.style, *theme_);
  const bool is_dashed =
      mark.style == StatusMark::Style::absent || mark.style == StatusMark::Style::out_of_service;
  QPen frame(mark.style == StatusMark::Style::down ? colors.frame : theme_->border, 1);
  if (role_.is_leading && mark.style == StatusMark::Style::normal) frame = QPen(role_.color, 2);
  if (is_dashed) frame.setDashPattern({4, 4});
  painter->setPen(frame);
  painter->setBrush(colors.background);
  const bool is_zoomed_out = painter_zoom(*painter) < kMinZoomForText;
  for (int layer = stacked_items_.size() > 1 ? 2 : 0; layer >= 0; --layer) {
    const QRectF card = box().translated(4.0 * layer, -4.0 * layer);
    is_zoomed_out ? painter->drawRect(card)
                  : painter->drawRoundedRect(card, kCornerRadius, kCornerRadius);
  }
  if (!is_zoomed_out) paint_label(*painter, mark, colors.text);
  for (const PaintedChip& chip : painted_chips_) paint_chip(*painter, chip, {}, *theme_);
  paint_glyph(*painter, colors.status_glyph, {box().right() - 15, box().top() + 3, 12, 12},
              colors.text);
  if (is_selected) paint_selection_ring(*painter, box(), *theme_);
  if (!is_zoomed_out) paint_badges(*painter);
}

bool ComponentItem::is_on_border(QPointF local_pos) const {
  constexpr double kBorderWidth = 9.0;
  return !is_chip() && !box()
                            .adjusted(kBorderWidth, kBorderWidth, -kBorderWidth, -kBorderWidth)
                            .contains(local_pos);
}

void ComponentItem::hoverMoveEvent(QGraphicsSceneHoverEvent* event) {
  const bool is_movable = (flags() & ItemIsMovable) != 0;
  setCursor(!is_movable                  ? Qt::ArrowCursor
            : is_on_border(event->pos()) ? Qt::CrossCursor
                                         : Qt::OpenHandCursor);
}

QVariant ComponentItem::itemChange(GraphicsItemChange change, const QVariant& value) {
  if (change == ItemPositionChange) {
    for (ComponentItem* const guest : guests_) {
      if (!guest->isSelected()) guest->setPos(guest->pos() + value.toPointF() - pos());
    }
  }
  if (change == ItemPositionHasChanged) {
    if (on_moved) on_moved();
    for (EdgeItem* edge : attached_edges) edge->update_geometry();
    for (GroupOrDomainItem* area : enclosing_areas) area->update_geometry();
  }
  return QGraphicsItem::itemChange(change, value);
}

}  // namespace nines::gui
