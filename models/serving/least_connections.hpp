// Least-connections balancing: estimates the share of requests that failed members attract when
// each request goes to a member with the fewest open connections.
#pragma once

#include <limits>
#include <vector>

namespace nines {

/// All members of a pool are identical.
struct IdenticalMemberPool {
  int size = 0;
  double connection_hold_time_s =
      0.0;  ///< time that a request holds its connection, without queueing
  double capacity_per_s = std::numeric_limits<double>::infinity();  ///< of one member
};

/// Returns the share of all requests that each failed member receives. `fails_after_s` gives, for
/// each failed member, how long a request holds its connection before it fails.
///
/// Ties are broken round-robin. For members that fail faster than the healthy ones respond, a
/// mean-field approximation treats the connection counts as independent birth-death processes. It
/// is within four percentage points of a simulation for 2 to 100 members and requests of 5 ms to 2
/// s. A member that fails more slowly is assumed to hold one connection more than the others.
/// A healthy member holds a connection for the processing time and latency of this and all later
/// steps, without queueing; if there are none, shares are even. An error or a refusal takes 1 ms
/// plus any pauses between retries, silence `connect_timeout` per attempt, and a hang
/// `gives_up_after`. At 500 requests/s, one of ten members that fails fast gets 13 % of the
/// requests if they normally take 10 ms, and 91 % if they take 500 ms.
std::vector<double> failed_member_request_shares(double requests_per_s,
                                                 const IdenticalMemberPool& healthy,
                                                 const std::vector<double>& fails_after_s);

}  // namespace nines
