// Attributes downtime and failed requests to their causes.
#pragma once

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Sets the shares of downtime by cause, category, crew phase and cut set in `out`, and the shares
/// of failed requests by cause.
void add_cause_shares(const System& system, const CompiledService& compiled,
                      const ServiceSummary& service, double confidence, ServiceEstimates& out);

}  // namespace nines
