// The lines of a drawing: which components are joined, and by what.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

struct Connection {
  enum class Kind : unsigned char {
    link,
    stream,  ///< writes, from copy to copy
    chain,   ///< requests, from step to step
    needs,
  };
  Kind kind = Kind::link;
  std::string name;  ///< of a link or stream; else "db→db-2", "needs:db-1", "service:shop"
  std::size_t from = 0;
  std::size_t to = 0;
};

/// Links, streams and needs.
std::vector<Connection> connections_of(const Topology& topology);
/// From each member of a step of a service to each member of the next step.
std::vector<Connection> chains_of(const Topology& topology);

/// One hop of the requests of a service: from its client, or from a group, to a group.
struct Hop {
  std::size_t service = 0;
  Ref from;
  std::size_t to = 0;
};
std::vector<Hop> hops_of(const Topology& topology);

/// The name of the stream that feeds a copy which has no stream of its own.
inline std::string implied_stream(const std::string& group, const std::string& copy) {
  return group + "→" + copy;
}

}  // namespace nines
