// The chart of Break it: the requests served and failed over time, below the phases of recovery.
//
// A failover of seconds and a repair of hours must fit side by side, so the time axis is linear
// only in short periods. It compresses a long one, and folds it away if it was calm.
#pragma once

#include <QWidget>

#include "gui/style/theme.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines::gui {

class TrafficChart final : public QWidget {
  Q_OBJECT
 public:
  explicit TrafficChart(const QString& object_name);

  /// Shows the run from `from_s` to `until_s`. `now_s` marks the present. Without it, the run
  /// is over, so whatever still fails waits for a repair.
  void show_run(const Playback& playback, std::size_t service, double from_s, double until_s,
                std::optional<double> now_s);
  void set_title(const QString& title);
  /// Two charts have the same scale if each gets the other's `axis_length`.
  double axis_length() const { return segments_.empty() ? 0.0 : segments_.back().axis_end; }
  void set_min_axis_length(double length) { min_axis_length_ = length; }
  /// `size` is in pixels at a text scale of 100 %.
  void paint(QPainter& painter, QSizeF size, const Theme& theme) const;

 Q_SIGNALS:
  void seek_requested(double t_s);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;

 private:
  struct Segment {
    ServicePeriod period;  ///< starts with the segment
    double end_s = 0.0;
    double since_s = 0.0;  ///< the time of the latest injection, from which the ticks count
    // Along the axis, whose unit is a second of a short period.
    double axis_start = 0.0;
    double axis_end = 0.0;
    ServiceHarm harm = {};  ///< of the failing segments that end with this one
    double length_s() const { return end_s - period.start_s; }
  };
  class Painter;
  QRectF plot_box(QSizeF size) const;
  double pixels_per_unit(QSizeF size) const;

  std::vector<Segment> segments_;
  std::optional<double> now_s_;
  bool has_workload_ = false;
  double min_axis_length_ = 0.0;
  QString title_;
};

}  // namespace nines::gui
