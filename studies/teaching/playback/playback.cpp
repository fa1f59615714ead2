#include "studies/teaching/playback/playback.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <functional>
#include <utility>

#include "engine/run/fluids.hpp"

namespace nines {
namespace {

constexpr std::size_t kActionsPerCheckpoint = 32;

/// Stops the run as soon as any service goes down.
class StopAtOutageObserver final : public Observer {
 public:
  explicit StopAtOutageObserver(const System& system) : system_(system) {}
  bool has_outage = false;
  void on_run_begin(const ObserverRunView&) override { has_outage = false; }
  void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool up,
                        EventSourceId) override {
    const auto matches = [&](const CompiledService& s) { return s.available == signal; };
    if (up || std::ranges::none_of(system_.services, matches)) return;
    has_outage = true;
    snapshot.control.stop_requested = true;
  }

 private:
  const System& system_;
};

}  // namespace

std::optional<std::uint32_t> find_run_with_outage(const System& system, std::uint64_t seed,
                                                  std::uint32_t first_run, double horizon_s,
                                                  std::uint32_t max_runs,
                                                  const std::atomic<bool>& interrupted) {
  StopAtOutageObserver detector(system);
  Simulator simulator(*system.model,
                      {seed, StartCondition::all_components_new, SimdWidth::automatic, horizon_s},
                      {&detector});
  for (std::uint32_t run = first_run; run - first_run < max_runs && !interrupted.load(); ++run) {
    simulator.begin_run(run);
    simulator.advance(horizon_s);
    if (detector.has_outage) return run;
  }
  return std::nullopt;
}

class Playback::LostWritesObserver final : public Observer {
 public:
  LostWritesObserver(const System& system, std::vector<PrimaryHistory>& histories)
      : system_(system), primary_history_by_group_(histories) {}
  void on_reward(const ObserverRunView&, MeasureId measure, double amount) override {
    for (std::size_t g = 0; g < system_.groups.size(); ++g) {
      const auto& replication = system_.groups[g].replication_measures;
      if (replication && replication->has_workload() && replication->lost_writes == measure)
        primary_history_by_group_[g].lost_writes += amount;
    }
  }

 private:
  const System& system_;
  std::vector<PrimaryHistory>& primary_history_by_group_;
};

Playback::Playback(const Topology& topology, std::uint64_t seed, std::uint32_t run,
                   double horizon_s)
    : topology_(topology),
      system_(compile(topology_, DistributionForm::as_written, AddManualFaultMode::yes)),
      seed_(seed),
      run_number_(run),
      horizon_s_(horizon_s) {
  tracer_ =
      std::make_unique<Tracer>(*system_, [this](const TraceLine& line) { trace_.push_back(line); });
  loss_observer_ = std::make_unique<LostWritesObserver>(*system_, primary_history_by_group_);
  const SimulatorOptions options{seed_, StartCondition::all_components_new, SimdWidth::automatic,
                                 horizon_s_};
  simulator_ = std::make_unique<Simulator>(
      *system_->model, options, std::vector<Observer*>{tracer_.get(), loss_observer_.get()},
      tracer_.get());
  for (const CompiledGroup& group : system_->groups)
    primary_history_by_group_.emplace_back().lost_writes_by_member.resize(group.members.size());
  simulator_->begin_run(run_number_);
  record_primaries_and_losses();
  for (std::size_t c = 0; c < system_->components.size(); ++c) {
    component_statuses_.push_back(compute_status(c));
    if (component_statuses_[c] != ComponentStatus::up)
      status_changes_.push_back({0.0, false, c, component_statuses_[c]});
  }
  for (const CompiledService& service : system_->services) {
    service_up_.push_back(simulator_->value(service.available));
  }
  save_checkpoint();
}

Playback::~Playback() = default;

double Playback::next_event_s() const {
  const double next_s = performed_action_count_ < actions_.size()
                            ? actions_[performed_action_count_].t_s
                            : simulator_->next_event_time_s();
  return std::min(next_s, horizon_s_);
}

bool Playback::step() {
  if (performed_action_count_ == actions_.size()) {
    const double next_s = simulator_->next_event_time_s();
    if (!(next_s < horizon_s_)) {
      now_s_ = horizon_s_;
      return false;
    }
    actions_.push_back({Action::Kind::event, next_s, {}});
  }
  perform_next_action();
  now_s_ = actions_[performed_action_count_ - 1].t_s;
  return true;
}

bool Playback::step_to_notable_event() {
  while (step()) {
    if (actions_[performed_action_count_ - 1].is_notable) return true;
  }
  return false;
}

std::optional<double> Playback::next_notable_event_s(double until_s) {
  return next_time_when(until_s,
                        [this] { return actions_[performed_action_count_ - 1].is_notable; });
}

std::optional<double> Playback::recovery_phase_end_s(std::size_t group, double until_s) {
  const DowntimePhase phase = current_recovery_phase(group);
  return next_time_when(until_s, [&] { return current_recovery_phase(group) != phase; });
}

/// Returns the recovery step that the group waits for. A return to service delays no recovery.
DowntimePhase Playback::current_recovery_phase(std::size_t group) const {
  for (const PhaseSignal& wait : system_->groups[group].downtime_phases) {
    if (wait.phase != DowntimePhase::return_to_service && !simulator_->value(wait.signal))
      return wait.phase;
  }
  return DowntimePhase::none;
}

std::optional<double> Playback::next_time_when(double until_s,
                                               const std::function<bool()>& condition) {
  const double now_s = now_s_;
  const std::size_t recorded = actions_.size();
  std::optional<double> found;
  while (!found && next_event_s() <= until_s && step()) {
    if (now_s_ > now_s && condition()) found = now_s_;
  }
  seek(now_s);
  // Discard the actions that only the look-ahead recorded, so that the timeline does not grow.
  actions_.resize(std::max(recorded, performed_action_count_));
  while (checkpoints_.back().action_count > actions_.size()) checkpoints_.pop_back();
  return found;
}

bool Playback::step_back() {
  if (performed_action_count_ == 0) {
    now_s_ = 0.0;
    return false;
  }
  if (now_s_ > actions_[performed_action_count_ - 1].t_s) {
    // The current time is between two events: move back to the earlier one.
    now_s_ = actions_[performed_action_count_ - 1].t_s;
    return true;
  }
  rewind_to(performed_action_count_ - 1);
  now_s_ = performed_action_count_ == 0 ? 0.0 : actions_[performed_action_count_ - 1].t_s;
  return true;
}

bool Playback::step_back_to_notable_event() {
  while (step_back()) {
    if (performed_action_count_ == 0 || actions_[performed_action_count_ - 1].is_notable)
      return true;
  }
  return false;
}

void Playback::seek(double t_s) {
  t_s = t_s >= 0 ? std::min(t_s, horizon_s_) : 0.0;
  const auto later =
      std::upper_bound(actions_.begin(), actions_.end(), t_s,
                       [](double t, const Action& action) { return t < action.t_s; });
  const auto position = static_cast<std::size_t>(later - actions_.begin());
  if (position < performed_action_count_) {
    rewind_to(position);
  } else {
    while (performed_action_count_ < position) perform_next_action();
  }
  while (performed_action_count_ == actions_.size() && simulator_->next_event_time_s() <= t_s &&
         simulator_->next_event_time_s() < horizon_s_) {
    step();
  }
  now_s_ = t_s;
}

/// Performs the next recorded event or manual fault, and records its effects.
void Playback::perform_next_action() {
  Action& action = actions_[performed_action_count_];
  action.trace_size_before = trace_.size();
  action.status_change_count_before = status_changes_.size();
  perform_action(action);
  ++performed_action_count_;
  record_status_changes();
  record_primaries_and_losses();
  action.is_notable = status_changes_.size() > action.status_change_count_before ||
                      action.kind != Action::Kind::event;
  for (std::size_t i = action.trace_size_before; i < trace_.size(); ++i) {
    action.is_notable = action.is_notable || !trace_[i].sentence.empty();
  }
  if (performed_action_count_ % kActionsPerCheckpoint == 0) save_checkpoint();
}

void Playback::perform_action(const Action& action) {
  if (action.kind == Action::Kind::event) {
    simulator_->process_next_instant(horizon_s_);
    return;
  }
  simulator_->advance(action.t_s);
  action.kind == Action::Kind::failure ? simulator_->inject_failure(action.mode)
                                       : simulator_->finish_repair(action.mode);
}

void Playback::rewind_to(std::size_t position) {
  const auto after = std::upper_bound(
      checkpoints_.begin(), checkpoints_.end(), position,
      [](std::size_t p, const Checkpoint& checkpoint) { return p < checkpoint.action_count; });
  const Checkpoint& checkpoint = *std::prev(after);
  trace_.resize(checkpoint.action_count < actions_.size()
                    ? actions_[checkpoint.action_count].trace_size_before
                    : trace_.size());
  status_changes_.resize(checkpoint.action_count < actions_.size()
                             ? actions_[checkpoint.action_count].status_change_count_before
                             : status_changes_.size());
  performed_action_count_ = checkpoint.action_count;
  component_statuses_ = checkpoint.statuses;
  service_up_ = checkpoint.service_up;
  primary_history_by_group_ = checkpoint.primary_histories;
  simulator_->load(checkpoint.state);
  *tracer_ = checkpoint.tracer;  // must follow `load`, which resets the tracer
  while (performed_action_count_ < position) perform_next_action();
}

void Playback::save_checkpoint() {
  if (!checkpoints_.empty() && checkpoints_.back().action_count >= performed_action_count_) return;
  checkpoints_.push_back({performed_action_count_, simulator_->current_state(), *tracer_,
                          component_statuses_, service_up_, primary_history_by_group_});
}

void Playback::discard_future() {
  actions_.resize(performed_action_count_);
  while (checkpoints_.back().action_count > performed_action_count_) checkpoints_.pop_back();
}

void Playback::add_manual_action(Action::Kind kind, FailureModeId mode) {
  discard_future();
  actions_.push_back({kind, now_s_, mode});
  perform_next_action();
}

bool Playback::inject_failure(std::size_t component, std::size_t mode) {
  const CompiledComponent& compiled = system_->components[component];
  if (mode >= compiled.failure_modes.size() ||
      simulator_->has_failed(compiled.failure_modes[mode].id))
    return false;
  add_manual_action(Action::Kind::failure, compiled.failure_modes[mode].id);
  return true;
}

bool Playback::fail_component(std::size_t component) {
  const std::vector<CompiledFailureMode>& modes = system_->components[component].failure_modes;
  return !modes.empty() && inject_failure(component, modes.size() - 1);
}

bool Playback::repair_mode(std::size_t component, std::size_t mode) {
  const CompiledComponent& compiled = system_->components[component];
  if (mode >= compiled.failure_modes.size()) return false;
  const FailureModeId id = compiled.failure_modes[mode].id;
  if (!simulator_->has_failed(id) || !state().scheduled_events[index(id)].is_pending())
    return false;
  add_manual_action(Action::Kind::repair, id);
  return true;
}

bool Playback::repair_component(std::size_t component) {
  const std::vector<CompiledFailureMode>& modes = system_->components[component].failure_modes;
  bool has_failure = false;
  bool all_repaired = true;
  for (std::size_t m = 0; m < modes.size(); ++m) {
    if (!simulator_->has_failed(modes[m].id)) continue;
    has_failure = true;
    all_repaired = repair_mode(component, m) && all_repaired;
  }
  return has_failure && all_repaired;
}

ComponentStatus Playback::compute_status(std::size_t c) const {
  const CompiledComponent& component = system_->components[c];
  if (component.id == kNone<ComponentId>) return ComponentStatus::up;
  bool is_degraded = false;
  for (const CompiledFailureMode& mode : component.failure_modes) {
    if (!simulator_->has_failed(mode.id)) continue;
    if (mode.takes_component_down()) return ComponentStatus::failed;
    is_degraded = true;
  }
  const auto is_false = [&](SignalId signal) {
    return signal != kNone<SignalId> && !simulator_->value(signal);
  };
  if (is_false(component.is_provisioned)) return ComponentStatus::not_provisioned;
  // Check the failure domains first: a component without power cannot restart.
  if (is_false(component.domains_up)) return ComponentStatus::host_or_domain_down;
  if (simulator_->is_restarting(component.id)) return ComponentStatus::restarting;
  if (is_false(component.host_usable)) return ComponentStatus::host_or_domain_down;
  if (is_false(component.started_on_host)) return ComponentStatus::restarting;
  if (is_false(component.usable)) return ComponentStatus::dependency_down;
  return is_degraded ? ComponentStatus::degraded : ComponentStatus::up;
}

void Playback::record_status_changes() {
  const double t_s = simulator_->current_state().now_s;
  for (std::size_t c = 0; c < component_statuses_.size(); ++c) {
    const ComponentStatus now = compute_status(c);
    if (now == component_statuses_[c]) continue;
    component_statuses_[c] = now;
    status_changes_.push_back({t_s, false, c, now});
  }
  for (std::size_t s = 0; s < service_up_.size(); ++s) {
    const bool now = simulator_->value(system_->services[s].available);
    if (now == service_up_[s]) continue;
    service_up_[s] = now;
    status_changes_.push_back({t_s, true, s, now ? ComponentStatus::up : ComponentStatus::failed});
  }
}

/// Follows the active role of each group, and attributes newly lost writes to the member that had
/// acknowledged them: the rival if a split brain has just ended, and else the previous primary.
void Playback::record_primaries_and_losses() {
  const auto is_set = [&](VariableId variable) {
    return variable != kNone<VariableId> && simulator_->variable(variable) != 0;
  };
  for (std::size_t g = 0; g < system_->groups.size(); ++g) {
    const CompiledGroup& group = system_->groups[g];
    if (group.roles.active_count != 1) continue;
    PrimaryHistory& history = primary_history_by_group_[g];
    const std::size_t previous_primary = history.primary;
    const std::optional<std::size_t> previous_rival = std::exchange(history.rival, std::nullopt);
    for (std::size_t m = 0; m < group.members.size(); ++m) {
      if (!is_set(group.members[m].active)) continue;
      is_set(group.members[m].superseded) ? void(history.rival = m) : void(history.primary = m);
    }
    const std::size_t loser = previous_rival && !history.rival ? *previous_rival : previous_primary;
    history.lost_writes_by_member[loser] +=
        history.lost_writes - std::exchange(history.attributed_lost_writes, history.lost_writes);
  }
}

std::optional<std::size_t> Playback::current_host(std::size_t c) const {
  if (component_statuses_[c] == ComponentStatus::not_provisioned) return std::nullopt;
  const std::vector<SignalId>& is_on_host = system_->components[c].placed_on_host_signals;
  for (std::size_t h = 0; h < is_on_host.size(); ++h) {
    if (simulator_->value(is_on_host[h])) return topology_.components[c].candidate_hosts[h];
  }
  return std::nullopt;
}

double Playback::furthest_played_time_s() const {
  return std::max(now_s_, actions_.empty() ? 0.0 : actions_.back().t_s);
}

Playback::SystemView Playback::view() const {
  SystemView view;
  view.t_s = now_s_;
  view.components = component_statuses_;
  for (std::size_t c = 0; c < topology_.components.size(); ++c)
    view.hosts.push_back(current_host(c));
  for (const CompiledService& service : system_->services) {
    ServiceView& s = view.services.emplace_back();
    s.available = simulator_->value(service.available);
    s.has_load = service.has_workload;
    if (!service.has_workload) continue;
    std::array<double, ServiceStateMetrics::kFieldCount> numbers{};
    for (std::uint32_t i = 0; i < ServiceStateMetrics::kFieldCount; ++i) {
      numbers[i] = simulator_->numeric_output(service.metrics_source, service.metrics_offset + i);
    }
    const ServiceStateMetrics now = ServiceStateMetrics::read(numbers.data());
    s.offered_per_s = now.offered_per_s;
    s.served_per_s = now.served_per_s;
    s.response_time_s = now.mean_response_s;
  }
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
    out.primary = history.primary;
    out.recovery_phase = current_recovery_phase(g);
    out.has_split_brain = group.failover_measures.no_split_brain != kNone<SignalId> &&
                          !simulator_->value(group.failover_measures.no_split_brain);
    if (group.queue_measures) out.queued_writes = level(group.queue_measures->backlog);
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
  compute_traffic(view);
  return view;
}

namespace {

/// Routes traffic along the paths with the fewest links, using only components that are up.
class ShortestPathTrafficRouter {
 public:
  using IsUsable = std::function<bool(std::size_t)>;
  ShortestPathTrafficRouter(const Topology& topology, const System& system, IsUsable is_usable)
      : system_(system), is_usable_(std::move(is_usable)), adjacency_(topology.components.size()) {
    for (std::size_t l = 0; l < topology.components.size(); ++l) {
      const std::vector<std::size_t>& ends = topology.components[l].link_end_components;
      if (ends.size() != 2 || !is_usable_(l)) continue;
      adjacency_[ends[0]].emplace_back(ends[1], l);
      adjacency_[ends[1]].emplace_back(ends[0], l);
    }
  }

  /// Adds `per_s` to `flows` for every link on the path from `source` to each target.
  void add_flow(std::size_t source, const std::vector<std::size_t>& targets, double per_s,
                std::vector<double>& flows) const {
    std::vector<Predecessor> predecessors(adjacency_.size());
    std::deque<std::size_t> queue{source};
    predecessors[source].is_reached = true;
    while (!queue.empty()) {
      const std::size_t current = queue.front();
      queue.pop_front();
      if (current != source && !system_.components[current].forwards_traffic) continue;
      for (const auto& [other, link] : adjacency_[current]) {
        if (predecessors[other].is_reached || !is_usable_(other)) continue;
        predecessors[other] = {current, link, true};
        queue.push_back(other);
      }
    }
    for (std::size_t target : targets) {
      if (!predecessors[target].is_reached) continue;
      for (; target != source; target = predecessors[target].component)
        flows[predecessors[target].link] += per_s;
    }
  }

 private:
  struct Predecessor {
    std::size_t component = 0;
    std::size_t link = 0;
    bool is_reached = false;
  };
  const System& system_;
  IsUsable is_usable_;
  std::vector<std::vector<std::pair<std::size_t, std::size_t>>> adjacency_;
};

}  // namespace

/// Returns the components that are serving in group `g`, including those of nested groups.
std::vector<std::size_t> Playback::serving_components(const SystemView& view, std::size_t g) const {
  std::vector<std::size_t> out;
  std::vector<std::size_t> groups{g};
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const std::vector<ComponentOrGroupRef>& members = topology_.groups[groups[i]].members;
    for (std::size_t m = 0; m < members.size(); ++m) {
      if (!view.groups[groups[i]].members[m].is_serving) continue;
      members[m].is_group ? groups.push_back(members[m].index) : out.push_back(members[m].index);
    }
  }
  return out;
}

/// Computes link traffic. Served requests flow in equal parts from each component that serves one
/// step of a request path to each that serves the next, along shortest paths.
void Playback::compute_traffic(SystemView& view) const {
  view.link_requests_per_s.assign(topology_.components.size(), 0.0);
  if (!topology_.has_links()) return;
  const ShortestPathTrafficRouter shortest_paths(topology_, *system_, [&](std::size_t c) {
    return view.components[c] == ComponentStatus::up ||
           view.components[c] == ComponentStatus::degraded;
  });
  for (const TopologyService& service : topology_.services) {
    const auto compiled =
        std::ranges::find(system_->services, service.name, &CompiledService::name);
    if (compiled == system_->services.end()) continue;
    const ServiceView& now =
        view.services[static_cast<std::size_t>(compiled - system_->services.begin())];
    if (!now.has_load || now.offered_per_s <= 0) continue;
    double total_per_s = 0.0;
    for (const RequestPath& path : service.paths) total_per_s += path.requests_per_s;
    for (const RequestPath& path : service.paths) {
      if (total_per_s <= 0) break;
      const double rate_per_s = now.served_per_s * path.requests_per_s / total_per_s;
      std::vector<std::size_t> sources{service.client_component};
      for (const RequestStep& step : path.steps) {
        std::vector<std::size_t> targets;
        for (const std::size_t g : step.groups) {
          for (const std::size_t c : serving_components(view, g)) targets.push_back(c);
        }
        if (targets.empty()) break;
        const double per_pair_per_s =
            rate_per_s / static_cast<double>(sources.size() * targets.size());
        for (const std::size_t source : sources) {
          shortest_paths.add_flow(source, targets, per_pair_per_s, view.link_requests_per_s);
        }
        sources = std::move(targets);
      }
    }
  }
}

}  // namespace nines
