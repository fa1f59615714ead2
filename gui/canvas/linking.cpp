// Linking by hand, and services of what is selected.
#include <algorithm>
#include <set>
#include <utility>

#include <QGraphicsLineItem>

#include "gui/canvas/canvas.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

bool is_device(const QString& kind) {
  static const QStringList kDevices{"switch", "router", "firewall", "wan", "internet"};
  return kDevices.contains(kind);
}

}  // namespace

void CanvasView::link_selected() {
  if (read_only_) return;
  const std::vector<ComponentItem*> items = scene_.selected_components();
  if (items.size() < 2) {
    Q_EMIT say(tr("Select two or more components to link: all are linked to the first device."));
    return;
  }
  // To the network device among them; else to the first.
  const ComponentItem* hub = items.front();
  std::vector<std::string> names;
  for (const ComponentItem* item : items) {
    if (is_device(item->kind()) && !is_device(hub->kind())) hub = item;
    names.push_back(utf8(item->name()));
  }
  document_.change(tr("Link"),
                   [&](DocumentEdit& edit) { return add_links(edit, {utf8(hub->name())}, names); });
}

void CanvasView::service_from_selected() {
  if (read_only_) return;
  const Topology& topology = document_.shown();
  std::string from;
  std::vector<std::string> through;
  for (const QString& name : scene_.selected_names()) {
    if (const ComponentItem* item = scene_.component(name)) {
      if (item->kind() == "client") from = utf8(name);
    } else if (const auto at = scene_.areas().find(name);
               at != scene_.areas().end() && at->second->kind() == AreaItem::Kind::group) {
      through.push_back(utf8(name));
    }
  }
  // Without a selection: from the first client through all groups, from left to right, or
  // from top to bottom in a table.
  if (from.empty()) {
    for (const TopologyComponent& c : topology.components) {
      if (from.empty() && c.is(Part::client)) from = c.name;
    }
  }
  if (through.empty()) {
    std::set<std::string> inner;  // a request to the outer group passes these, too
    for (const TopologyGroup& group : topology.groups) {
      for (const Ref member : group.all_members()) {
        if (member.group) inner.insert(topology.groups[member.index].whole_name());
      }
    }
    for (const auto& [name, area] : scene_.areas()) {
      if (area->kind() != AreaItem::Kind::group || inner.count(utf8(name)) > 0) continue;
      through.push_back(utf8(name));
    }
  }
  std::sort(through.begin(), through.end(), [&](const std::string& a, const std::string& b) {
    const auto left = [&](const std::string& n) {
      const QRectF& box = scene_.areas().at(QString::fromStdString(n))->box();
      return std::pair(box.left(), box.top());
    };
    return left(a) < left(b);
  });
  if (from.empty() || through.empty()) {
    Q_EMIT say(tr("A service goes from a client through groups: draw a client and a group first."));
    return;
  }
  const std::string name = free_name(document_.loaded().root, "service");
  document_.change(tr("Add service %1").arg(QString::fromStdString(name)),
                   [&](DocumentEdit& edit) { return add_service(edit, name, from, through); });
}

void CanvasView::connect_to(const QStringList& from, const QStringList& to) {
  const auto names = [](const QStringList& list) {
    std::vector<std::string> out;
    for (const QString& name : list) out.push_back(utf8(name));
    return out;
  };
  if (tool_ == Tool::stream) {
    document_.change(tr("Add stream"), [&](DocumentEdit& edit) {
      return add_stream(edit, utf8(from.front()), utf8(to.front()));
    });
    return;
  }
  document_.change(tr("Link %1 to %2").arg(from.join(", "), to.join(", ")),
                   [&](DocumentEdit& edit) { return add_links(edit, names(from), names(to)); });
  join_copies(from + to);
}

/// Members that nothing joins would not hear each other, and copies would never get a write. Where
/// network devices are drawn, they join the members, and no link is added.
void CanvasView::join_copies(const QStringList& linked) {
  for (const auto& [name, item] : scene_.components()) {
    if (is_device(item->kind())) return;
  }
  const Topology topology = document_.shown();
  for (const TopologyGroup& group : topology.groups) {
    if (group.policy == nullptr || !group.policy->has_roles) continue;
    std::vector<std::string> members;
    for (const Ref ref : group.members) {
      if (!ref.group) members.push_back(topology.components[ref.index].name);
    }
    if (members.size() < 2 || !linked.contains(QString::fromStdString(members.front()))) continue;
    document_.change(tr("Link the members"),
                     [&](DocumentEdit& edit) { return add_links(edit, members, members); });
  }
}

QStringList CanvasView::ends_at(QPoint position) const {
  QStringList names;
  if (const ComponentItem* component = component_at(position)) {
    for (const ComponentItem* part : component->parts()) names << part->name();
    return names;
  }
  for (const QGraphicsItem* item : items(position)) {
    const auto* area = qgraphicsitem_cast<const AreaItem*>(item);
    if (area == nullptr || area->kind() != AreaItem::Kind::group) continue;
    for (const ComponentItem* member : area->members) names << member->name();
    break;
  }
  return names;
}

bool CanvasView::is_border(QPoint position) const {
  const ComponentItem* const item = component_at(position);
  if (item == nullptr) return !ends_at(position).isEmpty();
  return item->is_border(item->mapFromScene(mapToScene(position)));
}

void CanvasView::begin_link(QPoint position) {
  connecting_ = ends_at(position);
  if (connecting_.isEmpty()) return;
  QPointF from;
  for (const QString& name : connecting_) from += scene_.component(name)->pos();
  rubber_ =
      scene_.addLine(QLineF(from / static_cast<double>(connecting_.size()), mapToScene(position)),
                     QPen(scene_.theme().accent, 2, Qt::DashLine));
  rubber_->setZValue(50);
}

void CanvasView::end_link(QPoint position) {
  delete rubber_;
  rubber_ = nullptr;
  const QStringList from = std::exchange(connecting_, {});
  const QStringList to = ends_at(position);
  if (!to.isEmpty() && to != from) connect_to(from, to);
}

}  // namespace nines::gui
