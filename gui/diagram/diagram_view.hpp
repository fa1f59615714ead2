// A view of a `Diagram` that can fit, zoom and pan, and expand collapsed rows on a click.
#pragma once

#include <QGraphicsView>

#include "gui/diagram/diagram.hpp"

namespace nines::gui {

class DiagramView : public QGraphicsView {
  Q_OBJECT
 public:
  explicit DiagramView(Diagram& diagram, QWidget* parent = nullptr);

  /// Zooms to fit the diagram, but scrolls a table layout rather than make it unreadable. The view
  /// then refits automatically until the user zooms or pans.
  void zoom_to_fit_legibly();
  /// Calls `zoom_to_fit_legibly()` unless the user has zoomed or panned.
  void refit_if_auto_fit() {
    if (auto_fit_) zoom_to_fit_legibly();
  }
  /// Zooms to show the whole diagram, even if its text becomes unreadable.
  void zoom_to_whole_diagram();
  void zoom_by(double factor);
  double zoom() const { return transform().m11(); }
  void select_and_show(const QString& name);
  /// Lets the user search for a component, group or domain, and shows it.
  void prompt_find();
  /// Scrolls to `box` whenever the view fits itself to a diagram that is too large.
  void keep_in_view(const QRectF& box);

 Q_SIGNALS:
  void zoom_changed();

 protected:
  void wheelEvent(QWheelEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void drawForeground(QPainter* painter, const QRectF& exposed) override;
  void scrollContentsBy(int dx, int dy) override;

  static bool starts_pan(const QMouseEvent& event);
  bool is_panning() const { return last_pan_pos_.has_value(); }
  /// Expands or collapses the row or column titled at `position`. Returns false if there is none.
  bool toggle_expanded_at(QPoint position);
  void stop_auto_fit() { auto_fit_ = false; }

 private:
  void fit_with_min_zoom(double min_zoom);

  /// Returns the names of the visible rows and columns whose titles are out of view, with their
  /// boxes in the viewport.
  std::vector<std::pair<QString, QRect>> pinned_headers() const;

  Diagram& diagram_;
  QRectF kept_in_view_;
  bool has_pinned_headers_ = false;
  bool auto_fit_ = true;
  std::optional<QPoint> last_pan_pos_;
};

}  // namespace nines::gui
