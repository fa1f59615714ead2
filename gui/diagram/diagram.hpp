// Diagram: the graphics scene of a topology, shared by the editor, results and lessons. It uses an
// automatic table layout, or a free layout if the file gives positions. Start here; items.hpp
// declares the items, and diagram_view.hpp adds zooming and panning.
#pragma once

#include <map>
#include <memory>
#include <set>

#include <QGraphicsScene>

#include "gui/diagram/items.hpp"
#include "gui/editing/positions.hpp"

namespace nines::gui {

class Diagram : public QGraphicsScene {
  Q_OBJECT
 public:
  enum class GroupColors : unsigned char { distinct, neutral };
  explicit Diagram(GroupColors group_colors = GroupColors::distinct, QObject* parent = nullptr);
  ~Diagram() override;

  void set_content(DiagramContent content);
  void set_theme(const Theme& theme);
  const Theme& theme() const { return *theme_; }
  const Topology& topology() const { return *content_.topology; }
  bool is_table_layout() const { return content_.positions.empty(); }
  /// Returns the table layout, which is empty in a free layout.
  const TableLayout& table_layout() const { return table_layout_; }

  ComponentItem* component(const QString& name) const;
  const std::map<QString, ComponentItem*>& components() const { return components_; }
  const std::multimap<QString, EdgeItem*>& edges() const { return edges_; }
  const std::map<QString, AreaItem*>& areas() const { return areas_; }

  /// Expands or collapses a row or column. Expanding a row collapses the other rows.
  void toggle_expanded(const QString& key);
  /// Expands the stack that hides the component `name`, if any.
  void reveal(const QString& name);
  void collapse_all() { expanded_keys_.clear(); }

  /// Returns the names of the selected components, edges, groups and domains ("domain:rack-a").
  QStringList selected_names() const;
  void select(const QStringList& names);
  std::vector<ComponentItem*> selected_components() const;

  /// Shows a state or downtime share on the element `name`, until the next rebuild.
  void set_mark(const QString& name, const Mark& mark);
  void set_traffic(const QString& link, double share, const QString& text);
  /// Labels each link that can fail with its name and its first domain.
  void label_links();
  /// Shows a large `value` and its `label` to the right of a table row.
  void add_row_note(std::size_t row, const QString& value, const QString& label);
  /// Draws a thick labelled line between two components.
  void add_connector(const QString& from, const QString& to, const QString& label);
  void clear_marks();
  QRectF content_rect() const;
  /// Paints the diagram centred in `box`, scaled to fit but by no more than `max_scale`.
  void paint_into(QPainter& painter, const QRectF& box, double max_scale);

 Q_SIGNALS:
  void selection_changed(const QStringList& names);
  /// Emitted after all items were recreated. Marks are lost and must be set again.
  void rebuilt();

 protected:
  void drawBackground(QPainter* painter, const QRectF& rect) override;
  void rebuild();

 private:
  ComponentItem* add_component(std::size_t component, double width, QPointF position);
  void add_edge(EdgeItem* edge, const Connection& connection);
  AreaItem* add_group(std::size_t group);
  AreaItem* add_domain(std::size_t domain, const QString& title,
                       const std::vector<std::size_t>& members);
  void build_table_layout();
  void build_free_layout();
  void set_selected(const QStringList& names);
  void add_overlay(OverlayItem* item, double z);

  GroupColors group_colors_;
  const Theme* theme_ = &light_theme();
  DiagramContent content_;
  TableLayout table_layout_;
  std::set<std::string> expanded_keys_;
  std::map<QString, std::size_t> color_index_by_group_;  ///< stable while the group exists
  std::vector<ComponentItem*> items_by_component_;
  std::map<QString, ComponentItem*> components_;
  std::multimap<QString, EdgeItem*> edges_;
  std::map<QString, AreaItem*> areas_;
  std::map<QString, QString> shared_area_by_name_;  ///< shard or collapsed domain -> its area
  std::map<QString, std::map<QString, Mark>> shared_area_marks_;  ///< marks by area, then by name
  std::vector<OverlayItem*> overlays_;
  bool is_updating_ = false;
};

/// Returns a short text such as "2 of 4 needed" or "1 active, 1 standby".
QString describe_redundancy(const TopologyGroup& group);
/// Returns the icon of the component's kind, except that a database server gets the storage icon.
QString component_icon_name(const Topology& topology, std::size_t component);

}  // namespace nines::gui
