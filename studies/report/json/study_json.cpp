#include "studies/report/json/study_json.hpp"

#include "engine/base/lists.hpp"
#include "studies/report/format/json_fields.hpp"
#include "studies/report/format/schema_builders.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/simulation/estimate/measures.hpp"

namespace nines::report {
namespace {

/// Pairs each difference with a `NamedEstimate` whose key starts with `prefix`. If rates are
/// reported per run, each yearly rate is followed by its per-run value.
std::vector<std::pair<NamedEstimate, const DesignDifference*>> differences_as_named_estimates(
    const std::vector<DesignDifference>& differences, const RateReportingPeriod& basis,
    const std::string& prefix) {
  std::vector<std::pair<NamedEstimate, const DesignDifference*>> named;
  for (const DesignDifference& d : differences) {
    named.push_back({{d.service, prefix + name_of(d.measure), d.difference}, &d});
    const auto run_key = per_run_key(name_of(d.measure));
    if (!basis.is_per_run || !run_key) continue;
    const Estimate per_run =
        map_increasing(d.difference, [&](double x) { return x * basis.run_length_years; });
    named.push_back({{d.service, prefix + *run_key, per_run}, &d});
  }
  return named;
}

Json variance_reduction_json(const DesignDifference& d) {
  return d.variance_reduction.value_or(std::nan(""));
}

/// Adds a design's "estimates" and "differences" to `json`. If `study` is not null, only the
/// differences that it selects are included.
void add_estimate_lists(Json& json, const std::vector<NamedEstimate>& rows,
                        const Assessment& estimates,
                        const std::vector<DesignDifference>& differences, const Study* study) {
  const auto is_reported = [&](const NamedEstimate& f) {
    return study == nullptr || reports_measure(*study, f.measure);
  };
  json["estimates"] = Json::array();
  for (const NamedEstimate& f : rows) json["estimates"].push_back(to_row(f).to_json());
  add_design_incidents_json(json, estimates);
  json["differences"] = Json::array();
  for (const auto& [f, d] : differences_as_named_estimates(differences, estimates.rate_basis, "")) {
    Row row = to_row(f, "service")
                  .add("sure", d->is_significant())
                  .add("variance_saved", variance_reduction_json(*d));
    if (is_reported(f)) json["differences"].push_back(row.to_json());
  }
}

Json comparison_json_header(const Campaign& campaign, std::uint64_t runs) {
  Json json = {
      {"schema_version", kJsonSchemaVersion}, {"command", "compare"}, {"version", version()}};
  json["seed"] = campaign.seed;
  json["horizon_s"] = campaign.horizon_s;
  json["confidence"] = campaign.confidence;
  json["runs"] = runs;
  return json;
}

Json config_change_json(const ConfigChange& change) {
  std::string object = change.object;
  std::erase(object, '`');
  Json json = {{"kind", change_kind_key(change)}, {"object", object}};
  if (change.kind == ConfigChange::Kind::changed) {
    json["key"] = change.key;
    json["before"] = change.before.empty() ? Json() : Json(change.before);
    json["after"] = change.after.empty() ? Json() : Json(change.after);
  }
  json["simulated"] = change.is_simulated;
  return json;
}

}  // namespace

Row design_levels_row(const Study& study, std::size_t design) {
  Row row = Row().add("design", design + 1);
  const auto labels = level_labels(study, design);
  for (std::size_t f = 0; f < labels.size(); ++f) {
    row.add(study.factors[f].name, labels[f] ? Json(*labels[f]) : Json());
  }
  return row;
}

std::string study_json(const LoadedStudy& loaded, const StudyEstimates& estimates) {
  const Study& study = *loaded.study;
  Json json = json_header("study", *loaded.base_topology->topology,
                          {{{"study", study.name}, {"title", study.title}}});
  json["seed"] = study.campaign.seed;
  json["horizon_s"] = study.campaign.horizon_s;
  json["confidence"] = study.campaign.confidence;
  json["steady_state"] = study.campaign.steady_state;
  json["uncertainty"] = study.solved_form ? study_solution_text(study) : "simulation error only";
  json["complete"] = estimates.is_complete;
  json["factors"] = Json::array();
  for (const Factor& factor : study.factors) {
    Json levels = Json::array();
    for (const FactorLevel& level : factor.levels) levels.push_back(level.label);
    json["factors"].push_back({{"name", factor.name}, {"levels", levels}});
  }
  json["designs"] = Json::array();
  for (const EstimatedDesign& design : estimates.designs) {
    Json entry = {{"design", design.index + 1}, {"label", study.design_label(design.index)}};
    Row levels = design_levels_row(study, design.index);
    levels.cells.erase(levels.cells.begin());
    entry["levels"] = levels.to_json();
    entry["complete"] = design.is_complete;
    entry["runs"] = design.runs;
    if (!design.invalid_reason.empty()) entry["problem"] = design.invalid_reason.english();
    if (!design.other_simulator_versions.empty())
      entry["simulator"] = design.other_simulator_versions;
    entry["stopped_by"] = !design.is_complete || design.runs == 0       ? Json(nullptr)
                          : design.stop_reason == StopReason::precision ? Json("precision")
                                                                        : Json("runs");
    add_estimate_lists(entry, rows_to_export(study, design), design.estimates,
                       design.differences_from_reference, &study);
    if (design.has_figures()) add_assumptions_json(entry, design.estimates);
    add_verdicts_json(entry, design.estimates);
    json["designs"].push_back(std::move(entry));
  }
  return json.dump(2) + "\n";
}

std::string study_csv(const LoadedStudy& loaded, const StudyEstimates& estimates,
                      bool dataframe_csv) {
  const Study& study = *loaded.study;
  const bool has_other_release =
      !std::ranges::all_of(estimates.designs, &EstimatedDesign::is_of_this_release);
  std::vector<Row> rows;
  for (const EstimatedDesign& design : estimates.designs) {
    Row leading_cells = design_levels_row(study, design.index);
    // Add each level as a number in SI units, because as text "15d" would sort after "120d".
    for (std::size_t f = 0; dataframe_csv && f < study.factors.size(); ++f) {
      const auto& level = study.designs[design.index].level_index_by_factor[f];
      const auto number = level ? study.factors[f].levels[*level].numeric_value : std::nullopt;
      leading_cells.add(study.factors[f].name + " (SI)", number ? Json(*number) : Json());
    }
    leading_cells.add("runs", design.runs);
    const auto add = [&](const NamedEstimate& f) {
      rows.push_back(Row(leading_cells).add(csv_row(f, dataframe_csv, "subject")));
      if (has_other_release) rows.back().add("simulator", design.other_simulator_versions);
    };
    if (rows.empty()) add({});
    // The rows of a table keep their places, since a method such as Sobol's relies on them.
    if (!design.has_figures() && study.sweep == SweepKind::table)
      add({"", design.invalid_reason.empty() ? "not_started" : "invalid", {1.0, 1.0, 1.0}});
    if (!design.has_figures()) continue;
    for (const NamedEstimate& f : rows_to_export(study, design)) add(f);
    for (const auto& [f, d] : differences_as_named_estimates(design.differences_from_reference,
                                                             design.estimates.rate_basis, "")) {
      if (reports_measure(study, f.measure))
        add({f.service_or_group, "difference:" + f.measure, f.estimate});
    }
  }
  return format_csv(rows);
}

std::string comparison_json(const Comparison& comparison,
                            const std::vector<SkippedInvalidDesign>& skipped,
                            const DesignOrigins& origins, const Campaign& campaign,
                            const std::string& stopped_by) {
  Json json = comparison_json_header(campaign, comparison.designs.front().outcome.summary.runs);
  if (was_stopped_early(comparison)) json["stopped_by"] = stopped_by;
  json["uncertainty"] = "simulation error only";
  json["designs"] = Json::array();
  auto skipped_design = skipped.begin();
  const auto add_skipped = [&] {
    for (; skipped_design != skipped.end() && skipped_design->index == json["designs"].size();
         ++skipped_design) {
      json["designs"].push_back({{"name", skipped_design->name},
                                 {"problem", skipped_design->reason},
                                 {"estimates", Json::array()},
                                 {"differences", Json::array()}});
    }
  };
  for (const ComparedDesign& design : comparison.designs) {
    add_skipped();
    Json entry = {{"name", design.name}};
    add_estimate_lists(entry, flatten_estimates(design.estimates), design.estimates,
                       design.differences, nullptr);
    add_assumptions_json(entry, design.estimates);
    add_verdicts_json(entry, design.estimates);
    json["designs"].push_back(std::move(entry));
  }
  add_skipped();
  add_design_origins_json(json["designs"], origins);
  return json.dump(2) + "\n";
}

std::string unsimulated_comparison_json(const DesignOrigins& origins, const Campaign& campaign) {
  Json json = comparison_json_header(campaign, 0);
  for (const DesignOrigin& origin : origins) {
    json["designs"].push_back(
        {{"name", origin.name}, {"estimates", Json::array()}, {"differences", Json::array()}});
  }
  add_design_origins_json(json["designs"], origins);
  return json.dump(2) + "\n";
}

std::string comparison_csv(const Comparison& comparison, bool dataframe_csv) {
  std::vector<Row> rows;
  const auto add = [&](const std::string& design, const NamedEstimate& f,
                       const DesignDifference& d) {
    rows.push_back(Row()
                       .add("design", design)
                       .add(csv_row(f, dataframe_csv))
                       .add("variance_saved", variance_reduction_json(d)));
  };
  add("", {}, {});
  for (const ComparedDesign& design : comparison.designs) {
    for (const auto& [f, d] : differences_as_named_estimates(
             design.differences, design.estimates.rate_basis, "difference:"))
      add(design.name, f, *d);
    for (const NamedEstimate& f : flatten_estimates(design.estimates)) {
      if (f.measure.starts_with(kSamplingWarningKey)) add(design.name, f, {});
    }
  }
  return format_csv(rows);
}

void add_design_origins_json(Json& designs, const DesignOrigins& origins) {
  auto origin = origins.begin();
  for (Json& design : designs) {
    if (design.contains("problem") || origin == origins.end()) continue;
    const auto& [name, summary, difference, findings, accepted, omitted, costs] = *origin++;
    for (const CheckFinding& finding : findings) {
      if (!design.contains("findings")) design["findings"] = Json::array();
      design["findings"].push_back({{"name", finding.name}, {"text", finding.text}});
    }
    if (summary) design["import"] = import_summary_json(*summary);
    if (!difference) continue;
    design["same_topology"] = difference->has_same_topology;
    design["changes"] = Json::array();
    for (const ConfigChange& change : difference->changes)
      design["changes"].push_back(config_change_json(change));
    design["dropped"] = Json::array();
    for (const CheckFinding& finding : difference->dropped)
      design["dropped"].push_back(finding.text);
  }
}

Json design_origin_schemas() {
  Json kinds = Json::array();
  for (const char* const key : kChangeKindKeys) kinds.push_back(key);
  const Json change = object_schema_of(
      {{"kind", with_description({{"enum", kinds}}, "What happened to the object")},
       {"object", with_description(kStringType, "The Kubernetes object, resource or section")},
       {"simulated", with_description(kBooleanType, "Whether either topology has the object")}},
      {{"key", with_description(kStringType, "The setting that changed")},
       {"before", with_description(nullable(kStringType), "Its old value; null if not set")},
       {"after", with_description(nullable(kStringType), "Its new value; null if not set")}});
  const Json finding =
      object_schema_of({{"name", with_description(kStringType, "The value for --accept")},
                        {"text", with_description(kStringType, "What changed")}});
  return {
      {"import", import_summary_schema()},
      {"findings", with_description(array_schema_of(finding),
                                    "Changes that fail --check --strict until they are accepted")},
      {"same_topology",
       with_description(kBooleanType,
                        "Whether the import gives the same topology as the first design. If "
                        "all do, nothing is simulated")},
      {"changes", with_description(array_schema_of(change),
                                   "Settings and objects that differ from the first design")},
      {"dropped", with_description(array_schema_of(kStringType),
                                   "What requests needed in the first design and no longer "
                                   "reach; this fails --check")}};
}

}  // namespace nines::report
