// Owned requests: the requests that fail, counted by their owner.
#pragma once

#include <span>
#include <vector>

#include "studies/copies/owned/outages.hpp"

namespace nines {

/// Requests that fail in an outage belong to the owner of the outage. Those that an available
/// service fails belong to the oldest of several unwell members of one group.
class OwnedRequests {
 public:
  OwnedRequests(Ledger& ledger, const Account& account, const UnwellParts& unwell);

  void evaluated(EvaluationId evaluation, std::span<const double> numbers);
  /// A run or a copy begins to count; `look` must follow.
  void begin(const OwnedRequests& from);
  /// After each instant.
  void look(double t_s, const OwnedOutages& outages);
  /// Adds the requests until now, before the weight changes.
  void settle(double t_s);

 private:
  struct Load {
    std::size_t service = 0;
    double failing_per_s = 0.0;
    double counted_per_s = 0.0;  ///< since `since_s_`
    bool has_risen = false;      ///< in this instant
  };
  void find_members();

  Ledger& ledger_;
  const Account& account_;
  const UnwellParts& unwell_;
  std::vector<std::size_t> group_of_;  ///< by component; past the groups: it is no member
  std::vector<Load> loads_;
  double since_s_ = 0.0;
  CutSet members_;
};

}  // namespace nines
