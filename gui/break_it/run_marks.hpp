// Marks the items of a diagram with the state of a run: statuses, roles, rates and replication.
// A group shows its recovery step and the time left, a stream the writes that its replica is
// missing, and a former primary the writes that it lost.
#pragma once

#include "gui/break_it/break_it.hpp"
#include "gui/diagram/diagram.hpp"

namespace nines::gui {

/// The acknowledged writes that a replica lacks, on the arrow of its stream.
struct UnsentWrites {
  QPolygonF route;
  double count = 0.0;
  bool is_stopped = false;
  QRectF label = {};  ///< where the route passes under its label
};

/// Sets the marks that change only at events.
void mark_components(Diagram& diagram, const BreakIt& run);
/// Sets the marks that change with time.
std::vector<UnsentWrites> mark_groups_and_streams(Diagram& diagram, const BreakIt& run);

/// Formats a share of the service's requests: "100/s", or "25 %" without a workload.
QString format_request_share(const BreakIt& run, double share);

}  // namespace nines::gui
