#include <algorithm>
#include <cmath>

#include <QClipboard>
#include <QContextMenuEvent>
#include <QDragEnterEvent>
#include <QGraphicsLineItem>
#include <QGuiApplication>
#include <QMimeData>
#include <QStyleOptionGraphicsItem>

#include "gui/canvas/canvas.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

QString name_of(const QGraphicsItem* item) {
  if (const auto* c = qgraphicsitem_cast<const ComponentItem*>(item)) return c->name();
  if (const auto* e = qgraphicsitem_cast<const EdgeItem*>(item)) return e->name();
  if (const auto* a = qgraphicsitem_cast<const AreaItem*>(item)) return a->name();
  return {};
}

}  // namespace

CanvasView::CanvasView(Document& document, CanvasScene& scene, QWidget* parent)
    : DiagramView(scene, parent), document_(document), scene_(scene) {
  setDragMode(QGraphicsView::RubberBandDrag);
  setAcceptDrops(true);
  setFocusPolicy(Qt::StrongFocus);
  setObjectName("canvas");
  connect(&document_, &Document::opened, this, &CanvasView::fit);
  connect(&scene_, &CanvasScene::drawn_anew, this, [this] {
    rubber_ = nullptr;  // it went with the drawing
    connecting_.clear();
    set_read_only(read_only_);
  });
}

std::vector<std::string> CanvasView::selected() const {
  std::vector<std::string> names;
  for (const QString& name : scene_.selected_names()) names.push_back(utf8(name));
  return names;
}

void CanvasView::set_tool(Tool tool) {
  // What is being drawn is dropped.
  delete rubber_;
  rubber_ = nullptr;
  connecting_.clear();
  if (tool == tool_) return;
  tool_ = tool;
  setDragMode(tool == Tool::select ? QGraphicsView::RubberBandDrag : QGraphicsView::NoDrag);
  viewport()->setCursor(tool == Tool::select ? Qt::ArrowCursor : Qt::CrossCursor);
  Q_EMIT tool_changed();
}

void CanvasView::set_read_only(bool read_only) {
  read_only_ = read_only;
  if (read_only) set_tool(Tool::select);
  for (const auto& [name, item] : scene_.components()) {
    item->setFlag(QGraphicsItem::ItemIsMovable, !read_only);
  }
}

/// An empty canvas sketches what comes first.
void CanvasView::drawForeground(QPainter* painter, const QRectF&) {
  if (!scene_.components().empty() || !scene_.areas().empty()) return;
  const Theme& theme = scene_.theme();
  painter->save();
  painter->translate(mapToScene(viewport()->rect().center()));
  const double size = std::min(text_scale(), viewport()->height() / 170.0) / zoom();
  painter->scale(size, size);
  painter->setPen(QPen(theme.edge, 1, Qt::DashLine));
  painter->drawLine(0, -20, 0, 20);
  const QStyleOptionGraphicsItem plain;
  for (const bool is_server : {false, true}) {
    ComponentItem sketch(is_server ? tr("server") : tr("users"), {}, is_server ? "node" : "client",
                         kCardWidth, &theme);
    sketch.set_mark({Mark::Look::absent});
    painter->translate(0, is_server ? 96 : -48);
    sketch.paint(painter, &plain, nullptr);
  }
  painter->restore();
}

// ---- Changing --------------------------------------------------------------------------------

void CanvasView::remove_selected() {
  if (read_only_) return;
  const std::vector<std::string> names = selected();
  if (names.empty()) return;
  const QString what = names.size() == 1 ? tr("Delete %1").arg(plain_name(names[0]))
                                         : tr("Delete %1 things").arg(names.size());
  document_.change(what, [&](DocumentEdit& edit) { return remove(edit, names); });
}

std::map<std::string, Position> CanvasView::positions_of_selected() const {
  std::map<std::string, Position> at;
  for (const ComponentItem* item : scene_.selected_components()) {
    at[utf8(item->name())] = {item->pos().x(), item->pos().y()};
  }
  return at;
}

void CanvasView::copy_selected() {
  const DocumentEdit edit(document_.text());
  const std::string text = copied(edit, selected(), positions_of_selected());
  if (!text.empty()) QGuiApplication::clipboard()->setText(QString::fromStdString(text));
}

void CanvasView::cut_selected() {
  if (read_only_) return;
  copy_selected();
  // What was copied goes; an area is not copied, and stays without its members.
  std::vector<std::string> names;
  for (const ComponentItem* item : scene_.selected_components())
    names.push_back(utf8(item->name()));
  if (names.empty()) return;
  document_.change(tr("Cut"), [&](DocumentEdit& edit) { return remove(edit, names); });
}

void CanvasView::paste() {
  if (read_only_) return;
  const std::string text = utf8(QGuiApplication::clipboard()->text());
  if (DocumentEdit(text).find({"components"}) == nullptr) return;  // no parts were copied
  std::vector<std::string> names;
  add_parts(tr("Paste"), [&](DocumentEdit& edit) {
    names = nines::paste(edit, text);
    return !names.empty();
  });
  QStringList pasted;
  for (const std::string& name : names) pasted << QString::fromStdString(name);
  if (!pasted.isEmpty()) scene_.select(pasted);
}

void CanvasView::duplicate_selected() {
  if (read_only_) return;
  const DocumentEdit before(document_.text());
  const std::string text = copied(before, selected(), positions_of_selected());
  if (text.empty()) return;  // no part is selected
  std::vector<std::string> names;
  add_parts(tr("Duplicate"), [&](DocumentEdit& edit) {
    names = nines::paste(edit, text);
    return !names.empty();
  });
  QStringList copies;
  for (const std::string& name : names) copies << QString::fromStdString(name);
  if (!copies.isEmpty()) scene_.select(copies);
}

void CanvasView::select_everything() {
  QStringList names;
  for (const auto& [name, item] : scene_.components()) names << name;
  scene_.select(names);
}

/// Of what was laid out, where it stands. It is written with any other position: else it would
/// move.
std::map<std::string, Position> CanvasView::laid_out() const {
  std::map<std::string, Position> at;
  if (scene_.is_table()) return at;
  const std::map<std::string, Position> known = written_positions(document_.loaded().root);
  for (const auto& [name, item] : scene_.components()) {
    if (known.count(utf8(name)) == 0) at[utf8(name)] = {item->pos().x(), item->pos().y()};
  }
  return at;
}

bool CanvasView::add_parts(const QString& what, const std::function<bool(DocumentEdit&)>& add) {
  return document_.change(what,
                          [&](DocumentEdit& edit) { return place(edit, laid_out()) && add(edit); });
}

/// Writes where the items stand now, of those that were moved.
void CanvasView::keep_positions(const QString& what, const QString& merge) {
  std::map<std::string, Position> at;
  for (const auto& [name, item] : scene_.components()) {
    const auto known = document_.positions().find(utf8(name));
    const Position now{std::round(item->pos().x()), std::round(item->pos().y())};
    if (known == document_.positions().end() || known->second == now) continue;
    at[utf8(name)] = now;
  }
  if (at.empty()) return;
  at.merge(laid_out());
  document_.change(
      what, [&](DocumentEdit& edit) { return place(edit, at); }, merge);
}

void CanvasView::align(Edge edge) {
  if (read_only_) return;
  if (scene_.is_table()) {
    Q_EMIT say(tr("A table aligns its parts by itself. Draw, Place parts freely ends that."));
    return;
  }
  const std::vector<ComponentItem*> items = scene_.selected_components();
  if (items.size() < 2) return;
  const bool across = edge == Edge::left || edge == Edge::right || edge == Edge::column;
  const auto value = [&](const ComponentItem* i) { return across ? i->pos().x() : i->pos().y(); };
  double to = value(items[0]);
  double sum = 0.0;
  for (const ComponentItem* item : items) {
    sum += value(item);
    if (edge == Edge::left || edge == Edge::top) to = std::min(to, value(item));
    if (edge == Edge::right || edge == Edge::bottom) to = std::max(to, value(item));
  }
  if (edge == Edge::row || edge == Edge::column) {
    // In one line, at equal distances.
    to = std::round(sum / static_cast<double>(items.size()) / kStep) * kStep;
    std::vector<ComponentItem*> order = items;
    const auto along = [&](const ComponentItem* i) { return across ? i->pos().y() : i->pos().x(); };
    std::sort(order.begin(), order.end(),
              [&](const auto* a, const auto* b) { return along(a) < along(b); });
    const double first = along(order.front());
    const double least = across ? kCardHeight + 50 : kCardWidth + 20;
    const double by =
        std::max(least, (along(order.back()) - first) / static_cast<double>(order.size() - 1));
    for (std::size_t i = 0; i < order.size(); ++i) {
      const double at = first + by * static_cast<double>(i);
      order[i]->setPos(across ? QPointF(order[i]->pos().x(), at)
                              : QPointF(at, order[i]->pos().y()));
    }
  }
  for (ComponentItem* item : items) {
    item->setPos(across ? QPointF(to, item->pos().y()) : QPointF(item->pos().x(), to));
  }
  keep_positions(tr("Align"));
}

void CanvasView::lay_out() {
  if (read_only_) return;
  document_.change(tr("Lay out"), [](DocumentEdit& edit) {
    return edit.find({"layout"}) == nullptr || edit.erase({"layout"});
  });
  fit();
}

void CanvasView::place_freely() {
  if (read_only_ || !scene_.is_table()) return;
  document_.change(tr("Place parts freely"), [&](DocumentEdit& edit) {
    return place(edit, positions_in_table(document_.shown()));
  });
  fit();
}

void CanvasView::group_selected(const QString& policy) {
  if (read_only_) return;
  std::vector<std::string> members;
  for (const ComponentItem* item : scene_.selected_components()) {
    if (item->kind() != "client") members.push_back(utf8(item->name()));
  }
  if (members.empty()) {
    Q_EMIT say(tr("Select the members of the group first."));
    return;
  }
  std::string stem = members[0].substr(0, members[0].find_last_not_of("-0123456789") + 1);
  std::string name = stem;
  if (name.empty() || written_at(document_.loaded().root, name)) {
    name = free_name(document_.loaded().root, stem.empty() ? "group" : stem + "-group");
  }
  document_.change(tr("Group %1").arg(QString::fromStdString(name)), [&](DocumentEdit& edit) {
    return add_group(edit, name, utf8(policy), members);
  });
  scene_.select({QString::fromStdString(name)});
}

void CanvasView::edit_name(const QString& name) {
  const ComponentItem* const item = scene_.component(name);
  const auto area = scene_.areas().find(name);
  if (read_only_ || (item == nullptr && area == scene_.areas().end())) {
    Q_EMIT rename_asked(name);
    return;
  }
  delete name_field_;
  const QRectF box =
      item != nullptr ? item->box().translated(item->pos()) : area->second->title_box();
  QString plain = name;
  plain.remove("domain:");
  name_field_ = new QLineEdit(plain, viewport());
  name_field_->setObjectName("name");
  name_field_->setAccessibleName(tr("Name"));
  name_field_->setAlignment(Qt::AlignCenter);
  name_field_->resize(std::max(scaled(120), name_field_->sizeHint().width() / 2),
                      name_field_->sizeHint().height());
  name_field_->move(mapFromScene(box.center()) - name_field_->rect().center());
  name_field_->selectAll();
  name_field_->show();
  name_field_->setFocus();
  // Later: the field is gone then, and the drawing another.
  connect(name_field_, &QLineEdit::editingFinished, this, [this, name, field = name_field_] {
    if (field != name_field_) return;
    name_field_ = nullptr;
    field->deleteLater();
    const QString by = field->text().trimmed();
    setFocus();
    if (!by.isEmpty()) Q_EMIT renamed(name, by);
  });
}

// ---- Mouse and keys --------------------------------------------------------------------------

ComponentItem* CanvasView::component_at(QPoint position) const {
  for (QGraphicsItem* item : items(position)) {
    if (auto* component = qgraphicsitem_cast<ComponentItem*>(item)) return component;
  }
  return nullptr;
}

void CanvasView::keyPressEvent(QKeyEvent* event) {
  const auto nudge = [&](double x, double y) {
    const std::vector<ComponentItem*> items = scene_.selected_components();
    if (items.empty() || read_only_ || scene_.is_table()) return false;
    for (ComponentItem* item : items) item->moveBy(x, y);
    keep_positions(tr("Move"), "nudge");
    return true;
  };
  switch (event->key()) {
    case Qt::Key_Left:
      if (nudge(-kStep, 0)) return;
      break;
    case Qt::Key_Right:
      if (nudge(kStep, 0)) return;
      break;
    case Qt::Key_Up:
      if (nudge(0, -kStep)) return;
      break;
    case Qt::Key_Down:
      if (nudge(0, kStep)) return;
      break;
    case Qt::Key_Escape:
      set_tool(Tool::select);
      scene_.clearSelection();
      return;
    case Qt::Key_Tab:
    case Qt::Key_Backtab:
      break;
    case Qt::Key_F2:
      if (!read_only_ && scene_.selected_names().size() == 1) {
        edit_name(scene_.selected_names().front());
        return;
      }
      break;
    default:
      break;
  }
  QGraphicsView::keyPressEvent(event);
}

void CanvasView::mousePressEvent(QMouseEvent* event) {
  if (pans(*event)) return DiagramView::mousePressEvent(event);
  pressed_at_ = event->pos();
  if (tool_ != Tool::select && event->button() == Qt::LeftButton && !read_only_) {
    begin_link(event->pos());
    return;
  }
  const bool plain = event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier;
  if (plain && !read_only_ && is_border(event->pos())) {
    // Selected by a click; by a drag a link begins here.
    scene_.clearSelection();
    if (QGraphicsItem* item = itemAt(event->pos())) item->setSelected(true);
    begin_link(event->pos());
    return;
  }
  before_drag_.clear();
  for (const auto& [name, item] : scene_.components()) before_drag_[name] = item->pos();
  DiagramView::mousePressEvent(event);
}

void CanvasView::mouseMoveEvent(QMouseEvent* event) {
  if (rubber_ != nullptr) {
    rubber_->setLine(QLineF(rubber_->line().p1(), mapToScene(event->pos())));
    return;
  }
  DiagramView::mouseMoveEvent(event);
}

void CanvasView::mouseReleaseEvent(QMouseEvent* event) {
  if (is_panning()) return DiagramView::mouseReleaseEvent(event);
  const bool still = (event->pos() - pressed_at_).manhattanLength() < 4;
  if (rubber_ != nullptr) {
    end_link(event->pos());
    if (still) toggle_at(event->pos());
    return;
  }
  const auto* const dragged = qgraphicsitem_cast<ComponentItem*>(scene_.mouseGrabberItem());
  QGraphicsView::mouseReleaseEvent(event);  // NOLINT(bugprone-parent-virtual-call)
  if (event->button() != Qt::LeftButton) return;
  if (still && event->modifiers() == Qt::NoModifier && toggle_at(event->pos())) return;
  if (read_only_) {
    // A click asks what to do with it.
    const QString name = name_of(itemAt(event->pos()));
    if (still && !name.isEmpty()) Q_EMIT clicked_to_look(name, event->globalPosition().toPoint());
    return;
  }
  if (scene_.is_table()) {
    if (dragged != nullptr) settle_in_table(*dragged, before_drag_[dragged->name()]);
    return;
  }
  bool moved = false;
  for (ComponentItem* item : scene_.selected_components()) {
    const auto before = before_drag_.find(item->name());
    if (before == before_drag_.end() || before->second == item->pos()) continue;
    moved = true;
    item->setPos(std::round(item->pos().x() / kStep) * kStep,
                 std::round(item->pos().y() / kStep) * kStep);
  }
  before_drag_.clear();
  if (moved) keep_positions(tr("Move"));
}

void CanvasView::mouseDoubleClickEvent(QMouseEvent* event) {
  const QStringList names = scene_.selected_names();
  !read_only_&& names.size() == 1 ? edit_name(names.front())
                                  : DiagramView::mouseDoubleClickEvent(event);
}

void CanvasView::contextMenuEvent(QContextMenuEvent* event) {
  QGraphicsItem* item = itemAt(event->pos());
  if (item != nullptr && !item->isSelected()) {
    scene_.clearSelection();
    item->setSelected(true);
  }
  Q_EMIT clicked_to_look(name_of(item), event->globalPos());
}

void CanvasView::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasFormat(kMime) && !read_only_) {
    event->acceptProposedAction();
  } else {
    event->ignore();
  }
}

void CanvasView::dragMoveEvent(QDragMoveEvent* event) {
  if (event->mimeData()->hasFormat(kMime)) event->acceptProposedAction();
}

void CanvasView::dropEvent(QDropEvent* event) {
  if (!event->mimeData()->hasFormat(kMime) || read_only_) return;
  const QString kind = QString::fromUtf8(event->mimeData()->data(kMime));
  event->acceptProposedAction();
  if (!scene_.is_table()) keep_view();
  add(kind, mapToScene(event->position().toPoint()));
  setFocus();
}

}  // namespace nines::gui
