// Measures of how things are at a moment, in runs and in the exact answer.
#include <fmt/format.h>

#include "studies/exact/exact.hpp"
#include "tests/models/runs.hpp"

namespace nines::test::close_look_test {
namespace {

/// Some of so many nodes are needed; each is up for 10 of 11 hours.
std::string some_of(int need, int nodes, const std::string& more = "",
                    const std::string& workload = "") {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 10h, mttr: 1h}}}}{}}}\n"
      "groups: {{g: {{policy: active_active, members: n-*, need: {}}}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n",
      nodes, more, need, workload);
}
constexpr double kUp = 10.0 / 11.0;

const FigureEstimate& figure(const std::vector<FigureEstimate>& figures, const char* key) {
  const auto at = std::find_if(figures.begin(), figures.end(),
                               [&](const FigureEstimate& f) { return f.measure->key == key; });
  EXPECT_NE(at, figures.end()) << key;
  return *at;
}

/// In runs and exactly: the share of the service, and that of each component that is told.
void expect_share(const std::string& text, const char* key, double of_service, double of_one) {
  const auto system = compile(topology_of(text));
  const Exact exact = solve(*system, {});
  const FigureEstimate& exactly = figure(exact.services[0].figures, key);
  EXPECT_NEAR(exactly.estimate.value, of_service, 1e-9);
  for (const auto& [component, share] : exactly.parts) EXPECT_NEAR(share.value, of_one, 1e-9);
  Campaign campaign = steady_runs(5'120);
  campaign.confidence = 0.9999;
  const Answer a = ask(text, campaign);
  expect_holds(figure(a.service().figures, key).estimate, of_service, 0.1);
}

/// Two that are away for an hour each, every hundred hours: one is missing for 2 % of the time.
TEST(TimeInWork, IsThatOfItsMembers) {
  const Answer a = ask(
      "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node, failures: "
      "{f: {mttf: 1000000y, mttr: 1h}}}}\n"
      "groups: {g: {policy: active_active, members: w-*}}\nservices: {s: {from: u, through: g}}\n"
      "work: {patch: {of: g, when: {every: 100h}, takes: 1h}}\n",
      runs_of(1000 * kHour_s, 256));
  const FigureEstimate& away = figure(a.service().figures, "time_in_work");
  EXPECT_NEAR(away.estimate.value, 0.02, 1e-9);
  ASSERT_EQ(away.parts.size(), 2U);
  EXPECT_NEAR(away.parts[0].second.value, 0.01, 1e-9);
}

TEST(TimeAtRisk, IsThatWithoutASpare) {
  expect_share(some_of(1, 1), "time_at_risk", kUp, kUp);
  expect_share(some_of(1, 2), "time_at_risk", 2 * kUp * (1 - kUp), kUp * (1 - kUp));
  expect_share(some_of(2, 3), "time_at_risk", 3 * kUp * kUp * (1 - kUp), 2 * kUp * kUp * (1 - kUp));
}

/// 180/s for four members of 100/s: 45 %, and 60 % for the three that are left when the balancer
/// has noticed the loss of one.
TEST(Utilisation, WithOneLostIsThatOfTheOthers) {
  const Answer a =
      ask("nines: 1\ncomponents:\n  u: {kind: client}\n  w-[1..4]: {kind: node, capacity: 100/s, "
          "failures: {f: {mttf: 1000000y, mttr: 1h}}}\n"
          "groups: {g: {policy: active_active, members: w-*, detection: {health_check: {interval: "
          "2s}}}}\n"
          "services: {s: {from: u, through: g, workload: {reads: 180/s}}}\n",
          runs_of(kHour_s, 1));
  EXPECT_NEAR(figure(a.service().figures, "utilisation").estimate.value, 0.45, 1e-9);
  EXPECT_NEAR(figure(a.service().figures, "utilisation_with_one_lost").estimate.value, 0.6, 1e-9);
}

double with_part_lost(const std::string& text) {
  const Answer a = ask(text, runs_of(100 * 24 * kHour_s, 64));
  return figure(a.service().figures, "utilisation_with_one_lost").estimate.value;
}

/// 90/s for two of 100/s. While one is down, the loss of the other leaves nobody: that time says
/// nothing, and the exact answer leaves it out, too.
TEST(Utilisation, WithOneLostIsTheMeanOfTheTimeInWhichSomeoneWouldBeLeft) {
  const std::string text = some_of(1, 2, ", capacity: 100/s", ", workload: {reads: 90/s}");
  EXPECT_NEAR(with_part_lost(text), 0.9, 1e-9);
  const auto system = compile(topology_of(text));
  const Exact exact = solve(*system, ExactQuestion{});
  EXPECT_NEAR(figure(exact.services[0].figures, "utilisation_with_one_lost").estimate.value, 0.9,
              1e-9);
}

/// 250/s for four members of 100/s, and twice that for an hour of the day: 83 % and 167 % of the
/// three that are left. That the queues take hours to empty does not make them busier, nor less so.
TEST(Utilisation, WithOneLostDoesNotCountWhatWaits) {
  const double exact = (23 * 250.0 + 500.0) / 24 / 300.0;
  for (const std::string overload :
       {"", ", overload: {gives_up_after: 2s, tries_again: 3, budget: 20 %}",
        ", overload: {gives_up_after: 2s, tries_again: 3, budget: 20 %, budget_extra: 10/s}"}) {
    const Answer a =
        ask("nines: 1\ncomponents:\n  u: {kind: client}\n  w-[1..4]: {kind: node, capacity: 100/s, "
            "failures: {f: {mttf: 1000000y, mttr: 1h}}}\n"
            "groups: {g: {policy: active_active, members: w-*" +
                overload +
                "}}\nservices: {s: {from: u, through: g, workload: {reads: 250/s}, surges: {x: "
                "{when: {at: 1h}, load: 200 %, lasts: 1h}}}}\n",
            runs_of(24 * kHour_s, 1));
    EXPECT_NEAR(figure(a.service().figures, "utilisation_with_one_lost").estimate.value, exact,
                1e-9)
        << overload;
  }
}

/// Two zones of two servers at 60 %: without one of them the others are asked for 120 %.
TEST(Utilisation, WithOneLostIsThatWithoutTheLargestPartThatFailsAtOnce) {
  const std::string zones =
      "nines: 1\n"
      "domains: {\"zone-[1..2]\": {failures: {outage: {mttf: 1y, mttr: 2h}}}}\n"
      "components: {users: {kind: client}, \"web-[1..4]\": {kind: node, capacity: 1000/s, domain: "
      "{spread: [zone-1, zone-2]}";
  const std::string rest =
      "}}\ngroups: {web: {policy: active_active, members: web-*}}\n"
      "services: {shop: {from: users, through: web, workload: {reads: 2400/s}}}\n";
  EXPECT_NEAR(with_part_lost(zones + rest), 1.2, 1e-9);
  EXPECT_NEAR(with_part_lost(zones + ", failures: {crash: {mttf: 1000y, mttr: 1h}}" + rest), 1.2,
              1e-6);
  // Three hosts, one of them with half of the pods; pods do not fail.
  EXPECT_NEAR(with_part_lost(
                  "nines: 1\n"
                  "components:\n"
                  "  users: {kind: client}\n"
                  "  h-[1..3]: {kind: node, failures: {crash: {mttf: 1000y, mttr: 1h}}}\n"
                  "  a-[1..3]: {kind: node, capacity: 100/s, runs_on: {hosts: h-1, moves: false}}\n"
                  "  b-[1..2]: {kind: node, capacity: 100/s, runs_on: {hosts: h-2, moves: false}}\n"
                  "  c: {kind: node, capacity: 100/s, runs_on: {hosts: h-3, moves: false}}\n"
                  "groups: {g: {policy: active_active, members: [a-*, b-*, c]}}\n"
                  "services: {s: {from: users, through: g, workload: {reads: 240/s}}}\n"),
              0.8, 1e-6);
}

/// The balancer serves in one rack and the database in the other. Whichever rack is lost, the other
/// one takes over, and two servers of 100/s are asked for 240/s.
TEST(Utilisation, WithOneLostLetsRolesFollow) {
  EXPECT_NEAR(with_part_lost(
                  "nines: 1\n"
                  "domains: {\"rack-[1..2]\": {failures: {power: {mttf: 1000000y, mttr: 2h}}}}\n"
                  "components:\n"
                  "  u: {kind: client}\n"
                  "  lb-[1..2]: {kind: node, domain: {spread: [rack-1, rack-2]}}\n"
                  "  db-[1..2]: {kind: node, domain: {spread: [rack-1, rack-2]}}\n"
                  "  w-[1..4]: {kind: node, capacity: 100/s, domain: {spread: [rack-1, rack-2]}}\n"
                  "groups:\n"
                  "  lb: {policy: active_standby, members: [lb-2, lb-1]}\n"
                  "  w: {policy: active_active, members: w-*}\n"
                  "  db: {policy: active_standby, members: [db-1, db-2]}\n"
                  "services: {s: {from: u, through: [lb, w, db], workload: {reads: 240/s}}}\n"),
              1.2, 1e-9);
}

/// 2,900/s for thirty servers of 100/s and thirty of 50/s: without one of them, each gets 2,900/59.
TEST(Utilisation, WithOneLostIsToldOfManyMembers) {
  EXPECT_NEAR(with_part_lost(
                  "nines: 1\n"
                  "components:\n"
                  "  u: {kind: client}\n"
                  "  a-[1..30]: {kind: node, capacity: 100/s, failures: {f: {mttf: 1000000y, mttr: "
                  "1h}}}\n"
                  "  b-[1..30]: {kind: node, capacity: 50/s, failures: {f: {mttf: 1000000y, mttr: "
                  "1h}}}\n"
                  "groups: {g: {policy: active_active, members: [a-*, b-*]}}\n"
                  "services: {s: {from: u, through: g, workload: {reads: 2900/s}}}\n"),
              2900.0 / 59 / 50, 1e-9);
}

TEST(Utilisation, IsHigherWhileAnotherIsDown) {
  const std::string text = some_of(1, 2, ", capacity: 100/s", ", workload: {reads: 60/s}");
  const double one = kUp * (1 - kUp);
  expect_share(text, "utilisation", kUp * kUp * 0.3 + 2 * one * 0.6, kUp * kUp * 0.3 + one * 0.6);
}

TEST(Utilisation, InTheBusiestHourIsThatOfAllServicesThen) {
  // By day 40 and 10 a second, by night 5 and 30.
  const Answer a =
      ask("nines: 1\n"
          "components: {users: {kind: client}, n: {kind: node, capacity: 100/s}}\n"
          "groups: {g: {policy: active_active, members: n}}\n"
          "services:\n"
          "  shop: {from: users, through: g, workload: {reads: 40/s},\n"
          "    profile: {night: {hours: \"20:00-08:00\", load: 12.5 %}}}\n"
          "  batch: {from: users, through: g, workload: {reads: 30/s},\n"
          "    profile: {day: {hours: \"08:00-20:00\", load: 33.333333333 %}}}\n",
          runs_of(kYear_s, 128));
  EXPECT_NEAR(figure(a.service().figures, "utilisation").estimate.value, 0.425, 0.002);
  EXPECT_NEAR(figure(a.service().figures, "utilisation_in_busiest_hour").estimate.value, 0.5, 1e-6);
}

}  // namespace
}  // namespace nines::test::close_look_test
