#include "studies/report/summary/incident_output.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/schema_builders.hpp"
#include "studies/report/summary/fill_output.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/simulation/estimate/objectives.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxIncidentsInDetails = 12;

Json incident_json(const Incident& row) {
  constexpr std::array kRoles{"any", "active", "standby", "bad_release"};
  const auto spread = [](const TypicalAndBad& amount) {
    return Json{{"p50", amount.typical}, {"p90", amount.bad}};
  };
  Json events = Json::array();
  for (const IncidentEvent& event : row.events) {
    events.push_back(
        {{"cause", key_of(event.cause)}, {"components", event.components}, {"count", event.count}});
  }
  Json misses = Json::object();
  for (const auto& [objective, share] : row.miss_shares)
    misses[key_of(objective)] = estimate_json(share);
  Json json = {{"label", incident_label(Localiser(Language::english), row)},
               {"events", events},
               {"role", kRoles.at(static_cast<std::size_t>(row.role))},
               {"frequency", estimate_json(row.per_year)},
               {"outage_s", spread(row.outage_s)},
               {"recovery_point_s", spread(row.recovery_point_s)},
               {"permanent_share", row.permanent_share},
               {"yearly",
                {{"downtime_s", row.downtime_per_year_s},
                 {"outages", row.outages_per_year},
                 {"lost_writes", row.lost_writes_per_year},
                 {"data_losses", row.data_losses_per_year},
                 {"permanent_losses", row.permanent_losses_per_year}}},
               {"miss_shares", misses},
               {"repair_distribution_decides", row.is_decided_by_repair_distribution()},
               {"covered", row.is_covered}};
  for (const auto& [objective, with_means] : row.misses_with_mean_repairs)
    json["miss_shares_with_mean_repairs"][key_of(objective)] = estimate_json(with_means.share);
  if (row.guests_down > 0) json["guests_down"] = row.guests_down;
  return json;
}

}  // namespace

void add_incidents_json(Json& service_json, const ServiceEstimates& service) {
  if (!service.incidents) return;
  service_json["incidents"] = Json::array();
  for (const Incident& row : service.incidents->rows)
    service_json["incidents"].push_back(incident_json(row));
  service_json["other_incidents"] = {
      {"downtime_s", service.incidents->other_downtime_per_year_s},
      {"lost_writes", service.incidents->other_lost_writes_per_year}};
}

void add_incident_schemas(Json& service_properties) {
  const Json estimate = schema_ref("estimate");
  const Json frequency = with_description(estimate, "Occurrences per year");
  const Json spread = object_schema_of(
      {{"p50", with_description(kNumberOrNullType, "Median; null: longer than was simulated")},
       {"p90", with_description(kNumberOrNullType, "What one occurrence in ten exceeds")}});
  const Json yearly = object_schema_of(
      {{"downtime_s", with_description(kNumberType, "Downtime per year")},
       {"lost_writes", with_description(kNumberType, "Lost writes per year")}},
      {{"outages", with_description(kNumberType, "Outages per year")},
       {"data_losses", with_description(kNumberType, "Losses of all replicas per year")},
       {"permanent_losses", with_description(kNumberType, "Permanent losses per year")}});
  const Json event = object_schema_of(
      {{"cause",
        with_description(kStringType, "The disruption, or the first component's failure mode")},
       {"components", with_description(array_schema_of(kStringType), "The equal components")},
       {"count", with_description(kUnsignedType, "How many of them fail")}});
  const Json incident = object_schema_of(
      {{"label", with_description(kStringType, "The incident in words, which may change")},
       {"events", with_description(array_schema_of(event), "One event, or several that overlap")},
       {"role", with_description({{"enum", {"any", "active", "standby", "bad_release"}}},
                                 "Role of the failed component, or that the release is bad")},
       {"frequency", frequency},
       {"outage_s", with_description(spread, "Longest outage of an occurrence")},
       {"recovery_point_s", with_description(spread, "Age of the oldest lost write")},
       {"permanent_share",
        with_description(kNumberType, "Share of occurrences that lose all data for good")},
       {"yearly", with_description(yearly, "Its parts of the service's yearly figures")},
       {"miss_shares", with_description(map_schema_of(estimate),
                                        "By RTO and RPO: share of occurrences that miss it")},
       {"repair_distribution_decides",
        with_description(kBooleanType,
                         "A constant repair time would change the verdict on the RTO")},
       {"covered",
        with_description(kBooleanType, "False if `covers` exempts it from the RTO and RPO")}},
      {{"miss_shares_with_mean_repairs",
        with_description(map_schema_of(estimate),
                         "The same while each exponential repair takes its mean")},
       {"guests_down",
        with_description(kNumberType,
                         "Of a fleet: guests that an outage takes down, on average")}});
  service_properties["incidents"] =
      with_description(array_schema_of(incident), "The kinds of event that do harm, worst first");
  service_properties["other_incidents"] =
      with_description(yearly, "What no listed incident explains");
}

void add_design_incidents_json(Json& design_json, const Assessment& estimates) {
  add_fill_json(design_json, estimates.fill);
  add_rules_json(design_json, estimates.rules);
  for (const ServiceEstimates& service : estimates.services) {
    if (!service.incidents) continue;
    Json& rows = design_json["incidents"][service.name] = Json::array();
    for (const Incident& row : service.incidents->rows) rows.push_back(incident_json(row));
  }
}

Json with_design_incident_schemas(Json design_properties) {
  design_properties["incidents"] = with_description(
      map_schema_of(array_schema_of({{"type", "object"}})), "By service, as in `nines run`");
  design_properties["fill"] = fill_schema();
  design_properties["rules"] = rules_schema();
  return design_properties;
}

std::string incident_details_text(const ServiceEstimates& service, const RateReportingPeriod& basis,
                                  const AnsiStyle& style) {
  const Localiser i18n(Language::english);
  std::string out;
  if (service.incidents && !service.incidents->rows.empty()) {
    const std::vector<Incident>& rows = service.incidents->rows;
    const auto shown = first_n(rows, kMaxIncidentsInDetails);
    out += style.heading("incidents", "  worst first");
    for (const std::string& line : incident_table_lines(i18n, {shown.begin(), shown.end()}))
      out += "  " + line + "\n";
    out += style.and_n_more_line(rows.size(), kMaxIncidentsInDetails, "; --json lists all");
  }
  if (service.permanent_losses_per_year)
    out += "\n" + labelled_line("permanent loss", permanent_loss_text(i18n, service, basis));
  return out;
}

}  // namespace nines::report
