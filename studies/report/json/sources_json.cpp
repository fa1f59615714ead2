#include "studies/report/json/sources_json.hpp"

#include "studies/report/json/parts_json.hpp"
#include "topologies/document/parts.hpp"

namespace nines::report {
namespace {

void add_input_effect(JsonFields json, const InputSensitivity& effect, const SourceText& file) {
  const NumericModelInput& input = effect.input;
  std::optional<std::size_t> line;
  if (!is_span_in_parts_catalogue(input.span) && !file.is_in_cli_option(input.span))
    line = file.position(input.span.begin).line;
  const char* const uncited = input.is_guess() ? "round" : "none";
  json.add("path", "Key path of the input. Paths into the parts catalogue begin with `parts`",
           input.key_path);
  json.or_null().add(
      "line", "Line number in the file; null if set in the catalogue or on the command line", line);
  json.add("text", "The value as written", input.text_as_written);
  json.add_choice("origin",
                  "source: cites a source. round: marked as a guess. none: no source given",
                  input.cites_evidence() ? "source" : uncited, {"source", "round", "none"});
  json.add("source", "The cited source", input.citation);
  json.add("has_range", "Whether the input has an uncertainty range", effect.has_uncertainty_range);
  json.or_null().add(
      "downtime_times_if_smaller",
      "Factor by which downtime changes at the low end of the range, or at half the value",
      effect.low_and_high_downtime_ratios[0]);
  json.or_null().add(
      "downtime_times_if_larger",
      "Factor by which downtime changes at the high end of the range, or at twice the value",
      effect.low_and_high_downtime_ratios[1]);
}

void add_sources(JsonFields json, const Topology* topology,
                 const std::vector<InputSensitivity>& effects, const SourceText& file) {
  add_command(json, "sources");
  json.add_fields_of(topology, add_topology_identity);
  add_version(json);
  json.add("inputs", "The inputs, in order of decreasing effect on downtime", effects,
           [&](JsonFields out, const InputSensitivity& e) { add_input_effect(out, e, file); });
}

}  // namespace

std::string format_sources_data(const Topology* topology, const InputSensitivityResults& analysis,
                                const SourceText& file, const OutputOptions& output) {
  if (output.json)
    return json_text([&](JsonFields json) { add_sources(json, topology, analysis.effects, file); });
  const auto row_of = [&](const InputSensitivity& effect) {
    return Row::of(json_object([&](JsonFields json) { add_input_effect(json, effect, file); }));
  };
  std::vector<Row> rows{row_of({})};
  for (const InputSensitivity& effect : analysis.effects) rows.push_back(row_of(effect));
  return format_csv(rows);
}

std::string sources_output_schema() {
  return json_schema_text("result of nines sources", [](JsonFields json) {
    add_sources(json, nullptr, {}, SourceText("", ""));
    add_import(json.when(false), {});
  });
}

}  // namespace nines::report
