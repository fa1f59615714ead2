// Benchmarks how loading, simulation, structural analysis and the exact solver scale with the
// number of servers, pods and shards. Compare the sizes with each other, not the absolute times.
#include <algorithm>
#include <string>
#include <string_view>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/bench/harness.hpp"
#include "tests/bench/rack_network.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::bench {
namespace {

constexpr int kServersPerRack = 24;

/// Returns a data centre that lists every server and cable separately, as an inventory does. Each
/// rack has a switch, linked to both core switches, and a service that needs 20 of its servers.
std::string data_centre_yaml(std::int64_t servers) {
  const char* const failures_yaml = "failures: {f: {mttf: 10000h, mttr: 8h}}";
  std::string components = fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  core-[1..2]: {{kind: switch, {}}}\n",
      failures_yaml);
  std::string links = "links:\n  up: {between: [users, core-*]}\n";
  std::string groups = "groups:\n";
  std::string services = "services:\n";
  for (std::int64_t r = 0; r < std::max<std::int64_t>(1, servers / kServersPerRack); ++r) {
    components += fmt::format("  tor-{}: {{kind: switch, {}}}\n", r, failures_yaml);
    links += fmt::format("  t-{0}: {{between: [tor-{0}, core-*]}}\n", r);
    for (int i = 0; i < kServersPerRack; ++i) {
      components += fmt::format("  s-{}-{}: {{kind: node, {}}}\n", r, i, failures_yaml);
      links += fmt::format("  c-{0}-{1}: {{between: [tor-{0}, s-{0}-{1}]}}\n", r, i);
    }
    groups += fmt::format("  g-{0}: {{policy: active_active, members: s-{0}-*, need: 20}}\n", r);
    services += fmt::format("  web-{0}: {{from: users, through: g-{0}}}\n", r);
  }
  return components + links + groups + services;
}

/// Returns the servers and services of data_centre_yaml() with no network: independent groups.
std::string independent_pools_yaml(std::int64_t servers) {
  std::string components = "nines: 1\ncomponents:\n  users: {kind: client}\n";
  std::string groups = "groups:\n";
  std::string services = "services:\n";
  for (std::int64_t r = 0; r < std::max<std::int64_t>(1, servers / kServersPerRack); ++r) {
    components +=
        fmt::format("  s-{}-[1..{}]: {{kind: node, failures: {{f: {{mttf: 10000h, mttr: 8h}}}}}}\n",
                    r, kServersPerRack);
    groups += fmt::format("  g-{0}: {{policy: active_active, members: s-{0}-*, need: 20}}\n", r);
    services += fmt::format("  web-{0}: {{from: users, through: g-{0}}}\n", r);
  }
  return components + groups + services;
}

void grow_load(benchmark::State& state) {
  const std::string text = data_centre_yaml(state.range(0));
  for (auto _ : state) benchmark::DoNotOptimize(load_yaml(text));
  state.SetComplexityN(state.range(0));
}

void grow_run_a_year(benchmark::State& state) {
  const auto system = compile(*load_yaml(data_centre_yaml(state.range(0))));
  Campaign campaign;
  campaign.runs = 1;
  campaign.threads = 1;
  for (auto _ : state) benchmark::DoNotOptimize(run_campaign(*system, campaign));
  state.SetComplexityN(state.range(0));
}

void grow_single_points(benchmark::State& state) {
  const Topology topology = *load_yaml(independent_pools_yaml(state.range(0)));
  for (auto _ : state) {
    StructuralAnalysisOptions options;
    options.wiring = std::make_shared<const TopologyStructureIndex>(topology);
    for (std::size_t s = 0; s < topology.services.size(); ++s) {
      benchmark::DoNotOptimize(analyse_structure(topology, s, options));
    }
  }
  state.SetComplexityN(state.range(0));
}

void grow_solve(benchmark::State& state) {
  const auto system = compile(*load_yaml(independent_pools_yaml(state.range(0))));
  for (auto _ : state) benchmark::DoNotOptimize(solve_exact(*system, {}));
  state.SetComplexityN(state.range(0));
}

void add_server_count_args(benchmark::internal::Benchmark* benchmark) {
  benchmark->Arg(1000)->Arg(3000)->Arg(10'000)->Arg(30'000);
  benchmark->Unit(benchmark::kMillisecond)->Complexity();
}

BENCHMARK(grow_load)->Apply(add_server_count_args);
BENCHMARK(grow_run_a_year)->Apply(add_server_count_args);
BENCHMARK(grow_single_points)->Apply(add_server_count_args);
BENCHMARK(grow_solve)->Apply(add_server_count_args);

/// Does the work of `nines spof`, from loading to the cut sets, on one service over many racks.
void grow_spof_of_racks(benchmark::State& state) {
  const std::string text = test::rack_network_yaml(static_cast<int>(state.range(0)));
  for (auto _ : state) {
    const LazilyCompiledTopologyPtr topology = load_yaml(text);
    const SingleFailureEffects effects = simulate_single_failures(*topology).front();
    benchmark::DoNotOptimize(analyse_structure_with_spofs(*topology, 0, {}, effects));
  }
}
BENCHMARK(grow_spof_of_racks)->Arg(2000)->Arg(20'000)->Unit(benchmark::kMillisecond);

/// Returns a cluster with 11 pods per node in three zones, whose nodes are upgraded in turn. The
/// pods form groups of `group_size` with readiness probes, and each request needs every group.
std::string pods_yaml(std::int64_t pods, std::int64_t group_size) {
  const std::int64_t nodes = std::max<std::int64_t>(3, pods / 11);
  std::string components = fmt::format(R"(nines: 1
types:
  pod:
    failures: {{crash: {{mttf: 20d, mttr: 10s}}, hang: {{effect: hang, mttf: 90d, mttr: 40s}}}}
    runs_on: {{hosts: node-*, evicted_after: 350s, start: 20s}}
domains:
  zone-[1..3]: {{part: zone}}
work:
  upgrade: {{of: nodes, when: {{every: 4week}}, takes: 5min}}
components:
  users: {{kind: client}}
  node-[1..{}]: {{kind: node, part: virtual-machine, domain: {{spread: [zone-1, zone-2, zone-3]}}}}
)",
                                       nodes);
  std::string groups = "groups:\n  nodes: {policy: active_active, members: node-*}\n";
  std::string names;
  for (std::int64_t g = 0; g < pods / group_size; ++g) {
    components += fmt::format(
        "  app{}-[1..{}]: {{kind: node, type: pod, runs_on: {{first_host: node-{}}}}}\n", g,
        group_size, g * group_size % nodes + 1);
    groups += fmt::format(
        "  app{0}: {{policy: active_active, members: app{0}-*, detection: {{health_check: "
        "{{interval: 10s, timeout: 1s, fall: 3, rise: 1}}}}}}\n",
        g);
    names += fmt::format("{}app{}", g == 0 ? "" : ", ", g);
  }
  return components + groups +
         "services:\n  shop: {from: users, workload: {reads: 100/s}, through: [" +
         (group_size == pods ? names : "{all: [" + names + "]}") + "]}\n";
}

/// Returns a store with three replicas of each shard on 12 servers, and the keys of its policy.
std::string shards_yaml(std::int64_t shards, const char* policy_keys) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  server-[1..12]:
    kind: node
    failures:
      crash: {{mttf: 120d, mttr: 5min}}
      hardware: {{effect: silent, mttf: 4y, mttr: 8h}}
groups:
  store: {{members: server-*, shards: {}, replicas: 3, {}}}
services:
  data: {{from: users, through: store, workload: {{reads: 300/s, writes: 100/s}}}}
)",
                     shards, policy_keys);
}

/// Returns how many runs of a model of this size make a block that is short enough to repeat.
std::uint32_t runs_per_block_at(std::int64_t size) {
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(2048 / size, 1, kRunsPerBlock));
}

void grow_pods_in_threes(benchmark::State& state) {
  const std::int64_t pods = state.range(0);
  measure_warm_runs(state, pods_yaml(pods, 3), runs_per_block_at(pods));
}
void grow_pods_in_one_group(benchmark::State& state) {
  const std::int64_t pods = state.range(0);
  measure_warm_runs(state, pods_yaml(pods, pods), runs_per_block_at(pods));
}
void grow_shards(benchmark::State& state, const char* policy_keys) {
  const std::int64_t shards = state.range(0);
  const bool has_events_per_shard =
      std::string_view(policy_keys).find("detection") != std::string_view::npos;
  measure_warm_runs(state, shards_yaml(shards, policy_keys),
                    has_events_per_shard ? runs_per_block_at(shards) : kRunsPerBlock);
}
BENCHMARK(grow_pods_in_threes)->Arg(30)->Arg(300)->Arg(3000);
BENCHMARK(grow_pods_in_one_group)->Arg(30)->Arg(300)->Arg(3000);
BENCHMARK_CAPTURE(grow_shards, failover,
                  "policy: primary_replica, detection: {delay: {down: uniform(7s 9s)}}, "
                  "replication: {mode: in_sync_set, min_replicas: 1, diverged: rewind}")
    ->Arg(12)
    ->Arg(128)
    ->Arg(1024);
BENCHMARK_CAPTURE(grow_shards, quorum, "policy: quorum, election: none")
    ->Arg(12)
    ->Arg(128)
    ->Arg(1024);

}  // namespace
}  // namespace nines::bench
