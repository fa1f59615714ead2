// The timeline widget: the status history of services and components as bars, with a playhead.
#pragma once

#include <QAbstractScrollArea>

#include "gui/style/theme.hpp"
#include "studies/teaching/playback/playback.hpp"

namespace nines::gui {

class Timeline final : public QAbstractScrollArea {
  Q_OBJECT
 public:
  explicit Timeline(QWidget* parent = nullptr);
  /// Sets the playback to display; null clears the timeline.
  void set_playback(const Playback* playback);
  void refresh();
  /// Starts the visible range at `t_s`, for example at an injected failure.
  void set_view_start(double t_s);
  /// Paints the timeline into a rectangle of `size` with any painter.
  void paint(QPainter& painter, QSize size, const Theme& theme) const;

 Q_SIGNALS:
  void seek_requested(double t_s);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  struct Row {
    bool is_service = false;
    std::size_t index = 0;
    bool operator==(const Row&) const = default;
  };
  void rebuild_rows();
  void paint_time_axis(QPainter& painter, QSize size, const Theme& theme) const;
  void paint_row(QPainter& painter, std::size_t r, int width, const Theme& theme) const;
  double time_to_x(double t_s, int width) const;
  double x_to_time(double x) const;

  const Playback* playback_ = nullptr;
  std::vector<Row> rows_;
  double view_start_while_following_s_ = 0.0;
  double view_start_s_ = 0.0;
  double view_end_s_ = 1.0;
  bool is_following_playhead_ = true;  ///< the visible range grows with the playback
};

}  // namespace nines::gui
