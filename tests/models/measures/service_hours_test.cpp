// Tests calendar features: service hours, maintenance windows and repeating faults.
#include <cmath>
#include <random>

#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/support/support.hpp"

namespace nines::test::service_hours_test {
namespace {

SimulatedTopology run_one_year_campaign(const std::string& text, std::uint64_t runs) {
  const Topology topology = topology_from_yaml(text);
  SimulatedTopology result;
  result.system = compile(topology);
  Campaign campaign = default_campaign(topology);
  campaign.horizon_s = kYear_s;
  campaign.runs = runs;
  result.outcome = run_campaign(*result.system, campaign);
  result.estimates = estimate(*result.system, campaign, result.outcome);
  return result;
}

Estimate service_hours_availability(const SimulatedTopology& result) {
  for (const MeasureEstimate& extra : result.service().extra_measures) {
    if (extra.measure == &kAvailabilityInServiceHours) return extra.estimate;
  }
  ADD_FAILURE() << "availability in service hours is not reported";
  return {};
}

std::string single_server_yaml(const std::string& failures, const std::string& extra_sections) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  server: {kind: node, failures: " +
         failures +
         "}\ngroups: {site: {policy: active_active, members: server}}\n"
         "services: {s: {from: users, through: site}}\n" +
         extra_sections;
}

/// Monday and Tuesday have 20 service hours, more than two days of an average week.
TEST(ServiceHours, SteadyStateIsRightForAHorizonOfPartOfAWeek) {
  for (const std::string restart : {"", ", restart: 1ms"}) {  // without and with a warm-up
    const Topology topology = topology_from_yaml(single_server_yaml(
        "{crash: {mttf: 9h, mttr: 1h}}" + restart,
        "objectives: {availability: 85 %, service_hours: {days: mon-fri, hours: 08:00-18:00}}\n"));
    SimulatedTopology result;
    result.system = compile(topology);
    Campaign campaign = default_campaign(topology);
    campaign.horizon_s = 2 * 86400.0;
    campaign.steady_state = true;
    campaign.runs = 20'000;
    result.outcome = run_campaign(*result.system, campaign);
    result.estimates = estimate(*result.system, campaign, result.outcome);
    expect_agrees(service_hours_availability(result), 0.9, "availability", true);
  }
}

/// A two-hour crash after 20 days on average gives availability 480/482 at any time of day. Whether
/// a year meets 99.5 % depends on how much of each outage falls in service hours, so that
/// probability is compared with an independent simulation of the renewal process.
TEST(ServiceHours, OnlyDowntimeInServiceHoursCounts) {
  constexpr int kYears = 20'000;
  const SimulatedTopology result = run_one_year_campaign(
      single_server_yaml("{crash: {mttf: 20d, time_to_repair: 2h}}",
                         "objectives: {availability: 99.5 %, service_hours: {hours: "
                         "08:00-20:00}}\n"),
      kYears);
  expect_agrees(service_hours_availability(result), 480.0 / 482.0, "availability", true);
  std::mt19937_64 random(1);
  std::exponential_distribution<> time_to_failure_h(1.0 / 480.0);
  int years_met = 0;
  for (int year = 0; year < kYears; ++year) {
    double down_h = 0.0;
    for (double t_h = time_to_failure_h(random); t_h < 8760.0;
         t_h += 2.0 + time_to_failure_h(random)) {
      for (int day = static_cast<int>(t_h / 24); day <= static_cast<int>((t_h + 2) / 24); ++day) {
        down_h += std::max(
            0.0, std::min({t_h + 2, 24.0 * day + 20, 8760.0}) - std::max(t_h, 24.0 * day + 8));
      }
    }
    years_met += down_h <= 0.005 * 4380 ? 1 : 0;
  }
  const double met_fraction = static_cast<double>(years_met) / kYears;
  EXPECT_NEAR(result.estimates.objectives.at(0).met_probability.value, met_fraction,
              5 * std::sqrt(2 * met_fraction * (1 - met_fraction) / kYears));
  EXPECT_NEAR(met_fraction, 0.74, 0.02);
}

/// The run covers one Monday, and all 24 hours of it are service hours.
TEST(ServiceHours, AreMeasuredOverTheSimulatedPeriod) {
  const Topology topology = topology_from_yaml(
      single_server_yaml("{}",
                         "objectives: {availability: 80 %, service_hours: {days: mon}}\n"
                         "faults: [{at: 10h, component: server, for: 12h}]\n"));
  const auto system = compile(topology);
  Campaign campaign = default_campaign(topology);
  campaign.horizon_s = 86400.0;
  campaign.runs = 64;
  SimulatedTopology result;
  result.estimates = estimate(*system, campaign, run_campaign(*system, campaign));
  EXPECT_NEAR(service_hours_availability(result).value, 0.5, 1e-9);
}

/// A fault repeats on Sundays from 02:00 to 04:00, inside or outside the maintenance window.
TEST(ServiceHours, ExcludeMaintenanceWindows) {
  const std::string faults = "faults: [{at: 146h, every: 1week, component: server, for: 2h}]\n";
  const auto availability = [&](const std::string& days) {
    return service_hours_availability(
               run_one_year_campaign(
                   single_server_yaml("{}",
                                      "objectives: {availability: 99.9 %, maintenance: {hours: "
                                      "02:00-04:00, days: " +
                                          days + "}}\n" + faults),
                   64))
        .value;
  };
  EXPECT_EQ(availability("sun"), 1.0);
  EXPECT_NEAR(availability("sat"), 1.0 - 52.0 * 2 / (8760.0 * 166 / 168), 1e-4);
}

/// Two servers restart every hour, ten minutes apart, with a shared random phase.
TEST(ScriptedFault, RepeatingFaultsKeepTheirRelativeOffset) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  web-[1..2]: {kind: node}\n"
      "groups: {web: {policy: active_active, members: web-*NEED}}\n"
      "services: {site: {from: users, through: web}}\n"
      "faults:\n  - {at: 0min, phase: 1h, every: 1h, component: web-1, for: 5min}\n"
      "  - {at: 10min, phase: 1h, every: 1h, component: web-2, for: 5min}\n";
  const auto unavailability_with = [&](const std::string& need) {
    std::string yaml = text;
    return run_one_year_campaign(yaml.replace(yaml.find("NEED"), 4, need), 64)
        .service()
        .unavailability.value;
  };
  EXPECT_EQ(unavailability_with(""), 0.0);
  EXPECT_NEAR(unavailability_with(", need: 2"), 10.0 / 60, 1e-4);
}

/// The weekly patch runs in a window with zero load, so only crashes cause downtime.
TEST(Maintenance, CausesNoDowntimeInAWindowWithoutLoad) {
  const SimulatedTopology result = run_one_year_campaign(
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  server: {kind: node, failures: {crash: {mttf: 60d, time_to_repair: 2h}}}\n"
      "groups: {site: {policy: active_active, members: server}}\n"
      "services: {s: {from: users, through: site, workload: {reads: 10/s}, profile: {maintenance: "
      "{hours: 02:00-04:00, days: sun, load: 0 %}}}}\n"
      "work: {patch: {of: site, when: {every: 1week, day: sun, hours: 02:00-04:00}, takes: 2h}}\n",
      12'800);
  expect_agrees(result.service().downtime_per_year_s, 8760.0 * 2 / (60 * 24 + 2) * 3600, "crashes");
}

}  // namespace
}  // namespace nines::test::service_hours_test
