#include "engine/base/stable_sort.hpp"

#include <algorithm>
#include <numeric>

namespace nines {

std::vector<std::size_t> swaps_for_stable_sort(std::size_t size, PositionLess less,
                                               const void* context) {
  // Items are named by their original positions.
  std::vector<std::size_t> item_at(size);
  std::iota(item_at.begin(), item_at.end(), std::size_t{0});
  std::vector<std::size_t> position_of = item_at;
  std::vector<std::size_t> sorted = item_at;
  // Not std::stable_sort: Clang 19 reports a deprecated call in that of libstdc++ 12.
  std::vector<std::size_t> merged(size);
  for (std::size_t width = 1; width < size; width *= 2, sorted.swap(merged)) {
    const auto at = [&](std::size_t i) { return sorted.data() + std::min(i, size); };
    for (std::size_t i = 0; i < size; i += 2 * width) {
      std::merge(at(i), at(i + width), at(i + width), at(i + 2 * width), &merged[i],
                 [&](std::size_t a, std::size_t b) { return less(context, a, b); });
    }
  }
  std::vector<std::size_t> swaps(size);
  for (std::size_t i = 0; i < size; ++i) {
    swaps[i] = position_of[sorted[i]];
    item_at[swaps[i]] = item_at[i];
    position_of[item_at[i]] = swaps[i];
  }
  return swaps;
}

}  // namespace nines
