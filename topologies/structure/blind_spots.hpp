// Blind spots: common causes of real outages that a topology does not model.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// The kinds of event, other than random failures, that a topology models.
struct ModelledEventKinds {
  bool has_bad_releases = false;  ///< deployments that may be faulty
  bool has_maintenance = false;   ///< other planned work, or preventive replacement
  bool has_human_error = false;
  bool has_traffic_surges = false;
  bool has_traffic_growth = false;
  bool has_chaos_experiments = false;
  bool has_scripted_faults = false;
};
ModelledEventKinds find_modelled_event_kinds(const Topology& topology);

struct FailureModelOmissions {
  /// Names of shared infrastructure without a failure mode: domains with members, switches, power
  /// feeds and other dependencies.
  std::vector<std::string> never_failing_infrastructure;
  /// Groups in which several members can fail, but no two share a cause of failure.
  std::vector<const TopologyGroup*> groups_without_common_cause;
  /// Sharded groups whose replicas are assumed to be in different racks, as `placement` is not set.
  std::vector<std::string> assumed_rack_aware_groups;

  /// True if there are backups, but no single event can destroy the data of several replicas.
  bool has_no_replicated_data_loss = false;
  /// True if no group has a common cause of failure, and no domain or network component can fail.
  bool has_no_common_cause = false;
};
FailureModelOmissions find_failure_model_omissions(const Topology& topology);

/// True if a leaderless quorum group takes writes. Such stores usually let the last write win, so
/// concurrent updates overwrite each other without any failure.
bool has_leaderless_writes(const Topology& topology);

}  // namespace nines
