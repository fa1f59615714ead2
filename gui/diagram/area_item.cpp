// `GroupOrDomainItem`: the frame and title of a domain or group.
#include <algorithm>
#include <cmath>
#include <utility>

#include <QStyleOptionGraphicsItem>

#include "gui/diagram/items.hpp"

namespace nines::gui {
namespace {

constexpr double kTitleHeight = 20.0;  // pixels; applies to the free (hand-placed) layout
constexpr std::size_t kMaxContourMembers = 40;

}  // namespace

GroupOrDomainItem::GroupOrDomainItem(QString name, Labels labels, Kind kind, QColor color,
                                     const Theme* theme)
    : name_(std::move(name)),
      labels_(std::move(labels)),
      kind_(kind),
      color_(color),
      theme_(theme) {
  setFlag(ItemIsSelectable);
  set_mark({});
}

void GroupOrDomainItem::set_mark(const StatusMark& mark) {
  if (mark == mark_ && !toolTip().isEmpty()) return;
  mark_ = mark;
  const QString& detail = mark.tooltip.isEmpty() ? labels_.note : mark.tooltip;
  setToolTip((detail.isEmpty() ? labels_.title : labels_.title + ": " + detail)
                 .toHtmlEscaped()
                 .prepend("<p>"));
  update();
}

void GroupOrDomainItem::set_role(const RoleBadge& role) {
  if (std::exchange(role_, role) != role) update();
}

void GroupOrDomainItem::set_table_layout_geometry(const QRectF& box, double title_width,
                                                  std::size_t depth) {
  box_ = box;
  title_width_ = title_width;
  nesting_depth_ = depth;
  setZValue((kind_ == Kind::domain ? -100.0 : 1.0) + static_cast<double>(depth));
}

void GroupOrDomainItem::use_frame_around_members(int margin) {
  margin_ = margin;
  setZValue(kind_ == Kind::domain ? -margin : 1);
  for (ComponentItem* const member : members) member->enclosing_areas.push_back(this);
  update_geometry();
}

void GroupOrDomainItem::set_collapse_key(const QString& key, Glyph sign) {
  collapse_key_ = key;
  collapse_glyph_ = sign;
}

void GroupOrDomainItem::update_geometry() {
  prepareGeometryChange();
  box_ = {};
  for (const ComponentItem* member : members) box_ |= member->box().translated(member->pos());
  box_.adjust(-margin_, -margin_ - kTitleHeight, margin_, margin_);
  outline_ = {};
}

/// Returns the outline, which is computed on first use and cached.
const QPainterPath& GroupOrDomainItem::outline() const {
  if (!outline_.isEmpty()) return outline_;
  const double corner_radius = kind_ == Kind::domain ? kCornerRadius : kGroupCornerRadius;
  const bool uses_contour =
      kind_ == Kind::group && margin_ > 0 && members.size() <= kMaxContourMembers;
  uses_contour ? void(outline_ = contour_around_members())
               : outline_.addRoundedRect(box_, corner_radius, corner_radius);
  return outline_;
}

/// Returns a frame around each member, joined by bands along a minimum spanning tree (Prim). Unlike
/// a rectangle, this shape does not enclose other components that lie between the members.
QPainterPath GroupOrDomainItem::contour_around_members() const {
  QPainterPath path;
  path.setFillRule(Qt::WindingFill);  // so that `simplified()` merges the overlapping shapes
  std::vector<const ComponentItem*> connected;
  std::vector<const ComponentItem*> remaining(members.begin(), members.end());
  std::sort(remaining.begin(), remaining.end(), [](const auto* a, const auto* b) {
    return std::pair(a->pos().y(), a->pos().x()) < std::pair(b->pos().y(), b->pos().x());
  });
  const auto add_frame = [&](const ComponentItem* item, double title_height) {
    QPainterPath frame_path;
    frame_path.addRoundedRect(item->box()
                                  .translated(item->pos())
                                  .adjusted(-margin_, -margin_ - title_height, margin_, margin_),
                              kGroupCornerRadius, kGroupCornerRadius);
    path.addPath(frame_path);
  };
  while (!remaining.empty()) {
    std::size_t nearest_index = 0;
    const ComponentItem* neighbour = nullptr;
    double min_distance = 1e300;
    for (std::size_t o = 0; o < remaining.size(); ++o) {
      for (const ComponentItem* i : connected) {
        const double distance = QLineF(i->pos(), remaining[o]->pos()).length();
        if (distance >= min_distance) continue;
        min_distance = distance;
        nearest_index = o;
        neighbour = i;
      }
    }
    const ComponentItem* item = remaining[nearest_index];
    remaining.erase(remaining.begin() + static_cast<std::ptrdiff_t>(nearest_index));
    add_frame(item, connected.empty() ? kTitleHeight : 0.0);
    if (neighbour != nullptr) {
      QPainterPath line(neighbour->pos());
      line.lineTo(item->pos());
      QPainterPathStroker stroker;
      stroker.setWidth(26);
      path.addPath(stroker.createStroke(line));
    }
    connected.push_back(item);
  }
  return path.simplified();
}

QRectF GroupOrDomainItem::title_box() const {
  if (title_width_ > 0) return {box_.topLeft(), QSizeF(title_width_, box_.height())};
  if (margin_ == 0) {
    return {box_.topLeft(), QSizeF(box_.width(), kind_ == Kind::domain ? kColumnHeaderHeight - 4
                                                                       : kNestedGroupTitleHeight)};
  }
  if (kind_ == Kind::domain || members.size() > kMaxContourMembers)
    return {box_.topLeft(), QSizeF(box_.width(), kTitleHeight + 4)};
  const ComponentItem* const top_member =
      std::ranges::min(members, {}, [](const auto* m) { return std::pair(m->y(), m->x()); });
  return {
      top_member->pos() + top_member->box().topLeft() - QPointF(margin_, margin_ + kTitleHeight),
      QSizeF(top_member->box().width() + 2 * margin_, kTitleHeight + 6)};
}

/// Returns only the title and border as clickable, so that clicks inside reach the members.
QPainterPath GroupOrDomainItem::shape() const {
  QPainterPathStroker stroker;
  stroker.setWidth(8);
  QPainterPath path = stroker.createStroke(outline());
  path.setFillRule(Qt::WindingFill);
  QPainterPath title_height;
  title_height.addRect(title_box());
  return path.united(title_height);
}

void GroupOrDomainItem::paint_title(QPainter& painter, const QColor& color) const {
  const double zoom = painter_zoom(painter);
  const bool title_on_left = title_width_ > 0;
  const double indent = kind_ == Kind::group && !title_on_left ? 8.0 : 16.0;
  QRectF box = title_box().adjusted(indent, 0, -8, 0);
  if (collapse_glyph_ != Glyph::none) {
    paint_glyph(painter, collapse_glyph_,
                {box.left() - 8, box.center().y() - (title_on_left ? 15 : 6), 12, 12}, color);
    box.setLeft(box.left() + 8);
  }
  if (!role_.text.isEmpty()) {
    box.setRight(box.right() - role_badge_width(role_));
    paint_role_badge(painter, {box.right() + 4, box.center().y() + 1}, role_, *theme_);
  }
  const int max_pixels = title_on_left ? 26 : kind_ == Kind::domain ? 24 : 16;
  QFont font = font_readable_at_zoom(title_on_left ? FontSize::large : FontSize::body,
                                     FontWeight::bold, zoom, max_pixels);
  const auto text_width = [](const QFont& text_font, const QString& label) {
    return QFontMetricsF(text_font).horizontalAdvance(label);
  };
  while (font.pixelSize() > 14 && text_width(font, labels_.title) > box.width())
    font.setPixelSize(font.pixelSize() - 1);
  const bool shows_caption =
      (kind_ == Kind::domain || has_filled_title()) && !mark_.caption.isEmpty();
  QFont note_font = shows_caption ? font
                                  : font_readable_at_zoom(FontSize::caption, FontWeight::normal,
                                                          zoom, title_on_left ? 17 : 14);
  const QString& note = shows_caption ? mark_.caption : labels_.note;
  const double note_width =
      box.width() - (title_on_left ? 0.0 : text_width(font, labels_.title) + 16);
  const auto min_pixels = static_cast<int>(std::lround(12 * text_growth(painter)));
  note_font.setPixelSize(std::max(note_font.pixelSize(), min_pixels));
  while (note_font.pixelSize() > min_pixels && text_width(note_font, note) > note_width)
    note_font.setPixelSize(note_font.pixelSize() - 1);
  const bool has_note =
      (zoom >= kMinZoomForDetails || shows_caption || title_width_ == box_.width()) &&
      !note.isEmpty() && text_width(note_font, note) <= note_width;
  painter.setPen(color);
  painter.setFont(font);
  paint_elided_text(painter,
                    box.translated(0, title_on_left && has_note ? -0.4 * font.pixelSize() - 3 : 0),
                    labels_.title);
  if (!has_note) return;
  painter.setPen(has_filled_title() ? color : theme_->muted_text);
  painter.setFont(note_font);
  title_on_left
      ? paint_elided_text(painter, box.translated(0, std::min(note_font.pixelSize(), 14)), note)
      : paint_elided_text(painter, box.adjusted(0, 0, -8, 0), note, Qt::AlignRight);
}

void GroupOrDomainItem::paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) {
  const bool is_marked = mark_.style != StatusMark::Style::normal;
  const bool is_group = kind_ == Kind::group;
  const StatusMarkColors colors = mark_colors(mark_.style, *theme_);
  const QColor color = is_marked ? colors.frame : color_.isValid() ? color_ : theme_->border;
  QColor fill = is_group                  ? color
                : nesting_depth_ % 2 == 0 ? theme_->failure_domain_fill
                                          : theme_->panel_background;
  if (is_group) fill.setAlpha(is_marked || color_.isValid() ? 26 : 0);
  if (!is_group && margin_ > 0) fill.setAlpha(170);  // hand-placed domains may overlap
  const bool has_frame = is_group || is_marked;
  painter->setPen(has_frame ? QPen(color, is_marked ? 2.5 : 1.0) : QPen(Qt::NoPen));
  painter->setBrush(fill);
  painter->drawPath(outline());
  if (has_filled_title()) {
    painter->setBrush(colors.background);
    const double radius = is_group ? kGroupCornerRadius : kCornerRadius;
    painter->drawRoundedRect(title_box(), radius, radius);
  }
  if ((option->state & QStyle::State_Selected) != 0) paint_selection_ring(*painter, box_, *theme_);
  if (painter_zoom(*painter) < kMinZoomForText) return;
  const bool uses_accent_color =
      mark_.style != StatusMark::Style::low_share && (is_marked || color_.isValid());
  paint_title(*painter, has_filled_title()  ? colors.text
                        : uses_accent_color ? color
                        : is_group          ? theme_->text
                                            : theme_->muted_text);
  if (!is_group || mark_.caption.isEmpty() || has_filled_title()) return;
  // Show the group's status on its bottom border, clear of the outgoing arrow.
  const double half_width = badge_size(mark_.caption, painter_zoom(*painter)).width() / 2;
  const double x = title_width_ > 0 ? box_.left() + 12 + half_width : box_.center().x();
  paint_badge(*painter, {x, box_.bottom() + 2}, mark_.caption, color, theme_->panel_background);
}

}  // namespace nines::gui
