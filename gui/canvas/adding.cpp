// Adds components, ready-made groups and domains to the canvas; moves components between them.
#include <algorithm>
#include <cmath>

#include <QFile>

#include "engine/base/lists.hpp"
#include "gui/canvas/canvas.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/cabling.hpp"
#include "topologies/editing/operations/clipboard.hpp"
#include "topologies/editing/operations/compound_edits.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/editing/operations/hosting_edits.hpp"
#include "topologies/editing/operations/redundancy.hpp"
#include "topologies/editing/operations/relation_choices.hpp"

namespace nines::gui {
namespace {

Position snap_to_grid(QPointF scene_pos) {
  return {std::round(scene_pos.x() / CanvasView::kGridStep) * CanvasView::kGridStep,
          std::round(scene_pos.y() / CanvasView::kGridStep) * CanvasView::kGridStep};
}

/// Returns a group's order on the request path: 0 for load balancers, 2 for data stores, else 1.
int tier_on_request_path(const Topology& topology, const TopologyGroup& group) {
  if (group.policy != nullptr && group.policy->stores_data) return 2;
  const std::vector<std::size_t> members = group.component_members();
  const ComponentKind* const kind =
      members.empty() ? nullptr : topology.components[members.front()].kind;
  return kind != nullptr && kind->schema.name == "load_balancer" ? 0 : 1;
}

std::string area_name_without_prefix(const GroupOrDomainItem* area) {
  return area == nullptr ? "" : to_utf8(display_name(to_utf8(area->name())));
}

}  // namespace

const GroupOrDomainItem* CanvasView::area_at(QPointF scene_pos,
                                             GroupOrDomainItem::Kind kind) const {
  const GroupOrDomainItem* innermost = nullptr;
  for (const auto& [name, area] : scene_.area_items()) {
    if (area->kind() == kind && area->box().contains(scene_pos) &&
        (innermost == nullptr || innermost->box().contains(area->box())))
      innermost = area;
  }
  return innermost;
}

QString CanvasView::add_palette_entry_to_design(const QString& kind,
                                                std::optional<QPointF> scene_pos) {
  if (read_only_) return {};
  if (!document_.is_valid_yaml()) {
    Q_EMIT status_message(tr("The text is not valid YAML. Fix it first."));
    return {};
  }
  if (kind == kPaletteRackEntry) return add_rack(scene_pos);
  if (kind == kPaletteUpsEntry) return add_ups();
  if (kind == kPaletteDataCentreEntry) return add_data_centre(scene_pos);
  if (!scene_pos && !scene_.is_table_layout()) scene_pos = find_free_position();
  return kind.startsWith(kPaletteTemplatePrefix) ? add_group_template(kind.mid(5), scene_pos)
                                                 : add_single_component(kind, scene_pos);
}

QPointF CanvasView::find_free_position() {
  QPointF scene_pos = mapToScene(viewport()->rect().center());
  const auto overlaps = [&](const auto& entry) {
    return QLineF(entry.second->pos(), scene_pos).length() < kMinCardWidth;
  };
  while (std::ranges::any_of(scene_.component_items(), overlaps))
    scene_pos.rx() += kMinCardWidth + 20;
  return scene_pos;
}

/// Adds a component. A drop on a group of its kind clones a member; a drop on a rack puts it there.
QString CanvasView::add_single_component(const QString& kind, std::optional<QPointF> scene_pos) {
  const GroupOrDomainItem* const group =
      scene_pos ? area_at(*scene_pos, GroupOrDomainItem::Kind::group) : nullptr;
  const ComponentItem* const last_member =
      group == nullptr || group->members.empty() ? nullptr : group->members.back();
  const std::string rack =
      scene_pos ? area_name_without_prefix(area_at(*scene_pos, GroupOrDomainItem::Kind::domain))
                : "";
  const YamlValue& root = document_.load_result().root;
  const std::string stem = kind == "load_balancer" ? "lb"
                           : kind == "client"      ? "users"
                                                   : to_utf8(kind);
  std::string name = kind == "client" && !locate_entry(root, stem) ? stem : unused_name(root, stem);
  const std::string original =
      last_member != nullptr && last_member->kind() == kind ? to_utf8(last_member->name()) : "";
  const QString description = original.empty() ? tr("Add %1").arg(to_qstring(name))
                                               : tr("Clone %1").arg(to_qstring(original));
  const bool succeeded = pin_positions_and_apply_edit(description, [&](EditableDocument& edit) {
    if (!original.empty()) name = add_clone(edit, original);
    const bool added = original.empty()
                           ? add_component(edit, name, new_component_yaml(to_utf8(kind)),
                                           snap_to_grid(scene_pos.value_or(QPointF())))
                           : !name.empty();
    return added && (rack.empty() || kind == "client" || move_to_domain(edit, name, rack));
  });
  if (!succeeded) return {};
  scene_.select({to_qstring(name)});
  return to_qstring(name);
}

/// Pastes a template. A group of servers goes into the request path, in the order load balancers,
/// servers, data stores. Among groups of the same tier, the drop position decides the order;
/// without one, the group stays off the path, and the user is asked.
QString CanvasView::add_group_template(const QString& template_name,
                                       std::optional<QPointF> scene_pos) {
  QFile file(":/canvas/parts/" + template_name + ".yaml");
  if (!file.open(QIODevice::ReadOnly)) return {};
  const std::string template_yaml = file.readAll().toStdString();
  const Topology& old_topology = document_.displayed_topology();
  const bool uses_drop_position =
      scene_pos && scene_.is_table_layout() && scene_.content_rect().contains(*scene_pos);
  std::vector<std::string> names;
  QString error;
  const auto paste_and_route = [&](EditableDocument& edit) {
    names = nines::paste_yaml(edit, template_yaml, snap_to_grid(scene_pos.value_or(QPointF())));
    const Topology new_topology = parse_topology(edit);
    if (names.empty()) return false;
    // Hosts and storage come without a group, and network devices can go into several cables.
    if (new_topology.groups.size() == old_topology.groups.size()) {
      const bool has_one_usual_place = QStringList{"cache", "cdn", "dns"}.contains(template_name);
      const RelationChoices places = has_one_usual_place && document_.validated_topology()
                                         ? list_places_for(new_topology, names.front())
                                         : RelationChoices();
      return places.empty() || add_relation(edit, places.front());
    }
    if (is_device_group(new_topology, new_topology.groups.back()))
      return add_default_failover_settings(edit, new_topology.groups.back().declared_name());
    std::string next_group;
    bool is_ambiguous = false;
    for (const RequestHop& hop : list_request_hops(old_topology)) {
      const TopologyGroup& other = old_topology.groups[hop.to_group];
      const auto area = scene_.area_items().find(to_qstring(other.declared_name()));
      const int new_tier = tier_on_request_path(new_topology, new_topology.groups.back());
      const bool comes_later = uses_drop_position &&
                                       tier_on_request_path(old_topology, other) == new_tier &&
                                       area != scene_.area_items().end()
                                   ? area->second->box().center().y() > scene_pos->y()
                                   : tier_on_request_path(old_topology, other) > new_tier;
      if (comes_later && next_group.empty()) next_group = other.declared_name();
      if (!uses_drop_position && tier_on_request_path(old_topology, other) == new_tier)
        is_ambiguous = true;
    }
    const std::string& group = new_topology.groups.back().declared_name();
    if (!add_default_failover_settings(edit, group) ||
        (!is_ambiguous && !add_to_request_path(edit, group, next_group)))
      return false;
    const LoadResult loaded = load_edited_design(document_.load_result(), edit, ComputeHash::no);
    const Diagnostic* const new_error = find_new_error(document_.load_result(), loaded);
    if (document_.validated_topology() && new_error != nullptr)
      error = problem_message(loaded, *new_error);
    return error.isEmpty();
  };
  if (!pin_positions_and_apply_edit(tr("Add %1").arg(template_name), paste_and_route)) {
    if (!error.isEmpty())
      Q_EMIT status_message(tr("Cannot add this to the design: %1.").arg(error));
    return {};
  }
  QStringList selected;
  for (const std::string& name : names) selected << to_qstring(name);
  scene_.select(selected);
  return selected.front();
}

QString CanvasView::add_ups() {
  std::string name;
  document_.apply_edit(tr("Add %1").arg("UPS"), [&](EditableDocument& edit) {
    name = nines::add_ups(edit);
    return !name.empty();
  });
  scene_.select({to_qstring(name)});
  return to_qstring(name);
}

/// Adds a rack holding the component at `scene_pos`, or else `choose_components_for_new_rack`.
QString CanvasView::add_rack(std::optional<QPointF> scene_pos) {
  const ComponentItem* const drop_target =
      scene_pos ? component_at(mapFromScene(*scene_pos)) : nullptr;
  const std::vector<std::string> members =
      drop_target != nullptr && drop_target->kind() != "client"
          ? std::vector{to_utf8(drop_target->name())}
          : choose_components_for_new_rack(document_.displayed_topology());
  const std::string name = unused_name(document_.load_result().root, "rack");
  if (!document_.apply_edit(tr("Add %1").arg(to_qstring(name)), [&](EditableDocument& edit) {
        return nines::add_rack(edit, name, members);
      }))
    return {};
  scene_.select({"domain:" + to_qstring(name)});
  return "domain:" + to_qstring(name);
}

/// Adds a data centre that holds the rack or component at `scene_pos`, or else the contents that
/// `choose_contents_for_new_data_centre` picks.
QString CanvasView::add_data_centre(std::optional<QPointF> scene_pos) {
  const Topology& topology = document_.displayed_topology();
  std::vector<std::string> contents = choose_contents_for_new_data_centre(topology);
  if (scene_pos) {
    const GroupOrDomainItem* const area = area_at(*scene_pos, GroupOrDomainItem::Kind::domain);
    const auto domain =
        std::ranges::find(topology.components, area == nullptr ? "" : to_utf8(area->name()),
                          &TopologyComponent::name);
    const ComponentItem* const component = component_at(mapFromScene(*scene_pos));
    if (domain != topology.components.end() && is_rack(*domain)) {
      contents = {domain->name};
    } else if (component != nullptr && component->kind() != "client") {
      contents = {to_utf8(component->name())};
    }
  }
  const std::string name = unused_name(document_.load_result().root, "dc");
  if (!document_.apply_edit(tr("Add %1").arg(to_qstring(name)), [&](EditableDocument& edit) {
        return nines::add_data_centre(edit, name, contents);
      }))
    return {};
  scene_.select({"domain:" + to_qstring(name)});
  return "domain:" + to_qstring(name);
}

/// Where one more element cannot remove the weak point, the user still gets a plain copy.
std::string CanvasView::add_clone(EditableDocument& edit, const std::string& original) const {
  if (keeps_group_settings()) return clone_element(edit, original);
  std::string clone = make_redundant(edit, original, document_.load_result().data_files);
  if (!clone.empty()) return pair_devices(edit, {original, clone}) ? clone : "";
  clone = clone_element(edit, original);
  return !clone.empty() && mirror_storage(edit, original, clone) ? clone : "";
}

void CanvasView::put_selection_in_rack() {
  if (read_only_) return;
  std::vector<std::string> members;
  for (const ComponentItem* item : scene_.selected_components()) {
    if (item->kind() != "client") members.push_back(to_utf8(item->name()));
  }
  if (members.empty()) {
    Q_EMIT status_message(tr("First select the components for the failure domain."));
    return;
  }
  const std::string name = unused_name(document_.load_result().root, "rack");
  document_.apply_edit(
      tr("Add to failure domain %1").arg(to_qstring(name)),
      [&](EditableDocument& edit) { return nines::add_rack(edit, name, members); });
  scene_.select({"domain:" + to_qstring(name)});
}

void CanvasView::clone_selected_for_redundancy() {
  const std::vector<ComponentItem*> items = scene_.selected_components();
  const QString original =
      items.empty() ? scene_.selected_names().filter("domain:").value(0) : items.back()->name();
  if (read_only_ || original.isEmpty() || (!items.empty() && items.back()->kind() == "client"))
    return;
  std::string clone_name;
  const auto add_to_document = [&](EditableDocument& edit) {
    return !(clone_name = add_clone(edit, to_utf8(original))).empty();
  };
  if (pin_positions_and_apply_edit(tr("Clone %1").arg(display_name(to_utf8(original))),
                                   add_to_document))
    scene_.select({to_qstring(clone_name)});
}

void CanvasView::move_selection_to_drop_target(const ComponentItem& dragged, QPointF from) {
  const QPointF to = dragged.pos();
  if (to == from) return;
  const auto area_changes = [&](GroupOrDomainItem::Kind kind) {
    return area_at(to, kind) != area_at(from, kind);
  };
  const std::string rack = area_name_without_prefix(area_at(to, GroupOrDomainItem::Kind::domain));
  const std::string group = area_name_without_prefix(area_at(to, GroupOrDomainItem::Kind::group));
  const bool changes_group = area_changes(GroupOrDomainItem::Kind::group) && !group.empty();
  // A component dropped outside every domain and group keeps its domain.
  const bool changes_domain =
      area_changes(GroupOrDomainItem::Kind::domain) && (!rack.empty() || !group.empty());
  std::vector<std::string> moved_names;
  for (ComponentItem* const item : scene_.selected_components()) {
    if (item->kind() != "client") moved_names.push_back(to_utf8(item->name()));
    item->setPos(positions_before_drag_[item->name()]);
  }
  const GroupOrDomainItem* const source_group = area_at(from, GroupOrDomainItem::Kind::group);
  if (changes_group && source_group != nullptr &&
      std::ranges::all_of(source_group->members,
                          [](const auto* m) { return m->visible_item_of_stack()->isSelected(); })) {
    return Q_EMIT status_message(
        tr("Cannot move: group %1 would be empty.").arg(source_group->name()));
  }
  document_.apply_edit(tr("Move"), [&](EditableDocument& edit) {
    return std::ranges::all_of(moved_names, [&](const std::string& name) {
      return (!changes_domain || move_to_domain(edit, name, rack)) &&
             (!changes_group || move_to_group(edit, name, group));
    });
  });
}

}  // namespace nines::gui
