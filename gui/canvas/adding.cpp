// Parts, ready-made groups and racks come onto the canvas; parts move to other racks and groups.
#include <algorithm>
#include <cmath>

#include <QFile>

#include "engine/base/lists.hpp"
#include "gui/canvas/canvas.hpp"
#include "gui/editing/building.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

Position on_grid(QPointF at) {
  return {std::round(at.x() / CanvasView::kStep) * CanvasView::kStep,
          std::round(at.y() / CanvasView::kStep) * CanvasView::kStep};
}

/// Requests meet balancers first and databases last.
int tier_of(const Topology& topology, const TopologyGroup& group) {
  if (group.policy != nullptr && group.policy->stores_data) return 2;
  const std::vector<std::size_t> members = group.components();
  const Kind* const kind = members.empty() ? nullptr : topology.components[members.front()].kind;
  return kind != nullptr && kind->record.name == "load_balancer" ? 0 : 1;
}

std::string own_name_of(const AreaItem* area) {
  return area == nullptr ? "" : utf8(plain_name(utf8(area->name())));
}

}  // namespace

const AreaItem* CanvasView::area_at(QPointF at, AreaItem::Kind kind) const {
  const AreaItem* found = nullptr;
  for (const auto& [name, area] : scene_.areas()) {
    if (area->kind() == kind && area->box().contains(at) &&
        (found == nullptr || found->box().contains(area->box())))
      found = area;
  }
  return found;
}

QString CanvasView::add(const QString& kind, std::optional<QPointF> at) {
  if (read_only_) return {};
  if (!document_.can_be_drawn()) {
    Q_EMIT say(tr("The text is no YAML: mend it first."));
    return {};
  }
  if (kind == kRack) return add_rack(at);
  if (!at && !scene_.is_table()) at = free_place();
  return kind.startsWith(kPart) ? add_ready_made(kind.mid(5), at) : add_single(kind, at);
}

QPointF CanvasView::free_place() {
  QPointF at = mapToScene(viewport()->rect().center());
  const auto is_taken = [&](const auto& one) {
    return QLineF(one.second->pos(), at).length() < kCardWidth;
  };
  while (std::ranges::any_of(scene_.components(), is_taken)) at.rx() += kCardWidth + 20;
  return at;
}

/// On a group of its kind the part is one more member; on a rack it is in that rack.
QString CanvasView::add_single(const QString& kind, std::optional<QPointF> at) {
  const AreaItem* const group = at ? area_at(*at, AreaItem::Kind::group) : nullptr;
  const ComponentItem* const like =
      group == nullptr || group->members.empty() ? nullptr : group->members.back();
  const std::string rack = at ? own_name_of(area_at(*at, AreaItem::Kind::domain)) : "";
  const Node& root = document_.loaded().root;
  const std::string stem = kind == "load_balancer" ? "lb" : kind == "client" ? "users" : utf8(kind);
  std::string name = kind == "client" && !written_at(root, stem) ? stem : free_name(root, stem);
  const std::string model = like != nullptr && like->kind() == kind ? utf8(like->name()) : "";
  const QString what =
      model.empty() ? tr("Add %1").arg(text(name)) : tr("One more like %1").arg(text(model));
  const bool done = add_parts(what, [&](DocumentEdit& edit) {
    if (!model.empty()) name = add_twin(edit, model);
    const bool added = model.empty() ? add_component(edit, name, "{kind: " + utf8(kind) + "}",
                                                     on_grid(at.value_or(QPointF())))
                                     : !name.empty();
    return added && (rack.empty() || kind == "client" || move_to_domain(edit, name, rack));
  });
  if (!done) return {};
  scene_.select({text(name)});
  return text(name);
}

/// It joins the path of the requests, below the groups that are above the place or of an earlier
/// tier.
QString CanvasView::add_ready_made(const QString& part, std::optional<QPointF> at) {
  QFile file(":/canvas/parts/" + part + ".yaml");
  if (!file.open(QIODevice::ReadOnly)) return {};
  const std::string parts = file.readAll().toStdString();
  const Topology& before = document_.shown();
  const bool aims = at && scene_.is_table() && scene_.drawn().contains(*at);
  std::vector<std::string> names;
  QString why_not;
  const auto add_and_join = [&](DocumentEdit& edit) {
    names = nines::paste(edit, parts, on_grid(at.value_or(QPointF())));
    const Topology after = topology_of(edit);
    if (names.empty() || after.groups.empty()) return false;
    std::string next;
    for (const Hop& hop : hops_of(before)) {
      const TopologyGroup& other = before.groups[hop.to];
      const auto area = scene_.areas().find(text(other.whole_name()));
      const int own_tier = tier_of(after, after.groups.back());
      const bool is_later =
          aims && tier_of(before, other) == own_tier && area != scene_.areas().end()
              ? area->second->box().center().y() > at->y()
              : tier_of(before, other) > own_tier;
      if (is_later && next.empty()) next = other.whole_name();
    }
    if (!put_on_path(edit, after.groups.back().whole_name(), next)) return false;
    const Loaded loaded = load_topology({}, edit.text(), document_.loaded().files, Hashed::no);
    if (document_.topology() && !loaded.topology)
      why_not = told(loaded.diagnostics.front().message);
    return why_not.isEmpty();
  };
  if (!add_parts(tr("Add %1").arg(part), add_and_join)) {
    if (!why_not.isEmpty()) Q_EMIT say(tr("That does not fit this design: %1.").arg(why_not));
    return {};
  }
  QStringList selected;
  for (const std::string& name : names) selected << text(name);
  scene_.select(selected);
  return selected.front();
}

/// Dropped on a part, the rack takes that part; else its share of all.
QString CanvasView::add_rack(std::optional<QPointF> at) {
  const ComponentItem* const under = at ? component_at(mapFromScene(*at)) : nullptr;
  const std::vector<std::string> parts = under != nullptr && under->kind() != "client"
                                             ? std::vector{utf8(under->name())}
                                             : parts_for_new_rack(document_.shown());
  const std::string name = free_name(document_.loaded().root, "rack");
  if (!document_.change(tr("Add %1").arg(text(name)),
                        [&](DocumentEdit& edit) { return nines::add_rack(edit, name, parts); }))
    return {};
  scene_.select({"domain:" + text(name)});
  return "domain:" + text(name);
}

void CanvasView::put_in_domain() {
  if (read_only_) return;
  std::vector<std::string> members;
  for (const ComponentItem* item : scene_.selected_components()) {
    if (item->kind() != "client") members.push_back(utf8(item->name()));
  }
  if (members.empty()) {
    Q_EMIT say(tr("Select what is to be in the domain first."));
    return;
  }
  const std::string name = free_name(document_.loaded().root, "rack");
  document_.change(tr("Put into domain %1").arg(text(name)),
                   [&](DocumentEdit& edit) { return nines::add_rack(edit, name, members); });
  scene_.select({"domain:" + text(name)});
}

void CanvasView::add_twin_of_selected() {
  const std::vector<ComponentItem*> items = scene_.selected_components();
  const QString model =
      items.empty() ? scene_.selected_names().filter("domain:").value(0) : items.back()->name();
  if (read_only_ || model.isEmpty() || (!items.empty() && items.back()->kind() == "client")) return;
  std::string twin;
  const auto add_it = [&](DocumentEdit& edit) {
    return !(twin = add_twin(edit, utf8(model))).empty();
  };
  if (add_parts(tr("One more like %1").arg(plain_name(utf8(model))), add_it))
    scene_.select({text(twin)});
}

void CanvasView::settle_in_table(const ComponentItem& dragged, QPointF from) {
  const QPointF to = dragged.pos();
  if (to == from) return;
  const auto changes = [&](AreaItem::Kind kind) {
    return area_at(to, kind) != area_at(from, kind);
  };
  const std::string rack = own_name_of(area_at(to, AreaItem::Kind::domain));
  const std::string group = own_name_of(area_at(to, AreaItem::Kind::group));
  const bool to_group = changes(AreaItem::Kind::group) && !group.empty();
  // A part that is let go between two rows, or outside of the table, stays what it is.
  const bool to_rack = changes(AreaItem::Kind::domain) && (!rack.empty() || !group.empty());
  std::vector<std::string> parts;
  for (ComponentItem* const item : scene_.selected_components()) {
    if (item->kind() != "client") parts.push_back(utf8(item->name()));
    item->setPos(before_drag_[item->name()]);
  }
  const AreaItem* const left = area_at(from, AreaItem::Kind::group);
  if (to_group && left != nullptr &&
      std::ranges::all_of(left->members, [](const auto* m) { return m->shown_by()->isSelected(); }))
    return Q_EMIT say(tr("%1 would have no member left.").arg(left->name()));
  document_.change(tr("Move"), [&](DocumentEdit& edit) {
    return std::ranges::all_of(parts, [&](const std::string& part) {
      return (!to_rack || move_to_domain(edit, part, rack)) &&
             (!to_group || move_to_group(edit, part, group));
    });
  });
}

}  // namespace nines::gui
