#include "studies/simulation/rare_events/attribution/incident_log.hpp"

#include <algorithm>
#include <map>
#include <numeric>

namespace nines {

EventKinds::EventKinds(const System& system) : by_event_(system.model->event_source_count()) {
  const Model& model = *system.model;
  std::iota(by_event_.begin(), by_event_.end(), 0U);
  std::map<std::pair<std::uint64_t, std::string>, std::uint32_t> first_of_kind;
  const auto classify = [&](EventSourceId event, std::uint64_t kind, const std::string& name) {
    std::uint32_t& number = by_event_[index(event)];
    number = first_of_kind.try_emplace({kind, name}, number).first->second;
  };
  for (std::size_t c = 0; c < system.components.size(); ++c) {
    for (const CompiledFailureMode& mode : system.components[c].failure_modes)
      classify(model.event_source(mode.id), system.member_classes[c].kind, mode.name);
  }
  for (std::uint32_t t = 0; t < model.timers.size(); ++t) {
    const EventSourceId event = model.event_source(TimerId(t));
    if (model.timers[t].role == TimerRole::maintenance)
      classify(event, 0, cause_of(model, event).subject);
  }
}

const IncidentKey* IncidentKeys::of_event(EventSourceId event) {
  key_.assign(1, kinds_[event]);
  return &*keys_.insert(key_).first;
}

std::uint32_t IncidentKeys::kind_of(const ImpairedElements::Impairment& element) const {
  const auto mode = EventSourceId(element.impairment_type);
  if (sources_.is_failure_mode(mode)) return kinds_[mode];
  if (element.id < sources_.component_count()) return EventKinds::kAnyMaintenance;
  return kinds_[sources_[sources_.source_of_disruption(element.id - sources_.component_count())]
                    .event];
}

const IncidentKey* IncidentKeys::of_combination(const CutSet& elements,
                                                const ImpairedElements& impaired) {
  key_.clear();
  const ImpairedElements::Impairment* previous = nullptr;
  for (const ImpairedElements::Impairment& element : impaired.all()) {
    if (!std::ranges::binary_search(elements, element.id)) continue;
    // One event may impair several elements, as a common cause does.
    const bool has_root = element.root_cause != kNone<EventSourceId>;
    if (previous == nullptr || !has_root || previous->root_cause != element.root_cause)
      key_.push_back(has_root ? kinds_[element.root_cause] : kind_of(element));
    previous = &element;
  }
  // The steps of a maintenance or release are one event.
  if (std::erase(key_, EventKinds::kAnyMaintenance) > 0)
    key_.push_back(EventKinds::kAnyMaintenance);
  if (key_.size() < 2) return nullptr;
  std::ranges::sort(key_);
  return &*keys_.insert(key_).first;
}

}  // namespace nines
