// Diagram: the drawing of a topology, as a table or at the positions that its file gives.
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
  enum class Hues : unsigned char { shown, resting };
  explicit Diagram(Hues hues = Hues::shown, QObject* parent = nullptr);
  ~Diagram() override;

  void draw(Drawn drawn);
  void set_theme(const Theme& theme);
  const Theme& theme() const { return *theme_; }
  const Topology& topology() const { return *drawn_.topology; }
  bool is_table() const { return drawn_.positions.empty(); }
  /// Empty where the parts have positions.
  const Table& table() const { return table_; }

  ComponentItem* component(const QString& name) const;
  const std::map<QString, ComponentItem*>& components() const { return components_; }
  const std::multimap<QString, EdgeItem*>& edges() const { return edges_; }
  const std::map<QString, AreaItem*>& areas() const { return areas_; }

  /// Opens the stacks of a row, and closes the last one; or closes them. The same of a column.
  void toggle(const QString& key);
  /// Opens what hides a component.
  void reveal(const QString& name);
  void close_all() { open_.clear(); }

  /// Names of what is selected: components, links, streams, groups, "domain:rack-a".
  QStringList selected_names() const;
  void select(const QStringList& names);
  std::vector<ComponentItem*> selected_components() const;

  /// Shows something on top of the drawing: shares, states. It goes when that is made anew.
  void mark(const QString& name, const Mark& mark);
  void set_traffic(const QString& link, double share, const QString& text);
  /// Writes their names on the links that can fail, and the domains that they are in.
  void name_links();
  /// A figure and its words at the end of a row of the table.
  void add_note(std::size_t row, const QString& figure, const QString& words);
  /// A thick line between two components, with words on it.
  void join(const QString& one, const QString& other, const QString& words);
  void clear_marks();
  QRectF drawn() const;
  /// In the middle of a box, as large as fits, and at most so many times its size.
  void paint_into(QPainter& painter, const QRectF& box, double most);

 Q_SIGNALS:
  void names_selected(const QStringList& names);
  /// The drawing was made anew: marks have to be set again.
  void drawn_anew();

 protected:
  void drawBackground(QPainter* painter, const QRectF& rect) override;
  void rebuild();

 private:
  ComponentItem* add_component(std::size_t component, double width, QPointF at);
  void add_edge(EdgeItem* edge, const Connection& connection);
  AreaItem* add_group(std::size_t group);
  AreaItem* add_domain(std::size_t domain, const QString& title,
                       const std::vector<std::size_t>& parts);
  void draw_table();
  void draw_free();
  void set_selected(const QStringList& names);
  void add_marking(NoteItem* item, double z);

  Hues hues_;
  const Theme* theme_ = &light_theme();
  Drawn drawn_;
  Table table_;
  std::set<std::string> open_;
  std::map<QString, std::size_t> hue_of_;  ///< a group keeps its hue for as long as it exists
  std::vector<ComponentItem*> by_index_;
  std::map<QString, ComponentItem*> components_;
  std::multimap<QString, EdgeItem*> edges_;
  std::map<QString, AreaItem*> areas_;
  std::map<QString, QString> stands_for_;  ///< areas that show shards and folded domains
  std::map<QString, std::map<QString, Mark>> of_many_;  ///< by such an area: the marks of each
  std::vector<NoteItem*> markings_;
  bool rebuilding_ = false;
};

/// "2 of 4 needed", "1 active, 1 standby".
QString note_on(const TopologyGroup& group);
/// The icon of a component: a server of a group that stores data looks like storage.
QString icon_of(const Topology& topology, std::size_t component);

}  // namespace nines::gui
