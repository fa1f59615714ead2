// Benchmarks nines, through its public API with all default measures, against a minimal baseline
// loop for the same model in the same process. Compare the ratios, not the absolute times.
#include <chrono>
#include <fstream>
#include <iterator>
#include <string>

#include <sys/resource.h>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "engine/solve/explore.hpp"
#include "engine/solve/steady_state.hpp"
#include "studies/estimate/campaign.hpp"
#include "studies/estimate/estimates.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "tests/bench/baselines.hpp"
#include "tests/bench/large_model.hpp"
#include "tests/paths.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"

namespace nines::bench {
namespace {

constexpr double kHour_s = 3600.0;

std::string read_bench_file(const char* name) {
  std::ifstream file(nines::test::source_path("tests/bench/") + name);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::unique_ptr<System> compile_yaml(const std::string& yaml) {
  const LoadResult loaded = load_topology("bench.yaml", yaml, "");
  return compile(*loaded.topology);
}

void through_nines(benchmark::State& state, const std::string& yaml, double horizon_s,
                   std::uint64_t runs, unsigned threads) {
  const auto system = compile_yaml(yaml);
  Campaign campaign;
  campaign.horizon_s = horizon_s;
  campaign.runs = runs;
  campaign.threads = threads;
  std::uint64_t events = 0;
  for (auto _ : state) {
    ++campaign.seed;
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    benchmark::DoNotOptimize(estimate(*system, campaign, outcome));
    events += outcome.summary.event_count;
  }
  state.counters["events/s"] =
      benchmark::Counter(static_cast<double>(events), benchmark::Counter::kIsRate);
  state.counters["ns/event"] =
      benchmark::Counter(static_cast<double>(events) * 1e-9,
                         benchmark::Counter::kIsRate | benchmark::Counter::kInvert);
}

void report_event_rate(benchmark::State& state, const BaselineRunTotals& totals) {
  benchmark::DoNotOptimize(totals.downtime_s);
  state.counters["events/s"] =
      benchmark::Counter(static_cast<double>(totals.events), benchmark::Counter::kIsRate);
  state.counters["ns/event"] =
      benchmark::Counter(static_cast<double>(totals.events) * 1e-9,
                         benchmark::Counter::kIsRate | benchmark::Counter::kInvert);
}

template <class Queue>
void run_k_of_n_baseline(benchmark::State& state, Queue queue, std::size_t components,
                         std::size_t groups, int max_down, double mttf_s, double mttr_s,
                         double horizon_s, std::uint64_t runs) {
  std::vector<std::uint8_t> failed;
  std::vector<int> down_count;
  std::vector<double> outage_start_s(groups);
  BaselineRunTotals totals;
  std::uint64_t seed = 1;
  for (auto _ : state) {
    ExponentialSampler sampler(++seed);
    for (std::uint64_t r = 0; r < runs; ++r) {
      if constexpr (requires { queue.clear(); }) queue.clear();
      simulate_k_of_n_groups(queue, sampler, components, groups, max_down, mttf_s, mttr_s,
                             horizon_s, failed, down_count, outage_start_s, totals);
    }
  }
  report_event_rate(state, totals);
}

void small_by_hand(benchmark::State& state, double horizon_s, std::uint64_t runs) {
  run_k_of_n_baseline(state, QuaternaryHeap(5), 5, 1, 2, 1000 * kHour_s, 10 * kHour_s, horizon_s,
                      runs);
}

constexpr std::uint64_t kLargeRuns = 640;

BENCHMARK_CAPTURE(small_by_hand, 1_year, kYear_s, 20'000)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(through_nines, small_1_year, read_bench_file("small.yaml"), kYear_s, 20'000, 1)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(small_by_hand, 100_years, 100 * kYear_s, 200)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(through_nines, small_100_years, read_bench_file("small.yaml"), 100 * kYear_s, 200,
                  1)
    ->Unit(benchmark::kMillisecond);

void medium_by_hand(benchmark::State& state, double horizon_s, std::uint64_t runs) {
  MediumModelBaselineSimulator model;
  BaselineRunTotals totals;
  std::uint64_t seed = 1;
  for (auto _ : state) {
    model.reseed(++seed);
    for (std::uint64_t r = 0; r < runs; ++r) model.run(horizon_s, totals);
  }
  report_event_rate(state, totals);
  state.counters["unavailability"] = totals.downtime_s / (horizon_s * static_cast<double>(runs) *
                                                          static_cast<double>(state.iterations()));
}
BENCHMARK_CAPTURE(medium_by_hand, 10_years, 10 * kYear_s, 2000)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(through_nines, medium_10_years, read_bench_file("medium.yaml"), 10 * kYear_s,
                  2000, 1)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(medium_by_hand, 1_year, kYear_s, 10'000)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(through_nines, medium_1_year, read_bench_file("medium.yaml"), kYear_s, 10'000, 1)
    ->Unit(benchmark::kMillisecond);

template <class Queue>
void run_large_baseline(benchmark::State& state, Queue queue) {
  LargeModelBaselineSimulator<Queue> model(std::move(queue));
  BaselineRunTotals totals;
  std::uint64_t seed = 1;
  for (auto _ : state) {
    ExponentialSampler sampler(++seed);
    for (std::uint64_t r = 0; r < kLargeRuns; ++r) model.run(sampler, kYear_s, totals);
  }
  report_event_rate(state, totals);
}
void large_by_hand_heap(benchmark::State& state) {
  run_large_baseline(state, QuaternaryHeap(10'500));
}
void large_by_hand_calendar(benchmark::State& state) {
  // About one event per bucket: nearly all 10,500 components are waiting for a failure.
  run_large_baseline(state, CalendarQueue(10'500, kHour_s));
}
BENCHMARK(large_by_hand_heap)->Unit(benchmark::kMillisecond);
BENCHMARK(large_by_hand_calendar)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(through_nines, large_1_year, large_model_yaml(), kYear_s, kLargeRuns, 1)
    ->Unit(benchmark::kMillisecond);

/// Measures simulated years per second for the two-rack web shop (failover, sessions, a replica)
/// on one core and on two. The ratio of the rates per core is the parallel efficiency.
void web_shop(benchmark::State& state) {
  const auto system =
      compile(*load_topology_file(library_topology_path("web-shop-two-racks")).topology);
  Campaign campaign;
  campaign.horizon_s = kYear_s;
  campaign.runs = 2'000;
  campaign.threads = static_cast<unsigned>(state.range(0));
  for (auto _ : state) {
    ++campaign.seed;
    const CampaignOutcome outcome = run_campaign(*system, campaign);
    benchmark::DoNotOptimize(estimate(*system, campaign, outcome));
  }
  const double years = static_cast<double>(state.iterations()) * 2'000.0;
  state.counters["years/s"] = benchmark::Counter(years, benchmark::Counter::kIsRate);
  state.counters["years/s a core"] =
      benchmark::Counter(years / static_cast<double>(state.range(0)), benchmark::Counter::kIsRate);
}
BENCHMARK(web_shop)->Arg(1)->Arg(2)->Unit(benchmark::kMillisecond)->UseRealTime();

BENCHMARK_CAPTURE(through_nines, small_1_core, read_bench_file("small.yaml"), kYear_s, 200'000, 1)
    ->Unit(benchmark::kMillisecond)
    ->UseRealTime();
BENCHMARK_CAPTURE(through_nines, small_2_cores, read_bench_file("small.yaml"), kYear_s, 200'000, 2)
    ->Unit(benchmark::kMillisecond)
    ->UseRealTime();

void load_and_compile_10000(benchmark::State& state) {
  const std::string yaml = large_model_yaml();
  for (auto _ : state) benchmark::DoNotOptimize(compile_yaml(yaml));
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
  const auto system = compile_yaml(delayed_detection_yaml(state.range(0)));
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

BENCHMARK_MAIN();
