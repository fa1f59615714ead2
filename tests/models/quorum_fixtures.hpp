// Test helpers that run a quorum group through scripted faults, or solve it exactly.
#pragma once

#include <string>
#include <vector>

#include <fmt/format.h>

#include "studies/simulation/exact/exact.hpp"
#include "tests/models/replica_fixtures.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines::test {

/// A group of nodes n-1, n-2 and so on, which takes one write and 1,000 reads a second.
struct QuorumScenario {
  int members = 3;
  std::string group_keys;
  std::string faults = {};     ///< lines from `scripted_fault_yaml`
  std::string node_keys = {};  ///< each preceded by a comma
  std::string components = {};
  std::string sections = {};

  std::string yaml() const {
    return fmt::format(
        "nines: 1\n"
        "components:\n"
        "  users: {{kind: client}}\n"
        "  n-[1..{}]: {{kind: node{}}}\n{}"
        "groups:\n"
        "  g: {{policy: quorum, members: n-*, {}}}\n{}"
        "services: {{s: {{from: users, through: g, workload: {{reads: 1000/s, writes: 1/s}}}}}}\n"
        "{}{}",
        members, node_keys, components, group_keys, sections, faults.empty() ? "" : "faults:\n",
        faults);
  }
};

inline constexpr double kQuorumScenarioLength_s = 10'000.0;
inline const char* const kWitnessComponent = "  w: {kind: node}\n";
/// Node keys with failure modes that only scripted faults trigger.
inline const char* const kScriptedDiskMode =
    ", failures: {crash: {mttf: 1e9h, mttr: 1h}, disk: {mttf: 1e9h, mttr: 1h, destroys_data: "
    "true}}";

/// Expects the total time for which writes fail, and the part of it for which reads fail too.
inline void expect_quorum_downtime(const QuorumScenario& scenario, double writes_s,
                                   double reads_s) {
  SCOPED_TRACE(scenario.yaml());
  const ReplicationRunResult run = simulate_replica_run(scenario.yaml(), kQuorumScenarioLength_s);
  EXPECT_NEAR(run.down_s, writes_s, 1e-6);
  EXPECT_NEAR((run.rejected_requests - run.down_s) / 1000.0, reads_s, 1e-6);
}

/// Places n-1 to n-`in_first_site` behind sw-1 and the rest behind sw-2. The link `trunk` joins the
/// two switches, and the clients reach both.
inline QuorumScenario split_over_two_sites(QuorumScenario scenario, int in_first_site,
                                           const std::string& more_links = {}) {
  scenario.components += "  sw-[1..2]: {kind: switch}\n";
  scenario.sections +=
      "links:\n  up: {between: [users, sw-*]}\n  trunk: {between: [sw-1, sw-2]}\n" + more_links;
  for (int n = 1; n <= scenario.members; ++n) {
    scenario.sections +=
        fmt::format("  port-{0}: {{between: [sw-{1}, n-{0}]}}\n", n, n <= in_first_site ? 1 : 2);
  }
  return scenario;
}

enum class Lumping : unsigned char { off, on };

inline ExactSolution solve_quorum_scenario(const QuorumScenario& scenario, Lumping lumping) {
  const Topology topology = topology_from_yaml(scenario.yaml());
  const auto system = compile(topology, DistributionForm::memoryless);
  ExactSolverOptions options;
  if (lumping == Lumping::on)
    options.interchangeable_sets = find_interchangeable_components(topology, *system);
  return solve_exact(*system, options);
}

}  // namespace nines::test
