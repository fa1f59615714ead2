// Owned requests: failed requests, counted by their owner.
#pragma once

#include <span>
#include <vector>

#include "studies/rare_events/attribution/outages.hpp"

namespace nines {

/// Requests that fail in an outage belong to the owner of the outage. Requests that fail while the
/// service is up belong to the oldest of several impaired members of one group, or else as
/// `Episodes::owner_of_single` says.
class OwnedRequests {
 public:
  OwnedRequests(Ledger& ledger, const Account& account, const ImpairedParts& impaired,
                const Episodes& episodes);

  void evaluated(const Moment& moment, EvaluationId evaluation, std::span<const double> numbers);
  /// Starts a trunk or a branch in the state of `from`. Call `look` next.
  void begin(const OwnedRequests& from);
  /// Call after each instant.
  void look(double t_s, const OwnedOutages& outages);
  /// Counts the requests up to `t_s`. Call it before the weight changes.
  void settle(double t_s);
  /// Call when a new run begins.
  void forget_owners();
  /// Whether requests are failing that the holder owns now, or may own again.
  bool may_count() const;

 private:
  /// A service with a workload.
  struct Load {
    std::size_t service = 0;
    double failing_per_s = 0.0;
    std::uint32_t cause = 0;     ///< of the first request that failed; see Causes
    bool has_risen = false;      ///< requests have begun to fail in this instant
    Owner first_owner = kTrunk;  ///< of the first request; it keeps them after its episode ends
    // Since `since_s_`.
    double counted_per_s = 0.0;
    std::uint32_t counted_cause = 0;
    bool is_degraded = false;  ///< the service is up
  };
  Owner owner_while_up(Load& load, bool has_risen);

  Ledger& ledger_;
  const Account& account_;
  const ImpairedParts& impaired_;
  const Episodes& episodes_;
  std::vector<Load> loads_;
  double since_s_ = 0.0;
};

}  // namespace nines
