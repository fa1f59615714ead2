// What is selected in a diagram, and what is shown on top of it.
#include <algorithm>

#include "gui/diagram/diagram.hpp"
#include "gui/style/poster.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

constexpr double kFigureWidth = 88.0;  // of a note
constexpr double kWordsWidth = 208.0;

}  // namespace

ComponentItem* Diagram::component(const QString& name) const {
  const auto at = components_.find(name);
  return at == components_.end() ? nullptr : at->second;
}

QStringList Diagram::selected_names() const {
  QStringList names;
  for (const QGraphicsItem* item : selectedItems()) {
    if (const auto* e = qgraphicsitem_cast<const EdgeItem*>(item)) names << e->name();
    if (const auto* a = qgraphicsitem_cast<const AreaItem*>(item)) names << a->name();
  }
  for (const ComponentItem* const item : selected_components()) names << item->name();
  names.sort();
  return names;
}

std::vector<ComponentItem*> Diagram::selected_components() const {
  std::vector<ComponentItem*> out;
  for (const auto& [name, item] : components_) {
    if (item->shown_by()->isSelected()) out.push_back(item);
  }
  return out;
}

void Diagram::set_selected(const QStringList& names) {
  const std::set<QString> all(names.begin(), names.end());
  for (const QString& name : names) {
    if (const auto at = areas_.find(name); at != areas_.end()) at->second->setSelected(true);
    if (const auto at = edges_.find(name); at != edges_.end()) at->second->setSelected(true);
    ComponentItem* const item = component(name);
    // A stack is selected as a whole.
    if (item != nullptr && item->isVisible()) {
      item->setSelected(std::ranges::all_of(
          item->parts(), [&](const auto* part) { return all.contains(part->name()); }));
    }
  }
}

void Diagram::select(const QStringList& names) {
  if (names.size() == 1) reveal(names.front());
  rebuilding_ = true;
  clearSelection();
  set_selected(names);
  rebuilding_ = false;
  Q_EMIT names_selected(selected_names());
}

void Diagram::mark(const QString& name, const Mark& mark) {
  if (auto* item = component(name)) item->set_mark(mark);
  const auto [begin, end] = edges_.equal_range(name);
  for (auto at = begin; at != end; ++at) at->second->set_mark(mark);
  const auto one_of_many = stands_for_.find(name);
  const auto area = areas_.find(one_of_many == stands_for_.end() ? name : one_of_many->second);
  if (area == areas_.end()) return;
  if (one_of_many == stands_for_.end()) return area->second->set_mark(mark);
  // An area of many shows the worst of them.
  of_many_[area->first][name] = mark;
  const auto& all = of_many_[area->first];
  area->second->set_mark(
      std::ranges::max_element(all, {}, [](const auto& one) { return one.second.look; })->second);
}

void Diagram::set_traffic(const QString& link, double share, const QString& traffic) {
  const auto [begin, end] = edges_.equal_range(link);
  for (auto at = begin; at != end; ++at) at->second->set_traffic(share, traffic);
}

void Diagram::name_links() {
  const std::vector<TopologyComponent>& all = topology().components;
  for (const TopologyComponent& link : all) {
    if (!link.is(Part::link) || !link.settings || (link.failures().empty() && link.domains.empty()))
      continue;
    const QString domain =
        link.domains.empty() ? "" : " (" + text(all[link.domains.front()].own_name()) + ")";
    set_traffic(text(link.name), 0.0, text(link.name.substr(0, link.name.find('.'))) + domain);
  }
}

void Diagram::add_marking(NoteItem* item, double z) {
  item->setZValue(z);
  addItem(item);
  markings_.push_back(item);
  setSceneRect(sceneRect() | item->boundingRect().adjusted(-16, -16, 16, 16));
}

void Diagram::add_note(std::size_t row, const QString& figure, const QString& words) {
  const QRectF its = rect_of(table_.rows.at(row).box);
  // Large text leaves the drawing little room, and the notes would shrink with it.
  const double larger = std::min(text_scale(), 1.75);
  const QRectF box(its.right(), its.center().y() - 56, larger * (kFigureWidth + 16 + kWordsWidth),
                   112);
  const auto paint = [this, box, larger, figure, words](QPainter& painter) {
    Poster note(*theme_, box.width());
    const double height =
        Poster(*theme_, 0).write(words, {TypeSize::room}, {}, kWordsWidth).height();
    note.write(figure, {TypeSize::heading, &Theme::text, Weight::bold, Qt::AlignRight}, {0, -14},
               kFigureWidth);
    note.write(words, {TypeSize::room}, {kFigureWidth + 16, -height / 2}, kWordsWidth);
    painter.save();
    painter.translate(box.left(), box.center().y());
    painter.scale(larger, larger);
    note.paint(painter);
    painter.restore();
  };
  add_marking(new NoteItem(box, paint), 0);
}

void Diagram::join(const QString& one, const QString& other, const QString& words) {
  const ComponentItem* const a = component(one);
  const ComponentItem* const b = component(other);
  if (a == nullptr || b == nullptr || a->shown_by() == b->shown_by()) return;
  const QRectF first = a->box().translated(a->pos());
  const QRectF second = b->box().translated(b->pos());
  const QRectF both = first | second;
  const double between = both.width() - first.width() - second.width();
  const bool is_level = first.top() == second.top();
  const bool has_room = between >= pill_size(words, 1.0).width() + 16 &&
                        std::ranges::none_of(components_, [&](const auto& c) {
                          const ComponentItem* const item = c.second;
                          return item->shown_by() != a->shown_by() &&
                                 item->shown_by() != b->shown_by() && both.contains(item->pos());
                        });
  // The words stand on the line, or below the cards where the line has no room for them.
  const double below = (is_level ? both.bottom() : std::min(first.bottom(), second.bottom())) + 18;
  const QPolygonF way = is_level && has_room
                            ? QPolygonF{a->pos(), b->pos()}
                            : QPolygonF{a->pos(), {a->x(), below}, {b->x(), below}, b->pos()};
  const QPointF middle(both.center().x(), is_level && has_room ? both.center().y() : below);
  const auto paint = [this, way, middle, words](QPainter& painter) {
    painter.setPen(QPen(theme_->shares[3], 4, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
    painter.drawPolyline(way);
    if (!words.isEmpty())
      paint_pill(painter, middle, words, theme_->shares[3], theme_->on_shares[3]);
  };
  const QRectF pill(middle - QPointF(100, 16), QSizeF(200, 32));
  add_marking(new NoteItem(way.boundingRect().adjusted(-4, -4, 4, 4) | pill, paint), 8);
}

void Diagram::clear_marks() {
  for (const auto& [name, item] : components_) item->set_mark({});
  for (const auto& [name, edge] : edges_) {
    edge->set_mark({});
    edge->set_traffic(0.0, {});
  }
  for (const auto& [name, area] : areas_) area->set_mark({});
  of_many_.clear();
  if (markings_.empty()) return;
  for (const NoteItem* const item : std::exchange(markings_, {})) delete item;
  if (is_table()) setSceneRect(drawn().adjusted(-16, -16, 16, 16));
}

QRectF Diagram::drawn() const {
  QRectF box = rect_of(table_.box);
  if (!is_table()) {
    for (const auto& [name, item] : components_) box |= item->box().translated(item->pos());
    for (const auto& [name, area] : areas_) box |= area->box();
  }
  for (const NoteItem* const item : markings_) box |= item->boundingRect();
  return box;
}

void Diagram::paint_into(QPainter& painter, const QRectF& box, double most) {
  const QRectF all = drawn().adjusted(-4, -4, 4, 4);
  QRectF at({},
            all.size() * std::min({most, box.width() / all.width(), box.height() / all.height()}));
  at.moveCenter(box.center());
  painter.setRenderHint(QPainter::Antialiasing);
  render(&painter, at, all);
}

}  // namespace nines::gui
