// Computes the steady-state mean levels of fluids in each state of a CTMC.
#pragma once

#include "engine/solve/explore.hpp"

namespace nines {

/// Returns m_j = E[level * 1{state = j}] in steady state, by fluid and state. A fluid relaxes
/// towards a target or rises linearly, and transitions may scale it, set it or add other fluids to
/// it. Setting the drift of m_j to 0 gives
///
///     m_j (exit_j + rate_j) = sum_i (m_i retained_ij + p_i added_ij + n_i transfer_ij)
///                             + p_j (rate_j target_j + slope_j)
///
/// where n is the m of the source fluid. This is exact because no handler or bound depends on a
/// level. Uses sparse LU up to `max_direct_states` states, and Gauss-Seidel beyond.
std::vector<Vector> solve_mean_levels(const MarkovChain& chain, const Vector& probability,
                                      const std::vector<StateSpace::FluidDynamics>& fluids,
                                      std::size_t max_direct_states = 2'000);

}  // namespace nines
