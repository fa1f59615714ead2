// Lays out a chart as plain shapes, in the units of whatever draws them.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "studies/report/page/axis.hpp"
#include "topologies/layout/geometry.hpp"

namespace nines::report {

struct PlotStyle {
  double line_height = 0.0;
  std::function<double(const std::string&)> text_width;
};

/// The shapes of a chart, in the order in which to draw them. Leaves out the titles and the legend.
/// Lines are boxes without width or without height.
class Plot {
 public:
  /// Tick labels lie left of and below `plot_area`, and up to 1.5 line heights right of it.
  Plot(const Chart& chart, const Box& plot_area, const Localiser& i18n, const PlotStyle& style);

  /// Returns where a value is drawn. Values beyond an axis lie on its end. Rows run downwards.
  Point point(double x, double y) const;

  struct Bar {
    Box box;
    SeriesColor color{};
  };
  struct Curve {
    Polyline points;
    SeriesColor color{};
    bool is_dashed = false;
  };
  struct Dot {
    Point centre;
    Box whisker;
    SeriesColor color{};
  };
  struct Cell {
    Box box;
    double heat = 0.0;
  };
  enum class Anchor : unsigned char { start, middle, end };
  struct Label {
    std::string text;
    Point at;  ///< at half the height of the text
    Anchor anchor = Anchor::start;
    /// Returns where the text begins if it has this width.
    double left(double width) const { return at.x - width * static_cast<int>(anchor) / 2; }
  };
  Box area;
  std::vector<Box> grid_lines;
  std::vector<Cell> cells;
  std::vector<Curve> bands;  ///< outlines
  std::vector<Bar> bars;
  std::vector<Box> error_bars;
  std::vector<Curve> curves;
  std::vector<Box> axis_lines;  ///< the x axis and its ticks
  std::vector<Box> reference_lines;
  std::vector<Dot> dots;
  std::vector<Label> tick_labels;
  std::vector<Label> value_labels;  ///< of bars and cells
  std::vector<Label> reference_labels;

 private:
  void add_x_axis(const Localiser& i18n, const PlotStyle& style);
  void add_y_axis(const Localiser& i18n, const PlotStyle& style);
  void add_bars(const BarSeries& series, double line_height);
  void add_curve(const LineSeries& line);
  void add_reference_line(const ReferenceLine& line, double line_height);

  ChartAxis x_;
  ChartAxis y_;
  AxisRange x_range_;
  AxisRange y_range_;
};

/// Puts labels beside the marks of a scatter plot, where they cover no mark and no other label.
class LabelPlacer {
 public:
  enum class Preference : unsigned char { above, beside };
  /// Labels stay within `area`, and keep the distance `gap` from the centre of their mark.
  LabelPlacer(const Box& area, double gap, Preference preference)
      : area_(area), gap_(gap), preference_(preference) {}

  void reserve(const Box& box) { occupied_.push_back(box); }
  /// Add all marks before placing a label.
  void add_mark(Point centre);

  /// An essential label may lie far from its mark, and its leader line may cross other labels.
  enum class Priority : unsigned char { normal, essential };
  struct Placement {
    Box box;
    std::optional<Box> leader_line = {};  ///< vertical, to a label that is not next to its mark
  };
  /// Reserves the room for a label. Returns nullopt if there is none.
  std::optional<Placement> place(Point mark, double width, double height, Priority priority);

 private:
  bool is_occupied(const Box& box) const;
  bool is_free(const Box& box) const;

  Box area_;
  double gap_;
  Preference preference_;
  std::vector<Box> occupied_;
  std::vector<Point> marks_;
};

}  // namespace nines::report
