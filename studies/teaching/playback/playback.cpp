#include "studies/teaching/playback/playback.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr std::size_t kActionsPerCheckpoint = 32;
/// Ends a look-ahead through events that go on for ever, such as those of a crash loop.
constexpr int kMaxEventsAhead = 2000;
/// Stretches every time to failure far beyond the horizon.
constexpr double kNoRandomFailures = 1e-12;

/// Makes the release that starts now a bad one, and leaves all other draws alone.
class BadReleaseHook final : public DrawHook {
 public:
  explicit BadReleaseHook(double bad_share) : bad_share_(bad_share) {}
  double override_duration_s(const DrawContext&, DistributionId, double drawn_s) override {
    return drawn_s;
  }
  std::size_t override_choice(const DrawContext&, ReactionId, std::span<const double> weights,
                              std::size_t drawn) override {
    return weights.size() == 2 && weights[1] == bad_share_ ? 1 : drawn;
  }

 private:
  double bad_share_;
};

}  // namespace

class Playback::LossObserver final : public Observer {
 public:
  explicit LossObserver(Playback& playback) : playback_(playback) {}
  void on_reward(const ObserverRunView&, MeasureId measure, double amount) override {
    for (auto&& [group, history] :
         std::views::zip(playback_.system_->groups, playback_.primary_history_by_group_)) {
      const auto& replication = group.replication_measures;
      if (!replication) continue;
      if (replication->has_workload() && replication->lost_writes == measure)
        history.lost_writes += amount;
      if (replication->unrecoverable_losses == measure && amount > 0)
        history.has_lost_all_data = true;
    }
    for (auto&& [service, interrupted] :
         std::views::zip(playback_.services_, playback_.interrupted_requests_)) {
      for (const CompiledService::InFlightFailures& failures : service->in_flight_failures) {
        if (failures.requests == measure && service->has_workload) interrupted += amount;
      }
    }
  }

 private:
  Playback& playback_;
};

Playback::Playback(const Topology& topology, std::uint64_t seed, std::uint32_t run,
                   double horizon_s, RandomFailures random_failures)
    : topology_(topology),
      system_(compile(topology_, DistributionForm::as_written, AddManualFaultMode::yes)),
      horizon_s_(horizon_s),
      random_failures_(random_failures),
      histories_(topology.services.size()),
      component_statuses_(topology.components.size()),
      interrupted_requests_(topology.services.size()) {
  for (const CompiledService& service : system_->services) {
    if (!service.parent_service_index) services_.push_back(&service);
  }
  CHECK(services_.size() == histories_.size(), "{} services were compiled", services_.size());
  tracer_ =
      std::make_unique<Tracer>(*system_, [this](const TraceLine& line) { trace_.push_back(line); });
  loss_observer_ = std::make_unique<LossObserver>(*this);
  const SimulatorOptions options{seed, StartCondition::all_components_new, SimdWidth::automatic,
                                 horizon_s_,
                                 random_failures == RandomFailures::on ? 1.0 : kNoRandomFailures};
  simulator_ = std::make_unique<Simulator>(
      *system_->model, options, std::vector<Observer*>{tracer_.get(), loss_observer_.get()},
      tracer_.get());
  for (const CompiledGroup& group : system_->groups)
    primary_history_by_group_.emplace_back().lost_writes_by_member.resize(group.members.size());
  simulator_->begin_run(run);
  record_primaries_and_losses();
  update_statuses();
  record_periods();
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
    actions_.push_back({Action::Kind::event, next_s});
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

/// True while a recorded injection, a repair, a restart, or a timer that a failure or a disruption
/// has led to, is still to come.
bool Playback::has_pending_effects() const {
  if (!injections_.empty() && injections_.back().action_index >= performed_action_count_)
    return true;
  const Model& model = *system_->model;
  const std::size_t mode_count = model.failure_modes.size();
  const std::size_t first_timer = mode_count + model.restartable_components.size();
  for (std::size_t e = 0; e < state().scheduled_events.size(); ++e) {
    if (!(fire_time_s(state().scheduled_events[e], state().clock_speeds[e]) < horizon_s_)) continue;
    if (e < first_timer) {
      if (e >= mode_count || state().mode_failed[e] != 0) return true;
      continue;
    }
    const Timer& timer = model.timers[e - first_timer];
    const EventSourceId root = state().timers[e - mode_count].root_cause;
    if (timer.is_root_cause || is_routine(timer) || root == kNone<EventSourceId>) continue;
    if (index(root) < first_timer || model.timers[index(root) - first_timer].is_root_cause)
      return true;
  }
  return false;
}

Playback::Forecast Playback::forecast() {
  const double from_s = now_s_;
  const std::size_t position = performed_action_count_;
  const auto groups = std::views::iota(0UZ, system_->groups.size());
  const auto phase_of = std::bind_front(&Playback::current_recovery_phase, this);
  const auto phases = groups | std::views::transform(phase_of) | std::ranges::to<std::vector>();
  const auto is_recovering = [&](std::size_t g) { return phase_of(g) != DowntimePhase::none; };
  Forecast forecast{.phase_end_s = std::vector<std::optional<double>>(phases.size())};
  for (int count = 0; count < kMaxEventsAhead; ++count) {
    const bool has_next = forecast.next_event_s.has_value();
    if (has_next && std::ranges::none_of(groups, is_recovering)) break;
    const bool waits = (!has_next && random_failures_ == RandomFailures::on) ||
                       next_event_s() <= from_s + kQuietPeriodAfterFailure_s;
    if (!(waits || has_pending_effects()) || !step()) break;
    const Action& action = actions_[performed_action_count_ - 1];
    if (has_next && action.kind != Action::Kind::event) break;
    for (const std::size_t g : groups) {
      if (!forecast.phase_end_s[g] && phase_of(g) != phases[g]) forecast.phase_end_s[g] = now_s_;
    }
    forecast.lost_writes =
        histories_.front().at(now_s_).lost_writes - histories_.front().at(from_s).lost_writes;
    if (has_next || !action.is_notable || now_s_ == from_s) continue;
    forecast.next_event_s = now_s_;
    const auto lines = trace_ | std::views::drop(action.trace_size_before);
    const auto line = std::ranges::find_if(lines, [](auto& l) { return !l.sentence.empty(); });
    if (line != lines.end() && action.kind == Action::Kind::event)
      forecast.next_sentence = line->sentence;
  }
  if (performed_action_count_ > position) rewind_to(position);
  now_s_ = from_s;
  const auto later = std::ranges::upper_bound(injections_, from_s, {}, &Injection::t_s);
  if (!forecast.next_event_s && later != injections_.end()) forecast.next_event_s = later->t_s;
  return forecast;
}

void Playback::settle() {
  for (int count = 0; count < kMaxEventsAhead; ++count) {
    const std::optional<double> next_s = forecast().next_event_s;
    if (!next_s) return;
    seek(*next_s);
  }
}

/// Returns the recovery step that the group waits for. A return to service delays no recovery.
DowntimePhase Playback::current_recovery_phase(std::size_t group) const {
  const CompiledGroup& compiled = system_->groups[group];
  for (const PhaseSignal& wait : compiled.downtime_phases) {
    if (wait.phase != DowntimePhase::return_to_service && !simulator_->value(wait.signal))
      return wait.phase;
  }
  // Without roles, an undetected failure does not take the group down, and so is not listed above.
  const auto is_undetected = [&](const CompiledGroup::FailoverMeasures::MonitoredMember& member) {
    return !simulator_->value(member.no_undetected_failure);
  };
  return compiled.roles.active_count == 0 &&
                 std::ranges::any_of(compiled.failover_measures.monitored, is_undetected)
             ? DowntimePhase::detection
             : DowntimePhase::none;
}

DowntimePhase Playback::current_phase_of_service(const CompiledService& service) const {
  for (const std::size_t g : service.group_indices) {
    if (const DowntimePhase phase = current_recovery_phase(g); phase != DowntimePhase::none)
      return phase;
  }
  for (const CompiledService::Phase& wait : service.downtime_phases) {
    if (wait.cause.phase != DowntimePhase::return_to_service && !simulator_->value(wait.signal))
      return wait.cause.phase;
  }
  return DowntimePhase::none;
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

/// Performs the next recorded event or injection, and records its effects.
void Playback::perform_next_action() {
  Action& action = actions_[performed_action_count_];
  action.trace_size_before = trace_.size();
  perform_action(action);
  ++performed_action_count_;
  const bool has_new_status = update_statuses();
  record_primaries_and_losses();
  if (performed_action_count_ > recorded_action_count_) {
    recorded_action_count_ = performed_action_count_;
    const auto is_news = [](const TraceLine& l) { return !l.sentence.empty() && !l.is_routine; };
    action.is_notable =
        record_periods() || has_new_status || action.kind != Action::Kind::event ||
        std::ranges::any_of(trace_ | std::views::drop(action.trace_size_before), is_news);
  }
  if (performed_action_count_ % kActionsPerCheckpoint == 0) save_checkpoint();
}

void Playback::perform_action(const Action& action) {
  if (action.kind != Action::Kind::event) simulator_->advance(action.t_s);
  const FailureModeId mode{static_cast<std::uint32_t>(index(action.source))};
  if (action.kind == Action::Kind::failure) return simulator_->inject_failure(mode);
  if (action.kind == Action::Kind::repair) return simulator_->finish_repair(mode);
  if (action.kind == Action::Kind::start) simulator_->set_remaining_time(action.source, 0.0);
  BadReleaseHook hook(action.bad_release_share.value_or(0.0));
  simulator_->set_draw_hook(action.bad_release_share ? &hook : nullptr);
  simulator_->process_next_instant(horizon_s_);
  simulator_->set_draw_hook(nullptr);
}

void Playback::rewind_to(std::size_t position) {
  const auto after = std::upper_bound(
      checkpoints_.begin(), checkpoints_.end(), position,
      [](std::size_t p, const Checkpoint& checkpoint) { return p < checkpoint.action_count; });
  const Checkpoint& checkpoint = *std::prev(after);
  trace_.resize(checkpoint.action_count < actions_.size()
                    ? actions_[checkpoint.action_count].trace_size_before
                    : trace_.size());
  performed_action_count_ = checkpoint.action_count;
  component_statuses_ = checkpoint.statuses;
  interrupted_requests_ = checkpoint.interrupted_requests;
  primary_history_by_group_ = checkpoint.primary_histories;
  simulator_->load(checkpoint.state);
  *tracer_ = checkpoint.tracer;  // must follow `load`, which resets the tracer
  while (performed_action_count_ < position) perform_next_action();
}

void Playback::save_checkpoint() {
  if (!checkpoints_.empty() && checkpoints_.back().action_count >= performed_action_count_) return;
  checkpoints_.push_back({performed_action_count_, simulator_->current_state(), *tracer_,
                          component_statuses_, interrupted_requests_, primary_history_by_group_});
}

void Playback::discard_future() {
  while (actions_.size() > performed_action_count_) {
    if (actions_.back().kind != Action::Kind::event) injections_.pop_back();
    actions_.pop_back();
  }
  while (checkpoints_.back().action_count > performed_action_count_) checkpoints_.pop_back();
  for (ServiceHistory& history : histories_) history.discard_after(now_s_);
  recorded_action_count_ = performed_action_count_;
}

void Playback::add_manual_action(Action action, Cause cause) {
  discard_future();
  action.t_s = now_s_;
  actions_.push_back(action);
  injections_.push_back(
      {now_s_, std::move(cause), action.kind == Action::Kind::repair, performed_action_count_});
  perform_next_action();
}

/// Returns the pending timer that starts the disruption `cause`.
std::optional<EventSourceId> Playback::start_timer_of(const Cause& cause) const {
  const Model& model = *system_->model;
  const Cause started =
      cause.kind == Cause::Kind::phase ? Cause{Cause::Kind::maintenance, cause.detail} : cause;
  for (std::uint32_t t = 0; t < model.timers.size(); ++t) {
    const EventSourceId event = model.event_source(TimerId(t));
    const ScheduledEvent& scheduled = state().scheduled_events[index(event)];
    if (scheduled.is_pending() && scheduled.distribution != kLevelCrossing &&
        cause_of(model, event) == started)
      return event;
  }
  return std::nullopt;
}

double Playback::scheduled_start_s(const Cause& cause) const {
  const std::optional<EventSourceId> timer = start_timer_of(cause);
  if (!timer) return kNever;
  return fire_time_s(state().scheduled_events[index(*timer)], state().clock_speeds[index(*timer)]);
}

bool Playback::inject(const Cause& cause) {
  if (cause.kind == Cause::Kind::component || cause.kind == Cause::Kind::event) {
    const auto part =
        std::ranges::find(system_->components, cause.subject, &CompiledComponent::name);
    if (part != system_->components.end()) {
      const auto c = static_cast<std::size_t>(part - system_->components.begin());
      if (cause.kind == Cause::Kind::component) return fail_component(c);
      const auto mode =
          std::ranges::find(part->failure_modes, cause.detail, &CompiledFailureMode::name);
      if (mode != part->failure_modes.end())
        return inject_failure(c, static_cast<std::size_t>(mode - part->failure_modes.begin()));
    }
  }
  if (!(scheduled_start_s(cause) < kNever) || !(now_s_ < horizon_s_)) return false;
  Action start{.kind = Action::Kind::start, .source = start_timer_of(cause).value_or({})};
  for (const PlannedWork& work : topology_.planned_work) {
    if (cause.kind == Cause::Kind::phase && work.name == cause.detail && work.spec.bad)
      start.bad_release_share = *work.spec.bad->share;
  }
  add_manual_action(start, cause);
  return true;
}

bool Playback::inject_failure(std::size_t component, std::size_t mode) {
  const CompiledComponent& compiled = system_->components[component];
  if (mode >= compiled.failure_modes.size() ||
      simulator_->has_failed(compiled.failure_modes[mode].id))
    return false;
  const CompiledFailureMode& failing = compiled.failure_modes[mode];
  add_manual_action(
      {.kind = Action::Kind::failure, .source = system_->model->event_source(failing.id)},
      failing.name == kManualFaultMode ? Cause{Cause::Kind::component, compiled.name}
                                       : Cause{Cause::Kind::event, compiled.name, failing.name});
  return true;
}

bool Playback::fail_component(std::size_t component) {
  const std::vector<CompiledFailureMode>& modes = system_->components[component].failure_modes;
  const auto manual = std::ranges::find(modes, kManualFaultMode, &CompiledFailureMode::name);
  return inject_failure(component, static_cast<std::size_t>(manual - modes.begin()));
}

bool Playback::repair_mode(std::size_t component, std::size_t mode) {
  const CompiledComponent& compiled = system_->components[component];
  if (mode >= compiled.failure_modes.size()) return false;
  const FailureModeId id = compiled.failure_modes[mode].id;
  if (!simulator_->has_failed(id) || !state().scheduled_events[index(id)].is_pending())
    return false;
  add_manual_action({.kind = Action::Kind::repair, .source = system_->model->event_source(id)},
                    {Cause::Kind::component, compiled.name});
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

bool Playback::update_statuses() {
  bool has_changed = false;
  for (std::size_t c = 0; c < component_statuses_.size(); ++c) {
    const ComponentStatus now = compute_status(c);
    has_changed = std::exchange(component_statuses_[c], now) != now || has_changed;
  }
  return has_changed;
}

bool Playback::record_periods() {
  double lost_writes = 0.0;
  for (const PrimaryHistory& group : primary_history_by_group_) lost_writes += group.lost_writes;
  bool has_changed = false;
  for (std::size_t s = 0; s < services_.size(); ++s) {
    const CompiledService& service = *services_[s];
    const ServicePeriod now{
        .start_s = state().now_s,
        .offered_per_s = service.has_workload ? simulator_->numeric_output(service.metrics_source,
                                                                           service.metrics_offset)
                                              : 1.0,
        .failed_share = failing_share(service, *simulator_),
        .is_available = simulator_->value(service.available),
        .phase = current_phase_of_service(service),
        .interrupted_requests = interrupted_requests_[s],
        .lost_writes = lost_writes};
    if (!histories_[s].periods().empty()) {
      const ServicePeriod& before = histories_[s].periods().back();
      has_changed = has_changed || std::abs(now.failed_share - before.failed_share) > 1e-9 ||
                    now.is_available != before.is_available || now.phase != before.phase;
    }
    histories_[s].record(now);
  }
  return has_changed;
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

}  // namespace nines
