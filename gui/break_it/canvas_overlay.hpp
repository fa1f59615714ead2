// Shows the run of Break it on the canvas: marks, moving requests and writes, and where they fail.
// Dots stand for rates, not for single requests.
#pragma once

#include "gui/break_it/lanes.hpp"
#include "gui/break_it/run_marks.hpp"
#include "gui/canvas/canvas.hpp"

namespace nines::gui {

class CanvasOverlay final : public QObject {
  Q_OBJECT
 public:
  CanvasOverlay(const BreakIt& run, const Document& document, CanvasScene& scene, CanvasView& view);

  /// Draws a ring around `box`, or none if it is empty.
  void highlight(const QRectF& box);
  const TrafficLanes& lanes() const { return lanes_; }
  const std::vector<UnsentWrites>& unsent_writes() const { return unsent_writes_; }

 private:
  void on_active_changed(bool is_active);
  void on_scene_rebuilt();
  void on_state_changed();
  void on_time_changed();
  void on_frame(double wall_s);
  bool is_shown() const { return run_.is_active() && lane_item_ != nullptr; }
  double dot_spacing(double share) const;
  void paint_lanes(QPainter& painter) const;
  void paint_writes(QPainter& painter) const;
  void paint_failures(QPainter& painter) const;

  const BreakIt& run_;
  const Document& document_;
  CanvasScene& scene_;
  CanvasView& view_;
  std::shared_ptr<const Topology> topology_;  ///< of the run
  TrafficLanes lanes_;
  std::vector<UnsentWrites> unsent_writes_;
  double load_factor_ = 1.0;  ///< the offered rate, relative to the declared workload
  double distance_moved_ = 0.0;
  bool has_too_many_dots_ = false;
  double mean_frame_s_ = 0.0;
  QRectF highlighted_;
  // The scene owns these.
  QGraphicsItem* lane_item_ = nullptr;
  QGraphicsItem* front_item_ = nullptr;
};

/// Paints the sign for a place where requests fail.
void paint_failure_sign(QPainter& painter, QPointF centre, double radius, const Theme& theme);

}  // namespace nines::gui
