#include "engine/solve/chain.hpp"

#include <algorithm>
#include <limits>
#include <span>

namespace nines {

RateMatrix RateMatrix::transposed() const {
  RateMatrix result;
  const std::size_t n = row_count();
  result.row_start.assign(n + 1, 0);
  for (const StateId to : column) ++result.row_start[to + 1];
  for (std::size_t i = 0; i < n; ++i) result.row_start[i + 1] += result.row_start[i];
  result.column.resize(column.size());
  result.rate.resize(rate.size());
  std::vector<std::uint64_t> cursor(result.row_start.begin(), result.row_start.end() - 1);
  for (std::size_t i = 0; i < n; ++i) {
    for (std::uint64_t e = row_start[i]; e < row_start[i + 1]; ++e) {
      const std::uint64_t position = cursor[column[e]]++;
      result.column[position] = static_cast<StateId>(i);
      result.rate[position] = rate[e];
    }
  }
  return result;
}

Vector MarkovChain::exit_rates() const {
  Vector rates(size(), 0.0);
  for (std::size_t i = 0; i < size(); ++i) {
    for (const double rate : outgoing_rates[i].rate) rates[i] += rate;
  }
  return rates;
}

MarkovChain with_jumps_to_initial(const MarkovChain& chain,
                                  const std::vector<std::uint8_t>& restart_states) {
  MarkovChain result;
  result.initial_probabilities = chain.initial_probabilities;
  for (std::size_t i = 0; i < chain.size(); ++i) {
    if (restart_states[i] == 0) {
      const RateMatrix::Row row = chain.outgoing_rates[i];
      for (std::size_t e = 0; e < row.size(); ++e)
        result.outgoing_rates.append_to_current_row(row.column[e], row.rate[e]);
    } else {
      for (const auto& [state, probability] : chain.initial_probabilities) {
        if (state != i) result.outgoing_rates.append_to_current_row(state, probability);
      }
    }
    result.outgoing_rates.end_row();
  }
  return result;
}

MarkovChain with_absorbing_states(const MarkovChain& chain,
                                  const std::vector<std::uint8_t>& absorbing) {
  MarkovChain result;
  result.initial_probabilities = chain.initial_probabilities;
  for (std::size_t i = 0; i < chain.size(); ++i) {
    const RateMatrix::Row row = chain.outgoing_rates[i];
    for (std::size_t e = 0; absorbing[i] == 0 && e < row.size(); ++e) {
      result.outgoing_rates.append_to_current_row(row.column[e], row.rate[e]);
    }
    result.outgoing_rates.end_row();
  }
  return result;
}

/// Numbers a strongly connected component, unless a transition leaves it.
static void add_class_if_closed(const MarkovChain& chain, std::span<const StateId> states,
                                ClosedClasses& classes) {
  // Assign the class id provisionally, so that testing membership is one comparison.
  const auto class_id = static_cast<std::int32_t>(classes.class_count);
  for (const StateId state : states) classes.class_of_state[state] = class_id;
  const auto is_in_class = [&](StateId to) { return classes.class_of_state[to] == class_id; };
  if (std::ranges::all_of(states, [&](StateId state) {
        return std::ranges::all_of(chain.outgoing_rates[state].column, is_in_class);
      })) {
    ++classes.class_count;
  } else {
    for (const StateId state : states) classes.class_of_state[state] = -1;
  }
}

ClosedClasses find_closed_classes(const MarkovChain& chain) {
  constexpr std::uint32_t kUnvisited = std::numeric_limits<std::uint32_t>::max();
  const std::size_t n = chain.size();
  ClosedClasses result;
  result.class_of_state.assign(n, -1);
  std::vector<std::uint32_t> discovery_index(n, kUnvisited);
  std::vector<std::uint32_t> low_link(n, 0);
  std::vector<std::uint8_t> on_stack(n, 0);
  std::vector<StateId> stack;
  struct DfsFrame {
    StateId state;
    std::uint64_t edge;
  };
  std::vector<DfsFrame> dfs_stack;
  std::uint32_t next_index = 0;
  const auto enter = [&](StateId state) {
    discovery_index[state] = low_link[state] = next_index++;
    stack.push_back(state);
    on_stack[state] = 1;
    dfs_stack.push_back({state, chain.outgoing_rates.row_start[state]});
  };
  for (StateId root = 0; root < n; ++root) {
    if (discovery_index[root] != kUnvisited) continue;
    enter(root);
    while (!dfs_stack.empty()) {
      DfsFrame& frame = dfs_stack.back();
      const StateId state = frame.state;
      if (frame.edge < chain.outgoing_rates.row_start[state + 1]) {
        const StateId to = chain.outgoing_rates.column[frame.edge++];
        if (discovery_index[to] == kUnvisited) {
          enter(to);
        } else if (on_stack[to] != 0) {
          low_link[state] = std::min(low_link[state], discovery_index[to]);
        }
        continue;
      }
      dfs_stack.pop_back();
      if (!dfs_stack.empty()) {
        low_link[dfs_stack.back().state] =
            std::min(low_link[dfs_stack.back().state], low_link[state]);
      }
      if (low_link[state] != discovery_index[state]) continue;
      // Pop the strongly connected component.
      std::size_t first = stack.size();
      do {
        --first;
        on_stack[stack[first]] = 0;
      } while (stack[first] != state);
      add_class_if_closed(chain, std::span(stack).subspan(first), result);
      stack.resize(first);
    }
  }
  return result;
}

}  // namespace nines
