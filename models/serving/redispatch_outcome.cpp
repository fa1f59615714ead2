#include "models/serving/redispatch_outcome.hpp"

#include <algorithm>
#include <cstddef>

#include <boost/container/small_vector.hpp>

namespace nines {
namespace {

/// Returns the share of the members that remain after a request has tried `tried` of them.
double share_of_untried(const FirstAttemptShares::RetriedMembers& members, int tried) {
  return tried < members.count ? members.share * (members.count - tried) / members.count : 0.0;
}

}  // namespace

double share_lost_despite_retries(const FirstAttemptShares& shares, const RedispatchLimits& limits,
                                  SharesByDelay* successes) {
  double lost = 0.0;
  // Shares of the requests that make their next attempt, by the number of silent members tried.
  boost::container::small_vector<double, 8> pending(1, 1.0);
  boost::container::small_vector<double, 8> next;
  const int max_failures = shares.refused.count + shares.silent.count;
  for (int failures = 0; failures <= max_failures; ++failures) {
    next.assign(static_cast<std::size_t>(std::min(failures, shares.silent.count)) + 2, 0.0);
    for (std::size_t i = 0; i < pending.size(); ++i) {
      if (pending[i] == 0.0) continue;
      const auto timeouts = static_cast<int>(i);
      const int refusals = failures - timeouts;
      const double wait_s = refusals * limits.refused_wait_s + timeouts * limits.silent_wait_s;
      if (failures > limits.max_redispatches || wait_s >= limits.client_timeout_s) {
        lost += pending[i];
        continue;
      }
      const double refused = share_of_untried(shares.refused, refusals);
      const double silent = share_of_untried(shares.silent, timeouts);
      const double scale = pending[i] / (shares.served + shares.failed + refused + silent);
      if (successes != nullptr) (*successes)[wait_s] += scale * shares.served;
      if (failures > 0) lost += scale * shares.failed;
      next[i] += scale * refused;
      next[i + 1] += scale * silent;
    }
    if (failures > limits.max_redispatches) break;
    pending.assign(next.begin(), next.end());
  }
  return lost;
}

SharesByDelay convolve_delays(const SharesByDelay& a, const SharesByDelay& b) {
  SharesByDelay sum;
  for (const auto& [a_s, a_share] : a) {
    for (const auto& [b_s, b_share] : b) sum[a_s + b_s] += a_share * b_share;
  }
  return sum;
}

}  // namespace nines
