// Phrases shared by the summary, `--details` and `nines spof`: pauses, data loss and placement.
#pragma once

#include "studies/estimate/data_loss.hpp"
#include "studies/report/summary/localiser.hpp"

namespace nines::report {

/// Returns up to `max_phrases` phrases like "35 s until a failover (pg-1)", in the order given.
std::vector<std::string> pause_phrases(const Localiser& i18n,
                                       const std::vector<ServicePause>& pauses,
                                       std::size_t max_phrases);
inline std::vector<std::string> pause_phrases(const Localiser& i18n,
                                              const ServiceEstimates& service,
                                              std::size_t max_phrases) {
  return pause_phrases(i18n, service.single_failures.value_or(SingleFailures{}).pauses,
                       max_phrases);
}

/// Describes a service's data loss, or says that none was observed. The rates in `loss` must
/// already be scaled to `basis`.
std::string data_loss_text(const Localiser& i18n, const RateBasis& basis,
                           const ServiceDataLoss& loss);

/// Warns of groups assumed to be rack-aware although the topology does not say so; "" if none.
std::string assumed_placement_text(const Localiser& i18n, const Topology& topology);

}  // namespace nines::report
