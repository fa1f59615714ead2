#include "studies/teaching/playback/incident_replay.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "models/mechanisms/replication/backups.hpp"

namespace nines {
namespace {

constexpr int kMaxStepsToIncident = 10'000;

/// A run starts without writes or backups, so a loss in its first moments would not be typical.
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

bool is_all_well(const Playback& playback) {
  const Playback::SystemView view = playback.view();
  return std::ranges::all_of(view.services, &Playback::ServiceView::available) &&
         !contains(view.components, ComponentStatus::failed);
}

/// Returns when the next event source of the disruption `cause` fires; infinity if none is pending.
double next_start_s(const Cause& cause, const Playback& playback) {
  const Model& model = *playback.system().model;
  const State& state = playback.state();
  double start_s = kNever;
  for (std::uint32_t t = 0; t < model.timers.size(); ++t) {
    const EventSourceId event = model.event_source(TimerId(t));
    const ScheduledEvent& scheduled = state.scheduled_events[index(event)];
    if (!scheduled.is_pending()) continue;
    const Cause own = cause_of(model, event);
    // A combination names no particular maintenance.
    const bool is_of_maintenance =
        own.kind == Cause::Kind::maintenance &&
        (cause.kind == own.kind ? cause.subject == own.subject
                                : cause == Cause{.detail = label_of(DowntimePhase::maintenance)});
    if (is_of_maintenance || own == cause)
      start_s = std::min(start_s, fire_time_s(scheduled, state.clock_speeds[index(event)]));
  }
  return start_s;
}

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
    const std::vector<CompiledFailureMode>& modes = playback.system().components[c].failure_modes;
    const auto mode = std::ranges::find(modes, event.cause.detail, &CompiledFailureMode::name);
    if (left > 0 && playback.inject_failure(c, static_cast<std::size_t>(mode - modes.begin())))
      --left;
  }
  return left < event.count;
}

/// Moves to the first release that takes a service down. A run may have none.
bool seek_bad_release(const Cause& release, Playback& playback) {
  for (double start_s = 0.0; (start_s = next_start_s(release, playback)) < playback.horizon_s();) {
    playback.seek(start_s);
    const double next_s = next_start_s(release, playback);
    while (playback.now_s() < next_s && playback.step()) {
      if (std::ranges::all_of(playback.view().services, &Playback::ServiceView::available))
        continue;
      playback.seek(start_s);
      return true;
    }
  }
  return false;
}

}  // namespace

bool start_incident(const Incident& incident, Playback& playback) {
  if (incident.role == IncidentRole::bad_release)
    return seek_bad_release(incident.events.front().cause, playback);
  bool is_scheduled = false;
  for (const IncidentEvent& event : incident.events) {
    if (!event.components.empty() || is_scheduled) continue;
    const double start_s = next_start_s(event.cause, playback);
    if (!(start_s < playback.horizon_s())) return false;
    playback.seek(start_s);
    is_scheduled = true;
  }
  if (!is_scheduled) {
    playback.seek(typical_start_s(playback));
    for (int step = 0; step < kMaxStepsToIncident && !is_all_well(playback) && playback.step();)
      ++step;
  }
  return std::ranges::all_of(incident.events, [&](const IncidentEvent& event) {
    return event.components.empty() || inject_failures(event, incident.role, playback);
  });
}

}  // namespace nines
