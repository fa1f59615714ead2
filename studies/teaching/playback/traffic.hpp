// Where the requests of a service go in one state, and where they fail. The passes that compute the
// service's availability supply every share.
#pragma once

#include <map>
#include <vector>

#include "topologies/features/system.hpp"

namespace nines {

/// Rates are shares of the requests that the service is offered. Retries are not counted.
struct Traffic {
  struct Part {
    double received = 0.0;
    double failed = 0.0;   ///< the rest is passed on, or answered
    bool is_full = false;  ///< it gets more requests than it can serve, or has a backlog
  };
  /// The requests from one step to one group of the next, by component. Both add up to the same.
  struct Hop {
    std::map<std::size_t, double> from;
    std::map<std::size_t, double> to;
  };
  std::vector<Part> parts;  ///< by component; the client receives all requests
  std::vector<Hop> hops;    ///< empty if the service has no request rates
};

/// Returns the share of the service's requests, or of its guests, that fail in `state`.
double failing_share(const CompiledService& service, const StateView& state);

/// `client` is the index of the component that sends the service's requests.
Traffic trace_traffic(const System& system, const CompiledService& service, std::size_t client,
                      const StateView& state);

}  // namespace nines
