// Tests the formats that charts and the GUI share with the command line.
#include "studies/report/format/quantities.hpp"

#include <gtest/gtest.h>

namespace nines::report::quantities_test {
namespace {

const Localiser kEnglish(Language::english);
const Localiser kKorean(Language::korean);

TEST(Quantities, PercentagesNearOneHundredKeepEnoughDigits) {
  EXPECT_EQ(format_percent(kEnglish, 0.999712), "99.97120 %");
  EXPECT_EQ(format_percent(kEnglish, Estimate{0.999712, 0.999691, 0.999733}), "99.9712 % ± 0.0021");
  EXPECT_EQ(format_percent(kEnglish, Estimate{0.9999996, 0.999997, 1.0}),
            "99.99996 % (99.99970 to 100.00000)");
  EXPECT_EQ(format_percent(kKorean, Estimate{1.0, 0.9997, 1.0}), "100.000% (99.970~100.000)");
}

TEST(Quantities, KeepTheirSign) {
  EXPECT_EQ(format_value(kEnglish, -8.06, DisplayUnit::number), "−8.06");
  EXPECT_EQ(format_value(kEnglish, 1234567, DisplayUnit::number), "1,234,567");
  EXPECT_EQ(format_value(kEnglish, -1234567, DisplayUnit::number), "−1,234,567");
  EXPECT_EQ(format_value(kEnglish, -0.125, DisplayUnit::percent), "−12.5 %");
  EXPECT_EQ(format_value(kKorean, -90, DisplayUnit::duration), "−1분\u00a030초");
  EXPECT_EQ(format_tick(kKorean, -5400, DisplayUnit::duration), "−1.5시간");
}

TEST(Quantities, WholeSecondsHaveNoDecimal) {
  EXPECT_EQ(format_value(kKorean, 3, DisplayUnit::duration), "3초");
  EXPECT_EQ(format_value(kKorean, 3.2, DisplayUnit::duration), "3.2초");
  EXPECT_EQ(format_value(kKorean, 0.00105, DisplayUnit::duration), "1.05ms");
}

}  // namespace
}  // namespace nines::report::quantities_test
