// The graphics items of a diagram: components, edges, areas (groups and domains) and overlays.
#pragma once

#include <functional>
#include <vector>

#include <QGraphicsItem>

#include "gui/style/glyphs.hpp"
#include "gui/style/theme.hpp"
#include "topologies/layout/table_layout.hpp"

namespace nines::gui {

/// A state or downtime share shown on an item. A sign or caption backs up its colour.
struct Mark {
  /// In ascending order of severity: a stack shows the highest style among its components.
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
  bool operator==(const Mark&) const = default;
};
/// Returns the style for a level of downtime share, an index (0 to 3) into `Theme::shares`.
Mark::Style style_for_share_level(std::size_t level);

struct MarkColors {
  QColor background;
  QColor text;
  QColor frame;
  Glyph sign = Glyph::none;
};
MarkColors mark_colors(Mark::Style style, const Theme& theme);

/// Below this zoom, icons, notes and edge captions are hidden, and only names remain.
inline constexpr double kMinDetailZoom = 0.7;
inline constexpr double kMinTextZoom = 0.3;
double painter_zoom(const QPainter& painter);
/// Returns a font enlarged to stay as legible as a note at `zoom`, up to `max_pixels` scene pixels.
QFont readable_font(FontSize size, FontWeight weight, double zoom, int max_pixels);
/// Paints `label` on a filled shape with round ends.
void paint_pill(QPainter& painter, QPointF centre, const QString& label, const QColor& background,
                const QColor& text_color);
QSizeF pill_size(const QString& label, double zoom);
void paint_selection_ring(QPainter& painter, const QRectF& box, const Theme& theme);
void paint_elided_text(QPainter& painter, const QRectF& box, const QString& label,
                       Qt::Alignment align = Qt::AlignLeft);
inline QRectF to_qrect(const Box& box) { return {box.x, box.y, box.width, box.height}; }

class EdgeItem;
class AreaItem;

class ComponentItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 1 };
  ComponentItem(QString name, QString kind, QString icon_name, double width, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  const QString& kind() const { return kind_; }
  void set_mark(const Mark& mark);
  const Mark& mark() const { return mark_; }
  void set_problem(const QString& text);
  /// Draws this item as a stack of `items`, which include it, and hides the others.
  void set_stack(const QString& name, std::vector<ComponentItem*> items);
  /// Returns the items of the stack that this item tops, or only this item.
  const std::vector<ComponentItem*>& stacked_items() const { return stacked_items_; }
  /// Returns the visible item of this item's stack, or this item if it is not stacked.
  ComponentItem* stack_top() const { return stack_top_; }
  QRectF box() const { return {-width_ / 2, -kCardHeight / 2, width_, kCardHeight}; }
  /// Returns true near the edge of the card, where a drag starts a link.
  bool is_on_border(QPointF local_pos) const;

  /// Attached edges and surrounding areas, which are updated when this item moves.
  std::vector<EdgeItem*> edges;
  std::vector<AreaItem*> areas;

  QRectF boundingRect() const override { return box().adjusted(-6, -10, 10, 6); }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 protected:
  QVariant itemChange(GraphicsItemChange change, const QVariant& value) override;
  void hoverMoveEvent(QGraphicsSceneHoverEvent* event) override;

 private:
  Mark effective_mark() const;
  void paint_label(QPainter& painter, const Mark& mark, const QColor& color) const;
  void update_tooltip();

  QString name_;
  QString kind_;
  QString icon_name_;
  QString label_;
  double width_;
  const Theme* theme_;
  Mark mark_;
  QString problem_;
  std::vector<ComponentItem*> stacked_items_{this};
  ComponentItem* stack_top_ = this;
};

class EdgeItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 2 };
  using Kind = Connection::Kind;
  /// Creates a straight edge that follows its two components, for a free layout.
  EdgeItem(QString name, Kind kind, ComponentItem* from, ComponentItem* to, const Theme* theme);
  /// Creates an edge with a fixed route, for a table layout.
  EdgeItem(QString name, Kind kind, const Polyline& route, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  Kind kind() const { return kind_; }
  /// Hides the edge unless it is selected, marked or broken, because another edge represents it.
  void set_implied();
  void set_mark(const Mark& mark);
  const Mark& mark() const { return mark_; }
  /// Sets the traffic as a share (0 to 1) of the busiest edge, and its label.
  void set_traffic(double share, const QString& text);
  /// Flags an edge that carries nothing even when all components are up.
  void set_broken(const QString& reason);
  bool is_broken() const { return is_broken_; }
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
  Mark mark_;
  bool is_implied_ = false;
  bool is_broken_ = false;
  double traffic_share_ = 0.0;
  QString traffic_text_;
  QPolygonF route_;
  QRectF bounds_;
};

/// A domain or group: a column or row in a table layout, or a frame around its members.
class AreaItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 3 };
  enum class Kind : unsigned char { domain, group };
  struct Labels {
    QString title;
    QString note = {};  ///< e.g. "2 of 4 needed" or "never fails"
  };
  AreaItem(QString name, Labels labels, Kind kind, QColor color, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  Kind kind() const { return kind_; }
  void set_mark(const Mark& mark);
  const Mark& mark() const { return mark_; }
  /// `title_width` is the width of a title on the left; 0 puts the title at the top.
  void set_table_box(const QRectF& box, double title_width, std::size_t depth);
  /// Makes the area follow its members at a distance of `margin`, for a free layout.
  void surround_members(int margin);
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
  QPainterPath bubble_outline() const;
  const QPainterPath& outline() const;
  void paint_title(QPainter& painter, const QColor& color) const;

  QString name_;
  Labels labels_;
  Kind kind_;
  QColor color_;  ///< invalid: use neutral colours
  const Theme* theme_;
  int margin_ = 0;
  double title_width_ = 0.0;
  std::size_t depth_ = 0;
  QString collapse_key_;
  Glyph collapse_sign_ = Glyph::none;
  Mark mark_;
  QRectF box_;
  mutable QPainterPath outline_;  ///< cache; empty until `outline()` computes it
};

/// A non-interactive item painted by a callback, such as a row's note or a connector.
class OverlayItem final : public QGraphicsItem {
 public:
  OverlayItem(const QRectF& box, std::function<void(QPainter&)> paint)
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
