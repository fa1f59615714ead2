// Rare outages: how long it takes until the downtime is known to a standard error of 1 %, with what
// is learnt about the topology before.
#include <fstream>
#include <iterator>
#include <regex>
#include <string>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "tests/places.hpp"
#include "tests/studies/rare_events/by_branches.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"

namespace nines::bench {
namespace {

/// So many groups of nodes, of each of which so many are needed.
std::string groups_of(int groups, int nodes, int need, const std::string& fails) {
  std::string components = "nines: 1\ncomponents:\n  users: {kind: client}\n";
  std::string all = "groups:\n";
  std::string names;
  for (int g = 0; g < groups; ++g) {
    components +=
        fmt::format("  n-{}-[1..{}]: {{kind: node, failures: {{f: {{{}}}}}}}\n", g, nodes, fails);
    all +=
        fmt::format("  g-{0}: {{policy: active_active, members: n-{0}-*, need: {1}}}\n", g, need);
    names += fmt::format("{}g-{}", g == 0 ? "" : ", ", g);
  }
  return components + all + "services: {s: {from: users, through: [" + names + "]}}\n";
}

/// The medium benchmark, of parts that live so much longer.
std::string medium(const std::string& zeros) {
  std::ifstream file(nines::test::source_path("tests/bench/medium.yaml"));
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  return std::regex_replace(text, std::regex("(mttf: |scale=)([0-9]+)h"), "$1$02" + zeros + "h");
}

void known_to_one_percent(benchmark::State& state, const std::string& text) {
  const Loaded loaded = load_topology("bench.yaml", text, "");
  const auto system = compile(*loaded.topology);
  Campaign campaign;
  campaign.threads = 1;
  campaign.precision = 0.0196;
  for (auto _ : state) {
    ++campaign.seed;
    const Estimate u =
        test::by_branches(*loaded.topology, *system, campaign).services[0].unavailability;
    state.counters["unavailable"] = u.value;
    state.counters["half_width"] = 0.5 * (u.high - u.low) / u.value;
  }
}

BENCHMARK_CAPTURE(known_to_one_percent, three_of_five_1e8,
                  groups_of(1, 5, 3, "mttf: 10000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(known_to_one_percent, three_of_five_1e11,
                  groups_of(1, 5, 3, "mttf: 100000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(known_to_one_percent, three_of_five_1e14,
                  groups_of(1, 5, 3, "mttf: 1000000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(known_to_one_percent, medium_10, medium("0"))->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(known_to_one_percent, medium_100, medium("00"))->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(known_to_one_percent, fifty_groups,
                  groups_of(50, 4, 2, "mttf: 10000h, mttr: 10h"))
    ->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace nines::bench
