#include "studies/report/html.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "studies/report/purchase/purchase_html.hpp"
#include "studies/report/report.hpp"
#include "studies/report/study_output.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostInReport = 500;  // of a table; the export has all

// Colours are those of the front end's themes.
constexpr const char* kStyle = R"(
:root { --ground: #f6f7f9; --surface: #ffffff; --text: #1d2530; --faint: #5d6978; --line: #d9dee5;
  --accent: #2563c9; --good: #2e7d32; --warm: #9a5b00; --bad: #c62828; }
.dark { display: none; }
@media screen and (prefers-color-scheme: dark) {
  :root { --ground: #14181e; --surface: #1c222b; --text: #e6eaf0; --faint: #9aa6b5; --line: #333d4a;
    --accent: #7aa7f5; --good: #81c784; --warm: #ffb74d; --bad: #ef7b76; }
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
table.summary { margin: 6px 0 10px; }
table.summary th { width: 1%; vertical-align: top; font-size: inherit; white-space: nowrap; }
table.summary th, table.summary td { border: 0; padding: 3px 14px 3px 0; }
.good { color: var(--good); } .warm { color: var(--warm); }
.bad { color: var(--bad); font-weight: 600; }
details summary { cursor: pointer; color: var(--accent); margin: 8px 0; }
@media print {
  body { background: #fff; font-size: 11px; } main { max-width: none; padding: 0; }
  nav { display: none; } figure, tr { break-inside: avoid; } h2 { break-after: avoid; }
  .scroll { overflow: visible; } .pair { grid-template-columns: 1fr 1fr; }
  details > *:not(summary) { display: none; }
}
)";

std::string escaped(const std::string& text) {
  std::string out;
  for (const char c : text) {
    switch (c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      default:
        out += c;
    }
  }
  return out;
}

template <class Format>
std::string cell(const Estimate& e, Format format, const char* mark = "") {
  return fmt::format("<td>{} <small>{}{}</small></td>", format(e.value), interval(e, format), mark);
}

/// All designs; of more than are shown those that are down least.
std::vector<const AnsweredDesign*> down_least(const std::vector<AnsweredDesign>& designs,
                                              const std::string& service) {
  std::vector<const AnsweredDesign*> shown;
  for (const AnsweredDesign& design : designs) shown.push_back(&design);
  if (shown.size() <= kMostInReport) return shown;
  const auto down = [&](const AnsweredDesign* design) {
    for (const ServiceEstimates& s : design->estimates.services) {
      if (s.name == service) return s.unavailability.value;
    }
    return 1.0;
  };
  std::ranges::stable_sort(shown, [&](const auto* a, const auto* b) { return down(a) < down(b); });
  shown.resize(kMostInReport);
  return shown;
}

std::string designs_table(const ReportParts& parts, const std::string& service,
                          const Columns& columns) {
  const Study& study = *parts.loaded.study;
  const auto& [losses, currency] = columns;
  const bool costs = !currency.empty();
  std::string out = "<div class=\"scroll\"><table><thead><tr><th class=\"t\">#</th>";
  for (const Factor& factor : study.factors) {
    out += "<th class=\"t\">" + escaped(factor.name) + "</th>";
  }
  const Per& per = parts.answer.designs.front().estimates.per;
  out += fmt::format("<th>nines</th><th>downtime {0}</th><th>outages {0}</th>", per.text());
  if (losses) out += fmt::format("<th>lost writes {}</th>", per.text());
  if (costs) out += fmt::format("<th>{} {}</th>", escaped(currency), per.text());
  out += "<th>runs</th></tr></thead><tbody>";
  const std::size_t all = parts.answer.designs.size();
  const std::vector<const AnsweredDesign*> shown = down_least(parts.answer.designs, service);
  bool any_too_narrow = false;
  for (const AnsweredDesign* each : shown) {
    const AnsweredDesign& design = *each;
    out += fmt::format("<tr><td class=\"t\">{}</td>", design.number + 1);
    for (const auto& label : labels_of(study, design.number)) {
      out += "<td class=\"t\">" + (label ? escaped(*label) : std::string("·")) + "</td>";
    }
    if (!design.problem.empty()) {
      out += fmt::format("<td class=\"t\" colspan=\"{}\">does not work: {}</td></tr>",
                         4 + (losses ? 1 : 0) + (costs ? 1 : 0), escaped(design.problem));
      continue;
    }
    Estimates one;  // without the other services: there may be thousands
    const std::vector<ServiceEstimates>& services = design.estimates.services;
    const auto own = std::ranges::find(services, service, &ServiceEstimates::name);
    if (own != services.end()) one.services = {*own};
    if (losses) one.groups = design.estimates.groups;
    one.costs = design.estimates.costs;
    const Estimates told = of_years(std::move(one), per.years());
    std::uint64_t with_copies = 0;
    for (const ServiceEstimates& s : told.services) {
      with_copies = s.runs_with_copies;
      any_too_narrow = any_too_narrow || is_too_narrow(s);
      out += std::isinf(s.nines.low) ? "<td>never down</td>"
             : s.none_seen ? fmt::format("<td>≥ {:.2f}</td>", std::min(kMostNines, s.nines.low))
                           : cell(s.nines, [](double x) { return nines_text(x); });
      out += cell(s.downtime_per_year_s, duration, is_too_narrow(s) ? " !" : "");
      out += cell(s.outages_per_year, number);
    }
    if (losses) out += cell(lost_writes_of(told).value_or(Estimate{0.0, 0.0, 0.0}), number);
    if (costs) out += told.costs ? cell(told.costs->all, money) : "<td></td>";
    out += fmt::format(
        "<td>{}{}</td></tr>", grouped(design.runs),
        with_copies > 0 ? " and " + grouped(with_copies) + " of rare-event sampling" : "");
  }
  out += "</tbody></table></div>\n";
  if (any_too_narrow) {
    out +=
        "<p class=\"sub\">! Rare, long outages may be missing in the runs, so that the interval is "
        "too narrow. More runs show them.</p>\n";
  }
  if (all == shown.size()) return out;
  return out + fmt::format("<p>{} more designs are down longer; the export has them all.</p>\n",
                           grouped(all - shown.size()));
}

std::string differences_table(const ReportParts& parts) {
  const Study& study = *parts.loaded.study;
  const Per& per = parts.answer.designs.front().estimates.per;
  std::string rows;
  std::size_t count = 0;
  for (const AnsweredDesign& design : parts.answer.designs) {
    for (const Difference& d : design.differences) {
      const bool of_class = d.service.find('/') != std::string::npos;
      if (d.measure != Compared::unavailability || of_class || ++count > kMostInReport) continue;
      const auto time = [&](double share) {
        if (!std::isfinite(share)) return std::string("no bound");
        return (share < 0 ? "−" : "+") + duration(std::fabs(share) * per.years() * kYear_s);
      };
      rows += fmt::format(
          "<tr><td class=\"t\">{}</td><td class=\"t\">{}</td><td>{}</td><td>{} … {}</td>"
          "<td>{}</td><td class=\"t\">{}</td></tr>",
          escaped(study.label(design.number)), escaped(d.service), time(d.difference.value),
          time(d.difference.low), time(d.difference.high),
          d.variance_saved ? fmt::format("{:.3g} ×", *d.variance_saved) : "", meaning_of(d));
    }
  }
  if (rows.empty()) return {};
  return fmt::format(
      "<h2 id=\"differences\">Differences from design {}</h2>\n<p class=\"sub\">Downtime {}, "
      "under "
      "common random numbers: whatever is called alike has the same luck in all designs. “Saved” "
      "is "
      "by how much that took the variance of the difference down.</p>\n"
      "<div class=\"scroll\"><table><thead><tr><th class=\"t\">design</th><th class=\"t\">service"
      "</th><th>difference</th><th>{:.4g} % interval</th><th>saved</th><th class=\"t\"></th></tr>"
      "</thead><tbody>{}</tbody></table></div>\n",
      parts.answer.reference() + 1, per.text(), 100.0 * study.campaign.confidence, rows);
}

std::string figure_html(const ReportFigure& figure) {
  return fmt::format(
      "<figure data-key=\"{}\" role=\"img\" aria-label=\"{}\"><div class=\"light\">{}</div>"
      "<div class=\"dark\">{}</div>{}</figure>\n",
      escaped(figure.key), escaped(figure.title), figure.light, figure.dark,
      figure.of.empty() ? "" : "<figcaption>" + escaped(figure.of) + "</figcaption>");
}

std::string summary_html(const RunSummary& summary) {
  constexpr std::array kClasses{"t", "t good", "t warm", "t bad"};  // by Tone
  std::string out =
      fmt::format("<p><strong>{}</strong>: {} ({})</p>\n<table class=\"summary\">\n",
                  escaped(summary.name), escaped(summary.scope), escaped(summary.runs));
  std::string last;
  for (const SummaryLine& line : summary.lines) {
    out += fmt::format("<tr><th class=\"t\" scope=\"row\">{}</th><td class=\"{}\">{}</td></tr>\n",
                       std::exchange(last, line.label) == line.label ? "" : escaped(line.label),
                       kClasses.at(static_cast<std::size_t>(line.tone)), escaped(line.text));
  }
  return out + "</table>\n";
}

/// What drawings show of single designs, two side by side.
std::string in_full(const ReportParts& parts) {
  const bool one = parts.loaded.study->designs.size() == 1;
  std::string out =
      fmt::format("<h2 id=\"in-full\">{}</h2>\n", one ? "Figures" : "Designs in full");
  std::string last;
  for (const ReportFigure& figure : parts.figures) {
    if (figure.of.empty()) continue;
    if (figure.of != last) {
      if (!last.empty()) out += "</div>\n";
      if (!one) out += "<h3>" + escaped(figure.of) + "</h3>\n";
      out += "<div class=\"pair\">\n";
      last = figure.of;
    }
    ReportFigure plain = figure;
    plain.of.clear();
    out += figure_html(plain);
  }
  return out + "</div>\n";
}

}  // namespace

std::string report_html(const ReportParts& parts, const std::string& first_page) {
  const Study& study = *parts.loaded.study;
  const StudyTexts& texts = parts.loaded.texts;
  const Topology& topology = *parts.loaded.base->topology;
  const bool one = study.designs.size() == 1;
  const std::string title = study.title.empty() ? study.name : study.title;
  std::string out =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<meta name=\"color-scheme\" content=\"light dark\">\n<title>" +
      escaped(title) + "</title>\n<style>" + kStyle +
      (first_page.empty() ? "" : first_page_style()) + "</style>\n</head>\n<body>\n" + first_page +
      "<main>\n";
  out += "<h1>" + escaped(title) + "</h1>\n";
  if (parts.summary) out += summary_html(*parts.summary);
  if (!parts.picture.empty())
    out += "<figure data-key=\"drawing\">" + parts.picture + "</figure>\n";
  out += fmt::format(
      "<p class=\"sub\">{} design{} of {} · runs of {} · seed {} · {:.4g} % intervals, simulation "
      "error only</p>\n",
      study.designs.size(), one ? "" : "s",
      escaped(topology.title.empty() ? topology.name : topology.title),
      span(study.campaign.horizon_s), study.campaign.seed, 100.0 * study.campaign.confidence);
  if (!parts.answer.complete) {
    out +=
        "<p class=\"sub\"><strong>Not complete:</strong> some designs have not had all their "
        "runs.</p>\n";
  }
  const std::string differences = differences_table(parts);
  const bool of_designs =
      std::ranges::any_of(parts.figures, [](const ReportFigure& f) { return !f.of.empty(); });
  out += fmt::format("<nav><a href=\"#designs\">{}</a>", one ? "Result" : "Designs");
  if (!differences.empty()) out += "<a href=\"#differences\">Differences</a>";
  if (of_designs)
    out += fmt::format("<a href=\"#in-full\">{}</a>", one ? "Figures" : "Designs in full");
  out += "<a href=\"#made\">How it was made</a></nav>\n";
  out += fmt::format("<h2 id=\"designs\">{}</h2>\n", one ? "Result" : "Designs");
  const Columns columns = columns_of(parts.answer.designs);
  for (const TopologyService& service : first_of(topology.services, kMostInReport)) {
    if (topology.services.size() > 1) out += "<h3>" + escaped(service.name) + "</h3>\n";
    out += designs_table(parts, service.name, columns);
  }
  if (topology.services.size() > kMostInReport) {
    out += fmt::format("<p>{} more services are in the JSON and CSV of this result.</p>\n",
                       grouped(topology.services.size() - kMostInReport));
  }
  for (const ReportFigure& figure : parts.figures) {
    if (figure.of.empty()) out += figure_html(figure);
  }
  out += differences;
  if (of_designs) out += in_full(parts);
  out += "<h2 id=\"made\">How it was made</h2>\n";
  out += fmt::format("<p class=\"sub\">nines {} on {} · input {}</p>\n", version(),
                     escaped(parts.machine), topology.input_hash);
  if (const std::string others = parts.answer.other_simulators(); !others.empty()) {
    out += fmt::format("<p class=\"sub\">simulated by nines {}</p>\n", escaped(others));
  }
  if (!parts.commands.empty())
    out += "<pre>" + escaped(joined(parts.commands, "\n")) + "\n</pre>\n";
  const auto text_of = [&](const std::string& what, const std::string& text) {
    if (text.empty()) return;
    out += "<details><summary>" + what + "</summary><pre>" + escaped(text) + "</pre></details>\n";
  };
  text_of("The study", texts.text);
  text_of("The topology", texts.topology_text);
  text_of("The catalogue of parts", texts.catalogue_text);
  return out + "</main>\n</body>\n</html>\n";
}

}  // namespace nines::cli
