// The JSON Schema of `nines sources --json`.
#include "studies/report/report.hpp"
#include "studies/report/schema_builders.hpp"

namespace nines::report {

std::string sources_output_schema() {
  const auto described = [](Json schema, const char* help) {
    schema["description"] = help;
    return schema;
  };
  const Json input = object_schema_of(
      {{"path", described(kStringType,
                          "Keys that lead to the figure; of the catalogue they begin with parts")},
       {"line",
        described(kNumberOrNullType, "Line of the figure in the file; null: it stands elsewhere")},
       {"text", described(kStringType, "The figure as it is written")},
       {"origin", described({{"enum", {"source", "round", "none"}}},
                            "Whether the figure has a source, is called round, or neither")},
       {"source", described(kStringType, "Text of the source")},
       {"has_range", described(kBooleanType, "Whether the figure has a range of doubt")},
       {"downtime_times_if_smaller",
        described(kNumberOrNullType,
                  "Multiple of the downtime at the low end of the range, or at half the value")},
       {"downtime_times_if_larger",
        described(
            kNumberOrNullType,
            "Multiple of the downtime at the high end of the range, or at twice the value")}});
  return schema_document_text(
      "result of nines sources",
      command_output_schema(
          "sources",
          {{"inputs", described(array_schema_of(input), "The figures, the weightiest first")}},
          {{"topology", kStringType}, {"input_hash", kStringType}}));
}

}  // namespace nines::report
