// The incidents of a design in the detailed text.
#pragma once

#include "studies/report/format/text.hpp"
#include "studies/simulation/assessment/assessment.hpp"
#include "studies/simulation/estimate/estimates.hpp"

namespace nines::report {

/// `service` must already be scaled to `basis`.
std::string incident_details_text(const ServiceEstimates& service, const RateReportingPeriod& basis,
                                  const AnsiStyle& style);

}  // namespace nines::report
