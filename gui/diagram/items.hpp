// The graphics items of a diagram: components, edges, areas (groups and domains) and overlays.
#pragma once

#include <functional>
#include <vector>

#include <QGraphicsItem>

#include "gui/style/glyphs.hpp"
#include "gui/style/theme.hpp"
#include "topologies/layout/table_layout.hpp"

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
/// Returns a font enlarged so that at `zoom` it is at least caption size, up to `max_pixels`.
QFont font_readable_at_zoom(FontSize size, FontWeight weight, double zoom, int max_pixels);
/// Paints `label` on a filled shape with round ends.
void paint_badge(QPainter& painter, QPointF centre, const QString& label, const QColor& background,
                 const QColor& text_color);
QSizeF badge_size(const QString& label, double zoom);
void paint_selection_ring(QPainter& painter, const QRectF& box, const Theme& theme);
void paint_elided_text(QPainter& painter, const QRectF& box, const QString& label,
                       Qt::Alignment align = Qt::AlignLeft);
inline QRectF to_qrect(const Box& box) { return {box.x, box.y, box.width, box.height}; }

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
  QRectF box() const { return {-width_ / 2, -kCardHeight / 2, width_, kCardHeight}; }
  /// Returns true near the edge of the component's box, where a drag starts a link.
  bool is_on_border(QPointF local_pos) const;

  /// The geometry of these edges and areas is updated when this item moves.
  std::vector<EdgeItem*> attached_edges;
  std::vector<GroupOrDomainItem*> enclosing_areas;

  QRectF boundingRect() const override { return box().adjusted(-6, -10, 10, 6); }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 protected:
  QVariant itemChange(GraphicsItemChange change, const QVariant& value) override;
  void hoverMoveEvent(QGraphicsSceneHoverEvent* event) override;

 private:
  StatusMark worst_mark_in_stack() const;
  void paint_label(QPainter& painter, const StatusMark& mark, const QColor& color) const;
  void update_tooltip();

  QString name_;
  QString kind_;
  QString icon_name_;
  QString label_;
  double width_;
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
  /// Sets the traffic as a share (0 to 1) of the busiest edge, and its label.
  void set_relative_traffic(double share, const QString& text);
  /// Flags a replication edge that has no network path even when all components are up.
  void set_unreachable(const QString& reason);
  bool is_unreachable() const { return is_unreachable_; }
  void update_geometry();

  QRectF boundingRect() const override { return bounds_; }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 private:
  bool is_drawn() const;
  void set_route(QPolygonF route);
  QLineF longest_segment() const;
  void paint_caption(QPainter& painter, const QColor& color) const;

  QString name_;
  Kind kind_;
  ComponentItem* from_ = nullptr;
  ComponentItem* to_ = nullptr;
  const Theme* theme_;
  StatusMark mark_;
  bool is_hidden_as_duplicate_ = false;
  bool is_unreachable_ = false;
  double relative_traffic_ = 0.0;
  QString traffic_text_;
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
  QPainterPath contour_around_members() const;
  const QPainterPath& outline() const;
  void paint_title(QPainter& painter, const QColor& color) const;

  QString name_;
  Labels labels_;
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
