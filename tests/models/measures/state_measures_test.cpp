// Tests time-averaged measures of the system state, in simulation and in the exact solution.
#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"

namespace nines::test::state_measures_test {
namespace {

/// Returns a service that needs `need` of `nodes` nodes, each with availability 10/11.
std::string k_of_n_yaml(int need, int nodes, const std::string& node_keys = "",
                        const std::string& workload = "") {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  n-[1..{}]: {{kind: node, failures: {{f: {{mttf: 10h, mttr: 1h}}}}{}}}\n"
      "groups: {{g: {{policy: active_active, members: n-*, need: {}}}}}\n"
      "services: {{s: {{from: users, through: g{}}}}}\n",
      nodes, node_keys, need, workload);
}
constexpr double kNodeAvailability = 10.0 / 11.0;

const MeasureEstimate& find_measure(const std::vector<MeasureEstimate>& measures, const char* key) {
  const auto it =
      std::find_if(measures.begin(), measures.end(),
                   [&](const MeasureEstimate& candidate) { return candidate.measure->key == key; });
  EXPECT_NE(it, measures.end()) << key;
  return *it;
}

/// Checks measure `key` for the service (simulated and exact) and for each component (exact).
void expect_state_measure(const std::string& text, const char* key, double service_value,
                          double component_value) {
  const auto system = compile(topology_from_yaml(text));
  const ExactSolution exact = solve_exact(*system, {});
  const MeasureEstimate& exact_measure = find_measure(exact.services[0].extra_measures, key);
  EXPECT_NEAR(exact_measure.estimate.value, service_value, 1e-9);
  for (const auto& [component, component_estimate] : exact_measure.by_component)
    EXPECT_NEAR(component_estimate.value, component_value, 1e-9);
  Campaign campaign = one_year_steady_state_campaign(5'120);
  campaign.confidence = 0.9999;
  const SimulatedTopology result = run_topology(text, campaign);
  expect_interval_covers(find_measure(result.service().extra_measures, key).estimate, service_value,
                         0.1);
}

/// Two members are each patched for 1 h every 100 h, so one is in maintenance 2 % of the time.
TEST(TimeInMaintenance, IsReportedForTheServiceAndEachMember) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents: {u: {kind: client}, \"w-[1..2]\": {kind: node, failures: "
      "{f: {mttf: 1000000y, mttr: 1h}}}}\n"
      "groups: {g: {policy: active_active, members: w-*}}\nservices: {s: {from: u, through: g}}\n"
      "work: {patch: {of: g, when: {every: 100h}, takes: 1h}}\n",
      fixed_runs(1000 * kHour_s, 256));
  const MeasureEstimate& in_maintenance =
      find_measure(result.service().extra_measures, "time_in_work");
  EXPECT_NEAR(in_maintenance.estimate.value, 0.02, 1e-9);
  ASSERT_EQ(in_maintenance.by_component.size(), 2U);
  EXPECT_NEAR(in_maintenance.by_component[0].second.value, 0.01, 1e-9);
}

TEST(TimeAtRisk, IsTheFractionOfTimeWithoutRedundancy) {
  expect_state_measure(k_of_n_yaml(1, 1), "time_at_risk", kNodeAvailability, kNodeAvailability);
  expect_state_measure(k_of_n_yaml(1, 2), "time_at_risk",
                       2 * kNodeAvailability * (1 - kNodeAvailability),
                       kNodeAvailability * (1 - kNodeAvailability));
  expect_state_measure(k_of_n_yaml(2, 3), "time_at_risk",
                       3 * kNodeAvailability * kNodeAvailability * (1 - kNodeAvailability),
                       2 * kNodeAvailability * kNodeAvailability * (1 - kNodeAvailability));
}

/// 180 requests/s on four members of 100/s give 45 %. Once the load balancer has detected the loss
/// of one member, the other three are at 60 %.
TEST(Utilisation, NMinusOneIsThatOfTheSurvivors) {
  const SimulatedTopology result = run_topology(
      "nines: 1\ncomponents:\n  u: {kind: client}\n  w-[1..4]: {kind: node, capacity: 100/s, "
      "failures: {f: {mttf: 1000000y, mttr: 1h}}}\n"
      "groups: {g: {policy: active_active, members: w-*, detection: {health_check: {interval: "
      "2s}}}}\n"
      "services: {s: {from: u, through: g, workload: {reads: 180/s}}}\n",
      fixed_runs(kHour_s, 1));
  EXPECT_NEAR(find_measure(result.service().extra_measures, "utilisation").estimate.value, 0.45,
              1e-9);
  EXPECT_NEAR(
      find_measure(result.service().extra_measures, "utilisation_with_one_lost").estimate.value,
      0.6, 1e-9);
}

double n_minus_one_utilisation(const std::string& text) {
  const SimulatedTopology result = run_topology(text, fixed_runs(100 * 24 * kHour_s, 64));
  return find_measure(result.service().extra_measures, "utilisation_with_one_lost").estimate.value;
}

/// 90 requests/s on two members of 100/s. While one is down, losing the other leaves no survivor,
/// so both the simulation and the exact solution exclude that time from the mean.
TEST(Utilisation, NMinusOneExcludesTimeWithoutSurvivors) {
  const std::string text = k_of_n_yaml(1, 2, ", capacity: 100/s", ", workload: {reads: 90/s}");
  EXPECT_NEAR(n_minus_one_utilisation(text), 0.9, 1e-9);
  const auto system = compile(topology_from_yaml(text));
  const ExactSolution exact = solve_exact(*system, ExactSolverOptions{});
  EXPECT_NEAR(
      find_measure(exact.services[0].extra_measures, "utilisation_with_one_lost").estimate.value,
      0.9, 1e-9);
}

/// 250 requests/s on four members of 100/s, doubled for one hour of the day, load three survivors
/// to 83 % and 167 %. Queues that take hours to drain must not change the result.
TEST(Utilisation, NMinusOneIgnoresQueuedRequests) {
  const double expected = (23 * 250.0 + 500.0) / 24 / 300.0;
  for (const std::string overload :
       {"", ", overload: {gives_up_after: 2s, tries_again: 3, budget: 20 %}",
        ", overload: {gives_up_after: 2s, tries_again: 3, budget: 20 %, budget_extra: 10/s}"}) {
    const SimulatedTopology result = run_topology(
        "nines: 1\ncomponents:\n  u: {kind: client}\n  w-[1..4]: {kind: node, capacity: 100/s, "
        "failures: {f: {mttf: 1000000y, mttr: 1h}}}\n"
        "groups: {g: {policy: active_active, members: w-*" +
            overload +
            "}}\nservices: {s: {from: u, through: g, workload: {reads: 250/s}, surges: {x: "
            "{when: {at: 1h}, load: 200 %, lasts: 1h}}}}\n",
        fixed_runs(24 * kHour_s, 1));
    EXPECT_NEAR(
        find_measure(result.service().extra_measures, "utilisation_with_one_lost").estimate.value,
        expected, 1e-9)
        << overload;
  }
}

/// Two zones have two servers each, at 60 %. Losing one zone loads the other to 120 %.
TEST(Utilisation, NMinusOneAssumesTheLargestFailureDomainFails) {
  const std::string zones =
      "nines: 1\n"
      "domains: {\"zone-[1..2]\": {failures: {outage: {mttf: 1y, mttr: 2h}}}}\n"
      "components: {users: {kind: client}, \"web-[1..4]\": {kind: node, capacity: 1000/s, domain: "
      "{spread: [zone-1, zone-2]}";
  const std::string rest =
      "}}\ngroups: {web: {policy: active_active, members: web-*}}\n"
      "services: {shop: {from: users, through: web, workload: {reads: 2400/s}}}\n";
  EXPECT_NEAR(n_minus_one_utilisation(zones + rest), 1.2, 1e-9);
  EXPECT_NEAR(
      n_minus_one_utilisation(zones + ", failures: {crash: {mttf: 1000y, mttr: 1h}}" + rest), 1.2,
      1e-6);
  // One of three hosts runs half of the pods. Only hosts fail.
  EXPECT_NEAR(n_minus_one_utilisation(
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

/// The active load balancer and the active database are in different racks. After the loss of
/// either rack the standby takes over, and two servers of 100/s receive 240 requests/s.
TEST(Utilisation, NMinusOneAssumesFailoverHasCompleted) {
  EXPECT_NEAR(n_minus_one_utilisation(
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

/// 2,900 requests/s on 30 servers of 100/s and 30 of 50/s. After one loss, each gets 2,900/59.
TEST(Utilisation, NMinusOneIsReportedForLargeGroups) {
  EXPECT_NEAR(n_minus_one_utilisation(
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

TEST(Utilisation, RisesWhileAnotherMemberIsDown) {
  const std::string text = k_of_n_yaml(1, 2, ", capacity: 100/s", ", workload: {reads: 60/s}");
  const double p_up_alone = kNodeAvailability * (1 - kNodeAvailability);
  expect_state_measure(text, "utilisation",
                       kNodeAvailability * kNodeAvailability * 0.3 + 2 * p_up_alone * 0.6,
                       kNodeAvailability * kNodeAvailability * 0.3 + p_up_alone * 0.6);
}

TEST(Utilisation, InTheBusiestHourSumsTheLoadOfAllServices) {
  // The two services send 40 and 10 requests/s by day, and 5 and 30 by night.
  const SimulatedTopology result = run_topology(
      "nines: 1\n"
      "components: {users: {kind: client}, n: {kind: node, capacity: 100/s}}\n"
      "groups: {g: {policy: active_active, members: n}}\n"
      "services:\n"
      "  shop: {from: users, through: g, workload: {reads: 40/s},\n"
      "    profile: {night: {hours: \"20:00-08:00\", load: 12.5 %}}}\n"
      "  batch: {from: users, through: g, workload: {reads: 30/s},\n"
      "    profile: {day: {hours: \"08:00-20:00\", load: 33.333333333 %}}}\n",
      fixed_runs(kYear_s, 128));
  EXPECT_NEAR(find_measure(result.service().extra_measures, "utilisation").estimate.value, 0.425,
              0.002);
  EXPECT_NEAR(
      find_measure(result.service().extra_measures, "utilisation_in_busiest_hour").estimate.value,
      0.5, 1e-6);
}

}  // namespace
}  // namespace nines::test::state_measures_test
