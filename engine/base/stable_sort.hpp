// A stable sort that is compiled once. Each use of std::stable_sort would add 6 kB of code.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <iterator>
#include <utility>
#include <vector>

namespace nines {

/// Says whether the item at position `a` belongs before the one at `b`.
using PositionLess = bool (*)(const void* context, std::size_t a, std::size_t b);

/// Returns `swaps` such that swapping items i and `swaps[i]`, for each i in turn, sorts stably.
std::vector<std::size_t> swaps_for_stable_sort(std::size_t size, PositionLess less,
                                               const void* context);

/// Does what std::ranges::stable_sort does, for a list with random access.
template <class List, class Less = std::less<>, class Projection = std::identity>
void sort_stably(List&& list, Less less = {}, Projection projection = {}) {
  if (std::size(list) < 2) return;
  const auto is_before = [&](std::size_t a, std::size_t b) -> bool {
    return less(std::invoke(projection, list[a]), std::invoke(projection, list[b]));
  };
  const PositionLess call = [](const void* context, std::size_t a, std::size_t b) {
    return (*static_cast<decltype(is_before)*>(context))(a, b);
  };
  std::size_t i = 0;
  for (const std::size_t other : swaps_for_stable_sort(std::size(list), call, &is_before)) {
    if (other != i) std::swap(list[i], list[other]);
    ++i;
  }
}

/// Does what std::stable_partition does: returns an iterator to the first item that is not leading.
template <class List, class Predicate>
auto partition_stably(List& list, Predicate is_leading) {
  sort_stably(list, std::greater<bool>(), is_leading);
  return std::partition_point(list.begin(), list.end(), is_leading);
}

}  // namespace nines
