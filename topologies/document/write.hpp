// Serialises a topology, as a tree of values or as YAML text.
#pragma once

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns a document that loads to the same topology, with types merged and name ranges and
/// globs expanded. Its values keep their spans in the original text.
YamlValue to_expanded_document(const Topology& topology);

/// Returns the expanded document as YAML text, with the samples of `empirical(file=…)` inlined.
std::string to_expanded_yaml_text(const Topology& topology, const ReferencedDataFiles& files = {});

}  // namespace nines
