#include "studies/report/summary/summary.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxSummaryLines = 11;  // excludes the title and per-service lines

std::string describe_runs(const SummaryContext& context) {
  const RunReportData& report = context.report;
  const std::uint64_t runs = report.outcome.summary.runs;
  const Localiser& i18n = context.i18n;
  const std::string plain_runs =
      context.has_one_year_runs()
          ? i18n("{}", "{1}년 시뮬레이션", format_count(runs, "simulated year"),
                 format_integer(runs))
          : i18n("{0} of {1}", "{3} 실행 {2}회", format_count(runs, "run"),
                 format_period(report.campaign.horizon_s), format_integer(runs),
                 i18n.duration(report.campaign.horizon_s));
  return plain_runs + (report.outcome.rare_event_summary
                           ? i18n(" and rare-event sampling", ", 희귀 이벤트 표본 추출")
                           : "");
}

SummaryLine next_command_suggestion_line(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const std::string file = shell_quote_path(context.options.topology_path);
  const bool has_spof = std::ranges::any_of(context.top_level_services,
                                            [](const auto* s) { return !spof_names(*s).empty(); });
  const std::string text = has_spof ? i18n("`nines spof {}` tells where to add redundancy",
                                           "`nines spof {}`: 먼저 이중화할 곳", file)
                                    : i18n("`nines sources {}` ranks the inputs by their effect",
                                           "`nines sources {}`: 영향이 큰 입력값", file);
  return {i18n("Next", "다음"), text};
}

/// Fits `lines` in `max_lines`: drops optional ones, then joins the shortest same-label neighbours.
void shorten_summary(SummaryLines& lines, std::size_t max_lines) {
  for (std::size_t i = lines.size(); i-- > 0 && lines.size() > max_lines;) {
    if (lines[i].is_optional) lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(i));
  }
  while (lines.size() > max_lines) {
    std::size_t best = 0;
    const auto width = [&](std::size_t i) {
      return character_count(lines[i - 1].text) + character_count(lines[i].text);
    };
    for (std::size_t i = 1; i < lines.size(); ++i) {
      if (lines[i].label == lines[i - 1].label && (best == 0 || width(i) < width(best))) best = i;
    }
    if (best == 0) return;
    lines[best - 1].text += ". " + lines[best].text;
    lines[best - 1].is_downtime_caveat =
        lines[best - 1].is_downtime_caveat || lines[best].is_downtime_caveat;
    lines[best - 1].tone = std::max(lines[best - 1].tone, lines[best].tone);
    lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(best));
  }
}

}  // namespace

const ServiceUncertainty* SummaryContext::input_uncertainty_of(
    const ServiceEstimates& service) const {
  if (report.input_uncertainty == nullptr) return nullptr;
  const std::vector<ServiceUncertainty>& all = report.input_uncertainty->services;
  const auto at = std::ranges::find(all, service.name, &ServiceUncertainty::service);
  return at != all.end() && at->unavailability.mean > 0 ? &*at : nullptr;
}

SummaryContext make_summary_context(const RunReportData& report, const SummaryOptions& options) {
  SummaryContext context{
      report, options, Localiser(options.language),
      scale_to_period(report.estimates, report.estimates.rate_basis.period_years())};
  for (const ServiceEstimates& s : context.estimates.services) {
    if (!s.parent_service_index) context.top_level_services.push_back(&s);
  }
  std::ranges::stable_sort(context.top_level_services, std::greater<>(),
                           [](const auto* s) { return s->unavailability.value; });
  return context;
}

RunSummaryText make_summary(const RunReportData& report, const SummaryOptions& options) {
  const SummaryContext context = make_summary_context(report, options);
  RunSummaryText summary{
      report.topology.name +
          (options.what_if_flags_text.empty() ? "" : " " + options.what_if_flags_text),
      describe_modelled_events(context),
      describe_runs(context),
      {}};
  SummaryLines& lines = summary.lines;
  if (context.top_level_services.empty()) {
    lines = {{context.i18n("Warning", "경고"),
              context.i18n("No run was finished", "끝난 실행이 없습니다"), SummaryTone::bad}};
    return summary;
  }
  const bool is_single_service = context.top_level_services.size() == 1;
  const SummaryLines service_lines =
      is_single_service ? single_service_lines(context) : per_service_lines(context);
  SummaryLines warnings = warning_lines(context);
  for (SummaryLine& line : warnings) line.is_downtime_caveat = true;
  for (const SummaryLines& section : {verdict_lines(context),
                                      service_lines,
                                      data_loss_and_cost_lines(context),
                                      warnings,
                                      unmodelled_risk_lines(context),
                                      input_quality_lines(context),
                                      {next_command_suggestion_line(context)}}) {
    append(lines, section);
  }
  summary.details_hint = context.i18n("; --details prints all", "; --details: 전체 결과");
  shorten_summary(lines, kMaxSummaryLines + (is_single_service ? 0 : service_lines.size()));
  return summary;
}

std::string summary_text(const RunSummaryText& summary, const AnsiStyle& style) {
  std::size_t width = 10;
  for (const SummaryLine& line : summary.lines) width = std::max(width, display_width(line.label));
  std::string out =
      fmt::format("{}: {} {}\n", style.bold(summary.topology_name), summary.modelled_events_text,
                  style.faint("(" + summary.run_count_text + ")"));
  std::string previous_label;
  for (const auto& [label, text, tone, is_optional, is_caveat] : summary.lines) {
    const std::string shown_label = std::exchange(previous_label, label) == label ? "" : label;
    out += (shown_label.empty() ? "" : style.bold(shown_label)) +
           std::string(width + 2 - display_width(shown_label), ' ');
    out += tone == SummaryTone::good      ? style.good(text)
           : tone == SummaryTone::warning ? style.warning(text)
           : tone == SummaryTone::bad     ? style.bad(text)
                                          : text;
    out += "\n";
  }
  return out.insert(out.size() - 1, summary.details_hint);
}

}  // namespace nines::report
