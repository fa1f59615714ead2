#include "studies/report/json/fields.hpp"

#include <gtest/gtest.h>

namespace nines::test::fields_test {
namespace {

using report::JsonFields;

struct Rack {
  std::vector<std::string> hosts = {};
  std::optional<double> power_w = {};
  bool is_full = false;
};

void add_rack(JsonFields json, const Rack& rack) {
  json.add("hosts", "From the top", rack.hosts);
  json.when(!rack.hosts.empty()).add("top", "The highest", [&] { return rack.hosts.at(0); });
  json.add("power_w", "If known", rack.power_w);
  json.or_null().add("power_or_null_w", "Null if unknown", rack.power_w);
  json.unless_empty().add("full", "Present if it has no room", rack.is_full);
}

std::string rack_json(const Rack& rack) {
  return report::json_object([&](JsonFields json) { add_rack(json, rack); }).dump();
}

Json schema_for(const report::AddJsonFields& add_fields) {
  return Json::parse(report::json_schema_text("test", add_fields));
}

TEST(JsonFields, WritesFieldsInOrderAndOmitsThoseThatDoNotApply) {
  EXPECT_EQ(rack_json({{"a", "b"}, 1.5, true}),
            R"({"hosts":["a","b"],"top":"a","power_w":1.5,"power_or_null_w":1.5,"full":true})");
  EXPECT_EQ(rack_json({}), R"({"hosts":[],"power_or_null_w":null})");
}

TEST(JsonFields, SchemaDescribesEvenTheFieldsThatItsExampleLacks) {
  const Json schema = schema_for(
      [](JsonFields json) { json.add("racks", "By name", report::ByName<Rack>(), add_rack); });
  EXPECT_EQ(schema.at("properties").at("racks").at("additionalProperties"), Json::parse(R"({
    "type": "object",
    "properties": {
      "hosts": {"type": "array", "items": {"type": "string"}, "description": "From the top"},
      "top": {"type": "string", "description": "The highest"},
      "power_w": {"type": "number", "description": "If known"},
      "power_or_null_w": {"type": ["number", "null"], "description": "Null if unknown"},
      "full": {"const": true, "description": "Present if it has no room"}},
    "required": ["hosts", "power_or_null_w"],
    "additionalProperties": false})"));
}

TEST(JsonFields, RatePerRunFollowsItsYearlyRateAndIsOptional) {
  const auto add_rates = [](JsonFields json, int years) {
    json.add("outages_per_year", "Outages", 2 * years);
    json.add("nines", "No rate", 3);
  };
  const auto add_both = [&](JsonFields json) {
    add_rates(json, 1);
    add_rates(json.per_run(), 5);
  };
  EXPECT_EQ(report::json_object(add_both).dump(),
            R"({"outages_per_year":2,"outages_per_run":10,"nines":3})");
  const Json schema = schema_for(add_both);
  EXPECT_TRUE(schema.at("properties").contains("outages_per_run"));
  EXPECT_EQ(schema.at("required"), Json::array({"outages_per_year", "nines"}));
}

}  // namespace
}  // namespace nines::test::fields_test
