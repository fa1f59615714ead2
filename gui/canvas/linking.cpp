// Creates links, replication streams and services from mouse drags and from the selection.
#include <algorithm>
#include <set>
#include <utility>

#include <QGraphicsLineItem>

#include "gui/canvas/canvas.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/text/replication_edits.hpp"

namespace nines::gui {
namespace {

bool is_network_device(const QString& kind) {
  static const QStringList kDeviceKinds{"switch", "router", "firewall", "wan", "internet"};
  return kDeviceKinds.contains(kind);
}

}  // namespace

void CanvasView::link_selected_to_hub() {
  if (read_only_) return;
  const std::vector<ComponentItem*> items = scene_.selected_components();
  if (items.size() < 2) {
    Q_EMIT status_message(
        tr("Select two or more components. They will be linked to the first network device "
           "selected."));
    return;
  }
  // Link the selection in a star around a hub: its first network device, else its first component.
  const ComponentItem* hub = items.front();
  std::vector<std::string> names;
  for (const ComponentItem* item : items) {
    if (is_network_device(item->kind()) && !is_network_device(hub->kind())) hub = item;
    names.push_back(to_utf8(item->name()));
  }
  document_.apply_edit(tr("Link"), [&](EditableYamlText& edit) {
    return add_links(edit, {to_utf8(hub->name())}, names);
  });
}

void CanvasView::add_service_from_selection() {
  if (read_only_) return;
  const Topology& topology = document_.displayed_topology();
  std::string client;
  std::vector<std::string> groups;
  for (const QString& name : scene_.selected_names()) {
    if (const ComponentItem* item = scene_.find_component_item(name)) {
      if (item->kind() == "client") client = to_utf8(name);
    } else if (const auto area_it = scene_.area_items().find(name);
               area_it != scene_.area_items().end() &&
               area_it->second->kind() == GroupOrDomainItem::Kind::group) {
      groups.push_back(to_utf8(name));
    }
  }
  // If no client or no group is selected, the service uses the first client or all top-level
  // groups. Requests pass the groups from left to right, then from top to bottom.
  if (client.empty()) {
    for (const TopologyComponent& c : topology.components) {
      if (client.empty() && c.has_network_role(NetworkRole::client)) client = c.name;
    }
  }
  if (groups.empty()) {
    std::set<std::string> nested_groups;  // left out: requests reach them via their parent
    for (const TopologyGroup& group : topology.groups) {
      for (const ComponentOrGroupRef member : group.members_across_shards()) {
        if (member.is_group) nested_groups.insert(topology.groups[member.index].declared_name());
      }
    }
    for (const auto& [name, area] : scene_.area_items()) {
      if (area->kind() != GroupOrDomainItem::Kind::group || nested_groups.count(to_utf8(name)) > 0)
        continue;
      groups.push_back(to_utf8(name));
    }
  }
  std::sort(groups.begin(), groups.end(), [&](const std::string& a, const std::string& b) {
    const auto top_left = [&](const std::string& n) {
      const QRectF& box = scene_.area_items().at(QString::fromStdString(n))->box();
      return std::pair(box.left(), box.top());
    };
    return top_left(a) < top_left(b);
  });
  if (client.empty() || groups.empty()) {
    Q_EMIT status_message(tr("A service needs a client and at least one group. Add those first."));
    return;
  }
  const std::string name = unused_name(document_.load_result().root, "service");
  document_.apply_edit(
      tr("Add service %1").arg(QString::fromStdString(name)),
      [&](EditableYamlText& edit) { return add_service(edit, name, client, groups); });
}

void CanvasView::add_links_or_replication_stream(const QStringList& from, const QStringList& to) {
  const auto to_utf8_list = [](const QStringList& list) {
    std::vector<std::string> out;
    for (const QString& name : list) out.push_back(to_utf8(name));
    return out;
  };
  if (tool_ == Tool::stream) {
    document_.apply_edit(tr("Add replication stream"), [&](EditableYamlText& edit) {
      return connect_replica(edit, to_utf8(from.front()), to_utf8(to.front()));
    });
    return;
  }
  document_.apply_edit(tr("Link %1 to %2").arg(from.join(", "), to.join(", ")),
                       [&](EditableYamlText& edit) {
                         return add_links(edit, to_utf8_list(from), to_utf8_list(to));
                       });
  link_failover_group_members(from + to);
}

/// Links the members of each failover group whose first member was just linked, so that heartbeats
/// and writes can pass. Does nothing if the design has network devices to carry that traffic.
void CanvasView::link_failover_group_members(const QStringList& linked_names) {
  for (const auto& [name, item] : scene_.component_items()) {
    if (is_network_device(item->kind())) return;
  }
  const Topology topology = document_.displayed_topology();
  for (const TopologyGroup& group : topology.groups) {
    if (group.policy == nullptr || !group.policy->has_active_standby_roles) continue;
    std::vector<std::string> members;
    for (const ComponentOrGroupRef ref : group.members) {
      if (!ref.is_group) members.push_back(topology.components[ref.index].name);
    }
    if (members.size() < 2 || !linked_names.contains(QString::fromStdString(members.front())))
      continue;
    document_.apply_edit(tr("Link group members"),
                         [&](EditableYamlText& edit) { return add_links(edit, members, members); });
  }
}

QStringList CanvasView::link_endpoint_names_at(QPoint position) const {
  QStringList names;
  if (const ComponentItem* component = component_at(position)) {
    for (const ComponentItem* stacked : component->stacked_items()) names << stacked->name();
    return names;
  }
  for (const QGraphicsItem* item : items(position)) {
    const auto* area = qgraphicsitem_cast<const GroupOrDomainItem*>(item);
    if (area == nullptr || area->kind() != GroupOrDomainItem::Kind::group) continue;
    for (const ComponentItem* member : area->members) names << member->name();
    break;
  }
  return names;
}

bool CanvasView::is_link_handle_at(QPoint position) const {
  const ComponentItem* const item = component_at(position);
  if (item == nullptr) return !link_endpoint_names_at(position).isEmpty();
  return item->is_on_border(item->mapFromScene(mapToScene(position)));
}

void CanvasView::begin_link_drag(QPoint position) {
  link_drag_source_names_ = link_endpoint_names_at(position);
  if (link_drag_source_names_.isEmpty()) return;
  QPointF from;
  for (const QString& name : link_drag_source_names_)
    from += scene_.find_component_item(name)->pos();
  link_preview_ = scene_.addLine(
      QLineF(from / static_cast<double>(link_drag_source_names_.size()), mapToScene(position)),
      QPen(scene_.theme().accent, 2, Qt::DashLine));
  link_preview_->setZValue(50);
}

void CanvasView::end_link_drag(QPoint position) {
  delete link_preview_;
  link_preview_ = nullptr;
  const QStringList from = std::exchange(link_drag_source_names_, {});
  const QStringList to = link_endpoint_names_at(position);
  if (!to.isEmpty() && to != from) add_links_or_replication_stream(from, to);
}

}  // namespace nines::gui
