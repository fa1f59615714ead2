// The editable diagram of the design page. `CanvasScene` redraws when the document changes, and
// `CanvasView` turns mouse, key and drop events into undo commands. The rest of this folder is the
// palette of components and the bar that suggests the next step.
#pragma once

#include <functional>
#include <map>

#include <QLineEdit>

#include "gui/diagram/diagram_view.hpp"
#include "gui/document/document.hpp"

namespace nines::gui {

/// A diagram that is rebuilt whenever the document changes in a visible way.
class CanvasScene final : public Diagram {
  Q_OBJECT
 public:
  explicit CanvasScene(Document& document, QObject* parent = nullptr);

 private:
  void on_document_changed();
  void mark_problems();

  Document& document_;
  std::string signature_;  ///< text of everything the diagram shows, to skip needless redraws
};

/// The view that edits a `CanvasScene`: drag and drop, keyboard commands and link tools.
class CanvasView final : public DiagramView {
  Q_OBJECT
 public:
  enum class Tool : unsigned char { select, link, stream };

  CanvasView(Document& document, CanvasScene& scene, QWidget* parent = nullptr);

  void set_tool(Tool tool);
  Tool tool() const { return tool_; }
  /// The canvas is read-only during playback.
  void set_read_only(bool read_only);
  bool is_read_only() const { return read_only_; }

  /// Adds a component, template or rack as one undo command, and returns its name ("" on failure).
  /// Without `scene_pos`, a free layout puts it near the centre of the view.
  QString add_from_palette(const QString& kind, std::optional<QPointF> scene_pos = {});
  void edit_name_inline(const QString& name);
  void remove_selected();
  void copy_selected();
  void cut_selected();
  void paste();
  void duplicate_selected();
  void select_all();
  enum class Alignment : unsigned char { left, right, top, bottom, row, column };
  void align(Alignment alignment);
  void switch_to_table_layout();
  /// Gives each component an explicit position, so that it can be dragged anywhere.
  void switch_to_free_layout();
  void clone_selected();
  void group_selected(const QString& policy);
  void put_selection_in_rack();
  void link_selected();
  void add_service_from_selection();

  static constexpr double kGridStep = 10.0;
  static constexpr const char* kMimeType = "application/x-nines-kind";
  /// Marks a palette entry as a template (a ready-made group) rather than a component kind.
  static constexpr const char* kTemplatePrefix = "part:";
  static constexpr const char* kRackKind = "rack";

 Q_SIGNALS:
  void tool_changed();
  void context_menu_requested(const QString& name, QPoint global_pos);
  void status_message(const QString& message);

 protected:
  void keyPressEvent(QKeyEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dragMoveEvent(QDragMoveEvent* event) override;
  void dropEvent(QDropEvent* event) override;
  void drawForeground(QPainter* painter, const QRectF& rect) override;

 private:
  ComponentItem* component_at(QPoint position) const;
  /// Returns the components that a link at `position` would attach to: one, a stack or a group.
  QStringList link_ends_at(QPoint position) const;
  /// Returns true on the border of a component or group, where a drag starts a link.
  bool is_link_handle_at(QPoint position) const;
  QString add_template(const QString& template_name, std::optional<QPointF> scene_pos);
  QString add_rack(std::optional<QPointF> scene_pos);
  QString add_single_component(const QString& kind, std::optional<QPointF> scene_pos);
  QPointF find_free_position();
  /// Returns the innermost area of that kind at `scene_pos`, or null.
  const AreaItem* area_at(QPointF scene_pos, AreaItem::Kind kind) const;
  /// Moves the selected components into the domain and group where they were dropped.
  void drop_in_table(const ComponentItem& dragged, QPointF from);
  void begin_link(QPoint position);
  void end_link(QPoint position);
  std::map<std::string, Position> positions_of_selected() const;
  std::map<std::string, Position> auto_placed_positions() const;
  /// Runs `add_to_document` as one undo command, after pinning the auto-placed components.
  bool add_components(const QString& description,
                      const std::function<bool(DocumentEdit&)>& add_to_document);
  void save_moved_positions(const QString& description, const QString& merge_key = {});
  void connect_components(const QStringList& from, const QStringList& to);
  void link_replicas(const QStringList& linked_names);
  std::vector<std::string> selected_names() const;

  Document& document_;
  CanvasScene& scene_;
  Tool tool_ = Tool::select;
  bool read_only_ = false;
  QStringList link_sources_;
  QLineEdit* name_editor_ = nullptr;
  QGraphicsLineItem* link_preview_ = nullptr;
  QPoint press_pos_;
  std::map<QString, QPointF> positions_before_drag_;

 Q_SIGNALS:
  void rename_requested(const QString& name);
  void name_edited(const QString& name, const QString& new_name);
};

}  // namespace nines::gui
