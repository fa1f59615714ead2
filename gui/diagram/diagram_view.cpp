#include "gui/diagram/diagram_view.hpp"

#include <algorithm>
#include <cmath>

#include <QScrollBar>
#include <QWheelEvent>

namespace nines::gui {
namespace {

constexpr double kLeastZoom = 0.08;
constexpr double kMostZoom = 4.0;
constexpr double kLeastFitted = 0.5;
constexpr double kMostFitted = 1.25;
constexpr double kAround = 16.0;

}  // namespace

DiagramView::DiagramView(Diagram& diagram, QWidget* parent)
    : QGraphicsView(&diagram, parent), diagram_(diagram) {
  setRenderHint(QPainter::Antialiasing);
  setTransformationAnchor(QGraphicsView::AnchorUnderMouse);
  setResizeAnchor(QGraphicsView::AnchorViewCenter);
  setViewportUpdateMode(QGraphicsView::SmartViewportUpdate);
  setOptimizationFlags(QGraphicsView::DontSavePainterState);
  setFrameShape(QFrame::NoFrame);
  connect(&diagram_, &Diagram::drawn_anew, this, [this] {
    const Qt::ScrollBarPolicy bars =
        diagram_.is_table() ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff;
    setHorizontalScrollBarPolicy(bars);
    setVerticalScrollBarPolicy(bars);
    if (follows_ && diagram_.is_table()) fit();
  });
}

void DiagramView::fit_down_to(double least) {
  const QRectF box = diagram_.drawn().adjusted(-kAround, -kAround, kAround, kAround);
  // The room without scroll bars, so that these do not come and go for ever.
  const double fitting = std::min((width() - 4) / box.width(), (height() - 4) / box.height());
  const double wanted =
      diagram_.drawn().isEmpty() ? 1.0 : std::clamp(fitting, least, kMostFitted * text_scale());
  const bool is_other = wanted != zoom();
  setTransform(QTransform::fromScale(wanted, wanted));
  if (is_other || wanted <= fitting) centerOn(wanted <= fitting ? box.center() : box.topLeft());
  Q_EMIT zoomed();
}

void DiagramView::fit() {
  follows_ = true;
  fit_down_to(diagram_.is_table() ? kLeastFitted : kLeastZoom);
}

void DiagramView::show_all() {
  fit_down_to(kLeastZoom);
  follows_ = !diagram_.is_table() || zoom() >= kLeastFitted;
}

void DiagramView::resizeEvent(QResizeEvent* event) {
  QGraphicsView::resizeEvent(event);
  refit();
}

void DiagramView::zoom_by(double factor) {
  const double by = std::clamp(zoom() * factor, kLeastZoom, kMostZoom) / zoom();
  follows_ = false;
  scale(by, by);
  Q_EMIT zoomed();
}

/// The wheel scrolls a table that is higher than the window; with Ctrl it zooms.
void DiagramView::wheelEvent(QWheelEvent* event) {
  const bool scrolls = follows_ && diagram_.is_table() &&
                       verticalScrollBar()->maximum() > verticalScrollBar()->minimum() &&
                       !event->modifiers().testFlag(Qt::ControlModifier);
  if (scrolls || event->modifiers().testAnyFlags(Qt::ShiftModifier | Qt::AltModifier))
    return QGraphicsView::wheelEvent(event);
  zoom_by(std::pow(1.0015, event->angleDelta().y()));
  event->accept();
}

void DiagramView::show_thing(const QString& name) {
  diagram_.select({name});
  const QList<QGraphicsItem*> items = diagram_.selectedItems();
  if (!items.isEmpty()) ensureVisible(items.front(), 60, 60);
}

bool DiagramView::pans(const QMouseEvent& event) {
  return event.button() == Qt::MiddleButton ||
         (event.button() == Qt::LeftButton && event.modifiers().testFlag(Qt::AltModifier));
}

bool DiagramView::toggle_at(QPoint position) {
  const auto* const area = qgraphicsitem_cast<AreaItem*>(itemAt(position));
  if (area == nullptr || area->fold().isEmpty() ||
      !area->title_box().contains(mapToScene(position)))
    return false;
  diagram_.toggle(QString(area->fold()));
  return true;
}

void DiagramView::mousePressEvent(QMouseEvent* event) {
  if (!pans(*event)) return QGraphicsView::mousePressEvent(event);
  pan_from_ = event->pos();
  viewport()->setCursor(Qt::ClosedHandCursor);
}

void DiagramView::mouseMoveEvent(QMouseEvent* event) {
  if (!pan_from_) return QGraphicsView::mouseMoveEvent(event);
  const QPoint by = event->pos() - *pan_from_;
  pan_from_ = event->pos();
  follows_ = false;
  horizontalScrollBar()->setValue(horizontalScrollBar()->value() - by.x());
  verticalScrollBar()->setValue(verticalScrollBar()->value() - by.y());
}

void DiagramView::mouseReleaseEvent(QMouseEvent* event) {
  if (std::exchange(pan_from_, std::nullopt)) return viewport()->unsetCursor();
  QGraphicsView::mouseReleaseEvent(event);
  if (event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier)
    toggle_at(event->pos());
}

/// Opens a stack; that of a row without a title has no other way.
void DiagramView::mouseDoubleClickEvent(QMouseEvent* event) {
  const auto* const item = qgraphicsitem_cast<ComponentItem*>(itemAt(event->pos()));
  if (item != nullptr) diagram_.reveal(QString(item->name()));
}

}  // namespace nines::gui
