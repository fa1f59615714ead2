// The graphics items of a diagram: components, edges, areas (groups and domains) and overlays.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include <QGraphicsItem>

#include "gui/style/glyphs.hpp"
#include "gui/style/painted_page.hpp"
#include "gui/style/theme.hpp"
#include "topologies/layout/table_layout.hpp"

namespace nines::report {
class Localiser;
}

namespace nines::gui {

/// A status or share of downtime shown on a diagram item: a colour, plus a glyph or caption.
struct StatusMark {
  /// In ascending order of severity: components collapsed into one box show their highest style.
  enum class Style : unsigned char {
    normal,
    absent,     ///< the component does not currently exist, e.g. it is scaled in
    low_share,  ///< 1 to 10 % of the downtime; `medium_share` is up to 50 %, `high_share` above
    medium_share,
    high_share,
    out_of_service,
    failing_over,
    warning,
    down,
  };
  Style style = Style::normal;
  QString caption = {};
  QString tooltip = {};
  bool operator==(const StatusMark&) const = default;
};
/// Returns the heat-map style for `level`, an index (0 to 3) into `Theme::heat_scale`.
StatusMark::Style style_for_heat_level(std::size_t level);

struct StatusMarkColors {
  QColor background;
  QColor text;
  QColor frame;
  Glyph status_glyph = Glyph::none;
};
StatusMarkColors mark_colors(StatusMark::Style style, const Theme& theme);

/// Below this zoom, icons, notes and edge captions are hidden, and only names remain.
inline constexpr double kMinZoomForDetails = 0.7;
inline constexpr double kMinZoomForText = 0.3;
double painter_zoom(const QPainter& painter);
/// Returns the factor by which a caption must grow so that a zoomed-out view shows it at its size.
double text_growth(const QPainter& painter);
/// Labels and the key grow up to this factor, and are left out beyond it.
inline constexpr double kMaxTextGrowth = 1.5;
/// Returns a font enlarged so that at `zoom` it is at least caption size, up to `max_pixels`.
QFont font_readable_at_zoom(FontSize size, FontWeight weight, double zoom, int max_pixels);
/// Paints `label` on a filled shape with round ends.
void paint_badge(QPainter& painter, QPointF centre, const QString& label, const QColor& background,
                 const QColor& text_color);
QSizeF badge_size(const QString& label, double zoom);
void paint_selection_ring(QPainter& painter, const QRectF& box, const Theme& theme);
/// In a view, enlarges text that would be smaller than a caption, or omits it for lack of room.
void paint_elided_text(QPainter& painter, const QRectF& box, const QString& label,
                       Qt::Alignment align = Qt::AlignLeft);
/// Returns the localiser for the UI language.
report::Localiser diagram_localiser();

/// The role of a group's member, such as "primary", as a badge.
struct RoleBadge {
  QString text = {};
  bool is_leading = false;  ///< the badge is filled
  QColor color = {};
  bool operator==(const RoleBadge&) const = default;
};
double role_badge_width(const RoleBadge& badge);
/// Paints `badge` with the middle of its left edge at `left`.
void paint_role_badge(QPainter& painter, QPointF left, const RoleBadge& badge, const Theme& theme);
/// Returns "20 writes lost".
QString describe_lost_writes(double count);

struct PaintedChip {
  QRectF box = {};
  QString text = {};
  Chip::Kind kind = Chip::Kind::guest;
  QColor color = {};
  double gauge_share = 0.0;
  bool operator==(const PaintedChip&) const = default;
};
void paint_chip(QPainter& painter, const PaintedChip& chip, StatusMark::Style style,
                const Theme& theme);
/// Paints `line` as the arrow of a stream with `label`, for the key.
void paint_stream_sample(QPainter& painter, const QLineF& line, const StreamLabel& label,
                         const Theme& theme);

class EdgeItem;
class GroupOrDomainItem;

class ComponentItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 1 };
  ComponentItem(QString name, QString kind, QString icon_name, double width, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  const QString& kind() const { return kind_; }
  void set_mark(const StatusMark& mark);
  const StatusMark& mark() const { return mark_; }
  void set_diagnostic_text(const QString& text);
  /// Draws this item as a pile of boxes that stands for `items` (itself included); hides the rest.
  void collapse_into_stack(const QString& name, std::vector<ComponentItem*> items);
  /// Returns the items collapsed into this one, itself included.
  const std::vector<ComponentItem*>& stacked_items() const { return stacked_items_; }
  /// Returns the visible item into which this one is collapsed, or this item if it is not.
  ComponentItem* visible_item_of_stack() const { return visible_item_of_stack_; }
  QRectF box() const { return {{-size_.width() / 2, -size_.height() / 2}, size_}; }
  void set_role(const RoleBadge& role);
  const RoleBadge& role() const { return role_; }
  /// Sets the number of writes that this component acknowledged and that were then lost.
  void set_lost_writes(double count);
  double lost_writes() const { return lost_writes_; }
  /// Draws the component dashed while it has no mark, because autoscaling has not added it.
  void set_absent(bool is_absent);
  /// Makes the card `height` tall, with its name at the top if it `has_chips`.
  void set_card_height(double height, bool has_chips);
  /// Sets the chips that the card paints, in its own coordinates, and the items that move with it.
  void set_chips(std::vector<PaintedChip> chips, std::vector<ComponentItem*> guests);
  const std::vector<PaintedChip>& painted_chips() const { return painted_chips_; }
  /// Draws the component as `chip`, whose box is in scene coordinates, instead of as a card.
  void show_as_chip(const PaintedChip& chip);
  bool is_chip() const { return chip_.has_value(); }
  /// Returns true near the edge of the component's box, where a drag starts a link.
  bool is_on_border(QPointF local_pos) const;

  /// The geometry of these edges and areas is updated when this item moves.
  std::vector<EdgeItem*> attached_edges;
  std::vector<GroupOrDomainItem*> enclosing_areas;
  std::function<void()> on_moved;

  QRectF boundingRect() const override { return box().adjusted(-6, -10, 14, 14); }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 protected:
  QVariant itemChange(GraphicsItemChange change, const QVariant& value) override;
  void hoverMoveEvent(QGraphicsSceneHoverEvent* event) override;

 private:
  StatusMark worst_mark_in_stack() const;
  void paint_label(QPainter& painter, const StatusMark& mark, const QColor& color) const;
  void paint_badges(QPainter& painter) const;
  void update_tooltip();

  QString name_;
  QString kind_;
  QString icon_name_;
  QString label_;
  QSizeF size_;
  bool has_chips_ = false;
  bool is_absent_ = false;
  RoleBadge role_;
  double lost_writes_ = 0.0;
  std::optional<PaintedChip> chip_;
  std::vector<PaintedChip> painted_chips_;
  std::vector<ComponentItem*> guests_;
  const Theme* theme_;
  StatusMark mark_;
  QString diagnostic_text_;
  std::vector<ComponentItem*> stacked_items_{this};
  ComponentItem* visible_item_of_stack_ = this;
};

class EdgeItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 2 };
  using Kind = DiagramConnection::Kind;
  /// Creates a straight edge that follows its two components when the user moves them.
  EdgeItem(QString name, Kind kind, ComponentItem* from, ComponentItem* to, const Theme* theme);
  /// Creates an edge with a fixed route, for a table layout.
  EdgeItem(QString name, Kind kind, const Polyline& route, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  Kind kind() const { return kind_; }
  /// Hides the edge unless it is selected, marked or broken, because another edge represents it.
  void hide_as_duplicate();
  void set_mark(const StatusMark& mark);
  const StatusMark& mark() const { return mark_; }
  void set_label(const QString& label);
  /// Makes this edge the arrow of a replication stream. `note` is shown while it has no caption.
  void set_stream(const StreamArrow& arrow, const QString& label, const QString& note);
  const StreamArrow& stream_arrow() const { return stream_arrow_; }
  const QString& stream_label() const { return stream_label_; }
  /// Flags a replication edge that has no network path even when all components are up.
  void set_unreachable(const QString& reason);
  bool is_unreachable() const { return !unreachable_reason_.isEmpty(); }
  void update_geometry();
  /// Returns the distance of the route from a point in the scene, even if the edge is hidden.
  double distance_to(QPointF point) const;
  bool is_hidden_as_duplicate() const { return is_hidden_as_duplicate_; }
  bool is_drawn() const;
  const QPolygonF& route() const { return route_; }

  QRectF boundingRect() const override { return bounds_; }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 private:
  void set_route(QPolygonF route);
  QLineF longest_segment() const;
  void paint_caption(QPainter& painter, const QColor& color) const;
  void paint_stream_label(QPainter& painter, const QColor& color) const;
  void update_tooltip();

  QString name_;
  Kind kind_;
  ComponentItem* from_ = nullptr;
  ComponentItem* to_ = nullptr;
  const Theme* theme_;
  StatusMark mark_;
  bool is_hidden_as_duplicate_ = false;
  QString label_;
  QString unreachable_reason_;
  StreamArrow stream_arrow_;
  QString stream_label_;
  QString stream_note_;
  QPolygonF route_;
  QRectF bounds_;
};

/// A domain or group: a column or row in a table layout, or a frame around its members.
class GroupOrDomainItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 3 };
  enum class Kind : unsigned char { domain, group };
  struct Labels {
    QString title;
    QString note = {};  ///< e.g. "2 of 4 needed" or "never fails"
  };
  GroupOrDomainItem(QString name, Labels labels, Kind kind, QColor color, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  Kind kind() const { return kind_; }
  void set_mark(const StatusMark& mark);
  const StatusMark& mark() const { return mark_; }
  /// Sets the role that this nested group has in the group around it.
  void set_role(const RoleBadge& role);
  /// `title_width` is the width of a title on the left; 0 puts the title at the top.
  void set_table_layout_geometry(const QRectF& box, double title_width, std::size_t depth);
  /// Makes the area a frame, `margin` pixels around its members, that follows them as they move.
  void use_frame_around_members(int margin);
  /// Sets the key that a click on the title passes to `Diagram::toggle_expanded`.
  void set_collapse_key(const QString& key, Glyph sign);
  const QString& collapse_key() const { return collapse_key_; }
  void update_geometry();
  const QRectF& box() const { return box_; }
  QRectF title_box() const;

  std::vector<ComponentItem*> members;

  /// Includes space for a caption on the bottom border.
  QRectF boundingRect() const override {
    return box_.adjusted(margin_ > 0 ? -60 : -6, -6, margin_ > 0 ? 60 : 6, 18);
  }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 private:
  /// A marked domain or box is filled like a marked component, so that it is as prominent.
  bool has_filled_title() const {
    return mark_.style != StatusMark::Style::normal &&
           (kind_ == Kind::domain || title_width_ == box_.width());
  }
  QPainterPath contour_around_members() const;
  const QPainterPath& outline() const;
  void paint_title(QPainter& painter, const QColor& color) const;

  QString name_;
  Labels labels_;
  RoleBadge role_;
  Kind kind_;
  QColor color_;  ///< invalid: use neutral colours
  const Theme* theme_;
  int margin_ = 0;
  double title_width_ = 0.0;
  std::size_t nesting_depth_ = 0;
  QString collapse_key_;
  Glyph collapse_glyph_ = Glyph::none;
  StatusMark mark_;
  QRectF box_;
  mutable QPainterPath outline_;  ///< cache; empty until `outline()` computes it
};

/// A non-interactive item painted by a callback, such as an annotation or a labelled line.
class CallbackPaintedItem final : public QGraphicsItem {
 public:
  CallbackPaintedItem(const QRectF& box, std::function<void(QPainter&)> paint)
      : box_(box), paint_(std::move(paint)) {
    setAcceptedMouseButtons(Qt::NoButton);
  }
  QRectF boundingRect() const override { return box_; }
  QPainterPath shape() const override { return {}; }
  void paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) override {
    paint_(*painter);
  }

 private:
  QRectF box_;
  std::function<void(QPainter&)> paint_;
};

}  // namespace nines::gui
