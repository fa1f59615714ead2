// Routes the arrows of replication streams. The arrow of a pair runs straight across the gap. In a
// larger group, the arrows run through lanes below the members, and each rises into its replica.
#pragma once

#include <vector>

#include "topologies/layout/geometry.hpp"
#include "topologies/layout/replication.hpp"

namespace nines {

struct TableLayout;

inline constexpr double kStreamLabelWidth = 128.0;
inline constexpr double kStreamLabelLineHeight = 16.0;

struct StreamArrow {
  ReplicationStream stream;
  Polyline route = {};    ///< empty if another arrow or one stacked card stands for the stream
  Box label = {};         ///< has room for two lines of text: the mode, and the state in a run
  bool is_direct = true;  ///< the route is straight, and uses no lane
  bool is_label_above = false;  ///< otherwise the label is drawn on the line
  std::size_t lane = 0;         ///< 0 is the lane nearest to the cards
  bool operator==(const StreamArrow&) const = default;
};

/// Returns the arrows for `layout.state`, including those in the key.
std::vector<StreamArrow> route_streams(const TableLayout& layout, const Topology& topology);

/// Returns the height below a line of cards that the labels and `lane_count` lanes need.
double stream_band_height(std::size_t lane_count);
/// Returns the width that a member's card needs, so that its arrows pass by its label.
double min_stream_end_width(const ReplicatedGroup& group);

}  // namespace nines
