// Diagram: the graphics scene of a topology, shared by the editor, results and lessons. It uses an
// automatic table layout, or a free layout if the file gives positions. Start here; items.hpp
// declares the items, and diagram_view.hpp adds zooming and panning.
#pragma once

#include <map>
#include <memory>
#include <set>

#include <QGraphicsScene>

#include "gui/diagram/items.hpp"
#include "topologies/editing/operations/positions.hpp"

namespace nines::gui {

class Diagram : public QGraphicsScene {
  Q_OBJECT
 public:
  enum class GroupColorMode : unsigned char { distinct, neutral };
  explicit Diagram(GroupColorMode group_colors = GroupColorMode::distinct,
                   QObject* parent = nullptr);
  ~Diagram() override;

  void set_content(DiagramContent content);
  void set_theme(const Theme& theme);
  enum class RequestArrows : unsigned char { shown, hidden };
  void set_look(GroupColorMode group_colors, RequestArrows request_arrows);
  const Theme& theme() const { return *theme_; }
  const Topology& topology() const { return *content_.topology; }
  bool is_table_layout() const { return content_.positions.empty(); }
  /// Returns the layout. It has no rows or columns if the file gives positions.
  const TableLayout& table_layout() const { return table_layout_; }

  ComponentItem* find_component_item(const QString& name) const;
  /// Returns null for a link, a stream or a domain.
  ComponentItem* item_of_component(std::size_t component) const {
    return items_by_component_[component];
  }
  const std::map<QString, ComponentItem*>& component_items() const {
    return component_items_by_name_;
  }
  const std::multimap<QString, EdgeItem*>& edges() const { return edges_; }
  const std::map<QString, GroupOrDomainItem*>& area_items() const { return area_items_; }

  /// Expands or collapses a row or column. Expanding a row collapses the other rows.
  void toggle_expanded(const QString& key);
  /// If the component `name` is drawn collapsed with similar ones, expands them.
  void expand_stack_containing(const QString& name);
  void collapse_all() { expanded_row_and_column_keys_.clear(); }

  /// Returns the names of the selected components, edges, groups and domains ("domain:rack-a").
  QStringList selected_names() const;
  void select(const QStringList& names);
  std::vector<ComponentItem*> selected_components() const;

  /// Turns the streams, and moves the roles and guests, until `clear_marks` or the next rebuild.
  void show_state(DiagramState state);
  /// Shows a state or downtime share on the element `name`, until the next rebuild.
  void set_status_mark(const QString& name, const StatusMark& mark);
  /// Labels each link that can fail with its name and its first domain.
  void label_links();
  /// Shows a large `value` and its `label` to the right of a table row.
  void add_table_row_annotation(std::size_t row, const QString& value, const QString& label);
  /// Draws a thick labelled line between two components, until `clear_marks`.
  void add_labelled_line(const QString& from, const QString& to, const QString& label);
  void clear_marks();
  QRectF content_rect() const;
  /// Returns the topmost of the items with the most severe mark; an empty box if none is marked.
  QRectF box_of_worst_mark() const;
  /// Paints the diagram centred in `box`, scaled to fit but by no more than `max_scale`. Omits the
  /// key if it would be too small to read.
  void paint_into(QPainter& painter, const QRectF& box, double max_scale);

 Q_SIGNALS:
  void selection_changed(const QStringList& names);
  /// Emitted after all items were recreated. Status marks are lost and must be set again.
  void rebuilt();

 protected:
  void drawBackground(QPainter* painter, const QRectF& rect) override;
  void rebuild();

  /// Results keep the network above the table, because their notes stand beside each row.
  NetworkPlace network_place_ = NetworkPlace::above_table;

 private:
  ComponentItem* add_component_item(std::size_t component, const Box& box);
  void add_cards();
  void add_edge(EdgeItem* edge);
  void add_key();
  void update_items_from_state();
  void update_stream_items();
  void update_chips();
  void follow_moved_card(std::size_t card, const ComponentItem& item);
  PaintedChip painted_chip(const Chip& chip) const;
  QColor color_of_group(std::optional<std::size_t> group) const;
  QRectF content_rect_without_key() const;
  GroupOrDomainItem* add_group_area(std::size_t group);
  GroupOrDomainItem* add_domain_area(std::size_t domain, const QString& title,
                                     const std::vector<std::size_t>& members);
  void build_table_layout();
  void add_table_edges();
  void build_free_layout();
  void select_items_by_name(const QStringList& names);
  void add_overlay(CallbackPaintedItem* item, double z);

  GroupColorMode group_color_mode_;
  RequestArrows request_arrows_ = RequestArrows::shown;
  const Theme* theme_ = &light_theme();
  DiagramContent content_;
  DiagramState starting_state_;
  TableLayout table_layout_;
  std::set<std::string> expanded_row_and_column_keys_;
  std::map<QString, std::size_t> color_index_by_group_;  ///< stable while the group exists
  std::vector<ComponentItem*> items_by_component_;
  std::map<QString, ComponentItem*> component_items_by_name_;
  std::multimap<QString, EdgeItem*> edges_;
  std::map<QString, EdgeItem*> stream_items_;  ///< those of `edges_` that are streams
  std::map<QString, GroupOrDomainItem*> area_items_;
  std::map<QString, QString> area_name_by_shard_or_domain_;  ///< many-to-one
  std::map<QString, std::map<QString, StatusMark>> shard_and_domain_marks_by_area_;
  std::vector<CallbackPaintedItem*> overlays_;
  bool suppresses_selection_signal_ = false;
};

/// Returns a short text such as "2 of 4 needed" or "1 active, 1 standby".
QString describe_redundancy(const TopologyGroup& group);
/// Returns the icon of the component's kind, except that a database server gets the storage icon.
QString component_icon_name(const Topology& topology, std::size_t component);

}  // namespace nines::gui
