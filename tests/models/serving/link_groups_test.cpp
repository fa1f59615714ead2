// Tests standby groups of links, alone and with the mechanisms that they can meet.
#include <algorithm>
#include <string>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/campaigns.hpp"
#include "tests/support/files.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/document/library.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::link_groups_test {
namespace {

/// A server with an active-backup bond to two switches. `group_keys` go into the bond's group.
std::string bonded_server(const std::string& group_keys, const std::string& failures = "{}") {
  return "nines: 1\ndomains: {rack: {failures: {f: {time_to_failure: never, mttr: 1h}}}}\n"
         "components:\n  users: {kind: client}\n  server: {kind: node}\n"
         "  sw-1: {kind: switch, domain: rack}\n  sw-2: {kind: switch}\n"
         "links:\n  desk: {between: [users, sw-*]}\n"
         "  nic-1: {between: [server, sw-1], failures: " +
         failures + "}\n  nic-2: {between: [server, sw-2], failures: " + failures +
         "}\ngroups:\n  app: {policy: active_active, members: server}\n"
         "  bond: {policy: active_standby, members: [nic-1, nic-2], " +
         group_keys + "}\nservices: {s: {from: users, through: app, depends_on: bond}}\n";
}

double downtime_in_a_day_s(const std::string& text) {
  return run_topology(text, fixed_runs(24 * kHour_s, 64)).service().unavailability.value * 24 *
         kHour_s;
}

std::string outage_of(const std::string& target) {
  return "faults: [{of: " + target + ", when: {at: 1h}, for: 30min}]\n";
}

TEST(LinkGroup, FailsOverWhenTheActiveLinkOrItsFarEndIsLost) {
  const std::string text = bonded_server("detection: {delay: {down: 20s}}, failover: 30s");
  for (const char* target : {"nic-1", "sw-1", "rack"})
    EXPECT_NEAR(downtime_in_a_day_s(text + outage_of(target)), 50, 1e-6) << target;
  for (const char* target : {"nic-2", "sw-2"})
    EXPECT_EQ(downtime_in_a_day_s(text + outage_of(target)), 0.0) << target;
}

TEST(LinkGroup, WaitsForMaxAgeOnlyAfterASilentFailure) {
  const std::string text = bonded_server(
      "failover: 30s, detection: {health_check: {layer: 4, interval: 2s, fall: 10, timeout: 1s, "
      "paced: start, process_ends: 0s}}");
  EXPECT_NEAR(downtime_in_a_day_s(text + outage_of("nic-1")), 30, 1e-6);
  EXPECT_NEAR(downtime_in_a_day_s(text + outage_of("sw-1")), 30, 1e-6);
  EXPECT_NEAR(downtime_in_a_day_s(text + outage_of("nic-1, effect: silent")), 50, 0.5);
}

TEST(LinkGroup, CanBeSwitchedByAnOperator) {
  EXPECT_NEAR(downtime_in_a_day_s(
                  bonded_server("detection: perfect, automatic: 0 %, manual_failover: 10min") +
                  outage_of("nic-1")),
              600, 1e-6);
}

TEST(LinkGroup, FailsOverForMaintenanceOfTheFarEnd) {
  EXPECT_NEAR(downtime_in_a_day_s(bonded_server("detection: perfect, failover: 30s") +
                                  "maintenance: {m: {of: sw-1, when: {at: 1h}, takes: 10min}}\n"),
              30, 1e-6);
}

TEST(LinkGroup, FailoverIsACauseOfDowntimeIfOnlyASwitchDependsOnTheGroup) {
  const auto system =
      compile(topology_from_yaml(file_contents(library_topology_path("spanning-tree"))));
  EXPECT_TRUE(std::ranges::any_of(system->services[0].downtime_phases, [](const auto& phase) {
    return key_of(phase.cause).starts_with("uplinks: ");
  }));
}

TEST(LinkGroup, MarkovChainMatchesTheSimulation) {
  const std::string text = bonded_server("detection: perfect, failover: exponential(mean=10min)",
                                         "{cut: {mttf: 100h, mttr: 2h}}");
  const Topology topology = topology_from_yaml(text);
  const auto system = compile(topology);
  ExactSolverOptions options;
  options.interchangeable_sets = find_interchangeable_components(topology, *system);
  expect_agrees(
      run_topology(text, fixed_runs(kYear_s, quick_or_long(64U, 256U))).service().unavailability,
      solve_exact(*system, options).services[0].unavailability, "unavailability");
}

TEST(LinkGroup, IsNoSinglePointOfFailure) {
  const Topology topology = topology_from_yaml(
      bonded_server("detection: perfect, failover: 30s", "{cut: {mttf: 100h, mttr: 2h}}"));
  const StructuralAnalysis structure = analyse_structure(topology, 0, {});
  EXPECT_EQ(structure.spofs.size(), 1U);  // the server
  EXPECT_FALSE(structure.why_no_probabilities.empty());
}

}  // namespace
}  // namespace nines::test::link_groups_test
