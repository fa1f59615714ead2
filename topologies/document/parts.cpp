#include "topologies/document/parts.hpp"

#include <algorithm>
#include <charconv>
#include <map>

#include "engine/base/check.hpp"
#include "nines_parts.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/reader.hpp"

namespace nines {
namespace {

std::vector<PartsCatalogueEntry> parse_catalogue() {
  Diagnostics errors;
  YamlValue root = parse_yaml(SourceText("parts.yaml", kPartsYaml), errors);
  root.shift_spans(kCatalogueOffset);
  std::vector<PartsCatalogueEntry> parts;
  for (auto& [name, keys] : root.entries) {
    const YamlValue* const kind = keys.find("kind");
    PartsCatalogueEntry& part = parts.emplace_back(PartsCatalogueEntry{
        name.text, keys.find("about")->text, kind != nullptr ? kind->text : "", {}, {}});
    if (const YamlValue* const errors_per_bit = keys.find("read_errors")) {
      std::from_chars(errors_per_bit->text.data(), std::to_address(errors_per_bit->text.end()),
                      part.read_errors_per_bit.emplace());
    }
    std::erase_if(keys.entries, [](const MapEntry& entry) {
      return entry.key.text == "about" || entry.key.text == "kind" ||
             entry.key.text == "read_errors";
    });
    part.inputs = collect_inputs(keys, component_type_schema(), "parts." + name.text, errors);
    part.definition = std::move(keys);
  }
  CHECK(errors.empty(), "parts.yaml: {}", errors.sorted().front().message.english());
  return parts;
}

}  // namespace

const std::vector<PartsCatalogueEntry>& catalogue_entries() {
  static const std::vector<PartsCatalogueEntry> parts = parse_catalogue();
  return parts;
}

const PartsCatalogueEntry* find_catalogue_entry(const std::string& name) {
  const auto it = std::ranges::find(catalogue_entries(), name, &PartsCatalogueEntry::name);
  return it == catalogue_entries().end() ? nullptr : &*it;
}

bool is_outside_supply(const std::string& part) {
  return part.starts_with("mains-") || part == "internet-line" || part == "campus-access-line" ||
         part == "backbone-connection";
}

const PartsCatalogueEntry* typical_part_of_kind(const std::string& kind) {
  static const std::map<std::string, std::string> kPartByKind{
      {"node", "server-x86"},        {"load_balancer", "load-balancer-appliance"},
      {"switch", "switch-tor"},      {"router", "router-core"},
      {"firewall", "firewall"},      {"wan", "backbone-connection"},
      {"internet", "internet-line"}, {"storage", "nas"},
      {"volume", "hard-disk"}};
  const auto part = kPartByKind.find(kind);
  return part == kPartByKind.end() ? nullptr : find_catalogue_entry(part->second);
}

}  // namespace nines
