#include "gui/editing/mends.hpp"

#include <algorithm>
#include <functional>
#include <regex>

#include "engine/base/lists.hpp"
#include "gui/editing/building.hpp"
#include "models/catalogue/catalogue.hpp"

namespace nines {
namespace {

struct Attempt {
  Mend::Kind kind;
  std::string what;
  std::function<bool(DocumentEdit&)> change;
};
using Attempts = std::vector<Attempt>;

bool says(const Diagnostic& problem, const char* words) {
  return problem.message.find(words) != std::string::npos;
}

KeyPath head_of(const KeyPath& path, std::size_t keys) {
  return {path.begin(), path.begin() + static_cast<std::ptrdiff_t>(keys)};
}

const TopologyGroup* group_at(const Topology& topology, const KeyPath& path) {
  if (path.size() < 2 || path[0] != "groups") return nullptr;
  const auto at = std::ranges::find(topology.groups, path[1], &TopologyGroup::whole_name);
  return at == topology.groups.end() ? nullptr : &*at;
}

/// The keys that a group without roles has, too, stay; but nobody notices or takes over.
bool make_single(DocumentEdit& edit, const KeyPath& group) {
  const Record& plain = std::ranges::find(all_policies(), "active_active", [](const Policy& p) {
                          return p.record.name;
                        })->record;
  const std::vector<MapEntry> entries = edit.find(group)->entries;
  for (const MapEntry& entry : entries) {
    const std::string& key = entry.key.text;
    const bool stays = key == "policy" || key == "members" || key.starts_with("needs") ||
                       (key != "detection" && find_parameter(plain, key) != nullptr);
    if (!stays && !edit.erase({group[0], group[1], key})) return false;
  }
  return edit.set({group[0], group[1], "policy"}, "active_active");
}

void add_of_group(Attempts& attempts, const Topology& topology, const KeyPath& path,
                  const Diagnostic& problem) {
  const TopologyGroup* const group = group_at(topology, path);
  if (group == nullptr) return;
  const std::size_t members = group->all_members().size();
  if (members == 1 && group->policy != nullptr && group->policy->has_roles &&
      says(problem, " member")) {
    attempts.push_back({Mend::Kind::single, path[1],
                        [=](DocumentEdit& edit) { return make_single(edit, head_of(path, 2)); }});
  }
  if (path.size() > 2 && members > 0 && says(problem, " member")) {
    const std::string count = std::to_string(members);
    attempts.push_back({Mend::Kind::write, path.back() + ": " + count,
                        [=](DocumentEdit& edit) { return edit.set(path, count); }});
  }
}

/// Hints say what to write: "did you mean 'web'?", "write 4h or 90d", "write drains: 100/s".
void add_of_hint(Attempts& attempts, const KeyPath& path, const Diagnostic& problem) {
  static const std::regex kMeant("^did you mean '([^']+)'");
  static const std::regex kKey(
      "^write ([\\w.-]+): (.+?)(?:, or .*| in (\\w+)(?: '(.+)')?| in .*)?$");
  static const std::regex kValue("^write (.+?)(?:, .*| or .*)?$");
  std::smatch found;
  if (std::regex_search(problem.hint, found, kKey)) {
    const std::string key = found[1];
    const std::string value = found[2];
    std::vector<KeyPath> maps;
    if (found[3].matched) {
      maps.push_back(found[4].matched ? KeyPath{found[3].str() + "s", found[4]}
                                      : KeyPath{found[3]});
    }
    for (std::size_t keys = path.size() + 1; keys-- > 0;) maps.push_back(head_of(path, keys));
    const std::string what = key + ": " + value;
    for (KeyPath& map : maps) {
      map.push_back(key);
      attempts.push_back(
          {Mend::Kind::write, what, [=](DocumentEdit& edit) { return edit.set(map, value); }});
    }
  } else if (std::regex_search(problem.hint, found, kMeant) ||
             std::regex_search(problem.hint, found, kValue)) {
    const std::string word = found[1];
    attempts.push_back({Mend::Kind::write, word, [=, place = problem.place](DocumentEdit& edit) {
                          return edit.replace(place.begin, place.end, word);
                        }});
  }
}

/// The innermost value first; never more than one entry of a section.
void add_take_outs(Attempts& attempts, const KeyPath& path, const Node& root,
                   const Diagnostic& problem) {
  const std::size_t fewest = says(problem, "unknown key") || problem.unused ? 1 : 2;
  for (std::size_t keys = path.size(); keys >= fewest; --keys) {
    const KeyPath own = head_of(path, keys);
    // A mistake in one figure does not cost the user a whole server.
    if (keys + 1 < path.size() || (keys == 2 && path.size() > 2 && own[0] == "components")) return;
    const Node* const node = find_node(root, own);
    const bool is_item = node != nullptr && node->kind == Node::Kind::scalar &&
                         find_node(root, head_of(own, keys - 1))->kind == Node::Kind::sequence;
    attempts.push_back(
        {Mend::Kind::take_out, is_item ? node->text : own.back(), [own](DocumentEdit& edit) {
           const auto thing = own.size() == 2 ? written_at(edit.root(), own[1]) : std::nullopt;
           return thing && thing->section == own[0] ? remove(edit, {own[1]}) : edit.erase(own);
         }});
  }
}

bool has(const std::vector<Diagnostic>& problems, const std::string& message) {
  return std::ranges::find(problems, message, &Diagnostic::message) != problems.end();
}

/// Keys that the change has left without effect go, too. False: it brings another problem.
bool settles(DocumentEdit& edit, const Loaded& before, const Diagnostic& problem) {
  constexpr int kMostIdleKeys = 12;
  for (int round = 0; round < kMostIdleKeys; ++round) {
    const Loaded after = load_topology(before.source.path(), edit.text(), before.files, Hashed::no);
    if (has(after.diagnostics, problem.message) || has(after.warnings, problem.message))
      return false;
    const auto fresh = std::ranges::find_if(after.diagnostics, [&](const Diagnostic& d) {
      return !has(before.diagnostics, d.message);
    });
    if (fresh == after.diagnostics.end()) return true;
    if (!says(*fresh, "has no effect") || !edit.erase(path_at(after.root, fresh->place.begin)))
      return false;
  }
  return false;
}

}  // namespace

std::optional<Mend> mend_of(const Loaded& loaded, const Diagnostic& problem) {
  if (loaded.root.kind != Node::Kind::map) return std::nullopt;
  const KeyPath path = path_at(loaded.root, problem.place.begin);
  Attempts attempts;
  if (says(problem, "has no link") || says(problem, "not reached"))
    attempts.push_back({Mend::Kind::link, {}, link_the_rest});
  if (loaded.topology) add_of_group(attempts, *loaded.topology, path, problem);
  if (loaded.draft) add_of_group(attempts, *loaded.draft, path, problem);
  add_of_hint(attempts, path, problem);
  // A warning may be meant so.
  if (!problem.warning || problem.unused) add_take_outs(attempts, path, loaded.root, problem);
  const DocumentEdit unchanged(loaded.source.text());
  for (const Attempt& attempt : attempts) {
    DocumentEdit edit = unchanged;
    if (attempt.change(edit) && edit.readable() && edit.text() != unchanged.text() &&
        settles(edit, loaded, problem))
      return Mend{attempt.kind, attempt.what, edit.text()};
  }
  return std::nullopt;
}

}  // namespace nines
