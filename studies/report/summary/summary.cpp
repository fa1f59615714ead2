#include "studies/report/summary/summary.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "engine/base/lists.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::report {
namespace {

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

bool omits_negligible_downtime(const SummaryContext& context) {
  return context.is_brief() &&
         is_availability_above_nine_nines(*context.top_level_services.front());
}

/// Returns nothing for several services, whose table names the main cause of each.
Block causes_block(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  if (context.top_level_services.size() > 1 || omits_negligible_downtime(context)) return {};
  const std::vector<LabelledDowntimeCause> causes =
      notable_causes(context, *context.top_level_services.front());
  if (causes.size() == 1 && causes.front().share.value >= 0.995) {
    return LabelledLines{{i18n("Cause"), i18n("{} ({})", causes.front().label,
                                              i18n.rounded_percent(causes.front().share.value))}};
  }
  Table table{
      {{i18n("Cause"), Table::Align::left},
       {context.with_per_year_or_run_suffix(i18n("Downtime"))},
       {leads_with_reliability(*context.top_level_services.front()) ? i18n("Share of downtime")
                                                                    : i18n("Share")}}};
  for (const auto& [label, share, downtime, example] : causes)
    table.rows.push_back({{label, downtime, i18n.rounded_percent(share.value)}, share.value});
  return table;
}

Section worst_day_section(const SummaryContext& context) {
  constexpr std::size_t kMaxIncidents = 3;
  std::vector<NotableIncident> rows =
      notable_incidents(context.i18n, context.estimates, kMaxIncidents);
  const auto loses_data = [](const NotableIncident& row) {
    return row.incident->permanent_share > 0 || row.incident->recovery_point_s.bad > 0;
  };
  if (omits_negligible_downtime(context))
    std::erase_if(rows, [&](const auto& row) { return !loses_data(row) && !row.misses_objective; });
  // Without repairs, an outage has no length and an incident no yearly frequency.
  if (std::ranges::all_of(context.top_level_services,
                          [](const auto* s) { return leads_with_reliability(*s); }) &&
      std::ranges::none_of(rows, loses_data))
    return {};
  std::vector<IncidentCells> cells;
  for (const NotableIncident& row : rows) cells.push_back(row.cells);
  Table table = incident_table(context.i18n, cells);
  table.columns.front().title =
      rows.size() > 1 ? context.i18n("Worst incidents") : context.i18n("Worst incident");
  for (const auto& [row, incident] : std::views::zip(table.rows, rows))
    row.cells.front().tone = incident.misses_objective ? Tone::bad : Tone::plain;
  return Section().add(table);
}

LabelledLines next_step_lines(const SummaryContext& context) {
  if (!context.is_for_terminal()) return {};
  const Localiser& i18n = context.i18n;
  const auto step = [&](const std::string& purpose, const char* command, const std::string& flags) {
    return LabelledLines{
        {i18n("Next"),
         purpose,
         {{fmt::format("nines {} {}{}", command, context.options.input_arguments, flags)}}}};
  };
  const std::string& horizon = context.options.horizon_argument;
  const auto with_horizon = [&](const char* flag) { return horizon.empty() ? "" : flag + horizon; };
  const std::string start = context.report.campaign.steady_state ? " --steady-state" : "";
  const std::string period = with_horizon(" --horizon ") + start;
  const ServiceEstimates& worst = *context.top_level_services.front();
  if (leads_with_reliability(worst))
    return step(i18n("rank the weak points:"), "spof", with_horizon(" --at "));
  const Assessment& assessment = context.report.estimates;
  const bool is_met = verdict_of(assessment) == Verdict::met;
  if (is_met && (cannot_go_down(worst) || is_availability_above_nine_nines(worst))) {
    return context.is_brief()
               ? step(i18n("see what the model leaves out:"), "run", period + " --details")
               : LabelledLines{};
  }
  if (is_met && !verdicts_of(assessment).empty() && !context.is_import() && horizon.empty()) {
    return step(i18n("before you rely on it, see which inputs the result depends on most:"),
                "sources", start);
  }
  LabelledLines lines = step(is_met ? i18n("see how much downtime each change would save:")
                                    : i18n("look for a change that meets the objectives:"),
                             "review", period);
  if (context.is_import()) return lines;
  if (!context.is_brief()) append(lines, to_labelled_lines(acceptance_lines(i18n, assessment)));
  if (!context.is_brief() && verdicts_of(assessment).empty()) {
    lines.push_back(
        {i18n("Objectives"),
         i18n("none; to set an SLO, add `objectives: {availability: 99.9 %}` to the file")});
  }
  return lines;
}

void use_exact_figures(const ExactService& exact, double horizon_s, double period_years,
                       ServiceEstimates& s) {
  const auto exactly = [](double value) { return Estimate{value, value, value}; };
  const auto& horizon = exact.horizon;
  const double unavailability = horizon ? horizon->unavailability : exact.unavailability;
  const double outages_per_s =
      horizon ? horizon->expected_outages / horizon_s : exact.outages_per_s;
  // The share of the partial outages stays as simulated.
  if (s.full_outage_per_year_s && s.unavailability.value > 0) {
    s.full_outage_per_year_s =
        scaled(*s.full_outage_per_year_s, unavailability / s.unavailability.value);
  }
  s.no_downtime_seen = false;
  s.unavailability = exactly(unavailability);
  s.downtime_per_year_s = exactly(unavailability * period_years * kYear_s);
  s.outages_per_year = exactly(outages_per_s * period_years * kYear_s);
  if (horizon) s.no_outage_probability = exactly(horizon->no_outage_probability);
}

/// Explains the table of incidents, if a partial outage may be among those that it calls down.
SummaryLines lasting_outage_lines(const SummaryContext& context) {
  const auto lasts = [](const Incident& row) {
    return row.outage_s.bad > kLastingOutage_s && row.outages_per_year < 0.5 * row.per_year.value;
  };
  if (context.is_brief() ||
      std::ranges::none_of(context.top_level_services, [&](const ServiceEstimates* s) {
        return partial_share_of(*s) > 0.01 && s->incidents &&
               std::ranges::any_of(s->incidents->rows, lasts);
      }))
    return {};
  return {{context.i18n("Note"), lasting_outage_text(context.i18n)}};
}

}  // namespace

const ExactService* SummaryContext::exact_of(const ServiceEstimates& service) const {
  if (!report.estimates.quick_solution) return nullptr;
  const std::vector<ExactService>& all = report.estimates.quick_solution->services;
  const auto exact = std::ranges::find(all, service.name, &ExactService::name);
  if (exact == all.end()) return nullptr;
  const double lost = exact->horizon ? exact->horizon->unavailability : exact->unavailability;
  return lost > 0 ? &*exact : nullptr;
}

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
  for (ServiceEstimates& s : context.estimates.services) {
    if (const ExactService* const exact = context.exact_of(s)) {
      use_exact_figures(*exact, report.campaign.horizon_s,
                        report.estimates.rate_basis.period_years(), s);
    }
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
  const std::string flags =
      options.what_if_flags_text.empty() ? "" : " " + options.what_if_flags_text;
  RunSummaryText summary{.run_count_text = describe_runs(context),
                         .is_of_import = context.is_import()};
  Page& page = summary.page =
      Page(options.language, report.topology.name + flags,
           summary.run_count_text + ", " + describe_modelled_events(context));
  if (context.top_level_services.empty()) {
    page.add(Text(context.i18n("No run finished"), Tone::bad));
    return summary;
  }
  page.add(to_labelled_lines(verdict_lines(context)));
  // An assumption can change the figures many times over, so it stands beside them.
  const SummaryLines assumed = assumed_lines(context);
  SummaryLines figures = figure_lines(context);
  append(figures, assumed);
  page.add(services_table(context)).add(to_labelled_lines(figures));
  page.add(causes_block(context)).add(worst_day_section(context));

  const SummaryLines warnings = warning_lines(context);
  summary.downtime_caveats = downtime_limit_lines(context);
  append(summary.downtime_caveats, warnings);
  append(summary.downtime_caveats, assumed);
  SummaryLines caveats = lasting_outage_lines(context);
  append(caveats, options.history);
  append(caveats, warnings);
  if (options.import_summary)
    append(caveats, import_summary_lines(*options.import_summary, options.language));
  append(caveats, unmodelled_risk_lines(context));
  // An import rests on defaults, which its reader has not chosen.
  if (!context.is_brief() || context.is_import()) append(caveats, input_quality_lines(context));
  page.add(to_labelled_lines(caveats)).add(next_step_lines(context));
  return summary;
}

std::string summary_lines_text(const SummaryLines& lines, const AnsiStyle& style) {
  Page page(Language::english);
  page.add(to_labelled_lines(lines));
  return page_text(page, style);
}

}  // namespace nines::report
