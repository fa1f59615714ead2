#include "studies/report/json/sources_json.hpp"

#include "studies/report/format/json_fields.hpp"
#include "topologies/document/parts.hpp"

namespace nines::report {
namespace {

Row input_sensitivity_row(const InputSensitivity& effect, const SourceText& file) {
  const NumericModelInput& input = effect.input;
  const bool is_in_file =
      !is_span_in_parts_catalogue(input.span) && !file.is_in_cli_option(input.span);
  const auto ratio_json = [&](std::size_t range_end) {
    return effect.low_and_high_downtime_ratios.at(range_end)
               ? Json(effect.low_and_high_downtime_ratios.at(range_end).value_or(0.0))
               : Json();
  };
  return {{{"path", input.key_path},
           {"line", is_in_file ? Json(file.position(input.span.begin).line) : Json()},
           {"text", input.text_as_written},
           {"origin", input.cites_evidence() ? "source"
                      : input.is_guess()     ? "round"
                                             : "none"},
           {"source", input.citation},
           {"has_range", effect.has_uncertainty_range},
           {"downtime_times_if_smaller", ratio_json(0)},
           {"downtime_times_if_larger", ratio_json(1)}}};
}

}  // namespace

std::string format_sources_data(const Topology* topology, const InputSensitivityResults& analysis,
                                const SourceText& file, const OutputOptions& output) {
  Json json = topology != nullptr ? json_header("sources", *topology)
                                  : Json{{"schema_version", kJsonSchemaVersion},
                                         {"command", "sources"},
                                         {"version", version()}};
  std::vector<Row> rows{input_sensitivity_row({}, file)};
  json["inputs"] = Json::array();
  for (const InputSensitivity& effect : analysis.effects) {
    rows.push_back(input_sensitivity_row(effect, file));
    json["inputs"].push_back(rows.back().to_json());
  }
  return output.json ? json.dump(2) + "\n" : format_csv(rows);
}

}  // namespace nines::report
