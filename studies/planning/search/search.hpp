// Searches the changes of a topology for the cheapest design that meets its objectives.
//
// Start here. The search is a heuristic, and only nominates finalists: `PlanScheduler` chooses
// among them, as does the sensitivity analysis.
//  - Starts: today's design; all tiers spread evenly over each set of domains, with today's sizes
//    and with the smallest that survive the loss of a domain; and the smallest fix of each single
//    point of failure.
//  - Orders: hosts and disks that follow from a demand start with the cheapest orders that keep the
//    rules. After the other changes, dearer ones are tried in order of cost (order_ladder.hpp). A
//    file with open ranges or `choices` has no other changes.
//  - Descent: from the three best starts, the best change of one tier at a time.
//  - Exchanges: all changes of nearly the best designs, until a few seconds bring no gain.
//  - Finalists: today's design, up to six that may be the cheapest, and up to two on each side of
//    the trade-off between spending and downtime.
//
// If the best design is not shown to meet the objectives and another one is, the search is repeated
// with that requirement. If it has a single point of failure, a further search with half the budget
// forbids them. If it misses an RTO or RPO on a rare event, another search forbids that. A design
// gets 16 to 64 runs, then up to 2,500 years, then rare-event sampling, for as long as it may be
// the best.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/definition/study.hpp"

namespace nines {

struct DesignSearchOptions {
  std::uint64_t seed = 1;
  bool samples_rare_events = true;
  std::optional<double> horizon_s = {};  ///< nullopt: the planning horizon
  Workers workers = {};
  std::function<void(std::size_t simulated_designs)> progress = {};
};

/// The quotes or choices of a file have mistakes, or no order of them makes a working system.
struct UnplannableError : Error<std::runtime_error> {
  explicit UnplannableError(std::vector<Diagnostic> all)
      : Error(all.front().message), errors(std::move(all)) {}
  std::vector<Diagnostic> errors;
};

/// Returns a study of the finalists. `file` must be valid, but for empty failure domains or too
/// little room. Throws `UnplannableError`, and as the constructor of
/// `PlanScheduler` does.
LoadedStudy search_designs(const LoadResult& file, DesignSearchOptions options);

}  // namespace nines
