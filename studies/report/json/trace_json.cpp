#include "studies/report/json/trace_json.hpp"

#include "studies/report/json/fields.hpp"

namespace nines::report {
namespace {

void add_trace_line(JsonFields json, const TraceLine& line) {
  json.add("t_s", "Seconds since the start of the run", line.t_s);
  json.add("event", "What happened", line.event_type);
  json.add("name", "Name as written in the topology", line.subject);
  json.unless_empty().add("detail", "Details of the event, such as the failure mode", line.detail);
}

}  // namespace

std::string trace_line_json(const TraceLine& line) {
  return json_object([&](JsonFields json) { add_trace_line(json, line); }).dump() + "\n";
}

std::string trace_output_schema() {
  return json_schema_text("a line of nines trace",
                          [](JsonFields json) { add_trace_line(json, {}); });
}

}  // namespace nines::report
