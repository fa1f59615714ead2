#include "topologies/features/operators/alert_coverage.hpp"

#include <algorithm>

#include "models/mechanisms/maintenance/maintenance.hpp"

namespace nines {
namespace {

/// Returns `topology` without crews and with constant workloads (no profile, surges or growth).
Topology without_crews_or_load_changes(Topology topology) {
  topology.crews.clear();
  for (TopologyService& service : topology.services) {
    service.spec.profile = {};
    service.spec.surges = {};
    service.spec.growth = {};
  }
  return topology;
}

/// Returns the minimum number of members on the bad version when the rollout ends or stalls. It
/// stalls if members crash or never get ready, because too many of them are then unavailable.
std::size_t min_members_on_bad_release(const PlannedWork& release, std::size_t member_count) {
  const MaintenanceSpec& spec = release.spec;
  const auto rollout_size = static_cast<std::size_t>(members_per_rollout(spec, member_count));
  const BadVersionSymptom symptom = *spec.bad->shows;
  if (symptom == BadVersionSymptom::errors || !spec.waits.is(true)) return rollout_size;

  const int unavailable = max_unavailable_members(spec, member_count) +
                          (spec.has_surge() && symptom == BadVersionSymptom::crash ? 1 : 0);
  return std::min(rollout_size, static_cast<std::size_t>(unavailable));
}

}  // namespace

AlertDetectionChecker::AlertDetectionChecker(const Topology& topology, CompileTopology compile)
    : topology_(without_crews_or_load_changes(topology)), system_(compile(topology_)) {
  const std::function<SignalId(ComponentOrGroupRef)> availability_of =
      [&](ComponentOrGroupRef ref) {
        return ref.is_group ? system_->groups[ref.index].is_available
                            : system_->components[ref.index].usable;
      };
  for (const TopologyAlert& alert : topology_.alerts) {
    targets_by_alert_.push_back(alert_targets(topology_, alert, availability_of, *system_));
  }
}

bool AlertDetectionChecker::condition_holds(std::size_t alert, const WhatIfState& state) const {
  return std::ranges::any_of(targets_by_alert_[alert], [&](const AlertTarget& target) {
    return target.condition.is_met(state);
  });
}

bool AlertDetectionChecker::detects_failure(std::size_t alert, std::size_t component,
                                            const std::string& mode) {
  // Replication lag builds up over time, so assume that any fault on the network path causes it.
  if (topology_.alerts[alert].spec.lag_above_s) {
    return can_carry_replication_traffic(topology_.components[component]);
  }
  const auto [cached, is_new] = detects_failure_cache_.try_emplace({alert, mode});
  if (!is_new) return cached->second;
  WhatIfState state(*system_->model);
  for (const AlertTarget& target : targets_by_alert_[alert]) {
    for (const CompiledComponent* dependency : target.dependencies.components) {
      const auto failure =
          std::ranges::find_if(dependency->failure_modes, [&](const auto& candidate) {
            return candidate.name == mode && !candidate.takes_component_down();
          });
      if (failure != dependency->failure_modes.end()) state.fail(failure->id);
    }
  }
  return cached->second = condition_holds(alert, state);
}

bool AlertDetectionChecker::detects_bad_release(std::size_t alert, const PlannedWork& release) {
  const CompiledGroup& group = system_->groups[*release.target_group];
  const bool gets_ready = *release.spec.bad->shows != BadVersionSymptom::never_ready;
  WhatIfState state(*system_->model);
  // Take the last members of the group, because a rollout updates primaries and leaders last.
  for (std::size_t i = min_members_on_bad_release(release, group.members.size()); i > 0; --i) {
    const CompiledComponent& member = *group.members[group.members.size() - i].component;
    for (const CompiledComponent::BadReleaseErrors& errors : member.bad_release_errors) {
      if (gets_ready && errors.release == release.name) state.clear_flag(errors.is_ok);
    }
    if (!gets_ready) state.clear_flag(member.in_service);
  }
  return condition_holds(alert, state);
}

}  // namespace nines
