// How time grows with a topology: all that may be asked of a data centre, from 1,000 servers to
// 30,000. What counts is the order that the benchmark finds, not the seconds.
#include <algorithm>
#include <string>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "studies/estimate/campaign.hpp"
#include "studies/exact/exact.hpp"
#include "studies/run/run_campaign.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structure.hpp"

namespace nines::bench {
namespace {

constexpr int kServers = 24;  // in a rack, with a switch that has a cable to each of two others

/// Each server and each cable is written by itself, as an inventory is. A service needs 20 servers
/// of its rack.
std::string inventory(std::int64_t servers) {
  const char* const fails = "failures: {f: {mttf: 10000h, mttr: 8h}}";
  std::string components = fmt::format(
      "nines: 1\ncomponents:\n  users: {{kind: client}}\n  core-[1..2]: {{kind: switch, {}}}\n",
      fails);
  std::string links = "links:\n  up: {between: [users, core-*]}\n";
  std::string groups = "groups:\n";
  std::string services = "services:\n";
  for (std::int64_t r = 0; r < std::max<std::int64_t>(1, servers / kServers); ++r) {
    components += fmt::format("  tor-{}: {{kind: switch, {}}}\n", r, fails);
    links += fmt::format("  t-{0}: {{between: [tor-{0}, core-*]}}\n", r);
    for (int i = 0; i < kServers; ++i) {
      components += fmt::format("  s-{}-{}: {{kind: node, {}}}\n", r, i, fails);
      links += fmt::format("  c-{0}-{1}: {{between: [tor-{0}, s-{0}-{1}]}}\n", r, i);
    }
    groups += fmt::format("  g-{0}: {{policy: active_active, members: s-{0}-*, need: 20}}\n", r);
    services += fmt::format("  web-{0}: {{from: users, through: g-{0}}}\n", r);
  }
  return components + links + groups + services;
}

/// The same without a network: then its parts are independent.
std::string pools(std::int64_t servers) {
  std::string components = "nines: 1\ncomponents:\n  users: {kind: client}\n";
  std::string groups = "groups:\n";
  std::string services = "services:\n";
  for (std::int64_t r = 0; r < std::max<std::int64_t>(1, servers / kServers); ++r) {
    components +=
        fmt::format("  s-{}-[1..{}]: {{kind: node, failures: {{f: {{mttf: 10000h, mttr: 8h}}}}}}\n",
                    r, kServers);
    groups += fmt::format("  g-{0}: {{policy: active_active, members: s-{0}-*, need: 20}}\n", r);
    services += fmt::format("  web-{0}: {{from: users, through: g-{0}}}\n", r);
  }
  return components + groups + services;
}

Topology read(const std::string& text) { return *load_topology("growth.yaml", text, "").topology; }

void grow_load(benchmark::State& state) {
  const std::string text = inventory(state.range(0));
  for (auto _ : state) benchmark::DoNotOptimize(read(text));
  state.SetComplexityN(state.range(0));
}

void grow_run_a_year(benchmark::State& state) {
  const auto system = compile(read(inventory(state.range(0))));
  Campaign campaign;
  campaign.runs = 1;
  campaign.threads = 1;
  for (auto _ : state) benchmark::DoNotOptimize(run_campaign(*system, campaign));
  state.SetComplexityN(state.range(0));
}

void grow_single_points(benchmark::State& state) {
  const Topology topology = read(pools(state.range(0)));
  for (auto _ : state) {
    StructureQuestion question;
    question.wiring = std::make_shared<const Wiring>(topology);
    for (std::size_t s = 0; s < topology.services.size(); ++s) {
      benchmark::DoNotOptimize(structure_of(topology, s, question));
    }
  }
  state.SetComplexityN(state.range(0));
}

void grow_solve(benchmark::State& state) {
  const auto system = compile(read(pools(state.range(0))));
  for (auto _ : state) benchmark::DoNotOptimize(solve(*system, {}));
  state.SetComplexityN(state.range(0));
}

void sizes(benchmark::internal::Benchmark* benchmark) {
  benchmark->Arg(1000)->Arg(3000)->Arg(10'000)->Arg(30'000);
  benchmark->Unit(benchmark::kMillisecond)->Complexity();
}

BENCHMARK(grow_load)->Apply(sizes);
BENCHMARK(grow_run_a_year)->Apply(sizes);
BENCHMARK(grow_single_points)->Apply(sizes);
BENCHMARK(grow_solve)->Apply(sizes);

}  // namespace
}  // namespace nines::bench
