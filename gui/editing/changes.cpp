#include "gui/editing/changes.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "gui/editing/mentions.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/names.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

constexpr std::array<const char*, 7> kSections{"components", "domains",  "links", "streams",
                                               "groups",     "services", "crews"};

std::string without_prefix(const std::string& name) {
  return name.starts_with("domain:") ? name.substr(7) : name;
}

/// What the text of an entry's value is.
std::string text_of(const DocumentEdit& edit, const Node& node) {
  const Place place = edit.place_of(node);
  return edit.text().substr(place.begin, place.end - place.begin);
}

/// Runs of neighbours of one range as keys again: web-[1..4] without the second is web-1 and
/// web-[3..4].
std::vector<std::string> keys_for(const std::string& key, const std::vector<std::string>& all,
                                  const std::vector<bool>& kept) {
  const std::size_t open = key.find('[');
  const std::size_t close = key.find(']');
  const std::size_t dots = key.find("..");
  const bool simple = open != std::string::npos && key.find('[', open + 1) == std::string::npos;
  std::vector<std::string> keys;
  const long first = simple ? std::stol(key.substr(open + 1, dots - open - 1)) : 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!kept[i]) continue;
    std::size_t end = i + 1;
    while (simple && end < all.size() && kept[end]) ++end;
    if (end == i + 1) {
      keys.push_back(all[i]);
    } else {
      const std::string low = all[i].substr(open, all[i].size() - open - (key.size() - close - 1));
      keys.push_back(fmt::format("{}[{}..{}]{}", key.substr(0, open), low,
                                 first + static_cast<long>(end) - 1, key.substr(close + 1)));
    }
    i = end - 1;
  }
  return keys;
}

/// Writes an entry anew under other keys, its value as it stands; under none it goes.
bool rekey(DocumentEdit& edit, const std::string& section, const std::string& key,
           const std::vector<std::string>& keys) {
  if (keys.empty()) return edit.erase({section, key});
  const Node* map = edit.find({section});
  if (map == nullptr) return false;
  const auto at = std::find_if(map->entries.begin(), map->entries.end(),
                               [&](const MapEntry& e) { return e.key.text == key; });
  if (at == map->entries.end()) return false;
  const bool alias =
      at->value.kind != Node::Kind::null && at->value.place.begin < at->key.place.end;
  if (alias) return false;
  const bool flow = edit.text()[map->place.begin] == '{';
  const std::size_t begin = at->key.place.begin;
  const std::size_t end = std::max(at->key.place.end, at->value.place.end);
  const std::string rest = edit.text().substr(at->key.place.end, end - at->key.place.end);
  const std::string indent(edit.source().position(static_cast<std::uint32_t>(begin)).column - 1,
                           ' ');
  const std::string between = flow ? ", " : "\n" + indent;
  std::string by;
  for (const std::string& k : keys) {
    if (!by.empty()) by += between;
    by.append(yaml_text(k, flow)).append(rest);
  }
  return edit.replace(begin, end, by);
}

/// The domains that the components of a range take in turn; none: each is in all of them.
std::vector<std::string> spread_over(const Node& domain) {
  std::vector<std::string> names;
  if (const Node* const spread = domain.find("spread")) {
    for (const Node& item : spread->items) names.push_back(item.text);
  }
  return names;
}

/// What a thing or its type says of its domains, if the components of a range take any in turn.
const Node* domains_in_turn(const Node& root, const Node& thing) {
  const Node* domain = thing.find("domain");
  const Node* type = thing.find("type");
  constexpr int kMostTypes = 100;  // they may extend one another in a circle
  for (int i = 0; domain == nullptr && type != nullptr && i < kMostTypes; ++i) {
    const Node* const of = find_node(root, {"types", type->text});
    domain = of == nullptr ? nullptr : of->find("domain");
    type = of == nullptr ? nullptr : of->find("like");
  }
  const auto in_turn = [](const Node& node) { return !spread_over(node).empty(); };
  const bool any =
      domain != nullptr &&
      (in_turn(*domain) || std::any_of(domain->items.begin(), domain->items.end(), in_turn));
  return any ? domain : nullptr;
}

/// The same domains for a part of a range that begins behind `number` others: one or more.
std::string domain_behind(const Node& domain, std::size_t number, bool one) {
  std::vector<std::string> names = spread_over(domain);
  if (!names.empty()) {
    const auto first = static_cast<std::ptrdiff_t>(number % names.size());
    std::rotate(names.begin(), names.begin() + first, names.end());
    return one ? yaml_text(names.front(), true) : "{spread: " + yaml_list(names) + "}";
  }
  if (domain.kind != Node::Kind::sequence) return yaml_text(domain.text, true);
  std::string list;
  for (const Node& item : domain.items) {
    list += (list.empty() ? "" : ", ") + domain_behind(item, number, one);
  }
  return "[" + list + "]";
}

/// Writes a range, or what is left of it, under other keys. Each component stays in its domain.
bool split(DocumentEdit& edit, const WrittenAt& at, const std::vector<std::string>& all,
           const std::vector<std::string>& keys) {
  const DocumentEdit before = edit;
  bool done = rekey(edit, at.section, at.key, keys);
  for (const std::string& key : keys) {
    const Node* const thing = done ? edit.find({at.section, key}) : nullptr;
    const Node* const domain = thing == nullptr ? nullptr : domains_in_turn(edit.root(), *thing);
    if (domain == nullptr) continue;
    std::string problem;
    const std::vector<std::string> names = expanded(key, problem);
    const bool one = names.size() == 1;
    const auto number =
        static_cast<std::size_t>(std::find(all.begin(), all.end(), names.front()) - all.begin());
    if (number == 0 && !one) continue;
    done = edit.set({at.section, key, "domain"}, domain_behind(*domain, number, one));
  }
  if (!done) edit = before;
  return done;
}

bool is_of_set(const WrittenAt& at) {
  return at.section == "links" && at.of > 1 && at.key.find('[') == std::string::npos;
}

/// Of a link to a set, which is one to each of it: their names, "uplink.web-1", and their ends.
using LinksOfSet = std::vector<std::pair<std::string, std::string>>;
LinksOfSet links_of_set(const DocumentEdit& edit, const std::string& key) {
  const Topology topology = topology_of(edit);
  LinksOfSet links;
  for (const TopologyComponent& c : topology.components) {
    if (c.between.size() != 2 || !c.name.starts_with(key + ".")) continue;
    if (edit.find({"links", c.name}) != nullptr) continue;  // written by itself
    links.emplace_back(c.name, yaml_list({topology.components[c.between[0]].name,
                                          topology.components[c.between[1]].name}));
  }
  return links;
}

/// Writes these in place of the link to the set.
bool write_links(DocumentEdit& edit, const std::string& key, const LinksOfSet& links) {
  const Node* const link = edit.find({"links", key});
  if (link->find("between")->place.begin < link->place.begin) return false;  // an alias
  std::vector<std::string> names;
  for (const auto& [name, ends] : links) names.push_back(name);
  const DocumentEdit before = edit;
  if (!rekey(edit, "links", key, names)) return false;
  std::string text = edit.text();
  for (auto at = links.rbegin(); at != links.rend(); ++at) {  // so that places stay right
    const Place place = edit.find({"links", at->first, "between"})->place;
    text.replace(place.begin, place.end - place.begin, at->second);
  }
  if (edit.replace(0, edit.text().size(), text)) return true;
  edit = before;
  return false;
}

}  // namespace

Topology topology_of(const DocumentEdit& edit) {
  Loaded loaded = load_topology({}, edit.text(), {});
  if (loaded.topology) return *std::move(loaded.topology);
  return loaded.draft ? *std::move(loaded.draft) : Topology{};
}

std::optional<WrittenAt> written_at(const Node& root, const std::string& name) {
  const bool domain = name.starts_with("domain:");
  const std::string plain = without_prefix(name);
  for (const char* section : kSections) {
    if (domain && std::string_view(section) != "domains") continue;
    const Node* map = root.find(section);
    if (map == nullptr) continue;
    for (const auto& [key, value] : map->entries) {
      if (key.text == plain) return WrittenAt{section, key.text, 0, 1};
      if (key.text.find('[') == std::string::npos) {
        // A link to a set is one link to each: "uplink.web-1". Other names with a dot are free.
        const bool of_set = std::string_view(section) == "links" &&
                            plain.starts_with(key.text + ".") && value.find("between") != nullptr &&
                            map->find(plain) == nullptr &&
                            written_at(root, plain.substr(key.text.size() + 1));
        if (of_set) return WrittenAt{section, key.text, 0, 2};
        continue;
      }
      std::string problem;
      const std::vector<std::string> names = expanded(key.text, problem);
      const auto at = std::find(names.begin(), names.end(), plain);
      if (at == names.end()) continue;
      return WrittenAt{section, key.text, static_cast<std::size_t>(at - names.begin()),
                       names.size()};
    }
  }
  return std::nullopt;
}

std::string free_name(const Node& root, const std::string& stem) {
  for (std::size_t i = 1;; ++i) {
    std::string name = fmt::format("{}-{}", stem, i);
    if (!written_at(root, name)) return name;
  }
}

std::string why_no_name(const Node& root, const std::string& name) {
  if (name.empty()) return "a name has at least one character";
  if (name.find_first_of(" \t\n/\\:*?[]{},#'\"") != std::string::npos) {
    return "a name has no blanks and none of / \\ : * ? [ ] { } , # and quotes";
  }
  if (written_at(root, name)) return fmt::format("something is called '{}' already", name);
  return {};
}

bool add_component(DocumentEdit& edit, const std::string& name, const std::string& value,
                   const Position& at) {
  if (edit.text().find_first_not_of(" \n") == std::string::npos && !edit.set({"nines"}, "1")) {
    return false;
  }
  return edit.set({"components", name}, value) &&
         (written_positions(edit.root()).empty() || place(edit, {{name, at}}));
}

bool place(DocumentEdit& edit, const std::map<std::string, Position>& at) {
  std::vector<std::pair<std::string, std::string>> values;
  for (const auto& [name, position] : at) values.emplace_back(name, written(position));
  return values.empty() || edit.set_all({"layout"}, values);
}

bool add_link(DocumentEdit& edit, const std::string& a, const std::string& b) {
  std::string name = a + "--" + b;
  if (written_at(edit.root(), name)) name = free_name(edit.root(), name);
  return edit.set({"links", name}, "{between: " + yaml_list({a, b}) + "}");
}

bool add_links(DocumentEdit& edit, const std::vector<std::string>& from,
               const std::vector<std::string>& to) {
  std::set<std::pair<std::string, std::string>> linked;
  const auto is_new = [&](const std::string& a, const std::string& b) {
    return linked.emplace(std::min(a, b), std::max(a, b)).second;
  };
  const Topology topology = topology_of(edit);
  for (const TopologyComponent& c : topology.components) {
    if (c.between.size() != 2) continue;
    is_new(topology.components[c.between[0]].name, topology.components[c.between[1]].name);
  }
  for (const std::string& a : from) {
    for (const std::string& b : to) {
      if (a != b && is_new(a, b) && !add_link(edit, a, b)) return false;
    }
  }
  return true;
}

namespace {

/// What a record cannot do without, with figures to begin with: ", replication: {conflicts: 1 %}".
std::string needed_keys(const Record& record) {
  static const std::map<std::string, std::string> kFigures{
      {"conflicts", "1 %"}, {"hit_ratio", "90 %"}, {"drains", "100/s"},
      {"rebuild", "8h"},    {"restore", "1d"},     {"level", "1"}};
  std::string text;
  const auto add = [&](const Parameter& p) {
    const auto figure = kFigures.find(p.key);
    if (figure != kFigures.end()) text += ", " + p.key + ": " + figure->second;
    if (p.type != Type::record) return;
    const std::string inside = needed_keys(*p.record);
    text += ", " + p.key + ": {" + (inside.empty() ? "" : inside.substr(2)) + "}";
  };
  for (const Parameter& p : record.parameters) {
    if (p.required) add(p);
  }
  for (const auto& keys : record.exactly_one_of) add(*find_parameter(record, keys.front()));
  return text;
}

}  // namespace

/// With what its policy cannot do without.
bool add_group(DocumentEdit& edit, const std::string& name, const std::string& policy,
               const std::vector<std::string>& members) {
  std::string more;
  for (const Policy& one : all_policies()) {
    if (one.record.name == policy) more = needed_keys(one.record);
  }
  return edit.set({"groups", name},
                  "{policy: " + policy + ", members: " + yaml_list(members) + more + "}");
}

bool add_domain(DocumentEdit& edit, const std::string& name,
                const std::vector<std::string>& members) {
  if (!written_at(edit.root(), "domain:" + name) && !edit.set({"domains", name}, "{}"))
    return false;
  for (const std::string& member : members) {
    if (!set_apart(edit, member)) return false;
    const std::optional<WrittenAt> at = written_at(edit.root(), member);
    if (!at) return false;
    const Node* known = edit.find({at->section, at->key, "domain"});
    if (known != nullptr && mentions_word(*known, name)) continue;
    if (!edit.append({at->section, at->key, "domain"}, yaml_text(name, true))) return false;
    const Node* in = edit.find({at->section, at->key, "domain"});
    // One domain stands by itself, without brackets.
    if (in != nullptr && in->items.size() == 1 &&
        !edit.set({at->section, at->key, "domain"}, yaml_text(name, true))) {
      return false;
    }
  }
  return true;
}

bool add_service(DocumentEdit& edit, const std::string& name, const std::string& from,
                 const std::vector<std::string>& through) {
  return edit.set({"services", name},
                  "{from: " + yaml_text(from, true) + ", through: " + yaml_list(through) + "}");
}

bool add_stream(DocumentEdit& edit, const std::string& from, const std::string& to) {
  const auto is_it = [&](const MapEntry& stream) {
    const Node* const its_from = stream.value.find("from");
    const Node* const its_to = stream.value.find("to");
    return its_from != nullptr && its_to != nullptr && its_from->text == from && its_to->text == to;
  };
  const Node* const streams = edit.find({"streams"});
  if (streams != nullptr && std::any_of(streams->entries.begin(), streams->entries.end(), is_it)) {
    return true;
  }
  const std::string name = free_name(edit.root(), "stream-" + to);
  return edit.set({"streams", name},
                  fmt::format("{{from: {}, to: {}}}", yaml_text(from, true), yaml_text(to, true)));
}

bool set_apart(DocumentEdit& edit, const std::string& name) {
  const std::optional<WrittenAt> at = written_at(edit.root(), name);
  if (!at) return false;
  if (at->of == 1) return true;
  std::string problem;
  const std::vector<std::string> all = expanded(at->key, problem);
  if (is_of_set(*at)) return write_links(edit, at->key, links_of_set(edit, at->key));
  std::vector<bool> before(all.size(), false);
  std::vector<bool> after(all.size(), false);
  for (std::size_t i = 0; i < all.size(); ++i) {
    before[i] = i < at->number;
    after[i] = i > at->number;
  }
  std::vector<std::string> keys = keys_for(at->key, all, before);
  keys.push_back(all[at->number]);
  for (std::string& key : keys_for(at->key, all, after)) keys.push_back(std::move(key));
  return split(edit, *at, all, keys);
}

namespace {

/// The other links of the set are written by themselves.
bool remove_of_set(DocumentEdit& edit, const std::string& key,
                   const std::vector<std::string>& names) {
  LinksOfSet links = links_of_set(edit, key);
  const auto goes = [&](const auto& link) {
    return std::find(names.begin(), names.end(), link.first) != names.end();
  };
  if (std::erase_if(links, goes) == 0 || !write_links(edit, key, links)) return false;
  for (const std::string& name : names) {
    remove_mentions(edit, name, keys_for(edit.root(), false, name));
  }
  return true;
}

std::vector<std::string> members_of(const Topology& topology, const std::string& key) {
  std::vector<std::string> names;
  std::string problem;
  const std::vector<std::string> groups = expanded(key, problem);  // all have the same
  for (const TopologyGroup& g : topology.groups) {
    if (groups.empty() || g.whole_name() != groups.front() || !names.empty()) continue;
    for (const Ref member : g.all_members()) {
      names.push_back(member.group ? topology.groups[member.index].whole_name()
                                   : topology.components[member.index].name);
    }
  }
  return names;
}

/// Of a list with a number for each of these members: those of the members that are gone.
void remove_numbers(DocumentEdit& edit, const KeyPath& list,
                    const std::vector<std::string>& members) {
  const Node* const numbers = edit.find(list);
  if (numbers == nullptr || numbers->items.size() != members.size()) return;
  for (std::size_t i = members.size(); i-- > 0;) {
    KeyPath number = list;
    number.push_back(std::to_string(i));
    if (!written_at(edit.root(), members[i])) edit.erase(number);
  }
}

}  // namespace

bool remove(DocumentEdit& edit, const std::vector<std::string>& names) {
  if (!edit.readable()) return false;
  const std::vector<KeyPath> numbers = numbers_of_members(edit);
  const Topology before = numbers.empty() ? Topology{} : topology_of(edit);
  bool any = false;
  std::map<std::string, std::vector<std::string>> of_sets;  // last: most go with their ends
  for (const std::string& name : names) {
    const std::optional<WrittenAt> at = written_at(edit.root(), name);
    if (!at) continue;
    if (is_of_set(*at)) {
      of_sets[at->key].push_back(name);
      continue;
    }
    const std::set<std::string> keys =
        keys_for(edit.root(), at->section == "domains", without_prefix(name));
    std::string problem;
    const std::vector<std::string> all = expanded(at->key, problem);
    bool gone = false;
    if (at->of == 1) {
      gone = edit.erase({at->section, at->key});
    } else {
      std::vector<bool> kept(all.size(), true);
      kept[at->number] = false;
      gone = split(edit, *at, all, keys_for(at->key, all, kept));
    }
    if (!gone) continue;
    any = true;
    const std::string plain = without_prefix(name);
    remove_mentions(edit, plain, keys);
    if (at->section == "domains") {
      remove_mentions(edit, "domain:" + plain, keys_of_others());
    } else if (edit.find({"layout", plain}) != nullptr) {
      edit.erase({"layout", plain});
    }
  }
  for (const auto& [key, gone] : of_sets) any = remove_of_set(edit, key, gone) || any;
  for (const KeyPath& list : numbers) remove_numbers(edit, list, members_of(before, list[1]));
  return any;
}

bool rename_thing(DocumentEdit& edit, const std::string& name, const std::string& by) {
  const std::string plain = without_prefix(name);
  if (plain == by) return true;
  if (!why_no_name(edit.root(), by).empty() || !set_apart(edit, name)) return false;
  const std::optional<WrittenAt> at = written_at(edit.root(), name);
  if (!at) return false;
  const std::set<std::string> keys = keys_for(edit.root(), at->section == "domains", plain);
  if (!edit.rename({at->section, at->key}, by)) return false;
  return rename_mentions(edit, at->section, plain, by, keys);
}

namespace {

/// A value as it goes below its key. A block keeps its own indentation.
std::string below_key(const DocumentEdit& edit, const Node& value) {
  const std::string text = text_of(edit, value);
  if (text.starts_with('{')) return " " + text;
  const std::size_t column = edit.source().position(edit.place_of(value).begin).column - 1;
  return "\n" + std::string(column, ' ') + text;
}

}  // namespace

std::string copied(DocumentEdit edit, const std::vector<std::string>& names,
                   const std::map<std::string, Position>& at) {
  std::string components;
  std::string layout;
  for (const std::string& name : names) {
    std::optional<WrittenAt> from = written_at(edit.root(), name);
    if (!from || from->section != "components") continue;
    const Node* value = edit.find({"components", from->key});
    if (from->of > 1 && domains_in_turn(edit.root(), *value) != nullptr && set_apart(edit, name)) {
      from = written_at(edit.root(), name);
      value = edit.find({"components", from->key});
    }
    if (value == nullptr || value->kind != Node::Kind::map) continue;
    components += "  " + yaml_text(name, false) + ":" + below_key(edit, *value) + "\n";
    const auto where = at.find(name);
    if (where != at.end())
      layout += "  " + yaml_text(name, false) + ": " + written(where->second) + "\n";
  }
  if (components.empty()) return {};
  std::string links;
  if (const Node* all = edit.find({"links"})) {
    for (const auto& [key, value] : all->entries) {
      const Node* between = value.find("between");
      if (between == nullptr || between->items.size() != 2) continue;
      const bool inside =
          std::all_of(between->items.begin(), between->items.end(), [&](const Node& end) {
            return std::find(names.begin(), names.end(), end.text) != names.end();
          });
      if (inside) links += "  " + yaml_text(key.text, false) + ":" + below_key(edit, value) + "\n";
    }
  }
  return "components:\n" + components + (links.empty() ? "" : "links:\n" + links) +
         (layout.empty() ? "" : "layout:\n" + layout);
}

namespace {

/// A block below a key, with its first line break: moved so that it stands `column` blanks in.
std::string moved_to(const std::string& block, std::size_t from, std::size_t column) {
  std::string out;
  for (std::size_t at = 0; at < block.size();) {
    const std::size_t end = std::min(block.find('\n', at), block.size());
    std::string line = block.substr(at, end - at);
    const std::size_t blanks = std::min(line.find_first_not_of(' '), from);
    if (at > 0 && !line.empty())
      line = std::string(column, ' ') + line.substr(std::min(blanks, line.size()));
    out += line + (end < block.size() ? "\n" : "");
    at = end + 1;
  }
  return out;
}

/// The text of a value of another document, indented as it must be in a section of this one.
std::string text_for(const DocumentEdit& edit, const std::string& section, const DocumentEdit& from,
                     const Node& value) {
  std::string text = text_of(from, value);
  if (text.starts_with('{')) return text;
  const Node* const present = edit.find({section});
  std::size_t own = 2;
  if (present != nullptr && !present->entries.empty()) {
    own = edit.source().position(present->entries.front().key.place.begin).column - 1;
  }
  const std::size_t column = from.source().position(from.place_of(value).begin).column - 1;
  return moved_to("\n" + std::string(column, ' ') + text, column, own + 2);
}

/// Calls what has a name of the other document's something else, with all mentions.
void call_apart(DocumentEdit& edit, const Node& other) {
  for (const char* section : {"components", "groups", "links"}) {
    const Node* map = edit.find({section});
    if (map == nullptr) continue;
    std::vector<std::string> names;
    for (const auto& [key, value] : map->entries) names.push_back(key.text);
    for (const std::string& name : names) {
      if (!written_at(other, name)) continue;
      if (const std::size_t open = name.find('['); open != std::string::npos) {  // it stays a range
        std::size_t number = 1;
        const auto called = [&] {
          return fmt::format("{}{}-{}", name.substr(0, open), number, name.substr(open));
        };
        while (written_at(other, called()) || written_at(edit.root(), called())) ++number;
        edit.rename({section, name}, called());
        continue;
      }
      const std::size_t digits = name.find_last_not_of("0123456789") + 1;
      const bool numbered = digits > 1 && digits < name.size() && name[digits - 1] == '-';
      const std::string stem = numbered ? name.substr(0, digits - 1) : name;
      std::size_t number = 1;
      const auto called = [&] { return fmt::format("{}-{}", stem, number); };
      while (written_at(other, called()) || written_at(edit.root(), called())) ++number;
      // A domain that is called like it is another document's.
      const std::string by = called();
      if (edit.rename({section, name}, by)) {
        rename_mentions(edit, section, name, by, keys_of_others());
      }
    }
  }
}

}  // namespace

namespace {

/// Where copies go that are moved by so much, and farther where they would lie on what is there.
std::map<std::string, Position> beside(const std::map<std::string, Position>& there,
                                       std::map<std::string, Position> copies, Position by) {
  constexpr double kStep = 40.0;
  const auto lies_on = [](const Position& a, const Position& b) {
    return std::hypot(a.x - b.x, a.y - b.y) < 0.5 * kStep;
  };
  constexpr int kMostSteps = 1000;
  bool free = false;
  for (int i = 0; i < kMostSteps && !free; ++i, by = {kStep, kStep}) {
    for (auto& [name, at] : copies) at = {at.x + by.x, at.y + by.y};
    free = std::none_of(copies.begin(), copies.end(), [&](const auto& copy) {
      return std::any_of(there.begin(), there.end(),
                         [&](const auto& one) { return lies_on(copy.second, one.second); });
    });
  }
  return copies;
}

}  // namespace

std::vector<std::string> paste(DocumentEdit& edit, const std::string& what, const Position& by) {
  DocumentEdit from(what);
  std::vector<std::string> names;
  if (!from.readable() || !edit.readable() || from.find({"components"}) == nullptr) return names;
  for (const char* stays : {"types", "domains", "crews", "services"}) from.erase({stays});
  call_apart(from, edit.root());
  remove_unknown(from, edit.root());
  std::map<std::string, Position> at = written_positions(from.root());
  constexpr double kApart = 130.0;  // those without a position
  double x = 0.0;
  for (const auto& [key, value] : from.find({"components"})->entries) {
    if (at.emplace(key.text, Position{x, 0.0}).second) x += kApart;
  }
  at = beside(written_positions(edit.root()), std::move(at), by);
  for (const auto& [key, value] : from.find({"components"})->entries) {
    if (value.kind != Node::Kind::map) continue;
    const std::string text = text_for(edit, "components", from, value);
    if (add_component(edit, key.text, text, at.at(key.text))) names.push_back(key.text);
  }
  for (const char* section : {"links", "groups"}) {
    const Node* map = from.find({section});
    if (map == nullptr) continue;
    for (const auto& [key, value] : map->entries) {
      if (value.kind != Node::Kind::map) continue;
      edit.set({section, key.text}, text_for(edit, section, from, value));
    }
  }
  return names;
}

KeyPath path_at(const Node& root, std::uint32_t offset) {
  KeyPath path;
  const Node* node = &root;
  for (bool deeper = true; deeper;) {
    deeper = false;
    for (std::size_t i = 0; i < node->entries.size(); ++i) {
      const MapEntry& entry = node->entries[i];
      const std::uint32_t end = std::max(entry.key.place.end, entry.value.place.end);
      if (offset < entry.key.place.begin || offset > end) continue;
      // Where one ends at which the next begins, it is the next.
      if (i + 1 < node->entries.size() && offset >= node->entries[i + 1].key.place.begin) continue;
      path.push_back(entry.key.text);
      node = &entry.value;
      deeper = true;
      break;
    }
    for (std::size_t i = 0; !deeper && i < node->items.size(); ++i) {
      const Node& item = node->items[i];
      if (offset < item.place.begin || offset > item.place.end) continue;
      path.push_back(std::to_string(i));
      node = &item;
      deeper = true;
    }
  }
  return path;
}

}  // namespace nines
