#include "studies/report/charts/plot.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace nines::report {

Plot::Plot(const Chart& chart, const Box& plot_area, const Localiser& i18n, const PlotStyle& style)
    : area(plot_area), x_(chart.x), y_(chart.y) {
  std::tie(x_range_, y_range_) = compute_axis_ranges(chart);
  add_x_axis(i18n, style);
  if (style.has_y_axis) add_y_axis(i18n, style);
  for (const BandSeries& band : chart.bands) {
    Polyline& outline = bands.emplace_back();
    for (const BandSeries::RangeAtX& range : band.ranges) {
      outline.push_back(point(range.x, range.high));
      outline.insert(outline.begin(), point(range.x, range.low));
    }
  }
  const double gap = style.line_height / 10;  // between bars; also the height of the lowest bar
  for (const BarSeries& series : chart.bar_series) {
    for (const BarSeries::Bar& bar : series.bars) {
      const Point top_left = point(bar.from, bar.value);
      const double height = std::max(gap, area.bottom() - top_left.y);
      bars.push_back({{top_left.x + gap / 2, area.bottom() - height,
                       point(bar.to, 0).x - top_left.x - gap, height},
                      bar.color.value_or(series.color)});
    }
  }
  for (const LineSeries& line : chart.lines) {
    Polyline& curve = curves.emplace_back();
    for (const LineSeries::Point& at : line.points) curve.push_back(point(at.x, at.y));
  }
  for (const ReferenceLine& line : chart.reference_lines)
    add_reference_line(line, style.line_height);
}

Point Plot::point(double x, double y) const {
  const auto fraction = [](const ChartAxis& axis, AxisRange range, double value) {
    return std::clamp(
        (to_linear_or_log_coordinate(axis, value) - range.low) / (range.high - range.low), 0.0,
        1.0);
  };
  return {area.x + area.width * fraction(x_, x_range_, x),
          area.bottom() - area.height * fraction(y_, y_range_, y)};
}

void Plot::add_x_axis(const Localiser& i18n, const PlotStyle& style) {
  const double label_y = area.bottom() + 0.9 * style.line_height;
  const double gap = style.line_height / 2;
  const double max_right = x_.overflow_label.empty()
                               ? area.right() + 1.5 * style.line_height
                               : area.right() - style.text_width(x_.overflow_label) - gap;
  // Use fewer ticks until their labels fit side by side.
  for (int max_count = 8; max_count > 1; --max_count) {
    tick_labels.clear();
    double free_from_x = -HUGE_VAL;
    bool has_overlap = false;
    for (const double tick : compute_ticks(x_, x_range_, max_count)) {
      const Label label{
          format_tick(i18n, tick, x_.unit), {point(tick, 0).x, label_y}, Anchor::middle};
      const double half_width = style.text_width(label.text) / 2;
      if (label.at.x + half_width > max_right) break;
      has_overlap = has_overlap || label.at.x - half_width < free_from_x;
      free_from_x = label.at.x + half_width + gap;
      tick_labels.push_back(label);
    }
    if (!has_overlap) break;
  }
  axis_lines.push_back({area.x, area.bottom(), area.width, 0});
  for (const Label& label : tick_labels)
    axis_lines.push_back({label.at.x, area.bottom(), 0, style.line_height / 3});
  if (!x_.overflow_label.empty())
    tick_labels.push_back({x_.overflow_label, {area.right(), label_y}, Anchor::end});
}

void Plot::add_y_axis(const Localiser& i18n, const PlotStyle& style) {
  const int room = static_cast<int>(area.height / (1.5 * style.line_height)) + 1;
  for (const double tick :
       compute_ticks(y_, y_range_, y_.is_logarithmic ? room : std::min(room, 6))) {
    const double y = point(0, tick).y;
    grid_lines.push_back({area.x, y, area.width, 0});
    tick_labels.push_back(
        {format_tick(i18n, tick, y_.unit), {area.x - 0.4 * style.line_height, y}, Anchor::end});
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
