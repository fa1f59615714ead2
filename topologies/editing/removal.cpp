#include "topologies/editing/removal.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "topologies/document/document.hpp"
#include "topologies/editing/references.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

using NameSet = std::set<std::string>;

/// Returns the label of an entry for messages, e.g. "web-2" or "group 'web'".
std::string entry_label(const Parameter& section, const std::string& name) {
  if (name.empty()) return "a " + section.nested_schema->name;
  return section.key == "components" ? name
                                     : fmt::format("{} '{}'", section.nested_schema->name, name);
}

/// Adds to `names` the text of a scalar, or of all scalars in a list. `node` may be null.
void collect_scalars(const YamlValue* node, NameSet& names) {
  if (node == nullptr) return;
  if (node->kind == YamlValue::Kind::scalar) names.insert(node->text);
  for (const YamlValue& item : node->items) collect_scalars(&item, names);
}

bool can_refer_to(const Parameter& parameter, const std::string& section) {
  using enum NameKind;
  static const std::map<std::string, NameKinds> kinds_by_section{
      {"components", {component, client, member}},
      {"links", {link, component, client, member}},
      {"domains", {domain}},
      {"groups", {group}},
      {"services", {service}},
      {"crews", {crew}}};
  const auto it = kinds_by_section.find(section);
  return it != kinds_by_section.end() &&
         std::ranges::any_of(it->second, [&](NameKind kind) { return parameter.refers_to(kind); });
}

class CascadingEntryRemover {
 public:
  explicit CascadingEntryRemover(YamlValue& root) : root_(root) {}

  void request_removal(const LocatedName& name, Diagnostics& errors) {
    std::vector<std::string> all_names;
    const std::size_t count_before = requested_removals_.size();
    for_each_section([&](const Parameter& section, YamlValue& node) {
      for (const auto& [key, value] : node.entries) {
        const std::string qualified_name = section.key + "." + key.text;
        all_names.push_back(key.text);
        if (matches_glob(name.name, key.text) || matches_glob(name.name, qualified_name) ||
            (section.key == "domains" && matches_glob(name.name, "domain:" + key.text))) {
          requested_removals_.push_back(qualified_name);
        }
      }
    });
    if (requested_removals_.size() == count_before) {
      errors.add_error(name.span, Message("nothing in the topology is named '{}'", name.name),
                       suggestion_for(name.name, all_names));
    } else if (requested_removals_.size() > count_before + 1 && !name.name.contains('*')) {
      errors.add_error(
          name.span, Message("'{}' is ambiguous: several entries have that name", name.name),
          list_of_choices({requested_removals_[count_before], requested_removals_.back()}));
    }
  }

  std::vector<std::string> remove_all() {
    names_to_remove_.insert(requested_removals_.begin(), requested_removals_.end());
    for (std::size_t count_before = 0;
         count_before != removed_labels_.size() + names_to_remove_.size();) {
      count_before = removed_labels_.size() + names_to_remove_.size();
      for_each_section([&](const Parameter& section, YamlValue& node) {
        remove_entries_in_section(section, node);
      });
      queue_orphaned_members();
      matches_only_removed_entries_cache_.clear();
    }
    std::erase_if(root_.entries, [](const MapEntry& section) {
      return section.value.kind != YamlValue::Kind::scalar && section.value.entries.empty() &&
             section.value.items.empty();
    });
    return removed_labels_;
  }

 private:
  void for_each_section(const std::function<void(const Parameter&, YamlValue&)>& visit) {
    for (auto& [key, node] : root_.entries) {
      if (key.text == kCitationKey) continue;
      const Parameter& section = *find_parameter(document_schema(), key.text);
      if (section.type == ValueType::table || section.type == ValueType::list) visit(section, node);
    }
  }

  void remove_entries_in_section(const Parameter& section, YamlValue& node) {
    const auto try_remove = [&](const std::string& name, YamlValue& map) {
      const std::string qualified_name = section.key + "." + name;
      const bool is_requested = names_to_remove_.contains(qualified_name);
      if (!is_requested && drop_removed_references(section, name, map)) return false;
      removed_labels_.push_back(entry_label(section, name));
      removed_names_.insert(qualified_name);
      if (is_requested) collect_scalars(map.find("members"), members_of_removed_groups_);
      return true;
    };
    // Decide first and erase afterwards, because `try_remove` matches patterns against the entries.
    std::set<const YamlValue*> removed_maps;
    for (auto& [key, map] : node.entries) {
      if (try_remove(key.text, map)) removed_maps.insert(&map);
    }
    for (YamlValue& map : node.items) {
      if (try_remove("", map)) removed_maps.insert(&map);
    }
    std::erase_if(node.entries,
                  [&](const MapEntry& entry) { return removed_maps.contains(&entry.value); });
    std::erase_if(node.items, [&](const YamlValue& map) { return removed_maps.contains(&map); });
  }

  void queue_orphaned_members() {
    NameSet grouped_members;
    const YamlValue* const groups = root_.find("groups");
    for (const auto& [key, group] : groups->entries)
      collect_scalars(group.find("members"), grouped_members);
    for (const std::string& name : std::exchange(members_of_removed_groups_, {})) {
      if (grouped_members.contains(name)) continue;
      for (const char* section : {"components.", "groups."})
        names_to_remove_.insert(section + name);
    }
  }

  /// Returns true if `reference`, which may be a pattern or "domain:x", matches a removed entry and
  /// no remaining one.
  bool matches_only_removed_entries(const std::string& reference, const Parameter& p) {
    if (reference.starts_with("domain:"))
      return removed_names_.contains("domains." + reference.substr(7));
    // Cache the answer for this pass, because thousands of components may share one pattern.
    const auto [cached, inserted] =
        matches_only_removed_entries_cache_.try_emplace({reference, &p}, false);
    if (!inserted) return cached->second;
    bool any_removed = false;
    bool any_left = false;
    for_each_section([&](const Parameter& section, const YamlValue& node) {
      if (!can_refer_to(p, section.key)) return;
      const std::string pattern = section.key + "." + reference;
      const bool is_pattern = reference.contains('*');
      any_removed = any_removed || removed_names_.contains(pattern) ||
                    (is_pattern && std::ranges::any_of(removed_names_, [&](auto& name) {
                       return matches_glob(pattern, name);
                     }));
      any_left =
          any_left || (is_pattern && std::ranges::any_of(node.entries, [&](const MapEntry& entry) {
                         return matches_glob(reference, entry.key.text) &&
                                !removed_names_.contains(section.key + "." + entry.key.text);
                       }));
    });
    return cached->second = any_removed && !any_left;
  }

  /// Returns true if `path` cannot avoid a group that was removed because it lost all its members.
  bool is_request_path_broken(const YamlValue& path) const {
    if (path.kind == YamlValue::Kind::scalar) {
      return removed_names_.contains("groups." + path.text) &&
             !names_to_remove_.contains("groups." + path.text);
    }
    const auto is_broken = [&](const YamlValue& step) { return is_request_path_broken(step); };
    if (const YamlValue* const any = path.find("any"))
      return std::ranges::all_of(any->items, is_broken);
    return std::ranges::any_of(path.entries.empty() ? path.items : path.entries.front().value.items,
                               is_broken);
  }

  /// Drops the removed names from `entry`. Returns false instead if the entry must go too.
  bool drop_removed_references(const Parameter& section, const std::string& name,
                               YamlValue& entry) {
    const IsRemovedName is_removed = [this](const std::string& text, const Reference& reference) {
      return reference.crew().empty() ? matches_only_removed_entries(text, *reference.parameter)
                                      : removed_names_.contains("crews." + text);
    };
    const References references = references_of_entry(section, name, entry);
    std::vector<bool> is_member_kept;
    for (const Reference& reference : references) {
      const Parameter& p = *reference.parameter;
      if (p.type == ValueType::tagged_names && p.refers_only_to(NameKind::group) &&
          is_request_path_broken(*reference.value))
        return false;
      if (p.key != "members") continue;
      for (const YamlValue& member : reference.value->items)
        is_member_kept.push_back(!is_removed(member.text, reference));
    }
    const ReferenceChanges changes =
        changes_for_removed_names(references, is_removed, Dependants::remove);
    if (!changes.empty() && changes.front().removes_entry()) return false;
    apply_reference_changes(changes_for_removed_members(references, is_member_kept), entry,
                            EmptyParents::keep);
    apply_reference_changes(changes, entry, EmptyParents::keep);
    return true;
  }

  YamlValue& root_;
  // Entry names are qualified with their section, e.g. "groups.web".
  std::vector<std::string> requested_removals_;
  NameSet names_to_remove_;  ///< requested entries and their orphaned members
  NameSet removed_names_;
  NameSet members_of_removed_groups_;  ///< plain names, without the section prefix
  std::map<std::pair<std::string, const Parameter*>, bool> matches_only_removed_entries_cache_;
  std::vector<std::string> removed_labels_;
};

/// Removes the key at `span`, at any depth. Returns its name, or "" if there is no such key.
std::string remove_key_at(YamlValue& map, SourceSpan span) {
  for (auto it = map.entries.begin(); it != map.entries.end(); ++it) {
    std::string key = it->key.span.begin == span.begin ? it->key.text : "";
    if (!key.empty()) map.entries.erase(it);
    if (!key.empty() || !(key = remove_key_at(it->value, span)).empty()) return key;
  }
  return {};
}

}  // namespace

std::vector<std::string> remove_entries(YamlValue& root, const std::vector<LocatedName>& names,
                                        Diagnostics& errors) {
  CascadingEntryRemover remover(root);
  for (const LocatedName& name : names) remover.request_removal(name, errors);
  if (!errors.empty()) return {};
  std::vector<std::string> removed = remover.remove_all();
  if (root.find("services") == nullptr) {
    errors.add_error(names.back().span,
                     "no service is left: every service depends on something that was removed");
  }
  return removed;
}

bool remove_unused_keys_and_entries(LoadResult& loaded, std::vector<std::string>& removed) {
  const std::size_t initial_count = removed.size();
  std::vector<LocatedName> unused;
  for (const Diagnostic& diagnostic : loaded.errors) {
    const bool no_effect = diagnostic.kind == DiagnosticKind::ineffective_key;
    if (loaded.source.is_in_cli_option(diagnostic.span) ||
        !(no_effect || diagnostic.kind == DiagnosticKind::unused_entry))
      continue;
    // Components of a name range share source spans, so first try the one that the error names.
    const std::size_t count_before = removed.size() + unused.size();
    for (const bool must_be_named : {true, false}) {
      for (auto& [section, node] : loaded.root.entries) {
        for (auto& [key, map] : node.entries) {
          if (must_be_named && !diagnostic.message.mentions(key.text)) continue;
          if (diagnostic.kind == DiagnosticKind::unused_entry &&
              key.span.begin == diagnostic.span.begin) {
            unused.push_back({section.text + "." + key.text, {}});
            // Remove the unused group but not its members, which may host other components.
            std::erase_if(map.entries, [](const MapEntry& e) { return e.key.text == "members"; });
          }
          const std::string dropped = no_effect ? remove_key_at(map, diagnostic.span) : "";
          if (!dropped.empty()) removed.push_back(fmt::format("'{}' of '{}'", dropped, key.text));
        }
      }
      if (removed.size() + unused.size() > count_before) break;
    }
    if (!no_effect || removed.size() > count_before - unused.size()) continue;
    const std::string objective = remove_key_at(loaded.root, diagnostic.span);
    if (!objective.empty()) removed.push_back("'" + objective + "'");
  }
  Diagnostics ignored;  // the caller reloads and validates the result
  if (!unused.empty())
    std::ranges::move(remove_entries(loaded.root, unused, ignored), std::back_inserter(removed));
  return removed.size() > initial_count;
}

}  // namespace nines
