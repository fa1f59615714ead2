#include "gui/diagram/diagram_view.hpp"

#include <algorithm>
#include <cmath>

#include <QScrollBar>
#include <QWheelEvent>

#include "gui/style/formatting.hpp"
#include "gui/style/searchable_list.hpp"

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
  if (new_zoom > fitting_zoom && !kept_in_view_.isEmpty()) ensureVisible(kept_in_view_);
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

void DiagramView::prompt_find() {
  QStringList names, labels;
  for (const TopologyGroup& group : diagram_.topology().groups)
    names << to_qstring(group.declared_name());
  for (const TopologyComponent& component : diagram_.topology().components) {
    if (component.is_network_node() || component.has_network_role(NetworkRole::domain))
      names << to_qstring(component.name);
  }
  names.removeDuplicates();
  for (const QString& name : names) labels << display_name(to_utf8(name));
  show_searchable_list(*this, tr("Find a component, group or domain"), labels,
                       [this, names](std::size_t chosen) {
                         select_and_show(names[static_cast<qsizetype>(chosen)]);
                         setFocus();
                       });
}

void DiagramView::keep_in_view(const QRectF& box) {
  if (std::exchange(kept_in_view_, box) != box && auto_fit_ && !box.isEmpty()) ensureVisible(box);
}

std::vector<std::pair<QString, QRect>> DiagramView::pinned_headers() const {
  std::vector<std::pair<QString, QRect>> headers;
  const TableLayout& layout = diagram_.table_layout();
  const QRect view = viewport()->rect();
  const int height = fontMetrics().height() + 4;
  const auto pin = [&](const std::string& name, const nines::Box& box, Point title, int line) {
    const QRect shown = mapFromScene(to_qrect(box)).boundingRect() & view;
    if (shown.width() < 2 * height || shown.height() < height ||
        view.contains(mapFromScene(title.x, title.y)))
      return;
    const int width =
        std::min(shown.width(), fontMetrics().horizontalAdvance(to_qstring(name)) + height);
    const int y = line < 0 ? shown.center().y() - height / 2 : shown.top() + line * height;
    headers.emplace_back(to_qstring(name), QRect(shown.left(), y, width, height));
  };
  for (const TableLayout::Column& column : layout.columns) {
    pin(column.name, column.box, {column.box.x + 16, column.box.y + 16},
        static_cast<int>(column.nesting_depth));
  }
  for (const TableLayout::Row& row : layout.rows) {
    if (row.group && !row.is_box) pin(row.collapse_key, row.box, {16, row.box.centre().y}, -1);
  }
  return headers;
}

void DiagramView::drawForeground(QPainter* painter, const QRectF& exposed) {
  QGraphicsView::drawForeground(painter, exposed);
  painter->save();
  painter->resetTransform();
  painter->setFont(font());
  painter->setPen(diagram_.theme().panel_background);
  has_pinned_headers_ = false;
  for (const auto& [name, box] : pinned_headers()) {
    painter->fillRect(box, diagram_.theme().muted_text);
    painter->drawText(box, Qt::AlignCenter, name);
    has_pinned_headers_ = true;
  }
  painter->restore();
}

/// Scrolling moves the pixels of the pinned headers too, so the whole view is repainted.
void DiagramView::scrollContentsBy(int dx, int dy) {
  QGraphicsView::scrollContentsBy(dx, dy);
  if (has_pinned_headers_ || !pinned_headers().empty()) viewport()->update();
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
