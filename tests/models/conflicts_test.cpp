// Multi-primary: what is written on both sides of a partition, and what of it is lost.
#include <cmath>

#include <fmt/format.h>

#include "studies/exact/exact.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/models/copies.hpp"
#include "tests/models/runs.hpp"

namespace nines::test::conflicts_test {
namespace {

/// A site with an application each; `both`: users at the second site, too.
std::string two_sites(const std::string& faults, bool both, const std::string& failures = {}) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  r-[1..2]: {{kind: router}}\n"
      "  db-[1..2]: {{kind: node{}}}\n"
      "links:\n"
      "  u-1: {{between: [users, r-1]}}\n"
      "{}"
      "  trunk: {{between: [r-1, r-2]{}}}\n"
      "  l-1: {{between: [r-1, db-1]}}\n"
      "  l-2: {{between: [r-2, db-2]}}\n"
      "groups: {{db: {{policy: multi_primary, members: db-*, replication: {{conflicts: 5 %}}}}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{reads: 90/s, writes: 10/s}}}}}}\n"
      "{}",
      failures, both ? "  u-2: {between: [users, r-2]}\n" : "",
      failures.empty() ? "" : ", failures: {cut: {mttf: 100h, mttr: 3h}}",
      faults.empty() ? std::string() : "faults:\n" + faults);
}

TEST(MultiPrimary, AShareOfWhatIsWrittenApartConflicts) {
  const Story cut = story(two_sites(fault("trunk", 100, 200), true));
  ASSERT_EQ(cut.amounts.size(), 1U);
  EXPECT_EQ(cut.at_s[0], 300.0);
  EXPECT_NEAR(cut.amounts[0], 0.05 * 200.0 * 10.0, 1e-9);
}

TEST(MultiPrimary, NothingConflictsWhereOneSideTakesNoWrites) {
  EXPECT_TRUE(story(two_sites(fault("trunk", 100, 200), false)).amounts.empty());
  EXPECT_TRUE(story(two_sites(fault("db-1", 100, 200), true)).amounts.empty());
}

TEST(MultiPrimary, AMemberOutOfViewTakesNoWrites) {
  // It is back, but not seen yet, when its stream fails.
  std::string text = two_sites(fault("db-2", 100, 50) + fault("trunk", 160, 100), true);
  text.replace(text.find("replication: {conflicts"), 0,
               "detection: {delay: {down: 1s, up: 200s}}, ");
  EXPECT_TRUE(story(text).amounts.empty());
}

TEST(MultiPrimary, ConflictsComeToLightWhenBothAreBack) {
  // One goes down apart and returns after the cut: its writes are told then.
  const Story late = story(two_sites(fault("trunk", 100, 200) + fault("db-2", 150, 400), true));
  ASSERT_EQ(late.amounts.size(), 1U);
  EXPECT_EQ(late.at_s[0], 550.0);
  EXPECT_NEAR(late.amounts[0], 0.05 * 50.0 * 10.0, 1e-9);
}

TEST(MultiPrimary, SimulationAndChainAgree) {
  const std::string text = two_sites("", true, ", failures: {crash: {mttf: 80h, mttr: 4h}}");
  const auto system = compile(topology_of(text), Laws::memoryless);
  const Exact exact = solve(*system, {});
  // Apart: the cut is there and both are up, independently; of each write then 5 % are lost.
  const double apart = 3.0 / 103.0 * std::pow(80.0 / 84.0, 2);
  EXPECT_NEAR(*exact.groups[0].lost_writes_per_s / (0.05 * 10.0 * apart), 1.0, 1e-9);
  Campaign campaign = runs_of(20'000 * kHour_s, 300);
  campaign.confidence = 0.9999;
  const Estimates ours = estimate(*system, campaign, run_campaign(*system, campaign));
  expect_holds(ours.groups[0].losses->lost_writes_per_year, 0.05 * 10.0 * apart * kYear_s, 0.1);
}

}  // namespace
}  // namespace nines::test::conflicts_test
