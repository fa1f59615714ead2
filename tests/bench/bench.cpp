// Benchmarks the simulation of each kind of topology, the use of two cores, and the exact solver.
#include <chrono>
#include <string>

#include <sys/resource.h>

#include <benchmark/benchmark.h>

#include "engine/solve/explore.hpp"
#include "engine/solve/steady_state.hpp"
#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/bench/harness.hpp"
#include "tests/bench/large_model.hpp"

namespace nines::bench {
namespace {

std::string read_library_file(const char* name) {
  return read_bench_file(std::string("../../topologies/library/") + name + ".yaml");
}

void kind(benchmark::State& state, const char* library_name) {
  measure_warm_runs(state, read_library_file(library_name), kRunsPerBlock);
  state.SetLabel(library_name);
}
BENCHMARK_CAPTURE(kind, failover, "postgresql-patroni");
BENCHMARK_CAPTURE(kind, quorum, "etcd-three");
BENCHMARK_CAPTURE(kind, shards, "kafka-topic");
BENCHMARK_CAPTURE(kind, deployments, "weekly-releases");
BENCHMARK_CAPTURE(kind, autoscaling, "kubernetes-autoscaling");
BENCHMARK_CAPTURE(kind, network, "web-shop-two-racks");

/// Measures the speed-up from a second thread, in wall-clock time, with one and two in turn.
void two_threads(benchmark::State& state, const std::string& yaml, std::uint64_t runs) {
  const LazilyCompiledTopologyPtr topology = load_yaml(yaml);
  const System& system = topology->system();
  Campaign campaign;
  campaign.runs = runs;
  std::chrono::duration<double> elapsed[2] = {};
  for (auto _ : state) {
    ++campaign.seed;
    for (const unsigned threads : {1U, 2U}) {
      campaign.threads = threads;
      const auto start_time = std::chrono::steady_clock::now();
      benchmark::DoNotOptimize(estimate(system, campaign, run_campaign(system, campaign)));
      elapsed[threads - 1] += std::chrono::steady_clock::now() - start_time;
    }
  }
  state.counters["speed_up"] = elapsed[0] / elapsed[1];
}
BENCHMARK_CAPTURE(two_threads, small, read_bench_file("small.yaml"), 200'000)->UseRealTime();
BENCHMARK_CAPTURE(two_threads, web_shop, read_library_file("web-shop-two-racks"), 6400)
    ->UseRealTime();

void load_and_compile_10000(benchmark::State& state) {
  const std::string yaml = large_model_yaml();
  for (auto _ : state) benchmark::DoNotOptimize(load_yaml(yaml)->system().model.get());
}
BENCHMARK(load_and_compile_10000)->Unit(benchmark::kMillisecond);

/// Returns a load-balanced group with delayed detection: 4^members states (up/down x in/out).
std::string delayed_detection_yaml(std::int64_t members) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  n-[1.." + std::to_string(members) +
         "]: {kind: node, failures: {f: {mttf: 900h, mttr: 4h}}}\n"
         "groups:\n  g: {policy: active_active, members: n-*, need: 3,\n"
         "      detection: {delay: {down: exponential(mean=30s), up: exponential(mean=10s)}}}\n"
         "services: {s: {from: users, through: g}}\n";
}

class DownStateCollector final : public StateVisitor {
 public:
  explicit DownStateCollector(SignalId available) : available_(available) {}
  void visit(StateId, const StateView& view,
             const std::function<std::span<const double>(SignalFunctionId)>&) override {
    down.push_back(view.value(available_) ? 0 : 1);
  }
  std::vector<std::uint8_t> down;

 private:
  SignalId available_;
};

/// Measures building one Markov chain for the whole group and solving it for the steady state.
void explore_and_solve(benchmark::State& state) {
  const auto system = compile(*load_yaml(delayed_detection_yaml(state.range(0))));
  double explore_s = 0.0;
  double solve_s = 0.0;
  std::size_t states = 0;
  std::size_t transitions = 0;
  using Clock = std::chrono::steady_clock;
  for (auto _ : state) {
    ModulePartition modules(*system->model);
    modules.merge_all();
    DownStateCollector visitor(system->services[0].available);
    const auto start_time = Clock::now();
    const auto explored = explore_module(
        *system->model, modules, modules.modules_with_events().front(), ExploreOptions{}, visitor);
    const auto explored_time = Clock::now();
    benchmark::DoNotOptimize(solve_steady_state(explored->chain, visitor.down));
    const auto solved_time = Clock::now();
    explore_s += std::chrono::duration<double>(explored_time - start_time).count();
    solve_s += std::chrono::duration<double>(solved_time - explored_time).count();
    states = explored->chain.size();
    transitions = explored->chain.outgoing_rates.column.size();
  }
  const auto iterations = static_cast<double>(state.iterations());
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  state.counters["states"] = static_cast<double>(states);
  state.counters["transitions"] = static_cast<double>(transitions);
  state.counters["states/s"] = static_cast<double>(states) * iterations / explore_s;
  state.counters["explore_s"] = explore_s / iterations;
  state.counters["solve_s"] = solve_s / iterations;
  state.counters["peak_MB"] = static_cast<double>(usage.ru_maxrss) / 1024.0;
}
BENCHMARK(explore_and_solve)->Arg(7)->Arg(8)->Arg(10)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace nines::bench
