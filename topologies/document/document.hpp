// Declares the sections of a topology document and their keys.
#pragma once

#include "models/components/kind.hpp"

namespace nines {

/// Returns the YAML section for a component kind: `components`, `links`, `domains` or `streams`.
std::string section_for_kind(const ComponentKind& kind);
/// Returns "link", "domain" or "stream" for those kinds, and "component" for any other or null.
std::string noun_for_kind(const ComponentKind* kind);
/// Returns the schema of the document's top level, which contains all other schemas.
const MapSchema& document_schema();
/// Returns the keys that an entry of `components` may have, whatever its kind.
const MapSchema& component_schema();
/// Returns the keys that an entry of `types` may have: those of all kinds, `like` and `part`.
const MapSchema& component_type_schema();
const MapSchema& service_schema();
/// Returns the keys that a group may have, whatever its policy.
const MapSchema& group_schema();

}  // namespace nines
