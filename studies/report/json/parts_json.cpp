#include "studies/report/json/parts_json.hpp"

#include <set>
#include "engine/base/lists.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/schema_builders.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/simulation/estimate/objectives.hpp"

namespace nines::report {
namespace {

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

Json use_json(const Fill::Use& use) {
  return {{"used", use.used},
          {"capacity", use.capacity},
          {"share", use.share()},
          {"fullest_share", use.share_of_fullest_disk()}};
}

Json uses_json(const Fill::Uses& uses) {
  Json json = {{"all_working", use_json(uses.all_working)}};
  if (uses.after_worst_failure) json["after_worst_failure"] = use_json(*uses.after_worst_failure);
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

void add_fill_json(Json& json, const std::vector<Fill>& fill) {
  if (!fill.empty()) json["fill"] = Json::array();
  for (const Fill& f : fill) {
    Json entry = {{"resource", key_of(f.resource)},
                  {"of", f.subject},
                  {"today", uses_json(f.today)},
                  {"end_of_lifetime", uses_json(f.at_end)}};
    if (!f.worst_failure.empty()) entry["worst_failure"] = f.worst_failure;
    if (!f.no_rebuild_without.empty()) entry["no_rebuild_without"] = f.no_rebuild_without;
    json["fill"].push_back(std::move(entry));
  }
}

Json fill_schema() {
  const Json use = object_schema_of(
      {{"used", with_description(kNumberType, "CPUs or bytes, without copies and parity")},
       {"capacity", with_description(kNumberType, "CPUs or usable bytes")},
       {"share", with_description(kNumberOrNullType, "Used share; null without capacity")},
       {"fullest_share",
        with_description(kNumberOrNullType, "Of the fullest disk of a pool; otherwise `share`")}});
  const Json uses =
      object_schema_of({{"all_working", with_description(use, "With nothing failed")}},
                       {{"after_worst_failure", with_description(use, "Without `worst_failure`")}});
  return with_description(
      array_schema_of(object_schema_of(
          {{"resource",
            with_description({{"enum", {"cpu", "memory", "storage"}}}, "What fills up")},
           {"of", with_description(kStringType, "The hosts or the storage")},
           {"today", with_description(uses, "At the start")},
           {"end_of_lifetime", with_description(uses, "After the growth of `costs.lifetime`")}},
          {{"worst_failure",
            with_description(kStringType, "Host or domain whose loss leaves the least room")},
           {"no_rebuild_without",
            with_description(kStringType, "Host or domain without which a pool cannot rebuild")}})),
      "How full the hosts and the storage are");
}

void add_rules_json(Json& json, const std::vector<RuleVerdict>& verdicts) {
  for (const RuleVerdict& verdict : verdicts) {
    Json& rule = json["rules"][key_of(verdict.rule)] = {{"finding", verdict.finding.english()}};
    add_verdict_json(rule, verdict.reason());
  }
}

Json rules_schema() {
  return with_description(
      map_schema_of(object_schema_of(
          {{"finding", with_description(kStringType, "The worst case in words, which may change")}},
          with_verdict_schema(Json::object()))),
      "By key in `objectives`: the verdicts that need no statistics. `demand` is listed only if "
      "the guests or data do not fit until the end of `costs.lifetime`");
}

void add_verdict_json(Json& json, VerdictReason reason) {
  json["verdict"] = key_of(verdict_for(reason));
  if (reason != VerdictReason::none) json["reason"] = key_of(reason);
}

Json with_verdict_schema(Json properties) {
  properties["verdict"] = with_description(
      {{"enum", std::vector<std::string>(kVerdictKeys.begin(), kVerdictKeys.end())}},
      "`--check` passes only if this is `met`");
  properties["reason"] = with_description(
      {{"enum",
        std::vector<std::string>(kVerdictReasonKeys.begin() + 1, kVerdictReasonKeys.end())}},
      "Why it is not met");
  return properties;
}

void add_verdicts_json(Json& json, const Assessment& assessment) {
  for (const NamedVerdict& named : verdicts_of(assessment)) {
    json["verdicts"][named.key] = key_of(named.verdict());
    if (named.reason != VerdictReason::none) json["reasons"][named.key] = key_of(named.reason);
  }
  if (json.contains("verdicts")) json["verdict"] = key_of(verdict_of(assessment));
}

Json with_verdicts_schema(Json properties) {
  const Json one = with_verdict_schema(Json::object());
  properties["verdict"] = with_description(one.at("verdict"), "The worst of `verdicts`");
  properties["verdicts"] =
      with_description(map_schema_of(one.at("verdict")), "By objective and rule");
  properties["reasons"] =
      with_description(map_schema_of(one.at("reason")), "For those that are not met");
  return properties;
}

Json assumptions_json(const AssumptionList& all, const AssumptionList& notable) {
  const std::set<const Assumption*> is_notable(notable.begin(), notable.end());
  Json list = Json::array();
  for (const AssumptionList& same : by_idealisation(all)) {
    AssumptionList changing;
    std::ranges::copy_if(same, std::back_inserter(changing),
                         [&](const Assumption* a) { return is_notable.contains(a); });
    list.push_back({{"name", same.front()->idealisation->name},
                    {"text", claim_text(Localiser(Language::english), same, 3)},
                    {"entries", subjects_of(same)},
                    {"measured", same.front()->has_typical_values()},
                    {"matters_for", subjects_of(changing)}});
  }
  return list;
}

void add_assumptions_json(Json& json, const Assessment& estimates) {
  const bool are_unchecked = estimates.assumption_effects.are_unchecked();
  json["assumptions"] =
      assumptions_json(all_assumptions(estimates),
                       are_unchecked ? AssumptionList() : notable_assumptions(estimates));
  if (are_unchecked) json["assumptions_not_checked"] = true;
  for (const TypicalServiceFigures& s : estimates.assumption_effects.services) {
    json["with_typical_values"][s.service] = {
        {"downtime_per_year_s", s.downtime_s.typical},
        {"failed_request_time_per_year_s", s.failed_request_time_s.typical},
        {"lost_writes_per_year", s.lost_writes.typical}};
  }
}

Json with_assumption_schemas(Json properties) {
  const Json names = array_schema_of(kStringType);
  const Json assumption = object_schema_of(
      {{"name", with_description(kStringType, "Identifier of the ideal default")},
       {"text", with_description(kStringType, "The assumption in words")},
       {"entries", with_description(names, "Entries of the topology that omit the key")},
       {"measured", with_description(kBooleanType, "Whether a typical value is known")},
       {"matters_for",
        with_description(names,
                         "Entries for which the assumption changes a figure or a verdict")}});
  const Json figures = object_schema_of(
      {{"downtime_per_year_s", with_description(kNumberType, "Mean downtime per year")},
       {"failed_request_time_per_year_s",
        with_description(kNumberType, "Downtime per year that would fail as many requests")},
       {"lost_writes_per_year", with_description(kNumberType, "Mean lost writes per year")}});
  properties["assumptions"] =
      with_description(array_schema_of(assumption), "Omitted keys whose default is ideal");
  properties["assumptions_not_checked"] =
      with_description(kBooleanType, "Present if the design was not simulated with typical values");
  properties["with_typical_values"] = with_description(
      map_schema_of(figures), "Figures of each service with typical values in place of ideal ones");
  return properties;
}

Json backtest_json(const Backtest& backtest) {
  const auto figure = [](const Backtest::Figure& f) {
    return Json{{"observed", f.observed}, {"low", f.low}, {"high", f.high}};
  };
  return {{"service", backtest.service},
          {"period_s", backtest.period_s},
          {"outages", figure(backtest.outages)},
          {"downtime_s", figure(backtest.downtime_s)},
          {"unlikely", backtest.is_unlikely()}};
}

Json backtest_schema() {
  const Json figure = with_description(
      object_schema_of({{"observed", with_description(kNumberType, "Total of the records")},
                        {"low", kNumberType},
                        {"high", kNumberType}}),
      "The observed total, and the model's 98 % prediction interval");
  return with_description(
      object_schema_of({{"service", kStringType},
                        {"period_s", with_description(kNumberType, "Time observed, without gaps")},
                        {"outages", figure},
                        {"downtime_s", figure},
                        {"unlikely", with_description(kBooleanType,
                                                      "Whether a total is outside its interval")}}),
      "The forecast checked against the records of --history");
}

Json import_summary_json(const ImportSummary& summary) {
  return {{"read", summary.read.english()},
          {"assumed", in_english(summary.assumed)},
          {"not_read", in_english(summary.not_read)}};
}

Json import_summary_schema() {
  const Json sentences = array_schema_of(kStringType);
  return with_description(
      object_schema_of(
          {{"read", with_description(kStringType, "The product, and what its files describe")},
           {"assumed", with_description(sentences, "What the files do not say and was assumed")},
           {"not_read", with_description(sentences, "Objects and files that are not simulated")}}),
      "Present if the topology was imported from a configuration");
}

}  // namespace nines::report
