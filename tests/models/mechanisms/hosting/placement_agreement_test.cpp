// Tests placement rules with the exact solver, the structural analysis and what-if changes.
#include <algorithm>
#include <string>
#include <vector>

#include "studies/simulation/exact/exact.hpp"
#include "studies/teaching/playback/tracer.hpp"
#include "tests/models/hosts_at.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/editing/what_if.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::placement_agreement_test {
namespace {

/// Three hosts with room for two components each, shared by `web-1`, `web-2` and `lab`.
std::string three_hosts_yaml(const std::string& web_keys, const std::string& lab_keys,
                             const std::string& group_keys = "") {
  const std::string keys = "hosts: h-*, evicted_after: exponential(mean=1h)";
  return "nines: 1\ncomponents:\n  users: {kind: client}\n"
         "  h-[1..3]: {kind: node, room: {components: 2}, failures: {f: {mttf: 40h, mttr: 10h}}}\n"
         "  web-[1..2]: {kind: node, runs_on: {" +
         keys + web_keys + "}}\n  lab: {kind: node, runs_on: {" + keys + lab_keys +
         "}}\ngroups: {web: {policy: active_active, members: web-*" + group_keys +
         "}}\nservices: {site: {from: users, through: web}}\n";
}

double exact_unavailability(const std::string& text, bool is_lumped) {
  const Topology topology = topology_from_yaml(text);
  const auto system = compile(topology, DistributionForm::memoryless);
  ExactSolverOptions options;
  if (is_lumped) options.interchangeable_sets = find_interchangeable_components(topology, *system);
  return solve_exact(*system, options).services[0].unavailability;
}

TEST(PlacementAgreement, SimulationAndTheMarkovChainAgreeWithAndWithoutLumping) {
  for (const std::string& text :
       {three_hosts_yaml(", anti_affinity: required", ""),
        three_hosts_yaml(", spread: preferred", ", affinity: {required: {peers: web-1}}"),
        three_hosts_yaml(", priority: 1", "", ", min_healthy: 2"),
        three_hosts_yaml(", preferred_hosts: h-2, failback_after: exponential(mean=1h)",
                         ", priority: 1, preempt: true", ", min_healthy: 2")}) {
    const double exact = exact_unavailability(text, false);
    EXPECT_NEAR(exact_unavailability(text, true), exact, 1e-9 * exact) << text;
    expect_agrees(
        run_topology(text, fixed_runs(kYear_s, quick_or_long(150U, 600U))).service().unavailability,
        exact, text);
  }
}

/// With instant moves, two replicas that are kept apart need two of the three hosts.
TEST(PlacementAgreement, RequiredAntiAffinityMakesTheHostsAKOutOfNSystem) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n"
      "  h-[1..3]: {kind: node, failures: {f: {mttf: 90h, mttr: 10h}}}\n"
      "  web-[1..2]: {kind: node, runs_on: {hosts: h-*, evicted_after: 0s, anti_affinity: "
      "required}}\n"
      "groups: {web: {policy: active_active, members: web-*, min_healthy: 2}}\n"
      "services: {site: {from: users, through: web}}\n";
  EXPECT_NEAR(exact_unavailability(text, true), 3 * 0.01 * 0.9 + 0.001, 1e-12);
  EXPECT_FALSE(analyse_structure(topology_from_yaml(text), 0, {}).why_no_probabilities.empty());
}

/// With instant moves, the service needs one host whose link works too.
TEST(PlacementAgreement, HostsAndTheirLinksFormAParallelSystem) {
  const std::string text =
      "nines: 1\ncomponents:\n  users: {kind: client}\n  sw: {kind: switch}\n"
      "  h-[1..2]: {kind: node, failures: {f: {mttf: 90h, mttr: 10h}}}\n"
      "  vm: {kind: node, runs_on: {hosts: h-*, evicted_after: 0s}}\n"
      "links:\n  edge: {between: [users, sw]}\n"
      "  nic: {between: [sw, h-*], failures: {f: {mttf: 80h, mttr: 20h}}}\n"
      "groups: {app: {policy: active_active, members: vm}}\n"
      "services: {site: {from: users, through: app}}\n";
  EXPECT_NEAR(exact_unavailability(text, true), 0.28 * 0.28, 1e-12);
  // Each of the four cut sets has one host or link of each side.
  const StructuralAnalysis analysis = analyse_structure(topology_from_yaml(text), 0, {});
  EXPECT_EQ(std::ranges::count(analysis.cut_sets.sets, 2U, &ElementSet::size), 4);
}

TEST(PlacementTrace, NamesTheHostsThatAComponentLeavesAndMovesTo) {
  const auto system = compile(topology_from_yaml(
      "nines: 1\ncomponents:\n  users: {kind: client}\n  h-[1..2]: {kind: node}\n"
      "  vm: {kind: node, runs_on: {hosts: h-*, preferred_hosts: h-1, failback_after: 0s, "
      "live_migration: true}}\n"
      "groups: {app: {policy: active_active, members: vm}}\n"
      "services: {site: {from: users, through: app}}\n"
      "faults: [{at: 100s, component: h-1, for: 1000s}]\n"));
  std::vector<std::string> lines;
  Tracer tracer(*system, [&](const TraceLine& line) {
    if (line.subject == "vm")
      lines.push_back(std::string(line.sentence.pattern()) + ": " + line.detail);
  });
  Simulator simulator(*system->model, {}, {&tracer}, &tracer);
  simulator.begin_run(0);
  simulator.advance(2000);
  EXPECT_EQ(lines, (std::vector<std::string>{"{} moves from {} to {}: h-2",
                                             "{} migrates live from {} to {}: h-1"}));
}

std::string initial_hosts_after(const std::string& text, const WhatIf& what_if) {
  const WhatIfResult result = apply_what_if(load_topology("test.yaml", text, ""), what_if);
  if (!result.loaded.topology)
    return format_diagnostics(result.loaded.errors, result.loaded.source);
  return hosts_at(*compile(*result.loaded.topology), {0});
}

TEST(PlacementWhatIf, RulesChooseTheFirstHostsAgainAfterAChange) {
  EXPECT_EQ(initial_hosts_after(three_hosts_yaml(", anti_affinity: required", ""), {{}, {"h-2"}}),
            "211");
  EXPECT_EQ(initial_hosts_after(three_hosts_yaml("", ", first_host: h-3"),
                                {{"web-*.runs_on.affinity=required"}, {}}),
            "113");
}

TEST(PlacementWhatIf, RemovingThePeersRemovesTheRule) {
  const std::string text = three_hosts_yaml(", anti_affinity: {required: {peers: lab}}", "");
  const WhatIfResult result = apply_what_if(load_topology("test.yaml", text, ""), {{}, {"lab"}});
  ASSERT_TRUE(result.loaded.topology);
  EXPECT_FALSE(result.loaded.topology->components.back().spec->runs_on->anti_affinity.has_value());
}

}  // namespace
}  // namespace nines::test::placement_agreement_test
