// The limits within which a request that hits a failed member is retried on other members.
#pragma once

namespace nines {

struct RedispatchLimits {
  int max_redispatches = 0;     ///< number of other members that one request may try
  double refused_wait_s = 0.0;  ///< time lost at a member that refuses connections
  double silent_wait_s = 0.0;   ///< time lost at a member that sends no packets
  double client_timeout_s = 0.0;
  bool reaches_backups = false;  ///< a backup gets the retry if all members before it have failed
  bool operator==(const RedispatchLimits&) const = default;
};

}  // namespace nines
