#include "topologies/document/resolved.hpp"

#include <algorithm>
#include <unordered_set>

#include "engine/base/check.hpp"

namespace nines {

std::map<std::string, const Setting*> ResolvedEntry::effective_settings() const {
  std::map<std::string, const Setting*> result;
  for (const auto& [key, setting] : derived_settings) result.emplace(key, &setting);
  for (const auto& [key, setting] : settings->values) {
    if (!is_inheritance_key(key)) result.emplace(key, &setting);
  }
  for (const auto& [key, setting] : settings->ideal_values) result.emplace(key, &setting);
  return result;
}

const std::vector<ResolvedEntry>& ResolvedDocument::section_entries(
    const std::string& section) const {
  const auto it =
      std::ranges::find(sections, section, [](auto& s) { return s.schema_parameter->key; });
  CHECK(it != sections.end(), "no section '{}'", section);
  return it->entries;
}

std::vector<ResolvedEntry>& ResolvedDocument::section_entries(const std::string& section) {
  return const_cast<std::vector<ResolvedEntry>&>(std::as_const(*this).section_entries(section));
}

void ResolvedDocument::for_each_setting(
    const std::function<void(const std::string&, const Setting&)>& visit) const {
  for (const ResolvedSection& section : sections) {
    for (const ResolvedEntry& map : section.entries) {
      if (map.index_in_name_range == 0) map.settings->for_each_key(visit);
    }
  }
}

std::vector<NumericModelInput> ResolvedDocument::inputs_in_use() const {
  std::unordered_set<std::uint32_t> offsets;
  for_each_setting([&](const std::string&, const Setting& setting) {
    if (!setting.is_default) offsets.insert(setting.value_span.begin);
  });
  std::vector<NumericModelInput> used;
  for (const NumericModelInput& input : inputs) {
    if (offsets.erase(input.span.begin) > 0) used.push_back(input);
  }
  return used;
}

OrderedSettings in_document_order(const std::map<std::string, const Setting*>& keys) {
  OrderedSettings ordered(keys.begin(), keys.end());
  // `kind` goes first, even if keys inherited from a type appear earlier in the text.
  std::ranges::stable_sort(ordered, [](const auto& a, const auto& b) {
    return std::pair(a.first != "kind", a.second->key_span.begin) <
           std::pair(b.first != "kind", b.second->key_span.begin);
  });
  return ordered;
}

OrderedSettings in_document_order(const Settings& settings) {
  std::map<std::string, const Setting*> keys;
  for (const auto& [key, setting] : settings.values) keys.emplace(key, &setting);
  for (const auto& [key, setting] : settings.ideal_values) keys.emplace(key, &setting);
  return in_document_order(keys);
}

}  // namespace nines
