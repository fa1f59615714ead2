// Resolves a parsed YAML document: checks each value, merges types and expands ranges.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the resolved document. Invalid values are reported to `diagnostics` and omitted.
ResolvedDocument resolve_document(const YamlValue& root, Diagnostics& diagnostics,
                                  ReferencedDataFiles& files);

}  // namespace nines
