// Simulates imported Terraform plans, and checks their failed requests against closed forms.
#include <algorithm>
#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "studies/planning/review/review.hpp"
#include "tests/topologies/importing/terraform/terraform_plans.hpp"

namespace nines::terraform_test {
namespace {

// Minutes of outage a year with the default failure rates. Outages rarely overlap, so they add up.
constexpr double kRegionMin = 240.0 / 35.0;
constexpr double kZoneOutages = 1.0 / 4.0;
constexpr double kHostOutages = 1.0 / 6.4;
constexpr double kCrashes = 365.0 / 90.0;
constexpr double kHangs = 365.0 / 180.0;

/// Reviews only the change `id`.
Review review_one_change(const TestPlan& plan, const std::string& id) {
  ImportResult imported = import_json(plan.state());
  std::erase_if(imported.candidate_changes, [&](const CandidateChange& it) { return it.id != id; });
  if (imported.candidate_changes.empty()) throw std::out_of_range(id);
  return review_configuration(imported, {.seed = 7, .workers = {1}});
}

/// Expects `exact_min` within five standard errors, each of which is at most 4 % of it.
void expect_closed_form(const Estimate& estimate_s, double exact_min) {
  const double standard_error_min = (estimate_s.high - estimate_s.low) / 60.0 / (2 * 1.96);
  EXPECT_NEAR(estimate_s.value / 60.0, exact_min, 5 * standard_error_min);
  EXPECT_LT(standard_error_min, 0.04 * exact_min);
}

TEST(TerraformReview, MultiAzTurnsOutagesOfZoneAndHostIntoFailovers) {
  TestPlan plan;
  plan.add("aws_db_instance.orders", R"({"availability_zone": "eu-north-1a"})");
  const Review review = review_one_change(plan, "multi-az");
  const double outages_min = kZoneOutages * 180.0 + kHostOutages * 15.0;
  expect_closed_form(review.entries.front().failed_s, kRegionMin + outages_min);
  expect_closed_form(review.changes.front().saved_s.front(),
                     outages_min - (kZoneOutages + kHostOutages) * 1.5);
  EXPECT_EQ(review.changes.front().verdict, ChangeVerdict::advised);
}

TEST(TerraformReview, AGroupOfOneReplacesALostInstanceButNotAHungOne) {
  const TestPlan plan = running_shop()
                            .remove("aws_db_instance.orders")
                            .set("aws_autoscaling_group.web",
                                 R"({"desired_capacity": 1, "health_check_type": "EC2"})");
  const Review review = review_one_change(plan, "second-server");
  constexpr double kReplacementMin = 2.0 + 2.5;
  expect_closed_form(review.entries.front().failed_s,
                     kRegionMin + (kZoneOutages + kHostOutages) * kReplacementMin + kCrashes * 1.0 +
                         kHangs * 30.0);
  EXPECT_EQ(review.changes.front().verdict, ChangeVerdict::advised);
}

}  // namespace
}  // namespace nines::terraform_test
