#include "studies/report/run/run_report.hpp"

#include <utility>

#include "engine/base/lists.hpp"
#include "engine/platform/resources.hpp"
#include "studies/report/charts/result_charts.hpp"
#include "studies/report/diagram/topology_svg.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/purchase/sections.hpp"
#include "studies/report/run/details.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/simulation/version/version.hpp"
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

/// Returns the estimates with the downtime that the summary states, which may be the exact one.
Assessment estimates_as_summarised(const RunReportContent& content) {
  const SummaryOptions options;
  const SummaryContext context = make_summary_context(content.report, options);
  Assessment stated = content.report.estimates;
  for (std::size_t s = 0; s < stated.services.size(); ++s) {
    stated.services[s].downtime_per_year_s = scaled(
        context.estimates.services[s].downtime_per_year_s, 1 / stated.rate_basis.period_years());
  }
  return stated;
}

PurchaseAnalysis analyse_run(const RunReportContent& content, const RunReportData& report) {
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

std::vector<Chart> distribution_charts(const PurchaseReportFormatter& p,
                                       const RunReportContent& content, std::size_t service) {
  const RunReportData& report = content.report;
  std::vector<Chart> charts{make_years_chart(report, p.language, service),
                            make_downtime_exceedance_chart(report, p.language, service),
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

void add_diagram_and_charts(Page& page, const PurchaseReportFormatter& p,
                            const RunReportContent& content, const RunReportData& stated) {
  const std::size_t service = reported_service_index(p.purchase, content.report.estimates);
  Section diagram{p.i18n("Where the downtime comes from")};
  page.add(diagram.add(Picture{topology_svg(stated, p.language, service)}));
  if (leads_with_reliability(stated.estimates.services[service])) return;
  for (Chart& chart : distribution_charts(p, content, service))
    page.add(Section{.placement = Section::Placement::beside}.add(std::move(chart)));
}

Section reproduction_section(const Localiser& i18n, const RunReportContent& content) {
  const auto code = [](const std::string& text) { return "`" + text + "`"; };
  Section section{i18n("How to reproduce it")};
  section.add(LabelledLines{{i18n("Machine"), code(platform::describe_this_machine())},
                            {i18n("Design hash"), code(content.topology->input_hash)},
                            {i18n("Program"), code(fmt::format("nines {}", version()))}});
  section.add(Listing{content.command});
  section.add(Section{.title = i18n("Topology file"), .placement = Section::Placement::folded}.add(
      Listing{content.topology_text}));
  return section;
}

}  // namespace

std::string run_report_html(const RunReportContent& content) {
  const RunReportData& report = content.report;
  const Assessment estimates = estimates_as_summarised(content);
  const RunReportData stated{report.topology, report.campaign, report.outcome, estimates};
  const PurchaseAnalysis analysis = analyse_run(content, stated);
  const PurchaseReportFormatter p(analysis, content.language);
  purchase::FirstPage first_page;
  Page summary = content.summary.page;
  summary.note = summary.title + ": " + summary.note;
  summary.title = p.i18n("Summary");
  std::string body = page_html_on_paper(summary);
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
  body += assumptions_html(p) + html_tag("div", first_page.remaining_charts_html, "charts");
  Page details(content.language);
  if (content.has_charts) add_diagram_and_charts(details, p, content, stated);
  add_run_details(details, report, kMaxServiceRows);
  details.add(reproduction_section(p.i18n, content));
  return document_html(p, first_page.html + appendix_sheet_html(p, body) +
                              appendix_sheet_html(p, page_html_on_paper(details)));
}

}  // namespace nines::report
