// The range and the ticks of the axes of a chart, for all renderers.
#pragma once

#include <utility>
#include <vector>

#include "studies/report/page/chart.hpp"

namespace nines::report {

/// Returns the plot coordinate of `value`: its log10 on a logarithmic axis, else the value itself.
double to_linear_or_log_coordinate(const ChartAxis& axis, double value);

/// The ends of an axis in plot coordinates. Always `low` < `high`.
struct AxisRange {
  double low = 0.0;
  double high = 1.0;
};
/// Returns the ranges of the x and the y axis.
std::pair<AxisRange, AxisRange> compute_axis_ranges(const Chart& data);

/// Returns at most `max_count` evenly spaced ticks from `low` to `high`. Their step is 1, 2 or 5
/// times a power of ten, or a round duration such as 10 min or 6 h.
std::vector<double> round_ticks(DisplayUnit unit, double low, double high, int max_count);
/// Returns at most `max_count` ticks for a logarithmic axis: powers of ten, or round durations. A
/// short axis also gets ticks between those.
std::vector<double> round_logarithmic_ticks(DisplayUnit unit, double low, double high,
                                            int max_count);
std::vector<double> compute_ticks(const ChartAxis& axis, AxisRange range, int max_count);

}  // namespace nines::report
