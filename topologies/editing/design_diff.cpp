#include "topologies/editing/design_diff.hpp"

#include <array>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/declarations/title.hpp"
#include "topologies/document/inputs.hpp"
#include "topologies/document/write.hpp"

namespace nines {
namespace {

using NameSet = std::set<std::string>;
using ValuesByKey = std::map<std::string, const YamlValue*>;

/// The entries of a design, with types merged and ranges expanded.
class ExpandedEntries {
 public:
  using Id = std::pair<std::string, std::string>;  ///< the section and the name

  explicit ExpandedEntries(const Topology& topology) : document_(to_expanded_document(topology)) {
    for (const auto& [key, section] : document_.entries) {
      if (key.text == kCitationKey || key.text == "layout") continue;
      if (key.text == "objectives" || key.text == "costs") {
        add({key.text, key.text}, section);
        continue;
      }
      for (std::size_t i = 0; i < section.items.size(); ++i)
        add({key.text, fmt::format("{} {}", key.text, i + 1)}, section.items[i]);
      for (const auto& [name, entry] : section.entries)
        add({key.text, (key.text == "domains" ? "domain:" : "") + name.text}, entry);
    }
  }
  ExpandedEntries(const ExpandedEntries&) = delete;  // the entries point into the document
  ExpandedEntries& operator=(const ExpandedEntries&) = delete;

  const std::vector<Id>& ids() const { return ids_; }
  const YamlValue* find(const Id& id) const {
    const auto found = entries_.find(id);
    return found == entries_.end() ? nullptr : found->second;
  }

 private:
  void add(const Id& id, const YamlValue& entry) {
    ids_.push_back(id);
    entries_[id] = &entry;
  }

  YamlValue document_;
  std::vector<Id> ids_;
  std::map<Id, const YamlValue*> entries_;
};

void add_leaf_values(const std::string& prefix, const YamlValue& map, ValuesByKey& values) {
  for (const auto& [key, value] : map.entries) {
    if (key.text == kCitationKey || (prefix.empty() && key.text == kTitleKey)) continue;
    if (value.kind == YamlValue::Kind::map) {
      add_leaf_values(prefix + key.text + ".", value, values);
    } else {
      values[prefix + key.text] = &value;
    }
  }
}

/// A scalar is a list of one item, as in the language.
std::vector<std::string> items_except(const NameSet& ignored, const YamlValue& value) {
  std::vector<std::string> items;
  if (value.kind == YamlValue::Kind::scalar && !ignored.contains(value.text))
    items.push_back(value.text);
  for (const YamlValue& item : value.items) append(items, items_except(ignored, item));
  for (const auto& [key, inner] : value.entries)
    items.push_back(key.text + ": [" + join(items_except(ignored, inner), ", ") + "]");
  return items;
}

std::string text_of_items(const YamlValue* value, const NameSet& ignored = {}) {
  if (value == nullptr) return "";
  const std::vector<std::string> items = items_except(ignored, *value);
  return items.size() <= 1 ? join(items, "") : "[" + join(items, ", ") + "]";
}

std::vector<std::string> names_only_in(const ExpandedEntries& one, const ExpandedEntries& other) {
  std::vector<std::string> names;
  for (const ExpandedEntries::Id& id : one.ids()) {
    if (other.find(id) == nullptr) names.push_back(id.second);
  }
  return names;
}

/// Gathers the entries in which a key changes in the same way.
void add_changed_keys(const ExpandedEntries& before, const ExpandedEntries& after,
                      const NameSet& new_or_gone, std::vector<DesignChange>& changes) {
  std::map<std::array<std::string, 4>, std::size_t> positions;
  for (const ExpandedEntries::Id& id : before.ids()) {
    if (after.find(id) == nullptr) continue;
    ValuesByKey old_values, new_values;
    add_leaf_values("", *before.find(id), old_values);
    add_leaf_values("", *after.find(id), new_values);
    for (const auto& [key, value] : new_values) old_values.try_emplace(key);
    for (const auto& [key, old_value] : old_values) {
      const YamlValue* const new_value = new_values[key];
      if (text_of_items(old_value, new_or_gone) == text_of_items(new_value, new_or_gone)) continue;
      const DesignChange change{.element_names = {},
                                .section = id.first,
                                .setting_key = key,
                                .old_value = text_of_items(old_value),
                                .new_value = text_of_items(new_value)};
      const auto [position, is_new] = positions.try_emplace(
          {change.section, key, change.old_value, change.new_value}, changes.size());
      if (is_new) changes.push_back(change);
      changes[position->second].element_names.push_back(id.second);
    }
  }
}

}  // namespace

std::vector<DesignChange> diff_designs(const Topology& from, const Topology& to) {
  const ExpandedEntries before(from);
  const ExpandedEntries after(to);
  std::vector<DesignChange> changes{{DesignChange::Kind::removed, names_only_in(before, after)},
                                    {DesignChange::Kind::added, names_only_in(after, before)}};
  NameSet new_or_gone;
  for (const DesignChange& change : changes) {
    // A key may name a domain with or without its prefix.
    for (const std::string& name : change.element_names)
      new_or_gone.insert({name, name.substr(name.find(':') + 1)});
  }
  std::erase_if(changes, [](const DesignChange& change) { return change.element_names.empty(); });
  add_changed_keys(before, after, new_or_gone, changes);
  return changes;
}

}  // namespace nines
