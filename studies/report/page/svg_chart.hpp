// Draws a chart as SVG, for a page or as a file.
#pragma once

#include <string>

#include "studies/report/format/localiser.hpp"
#include "studies/report/page/chart.hpp"

namespace nines::report {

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
