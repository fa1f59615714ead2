#include "engine/solve/chain.hpp"

#include <utility>

#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/strong_components.hpp>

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

ClosedClasses find_closed_classes(const MarkovChain& chain) {
  std::vector<std::pair<StateId, StateId>> transitions;
  transitions.reserve(chain.outgoing_rates.column.size());
  for (StateId from = 0; from < chain.size(); ++from) {
    for (const StateId to : chain.outgoing_rates[from].column) transitions.emplace_back(from, to);
  }
  using Graph =
      boost::compressed_sparse_row_graph<boost::directedS, boost::no_property, boost::no_property,
                                         boost::no_property, StateId, std::size_t>;
  const Graph graph(boost::edges_are_sorted, transitions.begin(), transitions.end(),
                    static_cast<StateId>(chain.size()), transitions.size());
  std::vector<std::size_t> component(chain.size());
  // By component: the number of its class, or -1 if a transition leaves it.
  std::vector<std::int32_t> classes(boost::strong_components(
      graph, boost::make_iterator_property_map(component.begin(),
                                               boost::get(boost::vertex_index, graph))));
  for (const auto& [from, to] : transitions) {
    if (component[from] != component[to]) classes[component[from]] = -1;
  }
  ClosedClasses result;
  for (std::int32_t& number : classes) {
    if (number == 0) number = static_cast<std::int32_t>(result.class_count++);
  }
  for (const std::size_t c : component) result.class_of_state.push_back(classes[c]);
  return result;
}

}  // namespace nines
