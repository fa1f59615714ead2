// Draws charts as inline SVG, for the style sheet of the printed reports.
#pragma once

#include <string>

#include "studies/report/charts/plot.hpp"

namespace nines::report {

inline constexpr double kChartWidth = 284.0;  ///< in the units of the SVG; 75 mm on paper
inline constexpr const char* kChosenColour = "#0b5573";
inline constexpr const char* kOtherColour = "#8b959d";
inline constexpr const char* kMissedObjectiveColour = "#b4451c";

std::string chart_label_svg(Point at, const std::string& html, const char* anchor = "start",
                            const char* css_class = "");
std::string svg_fill_attribute(const char* colour);
/// Estimates the width of a label, with some room for wider fonts.
double chart_text_width(const std::string& html);
/// Escapes plain text, and shortens it with an ellipsis if it is wider than `max_width`.
std::string chart_text_within(const std::string& text, double max_width);

Plot lay_out_svg_plot(const Chart& chart, const Box& area, const Localiser& i18n);
/// Draws `plot` with the axis titles of `chart`, which end `kAxisHeight` below the plot area.
std::string plot_svg(const Plot& plot, const Chart& chart);
inline constexpr double kAxisHeight = 30.0;

/// Returns an `svg` element with the whole chart, without its title and subtitle.
std::string chart_svg(const Chart& chart, const Localiser& i18n);

}  // namespace nines::report
