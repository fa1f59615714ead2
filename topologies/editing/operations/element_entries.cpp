#include "topologies/editing/operations/element_entries.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/tree_edits.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

constexpr std::array<const char*, 7> kSections{"components", "domains",  "links", "streams",
                                               "groups",     "services", "crews"};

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

/// A text has no place for the offset of a piece in its range, so this rotates the piece's `spread`
/// list instead, to keep each component in its domain.
bool write_out_offset(EditableDocument& edit, const std::string& section, const RangePiece& piece) {
  const YamlValue* const domain =
      find_round_robin_domain_value(edit.root(), *edit.find({section, piece.key}));
  const bool is_single = members_of(piece.key).size() == 1;
  if (domain == nullptr || (piece.offset == 0 && !is_single)) return true;
  return edit.set({section, piece.key, "domain"},
                  domain_yaml_for_subrange(edit.root(), *domain, piece.offset, is_single));
}

bool split_name_range_entry(EditableDocument& edit, const YamlEntryLocation& location,
                            const std::string& name) {
  YamlValue& section = *node_to_edit(edit.root_to_edit(), {location.section});
  split_ranges(section, {name});
  CHECK(section.find(name) != nullptr, "splitting {} gave {} no entry", location.key, name);
  for (MapEntry& entry : section.entries) entry.key.offset_in_name_range = 0;
  return std::ranges::all_of(cut_range(location.key, {name}), [&](const RangePiece& piece) {
    return write_out_offset(edit, location.section, piece);
  });
}

/// Replaces the entry `key` with one entry for each of its links, if `name` is one of them.
bool split_one_to_many_link_entry(EditableDocument& edit, const std::string& key,
                                  const std::string& name) {
  const Topology topology = parse_topology(edit);
  YamlValue& section = *node_to_edit(edit.root_to_edit(), {"links"});
  const MapEntry& original = *find_entry_with_key(section, key);
  std::vector<MapEntry> links;
  for (const TopologyComponent& link : topology.components) {
    const bool has_own_entry = section.find(link.name) != nullptr;
    if (link.link_end_components.size() != 2 || !link.name.starts_with(key + ".") || has_own_entry)
      continue;
    MapEntry& copy = links.emplace_back(original);
    copy.key.text = link.name;
    YamlValue& ends = *node_to_edit(copy.value, {"between"});
    ends = {.kind = YamlValue::Kind::sequence};
    for (const std::string& end : names_of(topology, link.link_end_components))
      ends.items.push_back({YamlValue::Kind::scalar, end});
  }
  if (std::ranges::none_of(links, [&](const MapEntry& link) { return link.key.text == name; }))
    return false;
  const auto place = section.entries.begin() + (&original - section.entries.data());
  section.entries.insert_range(section.entries.erase(place), links);
  return true;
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

bool split_from_name_range(EditableDocument& edit, const std::string& name) {
  const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), name);
  if (!location) return false;
  if (location->name_range_size == 1) return true;
  if (is_one_to_many_link(*location))
    return split_one_to_many_link_entry(edit, location->key, name);
  return split_name_range_entry(edit, *location, strip_domain_prefix(name));
}

}  // namespace nines
