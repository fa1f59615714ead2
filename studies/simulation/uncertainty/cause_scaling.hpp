// Predicts from the causes of one simulation how a service's downtime and failed requests change
// with failure rates and repair times. A cut set's downtime is proportional to the unavailability
// of each of its components. A delay, such as a failover, occurs as often as its triggers do.
#pragma once

#include <cstdint>
#include <vector>

#include "studies/simulation/estimate/estimates.hpp"

namespace nines {

/// Factors on the nominal values of one failure mode.
struct ModeFactors {
  double failure_rate = 1.0;
  double repair_time = 1.0;
};

/// Returns the mean failure rate of `mode` in a run, if its times to failure are multiplied by
/// `lifetime_factor`. With ageing, the rate is not inversely proportional to that.
double failure_rate_in_run(const Model& model, const Campaign& campaign, FailureModeId mode,
                           double lifetime_factor = 1.0);

class CauseScaling {
 public:
  /// `service` needs `EstimateDetail::with_causes`. If `of_requests`, the prediction is of its
  /// failed requests, and otherwise of its downtime.
  CauseScaling(const Model& model, const Campaign& campaign, const ServiceEstimates& service);

  /// Returns the prediction divided by the nominal result. `factors` is by `FailureModeId`.
  double ratio(const std::vector<ModeFactors>& factors) const;

 private:
  struct Mode {
    std::uint32_t component;
    double failures_per_s, repair_s, restart_s;
    double trigger_share = 0.0;  ///< of the result; proportional to `failures_per_s`
  };
  struct CutSetShare {
    std::vector<std::uint32_t> components;
    double share;
  };
  std::vector<double> downtime_per_uptime(const std::vector<ModeFactors>& factors) const;
  void add_cut_sets(const Model& model, const ServiceEstimates& service);
  std::vector<double> trigger_shares_of_cut_sets() const;
  void add_triggers(std::vector<double> shares, double weight);

  std::size_t component_count_;
  std::vector<Mode> modes_;
  std::vector<double> nominal_downtime_per_uptime_;  ///< by component
  std::vector<CutSetShare> cut_sets_;
};

}  // namespace nines
