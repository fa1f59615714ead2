// The editable diagram of the design page. `CanvasScene` redraws when the document changes, and
// `CanvasView` turns mouse, key and drop events into undo commands. The rest of this folder is the
// palette of components and the bar that suggests the next step.
#pragma once

#include <functional>
#include <map>

#include <QLineEdit>

#include "gui/diagram/diagram_view.hpp"
#include "gui/document/document.hpp"
#include "gui/document/relation_picker.hpp"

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
  std::string drawn_content_signature_;  ///< the diagram is redrawn only when this changes
};

/// The view that edits a `CanvasScene`: drag and drop, keyboard commands and link tools.
class CanvasView final : public DiagramView {
  Q_OBJECT
 public:
  enum class Tool : unsigned char { select, link, stream };

  CanvasView(Document& document, CanvasScene& scene, RelationPicker& relation_picker);

  void set_tool(Tool tool);
  Tool tool() const { return tool_; }
  /// The canvas is read-only during Break it.
  void set_read_only(bool read_only);
  bool is_read_only() const { return read_only_; }

  /// Adds a component, template or domain as one undo command. Returns its name ("" on failure).
  /// Without `scene_pos`, a free layout puts it near the centre of the view.
  QString add_palette_entry_to_design(const QString& kind, std::optional<QPointF> scene_pos = {});
  void edit_name_inline(const QString& name);
  void remove_selected();
  void copy_selected();
  void cut_selected();
  void paste();
  void duplicate_selected();
  void select_all();
  enum class Alignment : unsigned char { left, right, top, bottom, row, column };
  void align_selected(Alignment alignment);
  void switch_to_table_layout();
  /// Gives each component an explicit position, so that it can be dragged anywhere.
  void switch_to_free_layout();
  void clone_selected_for_redundancy();
  /// While this returns true, a clone changes no setting of its group. Lessons need that, because
  /// their exercises are graded with the settings that they give.
  std::function<bool()> keeps_group_settings = [] { return false; };
  void group_selected(const QString& policy);
  void put_selection_in_rack();
  void link_selected_to_hub();
  void add_service_from_selection();
  /// Lets the user choose what the selection gets a relation of `kind` to.
  void relate_selected(RelationEdit::Kind kind);

  static constexpr double kGridStep = 10.0;
  static constexpr const char* kPaletteDragMimeType = "application/x-nines-kind";
  /// Marks a palette entry as a template (a ready-made group) rather than a component kind.
  static constexpr const char* kPaletteTemplatePrefix = "part:";
  static constexpr const char* kPaletteRackEntry = "rack";
  static constexpr const char* kPaletteUpsEntry = "ups";
  static constexpr const char* kPaletteDataCentreEntry = "data_centre";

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
  /// Returns what a line that is dragged to `position` ends at: components, a group or a domain.
  ElementNames elements_at(QPoint position) const;
  /// What a part is dropped on. It is looked up before the drop changes the diagram.
  struct DropTarget {
    ElementNames elements = {};
    std::string link = {};
  };
  DropTarget drop_target_at(QPoint position, const ElementNames& dropped) const;
  /// Offers what it can mean to put `dropped` on `target`. Returns false if it means nothing.
  bool relate_to_drop_target(const ElementNames& dropped, const DropTarget& target,
                             QPoint position);
  bool relate_dragged_parts(QPoint position);
  QString add_ups();
  /// Returns true on the border of a component or group, where a drag starts a relation.
  bool is_link_handle_at(QPoint position) const;
  QString add_group_template(const QString& template_name, std::optional<QPointF> scene_pos);
  QString add_rack(std::optional<QPointF> scene_pos);
  QString add_data_centre(std::optional<QPointF> scene_pos);
  /// Adds a second element like `original`, and returns its name ("" on failure).
  std::string add_clone(EditableDocument& edit, const std::string& original) const;
  QString add_single_component(const QString& kind, std::optional<QPointF> scene_pos);
  QPointF find_free_position();
  void paint_syntax_error_notice(QPainter& painter) const;
  /// Returns the innermost group or failure domain (by `kind`) at `scene_pos`, or null.
  const GroupOrDomainItem* area_at(QPointF scene_pos, GroupOrDomainItem::Kind kind) const;
  /// Moves the selected components into the domain and group where they were dropped.
  void move_selection_to_drop_target(const ComponentItem& dragged, QPointF from);
  void begin_link_drag(QPoint position);
  void end_link_drag(QPoint position);
  std::map<std::string, Position> positions_of_selected() const;
  std::map<std::string, Position> auto_placed_positions() const;
  /// Saves the positions of auto-placed components and runs `add_to_document`, as one undo step.
  bool pin_positions_and_apply_edit(const QString& description,
                                    const std::function<bool(EditableDocument&)>& add_to_document);
  void save_moved_positions(const QString& description, const QString& merge_key = {});
  void add_links_or_replication_stream(const ElementNames& from, const ElementNames& to);
  std::vector<std::string> selected_names() const;

  Document& document_;
  CanvasScene& scene_;
  Tool tool_ = Tool::select;
  bool read_only_ = false;
  RelationPicker& relation_picker_;
  ElementNames link_drag_source_names_;
  QLineEdit* name_editor_ = nullptr;
  QGraphicsLineItem* link_preview_ = nullptr;
  QPoint mouse_press_pos_;
  std::map<QString, QPointF> positions_before_drag_;

 Q_SIGNALS:
  void rename_requested(const QString& name);
  void name_edited(const QString& name, const QString& new_name);
};

}  // namespace nines::gui
