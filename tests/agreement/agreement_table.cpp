// Prints docs/trust/three-answers.md: the library by simulation, Markov chain and structure.
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <span>

#include <unistd.h>

#include <fmt/format.h>

#include "engine/solve/combine.hpp"
#include "studies/estimate/estimates.hpp"
#include "studies/exact/exact.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structure.hpp"

namespace nines {
namespace {

constexpr const char* kHead = R"(# Three answers

The unavailability of the services of the library, with exponential times, by three methods that
share little code. `nines_agreement > docs/trust/three-answers.md` writes this page, and the tests
check that the methods agree.

| method | what it does |
|---|---|
| simulation | 640 runs of 50 years, 99.9 % intervals |
| Markov chain | solved exactly, from the handlers that the simulator runs |
| structure | a second reading of the topology, by its connections alone |

| topology | service | unavailability, simulated | Markov chain | structure | states |
|---|---|---|---|---|---|
)";

std::atomic<bool> late = false;  // the alarm has rung

struct Chain {
  std::optional<Exact> exact;
  std::string why_not;
};

Chain solved(const Topology& topology, const System& system) {
  if (system.scripted) return {{}, "scripted faults"};
  ExactQuestion question;
  question.most_states = 300'000;
  question.interrupted = &late;
  late = false;
  alarm(60);
  for (const bool lump : {false, true}) {
    if (lump) {
      question.interchangeable = interchangeable(topology, system);
      question.most_states = 5'000'000;
    }
    try {
      return {solve(system, question), ""};
    } catch (const TooManyStates&) {
    } catch (const TooManyCombinations&) {
    } catch (const NotMarkovian& refused) {
      return {{}, refused.what()};
    } catch (const Interrupted&) {
      return {{}, "not solved within a minute"};
    }
    if (lump) break;
  }
  return {{}, "too many states"};
}

void add_rows(const std::string& name) {
  const Loaded loaded = load_topology_file(library_path(name));
  const Topology& topology = *loaded.topology;
  const auto system = compile(topology, Laws::memoryless);
  Campaign campaign;
  campaign.runs = 640;
  campaign.horizon_s = 50 * kYear_s;
  campaign.confidence = 0.999;
  const Estimates estimates = estimate(*system, campaign, run_campaign(*system, campaign));
  const Chain chain = solved(topology, *system);
  std::size_t whole = 0;
  for (std::size_t s = 0; s < topology.services.size(); ++s, ++whole) {
    while (system->services[whole].part_of) ++whole;
    const Estimate& u = estimates.services[whole].unavailability;
    const std::string simulated =
        estimates.services[whole].none_seen
            ? fmt::format("below {:.3g}", u.high)
            : fmt::format("{:.4g} ({:.4g} … {:.4g})", u.value, u.low, u.high);
    const Structure structure = structure_of(topology, s, {.order = 1});
    const std::string by_structure =
        !structure.no_probability.empty() ? structure.no_probability.front()
        : structure.exact()               ? fmt::format("{:.10g}", structure.unavailability_low)
                            : fmt::format("{:.4g} … {:.4g}", structure.unavailability_low,
                                          structure.unavailability_high);
    fmt::print("| {} | {} | {} | {} | {} | {} |\n", name, topology.services[s].name, simulated,
               chain.exact ? fmt::format("{:.10g}", chain.exact->services[whole].unavailability)
                           : chain.why_not,
               by_structure,
               chain.exact ? fmt::format("{}{}", chain.exact->states,
                                         chain.exact->lumped  ? " lumped"
                                         : chain.exact->whole ? ""
                                                              : " apart")
                           : "");
    std::fflush(stdout);
  }
}

}  // namespace
}  // namespace nines

/// Of all, or of those that are named, without a head.
int main(int argc, char** argv) {
  std::signal(SIGALRM, [](int) { nines::late = true; });
  if (argc > 1) {
    for (const char* name : std::span(argv + 1, static_cast<std::size_t>(argc - 1))) {
      nines::add_rows(name);
    }
    return 0;
  }
  fmt::print("{}", nines::kHead);
  for (const std::string& name : nines::library_names()) nines::add_rows(name);
  return 0;
}
