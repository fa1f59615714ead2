// Autoscaling: sizes a group by its load or by a schedule, and replaces failed members.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

Parameter scaling_key();

/// Returns true if scaling ignores the load, so that the group's size is known in advance.
bool scales_by_schedule(const Settings& scaling);

/// A minimum group size that applies from time `start_s` of a run.
struct MinGroupSizeStage {
  double start_s = 0.0;
  int min_members = 0;
};
/// Returns the valid `stages`, sorted by time. `member_count` is the number of declared members.
std::vector<MinGroupSizeStage> scaling_stages_of(const Settings& scaling, std::size_t member_count);
/// Returns the largest size, in any hour before `t_s`, of a group that scales by schedule.
std::size_t max_scheduled_members(const Settings& scaling, std::size_t member_count, double t_s);

/// Returns the start-up time of a new member that runs on a host. The member starts only once, so
/// this is the scaling `start` or `host_start_time`, whichever has the larger mean.
DistributionPtr hosted_member_startup_time(const Settings& scaling,
                                           const DistributionPtr& host_start_time);

/// Adds the variable that lets `component` be scaled in. Call before building its `usable` signal.
void prepare_scaled_member(CompiledComponent& component, ModelBuilder& model);

/// Adds the group's autoscaler. Call `prepare_scaled_member` for each member first.
void compile_scaling(CompiledGroup& group, const PolicyInputs& inputs, const Settings& settings,
                     ModelBuilder& model);

}  // namespace nines
