#include "models/measures/cut_finder.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <utility>

namespace nines {
namespace {

/// `minimal_cuts` tries at most this many orderings of the down components, one cut set each.
constexpr std::size_t kMaxComponentOrderingsTried = 12;
constexpr std::size_t kMaxCachedPathSets = 1'000;
constexpr std::size_t kMaxCachedCutSetStates = 1U << 14U;
/// A state with a longer key is not cached: it has so many abnormal signals that it will not recur.
constexpr std::size_t kMaxCutSetKeySize = 48;

bool can_fail_completely(const Model& model, const Component& component) {
  const auto modes = model.failure_modes.begin() + component.first_mode;
  return std::any_of(modes, modes + component.mode_count, [&](const FailureMode& mode) {
    return mode.effect == FailureEffect::down &&
           std::isfinite(model.distribution(mode.lifetime).mean());
  });
}

/// Returns the component that is down while `leaf` is false; kNone if it is another kind of leaf.
ComponentId component_taken_down_by(const Model& model, SignalId leaf) {
  const Signal& signal = model.signals[index(leaf)];
  if (signal.kind == Signal::Kind::component) return ComponentId(signal.producer_index);
  if (signal.kind != Signal::Kind::mode) return kNone<ComponentId>;
  const FailureMode& mode = model.failure_modes[signal.producer_index];
  return mode.effect == FailureEffect::down ? mode.component : kNone<ComponentId>;
}

}  // namespace

struct CutFinder::ServiceInputs {
  std::size_t service_index;
  const CompiledService& service;
  const WatchedPhases& phases;
  const WatchedComponents& components;
  WhatIfSignals::Target availability;
  std::size_t availability_list = 0;              ///< holds only `availability.signal`
  const WatchedLeaves* leaves = nullptr;          ///< null until `watch_leaves` is called
  std::array<std::size_t, 2> subscriptions = {};  ///< to components and availability
  std::size_t phase_subscription = 0;
  std::size_t leaf_subscription = 0;
  FoundCutSets found = {};  ///< the last result of `current_cut_sets`
  CutSet last_cut = {};     ///< the last result of `minimal_cut`
  std::vector<std::uint32_t> key_of_last_cut = {};

  // Filled on first use, for single points of failure.
  ComponentBitset may_fail = ComponentBitset();
  std::vector<bool> is_failure_leaf = {};  ///< by leaf: it only tells that a component is down
};

CutFinder::CutFinder(const Model& model, const std::vector<CompiledService>& services,
                     RoleAssumption roles, DataAssumption data)
    : model_(model),
      services_(services),
      role_assumption_(roles),
      actual_signals_(model, services.size()),
      what_if_(model, actual_signals_),
      input_lists_(model, actual_signals_, what_if_),
      represented_services_(services.size()),
      inputs_by_service_(services.size()) {
  // Sub-services on the same route, such as shards with key placement, share one list of phases.
  std::map<const std::vector<CompiledService::Phase>*, std::size_t> first_by_phases;
  for (std::size_t s = 0; s < services.size(); ++s) {
    const std::vector<CompiledService::Phase>& phases = services[s].downtime_phases;
    representatives_.push_back(
        services[s].parent_service_index ? first_by_phases.emplace(&phases, s).first->second : s);
    if (representatives_[s] != s) represented_services_[representatives_[s]].push_back(s);
  }
  if (data == DataAssumption::restored) {
    data_complete_signals_.resize(model.components.size());
    for (const CompiledService& service : services) {
      for (const CompiledComponent* component : service.relevant_components.in_name_order()) {
        data_complete_signals_[index(component->id)] = component->data_complete_signals;
      }
    }
  }
  if (roles == RoleAssumption::actual) return;
  const SignalId* fixed_roles = nullptr;  // services share their list
  for (const CompiledService& service : services) {
    if (service.active_role_signals.data() == fixed_roles) continue;
    fixed_roles = service.active_role_signals.data();
    for (const SignalId role : service.active_role_signals) what_if_.fix_as_true(role);
  }
}

CutFinder::~CutFinder() = default;

CutFinder::ServiceInputs& CutFinder::updated_inputs(std::size_t service, const StateView& state) {
  service = representatives_[service];
  std::unique_ptr<ServiceInputs>& inputs = inputs_by_service_[service];
  if (!inputs) {
    const CompiledService& compiled = services_[service];
    const AbnormalSignalTracker::WatchedSignal availability{
        role_assumption_ == RoleAssumption::instant_failover
            ? compiled.available_with_instant_failover
            : compiled.available};
    inputs = std::make_unique<ServiceInputs>(
        ServiceInputs{service,
                      compiled,
                      input_lists_.phases_of(compiled),
                      input_lists_.components_of(compiled),
                      {availability.signal},
                      actual_signals_.add_list({&availability, 1})});
    inputs->phase_subscription = actual_signals_.add_subscription(inputs->phases.list, service);
    inputs->subscriptions = {actual_signals_.add_subscription(inputs->components.list, service),
                             actual_signals_.add_subscription(inputs->availability_list, service)};
  }
  actual_signals_.follow(state);
  actual_signals_.complete(inputs->phases.list, state);
  actual_signals_.complete(inputs->components.list, state);
  actual_signals_.complete(inputs->availability_list, state);
  if (inputs->leaves != nullptr) actual_signals_.complete(inputs->leaves->list, state);
  for (const auto& [mode, position] : inputs->components.modes_without_signal)
    actual_signals_.set_abnormal(inputs->components.list, position, state.has_failed(mode));
  return *inputs;
}

void CutFinder::watch_leaves(ServiceInputs& inputs, const StateView& state) {
  if (inputs.leaves != nullptr) return;
  inputs.leaves = &input_lists_.leaves_of(inputs.service, inputs.availability.signal);
  inputs.availability.cone = &inputs.leaves->cone;
  inputs.leaf_subscription =
      actual_signals_.add_subscription(inputs.leaves->list, inputs.service_index);
  actual_signals_.complete(inputs.leaves->list, state);
}

/// True if the availability signal is true without any assumption.
bool CutFinder::is_available_in_fact(const ServiceInputs& inputs) const {
  return actual_signals_.value(inputs.availability.signal);
}

void CutFinder::append_down_components(const ServiceInputs& inputs, CutSet& down) const {
  const WatchedComponents& components = inputs.components;
  const PositionSet& abnormal = actual_signals_.abnormal(components.list);
  const auto first = static_cast<std::ptrdiff_t>(down.size());
  std::size_t i = abnormal.next(0);
  for (; i < components.ids.size(); i = abnormal.next(i + 1))
    down.push_back(static_cast<std::uint32_t>(i));
  if (i != PositionSet::kEnd) {
    for (; i != PositionSet::kEnd; i = abnormal.next(i + 1))
      down.push_back(components.degraded_components[i - components.ids.size()]);
    std::sort(down.begin() + first, down.end());
    down.erase(std::unique(down.begin() + first, down.end()), down.end());
  }
  // Replace the positions, which sort by name, with component indices.
  for (auto it = down.begin() + first; it != down.end(); ++it)
    *it = static_cast<std::uint32_t>(components.ids[*it]);
}

void CutFinder::append_down_components(std::size_t service, const StateView& state, CutSet& down) {
  append_down_components(updated_inputs(service, state), down);
}

CutSet CutFinder::down_components(std::size_t service, const StateView& state) {
  CutSet down;
  append_down_components(service, state, down);
  return down;
}

template <class Visit>
void CutFinder::for_each_health_signal(std::uint32_t component, const Visit& visit) const {
  const Component& compiled = model_.components[component];
  visit(compiled.up_signal);
  for (std::uint32_t m = compiled.first_mode; m < compiled.first_mode + compiled.mode_count; ++m) {
    const SignalId signal = model_.failure_modes[m].not_failed_signal;
    if (signal != kNone<SignalId>) visit(signal);
  }
  if (!data_complete_signals_.empty())
    std::ranges::for_each(data_complete_signals_[component], visit);
}

void CutFinder::assume_healthy(std::uint32_t component, bool healthy) {
  for_each_health_signal(component, [&](SignalId signal) {
    healthy ? what_if_.assume(signal, true) : what_if_.withdraw_assumption(signal);
  });
}

bool CutFinder::is_healthy_in(std::uint32_t component, const StateView& state) const {
  bool is_healthy = true;
  for_each_health_signal(component, [&](SignalId signal) { is_healthy &= state.value(signal); });
  return is_healthy;
}

// ---- Cut sets ----

const CutSetList& CutFinder::current_cut_sets(std::size_t service, const StateView& state) {
  ServiceInputs& inputs = updated_inputs(service, state);
  if (!actual_signals_.take_notification(inputs.service_index)) return inputs.found.cut_sets;
  for (const std::size_t subscription : inputs.subscriptions) actual_signals_.renew(subscription);
  // A polled mode can change without a notification, so look again next time.
  if (!inputs.components.modes_without_signal.empty()) actual_signals_.notify(inputs.service_index);
  if (is_available_in_fact(inputs)) {
    find_current_cut_sets(inputs, state);  // needs no what-if question, so is not worth caching
  } else {
    watch_leaves(inputs, state);
    actual_signals_.renew(inputs.leaf_subscription);
    find_or_look_up_cut_sets(inputs, state);
  }
  // In a zone outage, a thousand members may be detected one by one without changing the cut sets.
  if (inputs.found.depends_on_phases) actual_signals_.renew(inputs.phase_subscription);
  return inputs.found.cut_sets;
}

bool CutFinder::append_state_key(const ServiceInputs& inputs, std::size_t max_size) {
  return std::ranges::all_of(
      std::array{inputs.leaves->list, inputs.phases.list, inputs.components.list},
      [&](std::size_t list) { return actual_signals_.abnormal(list).append_key(key_, max_size); });
}

void CutFinder::find_or_look_up_cut_sets(ServiceInputs& inputs, const StateView& state) {
  key_.clear();
  key_.push_back(static_cast<std::uint32_t>(inputs.service_index));
  const bool has_key = append_state_key(inputs, kMaxCutSetKeySize);
  if (const FoundCutSets* const cached = has_key ? cut_set_cache_.find(key_) : nullptr) {
    inputs.found = *cached;
    return;
  }
  has_read_served_load_ = false;
  find_current_cut_sets(inputs, state);
  if (has_read_served_load_) {
    actual_signals_.notify(inputs.service_index);
  } else if (has_key) {
    if (cut_set_cache_.size() == kMaxCachedCutSetStates) cut_set_cache_.clear();
    cut_set_cache_[key_] = inputs.found;
  }
}

void CutFinder::find_current_cut_sets(ServiceInputs& inputs, const StateView& state) {
  down_.clear();
  append_down_components(inputs, down_);
  has_read_phases_ = false;
  find_minimal_cuts(inputs, down_, state, inputs.found.cut_sets);
  inputs.found.depends_on_phases = has_read_phases_;
}

bool CutFinder::list_services_with_new_cut_sets(const StateView& state,
                                                std::vector<std::size_t>& services) {
  actual_signals_.follow(state);
  actual_signals_.list_notified(services);
  for (std::size_t i = services.size(); i-- > 0;) {
    const std::vector<std::size_t>& others = represented_services_[services[i]];
    services.insert(services.end(), others.begin(), others.end());
  }
  const std::uint64_t gap_count = actual_signals_.gap_count();
  return std::exchange(listed_gap_count_, gap_count) == gap_count;
}

std::vector<CutSet> CutFinder::minimal_cuts(std::size_t service, const CutSet& down,
                                            const StateView& state) {
  CutSetList list;
  find_minimal_cuts(updated_inputs(service, state), down, state, list);
  std::vector<CutSet> cuts;
  list.for_each(
      [&](std::span<const std::uint32_t> cut) { cuts.emplace_back(cut.begin(), cut.end()); });
  return cuts;
}

CutSet CutFinder::minimal_cut(std::size_t service, const CutSet& down, const StateView& state) {
  ServiceInputs& inputs = updated_inputs(service, state);
  CutSet cut;
  if (is_available_in_fact(inputs)) {
    find_minimal_cut(inputs, down, state, cut);
    return cut;
  }
  // While many services are down, most events concern only one of them.
  watch_leaves(inputs, state);
  key_.assign(1, down.empty() ? 0 : 1);
  append_state_key(inputs, PositionSet::kEnd);
  std::ranges::copy_if(down, std::back_inserter(key_),
                       [&](std::uint32_t component) { return !is_healthy_in(component, state); });
  if (key_ == inputs.key_of_last_cut) return inputs.last_cut;
  has_read_served_load_ = false;
  find_minimal_cut(inputs, down, state, cut);
  if (!has_read_served_load_) {
    inputs.key_of_last_cut = key_;
    inputs.last_cut = cut;
  }
  return cut;
}

void CutFinder::find_minimal_cuts(ServiceInputs& inputs, const CutSet& down, const StateView& state,
                                  CutSetList& cuts) {
  const auto is_component = [](std::uint32_t element) { return element < kFirstPhaseElement; };
  cuts.clear();
  find_minimal_cut(inputs, down, state, cut_);
  cuts.add(cut_);
  const auto component_count = static_cast<std::size_t>(std::ranges::count_if(cut_, is_component));
  if (component_count == 0 || component_count == down.size()) return;
  const std::size_t orderings = std::min(down.size(), kMaxComponentOrderingsTried);
  rotated_down_.resize(down.size());
  for (std::size_t i = 1; i < orderings; ++i) {
    const auto first = down.begin() + static_cast<std::ptrdiff_t>(i * down.size() / orderings);
    std::rotate_copy(down.begin(), first, down.end(), rotated_down_.begin());
    find_minimal_cut(inputs, rotated_down_, state, cut_);
    // The components of the cut set are in the rotated order, so rotate them back.
    const auto components_end = std::ranges::find_if_not(cut_, is_component);
    auto wrapped = cut_.begin();
    for (auto it = first; it != down.end() && wrapped != components_end; ++it) {
      if (*it == *wrapped) ++wrapped;
    }
    std::rotate(cut_.begin(), wrapped, components_end);
    cuts.add(cut_);
  }
}

void CutFinder::find_minimal_cut(ServiceInputs& inputs, const CutSet& down, const StateView& state,
                                 CutSet& cut) {
  cut.clear();
  // If the service would be up with instant failover, a delay keeps it down, not a cut set.
  bool waits_only = is_available_in_fact(inputs);
  if (!waits_only) {
    watch_leaves(inputs, state);
    waits_only = what_if_.reset(inputs.availability);
  }
  if (!waits_only) {
    ++minimisation_count_;
    minimise_down_set(down, cut);
    add_members_in_maintenance(inputs, cut);
    if (cut.empty()) explain_by_non_running_members(inputs, down, state, cut);
  }
  if (!cut.empty()) return;
  has_read_phases_ = true;
  const PositionSet& abnormal = actual_signals_.abnormal(inputs.phases.list);
  std::size_t phase = abnormal.next(0);
  // Room would not help the guests of a fleet that have lost their data.
  for (std::size_t i = phase; inputs.service.fleet && i != PositionSet::kEnd;
       i = abnormal.next(i + 1)) {
    if (inputs.phases.phases[i].is_restore) phase = i;
  }
  if (phase != PositionSet::kEnd) {
    cut.push_back(kFirstPhaseElement + inputs.phases.phases[phase].first_with_cause);
  } else if (waits_only && !down.empty()) {
    // No cut set and no delay explains the outage, so the wrong member must be active.
    cut.push_back(kMisplacedRole);
  }
}

/// Assumes each component healthy in turn, and appends those that must stay down for the outage.
void CutFinder::minimise_down_set(const CutSet& down, CutSet& cut) {
  for (const std::uint32_t component : down) {
    assume_healthy(component, true);
    if (!what_if_.evaluate()) continue;
    assume_healthy(component, false);
    cut.push_back(component);
  }
}

/// Adds the out-of-service members that the outage depends on, minimised like down components.
void CutFinder::add_members_in_maintenance(const ServiceInputs& inputs, CutSet& cut) {
  const PositionSet& abnormal = actual_signals_.abnormal(inputs.phases.list);
  const std::vector<WatchedPhases::Phase>& phases = inputs.phases.phases;
  // After a total loss of data, members wait for the restore and not for a resync.
  bool is_restoring = false;
  for (std::size_t i = abnormal.next(0); i < phases.size(); i = abnormal.next(i + 1))
    is_restoring = is_restoring || phases[i].is_restore;
  for (std::size_t i = abnormal.next(0); i < phases.size(); i = abnormal.next(i + 1)) {
    const CompiledService::Phase& phase = inputs.service.downtime_phases[i];
    if (phases[i].is_resync) has_read_phases_ = true;
    if (!phase.is_member_absence || (is_restoring && phases[i].is_resync)) continue;
    what_if_.assume(phase.signal, true);
    if (!what_if_.evaluate()) continue;
    what_if_.withdraw_assumption(phase.signal);
    cut.push_back(kFirstPhaseElement + static_cast<std::uint32_t>(i));
  }
  // No repair gives a disk its data back, so a host and an empty disk would blame the host alone.
  if (cut.empty() || is_restoring || !data_complete_signals_.empty()) return;
  for (std::size_t i = abnormal.next(0); i < phases.size(); i = abnormal.next(i + 1)) {
    const CompiledService::Phase& phase = inputs.service.downtime_phases[i];
    if (phase.cause.phase != DowntimePhase::rebuild) continue;
    what_if_.assume(phase.signal, true);
    if (what_if_.evaluate()) return cut.push_back(kFirstPhaseElement + phases[i].first_with_cause);
  }
}

bool CutFinder::assume_missing_members_running(const ServiceInputs& inputs,
                                               NotRunningReason reason) {
  const auto is_true = [&](SignalId signal) { return actual_signals_.value(signal); };
  bool any = false;
  for (const CompiledComponent* const member : inputs.leaves->movable_members) {
    const bool is_started =
        member->is_provisioned == kNone<SignalId> || is_true(member->is_provisioned);
    const bool has_host = member->placed_on_host_signals.empty() ||
                          std::ranges::any_of(member->placed_on_host_signals, is_true);
    if (is_started ? has_host : reason == NotRunningReason::without_host) continue;
    for (const SignalId host : member->placed_on_host_signals) what_if_.assume(host, true);
    for (const SignalId signal : {member->is_provisioned, member->started_on_host}) {
      if (signal != kNone<SignalId>) what_if_.assume(signal, true);
    }
    any = true;
  }
  return any;
}

/// An evicted or scaled-in member stays missing even if its host or zone is assumed healthy.
/// Appends the failures that keep such members from running, or else kNoHost or kNoMembers.
void CutFinder::explain_by_non_running_members(const ServiceInputs& inputs, const CutSet& down,
                                               const StateView& state, CutSet& cut) {
  const CompiledService& service = inputs.service;
  for (const NotRunningReason reason :
       {NotRunningReason::without_host, NotRunningReason::without_host_or_not_started}) {
    if (!cut.empty() || inputs.leaves->movable_members.empty()) return;
    what_if_.reset(inputs.availability);
    if (!assume_missing_members_running(inputs, reason)) continue;
    if (!what_if_.evaluate()) {
      minimise_down_set(down, cut);
    } else if (reason == NotRunningReason::without_host) {
      cut.push_back(kNoHost);
    } else {
      has_read_served_load_ = service.has_load;
      const std::size_t served = service.metrics_offset + ServiceStateMetrics::kServedRateOffset;
      if (!service.has_load || state.numeric_output(service.metrics_source, served) == 0)
        cut.push_back(kNoMembers);
    }
  }
}

bool CutFinder::is_in_minimal_cut(std::size_t service, const CutSet& down, std::uint32_t component,
                                  const StateView& state) {
  ServiceInputs& inputs = updated_inputs(service, state);
  if (is_available_in_fact(inputs)) return false;
  watch_leaves(inputs, state);
  if (what_if_.reset(inputs.availability)) return false;
  for (const std::uint32_t other : down) {
    if (other == component) continue;
    assume_healthy(other, true);
    if (what_if_.evaluate()) assume_healthy(other, false);
  }
  assume_healthy(component, true);
  return what_if_.evaluate();
}

bool CutFinder::causes_failed_requests(std::size_t service, std::uint32_t component,
                                       const StateView& state) {
  ServiceInputs& inputs = updated_inputs(service, state);
  watch_leaves(inputs, state);
  const auto served = [&] {
    return what_if_.numeric_output(
        inputs.service.metrics_source,
        inputs.service.metrics_offset + ServiceStateMetrics::kServedRateOffset);
  };
  what_if_.reset(inputs.availability);
  const double before = served();
  assume_healthy(component, true);
  what_if_.evaluate();
  return served() > before;
}

double CutFinder::failed_share_if_healthy(std::size_t service, const StateView& state) {
  ServiceInputs& inputs = updated_inputs(service, state);
  watch_leaves(inputs, state);
  what_if_.reset(inputs.availability);
  down_.clear();
  append_down_components(inputs, down_);
  for (const std::uint32_t component : down_) assume_healthy(component, true);
  assume_missing_members_running(inputs, NotRunningReason::without_host);
  what_if_.evaluate();
  const auto number = [&](std::uint32_t offset) {
    return what_if_.numeric_output(inputs.service.metrics_source,
                                   inputs.service.metrics_offset + offset);
  };
  return ServiceStateMetrics{number(0), number(ServiceStateMetrics::kServedRateOffset)}
      .failed_share();
}

// ---- Single points of failure ----

void CutFinder::append_risk_key(std::size_t service, const StateView& state,
                                std::vector<std::uint32_t>& key) {
  ServiceInputs& inputs = updated_inputs(service, state);
  watch_leaves(inputs, state);
  actual_signals_.abnormal(inputs.components.list).append_key(key);
  append_non_failure_key(inputs, key);
}

/// Appends the abnormal leaves, except those that only tell that a relevant component is down.
void CutFinder::append_non_failure_key(ServiceInputs& inputs,
                                       std::vector<std::uint32_t>& key) const {
  if (inputs.is_failure_leaf.empty()) {
    std::vector<bool> is_relevant(model_.components.size());
    for (const ComponentId id : inputs.components.ids) is_relevant[index(id)] = true;
    for (const SignalId leaf : inputs.leaves->signals) {
      const ComponentId component = component_taken_down_by(model_, leaf);
      inputs.is_failure_leaf.push_back(component != kNone<ComponentId> &&
                                       is_relevant[index(component)]);
    }
  }
  const PositionSet& abnormal = actual_signals_.abnormal(inputs.leaves->list);
  for (std::size_t i = abnormal.next(0); i != PositionSet::kEnd; i = abnormal.next(i + 1)) {
    if (!inputs.is_failure_leaf[i]) key.push_back(static_cast<std::uint32_t>(i));
  }
}

CutSet CutFinder::current_single_points_of_failure(std::size_t service, const StateView& state) {
  ServiceInputs& inputs = updated_inputs(service, state);
  watch_leaves(inputs, state);
  const std::vector<ComponentId>& ids = inputs.components.ids;
  for (std::size_t i = inputs.may_fail.size(); i < ids.size(); ++i)
    inputs.may_fail.push_back(can_fail_completely(model_, model_.components[index(ids[i])]));
  const PositionSet& abnormal = actual_signals_.abnormal(inputs.components.list);
  ComponentBitset up(ids.size());
  for (std::size_t i = 0; i < up.size(); ++i) up[i] = !abnormal.contains(i);
  ComponentBitset candidates = up & inputs.may_fail;
  if (path_set_cache_.size() == kMaxCachedPathSets) path_set_cache_.clear();
  key_.assign(1, static_cast<std::uint32_t>(service));
  if (!inputs.service.has_load) append_non_failure_key(inputs, key_);
  std::vector<ComponentBitset>& path_sets = path_set_cache_[key_];
  bool is_known_up = false;
  for (const ComponentBitset& path_set : path_sets) {
    if (!path_set.is_subset_of(up)) continue;
    is_known_up = true;
    candidates &= path_set;
    if (candidates.none()) return {};
  }
  if (!what_if_.reset(inputs.availability) && !is_known_up) return {};
  CutSet critical;
  for (std::size_t i = candidates.find_first(); i != ComponentBitset::npos;
       i = candidates.find_next(i)) {
    const auto component = static_cast<std::uint32_t>(ids[i]);
    const bool survives = survives_failure_of(inputs, i);
    if (!survives) critical.push_back(component);
    // Components outside a minimal path set cannot be critical, so skip them. That does not hold
    // with a load, where a failed sender frees capacity for others.
    if (survives && !inputs.service.has_load) {
      up.reset(i);
      if (path_sets.size() == kMaxCachedPathSets) path_sets.clear();
      path_sets.push_back(minimal_path_set(inputs, up, candidates));
      candidates &= path_sets.back();
      up.set(i);
    }
    assume_healthy(component, false);
  }
  return critical;
}

bool CutFinder::survives_failure_of(const ServiceInputs& inputs, std::size_t position) {
  what_if_.assume(model_.components[index(inputs.components.ids[position])].up_signal, false);
  return what_if_.evaluate();
}

/// Returns a minimal subset of `up` that keeps the service up, dropping `preferred` members first.
CutFinder::ComponentBitset CutFinder::minimal_path_set(const ServiceInputs& inputs,
                                                       const ComponentBitset& up,
                                                       const ComponentBitset& preferred) {
  const auto restore = [&](std::size_t position) {
    assume_healthy(static_cast<std::uint32_t>(inputs.components.ids[position]), false);
  };
  ComponentBitset path_set = up;
  for (const ComponentBitset& subset : {up & preferred, up - preferred}) {
    for (std::size_t i = subset.find_first(); i != ComponentBitset::npos; i = subset.find_next(i)) {
      path_set[i] = !survives_failure_of(inputs, i);
      if (path_set[i]) restore(i);
    }
  }
  for (std::size_t i = up.find_first(); i != ComponentBitset::npos; i = up.find_next(i)) restore(i);
  return path_set;
}

std::vector<Cause> causes_of(const Model& model, const CompiledService& service,
                             const CutSet& cut) {
  const auto cause_of_element = [&](std::uint32_t element) -> Cause {
    if (element < kFirstPhaseElement)
      return {Cause::Kind::component, model.components[element].name};
    if (element == kMisplacedRole) return {Cause::Kind::misplaced_role};
    if (element == kOtherCutSets) return {Cause::Kind::other_cut_sets};
    if (element == kPartialOutage) return {Cause::Kind::partial_outage};
    if (element == kNoHost) return {Cause::Kind::no_host};
    if (element == kNoMembers) return {Cause::Kind::no_members};
    return service.downtime_phases[element - kFirstPhaseElement].cause;
  };
  std::vector<Cause> causes;
  for (const std::uint32_t element : cut) causes.push_back(cause_of_element(element));
  if (causes.empty()) causes.push_back({Cause::Kind::load_only});
  return causes;
}

}  // namespace nines
