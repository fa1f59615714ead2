#include "topologies/language/standard_spellings.hpp"

#include <algorithm>

#include "models/catalogue/catalogue.hpp"
#include "models/declarations/spellings.hpp"

namespace nines {
namespace {

void rename_aliased_keys(YamlValue& map, const MapSchema& schema) {
  for (MapEntry& entry : map.entries) {
    std::string standard = standard_key_in(schema, entry.key.text);
    if (standard == entry.key.text || map.find(standard) != nullptr) continue;
    entry.key.text = std::move(standard);
    entry.key.was_written_as_alias = true;
  }
}

}  // namespace

void use_standard_spellings(YamlValue& map, const MapSchema& schema) {
  rename_aliased_keys(map, schema);
  for (auto& [key, value] : map.entries) {
    if (key.text == "source") rename_aliased_keys(value, schema);  // citations, by key
    const Parameter* const p = find_parameter(schema, key.text);
    if (p == nullptr) continue;
    if (p->type == ValueType::keyword)
      value.text = std::string(standard_keyword(p->key, value.text));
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

std::string key_as_written(const YamlValue& key) {
  return key.was_written_as_alias ? std::string(old_key(key.text)) : key.text;
}

void name_key_as_written(Diagnostic& diagnostic, const SourceText& source) {
  const std::string message = diagnostic.message.english();
  const std::size_t closing_quote = message.find('\'', 1);
  if (!message.starts_with('\'') || closing_quote == std::string::npos) return;
  const std::string key = message.substr(1, closing_quote - 1);
  const std::string alias(key == "rpo_time" ? "rpo" : old_key(key));
  if (alias == key) return;
  // The span is on the key or on its value, so the key ends at most a few characters before it.
  const std::size_t begin =
      diagnostic.span.begin - std::min<std::size_t>(diagnostic.span.begin, alias.size() + 2);
  if (begin < source.text().size() &&
      source.text().substr(begin, 2 * alias.size() + 3).find(alias + ":") != std::string::npos)
    diagnostic.message = diagnostic.message.replacing("'" + key + "'", Message("'{}'", alias));
}

const MapSchema& schema_for_entry(const YamlValue& entry, const MapSchema& table_schema) {
  const YamlValue* const name = entry.find("policy");
  const Policy* const policy =
      name != nullptr ? find_policy(std::string(standard_keyword("policy", name->text))) : nullptr;
  return policy != nullptr ? policy->schema : table_schema;
}

}  // namespace nines
