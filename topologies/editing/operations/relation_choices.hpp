// Lists the relations that a user may mean, for the GUI to ask. The lists go by the kinds of the
// elements; only `try_relation` tells whether the design accepts one.
#pragma once

#include "topologies/editing/operations/relation_edits.hpp"

namespace nines {

using RelationChoices = std::vector<RelationEdit>;

/// Returns what a line from `from` to `to` may mean. Each end is a group, a domain, or components.
RelationChoices list_relations_between(const Topology& topology, const ElementNames& from,
                                       const ElementNames& to);
/// Returns the relations of `kind` from `element` to anything else.
RelationChoices list_relations_from(const Topology& topology, const ElementNames& element,
                                    RelationEdit::Kind kind);
/// Returns the ways to put `devices` into the link called `link`: that link alone, or all like it.
RelationChoices list_places_on_link(const Topology& topology, const ElementNames& devices,
                                    const std::string& link);
/// Returns the places where an element that nothing uses yet could belong.
RelationChoices list_places_for(const Topology& topology, const std::string& element);
/// Returns the answers to a problem about a part without a place or a link; none for other
/// problems.
RelationChoices list_answers_to(const LoadResult& design, const Diagnostic& problem);

}  // namespace nines
