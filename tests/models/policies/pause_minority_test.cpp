// Tests the pause-minority policy against closed forms that follow from the order in which members
// time out on each other.
#include <fmt/format.h>

#include "tests/models/campaigns.hpp"

namespace nines::test::pause_minority_test {
namespace {

/// Returns three sites with `a`, `b` and `c` members, a switch each, and a WAN link for each pair.
std::string three_sites_yaml(int a, int b, int c, int need, const std::string& faults) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  line-[1..3]: {{kind: wan}}\n"
      "  a-[1..{}]: {{kind: node}}\n"
      "  b-[1..{}]: {{kind: node}}\n"
      "  c-[1..{}]: {{kind: node}}\n"
      "  lan-[1..3]: {{kind: switch}}\n"
      "links:\n"
      "  in-a: {{between: [users, a-*]}}\n"
      "  in-b: {{between: [users, b-*]}}\n"
      "  in-c: {{between: [users, c-*]}}\n"
      "  la: {{between: [lan-1, a-*]}}\n"
      "  lb: {{between: [lan-2, b-*]}}\n"
      "  lc: {{between: [lan-3, c-*]}}\n"
      "  a1: {{between: [line-1, a-*]}}\n"
      "  b1: {{between: [line-1, b-*]}}\n"
      "  a2: {{between: [line-2, a-*]}}\n"
      "  c2: {{between: [line-2, c-*]}}\n"
      "  b3: {{between: [line-3, b-*]}}\n"
      "  c3: {{between: [line-3, c-*]}}\n"
      "groups: {{mq: {{policy: pause_minority, members: [a-*, b-*, c-*], need: {}}}}}\n"
      "services: {{queue: {{from: users, through: mq}}}}\n"
      "faults: [{}]\n",
      a, b, c, need, faults);
}
const char* const kLinkCutBetweenAAndB = "{at: 10min, component: line-1, for: 30min}";

SimulatedTopology simulate_4000_years(const std::string& text) {
  Campaign campaign = fixed_runs(kYear_s, 4000);
  campaign.confidence = 0.9999;
  return run_topology(text, campaign);
}

const Estimate& pauses_per_year(const SimulatedTopology& result) {
  const std::vector<MeasureEstimate>& measures = result.estimates.groups.front().extra_measures;
  EXPECT_EQ(measures.front().measure->key, "pauses_per_year");
  return measures.front().estimate;
}

/// Returns the mean number of pauses when the link between `a` and `b` running members is cut. All
/// timeouts have the same distribution, and the first member to time out on a running peer pauses.
double expected_pauses(int a, int b) {
  return a == 0 || b == 0 ? 0.0
                          : 1.0 + 0.5 * expected_pauses(a - 1, b) + 0.5 * expected_pauses(a, b - 1);
}

TEST(PauseMinority, PausesOneSideOfACutLink) {
  for (const auto& [a, b, c] : {std::array{1, 1, 1}, std::array{2, 1, 2}, std::array{3, 2, 2}}) {
    const SimulatedTopology result =
        simulate_4000_years(three_sites_yaml(a, b, c, 1, kLinkCutBetweenAAndB));
    const Estimate& estimated = pauses_per_year(result);
    EXPECT_LE(estimated.low, expected_pauses(a, b));
    EXPECT_GE(estimated.high, expected_pauses(a, b));
    EXPECT_EQ(result.service().unavailability.value, 0.0) << "at least one member always serves";
  }
}

TEST(PauseMinority, StaysPausedUntilAPartialPartitionHeals) {
  // Both timeouts are uniform on [45 s, 75 s], so the first member pauses after 55 s on average. It
  // stays paused until the link is restored.
  const SimulatedTopology result =
      simulate_4000_years(three_sites_yaml(1, 1, 1, 3, kLinkCutBetweenAAndB));
  const Estimate& down_s = result.service().downtime_per_year_s;
  EXPECT_LE(down_s.low, 1800.0 - 55.0);
  EXPECT_GE(down_s.high, 1800.0 - 55.0);
  EXPECT_LT(down_s.high - down_s.low, 2.0);
}

TEST(PauseMinority, PausesMembersThatSeeHalfOfTheGroupOrLess) {
  // Site a is isolated: its two members pause, and the other three keep serving.
  const std::string isolate_site_a =
      "{at: 10min, component: line-1, for: 30min}, {at: 10min, component: line-2, for: 30min}";
  const SimulatedTopology five_members =
      simulate_4000_years(three_sites_yaml(2, 2, 1, 3, isolate_site_a));
  EXPECT_EQ(pauses_per_year(five_members).value, 2.0);
  EXPECT_EQ(five_members.service().unavailability.value, 0.0);
  // With four members split evenly, all pause.
  const SimulatedTopology four_members =
      simulate_4000_years(three_sites_yaml(2, 1, 1, 1, isolate_site_a));
  EXPECT_EQ(pauses_per_year(four_members).value, 4.0);
  EXPECT_EQ(four_members.service().outages_per_year.value, 1.0);
}

TEST(PauseMinority, CrashesPauseOnlyTheSurvivorAndBriefPartitionsPauseNoMember) {
  const std::string two_crashes =
      "{at: 10min, component: a-1, effect: crash, for: 10min}, "
      "{at: 10min, component: b-1, effect: crash, for: 10min}";
  EXPECT_EQ(pauses_per_year(simulate_4000_years(three_sites_yaml(1, 1, 1, 1, two_crashes))).value,
            1.0)
      << "the only survivor of three pauses immediately";
  const std::string brief_link_cut = "{at: 10min, component: line-1, for: 40s}";
  EXPECT_EQ(
      pauses_per_year(simulate_4000_years(three_sites_yaml(1, 1, 1, 1, brief_link_cut))).value,
      0.0);
}

}  // namespace
}  // namespace nines::test::pause_minority_test
