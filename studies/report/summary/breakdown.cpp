#include "studies/report/summary/breakdown.hpp"

#include <algorithm>
#include <utility>

#include "studies/report/format/cause_phrases.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report {
namespace {

/// Merges the smallest causes into a single row. `causes` must be sorted, largest first.
std::vector<LabelledDowntimeCause> merge_minor_causes(const Localiser& i18n,
                                                      std::vector<LabelledDowntimeCause> causes,
                                                      std::size_t max_rows) {
  std::erase_if(causes, [](const auto& cause) { return !(cause.share.value > 0); });
  const auto major_count = static_cast<std::size_t>(std::ranges::count_if(
      causes, [](const auto& cause) { return heat_level_of_share(cause.share.value) > 0; }));
  const std::size_t kept = std::min(std::max<std::size_t>(1, major_count), max_rows - 1);
  if (causes.size() <= kept + 1) return causes;
  LabelledDowntimeCause rest{i18n("{} other causes", format_integer(causes.size() - kept)),
                             {0.0, 0.0, 0.0}};
  for (std::size_t i = kept; i < causes.size(); ++i) add_share_to_sum(rest.share, causes[i].share);
  causes.resize(kept);
  causes.push_back(std::move(rest));
  return causes;
}

}  // namespace

DowntimeBreakdown downtime_breakdown(const RunReportData& report, Language language,
                                     std::size_t service, Breakdown kind, std::size_t max_rows) {
  const SummaryOptions options{language};
  const SummaryContext context = make_summary_context(report, options);
  const Localiser& i18n = context.i18n;
  const ServiceEstimates& s = context.estimates.services.at(service);
  DowntimeBreakdown breakdown;
  switch (kind) {
    case Breakdown::causes:
      breakdown = {i18n("Causes of downtime"), i18n("share of the downtime"),
                   downtime_causes(context, s)};
      break;
    case Breakdown::trigger:
      breakdown = {i18n("Downtime by trigger"), i18n("the event that caused each part of it"),
                   downtime_by_trigger(context, s)};
      break;
    case Breakdown::category:
      breakdown = {i18n("Downtime by category"), i18n("the kind of event that caused it"),
                   downtime_by_category(context, s)};
      break;
    case Breakdown::incident_phase:
      breakdown = {
          i18n("Downtime by incident phase"), i18n("from failure to completed repair"), {}};
      for (const IncidentPhaseShare& phase : s.downtime_by_crew_phase)
        breakdown.shares.push_back({incident_phase_text(i18n, phase.phase), phase.share});
      add_downtimes(i18n, s, breakdown.shares);
      return breakdown;
  }
  breakdown.shares = merge_minor_causes(i18n, std::move(breakdown.shares), max_rows);
  add_downtimes(i18n, s, breakdown.shares);
  return breakdown;
}

}  // namespace nines::report
