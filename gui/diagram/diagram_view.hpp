// The window onto a diagram: fit, zoom, pan, and stacks that open.
#pragma once

#include <QGraphicsView>

#include "gui/diagram/diagram.hpp"

namespace nines::gui {

class DiagramView : public QGraphicsView {
  Q_OBJECT
 public:
  explicit DiagramView(Diagram& diagram, QWidget* parent = nullptr);

  /// As large as fits, but never too small to be read: a large table is scrolled. The view goes on
  /// fitting until somebody zooms or pans.
  void fit();
  /// The same, unless somebody has zoomed or panned.
  void refit() {
    if (follows_) fit();
  }
  /// All of it, however small.
  void show_all();
  void zoom_by(double factor);
  double zoom() const { return transform().m11(); }
  void show_thing(const QString& name);

 Q_SIGNALS:
  void zoomed();

 protected:
  void wheelEvent(QWheelEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

  static bool pans(const QMouseEvent& event);
  bool is_panning() const { return pan_from_.has_value(); }
  /// Opens or closes what is under a click on the title of a row or column. False: nothing is.
  bool toggle_at(QPoint position);
  void keep_view() { follows_ = false; }

 private:
  void fit_down_to(double least);

  Diagram& diagram_;
  bool follows_ = true;
  std::optional<QPoint> pan_from_;
};

}  // namespace nines::gui
