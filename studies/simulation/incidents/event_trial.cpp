#include "studies/simulation/incidents/event_trial.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/fleet.hpp"
#include "studies/simulation/rare_events/attribution/losses.hpp"

namespace nines {
namespace {

constexpr double kMaxEventTrial_s = 3 * kYear_s;
constexpr int kMaxEventTrialInstants = 50'000;
// A timer that a recovery has started may go on for ever, as that of a backup does.
constexpr int kMaxInstantsAfterRepair = 100;

}  // namespace

ObservedRun::ObservedRun(const System& system, const SimulatorOptions& options)
    : system_(system), simulator(*system.model, options, {this}) {
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    if (!system.services[s].parent_service_index)
      services_by_signal_.emplace(system.services[s].available, s);
  }
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const auto& measures = system.groups[g].replication_measures;
    if (!measures) continue;
    group_by_measure_[measures->lost_writes] = g;
    group_by_measure_[measures->data_losses] = g;
    group_by_measure_[measures->unrecoverable_losses] = g;
    group_by_measure_[measures->lost_key_share] = g;
    if (measures->lost_writes != kNone<MeasureId>) write_history_by_group[g];
  }
}

void ObservedRun::begin(std::uint32_t run) {
  simulator.begin_run(run);
  for (auto& [group, history] : write_history_by_group) history.reset(0.0);
  record_all_write_rates();
}

void ObservedRun::fork_from(const ObservedRun& other, std::uint64_t seed) {
  simulator.fork_from(other.simulator, seed | 1U);
  for (auto& [group, history] : write_history_by_group)
    history.copy_from(other.write_history_by_group.at(group));
}

bool ObservedRun::step(double until_s) {
  changes.clear();
  losses.clear();
  if (!simulator.process_next_instant(until_s)) return false;
  record_all_write_rates();
  return true;
}

void ObservedRun::record_all_write_rates() {
  for (auto& [group, history] : write_history_by_group)
    record_write_rates(system_.groups[group], simulator.snapshot(), history);
}

void ObservedRun::on_signal_change(const ObserverRunView&, SignalId signal, bool value,
                                   EventSourceId root_cause) {
  for (auto [it, end] = services_by_signal_.equal_range(signal); it != end; ++it)
    changes.push_back({it->second, value, root_cause});
}

void ObservedRun::on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) {
  const auto found = group_by_measure_.find(measure);
  if (found == group_by_measure_.end() || !(amount > 0)) return;
  const std::size_t g = found->second;
  if (measure == system_.groups[g].replication_measures->lost_key_share)
    return write_history_by_group.at(g).set_lost_key_share(snapshot.time_s, amount);
  if (losses.empty() || losses.back().group != g)
    losses.push_back({.group = g, .root_cause = snapshot.root_cause});
  if (measure == system_.groups[g].replication_measures->lost_writes) {
    losses.back().writes += amount;
  } else if (measure == system_.groups[g].replication_measures->data_losses) {
    losses.back().is_of_all_replicas = true;
  } else {
    losses.back().is_permanent = true;
  }
}

EventTrial::EventTrial(const System& system, const RareEventSourceList& sources,
                       const EventKinds& kinds, const SimulatorOptions& options)
    : system_(system),
      model_(*system.model),
      sources_(sources),
      kinds_(kinds),
      services_by_group_(top_level_services_by_group(system)),
      branch_(system, options),
      cut_finder_(model_, system.services) {
  branch_.simulator.set_draw_hook(this);
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    if (system.services[s].counts_partial_outages && !system.services[s].parent_service_index)
      partial_outages_.push_back({s});
  }
  for (const auto& mode : model_.failure_modes) {
    if (mode.repair_time != kNone<DistributionId> &&
        model_.distribution(mode.repair_time).memoryless_rate())
      exponential_repairs_.insert(mode.repair_time);
  }
}

double EventTrial::override_duration_s(const DrawContext& site, DistributionId distribution,
                                       double drawn_s) {
  const bool is_time_to_failure =
      sources_.is_failure_mode(site.event_source) &&
      distribution != model_.failure_modes[index(site.event_source)].repair_time;
  if (is_time_to_failure || !exponential_repairs_.contains(distribution)) return drawn_s;
  has_drawn_exponential_repair_ = true;
  return course_ == Course::repairs_take_their_means ? model_.distribution(distribution).mean()
                                                     : drawn_s;
}

std::size_t EventTrial::override_choice(const DrawContext& site, ReactionId reaction,
                                        std::span<const double> weights, std::size_t drawn) {
  if (!sources_.may_spoil_disruption(reaction, weights) || !is_own(site.root_cause)) return drawn;
  bad_release_probability_ = weights[1];
  return course_ == Course::release_is_bad ? 1 : 0;
}

void EventTrial::on_event_begin(double, EventSourceId source) {
  const State& state = branch_.simulator.current_state();
  const bool is_mode = sources_.is_failure_mode(source);
  if (source == event_ && !(is_mode && state.mode_failed[index(source)] != 0)) ++occurrences_;
  is_own_instant_ |= is_own(source) ||
                     (!is_mode && !sources_.is_disruption_timer(source) &&
                      is_own(state.timers[index(source) - model_.failure_modes.size()].root_cause));
}

/// Once the event has come again, what follows belongs to that occurrence.
bool EventTrial::is_own(EventSourceId root_cause) const {
  if (occurrences_ > 1) return false;
  if (root_cause == event_) return true;
  return sources_.is_failure_mode(root_cause)
             ? contains(failed_modes_, FailureModeId(static_cast<std::uint32_t>(root_cause)))
             : kinds_[root_cause] == kinds_[event_];
}

/// An outage at the next peak of the load is the event's too, if its repair would prevent it.
bool EventTrial::is_own_outage(const ObservedRun::AvailabilityChange& change) {
  const EventSourceId root = change.root_cause;
  if (is_own(root)) return true;
  if (root == kNone<EventSourceId> || sources_.is_failure_mode(root) ||
      sources_.is_disruption_timer(root) || !has_failed_mode())
    return false;
  const Simulator& state = branch_.simulator;
  const CutSet down = cut_finder_.down_components(change.service, state);
  const CutSet cut = cut_finder_.minimal_cut(change.service, down, state);
  return std::ranges::any_of(failed_modes_, [&](FailureModeId mode) {
    return contains(cut, static_cast<std::uint32_t>(model_.failure_modes[index(mode)].component));
  });
}

void EventTrial::end_outage(std::size_t service, double until_s) {
  const double length_s = until_s - down_since_s_.extract(service).mapped();
  EventImpact& impact = impacts_[service];
  impact.downtime_s += length_s;
  impact.has_full_outage = true;
  impact.longest_outage_s = std::max(impact.longest_outage_s, length_s);
}

void EventTrial::add_loss(const ObservedRun::Loss& loss) {
  const auto& measures = *system_.groups[loss.group].replication_measures;
  const WriteLoss incident = loss.writes > 0 ? branch_.write_history_by_group.at(loss.group)
                                                   .add_loss(branch_.now_s(), loss.writes, measures)
                                             : WriteLoss{};
  for (const std::size_t service : services_by_group_[loss.group]) {
    EventImpact& impact = impacts_[service];
    impact.loses_all_replicas |= loss.is_of_all_replicas;
    if (loss.is_permanent) add_unique(impact.groups_lost_for_good, loss.group);
    if (measures.has_workload()) impact.lost_writes += loss.writes;
    impact.recovery_point_s = std::max(impact.recovery_point_s, incident.recovery_point_s);
  }
}

void EventTrial::record_partial_outages(double t_s) {
  for (PartialOutage& partial : partial_outages_) {
    const CompiledService& service = system_.services[partial.service];
    const double share = failed_share(service, branch_.simulator);
    if (share != partial.failed.total())
      partial.failed.update(branch_.simulator.snapshot(), partial.service, share, cause_finder_);
    if (partial.own_share > 0)
      impacts_[partial.service].downtime_s += partial.own_share * (t_s - partial.since_s);
    double own_share = 0.0;
    for (const FailedShare::Part& part : partial.failed.parts())
      own_share += is_own(EventSourceId(part.root_fault)) ? part.share : 0.0;
    partial.own_share = branch_.simulator.value(service.available) ? own_share : 0.0;
    partial.since_s = t_s;
    const bool is_impaired = own_share > kOutageShare || down_since_s_.contains(partial.service);
    if (const std::optional<double> length_s = partial.clock.update(t_s, is_impaired)) {
      double& longest_s = impacts_[partial.service].longest_outage_s;
      longest_s = std::max(longest_s, *length_s);
    }
  }
}

bool EventTrial::is_any_service_impaired() const {
  return !down_since_s_.empty() ||
         std::ranges::any_of(partial_outages_,
                             [](const PartialOutage& p) { return p.clock.since_s().has_value(); });
}

void EventTrial::record_instant() {
  if (std::exchange(is_own_instant_, false)) {
    for (const ModeFailure& failure : branch_.simulator.snapshot().simultaneous_failures)
      add_unique(failed_modes_, failure.mode);
  }
  for (const ObservedRun::AvailabilityChange& change : branch_.changes) {
    if (!change.is_up && is_own_outage(change)) down_since_s_[change.service] = branch_.now_s();
    if (change.is_up && down_since_s_.contains(change.service))
      end_outage(change.service, branch_.now_s());
  }
  record_partial_outages(branch_.now_s());
  for (const auto& [service, since_s] : down_since_s_) {
    if (const auto& fleet = system_.services[service].fleet) {
      int& most = impacts_[service].most_guests_down;
      most = std::max(most, fleet->count(branch_.simulator).down);
    }
  }
  for (const ObservedRun::Loss& loss : branch_.losses) {
    if (is_own(loss.root_cause)) add_loss(loss);
  }
}

bool EventTrial::has_failed_mode() const {
  return std::ranges::any_of(
      failed_modes_, [&](FailureModeId mode) { return branch_.simulator.has_failed(mode); });
}

bool EventTrial::has_recovery_timer(const State& before) const {
  const State& state = branch_.simulator.current_state();
  const std::size_t first = model_.failure_modes.size();
  const std::size_t first_timer = index(model_.event_source(TimerId{}));
  for (std::size_t i = first; i < state.scheduled_events.size(); ++i) {
    if (i >= first_timer && model_.timers[i - first_timer].role == TimerRole::backup) continue;
    if (state.scheduled_events[i].is_pending() && !before.scheduled_events[i].is_pending() &&
        !sources_.is_disruption_timer(EventSourceId(static_cast<std::uint32_t>(i))) &&
        is_own(state.timers[i - first].root_cause))
      return true;
  }
  return false;
}

void EventTrial::give_up(double end_s) {
  record_partial_outages(end_s);
  for (PartialOutage& partial : partial_outages_) {
    const std::optional<double> length_s = partial.clock.update(end_s, false);
    if (!length_s) continue;
    impacts_[partial.service].longest_outage_s = *length_s;
    impacts_[partial.service].is_still_down = true;
  }
  while (!down_since_s_.empty()) {
    impacts_[down_since_s_.begin()->first].is_still_down = true;
    end_outage(down_since_s_.begin()->first, end_s);
  }
  for (const auto& [group, history] : branch_.write_history_by_group) {
    for (const auto& doomed : system_.groups[group].replication_measures->doomed) {
      const double writes = doomed.lost_if_run_ends(branch_.simulator, end_s);
      if (writes > 0) add_loss({.group = group, .writes = writes});
    }
  }
}

EventTrial::Impacts EventTrial::run(const ObservedRun& trunk, EventSourceId event,
                                    std::uint64_t seed, Course course) {
  event_ = event;
  course_ = course;
  bad_release_probability_ = 0.0;
  has_drawn_exponential_repair_ = false;
  occurrences_ = 0;
  failed_modes_.clear();
  const bool is_failure = sources_.is_failure_mode(event);
  if (is_failure) failed_modes_.emplace_back(FailureModeId(static_cast<std::uint32_t>(event)));
  branch_.fork_from(trunk, seed);
  for (PartialOutage& partial : partial_outages_) {
    partial.failed.reset(failed_share(system_.services[partial.service], trunk.simulator));
    partial.own_share = 0.0;
    partial.clock = {};
  }
  branch_.simulator.set_remaining_time(event, 0.0);
  const double end_s = trunk.now_s() + kMaxEventTrial_s;
  int instants = 0;
  for (int after_repair = 0; instants < kMaxEventTrialInstants && branch_.step(end_s); ++instants) {
    record_instant();
    if (is_any_service_impaired() || (occurrences_ == 1 && has_failed_mode())) continue;
    if ((is_failure && ++after_repair > kMaxInstantsAfterRepair) ||
        !has_recovery_timer(trunk.simulator.current_state()))
      return std::exchange(impacts_, {});
  }
  give_up(instants < kMaxEventTrialInstants ? end_s : branch_.now_s());
  return std::exchange(impacts_, {});
}

}  // namespace nines
