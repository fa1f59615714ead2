// Changes of several steps that leave a design whole: a group joins the path, a rack takes its
// share of the servers, a part gets a twin.
#pragma once

#include "gui/editing/changes.hpp"
#include "topologies/document/topology.hpp"

namespace nines {

/// The power of a new rack: a round figure, the same as in the library.
inline constexpr const char* kRackFailures = "{power: {mttf: 3y, mttr: 4h}}";
inline constexpr const char* kServerFailures =
    "{software: {mttf: 60d, mttr: 5min}, hardware: {effect: silent, mttf: 4y, mttr: 8h}}";

/// Puts a group on the path of the first service, before another group or at the end. Users and a
/// service are added where there are none, and links where the design has links.
bool put_on_path(DocumentEdit& edit, const std::string& group, const std::string& before);

/// Gives links to all that services need and that have none: to the network device with the most
/// links or, without devices, from each step of a service to the next.
bool link_the_rest(DocumentEdit& edit);

/// A new rack whose power fails, with these parts; they leave their racks, and stay in their zones.
bool add_rack(DocumentEdit& edit, const std::string& name, const std::vector<std::string>& parts);
/// The parts for one more rack: those of one zone that are in no rack; else its share of the
/// members of each group.
std::vector<std::string> parts_for_new_rack(const Topology& topology);

/// Takes a part out of its first domain, into another; `domain` is empty for none.
bool move_to_domain(DocumentEdit& edit, const std::string& part, const std::string& domain);
/// Takes a part out of the group of its row, into another; `group` is empty for none. The last
/// member of a group is refused.
bool move_to_group(DocumentEdit& edit, const std::string& part, const std::string& group);

inline bool can_be_doubled(const TopologyComponent& part) {
  return part.is(Part::domain) || (part.in_graph() && !part.is(Part::client));
}
/// One more like this component, with its groups and links; or like this domain, with twins of all
/// that is in it. Parts that need it need either of them then. Returns its name; empty: refused.
std::string add_twin(DocumentEdit& edit, const std::string& part);

}  // namespace nines
