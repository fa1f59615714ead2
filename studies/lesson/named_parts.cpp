#include "studies/lesson/named_parts.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/lesson/lesson.hpp"
#include "topologies/document/names.hpp"

namespace nines {
namespace {

using Names = std::vector<std::string>;

/// Of the name that fits best: a component goes before a domain that is called like it.
std::vector<std::size_t> components_called(const Topology& topology, const std::string& name) {
  std::vector<std::size_t> found;
  for (const std::string& pattern : {name, "domain:" + name, name + ".*"}) {
    for (std::size_t c = 0; c < topology.components.size(); ++c) {
      if (matches(pattern, topology.components[c].name)) found.push_back(c);
    }
    if (!found.empty()) break;
  }
  return found;
}

void tell_unknown(const Topology& topology, const NamedAt& name, Names known,
                  Diagnostics& diagnostics) {
  for (const TopologyComponent& c : topology.components) {
    if (!c.is(Part::client)) add_once(known, c.own_name());
  }
  diagnostics.add(name.place,
                  fmt::format("nothing in '{}' is called '{}'", topology.name, name.name),
                  suggest(name.name, known));
}

std::vector<Ref> refs_called(const Topology& topology, const NamedAt& name, Names known,
                             Diagnostics& diagnostics) {
  std::vector<Ref> refs;
  std::string malformed;
  const Names all = expanded(name.name, malformed);
  if (all.empty()) diagnostics.add(name.place, malformed);
  for (const TopologyGroup& group : topology.groups) add_once(known, group.whole_name());
  for (const std::string& one : all) {
    const std::size_t before = refs.size();
    for (const std::size_t c : components_called(topology, one)) refs.push_back({false, c});
    const bool is_component = refs.size() > before;
    for (std::size_t g = 0; g < topology.groups.size() && !is_component; ++g) {
      if (topology.groups[g].whole_name() == one) refs.push_back({true, g});
    }
    if (refs.size() > before) continue;
    tell_unknown(topology, {one, name.place}, known, diagnostics);
    break;
  }
  return refs;
}

}  // namespace

std::string part_called(const Topology& topology, const NamedAt& name, Diagnostics& diagnostics) {
  const std::vector<std::size_t> found = components_called(topology, name.name);
  if (found.size() == 1) return topology.components[found.front()].name;
  if (found.empty()) {
    tell_unknown(topology, name, {}, diagnostics);
  } else {
    diagnostics.add(name.place,
                    fmt::format("'{}' stands for {} parts; expected one", name.name, found.size()),
                    "write " + topology.components[found.front()].name);
  }
  return {};
}

Names parts_that_fail(const Topology& topology, const std::vector<NamedAt>& names,
                      Diagnostics& diagnostics) {
  Names parts;
  for (const NamedAt& name : names) {
    const std::vector<Ref> refs = refs_called(topology, name, {}, diagnostics);
    bool any = refs.empty();
    for (const Ref ref : refs) {
      for (const std::size_t c : topology.leaves_of(ref)) {
        if (topology.components[c].is(Part::client)) continue;
        add_once(parts, topology.components[c].name);
        any = true;
      }
    }
    if (!any)
      diagnostics.add(name.place, fmt::format("'{}' is a client, and cannot fail", name.name));
  }
  return parts;
}

Names parts_to_find(const Topology& topology, const std::vector<NamedAt>& names,
                    Diagnostics& diagnostics) {
  Names parts;
  for (const NamedAt& name : names) {
    for (const Ref ref : refs_called(topology, name, {kFindPoints, kFindCause}, diagnostics))
      add_once(parts, ref.group ? topology.groups[ref.index].whole_name() : topology.name_of(ref));
  }
  return parts;
}

}  // namespace nines
