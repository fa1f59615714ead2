// Prints tests/agreement/three-methods.md: unavailabilities of the example topologies by three
// methods.
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <span>

#include <unistd.h>

#include <fmt/format.h>

#include "engine/solve/combine.hpp"
#include "studies/simulation/estimate/estimates.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines {
namespace {

constexpr const char* kPageHeader = R"(# Cross-check of three methods

This page compares the unavailability of library topologies as computed by three methods that
share little code. All times are made exponential. Topologies that only simulation can evaluate
are omitted. The tests check that the methods agree; `nines_agreement >
tests/agreement/three-methods.md` writes this page.

| Method | How it works |
|---|---|
| Simulation | 640 runs of 50 years, with 99.9 % confidence intervals |
| Markov chain | Built from the simulator's event handlers and solved exactly |
| Structure | Computed from the topology's minimal cut sets, without the event handlers |

In the last column, "lumped" means that equivalent states were merged, and "in modules" that
independent parts of the topology were solved separately.

| Topology | Service | Simulation | Markov chain | Structure | States |
|---|---|---|---|---|---|
)";

std::atomic<bool> timed_out = false;  // set by the SIGALRM handler

struct ExactSolutionOrError {
  std::optional<ExactSolution> exact;
  std::string failure_reason;
};

ExactSolutionOrError try_solve(const Topology& topology, const System& system) {
  if (system.has_scripted_faults_growth_or_one_offs) return {{}, "scripted faults"};
  ExactSolverOptions request;
  request.max_states = 300'000;
  request.interrupted = &timed_out;
  timed_out = false;
  alarm(60);
  for (const bool use_lumping : {false, true}) {
    if (use_lumping) {
      request.interchangeable_sets = find_interchangeable_components(topology, system);
      request.max_states = 5'000'000;
    }
    try {
      return {solve_exact(system, request), ""};
    } catch (const TooManyStates&) {
    } catch (const TooManyCombinations&) {
    } catch (const NotMarkovian& error) {
      return {{}, error.what()};
    } catch (const Interrupted&) {
      return {{}, "not solved within a minute"};
    }
    if (use_lumping) break;
  }
  return {{}, "too many states"};
}

void print_topology_rows(const std::string& name) {
  const LoadResult loaded = load_topology_file(library_topology_path(name));
  const Topology& topology = *loaded.topology;
  const auto system = compile(topology, DistributionForm::memoryless);
  Campaign campaign;
  campaign.runs = 640;
  campaign.horizon_s = 50 * kYear_s;
  campaign.confidence = 0.999;
  const Estimates estimates = estimate(*system, campaign, run_campaign(*system, campaign));
  const ExactSolutionOrError chain = try_solve(topology, *system);
  std::size_t system_index = 0;
  for (std::size_t s = 0; s < topology.services.size(); ++s, ++system_index) {
    while (system->services[system_index].parent_service_index) ++system_index;
    const Estimate& u = estimates.services[system_index].unavailability;
    const std::string simulated =
        estimates.services[system_index].no_downtime_seen
            ? fmt::format("below {:.3g}", u.high)
            : fmt::format("{:.4g} ({:.4g} … {:.4g})", u.value, u.low, u.high);
    const StructuralAnalysis structure = analyse_structure(topology, s, {.max_cut_order = 1});
    if (!chain.exact && !structure.why_no_probabilities.empty()) continue;  // nothing to compare
    const std::string by_structure =
        !structure.why_no_probabilities.empty() ? structure.why_no_probabilities.front().english()
        : structure.is_exact() ? fmt::format("{:.10g}", structure.unavailability_low)
                               : fmt::format("{:.4g} … {:.4g}", structure.unavailability_low,
                                             structure.unavailability_high);
    fmt::print("| {} | {} | {} | {} | {} | {} |\n", name, topology.services[s].name, simulated,
               chain.exact
                   ? fmt::format("{:.10g}", chain.exact->services[system_index].unavailability)
                   : chain.failure_reason,
               by_structure,
               chain.exact ? fmt::format("{}{}", chain.exact->state_count,
                                         chain.exact->is_lumped         ? " lumped"
                                         : chain.exact->is_single_chain ? ""
                                                                        : " in modules")
                           : "");
    std::fflush(stdout);
  }
}

}  // namespace
}  // namespace nines

/// Prints the whole page or, if topologies are named as arguments, only their rows.
int main(int argc, char** argv) {
  std::signal(SIGALRM, [](int) { nines::timed_out = true; });
  if (argc > 1) {
    for (const char* name : std::span(argv + 1, static_cast<std::size_t>(argc - 1))) {
      nines::print_topology_rows(name);
    }
    return 0;
  }
  fmt::print("{}", nines::kPageHeader);
  for (const std::string& name : nines::library_topology_names()) nines::print_topology_rows(name);
  return 0;
}
