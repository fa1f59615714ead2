#include "gui/break_it/canvas_overlay.hpp"

#include <algorithm>
#include <cmath>

#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

// In scene pixels.
constexpr double kDotRadius = 4.0;
constexpr double kDotSpeed_per_s = 96.0;
constexpr double kSpacingAtNormalLoad = 12.0;
constexpr double kMinDotSpacing = 8.0;
constexpr double kMaxDotSpacing = 192.0;
constexpr double kMaxMovingDots = 400;
constexpr double kMaxWriteSquares = 12;
/// Beyond this mean time between frames, the dots stand still until the diagram changes.
constexpr double kSlowestFrame_s = 0.1;

double length_of_route(const QPolygonF& route) {
  double length = 0.0;
  for (qsizetype i = 1; i < route.size(); ++i) length += QLineF(route[i - 1], route[i]).length();
  return length;
}

/// Returns the points of `route` at `first`, and every `spacing` from there, up to `last`.
QPolygonF points_along(const QPolygonF& route, double first, double spacing, double last) {
  QPolygonF points;
  double passed = 0.0;
  for (qsizetype i = 1; i < route.size(); ++i) {
    const QLineF segment(route[i - 1], route[i]);
    for (; first < std::min(last, passed + segment.length()); first += spacing)
      points << segment.pointAt((first - passed) / segment.length());
    passed += segment.length();
  }
  return points;
}

}  // namespace

void paint_failure_sign(QPainter& painter, QPointF centre, double radius, const Theme& theme) {
  painter.setPen(QPen(theme.panel_background, 1.5));
  painter.setBrush(theme.bad);
  painter.drawEllipse(centre, radius, radius);
  paint_glyph(painter, Glyph::cross,
              {centre - 0.6 * QPointF(radius, radius), QSizeF(1.2 * radius, 1.2 * radius)},
              theme.text_on_bad);
}

CanvasOverlay::CanvasOverlay(const BreakIt& run, const Document& document, CanvasScene& scene,
                             CanvasView& view)
    : run_(run), document_(document), scene_(scene), view_(view) {
  connect(&run, &BreakIt::active_changed, this, &CanvasOverlay::on_active_changed);
  connect(&run, &BreakIt::state_changed, this, &CanvasOverlay::on_state_changed);
  connect(&run, &BreakIt::time_changed, this, &CanvasOverlay::on_time_changed);
  connect(&run, &BreakIt::frame_passed, this, &CanvasOverlay::on_frame);
  connect(&scene, &CanvasScene::rebuilt, this, &CanvasOverlay::on_scene_rebuilt);
}

void CanvasOverlay::on_active_changed(bool is_active) {
  topology_ = is_active ? document_.validated_topology() : nullptr;
  view_.set_read_only(is_active);
  scene_.clearSelection();
  // No lanes lead to the consumers of a queue, so arrows still have to.
  const auto has_lanes = [](const TopologyService& service) {
    return std::ranges::none_of(service.paths, [](const auto& p) { return p.queue.has_value(); });
  };
  scene_.set_look(is_active ? Diagram::GroupColorMode::neutral : Diagram::GroupColorMode::distinct,
                  is_active && std::ranges::all_of(topology_->services, has_lanes)
                      ? Diagram::RequestArrows::hidden
                      : Diagram::RequestArrows::shown);
}

void CanvasOverlay::on_scene_rebuilt() {
  lane_item_ = front_item_ = nullptr;
  highlighted_ = {};
  // An edit rebuilds the scene before it ends the run, whose indices then no longer apply.
  if (!run_.is_active() || topology_ != document_.validated_topology()) return;
  const QRectF box = scene_.content_rect().adjusted(-64, -32, 128, 32);
  lane_item_ = new CallbackPaintedItem(box, [this](QPainter& p) { paint_lanes(p); });
  front_item_ = new CallbackPaintedItem(box, [this](QPainter& p) { paint_failures(p); });
  lane_item_->setZValue(9);  // behind the cards
  front_item_->setZValue(12);
  scene_.addItem(lane_item_);
  scene_.addItem(front_item_);
  mean_frame_s_ = 0.0;
  on_state_changed();
  on_time_changed();
}

void CanvasOverlay::on_state_changed() {
  if (!is_shown()) return;
  mark_components(scene_, run_);
  lanes_ = lay_out_lanes(scene_, run_.view(), run_.traffic());
  double declared_per_s = 0.0;
  for (const RequestPath& path : topology_->services[run_.service()].paths)
    declared_per_s += path.requests_per_s;
  load_factor_ = declared_per_s > 0 ? run_.period().offered_per_s / declared_per_s : 1.0;
  double dot_count = 0.0;
  for (const TrafficLanes::Lane& lane : lanes_.lanes)
    dot_count += length_of_route(lane.route) / dot_spacing(lane.share);
  has_too_many_dots_ = dot_count > kMaxMovingDots;
  front_item_->update();
}

void CanvasOverlay::on_time_changed() {
  if (is_shown()) unsent_writes_ = mark_groups_and_streams(scene_, run_);
}

void CanvasOverlay::on_frame(double wall_s) {
  if (!is_shown() || run_.reduces_motion || has_too_many_dots_ || mean_frame_s_ > kSlowestFrame_s)
    return;
  mean_frame_s_ += (wall_s - mean_frame_s_) / 32;
  distance_moved_ += kDotSpeed_per_s * wall_s;
  constexpr double kMargin = kDotRadius + 3;
  const auto update_around = [this](const QPolygonF& route) {
    scene_.update(route.boundingRect().adjusted(-kMargin, -kMargin, kMargin, kMargin));
  };
  for (const TrafficLanes::Lane& lane : lanes_.lanes) update_around(lane.route);
  for (const UnsentWrites& writes : unsent_writes_) update_around(writes.route);
}

void CanvasOverlay::highlight(const QRectF& box) {
  if (std::exchange(highlighted_, box) != box && is_shown()) front_item_->update();
}

double CanvasOverlay::dot_spacing(double share) const {
  return std::clamp(kSpacingAtNormalLoad / (share * load_factor_), kMinDotSpacing, kMaxDotSpacing);
}

void CanvasOverlay::paint_lanes(QPainter& painter) const {
  if (!is_shown()) return;
  const Theme& theme = scene_.theme();
  painter.setPen(QPen(theme.border, 2));
  for (const TrafficLanes::Lane& lane : lanes_.lanes) painter.drawPolyline(lane.route);
  painter.setPen(Qt::NoPen);
  painter.setBrush(theme.text);
  for (const TrafficLanes::Lane& lane : lanes_.lanes) {
    if (lane.share < 1e-9) continue;
    const double spacing = dot_spacing(lane.share);
    const double first = std::fmod(distance_moved_ + 8, spacing);
    for (const QPointF& dot : points_along(lane.route, first, spacing, HUGE_VAL))
      painter.drawEllipse(dot, kDotRadius, kDotRadius);
  }
  paint_writes(painter);
}

/// Writes that have stopped wait at the start of their stream.
void CanvasOverlay::paint_writes(QPainter& painter) const {
  const Theme& theme = scene_.theme();
  painter.setBrush(theme.panel_background);
  for (const auto& [route, count, is_stopped, label] : unsent_writes_) {
    const double length = length_of_route(route) - 12;  // up to the arrowhead
    const double squares = std::min(count, kMaxWriteSquares);
    if (length <= 0) continue;
    const double spacing = std::min(is_stopped ? 14.0 : HUGE_VAL, length / squares);
    const double first = is_stopped ? 8.0 : std::fmod(distance_moved_ / 2 + 8, spacing);
    painter.setPen(QPen(is_stopped ? theme.bad : theme.text, 2));
    for (const QPointF& at :
         points_along(route, first, spacing, first + (squares - 0.5) * spacing)) {
      const QRectF square(at - QPointF(4, 4), QSizeF(8, 8));
      if (!square.intersects(label)) painter.drawRect(square);
    }
  }
}

void CanvasOverlay::paint_failures(QPainter& painter) const {
  if (!is_shown()) return;
  const Theme& theme = scene_.theme();
  if (!highlighted_.isEmpty()) paint_selection_ring(painter, highlighted_, theme);
  const QFont font =
      font_readable_at_zoom(FontSize::caption, FontWeight::bold, painter_zoom(painter), 18);
  double free_x = -HUGE_VAL;
  double free_y = -HUGE_VAL;
  for (const auto& [position, share] : lanes_.failures) {
    paint_failure_sign(painter, position, 10, theme);
    const QString label = tr("%1 fail").arg(format_request_share(run_, share));
    const QRectF box(
        position + QPointF(13, -0.8 * font.pixelSize()),
        QSizeF(QFontMetricsF(font).horizontalAdvance(label) + 12, 1.6 * font.pixelSize()));
    if (painter_zoom(painter) < kMinZoomForText || (position.y() == free_y && box.left() < free_x))
      continue;
    free_x = box.right() + 24;
    free_y = position.y();
    painter.setPen(theme.bad);
    painter.setBrush(theme.panel_background);
    painter.drawRoundedRect(box, box.height() / 2, box.height() / 2);
    painter.setFont(font);
    paint_elided_text(painter, box, label, Qt::AlignHCenter);
  }
}

}  // namespace nines::gui
