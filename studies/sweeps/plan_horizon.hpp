// Chooses the simulated time of each run in `nines plan`, which is the same for all designs.
#pragma once

#include "studies/sweeps/definition/study.hpp"

namespace nines {

/// The horizon is the asset lifetime if the first year is untypical or anything has a purchase
/// price, and one year otherwise. A one-off event, such as a sale, is meant to occur once a year,
/// so it keeps the horizon at one year unless the years differ.
class PlanHorizon {
 public:
  void update_from_design(const Topology& topology);
  /// Sets the length of a run explicitly, instead of deriving it from the designs.
  void set_length(double length_s) { explicit_length_s_ = length_s; }

  double length_s() const;
  bool spans_asset_lifetime() const {
    return !explicit_length_s_ && (varies_by_year_ || (has_capital_cost_ && !has_one_off_event_));
  }
  /// True if the years of a run differ; see `YearlyChange`.
  bool varies_by_year() const { return varies_by_year_; }
  /// True if an event occurs at one fixed time and a run is longer than a year.
  bool has_one_off_event_in_multi_year_run() const {
    return has_one_off_event_ && length_s() > kYear_s;
  }

 private:
  std::optional<double> explicit_length_s_;
  double max_asset_lifetime_s_ = 0.0;  ///< the longest asset lifetime of any design
  bool varies_by_year_ = false;
  bool has_capital_cost_ = false;
  bool has_one_off_event_ = false;
};

}  // namespace nines
