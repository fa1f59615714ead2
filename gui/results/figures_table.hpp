// All figures of a result as a table, in words and in people's units.
#pragma once

#include <QTableWidget>

#include "studies/estimate/figures.hpp"

namespace nines::gui {

/// "downtime a year, 95th percentile" of "downtime_per_year_s_p95". A measure that has no words is
/// called by its key, with blanks.
QString measure_in_words(const std::string& measure);
bool has_words(const std::string& measure);

/// Each cell has what files have, the key or all digits, as its tool tip.
void show_figures(QTableWidget& table, const std::vector<Figure>& figures);

/// A table of rows that are read, not edited.
QTableWidget* make_table(const QString& name, int columns);
QTableWidgetItem* make_cell(const QString& words, Qt::AlignmentFlag align = Qt::AlignLeft);

}  // namespace nines::gui
