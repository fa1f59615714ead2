#include "topologies/features/hosting/graceful_evictions.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/graceful_eviction.hpp"
#include "models/policies/quorum.hpp"

namespace nines {
namespace {

bool has_role_to_hand_over(const TopologyGroup& group) {
  return group.policy->needs_role_handover &&
         (group.policy->has_active_standby_roles || elects_leader(group.spec));
}

}  // namespace

VariableId GracefulEvictions::prepare(const Topology& topology, std::size_t c,
                                      CompiledComponent& component, ModelBuilder& model) {
  const bool may_be_drained = std::ranges::any_of(
      component.candidate_hosts,
      [](const CompiledComponent* host) { return host->not_leaving != kNone<SignalId>; });
  if (!may_be_drained || topology.components[c].spec->runs_on->live_migration.is(true))
    return kNone<VariableId>;
  std::vector<std::size_t> groups;
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    const TopologyGroup& group = topology.groups[g];
    if (has_role_to_hand_over(group) && contains(group.members, ComponentOrGroupRef{false, c}))
      groups.push_back(g);
  }
  if (groups.empty()) return kNone<VariableId>;
  guests_.push_back({&component, prepare_graceful_eviction(component, model), std::move(groups)});
  return guests_.back().stage;
}

void GracefulEvictions::finish(const System& system, ModelBuilder& model) const {
  for (const Guest& guest : guests_) {
    std::vector<const CompiledGroup*> groups;
    groups.reserve(guest.groups.size());
    for (const std::size_t g : guest.groups) groups.push_back(&system.groups[g]);
    compile_graceful_eviction(*guest.component, guest.stage, groups, model);
  }
}

}  // namespace nines
