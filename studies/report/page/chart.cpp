#include "studies/report/page/chart.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "studies/simulation/estimate/rows.hpp"

namespace nines::report {
namespace {

/// Returns the category at `value` if the axis has categories, otherwise `value` itself.
Json csv_cell_for_axis_value(const ChartAxis& axis, double value) {
  const auto i = static_cast<std::size_t>(std::max(0.0, value));
  return i < axis.categories.size() ? Json(axis.categories[i]) : Json(value);
}

}  // namespace

bool Chart::empty() const {
  if (!cells.empty()) return false;
  const auto no_points = [](const LineSeries& line) { return line.points.empty(); };
  const auto no_bars = [](const BarSeries& b) { return b.bars.empty(); };
  const auto no_dots = [](const DotAndWhiskerSeries& d) { return d.dots.empty(); };
  return std::all_of(lines.begin(), lines.end(), no_points) &&
         std::all_of(bar_series.begin(), bar_series.end(), no_bars) &&
         std::all_of(dot_series.begin(), dot_series.end(), no_dots);
}

std::string format_chart_csv(const Chart& chart) {
  std::string out = format_csv_line({"series", "x", "y", "low", "high"});
  for (const HeatCell& cell : chart.cells) {
    out +=
        format_csv_line({csv_cell_for_axis_value(chart.y, cell.y),
                         csv_cell_for_axis_value(chart.x, cell.x), cell.value, nullptr, nullptr});
  }
  for (const LineSeries& line : chart.lines) {
    for (const LineSeries::Point& p : line.points) {
      out += format_csv_line({line.name, csv_cell_for_axis_value(chart.x, p.x),
                              csv_cell_for_axis_value(chart.y, p.y), nullptr, nullptr});
    }
  }
  for (const BandSeries& band : chart.bands) {
    for (const BandSeries::RangeAtX& s : band.ranges)
      out += format_csv_line({"interval", s.x, nullptr, s.low, s.high});
  }
  for (const BarSeries& bars : chart.bar_series) {
    for (const BarSeries::Bar& bar : bars.bars) {
      const ChartAxis& base_axis = bars.is_horizontal ? chart.y : chart.x;
      const Json x =
          base_axis.categories.empty()
              ? Json(fmt::format("{}..{}", format_csv_number(bar.from), format_csv_number(bar.to)))
              : csv_cell_for_axis_value(base_axis, 0.5 * (bar.from + bar.to));
      out +=
          format_csv_line({bars.name, x, bar.value, bar.low.value_or(NAN), bar.high.value_or(NAN)});
    }
  }
  for (const DotAndWhiskerSeries& dots : chart.dot_series) {
    for (const DotAndWhiskerSeries::Dot& d : dots.dots) {
      out += format_csv_line(
          {dots.name, csv_cell_for_axis_value(chart.y, d.y), d.value, d.low, d.high});
    }
  }
  return out;
}

}  // namespace nines::report
