// Simulates topologies so that the DCHECKs of the simulator and the service evaluators run. This
// file is among the tests of topologies because the quick suite builds those with DCHECKs.
#include <set>
#include <string>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/run/simulator.hpp"
#include "models/services/evaluation_plan.hpp"
#include "tests/support/support.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/document/library.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::invariants_test {
namespace {

constexpr LargeNetworkThresholds kAllIsLarge{.max_vertices_without_uplink_gates = 0,
                                             .max_size_without_parts = 0};

/// Simulates some hundred events with frequent failures, also in a fork. Returns the methods used.
std::set<EvaluationMethod> simulate(const Topology& topology, LargeNetworkThresholds thresholds) {
  const auto system =
      compile(topology, DistributionForm::as_written, AddManualFaultMode::no, thresholds);
  const SimulatorOptions options{.failure_acceleration = 100.0};
  const auto advance = [](Simulator& simulator) {
    for (int i = 0; i < 100 && simulator.process_next_instant(kNever); ++i) {
    }
  };
  Simulator simulator(*system->model, options);
  simulator.begin_run(0);
  advance(simulator);
  Simulator fork(*system->model, options);
  fork.fork_from(simulator, 1);
  advance(fork);
  std::set<EvaluationMethod> methods;
  for (const CompiledService& service : system->services) methods.insert(service.evaluation_method);
  return methods;
}

/// A ring of 24 switches with three servers each, so that the network often splits.
Topology ring_of_racks(const std::string& group_keys, const std::string& service_keys) {
  const char* const fails = "failures: {f: {mttf: 1y, mttr: 8h}}";
  std::string components;
  std::string links;
  for (int r = 0; r < 24; ++r) {
    components += fmt::format("  tor-{0}: {{kind: switch, {1}}}\n", r, fails);
    components += fmt::format("  web-{0}-[1..3]: {{kind: node, {1}}}\n", r, fails);
    links += fmt::format("  r{0}: {{between: [tor-{0}, web-{0}-*]}}\n", r);
    for (const int step : {1, 2}) {
      links += fmt::format("  t{0}-{1}: {{between: [tor-{0}, tor-{2}], {3}}}\n", r, step,
                           (r + step) % 24, fails);
    }
  }
  const std::string yaml = fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n{}links:\n{}"
      "  up: {{between: [users, tor-0]}}\n"
      "groups: {{web: {{policy: active_active, members: web-*, min_healthy: 50{}}}}}\n"
      "services: {{shop: {{from: users, through: web{}}}}}\n",
      components, links, group_keys, service_keys);
  return *load_topology("ring.yaml", yaml, "").topology;
}

TEST(Invariants, HoldInTheLibrary) {
  std::set<EvaluationMethod> methods;
  for (const std::string& name : library_topology_names()) {
    const Topology topology = *load_topology_file(library_topology_path(name)).topology;
    methods.merge(simulate(topology, {}));
    methods.merge(simulate(topology, kAllIsLarge));
  }
  using enum EvaluationMethod;
  for (const EvaluationMethod method : {gates, parts, whole_graph})
    EXPECT_TRUE(methods.contains(method)) << static_cast<int>(method);
}

TEST(Invariants, HoldInALargeNetwork) {
  using enum EvaluationMethod;
  const std::string detection = ", detection: {delay: {down: 10s}}";
  const std::string load = ", workload: {reads: 100/s}";
  EXPECT_EQ(simulate(ring_of_racks("", ""), kAllIsLarge), std::set{single_group_gates});
  EXPECT_EQ(simulate(ring_of_racks(detection, load),
                     {.max_vertices_without_uplink_gates = 1000, .max_size_without_parts = 0}),
            std::set{hub});
  EXPECT_EQ(simulate(ring_of_racks(detection, load), {.max_vertices_without_uplink_gates = 0}),
            std::set{pools});
}

TEST(Dcheck, IsEvaluatedOnlyIfEnabled) {
  int evaluations = 0;
  const auto evaluate = [&] { return ++evaluations > 0; };
  DCHECK(evaluate(), "never fails");
  EXPECT_EQ(evaluations, kDchecksEnabled ? 1 : 0);
  EXPECT_EQ(SlowCheckSchedule().is_due(), kDchecksEnabled);
}

}  // namespace
}  // namespace nines::test::invariants_test
