// Distributions of the number of entries into a set of states, and of the time spent in that set.
#pragma once

#include <atomic>

#include "engine/solve/chain.hpp"

namespace nines {

/// Returns P(n entries into the `marked` states within `t_s`) for n = 0..max_entries, by
/// uniformisation. Starting in a marked state counts as an entry. The remaining probability is that
/// of more entries. Throws `TransientTooExpensive` if the work is too large, and `Interrupted`.
Vector entry_count_distribution(const MarkovChain& chain, const std::vector<std::uint8_t>& marked,
                                double t_s, std::size_t max_entries,
                                const std::atomic<bool>* interrupted = nullptr);

/// Returns P(time in `marked` states within `t_s` <= limit) for each of `limits_s`. Given n jumps,
/// the fraction of `t_s` spent in k of the n + 1 sojourns has a beta distribution (de Souza e Silva
/// and Gail, "Calculating cumulative operational time distributions of repairable computer
/// systems", IEEE Transactions on Computers 35, 1986). The cost is quadratic in the number of
/// jumps. Throws `TransientTooExpensive` beyond a few tens of thousands, and `Interrupted`.
Vector occupation_time_cdf(const MarkovChain& chain, const std::vector<std::uint8_t>& marked,
                           double t_s, const std::vector<double>& limits_s,
                           const std::atomic<bool>* interrupted = nullptr);

}  // namespace nines
