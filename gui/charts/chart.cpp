#include "gui/charts/chart.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "studies/estimate/rows.hpp"

namespace nines::gui {
namespace {

std::string at(const Axis& axis, double value) {
  const auto i = static_cast<std::size_t>(std::max(0.0, value));
  return i < axis.categories.size() ? csv_text(axis.categories[i]) : csv_cell(value);
}

}  // namespace

bool Chart::empty() const {
  const auto no_points = [](const Line& line) { return line.points.empty(); };
  const auto no_bars = [](const Bars& b) { return b.bars.empty(); };
  const auto no_dots = [](const Dots& d) { return d.dots.empty(); };
  return std::all_of(lines.begin(), lines.end(), no_points) &&
         std::all_of(bars.begin(), bars.end(), no_bars) &&
         std::all_of(dots.begin(), dots.end(), no_dots);
}

std::string csv_of(const Chart& chart) {
  std::string out = "series,x,y,low,high\r\n";
  for (const Line& line : chart.lines) {
    for (const Line::Point& p : line.points) {
      out += fmt::format("{},{},{},,\r\n", csv_text(line.name), at(chart.x, p.x), at(chart.y, p.y));
    }
  }
  for (const Band& band : chart.bands) {
    for (const Band::Slice& s : band.slices) {
      out +=
          fmt::format("interval,{},,{},{}\r\n", csv_cell(s.x), csv_cell(s.low), csv_cell(s.high));
    }
  }
  for (const Bars& bars : chart.bars) {
    for (const Bars::Bar& bar : bars.bars) {
      const Axis& along = bars.lying ? chart.y : chart.x;
      const std::string x = along.categories.empty()
                                ? fmt::format("{}..{}", csv_cell(bar.from), csv_cell(bar.to))
                                : at(along, 0.5 * (bar.from + bar.to));
      out += fmt::format("{},{},{},{},{}\r\n", csv_text(bars.name), x, csv_cell(bar.height),
                         bar.low ? csv_cell(*bar.low) : "", bar.high ? csv_cell(*bar.high) : "");
    }
  }
  for (const Dots& dots : chart.dots) {
    for (const Dots::Dot& d : dots.dots) {
      out += fmt::format("{},{},{},{},{}\r\n", csv_text(dots.name), at(chart.y, d.y),
                         csv_cell(d.value), csv_cell(d.low), csv_cell(d.high));
    }
  }
  return out;
}

}  // namespace nines::gui
