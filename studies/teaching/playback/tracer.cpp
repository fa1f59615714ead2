#include "studies/teaching/playback/tracer.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

namespace nines {
namespace {

using Tone = TraceLine::Tone;
using Figure = Message::Figure;

Figure duration(double seconds) { return {seconds, Figure::Unit::seconds}; }

Message describe_detection(const std::string& group, const std::string& member, double delay_s) {
  return {"{} detects that {} is down, {} after it failed", group, member, duration(delay_s)};
}

/// Only the failure modes that nines adds have names with spaces, and only those are translated.
Message describe_failure_mode(std::string_view name) {
  const std::size_t space = name.rfind(' ');
  if (name.starts_with("experiment ")) return {"experiment {}", name.substr(name.find(' ') + 1)};
  if (name.starts_with("mistake in ")) return {"mistake in {}", name.substr(space + 1)};
  if (name.ends_with(" replaced")) return {"{} replaced", name.substr(0, space)};
  return verbatim(name);
}

/// True if `signal` marks a bad release on a member. The trace shows only the errors that follow.
bool is_bad_release_signal(const CompiledGroup& group, SignalId signal) {
  return std::any_of(group.members.begin(), group.members.end(), [&](const auto& member) {
    return member.component != nullptr &&
           std::any_of(member.component->bad_release_errors.begin(),
                       member.component->bad_release_errors.end(),
                       [&](const auto& errors) { return errors.is_ok == signal; });
  });
}

/// True if `member` is a component that has the given signal, and the signal is false.
bool is_signal_off(const CompiledGroup::Member& member, SignalId CompiledComponent::*signal,
                   const StateView& state) {
  return member.component != nullptr && member.component->*signal != kNone<SignalId> &&
         !state.value(member.component->*signal);
}

/// True if `member` is unusable only because of its own or its group's `depends_on`.
bool lacks_only_a_dependency(const CompiledGroup::Member& member, const StateView& state) {
  const CompiledComponent* const c = member.component;
  if (c == nullptr || state.value(member.usable)) return false;
  const std::array own_signals{c->up,         c->domains_up,    c->host_usable, c->started_on_host,
                               c->in_service, c->is_provisioned};
  return std::ranges::all_of(own_signals, [&](SignalId signal) {
    return signal == kNone<SignalId> || state.value(signal);
  });
}

/// True if the group has detected a failure of `member`, and waits for a fence device.
bool awaits_fence_device(const CompiledGroup& group, const CompiledGroup::Member& member,
                         const StateView& state) {
  if (!group.roles.has_fence_devices || state.value(member.usable)) return false;
  const auto m = static_cast<std::size_t>(&member - group.members.data());
  return state.value(group.failover_measures.monitored[m].no_undetected_failure) &&
         std::ranges::any_of(group.downtime_phases, [&](const PhaseSignal& wait) {
           return wait.phase == DowntimePhase::fencing && !state.value(wait.signal);
         });
}

/// Describes that the load balancer of `group` adds or removes `member`. `changed_at_s` is when the
/// member last failed or recovered.
Message describe_rotation_change(const std::string& group, const std::string& member, double t_s,
                                 bool is_added, bool is_usable, double& changed_at_s) {
  const Figure elapsed = duration(t_s - changed_at_s);
  if (is_added) {
    return {{is_usable && changed_at_s > 0, "{} puts {} back in rotation, after {}",
             "{} puts {} back in rotation"},
            group,
            member,
            elapsed};
  }
  if (!is_usable)
    return {"{} takes {} out of rotation, {} after it failed", group, member, elapsed};
  changed_at_s = 0.0;  // false alarm: there is no recovery to measure a delay from
  return {"{} takes {} out of rotation although it is healthy", group, member};
}

Message describe_loss(bool is_writes, double amount, const std::string& name) {
  const Figure count{std::round(amount), Figure::Unit::count};
  const bool is_one = count.value == 1.0;
  if (!is_writes)
    return {{is_one, "{} session is lost in {}", "{} sessions are lost in {}"}, count, name};
  return {{is_one, "{} acknowledged write is lost in {}", "{} acknowledged writes are lost in {}"},
          count,
          name};
}

}  // namespace

bool is_routine(const Timer& timer) {
  return timer.role == TimerRole::load_profile || timer.role == TimerRole::load_growth ||
         timer.role == TimerRole::backup;
}

Tracer::Tracer(const System& system, Listener listener)
    : system_(&system),
      listener_(std::move(listener)),
      service_down_since_s_(system.services.size(), -1.0) {}

void Tracer::on_run_begin(const ObserverRunView& snapshot) {
  members_.clear();
  failed_role_holder_by_group_.clear();
  for (const CompiledGroup& group : system_->groups) {
    for (const CompiledGroup::Member& member : group.members) {
      if (member.active == kNone<VariableId>) continue;
      members_.push_back({&group, &member, snapshot.state.variable(member.active) != 0,
                          snapshot.state.value(member.usable)});
    }
  }
  guests_.clear();
  for (const CompiledComponent& component : system_->components) {
    if (component.candidate_hosts.empty()) continue;
    const CompiledComponent* const host = component.current_host(snapshot.state);
    guests_.push_back({&component, host, host});
  }
  untraced_lost_writes_and_sessions_.clear();
  mode_failed_.clear();
  for (std::size_t m = 0; m < system_->model->failure_modes.size(); ++m) {
    const ComponentId component = system_->model->failure_modes[m].component;
    if (system_->model->components[index(component)].allows_reaction_control)
      mode_failed_[m] = false;
  }
}

void Tracer::on_event(double t_s, EventSourceId event, const StateView& after) {
  const Model& model = *system_->model;
  const std::size_t i = index(event);
  if (i < model.failure_modes.size()) {
    trace_failure_or_repair(t_s, i, after, FailureOrigin::spontaneous);
  } else if (i < model.failure_modes.size() + model.restartable_components.size()) {
    const ComponentId restarted = model.restartable_components[i - model.failure_modes.size()];
    const std::string& component = model.components[index(restarted)].name;
    if (has_power(restarted, after)) {  // otherwise it restarts when power returns
      emit_line({t_s, "restarted", component, "", Tone::plain, false,
                 Message("{} has restarted", component)});
    }
  } else {
    // A timer with no description gets no sentence in the trace; only its effects are shown.
    const Timer& timer =
        model.timers[i - model.failure_modes.size() - model.restartable_components.size()];
    emit_line({t_s, "timer", model.event_source_name(event), timer.description.english(),
               Tone::plain, true, timer.description, "", is_routine(timer)});
  }
  for (auto& [mode, failed] : mode_failed_) {
    const bool is_failed = after.has_failed(FailureModeId(static_cast<std::uint32_t>(mode)));
    if (is_failed && !failed && mode != i)
      trace_failure_or_repair(t_s, mode, after, FailureOrigin::induced);
    failed = is_failed;
  }
  for (GuestState& guest : guests_) trace_host_change(t_s, guest, after);
  for (MemberState& member : members_) trace_member_role_change(t_s, member, after);
  for (const auto& [loss, amount] : untraced_lost_writes_and_sessions_) {
    const auto& [is_writes, name] = loss;
    emit_line({t_s, is_writes ? "writes_lost" : "sessions_lost", name,
               fmt::format("{:.0f}", amount), Tone::warning, true,
               describe_loss(is_writes, amount, name)});
  }
  untraced_lost_writes_and_sessions_.clear();
}

void Tracer::on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool up,
                              EventSourceId) {
  for (std::size_t i = 0; i < system_->services.size(); ++i) {
    if (system_->services[i].available != signal) continue;
    const std::string& name = system_->services[i].name;
    const std::optional<std::size_t> parent = system_->services[i].parent_service_index;
    const std::string whole = parent ? system_->services[*parent].name : "";
    if (!up) {
      service_down_since_s_[i] = snapshot.time_s;
      emit_line({snapshot.time_s, "service_down", name, "", Tone::bad, true,
                 Message("service {} is down", name), whole});
    } else {
      emit_line({snapshot.time_s, "service_up", name, "", Tone::good, true,
                 Message("service {} is back up after {}", name,
                         duration(snapshot.time_s - service_down_since_s_[i])),
                 whole});
    }
  }
  for (const CompiledGroup& group : system_->groups) {
    if (group.failover_measures.no_split_brain == signal) {
      emit_line(
          {snapshot.time_s, up ? "split_brain_ends" : "split_brain", group.name, "",
           up ? Tone::plain : Tone::bad, true,
           Message({up, "{}: split brain is resolved", "{}: split brain, two members are active"},
                   group.name)});
    }
    for (const auto& [wait, phase, deployment] : group.downtime_phases) {
      if (wait != signal || up || phase == DowntimePhase::detection ||
          phase == DowntimePhase::return_to_service)
        continue;
      if (is_bad_release_signal(group, signal)) continue;
      emit_line({snapshot.time_s, "waits", group.name, key_of(phase), Tone::plain, true,
                 Message("{}: {}", group.name, Message(label_of(phase)))});
    }
  }
}

void Tracer::on_reward(const ObserverRunView&, MeasureId measure, double amount) {
  for (const CompiledService& service : system_->services) {
    if (!service.sessions || service.sessions->lost_sessions != measure || !(amount >= 0.5))
      continue;
    untraced_lost_writes_and_sessions_[{false, service.name}] += amount;
  }
  for (const CompiledGroup& group : system_->groups) {
    if (!group.replication_measures || group.replication_measures->lost_writes != measure ||
        !(amount >= 0.5))
      continue;
    if (!group.replication_measures->has_workload()) continue;
    untraced_lost_writes_and_sessions_[{true, group.name}] += amount;
  }
}

bool Tracer::has_power(ComponentId id, const StateView& state) const {
  const auto component = std::find_if(system_->components.begin(), system_->components.end(),
                                      [&](const CompiledComponent& c) { return c.id == id; });
  return component == system_->components.end() || component->domains_up == kNone<SignalId> ||
         state.value(component->domains_up);
}

void Tracer::trace_failure_or_repair(double t_s, std::size_t i, const StateView& after,
                                     FailureOrigin origin) {
  const FailureMode& mode = system_->model->failure_modes[i];
  const std::string& component = system_->model->components[index(mode.component)].name;
  const std::string name = mode.name.substr(component.size() + 1);
  const bool fails = after.has_failed(FailureModeId(static_cast<std::uint32_t>(i)));
  const bool restarts =
      !fails && after.is_restarting(mode.component) && has_power(mode.component, after);
  const bool is_induced = origin == FailureOrigin::induced;
  const bool is_injected = name.starts_with("scripted") || name.starts_with("experiment ");
  const Message mode_name = describe_failure_mode(name);
  Message sentence({restarts, "{} is repaired ({}) and restarts", "{} is repaired ({})"}, component,
                   mode_name);
  if (name == kManualFaultMode) {
    sentence = Message({fails, "You broke {}", "You repaired {}"}, component);
  } else if (fails && is_induced) {
    sentence = Message(
        {is_injected, "{} fails: {} (fault injected)", "{} fails: {} (triggered by another event)"},
        component, mode_name);
  } else if (fails) {
    sentence = Message("{} fails: {}", component, mode_name);
  }
  emit_line({t_s, fails ? "fails" : "repaired", component, name,
             fails ? Tone::warning : Tone::plain, false, sentence});
}

void Tracer::trace_host_change(double t_s, GuestState& g, const StateView& state) const {
  const CompiledComponent* const host = g.guest->current_host(state);
  const CompiledComponent* const old_host = std::exchange(g.host, host);
  if (g.guest->is_provisioned != kNone<SignalId> && !state.value(g.guest->is_provisioned)) {
    g.last_host = nullptr;
    return;
  }
  if (host == old_host) return;
  const std::string& name = g.guest->name;
  if (host == nullptr) {
    const bool is_draining =
        old_host->not_leaving != kNone<SignalId> && !state.value(old_host->not_leaving);
    if (!is_draining && !state.value(old_host->usable)) return;  // the eviction has its own line
    emit_line({t_s, "leaves_host", name, old_host->name, Tone::plain, true,
               Message("{} leaves {}", name, old_host->name)});
    return;
  }
  TraceLine line{t_s,
                 "placed",
                 name,
                 host->name,
                 Tone::plain,
                 true,
                 Message("{} is placed on {}", name, host->name)};
  const CompiledComponent* const from = std::exchange(g.last_host, host);
  if (from != nullptr && from != host) {
    line.sentence = Message({state.value(g.guest->started_on_host),
                             "{} migrates live from {} to {}", "{} moves from {} to {}"},
                            name, from->name, host->name);
  }
  emit_line(line);
}

void Tracer::trace_member_role_change(double t_s, MemberState& m, const StateView& state) {
  const bool usable = state.value(m.member->usable);
  const bool is_leaving = is_signal_off(*m.member, &CompiledComponent::not_leaving, state);
  if (usable != m.is_usable) m.usability_changed_at_s = t_s;
  if (!usable && m.is_usable && m.is_active && !is_leaving) {
    if (!lacks_only_a_dependency(*m.member, state))
      failed_role_holder_by_group_[m.group] = {m.member->name(), t_s};
  } else if (usable && !m.is_usable && m.is_active) {
    failed_role_holder_by_group_.erase(m.group);  // the member recovered before any failover
  }
  m.is_usable = usable;
  const bool active = state.variable(m.member->active) != 0;
  const bool was_awaiting_fence = m.is_awaiting_fence;
  m.is_awaiting_fence = active && awaits_fence_device(*m.group, *m.member, state);
  const std::string& name = m.member->name();
  const std::string& group = m.group->name;
  if (m.is_awaiting_fence && !was_awaiting_fence) {
    emit_line({t_s, "detected", name, group, Tone::plain, true,
               describe_detection(group, name, t_s - m.usability_changed_at_s)});
  }
  if (active == m.is_active) return;
  m.is_active = active;
  // Skip members that scaling adds or removes: the scaling decision has its own trace line.
  const bool is_absent = is_signal_off(*m.member, &CompiledComponent::is_provisioned, state);
  if (std::exchange(m.is_scaled_in, is_absent) || is_absent) return;
  emit_line({t_s, active ? "becomes_active" : "becomes_inactive", name, group, Tone::plain, true,
             describe_role_change(t_s, m, was_awaiting_fence, state)});
}

Message Tracer::describe_role_change(double t_s, MemberState& m, bool was_awaiting_fence,
                                     const StateView& state) {
  const std::string& name = m.member->name();
  const std::string& group = m.group->name;
  // A group without roles only tracks which members are in rotation.
  const bool has_roles = m.group->roles.active_count > 0;
  const bool is_elected = has_roles && m.group->failover_measures.monitored.empty();
  if (has_roles && m.is_active) {
    const auto vacancy = failed_role_holder_by_group_.extract(m.group);
    if (!vacancy)
      return {{is_elected, "{} becomes the leader of {}", "{} becomes active in {}"}, name, group};
    const auto& [holder, failed_at_s] = vacancy.mapped();
    return {{is_elected, "{} becomes the leader of {}, {} after {} failed",
             "{} becomes active in {}, {} after {} failed"},
            name,
            group,
            duration(t_s - failed_at_s),
            holder};
  }
  if (!m.is_active && is_signal_off(*m.member, &CompiledComponent::not_leaving, state)) {
    return has_roles ? Message("{} hands over its role in {} (planned switchover)", name, group)
                     : Message("{} takes {} out of rotation for maintenance", group, name);
  }
  if (is_elected) return {"{} is no longer the leader of {}", name, group};
  const bool has_just_changed = m.usability_changed_at_s == t_s;
  if (was_awaiting_fence || (has_just_changed && m.group->roles.has_fencing))
    return {"{} is fenced (powered off) by {}", name, group};
  if (has_roles && (m.is_usable || has_just_changed)) return {"{} steps down in {}", name, group};
  if (lacks_only_a_dependency(*m.member, state))
    return {"{} stops using {}, which has lost a dependency", group, name};
  if (has_roles) return describe_detection(group, name, t_s - m.usability_changed_at_s);
  return describe_rotation_change(group, name, t_s, m.is_active, m.is_usable,
                                  m.usability_changed_at_s);
}

}  // namespace nines
