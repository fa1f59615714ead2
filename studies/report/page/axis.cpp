#include "studies/report/page/axis.hpp"

#include <algorithm>
#include <array>
#include <cmath>

namespace nines::report {
namespace {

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

AxisRange compute_axis_range(const ChartAxis& axis, const std::vector<double>& values) {
  if (!axis.categories.empty()) return {-0.5, static_cast<double>(axis.categories.size()) - 0.5};
  AxisRange range{1e300, -1e300};
  for (const double v : values) {
    if (!std::isfinite(v) || (axis.is_logarithmic && v <= 0)) continue;
    range.low = std::min(range.low, to_linear_or_log_coordinate(axis, v));
    range.high = std::max(range.high, to_linear_or_log_coordinate(axis, v));
  }
  if (range.low > range.high) range = {0.0, 1.0};
  const double padding = 0.04 * (range.high - range.low);
  if (axis.is_logarithmic || range.low < 0) range.low -= padding;
  range.high += padding;
  if (axis.min) range.low = to_linear_or_log_coordinate(axis, *axis.min);
  if (axis.max) range.high = to_linear_or_log_coordinate(axis, *axis.max);
  if (!(range.high > range.low)) {
    const double half_span = range.low == 0 ? 0.5 : 0.1 * std::abs(range.low);
    range.low -= axis.min ? 0.0 : half_span;
    range.high += half_span;
  }
  return range;
}

/// Widens the range of a logarithmic axis until it contains at least two ticks.
AxisRange widen_to_two_ticks(const ChartAxis& axis, AxisRange range) {
  constexpr int kMaxSteps = 40;  // 0.25 decades each, so ten decades at most
  for (int i = 0; i < kMaxSteps && axis.is_logarithmic && compute_ticks(axis, range, 7).size() < 2;
       ++i) {
    range.low -= axis.min ? 0.0 : 0.25;
    range.high += 0.25;
  }
  return range;
}

}  // namespace

double to_linear_or_log_coordinate(const ChartAxis& axis, double value) {
  return axis.is_logarithmic ? std::log10(std::max(value, 1e-300)) : value;
}

std::pair<AxisRange, AxisRange> compute_axis_ranges(const Chart& data) {
  std::vector<double> xs;
  std::vector<double> ys;
  for (const LineSeries& line : data.lines) {
    for (const LineSeries::Point& p : line.points) {
      xs.push_back(p.x);
      ys.push_back(p.y);
    }
  }
  for (const BandSeries& band : data.bands) {
    for (const BandSeries::RangeAtX& s : band.ranges) {
      xs.push_back(s.x);
      ys.insert(ys.end(), {s.low, s.high});
    }
  }
  for (const BarSeries& bars : data.bar_series) {
    for (const BarSeries::Bar& bar : bars.bars) {
      std::vector<double>& base_values = bars.is_horizontal ? ys : xs;
      std::vector<double>& bar_values = bars.is_horizontal ? xs : ys;
      base_values.insert(base_values.end(), {bar.from, bar.to});
      bar_values.insert(bar_values.end(), {0.0, bar.value, bar.low.value_or(bar.value),
                                           bar.high.value_or(bar.value)});
    }
  }
  for (const DotAndWhiskerSeries& dots : data.dot_series) {
    for (const DotAndWhiskerSeries::Dot& dot : dots.dots) {
      xs.insert(xs.end(), {dot.value, dot.low, dot.high});
      if (data.y.categories.empty()) ys.push_back(dot.y);
    }
  }
  for (const ReferenceLine& line : data.reference_lines)
    (line.is_vertical ? xs : ys).push_back(line.axis_value);
  return {widen_to_two_ticks(data.x, compute_axis_range(data.x, xs)),
          widen_to_two_ticks(data.y, compute_axis_range(data.y, ys))};
}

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
  const auto is_outside = [&](double t) {
    return t < low * (1.0 - 1e-9) || t > high * (1.0 + 1e-9);
  };
  if (std::ssize(ticks) - std::ranges::count_if(ticks, is_outside) < 3) {
    for (const double tick : std::vector(ticks)) {
      ticks.push_back(2 * tick);
      ticks.push_back((is_duration && tick >= 10 ? 3 : 5) * tick);
    }
    std::ranges::sort(ticks);
  }
  std::erase_if(ticks, is_outside);
  while (std::ssize(ticks) > std::max(1, max_count)) {
    std::vector<double> every_other;
    for (std::size_t i = 0; i < ticks.size(); i += 2) every_other.push_back(ticks[i]);
    ticks = std::move(every_other);
  }
  return ticks;
}

std::vector<double> compute_ticks(const ChartAxis& axis, AxisRange range, int max_count) {
  return axis.is_logarithmic ? round_logarithmic_ticks(axis.unit, std::pow(10.0, range.low),
                                                       std::pow(10.0, range.high), max_count)
                             : round_ticks(axis.unit, range.low, range.high, max_count);
}

}  // namespace nines::report
