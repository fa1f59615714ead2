#include "topologies/language/standard_spellings.hpp"

#include <algorithm>

#include "models/catalogue/catalogue.hpp"
#include "models/declarations/spellings.hpp"
#include "topologies/language/old_keys.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

void rename_aliased_keys(YamlValue& map, const MapSchema& schema) {
  for (MapEntry& entry : map.entries) {
    std::string standard = standard_key_in(schema, entry.key.text);
    if (standard != entry.key.text && map.find(standard) == nullptr) {
      entry.value.text = value_for_current_key(entry.key.text, entry.value.text);
      entry.key.text = std::move(standard);
    }
  }
}

/// Rewrites "2 years" as "2y" and, where `p` accepts it, "0.92" as "92 %".
void use_standard_units(YamlValue& value, const Parameter& p) {
  const bool has_units = p.type == ValueType::quantity || p.type == ValueType::mean_time ||
                         p.type == ValueType::distribution;
  // A distribution may name a file or a crew, such as "24hours".
  const bool has_name = value.text.contains("file=") || value.text.starts_with("by(");
  if (has_units && !has_name) value.text = with_time_symbols(value.text);
  if (!p.accepts_plain_fraction) return;
  if (const auto share = parse_number(value.text).value; share && *share > 0 && *share < 1)
    value.text = fmt::format("{:.15g} %", 100.0 * *share);
}

}  // namespace

void use_standard_spellings(YamlValue& map, const MapSchema& schema) {
  rename_aliased_keys(map, schema);
  for (auto& [key, value] : map.entries) {
    if (key.text == "source") rename_aliased_keys(value, schema);  // citations, by key
    const Parameter* const p = find_parameter(schema, key.text);
    if (p == nullptr) continue;
    if (p->type == ValueType::keyword)
      value.text = std::string(standard_keyword(p->key, current_keyword(p->key, value.text)));
    use_standard_units(value, *p);
    if (!p->nested_schema) continue;
    for (YamlValue& item : value.items) use_standard_spellings(item, *p->nested_schema);
    if (p->type != ValueType::table) {
      use_standard_spellings(value, *p->nested_schema);
      continue;
    }
    for (auto& [name, entry] : value.entries)
      use_standard_spellings(entry, schema_for_entry(entry, *p->nested_schema));
  }
}

std::string standard_key_anywhere(std::string_view key) {
  return std::string(standard_key(current_key(key)));
}

std::string standard_key_in(const MapSchema& schema, const std::string& key) {
  const std::string standard(standard_key(current_key(key, schema.name)));
  return standard != key && find_parameter(schema, standard) != nullptr ? standard : key;
}

void name_key_as_written(Diagnostic& diagnostic, const SourceText& source) {
  // The span begins at the key or at its value.
  constexpr std::string_view kKeyLetters = "abcdefghijklmnopqrstuvwxyz_";
  const std::string_view text = source.text();
  std::size_t colon = text.find_first_not_of(kKeyLetters, diagnostic.span.begin);
  if (colon == text.npos || text[colon] != ':') colon = std::size_t{diagnostic.span.begin} - 2;
  if (colon >= text.size() || text[colon] != ':') return;
  const std::size_t begin = text.find_last_not_of(kKeyLetters, colon - 1) + 1;
  const std::string written(text.substr(begin, colon - begin));
  const std::string key(written == "rpo" ? "rpo_time" : standard_key_anywhere(written));
  if (key != written && !diagnostic.message.mentions(written))
    diagnostic.message = diagnostic.message.replacing("'" + key + "'", Message("'{}'", written));
}

const MapSchema& schema_for_entry(const YamlValue& entry, const MapSchema& table_schema) {
  const YamlValue* const name = entry.find("policy");
  const Policy* const policy =
      name != nullptr ? find_policy(std::string(standard_keyword("policy", name->text))) : nullptr;
  return policy != nullptr ? policy->schema : table_schema;
}

}  // namespace nines
