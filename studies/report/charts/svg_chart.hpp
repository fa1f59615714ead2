// Draws a chart as SVG, for a page or as a file.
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

/// A narrow chart is for half the width of a page. Its texts are as large as those of a wide one.
enum class ChartWidth : unsigned char { wide, narrow };

/// Returns an `svg` element without the title and the subtitle, as tall as its rows need. It takes
/// its colours from the CSS variables of the page, and is for a light page if there are none.
std::string chart_svg(const Chart& chart, const Localiser& i18n,
                      ChartWidth width = ChartWidth::wide);

enum class ColorScheme : unsigned char { light, dark };

/// Returns an SVG document with the title, the subtitle and a background. It needs no CSS.
std::string chart_svg_file(const Chart& chart, const Localiser& i18n, ColorScheme scheme);

}  // namespace nines::report
