#include "gui/charts/chart.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "studies/estimate/rows.hpp"

namespace nines::gui {
namespace {

/// Returns the category at `value` if the axis has categories, otherwise `value` itself.
Json csv_cell_for_axis_value(const ChartAxis& axis, double value) {
  const auto i = static_cast<std::size_t>(std::max(0.0, value));
  return i < axis.categories.size() ? Json(axis.categories[i]) : Json(value);
}

constexpr double kTickMinute_s = 60.0;
constexpr double kTickHour_s = 3600.0;
constexpr double kTickDay_s = 86400.0;
constexpr double kTickYear_s = 365 * kTickDay_s;

/// Returns the smallest of 1, 2 or 5 times a power of ten that is at least `min_step`.
double round_decimal_step(double min_step) {
  const double power = std::pow(10.0, std::floor(std::log10(min_step)));
  for (const double factor : {1.0, 2.0, 5.0}) {
    if (factor * power >= min_step * (1.0 - 1e-9)) return factor * power;
  }
  return 10.0 * power;
}

double round_duration_step_s(double min_step_s) {
  constexpr std::array kSteps_s{10.0,
                                15.0,
                                30.0,
                                kTickMinute_s,
                                2 * kTickMinute_s,
                                5 * kTickMinute_s,
                                10 * kTickMinute_s,
                                15 * kTickMinute_s,
                                30 * kTickMinute_s,
                                kTickHour_s,
                                2 * kTickHour_s,
                                3 * kTickHour_s,
                                6 * kTickHour_s,
                                12 * kTickHour_s};
  if (min_step_s <= kSteps_s.front()) return round_decimal_step(min_step_s);
  if (min_step_s <= kSteps_s.back()) return *std::ranges::lower_bound(kSteps_s, min_step_s);
  const double unit_s = min_step_s < kTickYear_s / 3 ? kTickDay_s : kTickYear_s;
  return unit_s * round_decimal_step(std::max(1.0, min_step_s / unit_s));
}

}  // namespace

std::vector<double> round_ticks(DisplayUnit unit, double low, double high, int max_count) {
  const double min_step = (high - low) / std::max(1, max_count - 1);
  if (!(min_step > 0) || std::isinf(min_step)) return {};
  const double step = unit == DisplayUnit::duration ? round_duration_step_s(min_step)
                                                    : round_decimal_step(min_step);
  const double first = std::ceil(low / step - 1e-9);
  std::vector<double> ticks;
  for (int i = 0; i < max_count && first + i <= high / step + 1e-9; ++i)
    ticks.push_back((first + i) * step);
  return ticks;
}

std::vector<double> round_logarithmic_ticks(DisplayUnit unit, double low, double high,
                                            int max_count) {
  std::vector<double> ticks;
  const bool is_duration = unit == DisplayUnit::duration;
  for (int e = is_duration ? -6 : -15; e <= (is_duration ? 1 : 15); ++e)
    ticks.push_back(std::pow(10.0, e));
  if (is_duration) {
    ticks.insert(ticks.end(), {kTickMinute_s, 10 * kTickMinute_s, kTickHour_s, 6 * kTickHour_s,
                               kTickDay_s, 7 * kTickDay_s, 30 * kTickDay_s, kTickYear_s,
                               10 * kTickYear_s, 100 * kTickYear_s});
  }
  std::erase_if(ticks, [&](double t) { return t < low * (1.0 - 1e-9) || t > high * (1.0 + 1e-9); });
  while (std::ssize(ticks) > std::max(1, max_count)) {
    std::vector<double> every_other;
    for (std::size_t i = 0; i < ticks.size(); i += 2) every_other.push_back(ticks[i]);
    ticks = std::move(every_other);
  }
  return ticks;
}

bool Chart::empty() const {
  const auto no_points = [](const LineSeries& line) { return line.points.empty(); };
  const auto no_bars = [](const BarSeries& b) { return b.bars.empty(); };
  const auto no_dots = [](const DotAndWhiskerSeries& d) { return d.dots.empty(); };
  return std::all_of(lines.begin(), lines.end(), no_points) &&
         std::all_of(bar_series.begin(), bar_series.end(), no_bars) &&
         std::all_of(dot_series.begin(), dot_series.end(), no_dots);
}

std::string format_chart_csv(const Chart& chart) {
  std::string out = format_csv_line({"series", "x", "y", "low", "high"});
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

}  // namespace nines::gui
