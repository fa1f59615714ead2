// Bounds the outages that are too rare for the runs of a review: those from rare faults, such as
// the loss of a region, and from any two faults at once. It assumes the worst case, in which each
// of them fails all requests for as long as it lasts.
#pragma once

#include <cstdint>
#include <vector>

#include "studies/rare_events/estimates/worst_case_impact.hpp"
#include "topologies/loading/lazily_compiled.hpp"

namespace nines {

class UnseenOutageBound {
 public:
  UnseenOutageBound() = default;
  UnseenOutageBound(const System& system, const Campaign& campaign);

  /// Returns how many seconds such outages can add to the mean of a run, given `runs` runs.
  double per_run_s(std::uint64_t runs, double confidence) const;

 private:
  std::vector<UnsampledSourceWorstCase> faults_;
  std::vector<UnsampledSourceWorstCase> overlaps_;
};

}  // namespace nines
