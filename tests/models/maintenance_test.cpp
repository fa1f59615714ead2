// What people do to parts: replaced before they fail, and repaired with mistakes (Barlow, Proschan,
// "Mathematical Theory of Reliability", 1965).
#include <cmath>

#include <fmt/format.h>

#include "tests/models/runs.hpp"

namespace nines::test::maintenance_test {
namespace {

constexpr double kDay_s = 24 * kHour_s;

std::string one(const std::string& wear, const std::string& more = "") {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  part: {kind: node, failures: {wear: {" +
         wear + "}}}\ngroups: {g: {policy: active_active, members: part" + more +
         "}}\nservices: {s: {from: users, through: g}}\n";
}

Answer ask_long(const std::string& text, std::uint64_t runs = effort(192U, 640U),
                double years = 3'000) {
  return ask(text, runs_of(years * kYear_s, runs));
}

/// Replaced at an age, or when it fails: the long-run shares of both over a cycle.
TEST(Replacement, ByAgeSavesWhatWearsOut) {
  const auto text = [](const std::string& replaced) {
    return one("time_to_failure: weibull(shape=2 mean=1000d), time_to_repair: 8h" + replaced);
  };
  expect_agrees(ask_long(text("")).service().unavailability, 3.3322e-4, "until it fails");
  const Answer aged = ask_long(text(", replaced: {after: 365d, takes: 1h}"));
  expect_agrees(aged.service().unavailability, 2.0027e-4, "replaced once a year");
  EXPECT_EQ(aged.service().by_origin.size(), 2);
}

/// Cost of a failure 5, of a replacement 1: best at 0.5107 times the scale.
TEST(Replacement, CostsLeastAtTheRightAge) {
  const double scale_d = 1000.0;
  const auto exact = [](double age) {  // in scales, per scale
    const double left = std::exp(-age * age);
    const double spent = 0.5 * std::sqrt(M_PI) * std::erf(age);
    return (1.0 * left + 5.0 * (1.0 - left)) / spent;
  };
  std::vector<double> costs;
  for (const double age : {0.3, 0.5107, 0.9}) {
    const std::string wear = fmt::format(
        "time_to_failure: weibull(shape=2 scale=1000d), time_to_repair: 1s, repair_cost: 5 USD, "
        "replaced: {{after: {}d, takes: 1s, cost: 1 USD}}",
        age * scale_d);
    const Estimate per_year = ask_long(one(wear)).estimates.costs->repairs;
    expect_agrees(per_year, exact(age) * kYear_s / (scale_d * kDay_s), "cost of repairs a year");
    costs.push_back(per_year.value);
  }
  EXPECT_TRUE(costs[1] < costs[0] && costs[1] < costs[2]);
}

/// All are replaced every T, whatever their age: M(T) fail meanwhile, by the renewal function of
/// lives with two exponential stages.
TEST(Replacement, InBlocksLetsAsManyFailAsTheRenewalFunctionSays) {
  const std::string text =
      one("time_to_failure: gamma(shape=2 scale=500d), time_to_repair: 1s, repair_cost: 1 USD") +
      "work: {renewal: {of: g, when: {every: 1500d}, takes: 1s, waits: false, renews: true}}\n";
  expect_agrees(ask_long(text).estimates.costs->repairs, 1.2506 * kYear_s / (1500 * kDay_s),
                "failures a year");
}

/// Repairs leave it as old as it was, and all is replaced every T: (T/scale)^k failures meanwhile,
/// and with a shape of 2 and failures five times as dear T is best at 0.4472 scales.
TEST(Replacement, AfterMinimalRepairsIsDueWhenTheyCostMore) {
  std::vector<double> costs;
  for (const double t : {0.3, 0.4472, 0.65}) {
    const std::string text =
        one("time_to_failure: weibull(shape=2 scale=1000d), time_to_repair: 1s, repair_cost: 5 "
            "USD, renews: false") +
        fmt::format(
            "work: {{renewal: {{of: g, when: {{every: {}d}}, takes: 1s, waits: false, "
            "renews: true}}}}\n",
            t * 1000);
    const Estimate repairs = ask_long(text, 64).estimates.costs->repairs;
    const double blocks = kYear_s / (t * 1000 * kDay_s);  // a year
    expect_agrees(repairs, 5 * t * t * blocks, "failures with minimal repairs");
    costs.push_back(repairs.value + blocks);
  }
  EXPECT_TRUE(costs[1] < costs[0] && costs[1] < costs[2]);
}

/// After each repair it is down again with probability p for a time m: a cycle of life, repair and,
/// at times, mistake.
TEST(Mistakes, ComeWithEachRepair) {
  const double life_s = 10 * kDay_s;
  const double repair_s = 60.0;
  const double by_mistake_s = 0.05 * 3600.0;
  const Answer answer = ask_long(
      one("mttf: 10d, time_to_repair: 1min", ", mistakes: {share: 5 %, takes: 1h}"), 64, 200);
  expect_agrees(answer.service().unavailability,
                (repair_s + by_mistake_s) / (life_s + repair_s + by_mistake_s), "with mistakes");
}

/// The same wrong configuration on all members: redundancy does not help.
TEST(Mistakes, StrikeAllMembersAlike) {
  const auto text = [](const std::string& strikes) {
    return "nines: 1\ncomponents:\n  users: {kind: client}\n  web-[1..3]: {kind: node, failures: "
           "{crash: {mttf: 30d, time_to_repair: 1min}}}\ngroups: {web: {policy: active_active, "
           "members: web-*, mistakes: {share: 2 %, takes: 1h, strikes: " +
           strikes + "}}}\nservices: {s: {from: users, through: web}}\n";
  };
  // Three members fail once in 30 days each.
  const double a_year = 3 * 365.25 / 30 * 0.02;
  const Answer all = ask_long(text("all"), 64);
  EXPECT_NEAR(all.service().outages_per_year.value, a_year, 0.01 * a_year);
  EXPECT_EQ(all.service().by_origin.front().names.front(), "people");
  EXPECT_GT(all.service().by_origin.front().share.value, 0.99);
  EXPECT_LT(ask_long(text("member"), 64).service().outages_per_year.value, 0.01 * a_year);
}

/// Nobody hears of a failure while the monitoring is down: that adds its rest, exponential here, in
/// a share of all failures that is its unavailability. It changes much faster than the server
/// fails.
TEST(RepairStarts, OnceWhatItNeedsIsUp) {
  const auto text = [](const std::string& starts) {
    return "nines: 1\ncomponents:\n  users: {kind: client}\n  alarm: {kind: node, failures: {f: "
           "{mttf: 30h, mttr: 10h}}}\n  web: {kind: node, failures: {f: {mttf: 1000d, mttr: 1h, "
           "repair_starts: {needs: alarm" +
           starts +
           "}}}}\ngroups: {g: {policy: active_active, members: web}}\nservices: {s: "
           "{from: users, through: g}}\n";
  };
  const auto exact = [](double wait_s) {
    const double down_s = kHour_s + 0.25 * wait_s;
    return down_s / (1000 * kDay_s + down_s);
  };
  expect_agrees(ask_long(text(""), 64, 800).service().unavailability, exact(10 * kHour_s),
                "until it is back");
  // Somebody looks after five hours: the shorter of both.
  const double wait_s = 10 * kHour_s * (1 - std::exp(-0.5));
  expect_agrees(ask_long(text(", or_after: 5h"), 64, 800).service().unavailability, exact(wait_s),
                "until somebody looks");
}

}  // namespace
}  // namespace nines::test::maintenance_test
