// Carries changes of a parsed document over to its text.
#pragma once

#include "topologies/editing/text/document_edit.hpp"

namespace nines {

/// Edits `text` until it parses to `edited`. What did not change stays as it is written, with its
/// comments. Returns false, and changes nothing, if the text cannot express the change, as when an
/// anchor changes without its aliases.
bool splice(EditableYamlText& text, const YamlValue& edited);

}  // namespace nines
