// The sections of a result summary. Each `add_` function lays one out and returns its bottom y.
#pragma once

#include <QCoreApplication>

#include "gui/results/result_snapshot.hpp"
#include "gui/style/painted_page.hpp"

namespace nines::gui {

struct Results {
  Q_DECLARE_TR_FUNCTIONS(Results)
};

/// The top left corner and the width of an area on a `PaintedPage`.
struct PageColumn {
  double x = 0.0;
  double y = 0.0;
  double width = 0.0;
};

/// Capitalises the first letter of `text`, unless its first word names a component or a group.
QString capitalise_unless_name(const std::string& text, const Topology& topology);

double add_causes_section(PaintedPage& page, PageColumn column, const ResultSnapshot& snapshot,
                          const std::vector<report::LabelledCause>& causes);
double add_downtime_section(PaintedPage& page, PageColumn column, const ResultSnapshot& snapshot);
/// Returns true if the plain runs had enough outages to chart the distribution of their durations.
bool has_outage_durations(const ResultSnapshot& snapshot);
double add_durations_section(PaintedPage& page, PageColumn column, const ResultSnapshot& snapshot);

}  // namespace nines::gui
