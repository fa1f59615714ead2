// The metrics that both plain runs and rare-event sampling estimate, and their place in
// `Estimates`.
#pragma once

#include <algorithm>
#include <array>

#include "studies/simulation/rare_events/estimates/branch_estimates.hpp"

namespace nines {

/// The downtime, failed requests or losses of one service or group, and where `Estimates` has it.
class DowntimeOrLossMetric {
 public:
  enum class Kind : std::uint8_t { downtime, failed_requests, lost_writes, data_losses };
  Kind kind{};
  std::size_t impact_index = 0;            ///< see `ImpactIndexer`
  std::size_t service_or_group_index = 0;  ///< in `Estimates::services` or `Estimates::groups`
  std::string service_or_group_name;
  double per_run_to_metric_unit = 1.0;    ///< factor from an amount per run to the metric's unit
  double requests_or_writes_per_s = 1.0;  ///< 1 for the downtime metric

  bool is_service_metric() const { return kind <= Kind::failed_requests; }
  const char* measure_key() const {
    constexpr std::array kKeys{"unavailability", "failed_requests_per_year", "lost_writes_per_year",
                               "data_losses_per_year"};
    return kKeys.at(static_cast<std::size_t>(kind));
  }

  Estimate estimate_in(const Estimates& estimates) const {
    if (kind == Kind::downtime) return estimates.services[service_or_group_index].unavailability;
    if (kind == Kind::failed_requests)
      return *estimates.services[service_or_group_index].failed_requests_per_year;
    const LossEstimates& losses = *estimates.groups[service_or_group_index].losses;
    return kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year;
  }

  void set_estimate(Estimates& estimates, const Estimate& e) const {
    if (kind == Kind::downtime) {
      set_unavailability({e.value, e.low, std::min(1.0, e.high)},
                         estimates.services[service_or_group_index]);
    } else if (kind == Kind::failed_requests) {
      set_failed_requests(e, requests_or_writes_per_s * kYear_s,
                          estimates.services[service_or_group_index]);
    } else {
      LossEstimates& losses = *estimates.groups[service_or_group_index].losses;
      (kind == Kind::lost_writes ? losses.lost_writes_per_year : losses.data_losses_per_year) = e;
    }
  }

  void widen_interval(Estimates& estimates, double low, double high) const {
    const Estimate previous = estimate_in(estimates);
    const Estimate wider{previous.value, std::min(previous.low, low),
                         std::max(previous.high, high)};
    set_estimate(estimates, wider);
    if (kind != Kind::downtime) return;
    if (auto& priced = estimates.services[service_or_group_index].priced_downtime_per_year_s)
      priced->high += (wider.high - previous.high) * kYear_s;
  }

  MissedByPlainRuns& missed_impact_in(Estimates& estimates) const {
    if (is_service_metric()) {
      ServiceEstimates& service = estimates.services[service_or_group_index];
      return kind == Kind::downtime ? service.missed_unavailability
                                    : service.missed_failed_requests;
    }
    LossEstimates& losses = *estimates.groups[service_or_group_index].losses;
    return kind == Kind::lost_writes ? losses.missed_lost_writes : losses.missed_data_losses;
  }

  void set_unsampled_impact(Estimates& estimates, double amount) const {
    if (kind == Kind::downtime)
      estimates.services[service_or_group_index].unsampled_unavailability = amount;
    if (kind == Kind::failed_requests)
      estimates.services[service_or_group_index].unsampled_failed_requests_per_year = amount;
    if (kind == Kind::lost_writes)
      estimates.groups[service_or_group_index].losses->unsampled_lost_writes_per_year = amount;
    if (kind == Kind::data_losses)
      estimates.groups[service_or_group_index].losses->unsampled_data_losses_per_year = amount;
  }

  /// Adds a warning, unless the same service or group already has one for the same causes.
  void add_warning(Estimates& estimates, SamplingWarning warning) const {
    std::vector<SamplingWarning>& warnings =
        is_service_metric() ? estimates.services[service_or_group_index].warnings
                            : estimates.groups[service_or_group_index].losses->warnings;
    warning.measure_key = measure_key();
    if (std::ranges::count(warnings, warning.causes, &SamplingWarning::causes) == 0)
      warnings.push_back(std::move(warning));
  }
};
using RelatedMetrics = std::vector<DowntimeOrLossMetric>;

/// Returns the metrics of each service with its request classes, and the losses of each group.
std::vector<RelatedMetrics> group_related_metrics(const System& system, const Campaign& campaign,
                                                  const RunsSummary& summary,
                                                  const Estimates& plain);

}  // namespace nines
