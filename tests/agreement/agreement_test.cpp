// Cross-checks three methods that share little code: simulation, the Markov chain of the same
// model, and structural analysis of the topology.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/solve/combine.hpp"
#include "engine/solve/explore.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/rare_events/estimates/combine.hpp"
#include "studies/simulation/run/run_campaign.hpp"
#include "tests/models/generated/failover_generator.hpp"
#include "tests/models/generated/graph_generator.hpp"
#include "tests/models/generated/topology_generator.hpp"
#include "tests/support/support.hpp"
#include "tests/support/test_size.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::test::agreement_test {
namespace {

constexpr double kConfidence = 0.999;

/// Counts how often confidence intervals miss the exact value, and tracks the mean error of the
/// estimates in standard errors.
class IntervalCoverageTally {
 public:
  void record(const Estimate& e, double exact, const std::string& label) {
    if (!(e.high > e.low)) {
      if (std::abs(e.value - exact) <= 1e-9 * std::abs(exact) + 1e-300) return;
      // All runs were equal. They may lack an outcome of one in a million, which counts as a miss.
      EXPECT_NEAR(e.value, exact, 1e-6 * std::abs(exact)) << label;
      missed_interval_messages_.push_back(fmt::format("{}: {}, exact {}", label, e.value, exact));
      return;
    }
    ++interval_count_;
    if (exact < e.low || exact > e.high) {
      missed_interval_messages_.push_back(
          fmt::format("{}: {:.6g} … {:.6g}, exact {:.6g}", label, e.low, e.high, exact));
    }
    constexpr double kQuantile = 3.2905;  // two-sided 99.9 % quantile of the standard normal
    z_score_sum_ += (e.value - exact) / ((e.high - e.low) / (2.0 * kQuantile));
  }
  /// Expects about 1 interval in 1,000 to miss. A correct estimator fails about 1 test in 10,000.
  void expect_coverage(const std::string& label) const {
    const double expected = (1.0 - kConfidence) * interval_count_;
    const double max_misses = expected + 4.0 * std::sqrt(expected) + 2.0;
    const double mean = z_score_sum_ / std::max(interval_count_, 1);
    fmt::print("{}: {} intervals of 99.9 %, {} missed ({:.1f} expected), mean error {:+.3f}\n",
               label, interval_count_, missed_interval_messages_.size(), expected, mean);
    EXPECT_LE(static_cast<double>(missed_interval_messages_.size()), max_misses)
        << fmt::format("{}", fmt::join(missed_interval_messages_, "\n"));
    EXPECT_LT(std::abs(mean), 5.0 / std::sqrt(std::max(interval_count_, 1))) << label;
  }
  int interval_count() const { return interval_count_; }

 private:
  int interval_count_ = 0;
  double z_score_sum_ = 0.0;
  std::vector<std::string> missed_interval_messages_;
};

void record_steady_state_coverage(IntervalCoverageTally& tally, const System& system,
                                  const ExactSolution& exact, const Campaign& campaign,
                                  const std::string& label) {
  const CampaignOutcome outcome = run_campaign(system, campaign);
  const Estimates estimates = estimate(system, campaign, outcome);
  for (std::size_t s = 0; s < exact.services.size(); ++s) {
    const ExactService& expected = exact.services[s];
    const ServiceEstimates& simulated = estimates.services[s];
    const std::string name = label + " " + expected.name;
    if (simulated.no_downtime_seen) continue;  // the estimate is only an upper bound
    // Skip a metric that duplicates another one, because each miss would count twice.
    const auto nearly_equal = [](double a, double b) { return std::abs(a - b) <= 1e-6 * b; };
    if (expected.parent_service &&
        nearly_equal(expected.unavailability,
                     exact.services[*expected.parent_service].unavailability)) {
      continue;
    }
    tally.record(simulated.unavailability, expected.unavailability, name + " unavailability");
    tally.record(simulated.outages_per_year, expected.outages_per_s * kYear_s, name + " outages");
    const bool fails_only_when_down =
        simulated.request_availability &&
        nearly_equal(1.0 - simulated.request_availability->value, simulated.unavailability.value);
    if (expected.load && !fails_only_when_down && simulated.failed_requests_per_year &&
        simulated.failed_requests_per_year->value > 0) {
      tally.record(*simulated.failed_requests_per_year,
                   expected.load->failed_requests_per_s * kYear_s, name + " failed requests");
    }
    if (expected.lost_sessions_per_s && simulated.lost_sessions_per_year->value > 0) {
      tally.record(*simulated.lost_sessions_per_year, *expected.lost_sessions_per_s * kYear_s,
                   name + " lost sessions");
    }
  }
  for (const ExactGroup& expected : exact.groups) {
    for (const GroupEstimates& simulated : estimates.groups) {
      if (simulated.name != expected.name || !simulated.has_failover) continue;
      if (simulated.failovers_per_year.value > 0) {
        tally.record(simulated.failovers_per_year, expected.failovers_per_s * kYear_s,
                     label + " failovers of " + expected.name);
      }
      if (simulated.split_brain_per_year_s.value > 0) {
        tally.record(simulated.split_brain_per_year_s, expected.split_brain_fraction * kYear_s,
                     label + " split brain of " + expected.name);
      }
      if (expected.lost_writes_per_s && simulated.losses->lost_writes_per_year.value > 0) {
        tally.record(simulated.losses->lost_writes_per_year, *expected.lost_writes_per_s * kYear_s,
                     label + " lost writes of " + expected.name);
      }
    }
  }
}

/// Records the metrics over a finite horizon, and the point availability at each sample time.
void record_transient_coverage(IntervalCoverageTally& tally, const System& system,
                               const ExactSolution& exact, const Campaign& campaign,
                               const std::string& label) {
  const Estimates estimates = estimate(system, campaign, run_campaign(system, campaign));
  for (std::size_t s = 0; s < exact.services.size(); ++s) {
    const ExactService& expected = exact.services[s];
    const ServiceEstimates& simulated = estimates.services[s];
    if (simulated.no_downtime_seen || simulated.parent_service_index || !expected.horizon) continue;
    const std::string name = label + " " + expected.name;
    tally.record(simulated.unavailability, expected.horizon->unavailability,
                 name + " unavailability");
    tally.record(simulated.outages_per_year,
                 expected.horizon->expected_outages * kYear_s / campaign.horizon_s,
                 name + " outages");
    tally.record(simulated.no_outage_probability, expected.horizon->no_outage_probability,
                 name + " runs without an outage");
    for (std::size_t i = 0; i < expected.point_unavailability.size(); ++i) {
      tally.record(simulated.point_availability[i].second, 1.0 - expected.point_unavailability[i],
                   fmt::format("{} at {} s", name, simulated.point_availability[i].first));
    }
  }
}

/// Uses small topologies of every policy. It compares transient rather than steady-state results,
/// because some of the topologies take years to approach their steady state.
TEST(Agreement, SimulationMatchesMarkovChainForAllMechanisms) {
  const int kTopologies = quick_or_long(20, 500);
  constexpr double kHorizon_s = 200 * kHour_s;
  IntervalCoverageTally tally;
  int solved = 0;
  std::uint64_t seed = 0;
  for (; solved < kTopologies; ++seed) {
    const GeneratedTopology generated(seed, all_policies()[seed % all_policies().size()], 8);
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, generated.text()));
    const auto system = compile(generated.topology(), DistributionForm::memoryless);
    // The cost of a transient solution grows with the horizon divided by the shortest mean time.
    const auto is_costly = [](const DistributionPtr& distribution) {
      return distribution->depends_on_start_time() ||
             (distribution->mean() > 0 && distribution->mean() < 30.0);
    };
    const std::vector<DistributionPtr>& distributions = system->model->distributions;
    if (system->has_scripted_faults_growth_or_one_offs ||
        std::any_of(distributions.begin(), distributions.end(), is_costly))
      continue;
    ExactSolverOptions request;
    request.max_states = request.max_single_chain_states = 1'500;
    request.horizon_s = kHorizon_s;
    request.time_points_s = {0.01 * kHorizon_s, 0.9 * kHorizon_s};
    std::optional<ExactSolution> exact;
    try {
      exact = solve_exact(*system, request);
    } catch (const std::exception&) {
      continue;  // too many states, or a one-off event
    }
    ++solved;
    Campaign campaign;
    campaign.seed = seed;
    campaign.runs = 2'560;
    campaign.horizon_s = kHorizon_s;
    campaign.confidence = kConfidence;
    campaign.measure_options.point_availability_times_s = request.time_points_s;
    record_transient_coverage(tally, *system, *exact, campaign, fmt::format("seed {}", seed));
  }
  tally.expect_coverage(fmt::format("{} topologies of {} with all mechanisms", solved, seed));
  EXPECT_GT(tally.interval_count(), 3 * kTopologies);
}

TEST(Agreement, SimulationMatchesMarkovChainOnGeneratedTopologies) {
  const int kTopologies = quick_or_long(12, 500);
  IntervalCoverageTally tally;
  int solved = 0;
  int too_large = 0;
  std::uint64_t seed = 1;
  for (; solved < kTopologies; ++seed) {
    const std::string text = FailoverTopologyGenerator(seed, 3, 2).generate_yaml(true);
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, text));
    const auto system = compile(topology_from_yaml(text), DistributionForm::memoryless);
    ExactSolverOptions request;
    request.max_states = 12'000;
    request.max_single_chain_states = 12'000;
    std::optional<ExactSolution> exact;
    try {
      exact = solve_exact(*system, request);
    } catch (const TooManyStates&) {
      ++too_large;
      continue;
    }
    ++solved;
    Campaign campaign;
    campaign.seed = seed;
    campaign.runs = 64;
    campaign.horizon_s = 8'000 * kHour_s;  // long against the MTTF of 100 h
    campaign.confidence = kConfidence;
    record_steady_state_coverage(tally, *system, *exact, campaign, fmt::format("seed {}", seed));
  }
  tally.expect_coverage(
      fmt::format("{} topologies of seeds 1 to {}, {} too large", solved, seed - 1, too_large));
  EXPECT_GT(tally.interval_count(), 3 * kTopologies);
}

/// Quick mode checks only every fourth example; the recorded results of both methods cover all.
TEST(Agreement, SLOW_SimulationMatchesMarkovChainOnExampleTopologies) {
  IntervalCoverageTally tally;
  int solved = 0;
  std::vector<std::string> not_solved;
  const std::vector<std::string> names = library_topology_names();
  for (auto i = quick_or_long<std::size_t>(2, 0); i < names.size();
       i += quick_or_long<std::size_t>(4, 1)) {
    const std::string& name = names[i];
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    ASSERT_TRUE(loaded.topology);
    if (!loaded.topology->scripted_faults.empty()) {
      not_solved.push_back(name + " (scripted)");
      continue;
    }
    const auto system = compile(*loaded.topology, DistributionForm::memoryless);
    ExactSolverOptions request;
    // This topology has 942,432 lumped states. Raising the limit for all would take too long.
    const std::size_t state_limit = name == "kubernetes-one-control-node" ? 1'000'000 : 300'000;
    request.max_states = quick_or_long<std::size_t>(20'000, state_limit);
    request.interchangeable_sets = find_interchangeable_components(*loaded.topology, *system);
    try {
      const ExactSolution exact = solve_exact(*system, request);
      ++solved;
      Campaign campaign;
      campaign.runs = quick_or_long<std::uint64_t>(320, 640);
      campaign.horizon_s = quick_or_long(25, 50) * kYear_s;
      campaign.confidence = kConfidence;
      record_steady_state_coverage(tally, *system, exact, campaign, name);
    } catch (const TooManyStates&) {
      not_solved.push_back(name + " (too many states)");
    } catch (const TooManyCombinations&) {
      not_solved.push_back(name + " (too many combinations)");
    } catch (const NotMarkovian& error) {
      // All times are exponential here. That leaves backlogs, the age of backups, and fleets.
      const std::string reason = error.what();
      EXPECT_TRUE(reason.find("continuous quantity") != std::string::npos ||
                  reason.find("the guests of a fleet") != std::string::npos)
          << name << ": " << reason;
      not_solved.push_back(fmt::format("{} ({})", name, error.what()));
    }
  }
  tally.expect_coverage(fmt::format("{} topologies of the library; not solved: {}", solved,
                                    fmt::join(not_solved, ", ")));
  EXPECT_GE(solved, quick_or_long(9, 33));
}

TEST(Agreement, StructuralAnalysisMatchesMarkovChainOnGeneratedGraphs) {
  const int kGraphs = quick_or_long(80, 500);
  int compared = 0;
  std::uint64_t seed = 1;
  double total_unavailability = 0.0;
  for (; compared < kGraphs; ++seed) {
    const std::string text = graph_yaml(generate_graph(seed));
    const LoadResult loaded = load_topology("generated.yaml", text, "");
    if (!loaded.topology) continue;
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, text));
    const auto system = compile(*loaded.topology);
    const ExactSolution exact = solve_exact(*system, {});
    const StructuralAnalysis structure = analyse_structure(*loaded.topology, 0, {});
    ASSERT_TRUE(structure.why_no_probabilities.empty())
        << structure.why_no_probabilities.front().english();
    ASSERT_TRUE(structure.is_exact());
    const double u = exact.services[0].unavailability;
    ASSERT_NEAR(structure.unavailability_low, u, 1e-10 * u);
    const double outages = exact.services[0].outages_per_s;
    ASSERT_NEAR(*structure.outages_per_s, outages, 1e-10 * outages);
    total_unavailability += u;
    ++compared;
  }
  fmt::print("{} graphs of seeds 1 to {}, unavailable {:.2g} on average\n", compared, seed - 1,
             total_unavailability / compared);
}

TEST(Agreement, StructuralAnalysisMatchesMarkovChainWithGroupDependencies) {
  const std::string network =
      "nines: 1\n"
      "domains: {power: {failures: {cut: {mttf: 1000h, mttr: 10h}}}}\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  sw: {kind: switch}\n"
      "  dns: {kind: node, domain: power, failures: {m: {mttf: 300h, mttr: 2h}}}\n"
      "  lb-[1..2]: {kind: load_balancer, failures: {m: {mttf: 200h, mttr: 1h}}}\n"
      "  a-[1..2]: {kind: node, failures: {m: {mttf: 100h, mttr: 1h}}}\n"
      "links:\n"
      "  x: {between: [users, sw]}\n"
      "  y: {between: [sw, a-*]}\n"
      "  z: {between: [sw, lb-*]}\n"
      "  d: {between: [sw, dns], failures: {cut: {mttf: 700h, mttr: 4h}}}\n"
      "  isp: {between: [users, sw], failures: {cut: {mttf: 1000h, mttr: 10h}}}\n"
      "groups:\n"
      "  names: {policy: active_active, members: dns}\n"
      "  edge: {policy: active_active, members: lb-*NEEDS}\n"
      "  inner: {policy: active_active, members: a-*NEEDS}\n"
      "  g: {policy: active_active, members: inner}\n"
      "services: {v: {from: users, through: [edge, g]}, w: {from: users, through: names}}\n";
  std::string unlinked =
      network.substr(0, network.find("links:")) + network.substr(network.find("groups:"));
  unlinked.erase(unlinked.find("  sw:"), std::string("  sw: {kind: switch}\n").size());
  for (const std::string& base : {network, unlinked}) {
    for (const char* needs : {"", ", needs: power", ", needs: isp", ", needs: dns",
                              ", needs: names", ", needs: [dns, power]"}) {
      std::string text = base;
      for (std::size_t at; (at = text.find("NEEDS")) != std::string::npos;) {
        text.replace(at, 5, needs);
      }
      if (text.find("isp") != std::string::npos && base == unlinked) continue;
      SCOPED_TRACE(text);
      const Topology topology = topology_from_yaml(text);
      const double u = solve_exact(*compile(topology), {}).services[0].unavailability;
      const StructuralAnalysis structure = analyse_structure(topology, 0, {});
      ASSERT_TRUE(structure.is_exact());
      EXPECT_NEAR(structure.unavailability_low, u, 1e-10 * u);
    }
  }
}

TEST(Agreement, StructuralAnalysisMatchesMarkovChainOnExampleTopologies) {
  std::vector<std::string> compared;
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const auto system = compile(*loaded.topology, DistributionForm::memoryless);
    std::size_t system_index = 0;
    for (std::size_t s = 0; s < loaded.topology->services.size(); ++s, ++system_index) {
      while (system->services[system_index].parent_service_index) ++system_index;
      const StructuralAnalysis structure =
          analyse_structure(*loaded.topology, s, {.max_cut_order = 1});
      if (!structure.why_no_probabilities.empty()) continue;
      ExactSolverOptions request;
      request.max_states = quick_or_long<std::size_t>(20'000, 300'000);
      std::optional<ExactSolution> exact;
      try {
        exact = solve_exact(*system, request);
      } catch (const std::runtime_error&) {
        continue;
      }
      const double u = exact->services[system_index].full_unavailability;
      EXPECT_NEAR(structure.unavailability_low, u, 1e-10 * u) << name;
      compared.push_back(name);
    }
  }
  fmt::print("compared: {}\n", fmt::join(compared, ", "));
  EXPECT_GE(compared.size(), 3U);
}

/// Expects equal metrics, except for the attribution of downtime to named components.
void expect_same_solution(const ExactSolution& actual, const ExactSolution& expected) {
  const auto expect_near = [](double a, double b, const char* label) {
    EXPECT_NEAR(a, b, 1e-9 * std::abs(b)) << label;
  };
  for (std::size_t s = 0; s < expected.services.size(); ++s) {
    const ExactService& a = actual.services[s];
    const ExactService& b = expected.services[s];
    expect_near(a.unavailability, b.unavailability, "unavailability");
    expect_near(a.outages_per_s, b.outages_per_s, "outages");
    if (b.mean_time_to_first_outage_s && a.mean_time_to_first_outage_s)
      expect_near(*a.mean_time_to_first_outage_s, *b.mean_time_to_first_outage_s, "first");
    if (b.load) {
      expect_near(a.load->failed_requests_per_s, b.load->failed_requests_per_s, "failed");
      expect_near(a.load->degraded_fraction, b.load->degraded_fraction, "degraded");
    }
    if (b.lost_sessions_per_s) {
      expect_near(*a.lost_sessions_per_s, *b.lost_sessions_per_s, "lost sessions");
    }
  }
  for (std::size_t g = 0; g < expected.groups.size(); ++g) {
    expect_near(actual.groups[g].failovers_per_s, expected.groups[g].failovers_per_s, "failovers");
    expect_near(actual.groups[g].failed_failovers_per_s, expected.groups[g].failed_failovers_per_s,
                "failed failovers");
  }
}

TEST(Agreement, IndependentModulesMatchTheSingleChain) {
  for (const char* name : {"web-shop", "capacity-n-plus-1", "three-of-everything", "spof-moved",
                           "raid-1", "raid-5", "dns-two-sites", "two-and-two"}) {
    SCOPED_TRACE(name);
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const auto system = compile(*loaded.topology, DistributionForm::memoryless);
    ExactSolverOptions request;
    request.max_states = 30'000;
    request.max_single_chain_states = 1;
    request.time_points_s = {10 * kHour_s};
    const ExactSolution modules = solve_exact(*system, request);
    request.max_single_chain_states = 30'000;
    const ExactSolution single_chain = solve_exact(*system, request);
    EXPECT_FALSE(modules.is_single_chain);
    EXPECT_TRUE(single_chain.is_single_chain);
    expect_same_solution(modules, single_chain);
    for (std::size_t s = 0; s < single_chain.services.size(); ++s) {
      const ExactService& x = modules.services[s];
      const ExactService& y = single_chain.services[s];
      EXPECT_NEAR(x.point_unavailability[0], y.point_unavailability[0],
                  1e-7 * y.point_unavailability[0] + 1e-12);
      if (!y.load || !y.load->mean_response_s) continue;
      EXPECT_NEAR(*x.load->mean_response_s, *y.load->mean_response_s,
                  1e-9 * *y.load->mean_response_s);
    }
    for (std::size_t g = 0; g < single_chain.groups.size(); ++g) {
      EXPECT_NEAR(modules.groups[g].split_brain_fraction,
                  single_chain.groups[g].split_brain_fraction,
                  1e-9 * single_chain.groups[g].split_brain_fraction);
    }
  }
}

/// Checks that lumping changes no result. Returns the state counts with and without lumping.
std::pair<std::size_t, std::size_t> lumped_and_full_state_counts(const std::string& text) {
  const Topology topology = topology_from_yaml(text);
  const auto system = compile(topology, DistributionForm::memoryless);
  ExactSolverOptions request;
  request.max_states = 30'000;
  request.max_single_chain_states = 30'000;
  const ExactSolution unlumped = solve_exact(*system, request);
  request.interchangeable_sets = find_interchangeable_components(topology, *system);
  const ExactSolution lumped = solve_exact(*system, request);
  if (request.interchangeable_sets.empty()) return {unlumped.state_count, unlumped.state_count};
  EXPECT_TRUE(lumped.is_lumped) << "what looked interchangeable was not";
  expect_same_solution(lumped, unlumped);
  return {lumped.state_count, unlumped.state_count};
}

std::string six_node_yaml(const std::string& discipline, const std::string& group_keys) {
  const auto repair = [&](const char* priority) -> std::string {
    if (discipline.empty()) return "";
    const bool has_priorities = discipline == "priority" || discipline == "preemptive";
    return std::string(", repair: {crew: ops") + (has_priorities ? ", priority: " : "") +
           (has_priorities ? priority : "") + "}";
  };
  return "nines: 1\n" +
         (discipline.empty() ? "" : "crews: {ops: {size: 1, discipline: " + discipline + "}}\n") +
         "components:\n"
         "  users: {kind: client}\n"
         "  n-[1..5]: {kind: node, failures: {f: {mttf: 100h, mttr: 4h" +
         repair("2") +
         "}}}\n"
         "  m: {kind: node, failures: {f: {mttf: 200h, mttr: 9h" +
         repair("1") +
         "}}}\n"
         "groups: {g: {policy: active_active, members: [n-*, m], need: 4" +
         group_keys +
         "}}\n"
         "services: {s: {from: users, through: g, workload: {reads: 50/s, sessions: 100}}}\n";
}

TEST(Lumping, PreservesResultsForEveryCrewDiscipline) {
  for (const char* discipline : {"fcfs", "random", "shared", "priority", "preemptive"}) {
    SCOPED_TRACE(discipline);
    const auto [lumped, unlumped] =
        lumped_and_full_state_counts(six_node_yaml(discipline, ", sessions: sticky"));
    EXPECT_LT(3 * lumped, unlumped) << discipline;
  }
  // Without a crew, five identical nodes and one other have 2^6 states, or 6 * 2 when lumped.
  const auto plain = lumped_and_full_state_counts(six_node_yaml("", ", sessions: sticky"));
  EXPECT_LT(plain.first, plain.second / 4);
}

TEST(Lumping, PreservesResultsWithDetectionDelaysAndLinks) {
  const auto with_detection = lumped_and_full_state_counts(
      six_node_yaml("", ", sessions: sticky, detection: {delay: {down: 1min}}"));
  EXPECT_LT(10 * with_detection.first, with_detection.second);
  const char* const network = R"(nines: 1
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, failures: {f: {mttf: 500h, mttr: 5h}}}
  n-[1..3]: {kind: node, failures: {f: {mttf: 100h, mttr: 4h}, g: {mttf: 300h, mttr: 1h}}}
links:
  u-1: {between: [users, sw-1]}
  u-2: {between: [users, sw-2]}
  a: {between: [sw-1, n-*], failures: {cut: {mttf: 900h, mttr: 3h}}}
  b: {between: [sw-2, n-*], failures: {cut: {mttf: 700h, mttr: 3h}}}
groups: {g: {policy: active_active, members: n-*, need: 2}}
services: {s: {from: users, through: g}}
)";
  const auto linked = lumped_and_full_state_counts(network);
  EXPECT_LT(3 * linked.first, linked.second);
}

TEST(Lumping, PreservesResultsWithHosts) {
  // Workers are interchangeable, and so are pods, although each kind refers to the other.
  const auto hosted = [](int workers, int pods) {
    return fmt::format(
        "nines: 1\n"
        "components:\n"
        "  users: {{kind: client}}\n"
        "  w-[1..{}]: {{kind: node, failures: {{host: {{mttf: 30d, mttr: 2h, effect: silent}}}}}}\n"
        "  pod-[1..{}]:\n"
        "    kind: node\n"
        "    failures: {{crash: {{mttf: 5d, mttr: 10s}}}}\n"
        "    runs_on: {{hosts: w-*, start: 20s}}\n"
        "groups: {{app: {{policy: active_active, members: pod-*, need: 2}}}}\n"
        "services: {{s: {{from: users, through: app, workload: {{reads: 50/s}}}}}}\n",
        workers, pods);
  };
  for (const auto& [workers, pods] : {std::pair{2, 2}, {3, 2}, {2, 3}}) {
    SCOPED_TRACE(fmt::format("{} workers, {} pods", workers, pods));
    const auto [lumped, unlumped] = lumped_and_full_state_counts(hosted(workers, pods));
    EXPECT_LT(2 * lumped, unlumped);
    fmt::print("{} workers, {} pods: {} states of {}\n", workers, pods, lumped, unlumped);
  }
}

TEST(Lumping, GivesMeanTimeToOutageOfSixtyIdenticalNodes) {
  // 57-out-of-60 nodes: 2^60 states, or 61 when lumped.
  const Topology topology = topology_from_yaml(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  n-[1..60]: {kind: node, failures: {f: {mttf: 1000h, mttr: 1h}}}\n"
      "groups: {g: {policy: active_active, members: n-*, need: 57}}\n"
      "services: {s: {from: users, through: g}}\n");
  const auto system = compile(topology);
  ExactSolverOptions request;
  request.interchangeable_sets = find_interchangeable_components(topology, *system);
  request.avoid_lumping_if_small = true;
  const ExactSolution exact = solve_exact(*system, request);
  EXPECT_TRUE(exact.is_single_chain);
  EXPECT_EQ(exact.state_count, 61U);
  // Birth-death chain: mean time until four nodes are down (Trivedi and Bobbio 2017, section 9.6).
  double mttf_h = 0.0;
  double step_h = 0.0;  // mean time from k nodes down to k + 1
  for (int k = 0; k < 4; ++k) {
    const double failures_per_h = (60 - k) / 1000.0;
    step_h = 1.0 / failures_per_h + k / failures_per_h * step_h;
    mttf_h += step_h;
  }
  EXPECT_NEAR(*exact.services[0].mean_time_to_first_outage_s / kHour_s, mttf_h, 1e-10 * mttf_h);
}

TEST(Lumping, PreservesResultsOnGeneratedTopologies) {
  const int topologies = quick_or_long(6, 12);
  int lumped = 0;
  std::uint64_t seed = 1;
  for (; lumped < topologies && seed < 2'000; ++seed) {
    const std::string text = FailoverTopologyGenerator(seed, 3, 2).generate_yaml(true);
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, text));
    const Topology topology = topology_from_yaml(text);
    if (find_interchangeable_components(topology, *compile(topology, DistributionForm::memoryless))
            .empty())
      continue;
    try {
      const auto [lumped_states, unlumped_states] = lumped_and_full_state_counts(text);
      EXPECT_LT(lumped_states, unlumped_states);
      ++lumped;
    } catch (const TooManyStates&) {
    }
  }
  fmt::print("{} topologies of seeds 1 to {} lumped\n", lumped, seed - 1);
  EXPECT_EQ(lumped, topologies);
}

TEST(Lumping, IsNotAppliedWhenMemberOrderMatters) {
  // Active-standby fails over in list order, so its members are not interchangeable.
  const std::string text =
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  n-[1..3]: {kind: node, failures: {f: {mttf: 100h, mttr: 4h}}}\n"
      "groups: {g: {policy: active_standby, members: n-*}}\n"
      "services: {s: {from: users, through: g}}\n";
  const Topology topology = topology_from_yaml(text);
  EXPECT_TRUE(find_interchangeable_components(topology, *compile(topology)).empty());
}

TEST(Lumping, DetectsComponentsWronglyDeclaredInterchangeable) {
  // The two nodes have different MTTFs, but the test declares them interchangeable.
  const Topology topology = topology_from_yaml(
      "nines: 1\n"
      "components:\n"
      "  users: {kind: client}\n"
      "  a: {kind: node, failures: {f: {mttf: 100h, mttr: 4h}}}\n"
      "  b: {kind: node, failures: {f: {mttf: 300h, mttr: 4h}}}\n"
      "groups: {g: {policy: active_active, members: [a, b]}}\n"
      "services: {s: {from: users, through: g}}\n");
  const auto system = compile(topology);
  ExactSolverOptions request;
  request.max_single_chain_states = 100;
  const ExactSolution unlumped = solve_exact(*system, request);
  InterchangeableUnitSet wrong_set;
  wrong_set.units = {{{ComponentId(0)}, {}, {}, {}}, {{ComponentId(1)}, {}, {}, {}}};
  for (const CompiledComponent& component : system->components) {
    if (component.name == "a") wrong_set.units[0].components = {component.id};
    if (component.name == "b") wrong_set.units[1].components = {component.id};
  }
  ModulePartition modules(*system->model);
  modules.merge_all();
  class NullVisitor final : public StateVisitor {
   public:
    void visit(StateId, const StateView&,
               const std::function<std::span<const double>(SignalFunctionId)>&) override {}
  } visitor;
  ExploreOptions options;
  options.interchangeable_sets = {wrong_set};
  EXPECT_THROW(explore_module(*system->model, modules, modules.modules_with_events().front(),
                              options, visitor),
               NotInterchangeable);
  request.interchangeable_sets = {wrong_set};  // the solver falls back to the unlumped chain
  EXPECT_NEAR(solve_exact(*system, request).services[0].unavailability,
              unlumped.services[0].unavailability, 1e-15);
}

}  // namespace
}  // namespace nines::test::agreement_test
