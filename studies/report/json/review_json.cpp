#include "studies/report/json/review_json.hpp"

#include <array>

#include "studies/report/json/parts_json.hpp"
#include "studies/report/summary/incident_text.hpp"

namespace nines::report {
namespace {

/// In the order of `ChangeVerdict`.
constexpr std::array kChangeVerdictNames{"advised", "over_limit", "overlaps",    "little_gain",
                                         "unclear", "worse",      "not_measured"};
constexpr const char* kChangeIdHelp =
    "Identifies the change; the same in each review of the same files";

void add_change_texts(JsonFields json, const CandidateChange& change) {
  json.add("title", "The change, in a few words", change.title);
  json.add("finding", "What is wrong now", change.finding);
  json.add("write", "What to write in the files", change.edit);
}

void add_change_locations(JsonFields json, const CandidateChange& change) {
  const auto add_location = [](JsonFields out, const ConfigLocation& location) {
    out.add("name", "Name of the object, or address of the Terraform resource", location.name);
    out.unless_empty().add("path", "The file", location.path);
    out.unless_empty().add("line", "Line in the file", location.line);
  };
  json.add("locations", "Where to make the change", change.locations, add_location);
}

void add_change_price(JsonFields json, const CandidateChange& change) {
  json = json.when(!change.price.empty()).or_null();
  json.add("price_per_year",
           "Topologies only: what the change adds to the yearly costs; null if unpriced",
           change.price_per_year);
}

void add_reviewed_change(JsonFields json, const ReviewedChange& reviewed, const Review& review) {
  const CandidateChange& change = reviewed.change;
  json.add("id", kChangeIdHelp, change.id);
  json.add_choice(
      "verdict",
      "advised: worth making. over_limit: five others save more. overlaps: adds little to the "
      "advised changes. little_gain: saves little or nothing. unclear: the interval is too wide to "
      "tell. worse: fails more requests. not_measured: stopped, or see `problem`",
      kChangeVerdictNames.at(std::to_underlying(reviewed.verdict)), kChangeVerdictNames);
  add_change_texts(json, change);
  add_change_price(json, change);
  json.add("lost_writes_per_year", "Topologies only: with this change", reviewed.lost_writes);
  // The text quotes the default inputs, which `--set` may have replaced.
  json.when(!change.rests_on.empty() && review.options.what_if.assignments.empty())
      .add("rests_on", "The guess or assumption behind the saving; absent with --set",
           change.rests_on);
  json.unless_empty().add("not_counted", "A cost of the change that the model leaves out",
                          change.not_counted);
  const JsonFields of_later_change = json.when(!reviewed.prerequisites.empty());
  of_later_change.add("follows", "The id of the change that must be made first", change.follows);
  of_later_change.add("includes_prerequisites",
                      "Whether the saving includes the changes that it follows",
                      reviewed.includes_prerequisites);
  add_change_locations(json, change);
  ByName<Estimate> savings_s;
  for (const Estimate& saved_s : reviewed.saved_s)
    savings_s.emplace_back(review.entries[savings_s.size()].name, saved_s);
  json.when(!savings_s.empty()).add("entry", "The entry whose saving decided the verdict", [&] {
    return review.entries[reviewed.main_entry].name;
  });
  json.add("saves_per_year_s",
           "By entry: what the change saves if made alone, or on top of the change that it "
           "follows. Negative if more requests fail",
           savings_s);
  json.unless_empty().add("rare_causes_may_be_missing", kRareCausesHelp,
                          reviewed.may_lack_rare_causes);
  json.unless_empty().add("problem", "Why the changed topology is invalid", reviewed.error);
}

void add_data_change(JsonFields json, const ReviewedDataChange& reviewed) {
  json.add("id", kChangeIdHelp, reviewed.change.id);
  add_change_texts(json, reviewed.change);
  add_change_locations(json, reviewed.change);
  json.add("lost_writes_before_per_year",
           "Without the change; for a backup, if all copies are erased once in 20 years",
           reviewed.lost_writes_before);
  json.add("lost_writes_after_per_year", "The same with the change", reviewed.lost_writes_after);
  json.add("saves_writes_per_year", "The difference in lost writes", reviewed.saved_writes);
  json.add("saves_per_year_s", "Failed requests of the entry that gains least", reviewed.saved_s);
  add_change_price(json, reviewed.change);
  json.unless_empty().add("rare_causes_may_be_missing", kRareCausesHelp,
                          reviewed.may_lack_rare_causes);
}

void add_missed_incident(JsonFields json, const MissedIncident& missed) {
  json.add("incident", "The incident in words, which may change",
           [&] { return incident_name(*missed.verdict.worst); });
  json.add("objective", "What it misses; durability: it loses data for good",
           key_of(missed.verdict.objective.kind));
  json.add("fixes", "Best first", missed.fixes, [](JsonFields out, const MissedIncident::Fix& fix) {
    out.add("id", kChangeIdHelp, fix.change.id);
    out.add("write", "What to write in the file", fix.change.edit);
    out.add("fixes", "How many of the missed incidents it fixes", fix.fixed_count);
    add_change_price(out, fix.change);
  });
}

void add_reviewed_entry(JsonFields json, const ReviewedEntry& entry) {
  json.add("name", "Name of the entry: a service of the topology", entry.name);
  json.add("failed_per_year_s", "Downtime per year, in seconds", entry.failed_s);
  json.add("failed_with_changes_per_year_s", "The same with all advised changes together",
           entry.failed_with_changes_s);
}

void add_rate_reversal(JsonFields json, const RateReversal& reversal) {
  json.add("input", "The guessed input", reversal.input_name);
  json.add("value", "An end of its uncertainty range", reversal.value_text);
  json.add("better_change", "The id of the change", reversal.better_change.id);
}

void add_review(JsonFields json, const Review& review, const ImportResult& imported,
                const std::string& stopped_by) {
  add_command(json, "review");
  add_version(json);
  add_import(json, imported.summary);
  json.add("seed", kSeedHelp, review.options.seed);
  json.add("confidence", kConfidenceHelp, review.options.confidence);
  json.add("runs", "Simulated years of the files as they are", review.simulated_years);
  add_interruption(json.when(!review.is_complete), stopped_by);
  json.add("uncertainty", kUncertaintyHelp, "simulation error only");
  json.add("entries", "Where requests come in, worst first", review.entries, add_reviewed_entry);
  json.add("changes", "All changes that were tried, by verdict and then by saving", review.changes,
           [&](JsonFields out, const ReviewedChange& c) { add_reviewed_change(out, c, review); });
  json.add("first_advice_changes_if",
           "A plausible value of a guessed input at which another change saves more",
           review.rate_reversal, add_rate_reversal);
  json.add("lost_writes_per_year", "With the files as they are", review.lost_writes);
  json.add("data_changes", "Changes that reduce lost writes", review.data_changes, add_data_change);
  json.unless_empty().add("missed_incidents",
                          "Topologies only: single events that miss an objective, worst first",
                          review.missed_incidents, add_missed_incident);
  json.unless_empty().add("rare_causes_may_be_missing", kRareCausesHelp,
                          may_lack_rare_causes(review.original));
  add_assumptions(json, review.original);
  json.add("remains", "Weak points for which there is no simple change", imported.remaining_risks);
}

}  // namespace

std::string review_json(const Review& review, const ImportResult& imported,
                        const std::string& stopped_by) {
  return json_text([&](JsonFields json) { add_review(json, review, imported, stopped_by); });
}

std::string review_output_schema() {
  return json_schema_text("result of nines review",
                          [](JsonFields json) { add_review(json, {}, {}, ""); });
}

}  // namespace nines::report
