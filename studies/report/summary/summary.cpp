#include "studies/report/summary/summary.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/report/summary/teller.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostLines = 11;  // below the head, without those of single services

std::string runs_of(const Teller& teller) {
  const Report& report = teller.report;
  const std::uint64_t runs = report.outcome.summary.runs;
  const Wording& say = teller.say;
  const std::string plain =
      teller.is_yearly()
          ? say("{}", "{1}년 시뮬레이션", counted(runs, "simulated year"), grouped(runs))
          : say("{0} of {1}", "{3} 실행 {2}회", counted(runs, "run"),
                span(report.campaign.horizon_s), grouped(runs),
                say.time(report.campaign.horizon_s));
  return plain + (report.outcome.branches
                      ? say(" and rare-event sampling", ", 희귀 이벤트 표본 추출")
                      : "");
}

SummaryLine next_line(const Teller& teller) {
  const Wording& say = teller.say;
  const std::string file = shell_path(teller.options.file);
  const bool has_single_point = std::ranges::any_of(
      teller.services, [](const auto* s) { return !single_points_of(*s).empty(); });
  const std::string text = has_single_point
                               ? say("`nines spof {}` tells where to add redundancy",
                                     "`nines spof {}`: 먼저 이중화할 곳", file)
                               : say("`nines sources {}` ranks the inputs by their effect",
                                     "`nines sources {}`: 영향이 큰 입력값", file);
  return {say("Next", "다음"), text};
}

/// Extras go first; then the shortest two lines of one label become one, again and again.
void shorten(SummaryLines& lines, std::size_t most) {
  for (std::size_t i = lines.size(); i-- > 0 && lines.size() > most;) {
    if (lines[i].is_extra) lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(i));
  }
  while (lines.size() > most) {
    std::size_t best = 0;
    const auto width = [&](std::size_t i) {
      return columns(lines[i - 1].text) + columns(lines[i].text);
    };
    for (std::size_t i = 1; i < lines.size(); ++i) {
      if (lines[i].label == lines[i - 1].label && (best == 0 || width(i) < width(best))) best = i;
    }
    if (best == 0) return;
    lines[best - 1].text += ". " + lines[best].text;
    lines[best - 1].is_urgent = lines[best - 1].is_urgent || lines[best].is_urgent;
    lines[best - 1].tone = std::max(lines[best - 1].tone, lines[best].tone);
    lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(best));
  }
}

/// A Korean syllable takes two columns of a terminal.
std::size_t width_of(const std::string& text) {
  const auto begins_syllable = [](unsigned char c) { return c >= 0xEA && c <= 0xED; };
  return columns(text) + static_cast<std::size_t>(std::ranges::count_if(text, begins_syllable));
}

}  // namespace

const ServiceDoubt* Teller::doubt_of(const ServiceEstimates& service) const {
  if (report.doubt == nullptr) return nullptr;
  const std::vector<ServiceDoubt>& all = report.doubt->services;
  const auto at = std::ranges::find(all, service.name, &ServiceDoubt::service);
  return at != all.end() && at->unavailability.mean > 0 ? &*at : nullptr;
}

Teller teller_of(const Report& report, const SummaryOptions& options) {
  Teller teller{report, options, Wording(options.language),
                of_years(report.estimates, report.estimates.per.years())};
  for (const ServiceEstimates& s : teller.estimates.services) {
    if (!s.part_of) teller.services.push_back(&s);
  }
  std::ranges::stable_sort(teller.services, std::greater<>(),
                           [](const auto* s) { return s->unavailability.value; });
  return teller;
}

RunSummary summary_of(const Report& report, const SummaryOptions& options) {
  const Teller teller = teller_of(report, options);
  RunSummary summary{report.topology.name + (options.changes.empty() ? "" : " " + options.changes),
                     scope_of(teller),
                     runs_of(teller),
                     {}};
  SummaryLines& lines = summary.lines;
  if (teller.services.empty()) {
    lines = {{teller.say("Warning", "경고"),
              teller.say("No run was finished", "끝난 실행이 없습니다"), Tone::bad}};
    return summary;
  }
  const bool is_one = teller.services.size() == 1;
  const SummaryLines of_services = is_one ? of_the_service(teller) : of_each_service(teller);
  SummaryLines warnings = warning_lines(teller);
  for (SummaryLine& line : warnings) line.is_urgent = true;
  for (const SummaryLines& more : {verdict_lines(teller),
                                   of_services,
                                   losses_and_costs(teller),
                                   warnings,
                                   left_out_lines(teller),
                                   input_lines(teller),
                                   {next_line(teller)}}) {
    append(lines, more);
  }
  summary.in_terminal = teller.say("; --details prints all", "; --details: 전체 결과");
  shorten(lines, kMostLines + (is_one ? 0 : of_services.size()));
  return summary;
}

std::string summary_text(const RunSummary& summary, const Paint& paint) {
  std::size_t width = 10;
  for (const SummaryLine& line : summary.lines) width = std::max(width, width_of(line.label));
  std::string out = fmt::format("{}: {} {}\n", paint.bold(summary.name), summary.scope,
                                paint.faint("(" + summary.runs + ")"));
  std::string last;
  for (const auto& [label, text, tone, is_extra, is_urgent] : summary.lines) {
    const std::string shown = std::exchange(last, label) == label ? "" : label;
    out += (shown.empty() ? "" : paint.bold(shown)) + std::string(width + 2 - width_of(shown), ' ');
    out += tone == Tone::good   ? paint.good(text)
           : tone == Tone::warm ? paint.warm(text)
           : tone == Tone::bad  ? paint.bad(text)
                                : text;
    out += "\n";
  }
  return out.insert(out.size() - 1, summary.in_terminal);
}

}  // namespace nines::cli
