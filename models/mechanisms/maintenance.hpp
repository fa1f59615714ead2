// Planned maintenance and deployments: compiles an entry of `work` into a rolling update.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/release.hpp"

namespace nines {

/// Returns the schema of an entry of `work`.
std::shared_ptr<const MapSchema> maintenance_schema();
/// Returns the per-group measures of maintenance.
const std::vector<const Measure*>& maintenance_measures();

/// Returns how many members the `work` entry may take out of service at once.
int max_unavailable_members(const Settings& settings, std::size_t member_count);
int members_per_rollout(const Settings& settings, std::size_t member_count);
/// Returns how many members have the new version after a canary step. As in Argo Rollouts 1.9
/// (utils/replicaset/canary.go), a share is rounded to the nearest count, ties upwards, but a
/// partial share is never rounded to none or all.
int canary_step_members(const HowMany& amount, std::size_t member_count);
extern const Measure kSwitchovers;
extern const Measure kUnfinishedRollouts;

/// Creates the cells that let `component` be taken out of service. Call before `usable` is built.
void prepare_maintenance(CompiledComponent& component, double propagation_delay_s,
                         ModelBuilder& model);

/// Creates the cell for the component's size, if the `work` entry `name` has `resizes_to`.
void prepare_resize(CompiledComponent& component, const std::string& name, const Settings& settings,
                    ModelBuilder& model);

/// Creates the cell that fails requests sent to a replaced instance before clients have the new
/// endpoints. Does nothing unless max_surge > 0 and `clients_follow` exceeds `grace`.
void prepare_stale_endpoints(CompiledComponent& component, const std::string& name,
                             const Settings& settings, ModelBuilder& model);

/// A component under maintenance, with the groups of which it is a member.
struct MaintainedComponent {
  const CompiledComponent* component = nullptr;
  std::vector<std::pair<const CompiledGroup*, const CompiledGroup::Member*>> memberships;
};

/// Adds the `work` entry `name`, with its measures in `group`. `parts_by_member` lists the prepared
/// components that stop together, a domain first. `offered_per_s` is the load of all services on
/// the group. Returns the rollback timers if a release can be bad.
std::optional<RollbackTimers> compile_maintenance(
    const std::string& name, CompiledGroup& group,
    const std::vector<std::vector<MaintainedComponent>>& parts_by_member, const Settings& settings,
    double offered_per_s, ModelBuilder& model);

}  // namespace nines
