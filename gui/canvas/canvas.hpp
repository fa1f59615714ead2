// Canvas: the document as a drawing, and the ways to change it by hand.
#pragma once

#include <functional>
#include <map>

#include <QLineEdit>

#include "gui/diagram/diagram_view.hpp"
#include "gui/document/document.hpp"

namespace nines::gui {

/// The diagram of a document, made anew whenever that changes.
class CanvasScene final : public Diagram {
  Q_OBJECT
 public:
  explicit CanvasScene(Document& document, QObject* parent = nullptr);

 private:
  void document_changed();
  void show_problems();

  Document& document_;
  std::string drawing_;  ///< all that the drawing shows, as a text
};

/// The window onto it: drop, keys and the tools.
class CanvasView final : public DiagramView {
  Q_OBJECT
 public:
  enum class Tool : unsigned char { select, link, stream };

  CanvasView(Document& document, CanvasScene& scene, QWidget* parent = nullptr);

  void set_tool(Tool tool);
  Tool tool() const { return tool_; }
  /// In playback the drawing is looked at, not changed.
  void set_read_only(bool read_only);
  bool read_only() const { return read_only_; }

  // What the menus do. Each is one command.
  /// Without a place: where it belongs in a table, or in the middle of a free drawing.
  QString add(const QString& kind, std::optional<QPointF> at = {});
  /// Types a name where it stands.
  void edit_name(const QString& name);
  void remove_selected();
  void copy_selected();
  void cut_selected();
  void paste();
  void duplicate_selected();
  void select_everything();
  enum class Edge : unsigned char { left, right, top, bottom, row, column };
  void align(Edge edge);
  /// The drawing becomes a table.
  void lay_out();
  /// The parts get positions, and may stand anywhere from now on.
  void place_freely();
  void add_twin_of_selected();
  void group_selected(const QString& policy);
  void put_in_domain();
  void link_selected();
  void service_from_selected();

  static constexpr double kStep = 10.0;  ///< of the grid that things stand on
  static constexpr const char* kMime = "application/x-nines-kind";
  /// Before the name of a ready-made part, where else a kind stands.
  static constexpr const char* kPart = "part:";
  static constexpr const char* kRack = "rack";

 Q_SIGNALS:
  void tool_changed();
  /// A thing was clicked in playback.
  void clicked_to_look(const QString& name, QPoint global);
  void say(const QString& text);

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
  /// A component or the members of a group: what a link may begin or end at.
  QStringList ends_at(QPoint position) const;
  /// From a border a link is drawn without the tool.
  bool is_border(QPoint position) const;
  QString add_ready_made(const QString& part, std::optional<QPointF> at);
  QString add_rack(std::optional<QPointF> at);
  QString add_single(const QString& kind, std::optional<QPointF> at);
  QPointF free_place();
  /// The innermost group or domain at a place; null: none, or many that are folded.
  const AreaItem* area_at(QPointF at, AreaItem::Kind kind) const;
  /// Into the rack and the group where the selected parts were let go.
  void settle_in_table(const ComponentItem& dragged, QPointF from);
  void begin_link(QPoint position);
  void end_link(QPoint position);
  std::map<std::string, Position> positions_of_selected() const;
  std::map<std::string, Position> laid_out() const;
  /// Adds components with their positions; all others stay where they are.
  bool add_parts(const QString& what, const std::function<bool(DocumentEdit&)>& add);
  void keep_positions(const QString& what, const QString& merge = {});
  void connect_to(const QStringList& from, const QStringList& to);
  void join_copies(const QStringList& linked);
  std::vector<std::string> selected() const;

  Document& document_;
  CanvasScene& scene_;
  Tool tool_ = Tool::select;
  bool read_only_ = false;
  QStringList connecting_;
  QLineEdit* name_field_ = nullptr;
  QGraphicsLineItem* rubber_ = nullptr;
  QPoint pressed_at_;
  std::map<QString, QPointF> before_drag_;

 Q_SIGNALS:
  void rename_asked(const QString& name);
  void renamed(const QString& name, const QString& by);
};

}  // namespace nines::gui
