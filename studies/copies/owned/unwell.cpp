#include "studies/copies/owned/unwell.hpp"

#include <algorithm>

namespace nines {

UnwellParts::UnwellParts(const System& system)
    : model_(*system.model),
      data_(model_.components.size()),
      present_(model_.components.size(), kNone<SignalId>),
      since_s_(model_.components.size(), kWell) {
  for (const CompiledComponent& component : system.components) {
    if (component.id == kNone<ComponentId>) continue;
    data_[index(component.id)] = component.data;
    if (component.present == kNone<SignalId>) continue;
    present_[index(component.id)] = component.present;
    with_work_.push_back(static_cast<std::uint32_t>(component.id));
  }
}

bool UnwellParts::is_up(std::uint32_t c, const Reading& reading) const {
  const Component& component = model_.components[c];
  if (!reading.up(ComponentId(c))) return false;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (reading.failed(ModeId(m))) return false;
  }
  return true;
}

bool UnwellParts::has_data(std::uint32_t component, const Reading& reading) const {
  const std::vector<SignalId>& data = data_[component];
  return std::all_of(data.begin(), data.end(),
                     [&](SignalId whole) { return reading.value(whole); });
}

bool UnwellParts::is_back(std::uint32_t c, const Reading& reading) const {
  return has_data(c, reading) && (present_[c] == kNone<SignalId> || reading.value(present_[c]));
}

std::optional<std::uint32_t> UnwellParts::away_by(SignalId signal) const {
  for (const Part& part : all_) {
    if (present_[part.component] == signal) return part.component;
  }
  return std::nullopt;
}

void UnwellParts::add(const Part& part) {
  since_s_[part.component] = part.since_s;
  all_.push_back(part);
}

void UnwellParts::clear() {
  for (const Part& part : all_) since_s_[part.component] = kWell;
  all_.clear();
}

void UnwellParts::open(const Reading& reading) {
  clear();
  for (std::uint32_t c = 0; c < model_.components.size(); ++c) {
    const bool up = is_up(c, reading);
    if (!up || !is_back(c, reading)) add({c, onset_of_work(model_, c), kBefore, up});
  }
}

void UnwellParts::copy_from(const UnwellParts& other) {
  clear();
  for (const Part& part : other.all_) add(part);
}

void UnwellParts::add_new(const Moment& moment) {
  for (const Fault& fault : moment.faults) {
    const auto c = static_cast<std::uint32_t>(model_.modes[index(fault.mode)].component);
    if (!since_s(c)) add({c, static_cast<std::uint32_t>(fault.mode), moment.t_s, false});
  }
  for (const std::uint32_t c : with_work_) {
    if (moment.reading.value(present_[c]) || since_s(c)) continue;
    add({c, onset_of_work(model_, c), moment.t_s, true});
  }
}

void UnwellParts::drop_well(const Reading& reading) {
  for (Part& part : all_) {
    part.is_up = is_up(part.component, reading);
    if (part.is_up && is_back(part.component, reading)) since_s_[part.component] = kWell;
  }
  std::erase_if(all_, [&](const Part& part) { return !since_s(part.component); });
}

}  // namespace nines
