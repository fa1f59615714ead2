#include "topologies/editing/removal.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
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
      errors.add_error(name.span, fmt::format("nothing in the topology is named '{}'", name.name),
                       suggestion_for(name.name, all_names));
    } else if (requested_removals_.size() > count_before + 1 &&
               name.name.find('*') == std::string::npos) {
      errors.add_error(name.span,
                       fmt::format("'{}' is ambiguous: several entries have that name", name.name),
                       fmt::format("one of: {}, {}", requested_removals_[count_before],
                                   requested_removals_.back()));
    }
  }

  std::vector<std::string> remove_all() {
    names_to_remove_.insert(requested_removals_.begin(), requested_removals_.end());
    requested_or_orphaned_names_ = names_to_remove_;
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
  /// What happens to a key, or to the entry that contains it, when names in its value are removed.
  enum class RemovalEffect : unsigned char { keep, drop_key, remove_entry };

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
      if (!names_to_remove_.contains(qualified_name) &&
          drop_removed_references_in_map(map, *section.nested_schema, true) == RemovalEffect::keep)
        return false;
      removed_labels_.push_back(entry_label(section, name));
      removed_names_.insert(qualified_name);
      if (requested_or_orphaned_names_.contains(qualified_name))
        collect_scalars(map.find("members"), members_of_removed_groups_);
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
      for (const char* section : {"components.", "groups."}) {
        names_to_remove_.insert(section + name),
            requested_or_orphaned_names_.insert(section + name);
      }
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
      const bool is_pattern = reference.find('*') != std::string::npos;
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

  /// Drops removed entries from a name, name list or request path. Returns false if none remains.
  bool drop_removed_names(YamlValue& names, const Parameter& p) {
    if (names.kind == YamlValue::Kind::scalar) return !matches_only_removed_entries(names.text, p);
    if (names.kind == YamlValue::Kind::map)
      return drop_removed_names(names.entries.front().value, p);
    std::vector<YamlValue> kept;
    for (YamlValue& item : names.items) {
      if (drop_removed_names(item, p)) kept.push_back(std::move(item));
    }
    names.items = std::move(kept);
    return !names.items.empty();
  }

  /// Returns true if `path` cannot avoid a group that was removed because it lost all its members.
  bool is_request_path_broken(const YamlValue& path) const {
    if (path.kind == YamlValue::Kind::scalar) {
      return removed_names_.contains("groups." + path.text) &&
             !requested_or_orphaned_names_.contains("groups." + path.text);
    }
    const auto is_broken = [&](const YamlValue& step) { return is_request_path_broken(step); };
    if (const YamlValue* const any = path.find("any"))
      return std::ranges::all_of(any->items, is_broken);
    return std::ranges::any_of(path.entries.empty() ? path.items : path.entries.front().value.items,
                               is_broken);
  }

  /// Drops the removed members' items from per-member lists such as weights, votes and priorities.
  void drop_values_of_removed_members(YamlValue& map, const MapSchema& schema,
                                      const std::vector<bool>& is_kept) const {
    for (auto& [key, value] : map.entries) {
      const Parameter* const p = find_parameter(schema, key.text);
      if (p != nullptr && p->nested_schema)
        drop_values_of_removed_members(value, *p->nested_schema, is_kept);
      if (p == nullptr || p->type != ValueType::numbers || value.items.size() != is_kept.size())
        continue;
      for (std::size_t m = is_kept.size(); m-- > 0;) {
        if (!is_kept[m]) value.items.erase(value.items.begin() + static_cast<std::ptrdiff_t>(m));
      }
    }
  }

  RemovalEffect drop_removed_references_in_map(YamlValue& map, const MapSchema& schema,
                                               bool is_entry) {
    if (const YamlValue* const members = map.find("members");
        members != nullptr && &schema == group_schema_) {
      std::vector<bool> is_kept;
      for (const YamlValue& member : members->items) {
        is_kept.push_back(
            !matches_only_removed_entries(member.text, *find_parameter(schema, "members")));
      }
      drop_values_of_removed_members(map, schema, is_kept);
    }
    for (std::size_t i = 0; i < map.entries.size(); ++i) {
      const Parameter* const p = find_declaration(map, schema, map.entries[i].key.text);
      const RemovalEffect effect =
          p == nullptr ? RemovalEffect::keep
                       : drop_removed_references_in_value(map.entries[i].value, *p, is_entry);
      if (effect == RemovalEffect::keep) continue;
      // Without its peers or domains, a placement rule would mean something else, so drop the rule.
      const bool defines_rule = p->key == "peers" || p->key == "across";
      if (effect == RemovalEffect::remove_entry || p->is_required || defines_rule) return effect;
      map.entries.erase(map.entries.begin() + static_cast<std::ptrdiff_t>(i--));
    }
    return RemovalEffect::keep;
  }

  RemovalEffect drop_removed_references_in_value(YamlValue& value, const Parameter& p,
                                                 bool in_entry) {
    if (p.type == ValueType::distribution && value.text.starts_with("by(")) {
      const std::size_t begin = value.text.find_first_not_of(' ', 3);
      const std::string crew = value.text.substr(begin, value.text.find(' ', begin) - begin);
      if (removed_names_.contains("crews." + crew)) value.text = strip_crew_wrapper(value.text);
    } else if (p.type == ValueType::table) {
      for (auto& [name, entry] : value.entries)
        drop_removed_references_in_map(entry, *p.nested_schema, false);
    } else if (p.nested_schema && value.kind == YamlValue::Kind::map) {
      const RemovalEffect effect = drop_removed_references_in_map(value, *p.nested_schema, false);
      return effect == RemovalEffect::keep && p.type == ValueType::choice && value.entries.empty()
                 ? RemovalEffect::drop_key
                 : effect;
    }
    if (p.type != ValueType::names && p.type != ValueType::tagged_names) return RemovalEffect::keep;
    if (p.refers_only_to(NameKind::group) && p.type == ValueType::tagged_names &&
        is_request_path_broken(value))
      return RemovalEffect::remove_entry;
    const std::size_t count_before = value.items.size();
    const bool any_left = drop_removed_names(value, p);
    // Remove the entry if a `needs_all` key lost any name, or a `needs_one` key lost every name.
    static const NameSet needs_all{"domain", "in", "depends_on", "between", "to", "from"};
    static const NameSet needs_one{"depends_on_any", "hosts", "members",
                                   "through",        "reads", "writes"};
    const bool lost_any = !any_left || value.items.size() < count_before;
    if ((in_entry && lost_any && needs_all.contains(p.key)) ||
        (!any_left && needs_one.contains(p.key))) {
      return RemovalEffect::remove_entry;
    }
    return any_left ? RemovalEffect::keep : RemovalEffect::drop_key;
  }

  /// Returns the declaration of `key`, or null. For a group, looks in the schema of its policy.
  const Parameter* find_declaration(const YamlValue& map, const MapSchema& schema,
                                    const std::string& key) const {
    const YamlValue* const policy_name = &schema == group_schema_ ? map.find("policy") : nullptr;
    const Policy* const policy = policy_name != nullptr ? find_policy(policy_name->text) : nullptr;
    return find_parameter(policy != nullptr ? policy->schema : schema, key);
  }

  YamlValue& root_;
  const MapSchema* group_schema_ = find_parameter(document_schema(), "groups")->nested_schema.get();
  // Entry names are qualified with their section, e.g. "groups.web".
  std::vector<std::string> requested_removals_;
  NameSet requested_or_orphaned_names_;  ///< requested entries and their orphaned members
  NameSet names_to_remove_;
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
    const bool no_effect = diagnostic.message.find(" has no effect") != std::string::npos;
    if (loaded.source.is_in_cli_option(diagnostic.span) ||
        !(no_effect || diagnostic.is_unused_entry))
      continue;
    // Components of a name range share source spans, so first try the one that the error names.
    const std::size_t count_before = removed.size() + unused.size();
    for (const bool must_be_named : {true, false}) {
      for (auto& [section, node] : loaded.root.entries) {
        for (auto& [key, map] : node.entries) {
          if (must_be_named && diagnostic.message.find("'" + key.text + "'") == std::string::npos)
            continue;
          if (diagnostic.is_unused_entry && key.span.begin == diagnostic.span.begin) {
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
