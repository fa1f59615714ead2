// `Diagram`: selection, and the marks and overlays that are shown on top of the items.
#include <algorithm>

#include "gui/diagram/diagram.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/painted_page.hpp"

namespace nines::gui {
namespace {

constexpr double kNoteValueWidth = 88.0;
constexpr double kNoteLabelWidth = 208.0;

}  // namespace

ComponentItem* Diagram::find_component_item(const QString& name) const {
  const auto it = component_items_by_name_.find(name);
  return it == component_items_by_name_.end() ? nullptr : it->second;
}

QStringList Diagram::selected_names() const {
  QStringList names;
  for (const QGraphicsItem* item : selectedItems()) {
    if (const auto* e = qgraphicsitem_cast<const EdgeItem*>(item)) names << e->name();
    if (const auto* a = qgraphicsitem_cast<const GroupOrDomainItem*>(item)) names << a->name();
  }
  for (const ComponentItem* const item : selected_components()) names << item->name();
  names.sort();
  return names;
}

std::vector<ComponentItem*> Diagram::selected_components() const {
  std::vector<ComponentItem*> out;
  for (const auto& [name, item] : component_items_by_name_) {
    if (item->visible_item_of_stack()->isSelected()) out.push_back(item);
  }
  return out;
}

void Diagram::select_items_by_name(const QStringList& names) {
  const std::set<QString> name_set(names.begin(), names.end());
  for (const QString& name : names) {
    if (const auto it = area_items_.find(name); it != area_items_.end())
      it->second->setSelected(true);
    if (const auto it = edges_.find(name); it != edges_.end()) it->second->setSelected(true);
    ComponentItem* const item = find_component_item(name);
    // A box of several collapsed components is selected only if all of them are in `names`.
    if (item != nullptr && item->is_chip()) {
      item->visible_item_of_stack()->setSelected(true);  // a chip cannot always be expanded
    } else if (item != nullptr && item->isVisible()) {
      item->setSelected(std::ranges::all_of(item->stacked_items(), [&](const auto* stacked) {
        return name_set.contains(stacked->name());
      }));
    }
  }
}

void Diagram::select(const QStringList& names) {
  if (names.size() == 1) expand_stack_containing(names.front());
  suppresses_selection_signal_ = true;
  clearSelection();
  select_items_by_name(names);
  suppresses_selection_signal_ = false;
  Q_EMIT selection_changed(selected_names());
}

void Diagram::set_status_mark(const QString& name, const StatusMark& mark) {
  if (auto* item = find_component_item(name)) item->set_mark(mark);
  const auto [begin, end] = edges_.equal_range(name);
  for (auto it = begin; it != end; ++it) it->second->set_mark(mark);
  const auto shared_area = area_name_by_shard_or_domain_.find(name);
  const auto area = area_items_.find(
      shared_area == area_name_by_shard_or_domain_.end() ? name : shared_area->second);
  if (area == area_items_.end()) return;
  if (shared_area == area_name_by_shard_or_domain_.end()) return area->second->set_mark(mark);
  // An area that represents several shards or domains shows the worst of their marks.
  shard_and_domain_marks_by_area_[area->first][name] = mark;
  const auto& area_marks = shard_and_domain_marks_by_area_[area->first];
  area->second->set_mark(std::ranges::max_element(area_marks, {}, [](const auto& entry) {
                           return entry.second.style;
                         })->second);
}

void Diagram::label_links() {
  const std::vector<TopologyComponent>& all_components = topology().components;
  for (const TopologyComponent& link : all_components) {
    if (!link.has_network_role(NetworkRole::link) || !link.source ||
        (link.failure_modes().empty() && link.failure_domains.empty()))
      continue;
    const QString domain =
        link.failure_domains.empty()
            ? ""
            : " (" + to_qstring(all_components[link.failure_domains.front()].declared_name()) + ")";
    const auto [begin, end] = edges_.equal_range(to_qstring(link.name));
    for (auto it = begin; it != end; ++it)
      it->second->set_label(to_qstring(link.name.substr(0, link.name.find('.'))) + domain);
  }
}

void Diagram::add_overlay(CallbackPaintedItem* item, double z) {
  item->setZValue(z);
  addItem(item);
  overlays_.push_back(item);
  setSceneRect(sceneRect() | item->boundingRect().adjusted(-16, -16, 16, 16));
}

void Diagram::add_table_row_annotation(std::size_t row, const QString& value,
                                       const QString& label) {
  QRectF row_box = to_qrect(table_layout_.rows.at(row).box);
  if (table_layout_.rows[row].is_box) {
    GroupOrDomainItem* const area =
        area_items_.at(to_qstring(table_layout_.rows[row].collapse_key));
    StatusMark::Style style = area->mark().style;
    for (const ComponentItem* const member : area->members)
      style = std::max(style, member->mark().style);
    area->set_mark({style, value, label});
    if (label.isEmpty()) return;
    for (const TableLayout::Row& other : table_layout_.rows) {
      if (other.box.y == row_box.top()) row_box |= to_qrect(other.box);
    }
  }
  // With a large text size the diagram is zoomed out further, so enlarge the annotation to match.
  const double note_scale = std::min(text_scale(), 1.75);
  const QRectF box(row_box.right(), row_box.center().y() - 56,
                   note_scale * (kNoteValueWidth + 16 + kNoteLabelWidth), 112);
  const auto paint = [this, box, note_scale, value, label](QPainter& painter) {
    PaintedPage note(*theme_, box.width());
    const double height =
        PaintedPage(*theme_, 0).add_text(label, {FontSize::large}, {}, kNoteLabelWidth).height();
    note.add_text(value, {FontSize::heading, &Theme::text, FontWeight::bold, Qt::AlignRight},
                  {0, -14}, kNoteValueWidth);
    note.add_text(label, {FontSize::large}, {kNoteValueWidth + 16, -height / 2}, kNoteLabelWidth);
    painter.save();
    painter.translate(box.left(), box.center().y());
    painter.scale(note_scale, note_scale);
    note.paint(painter);
    painter.restore();
  };
  add_overlay(new CallbackPaintedItem(box, paint), 0);
}

void Diagram::add_labelled_line(const QString& from, const QString& to, const QString& label) {
  const ComponentItem* const a = find_component_item(from);
  const ComponentItem* const b = find_component_item(to);
  if (a == nullptr || b == nullptr || a->visible_item_of_stack() == b->visible_item_of_stack())
    return;
  const QRectF first = a->box().translated(a->pos());
  const QRectF second = b->box().translated(b->pos());
  const QRectF bounds = first | second;
  const double gap = bounds.width() - first.width() - second.width();
  const bool is_same_row = first.top() == second.top();
  // Keep clear of the streams between and below the components, and of the cards that hold chips.
  double clear_y = is_same_row ? bounds.bottom() : std::min(first.bottom(), second.bottom());
  if (a->is_chip() || b->is_chip()) clear_y += kSpacing;
  bool has_stream = false;
  double inset = 0.0;
  for (const StreamArrow& arrow : table_layout_.streams) {
    if (!to_qrect(arrow.label)
             .intersects(QRectF(bounds.topLeft(), QPointF(bounds.right(), clear_y + 18))))
      continue;
    has_stream = true;
    if (!arrow.is_direct) inset = first.width() / 2 - 3;
    for (const Point& point : arrow.route) clear_y = std::max(clear_y, point.y);
  }
  const bool is_straight = is_same_row && !has_stream && !a->is_chip() &&
                           gap >= badge_size(label, 1.0).width() + 16 &&
                           std::ranges::none_of(component_items_by_name_, [&](const auto& c) {
                             const ComponentItem* const item = c.second;
                             return item->visible_item_of_stack() != a->visible_item_of_stack() &&
                                    item->visible_item_of_stack() != b->visible_item_of_stack() &&
                                    !item->is_chip() && bounds.contains(item->pos());
                           });
  // Draw the line straight if the label fits between the components; otherwise route it below.
  const double below_y = clear_y + 18;
  const QPointF start = a->pos() - QPointF(inset, 0);
  const QPointF end = b->pos() - QPointF(inset, 0);
  const QPolygonF route = is_straight
                              ? QPolygonF{start, end}
                              : QPolygonF{start, {start.x(), below_y}, {end.x(), below_y}, end};
  const QPointF label_centre((start.x() + end.x()) / 2, is_straight ? start.y() : below_y);
  const auto paint = [this, route, label_centre, label](QPainter& painter) {
    painter.setPen(QPen(theme_->heat_scale[3], 4, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
    painter.drawPolyline(route);
    if (!label.isEmpty()) {
      paint_badge(painter, label_centre, label, theme_->heat_scale[3],
                  theme_->text_on_heat_scale[3]);
    }
  };
  const QRectF pill(label_centre - QPointF(100, 16), QSizeF(200, 32));
  add_overlay(new CallbackPaintedItem(route.boundingRect().adjusted(-4, -4, 4, 4) | pill, paint),
              8);
}

void Diagram::clear_marks() {
  show_state(starting_state_);
  for (const auto& [name, item] : component_items_by_name_) {
    item->set_mark({});
    item->set_lost_writes(0.0);
  }
  for (const auto& [name, edge] : edges_) {
    edge->set_mark({});
    edge->set_label({});
  }
  for (const auto& [name, area] : area_items_) area->set_mark({});
  shard_and_domain_marks_by_area_.clear();
  if (overlays_.empty()) return;
  for (const CallbackPaintedItem* const item : std::exchange(overlays_, {})) delete item;
  if (is_table_layout()) setSceneRect(content_rect().adjusted(-16, -16, 16, 16));
}

QRectF Diagram::box_of_worst_mark() const {
  std::pair worst(StatusMark::Style::absent, 0.0);
  QRectF box;
  const auto consider = [&](StatusMark::Style style, const QRectF& where) {
    if (style <= StatusMark::Style::absent || std::pair(style, -where.top()) <= worst) return;
    worst = {style, -where.top()};
    box = where;
  };
  for (const auto& [name, area] : area_items_) consider(area->mark().style, area->title_box());
  for (const auto& [name, item] : component_items_by_name_)
    consider(item->mark().style, item->visible_item_of_stack()->sceneBoundingRect());
  return box;
}

QRectF Diagram::content_rect() const {
  QRectF box = content_rect_without_key();
  for (const KeyEntry& entry : table_layout_.key) box |= to_qrect(entry.box);
  return box;
}

QRectF Diagram::content_rect_without_key() const {
  QRectF box = is_table_layout() ? to_qrect(table_layout_.bounds) : QRectF();
  if (!is_table_layout()) {
    for (const StreamArrow& arrow : table_layout_.streams) {
      if (arrow.is_direct) continue;
      for (const Point& point : arrow.route) box |= QRectF(point.x - 2, point.y - 2, 4, 4);
    }
    for (const auto& [name, item] : component_items_by_name_)
      box |= item->box().translated(item->pos());
    for (const auto& [name, area] : area_items_) box |= area->box();
  }
  for (const CallbackPaintedItem* const item : overlays_) box |= item->boundingRect();
  return box;
}

void Diagram::paint_into(QPainter& painter, const QRectF& box, double max_scale) {
  constexpr double kMinScaleForKey = 0.6;
  const auto scale_for = [&](const QRectF& source) {
    return std::min({max_scale, box.width() / source.width(), box.height() / source.height()});
  };
  QRectF source_rect = content_rect().adjusted(-4, -4, 4, 4);
  if (scale_for(source_rect) < kMinScaleForKey)
    source_rect = content_rect_without_key().adjusted(-4, -4, 4, 4);
  QRectF it({}, source_rect.size() * scale_for(source_rect));
  it.moveCenter(box.center());
  painter.setRenderHint(QPainter::Antialiasing);
  render(&painter, it, source_rect);
}

}  // namespace nines::gui
