#include "studies/report/json/fields.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace nines::report {
namespace {

constexpr const char* kEstimatePointer = "#/$defs/estimate";
constexpr const char* kPerRunHelp =
    "The same measure per run. Present if the topology has one-off events, so that one year is not "
    "like the next";

bool is_empty_json(const Json& value) {
  if (value.is_string()) return value.get_ref<const std::string&>().empty();
  return value.empty() || value == false || value == 0;
}

}  // namespace

void JsonFields::add_choice(std::string_view name, std::string_view description, Json value,
                            const Json& choices) const {
  if (makes_schema()) return describe(name, description, {{"enum", choices}});
  if (!is_skipped(name)) put(name, std::move(value));
}

JsonFields JsonFields::when(bool condition) const {
  JsonFields copy = *this;
  copy.is_present_ = is_present_ && condition;
  copy.is_required_ = false;
  return copy;
}

JsonFields JsonFields::unless_empty() const {
  JsonFields copy = when(true);
  copy.omits_empty_ = true;
  return copy;
}

JsonFields JsonFields::or_null() const {
  JsonFields copy = *this;
  copy.is_nullable_ = true;
  return copy;
}

JsonFields JsonFields::per_run() const {
  JsonFields copy = when(true);
  copy.is_per_run_ = true;
  return copy;
}

bool JsonFields::is_skipped(std::string_view name) const {
  return (!is_present_ && !makes_schema()) || (is_per_run_ && !per_run_key(std::string(name)));
}

void JsonFields::put(std::string_view name, Json value) const {
  if (omits_empty_ && is_empty_json(value)) return;
  auto& members = object_->members;
  if (is_per_run_) {
    const auto yearly = std::ranges::find_if(members, [&](auto& m) { return m.first == name; });
    CHECK(yearly != members.end(), "{} has no yearly field", name);
    members.emplace(yearly + 1, *per_run_key(std::string(name)), std::move(value));
  } else {
    members.emplace_back(name, std::move(value));
  }
}

void JsonFields::describe(std::string_view name, std::string_view description, Json schema) const {
  if (omits_empty_ && schema == schema_of<bool>(nullptr)) schema = {{"const", true}};
  if (is_nullable_) schema = nullable(std::move(schema));
  schema["description"] = is_per_run_ ? kPerRunHelp : description;
  put(name, std::move(schema));
  if (is_required_) require(name);
}

Json JsonFields::Object::finish() {
  Json object = Json::object();
  object.get_ref<Json::object_t&>().reserve(members.size());  // growing would copy the members
  for (auto& [name, value] : members) object[name] = std::move(value);
  if (product == Product::values) return object;
  return {{"type", "object"},
          {"properties", object},
          {"required", required},
          {"additionalProperties", false}};
}

Json json_object(const AddJsonFields& add_fields) {
  return JsonFields::make(JsonFields::Product::values, add_fields);
}

std::string json_text(const AddJsonFields& add_fields) {
  return json_object(add_fields).dump(2) + "\n";
}

std::string json_schema_text(const char* title, const AddJsonFields& add_fields) {
  Json schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"}, {"title", title}};
  schema.update(JsonFields::make(JsonFields::Product::schema, add_fields));
  if (schema.dump().contains(kEstimatePointer)) {
    schema["$defs"]["estimate"] = JsonFields::make(JsonFields::Product::schema,
                                                   [](JsonFields json) { add_estimate(json, {}); });
  }
  return schema.dump(2) + "\n";
}

void add_estimate(JsonFields json, const Estimate& estimate) {
  json = json.or_null();
  json.add("value", "The estimate or exact value; null if there is none", estimate.value);
  json.add("low", "Lower limit of the confidence interval; null if unbounded or unknown",
           estimate.low);
  json.add("high", "Upper limit of the confidence interval; null if unbounded or unknown",
           estimate.high);
}

Json nullable(Json schema) {
  if (!schema.contains("type")) return {{"anyOf", {std::move(schema), {{"type", "null"}}}}};
  schema["type"] = Json::array({schema["type"], "null"});
  return schema;
}

Json schema_of_type(std::type_identity<Estimate>) { return {{"$ref", kEstimatePointer}}; }
Json schema_of_type(std::type_identity<Verdict>) { return {{"enum", kVerdictKeys}}; }
Json schema_of_type(std::type_identity<VerdictReason>) {
  return {{"enum", std::vector(kVerdictReasonKeys.begin() + 1, kVerdictReasonKeys.end())}};
}

}  // namespace nines::report
