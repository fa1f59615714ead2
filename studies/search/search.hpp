// Searches the changes of a topology for the cheapest design that meets its objectives.
//
// Start here. The search is a heuristic, and only nominates finalists: `PlanScheduler` chooses
// among them. docs/methods/design-search.md describes the method.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <vector>

#include "studies/search/design_options.hpp"
#include "studies/study/definition/study.hpp"

namespace nines {

struct DesignSearchOptions {
  std::optional<PurchaseStudyRequest> request = {};  ///< nullopt: try every change
  std::uint64_t seed = 1;
  bool samples_rare_events = true;
  unsigned threads = 0;  ///< 0: all usable cores; the result does not depend on it
  const std::atomic<bool>* interrupted = nullptr;
  std::function<void(std::size_t simulated_designs)> progress = {};
};

/// Returns a study of the finalists. `file` must be valid but for empty failure domains. Throws
/// `DesignOptionError`, and as the constructor of `PlanScheduler` does.
LoadedStudy search_designs(const LoadResult& file, DesignSearchOptions options);

}  // namespace nines
