// The sections of a result summary. Each `add_` function lays one out and returns its bottom y.
#pragma once

#include <optional>

#include <QCoreApplication>

#include "gui/live/estimator.hpp"
#include "gui/pages/page_layout.hpp"
#include "gui/results/result_snapshot.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/report/charts/result_charts.hpp"

namespace nines::gui {

struct Results {
  Q_DECLARE_TR_FUNCTIONS(Results)
};

/// Capitalises English `text`, unless it starts with a name from the topology.
QString as_sentence_start(const std::string& text, const Topology& topology);

/// Adds a bar for each share.
double add_breakdown_section(PaintedPage& page, PageColumn column, const Topology& topology,
                             const report::DowntimeBreakdown& breakdown);
/// The curve of `with_fix`, if any, is dashed.
double add_downtime_section(PaintedPage& page, PageColumn column,
                            const DisplayedSimulationResult& snapshot,
                            const DesignFiguresPtr& with_fix = nullptr);
double add_years_section(PaintedPage& page, PageColumn column,
                         const DisplayedSimulationResult& snapshot);
/// Returns true if the runs without rare-event sampling saw enough outages to chart their lengths.
bool can_chart_outage_durations(const DisplayedSimulationResult& snapshot);
double add_outage_durations_section(PaintedPage& page, PageColumn column,
                                    const DisplayedSimulationResult& snapshot);

}  // namespace nines::gui
