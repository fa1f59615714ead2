// Routes the arrows of dependencies, and of the calls between boxes, around what lies in their way.
#pragma once

#include <optional>

#include "topologies/layout/table_layout.hpp"

namespace nines {

/// Returns where a component, domain or group is drawn; nullopt for a link or stream.
std::optional<Box> drawn_box(const TableLayout& layout, const Topology& topology,
                             ComponentOrGroupRef ref);
/// Returns the words on an arrow, in English; "" for a call.
const char* relation_label(DrawnRelation::Kind kind);

/// Fills `layout.relation_arrows`. Everything else must be in its place.
void route_relations(TableLayout& layout, const Topology& topology);

}  // namespace nines
