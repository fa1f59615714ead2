// The keys, validation and compilation that the active-standby and primary-replica policies share.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/policies/group_validator.hpp"

namespace nines {

/// Policy-specific inputs to `add_failover_reaction`.
struct FailoverOptions {
  int active_count = 1;
  double standby_ageing_rate = 1.0;
  double fail_on_demand_probability = 0.0;
  std::vector<SignalId> is_promotable = {};  ///< by member; empty: all are promotable
  std::vector<SignalId> has_data = {};       ///< by member; empty: all always have their data
  std::vector<double> replay_s = {};         ///< by member: extra failover time; empty: 0
  /// By member: the promotable member with the lowest value goes first. Empty: list order.
  std::vector<CellId> promotion_order = {};
  /// An active member that restarts without data before its failure is detected stays active.
  bool empty_stays_active = false;
};

/// Returns the keys that control how the active role moves: failover, failback, fencing, quorum.
std::vector<Parameter> role_keys();

/// Reports inconsistent settings among `role_keys` and `detection`.
void check_role_keys(const GroupValidator& validator);
GroupStructure failover_structure(const GroupFacts& group);

/// Creates the cells, waits and measures of a group with `active_count` active members.
void prepare_failover(CompiledGroup& group, const Settings& settings, int active_count,
                      ModelBuilder& model);

/// Adds the failover reaction, configured by `role_keys` and `detection`.
void add_failover_reaction(CompiledGroup& group, const PolicyInputs& inputs,
                           const Settings& settings, const FailoverOptions& options,
                           ModelBuilder& model);

}  // namespace nines
