// The relations that a user draws between the elements of a design, such as "web calls db". Start
// here: relation_choices.hpp lists those that make sense, and cabling.hpp and hosting_edits.hpp
// make the larger edits.
#pragma once

#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

/// Each name is that of a component, a group or a domain ("domain:ups").
struct RelationEdit {
  enum class Kind : unsigned char {
    cable,
    calls,     ///< `to` becomes a next step of requests, beside any other; from a client, the first
    serves,    ///< adds a second service, from the client `from` to `to`
    precedes,  ///< `from` becomes the step before `to`
    needs,
    runs_on,  ///< `to` are the hosts
    keeps_data_on,
    backs_up_to,
    replicates_to,
    between,  ///< `devices` go into the cables from `from` to `to`
    beside,   ///< the device `from` gets the cables of `to`
    joins,    ///< `from` becomes a member of the group `to`
    is_in,    ///< `from` goes into the domain `to`, such as a rack or the circuit of a UPS
  };
  Kind kind = Kind::cable;
  ElementNames from;
  ElementNames to;
  ElementNames devices = {};
  bool operator==(const RelationEdit&) const = default;
};

/// Adds `relation`, and the links and dependencies that follow from it.
bool add_relation(EditableDocument& edit, const RelationEdit& relation);

/// Removes elements, with each group that has no member left and the services of a client. A guest
/// that loses all its hosts becomes a physical server.
bool remove_drawn_elements(EditableDocument& edit, ElementNames names);

/// Returns the first error of `after` that `before` lacks, or null. Ignores errors about parts that
/// have no place yet, which every drawing goes through.
const Diagnostic* find_new_error(const LoadResult& before, const LoadResult& after);

struct RelationTrial {
  std::optional<std::string> text;  ///< of the design with the relation; nullopt: it is refused
  Message reason = {};              ///< of the refusal, if the design would have an error
};
/// Tries `relation` on a copy of the design. A relation that changes nothing is refused too.
RelationTrial try_relation(const LoadResult& design, const RelationEdit& relation);

}  // namespace nines
