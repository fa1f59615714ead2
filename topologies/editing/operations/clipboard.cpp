#include "topologies/editing/operations/clipboard.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/reference_edits.hpp"
#include "topologies/editing/operations/topology_edits.hpp"

namespace nines {
namespace {

/// Renames each element whose name is also used in `target_root`, and updates its references.
void rename_conflicting_elements(YamlValue& fragment, const YamlValue& target_root) {
  for (const char* section : {"components", "groups", "links"}) {
    const YamlValue* map = fragment.find(section);
    if (map == nullptr) continue;
    std::vector<std::string> names;
    for (const auto& [key, value] : map->entries) names.push_back(key.text);
    for (const std::string& name : names) {
      if (!locate_entry(target_root, name)) continue;
      // Number a name range before its bracket, so that it stays a range: `web-1-[1..4]`.
      if (const std::size_t open_bracket = name.find('['); open_bracket != std::string::npos) {
        std::size_t number = 1;
        const auto candidate_name = [&] {
          return fmt::format("{}{}-{}", name.substr(0, open_bracket), number,
                             name.substr(open_bracket));
        };
        while (locate_entry(target_root, candidate_name()) ||
               locate_entry(fragment, candidate_name()))
          ++number;
        rename_key(fragment, {section, name}, candidate_name());
        continue;
      }
      const std::size_t digits_begin = name.find_last_not_of("0123456789") + 1;
      const bool is_numbered =
          digits_begin > 1 && digits_begin < name.size() && name[digits_begin - 1] == '-';
      const std::string stem = is_numbered ? name.substr(0, digits_begin - 1) : name;
      std::size_t number = 1;
      const auto candidate_name = [&] { return fmt::format("{}-{}", stem, number); };
      while (locate_entry(target_root, candidate_name()) ||
             locate_entry(fragment, candidate_name()))
        ++number;
      const std::string new_name = candidate_name();
      if (rename_key(fragment, {section, name}, new_name))
        rename_references(fragment, section, name, new_name);
    }
  }
}

/// Shifts `pasted` by `offset`, then diagonally until no position overlaps one in `existing`.
std::map<std::string, Position> shift_to_free_space(const std::map<std::string, Position>& existing,
                                                    std::map<std::string, Position> pasted,
                                                    Position offset) {
  constexpr double kShiftStep = 40.0;
  const auto overlaps = [](const Position& a, const Position& b) {
    return std::hypot(a.x - b.x, a.y - b.y) < 0.5 * kShiftStep;
  };
  constexpr int kMaxShifts = 1000;
  bool is_free = false;
  for (int i = 0; i < kMaxShifts && !is_free; ++i, offset = {kShiftStep, kShiftStep}) {
    for (auto& [name, position] : pasted) position = {position.x + offset.x, position.y + offset.y};
    is_free = std::none_of(pasted.begin(), pasted.end(), [&](const auto& moved) {
      return std::any_of(existing.begin(), existing.end(),
                         [&](const auto& other) { return overlaps(moved.second, other.second); });
    });
  }
  return pasted;
}

}  // namespace

YamlValue copy_components(EditableDocument edit, const std::vector<std::string>& names,
                          const std::map<std::string, Position>& positions) {
  EditableDocument fragment("");
  std::map<std::string, Position> copied_positions;
  for (const std::string& name : names) {
    const std::optional<YamlEntryLocation> location = locate_entry(edit.root(), name);
    // The split gives the component its own domain, if its range is spread over several.
    if (!location || location->section != "components" || !split_from_name_range(edit, name))
      continue;
    MapEntry entry =
        *find_entry_with_key(*edit.find({"components"}), locate_entry(edit.root(), name)->key);
    if (entry.value.kind != YamlValue::Kind::map) continue;
    entry.key.text = name;
    fragment.set_entry({"components"}, std::move(entry));
    if (positions.contains(name)) copied_positions[name] = positions.at(name);
  }
  if (fragment.root().entries.empty()) return {};
  const auto is_copied = [&](const YamlValue& end) { return contains(names, end.text); };
  if (const YamlValue* const links = edit.find({"links"})) {
    for (const MapEntry& link : links->entries) {
      const YamlValue* const ends = link.value.find("between");
      if (ends != nullptr && ends->items.size() == 2 && std::ranges::all_of(ends->items, is_copied))
        fragment.set_entry({"links"}, link);
    }
  }
  set_positions(fragment, copied_positions);
  return fragment.root();
}

std::vector<std::string> paste_components(EditableDocument& edit, YamlValue fragment,
                                          const Position& offset) {
  for (const char* skipped_section : {"types", "domains", "crews", "services"})
    erase_from_document(fragment, {skipped_section});
  rename_conflicting_elements(fragment, edit.root());
  remove_dangling_references(fragment, edit.root());
  const YamlValue* const components = fragment.find("components");
  if (components == nullptr || !edit.is_valid_yaml()) return {};
  std::map<std::string, Position> positions = read_layout_positions(fragment);
  constexpr double kDefaultSpacing = 130.0;  // for components without a position
  double x = 0.0;
  for (const auto& [key, value] : components->entries) {
    if (positions.emplace(key.text, Position{x, 0.0}).second) x += kDefaultSpacing;
  }
  positions = shift_to_free_space(read_layout_positions(edit.root()), std::move(positions), offset);
  std::vector<std::string> names;
  for (const MapEntry& component : components->entries) {
    const std::string& name = component.key.text;
    if (component.value.kind == YamlValue::Kind::map &&
        add_component(edit, name, "{}", positions.at(name)) &&
        edit.set_entry({"components"}, component))
      names.push_back(name);
  }
  for (const char* section : {"links", "groups"}) {
    const YamlValue* const map = fragment.find(section);
    if (map == nullptr) continue;
    for (const MapEntry& entry : map->entries) {
      if (entry.value.kind == YamlValue::Kind::map) edit.set_entry({section}, entry);
    }
  }
  return names;
}

std::string components_to_clipboard_yaml(const EditableDocument& edit,
                                         const std::vector<std::string>& names,
                                         const std::map<std::string, Position>& positions) {
  return edit.text_of_fragment(copy_components(edit, names, positions));
}

std::vector<std::string> paste_yaml(EditableDocument& edit, const std::string& yaml,
                                    const Position& offset) {
  return paste_components(edit, edit.parse_for_pasting(yaml), offset);
}

}  // namespace nines
