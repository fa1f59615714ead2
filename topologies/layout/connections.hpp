// The edges of a topology's drawing: which components are connected, and in what way.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

struct DiagramConnection {
  enum class Kind : unsigned char {
    link,
    replication,  ///< a replication stream, from source to replica
    request,      ///< requests, from one step of a service to the next
    dependency,
  };
  Kind kind = Kind::link;
  std::string name;  ///< the link's name, or "needs:db-1", "service:shop"
  std::size_t from_component = 0;
  std::size_t to_component = 0;
};

/// Something that a component, domain or group needs from another.
struct DrawnRelation {
  enum class Kind : unsigned char {
    calls,
    needs,
    needs_one_of,
    bridges,     ///< a standby with limited runtime, such as a generator for the mains
    fails_with,  ///< a failure domain other than the one in which it is drawn
    fenced_by,
    failover_needs,
    check_needs,
    witness,
    sessions,
    backup,
    data,
  };
  Kind kind = Kind::calls;
  ComponentOrGroupRef from;
  ComponentOrGroupRef to;
  auto operator<=>(const DrawnRelation&) const = default;
};
/// Returns all relations but calls. Those of a service start at its client.
std::vector<DrawnRelation> list_dependencies(const Topology& topology);

/// True if the group has members, and all of them are network devices, as in a firewall pair.
bool is_device_group(const Topology& topology, const TopologyGroup& group);
bool has_hosts_on_network(const Topology& topology);
/// Returns the other ends of the links of each component that has some.
std::map<std::size_t, std::vector<std::size_t>> neighbours_by_component(const Topology& topology);

/// Returns the network links and dependencies between components. replication.hpp has the streams.
std::vector<DiagramConnection> list_connections(const Topology& topology);
/// Returns an edge from each member of a service's step to each member of the next step.
std::vector<DiagramConnection> list_request_connections(const Topology& topology);

/// One hop of a service's requests: from its client or a group to the next group.
struct RequestHop {
  std::size_t service = 0;
  ComponentOrGroupRef from;
  std::size_t to_group = 0;
};
/// More arrows between two steps would be illegible, and slow to draw.
inline constexpr std::size_t kMaxDrawnHopsBetweenSteps = 64;
/// Between two steps with more than `max_between_steps` pairs of groups, lists only the hops from
/// and to their first groups.
std::vector<RequestHop> list_request_hops(const Topology& topology,
                                          std::size_t max_between_steps = SIZE_MAX);

/// Returns the name of the implicit replication stream to a replica that has no declared one.
inline std::string implicit_replication_stream_name(const std::string& group,
                                                    const std::string& replica) {
  return group + "→" + replica;
}

}  // namespace nines
