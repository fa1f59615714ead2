#include "studies/report/run/run_report.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "engine/base/lists.hpp"
#include "studies/report/charts/result_charts.hpp"
#include "studies/report/charts/svg_chart.hpp"
#include "studies/report/diagram/topology_svg.hpp"
#include "studies/report/purchase/sections.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "topologies/document/readable_name.hpp"

namespace nines::report {
namespace {

using purchase::PurchaseReportFormatter;

constexpr std::uint64_t kMinRunsForYearForecast = 256;
constexpr std::size_t kMaxServiceRows = 500;
constexpr std::size_t kMaxLostWriteCharts = 4;

bool has_page_for_approval(const RunReportData& report) {
  return report.campaign.horizon_s >= kYear_s - 1.0 &&
         report.outcome.stop_reason != StopReason::interrupt;
}

PurchaseAnalysis analyse_run(const RunReportContent& content) {
  const RunReportData& report = content.report;
  const Campaign& campaign = report.campaign;
  const std::shared_ptr<const System> system(content.topology,
                                             &content.topology->system(campaign.distribution_form));
  PurchaseAnalysis analysis =
      make_single_design_analysis(std::make_shared<const CompiledDesign>(CompiledDesign{
                                      content.topology, system, campaign, report.outcome.warm_up}),
                                  report.estimates, report.outcome.summary);
  if (has_page_for_approval(report) && report.outcome.summary.runs >= kMinRunsForYearForecast &&
      !campaign.time_limit_s)
    simulate_year_forecasts(analysis, {workers_of(campaign)});
  return analysis;
}

std::string run_summary_html(const PurchaseReportFormatter& p, const RunReportContent& content) {
  constexpr std::array kClasses{"", "good", "warn", "miss"};  // by `Tone`
  const RunSummaryText& summary = content.summary;
  std::string rows;
  std::string previous_label;
  for (const SummaryLine& line : summary.lines) {
    const bool is_repeated = std::exchange(previous_label, line.label) == line.label;
    rows += html_tag("tr", html_tag("td", is_repeated ? "" : escape_html(line.label), "tight") +
                               html_tag("td", html_with_code(line.text),
                                        kClasses.at(static_cast<std::size_t>(line.tone))));
  }
  std::string scope =
      fmt::format("{}: {} ({})", escape_html(summary.topology_name),
                  escape_html(summary.modelled_events_text), escape_html(summary.run_count_text));
  if (content.report.outcome.stop_reason == StopReason::interrupt) {
    scope +=
        " " + html_tag("span", p.i18n("Incomplete: the simulation was stopped early."), "miss");
  }
  return html_tag("h2", p.i18n("Summary")) + html_tag("p", scope, "note") +
         purchase::table_html({}, rows);
}

bool has_failed_requests_column(const Estimates& estimates) {
  return std::ranges::any_of(estimates.services, [](const ServiceEstimates& s) {
    return !s.parent_service_index && failed_requests_exceed_downtime(s);
  });
}

std::string service_row_html(const PurchaseReportFormatter& p, const Estimates& estimates,
                             const ServiceEstimates& s, bool shows_failed_requests) {
  const Localiser& i18n = p.i18n;
  const auto duration = [&](double seconds) { return p.exact_duration(std::max(0.0, seconds)); };
  const auto nines_text = [](double value) { return escape_html(format_nines(value)); };
  const auto number = [](double value) { return escape_html(format_number(value)); };
  std::vector<std::string> cells{std::isinf(s.nines.low) ? i18n("never down")
                                 : s.no_downtime_seen
                                     ? fmt::format("≥ {:.2f}", std::min(kMaxNines, s.nines.low))
                                     : purchase::estimate_html(i18n, s.nines, nines_text),
                                 (may_underestimate_downtime(s) ? "! " : "") +
                                     purchase::estimate_html(i18n, s.downtime_per_year_s, duration),
                                 purchase::estimate_html(i18n, s.outages_per_year, number)};
  if (shows_failed_requests) {
    const Estimate time_s =
        scaled(failed_request_time_per_year_s(s), estimates.rate_basis.period_years());
    cells.push_back(failed_request_share(s) ? purchase::estimate_html(i18n, time_s, duration)
                                            : "–");
  }
  if (total_lost_writes(estimates)) {
    const std::optional<Estimate> lost = service_data_loss(estimates, s).lost_writes_per_year;
    cells.push_back(lost ? purchase::estimate_html(i18n, *lost, number) : "–");
  }
  return html_tag("tr", html_tag("td", escape_html(s.name)) + purchase::cells_html(cells, "n"));
}

/// Returns a table of each service's results, per year or per run, with confidence intervals.
std::string service_results_html(const PurchaseReportFormatter& p, const RunReportData& report) {
  const Localiser& i18n = p.i18n;
  const RateReportingPeriod& basis = report.estimates.rate_basis;
  const Estimates estimates = scale_to_period(report.estimates, basis.period_years());
  const auto per_period = [&](const std::string& text) {
    return basis.is_per_run ? i18n("{} a run", text) : i18n("{} a year", text);
  };
  std::vector<std::string> headers{i18n("Service"), i18n("Nines"), per_period(i18n("Downtime")),
                                   per_period(i18n.in_context("heading")("Outages"))};
  const bool shows_failed_requests = has_failed_requests_column(estimates);
  if (shows_failed_requests) {
    headers.push_back(per_period(i18n("Failed requests, as downtime")));
  }
  if (total_lost_writes(estimates))
    headers.push_back(per_period(i18n.in_context("heading")("Lost writes")));
  std::string rows;
  std::size_t count = 0;
  bool may_be_too_narrow = false;
  for (const ServiceEstimates& s : estimates.services) {
    if (s.parent_service_index || ++count > kMaxServiceRows) continue;
    rows += service_row_html(p, estimates, s, shows_failed_requests);
    may_be_too_narrow = may_be_too_narrow || may_underestimate_downtime(s);
  }
  std::string notes = i18n("All hours count. Grey: {} confidence interval (simulation error only).",
                           i18n.exact_percent(report.campaign.confidence));
  if (may_be_too_narrow) {
    notes += i18n(
        " ! The runs may have missed rare, long outages, so the interval may be too "
        "narrow. Use more runs.");
  }
  if (count > kMaxServiceRows) {
    notes += i18n(" Services not shown: {}.", format_integer(count - kMaxServiceRows));
  }
  if (estimates.costs) {
    notes += " " + per_period(i18n("Total cost")) + ": " +
             p.exact_money(estimates.costs->total.value) + ".";
  }
  return html_tag("h2", i18n("Results")) + purchase::table_html(headers, rows, 1, headers.size()) +
         html_tag("p", notes, "note");
}

std::string diagram_html(const PurchaseReportFormatter& p, const RunReportData& report) {
  const std::string svg =
      topology_svg(report, p.language, reported_service_index(p.purchase, report.estimates));
  if (svg.empty()) return {};
  return html_tag(
      "div",
      html_tag("h2", p.i18n("Where the downtime comes from")) + html_tag("figure", svg, "wide"),
      "whole");
}

std::vector<Chart> distribution_charts(const PurchaseReportFormatter& p,
                                       const RunReportContent& content, std::size_t service) {
  const RunReportData& report = content.report;
  std::vector<Chart> charts{make_years_chart(report, p.language, service),
                            make_downtime_histogram_chart(report, p.language, service),
                            make_outage_duration_chart(report, p.language, service)};
  // The history may cover only the first service.
  if (service >= content.convergence.size()) service = 0;
  if (!content.convergence.empty() && content.convergence[service].size() > 1) {
    Chart chart = make_convergence_chart(report, p.language, service, content.convergence[service]);
    chart.subtitle.insert(0, report.estimates.services[service].name + ": ");
    if (chart.y.max) charts.push_back(std::move(chart));  // else no run had downtime
  }
  std::vector<std::string> group_names;
  for (const CompiledGroup& group : p.best_design()->compiled->system->groups)
    group_names.push_back(group.name);
  // The report must read in grey, so each group gets a chart instead of a colour.
  Chart losses = make_lost_writes_chart(report, p.language, group_names);
  const std::vector<LineSeries> lines = std::move(losses.lines);
  for (const LineSeries& line : first_n(lines, kMaxLostWriteCharts)) {
    losses.lines = {line};
    losses.subtitle = readable_name(report.topology, line.name);
    charts.push_back(losses);
  }
  return charts;
}

/// Returns a figure for each chart that has data.
std::string run_charts_html(const PurchaseReportFormatter& p, const RunReportContent& content) {
  constexpr Box kArea{52, 18, 220, 90};
  const std::size_t service = reported_service_index(p.purchase, content.report.estimates);
  std::string html;
  for (const Chart& chart : distribution_charts(p, content, service)) {
    if (chart.empty()) continue;
    html += purchase::chart_block(escape_html(chart.title), escape_html(chart.subtitle),
                                  kArea.bottom() + kAxisHeight,
                                  plot_svg(lay_out_svg_plot(chart, kArea, p.i18n), chart))
                .html;
  }
  for (const Breakdown kind :
       {Breakdown::trigger, Breakdown::category, Breakdown::incident_phase}) {
    const DowntimeBreakdown breakdown =
        downtime_breakdown(content.report, p.language, service, kind, kMaxChartedCauses);
    if (kind == Breakdown::category && breakdown.shares.size() < 2) continue;
    html += purchase::share_bars_chart(p.i18n, escape_html(breakdown.title),
                                       escape_html(breakdown.subtitle), breakdown.shares)
                .html;
  }
  return html;
}

std::string run_method_html(const PurchaseReportFormatter& p, const RunReportContent& content) {
  const Localiser& i18n = p.i18n;
  const RunReportData& report = content.report;
  std::string runs = i18n("{1} runs of {0}", p.period_text(p.purchase.horizon_s),
                          format_integer(report.outcome.summary.runs));
  if (const std::uint64_t rare = p.best_service_estimates().rare_event_runs; rare > 0) {
    runs += i18n(", and {} with rare-event sampling", format_integer(rare));
  }
  const purchase::MethodRows rows{
      {i18n("Method"), report.campaign.steady_state
                           ? i18n("Simulation, starting in the steady state.")
                           : i18n("Simulation, starting with all components new.")},
      {i18n("Runs"), runs + i18n(". Seed {}.", report.campaign.seed)},
      {i18n("Machine"), html_tag("code", escape_html(describe_this_machine()))}};
  return methodology_html(p, rows, content.command) +
         html_tag("details", html_tag("summary", i18n("Topology file")) +
                                 html_tag("pre", escape_html(content.topology_text)));
}

}  // namespace

std::string run_report_html(const RunReportContent& content) {
  const RunReportData& report = content.report;
  const PurchaseAnalysis analysis = analyse_run(content);
  const PurchaseReportFormatter p(analysis, content.language);
  purchase::FirstPage first_page;
  std::string body = run_summary_html(p, content) + service_results_html(p, report);
  if (has_page_for_approval(report)) {
    const std::string caveat =
        content.summary.is_of_import
            ? p.i18n(
                  "Imported, with default failure rates; the next page says what was assumed "
                  "and not read.")
            : "";
    first_page = make_first_page(p,
                                 content.has_charts ? purchase::ChartInclusion::with_charts
                                                    : purchase::ChartInclusion::without_charts,
                                 caveat);
    body += cost_breakdown_html(p);
  } else {
    body.insert(0, html_tag("h1", escape_html(analysis.study_title), "long"));
  }
  body += assumptions_html(p);
  if (content.has_charts) {
    body +=
        diagram_html(p, report) +
        html_tag("div", run_charts_html(p, content) + first_page.remaining_charts_html, "charts");
  }
  return document_html(
      p, first_page.html + appendix_sheet_html(p, body + run_method_html(p, content)));
}

}  // namespace nines::report
