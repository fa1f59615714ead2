#include "gui/editing/next_step.hpp"

#include <algorithm>
#include <set>

#include "gui/editing/building.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

bool never_fails(const TopologyComponent& c) { return c.settings && c.failures().empty(); }

/// The domains of a design in which no domain fails and no fault is scripted.
std::vector<std::string> racks_that_never_fail(const Topology& shown) {
  std::vector<std::string> names;
  for (const TopologyComponent& c : shown.components) {
    if (!c.is(Part::domain)) continue;
    if (!never_fails(c) || !c.needs.empty() || !shown.faults.empty()) return {};
    names.push_back(c.name);
  }
  return names;
}

bool set_failures(DocumentEdit& edit, const std::vector<std::string>& names, const char* failures) {
  std::set<KeyPath> paths;
  for (const std::string& name : names) {
    if (const auto at = written_at(edit.root(), name))
      paths.insert({at->section, at->key, "failures"});
  }
  return std::ranges::all_of(paths, [&](const KeyPath& path) { return edit.set(path, failures); });
}

/// A position beside all others, for a document that has positions.
Position beside_all(const DocumentEdit& edit, double side) {
  Position outermost;
  for (const auto& [name, at] : written_positions(edit.root())) {
    if (side * at.x >= side * outermost.x) outermost = at;
  }
  return {outermost.x + side * 180.0, outermost.y};
}

bool add_server(DocumentEdit& edit) {
  return add_component(edit, free_name(edit.root(), "server"),
                       std::string("{kind: node, failures: ") + kServerFailures + "}",
                       beside_all(edit, 1.0));
}

/// One group for each name that servers share.
bool group_servers(DocumentEdit& edit, const Topology& shown) {
  std::vector<std::pair<std::string, std::vector<std::string>>> groups;
  const bool has_servers =
      std::ranges::any_of(shown.components, [](const auto& c) { return c.is(Part::end_point); });
  for (const TopologyComponent& c : shown.components) {
    if (has_servers ? !c.is(Part::end_point) : !c.in_graph() || c.is(Part::client)) continue;
    const std::string stem = stem_of(c.name);
    const auto at = std::ranges::find_if(groups, [&](const auto& g) { return g.first == stem; });
    (at == groups.end() ? groups.emplace_back(stem, std::vector<std::string>{}) : *at)
        .second.push_back(c.name);
  }
  return std::ranges::all_of(groups, [&](const auto& group) {
    const std::string name = written_at(edit.root(), group.first)
                                 ? free_name(edit.root(), group.first + "-group")
                                 : group.first;
    return add_group(edit, name, "active_active", group.second);
  });
}

bool serve_by_all(DocumentEdit& edit, const Topology& shown) {
  return std::ranges::all_of(rows_of(shown), [&](const RowPlan& row) {
    return !row.group || put_on_path(edit, row.key, {});
  });
}

}  // namespace

NextStep next_step(const Topology& shown) {
  bool client = false;
  bool other = false;
  bool fails = !shown.faults.empty();
  for (const TopologyComponent& c : shown.components) {
    client = client || c.is(Part::client);
    other = other || (c.in_graph() && !c.is(Part::client));
    fails = fails || (c.settings && !c.failures().empty());
  }
  if (!client && !other) return NextStep::both;
  if (!client) return NextStep::client;
  if (!other) return NextStep::part;
  if (shown.groups.empty()) return NextStep::group;
  if (shown.services.empty()) return NextStep::service;
  if (!fails) return NextStep::failures;
  if (!racks_that_never_fail(shown).empty()) return NextStep::power;
  return shown.has_objectives() ? NextStep::none : NextStep::objective;
}

bool take_step(DocumentEdit& edit, NextStep step) {
  const Topology shown = topology_of(edit);
  switch (step) {
    case NextStep::none:
      break;
    case NextStep::both:
      return take_step(edit, NextStep::client) && take_step(edit, NextStep::part);
    case NextStep::client:
      return add_component(
          edit, written_at(edit.root(), "users") ? free_name(edit.root(), "users") : "users",
          "{kind: client}", beside_all(edit, -1.0));
    case NextStep::part:
      return add_server(edit) && take_step(edit, NextStep::group) &&
             take_step(edit, NextStep::service);
    case NextStep::group:
      return group_servers(edit, shown);
    case NextStep::service:
      return serve_by_all(edit, shown);
    case NextStep::failures: {
      std::vector<std::string> names;
      for (const TopologyComponent& c : shown.components) {
        if (c.in_graph() && !c.is(Part::client)) names.push_back(c.name);
      }
      return set_failures(edit, names, kServerFailures);
    }
    case NextStep::power:
      return set_failures(edit, racks_that_never_fail(shown), kRackFailures);
    case NextStep::objective:
      return edit.set({"objectives", "availability"}, "99.9 %");
  }
  return false;
}

}  // namespace nines
