#include "gui/results/summary_sections.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include "engine/base/lists.hpp"
#include "gui/charts/painted_plot.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/cause_phrases.hpp"

namespace nines::gui {
namespace {

constexpr PaintedPage::TextStyle kSubtitleStyle{FontSize::caption, &Theme::muted_text};
constexpr double kHeadingGap = 12.0;
constexpr std::array kRoundTimes_s{0.1,     1.0,     5.0,      10.0,     30.0,   60.0,
                                   300.0,   600.0,   1800.0,   3600.0,   7200.0, 14400.0,
                                   43200.0, 86400.0, 604800.0, 2592000.0};

double add_heading(PaintedPage& page, PageColumn column, const QString& title,
                   const QString& subtitle) {
  const double y =
      page.add_text(title, {FontSize::heading}, {column.x, column.y}, column.width).bottom();
  return page.add_text(subtitle, kSubtitleStyle, {column.x, y}, column.width).bottom() +
         kHeadingGap;
}

/// Returns false if the runs of the two designs cannot share an axis.
bool add_curve_with_fix(const DesignFigures& fixed, const DisplayedSimulationResult& snapshot,
                        report::Chart& chart) {
  const auto& services = fixed.result->estimates.services;
  const auto service =
      std::ranges::find(services, snapshot.service_estimates().name, &ServiceEstimates::name);
  if (service == services.end() ||
      fixed.result->campaign.horizon_s != snapshot.result->campaign.horizon_s)
    return false;
  const report::Chart other = report::make_downtime_exceedance_chart(
      fixed.report(), ui_language(), static_cast<std::size_t>(service - services.begin()));
  if (other.lines.empty()) return false;
  const double least_s = chart.x.min.value_or(chart.lines.front().points.front().x);
  report::LineSeries& line = chart.lines.emplace_back(other.lines.front());
  std::erase_if(line.points, [&](const auto& point) { return point.x < least_s; });
  line.color = SeriesColor::good;
  line.is_dashed = true;
  return !line.points.empty();
}

double add_downtime_curve(PaintedPage& page, PageColumn column, const report::Chart& chart) {
  constexpr double kTickWidth = 44.0;
  const report::Plot plot =
      add_plot(page, chart, {column.x + kTickWidth, column.y, column.width - kTickWidth - 12, 124});
  const std::vector<report::LineSeries::Point>& points = chart.lines.front().points;
  const double width = plot.area.width / static_cast<double>(points.size() - 1);
  for (const auto& [downtime_s, share] : points) {
    page.add_hotspot({plot.point(downtime_s, 0).x - width / 2, column.y, width, plot.area.height},
                     Results::tr("over %1").arg(format_duration(downtime_s)) + ": " +
                         format_whole_percent(share));
  }
  return plot.area.bottom() + 28;
}

}  // namespace

QString as_sentence_start(const std::string& text, const Topology& topology) {
  return to_qstring(report::capitalise_unless_element_name(text, topology, ui_language()));
}

double add_breakdown_section(PaintedPage& page, PageColumn column, const Topology& topology,
                             const report::DowntimeBreakdown& breakdown) {
  constexpr double kShareWidth = 68.0;
  constexpr double kRangeWidth = 72.0;
  double y = add_heading(page, column, to_qstring(breakdown.title), to_qstring(breakdown.subtitle));
  const double x = column.x + kShareWidth;
  const double width = column.width - kShareWidth;
  for (const report::LabelledDowntimeCause& cause : breakdown.shares) {
    const Estimate& share = cause.share;
    page.add_text(format_whole_percent(share.value),
                  {FontSize::heading, &Theme::text, FontWeight::bold, Qt::AlignRight},
                  {column.x - 12, y - 2}, kShareWidth);
    const std::size_t heat_level = report::heat_level_of_share(share.value);
    if (heat_level > 0 && share.low < 1.0) {
      const double high = std::ceil(100.0 * std::min(1.0, share.high)) / 100.0;
      page.add_text(format_range(QString::number(std::floor(100.0 * share.low)),
                                 format_value(high, DisplayUnit::percent)),
                    {FontSize::caption, &Theme::muted_text, FontWeight::normal, Qt::AlignRight},
                    {x, y + 2}, width);
    }
    y = page.add_text(as_sentence_start(cause.label, topology) + ": " + to_qstring(cause.downtime),
                      {}, {x, y}, width - kRangeWidth)
            .bottom() +
        2;
    page.add_filled_rect({x, y, width, 12}, page.theme().background);
    page.add_filled_rect({x, y, std::max(2.0, width * share.value), 12},
                         page.theme().color_of(report::color_for_heat_level(heat_level)));
    y += 24;
  }
  return y - 12;
}

double add_downtime_section(PaintedPage& page, PageColumn column,
                            const DisplayedSimulationResult& snapshot,
                            const DesignFiguresPtr& with_fix) {
  const ServiceEstimates& s = snapshot.service_estimates();
  const bool is_yearly = snapshot.report().has_one_year_runs();
  const QString run_count =
      format_rounded_integer(static_cast<double>(snapshot.result->outcome.summary.runs));
  const bool outages_are_rare = !(s.downtime_quantiles_s.p95.value > 0);
  report::Chart chart = report::make_downtime_exceedance_chart(snapshot.report(), ui_language(),
                                                               snapshot.service_index);
  QString subtitle = is_yearly ? Results::tr("distribution over %1 simulated years").arg(run_count)
                               : Results::tr("distribution over %1 runs").arg(run_count);
  const bool has_curve = !outages_are_rare && !chart.empty();
  if (outages_are_rare) {
    subtitle = is_yearly ? Results::tr("most years have no outage")
                         : Results::tr("most runs have no outage");
  } else if (has_curve) {
    subtitle = to_qstring(chart.y.title + "; " + chart.subtitle);
    if (with_fix && add_curve_with_fix(*with_fix, snapshot, chart))
      subtitle += Results::tr("; dotted: with the first fix");
  }
  double y = add_heading(page, column, to_qstring(chart.title), subtitle);
  const auto add_line = [&](const QString& one_in, const QString& description) {
    const QString frequency =
        (is_yearly ? Results::tr("1 year in %1") : Results::tr("1 run in %1")).arg(one_in);
    const double label_width =
        std::max(112.0, PaintedPage::text_width(frequency, {FontSize::body}) + 16);
    page.add_text(frequency, {FontSize::body, &Theme::muted_text}, {column.x, y}, label_width);
    y = page.add_text(description, {FontSize::body}, {column.x + label_width, y},
                      column.width - label_width)
            .bottom();
  };
  if (outages_are_rare) {
    const double outage_probability =
        s.outage_probability > 0 ? s.outage_probability : 1.0 - s.no_outage_probability.value;
    if (outage_probability > 0) {
      add_line(to_qstring(report::format_two_significant_digits(1.0 / outage_probability)),
               Results::tr("has an outage"));
    }
  }
  if (has_curve) y = add_downtime_curve(page, {column.x, y, column.width}, chart);
  const Quantiles& q = s.downtime_quantiles_s;
  for (const auto& [one_in, quantile] :
       {std::pair(2, q.p50), std::pair(20, q.p95), std::pair(100, q.p99)}) {
    const double downtime_s = quantile.value * snapshot.result->campaign.horizon_s / kYear_s;
    if (downtime_s > 0 && std::isfinite(downtime_s))
      add_line(QString::number(one_in), Results::tr("above %1").arg(format_duration(downtime_s)));
  }
  return y;
}

double add_years_section(PaintedPage& page, PageColumn column,
                         const DisplayedSimulationResult& snapshot) {
  const report::Chart chart =
      report::make_years_chart(snapshot.report(), ui_language(), snapshot.service_index);
  const double y = add_heading(page, column, to_qstring(chart.title), to_qstring(chart.subtitle));
  return add_plot(page, chart, {column.x, y, column.width, 160}).area.bottom() + 28;
}

bool can_chart_outage_durations(const DisplayedSimulationResult& snapshot) {
  const std::uint64_t outage_count =
      snapshot.result->outcome.summary.service(snapshot.service_index).outage_durations_s.count();
  return outage_count >= (snapshot.service_estimates().rare_event_runs > 0 ? 30U : 1U) &&
         snapshot.service_estimates().outage_duration_quantiles_s;
}

double add_outage_durations_section(PaintedPage& page, PageColumn column,
                                    const DisplayedSimulationResult& snapshot) {
  constexpr std::size_t kMaxBinEdges = 5;
  const DurationsWithCensoring& durations =
      snapshot.result->outcome.summary.service(snapshot.service_index).outage_durations_s;
  const RateReportingPeriod& basis = snapshot.result->estimates.rate_basis;
  const double median_s =
      snapshot.service_estimates().outage_duration_quantiles_s.value_or(Quantiles{}).p50.value;
  const QString count = to_qstring(report::format_two_significant_digits(
      basis.period_years() * snapshot.service_estimates().outages_per_year.value));
  QString subtitle =
      (basis.is_per_run ? Results::tr("%1 outages per run") : Results::tr("%1 outages per year"))
          .arg(count);
  if (std::isfinite(median_s))
    subtitle += Results::tr(", median %1").arg(format_duration(median_s));
  double y = add_heading(page, column, Results::tr("Outage duration"), subtitle);
  const std::optional<double> rto_s = snapshot.report().objectives_of(snapshot.service_index).rto_s;
  std::vector<double> edges(kRoundTimes_s.begin(), kRoundTimes_s.end());
  if (rto_s) add_unique(edges, *rto_s);
  std::ranges::sort(edges);
  std::map<double, double> survival_by_edge;  // cached: each lookup scans all durations
  for (const double edge : edges)
    survival_by_edge[edge] = edge > durations.max_value() ? 0.0 : durations.survival(edge);
  // Repeatedly merge the smallest histogram bin into a neighbour, but keep the bin edge at the RTO.
  const auto survival_at = [&](std::size_t i) {
    return i == 0 ? 1.0 : i > edges.size() ? 0.0 : survival_by_edge.at(edges[i - 1]);
  };
  const auto bin_share = [&](std::size_t i) {
    return std::max(0.0, survival_at(i) - survival_at(i + 1));
  };
  while (edges.size() > 1) {
    const auto weight = [&](std::size_t e) {
      return edges[e] == rto_s ? 2.0 : std::min(bin_share(e), bin_share(e + 1));
    };
    std::size_t weakest = 0;
    for (std::size_t e = 1; e < edges.size(); ++e)
      weakest = weight(e) < weight(weakest) ? e : weakest;
    if (edges.size() <= kMaxBinEdges && weight(weakest) > 0) break;
    edges.erase(edges.begin() + static_cast<std::ptrdiff_t>(weakest));
  }
  if (edges.size() == 1 && bin_share(0) * bin_share(1) == 0 && edges[0] != rto_s) {
    const auto upper = std::ranges::lower_bound(kRoundTimes_s, durations.max_value());
    edges = {upper == kRoundTimes_s.end() ? kRoundTimes_s.back() : *upper};
  }
  QStringList labels{Results::tr("up to %1").arg(format_duration(edges.front()))};
  for (std::size_t i = 1; i < edges.size(); ++i)
    labels << format_range(format_duration(edges[i - 1]), format_duration(edges[i]));
  labels << Results::tr("over %1").arg(format_duration(edges.back()));
  double label_width = 0.0;
  double max_share = 0.0;
  for (std::size_t i = 0; i <= edges.size(); ++i) {
    label_width = std::max(
        label_width,
        PaintedPage::text_width(labels[static_cast<qsizetype>(i)], {FontSize::large}) + 16);
    max_share = std::max(max_share, bin_share(i));
  }
  for (std::size_t i = 0; i <= edges.size(); ++i, y += 34) {
    const double width =
        std::max(1.0, (column.width - label_width - 64) * bin_share(i) / max_share);
    const bool is_too_long = rto_s && i > 0 && edges[i - 1] >= *rto_s;
    page.add_text(labels[static_cast<qsizetype>(i)], {FontSize::large}, {column.x, y}, label_width);
    page.add_filled_rect({column.x + label_width, y + 4, width, 16},
                         is_too_long ? page.theme().color_of(SeriesColor::bad)
                                     : page.theme().color_of(SeriesColor::neutral));
    page.add_text(format_whole_percent(bin_share(i)), {FontSize::large},
                  {column.x + label_width + width + 8, y}, 64);
  }
  return y - 10;
}

}  // namespace nines::gui
