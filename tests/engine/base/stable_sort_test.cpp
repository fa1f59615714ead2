// Compares `sort_stably` with the standard library.
#include "engine/base/stable_sort.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "engine/base/hash.hpp"

namespace nines::stable_sort_test {
namespace {

TEST(StableSort, MatchesTheStandardLibrary) {
  using Item = std::pair<std::uint64_t, std::string>;
  for (std::uint64_t size = 0; size < 70; ++size) {
    std::vector<Item> items;
    for (std::uint64_t i = 0; i < size; ++i)
      items.emplace_back(hash_mix(size, i) % 7, std::to_string(i));
    std::vector<Item> expected = items;
    std::ranges::stable_sort(expected, std::greater<>(), &Item::first);
    sort_stably(items, std::greater<>(), &Item::first);
    ASSERT_EQ(items, expected) << size;
  }
}

}  // namespace
}  // namespace nines::stable_sort_test
