// A chart as plain data, without concrete colours or pixel positions.
//
// The folder report/charts builds charts, and axis.hpp scales them. plot.hpp lays one out for
// svg_chart.hpp and for gui/charts, which draws its axes and curves with Qt Charts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/format/quantities.hpp"

namespace nines::report {

/// The colour of a chart series. Each renderer maps it to its own palette.
enum class SeriesColor : unsigned char {
  first,
  second,
  third,
  fourth,
  good,
  bad,  ///< misses an objective, or makes things worse
  muted,
  neutral,
  // The bars of a share of the downtime, in the order of `heat_level_of_share`.
  minor_share,
  low_share,
  medium_share,
  high_share,
};

inline SeriesColor color_for_heat_level(std::size_t heat_level) {
  return static_cast<SeriesColor>(static_cast<std::size_t>(SeriesColor::minor_share) + heat_level);
}

struct ChartAxis {
  std::string title = {};
  DisplayUnit unit = DisplayUnit::number;
  bool is_logarithmic = false;
  std::optional<double> min = {};  ///< nullopt: fit the axis to the data
  std::optional<double> max = {};
  /// If not empty, labels for the positions 0, 1, 2, …
  std::vector<std::string> categories = {};
};

struct LineSeries {
  std::string name;
  SeriesColor color = SeriesColor::first;
  struct Point {
    double x = 0.0;
    double y = 0.0;
  };
  std::vector<Point> points;
  bool is_dashed = false;
  bool is_stepped = false;  ///< draw as a step function: flat until the next point
};

/// A shaded area between a lower and an upper curve, such as a confidence interval.
struct BandSeries {
  SeriesColor color = SeriesColor::first;
  struct RangeAtX {
    double x = 0.0;
    double low = 0.0;
    double high = 0.0;
  };
  std::vector<RangeAtX> ranges;
};

/// Bars that extend from 0 to `value` and span [`from`, `to`] on the x axis (y if horizontal).
struct BarSeries {
  std::string name;
  SeriesColor color = SeriesColor::first;
  bool is_horizontal = false;
  struct Bar {
    double from = 0.0;
    double to = 0.0;
    double value = 0.0;
    std::optional<double> low;  ///< `low` and `high` are the ends of the error bar, if any
    std::optional<double> high;
    std::optional<SeriesColor> color = {};  ///< overrides the colour of the series
    std::string label = {};                 ///< written after the end of a horizontal bar
  };
  std::vector<Bar> bars;
};

/// Dots at (`value`, `y`) with horizontal error bars. `y` is a category index or a plain value.
struct DotAndWhiskerSeries {
  std::string name;
  SeriesColor color = SeriesColor::first;
  struct Dot {
    double y = 0.0;
    double value = 0.0;
    double low = 0.0;
    double high = 0.0;
  };
  std::vector<Dot> dots;
};

/// A dashed line across the plot that marks a value, such as an objective or zero.
struct ReferenceLine {
  std::string name;
  double axis_value = 0.0;
  bool is_vertical = false;
};

/// A cell of a heat map, at two category indices.
struct HeatCell {
  double x = 0.0;
  double y = 0.0;
  double value = 0.0;
  double heat = 0.0;  ///< 0 for the best value, 1 for the worst
  std::string label = {};
};

struct Chart {
  std::string file_stem;  ///< default file name without extension: "downtime"
  std::string title;
  std::string subtitle;  ///< a summary of the data, or the reason why the chart is empty
  ChartAxis x;
  ChartAxis y;
  std::vector<BandSeries> bands;
  std::vector<BarSeries> bar_series;
  std::vector<LineSeries> lines;
  std::vector<DotAndWhiskerSeries> dot_series;
  std::vector<ReferenceLine> reference_lines;
  std::vector<HeatCell> cells = {};
  bool empty() const;
};

/// Returns the chart's data as CSV (RFC 4180) with the columns series, x, y, low and high.
std::string format_chart_csv(const Chart& chart);

}  // namespace nines::report
