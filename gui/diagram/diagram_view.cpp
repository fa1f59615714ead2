#include "gui/diagram/diagram_view.hpp"

#include <algorithm>
#include <cmath>

#include <QScrollBar>
#include <QWheelEvent>

namespace nines::gui {
namespace {

constexpr double kMinZoom = 0.08;
constexpr double kMaxZoom = 4.0;
constexpr double kMinTableFitZoom = 0.5;
constexpr double kMaxFitZoom = 1.25;
constexpr double kFitMargin = 16.0;

}  // namespace

DiagramView::DiagramView(Diagram& diagram, QWidget* parent)
    : QGraphicsView(&diagram, parent), diagram_(diagram) {
  setRenderHint(QPainter::Antialiasing);
  setTransformationAnchor(QGraphicsView::AnchorUnderMouse);
  setResizeAnchor(QGraphicsView::AnchorViewCenter);
  setViewportUpdateMode(QGraphicsView::SmartViewportUpdate);
  setOptimizationFlags(QGraphicsView::DontSavePainterState);
  setFrameShape(QFrame::NoFrame);
  connect(&diagram_, &Diagram::rebuilt, this, [this] {
    const Qt::ScrollBarPolicy scroll_bar_policy =
        diagram_.is_table_layout() ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff;
    setHorizontalScrollBarPolicy(scroll_bar_policy);
    setVerticalScrollBarPolicy(scroll_bar_policy);
    if (auto_fit_ && diagram_.is_table_layout()) zoom_to_fit_legibly();
  });
}

void DiagramView::fit_with_min_zoom(double min_zoom) {
  const QRectF box =
      diagram_.content_rect().adjusted(-kFitMargin, -kFitMargin, kFitMargin, kFitMargin);
  // Ignore the scroll bars when measuring, or they could appear and disappear in a loop.
  const double fitting_zoom = std::min((width() - 4) / box.width(), (height() - 4) / box.height());
  const double new_zoom = diagram_.content_rect().isEmpty()
                              ? 1.0
                              : std::clamp(fitting_zoom, min_zoom, kMaxFitZoom * text_scale());
  const bool zoom_differs = new_zoom != zoom();
  setTransform(QTransform::fromScale(new_zoom, new_zoom));
  if (zoom_differs || new_zoom <= fitting_zoom)
    centerOn(new_zoom <= fitting_zoom ? box.center() : box.topLeft());
  Q_EMIT zoom_changed();
}

void DiagramView::zoom_to_fit_legibly() {
  auto_fit_ = true;
  fit_with_min_zoom(diagram_.is_table_layout() ? kMinTableFitZoom : kMinZoom);
}

void DiagramView::zoom_to_whole_diagram() {
  fit_with_min_zoom(kMinZoom);
  auto_fit_ = !diagram_.is_table_layout() || zoom() >= kMinTableFitZoom;
}

void DiagramView::resizeEvent(QResizeEvent* event) {
  QGraphicsView::resizeEvent(event);
  refit_if_auto_fit();
}

void DiagramView::zoom_by(double factor) {
  const double clamped_factor = std::clamp(zoom() * factor, kMinZoom, kMaxZoom) / zoom();
  auto_fit_ = false;
  scale(clamped_factor, clamped_factor);
  Q_EMIT zoom_changed();
}

/// The wheel zooms. Without Ctrl, it scrolls an auto-fitted table layout taller than the view.
void DiagramView::wheelEvent(QWheelEvent* event) {
  const bool should_scroll = auto_fit_ && diagram_.is_table_layout() &&
                             verticalScrollBar()->maximum() > verticalScrollBar()->minimum() &&
                             !event->modifiers().testFlag(Qt::ControlModifier);
  if (should_scroll || event->modifiers().testAnyFlags(Qt::ShiftModifier | Qt::AltModifier))
    return QGraphicsView::wheelEvent(event);
  zoom_by(std::pow(1.0015, event->angleDelta().y()));
  event->accept();
}

void DiagramView::select_and_show(const QString& name) {
  diagram_.select({name});
  const QList<QGraphicsItem*> items = diagram_.selectedItems();
  if (!items.isEmpty()) ensureVisible(items.front(), 60, 60);
}

bool DiagramView::starts_pan(const QMouseEvent& event) {
  return event.button() == Qt::MiddleButton ||
         (event.button() == Qt::LeftButton && event.modifiers().testFlag(Qt::AltModifier));
}

bool DiagramView::toggle_expanded_at(QPoint position) {
  const auto* const area = qgraphicsitem_cast<GroupOrDomainItem*>(itemAt(position));
  if (area == nullptr || area->collapse_key().isEmpty() ||
      !area->title_box().contains(mapToScene(position)))
    return false;
  diagram_.toggle_expanded(QString(area->collapse_key()));
  return true;
}

void DiagramView::mousePressEvent(QMouseEvent* event) {
  if (!starts_pan(*event)) return QGraphicsView::mousePressEvent(event);
  last_pan_pos_ = event->pos();
  viewport()->setCursor(Qt::ClosedHandCursor);
}

void DiagramView::mouseMoveEvent(QMouseEvent* event) {
  if (!last_pan_pos_) return QGraphicsView::mouseMoveEvent(event);
  const QPoint delta = event->pos() - *last_pan_pos_;
  last_pan_pos_ = event->pos();
  auto_fit_ = false;
  horizontalScrollBar()->setValue(horizontalScrollBar()->value() - delta.x());
  verticalScrollBar()->setValue(verticalScrollBar()->value() - delta.y());
}

void DiagramView::mouseReleaseEvent(QMouseEvent* event) {
  if (std::exchange(last_pan_pos_, std::nullopt)) return viewport()->unsetCursor();
  QGraphicsView::mouseReleaseEvent(event);
  if (event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier)
    toggle_expanded_at(event->pos());
}

/// A double click expands collapsed components; a row without a title cannot be expanded otherwise.
void DiagramView::mouseDoubleClickEvent(QMouseEvent* event) {
  const auto* const item = qgraphicsitem_cast<ComponentItem*>(itemAt(event->pos()));
  if (item != nullptr) diagram_.expand_stack_containing(QString(item->name()));
}

}  // namespace nines::gui
