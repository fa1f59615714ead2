#include "topologies/editing/text/splice.hpp"

#include <algorithm>

#include "topologies/editing/tree_diff.hpp"

namespace nines {
namespace {

bool make_edit(EditableYamlText& text, const TreeEdit& edit) {
  if (edit.path.empty()) return false;  // the whole text would go
  const std::string value =
      edit.value.kind == YamlValue::Kind::null ? "" : to_flow_yaml(edit.value);
  switch (edit.kind) {
    case TreeEdit::Kind::replace:
      return text.set(edit.path, value);
    case TreeEdit::Kind::insert:
      return edit.other_key.empty() ? text.set(edit.path, value)
                                    : text.insert_before(edit.path, value, edit.other_key);
    case TreeEdit::Kind::erase:
      return text.erase(edit.path);
    case TreeEdit::Kind::rename:
      break;
  }
  return text.rename_key(edit.path, edit.other_key);
}

}  // namespace

bool splice(EditableYamlText& text, const YamlValue& edited) {
  EditableYamlText changed = text;
  if (!std::ranges::all_of(diff_trees(text.root(), edited),
                           [&](const TreeEdit& edit) { return make_edit(changed, edit); }))
    return false;
  // The text puts a new section before `layout`, wherever the tree has it.
  const auto has_section = [&](const MapEntry& section) {
    const YamlValue* const written = changed.root().find(section.key.text);
    return written != nullptr && are_equal_trees(*written, section.value);
  };
  if (changed.root().entries.size() != edited.entries.size() ||
      !std::ranges::all_of(edited.entries, has_section))
    return false;
  text = std::move(changed);
  return true;
}

}  // namespace nines
