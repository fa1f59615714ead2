// PlanHorizon: how long the runs of a plan last, the same for all of its designs.
#pragma once

#include "studies/study/study.hpp"

namespace nines {

/// A plan simulates the lifetime of what is bought if a load grows, a component ages or anything is
/// bought; else a year. What comes at one stated time, such as a sale, is meant for a year: where
/// nothing grows or ages, it keeps the runs at a year.
class PlanHorizon {
 public:
  /// Looks at one of the designs.
  void consider(const Topology& topology);
  /// The study says how long.
  void set(double length_s) { stated_s_ = length_s; }

  double length_s() const;
  bool is_lifetime() const { return !stated_s_ && (changes_ || (buys_ && !once_)); }
  /// Whether the years of a run differ: a load grows, or a component ages.
  bool changes() const { return changes_; }
  /// Something comes at one stated time, and a run is longer than a year.
  bool has_once() const { return once_ && length_s() > kYear_s; }
  /// Years of a run, or parts that are a little longer than a year; 1 if the run is shorter.
  double parts() const;

 private:
  std::optional<double> stated_s_;
  double lifetime_s_ = 0.0;  ///< the longest
  bool changes_ = false;     ///< a load grows, or a component ages
  bool buys_ = false;
  bool once_ = false;
};

}  // namespace nines
