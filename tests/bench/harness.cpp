#include "tests/bench/harness.hpp"

#include <atomic>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <iterator>
#include <new>
#include <stdexcept>

#include <malloc.h>

#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "tests/support/paths.hpp"
#include "topologies/loading/load.hpp"

namespace nines::bench {
namespace {

thread_local std::uint64_t allocation_count = 0;

void reset_peak_memory() {
  malloc_trim(0);
  std::ofstream("/proc/self/clear_refs") << "5";  // see proc(5)
}

double peak_memory_mb() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("VmHWM:")) return std::stod(line.substr(6)) / 1024.0;
  }
  return 0.0;
}

}  // namespace

std::string read_bench_file(const std::string& name) {
  std::ifstream file(test::source_path("tests/bench/") + name);
  return {std::istreambuf_iterator<char>(file), {}};
}

LazilyCompiledTopologyPtr load_yaml(const std::string& yaml) {
  const LoadResult loaded = load_topology("bench.yaml", yaml, "");
  if (!loaded.topology) throw std::runtime_error(loaded.errors.front().message.english());
  return loaded.topology;
}

double process_cpu_s() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

void measure_warm_runs(benchmark::State& state, const std::string& yaml,
                       std::uint32_t runs_per_block) {
  reset_peak_memory();
  const LazilyCompiledTopologyPtr topology = load_yaml(yaml);
  const Campaign campaign = default_campaign(*topology);
  const WarmUp warm_up;
  const auto worker =
      make_plain_run_worker(topology->system(), campaign, warm_up, EqualServices::represented);
  const std::atomic<bool> cancelled = false;
  worker->simulate_block(0, runs_per_block, cancelled);

  std::uint32_t runs = 0;
  double events = 0.0;
  const std::uint64_t allocations_before = allocation_count;
  const double start_s = process_cpu_s();
  for (auto _ : state) {
    runs += runs_per_block;
    const SimulatedBlock block = worker->simulate_block(runs, runs_per_block, cancelled);
    events += static_cast<double>(static_cast<const RunsSummary&>(*block.summary).event_count);
  }
  const double cpu_s = process_cpu_s() - start_s;
  const auto allocations = static_cast<double>(allocation_count - allocations_before);
  state.counters["us/year"] = 1e6 * cpu_s / runs / (campaign.horizon_s / kYear_s);
  state.counters["ns/event"] = 1e9 * cpu_s / events;
  state.counters["allocations/run"] = allocations / runs;
  state.counters["peak_MB"] = peak_memory_mb();
}

}  // namespace nines::bench

// Not inlined, or g++ would take `free` for a mismatch with `new`.
[[gnu::noinline]] void* operator new(std::size_t size) {
  ++nines::bench::allocation_count;
  if (void* const memory = std::malloc(size == 0 ? 1 : size)) return memory;
  throw std::bad_alloc();
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

BENCHMARK_MAIN();
