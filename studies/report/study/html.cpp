#include "studies/report/study/html.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "studies/report/format/markup.hpp"
#include "studies/report/study/study_output.hpp"
#include "studies/simulation/version/version.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxTableRows = 500;  // HTML only; `nines study export` lists all rows

// The colours match the themes of the GUI.
constexpr const char* kReportCss = R"(
:root { --ground: #f6f7f9; --surface: #ffffff; --text: #1d2530; --faint: #5d6978; --line: #d9dee5;
  --accent: #2563c9; }
.dark { display: none; }
@media screen and (prefers-color-scheme: dark) {
  :root { --ground: #14181e; --surface: #1c222b; --text: #e6eaf0; --faint: #9aa6b5; --line: #333d4a;
    --accent: #7aa7f5; }
  .light { display: none; }
  .dark { display: block; }
}
* { box-sizing: border-box; }
body { margin: 0; background: var(--ground); color: var(--text);
  font: 15px/1.5 system-ui, "DejaVu Sans", sans-serif; }
main { max-width: 980px; margin: 0 auto; padding: 32px 20px 64px; }
h1 { font-size: 26px; line-height: 1.25; margin: 0 0 6px; }
h2 { font-size: 19px; margin: 40px 0 10px; }
p.sub { color: var(--faint); margin: 0 0 4px; }
nav { margin: 14px 0 0; } nav a { margin-right: 16px; } a { color: var(--accent); }
.scroll { overflow-x: auto; background: var(--surface); border: 1px solid var(--line);
  border-radius: 6px; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { padding: 6px 10px; text-align: right; white-space: nowrap;
  border-bottom: 1px solid var(--line); }
tr:last-child td { border-bottom: 0; }
th { color: var(--faint); font-weight: 600; font-size: 13px; }
th.t, td.t { text-align: left; white-space: normal; }
td small { color: var(--faint); display: block; font-size: 12px; }
figure { margin: 16px 0; background: var(--surface); border: 1px solid var(--line);
  border-radius: 6px; padding: 8px; }
figure svg { display: block; width: 100%; height: auto; }
figcaption { color: var(--faint); font-size: 13px; padding: 4px 8px; }
.pair { display: grid; grid-template-columns: 1fr; gap: 0 16px; }
@media (min-width: 900px) { .pair { grid-template-columns: 1fr 1fr; } }
pre { background: var(--surface); border: 1px solid var(--line); border-radius: 6px; padding: 12px;
  overflow-x: auto; font: 13px/1.45 "DejaVu Sans Mono", monospace; }
details summary { cursor: pointer; color: var(--accent); margin: 8px 0; }
@media print {
  body { background: #fff; font-size: 11px; } main { max-width: none; padding: 0; }
  nav { display: none; } figure, tr { break-inside: avoid; } h2 { break-after: avoid; }
  .scroll { overflow: visible; } .pair { grid-template-columns: 1fr 1fr; }
  details > *:not(summary) { display: none; }
}
)";

template <class Format>
std::string estimate_cell_html(const Estimate& e, Format format, const char* mark = "") {
  return fmt::format("<td>{} <small>{}{}</small></td>", format(e.value), format_interval(e, format),
                     mark);
}

/// Returns all designs or, if there are too many, the `kMaxTableRows` with the least downtime.
std::vector<const EstimatedDesign*> designs_to_show(const std::vector<EstimatedDesign>& designs,
                                                    const std::string& service) {
  std::vector<const EstimatedDesign*> shown;
  for (const EstimatedDesign& design : designs) shown.push_back(&design);
  if (shown.size() <= kMaxTableRows) return shown;
  const auto unavailability_of = [&](const EstimatedDesign* design) {
    for (const ServiceEstimates& s : design->estimates.services) {
      if (s.name == service) return s.unavailability.value;
    }
    return 1.0;
  };
  std::ranges::stable_sort(shown, [&](const auto* a, const auto* b) {
    return unavailability_of(a) < unavailability_of(b);
  });
  shown.resize(kMaxTableRows);
  return shown;
}

std::string designs_table_header_html(const Study& study, const RateReportingPeriod& basis,
                                      const OptionalTableColumns& columns) {
  const auto& [has_lost_writes, currency] = columns;
  std::string out = "<div class=\"scroll\"><table><thead><tr><th class=\"t\">#</th>";
  for (const Factor& factor : study.factors) {
    out += "<th class=\"t\">" + escape_html(factor.name) + "</th>";
  }
  out += fmt::format("<th>nines</th><th>downtime {0}</th><th>outages {0}</th>", basis.label());
  if (has_lost_writes) out += fmt::format("<th>lost writes {}</th>", basis.label());
  if (!currency.empty()) out += fmt::format("<th>{} {}</th>", escape_html(currency), basis.label());
  return out + "<th>runs</th></tr></thead><tbody>";
}

std::string designs_table_html(const HtmlReportContent& content, const std::string& service,
                               const OptionalTableColumns& columns) {
  const Study& study = *content.loaded_study.study;
  const auto& [has_lost_writes, currency] = columns;
  const bool has_costs = !currency.empty();
  const RateReportingPeriod& basis = content.estimates.designs.front().estimates.rate_basis;
  std::string out = designs_table_header_html(study, basis, columns);
  const std::size_t design_count = content.estimates.designs.size();
  const std::vector<const EstimatedDesign*> shown =
      designs_to_show(content.estimates.designs, service);
  bool any_too_narrow = false;
  for (const EstimatedDesign* shown_design : shown) {
    const EstimatedDesign& design = *shown_design;
    out += fmt::format("<tr><td class=\"t\">{}</td>", design.index + 1);
    for (const auto& label : level_labels(study, design.index)) {
      out += "<td class=\"t\">" + (label ? escape_html(*label) : std::string("·")) + "</td>";
    }
    if (!design.invalid_reason.empty()) {
      out += fmt::format("<td class=\"t\" colspan=\"{}\">invalid: {}</td></tr>",
                         4 + (has_lost_writes ? 1 : 0) + (has_costs ? 1 : 0),
                         escape_html(design.invalid_reason.english()));
      continue;
    }
    Estimates subset;  // copy only this service's estimates; there may be thousands of services
    const std::vector<ServiceEstimates>& services = design.estimates.services;
    const auto match = std::ranges::find(services, service, &ServiceEstimates::name);
    if (match != services.end()) subset.services = {*match};
    if (has_lost_writes) subset.groups = design.estimates.groups;
    subset.costs = design.estimates.costs;
    const Estimates scaled = scale_to_period(std::move(subset), basis.period_years());
    std::uint64_t branch_runs = 0;
    for (const ServiceEstimates& s : scaled.services) {
      branch_runs = s.rare_event_runs;
      any_too_narrow = any_too_narrow || may_underestimate_downtime(s);
      out += std::isinf(s.nines.low) ? "<td>never down</td>"
             : s.no_downtime_seen
                 ? fmt::format("<td>≥ {:.2f}</td>", std::min(kMaxNines, s.nines.low))
                 : estimate_cell_html(s.nines, [](double x) { return format_nines(x); });
      out += estimate_cell_html(s.downtime_per_year_s, format_duration,
                                may_underestimate_downtime(s) ? " !" : "");
      out += estimate_cell_html(s.outages_per_year, format_number);
    }
    if (has_lost_writes) {
      out += estimate_cell_html(total_lost_writes(scaled).value_or(Estimate{0.0, 0.0, 0.0}),
                                format_number);
    }
    if (has_costs)
      out += scaled.costs ? estimate_cell_html(scaled.costs->total, format_money) : "<td></td>";
    out += fmt::format(
        "<td>{}{}</td></tr>", format_integer(design.runs),
        branch_runs > 0 ? " and " + format_integer(branch_runs) + " with rare-event sampling" : "");
  }
  out += "</tbody></table></div>\n";
  if (any_too_narrow) {
    out +=
        "<p class=\"sub\">! The runs may have missed rare, long outages, so the confidence "
        "interval may be too narrow. Use more runs.</p>\n";
  }
  if (design_count == shown.size()) return out;
  return out + fmt::format(
                   "<p>Designs with more downtime, not shown: {}. <code>nines study export</code> "
                   "lists all.</p>\n",
                   format_integer(design_count - shown.size()));
}

std::string differences_table_html(const HtmlReportContent& content) {
  const Study& study = *content.loaded_study.study;
  const RateReportingPeriod& basis = content.estimates.designs.front().estimates.rate_basis;
  const DesignDifferenceFormatter formatter(basis);
  std::string rows;
  std::size_t count = 0;
  for (const EstimatedDesign& design : content.estimates.designs) {
    for (const DesignDifference& d : design.differences_from_reference) {
      const bool is_request_class = d.is_of_request_class;
      if (d.measure != ComparedMeasure::unavailability || is_request_class ||
          ++count > kMaxTableRows)
        continue;
      rows += fmt::format(
          "<tr><td class=\"t\">{}</td><td class=\"t\">{}</td><td>{}</td><td>{}</td>"
          "<td>{}</td><td class=\"t\">{}</td></tr>",
          escape_html(study.design_title(design.index)), escape_html(d.service),
          formatter.signed_value_text(d.measure, d.difference.value),
          formatter.interval_text(d.measure, d.difference),
          d.variance_reduction ? fmt::format("{:.3g} ×", *d.variance_reduction) : "",
          significance_text(d));
    }
  }
  if (rows.empty() || study.solved_form) return {};
  return fmt::format(
      "<h2 id=\"differences\">Differences from design {}</h2>\n"
      "<p class=\"sub\">Downtime {}, using common random numbers: components with the same name "
      "fail at the same times in all designs. “Variance reduction” is the factor by which this "
      "lowered the variance of the difference.</p>\n"
      "<div class=\"scroll\"><table><thead><tr><th class=\"t\">design</th><th "
      "class=\"t\">service</th><th>difference</th><th>{:.4g} % confidence "
      "interval</th><th>variance reduction</th><th "
      "class=\"t\"></th></tr></thead><tbody>{}</tbody></table></div>\n",
      content.estimates.reference_design_index() + 1, basis.label(),
      100.0 * study.campaign.confidence, rows);
}

std::string chart_html(const ReportChart& chart) {
  return fmt::format(
      "<figure data-key=\"{}\" role=\"img\" aria-label=\"{}\"><div class=\"light\">{}</div>"
      "<div class=\"dark\">{}</div>{}</figure>\n",
      escape_html(chart.kind_key), escape_html(chart.title), chart.light_svg, chart.dark_svg,
      chart.design_label.empty()
          ? ""
          : "<figcaption>" + escape_html(chart.design_label) + "</figcaption>");
}

/// Returns the section with the charts of individual designs, in two columns.
std::string design_charts_html(const HtmlReportContent& content) {
  const bool is_single = content.loaded_study.study->designs.size() == 1;
  std::string out =
      fmt::format("<h2 id=\"in-full\">{}</h2>\n", is_single ? "Charts" : "Design details");
  std::string previous_design;
  for (const ReportChart& chart : content.charts) {
    if (chart.design_label.empty()) continue;
    if (chart.design_label != previous_design) {
      if (!previous_design.empty()) out += "</div>\n";
      if (!is_single) out += "<h3>" + escape_html(chart.design_label) + "</h3>\n";
      out += "<div class=\"pair\">\n";
      previous_design = chart.design_label;
    }
    ReportChart uncaptioned = chart;
    uncaptioned.design_label.clear();
    out += chart_html(uncaptioned);
  }
  return out + "</div>\n";
}

/// Returns the section "How to reproduce": versions, commands and input files.
std::string provenance_html(const HtmlReportContent& content) {
  const StudySourceTexts& texts = content.loaded_study.texts;
  const Topology& topology = *content.loaded_study.base_topology->topology;
  std::string out = "<h2 id=\"made\">How to reproduce</h2>\n";
  out += fmt::format("<p class=\"sub\">nines {} on {} · input {}</p>\n", version(),
                     escape_html(content.host_description), topology.input_hash);
  if (const std::string releases = content.estimates.format_other_simulator_versions();
      !releases.empty()) {
    out += fmt::format("<p class=\"sub\">simulated by nines {}</p>\n", escape_html(releases));
  }
  if (!content.reproduction_commands.empty())
    out += "<pre>" + escape_html(join(content.reproduction_commands, "\n")) + "\n</pre>\n";
  const auto add_source = [&](const std::string& label, const std::string& text) {
    if (text.empty()) return;
    out +=
        "<details><summary>" + label + "</summary><pre>" + escape_html(text) + "</pre></details>\n";
  };
  add_source("Study file", texts.study_text);
  add_source("Topology file", texts.topology_text);
  add_source("Parts catalogue", texts.catalogue_text);
  add_source("Table of designs", texts.table_text);
  return out;
}

}  // namespace

std::string report_html(const HtmlReportContent& content) {
  const Study& study = *content.loaded_study.study;
  const Topology& topology = *content.loaded_study.base_topology->topology;
  const bool is_single = study.designs.size() == 1;
  const std::string title = study.title.empty() ? study.name : study.title;
  std::string out =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<meta name=\"color-scheme\" content=\"light dark\">\n<title>" +
      escape_html(title) + "</title>\n<style>" + kReportCss + "</style>\n</head>\n<body>\n<main>\n";
  out += "<h1>" + escape_html(title) + "</h1>\n";
  const std::string method =
      study.solved_form
          ? study_solution_text(study)
          : fmt::format(
                "runs of {} · seed {} · {:.4g} % confidence intervals (simulation error only)",
                format_period(study.campaign.horizon_s), study.campaign.seed,
                100.0 * study.campaign.confidence);
  out += fmt::format("<p class=\"sub\">{} design{} of {} · {}</p>\n", study.designs.size(),
                     is_single ? "" : "s",
                     escape_html(topology.title.empty() ? topology.name : topology.title), method);
  for (const SummaryLine& caveat : study_caveats(content.loaded_study, content.estimates)) {
    out += fmt::format("<p class=\"sub\"><strong>{}:</strong> {}.</p>\n", caveat.label,
                       escape_html(caveat.text));
  }
  const std::string differences = differences_table_html(content);
  const bool has_design_charts = std::ranges::any_of(
      content.charts, [](const ReportChart& f) { return !f.design_label.empty(); });
  out += fmt::format("<nav><a href=\"#designs\">{}</a>", is_single ? "Result" : "Designs");
  if (!differences.empty()) out += "<a href=\"#differences\">Differences</a>";
  if (has_design_charts)
    out += fmt::format("<a href=\"#in-full\">{}</a>", is_single ? "Charts" : "Design details");
  out += "<a href=\"#made\">How to reproduce</a></nav>\n";
  out += fmt::format("<h2 id=\"designs\">{}</h2>\n", is_single ? "Result" : "Designs");
  const OptionalTableColumns columns = optional_columns_needed_by(content.estimates.designs);
  for (const TopologyService& service : first_n(topology.services, kMaxTableRows)) {
    if (topology.services.size() > 1) out += "<h3>" + escape_html(service.name) + "</h3>\n";
    out += designs_table_html(content, service.name, columns);
  }
  if (topology.services.size() > kMaxTableRows) {
    out += fmt::format("<p>Services not shown: {}. The JSON and CSV output list all.</p>\n",
                       format_integer(topology.services.size() - kMaxTableRows));
  }
  for (const ReportChart& chart : content.charts) {
    if (chart.design_label.empty()) out += chart_html(chart);
  }
  out += differences;
  if (has_design_charts) out += design_charts_html(content);
  out += provenance_html(content);
  return out + "</main>\n</body>\n</html>\n";
}

}  // namespace nines::report
