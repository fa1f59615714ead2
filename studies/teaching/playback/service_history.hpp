// What the users of a service experience in one run: its rates and recovery phases over time.
#pragma once

#include <vector>

#include "models/compiled/cause.hpp"

namespace nines {

/// A stretch of time in which nothing changes for a service. It lasts until the next one starts.
struct ServicePeriod {
  double start_s = 0.0;
  double offered_per_s = 1.0;  ///< 1 without a workload, so that requests count seconds
  double failed_share = 0.0;
  bool is_available = true;
  DowntimePhase phase = DowntimePhase::none;
  // Totals of the run, up to and including `start_s`.
  double interrupted_requests = 0.0;  ///< those that were in flight when their server stopped
  double lost_writes = 0.0;           ///< in all groups

  bool is_calm() const { return failed_share == 0 && is_available && phase == DowntimePhase::none; }
  bool operator==(const ServicePeriod&) const = default;
};

struct ServiceHarm {
  double failed_requests = 0.0;
  double lost_writes = 0.0;
  double failing_s = 0.0;  ///< time in which some requests failed
  double outage_s = 0.0;   ///< time in which the service was unavailable
};

class ServiceHistory {
 public:
  /// `period` must not start before the latest one, which it replaces if they start together.
  void record(const ServicePeriod& period);
  void discard_after(double t_s);

  const std::vector<ServicePeriod>& periods() const { return periods_; }
  /// Returns the index of the period that includes `t_s`.
  std::size_t index_at(double t_s) const;
  const ServicePeriod& at(double t_s) const { return periods_[index_at(t_s)]; }
  /// Includes what happened at both of these instants.
  ServiceHarm harm_between(double from_s, double to_s) const;

 private:
  std::vector<ServicePeriod> periods_;
};

}  // namespace nines
