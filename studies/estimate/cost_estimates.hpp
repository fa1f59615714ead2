// Estimates of the yearly cost: purchases, repairs, downtime and lost writes.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Estimates the costs from plain runs. A cost that no run incurred gets an upper limit: the
/// highest rate at which all runs could have missed it, times its highest price.
CostEstimates estimate_costs(const System& system, const RunsSummary& summary, double confidence,
                             double assumed_outage_s);

/// Recomputes the costs of downtime, failed requests and lost writes from `estimates`.
void update_downtime_and_loss_costs(const System& system, const Estimates& estimates,
                                    CostEstimates& costs);

}  // namespace nines
