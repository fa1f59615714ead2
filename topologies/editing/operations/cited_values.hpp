// Sets and erases values together with their entry under `source`, so that a citation never stays
// attached to a value that it does not support.
#pragma once

#include <string>

#include "topologies/editing/operations/editable_document.hpp"

namespace nines {

/// Sets the key at `path` to the YAML text `value`, and drops the citation of its old value.
bool set_uncited_value(EditableDocument& edit, const KeyPath& path, const std::string& value);
/// Sets the key at `path`, and marks its value as a round estimate.
bool set_round_estimate(EditableDocument& edit, const KeyPath& path, const std::string& value);
/// Erases the key at `path` and its citation. Succeeds if the key is absent.
bool erase_value_and_citation(EditableDocument& edit, const KeyPath& path);

}  // namespace nines
