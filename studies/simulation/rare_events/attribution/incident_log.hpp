// Records outages and losses by their kind of incident: one event, or several that overlap.
#pragma once

#include <set>

#include "models/measures/cut_finder.hpp"
#include "studies/simulation/rare_events/attribution/impaired.hpp"

namespace nines {

/// A kind of event is a failure mode of equal components, a maintenance with all its steps, or any
/// other event source. Its number is that of its first event source.
class EventKinds {
 public:
  static constexpr auto kUnknown = static_cast<std::uint32_t>(kNone<EventSourceId>);
  static constexpr std::uint32_t kAnyMaintenance = kUnknown - 1;

  explicit EventKinds(const System& system);
  std::uint32_t operator[](EventSourceId event) const {
    return index(event) < by_event_.size() ? by_event_[index(event)] : kUnknown;
  }

 private:
  std::vector<std::uint32_t> by_event_;
};

using IncidentKey = std::vector<std::uint32_t>;  ///< kinds of event, in ascending order

struct IncidentRecord {
  /// Stores hold these values.
  enum class Quantity : std::uint8_t {
    downtime,
    lost_writes,
    data_losses,
    permanent_losses,
    outage_length,
    recovery_point,
    guests_down,
    partial_outage_length,  ///< only if longer than `kLastingOutage_s`
  };
  const IncidentKey* incident = nullptr;
  Quantity quantity{};
  double value = 0.0;
  double weight = 0.0;
  bool is_censored = false;
};

/// Owns the keys, so that a record is cheap to copy.
class IncidentKeys {
 public:
  IncidentKeys(const System& system, const RareEventSourceList& sources)
      : kinds_(system), sources_(sources) {}

  const IncidentKey* of_kinds(const IncidentKey& kinds) { return &*keys_.insert(kinds).first; }
  const IncidentKey* of_event(EventSourceId event);
  /// Returns null unless different events have impaired `elements`.
  const IncidentKey* of_combination(const CutSet& elements, const ImpairedElements& impaired);

 private:
  std::uint32_t kind_of(const ImpairedElements::Impairment& element) const;

  EventKinds kinds_;
  const RareEventSourceList& sources_;
  std::set<IncidentKey> keys_;
  IncidentKey key_;  ///< reused between calls
};

}  // namespace nines
