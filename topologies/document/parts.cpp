#include "topologies/document/parts.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "nines_parts.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/reader.hpp"

namespace nines {
namespace {

std::vector<CatalogueEntry> parse_catalogue() {
  Diagnostics errors;
  YamlValue root = parse_yaml(SourceText("parts.yaml", kPartsYaml), errors);
  root.shift_spans(kCatalogueOffset);
  std::vector<CatalogueEntry> parts;
  for (auto& [name, keys] : root.entries) {
    CatalogueEntry& part =
        parts.emplace_back(CatalogueEntry{name.text, keys.find("about")->text, {}, {}});
    std::erase_if(keys.entries, [](const MapEntry& entry) { return entry.key.text == "about"; });
    part.inputs = collect_inputs(keys, type_schema(), "parts." + name.text, errors);
    part.definition = std::move(keys);
  }
  CHECK(errors.empty(), "parts.yaml: {}", errors.sorted().front().message);
  return parts;
}

}  // namespace

const std::vector<CatalogueEntry>& catalogue_entries() {
  static const std::vector<CatalogueEntry> parts = parse_catalogue();
  return parts;
}

const CatalogueEntry* find_catalogue_entry(const std::string& name) {
  const auto it = std::ranges::find(catalogue_entries(), name, &CatalogueEntry::name);
  return it == catalogue_entries().end() ? nullptr : &*it;
}

}  // namespace nines
