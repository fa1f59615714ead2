// Computes how many requests succeed after they hit a failed member, and how long they wait.
#pragma once

#include <map>

#include "models/compiled/redispatch.hpp"

namespace nines {

/// Shares of requests, by the time in seconds that they lose at failed members.
using SharesByDelay = std::map<double, double>;

/// A group's members in rotation, by what happens to a request that is sent to them. The shares
/// of first attempts sum to 1.
struct FirstAttemptShares {
  struct RetriedMembers {
    int count = 0;
    double share = 0.0;
  };
  double served = 0.0;
  double failed = 0.0;  ///< the member has failed in a way that is not retried
  RetriedMembers refused = {};
  RetriedMembers silent = {};
};

/// Returns the share of all requests that are retried and still fail. Each retry goes to a member
/// that the request has not tried, in proportion to the shares. Adds the requests that succeed to
/// `successes`, unless that is null.
double share_lost_despite_retries(const FirstAttemptShares& shares, const RedispatchLimits& limits,
                                  SharesByDelay* successes);

/// Returns the distribution of the sum of two independent delays.
SharesByDelay convolve_delays(const SharesByDelay& a, const SharesByDelay& b);

}  // namespace nines
