#include "engine/solve/fluid_levels.hpp"

#include <algorithm>
#include <cmath>
#include <stdexcept>

#include <Eigen/SparseLU>

#include "engine/base/check.hpp"

namespace nines {
namespace {

/// Solves for one fluid. `rhs` holds the inflow from other fluids in each state.
Vector solve_mean_level(const MarkovChain& chain, const Vector& probability,
                        const StateSpace::FluidDynamics& fluid, Vector rhs, const Vector& guess,
                        std::size_t max_direct_states) {
  const std::size_t n = chain.size();
  // Each transition's rate times the fraction of the level that it keeps (1 unless it is a jump).
  RateMatrix retained = chain.outgoing_rates;
  Vector diagonal = chain.exit_rates();
  for (const StateSpace::FluidDynamics::LevelJump& jump : fluid.jumps) {
    rhs[jump.to] += probability[jump.from] * jump.added_per_s;
    if (jump.from == jump.to) {
      diagonal[jump.from] += jump.rate_per_s - jump.retained_per_s;
      continue;
    }
    for (std::uint64_t e = retained.row_start[jump.from]; e < retained.row_start[jump.from + 1];
         ++e) {
      if (retained.column[e] == jump.to) retained.rate[e] = jump.retained_per_s;
    }
  }
  for (std::size_t j = 0; j < n; ++j) {
    const StateSpace::FlowParameters& flow = fluid.distinct_flows[fluid.flow_of_state[j]];
    diagonal[j] += flow.rate;
    rhs[j] += probability[j] * (flow.rate * flow.target + flow.slope);
  }
  // Without inflow the level stays 0. If it is never reset either, the matrix is singular.
  if (std::ranges::all_of(rhs, [](double inflow) { return inflow == 0.0; })) return rhs;
  if (n <= max_direct_states) {
    using Matrix = Eigen::SparseMatrix<double>;
    std::vector<Eigen::Triplet<double>> entries;
    for (std::size_t i = 0; i < n; ++i) {
      entries.emplace_back(i, i, diagonal[i]);
      const RateMatrix::Row row = retained[i];
      for (std::size_t e = 0; e < row.size(); ++e) {
        entries.emplace_back(row.column[e], i, -row.rate[e]);
      }
    }
    Matrix matrix(static_cast<Eigen::Index>(n), static_cast<Eigen::Index>(n));
    matrix.setFromTriplets(entries.begin(), entries.end());
    Eigen::SparseLU<Matrix> lu(matrix);
    if (lu.info() != Eigen::Success) {
      throw std::runtime_error(
          "the mean of a continuous quantity, such as a backlog, has no unique solution");
    }
    const Eigen::VectorXd m =
        lu.solve(Eigen::Map<const Eigen::VectorXd>(rhs.data(), static_cast<Eigen::Index>(n)));
    return {m.begin(), m.end()};
  }
  const RateMatrix incoming = retained.transposed();
  Vector m = guess;
  for (int sweep = 0; sweep < 100'000; ++sweep) {
    double change = 0.0;
    double sum = 0.0;
    for (std::size_t j = 0; j < n; ++j) {
      const RateMatrix::Row row = incoming[j];
      double value = rhs[j];
      for (std::size_t e = 0; e < row.size(); ++e) value += m[row.column[e]] * row.rate[e];
      value /= diagonal[j];
      change += std::abs(value - m[j]);
      sum += std::abs(value);
      m[j] = value;
    }
    if (change <= 1e-14 * sum) return m;
  }
  throw std::runtime_error(
      "the mean of a continuous quantity, such as a backlog, does not converge");
}

}  // namespace

std::vector<Vector> solve_mean_levels(const MarkovChain& chain, const Vector& probability,
                                      const std::vector<StateSpace::FluidDynamics>& fluids,
                                      std::size_t max_direct_states) {
  std::vector<Vector> levels(fluids.size());
  const auto index_of_fluid = [&](FluidId id) {
    const auto it = std::find_if(fluids.begin(), fluids.end(),
                                 [&](const auto& fluid) { return fluid.fluid == id; });
    return static_cast<std::size_t>(it - fluids.begin());
  };
  // Solve the fluids in turn, and iterate to a fixed point because transfers may form a cycle.
  for (auto& level : levels) level.assign(chain.size(), 0.0);
  constexpr int kMaxRounds = 1'000;
  for (int round = 0; round < kMaxRounds; ++round) {
    double change = 0.0;
    double sum = 0.0;
    for (std::size_t f = 0; f < fluids.size(); ++f) {
      if (round > 0 && fluids[f].transfers.empty()) continue;
      Vector rhs(chain.size(), 0.0);
      for (const auto& transfer : fluids[f].transfers) {
        rhs[transfer.to] +=
            levels[index_of_fluid(transfer.source)][transfer.from] * transfer.fraction_per_s;
      }
      const Vector previous = std::move(levels[f]);
      levels[f] = solve_mean_level(chain, probability, fluids[f], std::move(rhs), previous,
                                   max_direct_states);
      for (std::size_t s = 0; s < chain.size(); ++s) {
        change += std::abs(levels[f][s] - previous[s]);
        sum += std::abs(levels[f][s]);
      }
    }
    if (change <= 1e-13 * sum) return levels;
  }
  throw std::runtime_error(
      "the means of coupled continuous quantities, such as backlogs, do not converge");
}

}  // namespace nines
