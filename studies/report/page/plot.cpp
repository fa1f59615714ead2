#include "studies/report/page/plot.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace nines::report {
namespace {

Box box_between(Point a, Point b) {
  return {std::min(a.x, b.x), std::min(a.y, b.y), std::abs(a.x - b.x), std::abs(a.y - b.y)};
}

struct LabelledTick {
  double value = 0.0;
  std::string text;
};

std::vector<LabelledTick> labelled_ticks(const ChartAxis& axis, AxisRange range, int max_count,
                                         const Localiser& i18n) {
  std::vector<LabelledTick> ticks;
  if (axis.categories.empty()) {
    for (const double tick : compute_ticks(axis, range, max_count))
      ticks.push_back({tick, format_tick(i18n, tick, axis.unit)});
    return ticks;
  }
  const std::size_t step = 1 + (axis.categories.size() - 1) / static_cast<std::size_t>(max_count);
  for (std::size_t i = 0; i < axis.categories.size(); i += step)
    ticks.push_back({static_cast<double>(i), axis.categories[i]});
  return ticks;
}

}  // namespace

Plot::Plot(const Chart& chart, const Box& plot_area, const Localiser& i18n, const PlotStyle& style)
    : area(plot_area), x_(chart.x), y_(chart.y) {
  std::tie(x_range_, y_range_) = compute_axis_ranges(chart);
  add_x_axis(i18n, style);
  add_y_axis(i18n, style);
  for (const HeatCell& cell : chart.cells) {
    const Box box =
        box_between(point(cell.x - 0.5, cell.y - 0.5), point(cell.x + 0.5, cell.y + 0.5));
    cells.push_back({box, cell.heat});
    if (style.text_width(cell.label) < box.width && style.line_height < box.height)
      value_labels.push_back({cell.label, box.centre(), Anchor::middle});
  }
  for (const BandSeries& band : chart.bands) {
    Polyline& outline = bands.emplace_back(Polyline(), band.color).points;
    for (const BandSeries::RangeAtX& range : band.ranges) {
      outline.push_back(point(range.x, range.high));
      outline.insert(outline.begin(), point(range.x, range.low));
    }
  }
  for (const BarSeries& series : chart.bar_series) add_bars(series, style.line_height);
  for (const LineSeries& line : chart.lines) add_curve(line);
  for (const ReferenceLine& line : chart.reference_lines)
    add_reference_line(line, style.line_height);
  for (const DotAndWhiskerSeries& series : chart.dot_series) {
    for (const auto& [y, value, low, high] : series.dots)
      dots.push_back({point(value, y), box_between(point(low, y), point(high, y)), series.color});
  }
}

Point Plot::point(double x, double y) const {
  const auto fraction = [](const ChartAxis& axis, AxisRange range, double value) {
    const double share =
        (to_linear_or_log_coordinate(axis, value) - range.low) / (range.high - range.low);
    return std::isnan(share) ? 0.0 : std::clamp(share, 0.0, 1.0);
  };
  const double rise = area.height * fraction(y_, y_range_, y);
  return {area.x + area.width * fraction(x_, x_range_, x),
          y_.categories.empty() ? area.bottom() - rise : area.y + rise};
}

void Plot::add_x_axis(const Localiser& i18n, const PlotStyle& style) {
  const double label_y = area.bottom() + 0.9 * style.line_height;
  const double gap = style.line_height / 2;
  // Use fewer ticks until their labels fit side by side.
  for (int max_count = x_.categories.empty() ? 8 : 40; max_count > 1; --max_count) {
    tick_labels.clear();
    double free_from_x = -HUGE_VAL;
    bool has_overlap = false;
    for (const auto& [tick, text] : labelled_ticks(x_, x_range_, max_count, i18n)) {
      const Label label{text, {point(tick, 0).x, label_y}, Anchor::middle};
      const double half_width = style.text_width(label.text) / 2;
      if (label.at.x + half_width > area.right() + 1.5 * style.line_height) break;
      has_overlap = has_overlap || label.at.x - half_width < free_from_x;
      free_from_x = label.at.x + half_width + gap;
      tick_labels.push_back(label);
    }
    if (!has_overlap) break;
  }
  axis_lines.push_back({area.x, area.bottom(), area.width, 0});
  for (const Label& label : tick_labels) {
    axis_lines.push_back({label.at.x, area.bottom(), 0, style.line_height / 3});
    if (x_.categories.empty() && !y_.categories.empty())
      grid_lines.push_back({label.at.x, area.y, 0, area.height});
  }
}

void Plot::add_y_axis(const Localiser& i18n, const PlotStyle& style) {
  const bool has_rows = !y_.categories.empty();
  const int room = static_cast<int>(area.height / (1.5 * style.line_height)) + 1;
  const int max_count = y_.is_logarithmic || has_rows ? room : std::min(room, 6);
  for (const auto& [tick, text] : labelled_ticks(y_, y_range_, max_count, i18n)) {
    const double y = point(0, tick).y;
    if (!has_rows) grid_lines.push_back({area.x, y, area.width, 0});
    tick_labels.push_back({text, {area.x - 0.4 * style.line_height, y}, Anchor::end});
  }
}

void Plot::add_bars(const BarSeries& series, double line_height) {
  const double min_length = line_height / 10;
  for (const BarSeries::Bar& bar : series.bars) {
    const auto at = [&](double position, double value) {
      return series.is_horizontal ? point(value, position) : point(position, value);
    };
    Box box = box_between(at(bar.from, 0), at(bar.to, bar.value));
    if (series.is_horizontal) {
      box = box_around(box.centre(), std::max(box.width, min_length),
                       std::min(box.height, 1.2 * line_height));
    } else if (box.height < min_length) {
      box = {box.x, box.bottom() - min_length, box.width, min_length};
    }
    bars.push_back({box, bar.color.value_or(series.color)});
    const double middle = 0.5 * (bar.from + bar.to);
    const Point end = at(middle, bar.high.value_or(bar.value));
    if (bar.low && bar.high) error_bars.push_back(box_between(at(middle, *bar.low), end));
    if (!bar.label.empty()) value_labels.push_back({bar.label, {end.x + line_height / 2, end.y}});
  }
}

void Plot::add_curve(const LineSeries& line) {
  constexpr double kNarrowestVisibleStep = 0.2;
  Polyline& points = curves.emplace_back(Polyline(), line.color, line.is_dashed).points;
  for (const LineSeries::Point& value : line.points) {
    if (!std::isfinite(value.x) || !std::isfinite(value.y)) continue;
    const Point at = point(value.x, value.y);
    if (line.is_stepped && !points.empty()) {
      if (at.x < points.back().x + kNarrowestVisibleStep && &value != &line.points.back()) continue;
      points.push_back({at.x, points.back().y});
    }
    points.push_back(at);
  }
}

void Plot::add_reference_line(const ReferenceLine& line, double line_height) {
  const Point at = point(line.axis_value, line.axis_value);
  const double gap = 0.35 * line_height;
  if (!line.is_vertical) {
    reference_lines.push_back({area.x, at.y, area.width, 0});
    reference_labels.push_back(
        {line.name, {area.right() - gap, at.y - 0.6 * line_height}, Anchor::end});
    return;
  }
  // A value beyond the axis gets its label, but no line in the wrong place.
  if (at.x < area.right()) reference_lines.push_back({at.x, area.y, 0, area.height});
  const bool is_left = at.x < area.centre().x;
  reference_labels.push_back({line.name,
                              {at.x + (is_left ? gap : -gap), area.y + gap},
                              is_left ? Anchor::start : Anchor::end});
}

void LabelPlacer::add_mark(Point centre) {
  marks_.push_back(centre);
  reserve({centre.x - 0.4 * gap_, centre.y - 0.4 * gap_, 0.8 * gap_, 0.8 * gap_});
}

bool LabelPlacer::is_occupied(const Box& box) const {
  return std::ranges::any_of(occupied_, [&](const Box& other) { return other.overlaps(box); });
}

bool LabelPlacer::is_free(const Box& box) const {
  return box.x >= area_.x && box.right() <= area_.right() + 1e-6 && box.y >= area_.y &&
         box.bottom() <= area_.bottom() && !is_occupied(box);
}

std::optional<LabelPlacer::Placement> LabelPlacer::place(Point mark, double width, double height,
                                                         Priority priority) {
  const auto take = [&](const Placement& placement) {
    const Box& box = placement.box;
    reserve({box.x - gap_ / 4, box.y, width + gap_ / 2, height});
    if (placement.leader_line) reserve(*placement.leader_line);
    return placement;
  };
  const double centred_x =
      std::clamp(mark.x - width / 2, area_.x, std::max(area_.x, area_.right() - width));
  const double above = mark.y - gap_ - height;
  const double below = mark.y + gap_;
  const double half_gap = gap_ / 2;
  std::vector<Point> corners{{centred_x, above},
                             {centred_x, below},
                             {mark.x + gap_, mark.y - height / 2},
                             {mark.x - gap_ - width, mark.y - height / 2},
                             {mark.x + half_gap, above + half_gap},
                             {mark.x + half_gap, below - half_gap},
                             {mark.x - half_gap - width, above + half_gap},
                             {mark.x - half_gap - width, below - half_gap}};
  if (preference_ == Preference::beside)
    std::rotate(corners.begin(), corners.begin() + 2, corners.begin() + 4);
  for (const Point corner : corners) {
    const Box box{corner.x, corner.y, width, height};
    // A label that is as close to another mark would seem to name that one.
    const auto is_rival = [&](Point other) {
      return std::hypot(other.x - mark.x, other.y - mark.y) > half_gap &&
             box.overlaps({other.x - gap_, other.y - gap_, 2 * gap_, 2 * gap_});
    };
    if (is_free(box) && std::ranges::none_of(marks_, is_rival)) return take({box});
  }
  for (int step = 1; step <= (priority == Priority::essential ? 10 : 1); ++step) {
    const double length = step * (height + 1);
    for (const double top : {above - length, below + length}) {
      const Box box{centred_x, top, width, height};
      const Box line{mark.x - 0.25, top < mark.y ? box.bottom() : mark.y + 0.7 * gap_, 0.5,
                     length + 0.3 * gap_};
      if (is_free(box) && (priority == Priority::essential || !is_occupied(line)))
        return take({box, line});
    }
  }
  return std::nullopt;
}

}  // namespace nines::report
