// Works out which host holds a virtual address, and what happens when its process fails.
//
// The tracked script that mentions HAProxy is taken to test the process, or else the
// first that is not a ping or a maintenance flag. The default priority is 100, or 255 with `state
// MASTER`. The default VRRP version is 2, or 3 for IPv6.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/keepalived/deployment.hpp"

namespace nines::keepalived {

/// Whether keepalived tests the process behind an address and, if it does not, why.
enum class TrackingState : unsigned char {
  active,
  no_tracker,
  not_referenced,    ///< a script exists, but no `track_script` names it
  defined_too_late,  ///< the script is below the block that names it
  weight_ignored,    ///< the script has a weight, in a sync group or at priority 255
};

/// How one host takes part in the election.
struct Candidate {
  const RouterMember* member = nullptr;
  TrackingState tracking = TrackingState::no_tracker;
  TrackerKey tracker_key = {};
  const Tracker* tracker = nullptr;  ///< null for `no_tracker`
  int weight = 0;                    ///< of `tracker`; 0: the host gives up the address
  int healthy_priority = 0;          ///< with all the weights that a healthy host earns
  int failed_priority = 0;           ///< while `tracker` fails, if it has a weight
  bool preempts = true;
  double preempt_delay_s = 0.0;
};

/// Points into the `Deployment` that it was made from.
struct Election {
  std::vector<Candidate> candidates = {};  ///< by falling priority

  const Candidate& master() const { return candidates.front(); }
  /// True if the address moves to a standby when the master's process fails.
  bool moves_on_process_failure() const;
  /// True if it also leaves that standby again, when the process fails there later.
  bool moves_on_every_process_failure() const;
};

Election hold_election(const Deployment& deployment, const VirtualRouter& router);

/// Warns of what keepalived ignores in `router`, and of what the model simplifies. `has_process` is
/// false if the kernel serves all requests, as for a virtual server.
void warn_about_election(const Deployment& deployment, const VirtualRouter& router,
                         bool has_process, Messages& messages);

/// Explains why the address stays with a failed process. Returns an empty text if it moves.
Message why_address_stays(const Election& election, const std::string& router_name);

}  // namespace nines::keepalived
