#include "studies/rare_events/attribution/impaired.hpp"

#include <algorithm>

namespace nines {

ImpairedParts::ImpairedParts(const System& system, const RandomSourceList& sources)
    : model_(*system.model),
      sources_(sources),
      has_data_signals_(sources.part_count()),
      in_service_signals_(sources.part_count(), kNone<SignalId>),
      owner_by_part_(sources.part_count(), kNotImpaired) {
  for (const CompiledComponent& component : system.components) {
    if (component.id == kNone<ComponentId>) continue;
    has_data_signals_[index(component.id)] = component.has_data;
    if (component.in_service == kNone<SignalId>) continue;
    in_service_signals_[index(component.id)] = component.in_service;
    maintained_components_.push_back(static_cast<std::uint32_t>(component.id));
  }
}

std::optional<std::uint32_t> ImpairedParts::failed_mode(std::uint32_t c,
                                                        const StateView& state_view) const {
  const Component& component = model_.components[c];
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state_view.has_failed(ModeId(m))) return m;
  }
  return std::nullopt;
}

/// Returns true if the component is up with no failed mode. A surge counts as down while it lasts.
bool ImpairedParts::is_up(std::uint32_t part, const StateView& state_view) const {
  if (is_surge(part)) {
    return state_view.cell(sources_.triggers()[part - sources_.component_count()].surge_cell) == 0;
  }
  return state_view.is_up(ComponentId(part)) && !failed_mode(part, state_view);
}

bool ImpairedParts::has_data(std::uint32_t component, const StateView& state_view) const {
  const std::vector<SignalId>& signals = has_data_signals_[component];
  return std::all_of(signals.begin(), signals.end(),
                     [&](SignalId signal) { return state_view.value(signal); });
}

bool ImpairedParts::has_data_and_is_in_service(std::uint32_t part,
                                               const StateView& state_view) const {
  return has_data(part, state_view) && (in_service_signals_[part] == kNone<SignalId> ||
                                        state_view.value(in_service_signals_[part]));
}

std::optional<std::uint32_t> ImpairedParts::component_in_maintenance(SignalId signal) const {
  for (const Part& part : parts_) {
    if (in_service_signals_[part.id] == signal) return part.id;
  }
  return std::nullopt;
}

void ImpairedParts::add(const Part& part) {
  owner_by_part_[part.id] = part.owner;
  parts_.push_back(part);
}

void ImpairedParts::clear() {
  for (const Part& part : parts_) owner_by_part_[part.id] = kNotImpaired;
  parts_.clear();
}

void ImpairedParts::begin_run(const StateView& state_view) {
  clear();
  for (std::uint32_t c = 0; c < sources_.component_count(); ++c) {
    const bool up = is_up(c, state_view);
    if (up && has_data_and_is_in_service(c, state_view)) continue;
    add({c, failed_mode(c, state_view).value_or(sources_.onset_of_part(c)), kBeforeTheRun, up});
  }
}

void ImpairedParts::copy_from(const ImpairedParts& other) {
  clear();
  for (const Part& part : other.parts_) add(part);
}

std::size_t ImpairedParts::add_newly_impaired(const Snapshot& snapshot) {
  const std::size_t first = parts_.size();
  for (const ModeFailure& fault : snapshot.failures) {
    const auto c = static_cast<std::uint32_t>(model_.modes[index(fault.mode)].component);
    if (!owner_of(c)) add({c, static_cast<std::uint32_t>(fault.mode), snapshot.time_s, false});
  }
  for (const std::uint32_t c : maintained_components_) {
    if (snapshot.state.value(in_service_signals_[c]) || owner_of(c)) continue;
    add({c, sources_.onset_of_part(c), snapshot.time_s, true});
  }
  for (const std::uint32_t trigger : sources_.rare_surge_triggers()) {
    const std::uint32_t part = sources_.component_count() + trigger;
    if (is_up(part, snapshot.state) || owner_of(part)) continue;
    add({part, sources_.onset_of_part(part), snapshot.time_s, false});
  }
  return first;
}

void ImpairedParts::set_adopted(std::size_t i, HarmOwner owner) {
  parts_[i].is_adopted = true;
  owner_by_part_[parts_[i].id] = parts_[i].owner = owner;
}

void ImpairedParts::remove_recovered(const StateView& state_view) {
  for (Part& part : parts_) {
    part.is_up = is_up(part.id, state_view);
    if (part.is_up && has_data_and_is_in_service(part.id, state_view))
      owner_by_part_[part.id] = kNotImpaired;
  }
  std::erase_if(parts_, [&](const Part& part) { return !owner_of(part.id); });
}

}  // namespace nines
