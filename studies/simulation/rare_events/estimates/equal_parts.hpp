// Lets equal services, and equal groups, share their branches. The sample of a run is the mean over
// the class, so a confidence interval allows for the causes that the members have in common.
#pragma once

#include <map>

#include "studies/simulation/rare_events/attribution/ledger.hpp"

namespace nines {

class EqualParts {
 public:
  EqualParts() = default;
  EqualParts(const Topology& topology, const System& system);

  /// Returns the same impact of the first member of its class, and 1 / the size of that class.
  std::pair<std::size_t, double> class_of(std::size_t impact_index) const;
  /// Moves the totals of a run to the first member of each class, as their mean.
  void average(DowntimeAndLossLedger& ledger) const;
  /// Gives each member the sums of the first, with its own components as the causes.
  /// Shards that are always in the same state were followed once, and get the same sums too.
  void copy_to_members(const System& system, RunsSummary& block) const;

 private:
  /// Exchanges the ids of a member's part with those of the first member's.
  struct Swap {
    std::map<std::uint32_t, std::uint32_t> events, components;
    std::map<std::uint32_t, std::uint32_t> event_kinds;  ///< only those that the parts do not share
    std::uint32_t operator()(std::uint32_t event) const;
    CutSet operator()(CutSet cut) const;
    IncidentKey of_incident(IncidentKey key) const;
  };
  struct Member {
    std::size_t first = 0;
    double share = 1.0;
  };
  void average_service(std::size_t service, DowntimeAndLossLedger& ledger) const;

  std::map<std::size_t, Member> by_impact_;  ///< the first member has the lowest index
  std::map<std::size_t, Member> groups_;
  std::map<std::size_t, Swap> swaps_by_service_;
};

}  // namespace nines
