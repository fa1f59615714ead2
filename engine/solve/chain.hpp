// A continuous-time Markov chain (CTMC): transition rates and an initial distribution.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace nines {

using StateId = std::uint32_t;

/// A sparse matrix of transition rates, in compressed sparse row (CSR) form.
struct RateMatrix {
  std::vector<std::uint64_t> row_start{0};  ///< offsets into `column` and `rate`, plus the end
  std::vector<StateId> column;
  std::vector<double> rate;

  struct Row {
    std::span<const StateId> column;
    std::span<const double> rate;
    std::size_t size() const { return column.size(); }
  };
  std::size_t row_count() const { return row_start.size() - 1; }
  Row operator[](std::size_t row) const {
    const auto offset = static_cast<std::ptrdiff_t>(row_start[row]);
    const auto count = static_cast<std::size_t>(row_start[row + 1] - row_start[row]);
    return {{column.data() + offset, count}, {rate.data() + offset, count}};
  }
  void append_to_current_row(StateId to, double rate_per_s) {
    column.push_back(to);
    rate.push_back(rate_per_s);
  }
  void end_row() { row_start.push_back(column.size()); }
  RateMatrix transposed() const;
};

struct MarkovChain {
  RateMatrix outgoing_rates;  ///< the generator without its diagonal, in 1/s
  std::vector<std::pair<StateId, double>>
      initial_probabilities;  ///< initial distribution: (state, probability)
  std::size_t size() const { return outgoing_rates.row_count(); }
  std::vector<double> exit_rates() const;
};

/// A dense vector of values, such as a probability or an expected time for each state.
using Vector = std::vector<double>;

/// Returns a copy of `chain` in which each state flagged in `restart_states` jumps to the initial
/// distribution at rate 1/s. By renewal theory, its steady state gives the mean first-passage time
/// to the flagged states and the probability of reaching each of them first.
MarkovChain with_jumps_to_initial(const MarkovChain& chain,
                                  const std::vector<std::uint8_t>& restart_states);

/// Returns a copy of `chain` in which the states flagged in `absorbing` have no outgoing rates.
MarkovChain with_absorbing_states(const MarkovChain& chain,
                                  const std::vector<std::uint8_t>& absorbing);

/// The closed communicating classes of a chain. `class_of_state` is -1 for a transient state.
struct ClosedClasses {
  std::vector<std::int32_t> class_of_state;
  std::size_t class_count = 0;
};
ClosedClasses find_closed_classes(const MarkovChain& chain);

}  // namespace nines
