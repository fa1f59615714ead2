#include "studies/rare_events/attribution/impaired.hpp"

#include <algorithm>

namespace nines {

ImpairedParts::ImpairedParts(const System& system, const SourceList& sources)
    : model_(*system.model),
      sources_(sources),
      data_(sources.parts()),
      present_(sources.parts(), kNone<SignalId>),
      owners_(sources.parts(), kNotImpaired) {
  for (const CompiledComponent& component : system.components) {
    if (component.id == kNone<ComponentId>) continue;
    data_[index(component.id)] = component.data;
    if (component.present == kNone<SignalId>) continue;
    present_[index(component.id)] = component.present;
    with_work_.push_back(static_cast<std::uint32_t>(component.id));
  }
}

std::optional<std::uint32_t> ImpairedParts::failed_mode(std::uint32_t c,
                                                        const Reading& reading) const {
  const Component& component = model_.components[c];
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (reading.failed(ModeId(m))) return m;
  }
  return std::nullopt;
}

/// A surge counts as down while it lasts.
bool ImpairedParts::is_up(std::uint32_t part, const Reading& reading) const {
  if (is_surge(part)) {
    return reading.cell(sources_.triggers()[part - sources_.components()].surge) == 0;
  }
  return reading.up(ComponentId(part)) && !failed_mode(part, reading);
}

bool ImpairedParts::has_data(std::uint32_t component, const Reading& reading) const {
  const std::vector<SignalId>& data = data_[component];
  return std::all_of(data.begin(), data.end(),
                     [&](SignalId whole) { return reading.value(whole); });
}

bool ImpairedParts::is_back(std::uint32_t part, const Reading& reading) const {
  return has_data(part, reading) &&
         (present_[part] == kNone<SignalId> || reading.value(present_[part]));
}

std::optional<std::uint32_t> ImpairedParts::away_by(SignalId signal) const {
  for (const Part& part : all_) {
    if (present_[part.part] == signal) return part.part;
  }
  return std::nullopt;
}

void ImpairedParts::add(const Part& part) {
  owners_[part.part] = part.owner;
  all_.push_back(part);
}

void ImpairedParts::clear() {
  for (const Part& part : all_) owners_[part.part] = kNotImpaired;
  all_.clear();
}

void ImpairedParts::open(const Reading& reading) {
  clear();
  for (std::uint32_t c = 0; c < sources_.components(); ++c) {
    const bool up = is_up(c, reading);
    if (up && is_back(c, reading)) continue;
    add({c, failed_mode(c, reading).value_or(sources_.onset_of_part(c)), kBeforeTheRun, up});
  }
}

void ImpairedParts::copy_from(const ImpairedParts& other) {
  clear();
  for (const Part& part : other.all_) add(part);
}

std::size_t ImpairedParts::add_new(const Moment& moment) {
  const std::size_t first = all_.size();
  for (const Fault& fault : moment.faults) {
    const auto c = static_cast<std::uint32_t>(model_.modes[index(fault.mode)].component);
    if (!owner_of(c)) add({c, static_cast<std::uint32_t>(fault.mode), moment.t_s, false});
  }
  for (const std::uint32_t c : with_work_) {
    if (moment.reading.value(present_[c]) || owner_of(c)) continue;
    add({c, sources_.onset_of_part(c), moment.t_s, true});
  }
  for (const std::uint32_t trigger : sources_.rare_surges()) {
    const std::uint32_t part = sources_.components() + trigger;
    if (is_up(part, moment.reading) || owner_of(part)) continue;
    add({part, sources_.onset_of_part(part), moment.t_s, false});
  }
  return first;
}

void ImpairedParts::set_adopted(std::size_t i, Owner owner) {
  all_[i].is_adopted = true;
  owners_[all_[i].part] = all_[i].owner = owner;
}

void ImpairedParts::drop_recovered(const Reading& reading) {
  for (Part& part : all_) {
    part.is_up = is_up(part.part, reading);
    if (part.is_up && is_back(part.part, reading)) owners_[part.part] = kNotImpaired;
  }
  std::erase_if(all_, [&](const Part& part) { return !owner_of(part.part); });
}

}  // namespace nines
