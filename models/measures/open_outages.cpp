#include "models/measures/open_outages.hpp"

#include <algorithm>
#include <cmath>

#include "models/measures/failed_share.hpp"
#include "models/mechanisms/hosting/fleet.hpp"

namespace nines {

void follow_outages(Simulator& simulator, const std::vector<CompiledService>& services,
                    std::span<OpenOutage> outages, double run_end_s, std::uint64_t run_event_count,
                    const std::atomic<bool>& cancelled) {
  const std::uint64_t max_event_count = simulator.event_count() + 3 * run_event_count + 1000;
  for (OpenOutage& outage : outages) outage.until_s = run_end_s;
  while (!cancelled.load(std::memory_order_relaxed)) {
    double limit_s = -1.0;
    for (OpenOutage& outage : outages) {
      const CompiledService& service = services[outage.service];
      if (!(outage.is_impairment ? is_impaired(service, simulator)
                                 : !simulator.value(service.available)))
        outage.is_censored = false;
      if (!outage.is_censored) continue;
      limit_s = std::max(limit_s, outage.since_s + 1.001 * outage.rto_s);
      if (!outage.is_impairment && simulator.event_count() < max_event_count)
        limit_s = std::max(limit_s, run_end_s + kLongestFollowUp_s);
    }
    if (limit_s < std::max(run_end_s, simulator.current_state().now_s)) return;
    const double next_s = std::min(limit_s, simulator.next_event_time_s());
    for (OpenOutage& outage : outages) {
      if (!outage.is_censored) continue;
      const auto& fleet = services[outage.service].fleet;
      const double share = fleet ? fleet->count(simulator).share_down() : 1.0;
      outage.later_downtime_s += share * (next_s - outage.until_s);
      outage.until_s = next_s;
    }
    if (!simulator.process_next_instant(limit_s)) return;
  }
}

}  // namespace nines
