// What keeps a service down, from moment to moment: blame by set.
#pragma once

#include <map>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/measures/cuts.hpp"

namespace nines {

/// Of one service, through its outages: the minimal cuts of the moment share the time evenly.
class KeptDown {
 public:
  using Times = std::map<CutSet, double>;

  /// An outage begins, or is counted from now on.
  void begin(double t_s);
  /// What is down may have changed. `seen` is of the run, and `weight` what its time counts.
  void look(Cuts& cuts, std::size_t service, const Moment& moment, Times& seen,
            double weight = 1.0);
  /// Adds what has been until now.
  void settle(double t_s, Times& seen, double weight = 1.0);

 private:
  CutSet down_;              ///< components of the support that are down
  std::vector<bool> flags_;  ///< as Cuts tells them
  std::vector<CutSet> cuts_;
  std::size_t changes_ = 0;   ///< how often others have kept it down
  bool any_of_many_ = false;  ///< nearly each time a new one: they are no longer told apart
  double began_s_ = 0.0;
  double since_s_ = 0.0;
};

}  // namespace nines
