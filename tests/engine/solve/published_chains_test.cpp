// Tests the solver on Markov chains with published results.
#include <algorithm>
#include <cmath>
#include <functional>

#include "engine/solve/transient.hpp"
#include "tests/engine/solve/markov_fixtures.hpp"

namespace nines::solve_test {
namespace {

TEST(PublishedChain, B12_WorkstationCluster) {
  const auto below = [](int k) {
    return [k](const std::vector<int>& s) { return !cluster::meets_service_level(s, k); };
  };
  const ChainWithStateMask minimum =
      explore_chain(cluster::workstation_cluster_variables(2), cluster::transitions(2), below(1));
  const MarkovChain& chain = minimum.space.chain;
  EXPECT_EQ(chain.size(), 276U);
  const SteadyState steady = solve_steady_state(chain, minimum.mask);
  // Expected values are from case P-B12 in tests/reference/public.json.
  EXPECT_NEAR(sum_over_mask(steady.probability, minimum.mask), 2.3398233646470147e-06, 2.3e-15);
  // This published value differs from ours by 1.7e-10, perhaps because its iteration stopped early.
  // Two derivations in public.json agree with ours.
  EXPECT_NEAR(1.0 - sum_over_mask(steady.probability, minimum.mask), 0.99999766034263426, 2e-10);
  const ChainWithStateMask premium =
      explore_chain(cluster::workstation_cluster_variables(2), cluster::transitions(2), below(2));
  EXPECT_NEAR(sum_over_mask(steady.probability, premium.mask), 3.8466437637154164e-05, 3.8e-14);
  const TransientSolution at_100h = solve_transient(chain, 100.0);
  EXPECT_NEAR(sum_over_mask(at_100h.probability, minimum.mask), 2.3397873548347773e-06, 2.3e-15);
  const TransientSolution by_100h =
      solve_transient(with_absorbing_states(chain, minimum.mask), 100.0);
  EXPECT_NEAR(sum_over_mask(by_100h.probability, minimum.mask), 5.546125470441936e-05, 5.5e-14);
}

TEST(PublishedChain, B12_RepairsOfTheWorkstationCluster) {
  // Expected repairs in 100 h: the time in each state, weighted by that state's repair rate.
  const double repair_rates[] = {0.0, 2.0, 2.0, 0.25, 0.25, 0.125};
  double total = 0.0;
  for (int unit = 1; unit <= 5; ++unit) {
    const ChainWithStateMask busy = explore_chain(
        cluster::workstation_cluster_variables(2), cluster::transitions(2),
        [unit](const std::vector<int>& s) { return s[cluster::kRepairUnit] == unit; });
    total += repair_rates[unit] *
             sum_over_mask(solve_transient(busy.space.chain, 100.0).occupation_time_s, busy.mask);
  }
  EXPECT_NEAR(total, 0.8602815057968083, 1e-9 * total);
}

/// Cardiac assist system of Boudali, Crouzen and Stoelinga (2007): no repair, arbitrary time unit.
TEST(PublishedChain, B13_CardiacAssistSystem) {
  // Each subsystem is its own chain. The CPU's variables are a primary and a spare; a trigger event
  // fails both. The motor's are motors A and B and a switch, which matters only if it fails before
  // A. The pump's variable counts the working pumps, out of two running and one spare.
  const auto cpu_failed = [](const std::vector<int>& s) { return s[0] + s[1] == 0; };
  const TransitionFunction cpu_transitions = [](const std::vector<int>& s) {
    std::vector<ChainTransition> outgoing;
    if (s[0] != 0) outgoing.push_back({0.5, {0, s[1]}});
    if (s[1] != 0) outgoing.push_back({s[0] != 0 ? 0.25 : 0.5, {s[0], 0}});
    if (s[0] + s[1] > 0) outgoing.push_back({0.4, {0, 0}});
    return outgoing;
  };
  const auto motor_failed = [](const std::vector<int>& s) {
    return s[0] == 0 && (s[1] == 0 || s[2] == 0);
  };
  const TransitionFunction motor_transitions = [](const std::vector<int>& s) {
    std::vector<ChainTransition> outgoing;
    if (s[0] != 0) {
      outgoing.push_back({1.0, {0, s[1], s[2]}});
      if (s[2] != 0) outgoing.push_back({0.01, {1, s[1], 0}});
    } else if (s[1] != 0 && s[2] != 0) {
      outgoing.push_back({1.0, {0, 0, s[2]}});
    }
    return outgoing;
  };
  const auto pumps_failed = [](const std::vector<int>& s) { return s[0] == 0; };
  const TransitionFunction pump_transitions = [](const std::vector<int>& s) {
    std::vector<ChainTransition> outgoing;
    if (s[0] > 0) outgoing.push_back({std::min(s[0], 2) * 1.0, {s[0] - 1}});
    return outgoing;
  };
  const auto unreliability_at_1 =
      [](const std::vector<VariableSpec>& variables, const TransitionFunction& transitions,
         const std::function<bool(const std::vector<int>&)>& is_failed) {
        const ChainWithStateMask marked = explore_chain(variables, transitions, is_failed);
        return sum_over_mask(solve_transient(marked.space.chain, 1.0).probability, marked.mask);
      };
  const double c =
      unreliability_at_1({{"p", 0, 1, 1}, {"b", 0, 1, 1}}, cpu_transitions, cpu_failed);
  const double m = unreliability_at_1({{"a", 0, 1, 1}, {"b", 0, 1, 1}, {"s", 0, 1, 1}},
                                      motor_transitions, motor_failed);
  const double p = unreliability_at_1({{"pumps", 0, 3, 3}}, pump_transitions, pumps_failed);
  // Expected values are from case P-B13 in tests/reference/public.json.
  EXPECT_NEAR(c, 0.4135645595363091, 1e-10);
  EXPECT_NEAR(m, 0.2660743988366575, 1e-10);
  EXPECT_NEAR(p, 0.20515865149729418, 1e-10);
  EXPECT_NEAR(1.0 - (1.0 - c) * (1.0 - m) * (1.0 - p), 0.6579002969690537, 1e-10);
}

/// Goyal, Shahabuddin and Nicola's database (Heidelberger, "Fast simulation of rare events in
/// queueing and reliability models", 1995, section 4): two processor pairs, two controller pairs,
/// six clusters of four disks, two equally likely failure modes, one repairer. A processor failure
/// spreads to the other pair with probability 0.01. Each pair and cluster has a variable, 8 n1 + n2
/// for n1 and n2 failures in the two modes. A last variable holds the repairer's current job.
namespace database {

constexpr int kMaxFailed = 7;  // of 32 components; relative truncation error 1e-9
constexpr std::size_t kPairCount = 4;
constexpr std::size_t kUnitCount = 10;

int failure_count_in_mode(int state, int mode) { return mode == 0 ? state / 8 : state % 8; }
int failed_count(int state) { return state / 8 + state % 8; }
int encoding_of_one_failure(int mode) { return mode == 0 ? 8 : 1; }

bool is_down(const std::vector<int>& s) {
  for (std::size_t u = 0; u < kUnitCount; ++u) {
    if (failed_count(s[u]) >= 2) return true;
  }
  return false;
}

/// Lumps the identical disk clusters by sorting them, and remaps the repairer's job to match.
std::vector<int> canonical_state(std::vector<int> s) {
  const bool busy = s.size() > kUnitCount && s[kUnitCount] != 0;
  const std::size_t unit = busy ? static_cast<std::size_t>((s[kUnitCount] - 1) / 2) : 0;
  const int value = busy ? s[unit] : 0;
  std::sort(s.begin() + kPairCount, s.begin() + kUnitCount, std::greater<>());
  if (busy && unit >= kPairCount) {
    const auto at = std::find(s.begin() + kPairCount, s.begin() + kUnitCount, value);
    s[kUnitCount] = static_cast<int>(at - s.begin()) * 2 + (s[kUnitCount] - 1) % 2 + 1;
  }
  return s;
}

/// If `non_preemptive`, the repairer finishes each job and picks the next at random. Otherwise all
/// failed components share the repairer equally (processor sharing).
TransitionFunction transitions(bool non_preemptive) {
  return [non_preemptive](const std::vector<int>& s) {
    std::vector<ChainTransition> outgoing;
    int total_failed = 0;
    for (std::size_t u = 0; u < kUnitCount; ++u) total_failed += failed_count(s[u]);
    // Adds a transition. An idle repairer then picks a failed component uniformly at random.
    const auto add = [&](double rate, const std::vector<int>& to) {
      if (!non_preemptive || to[kUnitCount] != 0) {
        outgoing.push_back({rate, canonical_state(to)});
        return;
      }
      int count = 0;
      for (std::size_t u = 0; u < kUnitCount; ++u) count += failed_count(to[u]);
      if (count == 0) outgoing.push_back({rate, canonical_state(to)});
      for (std::size_t u = 0; u < kUnitCount && count > 0; ++u) {
        for (int mode = 0; mode < 2; ++mode) {
          const int in_mode = failure_count_in_mode(to[u], mode);
          if (in_mode == 0) continue;
          std::vector<int> in_repair = to;
          in_repair[kUnitCount] = static_cast<int>(u) * 2 + mode + 1;
          outgoing.push_back({rate * in_mode / count, canonical_state(std::move(in_repair))});
        }
      }
    };
    for (std::size_t u = 0; u < kUnitCount && total_failed < kMaxFailed; ++u) {
      const int size = u < kPairCount ? 2 : 4;
      const double rate = (size - failed_count(s[u])) / (u < kPairCount ? 2000.0 : 6000.0);
      if (rate == 0.0) continue;
      for (int mode = 0; mode < 2; ++mode) {
        std::vector<int> to = s;
        to[u] += encoding_of_one_failure(mode);
        const std::size_t other = 1 - u;  // the other processor pair, if u < 2
        if (u < 2 && failed_count(s[other]) < 2 && total_failed + 1 < kMaxFailed) {
          add(0.5 * rate * 0.99, to);
          for (int other_mode = 0; other_mode < 2; ++other_mode) {
            std::vector<int> both = to;
            both[other] += encoding_of_one_failure(other_mode);
            add(0.5 * rate * 0.01 * 0.5, both);
          }
        } else {
          add(0.5 * rate, to);
        }
      }
    }
    for (std::size_t u = 0; u < kUnitCount; ++u) {
      for (int mode = 0; mode < 2; ++mode) {
        const int in_mode = failure_count_in_mode(s[u], mode);
        const double rate = mode == 0 ? 1.0 : 0.5;
        std::vector<int> to = s;
        to[u] -= encoding_of_one_failure(mode);
        if (non_preemptive) {
          if (s[kUnitCount] != static_cast<int>(u) * 2 + mode + 1) continue;
          to[kUnitCount] = 0;
          add(rate, to);
        } else if (in_mode > 0) {
          add(rate * in_mode / total_failed, to);
        }
      }
    }
    return outgoing;
  };
}

double unavailability(bool non_preemptive) {
  std::vector<VariableSpec> variables;
  for (std::size_t u = 0; u < kUnitCount; ++u)
    variables.push_back({"u" + std::to_string(u), 0, 40, 0});
  if (non_preemptive) variables.push_back({"works at", 0, 2 * kUnitCount, 0});
  const ChainWithStateMask marked = explore_chain(variables, transitions(non_preemptive), is_down);
  return sum_over_mask(solve_steady_state(marked.space.chain, marked.mask).probability,
                       marked.mask);
}

}  // namespace database

// The published values are truncated, not rounded: ours are 9.313117e-6 and 1.03532998e-5.

TEST(PublishedChain, FaultTolerantDatabaseWithSharedRepair) {
  EXPECT_EQ(std::floor(database::unavailability(false) * 1e11), 931311.0);
}

TEST(PublishedChain, SLOW_FaultTolerantDatabaseWithNonPreemptiveRepair) {
  EXPECT_EQ(std::floor(database::unavailability(true) * 1e11), 1035329.0);
}

/// Trivedi's pair with imperfect coverage, as published: no other event occurs during a failover.
TEST(PublishedChain, B05_ImperfectCoverage) {
  const double l = 1.0 / 1000, mu = 1.0 / 5, failover = 120.0, reboot = 6.0, coverage = 0.95;
  // States: 0 both up, 1 failover, 2 reboot, 3 one up, 4 both down.
  const TransitionFunction transitions =
      [=](const std::vector<int>& s) -> std::vector<ChainTransition> {
    switch (s[0]) {
      case 0:
        return {{2 * l * coverage, {1}}, {2 * l * (1 - coverage), {2}}};
      case 1:
        return {{failover, {3}}};
      case 2:
        return {{reboot, {3}}};
      case 3:
        return {{mu, {0}}, {l, {4}}};
      default:
        return {{mu, {3}}};
    }
  };
  const auto is_down = [](const std::vector<int>& s) {
    return s[0] == 1 || s[0] == 2 || s[0] == 4;
  };
  const ChainWithStateMask marked = explore_chain({{"s", 0, 4, 0}}, transitions, is_down);
  const SteadyState steady = solve_steady_state(marked.space.chain, marked.mask);
  EXPECT_NEAR(sum_over_mask(steady.probability, marked.mask), 8.167649672180242e-05, 8e-15);
  const double outages_per_h = probability_flux(marked.space.chain, steady.probability,
                                                complement(marked.mask), marked.mask);
  EXPECT_NEAR(outages_per_h * 8760, 17.43184343853101, 1e-9 * 17.4);
}

}  // namespace
}  // namespace nines::solve_test
