// Estimates of the yearly cost: purchases, repairs, downtime and lost writes.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Estimates the costs from plain runs. A cost that no run has had gets an upper limit: the highest
/// rate at which all runs could miss it, times its highest price. An outage that was never seen is
/// assumed to last `assumed_s`.
CostEstimates estimate_costs(const System& system, const RunsSummary& summary, double confidence,
                             double assumed_s);

/// Prices the downtime, the failed requests and the lost writes as they are now estimated.
void update_costs(const System& system, const Estimates& estimates, CostEstimates& costs);

}  // namespace nines
