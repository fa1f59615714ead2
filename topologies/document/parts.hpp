// The built-in catalogue of parts: topologies/parts.yaml, compiled into the program.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "topologies/document/inputs.hpp"

namespace nines {

struct PartsCatalogueEntry {
  std::string name;
  std::string description;
  std::string kind;      ///< of a component that states none; empty: its use decides
  YamlValue definition;  ///< a map with the same keys as an entry of `types`
  std::vector<NumericModelInput> inputs;
  std::optional<double> read_errors_per_bit = {};
};

const std::vector<PartsCatalogueEntry>& catalogue_entries();
/// Returns null if the catalogue has no entry called `name`.
const PartsCatalogueEntry* find_catalogue_entry(const std::string& name);
/// Returns the entry that stands for any component of `kind`; null for clients, links and domains.
const PartsCatalogueEntry* typical_part_of_kind(const std::string& kind);
/// True for a part that a utility or carrier runs. Its outages hit all customers in the area.
bool is_outside_supply(const std::string& part);

/// Source offsets in the catalogue start here, so that they cannot collide with a document's.
inline constexpr std::uint32_t kCatalogueOffset = 0x80000000U;
inline bool is_span_in_parts_catalogue(SourceSpan span) { return span.begin >= kCatalogueOffset; }

}  // namespace nines
