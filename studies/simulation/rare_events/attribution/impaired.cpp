#include "studies/simulation/rare_events/attribution/impaired.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"

namespace nines {

ImpairedElements::ImpairedElements(const System& system, const RareEventSourceList& sources)
    : model_(*system.model),
      random_sources_(sources),
      has_data_signals_(sources.impairable_element_count()),
      backups_exist_(sources.impairable_element_count()),
      in_service_signals_(sources.impairable_element_count(), kNone<SignalId>),
      has_restarting_dependants_(sources.impairable_element_count()),
      cause_time_by_element_(sources.impairable_element_count(), kNotImpaired) {
  for (std::size_t c = 0; c < system.components.size(); ++c) {
    const CompiledComponent& component = system.components[c];
    if (component.id == kNone<ComponentId>) continue;
    has_restarting_dependants_[index(component.id)] = system.restart_of_dependants_s[c] > 0;
    has_data_signals_[index(component.id)] = component.data_complete_signals;
    if (component.in_service == kNone<SignalId>) continue;
    in_service_signals_[index(component.id)] = component.in_service;
    components_with_maintenance_.push_back(static_cast<std::uint32_t>(component.id));
  }
  for (const CompiledGroup& group : system.groups) {
    for (const CompiledBackup& backup : group.backups) {
      if (backup.exists == kNone<VariableId>) continue;
      for (const ComponentId c : backup.destroyers)
        backups_exist_[index(c)].push_back(backup.exists);
    }
  }
}

std::optional<std::uint32_t> ImpairedElements::failed_mode(std::uint32_t c,
                                                           const StateView& state_view) const {
  const Component& component = model_.components[c];
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state_view.has_failed(FailureModeId(m))) return m;
  }
  return std::nullopt;
}

/// Returns true if the component is up with no failed mode. A surge counts as down while it lasts.
bool ImpairedElements::is_up(std::uint32_t element, const StateView& state_view) const {
  if (is_load_surge(element)) {
    return state_view.variable(
               random_sources_.disruptions()[element - random_sources_.component_count()]
                   .surge_variable) == 0;
  }
  return state_view.is_up(ComponentId(element)) && !failed_mode(element, state_view);
}

bool ImpairedElements::has_data(std::uint32_t component, const StateView& state_view) const {
  const std::vector<SignalId>& signals = has_data_signals_[component];
  return std::all_of(signals.begin(), signals.end(),
                     [&](SignalId signal) { return state_view.value(signal); });
}

bool ImpairedElements::has_data_and_is_in_service(std::uint32_t element,
                                                  const StateView& state_view) const {
  return has_data(element, state_view) && (in_service_signals_[element] == kNone<SignalId> ||
                                           state_view.value(in_service_signals_[element]));
}

std::optional<std::uint32_t> ImpairedElements::oldest_waiting_for(SignalId signal) const {
  for (const Impairment& element : elements_) {
    if (contains(has_data_signals_[element.id], signal)) return element.id;
  }
  return std::nullopt;
}

std::optional<std::uint32_t> ImpairedElements::component_in_maintenance(SignalId signal) const {
  for (const Impairment& element : elements_) {
    if (in_service_signals_[element.id] == signal) return element.id;
  }
  return std::nullopt;
}

void ImpairedElements::add(const Impairment& element) {
  DCHECK(!cause_time_of(element.id), "element {} is impaired twice", element.id);
  cause_time_by_element_[element.id] = element.cause_time;
  elements_.push_back(element);
}

void ImpairedElements::clear() {
  for (const Impairment& element : elements_) cause_time_by_element_[element.id] = kNotImpaired;
  elements_.clear();
  element_by_restarting_dependant_.clear();
}

void ImpairedElements::begin_run(const StateView& state_view) {
  clear();
  for (std::uint32_t c = 0; c < random_sources_.component_count(); ++c) {
    const bool up = is_up(c, state_view);
    if (up && has_data_and_is_in_service(c, state_view)) continue;
    add({c,
         failed_mode(c, state_view)
             .value_or(random_sources_.maintenance_or_surge_impairment_type(c)),
         kCauseBeforeRunStart, up});
  }
}

void ImpairedElements::copy_from(const ImpairedElements& other) {
  clear();
  for (const Impairment& element : other.elements_) add(element);
  element_by_restarting_dependant_ = other.element_by_restarting_dependant_;
}

std::size_t ImpairedElements::add_newly_impaired(const ObserverRunView& snapshot) {
  const std::size_t first = elements_.size();
  for (const ModeFailure& fault : snapshot.simultaneous_failures) {
    const auto c = static_cast<std::uint32_t>(model_.failure_modes[index(fault.mode)].component);
    if (cause_time_of(c)) continue;
    add({c, static_cast<std::uint32_t>(fault.mode), snapshot.time_s, false, false,
         fault.root_cause});
  }
  for (const std::uint32_t c : components_with_maintenance_) {
    if (snapshot.state.value(in_service_signals_[c]) || cause_time_of(c)) continue;
    add({c, random_sources_.maintenance_or_surge_impairment_type(c), snapshot.time_s, true});
  }
  for (const std::uint32_t disruption : random_sources_.brief_surge_disruptions()) {
    const std::uint32_t element = random_sources_.component_count() + disruption;
    if (is_up(element, snapshot.state) || cause_time_of(element)) continue;
    add({element, random_sources_.maintenance_or_surge_impairment_type(element), snapshot.time_s,
         false});
  }
  return first;
}

void ImpairedElements::blame_on_earlier_cause(std::size_t i, CauseTime cause_time) {
  DCHECK(cause_time <= elements_[i].cause_time, "element {} is blamed on a later cause",
         elements_[i].id);
  elements_[i].is_blamed_on_earlier_cause = true;
  cause_time_by_element_[elements_[i].id] = elements_[i].cause_time = cause_time;
}

std::uint32_t ImpairedElements::element_behind(std::uint32_t component) const {
  const auto found = element_by_restarting_dependant_.find(component);
  return found == element_by_restarting_dependant_.end() ? component : found->second;
}

/// Restarts begin when an element, or one of its dependants, has just come back.
void ImpairedElements::follow_restarts(const StateView& state_view) {
  const auto is_restarting_dependant = [&](std::uint32_t c) {
    return state_view.is_restarting(ComponentId(c)) && !cause_time_of(c);
  };
  std::optional<std::uint32_t> cause;
  std::erase_if(element_by_restarting_dependant_, [&](const auto& entry) {
    if (is_restarting_dependant(entry.first)) return false;
    if (has_restarting_dependants_[entry.first] != 0) cause = entry.second;
    return true;
  });
  for (const Impairment& element : elements_) {
    if (has_restarting_dependants_[element.id] != 0 && !element.is_up &&
        is_up(element.id, state_view))
      cause = element.id;
  }
  if (!cause) return;
  for (const ComponentId id : model_.restartable_components) {
    const auto c = static_cast<std::uint32_t>(id);
    if (is_restarting_dependant(c)) element_by_restarting_dependant_.emplace(c, *cause);
  }
}

void ImpairedElements::remove_recovered(const StateView& state_view) {
  follow_restarts(state_view);
  for (Impairment& element : elements_) {
    element.is_up = is_up(element.id, state_view);
    const auto is_dependant = [&](const auto& entry) { return entry.second == element.id; };
    const auto exists = [&](VariableId backup) { return state_view.variable(backup) != 0; };
    if (element.is_up && has_data_and_is_in_service(element.id, state_view) &&
        std::ranges::all_of(backups_exist_[element.id], exists) &&
        std::ranges::none_of(element_by_restarting_dependant_, is_dependant))
      cause_time_by_element_[element.id] = kNotImpaired;
  }
  std::erase_if(elements_, [&](const Impairment& element) { return !cause_time_of(element.id); });
}

}  // namespace nines
