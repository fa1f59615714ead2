#include "studies/report/purchase/purchase_html.hpp"

#include <cmath>
#include <utility>

#include "engine/base/lists.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/purchase/order_list.hpp"
#include "studies/report/purchase/plan_page.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::report {
namespace purchase {
namespace {

constexpr const char* kPrintPageCss = R"(
body{margin:0}@media screen{body{background:#d9dee2}}@page{size:A4;margin:0}
.sheet{--ink:#1b2228;--soft:#56616b;--rule:#cdd4d9;--pick:#0b5573;--miss:#b4451c;
box-sizing:border-box;
width:210mm;min-height:296mm;margin:6mm auto;padding:14mm 15mm 11mm;background:#fff;
color:var(--ink);
display:flex;flex-direction:column;break-after:page;overflow-wrap:break-word;
font:10.5pt/15.2pt Inter,"Segoe UI","Helvetica Neue",Arial,"Noto Sans KR","Noto Sans CJK KR",
"Malgun Gothic",sans-serif;
font-variant-numeric:tabular-nums;-webkit-print-color-adjust:exact;print-color-adjust:exact;
-webkit-box-decoration-break:clone;box-decoration-break:clone}
.sheet.appendix{display:block}
.sheet:last-child{break-after:auto}.sheet:lang(ko){word-break:keep-all}
.sheet p{margin:0 0 1.4mm}.sheet .for{font-size:8.6pt;line-height:11.6pt;color:var(--soft)}
.sheet .ask{font-size:11.5pt;margin:0}.sheet .lead{font-size:10.5pt;line-height:14.7pt;margin:0}
.sheet h1{font-size:23pt;line-height:27pt;letter-spacing:-.015em;margin:1mm 0 2mm}
.sheet h1.long{font-size:16pt;line-height:20pt}
.sheet h2{font-size:11pt;line-height:14.2pt;margin:4mm 0 .8mm;color:var(--pick);break-after:avoid}
.sheet .four{display:grid;grid-template-columns:repeat(4,1fr);margin:3.5mm 0 0;
border-top:.6mm solid var(--ink);border-bottom:.25mm solid var(--rule)}
.sheet .four>div{padding:2mm 2mm 2.2mm 0}
.sheet .four>div+div{padding-left:3mm;border-left:.25mm solid var(--rule)}
.sheet .four span{display:block;font-size:8pt;line-height:10.6pt;color:var(--soft)}
.sheet .four b{display:block;font-size:15pt;line-height:20pt}.sheet .four b.long{font-size:11pt}
.sheet .two{display:grid;grid-template-columns:99mm 75mm;gap:6mm;margin-bottom:2mm}
.sheet .roomy{font-size:10.5pt;line-height:15pt}.sheet .dense{font-size:9.3pt;line-height:12.6pt}
.sheet .densest{font-size:8.5pt;line-height:11.2pt}
.sheet .dense h2,.sheet .densest h2{font-size:10pt;line-height:13pt;margin:2.6mm 0 .4mm}
.sheet .dense p,.sheet .densest p{margin-bottom:1mm}
.sheet .parts th:first-child{font-size:10pt;color:var(--pick);font-weight:700}
.sheet .parts td,.sheet .parts th{padding-top:.45mm;padding-bottom:.45mm}
.sheet .parts :is(td,th):last-child{padding-right:0}.sheet .parts p{text-align:right;margin:0}
.sheet .parts tr:last-child td{font-weight:700;border-bottom:0}.sheet .parts table{margin:2mm 0 0}
.sheet .incidents :is(td,th){padding-top:.45mm;padding-bottom:.45mm}
.sheet .incidents table{margin:2mm 0 0}.sheet .incidents th:first-child{color:var(--pick)}
.sheet dl{display:grid;grid-template-columns:22mm 1fr;margin:1.5mm 0 0;
font-size:8pt;line-height:10.4pt}
.sheet dt{font-weight:600;color:var(--pick)}.sheet dd{margin:0}
.sheet .charts{display:flex;flex-wrap:wrap;gap:0 10mm}
.sheet .charts figure{flex:0 0 85mm;max-width:100%}
.sheet summary{cursor:pointer;color:var(--pick);margin-top:2mm}
.sheet pre{font-size:8.2pt;line-height:11pt;white-space:pre-wrap}
.sheet .good{color:#00695c}
.sheet figure{margin:4.2mm 0 0;padding:0;border:0;background:none;max-width:75mm;break-inside:avoid}
.sheet figcaption{font-size:8.6pt;line-height:11.4pt;font-weight:600;margin:0 0 .8mm;padding:0;
color:var(--ink)}
.sheet small{display:block;font-weight:400;font-size:7.7pt;line-height:10pt;color:var(--soft)}
.sheet svg{display:block;width:100%;height:auto;overflow:visible}
.chart text{font-size:10.4px;fill:var(--ink);
paint-order:stroke;stroke:#fff;stroke-width:2.5px;stroke-linejoin:round}
.chart text.soft{fill:var(--soft)}
.chart text.pick{fill:var(--pick);font-weight:700}.chart text.bold{font-weight:700}
.chart text.miss{fill:var(--miss);font-weight:400;
paint-order:stroke;stroke:#f7e6de;stroke-width:3px}
.sheet .sign{margin-top:auto;border-top:.6mm solid var(--ink);padding-top:2.2mm;display:grid;
grid-template-columns:1.35fr 1fr 1fr;gap:6mm;font-size:8.6pt;line-height:12pt}
.sheet .sign i{display:inline-block;width:3mm;height:3mm;border:.3mm solid var(--ink);
margin-right:1.6mm}
.sheet .sign u{display:inline-block;width:30mm;border-bottom:.25mm solid var(--ink)}
.sheet .line{border-bottom:.25mm solid var(--ink);height:8mm;margin-bottom:.8mm}
.sheet .foot{font-size:7.6pt;line-height:10pt;color:var(--soft);margin-top:auto;padding-top:3mm}
.sheet .sign+.foot{margin-top:0;padding-top:1.5mm}
.sheet table{border-collapse:collapse;width:100%;font-size:8.5pt;line-height:11.2pt;
margin:1.5mm 0 1mm}
.sheet cite{font-style:normal;display:block;max-width:85mm}
.sheet tr,.sheet .whole{break-inside:avoid}
.sheet th,.sheet td{text-align:left;white-space:normal;font-size:inherit;padding:.8mm 2.5mm .8mm 0}
.sheet th{font-weight:600;color:var(--soft);border-bottom:.3mm solid var(--ink);
vertical-align:bottom}
.sheet td{border-bottom:.2mm solid var(--rule);vertical-align:top}
.sheet .n{text-align:right}.sheet td.n,.sheet td.tight{white-space:nowrap}
.sheet td.name,.sheet td.reason{min-width:20mm}.sheet td.n small{white-space:normal}
.sheet .designs :is(td,th){font-size:7.8pt;padding-right:2.2mm}
.sheet tr.pick td{background:#dfebf0;font-weight:600}
.sheet .miss{color:var(--miss);font-weight:600}.sheet .none{color:var(--miss)}
.sheet .soft,.sheet .note{color:var(--soft)}.sheet .note{font-size:8.5pt;line-height:12pt}
.sheet code{font:8.2pt/12pt Consolas,Menlo,"DejaVu Sans Mono",monospace;overflow-wrap:anywhere}
.sheet.approval .page h2{margin:3mm 0 0}
.sheet.approval .page>section>p{font-size:10.5pt;line-height:14.7pt;margin:0}
.sheet.approval .figures{gap:0;margin:3mm 0 1mm;border-top:.6mm solid var(--ink);
border-bottom:.25mm solid var(--rule)}
.sheet.approval .figures>div{flex:1;padding:1.6mm 2mm 1.8mm 0;font-size:15pt;line-height:20pt}
.sheet.approval .figures>div+div{padding-left:3mm;border-left:.25mm solid var(--rule)}
.sheet.approval table{font-size:9.3pt;line-height:12pt}
.sheet.approval :is(td,th){padding-top:.55mm;padding-bottom:.55mm}
.sheet.approval td{border-bottom:0}.sheet.approval td:first-child{white-space:nowrap}
.sheet.approval tr:last-child td{border-top:.2mm solid var(--rule)}
.sheet.approval .page :is(td,th):last-child{padding-right:0}
.sheet.approval .page dl{font-size:8.8pt;line-height:11.6pt;margin:1mm 0}
.sheet.approval .page figure{margin:2mm 0 0}
@media print{.sheet{margin:0}.sheet.appendix{min-height:0}.sheet details{display:none}}
@media screen and (max-width:210mm){.sheet{width:auto;min-height:0;margin:0 0 2mm;padding:5mm}
.sheet .two,.sheet .sign{display:block}.sheet .four{grid-template-columns:1fr 1fr}
.sheet .four>div:nth-child(odd){padding-left:0;border-left:0}
.sheet table{display:block;overflow-x:auto}}
)";

constexpr double kPageHeight_mm = 272.0;   // A4 within its margins
constexpr double kHeightReserve_mm = 2.0;  // for fonts that are wider than the estimates assume

/// A type size of the text column, as the style sheet defines it.
struct TextSize {
  const char* css_class;
  double line_mm;
  double heading_mm;
  double characters_per_line;  ///< beside the charts
};
constexpr TextSize kRoomyText{"roomy", 5.3, 9.8, 52};
constexpr TextSize kDenseText{"dense", 4.45, 7.6, 61};
constexpr TextSize kDensestText{"densest", 3.95, 7.6, 66};

std::vector<ReportSection> first_page_sections(const PurchaseReportFormatter& p, Detail detail) {
  std::vector<ReportSection> sections;
  if (p.purchase.is_conclusive || p.is_single_design()) {
    sections = {causes_section(p, detail), improvements_section(p, detail),
                residual_risk_section(p)};
  }
  sections.push_back(assumptions_section(p, detail));
  std::erase_if(sections, [](const ReportSection& section) { return section.paragraphs.empty(); });
  return sections;
}

PageBlock lay_out_sections(const std::vector<ReportSection>& sections, const TextSize& size,
                           ChartInclusion charts) {
  const double line_width =
      size.characters_per_line * (charts == ChartInclusion::with_charts ? 1.0 : 1.8);
  PageBlock column;
  for (const ReportSection& section : sections) {
    column.html += html_tag("h2", section.heading);
    column.height_mm += size.heading_mm;
    for (const std::string& text : section.paragraphs) {
      column.html += html_tag("p", text);
      column.height_mm += 1.1 + size.line_mm * std::ceil(displayed_width(text) / line_width);
    }
  }
  column.html = html_tag("div", column.html, size.css_class);
  return column;
}

/// Returns the text column in the largest type and with the most detail that fit the height.
PageBlock lay_out_text_column(const PurchaseReportFormatter& p, ChartInclusion charts,
                              double max_height_mm) {
  PageBlock column;
  for (const auto& [detail, sizes] :
       {std::pair(Detail::full, std::vector{kRoomyText, kDenseText}),
        std::pair(Detail::reduced, std::vector{kDenseText}),
        std::pair(Detail::minimal, std::vector{kDenseText, kDensestText})}) {
    const std::vector<ReportSection> sections = first_page_sections(p, detail);
    for (const TextSize& size : sizes) {
      column = lay_out_sections(sections, size, charts);
      if (column.height_mm <= max_height_mm) return column;
    }
  }
  return column;
}

/// Returns the text beside as many charts as fit the height.
FirstPage justify_conclusion(const PurchaseReportFormatter& p, ChartInclusion charts,
                             double max_height_mm) {
  if (p.best_design() == nullptr) return {};
  const PageBlock text = lay_out_text_column(p, charts, max_height_mm);
  if (charts == ChartInclusion::without_charts) return {text.html};
  const std::vector<PageBlock> figures{downtime_by_cause_chart(p), yearly_downtime_odds_chart(p),
                                       cost_by_year_chart(p)};
  if (text.height_mm > max_height_mm) {  // the text needs the full width of the page
    return {lay_out_text_column(p, ChartInclusion::without_charts, max_height_mm).html,
            join(figures, "", [](const PageBlock& figure) { return figure.html; })};
  }
  FirstPage page;
  for (const PageBlock& figure : figures) {
    max_height_mm -= figure.height_mm;
    (max_height_mm >= 0 ? page.html : page.remaining_charts_html) += figure.html;
  }
  page.html = html_tag("div", text.html + html_tag("div", page.html), "two");
  return page;
}

std::string signature_html(const Localiser& i18n, const std::string& accept_label,
                           const std::string& reject_label) {
  const std::string line = html_tag("div", "", "line");
  return html_tag("div",
                  html_tag("div", html_tag("p", "<i></i>" + accept_label) +
                                      html_tag("p", "<i></i>" + reject_label + ": <u></u>")) +
                      html_tag("div", line + i18n("Name, date")) +
                      html_tag("div", line + i18n("Signature")),
                  "sign");
}

/// Only a choice that is decided can be signed, and only its first order.
std::string approval_sheet_html(const PurchaseReportFormatter& p) {
  const Localiser& i18n = p.i18n;
  std::string signature;
  if (p.has_conclusive_choice() && p.best_design()->verdict() == Verdict::met) {
    const std::vector<Order> orders = orders_of(PricedDesign(p.purchase));
    signature = signature_html(
        i18n,
        orders.size() > 1 ? i18n("First order approved: {}", p.exact_money(orders.front().price))
                          : i18n("Approved as recommended"),
        i18n("Not approved"));
  }
  const std::string headline = escape_html(plan_headline(p));
  return html_tag("section",
                  html_tag("p", escape_html(p.purchase.study_title), "for") +
                      html_tag("h1", headline, displayed_width(headline) > 42 ? "long" : "") +
                      page_html_on_paper(approval_page(p)) + signature +
                      html_tag("div",
                               i18n("Next pages: assumptions and sources, all designs, causes, how "
                                    "it was computed"),
                               "foot"),
                  "sheet approval") +
         "\n";
}

/// Returns the evidence on the best design: its objectives, parts, fill, incidents and risks.
std::string best_design_html(const PurchaseReportFormatter& p) {
  const PurchaseConclusion conclusion = make_conclusion(p);
  std::string html = html_tag("h2", p.i18n("The design in detail")) +
                     html_tag("p", join(conclusion.sentences, " "), "note");
  if (!p.purchase.is_conclusive) return html + conclusion.key_figures_html;
  return html + parts_block(p).html + size_block(p).html + incidents_block(p).html +
         lay_out_sections(first_page_sections(p, Detail::full), kDenseText,
                          ChartInclusion::without_charts)
             .html;
}

}  // namespace

FirstPage make_first_page(const PurchaseReportFormatter& p, ChartInclusion charts,
                          const std::string& caveat) {
  const Localiser& i18n = p.i18n;
  std::string subject = i18n("One design, no alternative compared");
  if (!caveat.empty()) subject += ". " + escape_html(caveat);
  const std::string question = escape_html(p.purchase.study_title);
  const PageBlock conclusion = conclusion_block(p);
  const PageBlock parts = parts_block(p);
  const PageBlock size = size_block(p);
  const PageBlock incidents = incidents_block(p);
  const std::string signature =
      signature_html(i18n, i18n("Accepted as is"), i18n("Changes needed"));
  const double titles_mm = 4.1 * std::ceil(displayed_width(subject) / 112) +
                           5.4 * std::ceil(displayed_width(question) / 84);
  constexpr double kFoot_mm = 23.0;
  FirstPage page =
      justify_conclusion(p, charts,
                         kPageHeight_mm - kHeightReserve_mm - titles_mm - conclusion.height_mm -
                             parts.height_mm - size.height_mm - incidents.height_mm - kFoot_mm);
  const std::string footer =
      i18n("Next pages: assumptions and sources, full results, how it was computed");
  page.html = html_tag("section",
                       html_tag("p", subject, "for") + html_tag("p", question, "ask") +
                           conclusion.html + parts.html + size.html + incidents.html + page.html +
                           signature + html_tag("div", footer, "foot"),
                       "sheet") +
              "\n";
  return page;
}

std::string appendix_sheet_html(const PurchaseReportFormatter& p, const std::string& content) {
  return html_tag("section", html_tag("p", escape_html(p.purchase.study_title), "for") + content,
                  "sheet appendix") +
         "\n";
}

std::string document_html(const PurchaseReportFormatter& p, const std::string& sheets) {
  return fmt::format(
      "<!DOCTYPE html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<title>{}</title>\n<style>{}</style>\n</head>\n<body>\n{}</body>\n</html>\n",
      p.i18n("en"), escape_html(p.purchase.study_title), kPrintPageCss, sheets);
}

}  // namespace purchase

std::string purchase_html(const PurchaseAnalysis& purchase, Language language,
                          const std::string& command) {
  const purchase::PurchaseReportFormatter p(purchase, language);
  std::string sheets = purchase::approval_sheet_html(p);
  std::string charts;
  if (p.best_design() != nullptr) {
    sheets += appendix_sheet_html(p, purchase::best_design_html(p)) +
              appendix_sheet_html(p, assumptions_html(p));
    if (!p.is_single_design() &&
        (purchase.has_orders_by_arithmetic() || !p.has_conclusive_choice()))
      charts = cost_vs_downtime_chart(p).html;
    charts += downtime_by_cause_chart(p).html;
    if (purchase.is_conclusive)
      charts += yearly_downtime_odds_chart(p).html + cost_by_year_chart(p).html;
  }
  sheets += appendix_sheet_html(p, all_designs_html(p) + html_tag("div", charts, "charts") +
                                       methodology_html(p, plan_method_rows(p), command));
  return document_html(p, sheets);
}

}  // namespace nines::report
