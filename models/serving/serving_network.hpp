// NetworkState: which vertices of a `ServingGraph` reach each other in one state, and how fast.
#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <utility>
#include <vector>

#include "models/serving/serving_internal.hpp"

namespace nines {

/// A segment is a connected set of working switches and routers. Two vertices reach each other if
/// they are linked directly, or if both are in or linked to one segment. Their own state is
/// ignored.
class NetworkState {
 public:
  static constexpr double kUnreachable = std::numeric_limits<double>::max();

  /// Finds the segments. `graph` and `input_bits` must outlive the queries.
  void label_segments(const ServingGraph& graph, const std::uint64_t* input_bits);

  /// True if `a` and `b` are found to share a segment without a search. False proves nothing.
  bool share_first_segment(int a, int b) const {
    const int segment = first_segment_[to_index(a)];
    return segment >= 0 && segment == first_segment_[to_index(b)];
  }
  /// Replaces the sources, unless the answer is evident.
  bool are_connected(int a, int b) {
    if (share_first_segment(a, b)) return true;
    if (only_source_ != a) {
      clear_sources();
      add_source(a);
      only_source_ = a;
    }
    return is_reached_from_sources(b);
  }

  void clear_sources() {
    ++mark_;
    only_source_ = -1;
  }
  void add_source(int v);
  bool is_reached_from_sources(int v) const;

  /// Returns the shortest one-way latency from `from` to each vertex, or kUnreachable. The result
  /// is valid until the next call.
  std::span<const double> shortest_latencies_s(int from);

 private:
  int find_root(int v);

  const ServingGraph* graph_ = nullptr;
  const ServingTables* tables_ = nullptr;
  const std::uint64_t* input_bits_ = nullptr;
  /// By vertex: for a working switch or router, one vertex of its segment; otherwise -1.
  std::vector<int> segment_;
  /// By vertex: its own segment, otherwise the first segment with a working link to it; -1: none.
  std::vector<int> first_segment_;
  /// An entry that equals `mark_` marks a source, or a segment that a source is in or linked to.
  std::uint64_t mark_ = 0;
  std::vector<std::uint64_t> mark_by_vertex_;
  std::vector<std::uint64_t> mark_by_segment_;
  int only_source_ = -1;  ///< -1 unless `are_connected` has set the sources
  std::vector<double> latencies_s_;
  std::vector<std::pair<double, int>> heap_;  ///< (latency, vertex)
};

}  // namespace nines
