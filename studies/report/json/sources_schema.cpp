// The JSON Schema of `nines sources --json`.
#include "studies/report/format/schema_builders.hpp"
#include "studies/report/json/parts_json.hpp"
#include "studies/report/json/sources_json.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/run/report.hpp"

namespace nines::report {

std::string sources_output_schema() {
  const auto described = [](Json schema, const char* help) {
    schema["description"] = help;
    return schema;
  };
  const Json input = object_schema_of(
      {{"path",
        described(kStringType,
                  "Key path of the input. Paths into the parts catalogue begin with `parts`")},
       {"line",
        described(kNumberOrNullType,
                  "Line number in the file; null if set in the catalogue or on the command line")},
       {"text", described(kStringType, "The value as written")},
       {"origin",
        described({{"enum", {"source", "round", "none"}}},
                  "source: cites a source. round: marked as a guess. none: no source given")},
       {"source", described(kStringType, "The cited source")},
       {"has_range", described(kBooleanType, "Whether the input has an uncertainty range")},
       {"downtime_times_if_smaller",
        described(
            kNumberOrNullType,
            "Factor by which downtime changes at the low end of the range, or at half the value")},
       {"downtime_times_if_larger", described(kNumberOrNullType,
                                              "Factor by which downtime changes at the high end of "
                                              "the range, or at twice the value")}});
  return schema_document_text(
      "result of nines sources",
      command_output_schema(
          "sources",
          {{"inputs", described(array_schema_of(input),
                                "The inputs, in order of decreasing effect on downtime")}},
          {{"topology", kStringType},
           {"input_hash", kStringType},
           {"import", import_summary_schema()}}));
}

}  // namespace nines::report
