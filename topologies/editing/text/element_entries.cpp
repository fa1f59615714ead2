#include "topologies/editing/text/element_entries.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/text/topology_edits.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

constexpr std::array<const char*, 7> kSections{"components", "domains",  "links", "streams",
                                               "groups",     "services", "crews"};

/// Replaces a YAML map entry with one copy for each of `keys`, or erases it if `keys` is empty.
bool replace_entry_with_copy_per_key(EditableYamlText& edit, const std::string& section,
                                     const std::string& key, const std::vector<std::string>& keys) {
  if (keys.empty()) return edit.erase({section, key});
  const YamlValue* map = edit.find({section});
  if (map == nullptr) return false;
  const auto it = std::find_if(map->entries.begin(), map->entries.end(),
                               [&](const MapEntry& e) { return e.key.text == key; });
  if (it == map->entries.end()) return false;
  const bool is_alias =
      it->value.kind != YamlValue::Kind::null && it->value.span.begin < it->key.span.end;
  if (is_alias) return false;
  const bool is_flow = edit.text()[map->span.begin] == '{';
  const std::size_t begin = it->key.span.begin;
  const std::size_t end = std::max(it->key.span.end, it->value.span.end);
  const std::string value_text = edit.text().substr(it->key.span.end, end - it->key.span.end);
  const std::string indent(edit.source().position(static_cast<std::uint32_t>(begin)).column - 1,
                           ' ');
  const std::string separator = is_flow ? ", " : "\n" + indent;
  std::string replacement;
  for (const std::string& k : keys) {
    if (!replacement.empty()) replacement += separator;
    replacement.append(yaml_scalar(k, is_flow)).append(value_text);
  }
  return edit.replace_text_range(begin, end, replacement);
}

/// Returns the domains under `spread`, over which `web-[1..4]` is distributed; empty if none.
std::vector<std::string> round_robin_domain_names(const YamlValue& root, const YamlValue& domain) {
  std::vector<std::string> names;
  const YamlValue* const spread = domain.find("spread");
  if (spread == nullptr) return names;
  const std::vector<std::string> domains = names_in_section(root, "domains");
  for (const YamlValue& item :
       spread->kind == YamlValue::Kind::scalar ? std::vector{*spread} : spread->items) {
    for (const std::string& pattern : members_of(item.text)) {
      std::ranges::copy_if(domains, std::back_inserter(names),
                           [&](const std::string& name) { return matches_glob(pattern, name); });
    }
  }
  return names;
}

/// Returns a component's own or inherited `domain` value if it has a `spread` list; else null.
const YamlValue* find_round_robin_domain_value(const YamlValue& root,
                                               const YamlValue& entry_value) {
  const YamlValue* domain = entry_value.find("domain");
  const YamlValue* type = entry_value.find("type");
  constexpr int kMaxTypeDepth = 100;  // type inheritance (`like`) may form a cycle
  for (int i = 0; domain == nullptr && type != nullptr && i < kMaxTypeDepth; ++i) {
    const YamlValue* const type_entry = find_node(root, {"types", type->text});
    domain = type_entry == nullptr ? nullptr : type_entry->find("domain");
    type = type_entry == nullptr ? nullptr : type_entry->find("like");
  }
  const auto is_spread = [&](const YamlValue& node) {
    return !round_robin_domain_names(root, node).empty();
  };
  const bool has_spread =
      domain != nullptr &&
      (is_spread(*domain) || std::any_of(domain->items.begin(), domain->items.end(), is_spread));
  return has_spread ? domain : nullptr;
}

/// Returns `domain` YAML for a name range's part from `first_index`, keeping each one's domain.
std::string domain_yaml_for_subrange(const YamlValue& root, const YamlValue& domain,
                                     std::size_t first_index, bool is_single) {
  std::vector<std::string> names = round_robin_domain_names(root, domain);
  if (!names.empty()) {
    const auto first = static_cast<std::ptrdiff_t>(first_index % names.size());
    std::rotate(names.begin(), names.begin() + first, names.end());
    return is_single ? yaml_scalar(names.front(), true) : "{spread: " + yaml_list(names) + "}";
  }
  if (domain.kind != YamlValue::Kind::sequence) return yaml_scalar(domain.text, true);
  std::string list;
  for (const YamlValue& item : domain.items) {
    list +=
        (list.empty() ? "" : ", ") + domain_yaml_for_subrange(root, item, first_index, is_single);
  }
  return "[" + list + "]";
}

/// Replaces an entry such as `web-[1..4]` with entries for `pieces`. The text has no place for the
/// offset of a piece, so its `spread` list is rotated to keep each component in its domain.
bool split_name_range_entry(EditableYamlText& edit, const YamlEntryLocation& location,
                            const std::vector<RangePiece>& pieces) {
  const EditableYamlText before = edit;
  std::vector<std::string> keys;
  for (const RangePiece& piece : pieces) keys.push_back(piece.key);
  bool succeeded = replace_entry_with_copy_per_key(edit, location.section, location.key, keys);
  for (const RangePiece& piece : pieces) {
    const YamlValue* const entry_value =
        succeeded ? edit.find({location.section, piece.key}) : nullptr;
    const YamlValue* const domain =
        entry_value == nullptr ? nullptr : find_round_robin_domain_value(edit.root(), *entry_value);
    if (domain == nullptr) continue;
    const bool is_single = members_of(piece.key).size() == 1;
    if (piece.offset == 0 && !is_single) continue;
    succeeded = edit.set({location.section, piece.key, "domain"},
                         domain_yaml_for_subrange(edit.root(), *domain, piece.offset, is_single));
  }
  if (!succeeded) edit = before;
  return succeeded;
}

/// The name ("uplink.web-1") and YAML endpoints of each link that a one-to-many entry declares.
using ExpandedLinks = std::vector<std::pair<std::string, std::string>>;
ExpandedLinks expand_one_to_many_link(const EditableYamlText& edit, const std::string& key) {
  const Topology topology = parse_topology(edit);
  ExpandedLinks links;
  for (const TopologyComponent& c : topology.components) {
    if (c.link_end_components.size() != 2 || !c.name.starts_with(key + ".")) continue;
    if (edit.find({"links", c.name}) != nullptr) continue;  // this link has its own entry
    links.emplace_back(c.name, yaml_list({topology.components[c.link_end_components[0]].name,
                                          topology.components[c.link_end_components[1]].name}));
  }
  return links;
}

/// Replaces the one-to-many link entry `key` with one entry for each of `links`.
bool split_one_to_many_link_entry(EditableYamlText& edit, const std::string& key,
                                  const ExpandedLinks& links) {
  const YamlValue* const link = edit.find({"links", key});
  if (link->find("between")->span.begin < link->span.begin) return false;  // `between` is an alias
  std::vector<std::string> names;
  for (const auto& [name, ends] : links) names.push_back(name);
  const EditableYamlText before = edit;
  if (!replace_entry_with_copy_per_key(edit, "links", key, names)) return false;
  std::string text = edit.text();
  for (auto it = links.rbegin(); it != links.rend(); ++it) {  // backwards keeps offsets valid
    const SourceSpan span = edit.find({"links", it->first, "between"})->span;
    text.replace(span.begin, span.end - span.begin, it->second);
  }
  if (edit.replace_text_range(0, edit.text().size(), text)) return true;
  edit = before;
  return false;
}

}  // namespace

std::string strip_domain_prefix(const std::string& name) {
  return name.starts_with("domain:") ? name.substr(7) : name;
}

std::optional<YamlEntryLocation> locate_entry(const YamlValue& root, const std::string& name) {
  const bool is_domain = name.starts_with("domain:");
  const std::string bare_name = strip_domain_prefix(name);
  for (const char* section : kSections) {
    if (is_domain && std::string_view(section) != "domains") continue;
    const YamlValue* map = root.find(section);
    if (map == nullptr) continue;
    for (const auto& [key, value] : map->entries) {
      if (key.text == bare_name) return YamlEntryLocation{section, key.text, 1};
      if (!key.text.contains('[')) {
        // Only one-to-many links are named "<key>.<component>", e.g. "uplink.web-1".
        const bool is_one_to_many =
            std::string_view(section) == "links" && bare_name.starts_with(key.text + ".") &&
            value.find("between") != nullptr && map->find(bare_name) == nullptr &&
            locate_entry(root, bare_name.substr(key.text.size() + 1));
        if (is_one_to_many) return YamlEntryLocation{section, key.text, 2};
        continue;
      }
      const std::vector<std::string> names = members_of(key.text);
      if (contains(names, bare_name)) return YamlEntryLocation{section, key.text, names.size()};
    }
  }
  return std::nullopt;
}

bool is_one_to_many_link(const YamlEntryLocation& location) {
  return location.section == "links" && location.name_range_size > 1 && !location.key.contains('[');
}

bool is_spread_over_domains(const YamlValue& root, const YamlEntryLocation& location) {
  const YamlValue* const value = find_node(root, {location.section, location.key});
  return location.name_range_size > 1 && find_round_robin_domain_value(root, *value) != nullptr;
}

bool split_from_name_range(EditableYamlText& edit, const std::string& name) {
  const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), name);
  if (!location) return false;
  if (location->name_range_size == 1) return true;
  if (is_one_to_many_link(*location)) {
    return split_one_to_many_link_entry(edit, location->key,
                                        expand_one_to_many_link(edit, location->key));
  }
  return split_name_range_entry(edit, *location,
                                cut_range(location->key, {strip_domain_prefix(name)}));
}

bool erase_from_entry(EditableYamlText& edit, const YamlEntryLocation& location,
                      const std::string& name) {
  if (location.name_range_size == 1) return edit.erase({location.section, location.key});
  std::vector<RangePiece> pieces = cut_range(location.key, {name});
  std::erase_if(pieces, [](const RangePiece& piece) { return piece.is_selected; });
  return split_name_range_entry(edit, location, pieces);
}

bool erase_from_one_to_many_link(EditableYamlText& edit, const std::string& key,
                                 const std::vector<std::string>& names) {
  ExpandedLinks links = expand_one_to_many_link(edit, key);
  const auto is_removed = [&](const auto& link) { return contains(names, link.first); };
  return std::erase_if(links, is_removed) > 0 && split_one_to_many_link_entry(edit, key, links);
}

}  // namespace nines
