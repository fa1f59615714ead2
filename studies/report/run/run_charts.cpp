#include "studies/report/run/run_charts.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "studies/report/purchase/chart_elements.hpp"
#include "studies/report/summary/breakdown.hpp"
#include "studies/report/summary/downtime_histogram.hpp"

namespace nines::report::purchase {
namespace {

constexpr std::size_t kMaxBreakdownRows = 10;
constexpr std::size_t kMaxLostWriteCharts = 4;

enum class AxisUnit : unsigned char { duration, number, share };

struct PlotAxis {
  std::string title;
  AxisUnit unit = AxisUnit::number;
  double max = 1.0;
  double log_min = 0.0;  ///< above 0: the axis is logarithmic and starts here; else it starts at 0

  /// Returns the position of `value` along the axis, from 0 to 1.
  double position(double value) const {
    const double x = log_min > 0
                         ? std::log(std::max(value, log_min) / log_min) / std::log(max / log_min)
                         : value / max;
    return std::clamp(x, 0.0, 1.0);
  }

  std::vector<double> ticks() const {
    std::vector<double> values;
    if (log_min <= 0) {
      const double step = unit == AxisUnit::duration ? round_up_duration_step_s(max / 4)
                                                     : round_up_tick_step(max / 5);
      for (int i = 0; i * step <= max * (1 + 1e-9); ++i) values.push_back(i * step);
      return values;
    }
    if (unit == AxisUnit::duration) {
      values = {0.001, 0.01, 0.1, 1, 10, 60, 600, 3600, 6 * 3600, 86400, 7 * 86400, 30 * 86400};
    } else {
      for (int power = 0; power <= 12; ++power) values.push_back(std::pow(10.0, power));
    }
    std::erase_if(values, [&](double value) { return value < log_min || value > max; });
    return values;
  }
};

/// A chart with two axes, to which lines and bars are added.
class XyPlot {
 public:
  XyPlot(const PurchaseReportFormatter& p, PlotAxis x, PlotAxis y)
      : p_(p), x_(std::move(x)), y_(std::move(y)) {
    for (const double tick : y_.ticks()) {
      const double at = point(0, tick).y;
      shapes_ += svg_rect({kArea.x, at, kArea.width, tick == 0 ? 0.9 : 0.4},
                          svg_fill_attribute(tick == 0 ? "#1b2228" : "#cdd4d9")) +
                 chart_label_svg({kArea.x - 4, at + 3.5}, tick_text(y_, tick), "end", "soft");
    }
    double free_from_x = 0.0;
    for (const double tick : x_.ticks()) {
      const double at = point(tick, 0).x;
      const std::string text = tick_text(x_, tick);
      if (at - chart_text_width(text) / 2 < free_from_x) continue;
      free_from_x = at + chart_text_width(text) / 2 + 4;
      shapes_ += svg_rect({at, kArea.bottom(), 0.6, 4}, svg_fill_attribute("#1b2228")) +
                 chart_label_svg({at, kArea.bottom() + 14}, text, "middle", "soft");
    }
    shapes_ += chart_label_svg({kArea.x, 9}, y_.title, "start", "soft") +
               chart_label_svg({kArea.right(), kArea.bottom() + 27}, x_.title, "end", "soft");
  }

  Point point(double x, double y) const {
    return {kArea.x + kArea.width * x_.position(x), kArea.bottom() - kArea.height * y_.position(y)};
  }
  void add_line(const Polyline& points) {
    shapes_ += svg_polyline(
        points, fmt::format(R"(fill="none" stroke="{}" stroke-width="1.5")", kChosenColour));
  }
  void add_area(const Polyline& outline) {
    shapes_ += svg_polyline(outline, svg_fill_attribute("#c9d6dc"));
  }
  void add_bar(double from_x, double to_x, double y, const char* colour) {
    const Point top_left = point(from_x, y);
    shapes_ += svg_rect({top_left.x + 0.5, top_left.y, point(to_x, y).x - top_left.x - 1,
                         kArea.bottom() - top_left.y},
                        svg_fill_attribute(colour));
  }
  /// Marks a limit on the x axis, if the axis reaches it.
  void add_x_limit(double x, const std::string& label) {
    if (x > x_.max || x <= x_.log_min) return;
    const double at = point(x, 0).x;
    const bool is_right = at > kArea.x + kArea.width / 2;
    shapes_ +=
        svg_rect({at - 0.5, kArea.y, 1, kArea.height}, svg_fill_attribute(kMissedObjectiveColour)) +
        chart_label_svg({at + (is_right ? -3 : 3), kArea.y + 11}, label, is_right ? "end" : "start",
                        "miss");
  }
  void add_y_limit(double y, const std::string& label) {
    if (y > y_.max) return;
    const double at = point(0, y).y;
    shapes_ +=
        svg_rect({kArea.x, at - 0.5, kArea.width, 1}, svg_fill_attribute(kMissedObjectiveColour)) +
        chart_label_svg({kArea.right(), at - 3}, label, "end", "miss");
  }
  std::string html(const std::string& title, const std::string& note) const {
    return chart_block(title, note, kArea.bottom() + 30, shapes_).html;
  }

 private:
  static constexpr Box kArea{52, 18, 220, 90};

  std::string tick_text(const PlotAxis& axis, double value) const {
    if (value == 0) return "0";
    return axis.unit == AxisUnit::duration ? p_.exact_duration(value)
           : axis.unit == AxisUnit::share  ? p_.i18n.exact_percent(value)
                                           : format_number(value);
  }

  const PurchaseReportFormatter& p_;
  PlotAxis x_;
  PlotAxis y_;
  std::string shapes_;
};

/// Plots the share of the values that exceed x, on a logarithmic axis.
XyPlot plot_share_above(const PurchaseReportFormatter& p, const DurationsWithCensoring& values,
                        PlotAxis x, const std::string& y_title) {
  constexpr int kSteps = 160;
  x.max = 1.5 * std::max(values.max_value(), 1e-6);
  x.log_min = std::clamp(0.5 * values.quantile(0.001, 0.95).value, 1e-8 * x.max, 0.05 * x.max);
  XyPlot plot(p, x, {y_title, AxisUnit::share});
  Polyline line;
  for (int i = 0; i <= kSteps; ++i) {
    const double value = x.log_min * std::pow(x.max / x.log_min, static_cast<double>(i) / kSteps);
    line.push_back(plot.point(value, values.survival(value)));
  }
  plot.add_line(line);
  return plot;
}

std::string downtime_axis_title(const Localiser& i18n, const RateReportingPeriod& basis) {
  return basis.is_per_run ? i18n("Downtime a run", "실행당 중단 시간")
                          : i18n("Downtime a year", "연간 중단 시간");
}

std::string downtime_histogram_html(const PurchaseReportFormatter& p, const RunReportData& report,
                                    std::size_t service) {
  const Localiser& i18n = p.i18n;
  const ServiceSummary& summary = report.outcome.summary.services[service];
  if (summary.runs_with_downtime == 0) return {};
  const DowntimeHistogram histogram = make_downtime_histogram(report, p.language, service);
  const double periods = histogram.period_count;
  const auto& windows = histogram.windows;
  const double width_s = histogram.bin_width_s;
  XyPlot plot(
      p,
      {windows ? capitalise(windows->x_axis) : i18n("Downtime in one run", "실행 1회의 중단 시간"),
       AxisUnit::duration, width_s * DowntimeHistogram::kBinCount},
      {windows ? capitalise(windows->y_axis) : i18n("Share of runs", "실행의 비율"),
       AxisUnit::share, std::min(1.0, 1.15 * std::ranges::max(histogram.counts) / periods)});
  for (std::size_t bin = 0; bin < histogram.counts.size(); ++bin) {
    const double from_s = static_cast<double>(bin) * width_s;
    plot.add_bar(from_s, from_s + width_s, histogram.counts.at(bin) / periods,
                 histogram.meets_slo(bin).value_or(true) ? "#5f93a8" : kMissedObjectiveColour);
  }
  if (histogram.allowed_s) plot.add_x_limit(*histogram.allowed_s, i18n("allowed", "허용치"));
  if (windows) {
    return plot.html(
        windows->title,
        i18n("{}. The last bar includes all longer ones. {}", "{}. 마지막 막대는 그 이상 모두. {}",
             escape_html(windows->subtitle), capitalise(histogram.slo_note)));
  }
  const double p95_s = report.estimates.services[service].downtime_quantiles_s.p95.value *
                       report.campaign.horizon_s / kYear_s;
  return plot.html(
      i18n("Distribution of downtime", "중단 시간의 분포"),
      i18n("{} of runs have none; 1 in 20 has over {}. The last bar includes all longer ones. {}",
           "실행의 {}는 중단이 없고, 20번 중 1번은 {} 초과. 마지막 막대는 그 이상 모두. {}",
           escape_html(i18n.rounded_percent(histogram.periods_without_downtime / periods)),
           p.exact_duration(p95_s), capitalise(escape_html(histogram.slo_note))));
}

std::string outage_durations_html(const PurchaseReportFormatter& p, const RunReportData& report,
                                  std::size_t service) {
  const Localiser& i18n = p.i18n;
  const ServiceEstimates& s = report.estimates.services[service];
  const DurationsWithCensoring& durations =
      report.outcome.summary.services[service].outage_durations_s;
  if (durations.count() == 0 || !s.outage_duration_quantiles_s) return {};
  const std::string title = i18n("Outage duration", "장애 지속 시간");
  XyPlot plot = plot_share_above(p, durations, {title, AxisUnit::duration},
                                 i18n("Share of longer outages", "이보다 긴 장애의 비율"));
  if (const auto rto_s = report.campaign.measure_options.objectives.for_service(s.name).rto_s)
    plot.add_x_limit(*rto_s, "RTO");
  const Quantiles& q = *s.outage_duration_quantiles_s;
  return plot.html(title,
                   std::isinf(q.p95.value)
                       ? ""
                       : i18n("Median {}; 95th percentile {}", "중앙값 {}, 95번째 백분위수 {}",
                              p.exact_duration(q.p50.value), p.exact_duration(q.p95.value)));
}

std::string lost_writes_html(const PurchaseReportFormatter& p, const RunReportData& report) {
  const Localiser& i18n = p.i18n;
  const auto& groups = p.best_design()->compiled->system->groups;
  std::string html;
  std::size_t count = 0;
  for (std::size_t g = 0; g < report.outcome.summary.groups.size(); ++g) {
    const DurationsWithCensoring& losses = report.outcome.summary.groups[g].writes_per_loss;
    if (losses.count() == 0 || !(losses.max_value() > 0) || ++count > kMaxLostWriteCharts) continue;
    html += plot_share_above(p, losses, {i18n("Writes lost per incident", "한 번에 유실되는 쓰기")},
                             i18n("Share of larger losses", "이보다 큰 유실의 비율"))
                .html(i18n("Lost writes", "유실된 쓰기"), p.component_name(groups[g].name));
  }
  return html;
}

std::string convergence_html(const PurchaseReportFormatter& p, const RunReportContent& content,
                             std::size_t service) {
  // The history may cover only the first service.
  if (service >= content.convergence.size()) service = 0;
  if (content.convergence.empty() || content.convergence[service].size() < 2) return {};
  const Localiser& i18n = p.i18n;
  const RunReportData& report = content.report;
  const std::vector<ConvergencePoint>& points = content.convergence[service];
  const std::string& name = report.estimates.services[service].name;
  const double period_s = report.estimates.rate_basis.period_years() * kYear_s;
  const auto downtime_s = [&](double availability) { return (1.0 - availability) * period_s; };
  // Early confidence intervals are wide, so the later half of the points sets the scale.
  double max_s = 0.0;
  for (std::size_t i = points.size() / 2; i < points.size(); ++i)
    max_s = std::max(max_s, 1.25 * downtime_s(std::max(0.0, points[i].availability.low)));
  if (!(max_s > 0)) return {};
  XyPlot plot(p, {i18n("Runs", "실행 횟수"), AxisUnit::number, points.back().runs},
              {downtime_axis_title(i18n, report.estimates.rate_basis), AxisUnit::duration, max_s});
  Polyline line;
  Polyline band;
  for (const ConvergencePoint& at : points) {
    line.push_back(plot.point(at.runs, downtime_s(at.availability.value)));
    band.push_back(plot.point(at.runs, downtime_s(at.availability.low)));
    band.insert(band.begin(), plot.point(at.runs, downtime_s(at.availability.high)));
  }
  plot.add_area(band);
  plot.add_line(line);
  const MeasureOptions& options = report.campaign.measure_options;
  if (const auto target = options.objectives.for_service(name).availability;
      target && !options.objectives.service_hours)
    plot.add_y_limit(downtime_s(*target), i18n("allowed", "허용치"));
  return plot.html(i18n("Convergence of the estimate", "실행 횟수에 따른 추정값"),
                   i18n("{}. Band: {} confidence interval", "{}. 띠: {} 신뢰 구간",
                        escape_html(name), i18n.exact_percent(report.campaign.confidence)));
}

}  // namespace

std::string run_charts_html(const PurchaseReportFormatter& p, const RunReportContent& content) {
  const RunReportData& report = content.report;
  const std::size_t service = reported_service_index(p.purchase, report.estimates);
  std::string html = downtime_histogram_html(p, report, service) +
                     outage_durations_html(p, report, service) +
                     convergence_html(p, content, service) + lost_writes_html(p, report);
  for (const Breakdown kind :
       {Breakdown::trigger, Breakdown::category, Breakdown::incident_phase}) {
    const DowntimeBreakdown breakdown =
        downtime_breakdown(report, p.language, service, kind, kMaxBreakdownRows);
    if (kind == Breakdown::category && breakdown.shares.size() < 2) continue;
    html += share_bars_chart(p.i18n, escape_html(breakdown.title), escape_html(breakdown.subtitle),
                             breakdown.shares)
                .html;
  }
  return html;
}

}  // namespace nines::report::purchase
