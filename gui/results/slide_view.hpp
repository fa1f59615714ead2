// Shows a result as slides, one topic each, for a projector or for printing.
#pragma once

#include <QPagedPaintDevice>
#include <QWidget>

#include "gui/results/result_snapshot.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class SlideView final : public QWidget {
  Q_OBJECT
 public:
  SlideView();
  void show_snapshot(const DisplayedSimulationResult& snapshot);
  /// Returns how many slides have data, of: summary, diagram, downtime and outage durations.
  int slide_count() const;
  void go_to_slide(int slide);
  /// Prints all slides in the light theme.
  void print(QPagedPaintDevice& device) const;

 Q_SIGNALS:
  void exit_requested();

 protected:
  void paintEvent(QPaintEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  void paint_slide(QPainter& painter, const QRectF& box, const Theme& theme, int slide) const;

  DisplayedSimulationResult snapshot_;
  int current_slide_ = 0;
};

}  // namespace nines::gui
