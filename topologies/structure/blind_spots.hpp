// Blind spots: common causes of real outages that a topology does not model.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// The kinds of event, other than random failures, that a topology models.
struct ModelledEvents {
  bool has_bad_releases = false;  ///< deployments that may be faulty
  bool has_maintenance = false;   ///< other planned work, or preventive replacement
  bool has_human_error = false;
  bool has_surges = false;
  bool has_growth = false;
  bool has_experiments = false;
  bool has_scripted_faults = false;
};
ModelledEvents find_modelled_events(const Topology& topology);

struct BlindSpots {
  /// Names of shared infrastructure without a failure mode: domains with members, switches, power
  /// feeds and other dependencies.
  std::vector<std::string> never_failing_components;
  /// Groups in which several members can fail, but no two share a cause of failure.
  std::vector<const TopologyGroup*> independent_groups;
  /// Sharded groups whose replicas are assumed to be in different racks, as `placement` is not set.
  std::vector<std::string> assumed_rack_aware_groups;
  /// True if no group has a common cause of failure, and no domain or network part can fail.
  bool has_no_common_cause = false;
};
BlindSpots find_blind_spots(const Topology& topology);

}  // namespace nines
