#include "gui/playback/timeline.hpp"

#include <algorithm>
#include <cmath>

#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>

#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr double kMinSpan_s = 10.0;

// Lengths in pixels, scaled with the user's text scale.
int label_width() { return scaled_px(130); }
int row_height() { return scaled_px(18); }
int header_height() { return scaled_px(20); }

}  // namespace

Timeline::Timeline(QWidget* parent) : QAbstractScrollArea(parent) {
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setMinimumHeight(90);
  setObjectName("timeline");
  viewport()->setCursor(Qt::PointingHandCursor);
}

void Timeline::set_playback(const Playback* playback) {
  playback_ = playback;
  view_start_while_following_s_ = 0.0;
  is_following_playhead_ = true;
  refresh();
}

/// Lists the services first, then each component whose status has ever changed.
void Timeline::rebuild_rows() {
  rows_.clear();
  if (playback_ == nullptr) return;
  const auto& services = playback_->system().services;
  for (std::size_t s = 0; s < services.size(); ++s) {
    if (!services[s].parent_service_index) rows_.push_back({true, s});
  }
  for (const Playback::StatusChange& change : playback_->status_changes()) {
    if (change.is_service) continue;
    const Row row{false, change.component_or_service};
    if (std::find(rows_.begin(), rows_.end(), row) == rows_.end()) rows_.push_back(row);
  }
}

void Timeline::refresh() {
  rebuild_rows();
  if (playback_ != nullptr && is_following_playhead_) {
    if (playback_->now_s() < view_start_while_following_s_) view_start_while_following_s_ = 0.0;
    view_start_s_ = view_start_while_following_s_;
    const double until_s = std::max(playback_->furthest_played_time_s(), playback_->now_s());
    view_end_s_ = view_start_while_following_s_ +
                  std::max(kMinSpan_s, (until_s - view_start_while_following_s_) * 1.02);
  }
  verticalScrollBar()->setRange(
      0, std::max(0, header_height() + row_height() * static_cast<int>(rows_.size()) -
                         viewport()->height() + 4));
  verticalScrollBar()->setPageStep(viewport()->height());
  viewport()->update();
}

void Timeline::set_view_start(double t_s) {
  view_start_while_following_s_ = std::max(0.0, t_s);
  is_following_playhead_ = true;
  refresh();
}

void Timeline::resizeEvent(QResizeEvent* event) {
  QAbstractScrollArea::resizeEvent(event);
  refresh();
}

double Timeline::time_to_x(double t_s, int width) const {
  return label_width() +
         (t_s - view_start_s_) / (view_end_s_ - view_start_s_) * (width - label_width() - 8);
}

double Timeline::x_to_time(double x) const {
  const double fraction =
      (x - label_width()) / std::max(1, viewport()->width() - label_width() - 8);
  return view_start_s_ + fraction * (view_end_s_ - view_start_s_);
}

void Timeline::paintEvent(QPaintEvent*) {
  QPainter painter(viewport());
  painter.translate(0, -verticalScrollBar()->value());
  paint(painter, {viewport()->width(), viewport()->height() + verticalScrollBar()->value()},
        theme_of(palette()));
}

void Timeline::paint(QPainter& painter, QSize size, const Theme& theme) const {
  const int width = size.width();
  painter.fillRect(QRect(QPoint(), size), theme.panel_background);
  if (playback_ == nullptr) return;
  QFont font = painter.font();
  font.setPixelSize(scaled_px(12));
  painter.setFont(font);
  paint_time_axis(painter, size, theme);
  painter.setClipRect(0, 0, width, size.height());
  for (std::size_t r = 0; r < rows_.size(); ++r) paint_row(painter, r, width, theme);
  const double x = time_to_x(playback_->now_s(), width);
  painter.setPen(QPen(theme.accent, 2));
  painter.drawLine(QPointF(x, header_height() - 6), QPointF(x, size.height()));
  painter.setBrush(theme.accent);
  painter.drawPolygon(QPolygonF{{x - 5, header_height() - 10.0},
                                {x + 5, header_height() - 10.0},
                                {x, header_height() - 3.0}});
}

/// Paints ticks at round times.
void Timeline::paint_time_axis(QPainter& painter, QSize size, const Theme& theme) const {
  const int width = size.width();
  const double span_s = view_end_s_ - view_start_s_;
  double step_s = 1.0;
  for (const double s : {0.1,      1.0,      5.0,       10.0,      30.0,       60.0,      300.0,
                         600.0,    1800.0,   3600.0,    10800.0,   21600.0,    43200.0,   86400.0,
                         432000.0, 864000.0, 2592000.0, 7776000.0, 15552000.0, 31536000.0}) {
    step_s = s;
    if (span_s / s <= width / (140.0 * text_scale())) break;
  }
  const double first_tick_s = std::ceil(view_start_s_ / step_s) * step_s;
  QStringList labels;
  for (double t = first_tick_s; t <= view_end_s_; t += step_s) labels << format_duration(t);
  // Late in a run, rounded durations can give equal tick labels; use the time of day then.
  const bool has_duplicate_labels = labels.removeDuplicates() > 0;
  for (double t = first_tick_s; t <= view_end_s_; t += step_s) {
    const double x = time_to_x(t, width);
    painter.setPen(theme.failure_domain_fill);
    painter.drawLine(QPointF(x, header_height() - 4), QPointF(x, size.height()));
    painter.setPen(theme.muted_text);
    const QString label =
        has_duplicate_labels ? format_short_simulation_time(t) : format_duration(t);
    if (x + painter.fontMetrics().horizontalAdvance(label) / 2.0 > width) continue;
    painter.drawText(QRectF(x - scaled_px(60), 0, scaled_px(120), header_height() - 4),
                     Qt::AlignCenter, label);
  }
}

void Timeline::paint_row(QPainter& painter, std::size_t r, int width, const Theme& theme) const {
  const Row& row = rows_[r];
  const double top = header_height() + row_height() * static_cast<double>(r);
  const std::string& name = row.is_service ? playback_->system().services[row.index].name
                                           : playback_->topology().components[row.index].name;
  QFont font = painter.font();
  font.setBold(row.is_service);
  painter.setFont(font);
  painter.setPen(theme.text);
  const QString label = display_name(name);
  painter.drawText(QRectF(8, top, label_width() - 14, row_height()), Qt::AlignVCenter,
                   painter.fontMetrics().elidedText(label, Qt::ElideMiddle, label_width() - 16));
  ComponentStatus status = ComponentStatus::up;
  double since_s = 0.0;
  const auto paint_bar = [&](double until_s) {
    const double a = std::max(time_to_x(since_s, width), static_cast<double>(label_width()));
    const double b = std::min(time_to_x(until_s, width), static_cast<double>(width));
    if (b < a) return;
    QColor color = theme.color_of(status);
    if (status == ComponentStatus::up) color.setAlpha(row.is_service ? 110 : 60);
    // Any status other than up gets a taller bar, and a minimum width so that it stays visible.
    const double min_width = status == ComponentStatus::up ? 0.0 : 2.0;
    const double bar_height = status == ComponentStatus::up ? row_height() - 12 : row_height() - 5;
    painter.fillRect(
        QRectF(a, top + (row_height() - bar_height) / 2, std::max(b - a, min_width), bar_height),
        color);
  };
  for (const Playback::StatusChange& change : playback_->status_changes()) {
    if (change.is_service != row.is_service || change.component_or_service != row.index) continue;
    paint_bar(change.t_s);
    status = change.new_status;
    since_s = change.t_s;
  }
  paint_bar(playback_->now_s());
}

void Timeline::mousePressEvent(QMouseEvent* event) {
  if (playback_ != nullptr && event->position().x() >= label_width()) {
    Q_EMIT seek_requested(x_to_time(event->position().x()));
  }
}

void Timeline::mouseMoveEvent(QMouseEvent* event) {
  if (event->buttons() & Qt::LeftButton) mousePressEvent(event);
}

/// Zooms around the pointer while Ctrl is held; otherwise scrolls.
void Timeline::wheelEvent(QWheelEvent* event) {
  if (playback_ == nullptr || !(event->modifiers() & Qt::ControlModifier)) {
    QAbstractScrollArea::wheelEvent(event);
    return;
  }
  const double pointer_s = x_to_time(event->position().x());
  const double zoom = std::pow(0.998, event->angleDelta().y());
  const double max_end_s = std::max(kMinSpan_s, playback_->furthest_played_time_s()) * 1.02;
  view_start_s_ = std::max(0.0, pointer_s - (pointer_s - view_start_s_) * zoom);
  view_end_s_ = std::min(max_end_s, pointer_s + (view_end_s_ - pointer_s) * zoom);
  view_end_s_ = std::max(view_end_s_, view_start_s_ + 1.0);
  is_following_playhead_ = view_start_s_ <= 0.0 && view_end_s_ >= max_end_s;
  viewport()->update();
  event->accept();
}

}  // namespace nines::gui
