// Benchmarks nines, through its public API with all default measures, beside a peer that simulates
// the same model: a minimal C++ loop, or SimPy. The two take turns and are measured in CPU time, so
// their ratio holds on a busy machine. Each line ends with the estimates of both, per year.
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <stdexcept>
#include <string>
#include <utility>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "studies/simulation/estimate/campaign.hpp"
#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/bench/baselines.hpp"
#include "tests/bench/harness.hpp"
#include "tests/bench/large_model.hpp"
#include "tests/bench/pair_baseline.hpp"
#include "tests/bench/pods_baseline.hpp"
#include "tests/support/paths.hpp"

namespace nines::bench {
namespace {

/// What one simulator has done so far.
struct SimulatorTotals {
  double cpu_s = 0.0;
  double years = 0.0;
  RunTotals sums;
  double us_per_year() const { return 1e6 * cpu_s / years; }
};

/// Simulates a batch of runs like those of the campaign, and adds them to the totals.
using Peer = std::function<void(const Campaign&, SimulatorTotals&)>;

double simulated_years(const Campaign& campaign) {
  return static_cast<double>(campaign.runs) * campaign.horizon_s / kYear_s;
}

template <class Baseline>
Peer loop(Baseline baseline) {
  return
      [baseline = std::move(baseline)](const Campaign& campaign, SimulatorTotals& totals) mutable {
        const double start_s = process_cpu_s();
        for (std::uint64_t r = 0; r < campaign.runs; ++r)
          baseline.run(campaign.horizon_s, totals.sums);
        totals.cpu_s += process_cpu_s() - start_s;
        totals.years += simulated_years(campaign);
      };
}

/// Runs a model of simpy_models.py, which leaves the start of Python out of its CPU time.
Peer simpy(const char* model, int runs) {
  return [=](const Campaign& campaign, SimulatorTotals& totals) {
    const std::string command =
        fmt::format("'{}' {} --runs {} --seed {}", test::source_path("tests/bench/simpy_models.py"),
                    model, runs, campaign.seed);
    std::FILE* const output = popen(command.c_str(), "r");
    if (output == nullptr) throw std::runtime_error("cannot start " + command);
    for (double* const total : {&totals.cpu_s, &totals.sums.downtime_s, &totals.sums.outages,
                                &totals.sums.lost_writes, &totals.sums.failed_requests}) {
      double value = 0.0;
      if (std::fscanf(output, "%*s %lf", &value) == 1) *total += value;
    }
    if (pclose(output) != 0) throw std::runtime_error("failed: " + command);
    totals.years += runs;
  };
}

/// Adds a campaign of nines to the totals, and returns its number of events.
std::uint64_t run_nines(const System& system, const Campaign& campaign, SimulatorTotals& totals) {
  const double start_s = process_cpu_s();
  const CampaignOutcome outcome = run_campaign(system, campaign);
  const Estimates estimates = estimate(system, campaign, outcome);
  totals.cpu_s += process_cpu_s() - start_s;
  const double years = simulated_years(campaign);
  totals.years += years;
  for (const ServiceEstimates& service : estimates.services) {
    totals.sums.downtime_s += years * service.downtime_per_year_s.value;
    totals.sums.outages += years * service.outages_per_year.value;
    totals.sums.failed_requests +=
        years * service.failed_requests_per_year.value_or(Estimate{}).value;
  }
  totals.sums.lost_writes += years * total_lost_writes(estimates).value_or(Estimate{}).value;
  return outcome.summary.event_count;
}

/// Lists the estimates that the peer makes, each after that of nines.
std::string format_estimates(const SimulatorTotals& ours, const SimulatorTotals& theirs) {
  std::string text;
  for (const auto& [name, sum] :
       {std::pair("downtime_s", &RunTotals::downtime_s), std::pair("outages", &RunTotals::outages),
        std::pair("lost_writes", &RunTotals::lost_writes),
        std::pair("failed_requests", &RunTotals::failed_requests)}) {
    if (theirs.sums.*sum == 0.0) continue;
    text += fmt::format("{} {:.5g} vs {:.5g}; ", name, ours.sums.*sum / ours.years,
                        theirs.sums.*sum / theirs.years);
  }
  return text;
}

void beside(benchmark::State& state, const std::string& yaml, double years_per_run,
            std::uint64_t runs, const Peer& peer) {
  const LazilyCompiledTopologyPtr topology = load_yaml(yaml);
  const System& system = topology->system();
  Campaign campaign;
  campaign.horizon_s = years_per_run * kYear_s;
  campaign.runs = runs;
  campaign.threads = 1;
  SimulatorTotals ours;
  SimulatorTotals theirs;
  std::uint64_t events = 0;
  for (auto _ : state) {
    ++campaign.seed;
    events += run_nines(system, campaign, ours);
    peer(campaign, theirs);
  }
  state.counters["nines_us/year"] = ours.us_per_year();
  state.counters["peer_us/year"] = theirs.us_per_year();
  state.counters["nines_ns/event"] = 1e9 * ours.cpu_s / static_cast<double>(events);
  state.counters["speed_ratio"] = theirs.us_per_year() / ours.us_per_year();
  state.SetLabel(format_estimates(ours, theirs));
}

/// Times `nines run --precision 1%` with all its checks. A peer has only plain runs, and these vary
/// as much as those of nines. Its time is that of one batch, scaled to the runs that it would need.
void time_to_answer(benchmark::State& state, const std::string& yaml, const char* measure,
                    std::uint64_t batch_runs, const Peer& peer) {
  constexpr double kPrecision = 0.01;
  const LazilyCompiledTopologyPtr topology = load_yaml(yaml);
  Campaign batch;
  batch.runs = batch_runs;
  batch.threads = 1;
  const System& system = topology->system();
  const Estimates plain = estimate(system, batch, run_campaign(system, batch).summary);
  const double width =
      relative_half_width(estimates_for_measure(plain, measure).at(0).value_or(Estimate{}));
  const double peer_years = simulated_years(batch) * std::pow(width / kPrecision, 2);
  Campaign precise = batch;
  precise.effort = Effort::thorough;
  precise.runs = kMaxRuns;
  precise.precision = kPrecision;
  precise.precision_measure = measure;
  double our_cpu_s = 0.0;
  SimulatorTotals theirs;
  for (auto _ : state) {
    ++precise.seed;
    const double start_s = process_cpu_s();
    simulate(*topology, precise);
    our_cpu_s += process_cpu_s() - start_s;
    peer(batch, theirs);
  }
  state.counters["nines_s"] = our_cpu_s / static_cast<double>(state.iterations());
  state.counters["peer_s"] = 1e-6 * theirs.us_per_year() * peer_years;
  state.counters["speed_ratio"] = state.counters["peer_s"] / state.counters["nines_s"];
}

BENCHMARK_CAPTURE(time_to_answer, small_loop, read_bench_file("small.yaml"), "unavailability",
                  400'000, loop(SmallModelBaselineSimulator()));
BENCHMARK_CAPTURE(time_to_answer, medium_loop, read_bench_file("medium.yaml"), "unavailability",
                  100'000, loop(MediumModelBaselineSimulator()));
BENCHMARK_CAPTURE(time_to_answer, pair_loop, read_bench_file("pair.yaml"), "unavailability",
                  100'000, loop(PairBaselineSimulator()));
BENCHMARK_CAPTURE(time_to_answer, pair_simpy, read_bench_file("pair.yaml"), "unavailability",
                  100'000, simpy("pair", 1000));
BENCHMARK_CAPTURE(time_to_answer, pods_loop, read_bench_file("autoscaled_pods.yaml"),
                  "failed_requests_per_year", 256, loop(PodsBaselineSimulator()));
BENCHMARK_CAPTURE(time_to_answer, pods_simpy, read_bench_file("autoscaled_pods.yaml"),
                  "failed_requests_per_year", 256, simpy("pods", 10));

BENCHMARK_CAPTURE(beside, small_1_year_loop, read_bench_file("small.yaml"), 1, 20'000,
                  loop(SmallModelBaselineSimulator()));
BENCHMARK_CAPTURE(beside, small_100_years_loop, read_bench_file("small.yaml"), 100, 200,
                  loop(SmallModelBaselineSimulator()));
BENCHMARK_CAPTURE(beside, medium_1_year_loop, read_bench_file("medium.yaml"), 1, 10'000,
                  loop(MediumModelBaselineSimulator()));
BENCHMARK_CAPTURE(beside, medium_10_years_loop, read_bench_file("medium.yaml"), 10, 2000,
                  loop(MediumModelBaselineSimulator()));
// About one event per bucket: nearly all 10,500 components are waiting for a failure.
BENCHMARK_CAPTURE(beside, large_calendar_loop, large_model_yaml(), 1, 640,
                  loop(LargeModelBaselineSimulator(CalendarQueue(10'500, kHour_s))));
BENCHMARK_CAPTURE(beside, large_heap_loop, large_model_yaml(), 1, 640,
                  loop(LargeModelBaselineSimulator(QuaternaryHeap(10'500))));
BENCHMARK_CAPTURE(beside, pair_loop, read_bench_file("pair.yaml"), 1, 10'000,
                  loop(PairBaselineSimulator()));
BENCHMARK_CAPTURE(beside, pair_simpy, read_bench_file("pair.yaml"), 1, 10'000, simpy("pair", 1000));
BENCHMARK_CAPTURE(beside, pods_loop, read_bench_file("autoscaled_pods.yaml"), 1, 256,
                  loop(PodsBaselineSimulator()));
BENCHMARK_CAPTURE(beside, pods_simpy, read_bench_file("autoscaled_pods.yaml"), 1, 256,
                  simpy("pods", 10));

}  // namespace
}  // namespace nines::bench
