// nines-figures: renders the charts of a report as SVG and prints them as JSON. `nines study
// report` starts it, so that `nines` itself need not link Qt.
#include <algorithm>
#include <cstdio>

#include <QApplication>
#include <QBuffer>
#include <QPainter>
#include <QSvgGenerator>
#include <QTemporaryDir>

#include "engine/base/json.hpp"
#include "gui/charts/chart_view.hpp"
#include "studies/report/charts/study_charts.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/resume.hpp"

namespace {

using namespace nines;
using namespace nines::gui;
using namespace nines::report;
constexpr Language kLanguage = Language::english;
constexpr std::size_t kMaxDesignsPerChart = 24;
constexpr std::size_t kMaxDesignsWithOwnCharts = 6;

constexpr int kFullChartWidth = 760;
constexpr int kHalfChartWidth = 480;  // two charts fit side by side

std::string render_svg(const Chart& chart, const Theme& theme, int width) {
  const auto rows = static_cast<int>(chart.y.categories.size());
  const QSize size(width, std::clamp(130 + 26 * rows, width / 2, 1400));
  QByteArray bytes;
  QBuffer buffer(&bytes);
  QSvgGenerator generator;
  generator.setOutputDevice(&buffer);
  generator.setSize(size);
  generator.setViewBox(QRect(QPoint(), size));
  QPainter painter(&generator);
  paint_chart(chart, theme, painter, size);
  painter.end();
  // Drop the XML prolog, so that the SVG can be embedded in an HTML page.
  const auto begin = bytes.indexOf("<svg");
  return bytes.mid(std::max<qsizetype>(0, begin)).toStdString();
}

Json chart_to_json(const Chart& chart, const std::string& design_label) {
  const int width = design_label.empty() ? kFullChartWidth : kHalfChartWidth;
  return {{"key", chart.file_stem},
          {"of", design_label},
          {"title", chart.title},
          {"light", render_svg(chart, light_theme(), width)},
          {"dark", render_svg(chart, dark_theme(), width)}};
}

/// Builds one design's `CampaignResult`. Merges its stored blocks of runs again to chart
/// convergence.
CampaignResult rebuild_run_result(const EstimatedDesign& design, const DesignDriver& merged,
                                  const Store& store) {
  const CompiledDesign& compiled = merged.design();
  CampaignResult result;
  result.topology_name = compiled.topology->name;
  result.campaign = compiled.campaign;
  result.outcome = merged.outcome();
  result.estimates = design.estimates;
  for (const CompiledGroup& group : compiled.system->groups)
    result.group_names.push_back(group.name);
  result.convergence.resize(design.estimates.services.size());
  Campaign campaign = compiled.campaign;
  campaign.precision_measure = "unavailability";
  RunsSummary partial_summary;
  std::uint64_t next_check_blocks = 1;
  store.for_each_block(static_cast<std::uint32_t>(design.index), [&](const BlockResult& block) {
    if (block.runs == 0 || partial_summary.runs == design.runs) return;
    partial_summary.merge(deserialize_summary(block.serialized_summary));
    if (block.block_index + 1 < next_check_blocks && partial_summary.runs != design.runs) return;
    next_check_blocks = next_precision_check_block(next_check_blocks);
    const double span_s =
        partial_summary.total_simulated_s / static_cast<double>(partial_summary.runs);
    for (std::size_t s = 0; s < partial_summary.services.size(); ++s) {
      const Estimate downtime = estimate_precision_measure(
          *compiled.system, campaign, partial_summary, partial_summary.services[s]);
      const Estimate availability =
          map_decreasing(downtime, [&](double x) { return 1.0 - std::min(1.0, x / span_s); });
      result.convergence[s].push_back({static_cast<double>(partial_summary.runs), availability});
    }
  });
  return result;
}

std::vector<ParetoPoint> compute_pareto_points(const StudyEstimates& estimates,
                                               std::string& currency) {
  std::vector<ParetoPoint> points;
  for (const EstimatedDesign& design : estimates.designs) {
    if (design.runs == 0 || !design.estimates.costs) continue;
    currency = design.estimates.costs->currency;
    ParetoPoint point;
    point.cost_per_year = design.estimates.costs->total.value;
    for (const ServiceEstimates& s : design.estimates.services) {
      if (!s.parent_service_index &&
          s.downtime_per_year_s.value >= point.downtime_per_year_s.value) {
        point.downtime_per_year_s = s.downtime_per_year_s;
      }
    }
    points.push_back(point);
  }
  for (ParetoPoint& a : points) {
    a.is_on_pareto_front = std::none_of(points.begin(), points.end(), [&](const ParetoPoint& b) {
      const double a_downtime_s = a.downtime_per_year_s.value;
      const double b_downtime_s = b.downtime_per_year_s.value;
      return b.cost_per_year <= a.cost_per_year && b_downtime_s <= a_downtime_s &&
             (b.cost_per_year < a.cost_per_year || b_downtime_s < a_downtime_s);
    });
  }
  return points;
}

void append_first_service_charts(const Topology& topology, const CampaignResult& result,
                                 const std::string& design, Json& charts) {
  // Only the first service is charted; the report's tables cover the others.
  for (const Chart& chart :
       without_repeated_breakdowns(make_result_charts(topology, result, kLanguage, 0))) {
    if (!chart.empty()) charts.push_back(chart_to_json(chart, design));
  }
}

Json render_study_charts(const std::string& path) {
  const Store store = Store::open(path, Store::Access::read);
  const LoadedStudy loaded = load_stored_study(store);
  const Study& study = *loaded.study;
  DesignCache designs(loaded);
  Json design_charts = Json::array();
  const StudyEstimates estimates = estimate_study(
      designs, store, [&](const EstimatedDesign& design, const DesignDriver& merged) {
        if (design.index >= kMaxDesignsWithOwnCharts || design.runs == 0) return;
        append_first_service_charts(*merged.design().topology,
                                    rebuild_run_result(design, merged, store),
                                    study.design_label(design.index), design_charts);
      });
  Json charts = Json::array();
  const RateReportingPeriod& rate_basis = estimates.designs.front().estimates.rate_basis;
  const Comparison comparison = to_comparison(study, estimates, kMaxDesignsPerChart);
  if (comparison.designs.size() > 1) {
    charts.push_back(chart_to_json(make_downtime_by_design_chart(comparison, kLanguage, 0), ""));
    charts.push_back(chart_to_json(
        make_baseline_differences_chart(comparison, kLanguage, ComparedMeasure::unavailability),
        ""));
  }
  std::string currency;
  const std::vector<ParetoPoint> points = compute_pareto_points(estimates, currency);
  const auto [cheapest, most_expensive] = std::minmax_element(
      points.begin(), points.end(),
      [](const ParetoPoint& a, const ParetoPoint& b) { return a.cost_per_year < b.cost_per_year; });
  // A Pareto chart is pointless if all designs cost the same.
  if (!points.empty() && cheapest->cost_per_year < most_expensive->cost_per_year)
    charts.push_back(chart_to_json(make_pareto_chart(points, currency, rate_basis, kLanguage), ""));
  if (study.sweep == SweepKind::one_at_a_time) {
    const std::string service = loaded.base_topology->topology->services.front().name;
    const auto bars = make_tornado_bars(study, estimates, ComparedMeasure::unavailability, service);
    if (!bars.empty())
      charts.push_back(chart_to_json(make_tornado_chart(bars, rate_basis, kLanguage), ""));
  }
  for (const Json& chart_json : design_charts) charts.push_back(chart_json);
  return {{"version", version()}, {"figures", std::move(charts)}};
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2 || argv[1][0] == '-') {
    std::fprintf(stderr,
                 "usage: nines-figures STORE\nThis helper is run by `nines study report STORE`.\n");
    return 2;
  }
  qputenv("QT_QPA_PLATFORM", "offscreen");
  // A server has no login session, and Qt would warn that XDG_RUNTIME_DIR is not set.
  const QTemporaryDir runtime_dir;
  if (qEnvironmentVariableIsEmpty("XDG_RUNTIME_DIR")) {
    qputenv("XDG_RUNTIME_DIR", runtime_dir.path().toLocal8Bit());
  }
  QApplication app(argc, argv);
  QApplication::setStyle("Fusion");
  try {
    std::printf("%s\n", render_study_charts(argv[1]).dump().c_str());
    return 0;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "nines-figures: %s\n", error.what());
    return 4;
  }
}
