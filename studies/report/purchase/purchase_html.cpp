#include "studies/report/purchase/purchase_html.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::cli {
namespace sheet {
namespace {

// All rules are for `.sheet`, so that a sheet may stand in another page.
constexpr const char* kSheetStyle = R"(
.sheet{--ink:#1b2228;--soft:#56616b;--rule:#cdd4d9;--pick:#0b5573;--miss:#b4451c;
box-sizing:border-box;
width:210mm;min-height:296mm;margin:6mm auto;padding:14mm 15mm 11mm;background:#fff;
color:var(--ink);
display:flex;flex-direction:column;break-after:page;overflow-wrap:break-word;
font:10.5pt/15.2pt Inter,"Segoe UI","Helvetica Neue",Arial,"Noto Sans KR","Noto Sans CJK KR",
"Malgun Gothic",sans-serif;
font-variant-numeric:tabular-nums;-webkit-print-color-adjust:exact;print-color-adjust:exact;
page:sheet;
-webkit-box-decoration-break:clone;box-decoration-break:clone}
@page{size:A4}@page sheet{margin:0}
.sheet:last-child{break-after:auto}.sheet:lang(ko){word-break:keep-all}
.sheet p{margin:0 0 1.4mm}.sheet .for{font-size:8.6pt;line-height:11.6pt;color:var(--soft)}
.sheet .ask{font-size:11.5pt;margin:0}.sheet .lead{font-size:11pt;line-height:15.4pt;margin:0}
.sheet h1{font-size:23pt;line-height:27pt;letter-spacing:-.015em;margin:1mm 0 2mm}
.sheet h1.long{font-size:18pt;line-height:22pt}
.sheet h2{font-size:11pt;line-height:14.2pt;margin:4mm 0 .8mm;color:var(--pick);break-after:avoid}
.sheet>h2:first-child{margin-top:0}
.sheet .four{display:grid;grid-template-columns:repeat(4,1fr);margin:5mm 0 1mm;
border-top:.6mm solid var(--ink);border-bottom:.25mm solid var(--rule)}
.sheet .four>div{padding:2mm 2mm 2.2mm 0}
.sheet .four>div+div{padding-left:3mm;border-left:.25mm solid var(--rule)}
.sheet .four span{display:block;font-size:8pt;line-height:10.6pt;color:var(--soft)}
.sheet .four b{display:block;font-size:15pt;line-height:20pt}.sheet .four b.long{font-size:11pt}
.sheet .two{display:grid;grid-template-columns:97mm 75mm;gap:8mm;margin-bottom:4mm}
.sheet .dense{font-size:9.5pt;line-height:13.2pt}
.sheet figure{margin:4.2mm 0 0;padding:0;border:0;background:none;max-width:75mm;break-inside:avoid}
.sheet figcaption{font-size:8.6pt;line-height:11.4pt;font-weight:600;margin:0 0 .8mm;padding:0;
color:var(--ink)}
.sheet small{display:block;font-weight:400;font-size:7.7pt;line-height:10pt;color:var(--soft)}
.sheet svg{display:block;width:100%;height:auto;overflow:visible}
.sheet text{font-size:10.4px;fill:var(--ink)}.sheet text.soft{fill:var(--soft)}
.sheet text.pick{fill:var(--pick);font-weight:700}.sheet text.bold{font-weight:700}
.sheet text.miss{fill:var(--miss);font-weight:400;
paint-order:stroke;stroke:#f7e6de;stroke-width:3px}
.sheet .sign{margin-top:auto;border-top:.6mm solid var(--ink);padding-top:2.2mm;display:grid;
grid-template-columns:1.35fr 1fr 1fr;gap:6mm;font-size:8.6pt;line-height:12pt}
.sheet .sign i{display:inline-block;width:3mm;height:3mm;border:.3mm solid var(--ink);
margin-right:1.6mm}
.sheet .sign u{display:inline-block;width:30mm;border-bottom:.25mm solid var(--ink)}
.sheet .line{border-bottom:.25mm solid var(--ink);height:8mm;margin-bottom:.8mm}
.sheet .foot{font-size:7.6pt;line-height:10pt;color:var(--soft);margin-top:auto;padding-top:3mm}
.sheet .sign+.foot{margin-top:0}
.sheet table{border-collapse:collapse;width:100%;font-size:8.5pt;line-height:11.2pt;
margin:1.5mm 0 1mm}
.sheet tr,.sheet .whole{break-inside:avoid}
.sheet th,.sheet td{text-align:left;white-space:normal;font-size:inherit;padding:.8mm 2.5mm .8mm 0}
.sheet th{font-weight:600;color:var(--soft);border-bottom:.3mm solid var(--ink);
vertical-align:bottom}
.sheet td{border-bottom:.2mm solid var(--rule);vertical-align:top}
.sheet .n{text-align:right}.sheet td.n,.sheet td.tight{white-space:nowrap}
.sheet td.name{min-width:20mm}.sheet td.reason{min-width:30mm}
.sheet tr.pick td{background:#dfebf0;font-weight:600}
.sheet .miss{color:var(--miss);font-weight:600}.sheet .none{color:var(--miss)}
.sheet .soft,.sheet .note{color:var(--soft)}.sheet .note{font-size:8.5pt;line-height:12pt}
.sheet code{font:8.2pt/12pt Consolas,Menlo,"DejaVu Sans Mono",monospace;overflow-wrap:anywhere}
@media print{.sheet{margin:0}}
@media screen and (max-width:210mm){.sheet{width:auto;min-height:0;margin:0 0 2mm;padding:5mm}
.sheet .two,.sheet .sign{display:block}.sheet .four{grid-template-columns:1fr 1fr}
.sheet .four>div:nth-child(odd){padding-left:0;border-left:0}
.sheet table{display:block;overflow-x:auto}}
)";

/// About how many lines the sections take in the column of text.
double lines_of(const std::vector<Section>& sections, Language language) {
  constexpr double kColumns = 50.0;
  double lines = 0.0;
  for (const Section& section : sections) {
    lines += 1.9;
    for (const std::string& text : section.paragraphs) {
      const double of_tags = 3.5 * static_cast<double>(std::ranges::count(text, '<'));
      lines += 0.26 + std::ceil((static_cast<double>(columns(text)) - of_tags) / kColumns);
    }
  }
  // Korean lines are higher, and break between words only.
  return language == Language::korean ? 1.12 * lines : lines;
}

/// If the column is too long, alternatives are dropped first; then the type is smaller.
std::string column_of(std::vector<Section> sections, Language language) {
  constexpr double kMostLines = 35.0;
  std::erase_if(sections, [](const Section& section) { return section.paragraphs.empty(); });
  for (Section& section : sections) {
    const bool may_drop = section.paragraphs.size() > section.fewest;
    if (may_drop && lines_of(sections, language) > kMostLines) section.paragraphs.pop_back();
  }
  std::string out;
  for (const Section& section : sections) {
    out += tag("h2", section.heading);
    for (const std::string& text : section.paragraphs) out += tag("p", text);
  }
  return tag("div", out, lines_of(sections, language) > kMostLines ? "dense" : "");
}

std::string reasons_html(const Phrasing& p, Drawings drawings) {
  if (p.lead() == nullptr) return {};
  if (!p.purchase.sure && !p.is_single()) {
    return tag("div",
               column_of({what_it_rests_on(p)}, p.language) + tag("div", cost_against_downtime(p)),
               "two");
  }
  std::string column =
      p.is_decided() && !p.is_single()
          ? column_of({why_not_less(p), what_more_buys(p), what_remains(p), what_it_rests_on(p)},
                      p.language)
          : column_of(
                {what_takes_it_down(p), what_would_help(p), what_remains(p), what_it_rests_on(p)},
                p.language);
  if (drawings == Drawings::without) return column;
  const std::string first = p.is_single() ? downtime_by_cause(p) : cost_against_downtime(p);
  return tag("div", column + tag("div", first + hundred_years(p) + cost_by_year(p)), "two");
}

/// Only an answer can be signed.
std::string signature_html(const Phrasing& p) {
  const Wording& say = p.say;
  if (!p.purchase.sure || p.lead() == nullptr || (!p.is_single() && !p.is_decided())) return {};
  const std::string yes = p.is_single() ? say("Accepted as it is", "현재대로 승인")
                                        : say("Approved as recommended", "권고대로 승인");
  const std::string no =
      p.is_single() ? say("To be changed", "변경 필요") : say("Another design", "다른 안");
  const std::string line = tag("div", "", "line");
  return tag("div",
             tag("div", tag("p", "<i></i>" + yes) + tag("p", "<i></i>" + no + ": <u></u>")) +
                 tag("div", line + say("Name, date", "이름, 날짜")) +
                 tag("div", line + say("Signature", "서명")),
             "sign");
}

std::string sheet_of(const Phrasing& p, const std::string& content, const std::string& foot) {
  return fmt::format("<section class=\"sheet\" lang=\"{}\">{}{}</section>\n", p.say("en", "ko"),
                     content, tag("div", foot, "foot"));
}

std::string first_sheet(const Phrasing& p, Drawings drawings, const std::string& foot) {
  const std::string above =
      p.is_single() ? p.say("One design, no alternative compared", "안 하나, 비교한 대안 없음")
                    : safe(p.purchase.subject);
  return sheet_of(p,
                  tag("p", above, "for") + tag("p", safe(p.purchase.question), "ask") +
                      answer_html(p) + reasons_html(p, drawings) + signature_html(p),
                  foot);
}

}  // namespace
}  // namespace sheet

std::string purchase_html(const Purchase& purchase, Language language, const std::string& command) {
  const sheet::Phrasing p(purchase, language);
  const std::string question = sheet::safe(purchase.question);
  std::string sheets = sheet::first_sheet(
      p, Drawings::with,
      p.say("Next pages: assumptions and sources, all designs, causes, how it was computed",
            "다음 쪽: 가정과 출처, 모든 안, 중단 원인, 계산 방법"));
  if (p.lead() != nullptr) sheets += sheet::sheet_of(p, assumptions_html(p), question);
  sheets += sheet::sheet_of(p, designs_html(p) + method_html(p, command), question);
  return fmt::format(
      "<!DOCTYPE html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, "
      "initial-scale=1\">\n<title>{}</title>\n"
      "<style>body{{margin:0}}@media "
      "screen{{body{{background:#d9dee2}}}}@page{{size:A4;margin:0}}{}</style>\n"
      "</head>\n<body>\n{}</body>\n</html>\n",
      p.say("en", "ko"), question, sheet::kSheetStyle, sheets);
}

const char* first_page_style() { return sheet::kSheetStyle; }

std::string first_page_html(const Purchase& purchase, Language language, Drawings drawings) {
  const sheet::Phrasing p(purchase, language);
  return sheet::first_sheet(p, drawings,
                            p.say("Next pages: the figures in full, and how they were computed",
                                  "다음 쪽: 전체 수치와 계산 방법"));
}

}  // namespace nines::cli
