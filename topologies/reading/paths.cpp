#include "topologies/reading/paths.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/names.hpp"
#include "topologies/reading/types.hpp"

namespace nines {
namespace {

/// What may be declared of a place: with kinds and policies that share a key, several records.
using Records = std::vector<const Record*>;

/// The parameters of that key, one for each record that has it.
std::vector<const Parameter*> called(const Records& records, const std::string& key) {
  std::vector<const Parameter*> found;
  for (const Record* record : records) {
    const Parameter* p = find_parameter(*record, key);
    if (p != nullptr && p->later.empty()) found.push_back(p);
  }
  return found;
}

/// The keys that exclude one another with this one go.
void erase_excluded(Node& map, const Records& records, const std::string& key) {
  for (const Record* record : records) {
    std::erase_if(map.entries, [&](const MapEntry& entry) {
      const Parameter* const other = find_parameter(*record, entry.key.text);
      return other != nullptr && other->today == key;
    });
    for (const auto& set : record->exactly_one_of) {
      if (std::ranges::find(set, key) == set.end()) continue;
      std::erase_if(map.entries, [&](const MapEntry& entry) {
        return entry.key.text != key && std::ranges::find(set, entry.key.text) != set.end();
      });
    }
  }
}

/// What may stand under a key.
Records records_under(const std::vector<const Parameter*>& parameters) {
  Records records;
  for (const Parameter* p : parameters) {
    const bool has_keys = p->type == Type::record || p->type == Type::choice;
    if (has_keys) records.push_back(p->record.get());
  }
  return records;
}

/// What may be declared of an entry of a table: a group may be of any policy, a component of any
/// kind. Its own comes first.
Records records_of_entry(const std::string& section, const Parameter& table, const Node* entry) {
  Records records;
  const auto own_first = [&](const char* tag, const auto& all) {
    const Node* word = entry != nullptr ? entry->find(tag) : nullptr;
    for (const bool own : {true, false}) {
      for (const auto& each : all) {
        const bool is_own = word != nullptr && word->text == each.record.name;
        if (is_own == own) records.push_back(&each.record);
      }
    }
  };
  if (section == "groups") own_first("policy", all_policies());
  if (section == "components") own_first("kind", all_kinds());
  records.push_back(table.record.get());
  return records;
}

/// Gives every value the place of what it replaces.
void move_to(Node& node, Place place) {
  node.place = place;
  for (Node& item : node.items) move_to(item, place);
  for (MapEntry& entry : node.entries) {
    entry.key.place = place;
    move_to(entry.value, place);
  }
}

/// A map that brings a source of its own keeps it.
void mark_as_changed(Node& node) {
  node.is_changed = node.kind == Node::Kind::scalar;
  if (node.find(kSourceKey) != nullptr) return;
  for (MapEntry& entry : node.entries) mark_as_changed(entry.value);
}

void rename_everywhere(Node& node, const std::string& from, const std::string& to) {
  if (node.kind == Node::Kind::scalar && node.text == from) node.text = to;
  for (Node& item : node.items) rename_everywhere(item, from, to);
  for (MapEntry& entry : node.entries) {
    if (entry.key.text == from) entry.key.text = to;
    rename_everywhere(entry.value, from, to);
  }
}

class PathFinder {
 public:
  PathFinder(const Node& root, const std::string& path, NewName new_name)
      : root_(root), path_(path), new_name_(new_name) {}

  FoundPaths find() {
    if (!called({&document_record()}, word_at(0)).empty()) {
      follow_key({&root_, 0, {}, "a topology"}, {&document_record()});
      return std::move(found_);
    }
    std::vector<std::string> first;
    for (const Parameter& section : document_record().parameters) first.push_back(section.key);
    for (const Parameter& section : document_record().parameters) {
      const Node* const node = root_.find(section.key);
      if (section.type != Type::table || node == nullptr) continue;
      follow_name({node, 0, {section.key}, {}}, section);
      for (const MapEntry& entry : node->entries) first.push_back(entry.key.text);
    }
    fail(0, "is no key of a topology, and nothing in it is called so", first);
    const std::vector<DocumentPath>& paths = found_.paths;
    if (paths.size() < 2 || path_.find('*') != std::string::npos) return std::move(found_);
    const std::string& one = paths.front().keys.front();
    const std::string& other = paths.back().keys.front();
    return {{},
            {{0, size_of(word_at(0))},
             fmt::format("'{}' stands in '{}' and in '{}'", word_at(0), one, other),
             fmt::format("one of: {0}.{2}, {1}.{2}", one, other, path_)}};
  }

 private:
  /// How far the path has been followed.
  struct Step {
    const Node* node;  ///< null: the document has nothing there yet
    std::size_t at;    ///< of the rest of the path
    KeyPath keys;
    std::string what;
  };

  static std::uint32_t size_of(const std::string& text) {
    return static_cast<std::uint32_t>(text.size());
  }
  std::string word_at(std::size_t at) const { return path_.substr(at, path_.find('.', at) - at); }

  /// The problem that comes furthest on the path is told. `others`: what might stand there.
  void fail(std::size_t at, const std::string& why, const std::vector<std::string>& others) {
    if (!found_.problem.message.empty() && at <= found_.problem.place.begin) return;
    constexpr std::size_t kMost = 8;
    const std::string word = word_at(at);
    const auto with = [&](const std::string& other) {
      return std::string(path_).replace(at, word.size(), other);
    };
    std::string hint;
    for (std::size_t i = 0; i < std::min(others.size(), kMost + 1); ++i) {
      hint += (i == 0 ? "one of: " : ", ") + (i == kMost ? "…" : with(others[i]));
    }
    if (const std::string near = nearest(word, others); !near.empty()) {
      hint = fmt::format("did you mean '{}'?", with(near));
    }
    const auto begin = static_cast<std::uint32_t>(at);
    const std::string quoted = "'" + word + "'";
    found_.problem = {{begin, begin + size_of(word)},
                      fmt::format("there is no '{}': {}", path_,
                                  why.ends_with(' ') ? why + quoted : quoted + " " + why),
                      std::move(hint)};
  }

  /// The step behind a key; none: the path ends with it, and is found.
  std::optional<Step> behind(Step step, const std::string& key, std::size_t length,
                             const Parameter* parameter) {
    step.keys.push_back(key);
    step.at += length + 1;
    if (step.at <= path_.size()) return step;
    found_.paths.push_back({std::move(step.keys), parameter});
    return std::nullopt;
  }

  void follow_key(const Step& step, const Records& records) {
    const std::string key = word_at(step.at);
    const std::vector<const Parameter*> parameters = called(records, key);
    if (parameters.empty()) {
      std::vector<std::string> keys;
      for (const Record* record : records) {
        for (const Parameter& p : record->parameters) {
          if (p.later.empty() && std::ranges::count(keys, p.key) == 0) keys.push_back(p.key);
        }
      }
      return fail(step.at, "is no key of " + step.what, keys);
    }
    const Parameter& p = *parameters.front();
    std::optional<Step> next = behind(step, key, key.size(), &p);
    if (!next) return;
    next->node = step.node != nullptr ? step.node->find(key) : nullptr;
    next->what = "'" + key + "'";
    if (p.type == Type::table) return follow_name(*next, p);
    const Records under = records_under(parameters);
    if (!under.empty()) return follow_key(*next, under);
    const char* const is = p.type == Type::law    ? "a duration or a distribution"
                           : p.type == Type::list ? "a list"
                                                  : "a single value";
    fail(step.at, fmt::format("is {}, which has no keys", is), {});
  }

  void follow_name(const Step& step, const Parameter& table) {
    static const Node nothing;
    const std::vector<MapEntry>& entries = (step.node != nullptr ? *step.node : nothing).entries;
    const std::string rest = path_.substr(step.at) + ".";
    std::string name = word_at(step.at);
    for (const auto& [key, value] : entries) {  // names may have points in them
      if (key.text.size() > name.size() && rest.starts_with(key.text + ".")) name = key.text;
    }
    std::vector<std::string> others;
    for (const auto& [key, value] : entries) {
      if (!matches(name, key.text)) {
        others.push_back(key.text);
      } else if (std::optional<Step> next = behind(step, key.text, name.size(), nullptr)) {
        next->node = &value;
        next->what = fmt::format("{} '{}'", table.record->name, key.text);
        follow_key(*next, records_of_entry(step.keys.front(), table, &value));
      }
    }
    if (others.size() < entries.size() || step.at == 0) return;
    const bool is_new =
        new_name_ == NewName::allowed && name + "." == rest && name.find('*') == std::string::npos;
    if (is_new) return static_cast<void>(behind(step, name, name.size(), nullptr));
    if (const Node* const modes = modes_of_part(step.keys);
        modes != nullptr && modes != step.node) {
      return follow_name({modes, step.at, step.keys, step.what}, table);
    }
    fail(step.at, fmt::format("nothing in {} is called ", step.what), others);
    point_to_type(step);
  }

  /// The failure modes that an entry has by its part; null: the keys lead to no such ones.
  const Node* modes_of_part(const KeyPath& keys) const {
    if (keys.size() != 3 || keys[2] != "failures") return nullptr;
    const Node* const name = root_.find(keys[0])->find(keys[1])->find("part");
    const CataloguePart* const part = name != nullptr ? find_part(name->text) : nullptr;
    return part != nullptr ? part->keys.find("failures") : nullptr;
  }

  /// What a component has by its type is varied there.
  void point_to_type(const Step& step) {
    if (step.keys.size() < 3 || step.keys[0] != "components") return;
    const Node* const type = root_.find("components")->find(step.keys[1])->find("type");
    if (type == nullptr) return;
    const std::string there =
        fmt::format("types.{}.{}.{}", type->text, step.keys[2], path_.substr(step.at));
    if (find_paths(root_, there).paths.empty()) return;
    found_.problem.hint = fmt::format("write {}; it comes with the type", there);
  }

  const Node& root_;
  const std::string& path_;
  NewName new_name_;
  FoundPaths found_;
};

/// The entry with that key, which is added if need be. The search begins at `near`, where the last
/// one ended: the changes of a pattern come in the order of the document.
Node& entry_of(Node& map, const std::string& key, const Records& records, Place place,
               std::size_t& near) {
  if (map.kind != Node::Kind::map) map = {.kind = Node::Kind::map, .place = map.place};
  for (std::size_t tried = 0; tried < map.entries.size(); ++tried, ++near) {
    near %= map.entries.size();
    if (map.entries[near].key.text == key) return map.entries[near].value;
  }
  erase_excluded(map, records, key);
  map.entries.push_back({{Node::Kind::scalar, key, false, place}, {.place = place}});
  return map.entries.back().value;
}

/// `groups.web.scaling: none`. In parts that may have a type the word stays: it undoes the type.
bool removes_setting(const Change& change) {
  const Node& value = change.value;
  return value.kind == Node::Kind::scalar && !value.quoted && value.text == "none" &&
         (change.path.front() == "groups" || change.path.front() == "services");
}

/// Makes each `spread` in a value begin with its domain number `turn`.
void rotate_spreads(Node& node, std::size_t turn, bool is_spread = false) {
  if (is_spread && !node.items.empty()) {
    const auto first = static_cast<std::ptrdiff_t>(turn % node.items.size());
    std::rotate(node.items.begin(), node.items.begin() + first, node.items.end());
  }
  for (Node& item : node.items) rotate_spreads(item, turn);
  for (MapEntry& entry : node.entries)
    rotate_spreads(entry.value, turn, entry.key.text == "spread");
}

}  // namespace

std::vector<Change> changes_at(const std::vector<DocumentPath>& paths, const Node& value) {
  std::vector<Change> changes;
  std::size_t turn = 0;
  for (const DocumentPath& path : paths) {
    changes.push_back({path.keys, value, {}});
    const bool is_single = path.keys.size() > 1 && path.keys[0] != "types" &&
                           path.keys[1].find('[') == std::string::npos;
    if (is_single) rotate_spreads(changes.back().value, turn++, path.keys.back() == "spread");
  }
  return changes;
}

FoundPaths find_paths(const Node& root, const std::string& path, NewName new_name) {
  return PathFinder(root, path, new_name).find();
}

void make_changes(const std::vector<Change>& changes, Node& root) {
  std::vector<std::size_t> near;  // by depth
  for (const Change& change : changes) {
    if (!change.renamed.empty()) {
      rename_everywhere(root, change.path.back(), change.renamed);
      continue;
    }
    near.resize(std::max(near.size(), change.path.size()));
    Node* node = &root;
    Records records{&document_record()};
    const Parameter* table = nullptr;  // whose names come next
    Node* parent = nullptr;
    bool is_map = false;
    for (std::size_t depth = 0; depth < change.path.size(); ++depth) {
      const std::string& key = change.path[depth];
      parent = node;
      is_map = table != nullptr && depth > 1;
      const Place place = change.has_place ? change.value.place : node->place;
      node = &entry_of(*node, key, records, place, near[depth]);
      if (table != nullptr) {
        records = records_of_entry(change.path.front(), *std::exchange(table, nullptr), node);
        continue;
      }
      const std::vector<const Parameter*> parameters = called(records, key);
      records = records_under(parameters);
      is_map =
          !parameters.empty() && depth > 1 &&
          (parameters.front()->type == Type::record || parameters.front()->type == Type::table);
      if (!parameters.empty() && parameters.front()->type == Type::table)
        table = parameters.front();
    }
    if (is_map && removes_setting(change)) {
      std::erase_if(parent->entries,
                    [&](const MapEntry& entry) { return entry.key.text == change.path.back(); });
      continue;
    }
    Node value = change.value;
    mark_as_changed(value);
    if (!change.has_place) move_to(value, node->place);
    *node = change.is_over ? laid_over(*node, value) : std::move(value);
  }
}

}  // namespace nines
