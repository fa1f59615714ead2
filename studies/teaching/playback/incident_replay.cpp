#include "studies/teaching/playback/incident_replay.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/backups.hpp"

namespace nines {
namespace {

bool has_active_role(const Playback& playback, const Playback::SystemView& view,
                     std::size_t component) {
  const std::vector<TopologyGroup>& groups = playback.topology().groups;
  for (std::size_t g = 0; g < groups.size(); ++g) {
    const auto member = std::ranges::find(groups[g].members, ComponentOrGroupRef{false, component});
    if (member != groups[g].members.end() && playback.system().groups[g].roles.active_count == 1 &&
        view.groups[g]
            .members[static_cast<std::size_t>(member - groups[g].members.begin())]
            .is_active)
      return true;
  }
  return false;
}

bool inject_failures(const IncidentEvent& event, IncidentRole role, Playback& playback) {
  const std::vector<TopologyComponent>& all = playback.topology().components;
  std::vector<std::size_t> candidates;
  for (std::size_t c = 0; c < all.size(); ++c) {
    if (contains(event.components, all[c].name)) candidates.push_back(c);
  }
  std::stable_partition(candidates.begin(), candidates.end(),
                        [&](std::size_t c) { return all[c].name == event.cause.subject; });
  if (role != IncidentRole::any) {
    const Playback::SystemView view = playback.view();
    std::stable_partition(candidates.begin(), candidates.end(), [&](std::size_t c) {
      return has_active_role(playback, view, c) == (role == IncidentRole::active);
    });
  }
  std::size_t left = event.count;
  for (const std::size_t c : candidates) {
    if (left > 0 && playback.inject({Cause::Kind::event, all[c].name, event.cause.detail})) --left;
  }
  return left < event.count;
}

/// Returns the cause to inject for an event that is no component's failure.
Cause disruption_of(const IncidentEvent& event, IncidentRole role, const Topology& topology) {
  if (event.cause.kind == Cause::Kind::maintenance) {
    return role == IncidentRole::bad_release ? bad_deployment(event.cause.subject)
                                             : Cause{Cause::Kind::maintenance, event.cause.subject};
  }
  // A combination names no particular maintenance.
  const bool is_any_maintenance =
      event.cause == Cause{.detail = label_of(DowntimePhase::maintenance)};
  return is_any_maintenance && !topology.planned_work.empty()
             ? Cause{Cause::Kind::maintenance, topology.planned_work.front().name}
             : event.cause;
}

/// An event such as "db-2/false alarm" strikes only an active member. Lets it strike the others
/// until that member has the role.
void move_role_until_possible(const Cause& cause, Playback& playback) {
  const std::size_t slash = cause.detail.find('/');
  if (cause.kind != Cause::Kind::event || slash == std::string::npos) return;
  for (const TopologyComponent& other : playback.topology().components) {
    if (playback.scheduled_start_s(cause) < kNever) return;
    if (playback.inject({cause.kind, cause.subject, other.name + cause.detail.substr(slash)}))
      playback.settle();
  }
}

}  // namespace

Cause bad_deployment(const std::string& name) {
  return {Cause::Kind::phase, name, name, DowntimePhase::bad_deployment};
}

std::vector<Cause> list_disruptions(const Topology& topology) {
  std::vector<Cause> all;
  for (const TopologyService& service : topology.services) {
    for (const SurgeSpec& surge : service.spec.surges)
      all.push_back({Cause::Kind::load_surge, service.name, surge.name.name});
  }
  for (const PlannedWork& work : topology.planned_work) {
    if (work.spec.bad) all.push_back(bad_deployment(work.name));
    all.push_back({Cause::Kind::maintenance, work.name});
  }
  return all;
}

double typical_start_s(const Playback& playback) {
  double start_s = 60.0;
  for (const CompiledGroup& group : playback.system().groups) {
    for (const CompiledBackup& backup : group.backups) {
      start_s =
          std::max(start_s, 1.5 * backup.spec.every->mean() + mean_backup_delay_s(group, backup));
    }
  }
  return std::min(start_s, 0.5 * playback.horizon_s());
}

bool start_incident(const Incident& incident, Playback& playback) {
  playback.seek(typical_start_s(playback));
  for (const IncidentEvent& event : incident.events) {
    if (!event.components.empty()) continue;
    const Cause cause = disruption_of(event, incident.role, playback.topology());
    move_role_until_possible(cause, playback);
    // The load of the scheduled hour matters.
    const double start_s = playback.scheduled_start_s(cause);
    if (playback.injections().empty() && start_s < playback.horizon_s() / 2)
      playback.seek(std::max(playback.now_s(), start_s - 1.0));
    if (!playback.inject(cause)) return false;
  }
  return std::ranges::all_of(incident.events, [&](const IncidentEvent& event) {
    return event.components.empty() || inject_failures(event, incident.role, playback);
  });
}

}  // namespace nines
