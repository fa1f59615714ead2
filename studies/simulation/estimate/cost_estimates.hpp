// Estimates of the yearly cost: purchases, repairs, downtime, lost writes and data losses.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Estimates the costs from plain runs. A cost that no run incurred gets an upper limit: the
/// highest rate at which all runs could have missed it, times its highest price. `estimates` must
/// already hold the services and groups.
CostEstimates estimate_costs(const System& system, const RunsSummary& summary,
                             const Estimates& estimates, double confidence);

/// Recomputes the costs of downtime, failed requests, lost writes and data losses from `estimates`.
void update_downtime_and_loss_costs(const System& system, const Estimates& estimates,
                                    CostEstimates& costs);

}  // namespace nines
