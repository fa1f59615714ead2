#include "studies/report/summary/incident_text.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "engine/base/stable_sort.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/similar_components.hpp"

namespace nines::report {
namespace {

constexpr double kMaxDurabilityNines = 15.0;
// A bad value is mentioned only if it exceeds the typical one by this factor.
constexpr double kNotableBadRatio = 1.2;

std::string incident_event_label(const Localiser& i18n, const IncidentEvent& event) {
  const std::string times = event.count > 1 ? fmt::format("{} × ", event.count) : "";
  if (event.components.empty())
    return times + format_outage_cause({event.cause}, [&](const char* term) { return i18n(term); });
  std::map<std::string, std::vector<std::string>> by_pattern;
  for (const std::string& name : event.components)
    by_pattern[replace_numbers_with_wildcard(name)].push_back(name);
  std::vector<std::string> names;
  names.reserve(by_pattern.size());
  for (const auto& [pattern, members] : by_pattern)
    names.push_back(strip_failure_domain_prefix(members.size() > 1 ? pattern : members.front()));
  return times + join(first_n(names, 2), "/") + (names.size() > 2 ? "/… " : " ") +
         failure_mode_word(i18n, event.cause.detail);
}

std::string incident_time_text(const Localiser& i18n, double time_s) {
  return std::isinf(time_s) ? i18n("an unknown time")
         : time_s > 0       ? i18n.rough_duration(time_s)
                            : "0";
}

std::string typical_and_bad_text(const Localiser& i18n, const TypicalAndBad& time_s) {
  const std::string typical = incident_time_text(i18n, time_s.typical);
  return time_s.bad > kNotableBadRatio * time_s.typical
             ? fmt::format("{} ({})", typical, incident_time_text(i18n, time_s.bad))
             : typical;
}

std::string incident_loss_text(const Localiser& i18n, const Incident& row) {
  if (row.permanent_share > 1.0 - kToleratedMissShare) return i18n("all, for good");
  if (row.permanent_share > kToleratedMissShare)
    return i18n("all, in {} of cases", i18n.rounded_percent(row.permanent_share));
  if (row.recovery_point_s.bad > 0)
    return i18n("{} of writes", typical_and_bad_text(i18n, row.recovery_point_s));
  return row.lost_writes_per_year > 0 || row.permanent_losses_per_year > 0 ? i18n("seldom")
                                                                           : i18n("none");
}

}  // namespace

std::string incident_label(const Localiser& i18n, const Incident& incident) {
  const std::string events = join(incident.events, " + ", [&](const IncidentEvent& event) {
    return incident_event_label(i18n, event);
  });
  return incident.role == IncidentRole::active    ? i18n("active {}", events)
         : incident.role == IncidentRole::standby ? i18n("standby {}", events)
                                                  : events;
}

std::vector<std::string> incident_table_lines(const Localiser& i18n,
                                              const std::vector<Incident>& rows) {
  std::vector<std::array<std::string, 4>> cells{
      {i18n("If"), i18n("How often"), i18n("Down for (1 in 10)"), i18n("Data lost")}};
  for (const Incident& row : rows) {
    const bool is_seldom_down = row.outage_s.bad == 0 && row.downtime_per_year_s > 0;
    cells.push_back({incident_label(i18n, row), frequency_text(i18n, {}, row.per_year.value),
                     is_seldom_down ? i18n("seldom") : typical_and_bad_text(i18n, row.outage_s),
                     incident_loss_text(i18n, row)});
  }
  std::vector<std::string> lines(cells.size());
  for (std::size_t column = 0, width = 0; column < cells.front().size(); ++column) {
    for (std::size_t i = 0; i < lines.size(); ++i)
      lines[i] = pad_right(lines[i], width) + cells[i][column];
    for (const std::string& line : lines) width = std::max(width, display_width(line) + 2);
  }
  return lines;
}

std::string event_verdict_text(const Localiser& i18n, const ObjectiveEstimate& objective) {
  const auto& [status, worst] = *objective.event_verdict;
  if (status == EventVerdict::Status::met) return i18n("met on every single event");
  if (!worst) return i18n("NOT SHOWN for single events: too few were simulated");
  const Estimate& share = worst->miss_shares.at(objective.kind);
  const std::string event = incident_label(i18n, *worst);
  std::string text;
  if (status == EventVerdict::Status::not_shown) {
    text = i18n("NOT SHOWN on {}: {} to {} of cases miss it, and 10 % may", event,
                i18n.rounded_percent(share.low), i18n.rounded_percent(share.high));
  } else {
    const TypicalAndBad& time_s = objective.is_rpo() ? worst->recovery_point_s : worst->outage_s;
    const std::string time =
        share.value > 0.5 ? incident_time_text(i18n, time_s.typical)
                          : i18n("{} or more in 1 of 10", incident_time_text(i18n, time_s.bad));
    const std::string harm = !objective.is_rpo() ? i18n("down for {}", time)
                             : worst->permanent_share > kToleratedMissShare
                                 ? i18n("all data lost for good")
                                 : i18n("loses the last {}", time);
    text = i18n("MISSED on {} ({} of cases): {}", event, i18n.rounded_percent(share.value), harm);
  }
  if (!objective.is_rpo() && worst->is_decided_by_repair_distribution)
    text += i18n("; the exponential repair time decides this");
  return text;
}

std::string permanent_loss_text(const Localiser& i18n, const ServiceEstimates& service) {
  const Estimate& per_year = *service.permanent_losses_per_year;
  if (per_year.high == 0) return i18n("no modelled event causes it");
  const double nines = durability_nines(per_year.value > 0 ? per_year.value : per_year.high);
  const double shown = std::floor(10.0 * std::min(nines, kMaxDurabilityNines)) / 10.0;
  if (per_year.value == 0)
    return i18n("in no run; probably over {:.1f} nines of durability", shown);
  std::string text = frequency_text(i18n, {}, per_year.value) +
                     (nines > kMaxDurabilityNines ? i18n(", over 15 nines of durability")
                                                  : i18n(", {:.1f} nines of durability", shown));
  std::vector<Incident> rows =
      service.incidents ? service.incidents->rows : std::vector<Incident>();
  sort_stably(rows, std::greater<>(), &Incident::permanent_losses_per_year);
  for (const Incident& row : first_n(rows, 2)) {
    const double share = row.permanent_losses_per_year / per_year.value;
    if (share > 0.01)
      text += fmt::format("; {} {}", i18n.rounded_percent(share), incident_label(i18n, row));
  }
  return text;
}

}  // namespace nines::report
