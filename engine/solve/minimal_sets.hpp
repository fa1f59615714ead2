// Finds the minimal cut sets and minimal path sets of a monotone structure function.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace nines {

/// Element indices in ascending order.
using ElementSet = std::vector<std::uint32_t>;
/// Orders sets by size, then lexicographically.
bool is_smaller_set(const ElementSet& a, const ElementSet& b);

/// A structure function: returns whether the system is available, given which elements are up.
using IsAvailableFn = std::function<bool(const std::vector<std::uint8_t>& up)>;

/// Blocks of elements, such as a server with its links, any two of which can be swapped without
/// changing the structure function. The i-th elements of all blocks correspond.
using SymmetricBlocks = std::vector<ElementSet>;

struct MinimalCutOrPathSets {
  std::vector<ElementSet> sets;  ///< sorted by size, then lexicographically
  bool is_complete = true;       ///< false if sets beyond `max_order` or `max_sets` may exist
  std::size_t max_size_fully_searched = 0;
  bool is_truncated = false;     ///< `max_sets` was reached, so larger sets than that are missing
  bool was_interrupted = false;  ///< the structure function threw `Interrupted`
};

/// Returns the minimal cut sets of at most `max_order` elements, stopping at `max_sets`. A cut set
/// hits every path set, so the search extends a candidate by each element of a surviving path
/// (Reiter, "A theory of diagnosis from first principles", Artificial Intelligence 32, 1987). Small
/// sets come first, so if `is_available` throws `Interrupted`, the finished orders are complete.
/// Only one of several symmetric candidates is searched, so 95-out-of-100 is as fast as 2-out-of-3.
MinimalCutOrPathSets find_minimal_cuts(std::size_t element_count, const IsAvailableFn& is_available,
                                       std::size_t max_order, std::size_t max_sets = 100'000,
                                       const std::vector<SymmetricBlocks>& symmetries = {});

/// True if the system has no minimal cut sets other than `cuts`: it is available whenever a minimal
/// hitting set of `cuts` is up. Returns false if there are too many hitting sets to check.
bool is_cut_set_list_complete(std::size_t element_count, const IsAvailableFn& is_available,
                              std::vector<ElementSet> cuts);

/// Returns the minimal path sets, which are the minimal cut sets of the dual structure function.
MinimalCutOrPathSets find_minimal_paths(std::size_t element_count,
                                        const IsAvailableFn& is_available, std::size_t max_order,
                                        std::size_t max_sets = 100'000,
                                        const std::vector<SymmetricBlocks>& symmetries = {});

/// Returns the probability that all elements of at least one set are down, assuming independence.
/// Uses Shannon decomposition on the most frequent element, with memoisation.
double probability_of_any_cut(const std::vector<ElementSet>& sets,
                              const std::vector<double>& down_probability);

}  // namespace nines
