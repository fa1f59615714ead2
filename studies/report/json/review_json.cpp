// The output of `nines review --json`, and its JSON Schema.
#include <array>
#include <utility>

#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/schema_builders.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/json/review_json.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::report {
namespace {

/// In the order of `ChangeVerdict`.
constexpr std::array kChangeVerdictNames{"advised", "over_limit", "overlaps",    "little_gain",
                                         "unclear", "worse",      "not_measured"};

Json reviewed_entry_json(const ReviewedEntry& entry) {
  Json json = {{"name", entry.name}, {"failed_per_year_s", estimate_json(entry.failed_s)}};
  if (entry.failed_with_changes_s)
    json["failed_with_changes_per_year_s"] = estimate_json(*entry.failed_with_changes_s);
  return json;
}

Json locations_json(const CandidateChange& change) {
  Json places = Json::array();
  for (const ConfigLocation& location : change.locations) {
    Json place = {{"name", location.name}};
    if (!location.path.empty()) place["path"] = location.path;
    if (location.line > 0) place["line"] = location.line;
    places.push_back(std::move(place));
  }
  return places;
}

void add_price_json(const CandidateChange& change, Json& json) {
  if (!change.price.empty())
    json["price_per_year"] = change.price_per_year ? Json(*change.price_per_year) : Json(nullptr);
}

Json price_schema() {
  return with_description(
      {{"type", {"number", "null"}}},
      "Topologies only: what the change adds to the yearly costs; null if unpriced");
}

Json data_change_json(const ReviewedDataChange& reviewed) {
  const CandidateChange& change = reviewed.change;
  return {{"id", change.id},
          {"title", change.title.english()},
          {"finding", change.finding.english()},
          {"write", change.edit.english()},
          {"locations", locations_json(change)},
          {"lost_writes_before_per_year", estimate_json(reviewed.lost_writes_before)},
          {"lost_writes_after_per_year", estimate_json(reviewed.lost_writes_after)},
          {"saves_writes_per_year", estimate_json(reviewed.saved_writes)},
          {"saves_per_year_s", estimate_json(reviewed.saved_s)}};
}

Json location_schema() {
  return object_schema_of(
      {{"name",
        with_description(kStringType, "Name of the object, or address of the Terraform resource")}},
      {{"path", with_description(kStringType, "The file")},
       {"line", with_description(kUnsignedType, "Line in the file")}});
}

Json data_change_schema(const Json& estimate) {
  const auto text = [](const char* help) { return with_description(kStringType, help); };
  return object_schema_of(
      {{"id", text("Identifies the change")},
       {"title", text("The change, in a few words")},
       {"finding", text("What is wrong now")},
       {"write", text("What to write in the files")},
       {"locations",
        with_description(array_schema_of(location_schema()), "Where to make the change")},
       {"lost_writes_before_per_year",
        with_description(
            estimate,
            "Without the change; for a backup, if all copies are erased once in 20 years")},
       {"lost_writes_after_per_year", with_description(estimate, "The same with the change")},
       {"saves_per_year_s",
        with_description(estimate, "Failed requests of the entry that gains least")}},
      {{"price_per_year", price_schema()},
       {"saves_writes_per_year", with_description(estimate, "The difference in lost writes")},
       {"rare_causes_may_be_missing", kBooleanType}});
}

Json reviewed_change_json(const ReviewedChange& reviewed, const Review& review) {
  const CandidateChange& change = reviewed.change;
  Json json = {{"id", change.id},
               {"verdict", kChangeVerdictNames.at(static_cast<std::size_t>(reviewed.verdict))},
               {"title", change.title.english()},
               {"finding", change.finding.english()},
               {"write", change.edit.english()}};
  add_price_json(change, json);
  if (reviewed.lost_writes) json["lost_writes_per_year"] = estimate_json(*reviewed.lost_writes);
  // The text quotes the default inputs, which `--set` may have replaced.
  if (!change.rests_on.empty() && review.options.what_if.assignments.empty())
    json["rests_on"] = change.rests_on.english();
  if (!change.not_counted.empty()) json["not_counted"] = change.not_counted.english();
  if (!reviewed.prerequisites.empty()) {
    json["follows"] = change.follows;
    json["includes_prerequisites"] = reviewed.includes_prerequisites;
  }
  json["locations"] = locations_json(change);
  if (!reviewed.saved_s.empty()) json["entry"] = review.entries[reviewed.main_entry].name;
  json["saves_per_year_s"] = Json::object();
  for (std::size_t entry = 0; entry < reviewed.saved_s.size(); ++entry)
    json["saves_per_year_s"][review.entries[entry].name] = estimate_json(reviewed.saved_s[entry]);
  if (reviewed.may_lack_rare_causes) json["rare_causes_may_be_missing"] = true;
  if (!reviewed.error.empty()) json["problem"] = reviewed.error;
  return json;
}

Json reviewed_change_schema(const Json& estimate) {
  const auto text = [](const char* help) { return with_description(kStringType, help); };

  const Json verdict = with_description(
      {{"enum", std::vector<std::string>(kChangeVerdictNames.begin(), kChangeVerdictNames.end())}},
      "advised: worth making. over_limit: five others save more. overlaps: adds little to the "
      "advised changes. little_gain: saves little or nothing. unclear: the interval is too wide "
      "to tell. worse: fails more requests. not_measured: stopped, or see `problem`");
  return object_schema_of(
      {{"id", text("Identifies the change; the same in each review of the same files")},
       {"verdict", verdict},
       {"title", text("The change, in a few words")},
       {"finding", text("What is wrong now")},
       {"write", text("What to write in the files")},
       {"locations",
        with_description(array_schema_of(location_schema()), "Where to make the change")},
       {"saves_per_year_s",
        with_description(map_schema_of(estimate),
                         "By entry: what the change saves if made alone, or on top of the change "
                         "that it follows. Negative if more requests fail")}},
      {{"entry", text("The entry whose saving decided the verdict")},
       {"price_per_year", price_schema()},
       {"lost_writes_per_year", with_description(estimate, "Topologies only: with this change")},
       {"rests_on", text("The guess or assumption behind the saving; absent with --set")},
       {"not_counted", text("A cost of the change that the model leaves out")},
       {"follows", text("The id of the change that must be made first")},
       {"includes_prerequisites",
        with_description(kBooleanType, "Whether the saving includes the changes that it follows")},
       {"rare_causes_may_be_missing", kBooleanType},
       {"problem", text("Why the changed topology is invalid")}});
}

Json missed_incident_json(const MissedIncident& missed) {
  Json fixes = Json::array();
  for (const auto& [change, fixed_count] : missed.fixes) {
    Json fix = {{"id", change.id}, {"write", change.edit.english()}, {"fixes", fixed_count}};
    add_price_json(change, fix);
    fixes.push_back(std::move(fix));
  }
  return {{"incident", incident_label(Localiser(Language::english), *missed.verdict.worst)},
          {"objective", key_of(missed.verdict.objective.kind)},
          {"fixes", fixes}};
}

Json missed_incident_schema() {
  const Json fix = object_schema_of(
      {{"id", with_description(kStringType, "Identifies the change")},
       {"write", with_description(kStringType, "What to write in the file")},
       {"fixes", with_description(kUnsignedType, "How many of the missed incidents it fixes")}},
      {{"price_per_year", price_schema()}});
  return object_schema_of(
      {{"incident", with_description(kStringType, "The incident in words, which may change")},
       {"objective",
        with_description(kStringType, "What it misses; durability: it loses data for good")},
       {"fixes", with_description(array_schema_of(fix), "Best first")}});
}

}  // namespace

std::string review_json(const Review& review, const ImportResult& imported,
                        const std::string& stopped_by) {
  Json json = {
      {"schema_version", kJsonSchemaVersion}, {"command", "review"}, {"version", version()}};
  json["import"] = import_summary_json(imported.summary);
  json["seed"] = review.options.seed;
  json["confidence"] = review.options.confidence;
  json["runs"] = review.simulated_years;
  if (!review.is_complete) json["stopped_by"] = stopped_by;
  json["uncertainty"] = "simulation error only";
  json["entries"] = Json::array();
  for (const ReviewedEntry& entry : review.entries)
    json["entries"].push_back(reviewed_entry_json(entry));
  json["changes"] = Json::array();
  for (const ReviewedChange& change : review.changes)
    json["changes"].push_back(reviewed_change_json(change, review));
  if (const std::optional<RateReversal>& reversal = review.rate_reversal) {
    json["first_advice_changes_if"] = {{"input", reversal->input_name},
                                       {"value", reversal->value_text},
                                       {"better_change", reversal->better_change.id}};
  }
  if (review.lost_writes) json["lost_writes_per_year"] = estimate_json(*review.lost_writes);
  json["data_changes"] = Json::array();
  for (const ReviewedDataChange& change : review.data_changes) {
    Json entry = data_change_json(change);
    add_price_json(change.change, entry);
    if (change.may_lack_rare_causes) entry["rare_causes_may_be_missing"] = true;
    json["data_changes"].push_back(std::move(entry));
  }
  for (const MissedIncident& missed : review.missed_incidents)
    json["missed_incidents"].push_back(missed_incident_json(missed));
  if (may_lack_rare_causes(review.original)) json["rare_causes_may_be_missing"] = true;
  add_assumptions_json(json, review.original);
  json["remains"] = Json::array();
  for (const Message& risk : imported.remaining_risks) json["remains"].push_back(risk.english());
  return json.dump(2) + "\n";
}

std::string review_output_schema() {
  const Json estimate = object_schema_of(schema_properties_of_row(to_row(Estimate{})));
  const Json entry = object_schema_of(
      {{"name", with_description(kStringType, "Name of the entry: a service of the topology")},
       {"failed_per_year_s", with_description(estimate, "Downtime per year, in seconds")}},
      {{"failed_with_changes_per_year_s",
        with_description(estimate, "The same with all advised changes together")}});
  const Json required = {
      {"import", import_summary_schema()},
      {"seed", kUnsignedType},
      {"confidence", kNumberType},
      {"runs", with_description(kUnsignedType, "Simulated years of the files as they are")},
      {"uncertainty", kStringType},
      {"entries", with_description(array_schema_of(entry), "Where requests come in, worst first")},
      {"changes", with_description(array_schema_of(reviewed_change_schema(estimate)),
                                   "All changes that were tried, by verdict and then by saving")},
      {"remains", with_description(array_schema_of(kStringType),
                                   "Weak points for which there is no simple change")}};
  return schema_document_text(
      "result of nines review",
      command_output_schema(
          "review", required,
          with_assumption_schemas(
              {{"stopped_by", {{"enum", {"time", "interrupt"}}}},
               {"rare_causes_may_be_missing", kBooleanType},
               {"missed_incidents",
                with_description(
                    array_schema_of(missed_incident_schema()),
                    "Topologies only: single events that miss an objective, worst first")},
               {"first_advice_changes_if",
                with_description(
                    object_schema_of(
                        {{"input", with_description(kStringType, "The guessed input")},
                         {"value",
                          with_description(kStringType, "An end of its uncertainty range")},
                         {"better_change", with_description(kStringType, "The id of the change")}}),
                    "A plausible value of a guessed input at which another change saves more")},
               {"lost_writes_per_year", with_description(estimate, "With the files as they are")},
               {"data_changes", with_description(array_schema_of(data_change_schema(estimate)),
                                                 "Changes that reduce lost writes")}})));
}

}  // namespace nines::report
