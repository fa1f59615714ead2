#include "engine/solve/steady_state.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

#include <Eigen/Core>

#include "engine/base/check.hpp"
#include "engine/base/interrupted.hpp"

namespace nines {
namespace {

/// GTH elimination, from the last state to the first. Overwrites the dense rate matrix `q`.
Vector solve_gth(Eigen::MatrixXd& q) {
  const Eigen::Index n = q.rows();
  Vector exit_rates(static_cast<std::size_t>(n), 0.0);
  for (Eigen::Index k = n - 1; k > 0; --k) {
    // Sum the rates from k to the remaining states instead of using the diagonal: no subtraction.
    const double exit_rate = q.row(k).head(k).sum();
    CHECK(exit_rate > 0, "state {} of a closed class is left to nowhere", k);
    exit_rates[static_cast<std::size_t>(k)] = exit_rate;
    // Eliminate k by redirecting each transition into k to the successors of k.
    q.col(k).head(k) /= exit_rate;
    for (Eigen::Index j = 0; j < k; ++j) {
      const double rate_to_j = q(k, j);
      if (rate_to_j == 0.0) continue;
      q.col(j).head(k).noalias() += rate_to_j * q.col(k).head(k);
    }
  }
  Vector p(static_cast<std::size_t>(n), 0.0);
  p[0] = 1.0;
  double sum = 1.0;
  for (Eigen::Index k = 1; k < n; ++k) {
    double inflow = 0.0;
    for (Eigen::Index i = 0; i < k; ++i) inflow += p[static_cast<std::size_t>(i)] * q(i, k);
    p[static_cast<std::size_t>(k)] = inflow;
    sum += inflow;
  }
  for (double& x : p) x /= sum;
  return p;
}

Vector solve_gth(const RateMatrix& outgoing) {
  const auto n = static_cast<Eigen::Index>(outgoing.row_count());
  Eigen::MatrixXd q = Eigen::MatrixXd::Zero(n, n);
  for (std::size_t i = 0; i < outgoing.row_count(); ++i) {
    const RateMatrix::Row row = outgoing[i];
    for (std::size_t e = 0; e < row.size(); ++e) {
      q(static_cast<Eigen::Index>(i), static_cast<Eigen::Index>(row.column[e])) += row.rate[e];
    }
  }
  return solve_gth(q);
}

/// One level of the multilevel method: a chain, and its mapping to the next coarser level.
struct AggregationLevel {
  RateMatrix incoming_rates;
  Vector exit_rates;
  Vector probability;
  std::vector<StateId> coarse_state;       ///< by state: its aggregate in the coarser level
  std::vector<std::uint32_t> coarse_edge;  ///< by incoming edge: the coarser level's edge
  static constexpr std::uint32_t kEdgeWithinAggregate = 0xFFFFFFFFU;
};

class MultilevelSolver {
 public:
  /// Floor on probabilities. Every state of a closed class is reachable, but the probability of a
  /// thousand simultaneous failures underflows, and aggregation would then divide by 0.
  static constexpr double kMinProbability = 1e-290;
  /// The residual ignores states whose probability is below this.
  static constexpr double kNegligibleProbability = 1e-270;

  MultilevelSolver(const RateMatrix& outgoing, std::size_t max_direct_states)
      : max_direct_solve_states_(max_direct_states) {
    levels_.emplace_back();
    levels_[0].incoming_rates = outgoing.transposed();
    levels_[0].exit_rates.assign(outgoing.row_count(), 0.0);
    for (std::size_t i = 0; i < outgoing.row_count(); ++i) {
      for (const double rate : outgoing[i].rate) levels_[0].exit_rates[i] += rate;
    }
    levels_[0].probability.assign(outgoing.row_count(),
                                  1.0 / static_cast<double>(outgoing.row_count()));
    while (levels_.back().incoming_rates.row_count() > max_direct_solve_states_) {
      if (!coarsen()) break;
    }
  }

  void run_v_cycle() { run_v_cycle(0); }
  Vector& probability() { return levels_[0].probability; }

  double residual(const std::vector<std::uint8_t>& monitored) const {
    const AggregationLevel& level = levels_[0];
    double worst = 0.0;
    for (std::size_t j = 0; j < level.probability.size(); ++j) {
      if (monitored[j] == 0 || level.probability[j] < kNegligibleProbability) continue;
      const double outflow = level.probability[j] * level.exit_rates[j];
      if (!(outflow > 0)) continue;
      worst = std::max(worst, std::abs(inflow(level, j) - outflow) / outflow);
    }
    return worst;
  }

 private:
  static double inflow(const AggregationLevel& level, std::size_t j) {
    const RateMatrix::Row row = level.incoming_rates[j];
    double sum = 0.0;
    for (std::size_t e = 0; e < row.size(); ++e)
      sum += level.probability[row.column[e]] * row.rate[e];
    return sum;
  }

  static void gauss_seidel_sweep(AggregationLevel& level) {
    for (std::size_t j = 0; j < level.probability.size(); ++j)
      level.probability[j] = inflow(level, j) / level.exit_rates[j];
    const double sum = std::accumulate(level.probability.begin(), level.probability.end(), 0.0);
    for (double& x : level.probability) x = std::max(x / sum, kMinProbability);
  }

  void run_v_cycle(std::size_t l) {
    AggregationLevel& fine = levels_[l];
    if (l + 1 == levels_.size()) {
      if (fine.incoming_rates.row_count() <= 2 * max_direct_solve_states_) {
        Eigen::MatrixXd q =
            Eigen::MatrixXd::Zero(static_cast<Eigen::Index>(fine.probability.size()),
                                  static_cast<Eigen::Index>(fine.probability.size()));
        for (std::size_t j = 0; j < fine.probability.size(); ++j) {
          const RateMatrix::Row row = fine.incoming_rates[j];
          for (std::size_t e = 0; e < row.size(); ++e) {
            q(static_cast<Eigen::Index>(row.column[e]), static_cast<Eigen::Index>(j)) +=
                row.rate[e];
          }
        }
        fine.probability = solve_gth(q);
      } else {
        for (int i = 0; i < 10; ++i) gauss_seidel_sweep(fine);
      }
      return;
    }
    gauss_seidel_sweep(fine);
    AggregationLevel& coarse = levels_[l + 1];
    std::fill(coarse.probability.begin(), coarse.probability.end(), 0.0);
    for (std::size_t i = 0; i < fine.probability.size(); ++i)
      coarse.probability[fine.coarse_state[i]] += fine.probability[i];
    std::fill(coarse.incoming_rates.rate.begin(), coarse.incoming_rates.rate.end(), 0.0);
    std::fill(coarse.exit_rates.begin(), coarse.exit_rates.end(), 0.0);
    for (std::size_t j = 0; j < fine.probability.size(); ++j) {
      for (std::uint64_t e = fine.incoming_rates.row_start[j];
           e < fine.incoming_rates.row_start[j + 1]; ++e) {
        const std::uint32_t edge = fine.coarse_edge[e];
        if (edge == AggregationLevel::kEdgeWithinAggregate) continue;
        const StateId from = fine.incoming_rates.column[e];
        const StateId coarse_from = fine.coarse_state[from];
        const double rate =
            fine.probability[from] / coarse.probability[coarse_from] * fine.incoming_rates.rate[e];
        coarse.incoming_rates.rate[edge] += rate;
        coarse.exit_rates[coarse_from] += rate;
      }
    }
    const Vector previous = coarse.probability;
    run_v_cycle(l + 1);
    for (std::size_t i = 0; i < fine.probability.size(); ++i) {
      const StateId c = fine.coarse_state[i];
      fine.probability[i] *= coarse.probability[c] / previous[c];
    }
    gauss_seidel_sweep(fine);
  }

  /// Aggregates each state with the target of its highest rate, up to 8 states per aggregate.
  /// Returns the number of aggregates.
  static StateId aggregate(AggregationLevel& fine) {
    const std::size_t n = fine.incoming_rates.row_count();
    constexpr StateId kUnassigned = 0xFFFFFFFFU;
    // Find the highest outgoing rate of each state.
    std::vector<StateId> strongest(n, kUnassigned);
    Vector strength(n, 0.0);
    for (std::size_t j = 0; j < n; ++j) {
      const RateMatrix::Row row = fine.incoming_rates[j];
      for (std::size_t e = 0; e < row.size(); ++e) {
        if (row.rate[e] > strength[row.column[e]]) {
          strength[row.column[e]] = row.rate[e];
          strongest[row.column[e]] = static_cast<StateId>(j);
        }
      }
    }
    std::vector<StateId> by_strength(n);
    std::iota(by_strength.begin(), by_strength.end(), StateId{0});
    std::ranges::stable_sort(by_strength,
                             [&](StateId a, StateId b) { return strength[a] > strength[b]; });
    fine.coarse_state.assign(n, kUnassigned);
    std::vector<std::uint8_t> aggregate_sizes;
    StateId aggregate_count = 0;
    for (const StateId i : by_strength) {
      if (fine.coarse_state[i] != kUnassigned) continue;
      const StateId to = strongest[i];
      if (to != kUnassigned && fine.coarse_state[to] == kUnassigned) {
        fine.coarse_state[i] = fine.coarse_state[to] = aggregate_count++;
        aggregate_sizes.push_back(2);
      } else if (to != kUnassigned && aggregate_sizes[fine.coarse_state[to]] < 8) {
        fine.coarse_state[i] = fine.coarse_state[to];
        ++aggregate_sizes[fine.coarse_state[to]];
      } else {
        fine.coarse_state[i] = aggregate_count++;
        aggregate_sizes.push_back(1);
      }
    }
    return aggregate_count;
  }

  /// Adds a coarser level. Returns false if that would remove fewer than 5 % of the states.
  bool coarsen() {
    AggregationLevel& fine = levels_.back();
    const std::size_t n = fine.incoming_rates.row_count();
    const StateId aggregate_count = aggregate(fine);
    if (aggregate_count > n - n / 20) return false;
    // Build the edges of the coarser level; `run_v_cycle` fills in their rates.
    AggregationLevel coarse;
    std::vector<std::uint64_t> aggregate_start(aggregate_count + 1, 0);
    for (std::size_t j = 0; j < n; ++j) ++aggregate_start[fine.coarse_state[j] + 1];
    for (std::size_t c = 0; c < aggregate_count; ++c) aggregate_start[c + 1] += aggregate_start[c];
    std::vector<StateId> grouped(n);
    {
      std::vector<std::uint64_t> cursor(aggregate_start.begin(), aggregate_start.end() - 1);
      for (std::size_t j = 0; j < n; ++j) {
        grouped[cursor[fine.coarse_state[j]]++] = static_cast<StateId>(j);
      }
    }
    fine.coarse_edge.assign(fine.incoming_rates.column.size(),
                            AggregationLevel::kEdgeWithinAggregate);
    std::vector<std::uint32_t> edge_from(aggregate_count, AggregationLevel::kEdgeWithinAggregate);
    for (StateId c = 0; c < aggregate_count; ++c) {
      const std::size_t begin = coarse.incoming_rates.column.size();
      for (std::uint64_t k = aggregate_start[c]; k < aggregate_start[c + 1]; ++k) {
        const StateId j = grouped[k];
        for (std::uint64_t e = fine.incoming_rates.row_start[j];
             e < fine.incoming_rates.row_start[j + 1]; ++e) {
          const StateId from = fine.coarse_state[fine.incoming_rates.column[e]];
          if (from == c) continue;
          if (edge_from[from] == AggregationLevel::kEdgeWithinAggregate ||
              edge_from[from] < begin) {
            edge_from[from] = static_cast<std::uint32_t>(coarse.incoming_rates.column.size());
            coarse.incoming_rates.append_to_current_row(from, 0.0);
          }
          fine.coarse_edge[e] = edge_from[from];
        }
      }
      coarse.incoming_rates.end_row();
    }
    coarse.exit_rates.assign(aggregate_count, 0.0);
    coarse.probability.assign(aggregate_count, 0.0);
    levels_.push_back(std::move(coarse));
    return true;
  }

  std::size_t max_direct_solve_states_;
  std::vector<AggregationLevel> levels_;
};

/// Returns the rate matrix of one closed class, with states renumbered by `local_index`.
RateMatrix rates_within_class(const MarkovChain& chain, const std::vector<StateId>& states,
                              const std::vector<StateId>& local_index) {
  RateMatrix outgoing;
  for (const StateId state : states) {
    const RateMatrix::Row row = chain.outgoing_rates[state];
    for (std::size_t e = 0; e < row.size(); ++e)
      outgoing.append_to_current_row(local_index[row.column[e]], row.rate[e]);
    outgoing.end_row();
  }
  return outgoing;
}

Vector solve_closed_class(const RateMatrix& outgoing, const std::vector<std::uint8_t>& monitored,
                          const SteadyStateOptions& options, SteadyState& result) {
  if (outgoing.row_count() <= options.max_direct_solve_states) return solve_gth(outgoing);
  result.method = "multilevel";
  MultilevelSolver solver(outgoing, std::min<std::size_t>(options.max_direct_solve_states, 400));
  const auto monitored_probability = [&] {
    double sum = 0.0;
    for (std::size_t i = 0; i < monitored.size(); ++i)
      sum += monitored[i] != 0 ? solver.probability()[i] : 0.0;
    return sum;
  };
  double previous = 0.0;
  for (int cycle = 1;; ++cycle) {
    throw_if_interrupted(options.interrupted);
    solver.run_v_cycle();
    const double residual = solver.residual(monitored);
    // A small residual is not enough: the monitored states' total probability may still drift.
    const double current = monitored_probability();
    const double relative_change = current > 0 ? std::abs(current - previous) / current : 0.0;
    previous = current;
    result.residual = std::max(residual, relative_change);
    result.iteration_count = cycle;
    if (options.on_progress) options.on_progress(cycle, result.residual);
    if (result.residual <= options.tolerance || cycle >= options.max_iterations) break;
  }
  return solver.probability();
}

}  // namespace

SteadyState solve_steady_state(const MarkovChain& chain, const std::vector<std::uint8_t>& monitored,
                               const SteadyStateOptions& options) {
  SteadyState result;
  result.method = "elimination";
  result.probability.assign(chain.size(), 0.0);
  const ClosedClasses classes = find_closed_classes(chain);
  std::vector<std::vector<StateId>> states(classes.class_count);
  std::vector<StateId> local_index(chain.size(), 0);
  for (StateId i = 0; i < chain.size(); ++i) {
    if (classes.class_of_state[i] < 0) continue;
    auto& class_states = states[static_cast<std::size_t>(classes.class_of_state[i])];
    local_index[i] = static_cast<StateId>(class_states.size());
    class_states.push_back(i);
  }
  Vector weights(classes.class_count, 1.0);
  if (classes.class_count > 1) {
    // Restart the chain whenever it enters a closed class. Each class is then visited in proportion
    // to its absorption probability.
    std::vector<std::uint8_t> is_recurrent(chain.size(), 0);
    for (StateId i = 0; i < chain.size(); ++i)
      is_recurrent[i] = classes.class_of_state[i] >= 0 ? 1 : 0;
    std::vector<std::uint8_t> all_states(chain.size(), 1);
    const SteadyState restarted_solution =
        solve_steady_state(with_jumps_to_initial(chain, is_recurrent), all_states, options);
    std::fill(weights.begin(), weights.end(), 0.0);
    double sum = 0.0;
    for (StateId i = 0; i < chain.size(); ++i) {
      if (classes.class_of_state[i] < 0) continue;
      weights[static_cast<std::size_t>(classes.class_of_state[i])] +=
          restarted_solution.probability[i];
      sum += restarted_solution.probability[i];
    }
    for (double& weight : weights) weight /= sum;
  }
  for (std::size_t k = 0; k < classes.class_count; ++k) {
    if (weights[k] == 0) continue;
    std::vector<std::uint8_t> monitored_in_class(states[k].size(), 0);
    for (std::size_t i = 0; i < states[k].size(); ++i)
      monitored_in_class[i] = monitored[states[k][i]];
    const Vector p = solve_closed_class(rates_within_class(chain, states[k], local_index),
                                        monitored_in_class, options, result);
    for (std::size_t i = 0; i < states[k].size(); ++i) {
      result.probability[states[k][i]] = weights[k] * p[i];
    }
  }
  return result;
}

double probability_flux(const MarkovChain& chain, const Vector& probability,
                        const std::vector<std::uint8_t>& from,
                        const std::vector<std::uint8_t>& to) {
  double flow = 0.0;
  for (std::size_t i = 0; i < chain.size(); ++i) {
    if (from[i] == 0 || probability[i] == 0) continue;
    const RateMatrix::Row row = chain.outgoing_rates[i];
    for (std::size_t e = 0; e < row.size(); ++e) {
      if (to[row.column[e]] != 0) flow += probability[i] * row.rate[e];
    }
  }
  return flow;
}

double mean_first_passage_s(const MarkovChain& chain, const std::vector<std::uint8_t>& targets,
                            const SteadyStateOptions& options) {
  for (const auto& [state, probability] : chain.initial_probabilities) {
    if (targets[state] != 0) return 0.0;
  }
  // A cycle of the restarted chain is one first passage plus a mean stay of 1 s in a target, so
  // P(outside) / P(in targets) is the mean first-passage time in seconds.
  const MarkovChain restarted = with_jumps_to_initial(chain, targets);
  const ClosedClasses classes = find_closed_classes(restarted);
  if (classes.class_count != 1) return std::numeric_limits<double>::infinity();
  const SteadyState steady = solve_steady_state(restarted, targets, options);
  double in_targets = 0.0;
  double outside = 0.0;
  for (std::size_t i = 0; i < chain.size(); ++i) {
    (targets[i] != 0 ? in_targets : outside) += steady.probability[i];
  }
  return in_targets > 0 ? outside / in_targets : std::numeric_limits<double>::infinity();
}

}  // namespace nines
