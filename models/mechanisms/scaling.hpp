// Scaling: a group has as many members as its load asks for, and replaces those that are lost.
#pragma once

#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The key `scaling` of a group.
Parameter scaling_key();

/// Whether the load is ignored, so that the number of members is known beforehand.
bool goes_by_schedule(const Settings& scaling);

/// From a time on, a group has at least so many members.
struct ScalingStage {
  double at_s = 0.0;
  int least = 0;
};
/// The stages that are written whole, by time. `members`: how many the group names.
std::vector<ScalingStage> stages_of(const Settings& scaling, std::size_t members);
/// Of a group that goes by its schedule: the most members in any hour, with the stages before
/// `t_s`.
std::size_t scheduled_members(const Settings& scaling, std::size_t members, double t_s);

/// Of members that run on hosts: they start once, when they have a host. `on_host`: how long that
/// takes where they run.
LawPtr start_on_host(const Settings& scaling, const LawPtr& on_host);

/// What a component needs so that its group can take it away, before its `usable` is made.
void prepare_scaled(CompiledComponent& component, ModelBuilder& model);

/// Adds what brings members and takes them away. The group's members have been prepared.
void compile_scaling(CompiledGroup& group, const GroupView& view, const Settings& settings,
                     ModelBuilder& model);

}  // namespace nines
