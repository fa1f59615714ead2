// Tests the exact solver: state-space exploration, steady-state and transient solutions.
#include <algorithm>
#include <cmath>

#include <gtest/gtest.h>

#include "engine/solve/combine.hpp"
#include "engine/solve/transient.hpp"
#include "tests/engine/solve/markov_fixtures.hpp"

namespace nines::solve_test {
namespace {

// ---- Numerical methods

/// Uses the workstation cluster with 8 workstations on each side, which has thousands of states.
TEST(SteadyState, MultilevelAgreesWithElimination) {
  const int n = 8;
  const ChainWithStateMask marked =
      explore_chain(cluster::workstation_cluster_variables(n), cluster::transitions(n),
                    [](const std::vector<int>& s) { return !cluster::meets_service_level(s, 6); });
  const MarkovChain& chain = marked.space.chain;
  SteadyStateOptions direct;
  direct.max_direct_solve_states = 10'000;
  const SteadyState exact = solve_steady_state(chain, marked.mask, direct);
  EXPECT_EQ(exact.method, "elimination");
  SteadyStateOptions iterative;
  iterative.max_direct_solve_states = 10;
  const SteadyState multilevel = solve_steady_state(chain, marked.mask, iterative);
  EXPECT_EQ(multilevel.method, "multilevel");
  EXPECT_LE(multilevel.residual, 1e-12);
  for (std::size_t i = 0; i < chain.size(); ++i) {
    if (marked.mask[i] == 0) continue;
    EXPECT_NEAR(multilevel.probability[i], exact.probability[i], 1e-9 * exact.probability[i]) << i;
  }
}

/// 3,000 components, each down with probability 0.1 %, give a binomial distribution in which most
/// probabilities underflow a double.
TEST(SteadyState, HandlesProbabilitiesThatUnderflow) {
  const int n = 3'000;
  const double failure_rate = 1e-3 / 0.999;  // per second; the repair rate is 1 per second
  MarkovChain chain;
  for (int down = 0; down <= n; ++down) {
    if (down > 0) chain.outgoing_rates.append_to_current_row(static_cast<StateId>(down - 1), down);
    if (down < n) {
      chain.outgoing_rates.append_to_current_row(static_cast<StateId>(down + 1),
                                                 (n - down) * failure_rate);
    }
    chain.outgoing_rates.end_row();
  }
  chain.initial_probabilities = {{0, 1.0}};
  StateMask mask(chain.size(), 0);
  std::fill(mask.begin() + 16, mask.end(), 1);
  const SteadyState steady = solve_steady_state(chain, mask);
  double exact = std::exp(n * std::log(0.999));
  for (int down = 0; down < 30; ++down) {
    EXPECT_NEAR(steady.probability[static_cast<std::size_t>(down)], exact, 1e-9 * exact) << down;
    exact *= failure_rate * (n - down) / (down + 1);
  }
}

TEST(SteadyState, WeightsClosedClassesByAbsorptionProbability) {
  // State 0 goes to 1 with probability 1/4 and to 2 with 3/4. States 1 and 3 then alternate.
  const TransitionFunction transitions =
      [](const std::vector<int>& s) -> std::vector<ChainTransition> {
    if (s[0] == 0) return {{1.0, {1}}, {3.0, {2}}};
    if (s[0] == 1) return {{2.0, {3}}};
    if (s[0] == 3) return {{6.0, {1}}};
    return {};
  };
  const auto probability_of = [&](int state) {
    const ChainWithStateMask marked = explore_chain(
        {{"s", 0, 3, 0}}, transitions, [&](const std::vector<int>& s) { return s[0] == state; });
    return sum_over_mask(solve_steady_state(marked.space.chain, marked.mask).probability,
                         marked.mask);
  };
  EXPECT_NEAR(probability_of(0), 0.0, 1e-15);
  EXPECT_NEAR(probability_of(2), 0.75, 1e-14);
  EXPECT_NEAR(probability_of(1), 0.25 * 0.75, 1e-14);
  EXPECT_NEAR(probability_of(3), 0.25 * 0.25, 1e-14);
}

TEST(MeanFirstPassage, IsInfiniteIfTheTargetMayNeverBeReached) {
  const TransitionFunction transitions =
      [](const std::vector<int>& s) -> std::vector<ChainTransition> {
    if (s[0] == 0) return {{1.0, {1}}, {3.0, {2}}};
    return {};
  };
  const auto mean_time_to = [&](auto is_target) {
    const ChainWithStateMask marked = explore_chain({{"s", 0, 2, 0}}, transitions, is_target);
    return mean_first_passage_s(marked.space.chain, marked.mask);
  };
  EXPECT_TRUE(std::isinf(mean_time_to([](const std::vector<int>& s) { return s[0] == 1; })));
  EXPECT_NEAR(mean_time_to([](const std::vector<int>& s) { return s[0] != 0; }), 0.25, 1e-14);
  EXPECT_EQ(mean_time_to([](const std::vector<int>& s) { return s[0] == 0; }), 0.0);
}

TEST(Transient, MethodsAgree) {
  const int n = 3;
  const ChainWithStateMask marked =
      explore_chain(cluster::workstation_cluster_variables(n), cluster::transitions(n),
                    [](const std::vector<int>& s) { return !cluster::meets_service_level(s, 2); });
  const MarkovChain& chain = marked.space.chain;
  for (const double t : {0.1, 3.0, 200.0}) {
    TransientOptions uniformise;
    uniformise.max_states_for_matrix_squaring = 0;
    TransientOptions doubling;
    doubling.max_states_for_matrix_squaring = 10'000;
    TransientOptions contour;
    contour.max_states_for_matrix_squaring = 0;
    contour.max_uniformisation_work = 0;
    const TransientSolution a = solve_transient(chain, t, uniformise);
    const TransientSolution c = solve_transient(chain, t, contour);
    EXPECT_EQ(a.method, "uniformisation");
    double total_time_s = 0.0;
    for (const double time_s : a.occupation_time_s) total_time_s += time_s;
    EXPECT_NEAR(total_time_s, t, 1e-12 * t);
    if (t == 200.0) {
      const TransientSolution b = solve_transient(chain, t, doubling);
      EXPECT_EQ(b.method, "doubling");
      EXPECT_EQ(c.method, "contour");
      for (std::size_t i = 0; i < chain.size(); ++i) {
        EXPECT_NEAR(b.probability[i], a.probability[i], 1e-10 * a.probability[i]) << i;
        EXPECT_NEAR(b.occupation_time_s[i], a.occupation_time_s[i], 1e-10 * a.occupation_time_s[i])
            << i;
        EXPECT_NEAR(c.probability[i], a.probability[i], 1e-11) << i;
        EXPECT_NEAR(c.occupation_time_s[i], a.occupation_time_s[i], 1e-9) << i;
      }
    }
  }
}

/// A fast pair of states, from which a third is reached at a rate of 1e-9.
TEST(Transient, GivesUpEarlyOnAChainThatConvergesTooSlowly) {
  MarkovChain chain;
  chain.outgoing_rates.append_to_current_row(1, 1.0);
  chain.outgoing_rates.end_row();
  chain.outgoing_rates.append_to_current_row(0, 0.5);
  chain.outgoing_rates.append_to_current_row(2, 1.5e-9);
  chain.outgoing_rates.end_row();
  chain.outgoing_rates.append_to_current_row(1, 1e-9);
  chain.outgoing_rates.end_row();
  chain.initial_probabilities = {{0, 1.0}};
  constexpr double kMaxJumps = 1e6;
  int reports = 0;
  const TransientSolution solution = solve_transient(chain, 1e9,
                                                     {.max_states_for_matrix_squaring = 0,
                                                      .max_uniformisation_work = 7 * kMaxJumps,
                                                      .on_progress = [&](double) { ++reports; }});
  EXPECT_EQ(solution.method, "contour");
  EXPECT_NEAR(solution.probability[2], 0.5 * -std::expm1(-2.0), 1e-6);
  EXPECT_LT(reports, kMaxJumps / 256 / 10);  // one for every 256 jumps
}

// ---- Exploration of models

TEST(Explore, RejectsAndListsAllNonExponentialTimes) {
  ModelBuilder model;
  model.add_component("a", {{"f", deterministic(10.0), exponential(1.0)}});
  model.add_component("b", {{"f", exponential(10.0), uniform(1.0, 2.0)}});
  const auto built = model.build();
  PredicateMaskVisitor marker([](const StateView&) { return false; });
  try {
    explore_as_one_module(*built, marker);
    FAIL();
  } catch (const NotMarkovian& error) {
    ASSERT_EQ(error.reasons().size(), 2U);
    EXPECT_EQ(error.reasons()[0].source_name, "a/f");
    EXPECT_EQ(error.reasons()[1].source_name, "b/f");
  }
}

TEST(Explore, StopsEarlyAtTheStateLimit) {
  ModelBuilder model;
  for (int i = 0; i < 12; ++i) {
    model.add_component("n" + std::to_string(i), {{"f", exponential(10.0), exponential(1.0)}});
  }
  const auto built = model.build();
  PredicateMaskVisitor marker([](const StateView&) { return false; });
  ExploreOptions options;
  options.max_states = 4096;
  EXPECT_EQ(explore_as_one_module(*built, marker, options).chain.size(), 4096U);
  options.max_states = 4095;
  int visited = 0;
  PredicateMaskVisitor counting_marker([&visited](const StateView&) { return ++visited < 0; });
  EXPECT_THROW(explore_as_one_module(*built, counting_marker, options), TooManyStates);
  EXPECT_LE(visited, 512) << "any of the twelve can be down with any other: that is known early";
}

TEST(CombineMarginals, SolvesKOutOfNWithoutTheProductSpace) {
  // Compares 58-out-of-60 with the binomial distribution; the full chain would have 2^60 states.
  constexpr int kNodes = 60;
  ModelBuilder model;
  std::vector<SignalId> up_signals;
  for (int i = 0; i < kNodes; ++i) {
    up_signals.push_back(model.up_signal(model.add_component(
        "n" + std::to_string(i), {{"f", exponential(99.0), exponential(1.0)}})));
  }
  const SignalId gate = model.add_gate("enough", kNodes - 2, up_signals);
  const auto built = model.build();
  std::vector<ModuleMarginal> marginals;
  for (int i = 0; i < kNodes; ++i) {
    ModuleMarginal marginal;
    marginal.leaf_signals = {up_signals[static_cast<std::size_t>(i)]};
    marginal.assignments = {{{1}, 0.99}, {{0}, 0.01}};
    marginal.transitions = {{0, 1, 0.99 / 99.0}, {1, 0, 0.01}};
    marginals.push_back(marginal);
  }
  std::vector<const ModuleMarginal*> modules;
  for (const ModuleMarginal& marginal : marginals) modules.push_back(&marginal);
  const SignalUnavailability combined = combine_marginals(*built, modules, gate);
  double up = 0.0;
  double outages_per_s = 0.0;
  for (int k = 0; k <= 2; ++k) {
    const double combinations =
        std::exp(std::lgamma(kNodes + 1.0) - std::lgamma(k + 1.0) - std::lgamma(kNodes - k + 1.0));
    const double p = combinations * std::pow(0.01, k) * std::pow(0.99, kNodes - k);
    up += p;
    if (k == 2) outages_per_s = p * (kNodes - 2) / 99.0;
  }
  EXPECT_NEAR(combined.p_false, 1.0 - up, 1e-12);
  EXPECT_NEAR(combined.failures_per_s, outages_per_s, 1e-12 * outages_per_s);
}

// ---- Phase-type approximation

TEST(PhaseType, MatchesMeanAndVarianceWherePossible) {
  for (const DistributionPtr& distribution :
       {uniform(0.0, 10.0), gamma_distribution(3.7, 2.0), weibull(1.5, 100.0)}) {
    const PhaseType phases = fit_phase_type(*distribution, 20);
    EXPECT_NEAR(phases.mean(), distribution->mean(), 1e-10 * distribution->mean())
        << distribution->to_string();
    // The second moment is the integral of 2 t P(X > t).
    double second_moment = 0.0;
    const double step = distribution->mean() / 400.0;
    for (double t = step / 2; t < 12 * distribution->mean(); t += step) {
      second_moment += 2.0 * t * phases.survival(t) * step;
    }
    const double cv =
        std::sqrt(second_moment / (distribution->mean() * distribution->mean()) - 1.0);
    EXPECT_NEAR(cv, distribution->cv(), 2e-3) << distribution->to_string();
  }
  const DistributionPtr fixed = deterministic(5.0);
  EXPECT_EQ(fit_phase_type(*fixed, 7).phases.size(), 7U);
  EXPECT_NEAR(fit_phase_type(*fixed, 7).mean(), 5.0, 1e-12);
}

TEST(PhaseType, FitsAHeavyTailWithHyperexponentialPhases) {
  const DistributionPtr distribution = weibull(0.6, 100.0);
  const PhaseType phases = fit_phase_type(*distribution, 16);
  EXPECT_NEAR(phases.mean(), distribution->mean(), 1e-10 * distribution->mean());
  for (const double t : {50.0, 200.0, 1000.0, 4000.0}) {
    EXPECT_NEAR(phases.survival(t), distribution->survival(t), 0.03 * distribution->survival(t))
        << t;
  }
}

}  // namespace
}  // namespace nines::solve_test
