#include "topologies/editing/text/long_form.hpp"

#include <algorithm>
#include <utility>

#include "topologies/reading/short_forms.hpp"

namespace nines {
namespace {

/// Edits the value at `path`, which is `before`, until it is `after`. It changes as little text as
/// it can, so that comments stay.
bool write_differences(EditableYamlText& edit, const KeyPath& path, const YamlValue& before,
                       const YamlValue& after) {
  const auto below = [&](const std::string& key) {
    KeyPath longer = path;
    longer.push_back(key);
    return longer;
  };
  const std::string yaml = to_flow_yaml(after);
  if (to_flow_yaml(before) == yaml) return true;
  if (path == KeyPath{"faults"}) {  // the only list whose items are maps, and change in place
    for (std::size_t i = 0; i < after.items.size(); ++i) {
      if (!write_differences(edit, below(std::to_string(i)), before.items[i], after.items[i]))
        return false;
    }
    return true;
  }
  if (before.entries.empty() || after.entries.empty()) return edit.set(path, yaml);
  const auto write = [&](const MapEntry& entry) {
    const YamlValue* const old = before.find(entry.key.text);
    return old != nullptr ? write_differences(edit, below(entry.key.text), *old, entry.value)
                          : edit.set(below(entry.key.text), to_flow_yaml(entry.value));
  };
  // Erasing comes last, because it also removes a map that it leaves empty.
  return std::ranges::all_of(after.entries, write) &&
         std::ranges::all_of(before.entries, [&](const MapEntry& entry) {
           return after.find(entry.key.text) != nullptr || edit.erase(below(entry.key.text));
         });
}

}  // namespace

EditableYamlText in_long_form(std::string text) {
  EditableYamlText original(std::move(text));
  YamlValue expanded = original.root();
  if (!expand_short_forms(expanded)) return original;
  EditableYamlText edit = original;
  if (!write_differences(edit, {}, original.root(), expanded)) return original;
  return edit;
}

}  // namespace nines
