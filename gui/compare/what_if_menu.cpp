#include "gui/compare/what_if_menu.hpp"

#include <algorithm>

#include <QCoreApplication>

#include "engine/base/lists.hpp"
#include "gui/editing/alternatives.hpp"
#include "gui/style/words.hpp"
#include "topologies/document/parts.hpp"

namespace nines::gui {
namespace {

struct WhatIfs {
  Q_DECLARE_TR_FUNCTIONS(WhatIfs)
};

/// The components that a name stands for: itself, or the members of a group.
std::vector<std::string> components_called(const Topology& topology, const std::string& name) {
  std::vector<std::string> names;
  for (const TopologyComponent& c : topology.components) {
    if (c.name == name && !c.is(Part::client) && !c.is(Part::stream)) names.push_back(name);
  }
  for (const TopologyGroup& group : topology.groups) {
    if (group.whole_name() != name) continue;
    for (const std::size_t c : group.components()) add_once(names, topology.components[c].name);
  }
  return names;
}

}  // namespace

void add_what_ifs(QMenu& menu, const Document& document, const QString& thing,
                  const AskWhatIf& ask) {
  if (!document.topology()) return;
  const Topology& topology = *document.topology();
  const auto add = [&](QMenu& to, const QString& entry, const Words& name,
                       const std::function<Loaded(const Loaded&)>& change) {
    return to.addAction(entry, &menu,
                        [&document, name, change, ask] { ask(name, change(document.loaded())); });
  };
  const auto add_question = [&](const Words& name,
                                const std::function<Loaded(const Loaded&)>& change) {
    add(menu, WhatIfs::tr("What if: %1").arg(name().left(1).toLower() + name().mid(1)), name,
        change);
  };
  const std::vector<std::string> parts = components_called(topology, utf8(thing));
  if (!parts.empty()) {
    const std::string& last = parts.back();
    add_question([last] { return WhatIfs::tr("Without %1").arg(plain_name(last)); },
                 [last](const Loaded& design) { return without_part(design, last); });
    if (std::ranges::find(topology.components, last, &TopologyComponent::name)->in_graph()) {
      add_question([last] { return WhatIfs::tr("One more like %1").arg(text(last)); },
                   [last](const Loaded& design) { return with_one_more(design, last); });
    }
    QMenu* const catalogue = menu.addMenu(WhatIfs::tr("What if: a part of the catalogue"));
    catalogue->setToolTipsVisible(true);
    for (const CataloguePart& part : catalogue_parts()) {
      if (part.keys.find("failures") == nullptr) continue;
      add(
          *catalogue, text(part.name),
          [thing, &part] {
            return WhatIfs::tr("%1 as %2").arg(plain_name(utf8(thing)), text(part.name));
          },
          [parts, name = part.name](const Loaded& design) {
            return with_catalogue_part(design, parts, name);
          })
          ->setToolTip(told(part.about));
    }
  }
  if (std::ranges::any_of(topology.services, &TopologyService::has_workload))
    add_question([] { return WhatIfs::tr("Double load"); }, with_double_load);
}

}  // namespace nines::gui
