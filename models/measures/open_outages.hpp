// Follows the outages that are in progress at the end of a run, so that none is cut short.
#pragma once

#include <atomic>
#include <span>
#include <vector>

#include "engine/run/simulator.hpp"
#include "models/declarations/units.hpp"
#include "models/services/service.hpp"

namespace nines {

/// An outage is followed for at most this long after the end of its run.
inline constexpr double kLongestFollowUp_s = 3 * kYear_s;

struct OpenOutage {
  std::size_t service = 0;
  double since_s = 0.0;
  double rto_s = 0.0;  ///< it is followed for at least this long from `since_s`
  /// It lasts while the service `is_impaired`, and is followed only until it exceeds `rto_s`.
  bool is_impairment = false;

  // What `follow_outages` has found.
  double until_s = 0.0;
  double later_downtime_s = 0.0;  ///< after the end of the run; of a fleet, of its average guest
  bool is_censored = true;
};

/// Simulates on from the end of a run until all `outages` are over. Beyond their RTO, it also stops
/// after three times `run_event_count` events, and a thousand more.
void follow_outages(Simulator& simulator, const std::vector<CompiledService>& services,
                    std::span<OpenOutage> outages, double run_end_s, std::uint64_t run_event_count,
                    const std::atomic<bool>& cancelled);

}  // namespace nines
