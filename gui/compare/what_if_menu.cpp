#include "gui/compare/what_if_menu.hpp"

#include <algorithm>
#include <optional>

#include <QCoreApplication>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/editing/operations/alternatives.hpp"

namespace nines::gui {
namespace {

struct WhatIfs {
  Q_DECLARE_TR_FUNCTIONS(WhatIfs)
};

/// Returns the components that `name` refers to: the component itself, or the members of a group.
std::vector<std::string> component_or_member_names(const Topology& topology,
                                                   const std::string& name) {
  std::vector<std::string> names;
  for (const TopologyComponent& c : topology.components) {
    if (c.name == name && !c.has_network_role(NetworkRole::client) &&
        !c.has_network_role(NetworkRole::stream))
      names.push_back(name);
  }
  for (const TopologyGroup& group : topology.groups) {
    if (group.declared_name() != name) continue;
    for (const std::size_t c : group.component_members())
      add_unique(names, topology.components[c].name);
  }
  return names;
}

/// Returns the groups with a replication mode that `element` is, belongs to or streams to. An
/// empty `element` stands for the whole design.
std::vector<const TopologyGroup*> replicated_groups_of(const Topology& topology,
                                                       const std::string& element) {
  const auto component = std::ranges::find(topology.components, element, &TopologyComponent::name);
  std::optional<std::size_t> member;
  if (component != topology.components.end()) {
    member = component->replication_target.value_or(
        static_cast<std::size_t>(component - topology.components.begin()));
  }
  std::vector<const TopologyGroup*> groups;
  for (const TopologyGroup& group : topology.groups) {
    if (replication_modes(topology, group).empty() || (group.shard && group.shard->index > 0))
      continue;
    if (element.empty() || group.declared_name() == element ||
        (member && contains(group.members_across_shards(), ComponentOrGroupRef{false, *member})))
      groups.push_back(&group);
  }
  return groups;
}

/// Names a design by its replication mode. `group` is empty if the design replicates in one group.
QString replication_design_name(const std::string& mode, const std::string& group) {
  const QString name = mode == "synchronous" ? WhatIfs::tr("Synchronous replication")
                                             : WhatIfs::tr("Asynchronous replication");
  return group.empty() ? name : QStringLiteral("%1 (%2)").arg(name, to_qstring(group));
}

}  // namespace

void add_what_if_actions(QMenu& menu, const Document& document, const QString& element,
                         const WhatIfCallback& on_chosen) {
  if (!document.validated_topology()) return;
  const Topology& topology = *document.validated_topology();
  const auto add_action = [&](QMenu& target_menu, const QString& label,
                              const TranslatableText& name,
                              const std::function<LoadResult(const LoadResult&)>& change) {
    return target_menu.addAction(
        QString(label).replace("&", "&&"), &menu,
        [&document, name, change, on_chosen] { on_chosen(name, change(document.load_result())); });
  };
  const auto add_what_if = [&](const TranslatableText& name,
                               const std::function<LoadResult(const LoadResult&)>& change) {
    add_action(menu, WhatIfs::tr("What if: %1").arg(name().left(1).toLower() + name().mid(1)), name,
               change);
  };
  const std::vector<std::string> components = component_or_member_names(topology, to_utf8(element));
  if (!components.empty()) {
    const std::string& last = components.back();
    add_what_if([last] { return WhatIfs::tr("Without %1").arg(display_name(last)); },
                [last](const LoadResult& design) { return design_without_element(design, last); });
    if (std::ranges::find(topology.components, last, &TopologyComponent::name)->is_network_node()) {
      add_what_if([last] { return WhatIfs::tr("With a clone of %1").arg(to_qstring(last)); },
                  [last](const LoadResult& design) { return with_cloned_component(design, last); });
    }
    QMenu* const catalogue = menu.addMenu(WhatIfs::tr("What if: use a catalogue part"));
    catalogue->setToolTipsVisible(true);
    for (const PartsCatalogueEntry& entry : catalogue_entries()) {
      if (entry.definition.find("failures") == nullptr) continue;
      add_action(
          *catalogue, to_qstring(entry.name),
          [element, &entry] {
            return WhatIfs::tr("%1 as %2")
                .arg(display_name(to_utf8(element)), to_qstring(entry.name));
          },
          [components, name = entry.name](const LoadResult& design) {
            return with_failure_modes_from_catalogue(design, components, name);
          })
          ->setToolTip(translate_text(entry.description));
    }
  }
  const bool has_one_replicated_group = replicated_groups_of(topology, "").size() == 1;
  for (const TopologyGroup* const group : replicated_groups_of(topology, to_utf8(element))) {
    for (const std::string mode : {"synchronous", "asynchronous"}) {
      if (replication_modes(topology, *group) == std::vector{mode}) continue;
      const std::string name = group->declared_name();
      add_what_if(
          [=] { return replication_design_name(mode, has_one_replicated_group ? "" : name); },
          [=](const LoadResult& design) { return with_replication_mode(design, name, mode); });
    }
  }
  if (std::ranges::any_of(topology.services, &TopologyService::has_workload))
    add_what_if([] { return WhatIfs::tr("Twice the load"); }, with_doubled_workload);
}

}  // namespace nines::gui
