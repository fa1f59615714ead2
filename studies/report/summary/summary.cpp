#include "studies/report/summary/summary.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kSummaryWidth = 100;
constexpr std::ptrdiff_t kMaxSummaryRows = 18;

std::string describe_runs(const SummaryContext& context) {
  const RunReportData& report = context.report;
  const std::uint64_t runs = report.outcome.summary.runs;
  const Localiser& i18n = context.i18n;
  const std::string plain_runs =
      context.report.has_one_year_runs()
          ? i18n.in_context("simulated years")("{}", format_count(runs, "simulated year"),
                                               format_integer(runs))
          : i18n.in_context("runs")("{0} of {1}", format_count(runs, "run"),
                                    format_period(report.campaign.horizon_s), format_integer(runs),
                                    i18n.duration(report.campaign.horizon_s));
  return plain_runs + period_reason_text(context) +
         (report.outcome.rare_event_summary ? i18n(" plus rare-event sampling") : "");
}

SummaryLines next_command_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const std::string label = i18n("Next");
  if (context.is_import()) {
    return {
        {label, i18n("`nines review {}` ranks what to change", context.options.import_arguments)},
        {label, i18n("`nines import` writes the topology")}};
  }
  const std::string file = shell_quote_path(context.options.topology_path);
  const bool has_spof = std::ranges::any_of(context.top_level_services,
                                            [](const auto* s) { return !spof_names(*s).empty(); });
  const std::string text = has_spof ? i18n("`nines spof {}` lists the weak points", file)
                                    : i18n("`nines sources {}` ranks the inputs", file);
  return {{.label = label, .text = text, .place = TerminalPlace::details}};
}

SummaryLines incident_table(const SummaryContext& context) {
  constexpr std::size_t kMaxIncidents = 4;
  constexpr std::size_t kMinLabelWidth = 24;
  const std::vector<NotableIncident> rows =
      notable_incidents(context.i18n, context.estimates, kMaxIncidents);
  const auto loses_data = [](const NotableIncident& row) {
    return row.incident->permanent_share > 0 || row.incident->recovery_point_s.bad > 0;
  };
  // Without repairs, an outage has no length and an incident no yearly frequency.
  if (std::ranges::all_of(context.top_level_services,
                          [](const auto* s) { return leads_with_reliability(*s); })
          ? std::ranges::none_of(rows, loses_data)
          : rows.empty())
    return {};
  std::vector<IncidentCells> cells{incident_headings(context.i18n)};
  for (const NotableIncident& row : rows) cells.push_back(row.cells);
  std::size_t label_width = kSummaryWidth;
  for (std::size_t column = 1; column < IncidentCells().size(); ++column) {
    const auto width = [&](const IncidentCells& row) { return display_width(row[column]) + 2; };
    label_width -= width(std::ranges::max(cells, {}, width));
  }
  for (IncidentCells& row : cells)
    row.front() = truncate_text(row.front(), std::max(label_width, kMinLabelWidth));
  SummaryLines lines;
  for (std::string& text : aligned_incident_lines(cells))
    lines.push_back({.label = {}, .text = std::move(text), .is_table_row = true});
  lines.front().starts_section = true;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    lines[i + 1].tone = rows[i].misses_objective ? Tone::bad : Tone::plain;
    constexpr std::array<int, kMaxIncidents> kDispensability{0, 1, 3, 6};
    lines[i + 1].dispensability = kDispensability.at(rows[i].priority);
  }
  return lines;
}

/// Explains the table of incidents, if a partial outage may be among those that it calls down.
SummaryLines lasting_outage_lines(const SummaryContext& context) {
  const auto lasts = [](const Incident& row) {
    return row.outage_s.bad > kLastingOutage_s && row.outages_per_year < 0.5 * row.per_year.value;
  };
  if (std::ranges::none_of(context.top_level_services, [&](const ServiceEstimates* s) {
        return partial_share_of(*s) > 0.01 && s->incidents &&
               std::ranges::any_of(s->incidents->rows, lasts);
      }))
    return {};
  return {{.label = context.i18n("Note"),
           .text = lasting_outage_text(context.i18n),
           .dispensability = 2}};
}

std::size_t label_width_of(const SummaryLines& lines) {
  std::size_t width = 12;
  for (const SummaryLine& line : lines) width = std::max(width, display_width(line.label));
  return width;
}

/// Names as many of the risks that are particular to this topology as fit on one line.
SummaryLine standing_caveats_line(const SummaryContext& context, std::size_t label_width) {
  const Localiser& i18n = context.i18n;
  std::vector<std::string> risks = particular_unmodelled_risks(context);
  if (context.report.input_uncertainty == nullptr) risks.push_back(i18n("input uncertainty"));
  if (risks.empty()) return {i18n("More"), i18n("see --details")};
  std::string text;
  for (std::size_t count = risks.size(); count > 0; --count) {
    text = join(first_n(risks, count), ", ");
    if (count < risks.size()) text = i18n("{} and {} more", text, risks.size() - count);
    text += "; " + i18n("see --details");
    if (label_width + 2 + display_width(text) <= kSummaryWidth) break;
  }
  return {i18n("Not modelled"), text};
}

/// Removes a line, but not the start of its section.
void erase_line(SummaryLines& lines, SummaryLines::iterator line) {
  if (line->starts_section && line + 1 != lines.end()) line[1].starts_section = true;
  lines.erase(line);
}

void append_section(SummaryLines& lines, const std::vector<SummaryLines>& parts) {
  const std::size_t first = lines.size();
  for (const SummaryLines& part : parts) append(lines, part);
  if (lines.size() > first) lines[first].starts_section = true;
}

/// Omits a line that `--details` also shows, or a blank line. Returns false if nothing is left.
bool shorten(SummaryLines& lines) {
  constexpr int kDispensabilityOfBlankLine = 3;
  const auto least_needed = std::ranges::max_element(lines, {}, &SummaryLine::dispensability);
  const auto after_blank =
      std::ranges::find(lines.rbegin(), lines.rend(), true, &SummaryLine::starts_section);
  // The blank lines around the table, and after the title, go last.
  const bool is_spare_blank = std::ranges::count(lines, true, &SummaryLine::starts_section) > 3;
  if (least_needed->dispensability > (is_spare_blank ? kDispensabilityOfBlankLine : 0)) {
    erase_line(lines, least_needed);
    return true;
  }
  return after_blank != lines.rend() && std::exchange(after_blank->starts_section, false);
}

std::string with_tone(const AnsiStyle& style, Tone tone, const std::string& text) {
  return tone == Tone::good      ? style.good(text)
         : tone == Tone::warning ? style.warning(text)
         : tone == Tone::bad     ? style.bad(text)
                                 : text;
}

}  // namespace

const ServiceUncertainty* SummaryContext::input_uncertainty_of(
    const ServiceEstimates& service) const {
  if (report.input_uncertainty == nullptr) return nullptr;
  const std::vector<ServiceUncertainty>& all = report.input_uncertainty->services;
  const auto at = std::ranges::find(all, service.name, &ServiceUncertainty::service);
  if (at == all.end()) return nullptr;
  return at->unavailability.mean > 0 ? &*at : nullptr;
}

std::vector<const TopologyGroup*> groups_of_service(const Topology& topology,
                                                    const std::string& service) {
  std::vector<const TopologyGroup*> groups;
  const auto match = std::ranges::find(topology.services, service, &TopologyService::name);
  if (match == topology.services.end()) return groups;
  std::vector<std::size_t> indices = match->groups();
  std::vector<bool> is_listed(topology.groups.size(), false);
  for (std::size_t i = 0; i < indices.size(); ++i) {
    if (is_listed[indices[i]]) continue;
    is_listed[indices[i]] = true;
    groups.push_back(&topology.groups[indices[i]]);
    for (const ComponentOrGroupRef member : groups.back()->members) {
      if (member.is_group) indices.push_back(member.index);
    }
  }
  return groups;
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

LabelledLines to_labelled_lines(const SummaryLines& lines) {
  LabelledLines out;
  for (const SummaryLine& line : lines) out.push_back({line.label, {line.text, line.tone}});
  return out;
}

SummaryLines import_summary_lines(const ImportSummary& summary, Language language) {
  constexpr std::size_t kMaxNotReadItems = 12;
  const Localiser i18n(language);
  SummaryLines lines;
  if (!summary.read.empty()) lines.push_back({i18n("Read"), i18n(summary.read)});
  for (const Message& assumption : summary.assumed)
    lines.push_back({i18n("Assumed"), i18n(assumption)});
  std::vector<std::string> items;
  for (const Message& item : first_n(summary.not_read, kMaxNotReadItems))
    items.push_back(i18n(item));
  if (summary.not_read.size() > items.size())
    items.push_back(i18n("and {} more", summary.not_read.size() - items.size()));
  if (!items.empty()) lines.push_back({i18n("Not read"), join(items, "; ")});
  return lines;
}

RunSummaryText make_summary(const RunReportData& report, const SummaryOptions& options) {
  const SummaryContext context = make_summary_context(report, options);
  RunSummaryText summary{
      report.topology.name +
          (options.what_if_flags_text.empty() ? "" : " " + options.what_if_flags_text),
      describe_modelled_events(context),
      describe_runs(context),
      {}};
  summary.is_of_import = context.is_import();
  SummaryLines& lines = summary.lines;
  if (context.top_level_services.empty()) {
    lines = {{context.i18n("Warning"), context.i18n("No run finished"), Tone::bad}};
    return summary;
  }
  SummaryLines assumed = assumed_lines(context);
  if (options.import_summary) {
    SummaryLines imported = import_summary_lines(*options.import_summary, options.language);
    const bool ends_with_not_read = !options.import_summary->not_read.empty();
    imported.insert(imported.end() - (ends_with_not_read ? 1 : 0), assumed.begin(), assumed.end());
    assumed.clear();
    append_section(lines, {imported});
  }
  const bool is_single_service = context.top_level_services.size() == 1;
  SummaryLines warnings = warning_lines(context);
  for (SummaryLine& line : warnings) line.is_downtime_caveat = true;
  append_section(lines,
                 {is_single_service ? single_service_lines(context) : per_service_lines(context),
                  exact_solution_lines(context)});
  summary.incident_table_position = lines.size();
  append_section(lines, {lasting_outage_lines(context), assumed, verdict_lines(context)});
  SummaryLines standing = unmodelled_risk_lines(context);
  append(standing, input_quality_lines(context));
  // An import rests on defaults, which its reader has not chosen.
  for (SummaryLine& line : standing)
    line.place = context.is_import() ? TerminalPlace::summary : TerminalPlace::details;
  append_section(lines, {warnings, standing,
                         context.is_for_terminal() ? next_command_lines(context) : SummaryLines{}});
  if (!context.is_for_terminal()) return summary;
  summary.incident_table = incident_table(context);
  if (context.is_import()) {
    lines.back().text += context.i18n("; --details shows more");
  } else {
    summary.last_line = standing_caveats_line(context, label_width_of(lines));
  }
  return summary;
}

std::string summary_lines_text(const SummaryLines& lines, const AnsiStyle& style) {
  const std::string indent(label_width_of(lines) + 2, ' ');
  std::string out;
  std::string previous_label;
  for (const SummaryLine& line : lines) {
    if (line.starts_section) out += "\n";
    if (line.is_table_row) {
      const bool is_heading = &line == lines.data() || !(&line - 1)->is_table_row;
      out += (is_heading ? style.bold(line.text) : with_tone(style, line.tone, line.text)) + "\n";
      continue;
    }
    const bool is_new_label = std::exchange(previous_label, line.label) != line.label;
    std::string margin = is_new_label ? pad_right(style.bold(line.label), indent.size()) : indent;
    // Continuation lines are indented further, to tell them from the next item with this label.
    std::istringstream rows(wrap_text(line.text, kSummaryWidth - indent.size(), "  "));
    for (std::string row; std::getline(rows, row);)
      out += std::exchange(margin, indent) + with_tone(style, line.tone, row) + "\n";
  }
  return out;
}

std::string summary_text(const RunSummaryText& summary, const AnsiStyle& style) {
  const std::string title =
      wrap_text(fmt::format("{}: {}, {}", style.bold(summary.topology_name), summary.run_count_text,
                            summary.modelled_events_text),
                kSummaryWidth, "  ");
  SummaryLines lines = summary.lines;
  lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(summary.incident_table_position),
               summary.incident_table.begin(), summary.incident_table.end());
  if (!summary.last_line.text.empty()) lines.push_back(summary.last_line);
  for (auto i = std::ssize(lines) - 1; i >= 0; --i) {
    if (lines.begin()[i].place != TerminalPlace::summary) erase_line(lines, lines.begin() + i);
  }
  while (true) {
    std::string text = title + "\n" + summary_lines_text(lines, style);
    if (summary.is_of_import || std::ranges::count(text, '\n') <= kMaxSummaryRows ||
        !shorten(lines))
      return text;
  }
}

std::string summary_details_text(const RunSummaryText& summary, const AnsiStyle& style) {
  SummaryLines lines = summary.lines;
  std::erase_if(lines, [](const SummaryLine& line) {
    return line.place != TerminalPlace::details && !line.is_also_in_details;
  });
  for (SummaryLine& line : lines) line.starts_section = &line == lines.data();
  return summary_lines_text(lines, style);
}

}  // namespace nines::report
