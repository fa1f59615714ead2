// Blame: the shares of the downtime and of the failed requests that each cause has.
#pragma once

#include "studies/estimate/estimates.hpp"

namespace nines {

/// Sets what took the service down, what kept it down, and what failed its requests.
void add_blame(const System& system, const CompiledService& compiled, const ServiceSummary& service,
               double confidence, ServiceEstimates& out);

}  // namespace nines
