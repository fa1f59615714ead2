// Reviews keepalived pairs, and checks the failed requests against a closed form.
#include <gtest/gtest.h>

#include "studies/planning/review/review.hpp"
#include "tests/topologies/importing/keepalived/keepalived_helpers.hpp"

namespace nines::keepalived_test {
namespace {

constexpr double kCrashesPerYear = 365.0 / 180.0;
/// Each crash that keeps the address lasts for the whole repair of 5 min.
constexpr double kUndetectedCrashes_s = kCrashesPerYear * 300.0;
/// The host fails every 2 years. The standby takes over after 2.5 advertisements plus the skew.
constexpr double kHostFailovers_s = 0.5 * (2.5 + (256.0 - 110.0) / 256.0);

void expect_seconds(const Estimate& estimate, double exact_s) {
  const double half_width_s = (estimate.high - estimate.low) / 2.0;
  EXPECT_NEAR(estimate.value, exact_s, 2.5 * half_width_s);
  EXPECT_LT(half_width_s, 0.1 * exact_s);
}

TEST(KeepalivedReview, FindsTheScriptThatIsNeverRun) {
  const Review review =
      review_configuration(import_pair("", kTracksScript, script("interval 2")), {.workers = {1}});
  expect_seconds(review.entries.at(0).failed_s, kUndetectedCrashes_s + kHostFailovers_s);
  const ReviewedChange& best = review.changes.at(0);
  EXPECT_EQ(best.change.id, "script-defined-too-late");
  EXPECT_EQ(best.verdict, ChangeVerdict::advised);
  EXPECT_EQ(best.change.locations.at(0).line, 12U);
  // A crash then lasts for half a script interval plus the skew.
  expect_seconds(best.saved_s.at(0),
                 kUndetectedCrashes_s - kCrashesPerYear * (1.0 + (256.0 - 110.0) / 256.0));
  EXPECT_LT(review.entries[0].failed_with_changes_s.value().value, 60.0);
}

TEST(KeepalivedReview, AWeightThatOnlyTiesIsAsBadAsNoScript) {
  const Review review = review_configuration(import_pair(script("weight 10")), {.workers = {1}});
  expect_seconds(review.entries.at(0).failed_s, kUndetectedCrashes_s + kHostFailovers_s);
  EXPECT_EQ(review.changes.at(0).verdict, ChangeVerdict::advised);
}

}  // namespace
}  // namespace nines::keepalived_test
