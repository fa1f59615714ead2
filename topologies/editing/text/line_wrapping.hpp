// Keeps the YAML that edits generate readable, by breaking long one-line maps and lists.
#pragma once

#include <cstddef>

#include "topologies/editing/text/document_edit.hpp"

namespace nines {

inline constexpr std::size_t kMaxGeneratedLineLength = 100;

/// Rewrites as blocks the {…} and […] values whose lines have become too long since `before`.
/// Values that were already too long, or that have comments, anchors or aliases, stay as they are.
void wrap_new_long_lines(EditableYamlText& edit, const EditableYamlText& before);

}  // namespace nines
