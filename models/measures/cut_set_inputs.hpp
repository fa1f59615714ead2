// The signals that the cut sets of a service depend on, as lists of an `AbnormalSignalTracker`.
// Services with equal lists, such as the shards of one store, share them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "models/measures/abnormal_signals.hpp"
#include "models/measures/what_if_signals.hpp"
#include "models/services/service.hpp"

namespace nines {

/// The signals of a service's `downtime_phases`, in the same order.
struct WatchedPhases {
  struct Phase {
    /// The first phase with the same cause. Several members may have one, and share its downtime.
    std::uint32_t first_with_cause;
    bool is_restore;
    bool is_resync;
  };
  std::size_t list = 0;
  std::vector<Phase> phases;
};

/// The relevant components in name order, followed by the modes that reduce their capacity.
struct WatchedComponents {
  std::size_t list = 0;
  std::vector<ComponentId> ids;
  /// By mode that reduces capacity: the position of its component in `ids`.
  std::vector<std::uint32_t> degraded_components;
  /// The modes that have no signal and must be polled, each with its position in the list.
  std::vector<std::pair<FailureModeId, std::size_t>> modes_without_signal;
};

/// The leaves of an availability signal, except those that are fixed as true.
struct WatchedLeaves {
  std::size_t list = 0;
  std::vector<SignalId> signals;
  WhatIfSignals::Cone cone;
  /// The hosted or scaled components that availability depends on.
  std::vector<const CompiledComponent*> movable_members;
};

/// Creates each list when it is first needed. The results are valid as long as this object.
class CutSetInputs {
 public:
  CutSetInputs(const Model& model, AbnormalSignalTracker& tracker, WhatIfSignals& what_if)
      : model_(model), tracker_(tracker), what_if_(what_if) {}

  const WatchedPhases& phases_of(const CompiledService& service);
  const WatchedComponents& components_of(const CompiledService& service);
  const WatchedLeaves& leaves_of(const CompiledService& service, SignalId availability);

 private:
  const Model& model_;
  AbnormalSignalTracker& tracker_;
  WhatIfSignals& what_if_;
  std::map<const CompiledService::Phase*, WatchedPhases> phases_;
  std::map<std::vector<ComponentId>, WatchedComponents> components_;
  /// By `WhatIfSignals::representative_of` the availability.
  std::map<SignalId, WatchedLeaves> leaves_;
};

}  // namespace nines
