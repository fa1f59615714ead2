// Figures: every estimate of a run as one flat list, for tables.
#pragma once

#include <string>
#include <vector>

#include "studies/estimate/estimates.hpp"
#include "studies/estimate/rows.hpp"

namespace nines {

/// Begins the measure of failures of which the runs have seen too few; their names follow. Its
/// value is their share of the downtime, about.
inline constexpr const char* kSeldomSeen = "seldom_seen";

struct Figure {
  std::string subject;  ///< service or group; empty: the whole topology
  std::string measure;  ///< "unavailability", "downtime_per_year_s_p95", "blame:db-1/disk"
  Estimate estimate;
};

/// The columns of all outputs.
Row row_of(const Estimate& estimate);
/// `subject`: the name of the first column.
Row row_of(const Figure& figure, const char* subject = "subject");
/// In tables for notebooks the whole has a name: what groups rows by an empty one drops them.
Row table_row_of(Figure figure);

/// In the order in which they are read. Where estimates are told by the run, each figure of a year
/// is followed by that of a run, "outages_per_run".
std::vector<Figure> figures_of(const Estimates& estimates);

/// What `Figure::measure` may be, but for blame, quantiles and times that a user asks for.
const std::vector<std::string>& known_measures();

}  // namespace nines
