// Benchmarks rare-event sampling: the time to estimate the unavailability to a relative standard
// error of 1 %, including the preceding analysis of the topology.
#include <regex>
#include <string>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "tests/bench/harness.hpp"
#include "tests/studies/simulation/rare_events/branches_only.hpp"

namespace nines::bench {
namespace {

/// Returns a service that depends on `groups` groups, each needing `min_healthy` of `nodes` nodes.
std::string k_of_n_groups_yaml(int groups, int nodes, int min_healthy,
                               const std::string& failure_mode) {
  std::string components = "nines: 1\ncomponents:\n  users: {kind: client}\n";
  std::string groups_yaml = "groups:\n";
  std::string group_names;
  for (int g = 0; g < groups; ++g) {
    components += fmt::format("  n-{}-[1..{}]: {{kind: node, failures: {{f: {{{}}}}}}}\n", g, nodes,
                              failure_mode);
    groups_yaml += fmt::format("  g-{0}: {{policy: active_active, members: n-{0}-*, need: {1}}}\n",
                               g, min_healthy);
    group_names += fmt::format("{}g-{}", g == 0 ? "" : ", ", g);
  }
  return components + groups_yaml + "services: {s: {from: users, through: [" + group_names +
         "]}}\n";
}

/// Returns medium.yaml with `zeros` appended to each time to failure: "00" multiplies it by 100.
std::string medium_yaml_with_longer_mttf(const std::string& zeros) {
  const std::string text = read_bench_file("medium.yaml");
  return std::regex_replace(text, std::regex("(mttf: |scale=)([0-9]+)h"), "$1$02" + zeros + "h");
}

void time_until_known_to_one_percent(benchmark::State& state, const std::string& text) {
  const LazilyCompiledTopologyPtr topology = load_yaml(text);
  const System& system = topology->system();
  Campaign campaign;
  campaign.threads = 1;
  campaign.precision = 0.0196;
  for (auto _ : state) {
    ++campaign.seed;
    const Estimate unavailability =
        test::estimate_from_branches_only(*topology, system, campaign).services[0].unavailability;
    state.counters["unavailable"] = unavailability.value;
    state.counters["half_width"] =
        0.5 * (unavailability.high - unavailability.low) / unavailability.value;
  }
}

BENCHMARK_CAPTURE(time_until_known_to_one_percent, three_of_five_1e8,
                  k_of_n_groups_yaml(1, 5, 3, "mttf: 10000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(time_until_known_to_one_percent, three_of_five_1e11,
                  k_of_n_groups_yaml(1, 5, 3, "mttf: 100000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(time_until_known_to_one_percent, three_of_five_1e14,
                  k_of_n_groups_yaml(1, 5, 3, "mttf: 1000000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(time_until_known_to_one_percent, medium_10, medium_yaml_with_longer_mttf("0"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(time_until_known_to_one_percent, medium_100, medium_yaml_with_longer_mttf("00"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(time_until_known_to_one_percent, fifty_groups,
                  k_of_n_groups_yaml(50, 4, 2, "mttf: 10000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace nines::bench
