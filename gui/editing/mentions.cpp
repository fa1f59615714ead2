#include "gui/editing/mentions.hpp"

#include <algorithm>
#include <map>

#include "gui/editing/changes.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/names.hpp"

namespace nines {
namespace {

/// Keys whose values are names of the user's: `members`, `between`, `domain`, from the
/// declarations.
struct ReferenceKeys {
  std::set<std::string> of_domains;  ///< and of nothing else
  std::set<std::string> others;
  std::set<std::string> numbers;  ///< no names, but a number for each member: `weights`
};

void gather(const Record& record, std::set<const Record*>& seen, ReferenceKeys& keys) {
  for (const Parameter& p : record.parameters) {
    if ((p.type == Type::names || p.type == Type::bundles) && !is_merged(p.refers_to)) {
      auto& into = p.refers_to == "domain" ? keys.of_domains : keys.others;
      into.insert(p.key);
      into.insert(p.words.begin(), p.words.end());
    }
    if (p.type == Type::numbers) keys.numbers.insert(p.key);
    if (p.record && seen.insert(p.record.get()).second) gather(*p.record, seen, keys);
  }
}

ReferenceKeys reference_keys() {
  ReferenceKeys keys;
  std::set<const Record*> seen;
  gather(document_record(), seen, keys);
  for (const Kind& kind : all_kinds()) gather(kind.record, seen, keys);
  for (const Policy& policy : all_policies()) gather(policy.record, seen, keys);
  for (const std::string& key : keys.others) keys.of_domains.erase(key);
  return keys;
}

/// All keys and list items that may mention a name: paths to scalars or lists.
void mentions(const Node& node, const std::set<std::string>& keys, KeyPath& path,
              std::vector<KeyPath>& out) {
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    path.push_back(std::to_string(i));
    mentions(node.items[i], keys, path, out);
    path.pop_back();
  }
  for (const auto& [key, value] : node.entries) {
    path.push_back(key.text);
    const bool leaf = value.kind == Node::Kind::scalar || value.kind == Node::Kind::sequence;
    if (leaf && keys.count(key.text) != 0) out.push_back(path);
    mentions(value, keys, path, out);
    path.pop_back();
  }
}

std::vector<KeyPath> mentions_in(const DocumentEdit& edit, const std::set<std::string>& keys) {
  std::vector<KeyPath> out;
  KeyPath path;
  mentions(edit.root(), keys, path, out);
  return out;
}

/// What stands at some places, and what is to stand there. What an alias repeats has one place.
using Replacements = std::map<std::size_t, std::pair<std::size_t, std::string>>;

bool replace_all(DocumentEdit& edit, const Replacements& all) {
  std::string text = edit.text();
  for (auto at = all.rbegin(); at != all.rend(); ++at) {
    text.replace(at->first, at->second.first - at->first, at->second.second);
  }
  return all.empty() || edit.replace(0, edit.text().size(), text);
}

/// Other names for what is mentioned under the keys.
Replacements mentioned(const DocumentEdit& edit, const std::set<std::string>& keys,
                       const std::string& word, const std::string& by) {
  Replacements found;
  const auto look = [&](const Node& node) {
    if (node.kind != Node::Kind::scalar || node.text != word) return;
    found[node.place.begin] = {node.place.end, yaml_text(by, true)};
  };
  for (const KeyPath& path : mentions_in(edit, keys)) {
    const Node* const node = edit.find(path);
    if (node == nullptr) continue;
    look(*node);
    for (const Node& item : node->items) look(item);
  }
  return found;
}

/// In laws such as `by(ops 20min)`.
void find_in_laws(const Node& node, const std::string& crew, const std::string& by,
                  const std::string& text, Replacements& places) {
  for (const Node& item : node.items) find_in_laws(item, crew, by, text, places);
  for (const auto& [key, value] : node.entries) find_in_laws(value, crew, by, text, places);
  if (node.kind != Node::Kind::scalar || !node.text.starts_with("by(" + crew + " ")) return;
  const std::size_t at = text.find("by(", node.place.begin) + 3;
  places[at] = {at + crew.size(), by};
}

/// The components that a pattern names, and one more, in the order of the document.
std::vector<std::string> meant_with(const Node& root, const std::string& pattern,
                                    const std::string& one) {
  std::vector<std::string> names;
  const Node* const components = root.find("components");
  if (components == nullptr) return names;
  for (const auto& [key, value] : components->entries) {
    std::string problem;
    for (const std::string& name : expanded(key.text, problem)) {
      if (name == one || matches(pattern, name)) names.push_back(name);
    }
  }
  return names;
}

/// A pattern that meant a component before it was renamed does so no longer: the new name stands
/// beside it, or among the others where they had an order.
Replacements beside_patterns(const DocumentEdit& edit, const std::set<std::string>& keys,
                             const std::string& plain, const std::string& by) {
  Replacements found;
  const auto look = [&](const Node& node, bool in_list) {
    const bool lost = node.kind == Node::Kind::scalar && node.text.find('*') != std::string::npos &&
                      matches(node.text, plain) && !matches(node.text, by);
    if (!lost) return;
    std::vector<std::string> names = meant_with(edit.root(), node.text, by);
    if (names.size() > 1 && names.front() == by) names = {by, node.text};
    if (names.size() > 1 && names.back() == by) names = {node.text, by};
    std::string between = ", ";
    const std::size_t dash =
        in_list ? edit.text().find_last_not_of(' ', node.place.begin - 1) : std::string::npos;
    if (dash != std::string::npos && edit.text()[dash] == '-') {  // each item in its own line
      const auto column = edit.source().position(static_cast<std::uint32_t>(dash)).column;
      between = "\n" + std::string(column - 1, ' ') + "- ";
    }
    std::string text;
    for (const std::string& name : names) {
      text += (text.empty() ? "" : between) + yaml_text(name, true);
    }
    found[node.place.begin] = {node.place.end, in_list ? text : "[" + text + "]"};
  };
  for (const KeyPath& path : mentions_in(edit, keys)) {
    const Node* const node = edit.find(path);
    if (node == nullptr || path.back() == "between") continue;
    look(*node, false);
    for (const Node& item : node->items) look(item, true);
  }
  return found;
}

/// Whether a document has anything that a name, a range or a pattern means.
bool has(const Node& root, const std::string& name) {
  if (name.find('*') != std::string::npos) return !meant_with(root, name, "").empty();
  std::string problem;
  const std::vector<std::string> names = expanded(name, problem);
  return std::any_of(names.begin(), names.end(),
                     [&](const std::string& one) { return written_at(root, one).has_value(); });
}

/// by(ops 2h) is 2h where there is no such crew.
void find_unknown_crews(const Node& node, const Node& there, Replacements& places) {
  for (const Node& item : node.items) find_unknown_crews(item, there, places);
  for (const auto& [key, value] : node.entries) find_unknown_crews(value, there, places);
  const std::size_t blank = node.text.find(' ');
  if (!node.text.starts_with("by(") || !node.text.ends_with(')') || blank == std::string::npos ||
      find_node(there, {"crews", node.text.substr(3, blank - 3)}) != nullptr) {
    return;
  }
  const std::string law = node.text.substr(blank + 1, node.text.size() - blank - 2);
  places[node.place.begin] = {node.place.end, yaml_text(law, true)};
}

}  // namespace

std::set<std::string> keys_for(const Node& root, bool domain, const std::string& plain) {
  const ReferenceKeys keys = reference_keys();
  const std::optional<WrittenAt> other = written_at(root, plain);
  const Node* domains = root.find("domains");
  const bool shared = (other && other->section != "domains") && domains != nullptr &&
                      domains->find(plain) != nullptr;
  std::set<std::string> out = domain || !shared ? keys.of_domains : std::set<std::string>();
  if (!domain || !shared) out.insert(keys.others.begin(), keys.others.end());
  return out;
}

std::set<std::string> keys_of_others() { return reference_keys().others; }

bool mentions_word(const Node& node, const std::string& word) {
  if (node.kind == Node::Kind::scalar) return node.text == word;
  return std::any_of(node.items.begin(), node.items.end(), [&](const Node& item) {
    return item.kind == Node::Kind::scalar && item.text == word;
  });
}

void remove_mentions(DocumentEdit& edit, const std::string& word,
                     const std::set<std::string>& keys) {
  for (bool again = true; again;) {
    again = false;
    for (const KeyPath& path : mentions_in(edit, keys)) {
      const Node* node = edit.find(path);
      if (node == nullptr || !mentions_word(*node, word)) continue;
      const bool whole = (path.front() == "links" || path.front() == "streams") &&
                         path.size() == 3 &&
                         (path.back() == "between" || path.back() == "to" || path.back() == "from");
      const bool fault = path.front() == "faults" && path.size() == 3;
      const bool work = (path.front() == "work" || path.front() == "experiments") &&
                        path.size() == 3 && path.back() == "of";
      const bool alert =
          path.front() == "alerts" && path.size() == 3 &&
          (path.back() == "calls" || (path.back() == "watches" && node->items.size() < 2));
      const std::string before = edit.text();
      const bool done = whole || fault || work || alert ? edit.erase({path[0], path[1]})
                                                        : edit.remove_items(path, word);
      again = done && edit.text() != before;
      if (again) break;
    }
  }
}

void remove_unknown(DocumentEdit& edit, const Node& there) {
  const ReferenceKeys keys = reference_keys();
  std::set<std::string> all = keys.others;
  all.insert(keys.of_domains.begin(), keys.of_domains.end());
  std::vector<KeyPath> paths = mentions_in(edit, all);
  std::reverse(paths.begin(), paths.end());  // so that the numbers of items stay right
  for (KeyPath& path : paths) {
    if (path.front() == "groups") continue;  // they come with their members
    const std::string kind = keys.of_domains.count(path.back()) > 0 ? "domain:" : "";
    const Node* const node = edit.find(path);
    if (node == nullptr) continue;  // it went with what is around it
    std::vector<Node> names = node->items;
    if (node->kind == Node::Kind::scalar) names.push_back(*node);
    const auto number = names.size();
    std::erase_if(names, [&](const Node& name) {
      return name.kind != Node::Kind::scalar || has(edit.root(), kind + name.text) ||
             has(there, kind + name.text);
    });
    // Without these, what stands around them says nothing.
    if (names.size() == number && (path.back() == "hosts" || path.back() == "crew")) {
      path.pop_back();
      edit.erase(path);
      continue;
    }
    for (const Node& name : names) edit.remove_items(path, name.text);
  }
  for (const KeyPath& path : mentions_in(edit, {"type"})) {
    if (find_node(there, {"types", edit.find(path)->text}) == nullptr) edit.erase(path);
  }
  Replacements places;
  find_unknown_crews(edit.root(), there, places);
  replace_all(edit, places);
}

std::vector<KeyPath> numbers_of_members(const DocumentEdit& edit) {
  std::vector<KeyPath> lists = mentions_in(edit, reference_keys().numbers);
  std::erase_if(lists, [](const KeyPath& path) { return path.front() != "groups"; });
  return lists;
}

bool rename_mentions(DocumentEdit& edit, const std::string& section, const std::string& plain,
                     const std::string& by, const std::set<std::string>& keys) {
  if (!replace_all(edit, mentioned(edit, keys, plain, by))) return false;
  if (section == "domains") {
    const std::set<std::string> others = reference_keys().others;
    return replace_all(edit, mentioned(edit, others, "domain:" + plain, "domain:" + by));
  }
  if (section == "crews") {
    Replacements places;
    find_in_laws(edit.root(), plain, by, edit.text(), places);
    return replace_all(edit, places);
  }
  if (edit.find({"layout", plain}) != nullptr) edit.rename({"layout", plain}, by);
  return section != "components" || replace_all(edit, beside_patterns(edit, keys, plain, by));
}

}  // namespace nines
