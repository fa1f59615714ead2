// Carries the changes of a parsed document over to its text. All edits work on the tree, and only
// this folder changes the text. Start here; the other files are the parts of the splice.
#pragma once

#include <optional>
#include <string>

#include "topologies/editing/text/yaml_text.hpp"

namespace nines {

/// Returns `original`, changed so that it parses to `edited`, or nullopt if the splice cannot write
/// that. Spans beyond the end of `original` refer to `pasted_text`, as if that followed it.
///
/// Invariants:
///  - The result parses to `edited`, with its keys in order, except that new sections go before
///    `layout`. Each result is parsed to check this.
///  - What did not change stays as it is written. A renamed entry keeps its text and comments.
///  - An alias is never rewritten, so an anchor changes only together with all its aliases.
///  - New lines have the line ending of `original`, and are wrapped if they are too long.
std::optional<std::string> splice(const YamlText& original, YamlValue edited,
                                  const std::string& pasted_text = {});

}  // namespace nines
