// What comes by the calendar: faults that repeat, and the hours in which outages count.
#include <cmath>
#include <random>

#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/support.hpp"

namespace nines::test::service_hours_test {
namespace {

Answer ask_year(const std::string& text, std::uint64_t runs) {
  const Topology topology = topology_of(text);
  Answer answer;
  answer.system = compile(topology);
  Campaign campaign = campaign_for(topology);
  campaign.horizon_s = kYear_s;
  campaign.runs = runs;
  answer.outcome = run_campaign(*answer.system, campaign);
  answer.estimates = estimate(*answer.system, campaign, answer.outcome);
  return answer;
}

Estimate in_hours(const Answer& answer) {
  for (const FigureEstimate& figure : answer.service().figures) {
    if (figure.measure == &kAvailabilityInServiceHours) return figure.estimate;
  }
  ADD_FAILURE() << "not told";
  return {};
}

std::string one(const std::string& failures, const std::string& more) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  server: {kind: node, failures: " +
         failures +
         "}\ngroups: {site: {policy: active_active, members: server}}\n"
         "services: {s: {from: users, through: site}}\n" +
         more;
}

/// A crash every 20 days, down for two hours: 480 of 482 hours up, at any time of the day. Whether
/// a year keeps to 99.5 % hangs on how much of each outage lies in the hours: against a renewal
/// process that is written out here.
TEST(ServiceHours, AreTheOnlyOnesThatCount) {
  constexpr int kYears = 20'000;
  const Answer a = ask_year(one("{crash: {mttf: 20d, time_to_repair: 2h}}",
                                "objectives: {availability: 99.5 %, service_hours: {hours: "
                                "08:00-20:00}}\n"),
                            kYears);
  expect_agrees(in_hours(a), 480.0 / 482.0, "availability", true);
  std::mt19937_64 random(1);
  std::exponential_distribution<> life(1.0 / 480.0);
  int met = 0;
  for (int year = 0; year < kYears; ++year) {
    double down_h = 0.0;
    for (double t = life(random); t < 8760.0; t += 2.0 + life(random)) {
      for (int day = static_cast<int>(t / 24); day <= static_cast<int>((t + 2) / 24); ++day) {
        down_h +=
            std::max(0.0, std::min({t + 2, 24.0 * day + 20, 8760.0}) - std::max(t, 24.0 * day + 8));
      }
    }
    met += down_h <= 0.005 * 4380 ? 1 : 0;
  }
  const double share = static_cast<double>(met) / kYears;
  EXPECT_NEAR(a.estimates.objectives.at(0).met.value, share,
              5 * std::sqrt(2 * share * (1 - share) / kYears));
  EXPECT_NEAR(share, 0.74, 0.02);
}

/// A run of a Monday, of which all hours count.
TEST(ServiceHours, AreThoseOfTheRun) {
  const Topology topology =
      topology_of(one("{}",
                      "objectives: {availability: 80 %, service_hours: {days: mon}}\n"
                      "faults: [{at: 10h, component: server, for: 12h}]\n"));
  const auto system = compile(topology);
  Campaign campaign = campaign_for(topology);
  campaign.horizon_s = 86400.0;
  campaign.runs = 64;
  Answer answer;
  answer.estimates = estimate(*system, campaign, run_campaign(*system, campaign));
  EXPECT_NEAR(in_hours(answer).value, 0.5, 1e-9);
}

/// Sunday, 02:00 to 04:00, each week: a fault that repeats, in a window that was announced or not.
TEST(ServiceHours, LeaveMaintenanceWindowsOut) {
  const std::string faults = "faults: [{at: 146h, every: 1week, component: server, for: 2h}]\n";
  const auto availability = [&](const std::string& days) {
    return in_hours(ask_year(one("{}",
                                 "objectives: {availability: 99.9 %, maintenance: {hours: "
                                 "02:00-04:00, days: " +
                                     days + "}}\n" + faults),
                             64))
        .value;
  };
  EXPECT_EQ(availability("sun"), 1.0);
  EXPECT_NEAR(availability("sat"), 1.0 - 52.0 * 2 / (8760.0 * 166 / 168), 1e-4);
}

/// Two that are restarted ten minutes apart, every hour, at an unknown minute of it.
TEST(ScriptedFault, KeepsItsDistanceWhenItRepeats) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  web-[1..2]: {kind: node}\n"
      "groups: {web: {policy: active_active, members: web-*NEED}}\n"
      "services: {site: {from: users, through: web}}\n"
      "faults:\n  - {at: 0min, phase: 1h, every: 1h, component: web-1, for: 5min}\n"
      "  - {at: 10min, phase: 1h, every: 1h, component: web-2, for: 5min}\n";
  const auto with = [&](const std::string& need) {
    std::string all = text;
    return ask_year(all.replace(all.find("NEED"), 4, need), 64).service().unavailability.value;
  };
  EXPECT_EQ(with(""), 0.0);
  EXPECT_NEAR(with(", need: 2"), 10.0 / 60, 1e-4);
}

/// A patch in the window of each week, in which nobody comes: what is left are the crashes.
TEST(Work, KeepsToTheWindowInWhichNobodyComes) {
  const Answer a = ask_year(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  server: {kind: node, failures: {crash: {mttf: 60d, time_to_repair: 2h}}}\n"
      "groups: {site: {policy: active_active, members: server}}\n"
      "services: {s: {from: users, through: site, workload: {reads: 10/s}, profile: {maintenance: "
      "{hours: 02:00-04:00, days: sun, load: 0 %}}}}\n"
      "work: {patch: {of: site, when: {every: 1week, day: sun, hours: 02:00-04:00}, takes: 2h}}\n",
      12'800);
  expect_agrees(a.service().downtime_per_year_s, 8760.0 * 2 / (60 * 24 + 2) * 3600, "crashes");
}

}  // namespace
}  // namespace nines::test::service_hours_test
