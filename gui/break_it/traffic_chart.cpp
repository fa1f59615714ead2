#include "gui/break_it/traffic_chart.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>

#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>

#include "gui/diagram/items.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr std::size_t kMaxSegments = 48;
constexpr double kLinearUpTo_s = 30.0;
constexpr double kLongestUnfoldedCalm_s = 20.0;
constexpr double kLeadInLength = 6.0;
constexpr double kMinAxisLength = 40.0;
constexpr double kLineHeight = 20.0;  ///< of the title, the phases and the ticks, in pixels

double length_on_axis(double length_s, bool is_calm) {
  if (is_calm) return std::min(length_s, kLongestUnfoldedCalm_s);
  if (length_s <= kLinearUpTo_s) return length_s;
  return kLinearUpTo_s * (1.0 + std::log(length_s / kLinearUpTo_s) / 6);
}

QString describe_harm(const ServiceHarm& harm, bool has_workload) {
  QStringList parts;
  if (has_workload && harm.failed_requests >= 0.5)
    parts << TrafficChart::tr("%1 failed").arg(format_rounded_integer(harm.failed_requests));
  if (harm.lost_writes >= 0.5) parts << describe_lost_writes(harm.lost_writes);
  return parts.join(", ");
}

}  // namespace

class TrafficChart::Painter {
 public:
  Painter(const TrafficChart& chart, QPainter& painter, QSizeF size, const Theme& theme)
      : chart_(chart), painter_(painter), theme_(theme), size_(size) {
    for (const Segment& segment : segments_)
      top_per_s_ = std::max(top_per_s_, segment.period.offered_per_s);
  }

  void paint() {
    painter_.setFont(unscaled_font(FontSize::body, FontWeight::bold));
    draw_text({0, 0, size_.width(), kLineHeight}, chart_.title_, theme_.text, Qt::AlignLeft);
    painter_.setFont(unscaled_font(FontSize::caption));
    for (const double share : {0.0, 0.5, 1.0}) {
      const double y = y_of(share * top_per_s_);
      painter_.setPen(share == 0 ? theme_.border : theme_.divider);
      painter_.drawLine(QLineF(plot_.left(), y, plot_.right(), y));
      draw_text({0, y - kLineHeight / 2, plot_.left() - 6, kLineHeight},
                chart_.has_workload_ ? tr("%1/s").arg(format_number(share * top_per_s_))
                                     : format_whole_percent(share),
                theme_.muted_text, Qt::AlignRight);
    }
    paint_phases();
    paint_rates();
    paint_ticks();
    paint_harm();
  }

 private:
  double x_of(double position) const { return plot_.left() + position * pixels_per_unit_; }
  double y_of(double per_s) const { return plot_.bottom() - plot_.height() * per_s / top_per_s_; }
  double width_of(const QString& text) const {
    return QFontMetricsF(painter_.font()).horizontalAdvance(text);
  }
  void draw_text(const QRectF& box, const QString& text, const QColor& color, Qt::Alignment align) {
    painter_.setPen(color);
    if (!text.isEmpty() && width_of(text) <= box.width())
      paint_elided_text(painter_, box, text, align);
  }

  bool lasts_until_repair(const Segment& segment) const {
    return !chart_.now_s_ && &segment == &segments_.back();
  }

  /// Returns the name and the colour of the band above a period; no name if it has no band.
  std::pair<QString, QColor> band_of(const ServicePeriod& period) const {
    if (period.phase == DowntimePhase::none) {
      return {period.is_calm()           ? QString()
              : period.failed_share == 1 ? tr("Down")
                                         : tr("Partly down"),
              theme_.maintenance_fill};
    }
    QString name = translate_message(label_of(period.phase));
    name.front() = name.front().toUpper();
    const bool is_warning =
        period.phase == DowntimePhase::detection || period.phase == DowntimePhase::overload;
    return {name, period.phase == DowntimePhase::maintenance ? theme_.maintenance_fill
                  : is_warning                               ? theme_.warning_fill
                                                             : theme_.failover_fill};
  }

  void paint_phases() {
    painter_.setFont(unscaled_font(FontSize::caption, FontWeight::bold));
    const auto has_same_band = [&](const Segment& a, const Segment& b) {
      return band_of(a.period) == band_of(b.period);
    };
    const auto bands =
        segments_ | std::views::chunk_by(has_same_band) | std::ranges::to<std::vector>();
    double free_until_x = plot_.right();  // a label may run on over a calm period
    for (const auto& band : bands | std::views::reverse) {
      const auto [name, color] = band_of(band.front().period);
      if (name.isEmpty()) continue;
      QRectF box(QPointF(x_of(band.front().axis_start), plot_.top() - kLineHeight - 2),
                 QPointF(x_of(band.back().axis_end), plot_.top() - 2));
      box.setWidth(std::max(box.width(), 2.0));
      painter_.fillRect(box, color);
      box.setRight(std::exchange(free_until_x, box.left()));
      QString length = format_duration(band.back().end_s - band.front().period.start_s);
      if (&band.back() == &segments_.back()) length = tr("%1 so far").arg(length);
      const QString label =
          lasts_until_repair(band.back()) ? tr("%1 until repaired").arg(name) : name + " " + length;
      draw_text(box.adjusted(4, 0, 0, 0), width_of(label) + 4 <= box.width() ? label : name,
                theme_.text, Qt::AlignLeft);
    }
  }

  /// Lines rather than a pattern, which a picture in SVG would lose.
  void hatch(const QRectF& box) {
    constexpr double kPitch = 7.0;
    painter_.setPen(QPen(theme_.bad, 0.8));
    const double first = std::ceil((box.left() + box.top()) / kPitch);
    for (int i = 0; (first + i) * kPitch < box.right() + box.bottom(); ++i) {
      const double sum = (first + i) * kPitch;  // of x and y along the line
      const double left = std::max(box.left(), sum - box.bottom());
      const double right = std::min(box.right(), sum - box.top());
      painter_.drawLine(QLineF(left, sum - left, right, sum - right));
    }
  }

  void paint_rates() {
    QPolygonF served;
    for (const Segment& segment : segments_) {
      const ServicePeriod& period = segment.period;
      const double left = x_of(segment.axis_start);
      const double right = x_of(segment.axis_end);
      const double y = y_of(period.offered_per_s * (1.0 - period.failed_share));
      painter_.fillRect(QRectF(QPointF(left, y), QPointF(right, plot_.bottom())),
                        theme_.failure_domain_fill);
      if (period.failed_share > 0)
        hatch({QPointF(left, y_of(period.offered_per_s)), QPointF(right, y)});
      served << QPointF(left, y) << QPointF(right, y);
    }
    painter_.setPen(QPen(theme_.text, 2));
    painter_.drawPolyline(served);
    painter_.setFont(unscaled_font(FontSize::caption));
    for (const Segment& segment : segments_ | std::views::drop(1)) {
      if (!segment.period.is_calm() || segment.length_s() <= 1.5 * kLongestUnfoldedCalm_s) continue;
      const QString label = format_duration(segment.length_s());
      const double middle = x_of((segment.axis_start + segment.axis_end) / 2);
      const double room = 0.8 * pixels_per_unit_ * (segment.axis_end - segment.axis_start);
      const double width = width_of(label) + 8 <= room ? width_of(label) + 8 : room / 3;
      const QRectF gap(middle - width / 2, plot_.top() - 2, width, plot_.height() + 4);
      painter_.fillRect(gap, theme_.panel_background);
      painter_.setPen(QPen(theme_.border, 1, Qt::DashLine));
      for (const double x : {gap.left(), gap.right()})
        painter_.drawLine(QLineF(x, gap.top(), x, gap.bottom()));
      draw_text(gap, label, theme_.muted_text, Qt::AlignHCenter);
    }
  }

  /// Paints the present, and a tick where each segment starts, as far as there is room.
  void paint_ticks() {
    std::vector<QRectF> taken;
    const auto box_at = [&](double x, const QString& label) {
      const double width = width_of(label) + 12;
      return QRectF(std::min(x - width / 2, size_.width() - width), plot_.bottom() + 3, width,
                    kLineHeight - 3);
    };
    const auto present = std::ranges::find_if(segments_, [&](const Segment& segment) {
      return chart_.now_s_.value_or(kNever) <= segment.end_s;
    });
    if (present != segments_.end()) {
      const double passed_s = chart_.now_s_.value_or(0.0) - present->period.start_s;
      const double x = x_of(std::lerp(present->axis_start, present->axis_end,
                                      passed_s > 0 ? passed_s / present->length_s() : 0.0));
      const QRectF& box = taken.emplace_back(box_at(x, tr("now")));
      painter_.setPen(QPen(theme_.accent, 2));
      painter_.drawLine(QLineF(x, plot_.top() - 2, x, box.top()));
      painter_.setBrush(theme_.accent);
      painter_.drawRoundedRect(box.adjusted(1, 1, -1, -1), 8, 8);
      draw_text(box, tr("now"), theme_.text_on_accent, Qt::AlignHCenter);
    }
    for (const Segment& segment : segments_ | std::views::drop(1)) {
      const double elapsed_s = segment.period.start_s - segment.since_s;
      const QString label = elapsed_s == 0 ? QStringLiteral("0") : format_duration(elapsed_s);
      const double x = x_of(segment.axis_start);
      const QRectF box = box_at(x, label);
      if (std::ranges::any_of(taken, [&](const QRectF& other) { return other.intersects(box); }))
        continue;
      draw_text(taken.emplace_back(box), label, theme_.muted_text, Qt::AlignHCenter);
      painter_.drawLine(QLineF(x, plot_.bottom(), x, plot_.bottom() + 4));
    }
  }

  void paint_harm() {
    painter_.setFont(unscaled_font(FontSize::caption, FontWeight::bold));
    double free_from_x = plot_.left();
    double start = 0.0;
    for (const Segment& segment : segments_) {
      if (segment.period.failed_share == 0) start = segment.axis_end;
      QString harm = describe_harm(segment.harm, chart_.has_workload_);
      if (harm.isEmpty()) continue;
      if (lasts_until_repair(segment)) harm = tr("%1 so far").arg(harm);
      QRectF box(0, 0, width_of(harm) + 12, kLineHeight);
      box.moveCenter({x_of((start + segment.axis_end) / 2), plot_.center().y()});
      // Beside a short failure, so as not to hide it.
      if (box.left() < x_of(start)) box.moveLeft(x_of(segment.axis_end) + 4);
      box.moveRight(std::min(box.right(), size_.width() - 1));
      if (box.left() < free_from_x && free_from_x > plot_.left()) continue;
      free_from_x = box.right();
      painter_.setPen(theme_.bad);
      painter_.setBrush(theme_.panel_background);
      painter_.drawRoundedRect(box, 3, 3);
      draw_text(box, harm, theme_.bad, Qt::AlignHCenter);
    }
  }

  const TrafficChart& chart_;
  const std::vector<Segment>& segments_ = chart_.segments_;
  QPainter& painter_;
  const Theme& theme_;
  QSizeF size_;
  QRectF plot_ = chart_.plot_box(size_);
  double pixels_per_unit_ = chart_.pixels_per_unit(size_);
  double top_per_s_ = 1e-9;
};

TrafficChart::TrafficChart(const QString& object_name) {
  setObjectName(object_name);
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void TrafficChart::set_title(const QString& title) {
  title_ = title;
  update();
}

void TrafficChart::show_run(const Playback& playback, std::size_t service, double from_s,
                            double until_s, std::optional<double> now_s) {
  const ServiceHistory& history = playback.history(service);
  has_workload_ = playback.compiled_service(service).has_workload;
  now_s_ = now_s;
  std::set<double> injections;
  for (const Playback::Injection& injection : playback.injections())
    injections.insert(injection.t_s);
  std::set<double> starts(injections.lower_bound(from_s), injections.upper_bound(until_s));
  starts.insert(from_s);
  const std::vector<ServicePeriod>& periods = history.periods();
  for (std::size_t i = history.index_at(until_s); periods[i].start_s > from_s; --i) {
    // The load of days and nights would fill the chart.
    const bool is_routine = periods[i].is_calm() && periods[i - 1].is_calm() &&
                            periods[i].start_s - periods[i - 1].start_s >= 3600;
    if (!is_routine) starts.insert(periods[i].start_s);
    if (starts.size() > 4 * kMaxSegments) break;
  }
  while (starts.size() > kMaxSegments) starts.erase(starts.begin());
  segments_.clear();
  double failing_since_s = *starts.begin();
  for (auto start = starts.begin(); start != starts.end(); ++start) {
    const bool is_last = std::next(start) == starts.end();
    const auto later = injections.upper_bound(*start);
    Segment segment{history.at(*start), is_last ? until_s : *std::next(start),
                    later == injections.begin() ? from_s : *std::prev(later), axis_length()};
    segment.period.start_s = *start;
    const bool is_calm = segment.period.is_calm();
    double length = length_on_axis(segment.length_s(), is_calm);
    if (segments_.empty() && is_calm && !is_last) length = std::min(length, kLeadInLength);
    segment.axis_end = segment.axis_start + std::max(length, is_last ? 0.0 : 0.3);
    if (segment.period.failed_share == 0) failing_since_s = segment.end_s;
    if (segment.period.failed_share > 0 && (is_last || history.at(segment.end_s).failed_share == 0))
      segment.harm = history.harm_between(failing_since_s, segment.end_s);
    segments_.push_back(segment);
  }
  setAccessibleDescription(describe_harm(history.harm_between(from_s, until_s), has_workload_));
  update();
}

QRectF TrafficChart::plot_box(QSizeF size) const {
  const double top = (title_.isEmpty() ? 1 : 2) * kLineHeight + 4;
  return {QPointF(52, top), QPointF(size.width() - 8, size.height() - kLineHeight - 2)};
}

double TrafficChart::pixels_per_unit(QSizeF size) const {
  return plot_box(size).width() / std::max(title_.isEmpty() ? kMinAxisLength : 0.0,
                                           1.05 * std::max({1.0, axis_length(), min_axis_length_}));
}

void TrafficChart::paint(QPainter& painter, QSizeF size, const Theme& theme) const {
  painter.setRenderHint(QPainter::Antialiasing);
  painter.fillRect(QRectF({}, size), theme.panel_background);
  if (!segments_.empty()) Painter(*this, painter, size, theme).paint();
}

void TrafficChart::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.scale(text_scale(), text_scale());
  paint(painter, QSizeF(size()) / text_scale(), theme_of(palette()));
}

void TrafficChart::mousePressEvent(QMouseEvent* event) {
  if (segments_.empty() || !now_s_) return;
  const QSizeF box = QSizeF(size()) / text_scale();
  const double position = std::clamp(
      (event->position().x() / text_scale() - plot_box(box).left()) / pixels_per_unit(box), 0.0,
      axis_length());
  const Segment& segment = *std::ranges::lower_bound(segments_, position, {}, &Segment::axis_end);
  const double length = segment.axis_end - segment.axis_start;
  Q_EMIT seek_requested(std::lerp(segment.period.start_s, segment.end_s,
                                  length > 0 ? (position - segment.axis_start) / length : 0.0));
}

void TrafficChart::mouseMoveEvent(QMouseEvent* event) {
  if (event->buttons() & Qt::LeftButton) mousePressEvent(event);
}

}  // namespace nines::gui
