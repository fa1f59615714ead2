// The table of all estimates of a result, with readable labels and units.
// The tooltip of a measure is its JSON key.
#pragma once

#include <QTableWidget>

#include "studies/simulation/estimate/named_estimates.hpp"
#include "topologies/document/topology.hpp"

namespace nines::gui {

/// Returns the label for a measure's key: "downtime_per_year_s_p95" gives "downtime a year, 95th
/// percentile". An unknown key is returned with spaces for underscores.
QString measure_label(const std::string& measure, const CausesByMeasureKey& causes = {});
bool has_measure_label(const std::string& measure);

/// Fills `table` with one row per estimate. Tooltips show the measure's key and raw values.
void populate_estimates_table(QTableWidget& table, const Estimates& results);

/// Creates a table in the style of the result views. Cells from `make_cell` are read-only.
QTableWidget* make_table(const QString& object_name, int columns);
QTableWidgetItem* make_cell(const QString& text, Qt::AlignmentFlag align = Qt::AlignLeft);

}  // namespace nines::gui
