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
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/clipboard.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/editing/operations/relation_choices.hpp"

namespace nines::gui {
namespace {

QString element_name_of_item(const QGraphicsItem* item) {
  if (const auto* c = qgraphicsitem_cast<const ComponentItem*>(item)) return c->name();
  if (const auto* e = qgraphicsitem_cast<const EdgeItem*>(item)) return e->name();
  if (const auto* a = qgraphicsitem_cast<const GroupOrDomainItem*>(item)) return a->name();
  return {};
}

}  // namespace

CanvasView::CanvasView(Document& document, CanvasScene& scene, RelationPicker& relation_picker)
    : DiagramView(scene), document_(document), scene_(scene), relation_picker_(relation_picker) {
  setDragMode(QGraphicsView::RubberBandDrag);
  setAcceptDrops(true);
  setFocusPolicy(Qt::StrongFocus);
  setObjectName("canvas");
  connect(&relation_picker_, &RelationPicker::status_message, this, &CanvasView::status_message);
  connect(&document_, &Document::opened, this, &CanvasView::zoom_to_fit_legibly);
  connect(&document_, &Document::changed, this, [this] {
    if (scene_.component_items().empty()) viewport()->update();  // the notice depends on the text
  });
  connect(&scene_, &CanvasScene::rebuilt, this, [this] {
    link_preview_ = nullptr;  // the scene deleted it when it was rebuilt
    link_drag_source_names_.clear();
    set_read_only(read_only_);
  });
}

std::vector<std::string> CanvasView::selected_names() const {
  std::vector<std::string> names;
  for (const QString& name : scene_.selected_names()) names.push_back(to_utf8(name));
  return names;
}

void CanvasView::set_tool(Tool tool) {
  // Cancel a link that is being dragged.
  delete link_preview_;
  link_preview_ = nullptr;
  link_drag_source_names_.clear();
  if (tool == tool_) return;
  tool_ = tool;
  setDragMode(tool == Tool::select ? QGraphicsView::RubberBandDrag : QGraphicsView::NoDrag);
  viewport()->setCursor(tool == Tool::select ? Qt::ArrowCursor : Qt::CrossCursor);
  Q_EMIT tool_changed();
}

void CanvasView::set_read_only(bool read_only) {
  read_only_ = read_only;
  if (read_only) set_tool(Tool::select);
  for (const auto& [name, item] : scene_.component_items()) {
    item->setFlag(QGraphicsItem::ItemIsMovable, !read_only);
  }
}

void CanvasView::paint_syntax_error_notice(QPainter& painter) const {
  const LoadResult& loaded = document_.load_result();
  const std::size_t line =
      loaded.errors.empty() ? 1 : loaded.source.position(loaded.errors.front().span.begin).line;
  painter.save();
  painter.resetTransform();
  painter.setFont(scaled_font(FontSize::large));
  painter.setPen(scene_.theme().muted_text);
  painter.drawText(
      viewport()->rect().adjusted(4 * kSpacing, 0, -4 * kSpacing, 0),
      Qt::AlignCenter | Qt::TextWordWrap,
      tr("The design will be drawn once the error in line %1 is corrected.").arg(line));
  painter.restore();
}

/// On an empty canvas, paints dashed placeholders for a client and a server.
void CanvasView::drawForeground(QPainter* painter, const QRectF& exposed) {
  DiagramView::drawForeground(painter, exposed);
  if (!scene_.component_items().empty() || !scene_.area_items().empty()) return;
  if (!document_.is_valid_yaml()) return paint_syntax_error_notice(*painter);
  const Theme& theme = scene_.theme();
  painter->save();
  painter->translate(mapToScene(viewport()->rect().center()));
  const double scale_factor = std::min(text_scale(), viewport()->height() / 170.0) / zoom();
  painter->scale(scale_factor, scale_factor);
  painter->setPen(QPen(theme.border, 1, Qt::DashLine));
  painter->drawLine(0, -20, 0, 20);
  const QStyleOptionGraphicsItem default_option;
  for (const bool is_server : {false, true}) {
    ComponentItem placeholder(is_server ? tr("server") : tr("users"), {},
                              is_server ? "node" : "client", kMinCardWidth, &theme);
    placeholder.set_mark({StatusMark::Style::absent});
    painter->translate(0, is_server ? 96 : -48);
    placeholder.paint(painter, &default_option, nullptr);
  }
  painter->restore();
}

// ---- Editing ---------------------------------------------------------------------------------

void CanvasView::remove_selected() {
  if (read_only_) return;
  const std::vector<std::string> names = selected_names();
  if (names.empty()) return;
  if (std::ranges::all_of(names, [](const std::string& name) {
        return to_qstring(name).contains(QChar(0x2192));
      })) {
    return Q_EMIT status_message(
        tr("Every replica has a replication stream. Delete the replica instead."));
  }
  const QString description = names.size() == 1 ? tr("Delete %1").arg(display_name(names[0]))
                                                : tr("Delete %1 items").arg(names.size());
  document_.apply_edit(description,
                       [&](EditableDocument& edit) { return remove_drawn_elements(edit, names); });
}

std::map<std::string, Position> CanvasView::positions_of_selected() const {
  std::map<std::string, Position> positions;
  for (const ComponentItem* item : scene_.selected_components()) {
    positions[to_utf8(item->name())] = {item->pos().x(), item->pos().y()};
  }
  return positions;
}

void CanvasView::copy_selected() {
  const EditableDocument edit(document_.text());
  const std::string yaml =
      components_to_clipboard_yaml(edit, selected_names(), positions_of_selected());
  if (!yaml.empty()) QGuiApplication::clipboard()->setText(QString::fromStdString(yaml));
}

void CanvasView::cut_selected() {
  if (read_only_) return;
  copy_selected();
  // Remove only the components: groups and domains are not copied, so they stay.
  std::vector<std::string> names;
  for (const ComponentItem* item : scene_.selected_components())
    names.push_back(to_utf8(item->name()));
  if (names.empty()) return;
  document_.apply_edit(tr("Cut"),
                       [&](EditableDocument& edit) { return remove_elements(edit, names); });
}

void CanvasView::paste() {
  if (read_only_) return;
  const std::string yaml = to_utf8(QGuiApplication::clipboard()->text());
  if (YamlText(yaml).root().find("components") == nullptr)
    return;  // no components on the clipboard
  std::vector<std::string> names;
  pin_positions_and_apply_edit(tr("Paste"), [&](EditableDocument& edit) {
    names = nines::paste_yaml(edit, yaml);
    return !names.empty();
  });
  QStringList pasted;
  for (const std::string& name : names) pasted << QString::fromStdString(name);
  if (!pasted.isEmpty()) scene_.select(pasted);
}

void CanvasView::duplicate_selected() {
  if (read_only_) return;
  const EditableDocument source(document_.text());
  const std::string yaml =
      components_to_clipboard_yaml(source, selected_names(), positions_of_selected());
  if (yaml.empty()) return;  // no component is selected
  std::vector<std::string> names;
  pin_positions_and_apply_edit(tr("Duplicate"), [&](EditableDocument& edit) {
    names = nines::paste_yaml(edit, yaml);
    return !names.empty();
  });
  QStringList duplicates;
  for (const std::string& name : names) duplicates << QString::fromStdString(name);
  if (!duplicates.isEmpty()) scene_.select(duplicates);
}

void CanvasView::select_all() {
  QStringList names;
  for (const auto& [name, item] : scene_.component_items()) names << name;
  scene_.select(names);
}

/// Returns the positions of components that have no `layout` entry. They must be saved along with
/// any other position, or they would move on the next redraw.
std::map<std::string, Position> CanvasView::auto_placed_positions() const {
  std::map<std::string, Position> positions;
  if (scene_.is_table_layout()) return positions;
  const std::map<std::string, Position> explicit_positions =
      read_layout_positions(document_.load_result().root);
  for (const auto& [name, item] : scene_.component_items()) {
    if (explicit_positions.count(to_utf8(name)) == 0)
      positions[to_utf8(name)] = {item->pos().x(), item->pos().y()};
  }
  return positions;
}

bool CanvasView::pin_positions_and_apply_edit(
    const QString& description, const std::function<bool(EditableDocument&)>& add_to_document) {
  return document_.apply_edit(description, [&](EditableDocument& edit) {
    return set_positions(edit, auto_placed_positions()) && add_to_document(edit);
  });
}

/// Writes the positions of all moved items to `layout`, as one undo command.
void CanvasView::save_moved_positions(const QString& description, const QString& merge_key) {
  std::map<std::string, Position> positions;
  for (const auto& [name, item] : scene_.component_items()) {
    const auto stored = document_.component_positions().find(to_utf8(name));
    const Position current{std::round(item->pos().x()), std::round(item->pos().y())};
    if (stored == document_.component_positions().end() || stored->second == current) continue;
    positions[to_utf8(name)] = current;
  }
  if (positions.empty()) return;
  positions.merge(auto_placed_positions());
  document_.apply_edit(
      description, [&](EditableDocument& edit) { return set_positions(edit, positions); },
      merge_key);
}

void CanvasView::align_selected(Alignment alignment) {
  if (read_only_) return;
  if (scene_.is_table_layout()) {
    Q_EMIT status_message(
        tr("Automatic layout is on. To align components, choose Draw > Manual layout."));
    return;
  }
  const std::vector<ComponentItem*> items = scene_.selected_components();
  if (items.size() < 2) return;
  const bool aligns_x = alignment == Alignment::left || alignment == Alignment::right ||
                        alignment == Alignment::column;
  const auto aligned_coordinate = [&](const ComponentItem* i) {
    return aligns_x ? i->pos().x() : i->pos().y();
  };
  double target = aligned_coordinate(items[0]);
  double sum = 0.0;
  for (const ComponentItem* item : items) {
    sum += aligned_coordinate(item);
    if (alignment == Alignment::left || alignment == Alignment::top)
      target = std::min(target, aligned_coordinate(item));
    if (alignment == Alignment::right || alignment == Alignment::bottom)
      target = std::max(target, aligned_coordinate(item));
  }
  if (alignment == Alignment::row || alignment == Alignment::column) {
    // Line the items up at their mean y (row) or mean x (column), and space them evenly.
    target = std::round(sum / static_cast<double>(items.size()) / kGridStep) * kGridStep;
    std::vector<ComponentItem*> sorted = items;
    const auto spread_coordinate = [&](const ComponentItem* i) {
      return aligns_x ? i->pos().y() : i->pos().x();
    };
    std::sort(sorted.begin(), sorted.end(), [&](const auto* a, const auto* b) {
      return spread_coordinate(a) < spread_coordinate(b);
    });
    const double first = spread_coordinate(sorted.front());
    const double min_spacing = aligns_x ? kCardHeight + 50 : kMinCardWidth + 20;
    const double spacing = std::max(min_spacing, (spread_coordinate(sorted.back()) - first) /
                                                     static_cast<double>(sorted.size() - 1));
    for (std::size_t i = 0; i < sorted.size(); ++i) {
      const double coordinate = first + spacing * static_cast<double>(i);
      sorted[i]->setPos(aligns_x ? QPointF(sorted[i]->pos().x(), coordinate)
                                 : QPointF(coordinate, sorted[i]->pos().y()));
    }
  }
  for (ComponentItem* item : items) {
    item->setPos(aligns_x ? QPointF(target, item->pos().y()) : QPointF(item->pos().x(), target));
  }
  save_moved_positions(tr("Align"));
}

void CanvasView::switch_to_table_layout() {
  if (read_only_) return;
  document_.apply_edit(tr("Automatic layout"), [](EditableDocument& edit) {
    return edit.find({"layout"}) == nullptr || edit.erase({"layout"});
  });
  zoom_to_fit_legibly();
}

void CanvasView::switch_to_free_layout() {
  if (read_only_ || !scene_.is_table_layout()) return;
  document_.apply_edit(tr("Manual layout"), [&](EditableDocument& edit) {
    return set_positions(edit, positions_from_table_layout(document_.displayed_topology()));
  });
  zoom_to_fit_legibly();
}

void CanvasView::group_selected(const QString& policy) {
  if (read_only_) return;
  std::vector<std::string> members;
  for (const ComponentItem* item : scene_.selected_components()) {
    if (item->kind() != "client") members.push_back(to_utf8(item->name()));
  }
  if (members.empty()) {
    Q_EMIT status_message(tr("Select the members of the group first."));
    return;
  }
  std::string stem = members[0].substr(0, members[0].find_last_not_of("-0123456789") + 1);
  std::string name = stem;
  if (name.empty() || locate_entry(document_.load_result().root, name)) {
    name = unused_name(document_.load_result().root, stem.empty() ? "group" : stem + "-group");
  }
  document_.apply_edit(
      tr("Create group %1").arg(QString::fromStdString(name)),
      [&](EditableDocument& edit) { return add_group(edit, name, to_utf8(policy), members); });
  scene_.select({QString::fromStdString(name)});
}

void CanvasView::edit_name_inline(const QString& name) {
  const ComponentItem* const item = scene_.find_component_item(name);
  const auto area = scene_.area_items().find(name);
  if (read_only_ || (item == nullptr && area == scene_.area_items().end())) {
    Q_EMIT rename_requested(name);
    return;
  }
  delete name_editor_;
  const QRectF box =
      item != nullptr ? item->box().translated(item->pos()) : area->second->title_box();
  QString bare_name = name;
  bare_name.remove("domain:");
  name_editor_ = new QLineEdit(bare_name, viewport());
  name_editor_->setObjectName("name");
  name_editor_->setAccessibleName(tr("Name"));
  name_editor_->setAlignment(Qt::AlignCenter);
  name_editor_->resize(std::max(scaled_px(120), name_editor_->sizeHint().width() / 2),
                       name_editor_->sizeHint().height());
  name_editor_->move(mapFromScene(box.center()) - name_editor_->rect().center());
  name_editor_->selectAll();
  name_editor_->show();
  name_editor_->setFocus();
  // Use `deleteLater` and emit `name_edited` last, because renaming rebuilds the diagram.
  connect(name_editor_, &QLineEdit::editingFinished, this, [this, name, field = name_editor_] {
    if (field != name_editor_) return;
    name_editor_ = nullptr;
    field->deleteLater();
    const QString new_name = field->text().trimmed();
    setFocus();
    if (!new_name.isEmpty()) Q_EMIT name_edited(name, new_name);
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
    if (items.empty() || read_only_ || scene_.is_table_layout()) return false;
    for (ComponentItem* item : items) item->moveBy(x, y);
    save_moved_positions(tr("Move"), "nudge");
    return true;
  };
  switch (event->key()) {
    case Qt::Key_Left:
      if (nudge(-kGridStep, 0)) return;
      break;
    case Qt::Key_Right:
      if (nudge(kGridStep, 0)) return;
      break;
    case Qt::Key_Up:
      if (nudge(0, -kGridStep)) return;
      break;
    case Qt::Key_Down:
      if (nudge(0, kGridStep)) return;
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
        edit_name_inline(scene_.selected_names().front());
        return;
      }
      break;
    default:
      break;
  }
  QGraphicsView::keyPressEvent(event);
}

void CanvasView::mousePressEvent(QMouseEvent* event) {
  if (starts_pan(*event)) return DiagramView::mousePressEvent(event);
  mouse_press_pos_ = event->pos();
  if (tool_ != Tool::select && event->button() == Qt::LeftButton && !read_only_) {
    begin_link_drag(event->pos());
    return;
  }
  const bool is_plain_click =
      event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier;
  if (is_plain_click && !read_only_ && is_link_handle_at(event->pos())) {
    // On a border, a click selects the item and a drag starts a link.
    scene_.clearSelection();
    if (QGraphicsItem* item = itemAt(event->pos())) item->setSelected(true);
    begin_link_drag(event->pos());
    return;
  }
  positions_before_drag_.clear();
  for (const auto& [name, item] : scene_.component_items())
    positions_before_drag_[name] = item->pos();
  DiagramView::mousePressEvent(event);
}

void CanvasView::mouseMoveEvent(QMouseEvent* event) {
  if (link_preview_ != nullptr) {
    link_preview_->setLine(QLineF(link_preview_->line().p1(), mapToScene(event->pos())));
    return;
  }
  DiagramView::mouseMoveEvent(event);
}

void CanvasView::mouseReleaseEvent(QMouseEvent* event) {
  if (is_panning()) return DiagramView::mouseReleaseEvent(event);
  const bool is_click = (event->pos() - mouse_press_pos_).manhattanLength() < 4;
  if (link_preview_ != nullptr) {
    end_link_drag(event->pos());
    if (is_click) toggle_expanded_at(event->pos());
    return;
  }
  const auto* const dragged = qgraphicsitem_cast<ComponentItem*>(scene_.mouseGrabberItem());
  QGraphicsView::mouseReleaseEvent(event);  // NOLINT(bugprone-parent-virtual-call)
  if (event->button() != Qt::LeftButton) return;
  if (is_click && event->modifiers() == Qt::NoModifier && toggle_expanded_at(event->pos())) return;
  if (read_only_) return;
  if (dragged != nullptr && !is_click && relate_dragged_parts(event->pos())) return;
  if (scene_.is_table_layout()) {
    if (dragged != nullptr)
      move_selection_to_drop_target(*dragged, positions_before_drag_[dragged->name()]);
    return;
  }
  bool moved = false;
  for (ComponentItem* item : scene_.selected_components()) {
    const auto old_position = positions_before_drag_.find(item->name());
    if (old_position == positions_before_drag_.end() || old_position->second == item->pos())
      continue;
    moved = true;
    item->setPos(std::round(item->pos().x() / kGridStep) * kGridStep,
                 std::round(item->pos().y() / kGridStep) * kGridStep);
  }
  positions_before_drag_.clear();
  if (moved) save_moved_positions(tr("Move"));
}

/// A drop that creates a relation does not move the parts: their old positions are restored.
bool CanvasView::relate_dragged_parts(QPoint position) {
  const ElementNames dragged = selected_names();
  std::map<ComponentItem*, QPointF> dropped_at;
  for (ComponentItem* const item : scene_.selected_components()) {
    dropped_at[item] = item->pos();
    item->setPos(positions_before_drag_[item->name()]);
  }
  if (relate_to_drop_target(dragged, drop_target_at(position, dragged), position)) return true;
  for (const auto& [item, at] : dropped_at) item->setPos(at);
  return false;
}

void CanvasView::mouseDoubleClickEvent(QMouseEvent* event) {
  const QStringList names = scene_.selected_names();
  !read_only_&& names.size() == 1 ? edit_name_inline(names.front())
                                  : DiagramView::mouseDoubleClickEvent(event);
}

void CanvasView::contextMenuEvent(QContextMenuEvent* event) {
  QGraphicsItem* item = itemAt(event->pos());
  if (item != nullptr && !item->isSelected()) {
    scene_.clearSelection();
    item->setSelected(true);
  }
  Q_EMIT context_menu_requested(element_name_of_item(item), event->globalPos());
}

void CanvasView::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasFormat(kPaletteDragMimeType) && !read_only_) {
    event->acceptProposedAction();
  } else {
    event->ignore();
  }
}

void CanvasView::dragMoveEvent(QDragMoveEvent* event) {
  if (event->mimeData()->hasFormat(kPaletteDragMimeType)) event->acceptProposedAction();
}

void CanvasView::dropEvent(QDropEvent* event) {
  if (!event->mimeData()->hasFormat(kPaletteDragMimeType) || read_only_) return;
  const QString kind = QString::fromUtf8(event->mimeData()->data(kPaletteDragMimeType));
  event->acceptProposedAction();
  if (!scene_.is_table_layout()) stop_auto_fit();
  const QPoint position = event->position().toPoint();
  const DropTarget target = drop_target_at(position, {});
  const bool is_on_arrow =
      target.link.empty() &&
      std::ranges::any_of(items(QRect(position - QPoint(12, 12), QSize(24, 24))),
                          [](const QGraphicsItem* item) {
                            return qgraphicsitem_cast<const EdgeItem*>(item) != nullptr;
                          });
  const QString added = add_palette_entry_to_design(kind, mapToScene(position));
  setFocus();
  if (added.isEmpty()) return;
  const bool is_in_use = document_.validated_topology() &&
                         !std::ranges::contains(document_.load_result().warnings,
                                                DiagnosticKind::unused_entry, &Diagnostic::kind);
  if (!is_on_arrow || is_in_use) {
    relate_to_drop_target(selected_names(), target, position);
    return;
  }
  relation_picker_.offer(list_places_for(document_.displayed_topology(), to_utf8(added)), *this,
                         viewport()->mapToGlobal(position));
}

}  // namespace nines::gui
