#include "topologies/editing/operations/cited_values.hpp"

#include "topologies/document/inputs.hpp"

namespace nines {
namespace {

KeyPath path_of_citation(KeyPath path) {
  path.insert(path.end() - 1, kCitationKey);
  return path;
}

bool erase_if_present(EditableDocument& edit, const KeyPath& path) {
  return edit.find(path) == nullptr || edit.erase(path);
}

}  // namespace

bool set_uncited_value(EditableDocument& edit, const KeyPath& path, const std::string& value) {
  return edit.set(path, value) && erase_if_present(edit, path_of_citation(path));
}

bool set_round_estimate(EditableDocument& edit, const KeyPath& path, const std::string& value) {
  if (!edit.set(path, value)) return false;
  KeyPath source_path = path;
  source_path.back() = kCitationKey;
  const YamlValue* const source = edit.find(source_path);
  // A single citation for the whole map leaves no place for one of this key.
  return (source != nullptr && source->kind == YamlValue::Kind::scalar) ||
         edit.set(path_of_citation(path), "round");
}

bool erase_value_and_citation(EditableDocument& edit, const KeyPath& path) {
  return erase_if_present(edit, path_of_citation(path)) && erase_if_present(edit, path);
}

}  // namespace nines
