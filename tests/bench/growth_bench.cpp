// Benchmarks how loading, simulation, structural analysis and the exact solver scale from 1,000 to
// 30,000 servers. Compare the fitted big-O complexity, not the absolute times.
#include <algorithm>
#include <string>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "studies/estimate/campaign.hpp"
#include "studies/exact/exact.hpp"
#include "studies/run/run_campaign.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"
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

Topology load_from_yaml(const std::string& text) {
  return *load_topology("growth.yaml", text, "").topology;
}

void grow_load(benchmark::State& state) {
  const std::string text = data_centre_yaml(state.range(0));
  for (auto _ : state) benchmark::DoNotOptimize(load_from_yaml(text));
  state.SetComplexityN(state.range(0));
}

void grow_run_a_year(benchmark::State& state) {
  const auto system = compile(load_from_yaml(data_centre_yaml(state.range(0))));
  Campaign campaign;
  campaign.runs = 1;
  campaign.threads = 1;
  for (auto _ : state) benchmark::DoNotOptimize(run_campaign(*system, campaign));
  state.SetComplexityN(state.range(0));
}

void grow_single_points(benchmark::State& state) {
  const Topology topology = load_from_yaml(independent_pools_yaml(state.range(0)));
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
  const auto system = compile(load_from_yaml(independent_pools_yaml(state.range(0))));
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

}  // namespace
}  // namespace nines::bench
