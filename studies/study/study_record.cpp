// What a study file may say, declared once for the reader, its messages and the schema.
#include <cstdlib>
#include <filesystem>

#include "studies/estimate/measures.hpp"
#include "studies/study/study.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/library.hpp"
#include "topologies/document/schema.hpp"

namespace nines {
namespace {

Parameter share_key(std::string key, std::string usual, std::string source, std::string help) {
  return quantity(std::move(key), Dimension::fraction, std::move(help))
      .by_default(std::move(usual), std::move(source));
}

std::shared_ptr<const Record> factor_record() {
  Parameter steps = count("steps", 10'000, "", "", "Number of values, both ends included.");
  steps.low = 2;
  steps.required = true;
  auto range = std::make_shared<Record>(
      Record{"range",
             "Values between two ends.",
             {parameter("from", Type::text, "Lowest value.").needed(),
              parameter("to", Type::text, "Highest value.").needed(), steps,
              word("scale", {"linear", "logarithmic"}, "Spacing of the values.")
                  .by_default("linear", "equal steps")}});
  auto record = std::make_shared<Record>();
  record->name = "factor";
  record->help = "A factor: something that the designs vary.";
  record->parameters = {
      names("path", "value",
            "Path of a value, by its keys in the topology: groups.web.need. Several paths get the "
            "same value."),
      names("count", "range of components",
            "Range of components, as the topology writes it: web-[1..4]. The "
            "factor varies its size, wherever the range is mentioned.")
          .one(),
      names("part", "type", "Types that a part replaces, such as types.small-server."),
      parameter(
          "choices", Type::any,
          "Levels by name, each a map from paths to values: {near: {groups.db.replication.delay:"
          " 1ms}}."),
      parameter("values", Type::any, "Levels, in order."),
      record_of("range", range, "Levels as a range: {from: 30d, to: 1y, steps: 5}."),
      names("of", "part", "Parts to choose from.")};
  record->exactly_one_of = {{"path", "count", "part", "choices"}};
  return record;
}

/// Keys of measures, and the short words for two of them.
std::vector<std::string> words_for_measures() {
  std::vector<std::string> words{"unavailability", "outages", "outage-duration"};
  for (const Measure* const measure : all_measures()) {
    if (measure->key != "unavailability") words.emplace_back(measure->key);
  }
  return words;
}

/// A bound on any measure; how a key reads follows from what the measure counts.
std::shared_ptr<const Record> objectives_record() {
  auto record = std::make_shared<Record>();
  record->name = "objectives";
  record->help = "Objectives that a design must meet to be chosen.";
  for (const Measure* const measure : all_measures()) {
    using Kind = Measure::Kind;
    const std::string key(measure->key);
    if (key == "unavailability") continue;  // `availability` says it
    const std::string help = (measure->more_is_better ? "Least value. " : "Largest value. ") +
                             std::string(measure->help);
    const bool time = measure->kind == Kind::time || measure->kind == Kind::time_per_year;
    record->parameters.push_back((measure->kind == Kind::share
                                      ? quantity(key, Dimension::fraction, help)
                                  : time ? quantity(key, Dimension::duration, help)
                                         : parameter(key, Type::number, help))
                                     .above_zero());
    record->parameters.back().high_open = measure->kind == Kind::share && measure->more_is_better;
  }
  return record;
}

Record make_study_record() {
  const Parameter factors =
      table("factors", factor_record(),
            "Factors, by name. Default: none, which makes one design, the topology as it is.");
  Parameter designs =
      count("designs", static_cast<double>(kMostDesigns), "", "", "Number of designs.");
  designs.low = 2;
  designs.required = true;
  const auto sweep_of = [](const char* name, const char* help, std::vector<Parameter> keys) {
    return record_of(name, std::make_shared<Record>(Record{name, help, std::move(keys)}), help);
  };
  Parameter precision = quantity("precision", Dimension::fraction,
                                 "Relative half-width of the interval at which a design stops.");
  precision.low_open = precision.high_open = true;
  Parameter seed = count(
      "seed", 9007199254740992.0, "1", "any is as good as another",
      "Seed of the random numbers. All designs share it, so that equal names fail at equal times.");
  seed.low = 0;
  Parameter runs_at_most =
      count("runs_at_most", static_cast<double>(kMostRunsOfDesign), "10000000",
            "hours for most topologies",
            "Largest number of runs of one design. Beyond it the choice has no stated confidence.");
  runs_at_most.low = 1280;
  auto plan = std::make_shared<Record>(Record{
      "plan",
      "Settings of `nines plan`.",
      {share_key("confidence", "95 %", "the usual level",
                 "Probability that the choice is right, apart from the tolerance."),
       share_key(
           "tolerance", "5 %", "twenty times finer than the bound",
           "Part of an objective within which a design may count as meeting it or as missing it."),
       share_key(
           "lifetimes_without_violation", "90 %", "one purchase in ten may see a violation",
           "Least probability that the `rto` and the `rpo` are each never violated during the "
           "`lifetime` of the purchase."),
       quantity("cost_tolerance", Dimension::money_rate,
                "Difference in yearly cost below which two designs count as equally cheap. "
                "Default: 1 % of the lowest fixed cost of all designs."),
       runs_at_most}});
  return {
      "study",
      "A study: many designs made from one topology, and what is asked of them.",
      {language_version("nines-study", "Version of the language of studies: 1."),
       parameter("title", Type::text, "Title of the study, in one line."),
       parameter("topology", Type::text,
                 "Topology that the study varies: a file, relative to the study, or "
                 "a name of the library.")
           .needed(),
       factors,
       table("parts", std::make_shared<const Record>(type_record()),
             "Parts to choose from. Each has the keys of a type, and a `cost`."),
       parameter("catalogue", Type::text, "File with `parts` that several studies share."),
       choice_of(
           "sweep", "sweep",
           {sweep_of("full", "Every combination of all levels.", {}),
            sweep_of("one_at_a_time",
                     "The topology as it is, and then each level of each factor alone.", {}),
            sweep_of("latin_hypercube",
                     "A number of designs in which each factor covers its range evenly, in an "
                     "order of its own (McKay, Beckman, Conover 1979).",
                     {designs})},
           "Combinations of levels that become designs. Default: all."),
       count("runs", static_cast<double>(kMostRunsOfDesign), "", "",
             "Number of runs of each design, in blocks of 64; with `precision` the "
             "largest number. Default: up to 10,000, then rare-event sampling."),
       precision,
       word("precision_of", words_for_measures(), "Measure that `precision` applies to."),
       quantity("horizon", Dimension::duration,
                "Length of a run. `nines plan` takes the lifetime of what is bought unless it is "
                "given.")
           .above_zero()
           .by_default("1y", "figures are given by the year"),
       seed, share_key("confidence", "95 %", "the usual level", "Confidence of the intervals."),
       truth("steady_state",
             "Whether runs start in the long-run state, not with all components new."),
       truth("untouched",
             "Whether planned work, mistakes, surges and growth are left out: failures alone."),
       names("experiment", "experiment",
             "Name of the one experiment of the topology that is simulated, once a run.")
           .one(),
       names("measures", "measure", "Measures in the result. Default: all."),
       record_of("objectives", objectives_record(),
                 "Objectives that a design must meet to be chosen. Default: the availability "
                 "objective of the topology."),
       record_of("plan", plan, "Settings of `nines plan`.")}};
}

std::filesystem::path studies_folder() { return folder_of("NINES_STUDIES", "studies/library"); }

}  // namespace

const Record& study_record() {
  static const Record record = make_study_record();
  return record;
}

std::string study_schema() { return json_schema_of(study_record(), "A nines study", "parts"); }

std::vector<std::string> study_library_names() { return names_in(studies_folder()); }

std::string study_library_path(const std::string& name) { return path_in(studies_folder(), name); }

}  // namespace nines
