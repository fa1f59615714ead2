// Parses YAML, and therefore JSON, into a tree of `YamlValue`. Only this module uses yaml-cpp.
#pragma once

#include "topologies/language/diagnostic.hpp"

namespace nines {

// Limits that protect against malicious or runaway input.
inline constexpr std::size_t kMaxDocumentBytes = 64U << 20U;
/// High enough for any document that `to_expanded_yaml_text` produces.
inline constexpr std::size_t kMaxYamlValues = kMaxDocumentBytes / 8;
inline constexpr std::size_t kMaxAliasedValues = 1'000'000;  ///< total over all aliases
inline constexpr std::size_t kMaxYamlDepth = 24;

/// Returns the root of the document. Errors go to `diagnostics`, and may leave the tree incomplete.
YamlValue parse_yaml(const SourceText& source, Diagnostics& diagnostics);

}  // namespace nines
