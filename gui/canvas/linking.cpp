// Creates relations and services from mouse drags and from the selection.
#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <utility>

#include <QGraphicsLineItem>

#include "engine/base/lists.hpp"
#include "gui/canvas/canvas.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/replication_edits.hpp"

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
  document_.apply_edit(tr("Link"), [&](EditableDocument& edit) {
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
      [&](EditableDocument& edit) { return add_service(edit, name, client, groups); });
}

void CanvasView::relate_selected(RelationEdit::Kind kind) {
  if (read_only_) return;
  const Topology& topology = document_.displayed_topology();
  if (components_of(topology, selected_names()).empty()) {
    Q_EMIT status_message(tr("First select a component or a group."));
    return;
  }
  relation_picker_.offer_in_list(list_relations_from(topology, selected_names(), kind), *this);
}

void CanvasView::add_links_or_replication_stream(const ElementNames& from, const ElementNames& to) {
  const Topology& topology = document_.displayed_topology();
  const ElementNames sources = names_of(topology, components_of(topology, from));
  const ElementNames targets = names_of(topology, components_of(topology, to));
  if (sources.empty() || targets.empty() || from.front().starts_with("domain:") ||
      to.front().starts_with("domain:"))
    return;
  if (tool_ == Tool::stream) {
    document_.apply_edit(tr("Add replication stream"), [&](EditableDocument& edit) {
      return connect_replica(edit, sources.front(), targets.front());
    });
    return;
  }
  const RelationEdit cable{RelationEdit::Kind::cable, sources, targets};
  document_.apply_edit(RelationPicker::describe(cable),
                       [&](EditableDocument& edit) { return add_relation(edit, cable); });
}

ElementNames CanvasView::elements_at(QPoint position) const {
  ElementNames names;
  if (const ComponentItem* component = component_at(position)) {
    for (const ComponentItem* stacked : component->stacked_items())
      names.push_back(to_utf8(stacked->name()));
    return names;
  }
  for (const QGraphicsItem* item : items(position)) {
    if (const auto* area = qgraphicsitem_cast<const GroupOrDomainItem*>(item))
      return {to_utf8(area->name())};
  }
  return names;
}

bool CanvasView::is_link_handle_at(QPoint position) const {
  if (const ComponentItem* const item = component_at(position))
    return item->is_on_border(item->mapFromScene(mapToScene(position)));
  return !elements_at(position).empty();
}

void CanvasView::begin_link_drag(QPoint position) {
  link_drag_source_names_ = elements_at(position);
  if (link_drag_source_names_.empty()) return;
  link_preview_ = scene_.addLine(QLineF(mapToScene(position), mapToScene(position)),
                                 QPen(scene_.theme().accent, 2, Qt::DashLine));
  link_preview_->setZValue(50);
}

void CanvasView::end_link_drag(QPoint position) {
  delete link_preview_;
  link_preview_ = nullptr;
  const ElementNames from = std::exchange(link_drag_source_names_, {});
  ElementNames to = elements_at(position);
  const GroupOrDomainItem* const group =
      area_at(mapToScene(position), GroupOrDomainItem::Kind::group);
  if (to.empty() && group != nullptr) to = {to_utf8(group->name())};
  if (to.empty() || to == from) return;
  if (tool_ != Tool::select) return add_links_or_replication_stream(from, to);
  relation_picker_.offer(list_relations_between(document_.displayed_topology(), from, to), *this,
                         viewport()->mapToGlobal(position));
}

CanvasView::DropTarget CanvasView::drop_target_at(QPoint position,
                                                  const ElementNames& dropped) const {
  for (const QGraphicsItem* item : items(position)) {
    const auto* const card = qgraphicsitem_cast<const ComponentItem*>(item);
    if (card != nullptr && !card->is_chip() && !contains(dropped, to_utf8(card->name())))
      return {{to_utf8(card->name())}};
  }
  // An arrow that stands for several cables runs between them, so those count from further away.
  constexpr double kCableReach = 16.0;
  constexpr double kHiddenCableReach = 72.0;
  DropTarget target;
  double least_distance = HUGE_VAL;
  for (const auto& [name, edge] : scene_.edges()) {
    const double distance = edge->distance_to(mapToScene(position));
    if (edge->kind() != EdgeItem::Kind::link || distance >= least_distance ||
        distance > (edge->is_hidden_as_duplicate() ? kHiddenCableReach : kCableReach))
      continue;
    least_distance = distance;
    target.link = to_utf8(name);
  }
  if (const auto* const group = area_at(mapToScene(position), GroupOrDomainItem::Kind::group))
    target = {{to_utf8(group->name())}};
  return target;
}

bool CanvasView::relate_to_drop_target(const ElementNames& dropped, const DropTarget& target,
                                       QPoint position) {
  using enum RelationEdit::Kind;
  const Topology& topology = document_.displayed_topology();
  if (dropped.empty()) return false;
  RelationChoices choices = target.elements.empty()
                                ? list_places_on_link(topology, dropped, target.link)
                                : list_relations_between(topology, dropped, target.elements);
  std::erase_if(choices, [](const RelationEdit& choice) {
    return !contains(std::array{between, runs_on, keeps_data_on, backs_up_to}, choice.kind);
  });
  if (!choices.empty()) relation_picker_.offer(choices, *this, viewport()->mapToGlobal(position));
  return !choices.empty();
}

}  // namespace nines::gui
