// SLO windows: splits each run into consecutive windows, such as 30 days, and counts the windows in
// which a service breached its error budget.
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "engine/statistics/quantile_sketch.hpp"
#include "models/measures/objectives.hpp"
#include "models/measures/service_hours.hpp"

namespace nines {

/// Returns the number of whole windows in a run. Time after the last one belongs to no window.
std::size_t whole_window_count(double horizon_s, double window_s);

class SloWindows {
 public:
  /// `service_hours` may be null: all hours count.
  SloWindows(double window_s, std::vector<ServiceObjectives> services,
             std::shared_ptr<const ServiceHours> service_hours);

  /// Clears the previous run. The first window begins at `start_s`.
  void start_run(double start_s);
  void add_outage(std::size_t service, double from_s, double to_s, double share_down = 1.0);
  void add_requests(std::size_t service, double from_s, double to_s, double offered_per_s,
                    double failed_per_s);

  struct BreachCount {
    std::size_t service = 0;  ///< 0 for a kind that covers all services
    ViolationKind kind = ViolationKind::availability;
    std::size_t windows = 0;
  };
  /// Returns the non-zero counts of breaches among the windows from `first` to before `end`.
  std::vector<BreachCount> count_breaches(std::size_t first, std::size_t end) const;
  /// Adds the downtime of each of the first windows in which `service` had any.
  void add_downtimes_to(QuantileSketch& downtimes_s, std::size_t service,
                        std::size_t window_count) const;

 private:
  struct WindowTotals {
    double downtime_s = 0.0;  ///< within the service hours
    double offered = 0.0;
    double failed = 0.0;
  };

  /// Calls `add(totals, from_s, to_s)` for each window's part of the interval.
  template <class Add>
  void split_over_windows(std::size_t service, double from_s, double to_s, Add add);
  double window_start_s(std::size_t window) const;
  double counted_time_s(double from_s, double to_s) const;

  double window_s_;
  double start_s_ = 0.0;
  std::vector<ServiceObjectives> services_;
  std::shared_ptr<const ServiceHours> service_hours_;
  std::vector<std::vector<WindowTotals>> totals_;  ///< by service, then by window
};

}  // namespace nines
