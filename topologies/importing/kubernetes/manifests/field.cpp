#include "topologies/importing/kubernetes/manifests/field.hpp"

#include <cctype>
#include <charconv>
#include <cmath>
#include <map>

#include "topologies/language/unit_spelling.hpp"

namespace nines::kubernetes::manifests {
namespace {

bool are_equal_values(const YamlValue& a, const YamlValue& b) {
  if (a.kind != b.kind || a.text != b.text || a.entries.size() != b.entries.size() ||
      !std::ranges::equal(a.items, b.items, are_equal_values))
    return false;
  std::map<std::string_view, const YamlValue*> values_of_b;
  for (const MapEntry& entry : b.entries) values_of_b[entry.key.text] = &entry.value;
  return std::ranges::all_of(a.entries, [&](const MapEntry& entry) {
    const auto other = values_of_b.find(entry.key.text);
    return other != values_of_b.end() && are_equal_values(entry.value, *other->second);
  });
}

}  // namespace

bool is_printable_name(std::string_view name) {
  constexpr std::size_t kMaxLength = 253;  // of a DNS subdomain
  return name.size() <= kMaxLength && !has_text(name, "{{") &&
         std::ranges::all_of(name, [](char c) {
           return (c > 0 && std::isalnum(c) != 0) || has_text("-._${}", {&c, 1});
         });
}

std::optional<int> parse_digits(std::string_view text) {
  constexpr std::size_t kMaxDigits = 9;
  if (text.empty() || text.size() > kMaxDigits || !std::ranges::all_of(text, is_digit))
    return std::nullopt;
  return std::stoi(std::string(text));
}

void Field::reject(const Message& expected) const {
  if (has_text(value_->text, "{{")) return messages_->template_error(origin_);
  messages_->error(origin_, Message("'{}' is not {}", key_, expected),
                   value_->text.starts_with('$')
                       ? "fill in the variables first, for example with `envsubst`"
                       : "");
}

bool Field::expect(YamlValue::Kind kind, const char* expected) const {
  if (!*this) return false;
  // Helm charts print {} for an empty list, and [] for an empty map.
  const bool is_empty_collection =
      !is(YamlValue::Kind::scalar) && value_->items.empty() && value_->entries.empty();
  if (!is(kind) && (kind == YamlValue::Kind::scalar || !is_empty_collection)) reject(expected);
  return is(kind);
}

Field Field::child(const YamlValue* value, const char* key, SourceSpan span) const {
  Field field = *this;
  field.value_ = value;
  field.key_ = key;
  field.origin_.span = span;
  return field;
}

Field Field::operator[](const char* key) const {
  if (expect(YamlValue::Kind::map, "a map")) {
    for (const MapEntry& entry : value_->entries) {
      if (entry.key.text == key) return child(&entry.value, key, entry.key.span);
    }
  }
  return child(nullptr, key, origin_.span);
}

std::vector<Field> Field::items() const {
  std::vector<Field> fields;
  if (!expect(YamlValue::Kind::sequence, "a list")) return fields;
  for (const YamlValue& item : value_->items) {
    if (item.kind != YamlValue::Kind::null) fields.push_back(child(&item, key_, item.span));
  }
  return fields;
}

std::vector<std::pair<std::string, Field>> Field::entries() const {
  std::vector<std::pair<std::string, Field>> fields;
  if (!expect(YamlValue::Kind::map, "a map")) return fields;
  for (const MapEntry& entry : value_->entries)
    fields.emplace_back(entry.key.text, child(&entry.value, key_, entry.key.span));
  return fields;
}

std::string Field::text(std::string_view fallback) const {
  return expect(YamlValue::Kind::scalar, "a string") ? value_->text : std::string(fallback);
}

std::vector<std::string> Field::texts() const {
  std::vector<std::string> values;
  for (const Field& item : items()) values.push_back(item.text());
  return values;
}

std::string Field::name() const {
  std::string value = text();
  if (is_printable_name(value)) return value;
  reject("a valid name");
  return "invalid";
}

std::optional<int> Field::integer(int min, int max) const {
  if (!*this) return std::nullopt;
  const std::string& digits = value_->text;
  const char* const end = digits.data() + digits.size();
  double number = 0;
  const auto parsed = std::from_chars(digits.data(), end, number);
  if (parsed.ec == std::errc{} && parsed.ptr == end && number >= min && number <= max &&
      number == std::floor(number))
    return static_cast<int>(number);
  reject(Message("a whole number from {} to {}", min, max));
  return std::nullopt;
}

bool Field::is_true() const {
  // Kubernetes reads YAML 1.1.
  return is_one_of(text(), {"true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y"});
}

Labels Field::labels() const {
  Labels values;
  for (const auto& [key, value] : entries()) values[key] = value.text();
  return values;
}

LabelSelector Field::label_map_selector() const {
  LabelSelector result;
  for (const auto& [key, value] : labels()) result.requirements.push_back({key, "In", {value}});
  return result;
}

LabelSelector Field::selector() const {
  LabelSelector result = (*this)["matchLabels"].label_map_selector();
  for (const Field& expression : (*this)["matchExpressions"].items()) {
    const std::string op = expression["operator"].text("In");
    if (!is_one_of(op, {"In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"}))
      expression["operator"].reject("In, NotIn, Exists, DoesNotExist, Gt or Lt");
    result.requirements.push_back({expression["key"].text(), op, expression["values"].texts()});
  }
  return result;
}

bool Field::has_same_value(const Field& other) const {
  return *this && other ? are_equal_values(*value_, *other.value_) : !*this && !other;
}

}  // namespace nines::kubernetes::manifests
