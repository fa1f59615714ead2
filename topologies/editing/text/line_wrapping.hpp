// Keeps the YAML that edits generate readable, by breaking long one-line maps and lists.
#pragma once

#include <cstddef>

#include "topologies/editing/text/yaml_text.hpp"

namespace nines {

inline constexpr std::size_t kMaxGeneratedLineLength = 100;

/// Returns `after`, with the {…} and […] values whose lines have become too long since `before` as
/// blocks. Values that were already too long, or that have comments, anchors or aliases, stay.
std::string with_new_long_lines_wrapped(const YamlText& after, const YamlText& before);

}  // namespace nines
