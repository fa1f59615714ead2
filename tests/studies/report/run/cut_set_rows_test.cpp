// Tests that a rule replaces cut sets only if it describes exactly those.
#include "studies/report/run/cut_set_rows.hpp"

#include <gtest/gtest.h>

namespace nines::report::cut_set_rows_test {
namespace {

using Texts = std::vector<std::string>;

Texts texts_of(const std::vector<ElementSet>& sets, std::size_t max_rows) {
  Texts texts;
  for (const CutSetRow& row : cut_set_rows(Localiser(Language::english), sets,
                                           {"host-1", "host-2", "host-3", "lb"}, max_rows))
    texts.push_back(row.text);
  return texts;
}

TEST(CutSetRows, StateARuleForAllCombinations) {
  EXPECT_EQ(texts_of({{3}, {0, 1}, {0, 2}, {1, 2}}, 3), (Texts{"lb", "any 2 of the 3 host-*"}));
  EXPECT_EQ(texts_of({{0, 3}, {1, 3}, {2, 3}}, 2), Texts{"any 1 of the 3 host-* + lb"});
}

TEST(CutSetRows, ListTheSetsIfOneIsMissingOrIfTheyFit) {
  EXPECT_EQ(texts_of({{0, 1}, {0, 2}}, 1), (Texts{"host-1 + host-2", "host-1 + host-3"}));
  EXPECT_EQ(texts_of({{0, 1}, {0, 2}, {1, 2}}, 3).size(), 3U);
}

}  // namespace
}  // namespace nines::report::cut_set_rows_test
