// `Playback`: reads what is shown of the current state.
#include "engine/run/fluids.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines {

std::optional<std::size_t> Playback::current_host(std::size_t c) const {
  if (component_statuses_[c] == ComponentStatus::not_provisioned) return std::nullopt;
  const std::vector<SignalId>& is_on_host = system_->components[c].placed_on_host_signals;
  for (std::size_t h = 0; h < is_on_host.size(); ++h) {
    if (simulator_->value(is_on_host[h])) return topology_.components[c].candidate_hosts[h];
  }
  return std::nullopt;
}

Playback::SystemView Playback::view() const {
  SystemView view;
  view.t_s = now_s_;
  view.components = component_statuses_;
  for (std::size_t c = 0; c < topology_.components.size(); ++c)
    view.hosts.push_back(current_host(c));
  const Model& model = *system_->model;
  State current = state();  // a copy at the current time, to include inflow since the last event
  current.now_s = now_s_;
  const auto level = [&](FluidId id) {
    return level_at(state().fluids[index(id)], model.fluids[index(id)], now_s_);
  };
  for (std::size_t g = 0; g < system_->groups.size(); ++g) {
    const CompiledGroup& group = system_->groups[g];
    GroupView& out = view.groups.emplace_back();
    const PrimaryHistory& history = primary_history_by_group_[g];
    out.lost_writes = history.lost_writes;
    out.has_lost_all_data = history.has_lost_all_data;
    out.primary = history.primary;
    out.recovery_phase = current_recovery_phase(g);
    out.has_split_brain = group.failover_measures.no_split_brain != kNone<SignalId> &&
                          !simulator_->value(group.failover_measures.no_split_brain);
    if (group.queue_measures) out.queued_writes = level(group.queue_measures->backlog);
    if (group.overload) out.queue_delay_s = level(group.overload->queue_delay);
    for (const CompiledGroup::Member& member : group.members) {
      MemberView& m = out.members.emplace_back();
      m.is_active = member.active == kNone<VariableId> || simulator_->variable(member.active) != 0;
      bool usable = member.usable == kNone<SignalId> || simulator_->value(member.usable);
      for (const SignalId condition : member.conditions) {
        usable = usable && simulator_->value(condition);
      }
      m.is_serving = m.is_active && usable;
      m.lost_writes = history.lost_writes_by_member[out.members.size() - 1];
      if (member.feed.backlog == kNone<FluidId>) continue;
      m.is_replica = true;
      m.missing_writes = level(member.feed.backlog);
      m.is_behind = m.missing_writes >= 0.5;
      if (member.feed.unsent_writes == kNone<FluidId>) continue;
      const FluidDefinition& definition = model.fluids[index(member.feed.unsent_writes)];
      // A replica that is updated periodically also misses the writes since its last snapshot.
      if (definition.inflow_window == kNone<DistributionId>) {
        m.missing_writes += level(member.feed.unsent_writes);
        continue;
      }
      m.lag_s = model.distribution(definition.inflow_window).mean();
      // A replica that is in sync is missing only the writes in transit.
      if (m.missing_writes <= 0) {
        m.missing_writes =
            inflow_in_last_window(current, member.feed.unsent_writes, definition, m.lag_s);
      }
    }
  }
  return view;
}

Traffic Playback::traffic(std::size_t service) const {
  return trace_traffic(*system_, *services_[service], topology_.services[service].client_component,
                       *simulator_);
}

}  // namespace nines
