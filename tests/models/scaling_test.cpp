// Scaling: how many members there are after a change of the load, by the rules of the products.
#include <fmt/format.h>

#include "tests/models/runs.hpp"
#include "tests/models/usable.hpp"

namespace nines::test::scaling_test {
namespace {

constexpr double kChange_s = 3600.0;

/// Members of 10/s each; from one hour on the load is `then`.
std::string group(double load_per_s, double then_per_s, const std::string& scaling,
                  const std::string& more = "detection: perfect", double lasts_s = 1e6) {
  return fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  w-[1..50]: {{kind: node, capacity: "
      "10/s}}\n"
      "groups: {{g: {{policy: active_active, members: w-*, {}, scaling: {{{}}}}}}}\n"
      "services:\n  s:\n    from: users\n    through: g\n    workload: {{reads: {}/s}}\n"
      "    surges: {{change: {{when: {{at: 1h}}, load: {} %, lasts: {}s}}}}\n",
      more, scaling, load_per_s, 100.0 * then_per_s / load_per_s, lasts_s);
}

int members_after(double load_per_s, double then_per_s, double after_s = 600.0) {
  return usable_at(group(load_per_s, then_per_s, "target: 50 %, start: 10s"), {kChange_s + after_s})
      .front();
}

/// Kubernetes documentation 1.36, "Horizontal Pod Autoscaling", algorithm details:
/// ceil(replicas * use / target), and no change within 10 %.
TEST(Scaling, FollowsTheFormulaOfKubernetes) {
  EXPECT_EQ(members_after(20, 36, 60), 8);  // 4 members at 90 %
  EXPECT_EQ(members_after(50, 45), 10);     // at 45 %
  EXPECT_EQ(members_after(50, 55.9), 10);   // 55.9 % is cut to 55 %
  EXPECT_EQ(members_after(50, 44.9), 9);
  EXPECT_EQ(members_after(50, 56, 60), 12);
}

/// How many there are depends on the way there: no formula of the load alone is right.
TEST(Scaling, KeepsAMemberTooManyWithinTheTolerance) {
  EXPECT_EQ(members_after(55, 50), 11);
  EXPECT_EQ(members_after(50, 50), 10);
}

/// Kubernetes 1.36, `calculateScaleUpLimit`: to twice as many, or four. With `behavior` (its
/// defaults in pkg/apis/autoscaling/v2/defaults.go): the larger of four more and twice as many,
/// every 15 s.
TEST(Scaling, GrowsByItsLargestSteps) {
  const auto steps = [](double load_per_s, double then_per_s, const std::string& more) {
    const std::string text =
        group(load_per_s, then_per_s,
              "target: 50 %, start: 0s, by: requests, metrics: 0s, every: 15s" + more);
    std::vector<double> times_s{kChange_s};
    for (int i = 1; i < 5; ++i) times_s.push_back(kChange_s + 15.0 * i);
    return usable_at(text, times_s);
  };
  EXPECT_EQ(steps(5, 100, ""), (std::vector<int>{1, 4, 8, 16, 20}));
  EXPECT_EQ(steps(15, 150, ""), (std::vector<int>{3, 6, 12, 24, 30}));
  EXPECT_EQ(steps(5, 100, ", up_members: 4"), (std::vector<int>{1, 5, 10, 20, 20}));
  EXPECT_EQ(steps(5, 100, ", up_share: 100 %"), (std::vector<int>{1, 5, 10, 20, 20}));
}

/// Down to the highest number that was asked for in five minutes, in one step.
TEST(Scaling, GoesDownAfterAWhile) {
  const std::string text = group(50, 200, "target: 50 %, start: 10s", "detection: perfect", 600);
  const double end_s = kChange_s + 600;
  EXPECT_EQ(usable_at(text, {kChange_s - 1, end_s, end_s + 299, end_s + 301}),
            (std::vector<int>{10, 40, 40, 10}));
}

TEST(Scaling, DoesNotHelpASpikeThatIsShorterThanItsNotice) {
  const std::string text =
      group(50, 200, "target: 50 %, start: 10s, up_after: 3min", "detection: perfect", 170);
  EXPECT_EQ(usable_at(text, {kChange_s + 100, kChange_s + 300}), (std::vector<int>{10, 10}));
}

/// Ten members at 75 % and five times the load: each step waits for two periods of 15 s, each 7.5 s
/// on average, and 75 s to start. Busy members tell no more than 100 %, so that the steps are 4/3.
TEST(Scaling, ServesFiveTimesTheLoadAfterSixSteps) {
  const Answer a = ask(group(75, 375, "target: 75 %, start: 75s, up_tolerance: 5 %"),
                       runs_of(2 * kHour_s, 3'200));
  double expected = 0.0;
  for (const int members : {10, 14, 19, 26, 35}) expected += 90.0 * (375 - 10 * members);
  EXPECT_EQ(expected, 75'150);
  expect_agrees(in_a_run(*a.service().failed_requests_per_year, 2 * kHour_s), expected,
                "requests until 47 members serve");
}

/// How much of the time one member is missing that fails every 100 h and is replaced.
Estimate missing(const std::string& scaling, const std::string& member = "") {
  return ask("nines: 1\ncomponents:\n  users: {kind: client}\n  host-[1..2]: {kind: node}\n"
             "  w-[1..5]: {kind: node, capacity: 10/s, failures: {f: {mttf: 100h, time_to_repair: "
             "4h}}" +
                 member +
                 "}\n"
                 "groups: {g: {policy: active_active, members: w-*, detection: perfect,\n"
                 "  scaling: {most: 1, start: 10min, replaces_after: 5min" +
                 scaling +
                 "}}}\n"
                 "services: {s: {from: users, through: g, workload: {reads: 1/s}}}\n",
             runs_of(kYear_s, 1'600))
      .service()
      .unavailability;
}

/// A lost member is given up after D and its successor starts in L: of one member
/// f(D + L) / (1 + f(D + L)) is missing, however long repairs take. A start that fails is begun
/// anew: with a chance of q it takes L / (1 - q) on average.
TEST(Scaling, ReplacesWhatIsLost) {
  const auto expected = [](double away_s) { return away_s / (100 * kHour_s + away_s); };
  expect_agrees(missing(""), expected(300 + 600), "missing members");
  expect_agrees(missing(", fails_to_start: 40 %"), expected(300 + 600 / (1 - 0.4)),
                "with starts that fail");
  expect_agrees(missing(", fails_to_start: 40 %", ", runs_on: {hosts: host-*}"),
                expected(300 + 600 / (1 - 0.4)), "with starts on a host that fail");
}

/// Members that come are sent requests once they are checked; those that go cost none.
TEST(Scaling, TakesMembersOutOfViewBeforeTheyGo) {
  const Answer a = ask(group(50, 10, "target: 50 %, start: 10s",
                             "detection: {health_check: {interval: 5s, timeout: 2s}}"),
                       runs_of(3 * kHour_s, 64));
  EXPECT_EQ(a.service().failed_requests_per_year->value, 0.0);
}

/// Two falls within five minutes: down to the higher one, and five minutes later to the lower one.
TEST(Scaling, GoesDownAgainAfterASecondFall) {
  std::string text = group(20, 40, "target: 50 %, start: 10s", "detection: perfect", 3600);
  text += "      other: {when: {at: 1h}, load: 200 %, lasts: 62min}\n";
  text.replace(text.find("{change:"), 8, "\n      change: ");
  text.replace(text.find("lasts: 3600s}}"), 14, "lasts: 3600s}");
  const double end_s = kChange_s + 3600;
  EXPECT_EQ(usable_at(text, {end_s - 1, end_s + 301, end_s + 301 + 300}),
            (std::vector<int>{16, 8, 4}));
}

/// Ten members at least by day, whatever the load is.
TEST(Scaling, GoesByASchedule) {
  const std::string text =
      group(5, 5, "target: 50 %, start: 1min, schedule: {day: {hours: 08:00-20:00, least: 10}}");
  EXPECT_EQ(usable_at(text, {8 * kHour_s - 1, 8 * kHour_s + 120, 20 * kHour_s, 20 * kHour_s + 301}),
            (std::vector<int>{1, 10, 10, 1}));
}

/// The load asks for one member, and from one hour on for eight.
TEST(Scaling, HasTheMembersOfEachStageFromItsTimeOn) {
  const std::string stages =
      "least: 2, start: 1min, stages: {later: {at: 30h}, soon: {at: 5h, least: 4}}";
  const std::vector<double> times_s{1, 5 * kHour_s + 59, 5 * kHour_s + 61, 30 * kHour_s + 61};
  EXPECT_EQ(usable_at(group(5, 40, "by: schedule, " + stages), times_s),
            (std::vector<int>{2, 2, 4, 50}));
  EXPECT_EQ(usable_at(group(5, 40, "target: 50 %, " + stages), times_s),
            (std::vector<int>{2, 8, 8, 50}));
  const std::string by_day = "by: schedule, schedule: {day: {hours: 04:00-20:00, least: 6}}, ";
  EXPECT_EQ(
      usable_at(group(5, 40, by_day + stages), {4 * kHour_s + 61, 20 * kHour_s + 1, 31 * kHour_s}),
      (std::vector<int>{6, 4, 50}));
}

/// The fourth member fails on the first day and goes in the evening. It is not repaired by the
/// morning, and the fifth is not bought before its stage.
TEST(Scaling, WaitsForARepairAndNotForTheMembersOfALaterStage) {
  const std::string text = group(5, 5,
                                 "by: schedule, least: 2, start: 0s, schedule: {day: {hours: "
                                 "08:00-20:00, least: 4}}, stages: {rest: {at: 60h}}") +
                           "faults: [{component: w-4, at: 10h, for: 25h}]\n";
  EXPECT_EQ(usable_at(text, {9 * kHour_s, 33 * kHour_s, 36 * kHour_s, 61 * kHour_s}),
            (std::vector<int>{4, 3, 4, 50}));
}

/// A release goes through the members that there are, a quarter of them at a time, and not through
/// those that scaling has taken away.
TEST(Scaling, IsWorkedOnWithWhoIsThere) {
  const std::string text = group(40, 40, "target: 50 %, start: 1min") +
                           "work: {patches: {of: g, when: {at: 10h}, takes: 10min, rolling: "
                           "{max_surge: 0, max_unavailable: 25 %}}}\n";
  std::vector<double> times_s;
  for (int round = 0; round < 5; ++round) times_s.push_back(10 * kHour_s + 600.0 * round + 1);
  EXPECT_EQ(usable_at(text, times_s), (std::vector<int>{6, 6, 6, 6, 8}));
}

/// Who is there is paid for: ten members for 23 of 24 hours, and 20 for one and the five minutes
/// after it.
TEST(Scaling, CostsWhatIsThere) {
  std::string text = group(50, 100, "target: 50 %, start: 0s, metrics: 0s, every: 1ms",
                           "detection: perfect", kHour_s);
  text.replace(text.find("10/s"), 4, "10/s, cost: {run: 1 USD/h}");
  const Answer a = ask(text, runs_of(24 * kHour_s, 1));
  const double expected = (24.0 * 10 + (1 + 5.0 / 60) * 10) * 365;
  EXPECT_NEAR(a.estimates.costs->all.value, expected, 1e-3 * expected);
  EXPECT_NEAR(a.estimates.costs->running, expected, 1e-3 * expected);
}

/// Room for four on each host: 16 members need a fourth one, which comes when somebody waits, and
/// goes when it has not been needed for a while.
TEST(Provisioning, AddsHostsForWhatFindsNoRoom) {
  std::string text = group(50, 80, "target: 50 %, start: 0s", "detection: perfect", kHour_s);
  text.replace(text.find("capacity"), 8, "runs_on: {hosts: host-*}, capacity");
  text.replace(text.find("  users"), 0, "  host-[1..6]: {kind: node, room: {components: 4}}\n");
  text.replace(text.find("{g:"), 1,
               "{hosts: {policy: active_active, members: host-*,\n"
               "  provisioning: {least: 3, start: 4min}}, ");
  const double end_s = 2 * kHour_s;
  // With the hosts themselves, which are usable, too.
  EXPECT_EQ(usable_at(text, {kChange_s - 1, kChange_s + 60, kChange_s + 300, end_s - 1, end_s + 301,
                             end_s + 301 + 600}),
            (std::vector<int>{10 + 3, 12 + 3, 16 + 4, 16 + 4, 10 + 4, 10 + 3}));
}

/// A jump from 10 to 16 members where a fourth host must come first. Members start once, when they
/// have a host: after 4 min for the host and 150 s for themselves, wherever those are stated.
TEST(Provisioning, LetsMembersStartOnce) {
  const auto usable = [](const std::string& scaling, const std::string& runs_on,
                         const std::vector<double>& after_s, const std::string& faults = "") {
    std::string text =
        group(50, 80, "target: 50 %, by: requests, metrics: 0s, every: 1ms" + scaling,
              "detection: perfect", kHour_s);
    text.replace(text.find("capacity"), 8, "runs_on: {hosts: host-*" + runs_on + "}, capacity");
    text.replace(text.find("  users"), 0, "  host-[1..6]: {kind: node, room: {components: 4}}\n");
    text.replace(text.find("{g:"), 1,
                 "{hosts: {policy: active_active, members: host-*,\n"
                 "  provisioning: {least: 3, start: 4min, every: 1ms}}, ");
    std::vector<double> times_s;
    for (const double t_s : after_s) times_s.push_back(kChange_s + t_s);
    return usable_at(text + faults, times_s);
  };
  // Two of the six find room at once. Hosts are usable, too.
  const std::vector<double> times_s{149, 151, 389, 391};
  const std::vector<int> expected{10 + 3, 12 + 3, 12 + 4, 16 + 4};
  EXPECT_EQ(usable(", start: 150s", ", start: 150s", times_s), expected);
  EXPECT_EQ(usable(", start: 0s", ", start: 150s", times_s), expected);
  EXPECT_EQ(usable(", start: 150s", "", times_s), expected);
  EXPECT_EQ(usable(", start: 150s", ", start: 30s", times_s), expected);
  // What loses its host starts there again as `runs_on` says: host-1, with four on it, for a
  // minute.
  EXPECT_EQ(usable(", start: 150s", ", start: 30s", {1001, 1059, 1089, 1091},
                   "faults: [{at: 4600s, component: host-1, for: 1min}]\n"),
            (std::vector<int>{16 + 4 - 5, 16 + 4 - 5, 16 + 4 - 4, 16 + 4}));
}

/// Hosts that are not there cost nothing: two of eight, at 100 USD a month.
TEST(Provisioning, CostsWhatIsThere) {
  const Answer a =
      ask("nines: 1\ncomponents:\n  users: {kind: client}\n"
          "  host-[1..8]: {kind: node, room: {components: 4}, cost: {run: 1200 USD/y}}\n"
          "  vm-[1..6]: {kind: node, runs_on: {hosts: host-*}}\n"
          "groups:\n  vms: {policy: active_active, members: vm-*}\n"
          "  hosts: {policy: active_active, members: host-*, provisioning: {least: 2, start: "
          "4min}}\n"
          "services: {all: {from: users, through: vms}}\n",
          runs_of(kYear_s, 1));
  EXPECT_NEAR(a.estimates.costs->all.value, 2400, 1e-6);
}

}  // namespace
}  // namespace nines::test::scaling_test
