// What the assumptions of a topology hide: its figures as written, and with typical values.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "topologies/assumptions/assumptions.hpp"

namespace nines {

struct TypicalFigure {
  double as_written = 0.0;
  double typical = 0.0;

  double growth() const { return typical - as_written; }
  /// True if the figure grows by more than the default precision of a run, and by `least`.
  bool has_grown_by(double least) const { return growth() > 0.1 * as_written && growth() > least; }
};

/// All figures are per year.
struct TypicalServiceFigures {
  std::string service;
  TypicalFigure downtime_s;
  TypicalFigure failed_request_time_s;  ///< see `failed_request_time_per_year_s`
  TypicalFigure lost_writes;
  TypicalFigure write_loss_events;
  double requests_per_s = 0.0;  ///< of the workload as written

  bool has_more_downtime() const { return downtime_s.has_grown_by(1.0); }
  bool fails_more_requests() const { return failed_request_time_s.has_grown_by(1.0); }
  bool has_more_outages() const { return has_more_downtime() || fails_more_requests(); }
  bool loses_more_writes() const {
    return lost_writes.has_grown_by(0.0) || write_loss_events.has_grown_by(0.0);
  }
};

struct CheckedAssumption : Assumption {
  // True if it is behind a notable share of the growth, however small that is.
  bool hides_outages = false;  ///< of downtime or failed requests
  bool hides_losses = false;
  bool is_quoted = false;  ///< its typical values are among those of `quoted_services`
};

struct AssumptionEffects {
  std::vector<CheckedAssumption> assumptions;  ///< by decreasing effect on downtime
  /// The top-level services; empty if no assumption has typical values, or no run finished.
  std::vector<TypicalServiceFigures> services = {};
  std::uint64_t runs = 0;
  /// The same with only the typical values that explain a notable growth; empty without one.
  std::vector<TypicalServiceFigures> quoted_services = {};

  bool are_unchecked() const {
    return runs == 0 && std::ranges::any_of(assumptions, &Assumption::has_typical_values);
  }
  bool are_unchecked_for(const Objective& objective) const {
    return runs == 0 && std::ranges::any_of(assumptions, [&](const Assumption& a) {
             return a.needs_check_for(objective);
           });
  }
};

}  // namespace nines
