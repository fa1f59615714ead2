// First failure: some runs are given a failure that few runs would see, and count by its odds.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "studies/copies/choices.hpp"

namespace nines {

class FirstFailure {
 public:
  FirstFailure(const Model& model, const FailureSets& sets, Simulator& run, double horizon_s);

  /// Whether any mode is so rare.
  bool has_any() const { return !rare_.empty(); }
  /// To be called when the count of a run begins. Returns the weight of the run.
  double force(std::uint64_t address);

 private:
  FailureChoices choices_;
  double horizon_s_;
  std::vector<std::pair<const FailureMode*, double>> rare_;  ///< each with its share of the choices
  double natural_ = 1.0;  ///< share of the runs that are left as they are
};

}  // namespace nines
