// Phrases on transient outages, data loss and replica placement that several outputs share.
#pragma once

#include "studies/report/summary/summary.hpp"
#include "studies/simulation/estimate/data_loss.hpp"

namespace nines::report {

/// Returns up to `max_phrases` phrases like "35 s until a failover (pg-1)", in the order given.
std::vector<std::string> describe_transient_outages(const Localiser& i18n,
                                                    const std::vector<SelfRecoveringOutage>& pauses,
                                                    std::size_t max_phrases);
inline std::vector<std::string> describe_transient_outages(const Localiser& i18n,
                                                           const ServiceEstimates& service,
                                                           std::size_t max_phrases) {
  return describe_transient_outages(
      i18n, service.single_failures.value_or(SingleFailureEffects{}).self_recovering_outages,
      max_phrases);
}

/// Returns "1 year" or "30 d"; otherwise hours, the unit of failure rates, if they are whole.
std::string period_text(const Localiser& i18n, double period_s);
/// Appends the reporting period to an amount: "5 min a year" or "5 min a run".
std::string per_period_text(const Localiser& i18n, const RateReportingPeriod& basis,
                            const std::string& amount);

/// Returns "2 times a year", or "once in 40 years" for a rare event. `count` is scaled to `basis`.
std::string frequency_text(const Localiser& i18n, const RateReportingPeriod& basis, double count);

/// Returns the size of one loss: "6 writes" or, from a minute on, "12 h of writes".
std::string loss_size_text(const Localiser& i18n, const LossClass& loss);
/// Returns size and frequency: "6 writes twice a year", "12 h of writes once in 20 years".
std::string loss_class_text(const Localiser& i18n, const RateReportingPeriod& basis,
                            const LossClass& loss);

/// Describes a service's data loss, or says that none was observed. The rates in `loss` must
/// already be scaled to `basis`.
std::string data_loss_text(const Localiser& i18n, const RateReportingPeriod& basis,
                           const ServiceDataLoss& loss);

/// Warns of groups assumed to be rack-aware although the topology does not say so; "" if none.
std::string assumed_rack_awareness_warning(const Localiser& i18n, const Topology& topology,
                                           Medium medium = Medium::terminal);

/// Returns "1 guest" or "17 guests".
std::string guest_count_text(const Localiser& i18n, double count);

}  // namespace nines::report
