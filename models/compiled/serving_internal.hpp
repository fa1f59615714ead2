// Helpers shared by the construction and the evaluation of a `ServingGraph`.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include <boost/container/small_vector.hpp>
#include <boost/graph/adjacency_list.hpp>

#include "models/compiled/serving.hpp"

namespace nines {

inline constexpr double kRoundingTolerance = 1e-12;

/// A vector that needs no heap allocation for topologies of ordinary size.
template <class T>
using SmallVector = boost::container::small_vector<T, 64>;

inline std::size_t to_index(int i) { return static_cast<std::size_t>(i); }

inline bool is_bit_on(const std::uint64_t* input_bits, ServingGraph::Bit bit) {
  return bit < 0 || ((input_bits[bit / 64] >> (bit % 64)) & 1U) != 0;
}

inline bool all_bits_on(const std::uint64_t* input_bits,
                        const std::vector<ServingGraph::Bit>& bits) {
  return std::all_of(bits.begin(), bits.end(),
                     [&](ServingGraph::Bit b) { return is_bit_on(input_bits, b); });
}

/// Holds each edge in both directions. The edge property is its index in `ServingGraph::edges`.
struct LatencyGraph : boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS,
                                            boost::no_property, std::size_t> {
  using adjacency_list::adjacency_list;
};

}  // namespace nines
